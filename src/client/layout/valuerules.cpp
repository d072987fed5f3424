// SPDX-License-Identifier: MIT
#include "layout/valuerules.h"

#include "base/jsonpath.h"
#include "base/plaintext.h"
#include "base/secrets.h"
#include "layout/entryreader.h"
#include "layout/fieldtype.h"
#include "layout/layouts.h"
#include "layout/semantics.h"
#include "layout/servicenames.h"

#include <QCoreApplication>
#include <QHostAddress>

#include <algorithm>
#include <limits>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {

namespace {

struct ValueRulesText
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::EditRules)
};

ValueFault unfitFault(const LayoutDescription &about, const Instance &written, bool isNew)
{
    const EntryReader reader(about, written);
    if (const auto fault = reader.fault()) {
        const LayoutDescription::Field &field = about.fields[fault->field];
        const QString path = field.dottedPath();
        const QString name = isNew ? QString::fromUtf8(field.path.join('.')) : path;
        if (!fault->contradictsKey)
            return faultAt(
                written, path,
                ValueRulesText::tr("Clients of %1 would reject this document: %2 must be %3.")
                    .arg(about.title, name, nameOf(field.type)));
        return faultAt(
            written, path,
            isNew ? ValueRulesText::tr("In %1, the field %2 is set automatically: remove it from "
                                       "the document, or make it match the key.")
                        .arg(about.title, name)
                  : ValueRulesText::tr("%1 must match the key, which an edit can't change.")
                        .arg(name));
    }
    if (!reader.nonScalarField().isEmpty()) {
        const QString name = Json::text(reader.nonScalarField());
        return faultAt(written, name,
                       ValueRulesText::tr("An array or object crashes clients of %1: %2 must be a "
                                          "string, a number or a boolean.")
                           .arg(about.title, quotable(name)));
    }
    return {(about.allowsIpv6
                 ? ValueRulesText::tr("Clients of %1 need an address with a port.")
                 : ValueRulesText::tr("Clients of %1 need a host name or an IPv4 address, "
                                      "with a port. They cannot parse IPv6 addresses."))
                .arg(about.title)};
}

/// The reasons of the rules that apply to `written`, but not yet to `before`.
QStringList newReasons(const LayoutDescription &about, const QList<LayoutDescription::Rule> &rules,
                       const Instance &written, const Instance *before)
{
    if (!before)
        return EntryReader(about, written).reasons(rules);
    const EntryReader former(about, *before);
    QStringList reasons = EntryReader(about, written).reasons(rules, &former);
    reasons.removeIf(
        [known = former.reasons(rules)](const QString &each) { return known.contains(each); });
    return reasons;
}

/// No value: the write sets no other weight. -1: it is not an integer.
std::optional<qint64> newWeight(const Instance &written, const Instance *before)
{
    const QString text = weightOf(written);
    if (text.isEmpty() || (before && text == weightOf(*before)))
        return {};
    bool isInteger = false;
    const qint64 weight = text.toLongLong(&isInteger);
    return isInteger ? weight : -1;
}

} // namespace

ValueFault faultAt(const Instance &instance, const QString &path, const QString &message)
{
    const QByteArrayView field = Json::valueAt(instance.document, path, Qt::CaseInsensitive);
    return {message, field.isNull() ? -1 : field.data() - instance.document.constData()};
}

ValueFault notAnObjectFault(const QByteArray &value)
{
    if (const auto fault = Json::fault(value))
        return {ValueRulesText::tr("Invalid JSON: %1.").arg(fault->reason), fault->offset};
    return {ValueRulesText::tr("The document must be a JSON object."), 0};
}

std::optional<ValueFault> checkValue(const LayoutDescription &about, const Instance &written,
                                     const Instance *before)
{
    if (written.problem == Instance::Problem::NotAnObject)
        return notAnObjectFault(written.document);
    if (written.problem != Instance::Problem::None)
        return unfitFault(about, written, before == nullptr);
    if (const QStringList reasons = newReasons(about, about.refusals, written, before);
        !reasons.isEmpty())
        return ValueFault{reasons.constFirst()};
    // Frameworks themselves register 0 for "not set", and their backups must be restorable.
    if (const auto weight = newWeight(written, before); weight && (before || *weight != 0)) {
        if (const Result<void> valid = checkWeight(written.registry, *weight); !valid)
            return faultAt(written, about.weight.path, valid.error().detail);
    }
    return {};
}

QStringList valueWarnings(const Instance &written, const Instance *before)
{
    QStringList warnings;
    const QHostAddress host(written.hostname);
    if ((host == QHostAddress::AnyIPv4 || host == QHostAddress::AnyIPv6)
        && (!before || before->hostname != written.hostname))
        warnings +=
            ValueRulesText::tr("%1 is an address to listen on: no client can connect to it. "
                               "Register an address of this machine instead.")
                .arg(written.hostname);
    if (gainsMask(before ? before->document : QByteArray(), written.document))
        warnings += ValueRulesText::tr("The document has *** in place of a secret. Clients will "
                                       "read these asterisks, so write the real value.");
    const LayoutDescription *about = descriptionOf(written.registry);
    if (!about)
        return warnings;
    warnings += newReasons(*about, about->warnings, written, before);
    const std::optional<qint64> weight = newWeight(written, before);
    if (const qint64 limit = about->weight.warnAbove; limit > 0 && weight > limit)
        warnings += ValueRulesText::tr("A weight above %1 can exhaust the memory of %2 clients. "
                                       "Use smaller weights in the same ratio.")
                        .arg(QString::number(limit), about->title);
    if (!before && weight == 0) {
        const Result<void> valid = checkWeight(written.registry, 0);
        warnings +=
            valid ? LayoutDescription::translated(about->weight.ifAllZero) : valid.error().detail;
    }
    if (!before && written.isDrained)
        warnings += ValueRulesText::tr("The instance will receive no traffic: %1.")
                        .arg(drainReason(written));
    if (!before)
        warnings += LayoutDescription::translated(about->ifJoined);
    const auto has = [about](const Instance *instance, const QString &path) {
        return instance && !Json::valueAt(instance->document, path, about->sensitivity()).isNull();
    };
    const QStringList columns = about->columns.value_or(QStringList());
    for (const QString &path : columns) {
        const QString name = path.section(u'.', -1);
        if (name != path && has(&written, name) && !has(before, name))
            warnings += ValueRulesText::tr("Clients of %1 ignore the field %2. Set %3 instead.")
                            .arg(about->title, name, path);
    }
    warnings.removeAll(QString());
    return warnings;
}

bool hasNeighbourRules(const LayoutDescription *about)
{
    return about
           && (about->dns || about->url.isValue
               || std::ranges::any_of(about->warnings,
                                      [](auto &rule) { return !rule.changed.isEmpty(); }));
}

QStringList neighbourWarnings(QList<Instance> written, const QList<Instance> &registered)
{
    const RegistryId registry = written.value(0).registry;
    const LayoutDescription *about = descriptionOf(registry);
    if (!hasNeighbourRules(about))
        return {};
    std::ranges::sort(written, {}, &Instance::key);
    const auto firstFrom = [&written](const QString &key) {
        const auto found = std::ranges::lower_bound(written, key, {}, &Instance::key);
        return found == written.end() ? nullptr : &*found;
    };
    QSet<std::pair<QString, bool>> forms;
    for (const Instance &each : std::as_const(written))
        forms.insert({each.service, each.url.contains("://"_L1)});
    QStringList warnings;
    for (const Instance &existing : registered) {
        if (existing.registry != registry)
            continue;
        if (const Instance *below = firstFrom(existing.key + u'/'))
            warnings += hidingWarning(below->key, existing);
        if (const Instance *same = firstFrom(existing.key); same && same->key == existing.key)
            warnings += newReasons(*about, about->warnings, *same, &existing);
        else if (about->url.isValue && existing.problem == Instance::Problem::None
                 && forms.contains({existing.service, !existing.url.contains("://"_L1)}))
            warnings +=
                ValueRulesText::tr(
                    "%1 would have addresses with and without a protocol, and its clients may "
                    "accept only one form. Set the field url to choose the exact value.")
                    .arg(quotable(existing.service));
    }
    warnings.removeAll(QString());
    warnings.removeDuplicates();
    return warnings;
}

QString weightOf(const Instance &instance)
{
    const LayoutDescription *about = descriptionOf(instance.registry);
    if (!about || about->weight.path.isEmpty())
        return {};
    const QByteArray fields = fieldsOf(instance);
    const QByteArrayView weight = Json::valueAt(fields, about->weight.path, about->sensitivity());
    return isNull(weight) ? QString() : Json::text(weight);
}

Result<void> checkWeight(RegistryId registry, qint64 weight)
{
    constexpr qint64 maxWeight = std::numeric_limits<qint32>::max();
    const LayoutDescription *about = descriptionOf(registry);
    const bool allowsZero = !about || about->weight.allowsZero;
    if (weight == 0 && !allowsZero) {
        return Error{.code = Error::Code::InvalidArgument,
                     .detail =
                         ValueRulesText::tr("%1 treats weight 0 as its default weight, which can "
                                            "raise the traffic. Use 1 or more.")
                             .arg(about->title)};
    }
    if (weight < 0 || weight > maxWeight) {
        return Error{.code = Error::Code::InvalidArgument,
                     .detail = ValueRulesText::tr("The weight must be an integer from %1 to %2.")
                                   .arg(allowsZero ? 0 : 1)
                                   .arg(maxWeight)};
    }
    return {};
}

bool lacksWeight(const PackedInstances &service)
{
    const LayoutDescription *about =
        service.isEmpty() ? nullptr : descriptionOf(service.first()->registry);
    if (!about || !about->weight.needsPositiveSum)
        return false;
    // Decoding is slow, and without a minus sign the first positive weight decides.
    const bool hasMinus = std::ranges::any_of(service, [](const PackedInstancePtr &each) {
        const QByteArrayView text = each->documentView();
        const auto isSign = [](uchar a, char b) { return b == '-' && !QChar::isLetterOrNumber(a); };
        return std::ranges::adjacent_find(text, isSign) != text.end();
    });
    std::optional<double> sum;
    for (const PackedInstancePtr &instance : service) {
        if (instance->isDrained || instance->problem != Instance::Problem::None)
            continue;
        bool isInteger = false;
        const qint64 weight = weightOf(*instance).toLongLong(&isInteger);
        sum = sum.value_or(0) + (isInteger ? double(weight) : 1);
        if (*sum > 0 && !hasMinus)
            break;
    }
    return sum && *sum <= 0;
}

} // namespace EtcdRegistry
