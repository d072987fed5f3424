// SPDX-License-Identifier: MIT
#include "model/compare/sources.h"

#include "base/audience.h"
#include "base/jsonpath.h"
#include "base/plaintext.h"
#include "base/userfile.h"
#include "base/workers.h"
#include "layout/layouts.h"
#include "model/transfer/recordplace.h"

#include <QDir>
#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {
namespace {

class SideReader
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::Comparison)
public:
    SideReader(const QString &title, const ConnectionString &hint)
        : m_side{.title = title, .isFile = true, .hasSiblings = false}
        , m_hint{.layout = hint.layout, .root = hint.root}
    {}

    static QString titleOf(const QString &path)
    {
        return path == "-"_L1 ? tr("standard input") : plainLine(QDir::toNativeSeparators(path));
    }

    static QString tableRefusal(const QString &title)
    {
        return tr("%1 is an exported table, which has no documents to compare. Choose a JSON Lines "
                  "snapshot, or the cluster at an earlier time.")
            .arg(title);
    }

    Result<CompareSide> read(const QByteArray &text)
    {
        const Result<ImportRecords> file = parseImport(text);
        if (!file)
            return failure(file.error());
        for (const ImportRecord &record : file->records) {
            if (const Result<void> added = add(record); !added)
                return failure(errorInLine(record.line, added.error().detail));
        }
        if (m_side.instances.isEmpty()) {
            return Error{.code = Error::Code::InvalidArgument,
                         .detail = tr("%1 contains no instances. Check that the export succeeded.")
                                       .arg(m_side.title)};
        }
        if (file->isTruncated)
            m_side.gaps += tr("The file is incomplete: etcdctl was run with --limit.");
        if (m_skipped > 0)
            m_side.notes += tr("Keys in %1 that are not instances of a known layout: %2.")
                                .arg(m_side.title, QString::number(m_skipped));
        if (m_repeated > 0)
            m_side.notes += tr("Repeated keys in %1, of which the last counts: %2.")
                                .arg(m_side.title, QString::number(m_repeated));
        return m_side;
    }

private:
    Error failure(Error error) const
    {
        error.detail = tr("%1: %2").arg(m_side.title, error.detail);
        return error;
    }

    Result<void> add(ImportRecord record)
    {
        if (!descriptionOf(m_hint))
            followRegistry(record, true);
        if (record.form == ImportRecord::Form::Document) {
            if (Result<void> located = locateDocument(record, m_hint); !located)
                return located;
        } else if (!record.key.isEmpty() ? !locate(record, m_hint) && isDump(record)
                                         : isDump(record)) {
            ++m_skipped;
            return {};
        }
        const ConnectionString from = sourceOf(record, m_hint);
        if (Result<void> known = checkLayout(from); !known)
            return known;
        const Result<QByteArray> value = valueOf(record, from);
        if (!value)
            return value.error();
        Entry entry{.key = record.key, .value = *value};
        if (entry.key.isEmpty()) {
            const auto encoded = layoutOf(from).encode(
                {.name = Json::text(Json::valueAt(*value, u"name")), .document = *value});
            if (!encoded)
                return encoded.error();
            entry = {.key = encoded->key, .value = encoded->value};
        }
        PackedInstancePtr instance(layoutOf(from).decode(entry, from.api.value_or(Api::V3), {}));
        // Documents without keys may be those of several namespaces.
        if (const auto earlier = m_places.constFind(instance->id());
            earlier != m_places.cend() && !record.key.isEmpty()) {
            ++m_repeated;
            m_side.instances[*earlier] = std::move(instance);
        } else {
            m_places.insert(instance->id(), m_side.instances.size());
            m_side.instances.append(std::move(instance));
        }
        return {};
    }

    CompareSide m_side;
    const ConnectionString m_hint;
    QHash<InstanceId, qsizetype> m_places; ///< in m_side.instances
    qsizetype m_skipped = 0;
    qsizetype m_repeated = 0;
};

} // namespace

Result<CompareSide> parseSide(const QByteArray &text, const QString &title,
                              const ConnectionString &hint)
{
    Result<CompareSide> side = SideReader(title, hint).read(text);
    // The window exports tables, as CSV, TSV or JSON.
    static const QRegularExpression table(uR"(^("?\w+"?[,;\t]|\[\s*\{"state":))"_s);
    if (side || !QString::fromUtf8(text.left(100)).contains(table))
        return side;
    Error error = side.error();
    error.detail = forAudience(error.detail, SideReader::tableRefusal(title));
    return error;
}

CompareSource fileSource(const QString &path, const ConnectionString &hint)
{
    return [path, hint](Workers &workers) {
        return workers.run([path, hint]() -> Result<CompareSide> {
            const Result<QByteArray> text = readUserFile(path, FileKind::Import);
            if (!text)
                return text.error();
            return parseSide(*text, SideReader::titleOf(path), hint);
        });
    };
}

} // namespace EtcdRegistry
