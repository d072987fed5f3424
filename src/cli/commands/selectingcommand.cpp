// SPDX-License-Identifier: MIT
#include "cli/commands/selectingcommand.h"

#include "base/continuation.h"
#include "cli/commands/namesearch.h"
#include "cli/commands/scope.h"
#include "cli/commands/storeddrains.h"
#include "cli/output/output.h"
#include "layout/layouts.h"
#include "process/terminal.h"
#include "registryaccess.h"

using namespace Qt::StringLiterals;

namespace EtcdRegistry::Cli {

void SelectingCommand::start()
{
    if (m_options.coversAll() && m_options.scope.needsStoreChoice) {
        m_registry.open() | then(this, [this](const Result<Cluster> &opened) {
            opened ? survey(Snapshot()) : fail(opened.error());
        });
        return;
    }
    if (m_options.coversAll())
        return survey(Snapshot());
    listOwn() | then(this, [this](const Result<Snapshot> &own) {
        const bool isMiss =
            own ? !hasMatch(*own) : own.error().code == Error::Code::PermissionDenied;
        const SearchRange range = isMiss ? searchRangeOf(m_options) : SearchRange::Nowhere;
        if (range == SearchRange::Nowhere)
            return own ? selected(*own) : fail(own.error());
        // Only a survey knows which keys a restricted user may read.
        range == SearchRange::Named &&own && !own->isPartial ? searchByName(own) : survey(own);
    });
}

bool SelectingCommand::needsSurvey(bool hasKeys) const
{
    return hasKeys && m_options.output == Options::Output::Table;
}

void SelectingCommand::searchByName(const Result<Snapshot> &own)
{
    m_options.widen();
    nameSearch().instances() | then(this, [this, own](const Result<QList<Instance>> &found) {
        // A survey reports what it cannot read, and finds the states for a table.
        if (!found || needsSurvey(!found->isEmpty()))
            return survey(own);
        if (found->isEmpty())
            return missed(own);
        m_options.fit = resolveName(servicesOf(*found), m_options);
        Snapshot snapshot{.instances = *found, .hasLeader = own->hasLeader};
        snapshot.instances.removeIf(
            [this](const Instance &each) { return !isSelected(each, m_options); });
        QList<RegistryId> registries;
        for (const FoundRegistries all = nameSearch().registries().result();
             const FoundRegistry &each : all.all)
            registries += each.id();
        if (!select(snapshot, registries))
            selected(*own);
    });
}

/// A path that omits a namespace or a root selects nothing, but it can be ambiguous.
void SelectingCommand::missed(const Result<Snapshot> &own)
{
    nameSearch().nearMisses() | then(this, [this, own](const NameSearch::NearMisses &misses) {
        Options weakest = m_options;
        weakest.fit = resolveName(misses.services, m_options);
        QList<ServiceId> meant = misses.services;
        meant.removeIf([&](const ServiceId &id) { return !isSelected(id, weakest); });
        const bool isPartialPath = weakest.fit > NameFit::None && weakest.fit < NameFit::AnyLayout;
        if (!isPartialPath || !m_options.url.isEmpty() || !refuse(ambiguity(meant, m_options)))
            selected(*own);
    });
}

void SelectingCommand::survey(const Result<Snapshot> &own)
{
    m_options.widen();
    m_search = new ServiceSearch(m_options, this);
    connect(m_search, &Command::finished, this, &SelectingCommand::finish);
    if (needsDrains() && StoredDrains::mayExist())
        m_search->session().storeServicesIn(ServiceFile::defaultFolder(),
                                            ServiceFile::Access::OnlyDrains);
    m_search->run() | then(this, [this, own](const Result<void> &result) {
        result || !m_options.coversAll() ? surveyed(own) : fail(result.error());
    });
}

void SelectingCommand::surveyed(const Result<Snapshot> &own)
{
    m_options.fit = m_search->fit();
    const bool takesNamesakes =
        m_options.coversAll() || searchRangeOf(m_options) == SearchRange::Anywhere;
    Snapshot found{.hasLeader = !m_search->session().status().error};
    for (const Rows rows = m_search->selectedRows(); const Row &row : rows) {
        Instance instance = *row.instance;
        if (instance.ttl
            && row.ttlAtLeast.count() > 0) // as listed, instead of the live view's guess
            instance.ttl = row.ttlAtLeast;
        if (takesNamesakes || !isNamesakeElsewhere(instance, m_options))
            found.instances += instance;
    }
    if (select(found, m_search->session().registries().shown()))
        return;
    std::exchange(m_search, nullptr)->deleteLater();
    own ? selected(*own) : fail(own.error());
}

/// Goes on with what a search has found. Returns false if none of that counts.
bool SelectingCommand::select(Snapshot found, const QList<RegistryId> &registries)
{
    m_isOwnListing = false;
    found.instances.removeIf([this](const Instance &each) { return !accepts(each); });
    if (m_options.coversAll()) {
        selected(found);
        return true;
    }
    if (!m_options.name().isEmpty())
        found.instances = preferOwnNamespace(found.instances, m_options);
    m_isOwnListing = found.instances.isEmpty();
    const QList<ServiceId> services = servicesOf(found.instances);
    if (m_isOwnListing || refuse(ambiguity(services, m_options)))
        return !m_isOwnListing;
    if (searchRangeOf(m_options) != SearchRange::Anywhere
        && isBelowOtherRoot(services.constFirst(), registries, m_options)) {
        m_isOwnListing = true;
        return false;
    }
    if (const QString names = fullNames(services); names != m_options.name())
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
    if (!m_search)
        return finishEmpty(others);
    if (!tellBroken(others))
        m_search->reportNothingFound();
    finish(m_search->reportGaps() ? NothingFound : Failed);
}

void SelectingCommand::finishListing(const QSet<QString> &shownKeys, ExitStatus status)
{
    if (m_search)
        return finish(m_search->reportGaps() ? status : Failed);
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
