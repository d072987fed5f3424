// SPDX-License-Identifier: MIT
#include "layout/semantics.h"

#include "base/jsonpath.h"
#include "layout/entryreader.h"
#include "layout/fieldtype.h"
#include "layout/layouts.h"

#include <QCoreApplication>
#include <QHostAddress>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {

struct SemanticsText
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::Semantics)
};

QStringList defaultColumns(RegistryId registry)
{
    const LayoutDescription *about = descriptionOf(registry);
    return about ? about->columns.value_or(about->commonFields()) : QStringList{u"version"_s};
}

static bool hasFieldsOutsideJson(const LayoutDescription *about, QByteArrayView siblings)
{
    return about
           && (about->value == LayoutDescription::Value::Query || !about->keyFields.isEmpty()
               || !siblings.isEmpty());
}

QByteArray fieldsOf(const Instance &instance)
{
    const LayoutDescription *about = descriptionOf(instance.registry);
    if (hasFieldsOutsideJson(about, instance.siblings)) {
        if (const EntryReader reader(*about, instance); reader.hasKeyShape())
            return reader.fields();
    }
    return instance.isObject() && !instance.document.isEmpty() ? instance.document : "{}"_ba;
}

QByteArray fieldsOf(const PackedInstance &instance)
{
    const bool isDocument =
        instance.isObject() && !instance.documentView().isEmpty()
        && !hasFieldsOutsideJson(descriptionOf(instance.registry), instance.siblingsView());
    return isDocument ? instance.document() : fieldsOf(Instance(instance));
}

QString versionOf(const AnyInstance auto &instance)
{
    const LayoutDescription *about = descriptionOf(instance.registry);
    const QByteArray fields = fieldsOf(instance);
    const QByteArrayView value =
        Json::valueAt(fields, u"version", about ? about->sensitivity() : Qt::CaseSensitive);
    return isNull(value) || value.startsWith('{') || value.startsWith('[') ? QString()
                                                                           : Json::text(value);
}

template QString versionOf(const Instance &);
template QString versionOf(const PackedInstance &);

QStringList endpointsOf(const Instance &instance)
{
    QStringList urls{instance.url};
    if (const LayoutDescription *about = descriptionOf(instance.registry)) {
        if (const EntryReader reader(*about, instance); reader.hasKeyShape())
            urls += reader.endpoints(instance);
    }
    urls.removeAll(QString());
    urls.removeDuplicates();
    return urls;
}

bool isNoise(const Instance &before, const Instance &after)
{
    const LayoutDescription *about = descriptionOf(after.registry);
    if (!about || about->noise.isEmpty() || before.url != after.url
        || before.isDrained != after.isDrained || before.problem != Instance::Problem::None
        || after.problem != Instance::Problem::None)
        return false;
    const auto significant = [about](const QByteArray &json) {
        const Result<Json::Fields> all = Json::flattened(json);
        Json::Fields fields = all ? *all : Json::Fields();
        fields.removeIf([about](const Json::Field &field) {
            return std::ranges::any_of(about->noise, [&](const QString &path) {
                return QString(field.name + u'.').startsWith(path + u'.', about->sensitivity());
            });
        });
        std::ranges::stable_sort(fields, {}, &Json::Field::name);
        return fields;
    };
    const QByteArray former = fieldsOf(before);
    const QByteArray current = fieldsOf(after);
    return former != current && significant(former) == significant(current);
}

QString deleteConsequence(RegistryId registry)
{
    const LayoutDescription *about = descriptionOf(registry);
    if (!about)
        return SemanticsText::tr(
            "If its owner is running, the instance reappears at the next heartbeat.");
    return about->ifLeft.isEmpty()
               ? SemanticsText::tr("The instance reappears only if its owner registers it again.")
               : LayoutDescription::translated(about->ifLeft);
}

QString brokenConsequence(RegistryId registry)
{
    const LayoutDescription *about = descriptionOf(registry);
    if (!about)
        return SemanticsText::tr("Clients skip an invalid value.");
    return about->hazard.isEmpty()
               ? SemanticsText::tr("Clients may skip an invalid value or fail on it.")
               : LayoutDescription::translated(about->hazard);
}

QString drainReason(const Instance &instance)
{
    const LayoutDescription *about = descriptionOf(instance.registry);
    if (!about || !instance.isDrained)
        return {};
    return EntryReader(*about, instance)
        .reasons(about->drained)
        .value(0, SemanticsText::tr("its key is deleted until it is undrained"));
}

QStringList joinWarnings(const Service &service, const ConnectionString &connection)
{
    const ConnectionString own = connectionFor(service, connection);
    const Result<Layout::Record> record = layoutOf(own).encode(service);
    if (!record)
        return {};
    const Instance instance = layoutOf(own).decode({.key = record->key, .value = record->value},
                                                   own.api.value_or(Api::V3), {});
    QStringList warnings;
    const QHostAddress host(instance.hostname);
    if (host == QHostAddress::AnyIPv4 || host == QHostAddress::AnyIPv6)
        warnings += SemanticsText::tr("%1 is an address to listen on: no client can connect to it. "
                                      "Register an address of this machine instead.")
                        .arg(instance.hostname);
    const LayoutDescription *about = descriptionOf(own);
    if (!about)
        return warnings;
    warnings += EntryReader(*about, instance).reasons(about->warnings);
    if (instance.isDrained)
        warnings += SemanticsText::tr("The instance will receive no traffic: %1.")
                        .arg(drainReason(instance));
    const QString protocol = service.protocol.isEmpty()
                                 ? Json::text(Json::valueAt(service.document, u"protocol"))
                                 : service.protocol;
    if (!protocol.isEmpty() && instance.url.contains("://"_L1)
        && !instance.url.startsWith(protocol + u':'))
        warnings += SemanticsText::tr("The protocol %1 is not stored: the address is %2.")
                        .arg(quotable(protocol), quotable(instance.url));
    const QStringList columns = about->columns.value_or(QStringList());
    for (const QString &path : columns) {
        const QString name = path.section(u'.', -1);
        if (Json::valueAt(record->value, path, about->sensitivity()).isNull()
            && !Json::valueAt(record->value, name, about->sensitivity()).isNull())
            warnings += SemanticsText::tr("Clients of %1 ignore the field %2. Set %3 instead.")
                            .arg(about->title, name, path);
    }
    return warnings;
}

} // namespace EtcdRegistry
