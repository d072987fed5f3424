// SPDX-License-Identifier: MIT
#include "isolatedtest.h"
#include "paths.h"
#include "referencecluster.h"
#include "testmain.h"

#include <QCryptographicHash>
#include <QJsonDocument>
#include <QProcess>
#include <QTemporaryDir>
#include <QTimer>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace StressTests {

/// One way through a program. In the arguments and the input, '#' stands for the run's number.
struct Case
{
    QString connection;
    QString arguments;
    QList<int> statuses; ///< any of these is right
    QByteArray input{};
    bool holds = false;    ///< runs until SIGTERM, which is sent after the first output
    bool needsKey = false; ///< an instance of "victim#" is registered first
};

/// Runs the programs against the reference cluster, four at a time, with freed memory poisoned.
/// Each case runs once, unless tests/stress.sh sets the variables that it describes.
class TestStress : public IsolatedTest
{
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void command();
    void window();

private:
    void runAll(const char *program, const QList<Case> &cases, int runs);
    void start(const QString &program, const Case &each);

    ReferenceCluster m_cluster;
    QTemporaryDir m_folder;
    QString m_found;
    QString m_empty;
    QString m_refused;
    const QString m_unreachable = u"127.0.0.1:1"_s;
    int m_number = 0;
    int m_running = 0;
    QStringList m_failures;
};

QString pathOf(const char *program)
{
    const QString folder = qEnvironmentVariable("STRESS_PROGRAMS");
    return folder.isEmpty() ? programPath(program) : folder + u'/' + QLatin1StringView(program);
}

void TestStress::initTestCase()
{
    QVERIFY2(m_cluster.start(), qPrintable(m_cluster.error()));
    const QString limits = u"?timeout=60000&deadline=120000"_s; // valgrind is slow
    m_found = m_cluster.connectionString(limits);
    m_empty = m_cluster.connectionString(u"/empty"_s + limits);
    m_refused = QString(m_found).replace(ReferenceCluster::password, "wrong"_L1);
    qputenv("MALLOC_PERTURB_", "165");
    qputenv("GLIBC_TUNABLES", "glibc.malloc.tcache_count=0");
    qputenv("MALLOC_CONF", "junk:true");
}

void TestStress::start(const QString &program, const Case &each)
{
    const QString number = QString::number(++m_number);
    if (each.needsKey) {
        const QJsonObject document{{u"name"_s, u"victim"_s + number},
                                   {u"url"_s, u"http://127.0.0.1:1"_s}};
        QVERIFY(m_cluster.etcd().put(Api::V3, u"services/victim%1/0"_s.arg(number),
                                     QJsonDocument(document).toJson()));
    }
    QStringList words = QProcess::splitCommand(qEnvironmentVariable("STRESS_WRAPPER"));
    words << program << QString(each.arguments).replace(u'#', number).split(u' ');
    words.replaceInStrings(u"CONNECTION"_s, each.connection);

    auto *process = new QProcess(this);
    const auto finish = [=, this] {
        const QByteArray errors = process->readAllStandardError();
        const bool exited = process->exitStatus() == QProcess::NormalExit;
        if (!exited || !each.statuses.contains(process->exitCode())
            || errors.contains("Internal problem") || errors.contains("QObject::")) {
            m_failures << u"%1: %2 %3"_s.arg(words.join(u' '), exited ? u"status"_s : u"signal"_s)
                              .arg(process->exitCode());
            qWarning().noquote() << m_failures.last() << '\n' << errors;
        }
        process->deleteLater();
        --m_running;
    };
    connect(process, &QProcess::finished, this, finish);
    if (each.holds)
        connect(process, &QProcess::readyReadStandardOutput, process, &QProcess::terminate,
                Qt::SingleShotConnection);
    QTimer::singleShot(4min, process, &QProcess::kill); // a hang
    process->setWorkingDirectory(m_folder.path());
    process->start(words.first(), words.mid(1));
    QVERIFY2(process->waitForStarted(), qPrintable(words.first()));
    ++m_running;
    const QByteArray identity = "imported" + number.toLatin1() + "-http://127.0.0.1:1";
    const QByteArray hash = QCryptographicHash::hash(identity, QCryptographicHash::Sha1).toHex();
    process->write(QByteArray(each.input).replace('#', number.toLatin1()).replace("HASH", hash));
    process->closeWriteChannel();
}

void TestStress::runAll(const char *program, const QList<Case> &cases, int runs)
{
    const auto waitUntilBelow = [this](int count) {
        while (m_running >= count) {
            QCoreApplication::processEvents(QEventLoop::WaitForMoreEvents);
            QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
        }
    };
    m_failures.clear();
    const qsizetype total = runs > 0 ? runs : cases.size();
    for (qsizetype run = 0; run < total; ++run) {
        waitUntilBelow(4);
        start(pathOf(program), cases[run % cases.size()]);
    }
    waitUntilBelow(1);
    qInfo() << total << "runs of" << std::min(total, cases.size()) << "cases," << m_failures.size()
            << "failures";
    QCOMPARE(m_failures, QStringList());
}

void TestStress::command()
{
    QList<Case> cases;
    const auto add = [&cases](Case each) {
        each.arguments.prepend("-e CONNECTION "_L1);
        cases.append(each);
    };
    // Not found comes first, for short runs: these paths create and destroy the most connections.
    for (const QString &arguments :
         {u"list"_s, u"lookup none"_s, u"export"_s, u"leave none --yes"_s,
          u"copy-as etcdctl none"_s, u"status none"_s, u"drain none --yes"_s, u"probe none"_s})
        add({m_empty, arguments, {1}});
    // A watch also ends with 3 if its time is over before it has connected.
    add({m_empty, u"watch --until joined --for 1s"_s, {1, 3}});
    add({m_empty, u"doctor"_s, {0, 1}});

    const QByteArray exported =
        R"({"key":"services/imported#/HASH","ttl":60,"document":{"name":"imported#","hostname":"127.0.0.1","port":1}})";
    const QByteArray scenario =
        R"({"registrations":[{"name":"applied#","hostname":"127.0.0.1","port":1}]})";
    const QList<Case> found{
        {m_found, u"list"_s, {0}},
        {m_found, u"lookup orders"_s, {0}},
        {m_found, u"export orders"_s, {0}},
        {m_found, u"copy-as etcdctl orders"_s, {0}},
        {m_found, u"status orders"_s, {0, 1}},
        {m_found, u"list orders --layout all"_s, {0}},
        {m_found, u"members"_s, {0}},
        // Runs at the same time may conflict.
        {m_found, u"edit cart --layout kratos --field version=# --yes"_s, {0, 3}},
        {m_found, u"weight mail # --layout kratos --yes"_s, {0, 3}},
        {m_found, u"drain catalog --layout kratos --yes"_s, {0, 3}},
        // It refuses with 2 if a drain is stored after it has read the log.
        {m_found, u"undrain catalog --layout kratos --yes"_s, {0, 2, 3}},
        {m_found, u"detect"_s, {0}},
        {m_found, u"doctor"_s, {0, 1}},
        {m_found, u"leave victim# --yes"_s, {0}, {}, false, true},
        {m_found, u"join joined# -h 127.0.0.1 -p 1"_s, {0}, {}, true},
        {m_found, u"apply -"_s, {0}, scenario, true},
        {m_found, u"import -"_s, {0}, exported, true},
        {m_found, u"import - --write-only"_s, {0}, exported},
    };
    for (const Case &each : found) {
        add(each);
        add({m_refused, each.arguments, {3}, each.input});
        add({m_unreachable, each.arguments, {3}, each.input});
    }
    add({m_found, u"watch orders --until joined --for 3m"_s, {0}});
    add({m_refused, u"watch --for 1s"_s, {3}});
    add({m_unreachable, u"watch --for 200ms"_s, {3}});
    add({m_found, u"join wrapped# -h 127.0.0.1 -- true"_s, {0}});
    add({m_found + u"&readonly=true"_s, u"leave orders --yes"_s, {3}});
    for (const QString &arguments : {u"layouts"_s, u"completion bash"_s, u"manual"_s, u"help"_s})
        cases.append({{}, arguments, {0}});
    cases.append({{}, u"profiles"_s, {1}});
    runAll("etcd-registry", cases, qEnvironmentVariableIntValue("STRESS_RUNS"));

    // Alone, each edit must succeed and reach etcd.
    const auto runAlone = [this](const QString &edit) {
        runAll("etcd-registry",
               {{m_found, u"-e CONNECTION %1 --layout kratos --yes"_s.arg(edit), {0}}}, 1);
    };
    const auto countWith = [this](const QString &service, const QByteArray &text) {
        return int(std::ranges::count_if(m_cluster.instances(), [&](const auto &each) {
            return each.layout == "kratos"_L1 && each.service == service
                   && m_cluster.etcd().get(Api::V3, each.key).value_or("").contains(text);
        }));
    };
    constexpr int all = ReferenceCluster::instancesPerService;
    runAlone(u"undrain catalog"_s);
    QCOMPARE(countWith(u"catalog"_s, "grpc://"), all); // no race has lost a previous value
    runAlone(u"drain catalog"_s);
    QCOMPARE(countWith(u"catalog"_s, "\"grpc://"), 0);
    runAlone(u"edit cart --field version=final"_s);
    QCOMPARE(countWith(u"cart"_s, "\"final\""), all);
    runAlone(u"weight mail 77"_s);
    QCOMPARE(countWith(u"mail"_s, "\"77\""), all);
}

void TestStress::window()
{
    if (!QFile::exists(pathOf("etcd-registry-browser")))
        QSKIP("This build has no window");
    const QString arguments = u"CONNECTION --screenshot #.png"_s;
    runAll(
        "etcd-registry-browser",
        {{m_empty, arguments, {0}},
         {m_found, arguments, {0}},
         {m_cluster.etcd().endpoints().constFirst().toString(), arguments, {3}}, // no certificates

         {m_unreachable, arguments, {3}}},
        qEnvironmentVariableIntValue("STRESS_STARTS"));
}

QTEST_GUILESS_MAIN(TestStress)

} // namespace StressTests

#include "tst_stress.moc"
