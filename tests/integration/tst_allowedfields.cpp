// SPDX-License-Identifier: MIT
#include "files.h"
#include "layout/layoutdescription.h"
#include "layout/layouts.h"
#include "seededrandom.h"
#include "teamfixture.h"
#include "testmain.h"

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace AllowedFieldsTests {

/// SVC, ID, HOST and ZONE stand for those of the instance, @N for a random name and @S for a
/// secret. MORE are further fields.
struct Sample
{
    const char *layout, *key, *value;
};

constexpr Sample samples[]{
    {"native", "", "{'url':'http://@S:@S@HOST:80/?@N=@S','@N':[{'@N':'@S'}],'place':{MORE},MORE}"},
    {"dolphinscheduler", "dolphinscheduler/nodes/SVC/HOST:80",
     "{'startupTime':1,'reportTime':2,MORE}"},
    {"dubbo-app", "/services/SVC/HOST:80",
     "{'serviceName':'SVC','host':'HOST','port':80,'tag':'ZONE','metadata':{'dubbo.endpoints':"
     "'[{\\'port\\':80,\\'protocol\\':\\'tri\\',\\'@N\\':\\'@S\\'}]',"
     "'dubbo.metadata-service.url-params':'@S',MORE},MORE}"},
    {"dubbo-interface",
     "/dubbo/SVC/providers/dubbo%3A%2F%2F@S%40HOST%3A80%2FSVC%3F@N%3D@S%26side%3Dprovider", "@S"},
    {"dynamo", "v1/instances/ns/SVC/run/aID",
     "{'component':'SVC','instance_id':ID,'transport':'@S',MORE}"},
    {"etcd-naming", "naming/SVC/eID", "{'Op':0,'Addr':'HOST:80','Metadata':{MORE}}"},
    {"go-kit", "/services/SVC/iID", "http://@S:@S@HOST:80/?@N=@S"},
    {"go-micro", "/micro/registry/SVC/nID",
     "{'name':'SVC','version':'1','metadata':{MORE},'endpoints':[{'name':'@S'}],'nodes':[{'id':"
     "'nID','address':'HOST:80','metadata':{'protocol':'grpc',MORE}}]}"},
    {"go-zero", "SVC.rpc/ID", "HOST:80"},
    {"goframe", "/service/default/default/SVC/latest/HOST:80", "{'protocol':'http',MORE}"},
    {"hertz", "hertz/registry-etcd/SVC/HOST:80",
     "{'network':'tcp','address':'HOST:80','weight':1,'tags':{MORE}}"},
    {"jupiter", "grpc:SVC:v1:prod/HOST:80", "{'Op':0,'Addr':'HOST:80','MetadataX':{MORE}}"},
    {"kitex", "kitex/registry-etcd/SVC/HOST:80",
     "{'network':'tcp','address':'HOST:80','weight':1,'tags':{MORE}}"},
    {"kratos", "/microservices/SVC/ID",
     "{'id':'ID','name':'SVC','version':'1','metadata':{MORE},'endpoints':['grpc://HOST:81?@N=@S',"
     "'http://@S@HOST:80#@S']}"},
    {"milvus", "by-dev/meta/session/SVC-ID",
     "{'ServerID':ID,'ServerName':'SVC','Address':'HOST:80',MORE}"},
    {"moleculer", "moleculer/discovery/info/nID",
     "{'sender':'nID','services':[{'fullName':'SVC','settings':{MORE}}],'ipList':['HOST'],MORE}"},
    {"patroni", "/service/SVC/members/mID",
     "{'conn_url':'postgres://@S:@S@HOST:5432/db?@N=@S','api_url':'http://HOST:80/?@N=@S',"
     "'state':'running','role':'replica','tags':{MORE}}"},
    {"pd-ms", "/ms/1/SVC/registry/http://HOST:80", "{'service-addr':'http://HOST:80',MORE}"},
    {"pitaya", "pitaya/servers/SVC/ID",
     "{'id':'ID','type':'SVC','hostname':'HOST','metadata':{MORE}}"},
    {"rpcx", "/rpcx_test/SVC/tcp@HOST:80", "weight=1&@N=@S&zone=ZONE&@S"},
    {"shenyu", "/shenyu/register/instance/SVC/HOST:80",
     "{'appName':'SVC','host':'HOST','port':80,MORE}"},
    {"skydns", "/skydns/local/SVC/xID", "{'host':'HOST','port':80,MORE}"},
    {"tidb-topology", "/topology/SVC/HOST:80/info", "{'version':'1','labels':{MORE}}"},
    {"traefik", "traefik/http/services/SVC/loadbalancer/servers/ID/url", "http://HOST:80?@N=@S"},
    {"traefik-1", "/traefik/backends/SVC/servers/ID/url", "http://@S@HOST:80"},
    {"trpc", " trpc/registry/services/SVC/ID",
     "{'name':'SVC','id':'ID','address':'HOST:80','metadata':{MORE}}"},
    {"vulcand", "/vulcand/backends/SVC/servers/ID", "{'URL':'http://HOST:80?@N=@S',MORE}"},
    {"inferred", "/corp/apps/SVC/node-ID",
     "{'host':'HOST','port':80,'hook_url':'https://hooks.test/@S',MORE}"}};

/// What leaves a recorder for other readers.
class TestAllowedFields : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void hasASampleOfEveryLayout()
    {
        for (const LayoutDescription &each : describedLayouts()) {
            const auto nameOf = [](const Sample &sample) {
                return QLatin1StringView(sample.layout);
            };
            QVERIFY2(each.value == LayoutDescription::Value::Text
                         || std::ranges::count(samples, each.name, nameOf) == 1,
                     qPrintable(each.name));
        }
    }

    void briefWatchWritesTargetsAndNamesUnusedLabels()
    {
        EtcdCluster etcd({.v2 = false});
        QVERIFY2(etcd.start(), qPrintable(etcd.error()));
        QVERIFY(RawKeys::put(etcd, "/microservices/cart/1",
                             R"({"id":"1","name":"cart","version":"field_metadata_taem",)"
                             R"("metadata":{"team":"shop","token":"s3cr"},)"
                             R"("endpoints":["http://10.0.0.1:80"]})",
                             RawKeys::grant(etcd, 600)));
        TeamMachine server(etcd.connectionString());
        const auto watch =
            server.command(u"watch --layout kratos --targets t.json --for 1 --label metadata.team "
                           "--label metadata --label metadata.taem --label metadata.token"_s);
        watch->start();
        QCOMPARE(watch->end().status(), 0);
        const QByteArray targets = bytesInFile(server.home.filePath(u"t.json"_s));
        QVERIFY2(targets.contains("metadata_team\":\"shop\"") && !targets.contains("s3cr"),
                 targets);
        QVERIFY2(watch->error.count("labels no target") == 2
                     && !watch->error.contains("--label metadata.team"),
                 watch->error);
    }

    void noPlantedSecretLeaves()
    {
        EtcdCluster etcd({.v2 = false});
        QVERIFY2(etcd.start(), qPrintable(etcd.error()));
        for (const Sample &each : samples)
            QVERIFY(put(etcd, each, "web", "a", 600) && put(etcd, each, "web", "a", 600));
        TeamMachine server(etcd.connectionString());
        server.recorder = server.command(
            u"watch --record --share --metrics metrics.prom --targets t.json --label team"_s);
        server.recorder->setStandardOutputFile(QProcess::nullDevice());
        server.recorder->start();
        QVERIFY(server.awaitLog(sharingLog));

        const qint64 lease = RawKeys::grant(etcd, 600);
        for (const char *broken : {"{'@N':'@S'", "@S", "['@S']", "{'metadata':'@S','id':['@S']}"})
            QVERIFY(put(etcd, {"kratos", "/microservices/SVC/ID", broken}, "web", "a", 600));
        QVERIFY(put(etcd,
                    {"traefik", "traefik/http/services/SVC/loadbalancer/servers/ID/url", "@S"},
                    "web", "a", 600));
        for (int change = 0; change < 2; ++change)
            QVERIFY(RawKeys::put(etcd, "/microservices/cart/1",
                                 filled("{'id':'1','name':'cart','metadata':{'@N':'@S'},"
                                        "'endpoints':['grpc://10.0.0.1:80']}"),
                                 lease));
        // The zone b fails.
        for (const Sample &each : samples)
            QVERIFY(put(etcd, each, "mail", "b", 4));
        QSet<QString> ended;
        const auto countEnded = [&] {
            for (const auto keys = sharedKeysIn(etcd); const Entry &each : keys) {
                if (const RegistryId registry = registryOfSegment(each.key);
                    !registry.isNull() && !ended.contains(registry.layout())
                    && sharedEndsIn(etcd, registry) > 0)
                    ended += registry.layout();
            }
            return ended.size();
        };
        QTRY_COMPARE(countEnded(), std::ssize(samples));
        const auto targets = [&server] { return bytesInFile(server.home.filePath(u"t.json"_s)); };
        QTRY_VERIFY(targets().contains("\"cart\"") && !targets().contains("\"mail"));
        QVERIFY(RawKeys::compact(etcd));
        QVERIFY(unpacked(sharedKeysIn(etcd)).contains("grpc://10.0.0.1:80"));
        QCOMPARE(secretsIn(unpacked(sharedKeysIn(etcd))), QByteArrayList());
        QCOMPARE(secretsIn(targets()), QByteArrayList());

        TeamMachine laptop(server.connection);
        const QByteArray troubled = laptop.troubled();
        QVERIFY2(troubled.count("\"down\"") >= std::ssize(samples), troubled.constData());
        QCOMPARE(troubled.split('\n'), server.troubled().split('\n'));
        const auto summariesOn = [](TeamMachine &machine) {
            machine.run(u"history"_s);
            return QString::fromUtf8(machine.printed).split(u'\n').filter(u"Summary"_s);
        };
        const QStringList summaries = summariesOn(laptop);
        QVERIFY2(summaries.join(u' ').contains(u"zone=b"), laptop.printed.constData());
        QCOMPARE(summaries, summariesOn(server));
        QVERIFY2(laptop.printed.count("only in fields that are not shared") == 1
                     && laptop.printed.contains("The other fields are not shared"),
                 laptop.printed.constData());
        QCOMPARE(laptop.events().size(), server.events().size());
        QCOMPARE(laptop.output.count("\"stripped\":true"), laptop.output.count('\n'));

        QCOMPARE(server.run(u"dismiss mail --share --layout dubbo-interface"_s), 0);
        QTRY_VERIFY(!TeamMachine(server.connection).troubled().contains("dubbo-interface"));
        QCOMPARE(server.stopRecorder(), 0);

        QVERIFY(targets().contains("field_tags_zone") && targets().contains("field_team"));
        QCOMPARE(secretsIn(bytesInFile(server.home.filePath(u"metrics.prom"_s))), QByteArrayList());
        QCOMPARE(secretsIn(unpacked(sharedKeysIn(etcd))), QByteArrayList());
    }

private:
    /// With a reader of its own, so that no field is missed.
    static QByteArray unpacked(const QList<Entry> &segments)
    {
        QByteArray plain;
        for (const Entry &each : segments) {
            plain += each.key.toUtf8() + each.value;
            if (registryOfSegment(each.key).isNull())
                continue;
            QDataStream stream(each.value.mid(44));
            for (qint64 size = 0; stream >> size, size > 0;)
                plain += qUncompress(stream.device()->read(size));
        }
        return plain;
    }

    QByteArrayList secretsIn(const QByteArray &text) const
    {
        QByteArrayList found = m_secrets;
        found.removeIf([&text](const QByteArray &each) { return !text.contains(each); });
        return found;
    }

    QByteArray filled(QByteArray text)
    {
        for (const char *mark : {"@N", "@S"}) {
            for (qsizetype at = 0; (at = text.indexOf(mark)) >= 0;)
                text.replace(
                    at, 2,
                    m_secrets.emplaceBack('x' + QByteArray::number(m_random.generate64(), 16)));
        }
        return text.replace('\'', '"');
    }

    /// A new instance in a subnet of its own.
    bool put(EtcdCluster &etcd, const Sample &sample, const QByteArray &service,
             const QByteArray &zone, int ttl)
    {
        const QByteArray id = QByteArray::number(++m_count);
        const QByteArray host = "10.1." + id + ".1";
        const auto textOf = [&](QByteArray text) {
            return filled(text.replace("MORE", "'@N':'@S','zone':'ZONE','team':'blue'")
                              .replace("SVC", service)
                              .replace("HOST", host)
                              .replace("ZONE", zone)
                              .replace("ServerID", "\1")
                              .replace("ID", id)
                              .replace("\1", "ServerID"));
        };
        Layout::Record record{QString::fromUtf8(textOf(sample.key)), textOf(sample.value)};
        if (record.key.isEmpty())
            record = *nativeLayout().encode({.name = QString::fromUtf8(service),
                                             .document = record.value,
                                             .hostname = QString::fromUtf8(host),
                                             .port = 80});
        const qint64 lease = RawKeys::grant(etcd, ttl);
        if (record.key.endsWith("/info"_L1)) // TiDB's sign of life
            RawKeys::put(etcd, record.key.chopped(4).toUtf8() + "ttl", "1", lease);
        return RawKeys::put(etcd, record.key.toUtf8(), record.value, lease);
    }

    QRandomGenerator m_random = seededRandom();
    QByteArrayList m_secrets; ///< and the names of their fields
    int m_count = 0;
};

QTEST_GUILESS_MAIN(TestAllowedFields)

} // namespace AllowedFieldsTests

#include "tst_allowedfields.moc"
