// SPDX-License-Identifier: MIT
#include "cli.h"
#include "etcdcluster.h"
#include "files.h"
#include "isolatedtest.h"
#include "layout/layouts.h"
#include "model/base/savefile.h"
#include "model/session/session.h"
#include "rawkeys.h"
#include "testmain.h"
#include "waiting.h"

#include <QJsonDocument>
#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace InferenceTests {

constexpr auto hostAndPort = R"({"host":"127.7.0.1","port":8080})";

/// Home-made registries, and keys that only resemble one.
class TestInference : public IsolatedTest
{
    Q_OBJECT

    bool put(const QString &key, const QByteArray &value, Api api = Api::V3)
    {
        return m_etcd->put(api, key, value, 600);
    }
    const Cli &run(const QString &words)
    {
        return m_cli
            .emplace(QStringList{u"-e"_s, m_etcd->connectionString(u"?ttl=600"_s)}
                     + words.split(u' '))
            .run();
    }
    QByteArray text(const QString &words)
    {
        const Cli &cli = run(words);
        return cli.output + cli.error;
    }
    QStringList listed()
    {
        QStringList all;
        const QJsonArray instances =
            QJsonDocument::fromJson(run(u"list --layout all --json"_s).output).array();
        for (const QJsonValue &each : instances)
            all += each[u"name"].toString() + u' '
                   + each[u"url"].toString().section(u"://"_s, -1).section(u'/', 0, 0);
        all.sort();
        return all;
    }

    std::optional<EtcdCluster> m_etcd;
    std::optional<Cli> m_cli;

private Q_SLOTS:
    void init()
    {
        IsolatedTest::init();
        QVERIFY(m_etcd.emplace().start());
    }

    void shows_data()
    {
        QTest::addColumn<QJsonObject>("store");
        QFile file(sourcePath("tests/integration/data/home-made.json"));
        QVERIFY(file.open(QIODevice::ReadOnly));
        const QJsonArray stores = QJsonDocument::fromJson(file.readAll()).array();
        for (const QJsonValue &each : stores)
            QTest::newRow(qPrintable(each[u"shape"].toString())) << each.toObject();
    }

    void shows()
    {
        QFETCH(const QJsonObject, store);
        const bool isV2 = store[u"api"] == "v2"_L1;
        if (isV2 && !m_etcd->servesV2())
            QSKIP("This etcd has no v2 API");
        QStringList expected;
        for (const QJsonArray keys = store[u"keys"].toArray(); const QJsonValue &each : keys) {
            const qint64 lease = each[u"permanent"].toBool() ? 0 : RawKeys::grant(*m_etcd, 600);
            const QString key = each[u"key"]
                                    .toString()
                                    .replace("{lease}"_L1, QString::number(lease))
                                    .replace("{leasehex}"_L1, QString::number(lease, 16));
            const QByteArray value = each[u"value"].toString().toUtf8();
            QVERIFY(isV2 ? put(key.sliced(1), value, Api::V2)
                         : RawKeys::put(*m_etcd, key.toUtf8(), value, lease));
            if (each[u"shows"].isString())
                expected += each[u"shows"].toString();
        }
        expected.sort();
        QCOMPARE(listed().join(u','), expected.join(u','));
        if (expected.isEmpty() || !m_cli->output.contains("inferred"))
            return;

        QVERIFY2(run(u"detect --save ours --writable"_s).status() == 0, m_cli->error);
        QVERIFY2(run(u"join added -h 127.7.9.9 -p 81 --layout ours --write-only"_s).status() == 0,
                 m_cli->error);
        expected.prepend(expected.constFirst().contains(u':') ? u"added 127.7.9.9:81"_s
                                                              : u"added 127.7.9.9"_s);
        expected.sort();
        QCOMPARE(listed().join(u','), expected.join(u','));
        QVERIFY2(!m_cli->output.contains("inferred"), m_cli->output);
    }

    void readsWhetherAnInstanceTakesTraffic()
    {
        const QByteArrayList down{R"("status":"DOWN")",
                                  R"("Status":"Draining")",
                                  R"("state":"OUT_OF_SERVICE")",
                                  R"("state":"oFFline")",
                                  R"("health":"unhealthy")",
                                  R"("status":"maintenance")",
                                  R"("healthy":false)",
                                  R"("Enabled":false)",
                                  R"("isReady":false)",
                                  R"("draining":true)",
                                  R"("metadata":{"a":1,"status":"down"})",
                                  R"("meta":{"draining":"true"})",
                                  R"("health":{"status":"DOWN"})",
                                  R"("status":{"ready":false})"};
        const QByteArrayList up{R"("zone":"down")",
                                R"("status":"UP")",
                                R"("status":"")",
                                R"("status":null)",
                                R"("status":0)",
                                R"("state":"CA")",
                                R"("status":"downloading")",
                                R"("healthy":true)",
                                R"("draining":false)",
                                R"("active":0)",
                                R"("tls":{"enabled":false})",
                                R"("health":{"enabled":false})",
                                R"("health":"disabled")",
                                R"("health":{"db":{"status":"DOWN"}})",
                                R"("tags":["down"])"};
        int port = 1000;
        for (const QByteArray &field : down + up) {
            ++port;
            QVERIFY(put(u"/myco/svc/%1/%2"_s.arg(up.contains(field) ? u"web" : u"api").arg(port),
                        R"({"host":"127.7.0.1","port":PORT,FIELD})"_ba
                            .replace("PORT", QByteArray::number(port))
                            .replace("FIELD", field)));
        }
        const auto check = [&] {
            QVERIFY2(run(u"lookup api"_s).status() == 1, m_cli->output);
            QCOMPARE(run(u"wait api --for 0"_s).status(), 1);
            QCOMPARE(run(u"status api"_s).status(), 1);
            QCOMPARE(run(u"wait web --for 0 --min %1"_s.arg(up.size())).status(), 0);
            QCOMPARE(run(u"status web"_s).status(), 0);
        };
        check();

        // A sample has only some of these keys, so the saved layout is tried on fewer.
        for (; port > 1000; --port) {
            if (port > 1003 && port != 1011 && port <= 1000 + down.size())
                QVERIFY(m_etcd->remove(Api::V3, u"/myco/svc/api/%1"_s.arg(port)));
        }
        const QByteArray file = run(u"detect /myco/ --print"_s).output;
        QVERIFY2(file.contains(R"("drained")") && file.contains("/metadata/status")
                     && !file.contains("/labels"),
                 file);
        QCOMPARE(run(u"detect /myco/ --save myco --writable"_s).status(), 0);
        check();
        QCOMPARE(run(u"join added -h 127.7.0.2 -p 81 --layout myco --write-only"_s).status(), 0);
        QCOMPARE(run(u"lookup added"_s).status(), 0);

        const QString path = userLayoutFolder() + "/myco.json"_L1;
        QCOMPARE(saveFile(path, bytesInFile(path).replace(R"("down")", R"("gone")")), QString());
        QCOMPARE(run(u"wait api --for 0 --min 2"_s).status(), 0);
    }

    void isReadOnlyUntilSaved()
    {
        QVERIFY(put(u"/myco/svc/web/127.7.0.1:8080"_s,
                    R"({"name":"web","ip":"127.7.0.1","port":8080,"token":"abc","zone":"a"})"));
        QVERIFY(
            text(u"leave web --yes --layout inferred --root /myco/svc"_s).contains("read-only"));
        QCOMPARE(run(u"doctor"_s).status(), 0);
        QCOMPARE(run(u"detect --save kratos"_s).status(), 2);
        QCOMPARE(run(u"detect --save ../up"_s).status(), 2);
        QCOMPARE(run(u"detect /myco/ --save myco"_s).status(), 0);
        QVERIFY(text(u"leave web --yes --layout myco"_s).contains("read-only"));
        QCOMPARE(run(u"detect /myco/ --save myco --writable"_s).status(), 2);
        QCOMPARE(run(u"detect /myco/ --save myco --writable --yes"_s).status(), 0);
        run(u"join api -h 127.7.0.2 -p 81 --layout myco --write-only"_s);
        QCOMPARE(RawKeys::get(*m_etcd, "/myco/svc/api/127.7.0.2:81").value_or(m_cli->error),
                 R"({"name":"api","ip":"127.7.0.2","port":81,"token":"","zone":"a"})");
        QCOMPARE(run(u"leave api --yes --layout myco"_s).status(), 0);
        QCOMPARE(listed(), QStringList{u"web 127.7.0.1:8080"_s});
    }

    void namesWhatItDoesNotRecognise()
    {
        const qint64 lease = RawKeys::grant(*m_etcd, 600);
        QVERIFY(RawKeys::put(*m_etcd, "/like/web/" + QByteArray::number(lease, 16), "127.7.0.1:80",
                             lease));
        QVERIFY(RawKeys::put(*m_etcd, "/static/db/1", hostAndPort));
        for (const QString &command : {u"status"_s, u"detect"_s, u"doctor"_s, u"list"_s})
            QVERIFY2(text(command).contains("/like/, /static/ were not recognised"), text(command));
        QCOMPARE(run(u"detect /like/ --save like"_s).status(), 0);
        QCOMPARE(run(u"detect /static/ --save static"_s).status(), 0);
        QCOMPARE(listed(), (QStringList{u"db 127.7.0.1:8080"_s, u"web 127.7.0.1:80"_s}));
    }

    void doesNotAffectAKnownRegistry()
    {
        QVERIFY(put(u"/myco/svc/web/1"_s, R"({"host":"0.0.0.0","port":80})"));
        QVERIFY(put(u"/myco/svc/api/1"_s, hostAndPort));
        QCOMPARE(run(u"status"_s).status(), 1);
        QVERIFY(put(u"web/17"_s, "127.7.0.2:80"));
        for (const QString &command :
             {u"status"_s, u"status web"_s, u"doctor"_s, u"wait web --for 60"_s})
            QVERIFY2(run(command).status() == 0, command.toUtf8() + m_cli->output + m_cli->error);
        QVERIFY(run(u"status"_s).output.contains("inferred"));
        QVERIFY(!run(u"status --output prometheus"_s).output.contains("inferred"));
        QCOMPARE(run(u"status --layout inferred --root /myco/svc"_s).status(), 1);
        QCOMPARE(run(u"status inferred(/myco/svc)/web"_s).status(), 1);
        QCOMPARE(run(u"status api"_s).status(), 0);
    }

    void leavesItsNeighboursAlone()
    {
        QVERIFY(put(u"/web/v1/1"_s, hostAndPort) && put(u"/cache/v1/1"_s, hostAndPort));
        QVERIFY(put(u"/myco/jobs/1"_s, hostAndPort) && put(u"/myco/api/1"_s, hostAndPort));
        QVERIFY(put(u"/myco/sessions/1"_s, R"({"ip":"127.7.0.1","userId":7})"));
        QCOMPARE(listed().join(u',').remove(" 127.7.0.1:8080"_L1), u"api,cache,jobs,web"_s);

        QCOMPARE(run(u"join pay -h 127.7.0.2 -p 1 --layout kratos --write-only"_s).status(), 0);
        QCOMPARE(run(u"detect /web/ --save ours --writable"_s).status(), 0);
        const QByteArray names = run(u"list --layout ours"_s).output;
        QVERIFY2(names.contains("web") && !names.contains("microservices"), names);
    }

    void remembersAnEmptyRegistry()
    {
        QVERIFY(put(u"/myco/svc/web/nodes/1"_s, hostAndPort));
        QVERIFY(text(u"history"_s).contains("web"));
        QVERIFY(m_etcd->remove(Api::V3, u"/myco/svc/web/nodes/1"_s) && RawKeys::compact(*m_etcd));
        QVERIFY2(text(u"status"_s).contains("Gone, was 1"), m_cli->output + m_cli->error);
    }

    void tellsABrokenKeyFromAnotherFormat_data()
    {
        QTest::addColumn<bool>("isV2");
        QTest::newRow("v2") << true;
        QTest::newRow("v3") << false;
    }

    void tellsABrokenKeyFromAnotherFormat()
    {
        QFETCH(bool, isV2);
        if (isV2 && !m_etcd->servesV2())
            QSKIP("This etcd has no v2 API");
        const Api api = isV2 ? Api::V2 : Api::V3;
        const QString root = isV2 ? u"services/"_s : u"/services/"_s;
        const auto rowsOf = [](const Session &session) {
            QStringList rows;
            for (const Row &row : session.rows())
                rows += u"%1 %2%3"_s.arg(row.instance->registry.layout(), row.instance->service,
                                         row.state == InstanceState::Broken ? "!"_L1 : ""_L1);
            rows.sort();
            return rows.join(u',');
        };
        QVERIFY(put(root + "kit/1"_L1, "127.7.0.2:80", api));
        Session live(*ConnectionString::parse(m_etcd->connectionString()));
        live.start();
        QTRY_VERIFY(live.isComplete());
        QVERIFY(put(root + "kit/2"_L1, hostAndPort, api));
        Session later(live.connection());
        later.start();
        for (const Session *each : {&live, &later})
            QTRY_COMPARE(rowsOf(*each), u"go-kit kit,go-kit kit!"_s);
        QVERIFY(m_etcd->remove(api, root + "kit/2"_L1));
        QVERIFY(put(root + "user/1"_L1, hostAndPort, api)
                && put(root + "user/2"_L1, hostAndPort, api));
        QTRY_COMPARE(rowsOf(live), u"go-kit kit,inferred user,inferred user"_s);
    }

    void restoresKeysBelowTheNativeRoot()
    {
        const QString key = u"services/web/1"_s;
        QVERIFY(put(key, hostAndPort, m_etcd->api()));
        const QByteArray backup = run(u"export --layout all"_s).output;
        QVERIFY(m_etcd->remove(m_etcd->api(), key));
        Cli import({u"-e"_s, m_etcd->connectionString(), u"import"_s, u"-"_s, u"--write-only"_s});
        QVERIFY2(import.run(backup).status() == 0, import.error);
        QCOMPARE(m_etcd->get(m_etcd->api(), key), hostAndPort);
    }

    void diagnosesAnOnlyKey_data()
    {
        QTest::addColumn<QString>("key");
        QTest::addColumn<QByteArray>("value");
        QTest::newRow("kratos")
            << "/microservices//box"
            << "{\"id\":\"box\",\"name\":\"\",\"endpoints\":[\"grpc://127.7.0.1:9000\"]}"_ba;
        QTest::newRow("coredns") << "/skydns/local/test/a"
                                 << R"({"host":1.1.1.1})"_ba;
        QTest::newRow("kitex") << "kitex/registry-etcd/echo/:8888"
                               << R"({"network":"tcp","address":":8888","weight":10})"_ba;
    }

    void diagnosesAnOnlyKey()
    {
        QFETCH(QString, key);
        QFETCH(QByteArray, value);
        QVERIFY(put(key, value));
        QVERIFY2(run(u"doctor --json"_s).output.contains(R"("check":"document")"),
                 m_cli->output + m_cli->error);
        QCOMPARE(m_cli->status(), 1);
    }
};

QTEST_GUILESS_MAIN(TestInference)

} // namespace InferenceTests

#include "tst_inference.moc"
