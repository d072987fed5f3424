// SPDX-License-Identifier: MIT
#include "model/keys/leasemodel.h"

#include "base/keyvalues.h"
#include "base/plaintext.h"
#include "base/typedtext.h"
#include "model/base/durationtext.h"
#include "model/base/timetext.h"
#include "model/keys/keytext.h"
#include "model/rows/registrytitles.h"
#include "model/session/session.h"

namespace EtcdRegistry {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

LeaseModel::LeaseModel(ClusterKeys &keys, int queriesPerSecond)
    : ColumnModel(columns(this), std::identity())
    , m_keys(keys)
    , m_reader(keys, queriesPerSecond)
{
    m_nextRound.setSingleShot(true);
    m_updateTimer.setSingleShot(true);
    connect(&m_nextRound, &QTimer::timeout, this,
            [this] { m_keys.session().isPaused() ? m_nextRound.start() : refresh(); });
    connect(&m_updateTimer, &QTimer::timeout, this, &LeaseModel::update);
    connect(&keys, &ClusterKeys::written, this, &LeaseModel::refresh);
    connect(&m_reader, &LeaseReader::listed, this, &LeaseModel::takeList);
    connect(&m_reader, &LeaseReader::finished, this, &LeaseModel::finishRound);
    connect(&m_reader, &LeaseReader::read, this, [this](const LeaseDetails &lease) {
        m_leases[lease.id].details = lease;
        scheduleUpdate();
    });
    connect(&m_reader, &LeaseReader::gone, this, [this](qint64 id) {
        m_leases.remove(id);
        scheduleUpdate();
    });
}

void LeaseModel::setActive(bool active)
{
    m_isActive = active;
    m_reader.stop();
    refresh();
}

void LeaseModel::refresh()
{
    m_nextRound.stop();
    if (!m_isActive)
        return;
    m_round.start();
    m_reader.start();
}

void LeaseModel::takeList(const QList<qint64> &ids)
{
    QHash<qint64, Item> leases;
    leases.reserve(ids.size());
    for (const qint64 id : ids)
        leases.insert(id, {leases.size(), m_leases.value(id).details});
    for (const qint64 id : leaseIdsFromText(m_filter)) { // a restricted list may lack it
        if (m_leases.contains(id) && !leases.contains(id))
            leases.insert(id, m_leases.value(id));
    }
    m_leases = std::move(leases);
    m_titles = RegistryTitles(m_keys.session().services());
    m_instances.clear();
    for (const Row &row : m_keys.session().rows()) {
        if (row.instance->lease != 0)
            m_instances.insert(row.instance->lease, row.instance);
    }
    m_listedAt = QDateTime::currentDateTime();
    m_error.reset();
    m_reader.readFirst(leaseIdsFromText(m_filter));
    update();
}

/// The pause keeps the average load on etcd at a third of the limit.
void LeaseModel::finishRound(const std::optional<Error> &error)
{
    m_error = error;
    const std::chrono::milliseconds took(m_round.elapsed());
    m_nextRound.start(error ? 5s : std::max<std::chrono::milliseconds>(3s, 2 * took));
    update();
}

void LeaseModel::setFilter(const QString &text)
{
    m_filter = text.trimmed();
    if (const QString id = halfWidth(m_filter).remove(u'"').remove(u'\'');
        !leaseIdsFromText(id).isEmpty())
        m_filter = id;
    if (m_filter.startsWith("0x"_L1, Qt::CaseInsensitive) && !leaseIdsFromText(m_filter).isEmpty())
        m_filter.remove(0, 2);
    setRows(wantedRows());
    m_reader.readFirst(leaseIdsFromText(m_filter));
    Q_EMIT updated();
}

void LeaseModel::setFrozen(bool frozen)
{
    m_isFrozen = frozen;
    if (!frozen)
        scheduleUpdate();
}

void LeaseModel::readRows(int first, int last)
{
    QList<qint64> unread;
    for (int row = std::max(first, 0); row <= last; ++row) {
        if (m_leases.contains(at(row)) && !details(at(row)))
            unread.append(at(row));
    }
    if (!unread.isEmpty() && !m_error)
        m_reader.readFirst(unread);
}

void LeaseModel::scheduleUpdate()
{
    if (!m_updateTimer.isActive())
        m_updateTimer.start(m_leases.size() > 5000 ? 1000ms : 200ms);
}

void LeaseModel::update()
{
    m_updateTimer.stop();
    const auto isGone = [this](qint64 id) { return !m_leases.contains(id); };
    if (!m_isFrozen || std::ranges::all_of(items(), isGone))
        setRows(wantedRows());
    else
        Q_EMIT dataChanged(index(0, 0), index(rowCount() - 1, ColumnCount - 1));
    Q_EMIT updated();
}

bool LeaseModel::matches(qint64 id, const Item &item) const
{
    const auto has = [this](const QString &text) {
        return text.contains(m_filter, Qt::CaseInsensitive);
    };
    if (m_filter.isEmpty() || has(leaseIdText(id)) || has(QString::number(id)))
        return true;
    const auto [first, end] = m_instances.equal_range(id);
    return std::any_of(first, end,
                       [&](const PackedInstancePtr &each) {
                           return has(each->service) || has(plainLine(each->host()))
                                  || (m_filter.contains(placeSeparator)
                                      && has(m_titles.placeAndName(ServiceId::of(*each))));
                       })
           || (item.details && item.details->keys && std::ranges::any_of(*item.details->keys, has));
}

QList<qint64> LeaseModel::wantedRows() const
{
    std::vector<std::tuple<bool, qint64, qint64>> order;
    for (const auto &[id, item] : keyValues(m_leases)) {
        if (matches(id, item))
            order.emplace_back(!item.details,
                               item.details ? item.details->time.left.count() : item.position, id);
    }
    std::ranges::sort(order);
    QList<qint64> rows;
    rows.reserve(qsizetype(order.size()));
    for (const auto &each : order)
        rows.append(std::get<2>(each));
    return rows;
}

const LeaseDetails *LeaseModel::details(qint64 id) const
{
    const auto item = m_leases.constFind(id);
    return item != m_leases.cend() && item->details ? &*item->details : nullptr;
}

QList<KeyListModel::Item> LeaseModel::attachedKeys(qint64 id) const
{
    const LeaseDetails *lease = details(id);
    if (!lease || !lease->keys)
        return {};
    QHash<QString, const PackedInstance *> instances;
    for (auto [each, end] = m_instances.equal_range(id); each != end; ++each)
        instances.insert((*each)->key(), each->get());
    const KeyOwners owners = m_keys.owners(Api::V3);
    QList<KeyListModel::Item> items;
    for (const QString &key : *lease->keys) {
        const PackedInstance *instance = instances.value(key);
        items.append(instance ? ListedKey::of(key, ServiceId::of(*instance), m_titles)
                              : ListedKey::of(key, owners.ofPrefix(key)));
    }
    return items;
}

/// Its services, or else its first key.
QString LeaseModel::usedBy(qint64 id, Spelling spelling) const
{
    constexpr qsizetype maxNamed = 5;
    QSet<ServiceId> services;
    for (auto [each, end] = m_instances.equal_range(id); each != end; ++each)
        services.insert(ServiceId::of(**each));
    QStringList names;
    for (const ServiceId &service : std::as_const(services))
        names.append(spelling == Spelling::Window ? m_titles.placeAndName(service)
                                                  : servicePath(service));
    names.sort();
    if (names.size() > maxNamed)
        names = names.first(maxNamed) << tr("%L1 more").arg(names.size() - maxNamed);
    if (!names.isEmpty())
        return plainLine(names.join(tr(", ")));
    const LeaseDetails *lease = details(id);
    if (lease && !lease->keys)
        return tr("keys that this user may not read");
    return lease ? keyLine(lease->keys->value(0)) : QString();
}

std::optional<ServiceId> LeaseModel::onlyService(qint64 id) const
{
    const auto [first, end] = m_instances.equal_range(id);
    if (first == end)
        return {};
    const ServiceId service = ServiceId::of(**first);
    const auto isSame = [&](const PackedInstancePtr &each) {
        return ServiceId::of(*each) == service;
    };
    return std::all_of(first, end, isSame) ? std::optional(service) : std::nullopt;
}

QString LeaseModel::shownName(qint64 id) const
{
    const std::optional<ServiceId> service = onlyService(id);
    const QString name = service ? service->name : usedBy(id, Spelling::Window);
    return name.isEmpty() && details(id) ? tr("(no keys)") : name;
}

QString LeaseModel::titleOf(qint64 id) const
{
    const LeaseDetails *lease = details(id);
    const bool isKnown =
        m_instances.contains(id) || (lease && lease->keys && !lease->keys->isEmpty());
    return isKnown ? usedBy(id, Spelling::Window) : tr("Lease %1").arg(leaseIdText(id));
}

QVariant LeaseModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    // The settings have the users' widths under these numbers.
    constexpr std::array<int, ColumnCount> keys{4, 5, 6, 1, 2, 3, 0};
    return role == ColumnKeyRole && section >= 0 && section < ColumnCount
               ? keys.at(size_t(section))
               : ColumnModel::headerData(section, orientation, role);
}

/// The first address of its instances, and the number of the others.
QString LeaseModel::addressOf(qint64 id) const
{
    QSet<QString> hosts;
    for (auto [each, end] = m_instances.equal_range(id); each != end; ++each)
        hosts += (*each)->host();
    hosts.remove({});
    if (hosts.isEmpty())
        return {};
    const QString first = plainLine(*std::min_element(hosts.cbegin(), hosts.cend()));
    return hosts.size() == 1
               ? first
               : tr("%1 and %2 more").arg(first, QLocale().toString(hosts.size() - 1));
}

LeaseModel::SortKey LeaseModel::sortKey(int item, int column) const
{
    const qint64 id = items().at(item);
    return column == UsedBy ? SortKey{.text = shownName(id) + u' ' + usedBy(id, Spelling::Window)}
                            : ColumnModel::sortKey(item, column);
}

QString LeaseModel::summary() const
{
    if (!isListed())
        return m_error ? QString() : tr("Loading...");
    const qsizetype count = m_leases.size();
    const QString all = count == 1 ? tr("1 lease") : tr("%L1 leases").arg(count);
    QStringList parts{m_filter.isEmpty() ? all : tr("%L1 of %2").arg(items().size()).arg(all)};
    const auto isKeyless = [](const Item &each) {
        return each.details && each.details->keys && each.details->keys->isEmpty();
    };
    if (const auto keyless = std::ranges::count_if(m_leases, isKeyless))
        parts += tr("%L1 without keys").arg(keyless);
    if (const auto unread =
            std::ranges::count_if(m_leases, [](auto &each) { return !each.details; }))
        parts += tr("%L1 not checked yet").arg(unread);
    parts += tr("listed at %1").arg(recentTimeText(m_listedAt));
    if (m_reader.isRestricted())
        parts += tr("only leases of keys that this user may read");
    return parts.join(u" · "_s);
}

QString LeaseModel::remainingText(qint64 id) const
{
    const LeaseDetails *lease = details(id);
    if (!lease)
        return m_leases.contains(id) ? tr("not checked") : tr("gone");
    return lease->time.left.count() < 0
               ? tr("expired %1 ago").arg(wholeDurationText(-lease->time.left))
               : wholeDurationText(lease->time.left);
}

QString LeaseModel::spokenRow(int row) const
{
    const qint64 id = at(row);
    return tr("%1, remaining: %2, ID %3")
        .arg(QString(titleOf(id) + u' ' + addressOf(id)).trimmed(), remainingText(id),
             leaseIdText(id));
}

QList<LeaseModel::ColumnSpec> LeaseModel::columns(LeaseModel *model)
{
    using Lease = const LeaseDetails &;
    const auto ifRead = [model](auto get) {
        return [model, get](qint64 id) {
            const LeaseDetails *lease = model->details(id);
            return lease ? get(*lease) : decltype(get(*lease))();
        };
    };
    const auto keys = [](Lease each) {
        return each.keys ? QLocale().toString(each.keys->size()) : QString();
    };
    return {
        {.title = tr("Used by"),
         .text = [model](qint64 id) { return model->usedBy(id, Spelling::Export); },
         .format = ColumnFormat::name(24, 30),
         .shown = std::bind_front(&LeaseModel::shownName, model)},
        {QString(),
         [model](qint64 id) {
             const std::optional<ServiceId> service = model->onlyService(id);
             return service ? model->m_titles.place(*service) : QString();
         },
         registryFormat},
        {tr("Address"), std::bind_front(&LeaseModel::addressOf, model), ColumnFormat::name(20, 20)},
        {tr("Remaining"), std::bind_front(&LeaseModel::remainingText, model),
         ColumnFormat::number(15), ifRead([](Lease each) { return each.time.left.count(); })},
        {tr("TTL"), ifRead([](Lease each) { return wholeDurationText(each.time.granted); }),
         ColumnFormat::number(12, 2), ifRead([](Lease each) { return each.time.granted.count(); })},
        {tr("Keys"), ifRead(keys), ColumnFormat::number(10, 1),
         ifRead([](Lease each) { return each.keys ? each.keys->size() : 0; })},
        {tr("Lease"), leaseIdText, ColumnFormat{23}, std::identity()}};
}

} // namespace EtcdRegistry
