// SPDX-License-Identifier: MIT
#include "model/items/summarymodel.h"

#include "base/duration.h"
#include "base/plaintext.h"
#include "model/base/durationtext.h"
#include "model/base/naturalorder.h"
#include "model/base/timetext.h"
#include "model/rows/headline.h"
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

/// "1.5.0 × 1, 1.4.0 × 3", the highest first.
static QString versionMixText(const Summary &summary)
{
    const QMap<QString, int> &counts = summary.totals.stats.versions;
    if (counts.size() <= 1)
        return counts.isEmpty() ? QString() : counts.firstKey();
    if (counts.size() > maxNamesPerCell)
        return SummaryModel::tr("%Ln versions", nullptr, int(counts.size()));
    QStringList names = counts.keys();
    std::ranges::sort(names,
                      [](const QString &a, const QString &b) { return compareNames(a, b) > 0; });
    for (QString &name : names)
        name = countedName(name.isEmpty() ? SummaryModel::tr("no version") : name, counts[name]);
    return names.join(u", ");
}

/// "1.4.0 and 1 more", with the most common one. A service without instances has its last ones.
static QString commonVersionText(const Summary &summary)
{
    ServiceStats last;
    if (summary.totals.counts.total() == 0) {
        for (const Lifetime &each : summary.totals.missing)
            last.countVersion(*each.instance, 1);
    }
    const QMap<QString, int> &counts =
        last.versions.isEmpty() ? summary.totals.stats.versions : last.versions;
    if (counts.size() <= 1)
        return counts.isEmpty() ? QString() : counts.firstKey();
    const QString common = std::max_element(counts.cbegin(), counts.cend()).key();
    return SummaryModel::tr("%1 and %2 more")
        .arg(common.isEmpty() ? SummaryModel::tr("no version") : common,
             QLocale().toString(counts.size() - 1));
}

SummaryModel::SummaryModel(Summary::Kind kind)
    : ColumnModel(columns(this, kind == Summary::Kind::Host))
    , m_kind(kind)
{}

void SummaryModel::apply(const SummaryTable &table, const RegistryTitles &titles,
                         const Scope &scope)
{
    m_titles = titles;
    m_scope = scope;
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

void SummaryModel::setNow(Instance::Clock::time_point now, bool isSilent)
{
    // Minutes without a call were slept through.
    const auto first = std::max(minuteOf(m_now) + 1min, minuteOf(now) - ServiceStats::window);
    for (auto minute = first; minute < minuteOf(now); ++minute)
        m_silentMinutes.append(minute);
    m_now = now;
    updateTitles();
    const bool hasChanged = m_isSilent != isSilent;
    m_isSilent = isSilent;
    if (hasChanged && rowCount() > 0)
        Q_EMIT dataChanged(index(0, 0), index(rowCount() - 1, Summary::Status));
    if (isSilent && !m_silentMinutes.endsWith(minuteOf(now)))
        m_silentMinutes.append(minuteOf(now));
    m_silentMinutes.removeIf([now](std::chrono::minutes minute) {
        return minute <= minuteOf(now) - ServiceStats::window;
    });
}

InstanceState SummaryModel::sign(int row) const
{
    return shownSign(at(row).totals, m_isSilent);
}

InstanceState SummaryModel::shownSign(const ServiceCounts &totals, bool isSilent)
{
    const ServiceState state = stateOf(totals);
    if (state == ServiceState::Unknown && !isSilent)
        return summarySignOf(totals);
    return signOf(isSilent ? ServiceState::Unknown : state);
}

QList<int> SummaryModel::lastHour(const Summary &summary) const
{
    QList<int> counts = summary.totals.stats.lastHour(m_now);
    for (const std::chrono::minutes minute : m_silentMinutes)
        counts[counts.size() - 1 - (minuteOf(m_now) - minute).count()] = -1;
    return counts;
}

QList<int> SummaryModel::chart(const Summary &summary) const
{
    const QList<int> counts = lastHour(summary).mid(ServiceStats::window.count() - chartMinutes());
    const int highest = std::ranges::max(counts);
    const auto isLower = [highest](int count) { return count >= 0 && count < highest; };
    return std::ranges::any_of(counts, isLower) ? counts : QList<int>();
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

/// What is not as usual. Empty: nothing.
static QStringList irregularitiesOf(const ServiceCounts &totals, Summary::Kind kind)
{
    QStringList parts = stateCountTexts(totals) + noteTexts(totals);
    if (kind == Summary::Kind::Host && totals.counts.total() == 0)
        parts.prepend(SummaryModel::tr("No instances, was %L1").arg(totals.lost));
    else if (const QString shortage = shortageText(totals); !shortage.isEmpty())
        parts.prepend(shortage);
    if (parts.isEmpty() && stateOf(totals) != ServiceState::Healthy) // as during a switchover
        parts += totals.counts.total() > 0 ? SummaryModel::tr("Checking...")
                                           : SummaryModel::tr("No instances");
    return parts;
}

/// The state in full, for exports and screen readers.
static QString fullStatusOf(const ServiceCounts &totals, Summary::Kind kind, bool isSilent)
{
    QStringList parts = irregularitiesOf(totals, kind);
    if (stateOf(totals) == ServiceState::Healthy)
        parts.prepend(SummaryModel::tr("Healthy"));
    QString text = parts.join(u" · ");
    if (stateOf(totals) == ServiceState::Degraded)
        text = SummaryModel::tr("Degraded: %1").arg(text);
    return isSilent ? SummaryModel::tr("Unknown (was: %1)").arg(text) : text;
}

QString SummaryModel::shownStatus(const ServiceCounts &totals, Summary::Kind kind, bool isSilent)
{
    if (isSilent)
        return fullStatusOf(totals, kind, isSilent);
    QStringList parts = irregularitiesOf(totals, kind);
    if (totals.counts.downServices > 0 || !totals.reasons.testFlag(Reason::BelowMinimum))
        parts += monitoringText(totals.expectation);
    parts.removeAll(QString());
    return parts.join(u" · ");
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

bool SummaryModel::isLink(const QModelIndex &index) const
{
    if (m_kind == Summary::Kind::Host || !index.isValid())
        return false;
    return index.column() == Summary::LastHour ? !chart(at(index.row())).isEmpty()
                                               : index.column() == Summary::LastChange
                                                     && !lastChangeText(at(index.row())).isEmpty();
}

QString SummaryModel::spokenRow(int row) const
{
    const QModelIndex name = index(row, Summary::Name);
    const ServiceCounts &totals = at(row).totals;
    QStringList parts{name.data().toString(), name.data(PlaceRole).toString(),
                      fullStatusOf(totals, m_kind, m_isSilent), monitoringText(totals.expectation),
                      instancesText(totals.counts.total())};
    parts.removeAll(QString());
    return parts.join(u", ");
}

QList<SummaryModel::ColumnSpec> SummaryModel::columns(SummaryModel *model, bool areHosts)
{
    using Item = const Summary &;
    const auto name = [](Item each) {
        return each.totals.service.isEmpty() ? tr("(unknown)") : each.totals.service;
    };
    const auto path = [=](Item each) {
        return areHosts ? QString() : model->m_titles.placeAndName(each.totals.id());
    };
    const auto registry = [model](Item each) {
        return model->m_titles.location(each.totals.registry, each.totals.nameSpace);
    };
    const auto count = [](Item each) {
        const int total = each.totals.counts.total();
        return each.matching < total ? tr("%L1 of %L2").arg(each.matching).arg(total)
                                     : QLocale().toString(each.matching);
    };
    const auto status = [model](Item each) {
        return fullStatusOf(each.totals, model->m_kind, model->m_isSilent);
    };
    const auto attention = [model](Item each) {
        return shownStatus(each.totals, model->m_kind, model->m_isSilent);
    };
    const auto downSince = [status](Item each) {
        const QDateTime &time = each.totals.downSince;
        if (each.totals.wentDown)
            return tr("Went down %1").arg(each.totals.wentDown->text());
        return time.isValid() ? tr("Down since %1").arg(recentTimeText(time)) : status(each);
    };
    const auto place = [=](Item each) {
        return areHosts ? QString() : model->m_titles.place(each.totals.id(), model->m_scope);
    };
    const auto chart = std::bind_front(&SummaryModel::lastHourText, model);
    using Format = ColumnFormat;
    return {{QString(), [](Item) { return QString(); }, Format{5}},
            {.title = areHosts ? tr("Host") : tr("Service"),
             .text = name,
             .format = areHosts ? Format::name(24, 24) : Format::name(44, 44),
             .toolTip = path},
            {.title = {}, .text = registry, .format = registryFormat, .shown = place},
            {tr("Instances"), count, Format::number(14, 4)},
            {.title = tr("Status"),
             .text = status,
             .format = {30, 30},
             .toolTip = downSince,
             .shown = attention},
            {.title = areHosts ? QString() : tr("Versions"),
             .text = versionMixText,
             .format = Format::name(22, 21, 3),
             .toolTip = versionMixText,
             .shown = commonVersionText},
            {QString(), chart, Format{16, 14, 1}, nullptr,
             tr("Instances receiving traffic. A dotted line marks time that was not observed."),
             chart},
            {areHosts ? tr("Lost") : QString(),
             [](Item each) { return countedNames(each.lostServices); }, Format{30, 24, 5}, nullptr,
             tr("Instances that were lost on this host and have not been replaced.")},
            {areHosts ? tr("Running") : QString(),
             [](Item each) { return countedNames(each.services); }, Format{40, 22, 3}},
            {tr("Last change"), std::bind_front(&SummaryModel::lastChangeText, model),
             Format{14, 19, 2}, nullptr,
             tr("When an instance last joined, changed, left or expired.")}};
}

} // namespace EtcdRegistry
