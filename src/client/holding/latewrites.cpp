// SPDX-License-Identifier: MIT
#include "holding/latewrites.h"

#include "base/continuation.h"
#include "base/log.h"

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

void LateWrites::expect(Store &store, const Registration &left, Kept own, const Lease &lease)
{
    own.revision = 0; // that of the late write is unknown
    m_keys[left.key] = {&store, left, std::move(own), lease, Instance::Clock::now() + expectedFor};
    if (!m_timer.isActive())
        m_timer.start(lateWriteInterval);
}

QFuture<void> LateWrites::undo()
{
    std::erase_if(m_keys,
                  [](const auto &key) { return key.second.until < Instance::Clock::now(); });
    if (m_keys.empty())
        m_timer.stop();
    QList<QFuture<void>> removals;
    for (const auto &[name, key] : m_keys) {
        removals.append(
            key.store->removeOwn(name, key.own, key.lease, WhenThere::Refuse)
            | then(this, [this, left = key.left, lease = key.lease](const Result<bool> &removed) {
                  if (!removed && removed.error().code == Error::Code::PermissionDenied)
                      Q_EMIT unseen(lease);
                  if (!removed || !*removed)
                      return;
                  qCInfo(logRegistry) << "a delayed write recreated" << left.key;
                  Q_EMIT leftAgain(left);
              }));
    }
    m_isUndoing = true;
    return whenAll(removals, this) | then(this, [this] { m_isUndoing = false; });
}

} // namespace EtcdRegistry
