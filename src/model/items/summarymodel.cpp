// SPDX-License-Identifier: MIT
#include "model/items/summarymodel.h"

#include "base/plaintext.h"
#include "model/base/durationtext.h"
#include "model/base/naturalorder.h"
#include "model/base/timetext.h"
#include "model/rows/servicestate.h"

#include <QLocale>

#include <algorithm>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace EtcdRegistry {

constexpr qsizetype maxNamesPerCell = 50;

static QString countedName(const QString &name, int count)
{
    return u"%1 × %2"_s.arg(plainLine(name), QLocale().toString(count));
}

static QString countedNames(const QMap<QString, int> &counts)
{
    QStringList names;
    for (auto each = counts.cbegin(); each != counts.cend() && names.size() < maxNamesPerCell;
         ++each)
        names.append(*each == 1 ? plainLine(each.key()) : countedName(each.key(), *each));
    if (names.size() < counts.size())
        names.append(u"…"_s);
    return names.join(u", ");
}

SummaryModel::SummaryModel(Summary::Kind kind)
    : ColumnModel(columns(this, kind == Summary::Kind::Host))
    , m_kind(kind)
{}

void SummaryModel::apply(const SummaryTable &table, const RegistryTitles &titles)
{
    m_titles = titles;
    for (const Summary &row : table.rows) {
        if (const auto &samples = row.totals.stats.samples;
            !samples.isEmpty() && samples.first().minute < minuteOf(m_start))
            m_start = Instance::Clock::time_point(samples.first().minute);
    }
    updateTitles();
    setRows(table.rows, table.newIndexes);
}

void SummaryModel::updateTitles()
{
    if (m_kind == Summary::Kind::Host)
        return;
    setTitle(Summary::Registry,
             m_titles.registries().size() > 1 ? tr("Registry") : tr("Namespace"));
    setTitle(Summary::LastHour,
             chartMinutes() < 60 ? tr("Last %1 min").arg(chartMinutes()) : tr("Last hour"));
}

void SummaryModel::setNow(Instance::Clock::time_point now, bool isSilent, bool knowsPast)
{
    // Minutes without a call were slept through.
    const auto first = std::max(minuteOf(m_now) + 1min, minuteOf(now) - ServiceStats::window);
    for (auto minute = first; minute < minuteOf(now); ++minute)
        m_silentMinutes.append(minute);
    m_now = now;
    updateTitles();
    if (std::exchange(m_knowsPast, knowsPast) != knowsPast && rowCount() > 0)
        Q_EMIT dataChanged(index(0, 0), index(rowCount() - 1, Summary::Status));
    m_isSilent = isSilent;
    if (isSilent && !m_silentMinutes.endsWith(minuteOf(now)))
        m_silentMinutes.append(minuteOf(now));
    m_silentMinutes.removeIf([now](std::chrono::minutes minute) {
        return minute <= minuteOf(now) - ServiceStats::window;
    });
}

InstanceState SummaryModel::sign(int row) const
{
    const ServiceState state = stateOf(at(row).totals);
    if (state == ServiceState::Unknown && !m_isSilent)
        return summarySignOf(at(row).totals);
    return signOf(shownState(state, m_isSilent, m_knowsPast));
}

QList<SummaryModel::VersionShare> SummaryModel::versions(const Summary &summary)
{
    const QMap<QString, int> &counts = summary.totals.stats.versions;
    if (counts.size() == 1)
        return {{plainLine(counts.firstKey()), counts.first()}};
    if (counts.size() > maxNamesPerCell)
        return {{tr("%Ln versions", nullptr, int(counts.size())), summary.totals.counts.total()}};
    QStringList names = counts.keys();
    std::ranges::sort(names,
                      [](const QString &a, const QString &b) { return compareNames(a, b) > 0; });
    QList<VersionShare> shares;
    for (const QString &name : std::as_const(names))
        shares.append(
            {countedName(name.isEmpty() ? tr("no version") : name, counts[name]), counts[name]});
    return shares;
}

QList<int> SummaryModel::lastHour(const Summary &summary) const
{
    QList<int> counts = summary.totals.stats.lastHour(m_now);
    for (const std::chrono::minutes minute : m_silentMinutes)
        counts[counts.size() - 1 - (minuteOf(m_now) - minute).count()] = -1;
    return counts;
}

int SummaryModel::chartMinutes() const
{
    const auto observed = minuteOf(m_now) - minuteOf(m_start);
    return observed < 5min ? 5 : observed < 20min ? 20 : 60;
}

QString SummaryModel::lastHourText(const Summary &summary) const
{
    QList<int> counts = lastHour(summary);
    counts.removeAll(-1);
    if (counts.isEmpty())
        return tr("Not observed");
    const auto [lowest, highest] = std::ranges::minmax(counts);
    return tr("Lowest %L1, highest %L2 in %3 min observed")
        .arg(lowest)
        .arg(highest)
        .arg(counts.size());
}

QString SummaryModel::statusText(const Summary &summary) const
{
    const ServiceCounts &totals = summary.totals;
    QStringList parts = stateCountTexts(totals) + noteTexts(totals);
    if (m_kind == Summary::Kind::Host && totals.counts.total() == 0)
        parts.prepend(tr("No instances, was %L1").arg(totals.lost));
    else if (const QString shortage = shortageText(totals); !shortage.isEmpty())
        parts.prepend(shortage);
    if (stateOf(totals) == ServiceState::Healthy)
        parts.prepend(m_knowsPast ? tr("Healthy") : tr("Checking..."));
    else if (parts.isEmpty() && totals.counts.total() > 0) // as during a switchover
        parts += tr("Checking...");
    QString text = parts.isEmpty() ? tr("No instances") : parts.join(u" · ");
    if (stateOf(totals) == ServiceState::Degraded)
        text = tr("Degraded: %1").arg(text);
    return m_isSilent ? tr("Unknown (was: %1)").arg(text) : text;
}

QString SummaryModel::lastChangeText(const Summary &summary) const
{
    const ServiceCounts &totals = summary.totals;
    if (const Stamp &changed = totals.stats.lastChange; changed.isExact())
        return tr("%1 ago").arg(wholeDurationText(
            1ms * (QDateTime::currentMSecsSinceEpoch() - changed.latest) - since(m_now)));
    if (const Stamp &changed = totals.stats.lastChange;
        changed.earliest != 0 || (changed.latest != 0 && totals.lost > 0))
        return TimeBounds{.latest = storedTime(changed.latest)}.text();
    if (totals.wentDown)
        return TimeBounds{.latest = totals.downSince}.text();
    if (totals.downSince.isValid())
        return tr("%1 ago").arg(
            wholeDurationText(1s * totals.downSince.secsTo(QDateTime::currentDateTimeUtc())));
    return {};
}

QString SummaryModel::spokenRow(int row) const
{
    return QStringList{index(row, Summary::Name).data().toString(), statusText(at(row)),
                       instancesText(at(row).totals.counts.total())}
        .join(u", ");
}

QList<SummaryModel::ColumnSpec> SummaryModel::columns(SummaryModel *model, bool areHosts)
{
    using Item = const Summary &;
    const auto name = [](Item each) {
        return each.totals.service.isEmpty() ? tr("(unknown)") : each.totals.service;
    };
    const auto path = [=](Item each) {
        return areHosts ? QString() : model->m_titles.service(each.totals.id());
    };
    const auto registry = [model](Item each) {
        return model->m_titles.location(each.totals.registry, each.totals.nameSpace);
    };
    const auto count = [](Item each) {
        const int total = each.totals.counts.total();
        return each.matching < total ? tr("%L1 of %L2").arg(each.matching).arg(total)
                                     : QLocale().toString(each.matching);
    };
    const auto status = std::bind_front(&SummaryModel::statusText, model);
    const auto downSince = [status](Item each) {
        const QDateTime &time = each.totals.downSince;
        if (each.totals.wentDown)
            return tr("Went down %1").arg(each.totals.wentDown->text());
        return time.isValid() ? tr("Down since %1").arg(dateTimeText(time)) : status(each);
    };
    const auto mix = [](Item each) {
        QStringList labels;
        for (const auto shares = versions(each); const VersionShare &share : shares)
            labels.append(share.label);
        return labels.join(u", ");
    };
    const auto chart = std::bind_front(&SummaryModel::lastHourText, model);
    using Format = ColumnFormat;
    return {{QString(), [](Item) { return QString(); }, Format{5}},
            {.title = areHosts ? tr("Host") : tr("Service"),
             .text = name,
             .format = serviceFormat,
             .toolTip = path},
            {QString(), registry, registryFormat},
            {tr("Instances"), count, Format::number(14, 4)},
            {.title = tr("Status"), .text = status, .format = {38, 27}, .toolTip = downSince},
            {areHosts ? QString() : tr("Versions"), mix, Format::fitted(12, 28, 3)},
            {QString(), chart, Format{22, 16, 2}, nullptr,
             tr("Instances receiving traffic. A dotted line marks time that was not observed."),
             chart},
            {areHosts ? tr("Lost") : QString(),
             [](Item each) { return countedNames(each.lostServices); }, Format::fitted(30, 40, 5),
             nullptr, tr("Instances that were lost on this host and have not been replaced.")},
            {areHosts ? tr("Running") : QString(),
             [](Item each) { return countedNames(each.services); }, Format::fitted(40, 40, 3)},
            {tr("Last change"), std::bind_front(&SummaryModel::lastChangeText, model),
             Format{19, 19, 1}, nullptr,
             tr("When an instance last joined, changed, left or expired.")}};
}

} // namespace EtcdRegistry
