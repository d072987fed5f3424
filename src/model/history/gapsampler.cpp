// SPDX-License-Identifier: MIT
#include "model/history/gapsampler.h"

#include "layout/layouts.h"

#include <array>

namespace EtcdRegistry {

constexpr qsizetype maxSampledInstances = 30'000;
constexpr qsizetype maxGapSamples = 8;

GapSampler::GapSampler(HistoryStore &store, HistorySource source, Replay &replay,
                       qsizetype instances)
    : m_store(store)
    , m_source(std::move(source))
    , m_replay(replay)
    , m_maxSamples(std::min(maxGapSamples, maxSampledInstances / (instances + 1)))
{}

QFuture<GapSampler::Outcome> GapSampler::run(qint64 first, qint64 last)
{
    // In 128ths of the gap before its end: doubling, and evenly spaced in the older half
    constexpr std::array<int, maxGapSamples> distances{64, 32, 16, 96, 8, 112, 80, 4};
    m_waiting = {first, last};
    if (first == 1) // a store begins empty
        m_states[first] = {};
    for (qsizetype i = 0; i < m_maxSamples; ++i)
        m_waiting.insert(last - (last - first) * distances.at(i) / 128);
    return listNext();
}

QFuture<GapSampler::Outcome> GapSampler::listNext()
{
    if (m_waiting.empty())
        return std::exchange(m_hasBisected, true) ? write() : bisect();
    const qint64 revision = m_waiting.extract(m_waiting.begin()).value();
    if (m_states.contains(revision))
        return listNext();
    return m_replay.list(revision)
           | then(this, [this, revision](const Result<QList<Entry>> &entries) {
                 if (!entries)
                     return ready(Outcome(entries.error()));
                 // Not in this thread, which has the live view to serve.
                 const auto decode = [entries,
                                      &layout = layoutOf(m_source.registry)](HistoryStore &) {
                     PackedInstances instances;
                     for (const Entry &entry : layout.ownOf(*entries))
                         instances.append(PackedInstancePtr(layout.decode(entry, Api::V3, {})));
                     return instances;
                 };
                 return m_store.run(decode)
                        | then(this, [this, revision](const PackedInstances &instances) {
                              m_states[revision] = instances;
                              return listNext();
                          });
             });
}

/// For the services that the last state lacks, the latest first.
QFuture<GapSampler::Outcome> GapSampler::bisect()
{
    QSet<ServiceId> seen;
    QList<QFuture<Result<qint64>>> searches;
    for (auto state = m_states.crbegin(); state != m_states.crend() && m_maxSamples > 0; ++state) {
        for (const PackedInstancePtr &instance : state->second) {
            const ServiceId service = ServiceId::of(*instance);
            if (!seen.contains(service) && state != m_states.crbegin()
                && searches.size() < m_maxSamples)
                searches += m_replay.findDisappearance(
                    layoutOf(service.registry).prefix(service.nameSpace, service.name),
                    state->first, std::prev(state)->first);
            seen.insert(service);
        }
    }
    return whenAll(searches, this) | then(this, [this](const QList<Result<qint64>> &revisions) {
               for (const Result<qint64> &revision : revisions) {
                   if (!revision)
                       return ready(Outcome(revision.error()));
                   m_waiting.insert({*revision - 1, *revision});
               }
               return listNext();
           });
}

QFuture<GapSampler::Outcome> GapSampler::write()
{
    return m_store.run(
        [source = m_source, states = std::exchange(m_states, {})](HistoryStore &store) -> Outcome {
            const qint64 first = states.begin()->first;
            for (const auto &[revision, instances] : states) {
                const HistoryStore::Outcome outcome =
                    store.write(source, Baseline{revision, instances}, 0,
                                revision == first ? GapReason::Compacted : GapReason::TooOld);
                if (outcome != HistoryStore::Outcome::Written)
                    return outcome;
            }
            return store.write(source, [&](FeedWriter &writer) {
                writer.setGaps(first, states.rbegin()->first, GapReason::TooOld);
                return HistoryStore::Outcome::Written;
            });
        });
}

} // namespace EtcdRegistry
