// SPDX-License-Identifier: MIT
#include "layout/describedlayout.h"

#include "base/localaddress.h"
#include "layout/fieldtype.h"

#include <QCoreApplication>
#include <QRegularExpression>
#include <QUrlQuery>
#include <QUuid>
#include <QtEndian>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {
namespace {

using Type = LayoutDescription::Type;
using Value = LayoutDescription::Value;

struct DescribedLayoutText
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::DescribedLayout)
};

/// Whether a text leads somewhere: host and port, or a URL.
bool isAddress(const Instance &instance)
{
    const auto isDigit = [](QChar c) { return c >= u'0' && c <= u'9'; };
    const auto isUnfit = [](QChar c) { return c.isSpace() || c == u'"' || c == u'{'; };
    return !instance.hostname.isEmpty() && std::ranges::all_of(instance.port, isDigit)
           && (!instance.port.isEmpty() || instance.url.contains("://"_L1))
           && std::ranges::none_of(instance.url, isUnfit);
}

/// The value inside this one at the rest of a path; empty: there is none.
QByteArrayView inside(QByteArrayView value, const QByteArrayList &path, bool anyCase)
{
    for (qsizetype i = 1; i < path.size() && !value.isEmpty(); ++i) {
        QByteArrayView next;
        if (value.startsWith('[')) {
            int index = path[i].toInt();
            Json::forEachElement(value, [&](auto element) {
                if (index-- == 0)
                    next = element;
            });
        } else if (value.startsWith('{')) {
            const auto sensitivity = anyCase ? Qt::CaseInsensitive : Qt::CaseSensitive;
            const auto read = Json::forEachField(value, [&](auto name, auto each) {
                if (name.compare(path[i], sensitivity) == 0)
                    next = each;
            });
            Q_UNUSED(read) // the whole text has been read already
        }
        value = next;
    }
    return value;
}

/// Some frameworks write a slash in a name as a dash in the key.
bool saysTheSame(QStringView part, const QString &text)
{
    const auto isSame = [](QChar a, QChar b) { return a == b || (a == u'-' && b == u'/'); };
    return std::equal(part.begin(), part.end(), text.begin(), text.end(), isSame);
}

QString filledText(QString text, const KeyPattern::Values &values)
{
    for (auto value = values.cbegin(); value != values.cend(); ++value)
        text.replace(u'{' + value.key() + u'}', *value);
    return text;
}

/// What is to be written, with these values in it. Where a number belongs, a text becomes one.
QByteArray filled(QByteArrayView json, const QByteArrayList &path, const LayoutDescription &about,
                  const KeyPattern::Values &values)
{
    if (json.startsWith('"')) {
        const QString text = filledText(Json::text(json), values);
        const auto field = std::ranges::find(about.fields, path, &LayoutDescription::Field::path);
        bool isNumber = field != about.fields.end() && field->type == Type::Number;
        if (isNumber)
            text.toLongLong(&isNumber);
        return isNumber ? text.toLatin1() : Json::quoted(text);
    }
    if (json.startsWith('{')) {
        Json::Fields fields;
        const auto read = Json::forEachField(json, [&](auto name, auto value) {
            fields.append(
                {Json::text(name),
                 filled(value, path + QByteArrayList{name.toByteArray()}, about, values)});
        });
        Q_UNUSED(read) // the description has been read already
        return Json::object(fields);
    }
    if (!json.startsWith('['))
        return json.toByteArray();
    QByteArrayList elements;
    Json::forEachElement(json, [&](auto value) {
        const QByteArray index = QByteArray::number(elements.size());
        elements.append(filled(value, path + QByteArrayList{index}, about, values));
    });
    return '[' + elements.join(',') + ']';
}

/// Removes a field and returns its text.
QString takeText(Json::Fields &fields, QLatin1StringView name)
{
    QString text;
    fields.removeIf([&](const Json::Field &field) {
        if (field.name != name)
            return false;
        text = Json::text(field.value);
        return true;
    });
    return text;
}

QString firstOf(const QString &a, const QString &b)
{
    return a.isEmpty() ? b : a;
}

Error refusal(const QString &why)
{
    return {.code = Error::Code::InvalidArgument, .detail = why};
}

} // namespace

/// All spellings of one root give the same ID.
static RegistryId canonicalId(Api api, const LayoutDescription &description, const QString &root)
{
    const auto canonical = [api](QString text) {
        if (api == Api::V2 && !text.startsWith(u'/'))
            text.prepend(u'/');
        return text.size() > 1 && text.endsWith(u'/') ? text.chopped(1) : text;
    };
    const bool isDefault = canonical(root) == canonical(description.root);
    return {api, description.name, isDefault ? QString() : canonical(root)};
}

DescribedLayout::DescribedLayout(LayoutDescription description, const QString &root)
    : Layout(canonicalId(Api::V2, description, root), canonicalId(Api::V3, description, root))
    , m_about(std::move(description))
    , m_root(root.isEmpty() || root.endsWith(u'/') ? root : root + u'/')
    , m_service(m_about.key.indexOf(u"service"))
    , m_nameSpace(m_about.key.indexOf(u"namespace"))
{}

QString DescribedLayout::prefix(const QString &nameSpace, const QString &serviceName) const
{
    KeyPattern::Values values{
        {u"namespace"_s, nameSpace.split(u'/', Qt::SkipEmptyParts).join(u'/')},
        {u"service"_s, serviceName}};
    if (!serviceName.isEmpty() && nameSpace.isEmpty())
        values[u"namespace"_s] = m_about.usualParts.value(u"namespace"_s);
    return m_root + m_about.key.make(values);
}

bool DescribedLayout::split(const QString &key, KeyPattern::Parts &parts) const
{
    return key.startsWith(m_root)
           && m_about.key.match(QStringView(key).sliced(m_root.size()), parts);
}

bool DescribedLayout::has(const QString &key) const
{
    KeyPattern::Parts parts;
    return split(key, parts);
}

bool DescribedLayout::owns(const Entry &entry) const
{
    KeyPattern::Parts parts;
    if (!split(entry.key, parts))
        return false;
    const bool isDistinct = !m_root.isEmpty() && !m_about.key.lacksLast(parts);
    return isDistinct || decode(entry, Api::V3, {}).problem == Instance::Problem::None;
}

// ---- reading

Result<void> DescribedLayout::readValue(QByteArrayView value, Found &found) const
{
    found.resize(m_about.fields.size());
    std::ranges::fill(found, QByteArrayView()); // which Qt leaves as the memory was
    if (m_about.value != Value::Json || (m_about.mayLackValue && isNull(value)))
        return {};
    const auto sensitivity = m_about.isAnyCase ? Qt::CaseInsensitive : Qt::CaseSensitive;
    return Json::forEachField(value, [&](QByteArrayView name, QByteArrayView each) {
        const QByteArray plain =
            name.contains('\\') ? Json::quoted(Json::text(name)) : QByteArray();
        for (qsizetype i = 0; i < found.size(); ++i) {
            const QByteArrayList &path = m_about.fields[i].path;
            if ((plain.isEmpty() ? name : plain).compare(path.first(), sensitivity) == 0)
                found[i] = inside(each, path, m_about.isAnyCase);
        }
    });
}

/// The first field that is missing, of another type, or says something else than the key; -1: none.
qsizetype DescribedLayout::firstFault(const Found &found, const KeyPattern::Parts &parts) const
{
    for (qsizetype i = 0; i < found.size(); ++i) {
        const LayoutDescription::Field &field = m_about.fields[i];
        if (isNull(found[i]) ? !field.isOptional : !isOf(field.type, found[i]))
            return i;
        if (field.samePart >= 0 && !parts[field.samePart].isEmpty()
            && !saysTheSame(parts[field.samePart], Json::text(found[i])))
            return i;
    }
    return -1;
}

QString DescribedLayout::textFrom(const LayoutDescription::Source &source,
                                  const KeyPattern::Parts &parts, const Found &found,
                                  QByteArrayView value) const
{
    if (source.part >= 0)
        return m_about.key.textOf(source.part, parts[source.part]);
    if (source.field >= 0)
        return isNull(found[source.field]) ? QString() : Json::text(found[source.field]);
    return source.isValue ? QString::fromUtf8(value) : source.constant;
}

Instance DescribedLayout::decode(const Entry &entry, Api api,
                                 Instance::Clock::time_point observed) const
{
    Instance instance = instanceOf(entry, api, observed);
    instance.isText = m_about.value != Value::Json || (m_about.mayLackValue && isNull(entry.value));
    KeyPattern::Parts parts;
    if (!split(entry.key, parts)) {
        instance.problem = Instance::Problem::KeyShape;
        setPlace(instance, entry.key, {});
        return instance;
    }
    const QStringView service = parts[m_service];
    setPlace(instance, service, m_nameSpace < 0 ? QStringView() : parts[m_nameSpace]);
    if (m_about.key.isTranslated(m_service))
        instance.service = m_about.key.textOf(m_service, service);
    Found found;
    if (!readValue(entry.value, found)) {
        instance.problem = Instance::Problem::NotAnObject;
        return instance;
    }
    const auto text = [&](const LayoutDescription::Source &source) {
        return textFrom(source, parts, found, entry.value);
    };
    instance.url = text(m_about.url);
    instance.host = text(m_about.address);
    const QString host = text(m_about.host);
    const QString port = text(m_about.port);
    if (const bool hasPort = !port.isEmpty() && port != "0"_L1; !host.isEmpty())
        instance.host = addressOf(host, hasPort ? port : QString());
    else if (hasPort && !instance.host.isEmpty())
        instance.host = addressOf(instance.host, port);
    if (const auto comma = instance.host.indexOf(u','); comma > 0) // the first of several
        instance.host.truncate(comma);
    const auto scheme = instance.url.indexOf("://"_L1);
    if (instance.host.isEmpty() && scheme > 0)
        instance.host = instance.url.sliced(scheme + 3).section(u'/', 0, 0).section(u'?', 0, 0);
    else if (instance.host.isEmpty())
        instance.host = instance.url;
    if (instance.url.isEmpty() && !instance.host.isEmpty()) {
        const QString protocol = text(m_about.protocol);
        instance.url = protocol.isEmpty() ? instance.host : protocol + "://"_L1 + instance.host;
    }
    const auto colon = instance.host.lastIndexOf(u':');
    const bool endsWithPort = colon > instance.host.lastIndexOf(u']');
    instance.hostname = endsWithPort ? instance.host.first(colon) : instance.host;
    instance.port = endsWithPort ? instance.host.sliced(colon + 1) : QString();
    if ((m_about.value == Value::Text && !isAddress(instance)) || firstFault(found, parts) >= 0)
        instance.problem = Instance::Problem::Unfit;
    return instance;
}

// ---- writing

Result<Layout::Record> DescribedLayout::encode(const Service &service) const
{
    if (m_about.written.isEmpty())
        return refusal(m_about.readOnlyReason());
    if (service.name.isEmpty())
        return refusal(DescribedLayoutText::tr("The service has no name: give it one."));
    if (!service.nameSpace.isEmpty() && m_nameSpace < 0)
        return refusal(DescribedLayoutText::tr("%1 has no namespaces.").arg(m_about.title));
    const auto checked = [&](const Record &record) {
        const Result<void> fit = check(record, service);
        return fit ? Result<Record>(record) : fit.error();
    };
    if (!service.key.isEmpty())
        return checked({service.key, service.document});
    Result<Json::Fields> document = Json::fields(service.document);
    if (!document)
        return document.error();
    Json::Fields further = std::move(document).value();
    takeText(further, "name"_L1);
    const QString givenHost = takeText(further, "hostname"_L1);
    const QString givenPort = takeText(further, "port"_L1);
    const QString givenProtocol = takeText(further, "protocol"_L1);

    const QString host = firstOf(firstOf(service.hostname, givenHost), localAddress());
    const QString port = service.port > 0 ? QString::number(service.port) : givenPort;
    const QString address = addressOf(host, port);
    const QString protocol =
        firstOf(firstOf(service.protocol, givenProtocol), m_about.usualProtocol());
    const QString url = protocol + "://"_L1 + address;
    // The same for the same service, so that it finds its own key after a restart.
    const QUuid id = QUuid::createUuidV5(QUuid(), service.name + u'-' + url);
    const auto number = qFromBigEndian<quint64>(id.toRfc4122().constData()) >> 1;

    KeyPattern::Values values = m_about.usualParts;
    if (!service.nameSpace.isEmpty())
        values[u"namespace"_s] = service.nameSpace.split(u'/', Qt::SkipEmptyParts).join(u'/');
    for (const auto &[part, usual] : m_about.usualParts.asKeyValueRange()) {
        if (const QString given = takeText(further, QLatin1StringView(part.toLatin1()));
            !given.isEmpty())
            values[part] = given;
    }
    values.insert({{u"service"_s, service.name},
                   {u"host"_s, host},
                   {u"port"_s, port},
                   {u"address"_s, address},
                   {u"protocol"_s, protocol},
                   {u"url"_s, url},
                   {u"instance"_s, m_about.hasNumbers ? QString::number(number)
                                                      : id.toString(QUuid::WithoutBraces)}});
    return checked({m_root + m_about.key.make(values), valueOf(values, further)});
}

/// Whether a field has this name, for those who read the registry.
std::function<bool(const Json::Field &)> DescribedLayout::isNamed(const QString &name) const
{
    return [name, how = m_about.isAnyCase ? Qt::CaseInsensitive : Qt::CaseSensitive](
               const Json::Field &field) { return field.name.compare(name, how) == 0; };
}

/// further: what the user wants in it besides, which counts where it stands in both.
QByteArray DescribedLayout::valueOf(const KeyPattern::Values &values,
                                    const Json::Fields &further) const
{
    const QByteArray json = filled(m_about.written, {}, m_about, values);
    if (m_about.value == Value::Query) {
        QUrlQuery query(Json::text(json));
        for (const Json::Field &field : further) {
            query.removeQueryItem(field.name);
            query.addQueryItem(field.name, Json::text(field.value));
        }
        return query.toString(QUrl::FullyEncoded).toUtf8();
    }
    if (m_about.value != Value::Json)
        return Json::text(json).toUtf8();
    Json::Fields fields = Json::fields(json).value();
    for (const Json::Field &field : further) {
        const auto there = std::ranges::find_if(fields, isNamed(field.name));
        if (there == fields.end())
            fields.append(field);
        else
            there->value = field.value;
    }
    return Json::object(fields);
}

bool DescribedLayout::writes(const QString &field) const
{
    const QList<qsizetype> sources{m_about.url.field, m_about.address.field, m_about.host.field,
                                   m_about.port.field};
    for (qsizetype i = 0; i < m_about.fields.size(); ++i) {
        const LayoutDescription::Field &each = m_about.fields[i];
        if ((each.samePart >= 0 || sources.contains(i))
            && isNamed(field)({Json::text(each.path.first()), {}}))
            return true;
    }
    static const QRegularExpression placeholder(u"\\{[a-z]+\\}"_s);
    const Json::Fields written =
        m_about.written.startsWith('{') ? Json::fields(m_about.written).value() : Json::Fields();
    const auto ours = std::ranges::find_if(written, isNamed(field));
    return ours != written.end() && QString::fromUtf8(ours->value).contains(placeholder);
}

QByteArray DescribedLayout::furtherFields(const Instance &instance) const
{
    const Result<Json::Fields> document = Json::fields(instance.document);
    if (!document)
        return "{}";
    Json::Fields further = *document;
    further.removeIf([this](const Json::Field &field) { return writes(field.name); });
    KeyPattern::Parts parts;
    if (split(instance.key, parts)) {
        for (const auto &[name, usual] : m_about.usualParts.asKeyValueRange()) {
            const qsizetype part = m_about.key.indexOf(name);
            if (part >= 0 && name != "namespace"_L1 && name != "protocol"_L1)
                further.append({name, Json::quoted(m_about.key.textOf(part, parts[part]))});
        }
    }
    return Json::object(further);
}

/// Reads what would be written as the registry's own clients will: a value that they can't read
/// may cost them more than this instance.
Result<void> DescribedLayout::check(const Record &record, const Service &service) const
{
    const Instance read = decode({.key = record.key, .value = record.value}, Api::V3, {});
    if (read.problem == Instance::Problem::KeyShape || read.service != service.name) {
        return refusal(
            DescribedLayoutText::tr("%1 can't have this key: %2. Check the name, and set a port.")
                .arg(m_about.title, record.key));
    }
    if (read.problem == Instance::Problem::None)
        return {};
    KeyPattern::Parts parts;
    Found found;
    split(record.key, parts);
    const Result<void> isJson = readValue(record.value, found);
    const qsizetype fault = isJson ? firstFault(found, parts) : -1;
    if (fault < 0)
        return refusal(DescribedLayoutText::tr("Clients of %1 need an address with a port.")
                           .arg(m_about.title));
    const LayoutDescription::Field &field = m_about.fields[fault];
    if (!isNull(found[fault]) && isOf(field.type, found[fault]))
        return refusal(DescribedLayoutText::tr("In %1 the field %2 follows from the service: leave "
                                               "it out.")
                           .arg(m_about.title, QString::fromUtf8(field.path.join('.'))));
    return refusal(
        DescribedLayoutText::tr("Clients of %1 could not read it: %2 has to be %3.")
            .arg(m_about.title, QString::fromUtf8(field.path.join('.')), nameOf(field.type)));
}

} // namespace EtcdRegistry
