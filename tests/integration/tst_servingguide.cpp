// SPDX-License-Identifier: MIT
#include "apitest.h"
#include "checkedserver.h"
#include "churn.h"
#include "docpage.h"
#include "plainhttp.h"
#include "teamfixture.h"
#include "testmain.h"

#include <QElapsedTimer>
#include <QStandardPaths>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace ServingGuideTests {

/// The commands of docs/guides/serving.md, with their defaults, real servers and a real nginx.
class TestServingGuide : public ApiTest
{
    Q_OBJECT
private Q_SLOTS:
    void init();
    void feedsNginx_data() { stores(); }
    void feedsNginx();
    void readmeWrapsAServer();

private:
    /// Starts the line of a page that has `words`, on our etcd and on loopback.
    std::unique_ptr<Cli> start(const QString &page, const QString &words, const QString &folder,
                               quint16 port = 0) const;
    bool install(const QString &path, const QString &text) const;

    std::optional<EtcdCluster> m_etcd;
    std::optional<TeamMachine> m_machine;
};

void TestServingGuide::init()
{
    ApiTest::init();
    QVERIFY2(m_etcd.emplace().start(), qPrintable(m_etcd->error()));
    m_machine.emplace(m_etcd->connectionString());
}

bool TestServingGuide::install(const QString &path, const QString &text) const
{
    return saveFile(path, text.toUtf8()).isEmpty()
           && QFile::setPermissions(path, QFile::ReadOwner | QFile::ExeOwner);
}

std::unique_ptr<Cli> TestServingGuide::start(const QString &page, const QString &words,
                                             const QString &folder, quint16 port) const
{
    static const QRegularExpression examplePort(u"808\\d"_s);
    QString line = DocPage(page).code.value(u"sh"_s).split(u'\n').filter(words).value(0);
    line.replace(examplePort, QString::number(port))
        .replace(u" --port "_s, u" --hostname 127.0.0.1 --port "_s)
        .replace(u"http.server "_s, u"http.server --bind 127.0.0.1 "_s)
        .replace(u"10.0.0.1:2379"_s, u'\'' + m_machine->connection + u'\'');
    std::unique_ptr<Cli> shell = m_machine->command({});
    QProcessEnvironment variables = shell->processEnvironment();
    variables.insert(u"PATH"_s, m_machine->home.path() + u':' + programPath("") + u':'
                                    + variables.value(u"PATH"_s));
    shell->setProcessEnvironment(variables);
    shell->setWorkingDirectory(folder);
    shell->setProgram(u"sh"_s);
    shell->setArguments({u"-c"_s, u"exec "_s + line});
    shell->start();
    return shell;
}

void TestServingGuide::feedsNginx()
{
    QFETCH(Api, api);
    const QString program = QStandardPaths::findExecutable(u"nginx"_s);
    if (program.isEmpty() || QStandardPaths::findExecutable(u"jq"_s).isEmpty())
        QSKIP("nginx or jq is not installed");
    m_machine->connection = m_etcd->connectionString(api == Api::V2 ? u"?api=v2"_s : u"?api=v3"_s);
    const Churn churn(api, m_etcd->endpoints(), 1);
    const QString guide = u"docs/guides/serving.md"_s, home = m_machine->home.path();
    const quint16 front = freePort();
    QString site =
        u"daemon off; pid D/pid; events {} http { access_log off; include D/orders.conf;"_s;
    for (const QString &what : {u"client_body"_s, u"proxy"_s, u"fastcgi"_s, u"uwsgi"_s, u"scgi"_s})
        site += u"%1_temp_path D/%1;"_s.arg(what);
    site += u"server { listen 127.0.0.1:%1; location / { proxy_pass "
            "http://orders; } } }"_s.arg(front);
    QVERIFY(install(home + u"/nginx.conf"_s, site.replace(u" D/"_s, u' ' + home + u'/')));
    QVERIFY(install(
        home + u"/nginx"_s,
        u"#!/bin/sh\nexec '%1' -c '%2/nginx.conf' -e '%2/errors' \"$@\"\n"_s.arg(program, home)));
    QVERIFY(install(home + u"/update-nginx"_s,
                    DocPage(guide).code.value(u"shell"_s).replace(u"/etc/nginx/conf.d"_s, home)));

    // The service is empty when nginx starts.
    const auto watch = start(guide, u" watch "_s, home);
    QTRY_VERIFY2(QFile::exists(home + u"/orders.conf"_s), watch->errorSoFar());
    QProcess nginx;
    nginx.start(home + u"/nginx"_s, {});
    const auto stopNginx = qScopeGuard([&nginx] {
        nginx.terminate();
        nginx.waitForFinished();
    });
    const auto get = [front] {
        return PlainHttp(QUrl(u"http://127.0.0.1:%1"_s.arg(front)), 10s).ask({"GET", "/", {}});
    };
    QTRY_COMPARE(get().status, 502);
    const auto upstreams = [&home] { return bytesInFile(home + u"/orders.conf"_s); };
    const auto isListed = [&](const CheckedServer &server) {
        return upstreams().contains(':' + QByteArray::number(server.port) + ';');
    };
    const auto responds = [&get](const CheckedServer &server) {
        return get().body == QByteArray::number(server.port);
    };

    CheckedServer wrapped, accompanied;
    QVERIFY(wrapped.setMode("503") && accompanied.setMode("503"));
    QVERIFY(QFile::link(CheckedServer::program(), wrapped.folder.filePath(u"server"_s)));
    const auto wrapper = start(guide, u"-- ./server"_s, wrapped.folder.path(), wrapped.port);
    const auto sidecar = start(guide, u"--port 8081"_s, home, accompanied.port);
    accompanied.start();
    QTRY_VERIFY(get().status == 502 && wrapper->errorSoFar().contains("(HTTP 503)")
                && sidecar->errorSoFar().contains("(HTTP 503)"));
    QVERIFY(!QFile::exists(wrapped.file(".log")) && !QFile::exists(accompanied.file(".log")));
    QVERIFY(wrapped.setMode("200") && accompanied.setMode("200"));
    QTRY_VERIFY(responds(wrapped));
    QTRY_VERIFY(responds(accompanied));

    const std::array<std::pair<const char *, const CheckedServer *>, 3> faults{
        {{"hang", &wrapped}, {"frozen", &accompanied}, {"500", &wrapped}}};
    for (const auto &[fault, server] : faults) {
        const bool isFrozen = fault == "frozen"_ba;
        QElapsedTimer clock;
        clock.start();
        QVERIFY(isFrozen ? server->send(SIGSTOP) : server->setMode(fault));
        QTRY_VERIFY(!isListed(*server));
        const qint64 removedAfter = clock.restart();
        QVERIFY(isFrozen ? server->send(SIGCONT) : server->setMode("200"));
        QTRY_VERIFY(isListed(*server) && responds(*server));
        qInfo("%s: removed after %lld ms, back after %lld ms", fault, removedAfter,
              clock.elapsed());
    }

    wrapper->terminate();
    int requests = 0;
    for (const QDeadlineTimer limit(hangLimit);
         wrapper->state() != QProcess::NotRunning && !limit.hasExpired(); QTest::qWait(5)) {
        QCOMPARE(get().status, 200);
        ++requests;
    }
    QCOMPARE(wrapper->end().status(), 128 + SIGTERM);
    QTRY_VERIFY(!isListed(wrapped));
    for (int i = 0; i < 10; ++i)
        QVERIFY(responds(accompanied));
    qInfo("a graceful stop lost none of %d requests", requests);

    sidecar->terminate();
    QCOMPARE(sidecar->end().status(), 0);
    QTRY_COMPARE(get().status, 502);
    QCOMPARE(QProcess::execute(home + u"/nginx"_s, {u"-t"_s, u"-q"_s}), 0);
}

void TestServingGuide::readmeWrapsAServer()
{
    const quint16 port = freePort();
    const auto wrapper = start(u"README.md"_s, u" --check-path "_s, m_machine->home.path(), port);
    QTRY_VERIFY2(wrapper->errorSoFar().contains(" is registered."), wrapper->errorSoFar());
    QCOMPARE(m_machine->run(u"lookup orders"_s), 0);
    QVERIFY2(m_machine->output.contains(QByteArray::number(port)), m_machine->printed);
    ::kill(pid_t(wrapper->processId()), SIGINT);
    QCOMPARE(wrapper->end().status(), 128 + SIGTERM);
    QCOMPARE(m_machine->run(u"lookup orders"_s), 1);
}

QTEST_GUILESS_MAIN(TestServingGuide)

} // namespace ServingGuideTests

#include "tst_servingguide.moc"
