// SPDX-License-Identifier: MIT
#include "model/keys/keyowners.h"

#include "base/kubernetesvalue.h"
#include "base/plaintext.h"
#include "cluster/keysurvey.h"
#include "layout/claims.h"
#include "layout/editrules.h"
#include "layout/layouts.h"
#include "model/rows/registrytitles.h"

#include <QCoreApplication>

namespace EtcdRegistry {

namespace {

struct KeyOwnersText
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::KeyOwners)
};

RegistryId registryAt(Api api, const LayoutDescription *about, const QString &root)
{
    return layoutOf(about ? RegistryId(api, about->name, root)
                          : RegistryId(api, ConnectionString().layout))
        .id(api);
}

} // namespace

QString KeyOwner::title() const
{
    return !program.isEmpty() || registry.isNull() ? program
                                                   : RegistryTitles({registry}).registry(registry);
}

QString KeyOwner::label() const
{
    return !program.isEmpty() || registry.isNull() ? program : RegistryTitles().label(registry);
}

QString KeyOwner::refusal() const
{
    return program.isEmpty() ? editRefusal(registry)
                             : KeyOwnersText::tr("The keys of %1 are read-only.").arg(program);
}

KeyOwners::KeyOwners(Api api, const QList<RegistryId> &registries)
    : m_api(api)
{
    for (const RegistryId id : registries) {
        if (!id.isNull() && id.api() == api && std::ranges::count(m_known, id, &Known::id) == 0)
            m_known.append({id, layoutOf(id).prefix({})});
    }
    std::ranges::stable_sort(m_known, std::greater(),
                             [](const Known &known) { return known.prefix.size(); });
}

QString KeyOwners::programOf(const QString &key) const
{
    const QString program = EtcdRegistry::programOf(key);
    return program.isEmpty() && m_api == Api::V2 ? EtcdRegistry::programOf(u'/' + key) : program;
}

/// By the shape of the key alone, so that it also finds broken values.
RegistryId KeyOwners::readOnlyLayoutOf(const QString &key) const
{
    const QString rooted = m_api == Api::V2 ? u'/' + key : key;
    for (const LayoutDescription &about : describedLayouts()) {
        if (!about.written.isEmpty() || about.api.value_or(m_api) != m_api)
            continue;
        for (const QString &root : about.usualRoots()) {
            if (!rooted.startsWith(root.endsWith(u'/') ? root : QString(root + u'/')))
                continue;
            const RegistryId id = registryAt(m_api, &about, root);
            if (!about.siblings.isEmpty() || layoutOf(id).has(key))
                return id;
        }
    }
    return {};
}

KeyOwner KeyOwners::of(const Entry &entry) const
{
    const QString program = programOf(entry.key);
    if (isKubernetesValue(entry.value))
        return {program.isEmpty() ? QStringLiteral("Kubernetes") : program};
    const std::optional<Claim> claim = program.isEmpty() ? bestClaim(entry, m_api) : std::nullopt;
    const RegistryId claimed = claim ? registryAt(m_api, claim->about, claim->root) : RegistryId();
    if (!editRefusal(claimed).isEmpty())
        return {program, claimed, true};
    for (const Known &known : m_known) {
        if (entry.key.startsWith(known.prefix) && layoutOf(known.id).owns(entry))
            return {program, known.id, true};
    }
    if (KeyOwner around = ofPrefix(entry.key); !around.refusal().isEmpty())
        return around;
    if (const RegistryId shaped = readOnlyLayoutOf(entry.key); !shaped.isNull())
        return {program, shaped};
    return {program, claimed, claim.has_value()};
}

KeyOwner KeyOwners::ofPrefix(const QString &prefix) const
{
    const auto found = std::ranges::find_if(m_known, [&](const Known &known) {
        return known.prefix.size() > 1 && prefix.startsWith(known.prefix) && !isInferred(known.id);
    });
    return {programOf(prefix), found == m_known.end() ? RegistryId() : found->id};
}

QStringList KeyOwners::prefixes() const
{
    QStringList prefixes;
    for (const Known &known : m_known)
        prefixes.append(known.prefix);
    return prefixes;
}

std::optional<Instance> KeyOwners::instanceOf(const Entry &entry, const KeyOwner &owner)
{
    if (!owner.isInstance)
        return {};
    return layoutOf(owner.registry).decode(entry, owner.registry.api(), Instance::Clock::now());
}

} // namespace EtcdRegistry
