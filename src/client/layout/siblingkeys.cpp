// SPDX-License-Identifier: MIT
#include "layout/siblingkeys.h"

#include "etcd/watch.h"
#include "layout/entryreader.h"
#include "layout/layouts.h"

#include <algorithm>

namespace EtcdRegistry {

SiblingKeys::SiblingKeys(RegistryId registry, const QList<Entry> &entries)
    : m_registry(registry)
{
    if (const LayoutDescription *about = descriptionOf(registry); about && about->readsOtherKeys())
        m_about = about;
    take(Listing{.entries = entries}, true);
}

QString SiblingKeys::folded(const QString &key) const
{
    return m_about->isKeyAnyCase ? key.toLower() : key;
}

void SiblingKeys::put(const Entry &entry, bool exists)
{
    const QString name = entry.key.section(u'/', -1);
    const bool isField = m_about->siblings.contains(name, Qt::CaseInsensitive);
    const bool isSibling = isField || name == m_about->signOfLife || name == m_about->leader;
    if (!isSibling
        && (m_about->siblings.isEmpty()
            || folded(name) != folded(m_about->key.suffix().section(u'/', -1))))
        return;
    Sibling &known = m_values[folded(entry.key)];
    if (known.revision > entry.modRevision)
        return;
    bool isInteger = false;
    const qint64 number = entry.value.toLongLong(&isInteger);
    known.revision = entry.modRevision;
    known.key = entry.key;
    known.json = !exists                ? QByteArray()
                 : !isSibling           ? QByteArrayLiteral("true")
                 : isInteger && isField ? QByteArray::number(number)
                                        : Json::quoted(QString::fromUtf8(entry.value));
    m_hasChanged |= isSibling;
}

void SiblingKeys::take(const Listing &listing, bool isReplaced)
{
    if (!m_about)
        return;
    m_values.removeIf(
        [&](auto each) { return isReplaced || each.value().revision <= listing.revision; });
    for (const Entry &entry : listing.entries)
        put(entry, true);
    m_hasChanged = true;
}

void SiblingKeys::take(const Event &event)
{
    if (!m_about)
        return;
    const bool exists = event.kind == Event::Kind::Put;
    if (!event.directory) {
        put(event.entry, exists);
    } else if (!exists) {
        const QString directory = folded(event.entry.key) + u'/';
        m_values.removeIf([&](auto each) { return each.key().startsWith(directory); });
    }
}

QByteArray SiblingKeys::of(const QString &instanceKey) const
{
    if (!m_about)
        return {};
    const QString directory = instanceKey.first(instanceKey.lastIndexOf(u'/') + 1);
    Json::Fields fields;
    for (const QString &name : m_about->siblings) {
        if (const QByteArray json = m_values.value(folded(directory + name)).json; !json.isEmpty())
            fields.append({name, json});
    }
    // Only its absence is a field, because its value changes with every heartbeat.
    if (const QString &name = m_about->signOfLife;
        !name.isEmpty() && m_values.value(folded(directory + name)).json.isEmpty())
        fields.append({name, R"("missing")"});
    if (const QString &name = m_about->leader; !name.isEmpty()) {
        const QString key = directory.first(directory.lastIndexOf(u'/', -2) + 1) + name;
        if (m_values.value(folded(key)).json == Json::quoted(instanceKey.sliced(directory.size())))
            fields.append({name, "true"});
    }
    return fields.isEmpty() ? QByteArray() : Json::object(fields);
}

Instance SiblingKeys::attachedTo(Instance instance) const
{
    if (m_about) {
        instance.siblings = of(instance.key);
        EntryReader(*m_about, instance).describe(instance);
    }
    return instance;
}

QString SiblingKeys::instanceKeyOf(const Sibling &sibling) const
{
    return directoryOf(sibling.key) + m_about->key.suffix().section(u'/', -1);
}

bool SiblingKeys::isOrphan(const Sibling &sibling) const
{
    if (sibling.json.isEmpty()
        || !m_about->siblings.contains(sibling.key.section(u'/', -1), Qt::CaseInsensitive))
        return false;
    const QString key = instanceKeyOf(sibling);
    return m_values.value(folded(key)).json.isEmpty() && layoutOf(m_registry).has(key);
}

bool SiblingKeys::isWeight(const Sibling &sibling) const
{
    return m_about->weight.allowsZero
           && sibling.key.endsWith(u'/' + m_about->weight.path, Qt::CaseInsensitive);
}

QStringList SiblingKeys::orphans() const
{
    QStringList keys;
    for (const Sibling &each : m_values) {
        if (isOrphan(each) && (!isWeight(each) || each.json == "0"))
            keys += each.key;
    }
    keys.sort();
    return keys;
}

QList<Instance> SiblingKeys::leftovers() const
{
    QList<Instance> instances;
    if (!m_about || !m_about->siblings.contains(m_about->weight.path))
        return instances;
    for (const Sibling &each : m_values) {
        if (!isWeight(each) || !isOrphan(each))
            continue;
        const Entry absent{.key = instanceKeyOf(each), .modRevision = each.revision};
        Instance &instance = instances.emplaceBack(
            attachedTo(layoutOf(m_registry).decode(absent, m_registry.api(), {})));
        instance.problem = each.json == "0" ? Instance::Problem::None : Instance::Problem::Unfit;
        instance.isDrained = true;
    }
    std::ranges::sort(instances, {}, &Instance::key);
    return instances;
}

} // namespace EtcdRegistry
