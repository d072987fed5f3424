// SPDX-License-Identifier: MIT
#pragma once

#include "live/replay.h"
#include "model/history/historystore.h"

#include <map>
#include <set>

namespace EtcdRegistry {

/// Stores a registry's states at some revisions of a gap that is not replayed: at both ends, at
/// growing distances from the later one, and where a service vanished. etcd reads
/// only the registry's keys for these. For one run(); the store and the replay must outlive it.
class GapSampler : public QObject
{
public:
    using Outcome = Result<HistoryStore::Outcome>;

    /// `instances`: about how many the registry has, which limits the number of samples.
    GapSampler(HistoryStore &store, HistorySource source, Replay &replay, qsizetype instances);

    /// Samples the revisions from `first` to `last`. A gap before `first` counts as compacted.
    QFuture<Outcome> run(qint64 first, qint64 last);

private:
    QFuture<Outcome> listNext();
    QFuture<Outcome> bisect();
    QFuture<Outcome> write();

    HistoryStore &m_store;
    const HistorySource m_source;
    Replay &m_replay;
    const qsizetype m_maxSamples; ///< of each kind, beside the ends
    std::set<qint64> m_waiting;
    std::map<qint64, PackedInstances> m_states;
    bool m_hasBisected = false;
};

} // namespace EtcdRegistry
