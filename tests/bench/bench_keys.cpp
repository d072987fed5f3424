// SPDX-License-Identifier: MIT
#include "fill.h"
#include "gui/document/documentview.h"
#include "gui/keys/keytree.h"
#include "gui/style/theme.h"
#include "gui/window/mainwindow.h"
#include "measure.h"
#include "model/keys/keytreemodel.h"
#include "model/session/session.h"
#include "model/session/settings.h"
#include "rawkeys.h"

#include <QAbstractButton>
#include <QAction>
#include <QApplication>
#include <QElapsedTimer>
#include <QLabel>
#include <QLineEdit>
#include <QProcess>
#include <QTemporaryDir>

#include <cstdio>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

constexpr int keyCount = 1'000'000;

/// Half of the keys are in one directory, and the others in 500.
bool fillKeys(EtcdCluster &etcd)
{
    QList<Layout::Record> records;
    for (int i = 0; i < keyCount; ++i) {
        const QString key = i < keyCount / 2
                                ? u"/events/%1"_s.arg(i, 9, 10, '0'_L1)
                                : u"/tenants/tenant-%1/setting-%2"_s.arg(i / 1000).arg(i % 1000);
        records.append({key, R"({"enabled":true,"limit":)" + QByteArray::number(i) + '}'});
    }
    const QByteArray json = '[' + QByteArray(R"({"id":1234567},)").repeated(100'000) + "0]";
    return fill(*ConnectionString::parse(etcd.connectionString()), Api::V3, records)
           && RawKeys::put(etcd, "/large/json", json)
           && RawKeys::put(etcd, "/large/\0\xff"_ba, "\0\xfe\x80"_ba.repeated(500'000));
}

/// Uses the Keys view as an operator would, and keeps the worst figures.
class KeysBench
{
public:
    KeysBench()
        : m_settings(m_folder.filePath(u"settings.ini"_s))
        , m_window(m_settings)
    {}

    int run(const QString &connection)
    {
        m_window.resize(1280, 800);
        m_window.show();
        m_window.connectTo(connection);
        if (!runUntil([&] { return m_window.session() && m_window.session()->isComplete(); }, 5min))
            return fail(u"no connection"_s);
        EtcdRegistry::run(2s);
        const double memoryBefore = residentMemory().now;
        StallBaseline baseline;
        const double firstRows = step(
            "first rows", [&] { part<QAction>("showKeysAction")->trigger(); },
            [&] { return model().key(model().index(0, 0)) == "/events/"_L1; });
        browse();
        showValues();
        bool hasStarted = false; // only once no key has the text as its prefix
        const double search = step(
            "search", [&] { enter("keySearch", u"tenant-999/setting-999"_s); },
            [&] {
                const bool isRunning = part<QWidget>("cancelSearchButton")->isVisible();
                hasStarted |= isRunning;
                return hasStarted && !isRunning;
            });
        if (part<QTreeView>("keyMatches")->model()->rowCount() != 1)
            return fail(u"the search has not found the key"_s);
        Line(u"keys-1m"_s)
            .add("wire", connection.section(u'=', -1))
            .value(firstRows, "ms", u"target"_s, 1000)
            .add("more_mib", m_memory - memoryBefore)
            .add("stall_ms", m_stall)
            .add("stall_cpu_ms", m_stallCpu)
            .add("stall_baseline_ms", baseline.longest())
            .add("search_s", search / 1000)
            .print();
        return 0;
    }

private:
    template <typename T>
    T *part(const char *name) const
    {
        return m_window.findChild<T *>(QString::fromLatin1(name));
    }
    KeyTree &tree() const { return *part<KeyTree>("keyTree"); }
    KeyTreeModel &model() const { return *qobject_cast<KeyTreeModel *>(tree().model()); }
    void enter(const char *field, const QString &text) const
    {
        part<QLineEdit>(field)->setText(text);
        Q_EMIT part<QLineEdit>(field)->returnPressed();
    }

    /// Milliseconds from the action until its result is painted.
    double step(const char *name, const std::function<void()> &action,
                const std::function<bool()> &done)
    {
        StallMeter stalls;
        QElapsedTimer timer;
        stalls.start();
        timer.start();
        action();
        const auto look = [&] {
            m_memory = std::max(m_memory, residentMemory().now);
            return done();
        };
        if (!runUntil(look, 10min))
            qFatal("%s has not finished", name);
        QCoreApplication::processEvents();
        const auto elapsed = double(timer.elapsed());
        EtcdRegistry::run(100ms);
        m_stall = std::max(m_stall, stalls.longest());
        m_stallCpu = std::max(m_stallCpu, stalls.cpu());
        std::fprintf(stderr, "%s: %.0f ms, longest turn %.1f ms, of that computing %.1f ms\n", name,
                     elapsed, stalls.longest(), stalls.cpu());
        return elapsed;
    }

    void browse()
    {
        step(
            "top level", [] {}, [&] { return model().rowCount() > 1; });
        for (const int row : {2, 0}) {
            const QModelIndex directory = model().index(row, 0);
            step(
                "expand", [&] { tree().expand(directory); },
                [&] { return model().rowCount(directory) > 1; });
        }
        const QModelIndex events = model().index(0, 0);
        step(
            "scroll through 10,000 rows", [] {},
            [&] {
                tree().scrollTo(model().index(model().rowCount(events) - 1, 0, events));
                return model().rowCount(events) > 10'000;
            });
    }

    void showValues()
    {
        const auto *value = part<DocumentView>("value");
        step(
            "1.5 MB of JSON", [&] { enter("keySearch", u"/large/json"_s); },
            [&] { return value->toPlainText().contains("1234567"_L1); });
        for (const char *mode : {"textMode", "hexMode"})
            step(
                mode, [&] { part<QAbstractButton>(mode)->click(); },
                [&] { return !value->toPlainText().isEmpty(); });
        step(
            "1.5 MB at a binary key", [&] { enter("keySearch", uR"(/large/\x00\xff)"_s); },
            [&] { return value->toPlainText().contains("00 fe 80"_L1); });
    }

    QTemporaryDir m_folder;
    Settings m_settings;
    MainWindow m_window;
    double m_memory = 0;
    double m_stall = 0;
    double m_stallCpu = 0;
};

} // namespace

/// bench_keys [CONNECTION]: fills an etcd, and measures a window in a process of its own, whose
/// memory the filling has not touched.
int main(int argc, char *argv[])
{
    qputenv("QT_QPA_PLATFORM", "offscreen");
    QApplication application(argc, argv);
    if (argc > 1) {
        Theme::apply(application, Theme::Scheme::Light);
        return KeysBench().run(QString::fromLocal8Bit(argv[1]));
    }
    EtcdCluster etcd({.v2 = false, .program = newestEtcd()});
    if (!etcd.start())
        return fail(etcd.error());
    if (!fillKeys(etcd))
        return fail(u"the keys could not be written"_s);
    for (const QString &wire : {u"grpc"_s, u"gateway"_s}) {
        std::fprintf(stderr, "%s\n", qPrintable(wire));
        QProcess window;
        window.setProcessChannelMode(QProcess::ForwardedChannels);
        window.start(QCoreApplication::applicationFilePath(),
                     {etcd.connectionString("?wire="_L1 + wire)});
        if (!runUntil([&] { return window.state() == QProcess::NotRunning; }, 30min)
            || window.exitStatus() != QProcess::NormalExit || window.exitCode() != 0)
            return 1;
    }
    return 0;
}
