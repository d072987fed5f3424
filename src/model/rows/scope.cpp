// SPDX-License-Identifier: MIT
#include "model/rows/scope.h"

#include "layout/titledlayout.h"

namespace EtcdRegistry {

QString parentNameSpace(const QString &nameSpace)
{
    constexpr int maxDepth = 12; // a key can have thousands of segments
    qsizetype end = 0;
    int depth = 0;
    for (qsizetype i = 1; i + 1 < nameSpace.size() && depth < maxDepth; ++i) {
        if (nameSpace[i] == u'/' && nameSpace[i - 1] != u'/') { // no segment is empty
            end = i;
            ++depth;
        }
    }
    return nameSpace.first(end);
}

Scope Scope::parent() const
{
    if (!nameSpace || isRegistry())
        return {};
    return {service.isNull() ? parentNameSpace(*nameSpace) : *nameSpace, {}, registry};
}

bool Scope::contains(const ServiceId &id) const
{
    if (!service.isNull() && id.name != service)
        return false;
    if (!nameSpace)
        return true;
    return id.registry == registry
           && (service.isNull() ? nameSpace->isEmpty() || isBelow(id.nameSpace, *nameSpace)
                                : id.nameSpace == *nameSpace);
}

} // namespace EtcdRegistry
