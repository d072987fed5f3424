// SPDX-License-Identifier: MIT
#include "model/history/shared/sharedversion.h"

#include "base/secrets.h"
#include "etcd/gatewayjson.h"
#include "layout/layouts.h"

namespace EtcdRegistry {

QByteArray strippedKey(RegistryId registry, const QByteArray &key, qint64 created)
{
    return GatewayJson::bytesOf(publicKey(GatewayJson::keyFrom(key), registry.api(), created));
}

bool holdsSecret(const QByteArray &key)
{
    const QByteArray decoded = QByteArray::fromPercentEncoding(key);
    return maskValue(key) != key || (decoded != key && maskValue(decoded) != decoded);
}

bool stripVersion(RegistryId registry, const AllowList &allowed, SharedEvent &version)
{
    if (!version.isEnd() && !std::exchange(version.isStripped, true)) {
        const Instance instance = layoutOf(registry).decode(
            {.key = GatewayJson::keyFrom(version.key), .value = version.value}, registry.api(), {});
        version.value = allowed.value(instance);
        version.problem = instance.problem;
        version.isDrained = instance.isDrained;
    }
    version.key = strippedKey(registry, version.key, version.created);
    return !holdsSecret(version.key);
}

BatchStripper::BatchStripper(RegistryId registry)
    : m_registry(registry)
    , m_allowed(registry)
{}

void BatchStripper::strip(SharedEvent &version)
{
    m_created.insert(version.key, version.created);
    const bool wasMasked = version.value.contains("***");
    stripVersion(m_registry, m_allowed, version);
    // Neither a mask nor a layout file that this machine lacks makes the instance broken.
    if ((wasMasked && version.problem == Instance::Problem::KeyMismatch)
        || (!descriptionOf(m_registry) && m_registry.layout() != u"native"))
        version.problem = Instance::Problem::None;
}

SharedBatch BatchStripper::stripped(SharedBatch batch)
{
    for (MissedInstance &each : batch.missed)
        strip(each.version);
    for (SharedEvent &each : batch.state)
        strip(each);
    for (SharedEvent &each : batch.events)
        strip(each);
    for (SharedNote &each : batch.notes) {
        if (each.isAboutInstance())
            each.subject = strippedKey(m_registry, each.subject, m_created.value(each.subject));
    }
    return batch;
}

QByteArray markedValue(const SharedEvent &version)
{
    return valueMark(version.isStripped, version.problem, version.isDrained) + version.value;
}

} // namespace EtcdRegistry
