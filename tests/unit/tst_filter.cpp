// SPDX-License-Identifier: MIT
#include "layout/layouts.h"
#include "model/rows/instancefilter.h"
#include "model/rows/rowoverlay.h"
#include "testmain.h"

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace FilterTests {

Instance decoded(const QString &layout, const QString &key, QByteArray value)
{
    return layoutOf(RegistryId(Api::V3, layout))
        .decode({.key = key, .value = value.replace('\'', '"')}, Api::V3, {});
}

Instance kratos(const QByteArray &fields)
{
    return decoded(u"kratos"_s, u"/microservices/pay/a"_s,
                   "{'id':'a','name':'pay'," + fields + '}');
}

Row rowOf(const Instance &instance)
{
    return {LiveInstance{std::make_shared<const Instance>(instance)}};
}

/// Those of the space-separated terms with another result, or whose negation has the same.
QString exceptions(const Instance &instance, bool expected, const QString &terms)
{
    QStringList all = terms.split(u' ');
    all.removeIf([&, row = rowOf(instance)](const QString &term) {
        return InstanceFilter::parse(term)->matches(row) == expected
               && InstanceFilter::parse(u'!' + term)->matches(row) != expected;
    });
    return all.join(u' ');
}

/// Lists and endpoints in filters, and filters that would be misread.
class TestFilter : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void matchesAnElement()
    {
        const Instance instance =
            kratos("'roles':['read','backup'],'ids':[[80],[443, null]],'none':[],'m':{'zone':'a'},"
                   "'nodes':[{'rack':'r1','zone':'b'},{'rack':['r2'],'m':{'os':'bsd'}}]");
        QCOMPARE(exceptions(instance, true,
                            uR"(roles=backup roles:"read" roles:/^backup$/ roles:ack roles!=back )"
                            R"(roles:/"backup"/ roles.1=backup ids=443 none: none=[] none!=x )"
                            R"(nodes.rack=r2 rack=r1 os=bsd nodes:r2 nodes.0.rack=r1 zone=a)"_s),
                 QString());
        QCOMPARE(exceptions(instance, false,
                            u"roles!=backup roles=back roles:/read.*backup/ roles.0=backup ids=44 "
                            "none:/./ nodes.rack!=r2 nodes.0.rack=r2 rack=r zone=b"_s),
                 QString());
    }

    void comparesAFieldOfAQueryString()
    {
        const Instance instance = decoded(u"rpcx"_s, u"/rpcx_test/pay/tcp@h:1"_s, "group=ab");
        QCOMPARE(exceptions(instance, true, u"group=ab group!=a group:a"_s), QString());
    }

    void matchesAnyEndpoint()
    {
        const Instance running = kratos(
            "'version':'1','endpoints':['grpc://a:9','http://b:80/x','http://[fd00:0::1]:81']");
        const Instance drained = withAddressOf(kratos("'version':'1','endpoints':[]"), running);
        const Instance edited = withAddressOf(kratos("'version':'2','endpoints':[]"), drained);
        for (const Instance &each : {running, drained, edited}) {
            QCOMPARE(exceptions(each, true,
                                uR"(host=a host=b host:"b" host=b:80 host:/^b:/ port=80 port:81 )"
                                R"(url=http://b:80 url=b:80 host=fd00::1 host=[FD00::0001] )"
                                R"(host:"fd00::1" host=[fd00::1]:81 url=fd00::1 endpoints:grpc )"
                                R"(endpoints=http://b:80/x 80/x)"_s),
                     QString());
            QCOMPARE(exceptions(each, false,
                                u"host!=b host=b:9 host=x port=8 host=fd00:: host=fd00::1:81 "
                                "host=[fd00::1]:8 host!=fd00::1 endpoints=[]"_s),
                     QString());
        }
        QCOMPARE(exceptions(edited, true, u"version=2 version!=1"_s), QString());
        QVERIFY(edited.isDrained && edited.document.contains("[]"));
    }

    void matchesEndpointsOfSeveralFields()
    {
        const Instance inKey = decoded(u"goframe"_s, u"/service/a/b/pay/v1/one:1,two:2"_s, "{}");
        QCOMPARE(exceptions(inKey, true, u"host=two host=two:2 port=2 host!=two:1"_s), QString());
        const Instance hostsOnly =
            decoded(u"moleculer"_s, u"moleculer/discovery/info/n"_s,
                    "{'sender':'n','services':[],'ipList':['10.0.0.1','fd00::1'],'port':7}");
        QCOMPARE(exceptions(hostsOnly, true, u"host=fd00::1 host=[fd00::1]:7"_s), QString());
    }

    void comparesIpv6AsAddresses()
    {
        for (const char *host : {"[fd00::1:2]", "[fd00::10]", "[1:fd00::1]"}) {
            QCOMPARE(exceptions(kratos("'endpoints':['grpc://"_ba + host + ":2']"), false,
                                uR"(host=fd00::1 host=[fd00::1] host:"fd00::1" url=fd00::1)"_s),
                     QString());
        }
    }

    void knowsWhatAnUnknownAddressLeavesOpen()
    {
        const Row drained = rowOf(kratos("'version':'1','endpoints':[]"));
        const auto openOnes = [&drained](QStringList filters) {
            filters.removeIf([&drained](const QString &each) {
                return !InstanceFilter::parse(each)->dependsOnAddress(drained);
            });
            return filters;
        };
        const QStringList open =
            u"host=a,!port=9,10.0.0.1:9,grpc://a,isSecure=false,/a:9/,"
            "endpoints.0:a,host:/^(?!b)/,endpoints!=[],version=1 url:a"_s.split(u',');
        QCOMPARE(openOnes(open), open);
        QCOMPARE(openOnes(u"version=1,version=2,service:x,pay,!pay,id=b host=a"_s.split(u',')),
                 QStringList());
    }

    void reviews_data()
    {
        QTest::addColumn<QString>("refusal");
        QTest::addColumn<QString>("warning");
        const auto rows = [](const QString &refusal, const QString &warning,
                             std::initializer_list<const char *> filters) {
            for (const char *filter : filters)
                QTest::newRow(filter) << refusal << warning;
        };
        rows(u"the field service."_s, {}, {"servce!=pay", "!Servcie:pay", "services=x"});
        rows(u"the field version."_s, {}, {"verison!=v2", "verison=v3", "!versio:/2/"});
        rows(u"the field metadata.zone."_s, {}, {"zoen!=b", "metdata.zone!=b", "meta.zone!=eu"});
        rows(u"the field nodes.rack."_s, {}, {"racks!=r1"});
        rows(u"the field state."_s, {}, {"stat!=late"});
        rows(u"must name one host"_s, {},
             {"host!=a,b", "host=x,y", R"(host!="a b")", "host!=10.0.0.0/8", "host!=grpc://a:9"});
        rows(u"but may be meant to"_s, {},
             {"service!=pay,cart", R"(service!="cart, pay")", "service!=shop/pay", "!pay,cart",
              "service!='pay'", "service!=$NAME", "version!=2.x", "port!=8,9"});
        rows(u"resembles the service pay"_s, {}, {"service!=pya", "service!==pay"});
        rows(u"one of these values"_s, {}, {"state!=draind", "held!=true", "store!=3"});
        rows(u"ambiguous"_s, {}, {"os!=bsd"});
        rows({}, u"No instance has the field"_s,
             {"preview!=true", "preview=true", "stage!=canary", "canary.version!=v9"});
        rows({}, u"excludes no instance."_s,
             {"service!=other", "!canary", "host!=::1", "!10.0.0.1:80", "![fd00::1]:80",
              "!http://b/", R"(note!="x,y")", R"(!"x,y")"});
        rows({}, {},
             {"service!=pay", "version!=2", "note!=a,b", "state!=drained", "state!=healthy",
              "host=b", "host1:80", "host:/^(a|b){1,2}:/"});
    }
    void reviews()
    {
        QFETCH(QString, refusal);
        QFETCH(QString, warning);
        const Rows rows{rowOf(kratos("'version':'v2','metadata':{'zone':'eu'},'note':'a,b',"
                                     "'nodes':[{'rack':'r1'}],'m':{'os':'bsd'},'n':{'os':'bsd'},"
                                     "'endpoints':['grpc://a:9']"))};
        const FilterReview review =
            InstanceFilter::parse(QLatin1StringView(QTest::currentDataTag()))->review(rows);
        const auto says = [](const QString &text, const QString &part) {
            return text.contains(part) && text.isEmpty() == part.isEmpty();
        };
        QVERIFY2(says(review.refusal, refusal), qPrintable(review.refusal));
        const QString warnings = review.warnings.join(u' ');
        QVERIFY2(says(warnings, warning), qPrintable(warnings));
    }
};

QTEST_GUILESS_MAIN(TestFilter)

} // namespace FilterTests

#include "tst_filter.moc"
