// SPDX-License-Identifier: MIT
#include "scenario/scenario.h"
#include "base/json.h"
#include "layout/layouts.h"
#include "layout/semantics.h"
#include "layout/serviceaddress.h"
#include "layout/valuerules.h"

#include <QCoreApplication>

#include <algorithm>

using namespace Qt::StringLiterals;
using std::chrono::milliseconds;

namespace EtcdRegistry {
namespace {

QString path(const QString &nameSpace)
{
    return nameSpace.split(u'/', Qt::SkipEmptyParts).join(u'/');
}

/// The namespace as a scenario has it: relative to `base`, or else with a leading slash.
QString relative(const QString &nameSpace, const QString &base)
{
    if (base.isEmpty() || nameSpace == base)
        return base.isEmpty() ? nameSpace : QString();
    return nameSpace.startsWith(base + u'/') ? nameSpace.sliced(base.size() + 1) : u'/' + nameSpace;
}

/// Makes a JSON object of fields in their order, and leaves out those that have no value.
class ObjectWriter
{
public:
    void add(const QString &name, const QByteArray &value)
    {
        if (!value.isEmpty())
            m_fields.append({name, value});
    }
    void add(const QString &name, const QString &text)
    {
        add(name, text.isEmpty() ? QByteArray() : Json::quoted(text));
    }
    void add(const QString &name, int number, int preset)
    {
        add(name, number == preset ? QByteArray() : QByteArray::number(number));
    }
    void add(const QString &name, std::optional<milliseconds> time)
    {
        if (time && *time > milliseconds(0))
            add(name, QByteArray::number(double(time->count()) / 1000, 'g', 15));
    }
    void add(const QString &name, const ObjectWriter &object)
    {
        if (!object.m_fields.isEmpty())
            add(name, object.text());
    }
    QByteArray text() const { return Json::object(m_fields); }

private:
    Json::Fields m_fields;
};

ObjectWriter written(const Scenario::Behaviour &behaviour)
{
    ObjectWriter object;
    object.add(u"joinAfter"_s, behaviour.joinAfter);
    object.add(u"crashAfter"_s, behaviour.crashAfter);
    object.add(u"leaveAfter"_s, behaviour.leaveAfter);
    if (const auto &pause = behaviour.pause) {
        ObjectWriter inner;
        inner.add(u"after"_s, pause->after);
        inner.add(u"for"_s, pause->length);
        object.add(u"pause"_s, inner);
    }
    if (const auto &flap = behaviour.flap) {
        ObjectWriter inner;
        inner.add(u"every"_s, flap->every);
        inner.add(u"for"_s, flap->length);
        object.add(u"flap"_s, inner);
    }
    if (const auto &change = behaviour.change) {
        ObjectWriter inner;
        inner.add(u"field"_s, Json::quoted(change->field));
        inner.add(u"every"_s, change->every);
        if (!change->values.isEmpty())
            inner.add(u"values"_s, '[' + change->values.join(',') + ']');
        object.add(u"change"_s, inner);
    }
    return object;
}

ObjectWriter written(const Scenario::Group &group)
{
    const Service &service = group.service;
    ObjectWriter object;
    object.add(u"name"_s, service.name);
    object.add(u"layout"_s, service.layout);
    object.add(u"root"_s, service.root);
    if (service.api)
        object.add(u"api"_s, service.api == Api::V2 ? u"v2"_s : u"v3"_s);
    object.add(u"namespace"_s, service.nameSpace);
    object.add(u"count"_s, group.count, 1);
    object.add(u"port"_s, service.port, 0);
    object.add(u"hostname"_s, service.hostname);
    object.add(u"protocol"_s, service.protocol);
    object.add(u"document"_s, service.document == "{}" ? QByteArray() : service.document);
    object.add(u"ttl"_s, service.ttl);
    object.add(u"heartbeat"_s, service.heartbeat);
    object.add(u"whenTaken"_s,
               service.whenTaken == Service::WhenTaken::LetGo ? u"let-go"_s : QString());
    object.add(u"behaviour"_s, written(group.behaviour));
    return object;
}

} // namespace

QString Scenario::Fault::message() const
{
    return QCoreApplication::translate("EtcdRegistry::Scenario", "Line %1, column %2: %3.")
        .arg(position.line)
        .arg(position.column)
        .arg(reason);
}

QByteArray Scenario::Behaviour::FieldChange::applied(const QByteArray &document, int times) const
{
    const QByteArray value =
        values.isEmpty() ? QByteArray::number(times) : values[(times - 1) % values.size()];
    auto fields = Json::fields(document).value();
    const auto known = std::ranges::find(fields, field, &Json::Field::name);
    if (known == fields.end())
        fields.append({field, value});
    else
        known->value = value;
    return Json::object(fields);
}

QList<Service> Scenario::Group::services(const ConnectionString &given) const
{
    const ConnectionString connection = connectionFor(service, given);
    // A scenario with a bad address can be opened, but not run: see Purpose.
    const Result<Service> checked = withCheckedAddress(service, layoutOf(connection));
    Service each = checked ? *checked : service;
    if (!each.nameSpace.startsWith(u'/'))
        each.nameSpace.prepend(connection.nameSpace + u'/');
    each.nameSpace = path(each.nameSpace);
    if (each.heartbeat == milliseconds(0))
        each.heartbeat = each.ttl == milliseconds(0) ? connection.heartbeat : each.ttl / 2;
    if (each.ttl == milliseconds(0))
        each.ttl = connection.ttl;
    QList<Service> services(count, each);
    for (int i = 1; i < count && each.port > 0; ++i)
        services[i].port += i;
    return services;
}

QByteArray Scenario::toText() const
{
    QByteArrayList objects, events;
    for (const Group &group : groups)
        objects.append(written(group).text());
    for (const Mark &mark : marks) {
        ObjectWriter object;
        object.add(u"after"_s, mark.after);
        object.add(u"effect"_s, mark.effect);
        events.append(object.text());
    }
    ObjectWriter scenario;
    if (!objects.isEmpty() || events.isEmpty())
        scenario.add(u"registrations"_s, '[' + objects.join(',') + ']');
    if (!events.isEmpty())
        scenario.add(u"marks"_s, '[' + events.join(',') + ']');
    return Json::indented(scenario.text()) + '\n';
}

Scenario Scenario::of(const QList<Registration> &registrations, const ConnectionString &connection)
{
    Scenario scenario;
    for (const Registration &registration : registrations) {
        Service service = registration.service;
        service.nameSpace =
            relative(path(service.nameSpace), path(connectionFor(service, connection).nameSpace));
        // The scenario may be run on a connection to another registry.
        const ConnectionString own = connectionFor(service, connection);
        if (const LayoutDescription *description = descriptionOf(own)) {
            service.layout = own.layout;
            service.root = own.root;
            service.api = description->api ? std::nullopt : own.api;
        }
        service.ownLease = service.restores = service.yieldsToOwner = service.isSimulated = false;
        service.abandonedRevision = 0;
        service.whenThere = WhenThere::Replace;
        if (!scenario.groups.isEmpty()) {
            Group &last = scenario.groups.last();
            Service next = last.service;
            next.port += last.count;
            if (next == service && last.service.port > 0) {
                ++last.count;
                continue;
            }
        }
        scenario.groups.append({.service = service});
    }
    for (Group &group : scenario.groups) {
        Service &service = group.service;
        const ConnectionString own = connectionFor(service, connection);
        const bool isDefault = service.ttl == own.ttl && service.heartbeat == own.heartbeat;
        if (isDefault || service.heartbeat >= service.ttl / 2)
            service.heartbeat = milliseconds(0);
        if (isDefault)
            service.ttl = milliseconds(0);
    }
    return scenario;
}

QStringList Scenario::changeWarnings(const ConnectionString &connection) const
{
    QStringList warnings;
    for (const Group &group : groups) {
        const std::optional<Behaviour::FieldChange> &change = group.behaviour.change;
        if (!change)
            continue;
        Service service = group.services(connection).value(0);
        const std::optional<Instance> first = plannedInstance(service, connection);
        for (int times = 1; first && times <= std::max<qsizetype>(1, change->values.size());
             ++times) {
            service.hostname = first->hostname; // looked up only once
            service.document = change->applied(service.document, times);
            if (const std::optional<Instance> changed = plannedInstance(service, connection))
                warnings += valueWarnings(*changed, &*first);
        }
    }
    warnings.removeDuplicates();
    return warnings;
}

} // namespace EtcdRegistry
