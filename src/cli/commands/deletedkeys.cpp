// SPDX-License-Identifier: MIT
#include "cli/commands/deletedkeys.h"

#include "base/ready.h"
#include "cli/commands/historycommands.h"
#include "cli/options/selection.h"
#include "cluster/connection.h"
#include "etcd/leaserenewal.h"
#include "layout/layouts.h"
#include "model/edit/editsurvey.h"
#include "model/health/review.h"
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
    QList<QFuture<Result<LeaseTime>>> readings;
    for (const Row &row : rows) {
        Connection &target =
            RegistryAccess::connectionTo(m_session.registry(), row.instance->registry);
        readings += target.withStore<LeaseTime>(
            [&target, lease = row.instance->lease] { return target.store().timeToLive(lease); });
    }
    return whenAll(readings, this)
           | then(this, [this, rows](const QList<Result<LeaseTime>> &times) -> Result<Rows> {
                 Rows running;
                 for (qsizetype i = 0; i < rows.size(); ++i) {
                     const Result<LeaseTime> &time = times.at(i);
                     if (!time && time.error().code != Error::Code::NotFound)
                         return time.error();
                     const qint64 lease = rows.at(i).instance->lease;
                     if (!time) {
                         m_endedLeases.insert(lease);
                         continue;
                     }
                     const LeaseRenewal renewal =
                         renewalBetween(m_firstReadings.value(lease, *time), *time);
                     if (renewal == LeaseRenewal::Seen)
                         m_renewed.insert(lease);
                     if (renewal == LeaseRenewal::Incomparable || !m_firstReadings.contains(lease))
                         m_firstReadings.insert(lease, *time);
                     if (!isOwnerLate(*rows.at(i).instance, *time))
                         running += rows.at(i);
                 }
                 return running;
             });
}

QFuture<Result<Rows>> DeletedKeys::awaitRenewal(const Rows &rows)
{
    const auto isWorthWaiting = [this](const Row &row) {
        constexpr std::chrono::milliseconds maxAwaitedTtl = 2min, briefLook = 4s;
        const LeaseTime first = m_firstReadings.value(row.instance->lease);
        return BootClock::now() - first.observed
               < (first.granted > maxAwaitedTtl ? briefLook : first.granted);
    };
    return alive(rows) | then(this, [=, this](const Result<Rows> &running) {
               if (!running || std::ranges::none_of(*running, isWorthWaiting)
                   || std::ranges::any_of(*running, [this](auto &row) { return hasRenewed(row); }))
                   return ready(running);
               const auto pause = std::make_shared<QPromise<void>>();
               pause->start();
               QTimer::singleShot(1s, this, [pause] { pause->finish(); });
               return pause->future()
                      | then(this, [this, running] { return awaitRenewal(*running); });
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
        "that, undrain them there. Otherwise restart or stop their processes.")};
    for (const Row &row : rows)
        lines += u"  %1  %2"_s.arg(fullNames({ServiceId::of(*row.instance)}, options),
                                   addressText(*row.instance));
    return lines;
}

} // namespace EtcdRegistry::Cli
