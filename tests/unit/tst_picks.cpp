// SPDX-License-Identifier: MIT
#include "holding/registration.h"
#include "layout/layouts.h"
#include "layout/weightedchoice.h"
#include "livefixture.h"
#include "resolver.h"
#include "testmain.h"
#include "waiting.h"

#include <QTest>
#include <QThread>

#include <list>
#include <thread>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace PicksTests {

class TestPicks : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void followWeights_data()
    {
        QTest::addColumn<QString>("layout");
        QTest::addColumn<QByteArrayList>("weights"); // as JSON; empty: none
        QTest::addColumn<QList<int>>("shares");
        const auto row = [](const char *name, const char *layout, const QByteArrayList &weights,
                            const QList<int> &shares) {
            QTest::newRow(name) << QString::fromLatin1(layout) << weights << shares;
        };
        row("native has none", "native", {"1", "99"}, {1, 1});
        row("text", "kratos", {R"("1")", R"("99")"}, {1, 99});
        row("missing", "kratos", {"", R"("5")"}, {100, 5});
        row("invalid", "kratos", {R"("heavy")", R"("-3")", R"("5")"}, {100, 100, 5});
        row("zero", "kratos", {R"("0")", R"("5")", R"("0")"}, {0, 5, 0});
        row("all zero", "kratos", {R"("0")", R"("0")"}, {1, 1});
        row("zero is the default", "kitex", {"0", "3"}, {10, 3});
    }
    void followWeights()
    {
        QFETCH(QString, layout);
        QFETCH(QByteArrayList, weights);
        QFETCH(QList<int>, shares);
        QList<Instance> instances;
        for (const QByteArray &weight : std::as_const(weights)) {
            const QByteArray field = weight.isEmpty() ? "{}"_ba : R"({"weight":)" + weight + '}';
            instances +=
                {.port = QString::number(instances.size()),
                 .document = layout == "kratos"_L1 ? R"({"metadata":)" + field + '}' : field,
                 .registry = RegistryId(Api::V3, layout)};
        }
        const WeightedChoice choice(instances);
        QList<int> counts(shares.size());
        for (int number = std::accumulate(shares.cbegin(), shares.cend(), 0); number > 0; --number)
            ++counts[choice.at(number)->port.toInt()];
        QCOMPARE(counts, shares);
    }

    void areSafeInAnyThread()
    {
        FakeEtcd node(Api::V3);
        node.hasV3(5, {{"web/0", {5, R"({"port":1})"}}});
        node.set(membersV3, FakeEtcd::reply(200, R"({"header":)" + FakeEtcd::header(5) + '}'));
        const Resolver resolver(node.url().toString() + "?api=v3&wire=gateway&timeout=60000"_L1,
                                "web");
        QTRY_VERIFY(resolver.pick() && node.streams(watchV3) == 1);
        std::atomic<bool> isOver = false;
        std::atomic<int> picks = 0;
        std::atomic<int> faults = 0;
        std::vector<std::unique_ptr<QThread>> threads;
        const auto stop = qScopeGuard([&] {
            isOver = true;
            for (const auto &thread : threads)
                thread->wait();
        });
        for (int i = 0; i < 3; ++i) {
            threads.emplace_back(QThread::create([&] {
                for (; !isOver; ++picks) {
                    const InstancePtr instance = resolver.pick();
                    faults +=
                        int(!instance || !instance->document.contains(instance->port.toLatin1())
                            || resolver.instances().isEmpty() || resolver.error());
                    QThread::yieldCurrentThread();
                }
            }));
            threads.back()->start();
        }
        for (int port = 2; port < 100; ++port) {
            const int before = picks;
            node.push(watchV3, FakeEtcd::putV3("web/0", port + 4,
                                               R"({"port":)" + QByteArray::number(port) + '}'));
            QVERIFY(eventually(
                [&] { return resolver.pick()->port.toInt() == port && picks > before; }));
        }
        QCOMPARE(faults, 0);
    }

    void mayEndFromTheirSignal()
    {
        FakeEtcd node(Api::V3);
        node.hasV3(5, {});
        auto resolver =
            std::make_unique<Resolver>(node.url().toString() + "?api=v3&wire=gateway"_L1, "web");
        connect(resolver.get(), &Resolver::changed, this, [&resolver] { resolver.reset(); });
        QTRY_VERIFY(!resolver);
        QTRY_COMPARE(node.streams(watchV3), 0);
    }

    void mayEndEachOtherFromASignal()
    {
        FakeEtcd node(Api::V3);
        node.hasV3(5, {});
        std::list<Resolver> resolvers;
        for (int i = 0; i < 100; ++i) {
            connect(&resolvers.emplace_back(node.url().toString() + "?api=v3&wire=gateway"_L1,
                                            u"web%1"_s.arg(i)),
                    &Resolver::changed, this, [&resolvers] { resolvers.clear(); });
        }
        QTRY_VERIFY(resolvers.empty());
        QTRY_COMPARE(node.streams(watchV3), 0);
    }

    void reportAThreadWithoutAnEventLoop()
    {
        QTest::ignoreMessage(QtWarningMsg, QRegularExpression(u"without an event loop"_s));
        std::unique_ptr<Resolver> resolver;
        std::thread([&] { resolver = std::make_unique<Resolver>("127.0.0.1:1", "web"); }).join();
        QVERIFY(resolver->isStale() && resolver->error());
        QVERIFY(resolver->error()->message().contains(u"Create it in the main thread"));
    }

    void haveAnEndpointForEachProtocol_data()
    {
        QTest::addColumn<QByteArray>("endpoints");
        QTest::addColumn<QString>("protocol");
        QTest::addColumn<QString>("expected");
        const QByteArray both = R"("grpc://a:9000","http://a:8000")";
        QTest::newRow("second") << both << u"http"_s << u"http://a:8000"_s;
        QTest::newRow("first") << both << u"GRPC"_s << u"grpc://a:9000"_s;
        QTest::newRow("https is http") << R"("https://a")"_ba << u"http"_s << u"https://a:443"_s;
        QTest::newRow("http is not https") << both << u"https"_s << QString();
        QTest::newRow("other") << R"("grpc://a:1","ws://a:2")"_ba << u"ws"_s << u"ws://a:2"_s;
        QTest::newRow("missing") << R"("grpc://a:9000")"_ba << u"http"_s << QString();
        QTest::newRow("unusable") << R"("http://0.0.0.0:1","http://a:2")"_ba << u"http"_s
                                  << u"http://a:2"_s;
        QTest::newRow("no protocol") << both << QString() << QString();
    }
    void haveAnEndpointForEachProtocol()
    {
        QFETCH(QByteArray, endpoints);
        QFETCH(QString, protocol);
        QFETCH(QString, expected);
        const Entry entry{.key = u"/microservices/web/1"_s,
                          .value = R"({"id":"1","name":"web","endpoints":[)" + endpoints + "]}"};
        const QList<Instance> instances =
            layoutOf(RegistryId(Api::V3, u"kratos"_s)).decodeAll({entry}, Api::V3, {});
        QCOMPARE(instances.size(), 1);
        QCOMPARE(instances[0].endpoint(protocol).toString(), expected);
    }

    void arePrintable()
    {
        const Instance instance{
            .nameSpace = u"shop"_s, .service = u"db\x1b"_s, .url = u"pg://app:secret@db:1"_s};
        const QString text = QDebug::toString(std::make_shared<const Instance>(instance));
        QVERIFY2(text.startsWith(u"Instance(\"shop/db") && text.contains(u"@db:1")
                     && !text.contains(u"secret") && !text.contains(u'\x1b'),
                 qPrintable(text));
        QCOMPARE(QDebug::toString(InstancePtr()), u"Instance(null)"_s);
        const Error error{.code = Error::Code::InvalidArgument, .detail = u"No."_s};
        QCOMPARE(QDebug::toString(error), u"Error(InvalidArgument, \"No.\")"_s);
        QCOMPARE(QDebug::toString(Registration{.service = {.name = u"web"_s},
                                               .state = Registration::State::Late}),
                 u"Registration(\"web\", Late)"_s);
        QCOMPARE(QDebug::toString(LiveStatus{.error = error}),
                 u"LiveStatus(Connecting, \"\", Error(InvalidArgument, \"No.\"))"_s);
        QCOMPARE(QDebug::toString(Change::Kind::Expired), u"Expired"_s);
    }
};

QTEST_GUILESS_MAIN(TestPicks)

} // namespace PicksTests

#include "tst_picks.moc"
