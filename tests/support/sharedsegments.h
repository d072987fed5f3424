// SPDX-License-Identifier: MIT
#pragma once

#include "etcd/gatewayjson.h"
#include "model/history/historyreader.h"
#include "model/history/historystore.h"
#include "model/sharing/publisher.h"

namespace EtcdRegistry {

/// A recorder and the keys that it shares, for tests and benchmarks that control time.
struct SharedSegments
{
    static constexpr quint64 clusterId = 7;

    /// A new recorder process, which continues from the keys.
    void restart()
    {
        publisher.emplace(Publisher::Identity{recorder, clusterId, ++lease}, keys.values());
    }

    /// Only the first `maxPuts` of its puts arrive.
    void apply(const SharedWrite &write, qsizetype maxPuts = -1)
    {
        for (const KeyRange &range : write.deletions)
            keys.erase(std::as_const(keys).lowerBound(GatewayJson::keyFrom(range.begin)),
                       std::as_const(keys).lowerBound(GatewayJson::keyFrom(range.end)));
        for (const Entry &each : write.puts.mid(0, maxPuts)) {
            keys.insert(each.key, each);
            writtenBytes += each.key.size() + each.value.size();
        }
        writes += write.isEmpty() ? 0 : 1;
    }

    Publisher::Plan plan(HistoryStore &store, const QList<HistorySource> &sources,
                         Publisher::Round round)
    {
        if (!publisher)
            restart();
        if (!round.verdict)
            round.verdict = std::make_shared<const RowsUpdate>();
        return store.read([&](Database &own) { return publisher->next(own, sources, round); })
            .value();
    }

    /// With the whole backlog. Returns the last plan.
    Publisher::Plan publish(HistoryStore &store, const QList<HistorySource> &sources,
                            const Publisher::Round &round = {})
    {
        for (;;) {
            Publisher::Plan next = plan(store, sources, round);
            if (next.isOverBudget)
                publisher.reset();
            else
                apply(next.write);
            if (!next.hasMore || next.isOverBudget)
                return next;
        }
    }

    bool readInto(HistoryStore &visitor, SharedHistory::Context context = {}) const
    {
        context.clusterId = clusterId;
        return visitor.shared().update(keys.values(), context);
    }

    qint64 bytes() const
    {
        qint64 sum = 0;
        for (const Entry &each : keys)
            sum += each.key.size() + each.value.size();
        return sum;
    }

    QString recorder = QStringLiteral("ops-1");
    QMap<QString, Entry> keys{};
    std::optional<Publisher> publisher{};
    qint64 lease = 0;
    qint64 writtenBytes = 0;
    int writes = 0;
};

/// The own history joined with the shared one.
inline HistorySpan joinedSpan(HistoryStore &store, const QList<HistorySource> &sources,
                              const HistoryQuery &query = {})
{
    const auto read = [&](Database &database) {
        return store.withShared(sources, [&](const SharedView &shared) {
            return HistoryReader(database, sources, shared).span(query);
        });
    };
    return store.read(read).value();
}

inline RecentPast joinedPast(HistoryStore &store, const QList<HistorySource> &sources)
{
    return store.read([&](Database &) { return store.recentPast(sources); }).value();
}

} // namespace EtcdRegistry
