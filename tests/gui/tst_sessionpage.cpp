// SPDX-License-Identifier: MIT
#include "await.h"
#include "etcdcluster.h"
#include "gui/browser/browser.h"
#include "gui/browser/commands.h"
#include "gui/browser/filterfield.h"
#include "gui/browser/instancepanel.h"
#include "gui/browser/joindialog.h"
#include "gui/overview/summaryview.h"
#include "gui/page/closedialog.h"
#include "gui/page/sessionpage.h"
#include "gui/style/theme.h"
#include "gui/widgets/tableview.h"
#include "isolatedtest.h"
#include "model/session/batch.h"
#include "model/session/session.h"
#include "model/session/settings.h"
#include "testmain.h"
#include "waiting.h"

#include <QApplication>
#include <QObjectCleanupHandler>
#include <QPointer>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace SessionPageTests {

/// Two connections in one program: each page works, fails and ends for itself.
class TestSessionPage : public IsolatedTest
{
    Q_OBJECT

    QTemporaryDir m_folder;
    EtcdCluster m_clusters[2];
    std::unique_ptr<Settings> m_settings;
    QObjectCleanupHandler m_pages; ///< a page that outlives the application can block its end

    QString connection(int cluster) const
    {
        return m_clusters[cluster].connectionString(u"?api=v3&ttl=5&heartbeat=1"_s);
    }

    /// Shown, and with something to show.
    SessionPage *openedPage(int cluster)
    {
        auto *page = new SessionPage(*m_settings);
        m_pages.add(page);
        QSignalSpy listed(page, &SessionPage::listed);
        page->open(*ConnectionString::parse(connection(cluster)));
        if (!listed.wait(hangLimit))
            qFatal("nothing is listed");
        page->resize(1000, 600);
        page->show();
        return page;
    }

    static int rowsIn(const SessionPage *page)
    {
        return page->browser()->instances()->table()->model()->rowCount();
    }

    static void join(SessionPage *page, const QString &name)
    {
        Batch *batch = page->session()->model().join({{.name = name, .port = 80}});
        QSignalSpy done(batch, &Batch::finished);
        QVERIFY(done.wait(hangLimit));
    }

private Q_SLOTS:
    void initTestCase()
    {
        Theme::apply(*qApp, Theme::Scheme::Light);
        QVERIFY(m_folder.isValid());
        for (EtcdCluster &cluster : m_clusters)
            QVERIFY2(cluster.start(), qPrintable(cluster.error()));
        m_settings = std::make_unique<Settings>(m_folder.filePath(u"settings.ini"_s));
        m_settings->journalFolder.set(m_folder.filePath(u"journal"_s));
    }

    void twoShareNothing()
    {
        QPointer<SessionPage> a = openedPage(0), b = openedPage(1);
        QCOMPARE(a->state(), SessionPage::State::Open);
        QVERIFY(a->title() != b->title());
        QVERIFY(a->identity() != b->identity());

        join(a, u"of-a"_s);
        join(a, u"of-a-too"_s);
        join(b, u"of-b"_s);
        QTRY_COMPARE(rowsIn(a), 2);
        QTRY_COMPARE(rowsIn(b), 1);

        // The filter, the pause and what is chosen are each page's own.
        a->tools()->findChild<FilterField *>()->setText(u"too"_s);
        QTRY_COMPARE(rowsIn(a), 1);
        QCOMPARE(rowsIn(b), 1);
        const SummaryView *services = a->browser()->instances()->overview(); // it follows later
        QTRY_VERIFY(services->summaries().rowCount() == 1
                    && services->summaries().at(0).totals.service == "of-a-too"_L1);
        QVERIFY(b->tools()->findChild<FilterField *>()->text().isEmpty());
        a->session()->setPaused(true);
        QVERIFY(!b->session()->isPaused());
        a->browser()->instances()->currentTable()->selectAll();
        QVERIFY(a->offers().testFlag(SessionPage::Offer::Selection));
        QVERIFY(!b->offers().testFlag(SessionPage::Offer::Selection));

        // Dialogs are of their page, and go with it.
        a->commands()->join(Service{});
        b->commands()->join(Service{});
        QPointer<JoinDialog> ofA = a->findChild<JoinDialog *>(), ofB = b->findChild<JoinDialog *>();
        QVERIFY(ofA && ofB && ofA != ofB);
        QVERIFY(a->asksBeforeClosing());
        a->end();
        QCOMPARE(a->state(), SessionPage::State::Ended);
        QTRY_VERIFY(!a && !ofA);
        QVERIFY(b && ofB && ofB->isVisible());

        // The other works on.
        QCOMPARE(b->session()->registry().registrations().size(), 1);
        QVERIFY(m_clusters[1].put(Api::V3, u"services/other/1"_s, "{}"));
        QTRY_COMPARE(rowsIn(b), 2);
        b->tools()->findChild<FilterField *>()->setText(u"of-b"_s);
        QTRY_COMPARE(rowsIn(b), 1);
        b->end();
        QTRY_VERIFY(!b && !ofB);
    }

    /// Who asks is the page itself; what was agreed to is carried out before it goes on.
    void asksBeforeItIsClosed()
    {
        QPointer<SessionPage> a = openedPage(0), b = openedPage(1);
        join(a, u"held"_s);
        bool closed[2]{};
        a->whenClosable(true, [&] { closed[0] = true; });
        b->whenClosable(true, [&] { closed[1] = true; });
        QVERIFY(!closed[0] && closed[1]); // it holds nothing
        auto *question = a->findChild<CloseDialog *>();
        QVERIFY(question && !b->findChild<CloseDialog *>());
        Q_EMIT question->leaveChosen();
        QTRY_VERIFY(closed[0]);
        QVERIFY(a->session()->registry().registrations().isEmpty());
        a->end();
        b->end();
        QTRY_VERIFY(!a && !b);
    }

    void endsAtAnyTime()
    {
        for (const int turns : {0, 1, 5, 50}) {
            QPointer<SessionPage> page = new SessionPage(*m_settings);
            page->open(*ConnectionString::parse(connection(0)));
            for (int i = 0; i < turns; ++i)
                QTest::qWait(1);
            page->end();
            QTRY_VERIFY(!page);
        }
    }

    /// The tools may be anywhere when the page goes.
    void takesItsToolsAlong()
    {
        QWidget bar;
        QPointer<SessionPage> page = openedPage(0);
        QPointer<QWidget> tools = page->tools();
        tools->setParent(&bar);
        page->end();
        QTRY_VERIFY(!page);
        QVERIFY(!tools);
    }
};

QTEST_MAIN(TestSessionPage)

} // namespace SessionPageTests

#include "tst_sessionpage.moc"
