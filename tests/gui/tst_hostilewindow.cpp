// SPDX-License-Identifier: MIT
#include "base/plaintext.h"
#include "gui/browser/commands.h"
#include "gui/browser/instancedelegate.h"
#include "gui/browser/leavedialog.h"
#include "gui/document/detailspanel.h"
#include "gui/document/documentview.h"
#include "gui/document/inspectdialog.h"
#include "gui/edit/editcommands.h"
#include "gui/edit/instancelist.h"
#include "gui/style/theme.h"
#include "gui/widgets/emptystate.h"
#include "gui/widgets/factsview.h"
#include "gui/widgets/fieldmessage.h"
#include "gui/widgets/noticebar.h"
#include "hostiletexts.h"
#include "isolatedtest.h"
#include "model/items/instancemodel.h"
#include "model/session/session.h"
#include "model/session/settings.h"
#include "testmain.h"
#include "widgets.h"

#include <QApplication>
#include <QDesktopServices>
#include <QLabel>
#include <QListWidget>
#include <QMessageBox>
#include <QPainter>
#include <QPushButton>
#include <QTest>
#include <QTextDocument>
#include <QToolTip>
#include <QTreeView>
#include <QTreeWidget>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace HostileWindowTests {

namespace {

Row rowOf(const Instance &instance)
{
    Row row;
    row.instance = std::make_shared<const Instance>(instance);
    return row;
}

/// Why a label of this widget could show anything but plain text, if one could.
QString richLabelIn(const QWidget &widget)
{
    QList<QLabel *> labels = widget.findChildren<QLabel *>();
    if (auto *label = qobject_cast<const QLabel *>(&widget))
        labels.append(const_cast<QLabel *>(label));
    for (const QLabel *label : std::as_const(labels)) {
        label->ensurePolished(); // as before it is first shown
        if (label->textFormat() != Qt::PlainText)
            return label->objectName() + u": "_s + label->text().left(100);
    }
    return {};
}

QLabel *shownTip()
{
    for (QWidget *widget : QApplication::topLevelWidgets()) {
        if (widget->inherits("QTipLabel") && widget->isVisible())
            return qobject_cast<QLabel *>(widget);
    }
    return nullptr;
}

} // namespace

/// Text of a registry in windows: it is never rendered, never breaks a line, and what is drawn of
/// it is bounded, whatever it is.
class TestHostileWindow : public IsolatedTest
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { Theme::apply(*qApp, Theme::Scheme::Light); }
    void staysPlainInLabels_data() { texts(); }
    void staysPlainInLabels();
    void staysPlainInToolTips_data() { texts(); }
    void staysPlainInToolTips();
    void staysPlainInBoxes();
    void isShownInDialogs_data() { texts(); }
    void isShownInDialogs();
    void documentIsBounded();
    void staysInItsCell_data() { texts(); }
    void staysInItsCell();
    void inspectsManyInOneWindow();
    void asksBeforeManyPages();

public Q_SLOTS:
    void openedUrl(const QUrl &url) { m_opened.append(url); } ///< by a browser, were there one

private:
    static void texts()
    {
        QTest::addColumn<QString>("text");
        for (const auto &[tag, text] : hostileTexts())
            QTest::newRow(tag) << text;
    }

    QList<QUrl> m_opened;
};

void TestHostileWindow::staysPlainInLabels()
{
    QFETCH(QString, text);
    EmptyState empty;
    empty.setText(plainLine(text), plainLine(text));
    NoticeBar notice;
    notice.show(text, u"Retry"_s, [] {});
    FieldMessage message;
    message.say(FieldMessage::Kind::Error, text);
    QLabel label(plainLine(text)); // as a form has it
    for (QWidget *widget : {static_cast<QWidget *>(&empty), static_cast<QWidget *>(&notice),
                            static_cast<QWidget *>(&message), static_cast<QWidget *>(&label)}) {
        widget->ensurePolished();
        for (QLabel *each : widget->findChildren<QLabel *>())
            each->ensurePolished();
        QCOMPARE(richLabelIn(*widget), QString());
        for (const QLabel *each : widget->findChildren<QLabel *>()) {
            QCOMPARE(harmIn(each->text(), true), QString());
            QVERIFY(each->text().size() <= 1000);
        }
    }
    QCOMPARE(harmIn(message.text(), true), QString());
}

void TestHostileWindow::staysPlainInToolTips()
{
    QFETCH(QString, text);
    QToolTip::showText(QPoint(10, 10), plainTip(text));
    const QLabel *tip = shownTip();
    QVERIFY(tip || plainTip(text).isEmpty());
    if (!tip)
        return;
    QCOMPARE(tip->textFormat(), Qt::PlainText);
    QCOMPARE(harmIn(tip->text(), true), QString());
    for (const QString &line : tip->text().split(u'\n'))
        QVERIFY(line.size() <= 101);
    QVERIFY(tip->text().size() <= 2 * longestTip);
    QToolTip::hideText();
}

void TestHostileWindow::staysPlainInBoxes()
{
    QMessageBox box(QMessageBox::NoIcon, u"x"_s, u"<img src=\"file:///dev/zero\">"_s);
    box.setInformativeText(u"<h1>x</h1>"_s);
    box.show();
    QCOMPARE(richLabelIn(box), QString());
}

void TestHostileWindow::isShownInDialogs()
{
    QFETCH(QString, text);
    const Instance instance = hostileInstance(text);
    Session session(ConnectionString::parse(u"127.0.0.1:1"_s).value());
    InspectDialog inspect(session, {rowOf(instance)});
    inspect.setAttribute(Qt::WA_DeleteOnClose, false);
    inspect.show();
    QCOMPARE(richLabelIn(inspect), QString());
    QCOMPARE(harmIn(inspect.windowTitle()), QString());
    QVERIFY(inspect.windowTitle().size() <= 300);
    QCOMPARE(harmIn(child<QPushButton>(inspect, u"keyLink"_s)->text()), QString());
    child<QAbstractButton>(inspect, u"more"_s)->click();
    const auto *facts = inspect.findChild<FactsView *>();
    QCOMPARE(harmIn(facts->toPlainText().remove(QChar(0xfdd0)).remove(QChar(0xfdd1)), true),
             QString());
    QVERIFY(facts->toPlainText().size() < 15 * longestLine);
    const DocumentView *document = &inspect.details()->document();
    QTRY_VERIFY(!document->toPlainText().isEmpty());
    QCOMPARE(harmIn(document->toPlainText(), true), QString());
    QVERIFY(inspect.height() <= 700);
    QVERIFY(!document->visibleRegion().isEmpty()); // long facts scroll, and displace nothing

    InspectDialog several(session, {rowOf(instance), rowOf(instanceWithFields(2))});
    several.setAttribute(Qt::WA_DeleteOnClose, false);
    several.show();
    const auto *differences = child<QListWidget>(several, u"differences"_s);
    QTRY_VERIFY(differences->count() > 0);
    QCOMPARE(richLabelIn(several), QString());
    for (int row = 0; row < differences->count(); ++row) {
        QCOMPARE(harmIn(differences->item(row)->text()), QString());
        QCOMPARE(harmIn(differences->item(row)->toolTip(), true), QString());
    }

    Session unstarted(*ConnectionString::parse(u"127.0.0.1:1"_s));
    LeaveDialog leave(unstarted, {instance});
    leave.setAttribute(Qt::WA_DeleteOnClose, false);
    leave.show();
    QCOMPARE(richLabelIn(leave), QString());
    const auto *list = leave.findChild<InstanceList *>();
    for (int column = 0; column < list->columnCount(); ++column) {
        const QString shown = list->topLevelItem(0)->text(column);
        QCOMPARE(harmIn(shown), QString());
        QVERIFY(shown.size() <= longestLine);
        QCOMPARE(harmIn(list->topLevelItem(0)->toolTip(column), true), QString());
    }
}

/// It is cut beyond two million characters, and says so.
void TestHostileWindow::documentIsBounded()
{
    DocumentView view;
    view.setDocument({"{\"a\":\"" + QByteArray(5'000'000, 'x') + "\"}"});
    QTRY_VERIFY(!view.toPlainText().isEmpty());
    QVERIFY(view.toPlainText().size() < 2'100'000);
    QVERIFY(view.toPlainText().last(100).contains(QLocale().toString(5'000'000).chopped(2)));
    view.setDocument({instanceWithFields(100'000).document});
    QTRY_VERIFY(view.toPlainText().contains(u"field99999"_s));
    QVERIFY(view.edit().text().lineCount() <= 100'010);
}

/// Neither beside nor above it: what is painted for a cell stays within it.
void TestHostileWindow::staysInItsCell()
{
    QFETCH(QString, text);
    FilteredRows source;
    source.apply(std::make_shared<const RowsUpdate>(updateOf({}, {rowOf(hostileInstance(text))})));
    InstanceModel model(source);
    model.setNow(Instance::Clock::now());
    const QTreeView view;
    InstanceDelegate delegate;
    QStyleOptionViewItem option;
    option.initFrom(&view);
    option.rect = QRect(100, 100, 60, 28);
    bool hasPainted = false;
    for (int column = 0; column < model.columnCount(); ++column) {
        QImage image(300, 300, QImage::Format_RGB32);
        image.fill(Qt::white);
        const QImage blank = image;
        QPainter painter(&image);
        delegate.paint(&painter, option, model.index(0, column));
        hasPainted = hasPainted || image != blank;
        painter.fillRect(option.rect, Qt::white);
        painter.end();
        QVERIFY2(image == blank, qPrintable(u"column %1"_s.arg(column)));
    }
    QVERIFY(hasPainted);
}

namespace {

struct Fixture
{
    Session session{*ConnectionString::parse(u"127.0.0.1:1"_s)};
    Settings settings{QString()};
    QWidget window;
    NoticeBar notice;
    Commands commands{session, settings, &notice, &window};

    QList<Row> rows(int count) const
    {
        QList<Row> rows;
        for (int i = 0; i < count; ++i) {
            Instance instance;
            instance.key = u"services/a/%1"_s.arg(i);
            instance.url = u"http://127.0.0.1/%1"_s.arg(i);
            rows.append(rowOf(instance));
        }
        return rows;
    }
    QMessageBox *box() const { return window.findChild<QMessageBox *>(); }
};

} // namespace

void TestHostileWindow::inspectsManyInOneWindow()
{
    Fixture fixture;
    for (int again = 0; again < 2; ++again) {
        fixture.commands.edits()->inspect(fixture.rows(2000));
        QCOMPARE(fixture.window.findChildren<InspectDialog *>().size(), 1);
    }
}

void TestHostileWindow::asksBeforeManyPages()
{
    QDesktopServices::setUrlHandler(u"http"_s, this, "openedUrl");
    Fixture fixture;
    fixture.commands.openUrls(fixture.rows(1));
    QCOMPARE(m_opened.size(), 1);
    QVERIFY(!fixture.box());
    fixture.commands.openUrls(fixture.rows(7));
    QVERIFY(fixture.box());
    QCOMPARE(m_opened.size(), 1);
    fixture.box()->button(QMessageBox::Open)->click();
    QCOMPARE(m_opened.size(), 6);
    QDesktopServices::unsetUrlHandler(u"http"_s);
}

QTEST_MAIN(TestHostileWindow)

} // namespace HostileWindowTests

#include "tst_hostilewindow.moc"
