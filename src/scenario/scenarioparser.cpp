// SPDX-License-Identifier: MIT
#include "base/address.h"
#include "base/duration.h"
#include "base/jsonreader.h"
#include "layout/layouts.h"
#include "layout/serviceaddress.h"
#include "scenario/scenario.h"

#include <QCoreApplication>
#include <QRegularExpression>

#include <algorithm>
#include <cmath>
#include <functional>

using namespace Qt::StringLiterals;
using std::chrono::milliseconds;

namespace EtcdRegistry {
namespace {

constexpr int year = 365 * 24 * 3600; // the longest time, in seconds
constexpr double blink = double(Scenario::shortestTime.count()) / 1000; // in seconds

class Parser : JsonReader
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::Scenario)
public:
    Parser(const ConnectionString &connection, const QStringList &effects,
           Scenario::Purpose purpose)
        : m_connection(connection)
        , m_effects(effects)
        , m_purpose(purpose)
    {}

    std::variant<Scenario, Scenario::Fault> parse(const QByteArray &text)
    {
        m_text = text;
        blankExtensions(m_text);
        if (const auto fault = Json::fault(m_text)) {
            static const QRegularExpression yaml(uR"(^(#.*\s+)*(---|[\w$]+:\s))"_s);
            const bool isYaml = QString::fromUtf8(m_text.left(4096)).trimmed().contains(yaml);
            return Scenario::Fault{Json::position(text, fault->offset),
                                   isYaml ? tr("a scenario must be JSON, not YAML")
                                          : fault->reason};
        }
        checkSize();
        if (!m_reason.isEmpty())
            return Scenario::Fault{Json::position(text, m_offset), m_reason};
        object(QByteArrayView(m_text).trimmed(),
               {{"$schema", [](QByteArrayView) {}},
                {"registrations", list([this](QByteArrayView each) { group(each); })},
                {"marks", list([this](QByteArrayView each) { mark(each); })}});
        if (m_scenario.groups.isEmpty() && m_scenario.marks.isEmpty())
            fail(QByteArrayView(m_text).trimmed(),
                 tr("the required field %1 is missing").arg("registrations"_L1));
        if (m_reason.isEmpty())
            return m_scenario;
        return Scenario::Fault{Json::position(text, m_offset), m_reason};
    }

private:
    template <typename Duration> // milliseconds, or optional ones
    Read seconds(Duration &to, double least = blink)
    {
        return [=, this, &to](QByteArrayView value) {
            const auto time =
                parseDuration(Json::text(value), {.min = milliseconds(std::llround(least * 1000)),
                                                  .max = std::chrono::seconds(year)});
            if (time)
                to = *time;
            else
                fail(value, tr("expected a number of seconds from %1 to %2").arg(least).arg(year));
        };
    }

    // ---- the objects

    void group(QByteArrayView text)
    {
        Scenario::Group group;
        Service &service = group.service;
        QByteArrayView heartbeat, layout = text, root = text, hostname = text;
        object(text,
               {{"name", this->text(service.name), Required},
                {"layout", placed(this->text(service.layout), layout)},
                {"root", placed(this->text(service.root), root)},
                {"api", api(service.api)},
                {"namespace", this->text(service.nameSpace)},
                {"count", number(group.count, 1, maxPort)},
                {"port", number(service.port, 1, maxPort)},
                {"hostname", placed(this->text(service.hostname), hostname)},
                {"protocol", this->text(service.protocol)},
                {"document", document(service.document)},
                {"ttl", seconds(service.ttl, 1)},
                {"heartbeat", placed(seconds(service.heartbeat), heartbeat)},
                {"whenTaken", whenTaken(service.whenTaken)},
                {"behaviour", [&](QByteArrayView value) { behaviour(value, group.behaviour); }}});
        if (service.ttl > milliseconds(0) && service.heartbeat > service.ttl / 2)
            fail(heartbeat, tr("the heartbeat must be at most half the ttl"));
        checkPorts(text, service.port, group.count);
        m_scenario.groups += group;
        checkLayout(service, layout, root);
        if (m_reason.isEmpty() && m_purpose == Scenario::Purpose::Run)
            checkAddress(hostname, group);
        if (m_reason.isEmpty())
            checkKeys(text, group);
    }

    void mark(QByteArrayView text)
    {
        Scenario::Mark mark{};
        QByteArrayView effect = text;
        object(text, {{"after", seconds(mark.after), Required},
                      {"effect", placed(this->text(mark.effect), effect), Required}});
        if (!m_effects.isEmpty() && !m_effects.contains(mark.effect))
            fail(effect, tr("unknown effect %1; expected one of %2")
                             .arg(mark.effect, m_effects.join(u", "_s)));
        m_scenario.marks += mark;
        if (m_scenario.marks.size() > Scenario::maxListSize)
            fail(text, tr("the scenario has more than %1 marks").arg(Scenario::maxListSize));
    }

    Read document(QByteArray &to)
    {
        return [this, &to](QByteArrayView value) {
            if (value.startsWith('{'))
                to = Json::compact(value);
            else
                fail(value, tr("expected an object"));
        };
    }

    Read api(std::optional<Api> &to)
    {
        return [this, &to](QByteArrayView value) {
            if (value != R"("v2")" && value != R"("v3")")
                fail(value, tr("expected \"v2\" or \"v3\""));
            to = value == R"("v2")" ? Api::V2 : Api::V3;
        };
    }

    Read whenTaken(Service::WhenTaken &to)
    {
        return [this, &to](QByteArrayView value) {
            if (value != "\"rejoin\"" && value != "\"let-go\"")
                fail(value, tr("expected \"rejoin\" or \"let-go\""));
            if (value == "\"let-go\"")
                to = Service::WhenTaken::LetGo;
        };
    }

    void behaviour(QByteArrayView text, Scenario::Behaviour &to)
    {
        object(text,
               {{"joinAfter", seconds(to.joinAfter)},
                {"crashAfter", seconds(to.crashAfter)},
                {"leaveAfter", seconds(to.leaveAfter)},
                {"pause", [&](QByteArrayView value) { pause(value, to.pause.emplace()); }},
                {"flap", [&](QByteArrayView value) { flap(value, to.flap.emplace()); }},
                {"change", [&](QByteArrayView value) { change(value, to.change.emplace()); }}});
    }

    void pause(QByteArrayView text, Scenario::Behaviour::Pause &to)
    {
        object(text,
               {{"after", seconds(to.after), Required}, {"for", seconds(to.length), Required}});
    }

    void flap(QByteArrayView text, Scenario::Behaviour::Flap &to)
    {
        object(text,
               {{"every", seconds(to.every), Required}, {"for", seconds(to.length), Required}});
        if (to.length >= to.every)
            fail(text, tr("in a flap, \"for\" must be less than \"every\""));
    }

    void change(QByteArrayView text, Scenario::Behaviour::FieldChange &to)
    {
        const auto value = [&](QByteArrayView value) {
            to.values += Json::compact(value);
            if (++m_values > Scenario::maxListSize)
                fail(value, tr("the scenario has more than %1 values").arg(Scenario::maxListSize));
        };
        object(text, {{"field", this->text(to.field), Required},
                      {"every", seconds(to.every), Required},
                      {"values", list(value)}});
    }

    // ---- checks across instances

    /// Runs before any instance is made, which is what takes time and memory.
    void checkSize()
    {
        qint64 instances = 0, bytes = 0;
        const auto add = [&](QByteArrayView group) {
            if (!m_reason.isEmpty())
                return;
            qint64 count = 1, size = 0;
            std::ignore = Json::forEachField(group, [&](QByteArrayView name, QByteArrayView value) {
                const QString field = Json::text(name);
                if (field == "count"_L1 && value.toInt() > 0 && value.toInt() <= maxPort)
                    count = value.toInt();
                else if (field != "behaviour"_L1)
                    size += value.startsWith('{') ? Json::compact(value).size() : value.size();
            });
            if ((instances += count) > Scenario::mostInstances)
                fail(group,
                     tr("the scenario has more than %1 instances").arg(Scenario::mostInstances));
            if ((bytes += count * size) > Scenario::maxBytes)
                fail(group, tr("the documents of all instances exceed the limit of %1 MiB")
                                .arg(Scenario::maxBytes >> 20));
        };
        std::ignore = Json::forEachField(m_text, [&](QByteArrayView name, QByteArrayView value) {
            if (Json::text(name) == "registrations"_L1)
                Json::forEachElement(value, add);
        });
    }

    void checkPorts(QByteArrayView text, int first, int count)
    {
        if (first + count - 1 > maxPort)
            fail(text, tr("%1 consecutive ports starting at %2 would exceed port 65535")
                           .arg(count)
                           .arg(first));
    }

    void checkAddress(QByteArrayView text, const Scenario::Group &group)
    {
        const Result<Service> checked =
            withCheckedAddress(group.service, layoutOf(connectionFor(group.service, m_connection)));
        if (checked)
            checkPorts(text, checked->port, group.count);
        else
            fail(text, checked.error());
    }

    void checkLayout(const Service &service, QByteArrayView layout, QByteArrayView root)
    {
        const ConnectionString own = connectionFor(service, m_connection);
        const LayoutDescription *description = descriptionOf(own);
        if (const Result<void> known = EtcdRegistry::checkLayout(own); !known)
            return fail(layout, known.error());
        if (description && description->written.isEmpty())
            return fail(layout, tr("the %1 layout is read-only").arg(description->title));
        if (!description && !service.root.isEmpty())
            fail(root, tr("root needs a layout other than native"));
    }

    /// Checks that each instance has a key of its own as long as it is there, and keeps it when its
    /// document changes.
    void checkKeys(QByteArrayView text, const Scenario::Group &group)
    {
        const ConnectionString own = connectionFor(group.service, m_connection);
        const Layout &layout = layoutOf(own);
        const Scenario::Behaviour &behaviour = group.behaviour;
        const milliseconds begin = behaviour.joinAfter.value_or(milliseconds(0));
        const milliseconds end =
            behaviour.leaveAfter ? begin + *behaviour.leaveAfter : milliseconds::max();
        QString hostname; // the group's, looked up only once
        for (Service service : group.services(m_connection)) {
            if (!hostname.isEmpty())
                service.hostname = hostname;
            const Result<Layout::Record> record = layout.encode(service);
            if (!record)
                return fail(text, record.error());
            const Instance instance =
                layout.decode({.key = record->key, .value = record->value}, Api::V2, {});
            if (const auto taken = m_keys.constFind(record->key);
                taken != m_keys.cend() && begin < taken->until) {
                return fail(
                    text,
                    tr("%1 already has an instance with the URL %2 at line %3: use another port")
                        .arg(service.name, instance.url)
                        .arg(Json::position(m_text, taken->offset).line));
            }
            if (hostname.isEmpty())
                checkChange(text, layout, service, record->key, behaviour.change);
            hostname = instance.hostname;
            m_keys.insert(record->key, {text.data() - m_text.constData(), end});
        }
    }

    void checkChange(QByteArrayView text, const Layout &layout, Service service, const QString &key,
                     const std::optional<Scenario::Behaviour::FieldChange> &change)
    {
        if (!change)
            return;
        const QByteArray document = service.document;
        for (int times = 1; times <= std::max<int>(1, change->values.size()); ++times) {
            service.document = change->applied(document, times);
            const Result<Layout::Record> record = layout.encode(service);
            if (!record)
                return fail(text, record.error());
            if (record->key != key)
                return fail(text, tr("the field %1 can't change, because the key depends on it")
                                      .arg(change->field));
        }
    }

    struct Use ///< of a key
    {
        qsizetype offset; ///< of the group
        milliseconds until;
    };

    const ConnectionString m_connection;
    const QStringList m_effects;
    const Scenario::Purpose m_purpose;
    Scenario m_scenario;
    QHash<QString, Use> m_keys; ///< of all instances
    int m_values = 0;           ///< of all changes
};

} // namespace

std::variant<Scenario, Scenario::Fault> Scenario::parse(const QByteArray &text,
                                                        const ConnectionString &connection,
                                                        const QStringList &effects, Purpose purpose)
{
    return Parser(connection, effects, purpose).parse(text);
}

} // namespace EtcdRegistry
