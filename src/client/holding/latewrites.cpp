// SPDX-License-Identifier: MIT
#include "holding/latewrites.h"

#include "base/continuation.h"
#include "base/log.h"
#include "base/ready.h"

using namespace std::chrono_literals;

namespace EtcdRegistry {

constexpr auto expectedFor = 30s;
constexpr auto lateWriteInterval = 2s;

LateWrites::LateWrites(QObject *parent)
    : QObject(parent)
{
    connect(&m_timer, &QTimer::timeout, this, [this] {
        if (!m_isUndoing) // requests must not pile up at a cluster in trouble
            undo();
    });
}

void LateWrites::expect(Store &store, const Registration &left, Kept own, const Lease &lease,
                        GiveBack giveBack)
{
    own.revision = 0; // that of the late write is unknown
    m_keys[left.key] = {.store = &store,
                        .left = left,
                        .own = std::move(own),
                        .lease = lease,
                        .until = Instance::Clock::now() + expectedFor,
                        .giveBack = std::move(giveBack)};
    if (!m_timer.isActive())
        m_timer.start(lateWriteInterval);
}

QFuture<void> LateWrites::undo()
{
    QList<Lease> unchecked;
    std::erase_if(m_keys, [&unchecked](const auto &each) {
        const Key &key = each.second;
        const bool isOver = key.until < Instance::Clock::now();
        if (isOver && !key.isChecked)
            unchecked += key.lease;
        return isOver;
    });
    for (const Lease &lease : std::as_const(unchecked))
        Q_EMIT unseen(lease);
    if (m_keys.empty())
        m_timer.stop();
    QList<QFuture<void>> removals;
    for (const auto &[name, key] : m_keys)
        removals.emplaceBack(key.giveBack ? giveBackOrRemove(name) : remove(name));
    m_isUndoing = true;
    return whenAll(removals, this) | then(this, [this] { m_isUndoing = false; });
}

QFuture<bool> LateWrites::giveBackOrRemove(const QString &name)
{
    return m_keys.at(name).giveBack()
           | then(this, [this, name](const Result<FormerOwners::Outcome> &outcome) {
                 if (outcome && outcome->isGivenBack)
                     m_keys.erase(name);
                 if (!m_keys.contains(name) || (!outcome && outcome.error().retryable()))
                     return ready(false);
                 m_keys.at(name).giveBack = {};
                 return remove(name);
             });
}

QFuture<bool> LateWrites::remove(const QString &name)
{
    const Key &key = m_keys.at(name);
    return key.store->removeOwn(name, key.own, key.lease, WhenThere::Refuse)
           | then(this, [this, left = key.left, lease = key.lease](const Result<bool> &removed) {
                 if (const auto found = m_keys.find(left.key); found != m_keys.end())
                     found->second.isChecked = bool(removed);
                 if (!removed && removed.error().code == Error::Code::PermissionDenied)
                     Q_EMIT unseen(lease);
                 if (!removed || !*removed)
                     return false;
                 qCInfo(logRegistry) << "a delayed write recreated" << left.key;
                 Q_EMIT leftAgain(left);
                 return true;
             });
}

} // namespace EtcdRegistry
