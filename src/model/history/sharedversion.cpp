// SPDX-License-Identifier: MIT
#include "model/history/sharedversion.h"

#include "base/secrets.h"
#include "etcd/gatewayjson.h"
#include "layout/layouts.h"

namespace EtcdRegistry {

// Marks are letters, as ChangeRater would take a digit for a part of the document's numbers.
constexpr char wholeMark = 'W';
constexpr char firstStrippedMark = 'a';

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
    const int state = 2 * int(version.problem) + int(version.isDrained);
    return (version.isStripped ? char(firstStrippedMark + state) : wholeMark) + version.value;
}

Instance decodeMarked(RegistryId registry, Entry entry)
{
    const char mark = entry.value.front();
    entry.value.remove(0, 1);
    Instance instance = layoutOf(registry).decode(entry, registry.api(), {});
    if (mark == wholeMark)
        return instance;
    // What is left may lack required fields and contradict its key, so the recorder's finding
    // counts. But no forgery may pass other text off as JSON.
    if (instance.problem != Instance::Problem::NotAnObject)
        instance.problem = Instance::Problem((mark - firstStrippedMark) / 2);
    instance.isDrained = (mark - firstStrippedMark) % 2 != 0;
    instance.isStripped = true;
    instance.url = publicAddress(instance.url); // see publicKey()
    return instance;
}

} // namespace EtcdRegistry
