// SPDX-License-Identifier: MIT
// The members of RegistryModel for its rows and its tree.
#include "model/session/registrymodel.h"

#include "layout/layouts.h"
#include "model/rows/registrytitles.h"
#include "model/session/registrylist.h"
#include "registryaccess.h"

#include <algorithm>

namespace EtcdRegistry {

using namespace std::chrono_literals;

constexpr auto newsDuration = 4s;

RegistryModel::RegistryModel(const ConnectionString &connection, RegistryList &registries,
                             WriteGuard &writeGuard)
    : m_client(connection)
    , m_registries(registries)
    , m_writeGuard(writeGuard)
{
    RegistryAccess::allowReadsWithoutStoreChoice(m_client);
    connect(&m_rows, &FilteredRows::updated, this, [this] { m_hasNewRows = true; });
    connect(&m_rows.changes(), &ChangeQueue::finished, this, &RegistryModel::announceChange);
    connectClient();
}

void RegistryModel::apply(const RowsUpdatePtr &update)
{
    m_rows.apply(update);
}

void RegistryModel::announceChange()
{
    if (std::exchange(m_hasTreeChanged, false))
        m_rows.changes().run([this] { Q_EMIT treeChanged(); });
    if (std::exchange(m_hasNewRows, false))
        Q_EMIT updated(update());
}

std::optional<Row> RegistryModel::row(const Instance &instance) const
{
    const Rows &rows = update()->registered;
    const auto found =
        std::lower_bound(rows.begin(), rows.end(), instance, [](const Row &row, const Instance &i) {
            return clusterLess(*row.instance, i);
        });
    return found == rows.end() || clusterLess(instance, *found->instance) ? std::nullopt
                                                                          : std::optional(*found);
}

std::optional<Exit> RegistryModel::howItWent(const Instance &instance) const
{
    const QList<Lifetime> departures = update()->pasts.value(ServiceId::of(instance)).departures;
    const auto last =
        std::find_if(departures.rbegin(), departures.rend(),
                     [&](const Lifetime &each) { return each.instance->key() == instance.key; });
    return last == departures.rend() ? std::nullopt : std::optional(last->exit);
}

ConnectionString RegistryModel::connectionOf(RegistryId registry) const
{
    return connectionFor(registry.isNull() ? m_registries.own() : registry, m_client.connection());
}

RegistryId RegistryModel::mainRegistry() const
{
    QMap<RegistryId, int> sizes;
    for (const ServiceCounts &service : m_rows.services())
        sizes[service.registry] += service.counts.rows();
    RegistryId largest = m_registries.own();
    for (auto each = sizes.cbegin(); each != sizes.cend(); ++each) {
        if (*each > sizes.value(largest) && checkWritable({.layout = each.key().layout()}))
            largest = each.key();
    }
    return largest;
}

void RegistryModel::enableTree()
{
    if (std::exchange(m_hasTree, true))
        return;
    m_newsTimer.setSingleShot(true);
    m_newsTimer.setInterval(newsDuration);
    m_orderPause.setSingleShot(true);
    m_orderPause.setInterval(1s);
    connect(&m_newsTimer, &QTimer::timeout, this, [this] {
        m_rows.changes().request([this] { showServices(m_isOrderHeld, m_isHovered); });
    });
    connect(&m_orderPause, &QTimer::timeout, this, &RegistryModel::releaseTree);
    connect(&m_rows, &FilteredRows::updated, this, &RegistryModel::updateTree);
    connect(&m_rows, &FilteredRows::matchesChanged, this, &RegistryModel::updateTree);
    connect(&m_registries, &RegistryList::changed, this, &RegistryModel::showNotes);
    connect(this, &RegistryModel::registrationsChanged, this, &RegistryModel::showPausedServices);
    m_rows.changes().request([this] { updateTree(); });
    showNotes();
}

void RegistryModel::sortWorstFirst(bool isWorstFirst)
{
    m_rows.changes().request([this, isWorstFirst] {
        setWorstFirst(isWorstFirst);
        showServices(false, false);
    });
}

void RegistryModel::setHovered(bool isHovered)
{
    m_isHovered = isHovered;
    releaseTree();
}

void RegistryModel::showWaiting()
{
    m_rows.changes().request([this] { showServices(m_isOrderHeld, false); });
}

void RegistryModel::releaseTree()
{
    m_rows.changes().request([this] {
        if (!m_isHovered && (std::exchange(m_isOrderHeld, false) || waiting() > 0))
            showServices(false, false);
    });
}

void RegistryModel::updateTree()
{
    const QList<ServiceCounts> &services = m_rows.services();
    std::vector<int> matchCounts = m_rows.matchCounts();
    if (services == m_treeServices && matchCounts == m_matchCounts)
        return;
    // Rows that the user filters or hides have not come or gone, and trouble must not wait.
    const bool isAtOnce = !matchCounts.empty() || !m_matchCounts.empty() || isUrgent(services);
    m_treeServices = services;
    m_matchCounts = std::move(matchCounts);
    m_isOrderHeld = m_orderPause.isActive() || m_isHovered;
    setLinger(isAtOnce ? 0s : newsDuration);
    showServices(m_isOrderHeld, m_isHovered && !isAtOnce);
}

/// Whether a registry was added or hidden or is being listed, or a service in trouble has no
/// row yet.
bool RegistryModel::isUrgent(const QList<ServiceCounts> &services) const
{
    const RegistryTitles before(m_treeServices);
    const RegistryTitles after(services);
    const auto wasHidden = [&](RegistryId each) {
        return !after.registries().contains(each) && !m_registries.isShown(each);
    };
    const auto isUnseenTrouble = [this](const ServiceCounts &each) {
        const StateCounts &counts = each.counts;
        return counts.downServices + counts.shortServices + counts.questions > 0
               && (!findService(m_treeServices, each.id())
                   || (waiting() > 0 && !find(Scope::of(each.id())).isValid()));
    };
    const bool isListing = !m_registries.isComplete() && !m_registries.shown().isEmpty();
    return after.registries().size() > before.registries().size() || isListing
           || std::ranges::any_of(before.registries(), wasHidden)
           || std::ranges::any_of(services, isUnseenTrouble);
}

/// `isHeld`: services keep their order. `isSteady`: see setSteady().
void RegistryModel::showServices(bool isHeld, bool isSteady)
{
    setSteady(isSteady && m_matchCounts.empty());
    setServices(m_treeServices, m_matchCounts, isHeld);
    m_hasTreeChanged = true;
    if (!isHeld)
        m_orderPause.start();
    if (hasNews() && !m_newsTimer.isActive())
        m_newsTimer.start();
}

void RegistryModel::showNotes()
{
    QStringList notes = m_registries.notes();
    if (const qsizetype hidden = m_registries.choices().keys(false).size())
        notes +=
            hidden == 1 ? tr("1 registry is hidden") : tr("%L1 registries are hidden").arg(hidden);
    m_rows.changes().request([this, notes] { setLabels(notes); });
}

void RegistryModel::showPausedServices(const QList<Registration> &all)
{
    QList<ServiceId> services;
    Rows rows;
    for (const Registration &each : all) {
        if (each.state != Registration::State::Paused)
            continue;
        const auto instance = std::make_shared<const Instance>(instanceOf(each));
        const ServiceId id = ServiceId::of(*instance);
        if (!m_registries.isShown(id.registry))
            continue;
        rows += Row{LiveInstance{.instance = instance}, InstanceState::Paused, true};
        if (!services.contains(id))
            services += id;
    }
    m_rows.setPaused(rows);
    m_rows.changes().request([this, services] {
        if (paused() == services)
            return;
        setPaused(services);
        showServices(m_isOrderHeld, m_isHovered);
    });
}

} // namespace EtcdRegistry
