// SPDX-License-Identifier: MIT
#include "model/transfer/recordplace.h"

#include "base/audience.h"
#include "base/jsonpath.h"
#include "layout/claims.h"
#include "layout/layouts.h"
#include "layout/succession.h"

#include <QCoreApplication>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {
namespace {

struct RecordPlaceText
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::Transfer)
};

Error recordRefusal(const QString &why)
{
    return {.code = Error::Code::InvalidArgument, .detail = why};
}

} // namespace

bool isDump(const ImportRecord &record)
{
    return record.form == ImportRecord::Form::DumpV2 || record.form == ImportRecord::Form::DumpV3;
}

ConnectionString sourceOf(const ImportRecord &record, const ConnectionString &connection)
{
    const QString layout = record.layout.isEmpty() ? u"native"_s : record.layout;
    ConnectionString from = connectionFor({.layout = layout}, connection);
    from.root = record.root;
    if (!record.key.isEmpty()) // only keys of v3 may begin with a slash, as most roots do
        from.api = record.api.value_or(record.key.startsWith(u'/') ? Api::V3 : Api::V2);
    return from;
}

void followRegistry(ImportRecord &record, bool mayBeReadOnly)
{
    if (record.layout.isEmpty() || record.key.isEmpty() || isDump(record))
        return;
    const bool isV2 = record.root.startsWith(u'/') && !record.key.startsWith(u'/');
    const RegistryId stored(record.api.value_or(isV2 ? Api::V2 : Api::V3), record.layout,
                            record.root);
    const RegistryId current =
        detectedRegistry(stored, {.key = record.key,
                                  .value = Json::text(record.document).toUtf8(),
                                  .hasTtl = !record.neverExpires});
    const LayoutDescription *about = descriptionOf(current);
    const bool isWritable = about && !about->written.isEmpty();
    if (!about || about->isBuiltIn || current == stored
        || (!mayBeReadOnly && !isWritable && !isInferred(stored)))
        return;
    record.layout = current.layout();
    record.root = current.root();
}

bool locate(ImportRecord &record, const ConnectionString &connection)
{
    const Entry entry{.key = record.key,
                      .value =
                          isDump(record) ? record.document : Json::text(record.document).toUtf8(),
                      .lease = record.neverExpires ? 0 : 1};
    const auto fits = [&](const QString &layout, const QString &root) {
        ImportRecord trial = record;
        trial.layout = layout;
        trial.root = root;
        const Layout &source = layoutOf(sourceOf(trial, connection));
        const bool fits = (record.layout.isEmpty() || record.layout == layout)
                          && entry.key.startsWith(source.prefix({})) && source.owns(entry);
        if (fits)
            record = trial;
        return fits;
    };
    if (!isDump(record) && fits(record.layout.isEmpty() ? u"native"_s : record.layout, record.root))
        return true;
    if (descriptionOf(connection) && fits(connection.layout, connection.root))
        return true;
    const auto claim =
        bestClaim(entry, record.form == ImportRecord::Form::DumpV2 ? Api::V2 : Api::V3);
    if (claim && claim->about
        && fits(claim->about->name, claim->root == claim->about->root ? QString() : claim->root))
        return true;
    return Json::fields(entry.value) && fits(u"native"_s, {});
}

Result<void> locateDocument(ImportRecord &record, const ConnectionString &connection)
{
    const auto has = [&](const QString &field) {
        return Json::valueAt(record.document, field).startsWith('"');
    };
    if (has(u"name"_s) && (has(u"hostname"_s) || has(u"host"_s) || has(u"url"_s))
        && !has(u"layout"_s))
        return {};
    if (const LayoutDescription *about = descriptionOf(connection)) {
        KeyPattern::Values parts = about->usualParts;
        for (const LayoutDescription::Field &field : about->fields) {
            const QByteArrayView value = Json::valueAt(record.document, field.dottedPath());
            for (const QString &name : {u"service"_s, u"instance"_s, u"address"_s}) {
                if (field.samePart >= 0 && field.samePart == about->key.indexOf(name))
                    parts.insert(name, Json::text(value));
            }
        }
        if (!connection.nameSpace.isEmpty())
            parts.insert(u"namespace"_s, connection.nameSpace);
        const QString root = connection.root.isEmpty() ? about->root : connection.root;
        record.key = root + (root.isEmpty() || root.endsWith(u'/') ? ""_L1 : "/"_L1)
                     + about->key.make(parts);
        if (parts.contains(u"service"_s) && locate(record, connection))
            return {};
    }
    return recordRefusal(forAudience(
        RecordPlaceText::tr("this object has no key, and no name and address as in a native "
                            "document. Use lines as export writes them, or name the document's "
                            "layout with --layout."),
        RecordPlaceText::tr("this object has no key, and no name and address as in a native "
                            "document. Use an export that includes the keys.")));
}

Result<QByteArray> valueOf(const ImportRecord &record, const ConnectionString &from)
{
    if (isDump(record))
        return record.document;
    const LayoutDescription *description = descriptionOf(from);
    if (description
        && (description->value != LayoutDescription::Value::Json
            || (description->mayLackValue && record.document.startsWith('"'))))
        return Json::text(record.document).toUtf8();
    if (!record.document.startsWith('{'))
        return recordRefusal(RecordPlaceText::tr("document must be a JSON object"));
    return record.document;
}

} // namespace EtcdRegistry
