// SPDX-License-Identifier: MIT
#include "await.h"
#include "base/ready.h"
#include "demo/demosession.h"
#include "isolatedtest.h"
#include "testmain.h"
#include "waiting.h"

#include <QDir>
#include <QSignalSpy>
#include <QTest>

#include <csignal>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace DemoSessionTests {

namespace {

struct Running
{
    explicit Running(const DemoOptions &options = {})
        : demo(options)
        , readies(&demo, &DemoSession::ready)
        , failures(&demo, &DemoSession::failed)
        , notes(&demo, &DemoSession::noted)
    {
        demo.start();
    }

    bool isReady() { return !readies.isEmpty() || readies.wait(hangLimit); }
    ConnectionString connection() const
    {
        return ConnectionString::parse(readies[0][0].toString()).value();
    }

    /// Processes of its nodes.
    QList<pid_t> nodes() const
    {
        QList<pid_t> found;
        for (const QString &pid : QDir(u"/proc"_s).entryList({u"[1-9]*"_s}, QDir::Dirs)) {
            QFile file(u"/proc/%1/cmdline"_s.arg(pid));
            if (!file.open(QFile::ReadOnly))
                continue;
            const QByteArrayList command = file.readAll().split('\0');
            for (const QUrl &endpoint : connection().endpoints) {
                if (command[0] != "/bin/sh" // the guard, which has etcd's arguments too
                    && command.contains(endpoint.toEncoded()))
                    found += pid.toInt();
            }
        }
        return found;
    }

    DemoSession demo;
    QSignalSpy readies;
    QSignalSpy failures;
    QSignalSpy notes;
};

} // namespace

class TestDemoSession : public IsolatedTest
{
    Q_OBJECT

private Q_SLOTS:
    void hasSomethingToShow()
    {
        DemoSession demo;
        QSignalSpy ready(&demo, &DemoSession::ready);
        QSignalSpy failed(&demo, &DemoSession::failed);
        demo.start();
        QVERIFY2(ready.wait(hangLimit), qPrintable(failed.value(0).value(0).toString()));

        const auto connection = ConnectionString::parse(ready[0][0].toString());
        QVERIFY(connection);
        Registry registry(*connection);
        const Result<Snapshot> listed = await(registry.list());
        QVERIFY(listed);
        const QList<Instance> &instances = listed->instances;
        QCOMPARE(instances.size(), 26);

        QSet<QString> namespaces;
        QSet<QString> services;
        for (const Instance &instance : instances) {
            namespaces += instance.nameSpace;
            services += instance.nameSpace + u'/' + instance.service;
        }
        QCOMPARE(namespaces, (QSet<QString>{u""_s, u"shop"_s, u"shop/eu"_s, u"platform"_s}));
        QVERIFY(services.size() >= 12);

        using Problem = Instance::Problem;
        const auto broken = [](const Instance &i) { return i.problem != Problem::None; };
        const auto immortal = [](const Instance &i) { return !i.hasTtl; };
        const auto bigId = [](const Instance &i) {
            return i.document.contains("\"id\":9007199254740993");
        };
        QCOMPARE(std::ranges::count_if(instances, broken), 0);
        QCOMPARE(std::ranges::count_if(instances, immortal), 0);
        QCOMPARE(std::ranges::count_if(instances, bigId), 1);
        QCOMPARE(failed.count(), 0);
    }

    /// tst_demoeffects, which takes minutes, looks at each of them.
    void putsSomeEffectsRight()
    {
        Running running;
        QVERIFY(running.isReady());
        Registry registry(running.connection());
        const auto listing = [&registry] {
            QMap<QString, QByteArray> documents;
            const Result<Snapshot> listed = await(registry.list());
            for (const Instance &each : listed->instances)
                documents.insert(each.key, each.document);
            return documents;
        };
        const auto first = listing();
        for (const QString &effect : {u"kill-node"_s, u"leave"_s, u"zombie"_s, u"scale"_s})
            running.demo.perform(effect);
        QTRY_COMPARE(listing().size(), first.size() + 17);
        QSignalSpy righted(&running.demo, &DemoSession::righted);
        running.demo.putRight();
        QVERIFY(righted.wait(hangLimit));
        QCOMPARE(listing(), first);
    }

    void putsRightWhatHasJustBegun()
    {
        Running running({.nodes = 3});
        QVERIFY(running.isReady());
        QSignalSpy righted(&running.demo, &DemoSession::righted);
        running.demo.perform(u"kill-leader"_s);
        running.demo.putRight();
        QVERIFY(righted.wait(hangLimit));
        QCOMPARE(running.nodes().size(), 3);
    }

    void saysOnceThatItsEtcdDied_data()
    {
        QTest::addColumn<int>("nodes");
        QTest::newRow("the only node") << 1;
        QTest::newRow("all three") << 3;
    }

    void saysOnceThatItsEtcdDied()
    {
        QFETCH(int, nodes);
        Running running({.nodes = nodes});
        QVERIFY(running.isReady());
        const QList<pid_t> pids = running.nodes();
        QCOMPARE(pids.size(), nodes);
        for (const pid_t pid : pids)
            ::kill(pid, SIGKILL);
        QVERIFY(running.failures.wait(hangLimit));
        QVERIFY(running.failures[0][0].toString().contains(u"Start the demo again"_s));
        QTest::qWait(500);
        QCOMPARE(running.failures.count(), 1);
        QCOMPARE(running.notes.count(), 0);
    }

    void goesOnWithoutANode()
    {
        Running running({.nodes = 3});
        QVERIFY(running.isReady());
        ::kill(running.nodes().value(0), SIGKILL);
        QVERIFY(running.notes.wait(hangLimit));
        QVERIFY(running.notes[0][0].toString().contains(u"Restart the nodes"_s));
        running.demo.perform(u"restart-node"_s);
        QTRY_COMPARE(running.nodes().size(), 3);
        QCOMPARE(running.notes.count(), 1);
        QCOMPARE(running.failures.count(), 0);
    }

    void twoDoNotMeet()
    {
        Running one, other;
        QVERIFY(one.isReady() && other.isReady());
        Registry registry(one.connection()), otherRegistry(other.connection());
        const Result<Snapshot> before = await(otherRegistry.list());
        QVERIFY(before && await(registry.join({.name = u"guest"_s})));
        one.demo.perform(u"scale"_s);
        QTRY_COMPARE(await(registry.list())->instances.size(), before->instances.size() + 1 + 17);
        const Result<Snapshot> after = await(otherRegistry.list());
        QVERIFY(after);
        QCOMPARE(after->instances.size(), before->instances.size());
    }

    void saysThatEtcdIsNotInstalled()
    {
        const QByteArray named = qgetenv("ETCD_BINARY");
        qputenv("ETCD_BINARY", "/nowhere/etcd");
        DemoSession demo;
        QSignalSpy failed(&demo, &DemoSession::failed);
        demo.start();
        qputenv("ETCD_BINARY", named);
        QVERIFY(failed.wait(hangLimit));
        QVERIFY(failed[0][0].toString().contains(u"etcd-server"_s));
    }
};

QTEST_GUILESS_MAIN(TestDemoSession)

} // namespace DemoSessionTests

#include "tst_demosession.moc"
