// SPDX-License-Identifier: MIT
#include "layout/editrules.h"

#include "base/jsonedit.h"
#include "base/jsonpath.h"
#include "layout/entryreader.h"
#include "layout/fieldtype.h"
#include "layout/layouts.h"
#include "layout/semantics.h"

#include <QCoreApplication>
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

QByteArray typedLikeField(const Instance &instance, const QString &path, const QString &text)
{
    using Type = LayoutDescription::Type;
    const LayoutDescription *about = descriptionOf(instance.registry);
    const Qt::CaseSensitivity sensitivity = about ? about->sensitivity() : Qt::CaseSensitive;
    QByteArray json = text.toUtf8().trimmed();
    if (json.isEmpty() || Json::fault(json))
        return Json::quoted(text);
    const QByteArray fields = fieldsOf(instance);
    const QByteArrayView current = Json::valueAt(fields, path, sensitivity);
    bool isNumber = !isNull(current) && isOf(Type::Number, current);
    bool isBool = isOf(Type::Bool, current);
    for (qsizetype i = 0; about && i < about->fields.size(); ++i) {
        const Type type = about->fields[i].type;
        if (type == Type::Any || about->fields[i].dottedPath().compare(path, sensitivity) != 0)
            continue;
        isNumber = type == Type::Number || type == Type::Integer || type == Type::Unsigned;
        isBool = type == Type::Bool;
    }
    if ((isNumber && isOf(Type::Number, json)) || (isBool && isOf(Type::Bool, json)))
        return json;
    return Json::quoted(text);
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

QString editConsequence(const Instance &instance)
{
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
               : EditRulesText::tr("The change stays until the owner restarts or loses its lease.");
}

} // namespace EtcdRegistry
