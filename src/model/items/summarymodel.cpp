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
    : m_kind(kind)
{}

void SummaryModel::apply(const SummaryTable &table, const RegistryTitles &titles)
{
    m_titles = titles;
    for (const Summary &row : table.rows) {
        if (const auto &samples = row.totals.stats.samples;
            !samples.isEmpty() && samples.first().minute < minuteOf(m_start)) {
            m_start = Instance::Clock::time_point(samples.first().minute);
            Q_EMIT headerDataChanged(Qt::Horizontal, Summary::LastHour, Summary::LastHour);
        }
    }
    // Rows come and go at the end, with one move between: each range costs a view a layout.
    const int count = int(table.rows.size());
    std::vector<int> places = table.newIndexes;
    std::vector<bool> isKnown(size_t(count), false);
    int total = count;
    for (int &place : places) {
        if (place < 0)
            place = total++;
        else
            isKnown[size_t(place)] = true;
    }
    if (total > rowCount()) {
        beginInsertRows({}, rowCount(), total - 1);
        for (int row = 0; row < count; ++row) {
            if (!isKnown[size_t(row)]) {
                m_rows.append(table.rows.at(row));
                places.push_back(row);
            }
        }
        endInsertRows();
    }
    const bool moves = !std::ranges::is_sorted(places);
    if (moves)
        Q_EMIT layoutAboutToBeChanged({}, VerticalSortHint);
    const QList<Summary> previous = std::exchange(m_rows, table.rows);
    for (size_t row = 0; row < places.size(); ++row) {
        if (places[row] >= count)
            m_rows.append(previous.at(qsizetype(row)));
    }
    if (moves) {
        const QModelIndexList from = persistentIndexList();
        QModelIndexList to;
        for (const QModelIndex &each : from)
            to.append(index(places[size_t(each.row())], each.column()));
        changePersistentIndexList(from, to);
        Q_EMIT layoutChanged({}, VerticalSortHint);
    }
    if (total > count) {
        beginRemoveRows({}, count, total - 1);
        m_rows = table.rows;
        endRemoveRows();
    }
    if (count > 0)
        Q_EMIT dataChanged(index(0, 0), index(count - 1, Summary::ColumnCount - 1));
}

void SummaryModel::setNow(Instance::Clock::time_point now, bool isSilent)
{
    // Minutes without a call were slept through.
    const auto first = std::max(minuteOf(m_now) + 1min, minuteOf(now) - ServiceStats::window);
    for (auto minute = first; minute < minuteOf(now); ++minute)
        m_silentMinutes.append(minute);
    const int minutes = chartMinutes();
    m_now = now;
    if (minutes != chartMinutes())
        Q_EMIT headerDataChanged(Qt::Horizontal, Summary::LastHour, Summary::LastHour);
    m_isSilent = isSilent;
    if (isSilent && !m_silentMinutes.endsWith(minuteOf(now)))
        m_silentMinutes.append(minuteOf(now));
    m_silentMinutes.removeIf([now](std::chrono::minutes minute) {
        return minute <= minuteOf(now) - ServiceStats::window;
    });
}

InstanceState SummaryModel::sign(int row) const
{
    return m_isSilent ? InstanceState::Unchecked : signOf(stateOf(m_rows.at(row).totals));
}

QList<SummaryModel::VersionShare> SummaryModel::versions(int row) const
{
    const QMap<QString, int> &counts = m_rows.at(row).totals.stats.versions;
    if (counts.size() == 1)
        return {{plainLine(counts.firstKey()), counts.first()}};
    if (counts.size() > maxNamesPerCell)
        return {{tr("%Ln versions", nullptr, int(counts.size())),
                 m_rows.at(row).totals.counts.total()}};
    QStringList names = counts.keys();
    std::ranges::sort(names,
                      [](const QString &a, const QString &b) { return compareNames(a, b) > 0; });
    QList<VersionShare> shares;
    for (const QString &name : std::as_const(names))
        shares.append(
            {countedName(name.isEmpty() ? tr("no version") : name, counts[name]), counts[name]});
    return shares;
}

QList<int> SummaryModel::lastHour(int row) const
{
    QList<int> counts = m_rows.at(row).totals.stats.lastHour(m_now);
    for (const std::chrono::minutes minute : m_silentMinutes)
        counts[counts.size() - 1 - (minuteOf(m_now) - minute).count()] = -1;
    return counts;
}

int SummaryModel::chartMinutes() const
{
    const auto observed = minuteOf(m_now) - minuteOf(m_start);
    return observed < 5min ? 5 : observed < 20min ? 20 : 60;
}

QString SummaryModel::lastHourText(int row) const
{
    QList<int> counts = lastHour(row);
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
    QStringList parts = stateCountTexts(totals.counts) + noteTexts(totals);
    if (m_kind == Summary::Kind::Host && stateOf(totals) == ServiceState::Down)
        parts.prepend(tr("No instances, was %L1").arg(totals.lost));
    else if (const QString shortage = shortageText(totals); !shortage.isEmpty())
        parts.prepend(shortage);
    if (stateOf(totals) == ServiceState::Healthy)
        parts.prepend(tr("Healthy"));
    QString text = parts.isEmpty() ? tr("No instances") : parts.join(u" · ");
    if (stateOf(totals) == ServiceState::Degraded)
        text = tr("Degraded: %1").arg(text);
    return m_isSilent ? tr("Unknown (was: %1)").arg(text) : text;
}

QString SummaryModel::text(int row, int column) const
{
    const Summary &summary = m_rows.at(row);
    const ServiceCounts &totals = summary.totals;
    switch (column) {
    case Summary::Name:
        return totals.service.isEmpty() ? tr("(unknown)") : plainLine(totals.service);
    case Summary::Registry:
        return m_kind == Summary::Kind::Host ? QString()
                                             : m_titles.group(totals.registry, totals.nameSpace);
    case Summary::Instances:
        return summary.matching < totals.counts.total()
                   ? tr("%L1 of %L2").arg(summary.matching).arg(totals.counts.total())
                   : QLocale().toString(summary.matching);
    case Summary::Status:
        return statusText(summary);
    case Summary::Versions: {
        QStringList labels;
        for (const VersionShare &share : versions(row))
            labels.append(share.label);
        return labels.join(u", ");
    }
    case Summary::LastHour:
        return lastHourText(row);
    case Summary::Lost:
        return countedNames(summary.lostServices);
    case Summary::Services:
        return countedNames(summary.services);
    case Summary::LastChange:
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
        return tr("none seen");
    default:
        return {};
    }
}

int SummaryModel::rowCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : int(m_rows.size());
}

int SummaryModel::columnCount(const QModelIndex &parent) const
{
    return parent.isValid() ? 0 : Summary::ColumnCount;
}

QVariant SummaryModel::data(const QModelIndex &index, int role) const
{
    if (!checkIndex(index, CheckIndexOption::IndexIsValid))
        return {};
    const int row = index.row();
    const ServiceCounts &totals = m_rows.at(row).totals;
    switch (role) {
    case Qt::DisplayRole:
        return text(row, index.column());
    case Qt::TextAlignmentRole:
        return headerData(index.column(), Qt::Horizontal, role);
    case Qt::ToolTipRole:
        if (index.column() == Summary::Status && totals.wentDown)
            return tr("Went down %1").arg(totals.wentDown->text());
        if (index.column() == Summary::Status && totals.downSince.isValid())
            return tr("Down since %1 %2")
                .arg(shownTime(totals.downSince).date().toString(Qt::ISODate),
                     clockText(totals.downSince));
        if (index.column() == Summary::Name && m_kind == Summary::Kind::Service)
            return plainTip(m_titles.service(totals.id()));
        if (index.column() == Summary::Status || index.column() == Summary::Versions
            || index.column() == Summary::LastHour)
            return plainTip(text(row, index.column()));
        return {};
    case Qt::AccessibleDescriptionRole:
        return QStringList{text(row, Summary::Name), text(row, Summary::Status),
                           instancesText(totals.counts.total())}
            .join(u", ");
    default:
        return {};
    }
}

QVariant SummaryModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    if (orientation != Qt::Horizontal)
        return {};
    if (role == Qt::TextAlignmentRole)
        return int(Qt::AlignVCenter
                   | (section == Summary::Instances ? Qt::AlignRight : Qt::AlignLeft));
    if (role == Qt::ToolTipRole && section == Summary::LastHour)
        return tr("Instances receiving traffic. A dotted line marks time that was not observed.");
    if (role == Qt::ToolTipRole && section == Summary::LastChange)
        return tr("When an instance last joined, changed, left or expired.");
    if (role == Qt::ToolTipRole && section == Summary::Lost)
        return tr("Instances that were lost on this host and have not been replaced.");
    if (role != Qt::DisplayRole)
        return {};
    return QStringList{QString(),
                       m_kind == Summary::Kind::Host ? tr("Host") : tr("Service"),
                       m_titles.registries().size() > 1 ? tr("Registry") : tr("Namespace"),
                       tr("Instances"),
                       tr("Status"),
                       tr("Versions"),
                       chartMinutes() < 60 ? tr("Last %1 min").arg(chartMinutes())
                                           : tr("Last hour"),
                       tr("Lost"),
                       tr("Running"),
                       tr("Last change")}
        .value(section);
}

} // namespace EtcdRegistry
