// SPDX-License-Identifier: MIT
#include "model/join/joinplan.h"
#include "base/address.h"
#include "base/duration.h"
#include "base/json.h"
#include "layout/documentfields.h"
#include "layout/layouts.h"
#include "layout/semantics.h"
#include "layout/serviceaddress.h"
#include "layout/valuerules.h"
#include "model/join/joinlike.h"

#include <QCoreApplication>
#include <QRegularExpression>
#include <QSet>

#include <cmath>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using std::chrono::milliseconds;

namespace {

struct JoinPlanText
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::JoinPlan)
};

constexpr milliseconds minTtl = 1s;
constexpr milliseconds minV3Ttl = 2s;
constexpr milliseconds maxTtl = 24h * 365;
constexpr milliseconds minHeartbeat = 100ms;

/// The range is not checked here, because the form explains its own limits.
Result<milliseconds> typedDuration(const QString &text)
{
    return parseDuration(text, {.name = JoinPlanText::tr("This"), .min = -maxDuration});
}

/// Reads a port; 0 if the text is empty. No value: it is not a valid port.
std::optional<int> portOf(const QString &text)
{
    if (text.isEmpty())
        return 0;
    bool ok = false;
    const int port = text.toInt(&ok);
    return ok && port >= 1 && port <= maxPort ? std::optional(port) : std::nullopt;
}

/// The JSON object that was typed, either as such or as a field on each line.
Result<QByteArray> documentOf(const QString &text, const ConnectionString &connection)
{
    const auto refused = [](const QString &why) {
        return Error{.code = Error::Code::InvalidArgument, .detail = why};
    };
    if (text.trimmed().startsWith(u'{')) {
        const QByteArray json = text.toUtf8();
        const auto fields = Json::fields(json);
        return fields ? Result<QByteArray>(Json::compact(json)) : fields.error();
    }
    Json::Fields fields;
    QSet<QString> names;
    const auto lines = text.split(u'\n');
    for (qsizetype i = 0; i < lines.size(); ++i) {
        if (lines[i].trimmed().isEmpty())
            continue;
        const auto equals = lines[i].indexOf(u'=');
        const auto field = Json::typedField(lines[i].first(std::max<qsizetype>(equals, 0)),
                                            lines[i].sliced(equals + 1).trimmed());
        if (!field)
            return refused(JoinPlanText::tr("Line %1: %2").arg(i + 1).arg(field.error().message()));
        if (names.contains(field->name))
            return refused(
                JoinPlanText::tr("Line %1: duplicate field %2.").arg(i + 1).arg(field->name));
        names.insert(field->name);
        setTypedField(fields, *field, connection);
    }
    return Json::object(fields);
}

class Planner
{
public:
    Planner(const JoinForm &form, const ConnectionString &connection)
        : m_form(form)
        , m_connection(connection)
    {
        // As the dialog does once the user has finished typing.
        if (const Address address = Address::split(form.hostname.trimmed());
            address.isSplittable()) {
            m_form.hostname = address.host;
            m_form.port = address.port.isEmpty() ? form.port : address.port;
            m_form.protocol = address.protocol.isEmpty() ? form.protocol : address.protocol;
        }
    }

    JoinPlan make()
    {
        checkName();
        checkNameSpace();
        m_service.hostname = m_form.hostname.trimmed();
        m_service.protocol = m_form.protocol.trimmed();
        m_service.whenTaken =
            m_form.rejoins ? Service::WhenTaken::Rejoin : Service::WhenTaken::LetGo;
        checkPort();
        checkDocument();
        checkAddress();
        if (!hasErrors()) {
            if (const auto record = layoutOf(m_connection).encode(m_service))
                m_plan.record = *record;
            else
                refuse(faultyField(), record.error().detail);
            if (const QStringList warnings = joinWarnings(m_service, m_connection);
                !warnings.isEmpty())
                warn(Field::Document, warnings.join(u' '));
            makeServices();
        }
        checkTimes();
        if (hasErrors())
            m_plan.services.clear();
        for (Service &service : m_plan.services) {
            service.ttl = m_service.ttl;
            service.heartbeat = m_service.heartbeat;
            service.isPermanent = m_service.isPermanent;
        }
        return std::move(m_plan);
    }

private:
    using Field = JoinPlan::Field; // not the protobuf field

    void refuse(Field field, const QString &why) { m_plan.remarks.insert(field, {true, why}); }
    void warn(Field field, const QString &why) { m_plan.remarks.insert(field, {false, why}); }

    bool hasErrors() const
    {
        return std::any_of(m_plan.remarks.begin(), m_plan.remarks.end(),
                           [](const JoinPlan::Remark &remark) { return remark.error; });
    }

    /// A layout does not say which input it refuses, so each is replaced in turn by a plain one.
    Field faultyField() const
    {
        const auto acceptsWith = [this](auto member, const auto &value) {
            Service service = m_service;
            service.*member = value;
            return layoutOf(m_connection).encode(service).has_value();
        };
        if (acceptsWith(&Service::document, "{}"_ba))
            return Field::Document;
        if (acceptsWith(&Service::port, 80))
            return Field::Port;
        if (acceptsWith(&Service::hostname, u"127.0.0.1"_s))
            return Field::Hostname;
        if (acceptsWith(&Service::protocol, QString()))
            return Field::Protocol;
        for (const QString &nameSpace : {QString(), u"a"_s, u"a/b"_s, u"a/b/c"_s}) {
            if (acceptsWith(&Service::nameSpace, nameSpace))
                return Field::NameSpace;
        }
        return acceptsWith(&Service::name, u"a"_s) ? Field::Name : Field::Document;
    }

    void checkName()
    {
        m_service.name = m_form.name.trimmed();
        if (m_service.name.isEmpty())
            refuse(Field::Name, JoinPlanText::tr("Enter a service name."));
    }

    void checkNameSpace()
    {
        const auto segments = m_form.nameSpace.trimmed().split(u'/', Qt::SkipEmptyParts);
        m_service.nameSpace = segments.join(u'/');
        const QString &looked = m_connection.nameSpace;
        if (segments.contains(u"."_s) || segments.contains(u".."_s))
            refuse(Field::NameSpace,
                   JoinPlanText::tr("A namespace cannot contain . or .. as a path segment."));
        else if (m_connection.api != Api::V3
                 && std::any_of(segments.begin(), segments.end(),
                                [](const QString &segment) { return segment.startsWith(u'_'); }))
            warn(Field::NameSpace, JoinPlanText::tr("The v2 API hides names that start with _, so "
                                                    "clients would not find this instance."));
        else if (!looked.isEmpty()
                 && !QString(m_service.nameSpace + u'/').startsWith(looked + u'/'))
            warn(Field::NameSpace,
                 JoinPlanText::tr("Outside %1, so the instance will not appear in this tab.")
                     .arg(looked));
    }

    void checkPort()
    {
        if (const auto port = portOf(m_form.port.trimmed()))
            m_service.port = *port;
        else
            refuse(Field::Port, JoinPlanText::tr("Enter a port number from 1 to %1.").arg(maxPort));
    }

    void checkDocument()
    {
        if (const auto document = documentOf(m_form.document, m_connection))
            m_service.document = *document;
        else
            refuse(Field::Document, document.error().message());
    }

    /// The additional fields may have an address too.
    void checkAddress()
    {
        const Layout &layout = layoutOf(m_connection);
        const Result<Service> checked = withCheckedAddress(m_service, layout);
        if (checked) {
            m_service = *checked;
            return;
        }
        const auto refuses = [&](const Service &part) { return !withCheckedAddress(part, layout); };
        const Field field = refuses({.protocol = m_service.protocol})   ? Field::Protocol
                            : refuses({.hostname = m_service.hostname}) ? Field::Hostname
                                                                        : Field::Document;
        if (!m_plan.remarks.contains(field))
            refuse(field, checked.error().detail);
    }

    void makeServices()
    {
        if (m_service.port > 0 && m_service.port + m_form.count - 1 > maxPort) {
            refuse(Field::Count,
                   m_service.port == maxPort
                       ? JoinPlanText::tr("Only 1 port is available starting at %1.").arg(maxPort)
                       : JoinPlanText::tr("Only %2 ports are available starting at %1.")
                             .arg(m_service.port)
                             .arg(maxPort - m_service.port + 1));
            return;
        }
        QSet<QString> keys;
        int written = 0; // what can't be is refused elsewhere
        for (int i = 0; i < m_form.count; ++i) {
            Service service = m_service;
            service.port += service.port > 0 ? i : 0;
            if (const auto record = layoutOf(m_connection).encode(service)) {
                keys.insert(record->key);
                ++written;
            }
            m_plan.services.append(service);
        }
        if (keys.size() < written)
            refuse(
                Field::Count,
                m_service.port == 0 ? JoinPlanText::tr(
                    "Without a port, all instances would have the same key. Enter the first port.")
                                    : JoinPlanText::tr("The additional fields set host or url, so "
                                                       "all instances would have the same key."));
    }

    void checkTimes()
    {
        const QString typedTtl = m_form.ttl.trimmed();
        m_service.isPermanent = m_form.isLeftInPlace && (typedTtl.isEmpty() || typedTtl == "0"_L1);
        if (m_service.isPermanent)
            return warn(Field::Ttl,
                        JoinPlanText::tr("Without a TTL, it stays until it is deleted."));
        if (const auto ttl = typedDuration(m_form.ttl)) {
            m_service.ttl = *ttl;
            checkTtl(*ttl);
        } else {
            refuse(Field::Ttl, ttl.error().detail);
        }
        if (m_form.isLeftInPlace || m_plan.remarks.value(Field::Ttl, {false, {}}).error)
            return;

        const milliseconds longest = m_plan.longestHeartbeat = m_service.ttl / 2;
        const QString typed = m_form.heartbeat.trimmed();
        const auto heartbeat = typed.isEmpty() ? longest : typedDuration(typed);
        if (!heartbeat)
            refuse(Field::Heartbeat, heartbeat.error().detail);
        else if (*heartbeat < minHeartbeat)
            refuse(Field::Heartbeat,
                   JoinPlanText::tr("At least %1 s.").arg(secondsText(minHeartbeat)));
        else if (*heartbeat > longest)
            refuse(
                Field::Heartbeat,
                JoinPlanText::tr(
                    "At most half the TTL (%1 s), so the instance survives one missed heartbeat.")
                    .arg(secondsText(longest)));
        else
            m_service.heartbeat = *heartbeat;
    }

    void checkTtl(milliseconds ttl)
    {
        if (ttl < minTtl || ttl > maxTtl)
            refuse(Field::Ttl, JoinPlanText::tr("Must be between %1 s and %2 s (one year).")
                                   .arg(secondsText(minTtl), secondsText(maxTtl)));
        else if (ttl < minV3Ttl && m_connection.api != Api::V2)
            warn(Field::Ttl, JoinPlanText::tr("The minimum TTL with the v3 API is %1 s.")
                                 .arg(secondsText(minV3Ttl)));
        else if (ttl % 1s != 0ms)
            warn(Field::Ttl, JoinPlanText::tr("etcd uses whole seconds: rounded up to %1 s.")
                                 .arg(secondsText(std::chrono::ceil<std::chrono::seconds>(ttl))));
    }

    JoinForm m_form;
    const ConnectionString &m_connection;
    JoinPlan m_plan;
    Service m_service;
};

} // namespace

JoinInputs JoinInputs::of(const ConnectionString &connection)
{
    using Value = LayoutDescription::Value;
    const LayoutDescription *about = descriptionOf(connection);
    if (!about)
        return {};
    Service sample{.name = u"a"_s, .hostname = u"127.0.0.1"_s, .port = 80};
    const auto plain = layoutOf(connection).encode(sample);
    sample.protocol = u"other"_s;
    const auto other = layoutOf(connection).encode(sample);
    return {.nameSpace = about->key.indexOf(u"namespace") >= 0,
            .protocol = !plain || !other || *plain != *other,
            .fields = about->value == Value::Json || about->value == Value::Query
                      || !about->usualParts.isEmpty() || !about->keyFields.isEmpty()};
}

JoinPlan JoinPlan::make(const JoinForm &form, const ConnectionString &connection)
{
    return Planner(form, connection).make();
}

JoinForm formOf(const Service &service)
{
    JoinForm form;
    form.name = service.name;
    form.nameSpace = service.nameSpace;
    form.hostname = service.hostname;
    form.port = service.port > 0 ? QString::number(service.port) : QString();
    form.protocol = service.protocol;
    form.rejoins = service.whenTaken == Service::WhenTaken::Rejoin;
    form.ttl = secondsText(std::chrono::ceil<std::chrono::seconds>(service.ttl)); // as etcd rounds
    if (service.heartbeat < service.ttl / 2)
        form.heartbeat = secondsText(service.heartbeat);

    const auto document = Json::fields(service.document);
    if (!document)
        return form;
    Json::Fields fields = *document;
    // Moves a field from the document into the form, if its value fits there.
    const auto take = [&fields](const QString &name, QString &text, auto fits) {
        fields.removeIf([&](const Json::Field &field) {
            const QString value = Json::text(field.value);
            if (field.name != name || !fits(value))
                return false;
            if (text.isEmpty())
                text = value;
            return true;
        });
    };
    const auto always = [](const QString &) { return true; };
    take(u"name"_s, form.name, always);
    take(u"hostname"_s, form.hostname, always);
    take(u"protocol"_s, form.protocol, always);
    take(u"port"_s, form.port, [](const QString &port) { return portOf(port).value_or(0) > 0; });
    QString host = form.hostname + (form.port.isEmpty() ? QString() : u':' + form.port);
    take(u"host"_s, host, [host](const QString &given) { return given == host; });
    QString url;
    take(u"url"_s, url, [&](const QString &given) {
        return given.endsWith(u"://"_s + host)
               && (form.protocol.isEmpty() || given == form.protocol + u"://"_s + host);
    });
    if (form.protocol.isEmpty() && !url.startsWith(u"http:"_s))
        form.protocol = url.section(u"://"_s, 0, 0);
    if (!fields.isEmpty())
        form.document = QString::fromUtf8(Json::indented(Json::object(fields)));
    return form;
}

QString asFieldLines(const QString &document, const ConnectionString &connection)
{
    const auto fields = Json::fields(document.toUtf8());
    if (!fields)
        return document;
    QStringList lines;
    for (const Json::Field &field : *fields) {
        if (field.value.startsWith('{') || field.value.startsWith('['))
            return document;
        lines += field.value.startsWith('"')
                     ? u"%1=%2"_s.arg(field.name, Json::text(field.value))
                     : u"%1:=%2"_s.arg(field.name, QString::fromUtf8(field.value));
    }
    const QString text = lines.join(u'\n');
    const auto parsed = documentOf(text, connection);
    return parsed && *parsed == Json::object(*fields) ? text : document;
}

QString secondsText(milliseconds duration)
{
    return QString::number(double(duration.count()) / 1000, 'g', 12);
}

bool JoinForm::isWorthKeeping(const JoinForm &given) const
{
    constexpr qsizetype fewWords = 3; // a name, a host and a port
    static const QRegularExpression separators(uR"([\s,=:])"_s);
    qsizetype words = 0;
    for (const auto field :
         {&JoinForm::name, &JoinForm::nameSpace, &JoinForm::hostname, &JoinForm::port,
          &JoinForm::protocol, &JoinForm::ttl, &JoinForm::heartbeat, &JoinForm::document}) {
        if (this->*field != given.*field)
            words += (this->*field).split(separators, Qt::SkipEmptyParts).size();
    }
    return words > fewWords;
}

Instance JoinPlan::firstInstance(const ConnectionString &connection) const
{
    return layoutOf(connection)
        .decode({.key = record->key, .value = record->value}, connection.api.value_or(Api::V3), {});
}

void JoinPlan::review(const ConnectionString &connection, const Rows &registered, bool isProduction)
{
    if (!record)
        return;
    const Instance written = firstInstance(connection);
    const auto warn = [this](Field field, const QString &text) {
        if (!text.isEmpty() && !remarks.contains(field))
            remarks.insert(field, {false, text});
    };
    if (isProduction && !services.isEmpty() && services.constFirst().port == 0
        && written.port.toInt() <= 0 && QUrl(written.url).port() <= 0)
        remarks.insert(Field::Port, {.text = QCoreApplication::translate(
                                         "EtcdRegistry::JoinDialog", "Required in production.")});
    if (const LayoutDescription *layout = descriptionOf(connection); hasNeighbourRules(layout)) {
        Rows others = registered;
        others.removeIf([&](const Row &row) {
            return !layout->dns && row.instance->service != written.service;
        });
        warn(Field::Name, neighbourWarnings({written}, instancesOf(others)).join(u' '));
    }
    warn(Field::Port, duplicateWarning(written, registered));
}

} // namespace EtcdRegistry
