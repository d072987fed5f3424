// SPDX-License-Identifier: MIT
// clazy:excludeall=lambda-in-connect
#include "cli.h"
#include "keysfixture.h"
#include "model/session/batch.h"
#include "model/session/sessionedits.h"
#include "testmain.h"

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace WriteGuardTests {

constexpr char patroniMember[] =
    R"({"conn_url":"postgres://10.0.0.1:5432/postgres","api_url":"http://10.0.0.1:8008/patroni",)"
    R"("state":"running","role":"primary"})";

/// Every write against every guard. The store's revision shows whether anything was written.
class TestWriteGuard : public KeysTest
{
    Q_OBJECT
private Q_SLOTS:
    void initTestCase() { QVERIFY(startEtcd()); }
    void cleanup() { close(); }
    void session_data();
    void session();
    void commandLine_data();
    void commandLine();

private:
    // These return whether the write reported success.
    bool attempt(const QString &write, const Instance &target, Consent consent);
    bool edit(const EditRequest &request, Consent consent);
    bool completes(const Batch *batch);
};

bool TestWriteGuard::completes(const Batch *batch)
{
    std::optional<bool> isDone;
    const QObject context;
    connect(batch, &Batch::finished, &context, [&] { isDone = true; });
    connect(batch, &Batch::failed, &context, [&] { isDone = false; });
    return eventually([&] { return isDone.has_value(); }) && *isDone;
}

bool TestWriteGuard::edit(const EditRequest &request, Consent consent)
{
    Editor &editor = m_session->edits().editor();
    const Result<EditPlan> plan = await(editor.plan(request));
    return plan && await(editor.apply(*plan, consent)).count(EditStep::Status::Done) == 1;
}

bool TestWriteGuard::attempt(const QString &write, const Instance &target, Consent consent)
{
    using Action = Edit::Action;
    if (write == "join"_L1 || write == "write once"_L1) {
        const auto upkeep =
            write == "join"_L1 ? RegistryModel::Upkeep::Heartbeats : RegistryModel::Upkeep::None;
        const Service service{
            .name = u"new"_s, .hostname = u"10.0.0.2"_s, .port = 80, .ttl = std::chrono::hours(1)};
        return completes(m_session->model().join({service}, target.registry, upkeep, consent));
    }
    if (write == "leave"_L1)
        return completes(m_session->model().leave({target}, consent));
    const QHash<QString, Action> actions{{u"edit"_s, Action::Edit},
                                         {u"weight"_s, Action::Weight},
                                         {u"drain"_s, Action::Drain},
                                         {u"undrain"_s, Action::Undrain},
                                         {u"undo"_s, Action::Undo}};
    if (actions.contains(write)) {
        return edit({.action = actions[write],
                     .instances = {target},
                     .fields = {{u"group"_s, u"b"_s}},
                     .weight = 7,
                     .editId = m_session->edits().lastEdit().value_or(Edit()).id},
                    consent);
    }
    const Entry seen = read(Api::V3, target.key);
    if (write == "create key"_L1 || write == "edit key"_L1) {
        const Entry entry = write == "edit key"_L1 ? seen : Entry{.key = seen.key + u'0'};
        const auto swapped = await(m_keys->write(Api::V3, entry, seen.value, consent));
        return swapped && swapped->outcome == Swapped::Outcome::Done;
    }
    const QHash<QString, Removal::Kind> kinds{{u"delete key"_s, Removal::Kind::Key},
                                              {u"delete prefix"_s, Removal::Kind::Prefix},
                                              {u"revoke"_s, Removal::Kind::Lease}};
    Removal removal(*m_keys, {kinds[write], Api::V3, seen});
    return committed(removal, consent) == Removal::State::Done;
}

void TestWriteGuard::session_data()
{
    QTest::addColumn<QString>("write");
    QTest::addColumn<QString>("guard");
    for (const char *write :
         {"join", "write once", "leave", "edit", "weight", "drain", "undrain", "undo", "create key",
          "edit key", "delete key", "delete prefix", "revoke"}) {
        for (const char *guard :
             {"none", "confirmed", "unconfirmed", "undecided", "read-only", "option", "layout"})
            QTest::addRow("%s, %s", write, guard)
                << QString::fromUtf8(write) << QString::fromUtf8(guard);
    }
}

void TestWriteGuard::session()
{
    QFETCH(QString, write);
    QFETCH(QString, guard);
    const bool byLayout = guard == "layout"_L1, byOption = guard == "option"_L1;
    const QString key = byLayout ? u"/service/db/members/a"_s : u"/rpcx_test/a/tcp@10.0.0.1:80"_s;
    m_etcd->remove(Api::V3, key + u'0');
    m_etcd->remove(Api::V3, u"/rpcx_test/new/tcp@10.0.0.2:80"_s); // an earlier row has joined it
    QVERIFY(m_etcd->put(Api::V3, key, byLayout ? patroniMember : "group=a", 3600));
    QVERIFY(open(m_etcd->connectionString(u"?api=v3&layout=%1&readonly=%2"_s.arg(
        byLayout ? "patroni"_L1 : "rpcx"_L1, byOption ? "true"_L1 : "false"_L1))));
    QTRY_VERIFY(m_keys->shownInstance(Api::V3, key));
    const Instance target = *m_keys->shownInstance(Api::V3, key);
    if (write == "undrain"_L1 || write == "undo"_L1)
        QCOMPARE(attempt(u"drain"_s, target, Consent::Ordinary), !byLayout && !byOption);

    // As when another window saves the connection while a dialog is open.
    using enum Guards::Access;
    const Guards guards{guard.endsWith("confirmed"_L1), guard == "undecided"_L1   ? Undecided
                                                        : guard == "read-only"_L1 ? ReadOnly
                                                                                  : Writable};
    connect(m_session.get(), &Session::aboutToWrite, this,
            [this, guards] { m_session->setGuards(guards); });
    const bool hasConsent = guard != "none"_L1 && guard != "unconfirmed"_L1;
    const bool isAllowed = guard == "none"_L1 || guard == "confirmed"_L1;
    const qint64 revision = RawKeys::revision(*m_etcd);
    const qsizetype leases = RawKeys::leaseCount(*m_etcd);
    QCOMPARE(attempt(write, target, hasConsent ? Consent::Production : Consent::Ordinary),
             isAllowed);
    QCOMPARE(RawKeys::revision(*m_etcd) > revision, isAllowed);
    QVERIFY(isAllowed || RawKeys::leaseCount(*m_etcd) == leases);
}

void TestWriteGuard::commandLine_data()
{
    QTest::addColumn<QString>("line");
    QTest::addColumn<QString>("options");
    for (const char *line :
         {"join db -h 10.0.0.2 -p 80", "join db -h 10.0.0.2 -p 80 --write-only",
          "join db -h 10.0.0.2 -p 80 --no-ttl", "import -", "import - --write-only", "apply -",
          "leave db --yes", "edit db --field group=b --yes", "weight db 7 --yes", "drain db --yes",
          "undrain db --yes"}) {
        for (const char *options : {"layout=rpcx&readonly=true", "layout=patroni"})
            QTest::addRow("%s, %s", line, options)
                << QString::fromUtf8(line) << QString::fromUtf8(options);
    }
}

void TestWriteGuard::commandLine()
{
    QFETCH(QString, line);
    QFETCH(QString, options);
    QVERIFY(m_etcd->put(Api::V3, u"/service/db/members/a"_s, patroniMember, 3600));
    QVERIFY(m_etcd->put(Api::V3, u"/rpcx_test/db/tcp@10.0.0.1:80"_s, "group=a", 3600));
    QVERIFY(m_etcd->put(Api::V3, u"/rpcx_test/db/tcp@10.0.0.1:81"_s, "state=inactive", 3600));
    const qint64 revision = RawKeys::revision(*m_etcd);
    Cli cli(QStringList{u"-e"_s, m_etcd->connectionString(u"?api=v3&"_s + options)}
            + line.split(u' '));
    const QByteArray service = R"({"name":"db","hostname":"10.0.0.2","port":80})";
    cli.run(line.startsWith("apply"_L1) ? R"({"registrations":[)" + service + "]}" : service);
    QVERIFY2(cli.status() >= 2
                 && (cli.error.contains("read-only") || cli.output.contains("refused")),
             cli.error + cli.output);
    QCOMPARE(RawKeys::revision(*m_etcd), revision);
}

QTEST_GUILESS_MAIN(TestWriteGuard)

} // namespace WriteGuardTests

#include "tst_writeguard.moc"
