// SPDX-License-Identifier: MIT
#include "cluster/candidates.h"
#include "etcd/leaseid.h"
#include "layout/describedlayout.h"
#include "layout/layouts.h"
#include "layout/semantics.h"
#include "layout/usability.h"
#include "live/livetable.h"
#include "model/join/joinlike.h"
#include "model/join/joinplan.h"
#include "model/rows/instancestate.h"
#include "model/rows/past.h"
#include "testmain.h"

#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace SemanticsTests {

/// What the layout files declare about their frameworks.
class TestSemantics : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void outOfTraffic();
    void leaseHabits();
    void ownershipRecords();
    void fieldsAndEndpoints();
    void noise();
    void minimalLayouts();
    void exitsAfterSelfReports();
    void locksAreNotServices();
    void followsSiblingKeys();
    void nestsTypedFields();
    void warnsOfIgnoredRegistrations();
    void duplicateKeepsAllEndpoints();
};

static Instance decoded(const QString &layout, const QString &key, const QByteArray &value)
{
    return layoutOf(RegistryId(Api::V3, layout)).decode({.key = key, .value = value}, Api::V3, {});
}

static Instance patroni(const QByteArray &fields)
{
    return decoded(u"patroni"_s, u"/service/db/members/pg1"_s,
                   R"({"conn_url":"postgres://h:1/p","api_url":"",)" + fields + '}');
}

static Instance kratos(const QByteArray &fields)
{
    return decoded(u"kratos"_s, u"/microservices/web/1"_s,
                   R"({"id":"1","name":"web",)" + fields + '}');
}

static Instance rpcx(const QByteArray &query)
{
    return decoded(u"rpcx"_s, u"/rpcx_test/a/tcp@h:1"_s, query);
}

static JoinPlan planned(const QString &layout, const QString &fields)
{
    return JoinPlan::make(
        {.name = u"web"_s, .hostname = u"h"_s, .port = u"80"_s, .ttl = u"10"_s, .document = fields},
        {.layout = layout});
}

void TestSemantics::minimalLayouts()
{
    const auto hostOf = [](const QByteArray &pattern, const QString &key, const QByteArray &value) {
        const auto about = LayoutDescription::parse(R"({"name":"x","root":"/x","key":"{service}/)"
                                                    + pattern + "\"}");
        const Instance instance =
            DescribedLayout(*about, about->root)
                .decode({.key = "/x/web/"_L1 + key, .value = value}, Api::V3, {});
        return instance.problem == Instance::Problem::None ? instance.host : u"broken"_s;
    };
    for (const char *value : {"", "up", "h:80", "{}"})
        QCOMPARE(hostOf("{address}", u"h:80"_s, value), u"h:80"_s);
    QCOMPARE(hostOf("{host}/{port}", u"h/80"_s, ""), u"h:80"_s);
    for (const char *value :
         {"h:80", "http://h:80/", R"({"Addr":"h:80","port":80})", R"({"ip":"h","port":80})"})
        QCOMPARE(hostOf("{instance}", u"1"_s, value), u"h:80"_s);
    QCOMPARE(hostOf("{instance}", u"1"_s, "up"), QString());
    QCOMPARE(LayoutDescription::parse(R"({"name":"x","key":"{service}"})")->title, u"x"_s);
}

void TestSemantics::exitsAfterSelfReports()
{
    using namespace std::chrono_literals;
    const auto now = BootClock::now();
    for (const QByteArray &state : {"stopped"_ba, "start failed"_ba, "starting"_ba}) {
        Instance member = patroni(R"("state":")" + state + '"');
        member.hasTtl = true;
        member.ttl = 30s;
        member.expires = now + 1s;
        PackedLiveInstance live;
        live.instance = PackedInstancePtr(member);
        const bool isClean = state == "stopped";
        QCOMPARE(stateWord(stateOf(live, now, now)), isClean ? u"drained"_s : u"expiring"_s);
        QCOMPARE(exitOf(Change::Kind::Expired, *live.instance),
                 isClean ? Exit::Clean : Exit::Expired);
    }
}

void TestSemantics::outOfTraffic()
{
    QCOMPARE(drainReason(patroni(R"("state":"stopped")")), u"state is stopped"_s);
    QVERIFY(!patroni(R"("state":"running")").isDrained);
    QVERIFY(
        patroni(R"("state":"running","role":"replica","tags":{"noloadbalance":true})").isDrained);
    QVERIFY(
        !patroni(R"("state":"running","role":"primary","tags":{"noloadbalance":true})").isDrained);
    QVERIFY(rpcx("weight=3&state=in%61ctive").isDrained);
    QVERIFY(!rpcx("state=Inactive").isDrained && !rpcx("").isDrained);
    QCOMPARE(drainReason(kratos(R"("Endpoints":[])")), u"it has no endpoints"_s);
    const auto dns = [](const char *value) {
        return decoded(u"skydns"_s, u"/skydns/a/b"_s, value);
    };
    QVERIFY(dns(R"({"host":""})").isDrained);
    QVERIFY(!dns(R"({"text":"x"})").isDrained && !dns(R"({"host":"h","weight":0})").isDrained);
}

void TestSemantics::leaseHabits()
{
    const auto id = [](const QString &layout) { return RegistryId(Api::V3, layout); };
    const qint64 lease = newLeaseId({});
    QVERIFY(isRestart({.lease = newLeaseId({}), .registry = id(u"native"_s)}, lease));
    QVERIFY(
        isRestart({.lease = lease + 2, .registry = id(u"kitex"_s)}, lease)); // as etcd numbers them
    QVERIFY(!isRestart({.lease = lease + 2, .registry = id(u"dubbo-app"_s)}, lease));
    QVERIFY(!isRestart({.lease = newLeaseId({.predecessor = lease}), .registry = id(u"native"_s)},
                       lease));
    QVERIFY(!isRestart({.lease = newLeaseId({WriteMode::RestoreOnce}), .registry = id(u"native"_s)},
                       lease));
    QVERIFY(mayStayUnregistered(id(u"kratos"_s)));
    QVERIFY(!mayStayUnregistered(id(u"native"_s)) && !mayStayUnregistered(id(u"go-zero"_s)));
}

void TestSemantics::ownershipRecords()
{
    const auto isOwnership = [](const QByteArray &value) {
        return isOwnershipRecord(*PackedInstancePtr(decoded(u"skydns"_s, u"/skydns/a/b"_s, value)));
    };
    QVERIFY(isOwnership(R"({"text":"heritage=external-dns,external-dns/owner=default"})"));
    QVERIFY(!isOwnership(R"({"text":"v=spf1"})"));
    const RegistryId dns(Api::V3, u"skydns"_s);
    QVERIFY(namesRecordType(dns, u"a-web.shop.test"_s));
    QVERIFY(!namesRecordType(dns, u"beta-web.shop.test"_s));
    QVERIFY(!namesRecordType(RegistryId(Api::V3, u"kratos"_s), u"a-web"_s));
}

void TestSemantics::fieldsAndEndpoints()
{
    const Instance member = patroni(R"("state":"running")");
    QVERIFY(fieldsOf(member).startsWith(R"({"member":"pg1",)"));
    QCOMPARE(member.heartbeatPercent, 67);
    QVERIFY(defaultColumns(member.registry).contains(u"role"_s));
    QCOMPARE(fieldsOf(rpcx("group=a+b&group=c")), QByteArray(R"({"group":"a b"})"));
    const Instance frame =
        decoded(u"goframe"_s, u"/service/a/b/web/v2/h:1,i:2"_s, R"({"protocol":"http"})");
    QCOMPARE(versionOf(frame), u"v2"_s);
    QCOMPARE(endpointsOf(frame).join(u' '), u"http://h:1 http://i:2"_s);
    const Instance dubbo =
        decoded(u"dubbo-app"_s, u"/services/a/h:2"_s,
                R"({"ServiceName":"a","Host":"h","Port":2,"Metadata":{"dubbo.endpoints":)"
                R"("[{\"port\":1,\"protocol\":\"rest\"},{\"port\":2,\"protocol\":\"tri\"}]"}})");
    QCOMPARE(endpointsOf(dubbo).join(u' '), u"tri://h:2 rest://h:1"_s);
    QCOMPARE(versionOf(kratos(R"("Version":"3")")), u"3"_s);
    QCOMPARE(fieldsOf(kratos("oops")), QByteArray("{}"));
    QCOMPARE(fieldsOf({}), QByteArray("{}"));
    QCOMPARE(defaultColumns({}), QStringList{u"version"_s});
}

void TestSemantics::noise()
{
    const Instance before = patroni(R"("state":"running","xlog_location":1)");
    QVERIFY(isNoise(before, patroni(R"("state":"running","xlog_location":2)")));
    QVERIFY(!isNoise(before, patroni(R"("state":"running","xlog_location":2,"timeline":2)")));
    QVERIFY(!isNoise(before, before));
    QVERIFY(isNoise(rpcx("weight=1&group=a"), rpcx("calls=2&group=a&weight=1")));
}

void TestSemantics::locksAreNotServices()
{
    for (const QString &key :
         {u"jobs/leader/1234"_s, u"/services/leader/1234"_s, u"services/lock/1234"_s,
          u"/microservices/lock/1234"_s, u"election/jobs/4660"_s, u"app/election/a/b/4660"_s}) {
        for (const char *value : {"", "10.0.0.1:80", R"({"addr":"10.0.0.1:80"})"}) {
            const Entry entry{.key = key, .value = value, .lease = 0x1234};
            QVERIFY2(candidatesFor({entry}, Api::V3).isEmpty(), qPrintable(key));
            QVERIFY(!nativeLayout().owns(entry));
            for (const LayoutDescription &each : describedLayouts())
                QVERIFY(!layoutOf(ConnectionString{.layout = each.name}).owns(entry));
        }
    }
    for (const QString &key : {u"election/4660"_s, u"selection/a/4660"_s})
        QCOMPARE(candidatesFor({{.key = key, .value = "h:1", .lease = 4660}}, Api::V3).size(), 1);
}

void TestSemantics::followsSiblingKeys()
{
    const Entry url{.key = u"traefik/http/services/a/loadBalancer/servers/x/url"_s,
                    .value = "http://h:1",
                    .modRevision = 1};
    Entry weight{.key = u"traefik/http/services/a/loadbalancer/servers/x/Weight"_s,
                 .value = "0",
                 .modRevision = 2};
    const Listing listing{.entries = {url, weight}, .revision = 2};
    LiveTable table;
    table.begin(listing, Api::V3, layoutOf(RegistryId(Api::V3, u"traefik"_s)));
    const auto server = [&] { return Instance(*table.find(url.key)->instance); };
    const auto apply = [&](Event::Kind kind, const char *value) {
        weight.value = value;
        ++weight.modRevision;
        return table.apply({{.kind = kind, .entry = weight}}, weight.modRevision, {}).size();
    };
    QCOMPARE(drainReason(server()), u"weight is 0"_s);
    QCOMPARE(apply(Event::Kind::Put, "3"), 1);
    QCOMPARE(fieldsOf(server()), QByteArray(R"({"weight":3})"));
    QCOMPARE(apply(Event::Kind::Put, "0.5"), 1);
    QCOMPARE(server().problem, Instance::Problem::Unfit);
    QCOMPARE(apply(Event::Kind::Delete, ""), 1);
    QVERIFY(table.reconcile(listing).isEmpty()); // older than the events
    QVERIFY(server().problem == Instance::Problem::None && !server().isDrained);
}

void TestSemantics::nestsTypedFields()
{
    const auto value = [](const QString &layout, const QString &fields) {
        return planned(layout, fields).record.value_or(Layout::Record()).value;
    };
    QVERIFY(value(u"kratos"_s, u"metadata.zone=eu\nMetadata.a.b=c"_s)
                .contains(R"("metadata":{"zone":"eu","a.b":"c"})"));
    QVERIFY(value(u"kitex"_s, u"tags.env=prod"_s).contains(R"("tags":{"env":"prod"})"));
    QVERIFY(value(u"go-micro"_s, u"nodes.0.metadata.a=b\nprotocol=mucp"_s)
                .contains(R"("address":"h:80","metadata":{"protocol":"mucp","a":"b"})"));
    QVERIFY(value(u"kratos"_s, u"a.b=c"_s).contains(R"("a.b":"c")"));
    QVERIFY(value(u"native"_s, u"metadata:={}\nmetadata.a=b"_s).contains(R"("metadata.a":"b")"));
    QVERIFY(!planned(u"kratos"_s, u"metadata.weight:=5"_s).record);
}

void TestSemantics::warnsOfIgnoredRegistrations()
{
    const auto warning = [](const QString &layout, const QString &fields) {
        const JoinPlan plan = planned(layout, fields);
        return plan.services.isEmpty() ? u"refused"_s
                                       : plan.remarks[JoinPlan::Field::Document].text;
    };
    QVERIFY(warning(u"kratos"_s, u"weight=5"_s).contains(u"Set metadata.weight"_s));
    QCOMPARE(warning(u"kratos"_s, u"metadata.weight=5"_s), QString());
    QVERIFY(warning(u"dubbo-app"_s, {}).contains(u"dubbo.metadata.revision"_s));
    QCOMPARE(
        warning(
            u"dubbo-app"_s,
            u"metadata.dubbo.metadata.revision=1\nmetadata.dubbo.metadata.storage-type=remote"_s),
        descriptionOf(RegistryId(Api::V3, u"dubbo-app"_s))->ifJoined);
    QVERIFY(warning(u"kitex"_s, u"protocol=grpc"_s).contains(u"not stored"_s));
    QVERIFY(warning(u"rpcx"_s, u"state=inactive"_s).contains(u"no traffic"_s));
}

void TestSemantics::duplicateKeepsAllEndpoints()
{
    const ConnectionString connection{.layout = u"kratos"_s};
    Service service =
        serviceLike(kratos(R"("endpoints":["grpc://h:1?a=b","http://h:8"])"), connection);
    service.hostname = u"other"_s;
    service.port = 2;
    const QByteArray value = layoutOf(connection).encode(service)->value;
    QVERIFY2(value.contains("[\"grpc://other:2?a=b\",\"http://other:8\"]"), value);
}

QTEST_GUILESS_MAIN(TestSemantics)

} // namespace SemanticsTests

#include "tst_semantics.moc"
