// SPDX-License-Identifier: MIT
#pragma once

#include "layout/nativelayout.h"
#include "model/history/historyreader.h"
#include "model/history/historystore.h"

/// Native v3 instances and changes, for tests and benchmarks that write a history without etcd.
namespace EtcdRegistry::HistoryRecords {

inline HistorySource source(const QString &nameSpace = {})
{
    return {nativeLayout().id(Api::V3), nativeLayout().prefix(nameSpace)};
}

inline Layout::Record record(const QString &service, const QString &host,
                             const QByteArray &version = "v1", const QString &nameSpace = {})
{
    return *nativeLayout().encode({.name = service,
                                   .nameSpace = nameSpace,
                                   .document = R"({"version":")" + version + "\"}",
                                   .hostname = host,
                                   .port = 80});
}

inline InstancePtr instance(const Layout::Record &record, qint64 revision, qint64 created = 0)
{
    return std::make_shared<const Instance>(
        nativeLayout().decode({.key = record.key,
                               .value = record.value,
                               .createRevision = created > 0 ? created : revision,
                               .modRevision = revision,
                               .lease = 7,
                               .hasTtl = true},
                              Api::V3, {}));
}

inline RecordedChange joined(const Layout::Record &record, qint64 revision, qint64 time = 0)
{
    return {Change::Kind::Joined, instance(record, revision), revision, time};
}

inline RecordedChange expired(const Layout::Record &record, qint64 revision, qint64 time = 0)
{
    return {Change::Kind::Expired, instance(record, revision), revision, time};
}

inline HistorySpan spanOf(HistoryStore &store, const HistoryQuery &query = {})
{
    return store
        .read([&](Database &database) { return HistoryReader(database, {source()}).span(query); })
        .value();
}

inline PastState stateOf(HistoryStore &store, const Moment &moment)
{
    return store
        .read(
            [&](Database &database) { return HistoryReader(database, {source()}).stateAt(moment); })
        .value();
}

} // namespace EtcdRegistry::HistoryRecords
