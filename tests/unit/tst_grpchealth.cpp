// SPDX-License-Identifier: MIT
// clazy:excludeall=lambda-in-connect
#include "http/grpc.h"
#include "http2server.h"
#include "model/edit/probe.h"
#include "testmain.h"
#include "waiting.h"

#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace GrpcHealthTests {

static ProbeResult check(const QUrl &server, const ConnectionString &connection = {})
{
    Probe probe(connection,
                {std::make_shared<const Instance>(Instance{.host = server.authority()})}, {});
    probe.setGrpc(true);
    ProbeResult result;
    QObject::connect(&probe, &Probe::checked, &probe,
                     [&](qsizetype, const ProbeResult &checked) { result = checked; });
    return eventually([&] { return bool(result.instance); }) ? result : ProbeResult();
}

class TestGrpcHealth : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void judges_data()
    {
        QTest::addColumn<Http2Server::Answer>("answer");
        QTest::addColumn<QString>("verdict");
        const auto row = [](const char *name, const Http2Server::Answer &answer,
                            const char *verdict) { QTest::newRow(name) << answer << verdict; };
        row("serving", {.body = Grpc::framed("\x08\x01")}, "Serving");
        row("not serving", {.body = Grpc::framed("\x08\x02")}, "Not serving");
        row("unknown", {.body = Grpc::framed({})}, "Not serving");
        row("unimplemented", {.grpcStatus = "12"}, "No health service");
        row("not found", {.grpcStatus = "5"}, "Not checked");
        row("unauthenticated", {.grpcStatus = "16"}, "Not checked");
        row("no message", {}, "No answer");
        row("broken", {.body = Grpc::framed("\x08\x01\x08")}, "No answer");
        row("huge", {.body = Grpc::framed("\x08\x01"_ba.repeated(9000))}, "No answer");
        row("web server", {.contentType = "text/html"}, "No answer");
        row("reset", {.kind = Http2Server::Answer::Kind::Reset}, "No answer");
        row("frozen", {.kind = Http2Server::Answer::Kind::Silence}, "No answer");
    }

    void judges()
    {
        QFETCH(Http2Server::Answer, answer);
        QFETCH(QString, verdict);
        Http2Server server;
        server.answer({answer});
        const ProbeResult result = check(server.url());
        QCOMPARE(result.verdict(), verdict);
        QCOMPARE(result.reach == Reach::Reachable, verdict == "Serving"_L1);
        QCOMPARE(server.calls().value(0).headers.value(":path"), "/grpc.health.v1.Health/Check");
    }

    void doesNotBlameTheInstanceForTheProxy()
    {
        const Http2Server server;
        const QUrl closed = Http2Server().url();
        const ProbeResult result = check(server.url(), {.proxy = closed.toString()});
        QVERIFY(result.instance);
        QVERIFY(result.reach != Reach::Reachable);
        QCOMPARE(server.connections(), 0);
#ifndef Q_OS_WIN // where a refusal can take longer than the time limit
        QCOMPARE(result.verdict(), u"Not checked"_s);
#endif
    }
};

QTEST_GUILESS_MAIN(TestGrpcHealth)

} // namespace GrpcHealthTests

#include "tst_grpchealth.moc"
