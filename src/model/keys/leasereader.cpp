// SPDX-License-Identifier: MIT
#include "model/keys/leasereader.h"

#include "model/session/session.h"

namespace EtcdRegistry {

LeaseReader::LeaseReader(ClusterKeys &keys, int queriesPerSecond)
    : m_keys(keys)
    , m_queriesPerTick(std::max(queriesPerSecond / 10, 1))
{
    m_tick.setInterval(1000 * m_queriesPerTick / std::max(queriesPerSecond, 1));
    m_tick.setSingleShot(true);
    m_allowance = m_queriesPerTick;
    connect(&m_tick, &QTimer::timeout, this, [this] {
        m_allowance = m_queriesPerTick;
        dispatch();
    });
}

void LeaseReader::stop()
{
    m_requests = std::make_unique<QObject>();
    m_pager.reset();
    m_waiting.clear();
    m_urgent.clear();
    m_inFlight = 0;
    m_isRunning = m_isListed = false;
}

void LeaseReader::start()
{
    stop();
    m_isRunning = true;
    const QList<Node> &nodes = m_keys.session().nodes();
    const auto leader =
        std::ranges::find_if(nodes, [](const Node &node) { return node.leader && node.reachable; });
    m_keys.v3().leases(leader == nodes.end() ? QUrl() : leader->endpoint)
        | then(m_requests.get(), [this](const Result<QList<qint64>> &ids) {
              m_isRestricted = !ids && ids.error().code == Error::Code::PermissionDenied;
              if (!m_isRestricted)
                  return ids ? takeList(*ids) : finish(ids.error());
              m_pager = m_keys.v3().list(
                  {}, modeWithLeases(m_keys.session().cluster().value_or(Cluster()).version));
              scanKeys({});
          });
}

void LeaseReader::scanKeys(QSet<qint64> found)
{
    auto take = [this, found = std::move(found)](const Result<KeyPage> &page) mutable {
        if (!page)
            return finish(page.error());
        for (const KeyItem &item : page->items) {
            if (item.entry.lease != 0)
                found.insert(item.entry.lease);
        }
        page->isLast ? takeList(found.values()) : scanKeys(std::move(found));
    };
    m_pager->next() | then(m_requests.get(), std::move(take));
}

void LeaseReader::takeList(const QList<qint64> &ids)
{
    m_waiting = ids;
    m_isListed = true;
    Q_EMIT listed(ids);
    dispatch();
}

void LeaseReader::readFirst(const QList<qint64> &ids)
{
    m_urgent = ids;
    dispatch();
}

void LeaseReader::dispatch()
{
    constexpr int maxInFlight = 4; // heartbeats need a connection too
    while (m_allowance > 0 && m_inFlight < maxInFlight
           && !(m_urgent.isEmpty() && m_waiting.isEmpty())) {
        const qint64 id = (m_urgent.isEmpty() ? m_waiting : m_urgent).takeFirst();
        --m_allowance;
        ++m_inFlight;
        if (!m_tick.isActive())
            m_tick.start();
        m_keys.v3().lease(id)
            | then(m_requests.get(), [this, id](const Result<LeaseDetails> &lease) {
                  --m_inFlight;
                  if (lease)
                      Q_EMIT read(*lease);
                  else if (lease.error().code == Error::Code::NotFound)
                      Q_EMIT gone(id);
                  else
                      return finish(lease.error());
                  dispatch();
              });
    }
    if (m_isListed && m_inFlight == 0 && m_waiting.isEmpty() && m_urgent.isEmpty())
        finish({});
}

void LeaseReader::finish(const std::optional<Error> &error)
{
    stop();
    Q_EMIT finished(error);
}

} // namespace EtcdRegistry
