// SPDX-License-Identifier: MIT
#include "gui/document/documentview.h"
#include "gui/document/searchbar.h"
#include "gui/style/theme.h"
#include "isolatedtest.h"
#include "paintedtext.h"
#include "testmain.h"
#include "waiting.h"
#include "widgets.h"

#include <QApplication>
#include <QClipboard>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QScrollBar>
#include <QTextBlock>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace DocumentReadingTests {

/// {"limits":{"a":1,"b":2}, PREFIX "k0":0, ... }
static QByteArray longDocument(const QByteArray &prefix = {}, int count = 300)
{
    QByteArray json = R"({"limits":{"a":1,"retry":2},)" + prefix;
    for (int i = 0; i < count; ++i)
        json += "\"k" + QByteArray::number(i) + "\":0,";
    return json + R"("last":true})";
}

/// Reading a document: its gutter, folds, search, paths and steady position.
class TestDocumentReading : public IsolatedTest
{
    Q_OBJECT
private Q_SLOTS:
    void initTestCase() { Theme::apply(*qApp, Theme::Scheme::Light); }
    void init()
    {
        IsolatedTest::init();
        m_view = std::make_unique<DocumentView>();
        m_view->resize(420, 300);
        m_view->show();
        QVERIFY(QTest::qWaitForWindowActive(m_view.get(), hangLimit));
        m_view->setFocus();
    }
    void cleanup() { m_view.reset(); }

    void foldsByMouseAndKeyboard()
    {
        m_view->setDocument({longDocument({}, 1)});
        QCOMPARE(numbers(), u"1 2 3 4 5 6 7 8"_s);
        const QPoint second(5, edit().cursorRect(cursorAt(u"limits"_s)).center().y());
        QTest::mouseClick(child<QWidget>(edit(), u"gutter"_s), Qt::LeftButton, {}, second);
        QCOMPARE(numbers(), u"1 2 6 7 8"_s);
        QVERIFY2(painted().contains(u"… 2 fields},"_s), qPrintable(painted()));
        edit().setTextCursor(cursorAt(u"limits"_s));
        QTest::keyClick(&edit(), Qt::Key_BracketRight, Qt::ControlModifier);
        QCOMPARE(numbers(), u"1 2 3 4 5 6 7 8"_s);
        edit().setTextCursor(cursorAt(u"last"_s));
        QTest::keyClick(&edit(), Qt::Key_BracketLeft, Qt::ControlModifier);
        QCOMPARE(numbers(), u"1"_s);
        m_view->setDocument({"[1]"});
        QCOMPARE(numbers(), u"1 2 3"_s);
    }

    void findsInsideFolds()
    {
        m_view->setDocument({longDocument(R"("Retry":5,)")});
        edit().foldAll();
        QVERIFY(!painted().contains("\"a\""_L1));
        find(u"RETRY"_s);
        QCOMPARE(count(), u"1 of 2"_s);
        QCOMPARE(path(), u"limits.retry"_s);
        QVERIFY(painted().contains("\"a\""_L1));
        QTest::keyClick(QApplication::focusWidget(), Qt::Key_Return);
        QCOMPARE(count(), u"2 of 2"_s);
        QTest::keyClick(QApplication::focusWidget(), Qt::Key_F3);
        QCOMPARE(count(), u"1 of 2"_s);
        QTest::keyClick(QApplication::focusWidget(), Qt::Key_Return, Qt::ShiftModifier);
        QCOMPARE(path(), u"Retry"_s);
        QTest::keyClick(QApplication::focusWidget(), Qt::Key_Escape);
        QVERIFY(m_view->searchBar().isHidden() && edit().hasFocus());
    }

    void findsAcrossABrokenLine()
    {
        m_view->setDocument({QByteArray(9998, 'x') + "needle\nend"});
        find(u"needle"_s);
        QCOMPARE(count(), u"1 of 1"_s);
        edit().copy();
        QCOMPARE(QGuiApplication::clipboard()->text(), u"needle"_s);
        QCOMPARE(numbers(), u"1 2"_s);
    }

    void findsTheEndOfALargeDocument()
    {
        m_view->setDocument({longDocument({}, 20'000)});
        find(u"last"_s); // before the document is there
        QTRY_COMPARE(count(), u"1 match"_s);
        QTest::keyClick(QApplication::focusWidget(), Qt::Key_Return);
        QVERIFY(numbers().endsWith("20006 20007"_L1));
        QCOMPARE(edit().toPlainText(), m_view->toPlainText());
    }

    void aSlowDocumentNeverReplacesANewerOne()
    {
        m_view->setDocument({longDocument({}, 20'000)});
        m_view->setDocument({"small"});
        m_view->setDocument({longDocument(R"("v":1,)", 20'000)});
        m_view->updateDocument({longDocument(R"("v":2,)", 20'000)});
        QTRY_VERIFY(m_view->toPlainText().contains(uR"("v": 2)"_s));
        m_view->updateDocument({longDocument(R"("v":3,)", 20'000)});
        m_view->setDocument({"small"});
        m_view.reset(); // with the thread still at work
    }

    void keepsItsPlaceWhenTheDocumentChanges()
    {
        m_view->setDocument({longDocument()});
        edit().setFolded(int(m_view->toPlainText().indexOf("limits"_L1)), true);
        find(u"k200"_s);
        edit().verticalScrollBar()->setValue(edit().verticalScrollBar()->value() + 2);
        const QString before = painted();
        m_view->updateDocument({longDocument(R"("new":[1,2],)").replace("true", "false")});
        QCOMPARE(painted(), before);
        QCOMPARE(count(), u"1 of 1"_s);
        QCOMPARE(path(), u"k200"_s);
        QVERIFY(!cursorAt(u"retry"_s).block().isVisible());
        QCOMPARE(marked(), uR"("new": [ 1, 2 ], "last": false)"_s);
        QTRY_COMPARE(marked(), QString());

        m_view->setDocument({longDocument()}); // another one
        QVERIFY(numbers().startsWith("1 2 3 "_L1));
        QCOMPARE(count(), u"1 match"_s);
    }

    void wrappedLinesHang()
    {
        m_view->setDocument({R"({"a":{"note":")" + "slow word "_ba.repeated(12) + R"("}})"});
        painted();
        const QTextLayout *layout = cursorAt(u"note"_s).block().layout();
        QVERIFY(layout->lineCount() > 1);
        QVERIFY(layout->lineAt(1).cursorToX(layout->lineAt(1).textStart())
                > layout->lineAt(0).cursorToX(4));
        for (int i = 0; i < layout->lineCount(); ++i)
            QVERIFY(layout->lineAt(i).naturalTextRect().right() <= edit().viewport()->width());
    }

    void copiesTheFieldAtTheCursor()
    {
        m_view->setDocument({R"({"routes":[{"path":"<b>/api</b>"}]})"});
        edit().setTextCursor(cursorAt(u"api"_s));
        QCOMPARE(copied(u"copyFieldPath"_s), u"routes.0.path"_s);
        QCOMPARE(copied(u"copyFieldValue"_s), u"<b>/api</b>"_s);
        QVERIFY(painted().contains("<b>/"_L1));
    }

    void revealsNoSecretUnasked()
    {
        const QByteArray json = R"({"db":{"password":"MARK","url":"pg://me:MARK@db"},"n":1})";
        m_view->setDocument({json});
        find(u"MARK"_s);
        QCOMPARE(count(), u"No matches"_s);
        edit().setTextCursor(cursorAt(u"password"_s));
        QVERIFY(!child<QPushButton>(*m_view, u"copyFieldValue"_s)->isEnabled());
        edit().setTextCursor(cursorAt(u"db"_s));
        QVERIFY(copied(u"copyFieldValue"_s).contains("me:***@db"_L1));
        edit().selectAll();
        edit().copy();
        QVERIFY(!QGuiApplication::clipboard()->text().contains("MARK"_L1));

        child<QPushButton>(*m_view, u"revealButton"_s)->click();
        QCOMPARE(count(), u"2 matches"_s);
        m_view->updateDocument({QByteArray(json).replace('1', '2')});
        QCOMPARE(count(), u"2 matches"_s);
        m_view->setDocument({json});
        QCOMPARE(count(), u"No matches"_s);
    }

    void typingKeepsOnlyIntactFolds()
    {
        const DocumentText text = renderDocument({longDocument({}, 1)}, true).text;
        m_view->startEditing(text, text.text());
        edit().foldAll();
        QTextCursor cursor = cursorAt(u"true"_s);
        cursor.insertText(u"false"_s);
        QCOMPARE(numbers(), u"1 2 6 7 8"_s);
        QCOMPARE(marked(), uR"("last": false)"_s);
        cursor = cursorAt(u": {"_s);
        cursor.removeSelectedText();
        QCOMPARE(numbers(), u"1 2 3 4 5 6 7 8"_s);
        edit().undo();
        edit().undo();
        QCOMPARE(marked(), QString());
        QVERIFY(!edit().document()->isUndoAvailable());
    }

private:
    DocumentEdit &edit() const { return m_view->edit(); }
    QTextCursor cursorAt(const QString &text) const { return edit().document()->find(text); }
    QString count() const { return child<QLabel>(*m_view, u"matchCount"_s)->text(); }
    QString path() const { return child<QLabel>(*m_view, u"fieldPath"_s)->text(); }
    static QString paintedIn(QWidget &widget, const QString &separator)
    {
        drainEvents();
        QStringList texts;
        for (const auto all = paintedTexts(widget); const PaintedText &each : all)
            texts += each.text;
        return texts.join(separator);
    }
    QString painted() const { return paintedIn(*edit().viewport(), {}); }
    QString numbers() const { return paintedIn(*child<QWidget>(edit(), u"gutter"_s), u" "_s); }
    QString marked() const
    {
        QString text;
        for (const TextRange range : edit().changedLines())
            text += QStringView(edit().text().text()).mid(range.start, range.end - range.start);
        return text.simplified();
    }
    QString copied(const QString &button) const
    {
        child<QPushButton>(*m_view, button)->click();
        return QGuiApplication::clipboard()->text();
    }
    void find(const QString &text) const
    {
        QTest::keyClick(&edit(), Qt::Key_F, Qt::ControlModifier);
        QTest::keyClicks(QApplication::focusWidget(), text);
    }

    std::unique_ptr<DocumentView> m_view;
};

QTEST_MAIN(TestDocumentReading)

} // namespace DocumentReadingTests

#include "tst_documentreading.moc"
