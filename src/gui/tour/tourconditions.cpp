// SPDX-License-Identifier: MIT
#include "gui/tour/tourconditions.h"

#include "gui/browser/browser.h"
#include "gui/browser/instancepanel.h"
#include "gui/browser/servicetree.h"
#include "gui/demo/demopanel.h"
#include "gui/page/sessionpage.h"
#include "model/rows/instancefilter.h"
#include "model/session/session.h"

#include <QAbstractButton>
#include <QJsonDocument>
#include <QJsonObject>

#include <algorithm>
#include <array>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

namespace {

constexpr int mostRows = 5000; // of a large registry: conditions are asked for again and again

struct Scene
{
    const SessionPage &page;
    QDateTime since;
};

InstanceFilter filterOf(const QString &text)
{
    const auto filter = InstanceFilter::parse(text);
    return filter ? *filter : InstanceFilter();
}

bool isAnyThere(const Scene &scene, const QJsonValue &filter)
{
    const InstanceFilter wanted = filterOf(filter.toString());
    const Rows &rows = scene.page.session()->rows();
    return std::any_of(rows.begin(), rows.begin() + std::min<qsizetype>(rows.size(), mostRows),
                       [&](const Row &row) { return wanted.matches(row); });
}

bool isAnyChosen(const Scene &scene, const QJsonValue &filter)
{
    const InstanceFilter wanted = filterOf(filter.toString());
    return std::ranges::any_of(scene.page.selection().rows,
                               [&](const Row &row) { return wanted.matches(row); });
}

bool hasOutage(const Scene &scene, const QJsonValue &)
{
    return std::ranges::any_of(scene.page.session()->update()->causes, [](const Cause &cause) {
        return !cause.down.isEmpty() && std::ranges::all_of(cause.members, &Lifetime::hasFailed);
    });
}

bool isPressed(const Scene &scene, const QJsonValue &effect)
{
    const DemoPanel *panel = scene.page.demoPanel();
    return panel && panel->light(effect.toString()) != DemoPanel::Light::Off;
}

bool isVisible(const Scene &scene, const QJsonValue &object)
{
    const auto named = tourWidgets(scene.page, object.toString());
    return std::ranges::any_of(named, &QWidget::isVisible);
}

bool isChecked(const Scene &scene, const QJsonValue &object)
{
    const auto *button = scene.page.findChild<QAbstractButton *>(object.toString());
    return button && button->isChecked();
}

bool isRecorded(const Scene &scene, const QJsonValue &fields)
{
    const QJsonObject wanted = fields.toObject();
    const std::deque<JournalEntry> &entries = scene.page.session()->journal().entries();
    for (auto each = entries.rbegin(); each != entries.rend() && each->time >= scene.since;
         ++each) {
        const QJsonObject entry = QJsonDocument::fromJson(each->toJson()).object();
        const auto isThere = [&](const QString &name) { return entry[name] == wanted[name]; };
        if (std::ranges::all_of(wanted.keys(), isThere))
            return true;
    }
    return false;
}

struct Known
{
    QLatin1StringView name;
    bool (*holds)(const Scene &scene, const QJsonValue &parameter);
};
constexpr std::array table{Known{"there"_L1, isAnyThere},   Known{"chosen"_L1, isAnyChosen},
                           Known{"outage"_L1, hasOutage},   Known{"pressed"_L1, isPressed},
                           Known{"visible"_L1, isVisible},  Known{"checked"_L1, isChecked},
                           Known{"recorded"_L1, isRecorded}};

} // namespace

QStringList tourConditions()
{
    QStringList names;
    for (const Known &each : table)
        names.append(each.name);
    return names;
}

bool hold(const QList<TourStep::Condition> &conditions, const SessionPage &page,
          const QDateTime &since)
{
    return std::ranges::all_of(conditions, [&](const TourStep::Condition &condition) {
        const auto known = std::ranges::find(table, condition.name, &Known::name);
        return known != table.end() && known->holds({page, since}, condition.parameter);
    });
}

int tourRow(const SessionPage &page, const QString &filter)
{
    const InstanceFilter wanted = filterOf(filter);
    const InstanceModel &shown = page.browser()->instances()->model();
    for (int row = 0; row < std::min(shown.rowCount(), mostRows); ++row) {
        if (!shown.isGone(row) && wanted.matches(shown.row(row)))
            return row;
    }
    return -1;
}

QList<QWidget *> tourWidgets(const SessionPage &page, const QString &name)
{
    if (name == "serviceTree"_L1)
        return {page.findChild<ServiceTree *>()};
    return page.findChildren<QWidget *>(name) + page.tools()->findChildren<QWidget *>(name);
}

} // namespace EtcdRegistry
