// SPDX-License-Identifier: MIT
#include "commandshell.h"
#include "docpage.h"
#include "layout/layouts.h"
#include "rawkeys.h"
#include "testmain.h"

#include <QJsonDocument>
#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace CoverageTests {

using Stream = CommandShell::Stream;

constexpr QByteArrayView kratosValue =
    R"({"id":"1","name":"pay","version":"1","metadata":{},"endpoints":["grpc://127.0.0.1:15"]})";

/// "v2 KEY VALUE" or "v3 KEY VALUE" for each key, read without our client. Sorted.
static QStringList contentsOf(EtcdCluster &etcd)
{
    QStringList lines;
    const QJsonObject everything{{u"key"_s, u"AA=="_s}, {u"range_end"_s, u"AA=="_s}};
    const auto decoded = [](const QJsonValue &bytes) {
        return QString::fromUtf8(QByteArray::fromBase64(bytes.toString().toLatin1()));
    };
    for (const QJsonArray all =
             etcd.post(u"/v3/kv/range"_s, everything).json().value(u"kvs").toArray();
         const auto &each : all)
        lines += u"v3 %1 %2"_s.arg(decoded(each[u"key"]), decoded(each[u"value"]));
    QStringList directories = etcd.servesV2() ? QStringList{u"/"_s} : QStringList();
    while (!directories.isEmpty()) {
        const QJsonObject listing =
            etcd.request(Api::V2, "GET", "/v2/keys"_L1 + directories.takeLast()).json();
        for (const QJsonArray nodes = listing[u"node"][u"nodes"].toArray();
             const auto &each : nodes) {
            if (each[u"dir"].toBool())
                directories += each[u"key"].toString();
            else
                lines += u"v2 %1 %2"_s.arg(each[u"key"].toString(), each[u"value"].toString());
        }
    }
    lines.sort();
    return lines;
}

/// Which registries and stores a command covers if it is given no option.
class TestCoverage : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void aTerminalChangesNoResult_data()
    {
        QTest::addColumn<int>("status");
        QTest::addColumn<QString>("ports");
        const auto row = [](const char *words, int status, const char *ports = "") {
            QTest::newRow(words) << status << QString::fromLatin1(ports);
        };
        row("doctor", 1);
        row("doctor --layout native", 0);
        row("export", 0, "10 12 15 16");
        row("export --layout native", 0, "10 12");
        row("export --at rev:3", 3); // v2 has no revisions
        row("export -e $E/prod", 0, "16");
        row("export db", 1);
        row("watch pay --until joined", 0, "15");
        row("copy-as etcdctl db", 1);
        row("copy-as etcdctl pay", 0, "15");
        row("lookup pay", 0, "15");
        row("status db", 1);
    }

    void aTerminalChangesNoResult()
    {
        QFETCH(int, status);
        QFETCH(QString, ports);
        EtcdCluster etcd;
        QVERIFY2(etcd.start(), qPrintable(etcd.error()));
        QVERIFY(etcd.put(Api::V3, u"/microservices/pay/1"_s, kratosValue.toByteArray(), 3600));
        QVERIFY(etcd.put(Api::V3, u"/microservices/mail/1"_s, "broken", 3600));
        CommandShell shell;
        for (const QString &words : {u"web -p 10 -e $E"_s, u"db -p 12 -e $E/staging"_s,
                                     u"greeter -p 16 --layout etcd-naming -e $E/prod"_s})
            QVERIFY2(shell.run(etcd, u"join --write-only -h 192.0.2.1 %1?ttl=3600"_s.arg(words))
                         == 0,
                     shell.transcript);
        for (const Stream stream : {Stream::Pipe, Stream::Terminal}) {
            QVERIFY2(shell.run(etcd, QString::fromLatin1(QTest::currentDataTag()), stream)
                         == status,
                     shell.transcript);
            QStringList found = capturesOf(shell.output, uR"(\.1:(1\d)\b)"_s);
            found.sort();
            found.removeDuplicates();
            if (status == 0)
                QCOMPARE(found.join(u' '), ports);
        }
    }

    void aBackupRestoresEveryWritableRegistry()
    {
        EtcdCluster source, target, onlyV3({.v2 = false}), converted;
        for (EtcdCluster *each : {&source, &target, &onlyV3, &converted})
            QVERIFY2(each->start(), qPrintable(each->error()));
        CommandShell shell;
        QList<std::pair<QString, QString>> registries{
            {u"native"_s, u"v2"_s}, {u"native"_s, u"v3"_s}, {u"kratos --root /staging"_s, u"v3"_s}};
        for (const LayoutDescription &layout : describedLayouts()) {
            for (const Api api : {Api::V2, Api::V3}) {
                if (layout.isBuiltIn && !layout.written.isEmpty()
                    && layout.api.value_or(api) == api)
                    registries.emplace_back(layout.name, api == Api::V2 ? u"v2"_s : u"v3"_s);
            }
        }
        int port = 100;
        for (const auto &[layout, api] : std::as_const(registries)) {
            const QString join =
                u"join svc%1 -h 192.0.2.1 -p %1 --write-only --layout %2 -e \"$E?ttl=3600&api=%3\""_s;
            QVERIFY2(shell.run(source, join.arg(QString::number(port++), layout, api)) == 0,
                     shell.transcript);
        }
        const QStringList original = contentsOf(source);
        QVERIFY(registries.size() > 15 && original.size() == registries.size());
        QVERIFY2(shell.run(source, u"export >backup"_s) == 0, shell.transcript);
        QVERIFY2(shell.run(source, u"diff backup now"_s) == 0, shell.transcript);

        QVERIFY(target.enableAuth(Api::V3, u"app"_s, u"secret"_s)); // v2 stays open
        QVERIFY2(shell.run(target, u"import backup --write-only -e root:root@$E"_s) == 0,
                 shell.transcript);
        QCOMPARE(contentsOf(target), original);
        QVERIFY2(shell.run(onlyV3, u"import backup --write-only"_s) == 0, shell.transcript);
        QCOMPARE(contentsOf(onlyV3).size(), original.size());
        QVERIFY2(shell.run(converted, u"import backup --write-only -e $E?api=v3"_s) == 0,
                 shell.transcript);
        QCOMPARE(contentsOf(converted), contentsOf(onlyV3));
    }

    void aRefusedLoginIsNotAnEmptyRegistry_data()
    {
        QTest::addColumn<bool>("hasV2Service");
        QTest::newRow("v2 is empty") << false;
        QTest::newRow("v2 has another service") << true;
    }

    void aRefusedLoginIsNotAnEmptyRegistry()
    {
        QFETCH(bool, hasV2Service);
        EtcdCluster etcd;
        QVERIFY2(etcd.start(), qPrintable(etcd.error()));
        QVERIFY(etcd.put(Api::V3, u"/microservices/pay/1"_s, kratosValue.toByteArray(), 3600));
        CommandShell shell;
        QStringList commands{u"lookup pay"_s,          u"list pay"_s,   u"export pay"_s,
                             u"copy-as etcdctl pay"_s, u"status pay"_s, u"leave pay --yes"_s};
        if (hasV2Service)
            QCOMPARE(shell.run(etcd, u"join web -p 10 --write-only -e $E?ttl=3600"_s), 0);
        else
            commands << u"list"_s << u"export"_s << u"status"_s << u"doctor"_s;
        QVERIFY(etcd.enableAuth(Api::V3, u"app"_s, u"secret"_s));
        for (const QString &command : std::as_const(commands)) {
            QVERIFY2(shell.run(etcd, command) == 1
                         && shell.transcript.contains("The v3 store was not read"),
                     shell.transcript);
        }
        if (hasV2Service) { // such a backup is incomplete
            QVERIFY2(shell.run(etcd, u"export"_s) == 3 && shell.output.contains("web"_L1),
                     shell.transcript);
            QVERIFY2(shell.run(etcd, u"export --layout native"_s) == 0, shell.transcript);
        }
        commands << u"expect --print"_s << u"history"_s << u"export"_s << u"probe pay"_s
                 << u"drain pay --yes"_s << u"history pay"_s << u"wait pay"_s
                 << u"wait pay --gone"_s << u"watch pay --until joined"_s;
        for (const QString &command : std::as_const(commands)) {
            QVERIFY2(shell.run(etcd, command + " -e root:wrong@$E"_L1) == 3
                         && shell.transcript.contains("Authentication failed")
                         && !shell.transcript.contains("Nothing found"),
                     shell.transcript);
        }
        QVERIFY2(shell.run(etcd, u"doctor -e root:wrong@$E?api=v3"_s) == 3, shell.transcript);
    }
};

QTEST_GUILESS_MAIN(TestCoverage)

} // namespace CoverageTests

#include "tst_coverage.moc"
