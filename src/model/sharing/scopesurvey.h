// SPDX-License-Identifier: MIT
#pragma once

#include "model/history/shared/sharedstatus.h"
#include "model/sharing/sharedkeys.h"

#include <QDeadlineTimer>

namespace EtcdRegistry {

class HistoryStore;

/// Why a recorder of these sources must leave the lock to others, and what to do, in sentences.
/// Empty: it would replace nothing that it does not cover. `followsAllRoots`: it detects
/// registries. `now` is on etcd's clock. Pure; any thread.
QString scopeConflict(const QList<SharedScope> &stored, const QList<HistorySource> &sources,
                      bool followsAllRoots, EpochMs now);

/// Finds out what the shared history covers, for a recorder that is not writing it. It reads only
/// the last batch of each registry. Lives in the thread of `keys`; both arguments must outlive it.
class ScopeSurvey : public QObject
{
public:
    ScopeSurvey(SharedKeys &keys, HistoryStore &store);

    /// Sends requests at most every 10 s. The result says whether it has.
    QFuture<Result<bool>> refresh();
    const QList<SharedScope> &scopes() const { return m_scopes; } ///< in etcd's time
    void setScopes(const QList<SharedScope> &scopes)
    {
        m_scopes = scopes;
    } ///< as a writer has found them

private:
    SharedKeys &m_keys;
    HistoryStore &m_store; ///< in whose thread batches are decoded
    QList<SharedScope> m_scopes;
    QStringList m_lastKeys;
    QDeadlineTimer m_next;
};

} // namespace EtcdRegistry
