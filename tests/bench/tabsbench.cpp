// SPDX-License-Identifier: MIT
#include "tabsbench.h"

#include "base/duration.h"
#include "gui/browser/browser.h"
#include "gui/browser/instancepanel.h"
#include "gui/overview/summaryview.h"
#include "gui/page/sessionpage.h"
#include "gui/window/mainwindow.h"
#include "gui/window/pagetabs.h"
#include "measure.h"
#include "model/session/session.h"
#include "model/session/settings.h"

#include <QEventLoop>
#include <QJsonDocument>
#include <QJsonObject>
#include <QTemporaryDir>

#include <algorithm>
#include <cstdio>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

/// An event loop that ends once the overview has been painted with rows.
class PaintLoop : public QEventLoop
{
public:
    explicit PaintLoop(const SummaryView &view)
        : m_view(view)
    {
        view.viewport()->installEventFilter(this);
    }

protected:
    bool eventFilter(QObject *, QEvent *event) override
    {
        if (event->type() == QEvent::Paint && !m_view.summaries().rows().isEmpty())
            QMetaObject::invokeMethod(this, &QEventLoop::quit, Qt::QueuedConnection);
        return false;
    }

private:
    const SummaryView &m_view;
};

/// Visits each tab three times. The last tab must be the current one.
void measureSwitches(PageTabs &tabs, QJsonObject &result)
{
    StallBaseline baseline;
    std::vector<double> times, cpuTimes;
    const QList<SessionPage *> pages = tabs.pages();
    for (qsizetype i = 0; i < 3 * pages.size(); ++i) {
        const SessionPage *page = pages.at(i % pages.size());
        PaintLoop loop(*page->browser()->instances()->overview());
        const auto began = BootClock::now();
        const auto cpu = threadCpuTime();
        tabs.select(page);
        loop.exec();
        times.push_back(double((BootClock::now() - began) / 1.0ms));
        cpuTimes.push_back(double((threadCpuTime() - cpu) / 1.0ms));
        run(300ms);
    }
    result["switch"_L1] = std::ranges::max(times);
    result["switch_median"_L1] = median(times);
    result["switch_cpu"_L1] = std::ranges::max(cpuTimes);
    result["baseline"_L1] = baseline.longest();
}

} // namespace

int measureTabs(const QStringList &connections, int instances)
{
    const QTemporaryDir folder;
    Settings settings(folder.filePath(u"settings.ini"_s));
    settings.journalFolder.set(folder.filePath(u"journal"_s));
    const auto unhealthy = std::make_shared<int>(0);
    MainWindow window(settings);
    window.resize(1440, 900);
    window.show();
    const auto began = BootClock::now();
    for (const QString &connection : connections)
        window.connectTo(connection);

    // The steady state begins when the visible tab has read each TTL once.
    const auto hasTtl = [](const Row &row) { return row.instance->ttl.has_value(); };
    const auto isSteady = [&](const Session *session) {
        return session->counts()[InstanceState::Alive] == instances
               && (session != window.session() || std::ranges::all_of(session->rows(), hasTtl));
    };
    while (std::ranges::count_if(window.sessions(), isSteady) < connections.size()) {
        if (since(began) > 2min)
            return fail(u"Not all tabs became healthy. The machine may be too busy."_s);
        run(1s);
    }
    QJsonObject result{{u"warm_up"_s, double(since(began) / 1.0s)},
                       {u"warm_up_cpu"_s, 100.0 * cpuTime() / since(began)}};
    for (const auto sessions = window.sessions(); const Session *session : sessions) {
        QObject::connect(&session->model(), &RegistryModel::updated, &window,
                         [=](const RowsUpdatePtr &update) {
                             *unhealthy += int(update->counts[InstanceState::Alive] != instances);
                         });
    }
    run(5s);
    constexpr auto idleTime = 30s;
    const auto cpu = cpuTime();
    run(idleTime);
    result["cpu"_L1] = 100.0 * (cpuTime() - cpu) / idleTime;
    const double idleMemory = residentMemory().now;
    measureSwitches(*window.tabs(), result);
    result["rss"_L1] = std::max(idleMemory, residentMemory().now);
    result["peak"_L1] = residentMemory().peak;
    result["unhealthy"_L1] = *unhealthy;
    std::puts(QJsonDocument(result).toJson(QJsonDocument::Compact).constData());
    return 0;
}

} // namespace EtcdRegistry
