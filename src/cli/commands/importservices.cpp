// SPDX-License-Identifier: MIT
#include "cli/commands/importservices.h"

#include "base/json.h"
#include "base/jsonpath.h"
#include "base/keyvalues.h"
#include "cli/output/output.h"
#include "layout/layouts.h"
#include "layout/nativelayout.h"
#include "model/transfer/recordplace.h"

#include <QCoreApplication>
#include <QMap>
#include <QUrl>

using namespace Qt::StringLiterals;

namespace EtcdRegistry::Cli {
namespace {

class Importer
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::Transfer)
public:
    Importer(const Service &preset, const ConnectionString &connection, QSet<Api> stores)
        : m_preset(preset)
        , m_connection(connection)
        , m_stores(std::move(stores))
    {}

    Result<ImportedServices> convert(const ImportRecords &file)
    {
        constexpr qsizetype manyRecords = 10'000; // fewer take no noticeable time
        qsizetype done = 0;
        for (const ImportRecord &record : file.records) {
            if (const Result<void> added = add(record); !added)
                return errorInLine(record.line, added.error().detail);
            if (file.records.size() > manyRecords)
                tellProgress(++done, file.records.size(), tr("Checking"));
        }
        QStringList warnings;
        if (file.isTruncated)
            warnings += tr("The file is incomplete: etcdctl was run with --limit.");
        for (const auto &[note, seen] : keyValues(m_notes))
            warnings += sentenceOf(note).arg(seen.count).arg(seen.firstLine);
        return ImportedServices{m_services, warnings, m_used};
    }

private:
    using Form = ImportRecord::Form;
    enum class Note { NoRegistry, ReadOnly, Broken, OddKey, NoKey, NoTtl, GetsTtl, MaybePermanent };
    struct Occurrences
    {
        qsizetype count = 0;
        qsizetype firstLine = 0;
    };

    static QString sentenceOf(Note note)
    {
        switch (note) {
        case Note::NoRegistry:
            return tr("Skipped keys that are not instances of a known layout: %1, from line %2.");
        case Note::ReadOnly:
            return tr("Skipped instances of read-only layouts: %1, from line %2.");
        case Note::Broken:
            return tr("Skipped instances that their framework could not read: %1, from line %2.");
        case Note::OddKey:
            return tr("Keys that do not match their document are written unchanged: %1, from line "
                      "%2. Remove the field key to derive it from the document.");
        case Note::NoKey:
            return tr("Documents without a key get the connection's namespace and TTL: %1, from "
                      "line %2.");
        case Note::NoTtl:
            return tr("Keys whose TTL is not in the file get the connection's: %1, from line %2.");
        case Note::GetsTtl:
            return tr("Permanent keys that are converted to this layout get the connection's TTL "
                      "and will expire: %1, from line %2.");
        case Note::MaybePermanent:
            return tr("Keys whose TTL is not in the file are restored as permanent, which is "
                      "normal in their layout: %1, from line %2.");
        }
        Q_UNREACHABLE();
    }

    Result<void> note(Note note, const ImportRecord &record)
    {
        if (Occurrences &seen = m_notes[note]; seen.count++ == 0)
            seen.firstLine = record.line;
        return {};
    }

    static Error refusal(const QString &why)
    {
        return {.code = Error::Code::InvalidArgument, .detail = why};
    }

    /// Tells another registry where the instance is, and what else its owner says of it.
    static void setFrom(Service &service, const Instance &instance, const Layout &layout,
                        const Layout &target)
    {
        const bool isUrl = instance.url.contains("://"_L1);
        const QUrl url(isUrl ? instance.url : "//"_L1 + instance.url);
        service.hostname = url.host().isEmpty() ? instance.hostname : url.host();
        service.port = url.port(instance.port.toInt());
        service.protocol = url.scheme();
        Json::Fields further = Json::fields(layout.furtherFields(instance)).value();
        further.removeIf([&target](const Json::Field &field) {
            return nativeLayout().writes(field.name) || target.writes(field.name);
        });
        service.document = Json::object(further);
    }

    Result<void> add(ImportRecord record)
    {
        followRegistry(record, false);
        // The native layout restores any document below its root, as it did before inference.
        if (isInferred({Api::V3, record.layout}) && m_preset.layout.isEmpty()
            && record.key.startsWith(nativeLayout().prefix({})) && record.document.startsWith('{'))
            record.layout = record.root = QString();
        if (record.form == Form::Document) {
            if (const Result<void> located = locateDocument(record, m_connection); !located)
                return located;
            std::ignore = note(Note::NoKey, record);
        } else if (const bool isLocated = !record.key.isEmpty() && locate(record, m_connection);
                   !isLocated && isDump(record)) {
            return note(Note::NoRegistry, record);
        }
        const ConnectionString from = sourceOf(record, m_connection);
        if (const Result<void> known = checkLayout(from); !known)
            return known;
        // export --layout all has whatever is in the cluster, which must not block the rest.
        const LayoutDescription *about = descriptionOf(from);
        if (about && about->written.isEmpty() && m_preset.layout.isEmpty())
            return note(Note::ReadOnly, record);
        const Result<QByteArray> value = valueOf(record, from);
        if (!value)
            return value.error();
        const Instance instance =
            layoutOf(from).decode({.key = record.key, .value = *value}, Api::V3, {});
        if (about && layoutOf(from).has(record.key) && instance.problem != Instance::Problem::None)
            return note(Note::Broken, record);
        return addService(record, from, instance, *value);
    }

    Result<void> addService(const ImportRecord &record, const ConnectionString &from,
                            const Instance &instance, const QByteArray &value)
    {
        Service service = m_preset;
        service.restores = true;
        if (service.layout.isEmpty()) {
            service.layout = from.layout;
            service.root = from.root;
        }
        if (record.api && m_stores.contains(*record.api) && service.layout == from.layout) {
            service.api = record.api;
            m_used += *record.api;
        }
        const ConnectionString to = connectionFor(service, m_connection);
        const Layout &source = layoutOf(from), &target = layoutOf(to);
        service.ttl = record.ttl.value_or(to.ttl);
        service.heartbeat = std::min(to.heartbeat, service.ttl / 2);
        const bool isUsuallyPermanent =
            instance.mayBePermanent && descriptionOf(to) && descriptionOf(to)->mayBePermanent;
        const bool isAssumed = record.mayBePermanent && isUsuallyPermanent;
        service.isPermanent =
            isAssumed || (record.neverExpires && (from.layout == to.layout || isUsuallyPermanent));
        const QByteArrayView name = Json::valueAt(value, u"name"_s);
        service.name = descriptionOf(from) || name.isEmpty() ? instance.service : Json::text(name);
        if (service.name.isEmpty())
            service.name = instance.service;
        service.nameSpace = record.key.isEmpty() ? to.nameSpace : instance.nameSpace;
        if (!to.nameSpace.isEmpty()
            && !(service.nameSpace + u'/').startsWith(to.nameSpace + u'/')) {
            return refusal(
                tr("%1 is outside the connection's namespace, %2").arg(record.key, to.nameSpace));
        }
        if (from.layout == to.layout) {
            service.document = value;
            service.key = record.key;
            if (service.key.startsWith(source.prefix({})))
                service.key.replace(0, source.prefix({}).size(), target.prefix({}));
        } else if (!record.key.isEmpty()
                   && (instance.url.isEmpty()
                       || (descriptionOf(from) && instance.problem != Instance::Problem::None))) {
            return refusal(tr("%1 has no address").arg(record.key));
        } else {
            setFrom(service, instance, source, target);
            const LayoutDescription *about = descriptionOf(to);
            if (about && about->value == LayoutDescription::Value::Text
                && about->usualParts.isEmpty())
                service.document = "{}"; // neither its values nor its keys have fields
        }
        const Result<Layout::Record> encoded = target.encode(service);
        if (!encoded)
            return encoded.error();
        if (!service.key.isEmpty() && instance.problem != Instance::Problem::None
            && encoded->value == value)
            std::ignore = note(Note::OddKey, record);
        if (isAssumed)
            std::ignore = note(Note::MaybePermanent, record);
        else if (!record.ttl && !record.neverExpires && !record.key.isEmpty()
                 && record.form != Form::Document)
            std::ignore = note(Note::NoTtl, record);
        if (record.neverExpires && !service.isPermanent)
            std::ignore = note(Note::GetsTtl, record);
        m_services.append(service);
        return {};
    }

    const Service &m_preset;
    const ConnectionString &m_connection;
    const QSet<Api> m_stores;
    QSet<Api> m_used;
    QList<Service> m_services;
    QMap<Note, Occurrences> m_notes;
};

} // namespace

Result<ImportedServices> importedServices(const QByteArray &text, const Service &preset,
                                          const ConnectionString &connection,
                                          const QSet<Api> &stores)
{
    const Result<ImportRecords> file = parseImport(text);
    if (!file)
        return file.error();
    return Importer(preset, connection, stores).convert(*file);
}

} // namespace EtcdRegistry::Cli
