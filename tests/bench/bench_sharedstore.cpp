// SPDX-License-Identifier: MIT
// The benchmark shared-store; see tests/bench.sh.
#include "conditions.h"
#include "fill.h"
#include "gui/keys/keytree.h"
#include "gui/style/theme.h"
#include "gui/window/mainwindow.h"
#include "layout/layouts.h"
#include "leasefleet.h"
#include "measure.h"
#include "model/history/history.h"
#include "model/session/session.h"
#include "model/session/settings.h"
#include "plainhttp.h"
#include "rawkeys.h"
#include "silencingrelay.h"

#include <QAction>
#include <QApplication>
#include <QDir>
#include <QElapsedTimer>
#include <QProcess>
#include <QTemporaryDir>

#include <csignal>
#include <cstdio>
#include <list>
#include <sys/resource.h>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

constexpr int leaseCount = 6;
constexpr int instanceCount = 1000;

/// The child process: a window that opens Keys, and prints how many documents contain
/// "last" while it is live, followed by "settled" once its history and Keys are loaded.
int showWindow(QApplication &application, const QString &connection)
{
    Theme::apply(application, Theme::Scheme::Light);
    Settings settings;
    MainWindow window(settings);
    window.show();
    window.connectTo(connection);
    for (QByteArray printed;; run(200ms)) {
        Session *session = window.session();
        if (!session || !session->isComplete() || session->freshness() != Session::Freshness::Live)
            continue;
        const auto *keys = window.findChild<KeyTree *>();
        if (!keys || !keys->isVisible())
            window.findChild<QAction *>(u"showKeysAction"_s)->trigger();
        QByteArray line =
            QByteArray::number(qint64(std::ranges::count_if(session->rows(), [](const Row &row) {
                return row.instance->document().contains("last");
            })));
        if (keys && keys->model()->rowCount() > 0 && session->history().isSettled())
            line += " settled";
        if (std::exchange(printed, line) != line) {
            std::puts(line.constData());
            std::fflush(stdout);
        }
    }
}

/// A window or commands from a folder of programs, with a home of their own.
class Visitor
{
public:
    explicit Visitor(QString folder)
        : m_folder(std::move(folder))
    {
        QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
        for (const QString &name : {u"HOME"_s, u"XDG_DATA_HOME"_s, u"XDG_CONFIG_HOME"_s})
            environment.insert(name, m_home.path());
        m_process.setProcessEnvironment(environment);
    }
    ~Visitor() { close(); }

    void open(const QString &host)
    {
        m_process.start(m_folder + "/bench_sharedstore"_L1, {u"--window"_s, host});
    }
    void close()
    {
        m_process.kill();
        m_process.waitForFinished();
    }
    void send(int signal) const
    {
        if (m_process.processId() > 0)
            ::kill(pid_t(m_process.processId()), signal);
    }
    /// As if it ran on another machine, and left the processors to etcd.
    void lowerPriority() const
    {
        const QDir threads(u"/proc/%1/task"_s.arg(m_process.processId()));
        for (const QStringList ids = threads.entryList(QDir::Dirs | QDir::NoDotAndDotDot);
             const QString &id : ids)
            ::setpriority(PRIO_PROCESS, id.toUInt(), 19);
    }
    bool shows(int instances, bool isSettled)
    {
        while (m_process.canReadLine())
            m_line = m_process.readLine().trimmed().split(' ');
        return m_line.value(0) == QByteArray::number(instances)
               && (!isSettled || m_line.size() > 1);
    }
    bool command(const QString &host, const QString &line)
    {
        m_process.start(m_folder + "/etcd-registry"_L1,
                        QStringList{u"-e"_s, host} + line.split(u' '));
        const bool hasEnded =
            runUntil([this] { return m_process.state() == QProcess::NotRunning; }, 1min);
        close();
        return hasEnded && m_process.exitCode() <= 1;
    }

private:
    const QString m_folder;
    const QTemporaryDir m_home;
    QProcess m_process;
    QByteArrayList m_line;
};

/// Seconds until all windows show the instances; negative: not in a minute. It returns when they
/// have loaded their history too, and closes them.
double awaitWindows(std::list<Visitor> &windows, int instances)
{
    const auto waitFor = [&](bool isSettled) {
        return runUntil(
            [&] {
                return std::ranges::all_of(
                    windows, [&](Visitor &each) { return each.shows(instances, isSettled); });
            },
            1min);
    };
    QElapsedTimer timer;
    timer.start();
    const double seconds = waitFor(false) ? double(timer.elapsed()) / 1000 : -1;
    run(5s); // backfill begins a moment later
    const bool isSettled = seconds >= 0 && waitFor(true);
    windows.clear();
    return isSettled ? seconds : -1;
}

class SharedStore
{
public:
    bool start() { return m_etcd.start(); }
    QUrl endpoint() const { return m_etcd.endpoints().constFirst(); }
    double databaseMb() { return metricOf(m_etcd, "etcd_mvcc_db_total_size_in_bytes") / 1e6; }
    bool write(const QList<Layout::Record> &records) const
    {
        return fill(*ConnectionString::parse(m_etcd.connectionString()), Api::V3, records, 0, 1);
    }

    /// Runs a step beside renewed leases and a client that writes 50 times a second. `work` returns
    /// the seconds until its result was right, or a negative number.
    void measure(const QString &step, bool isOurs, const std::function<double()> &work)
    {
        for (int lease = 1; lease <= leaseCount; ++lease)
            m_etcd.post(u"/v3/lease/revoke"_s, {{u"ID"_s, lease}});
        LeaseFleet fleet(m_etcd, leaseCount, {3s});
        if (!fleet.start())
            qFatal("The leases could not be granted.");
        const auto sent = [this] {
            return metricOf(m_etcd, "etcd_network_client_grpc_sent_bytes_total");
        };
        const double sentBefore = sent();
        const auto cpuBefore = cpuTimeOf(m_etcd.member(0).pid());
        qint64 slowest = 0;
        std::jthread writer([&slowest, node = endpoint()](const std::stop_token &stop) {
            PlainHttp http(node);
            for (QElapsedTimer timer; !stop.stop_requested(); std::this_thread::sleep_for(20ms)) {
                timer.start();
                http.ask({"POST", "/v3/kv/put", R"({"key":"L290aGVyL3g="})"}); // "/other/x"
                slowest = std::max(slowest, timer.elapsed());
            }
        });
        const double seconds = work();
        writer = {};
        const std::chrono::duration<double> cpu = cpuTimeOf(m_etcd.member(0).pid()) - cpuBefore;
        const double megabytes = (sent() - sentBefore) / 1e6;
        run(1s);
        const qsizetype expired = leaseCount - RawKeys::leaseCount(m_etcd);
        Line(u"shared-store"_s)
            .add("step", step)
            .add("programs", isOurs ? u"these"_s : u"other"_s)
            .value(double(slowest), "ms", u"target"_s, 250)
            .add("expired_leases", double(expired), 0)
            .add("right_after_s", seconds)
            .add("etcd_cpu_s", cpu.count(), 2)
            .add("etcd_sent_mb", megabytes, 2)
            .print();
        hasFailed |= isOurs && (expired > 0 || seconds < 0);
    }

    void measureCommand(Visitor &visitor, bool isOurs, const QString &line)
    {
        measure(line, isOurs, [&] {
            QElapsedTimer timer;
            timer.start();
            return visitor.command(endpoint().authority(), line) ? double(timer.elapsed()) / 1000
                                                                 : -1;
        });
    }

    void measureNewWindow(const QString &folder, bool isOurs, int instances)
    {
        measure(u"new window and Keys"_s, isOurs, [&] {
            std::list<Visitor> windows;
            windows.emplace_back(folder).open(endpoint().authority());
            return awaitWindows(windows, instances);
        });
    }

    bool hasFailed = false;

private:
    EtcdCluster m_etcd{{.v2 = false,
                        .arguments = {u"--quota-backend-bytes=8000000000"_s},
                        .program = newestEtcd()}};
};

Layout::Record kratosRecord(int index, const QByteArray &version)
{
    return *layoutOf(RegistryId(Api::V3, u"kratos"_s))
                .encode({.name = u"svc%1"_s.arg(index % 50),
                         .document = R"({"version":")" + version + "\"}",
                         .hostname = u"127.0.0.1"_s,
                         .port = 1 + index,
                         .protocol = u"grpc"_s});
}

/// 450,000 revisions: 88 % of Kubernetes, 10 % small ones of another program, and 2 % instances.
bool writeRevisions(const SharedStore &store)
{
    constexpr int rounds = 9;
    const QByteArray pod(1900, 'x');
    for (int round = 1; round <= rounds; ++round) {
        QList<Layout::Record> records;
        for (int i = 0; i < 50 * instanceCount; ++i) {
            records +=
                i % 50 == 0
                    ? kratosRecord(i / 50, round == rounds ? "last"_ba : QByteArray::number(round))
                : i % 50 <= 5 ? Layout::Record{u"/other/%1"_s.arg(i % 5000), "small"}
                              : Layout::Record{u"/registry/pods/%1"_s.arg(i % 20'000), pod};
        }
        if (!store.write(records))
            return false;
    }
    return true;
}

int longPast(const QStringList &folders)
{
    SharedStore store;
    if (!store.start() || !store.write({kratosRecord(0, "0")}))
        return fail(u"etcd did not start"_s);
    SilencingRelay relay(store.endpoint());
    constexpr qsizetype kinds = 3; // for each folder: one window, ten, and ten at a low priority
    const qsizetype groups = kinds * folders.size();
    std::vector<std::list<Visitor>> asleep(groups);
    for (qsizetype group = 0; group < groups; ++group) {
        for (int i = 0; i < (group % kinds == 0 ? 1 : 10); ++i) {
            Visitor &window = asleep[group].emplace_back(folders[group / kinds]);
            window.open(relay.host());
            if (!runUntil([&] { return window.shows(0, true); }, 1min))
                return fail(u"a window did not start"_s);
            window.send(SIGSTOP);
            if (group % kinds == 2)
                window.lowerPriority();
        }
    }
    std::list<Visitor> shells;
    for (const QString &folder : folders) {
        if (!shells.emplace_back(folder).command(store.endpoint().authority(), u"history"_s))
            return fail(u"a command did not start"_s);
    }
    relay.setBlocked(true);
    if (!writeRevisions(store))
        return fail(u"the revisions could not be written"_s);
    relay.setBlocked(false);
    Line(u"shared-store"_s)
        .add("store", u"450,000 revisions"_s)
        .add("database_mb", store.databaseMb(), 0)
        .print();
    store.measure(u"nothing for 7 s"_s, true, [] {
        run(7s);
        return 0;
    });
    const auto wake = [](std::list<Visitor> &windows) {
        for (const Visitor &window : windows)
            window.send(SIGCONT);
        return awaitWindows(windows, instanceCount);
    };
    for (qsizetype i = 0; i < folders.size(); ++i, shells.pop_front()) {
        store.measureNewWindow(folders[i], i == 0, instanceCount);
        for (const QString &line :
             {u"status"_s, u"history"_s, u"list --layout all --at rev:100000"_s})
            store.measureCommand(shells.front(), i == 0, line);
        store.measure(u"wake a window"_s, i == 0, [&] { return wake(asleep[kinds * i]); });
        store.measure(u"wake ten windows"_s, i == 0, [&] { return wake(asleep[kinds * i + 1]); });
        store.measure(u"wake ten windows at a low priority"_s, i == 0,
                      [&] { return wake(asleep[kinds * i + 2]); });
    }
    return store.hasFailed;
}

int largeValues(const QStringList &folders)
{
    SharedStore store;
    QList<Layout::Record> records{{u"user.rpc/7587"_s, "last:8080"}};
    const QByteArray value(12'000, 'x');
    for (int i = 0; i < 25'000; ++i)
        records.append({(i % 2 == 0 ? u"/kubernetes.io/pods/%1"_s : u"blobs/%1"_s).arg(i), value});
    if (!store.start() || !store.write(records))
        return fail(u"the values could not be written"_s);
    Line(u"shared-store"_s).add("store", u"go-zero and 300 MB of other values"_s).print();
    for (qsizetype i = 0; i < folders.size(); ++i) {
        Visitor shell(folders[i]);
        store.measureCommand(shell, i == 0, u"status"_s);
        store.measureNewWindow(folders[i], i == 0, 1);
    }
    return store.hasFailed;
}

} // namespace

/// bench_sharedstore [FOLDER]: the folder has this program and etcd-registry of another commit.
int main(int argc, char *argv[])
{
    qputenv("QT_QPA_PLATFORM", "offscreen");
    QApplication application(argc, argv);
    QStringList arguments = QCoreApplication::arguments();
    if (arguments.value(1) == u"--window")
        return showWindow(application, arguments.value(2));
    arguments[0] = QCoreApplication::applicationDirPath();
    const int first = largeValues(arguments);
    return longPast(arguments) | first;
}
