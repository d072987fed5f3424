// SPDX-License-Identifier: MIT
#include "cli/commands/deletedkeys.h"

#include "base/pacing.h"
#include "base/ready.h"
#include "cli/commands/historycommands.h"
#include "cli/options/selection.h"
#include "cli/output/output.h"
#include "cluster/connection.h"
#include "etcd/leaserenewal.h"
#include "layout/layouts.h"
#include "model/health/review.h"
#include "model/history/history.h"
#include "model/rows/rowoverlay.h"
#include "registryaccess.h"

#include <algorithm>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace EtcdRegistry::Cli {

bool isDrainedByDeletion(RegistryId registry)
{
    const LayoutDescription *about = descriptionOf(registry);
    return about && about->drain.deletes;
}

void DeletedKeys::readPastFor(const Options &options)
{
    const LayoutDescription *named = descriptionOf(options.connection);
    if (!options.namesLayout || options.coversAll() || (named && named->drain.deletes))
        replayPast(m_session);
    m_session.history().keepTo(isDrainedByDeletion);
}

QStringList DeletedKeys::unreadPast(const QList<ServiceId> &services) const
{
    const auto isWanted = [&services](RegistryId registry) {
        return isDrainedByDeletion(registry)
               && (services.isEmpty()
                   || std::ranges::count(services, registry, &ServiceId::registry) > 0);
    };
    if (m_session.knowsPast())
        return m_session.history().problems(isWanted);
    return services.isEmpty() || std::ranges::any_of(m_session.registries().shown(), isWanted)
               ? QStringList(Command::tr("The past has not been read yet, so keys that a drain has "
                                         "deleted may be missing."))
               : QStringList();
}

Rows DeletedKeys::candidates(const std::function<bool(const Row &)> &isWanted) const
{
    const RowsUpdate &update = *m_session.update();
    Rows rows;
    for (auto past = update.pasts.cbegin(); past != update.pasts.cend(); ++past) {
        if (!isDrainedByDeletion(past.key().registry))
            continue;
        QSet<QString> addresses;
        for (const Row &row : rowsOfService(update.registered, past.key()))
            addresses += row.instance->host();
        const QList<Lifetime> latestFirst(past->departures.crbegin(), past->departures.crend());
        for (const Lifetime &each : latestFirst) {
            Instance instance = *each.instance;
            instance.isDrained = true;
            const Row row{LiveInstance{.instance = std::make_shared<const Instance>(instance)},
                          InstanceState::Drained};
            if (instance.lease != 0 && !m_endedLeases.contains(instance.lease)
                && !addresses.contains(instance.host) && isWanted(row))
                rows += row;
            addresses += instance.host;
        }
    }
    return rows;
}

QFuture<Result<Rows>> DeletedKeys::alive(const Rows &rows)
{
    const auto error = std::make_shared<std::optional<Error>>();
    const auto take = [this, error](qint64 lease, const Result<LeaseTime> &time) {
        constexpr auto maxWait = 2min;
        if (!time && time.error().code == Error::Code::NotFound) {
            m_endedLeases.insert(lease);
        } else if (!time) {
            *error = time.error();
        } else if (const auto deadline = time->observed + time->left;
                   !m_firstDeadlines.contains(lease) && time->left <= maxWait) {
            m_firstDeadlines.insert(lease, deadline);
        } else if (deadline - time->roundTrip > m_firstDeadlines.value(lease) + minRenewalStep) {
            m_lastingLeases.insert(lease);
        }
    };
    QHash<qint64, RegistryId> leases;
    for (const Row &row : rows)
        leases.insert(row.instance->lease, row.instance->registry);
    RequestSenders requests;
    for (auto each = leases.cbegin(); each != leases.cend(); ++each) {
        requests += [=, this, lease = each.key(), registry = each.value()] {
            if (*error)
                return sendInWaves({}, this);
            Connection &target = RegistryAccess::connectionTo(m_session.registry(), registry);
            return target.withStore<LeaseTime>([&target, lease] {
                return target.store().timeToLive(lease);
            }) | then(this, std::bind_front(take, lease));
        };
    }
    return sendInWaves(requests, this) | then(this, [this, running = rows, error]() mutable {
               running.removeIf(
                   [this](const Row &row) { return m_endedLeases.contains(row.instance->lease); });
               return *error ? Result<Rows>(**error) : running;
           });
}

QFuture<Result<Rows>> DeletedKeys::awaitLeaseEnds(const Rows &rows)
{
    const auto lasts = [this](const Row &row) {
        return m_lastingLeases.contains(row.instance->lease);
    };
    return alive(rows) | then(this, [this, lasts](const Result<Rows> &running) {
               if (!running || running->isEmpty() || std::ranges::any_of(*running, lasts))
                   return ready(running);
               complainOnce(Command::tr("Waiting for the leases of deleted keys to end, or to show "
                                        "that their owners still run..."));
               return finishAfter(1s, this)
                      | then(this, [this, running] { return awaitLeaseEnds(*running); });
           });
}

QString DeletedKeys::limitText(const QList<ServiceId> &services) const
{
    const auto lacksPast = [this](const ServiceId &id) {
        return isDrainedByDeletion(id.registry)
               && m_session.update()->cluster.firstRevisions.value(id.registry, 2) > 1;
    };
    return std::ranges::none_of(services, lacksPast)
               ? QString()
               : Command::tr("A key that was drained on another machine is not noticed if etcd's "
                             "past no longer has it.");
}

QStringList deletedKeyTexts(const Rows &rows, const Options &options)
{
    if (rows.isEmpty())
        return {};
    QStringList lines{Command::tr(
        "These keys are deleted while their leases are alive. If a drain on another machine did "
        "that, undrain them there. Otherwise restart their processes, or stop them and wait until "
        "the leases end.")};
    for (const Row &row : rows)
        lines += u"  %1  %2"_s.arg(fullNames({ServiceId::of(*row.instance)}, options),
                                   addressText(*row.instance));
    return lines;
}

} // namespace EtcdRegistry::Cli
