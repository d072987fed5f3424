// SPDX-License-Identifier: MIT
#include "model/compare/sources.h"

#include "base/continuation.h"
#include "base/ready.h"
#include "base/workers.h"
#include "layout/layouts.h"
#include "model/base/timetext.h"
#include "model/history/history.h"
#include "model/rows/registrytitles.h"
#include "model/session/clusteridentity.h"
#include "model/session/session.h"

#include <algorithm>

namespace EtcdRegistry {
namespace {

struct SessionSourceText
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::Comparison)
};

/// Finishes when the session has listed all its registries, or has failed to connect.
/// `needsHistory`: also those that only the history knows, because they have no keys any more.
QFuture<Result<void>> whenListed(Session &session, bool needsHistory)
{
    auto promise = std::make_shared<QPromise<Result<void>>>();
    promise->start();
    auto *waiter = new QObject(&session);
    const auto check = [&session, needsHistory, promise, waiter] {
        const LiveStatus &status = session.status();
        const History &history = session.history();
        const bool hasFailed = status.freshness == Session::Freshness::Connecting && status.error;
        const bool isSettled = status.freshness == Session::Freshness::Live || status.error;
        const bool awaitsHistory = needsHistory && history.isEnabled() && !history.isOpen()
                                   && history.error().isEmpty() && !status.error;
        if (!hasFailed && (!isSettled || !session.isComplete() || awaitsHistory))
            return;
        promise->addResult(hasFailed ? Result<void>(*status.error) : Result<void>());
        promise->finish();
        session.disconnect(waiter);
        history.disconnect(waiter);
        waiter->deleteLater();
    };
    QObject::connect(&session, &Session::freshnessChanged, waiter, check);
    QObject::connect(&session.history(), &History::statusChanged, waiter, check);
    check();
    return promise->future();
}

/// The side without its instances.
CompareSide placeOf(const Session &session, const QString &title)
{
    const ConnectionString &connection = session.connection();
    const RegistryList &registries = session.registries();
    CompareSide side{.title = title,
                     .addresses = ClusterIdentity::of(session.nodes()).addressesVia(connection),
                     .scope = {.nameSpace = connection.nameSpace},
                     .gaps = registries.errors() + registries.gaps() + registries.limits()};
    const auto isOwn = [own = registries.own()](RegistryId each) {
        return each.layout() == own.layout()
               && comparableRoot(each.root()) == comparableRoot(own.root());
    };
    if (!registries.isAutomatic() && std::ranges::all_of(registries.shown(), isOwn)) {
        side.scope.layout = registries.own().layout();
        side.scope.root = registries.own().root();
        side.gaps = registries.errors() + registries.limits(); // other registries do not matter
    }
    const RegistryList::Choices &choices = registries.choices();
    for (auto each = choices.cbegin(); each != choices.cend(); ++each) {
        if (!*each && !registries.isShown(each.key()))
            side.gaps += SessionSourceText::tr("The registry %1 is hidden in this tab.")
                             .arg(RegistryTitles().registry(each.key()));
    }
    return side;
}

QStringList stalenessOf(const Session &session)
{
    QStringList gaps;
    if (const auto &error = session.status().error)
        gaps += SessionSourceText::tr("The data may be out of date. %1").arg(error->message());
    else if (const auto since = session.silentSince())
        gaps +=
            SessionSourceText::tr("No node has responded since %1.").arg(recentTimeText(*since));
    if (session.isPaused())
        gaps += SessionSourceText::tr("The view is paused. Resume it to compare current data.");
    return gaps;
}

using SideRead = Result<CompareSide>;

/// A source that calls `read` with the session and the workers once the session is listed.
template <typename Read>
CompareSource sourceOfSession(Session &session, const Moment &moment, Read read)
{
    return [session = QPointer<Session>(&session), moment, read](Workers &workers) {
        const Error closed{.code = Error::Code::InvalidArgument,
                           .detail = SessionSourceText::tr("The connection was closed.")};
        if (!session)
            return ready(SideRead(closed));
        const auto detect = [session, moment](const Result<void> &listed) {
            if (!listed || !session || moment.revision == 0 || moment.era != 0)
                return ready(listed);
            // A compacted revision fails here, and is then looked up in the history.
            return session->health().detectAt(moment.revision)
                   | then(session.data(), [session](const Result<void> &found) {
                         return found || !found.error().retryable() ? whenListed(*session, true)
                                                                    : ready(found);
                     });
        };
        return whenListed(*session, !moment.isNull()) | then(&workers, detect)
               | then(&workers, [session, closed, read, &workers](const Result<void> &listed) {
                     return listed && session ? read(*session, workers)
                                              : ready(SideRead(listed ? closed : listed.error()));
                 });
    };
}

} // namespace

CompareSource liveSource(Session &session, const QString &title)
{
    return sourceOfSession(session, {}, [title](const Session &listed, Workers &workers) {
        CompareSide side = placeOf(listed, title);
        side.gaps += stalenessOf(listed);
        return workers.run([side, rows = listed.rows()]() mutable {
            side.instances.reserve(rows.size());
            for (const Row &row : std::as_const(rows)) {
                if (!row.isDeleted)
                    side.instances.append(row.instance);
            }
            return SideRead(std::move(side));
        });
    });
}

Moment shownMoment(const Session &session, const Moment &moment)
{
    const bool isV3Only = session.cluster() && session.cluster()->api == Api::V3;
    return moment.time.isValid() && !isV3Only ? Moment{.time = moment.time} : moment;
}

CompareSource pastSource(Session &session, const QString &title, const Moment &moment)
{
    const QString pastTitle =
        SessionSourceText::tr("%1 at %2").arg(title, shownMoment(session, moment).toString());
    return sourceOfSession(session, moment,
                           [pastTitle, moment](const Session &listed, Workers &workers) {
                               const auto complete = [side = placeOf(listed, pastTitle)](
                                                         const Result<PastState> &state) {
                                   if (!state)
                                       return SideRead(state.error());
                                   CompareSide past = side;
                                   past.hasSiblings = false;
                                   past.gaps += state->unknown;
                                   if (!state->unknown.isEmpty())
                                       past.knownRegistries = state->known;
                                   for (const Instance &each : state->instances)
                                       past.instances.emplaceBack(each);
                                   return SideRead(std::move(past));
                               };
                               return listed.history().stateAt(moment) | then(&workers, complete);
                           });
}

} // namespace EtcdRegistry
