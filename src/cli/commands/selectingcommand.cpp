// SPDX-License-Identifier: MIT
#include "cli/commands/selectingcommand.h"

#include "base/continuation.h"
#include "base/ready.h"
#include "cli/commands/namesearch.h"
#include "cli/commands/scope.h"
#include "cli/output/output.h"
#include "cluster/connection.h"
#include "layout/layouts.h"
#include "layout/servicenames.h"
#include "model/base/shellword.h"
#include "model/health/review.h"
#include "model/session/sessionedits.h"
#include "process/terminal.h"
#include "registryaccess.h"

using namespace Qt::StringLiterals;

namespace EtcdRegistry::Cli {

void SelectingCommand::start()
{
    if (m_options.coversAll() && m_options.scope.needsStoreChoice) {
        m_registry.open() | then(this, [this](const Result<Cluster> &opened) {
            opened ? survey(Snapshot()) : failListing(opened.error());
        });
        return;
    }
    const bool hasName = !m_options.name().isEmpty();
    const RegistryId registry = namedRegistry(m_options.connection);
    if (m_options.coversAll() ? !hasName || m_options.namesLayout || !m_options.scope.isBackup
                              : hasName && !m_options.context.isNarrowedByPrefix(registry))
        return survey(Snapshot());
    auto listing = listOwn();
    if (needsDrains())
        listing =
            listing | then(this, [this](const Result<Snapshot> &all) { return withDrains(all); });
    listing | then(this, [this, hasName](const Result<Snapshot> &own) {
        const bool isMiss =
            own ? !hasMatch(*own) : own.error().code == Error::Code::PermissionDenied;
        if (!(own && m_options.coversAll()) && !(isMiss && searchesOthers(m_options)))
            return own ? selected(*own) : failListing(own.error());
        // Only a survey knows which keys a restricted user may read.
        (hasName && own && !own->isPartial) ? searchByName(own) : survey(own);
    });
}

/// Some frameworks are drained by removing the address or the key.
QFuture<Result<Snapshot>> SelectingCommand::withDrains(const Result<Snapshot> &snapshot)
{
    if (!snapshot)
        return ready(snapshot);
    m_drains = std::make_unique<StoredDrains>(m_registry);
    return m_drains->read(snapshot->instances)
           | then(this, [this, all = *snapshot](RowOverlay overlay) mutable {
                 const Layout &layout = layoutOf(m_registry.connection());
                 const RegistryId own =
                     layout.id(RegistryAccess::connectionTo(m_registry, {}).cluster().api);
                 const QString name = m_options.name();
                 const QString prefix = layout.prefix(m_registry.connection().nameSpace, name);
                 overlay.drained.removeIf([&](const DrainedInstance &each) {
                     const Instance &drained = *each.original;
                     m_hasDrainsOfName |= fitsName(name, ServiceId::of(drained), m_options.context);
                     return drained.registry != own || !drained.key.startsWith(prefix)
                            || !(name.isEmpty() || hasName(drained, name));
                 });
                 if (!overlay.drained.isEmpty())
                     all.instances = takeRows(overlay.over(sortedRows(all.instances), {own}));
                 return Result<Snapshot>(all);
             });
}

QList<Instance> SelectingCommand::takeRows(const Rows &rows)
{
    QList<Instance> instances;
    instances.reserve(rows.size());
    for (const Row &row : rows) {
        if (row.isDeleted && (!needsDrains() || m_options.scope.isBackup))
            continue;
        Instance &instance = instances.emplaceBack(*row.instance);
        if (instance.ttl && row.ttlAtLeast.count() > 0) // as listed, not the live view's guess
            instance.ttl = row.ttlAtLeast;
        if (row.isDeleted)
            m_deletedKeys.insert(instance.key);
    }
    return instances;
}

const DrainedAddresses *SelectingCommand::drainedAddresses() const
{
    return m_search   ? &m_search->session().edits().addresses()
           : m_drains ? &m_drains->addresses()
                      : nullptr;
}

/// It is no use to choose a store with a wrong password.
void SelectingCommand::failListing(const Error &error)
{
    if (!RegistryAccess::connectionTo(m_registry, {}).storeChoice().isMissing())
        return fail(error);
    m_registry.beside(connectionFor(RegistryId(Api::V3, u"native"_s), m_options.connection))
            .list(u"_"_s)
        | then(this, [this, error](const Result<Snapshot> &inV3) {
              fail(!inV3 && isWrongPassword(inV3.error(), m_options) ? inV3.error() : error);
          });
}

bool SelectingCommand::needsSurvey(bool hasKeys) const
{
    return hasKeys && (needsDrains() || m_options.output == Options::Output::Table);
}

void SelectingCommand::searchByName(const Result<Snapshot> &own)
{
    m_options.widen();
    nameSearch().instances() | then(this, [this, own](const Result<QList<Instance>> &found) {
        m_options.context = nameSearch().context();
        const auto needsAll = [this](const FoundRegistry &each) {
            return !m_options.namesLayout && m_options.context.needsServices(each.id());
        };
        // A survey reports what it cannot read, and finds the states for a table.
        if (!found || needsSurvey(!found->isEmpty())
            || (found->isEmpty()
                && std::ranges::any_of(nameSearch().registries().result().all, needsAll)))
            return survey(own);
        if (found->isEmpty())
            return missed(own);
        m_options.fit = resolveName(servicesOf(*found), m_options);
        Snapshot snapshot{.instances = *found, .hasLeader = own->hasLeader};
        snapshot.instances.removeIf(
            [this](const Instance &each) { return !isSelected(each, m_options); });
        if (!select(snapshot))
            selected(*own);
    });
}

/// A path that omits a namespace or a root selects nothing, but it can be ambiguous.
void SelectingCommand::missed(const Result<Snapshot> &own)
{
    nameSearch().nearMisses() | then(this, [this, own](const NearMisses &misses) {
        Options weakest = m_options;
        weakest.fit = resolveName(misses.services, m_options);
        QList<ServiceId> meant = misses.services;
        meant.removeIf([&](const ServiceId &id) { return !isSelected(id, weakest); });
        const bool isPartialPath =
            weakest.fit > NameFit::Namesake && weakest.fit < NameFit::AnyLayout;
        if (!isPartialPath || !m_options.url.isEmpty() || !refuse(ambiguity(meant, m_options)))
            selected(*own);
    });
}

void SelectingCommand::survey(const Result<Snapshot> &own)
{
    m_options.widen();
    m_search = new ServiceSearch(m_options, this);
    connect(m_search, &Command::finished, this, &SelectingCommand::finish);
    if (m_options.scope.isBackup) // readTtls() queries the leases
        m_search->session().setLeaseBudget(1);
    if (needsDrains() && StoredDrains::mayExist())
        m_search->session().storeServicesIn(ServiceFile::defaultFolder(),
                                            ServiceFile::Access::OnlyDrains);
    m_search->run() | then(this, [this, own](const Result<void> &result) {
        result || !m_options.coversAll() ? surveyed(own) : fail(result.error());
    });
}

void SelectingCommand::surveyed(const Result<Snapshot> &own)
{
    m_options = m_search->options();
    const Session &session = m_search->session();
    Snapshot found{.hasLeader = !session.status().error, .isPartial = own && own->isPartial};
    found.isPartial |= m_options.name().isEmpty() && session.registries().isPartial();
    found.instances = takeRows(m_search->selectedRows());
    if (select(found))
        return;
    std::exchange(m_search, nullptr)->deleteLater();
    own ? selected(*own) : fail(own.error());
}

/// Goes on with what a search has found. Returns false if none of that counts.
bool SelectingCommand::select(Snapshot found)
{
    m_isOwnListing = false;
    found.instances.removeIf([this](const Instance &each) { return !accepts(each); });
    if (m_options.coversAll()) {
        selected(found);
        return true;
    }
    m_isOwnListing = found.instances.isEmpty();
    const QList<ServiceId> services = servicesOf(found.instances);
    if (m_isOwnListing || refuse(ambiguity(services, m_options)))
        return !m_isOwnListing;
    if (const QString names = fullNames(services, m_options); names != shellWord(m_options.name()))
        complain(tr("Using %1.").arg(names));
    selected(found);
    return true;
}

Registry &SelectingCommand::registryOf(RegistryId id)
{
    if (m_search)
        return m_search->session().registry().beside(m_search->session().model().connectionOf(id));
    return m_isOwnListing ? m_registry : m_registry.beside(connectionFor(id, scopeOf(m_options)));
}

void SelectingCommand::readTtls(const Snapshot &snapshot,
                                const std::function<void(const Snapshot &)> &next,
                                qsizetype maxLeases)
{
    const auto leased = std::ranges::find_if(snapshot.instances, &Instance::lease);
    if (leased == snapshot.instances.end() || !snapshot.hasLeader) // only a leader knows leases
        return next(snapshot);
    Registry &registry = registryOf(leased->registry);
    if (m_options.scope.isBackup) {
        connect(&registry, &Registry::leasesQueried, this, [](qsizetype done, qsizetype total) {
            tellProgress(done, total, tr("Reading TTLs"));
        });
    }
    RegistryAccess::withTtls(registry, snapshot, maxLeases)
        | then(this, [this, next](const Result<Snapshot> &timed) {
              timed ? next(*timed) : fail(timed.error());
          });
}

void SelectingCommand::finishWithoutMatch(const QList<Instance> &others)
{
    m_isPartial |= m_search && m_search->session().registries().isPartial();
    if (!m_search || m_isPartial)
        return finishEmpty(others);
    m_search->reportNothingFound(tellBroken(others) ? std::optional(QString()) : std::nullopt)
        | then(this, [this](ExitStatus status) {
              const bool isRead = m_search->reportGaps();
              finish(isRead || m_search->session().registries().refusal() ? status : Failed);
          });
}

void SelectingCommand::finishListing(const QSet<QString> &shownKeys, ExitStatus status)
{
    if (m_search) {
        const Detection::Found &found = m_search->session().registries().found();
        const bool lacksKeys = m_options.scope.isBackup && (found.hasMore || found.refusal);
        return finish(m_search->reportGaps() && !lacksKeys ? status : Failed);
    }
    reportSkipped() | then(this, [this, shownKeys, status] {
        m_isOwnListing &&mentionsOtherStore() ? finishBeside(shownKeys, status) : finish(status);
    });
}

/// A script does not wait for the note about the other store, unless it makes a backup.
bool SelectingCommand::mentionsOtherStore() const
{
    return !m_options.connection.api && (isTerminal(stderr) || m_options.scope.isBackup);
}

} // namespace EtcdRegistry::Cli
