// SPDX-License-Identifier: MIT
#include "cli/commands/transfer.h"

#include "base/json.h"
#include "base/plaintext.h"
#include "cli/output/output.h"
#include "layout/layouts.h"
#include "layout/nativelayout.h"

#include <QCoreApplication>
#include <QUrl>

#include <cmath>

using namespace Qt::StringLiterals;

namespace EtcdRegistry::Cli {
namespace {

struct TransferText
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::Transfer)
};

Error refusal(const QString &why)
{
    return {.code = Error::Code::InvalidArgument, .detail = why};
}

/// What a line says, as it stands there.
struct Line
{
    QString layout = ConnectionString().layout;
    QString root;
    QString key;
    std::optional<std::chrono::milliseconds> ttl;
    bool neverExpires = false;
    QByteArray document;
};

Result<Line> lineIn(const QByteArray &text)
{
    const Result<Json::Fields> fields = Json::fields(text);
    if (!fields)
        return fields.error();
    Line line;
    for (const Json::Field &field : *fields) {
        if (field.name == "layout"_L1) {
            line.layout = Json::text(field.value);
        } else if (field.name == "root"_L1) {
            line.root = Json::text(field.value);
        } else if (field.name == "key"_L1) {
            line.key = Json::text(field.value);
        } else if (field.name == "document"_L1) {
            line.document = field.value;
        } else if (field.name == "ttl"_L1 && field.value != "null") {
            bool ok = false;
            const double seconds = field.value.toDouble(&ok);
            if (!ok || !(seconds >= 1) || seconds > 1e9)
                return refusal(
                    TransferText::tr("ttl must be a number of seconds from 1 to 1000000000"));
            line.ttl = std::chrono::milliseconds(std::llround(seconds * 1000));
        } else if (field.name == "ttl"_L1) {
            line.neverExpires = true;
        } else {
            return refusal(
                TransferText::tr("unknown field %1; expected layout, root, key, ttl or document")
                    .arg(field.name));
        }
    }
    if (!line.key.isValidUtf16())
        return refusal(TransferText::tr("key is not valid Unicode"));
    return line;
}

/// The value in etcd; an error if the registry's values are documents, and this is none.
Result<QByteArray> valueIn(const Line &line, const ConnectionString &from)
{
    const LayoutDescription *description = descriptionOf(from);
    if (description
        && (description->value != LayoutDescription::Value::Json
            || (description->mayLackValue && line.document.startsWith('"'))))
        return Json::text(line.document).toUtf8();
    const Result<Json::Fields> document = Json::fields(line.document);
    if (!document)
        return refusal(TransferText::tr("document: %1").arg(document.error().detail));
    return line.document;
}

/// Tells another registry where the instance is, and what else its owner says of it.
void setFrom(Service &service, const Instance &instance, const Layout &layout, const Layout &target)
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

/// The service in a line; an error says just what is wrong with it.
Result<Service> serviceIn(const QByteArray &text, const Service &preset,
                          const ConnectionString &connection)
{
    const Result<Line> line = lineIn(text);
    if (!line)
        return line.error();
    ConnectionString from = connectionFor({.layout = line->layout}, connection);
    from.root = line->root;
    if (!line->key.isEmpty()) // only keys of v3 may begin with a slash, as most roots do
        from.api = line->key.startsWith(u'/') ? Api::V3 : Api::V2;
    if (const Result<void> known = checkLayout(from); !known)
        return known.error();
    const Result<QByteArray> value = valueIn(*line, from);
    if (!value)
        return value.error();

    Service service = preset;
    if (service.layout.isEmpty()) {
        service.layout = from.layout;
        service.root = from.root;
    }
    const ConnectionString to = connectionFor(service, connection);
    service.ttl = line->ttl.value_or(to.ttl);
    service.heartbeat = std::min(to.heartbeat, service.ttl / 2);
    const Layout &source = layoutOf(from), &target = layoutOf(to);
    const Instance instance = source.decode({.key = line->key, .value = *value}, Api::V3, {});
    service.name = instance.service;
    service.isPermanent = line->neverExpires && instance.mayBePermanent && descriptionOf(to)
                          && descriptionOf(to)->mayBePermanent;
    if (!descriptionOf(from)) {
        const Json::Fields document = Json::fields(*value).value();
        for (const Json::Field &field : document) {
            if (field.name == "name"_L1)
                service.name = Json::text(field.value);
        }
    }
    service.nameSpace = line->key.isEmpty() ? to.nameSpace : instance.nameSpace;
    if (!to.nameSpace.isEmpty() && !(service.nameSpace + u'/').startsWith(to.nameSpace + u'/')) {
        return refusal(TransferText::tr("%1 is outside the connection's namespace, %2")
                           .arg(line->key, to.nameSpace));
    }
    if (from.layout == to.layout) {
        service.document = *value;
        service.key = line->key;
        if (service.key.startsWith(source.prefix({})))
            service.key.replace(0, source.prefix({}).size(), target.prefix({}));
    } else if (!line->key.isEmpty()
               && (instance.problem == Instance::Problem::KeyShape || instance.url.isEmpty())) {
        return refusal(TransferText::tr("%1 has no address").arg(line->key));
    } else {
        setFrom(service, instance, source, target);
    }
    const Result<Layout::Record> record = target.encode(service);
    return record ? Result<Service>(service) : record.error();
}

} // namespace

bool isWhole(const Instance &instance)
{
    return instance.problem != Instance::Problem::NotAnObject && instance.key.isValidUtf16();
}

QByteArray toLines(const QList<Instance> &instances, const ConnectionString &connection)
{
    Json::Fields place; // the native layout goes without saying
    if (descriptionOf(connection))
        place.append({u"layout"_s, Json::quoted(connection.layout)});
    if (!connection.root.isEmpty())
        place.append({u"root"_s, Json::quoted(connection.root)});
    QByteArray lines;
    for (const Instance &instance : instances) {
        if (!isWhole(instance))
            continue;
        using std::chrono::ceil, std::chrono::seconds;
        const QByteArray ttl =
            instance.ttl ? QByteArray::number(qint64(ceil<seconds>(*instance.ttl).count()))
                         : "null";
        lines += plainJson(Json::object(place
                                        + Json::Fields{{u"key"_s, Json::quoted(instance.key)},
                                                       {u"ttl"_s, ttl},
                                                       {u"document"_s, documentJson(instance)}}))
                 + '\n';
    }
    return lines;
}

Result<QList<Service>> fromLines(const QByteArray &lines, const Service &preset,
                                 const ConnectionString &connection)
{
    QList<Service> services;
    int number = 0;
    for (const QByteArray &line : lines.split('\n')) {
        ++number;
        if (line.trimmed().isEmpty())
            continue;
        const Result<Service> service = serviceIn(line, preset, connection);
        if (!service) {
            return Error{
                .code = Error::Code::InvalidArgument,
                .detail = TransferText::tr("line %1: %2").arg(number).arg(service.error().detail)};
        }
        services += *service;
    }
    return services;
}

} // namespace EtcdRegistry::Cli
