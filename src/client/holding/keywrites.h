// SPDX-License-Identifier: MIT
#pragma once

#include "layout/instance.h"

#include <QFuture>
#include <QString>

#include <map>

namespace EtcdRegistry {

/// Remembers which keys have writes that are under way, or that etcd may still carry out although
/// they failed or were given up: it was seen to do so 20 s later.
class KeyWrites
{
public:
    using Clock = Instance::Clock;

    void began(const QString &key, const QFuture<void> &done)
    {
        Write &write = m_writes[key];
        ++write.underWay;
        write.futures.append(done);
    }
    /// mayComeLate: whether etcd may still carry out the write, as its outcome is unknown.
    void ended(const QString &key, bool mayComeLate)
    {
        const auto write = m_writes.find(key);
        if (write == m_writes.end()) // the key was forgotten meanwhile
            return;
        if (--write->second.underWay == 0)
            write->second.futures = {};
        if (mayComeLate)
            write->second.uncertainUntil = Clock::now() + uncertainFor;
    }
    void forget(const QString &key) { m_writes.erase(key); }

    /// Futures that finish when the writes do, even if the key is forgotten meanwhile.
    QList<QFuture<void>> underWay(const QString &key) const
    {
        const auto write = m_writes.find(key);
        return write == m_writes.end() ? QList<QFuture<void>>() : write->second.futures;
    }
    bool isUnderWay(const QString &key) const { return !underWay(key).isEmpty(); }
    bool isUncertain(const QString &key) const
    {
        const auto write = m_writes.find(key);
        return write != m_writes.end()
               && (write->second.underWay > 0 || write->second.uncertainUntil > Clock::now());
    }

private:
    static constexpr auto uncertainFor = std::chrono::seconds(30);

    struct Write
    {
        int underWay = 0;
        QList<QFuture<void>> futures;
        Clock::time_point uncertainUntil;
    };

    std::map<QString, Write> m_writes;
};

} // namespace EtcdRegistry
