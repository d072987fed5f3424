// SPDX-License-Identifier: MIT
// The members of InstanceModel that supply the contents of cells and headers.
#include "base/plaintext.h"
#include "layout/semantics.h"
#include "model/base/shortener.h"
#include "model/items/instancemodel.h"
#include "model/items/tablemodel.h"
#include "model/rows/countdown.h"
#include "model/rows/fieldtext.h"

namespace EtcdRegistry {

using namespace Qt::StringLiterals;
using std::chrono::duration_cast;
using std::chrono::milliseconds;

static QString fullAddressOf(const Row &row)
{
    return InstanceColumn::specOf(InstanceColumn::Url).text(row, {});
}

QVariant InstanceModel::data(const QModelIndex &index, int role) const
{
    if (!checkIndex(index, CheckIndexOption::IndexIsValid))
        return {};
    const Row &row = this->row(index.row());
    const bool isGone = this->isGone(index.row());
    const bool isExpired = this->isExpired(index.row());
    switch (role) {
    case Qt::DisplayRole:
        if (index.column() == LivesOn && (isGone || isExpired))
            return isGone ? tr("removed") : tr("Paused, expired");
        if (isExpired
            && InstanceColumn::timingOf(index.column()) != InstanceColumn::Spec::Timing::None)
            return QString();
        return plainLine(text(row, index.column()));
    case TableModel::ShownRole:
        return index.column() == Url ? plainLine(addressOf(row)) : QVariant();
    case TableModel::NameRole:
        return index.column() == Service;
    case TableModel::PlaceRole:
        if (index.column() == Service)
            return m_titles.place(ServiceId::of(*row.instance), m_scope);
        return index.column() == Url ? twinMarkOf(index.row()) : QString();
    case TableModel::NumberRole:
    case Qt::TextAlignmentRole:
        return headerData(index.column(), Qt::Horizontal, role);
    case Qt::ToolTipRole:
        if (index.column() == Url)
            return plainTip(endpointsOf(*row.instance).join(u'\n'));
        if (index.column() != State && index.column() != LivesOn)
            return InstanceColumn::meaningOf(index.column());
        if (isExpired)
            return tr("Your registration has expired. Resume its heartbeat to register it again.");
        if (isGone)
            return tr("Left or expired. The row is removed when the pointer leaves the table.");
        if (row.instance->isDrained) // its sentence quotes the document
            return plainTip(stateSentence(row, m_now, m_silentSince));
        return row.ours
                   ? tr("%1 Registered by this app.").arg(stateSentence(row, m_now, m_silentSince))
                   : stateSentence(row, m_now, m_silentSince);
    case Qt::AccessibleTextRole:
        return index.column() == Service ? m_titles.placeAndName(ServiceId::of(*row.instance))
                                         : QVariant();
    case Qt::AccessibleDescriptionRole:
        if (isExpired)
            return tr("%1, %2, paused, expired, registered by this app")
                .arg(plainLine(row.instance->service), plainLine(row.instance->host()));
        return isGone ? tr("%1, %2, removed")
                            .arg(plainLine(row.instance->service), plainLine(row.instance->host()))
                      : spokenRow(row, m_now, m_silentSince);
    case EndpointsRole:
        return int(endpointsOf(*row.instance).size());
    case KeyRole:
        return row.instance->key();
    case StateRole:
        return int(shownStateOf(row));
    case OursRole:
        return row.ours;
    case TestRole:
        return row.isTest;
    case GoneRole:
        return isGone;
    case ExpiredRole:
        return isExpired;
    case LifeRole:
        return isGone || isExpired || !hasCountdown(row, m_now) ? QVariant() : life(*row.instance);
    case FreshnessRole:
        return freshness(row);
    default:
        return {};
    }
}

QString InstanceModel::text(const Row &row, int column) const
{
    if (column < InstanceColumn::count())
        return InstanceColumn::specOf(column).text(row, {m_now, m_silentSince.has_value()});
    if (column == registryColumn())
        return m_titles.place(ServiceId::of(*row.instance));
    const QString &field = m_fields.at(column - InstanceColumn::count());
    return maskField(field, columnText(row, field));
}

static QString schemeOf(const QString &address)
{
    const qsizetype end = address.indexOf("://"_L1);
    return end < 0 ? QString() : address.first(end + 3);
}

/// Without its scheme, if no row has another one. The first rows stand for all: another scheme is
/// never removed, so addresses that differ still do.
QString InstanceModel::addressOf(const Row &shown) const
{
    constexpr int maxSamples = 300;
    if (!m_scheme) {
        QSet<QString> schemes;
        for (int i = 0; i < std::min(rowCount(), maxSamples); ++i)
            schemes.insert(schemeOf(fullAddressOf(row(i))));
        schemes.remove(QString());
        m_scheme = schemes.size() == 1 ? *schemes.cbegin() : QString();
    }
    const QString address = fullAddressOf(shown);
    return address.startsWith(*m_scheme) ? address.sliced(m_scheme->size()) : address;
}

/// A part of the key, if another instance of the service has the same address.
QString InstanceModel::twinMarkOf(int row) const
{
    constexpr int maxDistance = 500;
    constexpr qsizetype maxLength = 14;
    const Rows &rows = m_sorter.rows();
    const int index = m_order[size_t(row)];
    if (index < 0)
        return {};
    const ServiceId service = ServiceId::of(*rows[index].instance);
    if (!m_twinMarks.contains(service)) {
        QHash<QString, QList<int>> byAddress;
        const auto add = [&](int i) {
            const bool isSibling = i >= 0 && i < rows.size() && std::abs(i - index) <= maxDistance
                                   && ServiceId::of(*rows[i].instance) == service;
            if (isSibling) {
                const QString address = fullAddressOf(rows[i]);
                byAddress[address.sliced(schemeOf(address).size())] += i;
            }
            return isSibling;
        };
        for (const int step : {1, -1}) {
            int i = step > 0 ? index : index - 1;
            while (add(i))
                i += step;
        }
        QHash<QString, QString> &marks = m_twinMarks[service];
        for (const QList<int> &twins : std::as_const(byAddress)) {
            if (twins.size() == 1)
                continue;
            QStringList keys;
            for (const int i : twins)
                keys += plainLine(rows[i].instance->key());
            const Shortener shortener(keys);
            for (qsizetype i = 0; i < twins.size(); ++i)
                marks.insert(rows[twins[i]].instance->key(),
                             shortener.shortened(keys[i], [](const QString &form) {
                                 return form.size() <= maxLength;
                             }));
        }
    }
    const QHash<QString, QString> &marks = m_twinMarks[service];
    return marks.isEmpty() ? QString() : marks.value(rows[index].instance->key());
}

QVariant InstanceModel::life(const PackedInstance &instance) const
{
    if (m_silentSince || !instance.expires || !instance.ttl || instance.ttl->count() <= 0)
        return {};
    const auto left = duration_cast<milliseconds>(*instance.expires - m_now);
    return std::clamp(double(left.count()) / double(instance.ttl->count()), 0.0, 1.0);
}

double InstanceModel::freshness(const Row &row) const
{
    const double age = double(duration_cast<milliseconds>(m_now - row.changed).count());
    return std::clamp(1 - age / 500, 0.0, 1.0);
}

QVariant InstanceModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    if (orientation != Qt::Horizontal)
        return {};
    const bool isNumber = section >= 0 && section < InstanceColumn::count()
                          && InstanceColumn::specOf(section).format.isNumber;
    if (role == TableModel::NumberRole)
        return isNumber;
    if (role == Qt::TextAlignmentRole)
        return int(Qt::AlignVCenter | (isNumber ? Qt::AlignRight : Qt::AlignLeft));
    const QString field = m_fields.value(section - InstanceColumn::count());
    if (role == Qt::ToolTipRole)
        return field.isEmpty() ? InstanceColumn::meaningOf(section) : plainTip(field);
    if (role == TableModel::ColumnKeyRole && !field.isEmpty())
        return QString(u'.' + field);
    if (role == Qt::AccessibleTextRole && section == State)
        return tr("State");
    if (role != Qt::DisplayRole)
        return {};
    if (section == registryColumn())
        return m_titles.registries().size() > 1 ? tr("Registry") : tr("Namespace");
    if (field.isEmpty())
        return InstanceColumn::titleOf(section);
    QStringList titles;
    for (int column = 0; column < InstanceColumn::count(); ++column)
        titles += InstanceColumn::titleOf(column);
    // "Zone" for metadata.zone, unless another column would read the same
    const auto lastName = [](const QString &path) { return path.section(u'.', -1).toLower(); };
    const QString name = field.section(u'.', -1);
    const QString word = name.left(1).toUpper() + name.mid(1);
    const bool isClear = !name.isEmpty() && name.front().isLetter() && !titles.contains(word)
                         && std::ranges::count(m_fields, lastName(field), lastName) == 1;
    return plainLine(isClear ? word : field);
}

} // namespace EtcdRegistry
