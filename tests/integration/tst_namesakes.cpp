// SPDX-License-Identifier: MIT
#include "commandshell.h"
#include "docpage.h"
#include "model/base/savefile.h"
#include "model/connections/profiles.h"
#include "model/rows/namecontext.h"
#include "rawkeys.h"
#include "testmain.h"

#include <QRandomGenerator>
#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace NamesakesTests {

using Stream = CommandShell::Stream;

/// What a plain name means once its service has gone, and only a namesake is left. SEED varies the
/// names, the places, the connection and the terminal.
class TestNamesakes : public QObject
{
    Q_OBJECT

    int run(const QString &words, Stream stream = Stream::Pipe)
    {
        return m_shell->run(*m_etcd, words, stream);
    }

    /// Returns the key.
    QString join(const QString &words)
    {
        const int status = run(u"join --write-only -h 127.0.0.1 "_s + words);
        return status == 0 ? m_shell->output.trimmed() : QString();
    }

    bool expect(const QString &entries)
    {
        return saveFile(m_shell->folder.filePath(u"e.json"_s),
                        R"({"version":1,"services":[)" + entries.toUtf8() + "]}")
            .isEmpty();
    }

    /// The path in the last command's messages, as it was printed.
    QString printedPath() const
    {
        return capturesOf(m_shell->error, uR"((?:Did you mean|To select) (.*?)(?:\?$|, remove))"_s)
            .value(0);
    }

    std::optional<EtcdCluster> m_etcd;
    std::optional<CommandShell> m_shell;

private Q_SLOTS:
    void init()
    {
        m_shell.emplace();
        QVERIFY2(m_etcd.emplace().start(), qPrintable(m_etcd->error()));
    }

    void neverStandIn_data()
    {
        QTest::addColumn<QString>("layout");
        QTest::addColumn<bool>("isV2");
        QTest::addColumn<bool>("isBelowRoot"); // else the namesake is in another namespace
        const auto row = [](const char *layout, bool isV2, bool isBelowRoot) {
            QTest::addRow("%s %s %s", layout, isV2 ? "v2" : "v3",
                          isBelowRoot ? "root" : "namespace")
                << QString::fromLatin1(layout) << isV2 << isBelowRoot;
        };
        row("native", true, false);
        row("native", false, false);
        row("kratos", false, true);
        row("kitex", false, true);
        row("go-micro", false, true);
        row("goframe", false, false);
        row("goframe", false, true);
        row("etcd-naming", false, false);
        row("go-zero", false, false);
        row("rpcx", true, true);
        row("rpcx", false, true);
    }

    void neverStandIn()
    {
        QFETCH(QString, layout);
        QFETCH(bool, isV2);
        QFETCH(bool, isBelowRoot);
        const auto seed = quint32(qEnvironmentVariableIntValue("SEED"));
        QRandomGenerator random(seed + quint32(qChecksum(QTest::currentDataTag())));
        const auto oneOf = [&random](const QStringList &all) {
            return all[random.bounded(all.size())];
        };
        const QString name = oneOf({u"orders"_s, u"cart.rpc"_s, u"web-2"_s});
        const bool isDeep = layout == "goframe"_L1; // whose namespaces have two segments
        const QString place =
            oneOf({isDeep ? u"staging/a"_s : u"staging"_s, u"test/eu"_s, u"prod/canary"_s});
        const QString own =
            isBelowRoot ? QString() : oneOf({QString(), isDeep ? u"/prod/a"_s : u"/prod"_s});
        const QString api = isV2 ? u"api=v2"_s : u"api=v3"_s;
        const QString writer = u" --layout %1 -e \"$E%2?ttl=3600&%3\""_s;
        const QString key = join(name + " -p 11"_L1 + writer.arg(layout, own, api));
        const QString namesake =
            join(name + " -p 16"_L1
                 + (isBelowRoot ? QString(writer.arg(layout, own, api) + " --root /"_L1 + place)
                                : writer.arg(layout, u'/' + place, api)));
        QVERIFY2(!key.isEmpty() && !namesake.isEmpty(), m_shell->transcript);
        // Without a usual prefix, the last registry would be the layout's own.
        if (layout == "rpcx"_L1 || random.bounded(2) == 0)
            QVERIFY(!join("neighbour -p 33"_L1 + writer.arg(layout, own, api)).isEmpty());

        const QString chosen = random.bounded(3) == 0 ? " --layout "_L1 + layout : QString();
        const QString store = layout == "native"_L1 || !chosen.isEmpty() ? u'?' + api : QString();
        const QString options = u" -e $E%1%2%3"_s.arg(own, store, chosen);
        const auto reaches = [&](const QString &words) {
            const int status = run("lookup --output url --count 20 "_L1 + words);
            QStringList ports = capturesOf(m_shell->output, uR"(:(\d\d)$)"_s);
            ports.removeDuplicates();
            return status == 0 ? ports.join(u' ') : QString::fromUtf8(m_shell->transcript);
        };
        QCOMPARE(reaches(name + options), u"11"_s);

        const Api inStore = isV2 ? Api::V2 : Api::V3;
        QVERIFY(m_etcd->remove(inStore, key));
        QVERIFY(RawKeys::put(*m_etcd, "/unrelated", "1") && RawKeys::compact(*m_etcd));
        const std::optional<QByteArray> value = m_etcd->get(inStore, namesake);
        const qint64 revision = RawKeys::revision(*m_etcd);
        QVERIFY(value);
        QSet<QString> paths;
        const QList<std::pair<QString, int>> commands{{u"lookup %1"_s, 1},
                                                      {u"list %1"_s, 1},
                                                      {u"export %1"_s, 1},
                                                      {u"copy-as etcdctl %1"_s, 1},
                                                      {u"probe %1"_s, 1},
                                                      {u"status %1"_s, 1},
                                                      {u"history %1"_s, 1},
                                                      {u"wait %1 --for 0"_s, 1},
                                                      {u"wait %1 --gone"_s, 2},
                                                      {u"leave %1 --yes"_s, 1},
                                                      {u"drain %1 --yes"_s, 1},
                                                      {u"undrain %1 --yes"_s, 1},
                                                      {u"weight %1 5 --yes"_s, 1},
                                                      {u"edit %1 --field a=b --yes"_s, 1},
                                                      {u"dismiss %1"_s, 1},
                                                      {u"expect --print %1"_s, 1},
                                                      {u"drain %1 --where port=16 --yes"_s, 1}};
        for (const auto &[command, status] : commands) {
            const Stream stream = random.bounded(2) == 0 ? Stream::Pipe : Stream::Terminal;
            QVERIFY2(run(command.arg(name) + options, stream) == status
                         && !m_shell->output.contains(":16"_L1),
                     m_shell->transcript);
            const QString hint =
                capturesOf(m_shell->error, uR"(^(.*) is in a registry that was not)"_s).value(0);
            QVERIFY2(!printedPath().isEmpty() || !hint.isEmpty(), m_shell->transcript);
            paths += printedPath() + hint;
        }
        for (const QString &path : std::as_const(paths))
            QCOMPARE(reaches(path + options), u"16"_s);
        QVERIFY2(run(u"watch %1 --until joined --for 1s"_s.arg(name) + options) == 1
                     && m_shell->output.isEmpty(),
                 m_shell->transcript);

        QVERIFY(expect(uR"({"name":"%1","min":1})"_s.arg(name)));
        QVERIFY2(run("status --expect e.json"_L1 + options) == 1
                     && m_shell->output.contains("down "_L1),
                 m_shell->transcript);
        if (own.isEmpty() && chosen.isEmpty()) // else the namesake is not among the rows
            QCOMPARE(reaches(capturesOf(m_shell->output, u"Same name elsewhere: (.*)$"_s).value(0)
                             + options),
                     u"16"_s);

        // The minimum is for the absent service, so the namesake stays healthy.
        QVERIFY2(run(u"expect %1 --min 2"_s.arg(name) + options) == 0, m_shell->transcript);
        QVERIFY2(run("status "_L1 + *paths.cbegin() + options) == 0, m_shell->transcript);
        QVERIFY2(run("status "_L1 + name + options) == 1 && m_shell->output.contains("down "_L1),
                 m_shell->transcript);
        QCOMPARE(RawKeys::revision(*m_etcd), revision);
        QCOMPARE(m_etcd->get(inStore, namesake), value);
    }

    void aChangeStaysInTheConnectionsPlace()
    {
        const QString key = join(u"db -p 16 -e $E/prod?ttl=3600"_s);
        QVERIFY(!join(u"web -p 11 --layout kratos -e $E?ttl=3600"_s).isEmpty());
        for (const QString &words :
             {u"leave native/prod/db -e $E/staging"_s,
              u"leave native/prod/db --layout native -e $E/staging"_s,
              u"edit native/prod/db --field a=b -e $E/staging"_s,
              u"drain 'kratos (/microservices)/web' --layout kratos --root /staging"_s})
            QVERIFY2(run(words + " --yes"_L1) == 1, m_shell->transcript);
        QVERIFY(m_etcd->get(m_etcd->api(), key));
        QCOMPARE(run(u"lookup web --layout kratos --root /staging"_s), 1);
        QVERIFY2(run(u"lookup %1 --layout kratos --root /staging"_s.arg(printedPath())) == 0,
                 m_shell->transcript);
    }

    void aDeadNamesakeIsSuggested()
    {
        QVERIFY(!join(u"db -p 16 -e $E/shop?ttl=3600"_s).isEmpty());
        QCOMPARE(run(u"expect shop/mail --min 1"_s), 0);
        for (const QString &command : {u"status"_s, u"dismiss"_s, u"history"_s}) {
            QVERIFY2(run(command + " mail"_L1) == 1, m_shell->transcript);
            QCOMPARE(printedPath(), u"native/shop/mail"_s);
        }
    }

    void theOnlyRegistryIsTheLayoutsOwn()
    {
        QVERIFY(!join(u"Arith -p 11 --layout rpcx --root /prod -e $E?ttl=3600"_s).isEmpty());
        QVERIFY2(run(u"lookup Arith"_s) == 0, m_shell->transcript);
        QVERIFY2(run(u"wait Arith --gone --for 0"_s) == 1, m_shell->transcript);
        QVERIFY2(run(u"drain Arith --dry-run"_s) == 0
                     && m_shell->error.contains("Using 'rpcx (/prod)/Arith'."_L1),
                 m_shell->transcript);
        QVERIFY(expect(uR"({"name":"Arith"})"_s));
        QVERIFY2(run(u"status --expect e.json"_s) == 0, m_shell->transcript);
        QVERIFY(!join(u"Arith -p 16 --layout rpcx --root /staging -e $E?ttl=3600"_s).isEmpty());
        QVERIFY2(run(u"lookup Arith"_s) == 1, m_shell->transcript);
        QVERIFY2(run(u"wait Arith --gone --for 0"_s) == 2, m_shell->transcript);
    }

    void anUnconfirmedChangeNeedsTheRegistry()
    {
        const QString key = join(u"Arith -p 16 --layout rpcx --root /staging -e $E?ttl=3600"_s);
        const qint64 revision = RawKeys::revision(*m_etcd);
        for (const QString &words :
             {u"drain Arith"_s, u"undrain Arith"_s, u"weight Arith 5"_s,
              u"edit Arith --field a=b"_s, u"drain Arith --where port=16"_s}) {
            QVERIFY2(run(words + " --yes"_L1) == 2
                         && m_shell->error.contains("'rpcx (/staging)/Arith'"_L1),
                     m_shell->transcript);
        }
        QCOMPARE(RawKeys::revision(*m_etcd), revision);
        const QByteArray value = R"({"service-addr":"127.0.0.1:3379"})";
        QVERIFY(m_etcd->put(Api::V3, u"/ms/8000/tso/registry/a"_s, value));
        QVERIFY2(run(u"edit tso --field a=b --yes"_s) == 2
                     && m_shell->error.contains("only at pd-ms/8000/tso"_L1),
                 m_shell->transcript);
        int weight = 1;
        for (const QString &service :
             {u"'rpcx (/staging)/Arith'"_s, u"--layout rpcx --root /staging Arith"_s,
              u"--url 127.0.0.1:16 Arith"_s}) {
            const QString number = QString::number(++weight);
            QVERIFY2(run(u"weight %1 %2 --yes"_s.arg(service, number)) == 0, m_shell->transcript);
            QVERIFY(m_etcd->get(Api::V3, key).value_or("").contains("weight=" + number.toUtf8()));
        }
    }

    void expectationsCoverEveryLayoutOfANamespace()
    {
        const QString key = join(u"cart -p 11 --layout go-zero -e $E/prod?ttl=3600"_s);
        QVERIFY(!join(u"cart -p 16 --layout go-zero -e $E/staging?ttl=3600"_s).isEmpty());
        QVERIFY(!join(u"web -p 12 -e $E/prod?ttl=3600"_s).isEmpty());
        QVERIFY(!join(u"web -p 13 --layout go-zero -e $E/prod?ttl=3600"_s).isEmpty());
        const auto check = [this](int status) {
            // The last four are outside the namespace.
            const QString others = uR"(,{"name":"web"},{"name":"pay","layout":"kratos"},)"_s
                                   + uR"({"name":"kratos/pay"},{"name":"go-zero/staging/mail"},)"_s
                                   + uR"({"name":"native/staging/db"})"_s;
            for (const QString &entry :
                 {uR"({"name":"cart"})"_s, uR"({"name":"go-zero/prod/cart"})"_s,
                  uR"({"name":"cart","layout":"go-zero","namespace":"prod"})"_s}) {
                QVERIFY(expect(entry + others));
                QVERIFY2(run(u"status --expect e.json -e $E/prod"_s) == status
                             && m_shell->output.contains("cart"_L1)
                             && !m_shell->output.contains(" staging "_L1)
                             && m_shell->error.contains(
                                 ": pay, kratos/pay, go-zero/staging/mail, native/staging/db."_L1),
                         m_shell->transcript);
            }
        };
        check(0);
        QVERIFY2(run(u"expect --print -e $E/prod"_s) == 0
                     && m_shell->error.contains("Skipped go-zero"_L1),
                 m_shell->transcript);
        QVERIFY(m_etcd->remove(Api::V3, key));
        QVERIFY(RawKeys::put(*m_etcd, "/unrelated", "1") && RawKeys::compact(*m_etcd));
        check(1);
        QVERIFY2(run(u"doctor --expect e.json -e $E/prod"_s) == 1
                     && m_shell->output.contains("cart"_L1),
                 m_shell->transcript);
        QVERIFY2(run(u"watch --expect e.json --for 1s --metrics m.prom -e $E/prod"_s) == 0,
                 m_shell->transcript);
        QFile metrics(m_shell->folder.filePath(u"m.prom"_s));
        QVERIFY(metrics.open(QIODevice::ReadOnly) && metrics.readAll().contains("\"cart\""));

        // Neither a change nor a shared history reaches further because of the file.
        QCOMPARE(Profiles().save({.name = u"prod"_s,
                                  .connection = m_etcd->connectionString(u"/prod"_s),
                                  .expectations = m_shell->folder.filePath(u"e.json"_s)}),
                 QString());
        run(u"drain --where host=127.0.0.1 --dry-run --profile prod"_s);
        QVERIFY2(m_shell->transcript.contains(":12") && !m_shell->transcript.contains(":13"),
                 m_shell->transcript);
        QVERIFY2(run(u"watch --record --share --for 1s --profile prod"_s) == 0
                     && m_shell->error.contains("Skipped go-zero"_L1),
                 m_shell->transcript);
    }

    void aSavedLayoutNamesTheOwnRegistry()
    {
        const QStringList keys{u"/fleet/prod/svc/bill/i1"_s, u"/fleet/prod/svc/mail/i2"_s};
        const QByteArray value = R"({"ip":"127.0.0.1","port":11})";
        for (const QString &key : keys)
            QVERIFY(m_etcd->put(Api::V3, key, value, 3600));
        // A path would not help.
        QVERIFY2(run(u"edit bill --field zone=b --yes"_s) == 3
                     && m_shell->error.contains("read-only"_L1),
                 m_shell->transcript);
        QVERIFY2(run(u"detect --save fleet"_s) == 0, m_shell->transcript);
        for (QString key : keys) {
            QVERIFY(m_etcd->remove(Api::V3, key));
            QVERIFY(m_etcd->put(Api::V3, key.replace("prod"_L1, "staging"_L1), value, 3600));
        }
        QVERIFY2(run(u"lookup bill"_s) == 1, m_shell->transcript);
        QCOMPARE(printedPath(), u"'inferred (/fleet/staging/svc)/bill'"_s);
    }

    void aPathNamesItsStore()
    {
        for (const QString &name : {u"订单"_s, u"x/y"_s}) {
            for (const QString &api : {u"v2"_s, u"v3"_s})
                QVERIFY(!join(uR"(%1 -p 16 -e "$E/staging?ttl=3600&api=%2")"_s.arg(name, api))
                             .isEmpty());
            QCOMPARE(run("lookup "_L1 + name), 1);
            QCOMPARE(printedPath(),
                     u"'native (v2)/staging/%1' or 'native (v3)/staging/%1'"_s.arg(name));
        }
    }

    void aRunningCommandKeepsItsRegistry()
    {
        const RegistryId prod(Api::V3, u"rpcx"_s, u"/prod"_s),
            staging(Api::V3, u"rpcx"_s, u"/staging"_s);
        NameContext context;
        context.learn({}, {prod});
        context.learn({}, {prod, staging});
        context.learn({}, {staging});
        QVERIFY(context.hasRoot(prod) && !context.hasRoot(staging));
    }

    void frameworksAreAtHome_data()
    {
        QTest::addColumn<QString>("name");
        QTest::addColumn<QString>("key");
        QTest::addColumn<QByteArray>("value");
        const auto row = [](const char *layout, const char *name, const char *key,
                            QByteArray value) {
            QTest::newRow(layout) << QString::fromLatin1(name) << QString::fromLatin1(key)
                                  << value.replace('\'', '"');
        };
        row("goframe", "hello.svc", "/service/default/default/hello.svc/latest/10.0.0.5:8199",
            "{'insecure':true,'protocol':'http'}");
        row("dynamo", "backend", "v1/instances/dynamo/backend/generate/694d9a1b2c",
            "{'component':'backend','instance_id':452345,'transport':{'nats_tcp':'x'}}");
        row("pd-ms", "tso", "/ms/7000/tso/registry/http://127.0.0.1:3379",
            "{'service-addr':'http://127.0.0.1:3379'}");
        row("registrator", "redis", "regs/redis/host1:redis.0:6379", "10.0.0.5:32768");
        row("skydns", "www.example.org", "/coredns/org/example/www/x1", "{'host':'192.0.2.1'}");
        row("etcd-naming", "greeter", "/greeter/e1",
            "{'Op':0,'Addr':'10.0.0.5:50051','Metadata':null}");
    }

    void frameworksAreAtHome()
    {
        QFETCH(QString, name);
        QFETCH(QString, key);
        QFETCH(QByteArray, value);
        const QString layout = QString::fromLatin1(QTest::currentDataTag());
        QVERIFY(m_etcd->put(layout == "registrator"_L1 ? Api::V2 : Api::V3, key, value, 3600));
        QVERIFY(expect(uR"({"name":"%1"})"_s.arg(name)));
        for (const QString &command :
             {u"lookup"_s, u"list"_s, u"export"_s, u"status"_s, u"wait --for 0"_s,
              u"watch --until joined"_s, u"status --expect e.json"_s})
            QVERIFY2(run(command + u' ' + name) == 0, m_shell->transcript);
        if (!key.startsWith("/coredns"_L1)
            && layout != "etcd-naming"_L1) // --layout would need --root
            QVERIFY2(run(u"lookup %1 --layout %2"_s.arg(name, layout)) == 0, m_shell->transcript);
    }

    void aSecondClusterIdIsANamesake()
    {
        const QByteArray value = R"({"service-addr":"http://127.0.0.1:3379"})";
        QVERIFY(m_etcd->put(Api::V3, u"/ms/7000/scheduling/registry/a"_s, value, 3600));
        QVERIFY(m_etcd->put(Api::V3, u"/ms/8000/tso/registry/a"_s, value, 3600));
        for (const QString &words :
             {u"lookup tso"_s, u"lookup tso --layout pd-ms"_s, u"status tso"_s}) {
            QVERIFY2(run(words) == 1, m_shell->transcript);
            QCOMPARE(printedPath(), u"pd-ms/8000/tso"_s);
        }
    }

    void printedExpectationsNameTheirRoot()
    {
        const QString key = join(u"web -p 11 --layout kratos --root /prod -e $E?ttl=3600"_s);
        QCOMPARE(run(u"expect --print >printed.json"_s), 0);
        QVERIFY2(run(u"status --expect printed.json"_s) == 0, m_shell->transcript);
        QVERIFY(expect(
            uR"({"name":"web","layout":"kratos","namespace":"","min":1})"_s)); // as from 1.5.0
        QVERIFY2(run(u"status --expect e.json"_s) == 0, m_shell->transcript);

        QVERIFY(!join(u"web -p 16 --layout kratos --root /staging -e $E?ttl=3600"_s).isEmpty());
        QVERIFY(m_etcd->remove(Api::V3, key));
        QVERIFY(RawKeys::put(*m_etcd, "/unrelated", "1") && RawKeys::compact(*m_etcd));
        QVERIFY2(run(u"status --expect printed.json"_s) == 1, m_shell->transcript);
    }

    void waitCountsOneStore()
    {
        QVERIFY(!join(u"web -p 11 --count 2 -e \"$E?ttl=3600&api=v3\""_s).isEmpty());
        QVERIFY(!join(u"web -p 16 -e \"$E?ttl=3600&api=v2\""_s).isEmpty());
        QVERIFY2(run(u"wait web --min 2 --for 0"_s) == 0, m_shell->transcript);
        QVERIFY2(run(u"wait web --min 3 --for 0"_s) == 1
                     && m_shell->error.contains("counted separately"_L1),
                 m_shell->transcript);
    }
};

QTEST_GUILESS_MAIN(TestNamesakes)

} // namespace NamesakesTests

#include "tst_namesakes.moc"
