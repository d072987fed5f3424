// SPDX-License-Identifier: MIT
#pragma once

#include "etcd/callsv3.h"
#include "etcd/values.h"
#include "etcd/whenthere.h"

#include <QPromise>

#include <memory>
#include <vector>

namespace EtcdRegistry {

class Store;

/// Writes and deletes keys that are on a lease, many together: writes that are asked for in one
/// turn of the event loop are sent in one transaction. One at a time they take several times as
/// long (measured: 3,000 instead of 15,000 a second), and delay the heartbeats.
///
/// A write that is carried out late must change nothing, so each has a guard: a condition that the
/// key is still as we saw it. If one guard fails, etcd carries out none of the writes; then the
/// keys are read, and the writes sent again. Guards and reading need the right to read: a key that
/// the user may only write is sent alone and unguarded, unless it must not replace another's. A
/// first write and a restore check that the key is missing or still ours, which is not atomic.
class WritesV3 : public QObject
{
    Q_OBJECT
public:
    WritesV3(CallsV3 &calls, Store &store); ///< both must outlive it
    ~WritesV3() override;

    // See Store.
    QFuture<Result<Written>> put(const QString &key, const Kept &own, const Lease &lease,
                                 WhenThere whenThere);
    QFuture<Result<bool>> removeOwn(const QString &key, const Lease &lease, WhenThere unseen);

private:
    struct Write;
    using Writes = std::shared_ptr<std::vector<Write>>;

    QFuture<Result<Written>> write(Write &&write);
    void send();
    void sendTogether(const Writes &writes, bool guarded);
    void failed(const Writes &writes, const Error &error, bool guarded);
    void sendIfStillOurs(const Writes &one, qint64 lease);
    static Error needsReadPermission(Error error);
    void sendIfMissing(const Writes &one);
    void lookAndSend(const Writes &writes, bool uncertain);

    CallsV3 &m_calls;
    Store &m_store;
    std::vector<Write> m_waiting; ///< to be sent in the next turn of the event loop
};

} // namespace EtcdRegistry
