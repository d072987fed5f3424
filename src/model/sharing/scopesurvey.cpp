// SPDX-License-Identifier: MIT
#include "model/sharing/scopesurvey.h"

#include "base/keyvalues.h"
#include "base/plaintext.h"
#include "model/base/shellword.h"
#include "model/history/historystore.h"

#include <QCoreApplication>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace EtcdRegistry {

namespace {

struct ScopeSurveyText
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::ScopeSurvey)
};

QList<SharedScope> scopesOfLastBatches(QList<Entry> segments, quint64 clusterId)
{
    std::ranges::sort(segments, {}, &Entry::key);
    QMap<RegistryId, QList<Entry>> byRegistry;
    for (const Entry &each : std::as_const(segments))
        byRegistry[registryOfSegment(each.key)] += each;
    QList<SharedScope> scopes;
    for (const auto &[registry, parts] : keyValues(byRegistry)) {
        qint64 budget = maxSharedCost;
        const DecodedBatch last = decodeBatches(parts, clusterId, budget).constLast();
        if (last.fault == DecodedBatch::Fault::None)
            scopes += SharedScope::after(registry, last.batch, last.place.lease);
    }
    return scopes;
}

} // namespace

QString scopeConflict(const QList<SharedScope> &stored, const QList<HistorySource> &sources,
                      bool followsAllRoots, EpochMs now)
{
    for (const SharedScope &scope : stored) {
        const auto isRival = [&](const HistorySource &each) {
            if (each.registry == scope.registry)
                return !scope.prefix.startsWith(each.prefix)
                       || (!each.viewer.isEmpty() && !scope.isPartial);
            return !followsAllRoots && each.registry.api() == scope.registry.api()
                   && each.registry.layout() == scope.registry.layout();
        };
        const auto rival = std::ranges::find_if(sources, isRival);
        if (rival == sources.end() || scope.isAbandoned(now))
            continue;
        const QString own = scopeTitle(rival->registry, rival->prefix);
        return ScopeSurveyText::tr("The recorder on %1 has shared %2, but this one covers only %3. "
                                   "One recorder shares for a "
                                   "cluster, so record all that is needed in one. To replace that "
                                   "history instead, stop its "
                                   "recorder and run: %4")
            .arg(plainText(scope.recorder, 64), scopeTitle(scope.registry, scope.prefix),
                 rival->viewer.isEmpty()
                     ? own
                     : ScopeSurveyText::tr("the keys of %1 that its user may read").arg(own),
                 plainLine(u"etcdctl del --prefix "_s + shellWord(sharedPrefixOf(scope.registry))));
    }
    return {};
}

ScopeSurvey::ScopeSurvey(SharedKeys &keys, HistoryStore &store)
    : m_keys(keys)
    , m_store(store)
{}

QFuture<Result<bool>> ScopeSurvey::refresh()
{
    if (!m_next.hasExpired())
        return ready(Result<bool>(false));
    const auto keys = std::make_shared<QStringList>();
    const auto decode = [this, keys](const Result<QList<Entry>> &fetched) {
        if (!fetched)
            return ready(Result<bool>(fetched.error()));
        return m_store.run([segments = *fetched, id = m_keys.clusterId()](HistoryStore &) {
            return scopesOfLastBatches(segments, id);
        }) | then(this, [this, keys](const QList<SharedScope> &scopes) {
                   m_scopes = scopes;
                   m_lastKeys = *keys;
                   return Result<bool>(true);
               });
    };
    return m_keys.list() | then(this, [this, keys, decode](const Result<SharedListing> &listed) {
               if (!listed)
                   return ready(Result<bool>(listed.error()));
               for (const auto all = listed->segmentKeys(); const QStringList &each : all)
                   *keys += lastBatchOf(each);
               m_next.setRemainingTime(10s);
               return *keys == m_lastKeys && !keys->isEmpty()
                          ? ready(Result<bool>(true))
                          : m_keys.fetch(*keys) | then(this, decode);
           });
}

} // namespace EtcdRegistry
