// SPDX-License-Identifier: MIT
// clazy:excludeall=lambda-in-connect
#include "editsfixture.h"
#include "layout/editrules.h"
#include "model/health/review.h"
#include "model/join/joinlike.h"
#include "model/session/ownrecords.h"
#include "testmain.h"

#include <QJsonDocument>
#include <QSignalSpy>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace MovesTests {

/// Edits that change the address of an instance whose key is derived from it.
class TestMoves : public EditsTest
{
    Q_OBJECT
private Q_SLOTS:
    void initTestCase() { QVERIFY(startEtcd()); }
    void init();
    void cleanup() { close(); }
    void movesAndUndoes_data() { stores(); }
    void movesAndUndoes();
    void commandMoves_data() { stores(); }
    void commandMoves();
    void repaysNoLoss_data() { stores(); }
    void repaysNoLoss();
    void aJoinAndALeaveAreNoMove_data() { stores(); }
    void aJoinAndALeaveAreNoMove();
    void refusesALiveInstance_data() { stores(); }
    void refusesALiveInstance();
    void neverOverwrites_data() { stores(); }
    void neverOverwrites();
    void followsTheOldKey_data() { stores(); }
    void followsTheOldKey();
    void reportsHalfAMove_data() { stores(); }
    void reportsHalfAMove();
    void movesOurRegistration_data() { stores(); }
    void movesOurRegistration();

private:
    Service service(int port) const
    {
        return {.name = m_name, .hostname = u"10.0.0.1"_s, .port = port};
    }
    Instance at(int port) const
    {
        return plannedInstance(service(port), m_session->registries().own());
    }
    /// Writes the entry, and waits for its row.
    Instance put(int port, int ttl = 0)
    {
        const Instance instance = at(port);
        const bool isShown = m_etcd->put(m_api, instance.key, instance.document, ttl)
                             && eventually([&] { return edits().isKeyTaken(instance); });
        return isShown ? current(instance).value() : Instance();
    }
    static QByteArray withPort(const Instance &instance, int port)
    {
        return withField(instance, u"port"_s, QByteArray::number(port)).value();
    }
    EditPlan planMove(const Instance &instance, int port) const
    {
        return planned({.instances = {instance}, .value = withPort(instance, port)});
    }

    QString m_name; ///< each test has its own service
};

void TestMoves::init()
{
    ApiTest::init();
    QFETCH(Api, api);
    if (api == Api::V2 && !m_etcd->servesV2()) // the row is skipped
        return;
    m_name = QString::fromLatin1(QTest::currentTestFunction()) + QString::number(int(api));
    QVERIFY(openStored(api));
}

void TestMoves::movesAndUndoes()
{
    const Instance old = put(1);
    const EditPreview preview = edits().preview(old, Json::indented(withPort(old, 2)));
    QVERIFY(!preview.fault);
    QCOMPARE(preview.followingFields, (QStringList{u"host"_s, u"url"_s}));
    QCOMPARE(preview.movesTo, u"http://10.0.0.1:2"_s);
    QVERIFY(!edits().movedService(old, withPort(old, 2)));

    const EditPlan plan = planMove(old, 2);
    QCOMPARE(plan.warnings, QStringList());
    QCOMPARE(plan.harm, Harm::None);
    int fewest = 1;
    const QObject context;
    connect(&m_session->model(), &RegistryModel::updated, &context, [&] {
        fewest = std::min(fewest, int(rowsOfService(m_session->rows(), ServiceId::of(old)).size()));
    });
    const EditStep step = applied(plan);
    QCOMPARE(step.status, Status::Done);
    QCOMPARE(step.result->key, at(2).key);
    QCOMPARE(valueOf(at(2)), at(2).document);
    QVERIFY(!current(at(2))->hasTtl);
    QVERIFY(!current(old));
    QVERIFY(edits().undoStack().lastTitle().startsWith("address change ("_L1));
    QTRY_VERIFY(!edits().isKeyTaken(old));
    QTRY_VERIFY(readOwnExits(ServiceFile::defaultFolder(),
                             {.addresses = addressesOf(m_session->connection())})
                    ->contains(old.key));
    QTRY_COMPARE(ownChangesOf(m_name), 2);

    const QSignalSpy movedBack(&edits().undoStack(), &UndoStack::movedBack);
    QCOMPARE(undoLast().status, Status::Done);
    QCOMPARE(valueOf(old), old.document);
    QVERIFY(!current(at(2)));
    QCOMPARE(movedBack.size(), 1);
    QVERIFY(!edits().undoStack().last());
    QTRY_VERIFY(!edits().isKeyTaken(at(2)));
    QCOMPARE(fewest, 1);
    QTRY_COMPARE(ownChangesOf(m_name), 4);
    QStringList journal;
    for (const JournalEntry &entry : m_session->journal().entries()) {
        if (entry.service == m_name && entry.ownChange != OwnChange::None)
            journal += entry.text();
    }
    journal.sort();
    QCOMPARE(journal, (QStringList{u"10.0.0.1:1 moved to another address by this app"_s,
                                   u"10.0.0.1:1 restored by this app"_s,
                                   u"10.0.0.1:2 added as a new address by this app"_s,
                                   u"10.0.0.1:2 moved to another address by this app"_s}));
    QCOMPARE(run(u"status "_s + m_name), 0);
    QVERIFY2(!m_output.contains("was 2"), m_output);
}

void TestMoves::commandMoves()
{
    const Instance old = put(1);
    QCOMPARE(run(u"edit %1 --field port=2 --dry-run"_s.arg(m_name)), 0);
    QVERIFY(current(old) && !current(at(2)));
    QCOMPARE(run(u"edit %1 --field port=2 --yes --json"_s.arg(m_name)), 0);
    QVERIFY(!current(old));
    QCOMPARE(valueOf(at(2)), at(2).document);
    const QJsonValue printed = QJsonDocument::fromJson(m_output)[0];
    QCOMPARE(printed["key"_L1].toString(), old.key);
    QCOMPARE(printed["writtenKey"_L1].toString(), at(2).key);
    QCOMPARE(printed["before"_L1].toString().toUtf8(), old.document);
    QCOMPARE(printed["after"_L1].toString().toUtf8(), at(2).document);
    QVERIFY(readOwnExits(ServiceFile::defaultFolder(),
                         {.addresses = addressesOf(m_session->connection())})
                ->contains(old.key));

    QCOMPARE(run(u"edit %1 --field url=http://10.0.0.1:3 --yes"_s.arg(m_name)), 0);
    QCOMPARE(valueOf(at(3)), at(3).document);
    QCOMPARE(run(u"status "_s + m_name), 0);
    QVERIFY2(!m_output.contains("was 2"), m_output);
    if (m_api == Api::V3) { // v2 has no past that a command could read
        QCOMPARE(run(u"history "_s + m_name), 0);
        const QString summary = u"1 instance of %1 edited by this app"_s.arg(m_name);
        QVERIFY2(m_error.count(summary.toUtf8()) == 2, m_error);
    }
    QCOMPARE(undoLast().status, Status::Done);
    QCOMPARE(undoLast().status, Status::Done);
    QCOMPARE(valueOf(old), old.document);
    QVERIFY(!current(at(2)) && !current(at(3)));
}

void TestMoves::repaysNoLoss()
{
    const Instance old = put(1);
    const auto lostPorts = [&] {
        QStringList ports;
        for (const Lifetime &each : findService(m_session->services(), ServiceId::of(old))->missing)
            ports += each.instance->port();
        return ports;
    };
    QVERIFY(put(9, 3).hasTtl);
    QTRY_COMPARE_WITH_TIMEOUT(lostPorts(), QStringList{u"9"_s}, hangLimit);
    QCOMPARE(applied(planMove(old, 2)).status, Status::Done);
    QTRY_VERIFY(!edits().isKeyTaken(old)
                && m_session->update()->cluster.ownExits.contains(old.key));
    QTRY_COMPARE(lostPorts(), QStringList{u"9"_s});
}

void TestMoves::aJoinAndALeaveAreNoMove()
{
    const Instance first = put(1);
    QVERIFY(put(2).modRevision > 0);
    QVERIFY(!errorOf(m_session->model().leave({first}, consent())));
    QTRY_VERIFY(!edits().isKeyTaken(first)
                && m_session->update()->cluster.ownExits.contains(first.key));
    QTRY_COMPARE(findService(m_session->services(), ServiceId::of(first))->rule, Rule::Ours);
}

void TestMoves::refusesALiveInstance()
{
    const Instance live = put(1, 600);
    QVERIFY(edits().preview(live, withPort(live, 2)).fault);
    QCOMPARE(applied(planMove(live, 2)).status, Status::Refused);
    QCOMPARE(run(u"edit %1 --field hostname=other --yes"_s.arg(m_name)), 2);
    QVERIFY2(m_error.contains("another client keeps this instance alive"), m_error);
    for (const Instance &each : {live, put(3)}) {
        QVERIFY(!await(m_keys->write(m_api, seenEntry(each), withPort(each, 2), consent())));
        QCOMPARE(valueOf(each), each.document);
    }
    // The library's contract is as it was released.
    QVERIFY(await(m_session->registry().replace(live, withPort(live, 2))));
    QCOMPARE(valueOf(live), withPort(live, 2));
    QCOMPARE(applied(planMove(*current(live), 1)).status, Status::Done);
    QCOMPARE(valueOf(live), live.document);
}

void TestMoves::neverOverwrites()
{
    const Instance first = put(1), second = put(2);
    QVERIFY(edits().preview(first, withPort(first, 2)).fault);
    QCOMPARE(applied(planMove(first, 2)).status, Status::Refused);
    QCOMPARE(run(u"edit %1 --field port=3 --yes"_s.arg(m_name)), 2);
    QVERIFY(!current(at(3)));

    const EditPlan late = planMove(first, 3);
    const Instance third = put(3, 600); // with the very same document
    QCOMPARE(applied(late).status, Status::Conflict);
    QCOMPARE(current(third)->modRevision, third.modRevision);
    QVERIFY(current(first) && current(second));

    QCOMPARE(applied(planMove(first, 4)).status, Status::Done);
    put(1, 600);
    QCOMPARE(undoLast().status, Status::Refused);
    QVERIFY(current(at(4)) && current(first)->hasTtl);
}

void TestMoves::followsTheOldKey()
{
    const Instance deleted = put(1);
    EditPlan plan = planMove(deleted, 2);
    QVERIFY(m_etcd->remove(m_api, deleted.key));
    QCOMPARE(applied(plan).status, Status::Gone);
    QVERIFY(!current(at(2)));

    // Its owner writes between the two halves of the move, which is before our second write.
    const Instance old = put(3);
    const auto withZone = [](const Instance &each) {
        return withField(each, u"zone"_s, "1"_ba).value();
    };
    plan = planMove(old, 4);
    bool hasWritten = false;
    const QObject context;
    connect(m_session.get(), &Session::aboutToWrite, &context, [&] {
        if (!hasWritten && m_etcd->get(m_api, at(4).key))
            hasWritten = m_etcd->put(m_api, old.key, withZone(old));
    });
    const EditStep step = applied(plan);
    QVERIFY(hasWritten);
    QCOMPARE(step.status, m_api == Api::V3 ? Status::Done : Status::Conflict);
    QCOMPARE(valueOf(old), m_api == Api::V3 ? QByteArray() : withZone(old));
    QCOMPARE(valueOf(at(4)), m_api == Api::V3 ? withZone(at(4)) : QByteArray());
}

void TestMoves::reportsHalfAMove()
{
    const Instance old = put(1);
    const EditPlan plan = planMove(old, 2);
    {
        const QObject context;
        connect(m_session.get(), &Session::aboutToWrite, &context, [&] {
            if (m_etcd->get(m_api, at(2).key))
                m_session->setGuards({.access = Guards::Access::ReadOnly});
        });
        const EditStep step = applied(plan);
        QCOMPARE(step.status, Status::Failed);
        QVERIFY2(step.message.contains(old.key) && step.message.contains(at(2).key),
                 qPrintable(step.message));
    }
    QVERIFY(current(old) && current(at(2)));
    m_session->setGuards({});
    QCOMPARE(undoLast().status, Status::Done);
    QVERIFY(current(old) && !current(at(2)));
}

void TestMoves::movesOurRegistration()
{
    QVERIFY(!errorOf(m_session->model().join({service(1)})));
    QTRY_VERIFY(m_session->model().ourInstances().contains(at(1).id()));
    const Instance ours = m_session->model().instanceOf(m_session->model().registrations().first());
    QVERIFY(!edits().movedService(ours, withField(ours, u"zone"_s, "1"_ba).value()));
    QVERIFY(edits().preview(ours, withPort(ours, 70000)).fault);

    const Instance other = put(2);
    UndoStack &stack = edits().undoStack();
    QVERIFY(errorOf(
        stack.move(ours, edits().movedService(ours, withPort(ours, 2)).value(), consent())));
    QCOMPARE(current(other)->modRevision, other.modRevision);

    QVERIFY(!errorOf(
        stack.move(ours, edits().movedService(ours, withPort(ours, 3)).value(), consent())));
    QCOMPARE(valueOf(at(3)), at(3).document);
    QTRY_VERIFY(!current(ours));
}

QTEST_GUILESS_MAIN(TestMoves)

} // namespace MovesTests

#include "tst_moves.moc"
