// SPDX-License-Identifier: MIT
#include "cli/commands/selectingcommand.h"

#include "base/continuation.h"
#include "cli/commands/scope.h"
#include "cli/output/output.h"
#include "model/session/sessionedits.h"
#include "process/terminal.h"
#include "registryaccess.h"

#include <QFile>

using namespace Qt::StringLiterals;

namespace EtcdRegistry::Cli {

void SelectingCommand::start()
{
    if (m_options.allLayouts)
        return search(Snapshot());
    listOwn() | then(this, [this](const Result<Snapshot> &own) {
        if ((own ? !hasMatch(*own) : own.error().code == Error::Code::PermissionDenied)
            && maySearch())
            return search(own);
        own ? selected(*own) : fail(own.error());
    });
}

bool SelectingCommand::maySearch() const
{
    if (m_options.namesLayout)
        return m_options.hasPath();
    return !m_options.name().isEmpty()
           || (!m_options.connection.nameSpace.isEmpty() && isTerminal(stdout));
}

void SelectingCommand::search(const Result<Snapshot> &own)
{
    m_options.isWidened = !m_options.namesLayout;
    m_search = new ServiceSearch(m_options, this);
    connect(m_search, &Command::finished, this, &SelectingCommand::finish);
    // For drained instances; finding the cluster's file costs a round trip.
    if (const QString folder = ServiceFile::defaultFolder();
        m_options.command == "list"_L1 && m_options.allLayouts
        && QFile::exists(SessionEdits::folderIn(folder)))
        m_search->session().storeServicesIn(folder, ServiceFile::Access::ReadOnly);
    m_search->run() | then(this, [this, own](const Result<void> &result) {
        result || !m_options.allLayouts ? searched(own) : fail(result.error());
    });
}

void SelectingCommand::searched(const Result<Snapshot> &own)
{
    m_options.fit = m_search->fit();
    Snapshot found{.hasLeader = !m_search->session().status().error};
    for (const Rows rows = m_search->selectedRows(); const Row &row : rows) {
        Instance instance = *row.instance;
        if (instance.ttl
            && row.ttlAtLeast.count() > 0) // as listed, instead of the live view's guess
            instance.ttl = row.ttlAtLeast;
        if (accepts(instance))
            found.instances += instance;
    }
    if (m_options.allLayouts)
        return selected(found);
    if (!m_options.name().isEmpty())
        found.instances = preferOwnNamespace(found.instances, m_options);
    if (found.instances.isEmpty()) {
        std::exchange(m_search, nullptr)->deleteLater();
        return own ? selected(*own) : fail(own.error());
    }
    const QList<ServiceId> services = servicesOf(found.instances);
    if (refuse(ambiguity(services, m_options)))
        return;
    if (const QString names = fullNames(services); names != m_options.name())
        complain(tr("Using %1.").arg(names));
    selected(found);
}

Registry &SelectingCommand::registryOf(RegistryId id)
{
    return m_search ? m_search->session().registry().beside(m_search->session().connectionOf(id))
                    : m_registry;
}

void SelectingCommand::readTtls(const Snapshot &snapshot,
                                const std::function<void(const Snapshot &)> &next,
                                qsizetype maxLeases)
{
    const auto leased = std::ranges::find_if(snapshot.instances, &Instance::lease);
    if (leased == snapshot.instances.end() || !snapshot.hasLeader) // only a leader knows leases
        return next(snapshot);
    Registry &registry = registryOf(leased->registry);
    if (m_options.command == "export"_L1) {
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
    const auto next = [this, shownKeys, status] {
        mentionsOtherStore() ? finishBeside(shownKeys, status) : finish(status);
    };
    if (m_skipped)
        return m_skipped->report(next);
    reportSkipped(m_options, this) | then(this, next);
}

/// A script does not wait for the note about the other store, unless it makes a backup.
bool SelectingCommand::mentionsOtherStore() const
{
    return !m_options.connection.api && (isTerminal(stderr) || m_options.command == "export"_L1);
}

} // namespace EtcdRegistry::Cli
