// SPDX-License-Identifier: MIT
#include "await.h"
#include "cli.h"
#include "cluster/connection.h"
#include "doctor/nodechecks.h"
#include "etcdcluster.h"
#include "isolatedtest.h"
#include "keys/keyspacev3.h"
#include "model/sharing/sharedkeys.h"
#include "recordingrelay.h"
#include "testmain.h"

#include <QRegularExpression>
#include <QTemporaryDir>
#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace OldEtcdTests {

/// etcd 3.1 silently ignores ignore_value and ignore_lease. Until 3.3, a comparison of a lease is
/// always equal, and one of a range looks only at its first key. A relay imitates that, unless
/// ETCD_OLD_BINARY names such an etcd.
class TestOldEtcd : public IsolatedTest
{
    Q_OBJECT

    static void hideLaterFields(QByteArray &json)
    {
        static const QRegularExpression comparedRange(u"range_end(?=\":\"[^\"]*\",\"target)"_s);
        json = QString::fromLatin1(json).replace(comparedRange, u"range_xxx"_s).toLatin1();
        json.replace("ignore_", "unused_").replace("\"target\":4", "\"target\":9");
    }

    /// A script that runs the old etcd, which does not know --log-level.
    QString oldProgram() const
    {
        QFile script(m_folder.filePath(u"etcd"_s));
        if (!script.open(QIODevice::WriteOnly) || !script.setPermissions(QFile::Permissions(0x700)))
            return {};
        script.write("#!/bin/sh\nfor word; do shift; case $word in --log-level|error) ;; "
                     "*) set -- \"$@\" \"$word\";; esac; done\nexec '"
                     + qgetenv("ETCD_OLD_BINARY") + "' \"$@\"\n");
        return script.fileName();
    }

    Store &store() { return m_connection->store(); }
    Lease grant() { return *await(store().grant(10min)); }
    Entry find(const QString &key) { return await(store().find(key))->value_or(Entry()); }
    /// Returns what a heartbeat keeps of it.
    Kept put(const QString &key, const QByteArray &value, const Lease &lease)
    {
        const Result<Written> written = await(store().put(key, {.value = value}, lease));
        return {
            .value = value, .confirmed = value, .revision = written->revision, .lease = lease.id};
    }

    const bool m_isReal = qEnvironmentVariableIsSet("ETCD_OLD_BINARY");
    const QString m_key = u"services/web/1"_s;
    const QTemporaryDir m_folder;
    RecordingRelay m_relay;
    std::optional<EtcdCluster> m_etcd;
    std::optional<Connection> m_connection;

private Q_SLOTS:
    void init()
    {
        IsolatedTest::init();
        m_etcd.emplace(EtcdClusterOptions{.program = m_isReal ? oldProgram() : QString()});
        QVERIFY2(m_etcd->start(), qPrintable(m_etcd->error()));
        m_relay.setTarget(m_etcd->endpoints().constFirst().port());
        if (!m_isReal)
            m_relay.rewrite(hideLaterFields);
        const QString options = m_isReal ? u"?api=v3"_s : u"?api=v3&wire=gateway"_s;
        m_connection.emplace(*ConnectionString::parse(m_relay.url().toString() + options));
        QVERIFY(await(m_connection->open()));
    }
    void cleanup() { m_connection.reset(); }

    void anEditKeepsTheLease()
    {
        const Lease lease = grant();
        put(m_key, "1", lease);
        const Entry seen = find(m_key);
        QCOMPARE(await(store().replace(seen, "2"))->outcome, Swapped::Outcome::Done);
        QCOMPARE(await(store().replace(seen, "3"))->outcome, Swapped::Outcome::Conflict);
        QCOMPARE(find(m_key).value, "2");
        QCOMPARE(find(m_key).lease, lease.id);
    }

    void aMoveKeepsTheDocument()
    {
        Kept own = put(m_key, "ours", grant());
        for (const QByteArray &document : {"ours"_ba, "edited"_ba, "edited"_ba}) {
            if (const Entry seen = find(m_key); seen.value != document)
                QVERIFY(await(store().replace(seen, document)));
            const Lease next = grant();
            own.revision = await(store().put(m_key, own, next))->revision;
            own.lease = next.id;
            QCOMPARE(find(m_key).value, document);
            QCOMPARE(find(m_key).lease, next.id);
        }
    }

    void aLeaveDeletesOnlyItsOwnKey()
    {
        const Lease ours = grant(), theirs = grant();
        const Kept former = put(m_key, "1", ours), current = put(m_key, "1", theirs);
        QVERIFY(!*await(store().removeOwn(m_key, former, ours)));
        QCOMPARE(find(m_key).lease, theirs.id);
        QVERIFY(*await(store().removeOwn(m_key, current, theirs)));
        QCOMPARE(find(m_key), Entry());
    }

    void aJoinWithoutReadPermissionChangesNoKey()
    {
        if (m_isReal)
            QSKIP("The fixture enables authentication through a later gateway");
        put(m_key, "theirs", grant());
        const Entry before = find(m_key);
        const Lease lease = grant();
        QVERIFY(m_etcd->enableAuth(Api::V3, u"writer"_s, u"secret"_s)
                && m_etcd->permit(EtcdCluster::Access::Write, u"services/"_s));
        Connection writer(*ConnectionString::parse(
            u"writer:secret@%1?api=v3&wire=gateway"_s.arg(m_relay.url().authority())));
        QVERIFY(await(writer.open()));
        const Result<Written> written = await(writer.store().put(m_key, {.value = "ours"}, lease));
        QVERIFY(m_etcd->setAuthEnabled(false));
        QCOMPARE(find(m_key), before);
        QVERIFY(!written && written.error().code == Error::Code::PermissionDenied);
    }

    void aPrefixWithAChangedKeyStays()
    {
        const qint64 seen = put(m_key, "1", grant()).revision;
        put(m_key, "2", grant());
        KeyspaceV3 keys(*m_connection);
        QVERIFY(!await(keys.removePrefix(u"services/"_s, seen)));
        QCOMPARE(find(m_key).value, "2");
    }

    void aRecorderWritesOnlyWithItsLock()
    {
        SharedKeys keys(*m_connection, SharedKeys::Access::Write);
        QVERIFY(await(keys.list()));
        put(SharedKeys::lockKey(), "{}", grant());
        const Entry lock = find(SharedKeys::lockKey());
        QVERIFY(await(
            keys.write({.puts = {{.key = u"first"_s}}}, lock, {}, SharedKeys::maxRequestBytes)));
        put(SharedKeys::lockKey(), "{}", grant());
        QVERIFY(!await(
            keys.write({.puts = {{.key = u"second"_s}}}, lock, {}, SharedKeys::maxRequestBytes)));
    }

    void doctorAcceptsIt()
    {
        const auto findings = [](const QString &version) {
            Observations seen{.opened = Cluster{Api::V3, version}};
            seen.nodes += Node{.reachable = true, .version = version};
            return versions(seen).size();
        };
        QCOMPARE(findings(u"3.0.17"_s), 1);
        QCOMPARE(findings(u"3.1.16"_s) + findings(u"3.2.21"_s), 0);
        Cli doctor({u"-e"_s, m_etcd->connectionString(u"?api=v3"_s), u"doctor"_s});
        QVERIFY2(doctor.run().status() == 0, doctor.output + doctor.error);
    }
};

QTEST_GUILESS_MAIN(TestOldEtcd)

} // namespace OldEtcdTests

#include "tst_oldetcd.moc"
