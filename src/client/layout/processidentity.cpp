// SPDX-License-Identifier: MIT
#include "layout/processidentity.h"

#include "layout/allowlist.h"
#include "layout/layouts.h"

namespace EtcdRegistry {

static size_t hashOfText(QAnyStringView text)
{
    return qHashBits(text.data(), text.size_bytes());
}

/// A quick test, which spares most URLs the call of publicAddress().
static bool isBareAddress(QAnyStringView url)
{
    const auto mayEndAddress = [](char c) {
        return c <= ' ' || c == '@' || c == '?' || c == '#' || c == ';' || c == ',' || c == '%';
    };
    const auto *const bytes = static_cast<const char *>(url.data());
    return url.size() == url.size_bytes() && std::none_of(bytes, bytes + url.size(), mayEndAddress);
}

/// Without credentials and query, which a shared history lacks.
static size_t hashOfUrl(QAnyStringView url)
{
    if (isBareAddress(url))
        return hashOfText(url);
    const QByteArray address = publicAddress(url.toString()).toUtf8();
    return qHashBits(address.data(), size_t(address.size()));
}

/// A native key is derived from the whole URL, so it also tells apart stripped instances that
/// differed only in their credentials or query.
static bool keyKnowsMoreOfUrl(const PackedInstance &instance)
{
    const QAnyStringView url = instance.view(PackedInstance::Url);
    if ((!instance.isStripped && isBareAddress(url)) || instance.problem != Instance::Problem::None
        || descriptionOf(instance.registry))
        return false;
    if (!instance.isStripped)
        return publicAddress(url.toString()) != url;
    const Entry entry{.key = instance.key(), .value = instance.document()};
    return layoutOf(instance.registry).decode(entry, instance.api, {}).problem
           == Instance::Problem::KeyMismatch;
}

static bool lacksPort(const PackedInstance &instance)
{
    return instance.view(PackedInstance::Port).isEmpty();
}

bool hasSharedKeys(RegistryId registry)
{
    const LayoutDescription *about = descriptionOf(registry);
    return about && about->servicesField >= 0
           && about->fields[about->servicesField].path.contains(R"("*")");
}

size_t addressHash(const PackedInstance &instance)
{
    const QAnyStringView url = instance.view(PackedInstance::Url);
    if (url.isEmpty() || keyKnowsMoreOfUrl(instance))
        return hashOfText(keyView(instance));
    // The native layout derives the key from the URL, so it has no second key for one address.
    const LayoutDescription *about =
        lacksPort(instance) ? descriptionOf(instance.registry) : nullptr;
    if (!about)
        return hashOfUrl(url);
    // A node has no port of its own. In v2, each key has its own TTL.
    if (hasSharedKeys(instance.registry) || (instance.api == Api::V2 && !about->mayBePermanent))
        return hashOfText(keyView(instance));
    return qHashMulti(hashOfUrl(url), instance.lease);
}

bool isSameAddress(const PackedInstance &a, const PackedInstance &b)
{
    return addressHash(a) == addressHash(b)
           || (lacksPort(a) && keyView(a) == keyView(b)
               && hashOfUrl(a.view(PackedInstance::Url)) == hashOfUrl(b.view(PackedInstance::Url)));
}

} // namespace EtcdRegistry
