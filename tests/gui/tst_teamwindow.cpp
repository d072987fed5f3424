// SPDX-License-Identifier: MIT
#include "gui/browser/browser.h"
#include "gui/browser/commands.h"
#include "gui/browser/joindialog.h"
#include "gui/problems/answerdialog.h"
#include "gui/problems/monitoringdialog.h"
#include "gui/problems/problemlist.h"
#include "gui/problems/problemsview.h"
#include "leasekeeper.h"
#include "model/history/history.h"
#include "model/rows/headline.h"
#include "model/rows/servicestate.h"
#include "model/session/sessionedits.h"
#include "model/session/sessionteam.h"
#include "model/sharing/answerformat.h"
#include "peer.h"
#include "teamfixture.h"
#include "testmain.h"
#include "testwindow.h"

#include <QCheckBox>
#include <QElapsedTimer>
#include <QLabel>
#include <QSignalSpy>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace TeamWindowTests {

/// A window on a machine of its own.
struct Desk
{
    [[nodiscard]] bool open(const QString &connection)
    {
        qputenv("XDG_DATA_HOME", home.path().toLocal8Bit());
        return window.open(connection) && eventually([this] { return session().knowsPast(); });
    }
    Session &session() const { return *window->session(); }

    ServiceCounts verdict(const QString &name) const
    {
        const QList<ServiceCounts> all = session().services() + session().update()->unlisted;
        const auto found = std::ranges::find(all, name, &ServiceCounts::service);
        return found == all.end() ? ServiceCounts() : *found;
    }
    int alarms() const
    {
        const StateCounts &counts = session().counts();
        return int(std::ranges::count_if(session().services(),
                                         [](const ServiceCounts &each) {
                                             return stateOf(each) >= ServiceState::Degraded;
                                         }))
               + counts.questions;
    }
    bool hasNote(const QString &name) const
    {
        return !answerTexts(verdict(name)).filter(u" by ann@"_s).isEmpty();
    }

    template <typename Dialog>
    Dialog *ask(Answers::Kind kind, const QString &name) const
    {
        drainEvents(); // deletes the last one
        window.page().browser()->answers().give(kind, {.services = {verdict(name).id()}});
        return child<Dialog>(window.page(), {});
    }

    /// Returns whether its row has appeared.
    [[nodiscard]] bool join(const QString &name) const
    {
        window.page().commands()->join({.name = name});
        const QPointer dialog = child<JoinDialog>(window.page(), {});
        child(*dialog, u"hostname"_s)->setText(u"10.4.7.2"_s);
        child(*dialog, u"port"_s)->setText(u"80"_s);
        child(*dialog, u"ttl"_s)->setText(u"8"_s);
        child(*dialog, u"heartbeat"_s)->setText(u"2"_s);
        button(*dialog, u"Join"_s)->click();
        return eventually([&] { return !dialog && verdict(name).testsInTraffic == 1; });
    }

    QTemporaryDir home;
    TestWindow window;
};

QCheckBox &everyone(const QDialog &dialog)
{
    return *child<QCheckBox>(dialog, u"everyone"_s);
}

/// Shared answers and tests in the window.
class TestTeamWindow : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void initTestCase() { qputenv("USER", "ann"); }

    void aWholeTeamFollowsOneAnswer()
    {
        if (!NpmPeer::whyNot().isEmpty())
            QSKIP(qPrintable(NpmPeer::whyNot()));
        EtcdCluster etcd({.members = 3, .tls = true});
        QVERIFY2(etcd.start(), qPrintable(etcd.error()));
        if (!etcd.servesV2())
            QSKIP("This etcd has no v2.");
        QVERIFY(etcd.enableAuth(Api::V3, u"operator"_s, u"pw"_s, true)
                && etcd.permit(EtcdCluster::Access::Read, {})
                && etcd.permit(EtcdCluster::Access::ReadWrite, answersPrefix));
        const Certificates &certificates = etcd.certificates();
        std::optional<NpmPeer> npm;
        LeaseKeeper keeper(etcd.endpoints(), certificates.clientConfiguration(), u"root"_s,
                           u"root"_s);
        qint64 lease = 0;
        const auto start = [&] {
            npm.emplace(etcd.connectionString().section(u'?', 0, 0),
                        QStringList{certificates.path(u"ca.pem"_s),
                                    certificates.path(u"client.pem"_s),
                                    certificates.path(u"client.key"_s)});
            keeper.keep(lease = joinKratos(etcd, "pay", 10), 10s);
            return lease != 0
                   && npm->ask({u"join"_s, u"mail"_s,
                                QJsonObject{{u"hostname"_s, u"10.4.7.2"_s}, {u"port"_s, 80}}})
                          .isObject();
        };
        const auto kill = [&] {
            npm->kill();
            keeper.drop(lease);
        };

        TeamMachine recorder(withLogin(etcd, u"root:root"_s));
        TeamMachine standby(recorder.connection);
        TeamMachine cron(withLogin(etcd, u"operator:pw"_s));
        QVERIFY(start());
        recorder.startRecorder();
        QVERIFY(recorder.awaitLog(sharingLog));
        standby.startRecorder();
        QVERIFY(standby.awaitLog("takes over"));
        Desk ann;
        Desk bob;
        QVERIFY(ann.open(cron.connection) && bob.open(cron.connection));
        COMPARE_STATUS(cron, "status --record", 0);

        const auto downInRunning = [&] {
            int count = ann.session().counts().downServices + bob.session().counts().downServices;
            for (const char *service : {R"(service="mail")", R"(service="pay")"}) {
                for (const TeamMachine *each : {&recorder, &standby})
                    count +=
                        each->metric("service_state", {service, R"(state="down")"}) == 1 ? 1 : 0;
            }
            return count;
        };
        const auto downInCommands = [&] {
            return cron.troubled().count("\"confirmed\":true")
                   + TeamMachine(cron.connection).troubled().count("\"confirmed\":true");
        };
        kill();
        QTRY_COMPARE(downInRunning(), 8);
        QTRY_COMPARE(downInCommands(), 4);
        COMPARE_STATUS(cron, "status --record", 1);

        QElapsedTimer timer;
        timer.start();
        for (const QString &name : {u"mail"_s, u"pay"_s}) {
            const QPointer dialog = ann.ask<AnswerDialog>(Answers::Kind::Accept, name);
            QVERIFY(everyone(*dialog).isChecked());
            child(*dialog, u"comment"_s)->setText(u"<b>retired</b>"_s);
            button(*dialog, u"Accept as normal"_s)->click();
            QTRY_VERIFY(!dialog);
        }
        QTRY_COMPARE(downInRunning(), 0);
        qInfo("All running programs followed after %lld ms", timer.elapsed());
        for (const Desk *each : {&ann, &bob})
            QVERIFY(each->hasNote(u"mail"_s) && each->hasNote(u"pay"_s) && each->alarms() == 0);
        TeamMachine fresh(cron.connection);
        for (TeamMachine *each : {&cron, &fresh}) {
            each->run(u"status --record"_s);
            QVERIFY2(each->printed.count("Accepted by ann@") == 2 && !each->output.contains("down"),
                     each->printed.constData());
        }

        QVERIFY(start());
        QTRY_COMPARE(bob.session().rows().size(), 2);
        kill();
        QTRY_COMPARE(downInRunning(), 8);
        QTRY_COMPARE(downInCommands(), 4);
    }

    void answersAndTakesBack()
    {
        using Access = EtcdCluster::Access;
        EtcdCluster etcd({.v2 = false, .program = newestEtcd()});
        QVERIFY2(etcd.start(), qPrintable(etcd.error()));
        QVERIFY(etcd.enableAuth(Api::V3, u"operator"_s, u"pw"_s, true)
                && etcd.permit(Access::Read, {}));
        QVERIFY(joinElsewhere(etcd, u"web"_s, 1));
        TeamMachine bob(withLogin(etcd, u"root:root"_s));
        Desk ann;
        QVERIFY(ann.open(withLogin(etcd, u"operator:pw"_s))
                && joinElsewhere(etcd, u"mail"_s, 2, 4));
        QTRY_COMPARE(ann.session().counts().downServices, 1);

        // Without a shared history it is local at first, and a refusal does not make it local.
        QPointer dialog = ann.ask<AnswerDialog>(Answers::Kind::Accept, u"mail"_s);
        QVERIFY(everyone(*dialog).isEnabled() && !everyone(*dialog).isChecked());
        everyone(*dialog).setChecked(true);
        child(*dialog, u"comment"_s)->setText(u"<img src=x>"_s);
        button(*dialog, u"Accept as normal"_s)->click();
        QTRY_VERIFY(child<QLabel>(*dialog, u"outcome"_s)->text().contains(u"grant-permission"));
        QVERIFY(ann.session().update()->dismissals.isEmpty());
        QVERIFY(etcd.permit(Access::ReadWrite, answersPrefix));
        button(*dialog, u"Accept as normal"_s)->click();
        QTRY_VERIFY(!dialog && ann.hasNote(u"mail"_s));
        QVERIFY(whatHappenedTo(ann.verdict(u"mail"_s), u"mail"_s)
                    .startsWith(u"mail is gone. Its only instance ended at "));

        auto *monitoring = ann.ask<MonitoringDialog>(Answers::Kind::Monitoring, u"mail"_s);
        const auto *shown = child<QLabel>(*monitoring, u"sharedAnswers"_s);
        QVERIFY(shown->text().endsWith(u"\"<img src=x>\"") && shown->textFormat() == Qt::PlainText);
        monitoring->reject();

        UndoStack &undoStack = ann.session().edits().undoStack();
        undoStack.undo();
        QTRY_COMPARE(ann.session().counts().downServices, 1);
        QVERIFY(sharedKeysIn(etcd).isEmpty());

        const QPointer setting = ann.ask<MonitoringDialog>(Answers::Kind::Optional, u"mail"_s);
        everyone(*setting).setChecked(true);
        button(*setting, u"Save"_s)->click();
        QTRY_VERIFY(!setting && ann.alarms() == 0);
        COMPARE_STATUS(bob, "expect mail --optional --share --comment job", 0);
        QSignalSpy refusals(&undoStack, &UndoStack::refused);
        undoStack.undo();
        QTRY_COMPARE(refusals.size(), 1);
        QVERIFY(refusals.first().last().toString().startsWith(u"Somebody has changed"));
        QVERIFY(sharedKeysIn(etcd).constFirst().value.contains("job"));

        QTRY_VERIFY(answerTexts(ann.verdict(u"mail"_s)).value(0).endsWith(u"\"job\""));
        dialog = ann.ask<AnswerDialog>(Answers::Kind::Withdraw, u"mail"_s);
        button(*dialog, u"Take back"_s)->click();
        QTRY_COMPARE(ann.session().counts().downServices, 1);

        Desk reader;
        QVERIFY(reader.open(withLogin(etcd, u"operator:pw"_s, u"?readonly=true"_s)));
        monitoring = reader.ask<MonitoringDialog>(Answers::Kind::Optional, u"web"_s);
        QVERIFY(!everyone(*monitoring).isEnabled());
        QVERIFY(child<QLabel>(*monitoring, u"where"_s)
                    ->text()
                    .endsWith(reader.session().accessRefusal()));
    }

    void aTestAlarmsNobody_data()
    {
        QTest::addColumn<bool>("isV2");
        QTest::newRow("v2") << true;
        QTest::newRow("v3") << false;
    }
    void aTestAlarmsNobody()
    {
        QFETCH(bool, isV2);
        EtcdCluster etcd({.v2 = isV2});
        QVERIFY2(etcd.start(), qPrintable(etcd.error()));
        if (isV2 && !etcd.servesV2())
            QSKIP("This etcd has no v2.");
        const auto putReal = [&etcd](const QString &name, int ttl) {
            const Layout::Record real =
                *nativeLayout().encode({.name = name, .hostname = u"10.4.7.2"_s, .port = 80});
            return etcd.put(etcd.api(), real.key, real.value, ttl);
        };
        TeamMachine server(etcd.connectionString());
        server.startRecorder();
        QVERIFY(server.awaitLog(sharingLog));
        QVERIFY(putReal(u"web"_s, 600));
        QTRY_VERIFY(std::ranges::count(sharedEventsIn(etcd, nativeLayout().id(etcd.api())), false,
                                       &SharedEvent::isEnd)
                    == 1);
        QVERIFY(RawKeys::compact(etcd));
        Desk bob;
        QVERIFY(bob.open(server.connection));
        QTRY_VERIFY(bob.session().rows().constFirst().seenSince()
                    < bob.session().rows().constFirst().firstSeen);
        int worst = 0;
        const QObject context;
        connect(&bob.session(), &Session::servicesAssessed, &context,
                [&] { worst = std::max(worst, bob.alarms()); });

        std::optional<Desk> developer;
        for (const QString &fate : {u"paused"_s, u"closed"_s, u"killed"_s}) {
            QVERIFY(developer.emplace().open(server.connection) && developer->join(fate));
            QTRY_COMPARE(std::ranges::count(bob.session().rows(), true, &Row::isTest), 1);
            RegistryModel &model = developer->session().model();
            if (fate == u"closed") {
                model.leaveAll();
            } else {
                model.toggleBeats(model.ourInstances().values());
                if (fate == u"killed") { // no heartbeat, and no deletion
                    developer->session().setGuards({.access = Guards::Access::ReadOnly});
                    developer.reset();
                }
            }
            QTRY_VERIFY(bob.verdict(fate).hasEndedTest);
        }
        QCOMPARE(worst, 0);
        QTRY_COMPARE(sharedEndsIn(etcd, nativeLayout().id(etcd.api())), 3);
        QCOMPARE(std::ranges::count(sharedEventsIn(etcd, nativeLayout().id(etcd.api())),
                                    Ending::Expired, &SharedEvent::ending),
                 2);
        TeamMachine fresh(server.connection);
        COMPARE_STATUS(fresh, "status", 0);

        QVERIFY(developer.emplace().open(server.connection) && developer->join(u"mail"_s));
        QTRY_COMPARE(bob.verdict(u"mail"_s).testsInTraffic, 1);
        QVERIFY(putReal(u"mail"_s, 5));
        QTRY_COMPARE(
            bob.session().counts().downServices + developer->session().counts().downServices, 2);
        QTRY_COMPARE(fresh.troubled().count("\"confirmed\":true"), 1);
        QCOMPARE(server.metric("service_state", {R"(service="mail")", R"(state="down")"}), 1);

        QCOMPARE(server.stopRecorder(), 0);
        bob.window.trigger("showProblems");
        const auto *list = child<ProblemList>(bob.window.page(), {});
        const auto stoppedNotes = [list] {
            return std::ranges::count_if(list->problems().rows, [](const Problem &each) {
                return each.kind == Problem::Kind::Note && each.effect.contains(u"has stopped");
            });
        };
        QTRY_COMPARE(stoppedNotes(), 1);
    }
};

QTEST_MAIN(TestTeamWindow)

} // namespace TeamWindowTests

#include "tst_teamwindow.moc"
