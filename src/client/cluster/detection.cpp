// SPDX-License-Identifier: MIT
#include "cluster/detection.h"

#include "cluster/detectionv3.h"

#include <algorithm>

namespace EtcdRegistry {

void Detection::Found::add(const QList<FoundRegistry> &more)
{
    registries += more;
    std::ranges::stable_sort(registries, std::greater(), &FoundRegistry::instances);
}

Detection::Detection(const ConnectionString &connection, QObject *parent)
    : QObject(parent)
    , m_connection(connection)
    , m_v2(m_connection)
    , m_v3(std::make_unique<DetectionV3>(m_connection))
{}

Detection::~Detection()
{
    m_connection.close();
}

void Detection::start()
{
    m_v3->look() | then(this, [this, v2 = m_v2.look()](const Result<Found> &inV3) {
        v2 | then(this, [this, inV3](const QList<FoundRegistry> &inV2) {
            Found all = inV3 ? *inV3 : Found();
            all.add(inV2);
            deleteLater();
            if (!inV3 && inV2.isEmpty())
                Q_EMIT failed(inV3.error());
            else
                Q_EMIT found(all);
        });
    });
}

} // namespace EtcdRegistry
