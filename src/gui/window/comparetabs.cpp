// SPDX-License-Identifier: MIT
#include "gui/window/comparetabs.h"

#include "gui/compare/comparewindow.h"
#include "gui/history/historyview.h"
#include "gui/page/sessionpage.h"
#include "gui/window/pagetabs.h"
#include "model/base/timetext.h"
#include "model/session/session.h"

namespace EtcdRegistry {

static QList<CompareTab> compareTabsOf(const PageTabs &tabs)
{
    QList<CompareTab> result;
    for (const auto pages = tabs.pages(); const SessionPage *page : pages)
        result.append({page->name(), page->session()});
    return result;
}

static CompareWindow *newCompareWindow(PageTabs &tabs)
{
    auto *window = new CompareWindow(tabs.window());
    const auto update = [window, source = QPointer<PageTabs>(&tabs)] {
        if (source)
            window->setTabs(compareTabsOf(*source));
    };
    // Queued, because the tabs are still changing when they signal.
    for (const auto signal : {&PageTabs::connected, &PageTabs::currentPageChanged})
        QObject::connect(&tabs, signal, window, update, Qt::QueuedConnection);
    const QList<CompareTab> open = compareTabsOf(tabs);
    window->setTabs(open);
    const qsizetype current = std::max<qsizetype>(tabs.pages().indexOf(tabs.currentPage()), 0);
    PerSide<SourcePicker::Choice> choices;
    for (qsizetype side = 0; side < std::min<qsizetype>(open.size(), 2); ++side)
        choices[size_t(side)] = {SourcePicker::Kind::Live, open[(current + side) % open.size()]};
    window->choose(choices[0], choices[1]);
    if (const SessionPage *page = tabs.currentPage())
        window->chooseLastSnapshot({page->name(), page->session()});
    return window;
}

static void chooseHistorySelection(CompareWindow &window, const SessionPage &page)
{
    const auto *history = page.findChild<HistoryView *>();
    const Moment moment = history && history->isVisible() ? history->momentToCompare() : Moment();
    if (moment.isNull())
        return;
    const CompareTab tab{page.name(), page.session()};
    // A typed time is local unless it names its zone.
    const QString zone =
        shownTime(moment.time).timeSpec() == Qt::UTC ? QStringLiteral(" UTC") : QString();
    const qint64 revision = shownMoment(*page.session(), moment).revision;
    const QString text = revision > 0 ? QStringLiteral("rev:%1").arg(revision)
                                      : QString(recentTimeText(moment.time) + zone);
    window.choose({.kind = SourcePicker::Kind::Past, .tab = tab, .text = text, .moment = moment},
                  {.kind = SourcePicker::Kind::Live, .tab = tab});
}

CompareWindow *showCompareWindow(PageTabs &tabs)
{
    CompareWindow *window = nullptr;
    for (const auto all = tabs.window()->findChildren<CompareWindow *>();
         CompareWindow * each : all)
        window = each->isVisible() ? each : window; // a closed one is about to be deleted
    if (!window)
        window = newCompareWindow(tabs);
    if (const SessionPage *page = tabs.currentPage())
        chooseHistorySelection(*window, *page);
    window->setWindowState(window->windowState() & ~Qt::WindowMinimized);
    window->show();
    window->raise();
    window->activateWindow();
    return window;
}

} // namespace EtcdRegistry
