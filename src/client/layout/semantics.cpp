// SPDX-License-Identifier: MIT
#include "layout/semantics.h"
#include "etcd/leaseid.h"

#include "base/address.h"
#include "base/jsonpath.h"
#include "base/plaintext.h"
#include "base/secrets.h"
#include "layout/addresssearch.h"
#include "layout/contradiction.h"
#include "layout/entryreader.h"
#include "layout/fieldtype.h"
#include "layout/layouts.h"
#include "layout/valuerules.h"

#include <QCoreApplication>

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
        const QByteArray &undrained = instance.undrainedDocument;
        const EntryReader reader(*about, keyBelowRoot(*about, instance),
                                 undrained.isEmpty() ? instance.document : undrained,
                                 instance.siblings);
        if (reader.hasKeyShape())
            urls += reader.endpoints(instance);
    }
    urls.removeAll(QString());
    urls.removeDuplicates();
    return urls;
}

bool isNoiseField(RegistryId registry, const QString &path)
{
    const LayoutDescription *about = descriptionOf(registry);
    return about && std::ranges::any_of(about->noise, [&](const QString &noise) {
               return QString(path + u'.').startsWith(noise + u'.', about->sensitivity());
           });
}

bool isNoise(const Instance &before, const Instance &after)
{
    const LayoutDescription *about = descriptionOf(after.registry);
    if (!about || about->noise.isEmpty() || before.url != after.url
        || before.isDrained != after.isDrained || before.problem != Instance::Problem::None
        || after.problem != Instance::Problem::None)
        return false;
    const auto significant = [&after](const QByteArray &json) {
        const Result<Json::Fields> all = Json::flattened(json);
        Json::Fields fields = all ? *all : Json::Fields();
        fields.removeIf([&after](const Json::Field &field) {
            return isNoiseField(after.registry, field.name);
        });
        std::ranges::stable_sort(fields, {}, &Json::Field::name);
        return fields;
    };
    const QByteArray former = fieldsOf(before);
    const QByteArray current = fieldsOf(after);
    return former != current && significant(former) == significant(current);
}

bool isLooseMatch(const LayoutDescription &about, const Instance &instance)
{
    if (!about.isBuiltIn || about.value != LayoutDescription::Value::Text || !about.keepsLease)
        return false;
    if (about.root.isEmpty())
        return instance.key.startsWith(u'/')
               && !instance.key.endsWith(QString::number(instance.lease));
    return !instance.registry.root().isEmpty() || !instance.document.contains("://");
}

bool isRestart(const Instance &instance, qint64 formerLease)
{
    const qint64 lease = instance.lease;
    if (lease == formerLease || lease == 0 || formerLease == 0 || isSuccessor(lease, formerLease))
        return false;
    const LayoutDescription *about = descriptionOf(instance.registry);
    return !about || (about->keepsLease && !isLooseMatch(*about, instance));
}

bool namesItsService(const Instance &instance)
{
    const Json::Fields fields = leafFields(instance.document);
    return std::ranges::any_of(fields, [&](const Json::Field &field) {
        const QString text = Json::text(field.value);
        return text.compare(instance.service, Qt::CaseInsensitive) == 0
               || instance.service.endsWith(u'/' + text, Qt::CaseInsensitive);
    });
}

bool mayStayUnregistered(RegistryId registry)
{
    const LayoutDescription *about = descriptionOf(registry);
    return about && !about->reregisters;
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

std::optional<Instance> plannedInstance(const Service &service, const ConnectionString &connection)
{
    const ConnectionString own = connectionFor(service, connection);
    const Result<Layout::Record> record = layoutOf(own).encode(service);
    if (!record)
        return {};
    return layoutOf(own).decode({.key = record->key, .value = record->value},
                                own.api.value_or(Api::V3), {});
}

/// Empty: the URL is as the user would expect.
static QStringList nativeUrlWarnings(const Service &service, const Instance &instance)
{
    const QString url = quotable(maskSecrets(instance.url));
    if (!Json::valueAt(service.document, u"url").isNull()) {
        if (isUsableUrl(instance.url) || isUsableUrl("tcp://"_L1 + instance.url))
            return {};
        return {SemanticsText::tr("Clients may be unable to use the URL \"%1\".").arg(url)};
    }
    if (!isUsableUrl(instance.url))
        return {SemanticsText::tr("Clients can't use the URL %1. Check the field host.").arg(url)};
    if (isValidPort(instance.port) && Address::split(instance.url).port.isNull()
        && instance.port.toInt() != defaultPortOf(Address::split(instance.url).protocol))
        return {SemanticsText::tr("The URL is %1, without the port %2. Put the whole URL in the "
                                  "field url, or the host alone in hostname.")
                    .arg(url, instance.port)};
    return {};
}

QStringList joinWarnings(const Service &service, const ConnectionString &connection)
{
    const std::optional<Instance> planned = plannedInstance(service, connection);
    if (!planned)
        return {};
    const Instance &instance = *planned;
    QStringList warnings = valueWarnings(instance, nullptr);
    const LayoutDescription *about = descriptionOf(instance.registry);
    if (Address::split(instance.url).path.endsWith(u":%1"_s.arg(service.port)))
        return warnings << SemanticsText::tr("The port has become part of the path in %1. Give the "
                                             "host without a path.")
                               .arg(quotable(maskSecrets(instance.url)));
    if (!about)
        return service.key.isEmpty() ? warnings + nativeUrlWarnings(service, instance) : warnings;
    const QString protocol = service.protocol.isEmpty()
                                 ? Json::text(Json::valueAt(service.document, u"protocol"))
                                 : service.protocol;
    if (!protocol.isEmpty() && instance.url.contains("://"_L1)
        && !instance.url.startsWith(protocol + u':'))
        warnings += SemanticsText::tr("The protocol %1 is not stored: the address is %2.")
                        .arg(quotable(protocol), quotable(instance.url));
    if (about->value != LayoutDescription::Value::Text)
        return warnings;
    const QStringList used{u"name"_s, u"hostname"_s, u"port"_s, u"protocol"_s};
    std::ignore = Json::forEachField(service.document, [&](QByteArrayView literal, QByteArrayView) {
        const QString name = Json::text(literal);
        if (!used.contains(name) && !about->usualParts.contains(name)
            && !(about->url.isValue && name == "url"_L1))
            warnings +=
                SemanticsText::tr("The field %1 is not stored: a value of %2 is only an address.")
                    .arg(quotable(name), about->title);
    });
    return warnings;
}

} // namespace EtcdRegistry
