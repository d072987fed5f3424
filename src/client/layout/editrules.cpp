// SPDX-License-Identifier: MIT
#include "layout/editrules.h"

#include "base/jsonedit.h"
#include "base/jsonpath.h"
#include "base/plaintext.h"
#include "base/secrets.h"
#include "base/typedtext.h"
#include "layout/entryreader.h"
#include "layout/fieldtype.h"
#include "layout/layouts.h"
#include "layout/semantics.h"

#include <QCoreApplication>
#include <QRegularExpression>
#include <QUrl>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {

namespace {

struct EditRulesText
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::EditRules)
};

Error invalidEdit(const QString &reason)
{
    return {.code = Error::Code::InvalidArgument, .detail = reason};
}

/// Of equal names the first counts, as in Go's url.Values.
QByteArray withQueryItem(const QByteArray &query, const QString &name,
                         const std::optional<QByteArray> &json)
{
    QByteArrayList items = query.isEmpty() ? QByteArrayList() : query.split('&');
    const QByteArray prefix = QUrl::toPercentEncoding(name) + '=';
    const auto isIt = [&](const QByteArray &item) { return (item + '=').startsWith(prefix); };
    if (!json) {
        items.removeIf(isIt);
        return items.join('&');
    }
    const QByteArray item = prefix + QUrl::toPercentEncoding(Json::text(*json));
    if (const auto found = std::ranges::find_if(items, isIt); found != items.end())
        *found = item;
    else
        items.append(item);
    return items.join('&');
}

QString controlRefusal(const LayoutDescription &about, const LayoutDescription::Control &control,
                       const QString &unsupported)
{
    if (!control.isSupported() && !control.note.isEmpty())
        return LayoutDescription::translated(control.note);
    if (about.written.isEmpty() && !about.trafficKeys().contains(control.path))
        return EditRulesText::tr("The %1 layout is read-only.").arg(about.title);
    return control.isSupported() ? QString() : unsupported.arg(about.title);
}

} // namespace

Entry seenEntry(const Instance &instance)
{
    return {.key = instance.key,
            .value = instance.document,
            .createRevision = instance.createRevision,
            .modRevision = instance.modRevision,
            .lease = instance.lease,
            .hasTtl = instance.hasTtl};
}

Instance withValue(const Instance &instance, const QByteArray &value)
{
    Entry entry = seenEntry(instance);
    entry.value = value;
    return withEntry(instance, entry);
}

Instance withEntry(const Instance &instance, const Entry &entry)
{
    Instance edited = layoutOf(instance.registry).decode(entry, instance.api, instance.observed);
    edited.siblings = instance.siblings;
    if (const LayoutDescription *about = descriptionOf(instance.registry))
        EntryReader(*about, edited).describe(edited);
    return edited;
}

std::optional<ValueFault> checkEditedValue(const Instance &instance, const QByteArray &value)
{
    const LayoutDescription *about = descriptionOf(instance.registry);
    const Instance edited = withValue(instance, value);
    if (about && edited.problem != Instance::Problem::KeyShape)
        return checkValue(*about, edited, instance.modRevision > 0 ? &instance : nullptr);
    if (edited.problem == Instance::Problem::NotAnObject)
        return notAnObjectFault(value);
    if (edited.problem == Instance::Problem::KeyMismatch && instance.problem != edited.problem) {
        return faultAt(edited, edited.url == instance.url ? u"name"_s : u"url"_s,
                       EditRulesText::tr("The key is derived from name and url, so an edit can't "
                                         "change them. Register a new instance instead."));
    }
    return {};
}

Result<QByteArray> withField(const Instance &instance, const QString &path,
                             const std::optional<QByteArray> &json)
{
    const LayoutDescription *about = descriptionOf(instance.registry);
    if (about && about->value == LayoutDescription::Value::Query)
        return withQueryItem(instance.document, path, json);
    const bool isBlank = about && about->mayLackValue && isNull(instance.document);
    if (!instance.isObject() && !isBlank)
        return invalidEdit(
            EditRulesText::tr("The value is not a JSON object, so it has no fields."));
    QByteArray document = isBlank ? "{}"_ba : instance.document;
    if (!about)
        return Json::withValueAt(document, path, json);
    for (const LayoutDescription::Field &field :
         about->fields) { // a declared object may be missing
        const QString outer = field.dottedPath();
        const bool isObject = field.type == LayoutDescription::Type::Object
                              || field.type == LayoutDescription::Type::Texts;
        if (!json || !isObject || !path.startsWith(outer + u'.', about->sensitivity())
            || !Json::valueAt(document, outer, about->sensitivity()).isNull())
            continue;
        if (const auto grown = Json::withValueAt(document, outer, "{}"_ba, about->sensitivity()))
            document = *grown;
    }
    return Json::withValueAt(document, path, json, about->sensitivity());
}

/// As the layout declares it, else as the value or the first element of its array has it.
static LayoutDescription::Type typeAt(const LayoutDescription *about, const QByteArray &fields,
                                      const QString &path, bool keepsContainers)
{
    using Type = LayoutDescription::Type;
    const Qt::CaseSensitivity sensitivity = about ? about->sensitivity() : Qt::CaseSensitive;
    for (qsizetype i = 0; about && i < about->fields.size(); ++i) {
        const LayoutDescription::Field &field = about->fields[i];
        if (field.type != Type::Any && field.dottedPath().compare(path, sensitivity) == 0)
            return field.type;
        if (field.type == Type::Texts && path.startsWith(field.dottedPath() + u'.', sensitivity))
            return Type::String;
    }
    QByteArrayView value = Json::valueAt(fields, path, sensitivity);
    if (isNull(value))
        value = Json::valueAt(fields, QString(path.section(u'.', 0, -2) + ".0"_L1), sensitivity);
    if (!keepsContainers && (value.startsWith('[') || value.startsWith('{')))
        return Type::String;
    for (const Type type : {Type::Number, Type::Bool, Type::Array, Type::Object}) {
        if (!isNull(value) && isOf(type, value))
            return type;
    }
    return Type::String;
}

Result<QByteArray> withTypedField(const Instance &instance, QString path, const QString &text,
                                  bool isJson)
{
    using Type = LayoutDescription::Type;
    static const QRegularExpression subscript(uR"(\[["']?([^\]"']*)["']?\])"_s);
    const LayoutDescription *about = descriptionOf(instance.registry);
    const Qt::CaseSensitivity sensitivity = about ? about->sensitivity() : Qt::CaseSensitive;
    const QByteArray fields = fieldsOf(instance);
    static const QRegularExpression root(uR"(^(/|\$?\.))"_s); // of JSON Pointer, jq or JSONPath
    if (path.contains(root) && Json::valueAt(fields, path, sensitivity).isNull())
        return invalidEdit(
            EditRulesText::tr("The document has no field %1. Write a dotted path, such as %2.")
                .arg(quotable(path), quotable(QString(path).remove(root).replace(u'/', u'.'))));
    if (path.contains(subscript) && Json::valueAt(fields, path, sensitivity).isNull()) {
        const QString container =
            path.first(path.lastIndexOf(u'[')).replace(subscript, uR"(.\1)"_s);
        if (isNull(Json::valueAt(fields, container, sensitivity)))
            return invalidEdit(
                EditRulesText::tr("The document has no field %1. Create it with %1:=JSON.")
                    .arg(quotable(container)));
        path.replace(subscript, uR"(.\1)"_s);
    }
    if (text.contains("***"_L1)
        && maskValue(text.toUtf8().replace("***", "x"), path) == text.toUtf8())
        return invalidEdit(
            EditRulesText::tr("*** stands for a hidden secret. Write the real value of %1.")
                .arg(quotable(path)));
    if (isJson)
        return withField(instance, path, text.toUtf8());

    // The type of a value may be what is wrong with a broken instance.
    const Type type = typeAt(about, fields, path, instance.problem != Instance::Problem::Unfit);
    std::optional<QByteArray> json = text.toUtf8().trimmed();
    if (type == Type::String || type == Type::Host)
        return withField(instance, path, Json::quoted(text));
    if (type == Type::Number || type == Type::Integer || type == Type::Unsigned)
        json = parseJsonNumber(text);
    else if (const std::optional<bool> isTrue = parseBoolean(text))
        json = *isTrue ? "true" : "false";
    if (json && !Json::fault(*json) && isOf(type, *json))
        return withField(instance, path, json);
    return invalidEdit(
        EditRulesText::tr("%1 must be %2, written as in JSON. To change its type, write %1:=JSON.")
            .arg(quotable(path), nameOf(type)));
}

QString editRefusal(RegistryId registry)
{
    const LayoutDescription *about = descriptionOf(registry);
    return about && about->written.isEmpty()
               ? EditRulesText::tr("The %1 layout is read-only.").arg(about->title)
               : QString();
}

QString weightRefusal(RegistryId registry)
{
    const LayoutDescription *about = descriptionOf(registry);
    if (!about)
        return EditRulesText::tr("Clients of etcd-registry choose uniformly and ignore weights.");
    return controlRefusal(*about, about->weight,
                          EditRulesText::tr("%1 has no weight per instance."));
}

QString drainRefusal(RegistryId registry)
{
    const LayoutDescription *about = descriptionOf(registry);
    if (!about) {
        return EditRulesText::tr("Native instances can't be drained: clients use every registered "
                                 "instance, and a deleted key returns with the next heartbeat.");
    }
    return controlRefusal(*about, about->drain,
                          EditRulesText::tr("%1 has no known way to drain an instance."));
}

QString editConsequence(const Instance &instance, bool isOurs)
{
    if (isOurs)
        return EditRulesText::tr("This is your registration: its heartbeats keep the change.");
    const LayoutDescription *about = descriptionOf(instance.registry);
    if (about && !about->ifEdited.isEmpty())
        return LayoutDescription::translated(about->ifEdited);
    if (!instance.hasTtl)
        return EditRulesText::tr("The key has no TTL: the change stays until it is written again.");
    if (about)
        return EditRulesText::tr("The owner may overwrite the change when it registers again.");
    return instance.api == Api::V2
               ? EditRulesText::tr(
                   "If its owner is running, the next heartbeat overwrites the change.")
               : EditRulesText::tr("The change stays until the owner writes its document again, at "
                                   "the latest when it restarts.");
}

} // namespace EtcdRegistry
