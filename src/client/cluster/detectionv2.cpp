// SPDX-License-Identifier: MIT
#include "cluster/detectionv2.h"

#include "base/continuation.h"
#include "layout/layouts.h"

#include <QSet>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {

/// Where frameworks have their services by default: for users who may not list everything.
static QStringList usualDirectories()
{
    QStringList directories{u"services/"_s};
    for (const LayoutDescription &each : describedLayouts()) {
        for (const QString &root : each.usualRoots()) {
            if (each.api != Api::V3 && root.startsWith(u'/'))
                directories.append(root.sliced(1) + u'/');
        }
    }
    directories.removeDuplicates();
    return directories;
}

/// What a layout makes of a listing. Of a long one it reads a part, from all over it, for the
/// user's window waits.
static FoundRegistry read(const QList<Entry> &entries, const Candidate &candidate)
{
    FoundRegistry found = candidate.found;
    found.title = DetectionV2::tr("%1 in the v2 store").arg(found.title);
    found.keys = entries.size();
    constexpr qsizetype mostRead = 2000;
    const qsizetype read = std::min(entries.size(), mostRead);
    QSet<QString> services;
    for (qsizetype i = 0; i < read; ++i) {
        const Instance instance =
            candidate.layout->decode(entries[i * entries.size() / read], Api::V2, {});
        if (instance.problem != Instance::Problem::None)
            continue;
        ++found.instances;
        services.insert(instance.nameSpace + u'/' + instance.service);
    }
    found.services = services.size();
    found.hasMoreServices = read < entries.size();
    found.instances = found.instances * found.keys / std::max<qsizetype>(read, 1);
    return found;
}

DetectionV2::DetectionV2(const ConnectionString &connection)
    : m_connection([&] {
        ConnectionString text = connection;
        text.api = Api::V2;
        text.layout = u"native"_s;
        text.root.clear();
        return text;
    }())
{}

DetectionV2::~DetectionV2()
{
    m_connection.close();
}

QFuture<QList<FoundRegistry>> DetectionV2::look()
{
    return m_connection.open()
           | then(this,
                  [this](const Result<Cluster> &cluster) {
                      return cluster ? sample({QString()}) : ready(QList<Entry>());
                  })
           | then(this, [this](const QList<Entry> &samples) {
                 return count(candidatesFor(samples, Api::V2));
             });
}

/// Some of the entries in these directories, and in some of those below them.
QFuture<QList<Entry>> DetectionV2::sample(const QStringList &directories)
{
    constexpr int most = 1000; // entries of a directory that are looked at
    constexpr qsizetype mostOfEach = 8;
    m_directoriesLeft -= int(directories.size());
    if (directories.isEmpty() || m_directoriesLeft < 0)
        return ready(m_samples);
    QList<QFuture<Result<Listing>>> listings;
    for (const QString &directory : directories)
        listings.append(m_connection.store().peek(directory.toUtf8(), {}, most, true));
    return whenAll(listings, this)
           | then(this, [this, isAll = directories.first().isEmpty()](
                            const QList<Result<Listing>> &done) {
                 QStringList below;
                 for (const Result<Listing> &listing : done) {
                     if (!listing && isAll && listing.error().code == Error::Code::PermissionDenied)
                         return sample(usualDirectories());
                     qsizetype files = 0, further = 0;
                     for (const Entry &entry : listing ? listing->entries : QList<Entry>()) {
                         const bool isDirectory = entry.key.endsWith(u'/');
                         if (isDirectory && (isAll || further++ < mostOfEach))
                             below.append(entry.key);
                         else if (!isDirectory && files++ < mostOfEach)
                             m_samples.append(entry);
                     }
                 }
                 return sample(below);
             });
}

QFuture<QList<FoundRegistry>> DetectionV2::count(const QList<CandidatePtr> &candidates)
{
    if (candidates.isEmpty())
        return ready(QList<FoundRegistry>());
    QList<QFuture<Result<Listing>>> listings;
    for (const CandidatePtr &each : candidates)
        listings.append(m_connection.store().list(each->layout->prefix({})));
    return whenAll(listings, this) | then(this, [candidates](const QList<Result<Listing>> &done) {
               QList<FoundRegistry> all;
               for (qsizetype i = 0; i < done.size(); ++i) {
                   if (done[i])
                       all.append(read(done[i]->entries, *candidates[i]));
               }
               return all;
           });
}

} // namespace EtcdRegistry
