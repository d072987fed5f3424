// SPDX-License-Identifier: MIT
#include "layout/roots.h"

#include "layout/layouts.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {

RegistryId registryOf(const Claim &claim, Api api)
{
    return layoutOf(ConnectionString{.api = api,
                                     .layout = claim.about ? claim.about->name : u"native"_s,
                                     .root = claim.root})
        .id(api);
}

QString asDirectory(const QString &root)
{
    return root.isEmpty() || root.endsWith(u'/') ? root : root + u'/';
}

QString rootedKey(const QString &key, Api api)
{
    return api == Api::V2 && !key.startsWith(u'/') ? u'/' + key : key;
}

const QString *usualRootOf(const LayoutDescription &about, const QString &key)
{
    const auto isAbove = [&](const QString &root) {
        return !root.isEmpty() && key.size() > root.size()
               && (key[root.size()] == u'/' || root.endsWith(u'/')) && key.startsWith(root);
    };
    if (isAbove(about.root))
        return &about.root;
    const auto former = std::ranges::find_if(about.formerRoots, isAbove);
    return former == about.formerRoots.end() ? nullptr : &*former;
}

static bool isCommonRoot(const QString &root)
{
    return root == "/services"_L1 || root == "/service"_L1 || root == "/microservices"_L1
           || root == "/ms"_L1;
}

bool isBelowFrameworkRoot(const QString &key)
{
    return std::ranges::any_of(describedLayouts(), [&](const LayoutDescription &about) {
        const QString *root = about.isBuiltIn ? usualRootOf(about, key) : nullptr;
        return root && !isCommonRoot(*root);
    });
}

} // namespace EtcdRegistry
