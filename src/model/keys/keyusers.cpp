// SPDX-License-Identifier: MIT
#include "model/keys/keyusers.h"

#include "layout/layouts.h"
#include "model/keys/clusterkeys.h"
#include "model/session/session.h"

#include <QCoreApplication>

namespace EtcdRegistry {

namespace {

struct KeyUsersText
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::KeyUsers)
};

} // namespace

KeyUsers::KeyUsers(const ClusterKeys &keys, Api api)
    : m_owners(keys.owners(api))
{
    const RegistryList &registries = keys.session().registries();
    QSet<RegistryId> withoutOwnRoot;
    for (const auto all = registries.shown() + registries.choices().keys();
         const RegistryId id : all) {
        if (id.isNull() || id.api() != api)
            continue;
        if (const QString root = layoutOf(id).prefix({}); root.size() > 1 && !isInferred(id))
            m_prefixes[id] = QStringList{root};
        else
            withoutOwnRoot += id;
    }
    for (const ServiceCounts &each : keys.session().services()) {
        if (!withoutOwnRoot.contains(each.registry))
            continue;
        const QString prefix = layoutOf(each.registry).prefix(each.nameSpace, each.service);
        if (prefix.size() > 1)
            m_prefixes[each.registry] += prefix;
    }
    for (QStringList &prefixes : m_prefixes)
        prefixes.sort();
}

QString KeyUsers::ofPrefix(const QString &prefix) const
{
    return prefix.isEmpty() ? QString() : textOf(prefix, true);
}

QString KeyUsers::ofKey(const QString &key) const
{
    return textOf(key, false);
}

QString KeyUsers::textOf(const QString &text, bool isPrefix) const
{
    constexpr qsizetype maxNamed = 2;
    QList<KeyOwner> users;
    if (const KeyOwner owner = m_owners.ofPrefix(text); !owner.program.isEmpty())
        users += owner;
    for (auto each = m_prefixes.cbegin(); each != m_prefixes.cend(); ++each) {
        const auto next = std::upper_bound(each->cbegin(), each->cend(), text);
        if ((next != each->cbegin() && text.startsWith(*std::prev(next)))
            || (isPrefix && next != each->cend() && next->startsWith(text)))
            users += KeyOwner{.registry = each.key()};
    }
    QStringList labels;
    for (const KeyOwner &user : std::as_const(users))
        labels += user.label();
    labels.removeDuplicates();
    if (labels.size() == 1 && !users.constFirst().refusal().isEmpty())
        return KeyUsersText::tr("%1, read-only").arg(labels.constFirst());
    if (labels.size() > maxNamed)
        labels = labels.first(maxNamed)
                 << KeyUsersText::tr("%L1 more").arg(labels.size() - maxNamed);
    return labels.join(KeyUsersText::tr(", "));
}

} // namespace EtcdRegistry
