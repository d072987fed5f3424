// SPDX-License-Identifier: MIT
#pragma once

#include "base/api.h"
#include "base/result.h"

#include <QByteArray>
#include <QList>

#include <chrono>
#include <optional>

namespace EtcdRegistry {

constexpr qsizetype maxImportRecords = 1'000'000;

/// One instance in a file for `import`, as the file describes it.
struct ImportRecord
{
    enum class Form : quint8 {
        Export,   ///< a document with its key or TTL, from `export`, `watch` and others
        Document, ///< only a document, from `list --json`
        DumpV2,   ///< any key of etcd, with its raw value
        DumpV3,
    };

    qsizetype line = 0; ///< where it begins, from 1
    Form form = Form::Export;
    bool neverExpires = false;
    bool mayBePermanent = false; ///< from a listing that does not say whether the key expires
    std::optional<std::chrono::milliseconds> ttl{};
    QString layout{}; ///< empty: the file does not say
    QString root{};
    std::optional<Api> api{}; ///< the store that had it; no value: the file does not say
    QString key{};
    QByteArray document{}; ///< compact JSON; in a dump, the value

    bool operator==(const ImportRecord &) const = default;
};

struct ImportRecords
{
    QList<ImportRecord> records;
    bool isTruncated = false; ///< etcdctl was given a --limit
};

/// Parses any sequence of JSON objects and arrays of objects, on one line each or indented. Events
/// of `watch` are replayed, so that only the instances remain that were registered at its end. An
/// error names the line, and the kind of file if that can't be imported. A pure function.
Result<ImportRecords> parseImport(const QByteArray &text);

/// The error, with the number of the line before it.
Error errorInLine(qsizetype line, const QString &reason);

} // namespace EtcdRegistry
