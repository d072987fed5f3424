// SPDX-License-Identifier: MIT
#include "model/items/nodemodel.h"
#include "model/items/registrationmodel.h"
#include "model/session/session.h"
#include "modelfixture.h"
#include "testclock.h"
#include "testmain.h"
#include "waiting.h"

#include <QSignalSpy>
#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace SessionModelsTests {

namespace {

ConnectionString nobody()
{
    return ConnectionString::parse(u"http://127.0.0.1:1"_s).value();
}

Registration registration(qint64 id)
{
    return {.id = id,
            .service = {.name = u"s%1"_s.arg(id)},
            .document = "{\"url\":\"http://h\"}",
            .state = Registration::State::Alive};
}

} // namespace

/// The session without anybody to talk to, and the models of what we hold and of the nodes.
class TestSessionModels : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void saysWhyItCantConnect();
    void standsStillWhilePaused();
    void listsRegistrations();
    void listsNodes();
};

void TestSessionModels::saysWhyItCantConnect()
{
    Session session(nobody());
    QCOMPARE(session.freshness(), Session::Freshness::Connecting);
    QSignalSpy changed(&session, &Session::freshnessChanged);
    session.start();
    QTRY_VERIFY(session.status().error);
    QCOMPARE(session.freshness(), Session::Freshness::Connecting);
    QCOMPARE(session.status().error->code, Error::Code::Unreachable);
    changed.clear();
    QVERIFY(changed.wait(hangLimit)); // it tries again by itself
}

void TestSessionModels::standsStillWhilePaused()
{
    Session session(nobody());
    session.setPaused(true);
    const auto stopped = session.now();
    advanceBootClock(1s);
    QCOMPARE(session.now(), stopped);
}

void TestSessionModels::listsRegistrations()
{
    RegistrationModel model;
    ModelWatch watch(model);
    QList<Registration> held{registration(1), registration(2), registration(5)};
    model.setRows(held);
    const QPersistentModelIndex five = model.index(2, 0);
    QCOMPARE(model.index(0, RegistrationModel::Url).data().toString(), u"http://h"_s);
    QCOMPARE(model.index(0, RegistrationModel::LastBeat).data().toString(), QString());
    held.removeAt(1);
    held[0].state = Registration::State::Paused;
    held.append(registration(6));
    model.setRows(held);
    QCOMPARE(model.rowCount(), 3);
    QCOMPARE(five.row(), 1);
    QCOMPARE(model.index(0, RegistrationModel::State).data().toString(), u"Paused"_s);
    QCOMPARE(watch.resets, 0);
    QCOMPARE(watch.changes, 1);
    held[1].cause = Registration::Cause::Drained;
    model.setRows(held);
    QCOMPARE(model.index(1, RegistrationModel::State).data().toString(), u"Drained"_s);
}

void TestSessionModels::listsNodes()
{
    NodeModel model;
    ModelWatch watch(model);
    Node a, b;
    a.endpoint = QUrl(u"http://a:1"_s);
    b.endpoint = QUrl(u"http://b:1"_s);
    b.asked = b.reachable = b.leader = true;
    b.latency = 1500us;
    model.setNodes({b, a});
    QCOMPARE(model.index(0, NodeModel::Endpoint).data().toString(), u"http://a:1"_s);
    QCOMPARE(model.index(0, NodeModel::Latency).data().toString(), QString());
    QCOMPARE(model.index(1, NodeModel::Latency).data().toString(), u"1.5 ms"_s);
    QCOMPARE(model.index(1, NodeModel::Leader).data().toString(), u"Leader"_s);
    b.reachable = false;
    b.lastError = Error{.code = Error::Code::Unreachable, .endpoint = u"http://b:1"_s};
    b.lastErrorAt = QDateTime::currentDateTime();
    model.setNodes({b});
    QCOMPARE(model.rowCount(), 1);
    for (const int column : {NodeModel::Reachable, NodeModel::Latency, NodeModel::Leader})
        QVERIFY(!model.headerData(column, Qt::Horizontal, Qt::ToolTipRole).toString().isEmpty());
    QCOMPARE(model.index(0, NodeModel::Leader).data().toString(), QString());
    QVERIFY(model.index(0, NodeModel::LastError).data().toString().contains(u"b:1"_s));
    QCOMPARE(watch.resets, 0);

    Node c;
    c.endpoint = QUrl(u"http://c:1"_s);
    c.asked = c.reachable = true;
    c.unseen = Error{.code = Error::Code::PermissionDenied};
    model.setNodes({c});
    QCOMPARE(model.index(0, NodeModel::Leader).data().toString(), u"Unknown"_s);
    QVERIFY(model.index(0, NodeModel::LastError).data().toString().contains(u"alarms unknown"_s));
    c.unseen.reset();
    c.troubles = QStringList{u"alarm:NOSPACE"_s};
    c.learner = true;
    QCOMPARE(model.index(0, NodeModel::Database).data().toString(), u"Unknown"_s);
    c.databaseSize = 5 << 20;
    model.setNodes({c});
    QCOMPARE(model.index(0, NodeModel::Database).data().toString(), u"5 MiB / 2.0 GiB (assumed)"_s);
    QCOMPARE(model.index(0, NodeModel::Leader).data().toString(), u"Learner"_s);
    QCOMPARE(model.index(0, 0).data(NodeModel::SignRole).toInt(), int(InstanceState::Late));
    QVERIFY(model.index(0, NodeModel::LastError).data().toString().contains(u"NOSPACE"_s));
}

QTEST_GUILESS_MAIN(TestSessionModels)

} // namespace SessionModelsTests

#include "tst_sessionmodels.moc"
