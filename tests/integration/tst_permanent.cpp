// SPDX-License-Identifier: MIT
#include "cli.h"
#include "etcdcluster.h"
#include "isolatedtest.h"
#include "layout/nativelayout.h"
#include "model/rows/permanentkeys.h"
#include "model/session/session.h"
#include "model/session/sessionedits.h"
#include "testmain.h"
#include "waiting.h"

#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace PermanentTests {

/// Accepting keys without a TTL, with the command and a session on real etcd.
class TestPermanent : public IsolatedTest
{
    Q_OBJECT

    QString connection() const
    {
        return m_etcd->connectionString(m_api == Api::V2 ? u"?api=v2"_s : u"?api=v3"_s);
    }
    int run(const QString &words)
    {
        Cli command(QStringList{u"-e"_s, connection()} + words.split(u' '));
        const int status = command.runAside().status();
        m_output = QString::fromUtf8(command.output + command.error);
        return status;
    }
    static Layout::Record record(const QString &name, int port)
    {
        return *nativeLayout().encode({.name = name, .hostname = u"127.7.0.1"_s, .port = port});
    }
    bool put(const QString &name, int port, int ttl = 0)
    {
        const Layout::Record each = record(name, port);
        return m_etcd->put(m_api, each.key, each.value, ttl);
    }

    std::optional<EtcdCluster> m_etcd;
    Api m_api = Api::V3;
    QString m_output;

private Q_SLOTS:
    void init()
    {
        IsolatedTest::init();
        m_api = Api::V3;
        QVERIFY2(m_etcd.emplace().start(), qPrintable(m_etcd->error()));
    }

    void acceptsOnlyPresentKeys_data()
    {
        QTest::addColumn<bool>("isV2");
        QTest::newRow("v2") << true;
        QTest::newRow("v3") << false;
    }

    void acceptsOnlyPresentKeys()
    {
        QFETCH(bool, isV2);
        if (isV2 && !m_etcd->servesV2())
            QSKIP("This etcd has no v2 API");
        m_api = isV2 ? Api::V2 : Api::V3;
        QVERIFY(put(u"db"_s, 1) && put(u"web"_s, 1, 900));
        QCOMPARE(run(u"doctor"_s), 1);
        QCOMPARE(run(u"dismiss db"_s), 1);
        QVERIFY2(m_output.contains(u"--permanent"), qPrintable(m_output));
        QCOMPARE(run(u"dismiss web --permanent"_s), 1);
        QCOMPARE(run(u"dismiss db --permanent"_s), 0);
        QCOMPARE(m_output, u"Accepted 1 instance of db as permanent.\n"_s);
        QCOMPARE(run(u"dismiss db --permanent"_s), 1);
        QVERIFY2(run(u"doctor -v"_s) == 0 && m_output.contains(u"accepted as permanent"),
                 qPrintable(m_output));
        QVERIFY2(run(u"doctor --layout native"_s) == 0, qPrintable(m_output));
        QVERIFY2(run(u"status"_s) == 0 && !m_output.contains(u"TTL"), qPrintable(m_output));

        QVERIFY(put(u"db"_s, 1) && put(u"db"_s, 2));
        QVERIFY2(run(u"doctor"_s) == 1 && m_output.contains(record(u"db"_s, 2).key),
                 qPrintable(m_output));
        QVERIFY2(run(u"status"_s) == 0 && m_output.contains(u"1 without TTL"),
                 qPrintable(m_output));
        QCOMPARE(run(u"dismiss d* --permanent"_s), 0);
        QCOMPARE(run(u"doctor"_s), 0);

        QCOMPARE(run(u"dismiss db --undo"_s), 0);
        QVERIFY2(run(u"doctor"_s) == 1 && m_output.contains(u"(2 instances)"),
                 qPrintable(m_output));
        QCOMPARE(run(u"dismiss db --undo"_s), 1);
    }

    void refusesUnclearRequests()
    {
        const Layout::Record other = *nativeLayout().encode(
            {.name = u"db"_s, .nameSpace = u"shop"_s, .hostname = u"127.7.0.1"_s, .port = 1});
        QVERIFY(put(u"db"_s, 1) && m_etcd->put(m_api, other.key, other.value));
        for (const QString &words : {u"--permanent"_s, u"--permanent --baseline"_s,
                                     u"db --permanent --undo"_s, u"shop/d* --permanent"_s})
            QVERIFY2(run(u"dismiss "_s + words) == 2, qPrintable(words));
        QCOMPARE(run(u"dismiss shop/db --permanent"_s), 0);
        QVERIFY2(run(u"doctor"_s) == 1 && !m_output.contains(other.key), qPrintable(m_output));
    }

    void hidesNoOutage()
    {
        const QString key = record(u"db"_s, 1).key;
        QVERIFY(put(u"db"_s, 1) && put(u"web"_s, 1, 900));
        QCOMPARE(run(u"dismiss db --permanent"_s), 0);
        QVERIFY(m_etcd->put(m_api, key, "["));
        QVERIFY2(run(u"doctor"_s) == 1 && m_output.contains(u"not a JSON object"),
                 qPrintable(m_output));
        QCOMPARE(run(u"status"_s), 1);
        QVERIFY(put(u"db"_s, 1));
        QCOMPARE(run(u"status"_s), 0);
        QVERIFY(m_etcd->remove(m_api, key));
        QVERIFY2(run(u"status"_s) == 1 && m_output.contains(u"Gone, was 1"), qPrintable(m_output));
        QCOMPARE(run(u"doctor"_s), 1);
    }

    void isSharedWithAnOpenSession()
    {
        QVERIFY(put(u"db"_s, 1) && put(u"db"_s, 2));
        Session session(ConnectionString::parse(connection()).value());
        session.storeServicesIn(ServiceFile::defaultFolder(), ServiceFile::Access::ReadWrite);
        session.start();
        const auto flagged = [&] { return session.counts()[InstanceState::NoTtl]; };
        const auto entries = [&](JournalEntry::What what) {
            return std::ranges::count(session.journal().entries(), what, &JournalEntry::what);
        };
        QTRY_VERIFY(session.isComplete() && flagged() == 2);

        const InstanceId first = session.rows().constFirst().instance->id();
        session.health().acceptPermanent({first});
        QTRY_COMPARE(flagged(), 1);
        QCOMPARE(acceptedPermanent(session.rows()), QSet{first});
        QCOMPARE(session.services().constFirst().counts[InstanceState::Alive], 1);
        QTRY_COMPARE(entries(JournalEntry::What::PermanentAccepted), 1);
        const QFuture<QString> saved = session.health().save();
        QTRY_VERIFY(saved.isFinished());
        QVERIFY2(run(u"doctor"_s) == 1 && !m_output.contains(first.key)
                     && !m_output.contains(u"(2 instances)"),
                 qPrintable(m_output));

        session.edits().undoStack().last()->undoAnswer();
        QTRY_COMPARE(flagged(), 2);
        QTRY_COMPARE(entries(JournalEntry::What::AnswerUndone), 1);
        const QFuture<QString> undone = session.health().save();
        QTRY_VERIFY(undone.isFinished());

        QCOMPARE(run(u"dismiss db --permanent"_s), 0);
        QTRY_COMPARE(flagged(), 0);
        QCOMPARE(run(u"dismiss db --undo"_s), 0);
        QTRY_COMPARE(flagged(), 2);
    }
};

QTEST_GUILESS_MAIN(TestPermanent)

} // namespace PermanentTests

#include "tst_permanent.moc"
