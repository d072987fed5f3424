// SPDX-License-Identifier: MIT
#include "cli/commands/importservices.h"

#include "base/json.h"
#include "base/jsonpath.h"
#include "cli/commands/importrecords.h"
#include "cli/output/output.h"
#include "layout/claims.h"
#include "layout/layouts.h"
#include "layout/nativelayout.h"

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
    Importer(const Service &preset, const ConnectionString &connection)
        : m_preset(preset)
        , m_connection(connection)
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
        for (const auto &[note, seen] : m_notes.asKeyValueRange())
            warnings += sentenceOf(note).arg(seen.count).arg(seen.firstLine);
        return ImportedServices{m_services, warnings};
    }

private:
    using Form = ImportRecord::Form;
    enum class Note { NoRegistry, ReadOnly, Broken, OddKey, NoKey, NoTtl };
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

    static bool isDump(const ImportRecord &record)
    {
        return record.form == Form::DumpV2 || record.form == Form::DumpV3;
    }

    /// The registry that the record came from.
    ConnectionString sourceOf(const ImportRecord &record) const
    {
        const QString layout = record.layout.isEmpty() ? u"native"_s : record.layout;
        ConnectionString from = connectionFor({.layout = layout}, m_connection);
        from.root = record.root;
        if (!record.key.isEmpty()) // only keys of v3 may begin with a slash, as most roots do
            from.api = record.key.startsWith(u'/') ? Api::V3 : Api::V2;
        return from;
    }

    /// Finds the layout and root that the file omits. False: the key is in no known registry.
    bool locate(ImportRecord &record) const
    {
        const Entry entry{.key = record.key,
                          .value = isDump(record) ? record.document
                                                  : Json::text(record.document).toUtf8(),
                          .lease = record.neverExpires ? 0 : 1};
        const auto fits = [&](const QString &layout, const QString &root) {
            ImportRecord trial = record;
            trial.layout = layout;
            trial.root = root;
            const Layout &source = layoutOf(sourceOf(trial));
            const bool fits = (record.layout.isEmpty() || record.layout == layout)
                              && entry.key.startsWith(source.prefix({})) && source.owns(entry);
            if (fits)
                record = trial;
            return fits;
        };
        if (!isDump(record)
            && fits(record.layout.isEmpty() ? u"native"_s : record.layout, record.root))
            return true;
        if (descriptionOf(m_connection) && fits(m_connection.layout, m_connection.root))
            return true;
        const auto claim = bestClaim(entry, record.form == Form::DumpV2 ? Api::V2 : Api::V3);
        if (claim && claim->about
            && fits(claim->about->name,
                    claim->root == claim->about->root ? QString() : claim->root))
            return true;
        return Json::fields(entry.value) && fits(u"native"_s, {});
    }

    /// A document is enough if it is native, or repeats all parts of its key.
    Result<void> locateDocument(ImportRecord &record) const
    {
        const auto has = [&](const QString &field) {
            return Json::valueAt(record.document, field).startsWith('"');
        };
        if (has(u"name"_s) && (has(u"hostname"_s) || has(u"host"_s) || has(u"url"_s))
            && !has(u"layout"_s))
            return {};
        if (const LayoutDescription *about = descriptionOf(m_connection)) {
            KeyPattern::Values parts = about->usualParts;
            for (const LayoutDescription::Field &field : about->fields) {
                const QByteArrayView value = Json::valueAt(record.document, field.dottedPath());
                for (const QString &name : {u"service"_s, u"instance"_s, u"address"_s}) {
                    if (field.samePart >= 0 && field.samePart == about->key.indexOf(name))
                        parts.insert(name, Json::text(value));
                }
            }
            if (!m_connection.nameSpace.isEmpty())
                parts.insert(u"namespace"_s, m_connection.nameSpace);
            const QString root = m_connection.root.isEmpty() ? about->root : m_connection.root;
            record.key = root + (root.isEmpty() || root.endsWith(u'/') ? ""_L1 : "/"_L1)
                         + about->key.make(parts);
            if (parts.contains(u"service"_s) && locate(record))
                return {};
        }
        return refusal(tr("this object has no key, and no name and address as in a native "
                          "document. Use lines as export writes them, or name the document's "
                          "layout with --layout."));
    }

    /// The value in etcd; an error if the registry's values are documents, and this is none.
    static Result<QByteArray> valueOf(const ImportRecord &record, const ConnectionString &from)
    {
        if (isDump(record))
            return record.document;
        const LayoutDescription *description = descriptionOf(from);
        if (description
            && (description->value != LayoutDescription::Value::Json
                || (description->mayLackValue && record.document.startsWith('"'))))
            return Json::text(record.document).toUtf8();
        if (!record.document.startsWith('{'))
            return refusal(tr("document must be a JSON object"));
        return record.document;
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
        if (record.form == Form::Document) {
            if (const Result<void> located = locateDocument(record); !located)
                return located;
            std::ignore = note(Note::NoKey, record);
        } else if (const bool isLocated = !record.key.isEmpty() && locate(record);
                   !isLocated && isDump(record)) {
            return note(Note::NoRegistry, record);
        }
        const ConnectionString from = sourceOf(record);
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
        if (service.layout.isEmpty()) {
            service.layout = from.layout;
            service.root = from.root;
        }
        const ConnectionString to = connectionFor(service, m_connection);
        const Layout &source = layoutOf(from), &target = layoutOf(to);
        service.ttl = record.ttl.value_or(to.ttl);
        service.heartbeat = std::min(to.heartbeat, service.ttl / 2);
        service.isPermanent = record.neverExpires && instance.mayBePermanent && descriptionOf(to)
                              && descriptionOf(to)->mayBePermanent;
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
        }
        const Result<Layout::Record> encoded = target.encode(service);
        if (!encoded)
            return encoded.error();
        if (!service.key.isEmpty() && instance.problem != Instance::Problem::None
            && encoded->value == value)
            std::ignore = note(Note::OddKey, record);
        if (!record.ttl && !record.neverExpires && !record.key.isEmpty()
            && record.form != Form::Document)
            std::ignore = note(Note::NoTtl, record);
        m_services.append(service);
        return {};
    }

    const Service &m_preset;
    const ConnectionString &m_connection;
    QList<Service> m_services;
    QMap<Note, Occurrences> m_notes;
};

} // namespace

Result<ImportedServices> importedServices(const QByteArray &text, const Service &preset,
                                          const ConnectionString &connection)
{
    const Result<ImportRecords> file = parseImport(text);
    if (!file)
        return file.error();
    return Importer(preset, connection).convert(*file);
}

} // namespace EtcdRegistry::Cli
