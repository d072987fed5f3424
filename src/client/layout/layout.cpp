// SPDX-License-Identifier: MIT
#include "layout/layout.h"

#include "base/parallel.h"
#include "base/perthread.h"
#include "etcd/leaseid.h"
#include "layout/instanceorder.h"
#include "layout/lockkeys.h"
#include "layout/siblingkeys.h"
#include "layout/snapshot.h"

#include <algorithm>
#include <vector>

namespace EtcdRegistry {

QString directoryOf(const QString &key)
{
    return key.first(key.lastIndexOf(u'/') + 1);
}

QList<Entry> Layout::ownOf(const QList<Entry> &entries, QSet<QString> *others) const
{
    std::vector<char> isOwn(entries.size());
    inParallel(entries.size(), [&](qsizetype i) { isOwn[i] = char(owns(entries[i])); });
    if (std::ranges::count(isOwn, 0) == 0) // which is usual, and copies nothing
        return entries;
    QSet<QString> directories;
    for (qsizetype i = 0; i < entries.size(); ++i) {
        if (isOwn[i] != 0 && hasExpiry(entries[i]))
            directories.insert(directoryOf(entries[i].key));
    }
    QList<Entry> own;
    for (qsizetype i = 0; i < entries.size(); ++i) {
        if (isOwn[i] != 0
            || (directories.contains(directoryOf(entries[i].key))
                && ownsAmongInstances(entries[i])))
            own.append(entries[i]);
        else if (others)
            others->insert(entries[i].key);
    }
    return own;
}

QList<Instance> Layout::decodeAll(const QList<Entry> &entries, Api api,
                                  Instance::Clock::time_point observed) const
{
    const QList<Entry> own = ownOf(entries);
    const SiblingKeys siblings(id(api), entries);
    QList<Instance> instances(own.size());
    inParallel(own.size(), [&, to = instances.data()](qsizetype i) {
        to[i] = siblings.attachedTo(decode(own[i], api, observed));
    });
    if (!std::ranges::is_sorted(instances, instanceLess)) // most listings are
        std::ranges::sort(instances, instanceLess);
    return instances;
}

Instance Layout::instanceOf(const Entry &entry, Api api, Instance::Clock::time_point observed) const
{
    constexpr std::chrono::milliseconds never = std::chrono::years(100);
    Instance instance;
    instance.key = entry.key;
    instance.document = entry.value;
    instance.api = api;
    instance.registry = id(api);
    instance.createRevision = entry.createRevision;
    instance.modRevision = entry.modRevision;
    instance.lease = entry.lease;
    instance.failure = markOf(entry.lease).failure;
    instance.hasTtl = entry.hasTtl;
    instance.observed = observed;
    instance.ttlTold = entry.granted.has_value();
    if (entry.timeLeft) {
        instance.ttl = entry.granted ? entry.granted : entry.timeLeft;
        instance.expires = observed + *entry.timeLeft;
    }
    if (const auto &left = entry.directoryLeft; left && *left < entry.timeLeft.value_or(never)) {
        instance.hasTtl = true;
        instance.expires = observed + *left;
        instance.cutShort = entry.timeLeft.value_or(never) - *left;
    }
    return instance;
}

void Layout::setPlace(Instance &instance, QStringView service, QStringView nameSpace)
{
    struct Place
    {
        QString service;
        QString nameSpace;
    };
    static PerThread<Place> places;
    places.use([&](Place &last) {
        if (last.service != service)
            last.service = service.toString();
        if (last.nameSpace != nameSpace)
            last.nameSpace = nameSpace.toString();
        instance.service = last.service;
        instance.nameSpace = last.nameSpace;
    });
}

QString Layout::addressOf(const QString &hostname, const QString &port)
{
    const bool isBareV6 = hostname.contains(u':') && !hostname.startsWith(u'[');
    const QString host = isBareV6 ? u'[' + hostname + u']' : hostname;
    return port.isEmpty() ? host : host + u':' + port;
}

} // namespace EtcdRegistry
