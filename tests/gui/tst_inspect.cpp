// SPDX-License-Identifier: MIT
#include "await.h"
#include "crowdedwindow.h"
#include "gui/browser/instancepanel.h"
#include "gui/document/detailspanel.h"
#include "gui/document/documentview.h"
#include "gui/document/inspectdialog.h"
#include "gui/edit/confirmdialog.h"
#include "isolatedtest.h"
#include "model/history/history.h"
#include "model/session/sessionedits.h"
#include "rawkeys.h"
#include "testmain.h"

#include <QClipboard>
#include <QLabel>
#include <QLineEdit>
#include <QListWidget>
#include <QMessageBox>
#include <QPushButton>
#include <QScrollBar>
#include <QTextBlock>
#include <QTextBrowser>
#include <QToolButton>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace InspectTests {

/// Reading, comparing and editing documents in the window, on the crowded cluster.
class TestInspect : public IsolatedTest
{
    Q_OBJECT
private Q_SLOTS:
    void initTestCase() { QVERIFY2(m_cluster.start(), qPrintable(m_cluster.error())); }
    void init()
    {
        IsolatedTest::init();
        m_window = std::make_unique<CrowdedWindow>();
        QVERIFY(m_window->open(m_cluster));
        QVERIFY(QTest::qWaitForWindowActive(m_window->operator->(), hangLimit));
    }
    void cleanup() { m_window.reset(); }

    void readsLine200WhileTheDocumentChanges()
    {
        openService(u"platform/feature-flags"_s);
        DocumentView &view = pane().document();
        QTRY_VERIFY(view.toPlainText().contains("experiment-289"_L1));
        pane().setFocus();
        QTest::keyClick(QApplication::focusWidget(), Qt::Key_F, Qt::ControlModifier);
        QCOMPARE(QApplication::focusWidget()->objectName(), u"findField"_s);
        QTest::keyClicks(QApplication::focusWidget(), u"experiment-196"_s);
        QCOMPARE(view.edit().textCursor().blockNumber() + 1, 200);
        drainEvents();
        const QRect place = view.edit().cursorRect();
        QVERIFY(view.edit().viewport()->rect().contains(place));
        for (int change = 0; change < 2; ++change) {
            const QString before = view.toPlainText();
            QTRY_VERIFY(view.toPlainText() != before);
            QCOMPARE(view.edit().cursorRect(), place);
            QCOMPARE(child<QLabel>(view, u"matchCount"_s)->text(), u"1 of 1"_s);
            QCOMPARE(view.edit().changedLines().size(), 1);
        }

        child<QPushButton>(pane(), u"copyDocument"_s)->click();
        QVERIFY(QGuiApplication::clipboard()->text().contains(uR"("api_token":"***")"_s));
        child<QPushButton>(view, u"revealButton"_s)->click();
        child<QPushButton>(pane(), u"copyDocument"_s)->click();
        QVERIFY(QGuiApplication::clipboard()->text().contains(CrowdedCluster::secret));
    }

    void copiesNoMaskedPassword()
    {
        const QString secret = CrowdedCluster::secret;
        const QString key = u"/microservices/vault/token=%1"_s.arg(secret);
        const QString value =
            uR"({"id":"1","name":"vault","endpoints":["grpc:%1app:%2@10.9.0.7:1"]})"_s.arg(u"//"_s,
                                                                                           secret);
        QVERIFY(m_cluster.etcd().put(Api::V3, key, value.toUtf8()));
        QTRY_VERIFY(!m_window->idOf(u"vault"_s).name.isEmpty());
        openService(u"vault"_s);
        child<QToolButton>(pane(), u"more"_s)->click();
        const auto copies = [&] {
            QStringList texts;
            for (const QString &name : {u"copyDocument"_s, u"copyUrl"_s, u"copyKey"_s}) {
                child<QPushButton>(pane(), name)->click();
                texts += QGuiApplication::clipboard()->text();
            }
            return texts;
        };
        QCOMPARE(copies().filter(secret), QStringList());
        QCOMPARE(copies().filter(u"***"_s).size(), 3);
        child<QPushButton>(pane().document(), u"revealButton"_s)->click();
        QCOMPARE(copies().filter(secret).size(), 3);
        QVERIFY(m_cluster.etcd().remove(Api::V3, key));
    }

    void searchesAndCopiesARecordedDocument()
    {
        openService(u"shop/catalog"_s);
        const Instance gone = *pane().row()->instance;
        QVERIFY(m_cluster.etcd().remove(Api::V3, gone.key));
        QTRY_VERIFY(!m_window->session().model().row(gone));
        QTRY_VERIFY(await(m_window->session().history().lastVersion(gone.id())));
        pane().setGone({.nameSpace = gone.nameSpace,
                        .service = gone.service,
                        .key = gone.key,
                        .registry = gone.registry});
        QTRY_VERIFY(pane().document().toPlainText().contains(gone.host));
        QVERIFY(RawKeys::put(m_cluster.etcd(), gone.key.toUtf8(), gone.document, gone.lease));
        QVERIFY(child<QPushButton>(pane(), u"findInDocument"_s)->isEnabled());
        child<QPushButton>(pane(), u"copyDocument"_s)->click();
        QCOMPARE(QGuiApplication::clipboard()->text().toUtf8(), gone.document);
    }

    void aShortDocumentNeedsNoScrollBar()
    {
        openService(u"shop/cart"_s);
        const QScrollBar *bar = pane().document().edit().verticalScrollBar();
        QTRY_VERIFY(pane().isVisible() && bar->maximum() == 0);
    }

    void findsCorrectsAndRestoresTheOddInstance()
    {
        QVERIFY(m_window->highlight(u"orders"_s, u"shop"_s));
        m_window->trigger("inspect");
        QCOMPARE(dialogs().size(), 1);
        const QPointer several = dialogs().constFirst();
        QTRY_VERIFY(several->windowTitle().endsWith("shop / orders"_L1));
        auto *list = child<QListWidget>(*several, u"differences"_s);
        QTRY_COMPARE(list->findItems(u"cache.entries: 1000, 10.4."_s, Qt::MatchStartsWith).size(),
                     1);
        QCOMPARE(child<QLabel>(*several, u"state"_s)->text(),
                 u"3 fields differ, apart from the address."_s);
        const QListWidgetItem *odd =
            list->findItems(u"cache.entries: 1000,"_s, Qt::MatchStartsWith).constFirst();
        QTest::mouseClick(list->viewport(), Qt::LeftButton, {}, list->visualItemRect(odd).center());
        QCOMPARE(m_window->panel().selectedRows().size(), 1);
        const Instance before = *m_window->panel().selectedRows().constFirst().instance;
        QVERIFY(odd->text().endsWith(before.host));

        m_window->trigger("inspect");
        InspectDialog &dialog = *dialogs().constLast();
        child<QPushButton>(dialog, u"editButton"_s)->click();
        type(dialog, u"1000"_s, u"250000"_s);
        QTRY_VERIFY(shows(dialog, u"1000 → 250000"_s) && shows(dialog, u"cache.entries"_s));
        child<QPushButton>(dialog, u"saveValue"_s)->click();
        QTRY_VERIFY(!dialog.isEditing());
        QCOMPARE(stored(before.key), QByteArray(before.document).replace(":1000", ":250000"));
        QTRY_VERIFY(dialog.details()->document().toPlainText().contains("250000"_L1));
        QTRY_VERIFY(shows(*several, u"2 fields differ"_s));

        QTRY_COMPARE(QApplication::activeWindow(), &dialog);
        QTest::keyClick(&dialog, Qt::Key_Z, Qt::ControlModifier);
        confirm();
        QTRY_COMPARE(stored(before.key), before.document);
        QTRY_VERIFY(shows(m_window->browser(), u"250000 → 1000"_s)); // in the journal's line
    }

    void thePaneComparesWhatIsHighlighted()
    {
        openService(u"shop/orders"_s);
        m_window->panel().table()->selectAll();
        m_window->filter(u"orders"_s);
        QTRY_VERIFY(!m_window->panel().model().source().filter().isEmpty());
        QTRY_VERIFY(!m_window->panel().model().isWorking());
        QCOMPARE(pane().rows().size(), 4);
        auto *list = child<QListWidget>(pane(), u"differences"_s);
        QTRY_VERIFY(list->isVisible());
        QVERIFY(child<DocumentView>(pane(), u"sharedFields"_s)->toPlainText().contains("lru"_L1));
        list->setCurrentItem(list->findItems(u"version: 2.14.1"_s, Qt::MatchStartsWith).value(0));
        list->setFocus();
        QTest::keyClick(list, Qt::Key_Return);
        QCOMPARE(m_window->page().selection().rows.size(), 3);
        QVERIFY(!m_window->panel().model().source().filter().isEmpty());
        QTRY_VERIFY(shows(pane(), u"2 fields differ"_s));
        m_window->panel().table()->clearSelection();
        QVERIFY(!pane().isVisible());
    }

    void theComparisonReportsALostInstance()
    {
        QVERIFY(m_window->highlight(u"picking"_s, u"warehouse"_s));
        m_window->trigger("inspect");
        const InspectDialog &dialog = *dialogs().constFirst();
        QTRY_VERIFY(shows(dialog, u"No field differs"_s));
        const auto lost = std::ranges::find(m_cluster.instances(), u"warehouse/picking"_s,
                                            &CrowdedCluster::Instance::path);
        QVERIFY(m_cluster.etcd().remove(Api::V3, lost->key));
        QTRY_VERIFY(shows(dialog, u"1 no longer registered"_s));
        QVERIFY(RawKeys::put(m_cluster.etcd(), lost->key.toUtf8(), lost->value, lost->lease));
        QTRY_VERIFY(!shows(dialog, u"no longer registered"_s));
    }

    void theComparisonReportsADrainedInstanceThatDies()
    {
        QVERIFY(m_window->highlight(u"account"_s));
        m_window->trigger("inspect");
        const InspectDialog &dialog = *dialogs().constFirst();
        const Instance victim = *dialog.details()->rows().constFirst().instance;
        SessionEdits &edits = m_window->session().edits();
        const EditRequest drain{.action = Edit::Action::Drain, .instances = {victim}};
        const EditPlan plan = await(edits.editor().plan(edits.completed(drain))).value();
        QCOMPARE(await(edits.editor().apply(plan, Consent::Ordinary)).count(EditStep::Status::Done),
                 1);
        QTRY_VERIFY(shows(dialog, u"1 drained"_s));
        m_cluster.etcd().remove(Api::V3, victim.key);
        QTRY_VERIFY(shows(dialog, u"1 no longer registered"_s));
        QVERIFY(!shows(dialog, u"drained"_s));
        QVERIFY(RawKeys::put(m_cluster.etcd(), victim.key.toUtf8(), victim.document, victim.lease));
    }

    void aClickShowsTheDialogsOwnTab()
    {
        QVERIFY(m_window->highlight(u"orders"_s, u"shop"_s));
        m_window->trigger("inspect");
        const SessionPage *page = &m_window->page();
        auto *list = child<QListWidget>(*dialogs().constFirst(), u"differences"_s);
        QTRY_VERIFY(list->count() > 0);
        (*m_window)->tabs()->openEmpty();
        QTest::mouseClick(list->viewport(), Qt::LeftButton, {},
                          list->visualItemRect(list->item(0)).center());
        QCOMPARE((*m_window)->tabs()->currentPage(), page);
        QCOMPARE(page->selection().rows.size(), 3);
    }

    void warnsOfAnOwnerThatRewrites()
    {
        openService(u"platform/scheduler"_s);
        const QString first = pane().document().toPlainText();
        QTRY_VERIFY(pane().document().toPlainText() != first);
        auto *filter = child(*m_window->operator->(), u"filter"_s);
        filter->setFocus();
        m_window->trigger("edit");
        const QPointer dialog = dialogs().constFirst();
        type(*dialog, u"0.8.0"_s, u"0.9.0"_s);
        QTRY_VERIFY(shows(*dialog, u"may overwrite your change"_s));
        child<QPushButton>(*dialog, u"saveValue"_s)->click();
        QTRY_VERIFY(!dialog);
        QVERIFY((*m_window)->focusWidget() != filter); // which would take Ctrl+Z
    }

    void refusesToContradictAnotherClient()
    {
        openService(u"shop/catalog"_s);
        const Instance before = *pane().row()->instance;
        m_window->trigger("edit");
        InspectDialog &dialog = *dialogs().constFirst();
        type(dialog, u"\"port\": "_s, u"\"port\": 1"_s);
        child<QPushButton>(dialog, u"saveValue"_s)->click();
        QVERIFY(child<QLabel>(dialog, u"fault"_s)->text().startsWith("Not saved. Line "_L1));
        QVERIFY(!shows(dialog, u"The change stays"_s));
        QVERIFY(dialog.details()->document().edit().isEnabled());
        QCOMPARE(stored(before.key), before.document);
    }

    void followsAPermanentEntryThatMoves()
    {
        const Service service{
            .name = u"db"_s, .hostname = u"10.9.0.4"_s, .port = 5432, .isPermanent = true};
        QVERIFY(await(m_window->session().registry().write(service)));
        QTRY_VERIFY(!m_window->idOf(u"db"_s).name.isEmpty());
        openService(u"db"_s);
        const Instance before = *pane().row()->instance;
        m_window->trigger("inspect");
        InspectDialog &dialog = *dialogs().constFirst();
        m_window->trigger("edit");
        QCOMPARE(dialogs().size(), 1);
        type(dialog, u"\"port\": 5432"_s, u"\"port\": 5433"_s);
        QTRY_VERIFY(shows(dialog, u"moves to"_s) && shows(dialog, u"host, url"_s));
        child<QPushButton>(dialog, u"saveValue"_s)->click();
        QTRY_COMPARE(dialog.details()->row()->instance->url(), u"http://10.9.0.4:5433"_s);
        QVERIFY(!m_cluster.etcd().get(before.api, before.key));
        m_window->trigger("undo");
        confirm();
        QTRY_COMPARE(dialog.details()->row()->instance->url(), before.url);
        QVERIFY(m_cluster.etcd().remove(before.api, before.key));
    }

    void asksBeforeTypedTextIsLost()
    {
        openService(u"shop/catalog"_s);
        m_window->trigger("edit");
        const QPointer dialog = dialogs().constFirst();
        type(*dialog, u"1.4.0"_s, u"1.4.1"_s);
        m_window->trigger("disconnect");
        answer(*dialog, u"&Keep editing"_s);
        QVERIFY(dialog->isUnsaved() && (*m_window)->session());
        dialog->close();
        answer(*dialog, u"&Keep editing"_s);
        m_window->trigger("disconnect");
        answer(*dialog, u"&Discard"_s);
        QTRY_VERIFY(!dialog && !(*m_window)->session());
    }

    void searchesTheManual()
    {
        m_window->trigger("manual");
        auto *manual = child<QMainWindow>(*m_window->operator->(), u"manual"_s);
        QTRY_COMPARE(QApplication::activeWindow(), manual);
        auto *page = manual->findChild<QTextBrowser *>();
        QTest::keyClick(page, Qt::Key_F, Qt::ControlModifier);
        QTest::keyClicks(QApplication::focusWidget(), u"GUIDES"_s);
        QCOMPARE(page->textCursor().selectedText(), u"Guides"_s);
        QVERIFY(shows(*manual, u"1 of "_s) && !page->extraSelections().isEmpty());
        QTest::keyClick(QApplication::focusWidget(), Qt::Key_Escape);
        QVERIFY(manual->isVisible() && page->extraSelections().isEmpty());
    }

private:
    DetailsPanel &pane() const { return *m_window->browser().findChild<DetailsPanel *>(); }
    QList<InspectDialog *> dialogs() const
    {
        return m_window->page().findChildren<InspectDialog *>();
    }
    QByteArray stored(const QString &key)
    {
        return m_cluster.etcd().get(Api::V3, key).value_or(QByteArray());
    }
    void openService(const QString &path) const
    {
        m_window->browser().setScope(Scope::of(m_window->idOf(path)));
        QTRY_VERIFY(pane().row() && path.endsWith(pane().row()->instance->service));
    }
    static void type(const InspectDialog &dialog, const QString &before, const QString &after)
    {
        DocumentEdit &edit = dialog.details()->document().edit();
        QVERIFY(!edit.isReadOnly() && edit.find(before));
        QTest::keyClicks(&edit, after);
    }
    static bool shows(const QWidget &widget, const QString &text)
    {
        return std::ranges::any_of(widget.findChildren<QLabel *>(), [&](const QLabel *label) {
            return label->isVisible() && label->text().contains(text);
        });
    }
    void confirm() const
    {
        const QPointer dialog = child<ConfirmDialog>(m_window->page(), {});
        auto *button = child<QPushButton>(*dialog, u"confirmButton"_s);
        QTRY_VERIFY(button->isEnabled());
        button->click();
        QTRY_VERIFY(!dialog);
    }
    static void answer(const QWidget &dialog, const QString &text)
    {
        const QPointer box = child<QMessageBox>(dialog, {});
        const QList<QAbstractButton *> buttons = box->buttons();
        (*std::ranges::find(buttons, text, &QAbstractButton::text))->click();
        QTRY_VERIFY(!box);
    }

    CrowdedCluster m_cluster;
    std::unique_ptr<CrowdedWindow> m_window;
};

QTEST_MAIN(TestInspect)

} // namespace InspectTests

#include "tst_inspect.moc"
