// SPDX-License-Identifier: MIT
#pragma once

#include "crowdedcluster.h"
#include "gui/browser/browser.h"
#include "gui/browser/servicetree.h"
#include "gui/overview/summaryview.h"
#include "paintedtext.h"
#include "testwindow.h"

namespace EtcdRegistry {

/// A window on the crowded cluster, opened as a plain connection from an empty home.
class CrowdedWindow : public TestWindow
{
public:
    [[nodiscard]] bool open(const CrowdedCluster &cluster, const Profile &profile = {}) const
    {
        (*this)->resize(1280, 800);
        const auto isListed = [&] {
            return session().knowsPast()
                   && session().rows().size() >= std::ranges::count(
                          cluster.instances(), true, &CrowdedCluster::Instance::isRunning);
        };
        return TestWindow::open(cluster.connectionString(), profile) && eventually(isListed)
               && eventually([this] { return panel().currentTable()->model()->rowCount() > 0; });
    }

    Session &session() const { return *(*this)->session(); }
    Browser &browser() const { return *page().browser(); }
    InstancePanel &panel() const { return *browser().instances(); }
    ServiceTree &tree() const { return *browser().findChild<ServiceTree *>(); }
    QAction *action(const QString &id) const
    {
        return child<QAction>(*operator->(), id + QStringLiteral("Action"));
    }
    void filter(const QString &text) const
    {
        child(*operator->(), QStringLiteral("filter"))->setText(text);
    }

    /// The last service with this namespace and name, which is in v3 if both stores have one.
    ServiceId idOf(const QString &path) const
    {
        ServiceId found;
        for (const ServiceCounts &each : session().services()) {
            if (each.service == path.section(u'/', -1)
                && each.nameSpace == path.section(u'/', 0, -2))
                found = each.id();
        }
        return found;
    }

    /// The row of a service or host in the current summary; -1: none.
    int rowOf(const QString &name, const QString &nameSpace = {}) const
    {
        const auto &model = qobject_cast<SummaryView *>(panel().currentTable())->summaries();
        return model.find(std::pair(name, nameSpace), [](const Summary &each) {
            return std::pair(each.totals.service, each.totals.nameSpace);
        });
    }

    [[nodiscard]] bool highlight(const QString &name, const QString &nameSpace = {}) const
    {
        if (!eventually([&] { return rowOf(name, nameSpace) >= 0; }))
            return false;
        TableView &table = *panel().currentTable();
        table.setCurrentIndex(table.model()->index(rowOf(name, nameSpace), 0));
        return true;
    }
};

inline QString paintedCell(QTreeView &view, int row, int column)
{
    const QModelIndex index = view.model()->index(row, column);
    view.scrollTo(index);
    const QList<PaintedText> texts = paintedTexts(*view.viewport()); // may resize the columns
    return textIn(texts, view.visualRect(index));
}

} // namespace EtcdRegistry
