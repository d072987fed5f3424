// SPDX-License-Identifier: MIT
#pragma once

#include "layout/instance.h"

#include <QFuture>
#include <QMap>
#include <QString>

#include <map>

namespace EtcdRegistry {

/// Remembers which keys have writes that are under way, or that etcd may still carry out although
/// they failed or were given up: it was seen to do so 20 s later.
class KeyWrites
{
public:
    using Clock = Instance::Clock;

    qint64 nextId() { return ++m_lastId; }
    void began(const QString &key, qint64 id, const QFuture<void> &done)
    {
        m_writes[key].underWay.insert(id, done);
    }
    /// mayComeLate: whether etcd may still carry out the write, as its outcome is unknown.
    void ended(const QString &key, qint64 id, bool mayComeLate)
    {
        const auto write = m_writes.find(key);
        if (write == m_writes.end()) // the key was forgotten meanwhile
            return;
        auto &pending = write->second.underWay;
        pending.remove(id);
        if (pending.isEmpty())
            pending = {}; // frees its memory
        if (mayComeLate)
            write->second.uncertainUntil = Clock::now() + uncertainFor;
    }
    void forget(const QString &key) { m_writes.erase(key); }

    /// Futures that finish when the writes do, even if the key is forgotten meanwhile.
    QList<QFuture<void>> underWay(const QString &key) const
    {
        const auto write = m_writes.find(key);
        return write == m_writes.end() ? QList<QFuture<void>>() : write->second.underWay.values();
    }
    bool isUnderWay(const QString &key) const { return !underWay(key).isEmpty(); }
    bool isUncertain(const QString &key) const
    {
        const auto write = m_writes.find(key);
        return write != m_writes.end()
               && (!write->second.underWay.isEmpty()
                   || write->second.uncertainUntil > Clock::now());
    }

private:
    static constexpr auto uncertainFor = std::chrono::seconds(30);

    struct Write
    {
        QMap<qint64, QFuture<void>> underWay;
        Clock::time_point uncertainUntil;
    };

    std::map<QString, Write> m_writes;
    qint64 m_lastId = 0;
};

} // namespace EtcdRegistry
