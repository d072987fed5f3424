// SPDX-License-Identifier: MIT
#include "layout/registryid.h"

#include <QMutex>

#include <set>
#include <tuple>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {

struct RegistryId::Data
{
    QString layout;
    QString root;
    Api api;

    bool operator<(const Data &other) const
    {
        return std::tie(layout, root, api) < std::tie(other.layout, other.root, other.api);
    }
};

RegistryId::RegistryId(Api api, const QString &layout, const QString &root)
{
    static QBasicMutex mutex;
    static auto *const interned = new std::set<Data>; // IDs may outlive static destructors
    const QMutexLocker lock(&mutex);
    d = &*interned->insert({layout, root, api}).first;
}

Api RegistryId::api() const
{
    return d ? d->api : Api::V3;
}

QString RegistryId::layout() const
{
    return d ? d->layout : QString();
}

QString RegistryId::root() const
{
    return d ? d->root : QString();
}

QString RegistryId::toString() const
{
    if (!d)
        return {};
    const QString text = (d->api == Api::V2 ? u"v2:"_s : u"v3:"_s) + d->layout;
    return d->root.isEmpty() ? text : text + u':' + d->root;
}

RegistryId RegistryId::fromString(const QString &text)
{
    const QString api = text.section(u':', 0, 0);
    const QString layout = text.section(u':', 1, 1);
    if ((api != "v2"_L1 && api != "v3"_L1) || layout.isEmpty())
        return {};
    return {api == "v2"_L1 ? Api::V2 : Api::V3, layout, text.section(u':', 2)};
}

bool RegistryId::operator<(RegistryId other) const
{
    return d != other.d && other.d && (!d || *d < *other.d);
}

} // namespace EtcdRegistry
