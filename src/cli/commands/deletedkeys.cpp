// SPDX-License-Identifier: MIT
#include "cli/commands/deletedkeys.h"

#include "cli/commands/historycommands.h"
#include "cli/options/selection.h"
#include "cluster/connection.h"
#include "layout/layouts.h"
#include "model/edit/editsurvey.h"
#include "model/health/review.h"
#include "model/rows/rowoverlay.h"
#include "registryaccess.h"

#include <algorithm>

using namespace Qt::StringLiterals;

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
        for (auto each = past->departures.crbegin(); each != past->departures.crend(); ++each) {
            Instance instance = *each->instance;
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

QFuture<Result<Rows>> DeletedKeys::find(const std::function<bool(const Row &)> &isWanted)
{
    const Rows rows = candidates(isWanted);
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
                     if (!time)
                         m_endedLeases.insert(rows.at(i).instance->lease);
                     else if (!isOwnerLate(*rows.at(i).instance, *time))
                         running += rows.at(i);
                 }
                 return running;
             });
}

QStringList deletedKeyTexts(const Rows &rows, const Options &options)
{
    if (rows.isEmpty())
        return {};
    QStringList lines{Command::tr("These keys are deleted, but their leases are alive, as after a "
                                  "drain on another machine. Undrain them there, or restart their "
                                  "processes.")};
    for (const Row &row : rows)
        lines += u"  %1  %2"_s.arg(fullNames({ServiceId::of(*row.instance)}, options),
                                   addressText(*row.instance));
    return lines;
}

} // namespace EtcdRegistry::Cli
