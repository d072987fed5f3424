// SPDX-License-Identifier: MIT
// The benchmarks history-week and service-week; see tests/bench.sh.
#include "benchwindow.h"
#include "gui/history/historyview.h"
#include "gui/history/incidentlist.h"
#include "gui/history/servicehistory.h"
#include "gui/history/timelineview.h"
#include "gui/style/theme.h"
#include "historyrecords.h"
#include "measure.h"
#include "model/history/history.h"
#include "model/session/session.h"

#include <QApplication>
#include <QComboBox>
#include <QElapsedTimer>
#include <QTemporaryDir>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

constexpr int weekServices = 200;
constexpr int weekInstances = 2000;
constexpr int weekHosts = 101;

/// How instances are replaced. A crash is an incident, as the same version comes back.
enum class Churn : quint8 { StartFirst, ExpireFirst, Crashes };

/// Writes a week of replacements, in which a host dies and returns after every 3,000 events.
class Week
{
public:
    Week(const QString &folder, qint64 events, Churn churn)
        : m_churn(churn)
        , m_pause(inMs(std::chrono::days(7) - 1h) / events)
    {
        const bool expiresFirst = churn != Churn::StartFirst;
        m_store.open({.folder = folder}, {});
        Baseline baseline{.revision = 1};
        for (int slot = 0; slot < weekInstances; ++slot)
            baseline.instances += HistoryRecords::instance(recordOf(slot), 1);
        m_store.write(HistoryRecords::source(), baseline, m_step.ended, GapReason::Pending);
        for (int turn = 0, host = 0; m_step.to < events; ++turn) {
            const int slot = turn % weekInstances;
            const Layout::Record former = recordOf(slot);
            ++m_generations.at(slot);
            if (expiresFirst)
                add(HistoryRecords::expired, former, 2 * m_pause - std::min(m_pause, inMs(5s)));
            add(HistoryRecords::joined, recordOf(slot),
                expiresFirst ? std::min(m_pause, inMs(5s)) : m_pause);
            if (!expiresFirst)
                add(HistoryRecords::expired, former, m_pause);
            if (turn % 1500 == 1000)
                interrupt(host++);
        }
        m_store.write(HistoryRecords::source(), {m_step});
    }

    Rows rows() const ///< at the end of the week
    {
        Rows all;
        for (int slot = 0; slot < weekInstances; ++slot)
            all.emplaceBack().instance =
                PackedInstancePtr(HistoryRecords::instance(recordOf(slot), 1));
        std::ranges::sort(
            all, [](const Row &a, const Row &b) { return clusterLess(*a.instance, *b.instance); });
        return all;
    }

private:
    Layout::Record recordOf(int slot) const
    {
        const int generation = m_generations.at(slot);
        return *nativeLayout().encode(
            {.name = u"service-%1"_s.arg(slot / (weekInstances / weekServices)),
             .document = R"({"version":"v)"
                         + QByteArray::number(m_churn == Churn::Crashes ? 0 : generation) + "\"}",
             .hostname = u"10.0.%1.%2"_s.arg(slot % weekHosts % 4).arg(slot % weekHosts),
             .port = 1000 + generation});
    }

    void add(decltype(HistoryRecords::joined) change, const Layout::Record &record, qint64 pause)
    {
        m_step.ended += pause;
        m_step.changes += change(record, ++m_step.to, m_step.ended);
    }

    void interrupt(int host)
    {
        for (const auto change : {HistoryRecords::expired, HistoryRecords::joined}) {
            for (int slot = host % weekHosts; slot < weekInstances; slot += weekHosts)
                add(change, recordOf(slot), slot < weekHosts ? m_pause * 19 : 100);
        }
    }

    const Churn m_churn;
    const qint64 m_pause;
    const qint64 m_start =
        QDateTime::currentDateTime().addDays(-7).addSecs(1800).toMSecsSinceEpoch();
    HistoryStore m_store;
    HistoryStep m_step{.from = 1, .to = 1, .began = m_start, .ended = m_start};
    std::array<int, weekInstances> m_generations{};
};

struct Opening
{
    double firstMs = 0; ///< until the first incidents are listed
    double wholeMs = 0;
    double stallMs = 0;
    int rows = 0;
};

void openHistory(History &history, const QString &folder)
{
    history.setOptions({.folder = folder, .mode = Database::Mode::ReadOnly});
    history.setOwner({});
    if (!runUntil([&history] { return history.isOpen(); }, 1min))
        qFatal("the history did not open");
    history.setRegistries({{HistoryRecords::source().registry, false}});
}

Opening openWeek(const QString &folder)
{
    Session session(ConnectionString::parse(u"http://127.0.0.1:1"_s).value()); // it never starts
    History &history = session.history();
    openHistory(history, folder);
    QWidget page;
    page.resize(1200, 700);
    page.show();
    run(200ms);

    Opening opening;
    StallMeter meter;
    meter.start();
    QElapsedTimer timer;
    timer.start();
    auto *view = new HistoryView(
        history, [] { return QString(); }, &page);
    auto *period = view->findChild<QComboBox *>();
    period->setCurrentIndex(period->findText(u"Last 7 days"_s));
    view->fill(page);
    const QAbstractItemModel &incidents = *view->findChild<IncidentList *>()->model();
    const auto waitFor = [&timer](const std::function<bool()> &isDone) {
        if (!runUntil(isDone, 5min))
            qFatal("History did not load");
        return double(timer.nsecsElapsed()) / 1e6;
    };
    opening.firstMs = waitFor([&] { return incidents.rowCount() > 1; });
    opening.wholeMs = waitFor([view] {
        return !view->isLoading() && !view->findChild<TimelineView *>()->rowTexts().isEmpty();
    });
    opening.rows = incidents.rowCount();
    view->setPage(HistoryView::Page::Events);
    waitFor([view] {
        return view->findChild<QTreeView *>(u"historyEvents"_s)->model()->rowCount() > 0;
    });
    run(200ms);
    opening.stallMs = meter.longest();
    return opening;
}

Opening medianOpening(qint64 events, Churn churn)
{
    const QTemporaryDir folder;
    const Week week(folder.path(), events, churn);
    std::array<Opening, 3> runs{};
    for (Opening &each : runs)
        each = openWeek(folder.path());
    std::ranges::sort(runs, {}, &Opening::wholeMs);
    runs[1].stallMs = std::ranges::max(runs, {}, &Opening::stallMs).stallMs;
    return runs[1];
}

/// Holds the Down key in the tree, several times, and waits for the past of each last service.
void browseServices(Churn churn, const QString &deploys)
{
    constexpr int holds = 6;
    constexpr int repeats = 30;
    const QTemporaryDir folder;
    const Week week(folder.path(), 60'000, churn);
    ViewBench::Window window;
    openHistory(window.session().history(), folder.path());
    window.show(week.rows());
    run(500ms);
    const ServiceHistory &past = *window.findChild<ServiceHistory *>();
    std::vector<double> waits;
    StallMeter meter;
    meter.start();
    for (int hold = 0; hold < holds; ++hold) {
        QElapsedTimer timer;
        for (int repeat = 0; repeat < repeats; ++repeat) {
            QCoreApplication::postEvent(window.tree(),
                                        new QKeyEvent(QEvent::KeyPress, Qt::Key_Down, {}));
            timer.start();
            run(repeat == 0 ? 500ms : 33ms); // a reading begins before the key repeats
        }
        if (!runUntil([&past] { return !past.isLoading(); }, 1min)
            || past.findChild<IncidentTable *>()->rows().isEmpty())
            qFatal("the service's past did not load");
        waits.push_back(double(timer.nsecsElapsed()) / 1e6);
    }
    Line(u"service-week-stall"_s)
        .value(meter.longest(), "ms", u"target"_s, 50)
        .add("deploys", deploys)
        .print();
    Line(u"service-week"_s)
        .value(std::ranges::max(waits), "ms", u"target"_s, 1000)
        .add("deploys", deploys)
        .add("median_ms", median(waits))
        .print();
}

} // namespace

int main(int argc, char **argv)
{
    qputenv("QT_QPA_PLATFORM", "offscreen");
    QApplication application(argc, argv);
    Theme::apply(application, Theme::Scheme::Light);
    for (const auto &[churn, deploys] : {std::pair(Churn::StartFirst, u"start first"_s),
                                         std::pair(Churn::ExpireFirst, u"expire first"_s),
                                         std::pair(Churn::Crashes, u"none, but crashes"_s)}) {
        if (QCoreApplication::arguments().contains("service-week"_L1)) {
            browseServices(churn, deploys);
            continue;
        }
        const Opening tenth = medianOpening(6000, churn);
        const Opening week = medianOpening(60'000, churn);
        const Opening tenfold = medianOpening(600'000, churn);
        Line(u"history-week-stall"_s)
            .value(week.stallMs, "ms", u"target"_s, 100)
            .add("deploys", deploys)
            .add("first_rows_ms", week.firstMs)
            .add("rows", week.rows, 0)
            .add("tenfold_stall_ms", tenfold.stallMs)
            .print();
        Line(u"history-week-growth"_s)
            .value(week.wholeMs, "ms", u"a tenth of the events"_s, tenth.wholeMs)
            .add("deploys", deploys)
            .add("tenfold_ms", tenfold.wholeMs)
            .print();
    }
    return 0;
}
