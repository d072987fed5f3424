// SPDX-License-Identifier: MIT
#include "layout/describedlayout.h"

#include "base/keyvalues.h"
#include "base/kubernetesvalue.h"
#include "base/localaddress.h"
#include "layout/entryreader.h"
#include "layout/lockkeys.h"
#include "layout/savedlayout.h"
#include "layout/semantics.h"
#include "layout/servicenames.h"
#include "layout/valuerules.h"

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

QString filledText(QString text, const KeyPattern::Values &values)
{
    for (auto value = values.cbegin(); value != values.cend(); ++value)
        text.replace(u'{' + value.key() + u'}', *value);
    return text;
}

/// What is to be written, with these values in it. Where a number belongs, a text becomes one.
/// Empty: an optional number has no value.
QByteArray filled(QByteArrayView json, const QByteArrayList &path, const LayoutDescription &about,
                  const KeyPattern::Values &values)
{
    if (json.startsWith('"')) {
        const QString text = filledText(Json::text(json), values);
        const auto field = std::ranges::find(about.fields, path, &LayoutDescription::Field::path);
        bool isNumber = field != about.fields.end()
                        && (field->type == Type::Number || field->type == Type::Integer
                            || field->type == Type::Unsigned);
        isNumber |= json == R"("{uniquenumber}")";
        if (isNumber && text.isEmpty() && field != about.fields.end() && field->isOptional)
            return {};
        const qint64 number = isNumber ? text.toLongLong(&isNumber) : 0;
        return isNumber ? QByteArray::number(number) : Json::quoted(text);
    }
    if (json.startsWith('{')) {
        Json::Fields fields;
        const auto read = Json::forEachField(json, [&](auto name, auto value) {
            fields.append(
                {Json::text(name),
                 filled(value, path + QByteArrayList{name.toByteArray()}, about, values)});
        });
        Q_UNUSED(read) // the description has been read already
        fields.removeIf([](const Json::Field &field) { return field.value.isEmpty(); });
        return Json::object(fields);
    }
    if (!json.startsWith('['))
        return json.toByteArray();
    QByteArrayList elements;
    Json::forEachElement(json, [&](auto value) {
        const QByteArray index = QByteArray::number(elements.size());
        elements.append(filled(value, path + QByteArrayList{index}, about, values));
    });
    elements.removeAll(QByteArray());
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
        return text.size() > 1 && text.endsWith(u'/') && !text.endsWith("//"_L1) ? text.chopped(1)
                                                                                 : text;
    };
    const bool isDefault = canonical(root) == canonical(description.root);
    return {api, description.name, isDefault ? QString() : canonical(root)};
}

DescribedLayout::DescribedLayout(LayoutDescription description, const QString &root)
    : Layout(canonicalId(Api::V2, description, root), canonicalId(Api::V3, description, root))
    , m_about(std::move(description))
    , m_root(root.isEmpty() || root.endsWith(u'/') ? root : root + u'/')
    , m_nameSpace(m_about.key.indexOf(u"namespace"))
{}

QString DescribedLayout::prefix(const QString &nameSpace, const QString &serviceName) const
{
    if (m_about.isKeyAnyCase)
        return m_root;
    if (m_about.dns) // no final slash: a record may be at the name itself
        return m_root + dnsPathOf(serviceName);
    KeyPattern::Values values{
        {u"namespace"_s, nameSpace.split(u'/', Qt::SkipEmptyParts).join(u'/')},
        {u"service"_s, m_about.servicesField < 0 ? serviceName : QString()}};
    if (!serviceName.isEmpty() && nameSpace.isEmpty())
        values[u"namespace"_s] = m_about.usualParts.value(u"namespace"_s);
    return m_root + m_about.key.make(values);
}

QStringView DescribedLayout::belowRoot(const QString &key) const
{
    return key.startsWith(m_root) ? QStringView(key).sliced(m_root.size()) : QStringView();
}

bool DescribedLayout::split(const QString &key, KeyPattern::Parts &parts) const
{
    return m_about.key.match(belowRoot(key), parts)
           && (m_about.value != Value::Text || !isElectionKey(key));
}

bool DescribedLayout::has(const QString &key) const
{
    KeyPattern::Parts parts;
    return split(key, parts);
}

bool DescribedLayout::owns(const Entry &entry) const
{
    KeyPattern::Parts parts;
    if (isKubernetesValue(entry.value) || !split(entry.key, parts))
        return false;
    if (m_about.isSaved())
        return savedKeyOf(m_about, belowRoot(entry.key), entry) >= SavedKey::Broken;
    if (m_about.servicesField >= 0 && entry.value.isEmpty())
        return false;
    // Where documents are expected, an empty value is more likely a broken one than a lock.
    const bool mayBeLock = m_about.value == Value::Text
                               ? looksLikeLock(entry)
                               : isSessionKey(entry) || isElectionKey(entry.key);
    const bool hasOwnPrefix = m_root.size() > 1 || (m_about.isRootFixed && prefix({}).size() > 1);
    const bool mayBeOtherData =
        m_about.sharesRoot && (!hasExpiry(entry) || isCoordinationKey(entry.key));
    const bool isDistinct =
        hasOwnPrefix && !m_about.key.lacksLast(parts) && !mayBeLock && !mayBeOtherData;
    if (isDistinct && m_about.servicesField < 0)
        return true;
    const EntryReader reader(m_about, belowRoot(entry.key), entry.value);
    Instance read;
    return reader.describe(read) ? reader.isRegistration(entry) : isDistinct;
}

bool DescribedLayout::ownsAmongInstances(const Entry &entry) const
{
    return m_about.isSaved() && has(entry.key) && !isKubernetesValue(entry.value)
           && savedKeyOf(m_about, belowRoot(entry.key), entry) == SavedKey::BrokenAmongInstances;
}

Instance DescribedLayout::decode(const Entry &entry, Api api,
                                 Instance::Clock::time_point observed) const
{
    Instance instance = instanceOf(entry, api, observed);
    constexpr quint8 unknownHeartbeat = 90;
    instance.heartbeatPercent =
        isLooseMatch(m_about, instance) ? unknownHeartbeat : m_about.heartbeatPercent;
    instance.mayBePermanent = m_about.mayBePermanent;
    const EntryReader reader(m_about, belowRoot(entry.key), entry.value);
    reader.describe(instance);
    if (!reader.hasKeyShape())
        setPlace(instance, entry.key, {});
    else if (const QString service = reader.service(); service.isEmpty() && m_about.isSaved())
        setPlace(instance, belowRoot(entry.key), reader.nameSpace()); // its document had the name
    else
        setPlace(instance, service, reader.nameSpace());
    return instance;
}

// ---- writing

Result<Layout::Record> DescribedLayout::encode(const Service &service) const
{
    if (m_about.written.isEmpty())
        return refusal(m_about.readOnlyReason());
    if (service.name.isEmpty())
        return refusal(DescribedLayoutText::tr("A service name is required."));
    if (!service.nameSpace.isEmpty() && m_nameSpace < 0)
        return refusal(DescribedLayoutText::tr("%1 has no namespaces.").arg(m_about.title));
    const QString name =
        m_about.dns && service.key.isEmpty() ? canonicalDnsName(service.name) : service.name;
    const auto checked = [&](const Record &record) {
        const Result<void> fit = check(record, name);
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

    QString host = firstOf(firstOf(service.hostname, givenHost), localAddress());
    if (m_about.dns && host.startsWith(u'[') && host.endsWith(u']')) // else it would be an alias
        host = host.sliced(1).chopped(1);
    const QString port = service.port > 0 ? QString::number(service.port) : givenPort;
    const QString address = addressOf(host, port);
    const QString protocol =
        firstOf(firstOf(service.protocol, givenProtocol), m_about.usualProtocol());
    const QString givenUrl = m_about.url.isValue ? takeText(further, "url"_L1) : QString();
    const QString url = firstOf(givenUrl, protocol + "://"_L1 + address);
    // The same for the same service, so that it finds its own key after a restart.
    const QUuid id = QUuid::createUuidV5(QUuid(), name + u'-' + url);
    const auto number = qFromBigEndian<quint64>(id.toRfc4122().constData()) >> 1;

    KeyPattern::Values values = m_about.usualParts;
    if (!service.nameSpace.isEmpty())
        values[u"namespace"_s] = service.nameSpace.split(u'/', Qt::SkipEmptyParts).join(u'/');
    for (const auto &[part, usual] : keyValues(m_about.usualParts)) {
        if (const QString given = takeText(further, QLatin1StringView(part.toLatin1()));
            !given.isEmpty())
            values[part] = given;
    }
    values.insert({{u"service"_s, name},
                   {u"host"_s, host},
                   {u"port"_s, port},
                   {u"address"_s, address},
                   {u"protocol"_s, protocol},
                   {u"url"_s, url},
                   {u"uniqueid"_s, id.toString(QUuid::WithoutBraces)},
                   {u"uniquenumber"_s, QString::number(number >> 32)}, // it fits 32 bits
                   {u"instance"_s, m_about.hasNumbers ? QString::number(number)
                                                      : id.toString(QUuid::WithoutBraces)}});
    return checked({m_root + m_about.key.make(values), valueOf(values, further)});
}

/// Whether a field has this name, for those who read the registry.
std::function<bool(const Json::Field &)> DescribedLayout::isNamed(const QString &name) const
{
    return [name, how = m_about.sensitivity()](const Json::Field &field) {
        return field.name.compare(name, how) == 0;
    };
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
        else if (m_about.isBuiltIn && field.value.startsWith('[') && writes(field.name))
            there->value = filled(field.value, {Json::quoted(there->name)}, m_about,
                                  values); // see documentfields.h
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
        for (const auto &[name, usual] : keyValues(m_about.usualParts)) {
            const qsizetype part = m_about.key.indexOf(name);
            if (part >= 0 && name != "namespace"_L1 && name != "protocol"_L1)
                further.append({name, Json::quoted(m_about.key.textOf(part, parts[part]))});
        }
    }
    return Json::object(further);
}

/// Reads what would be written as the registry's own clients will: a value that they can't read
/// may cost them more than this instance.
Result<void> DescribedLayout::check(const Record &record, const QString &name) const
{
    const Instance read = decode({.key = record.key, .value = record.value}, Api::V3, {});
    if (!has(record.key) || read.service != name) {
        return refusal(
            (m_about.dns ? DescribedLayoutText::tr("Invalid key for %1: %2. Use a valid DNS name.")
                         : DescribedLayoutText::tr(
                             "Invalid key for %1: %2. Check the name, and set a port."))
                .arg(m_about.title, record.key));
    }
    // Clients find the other parts of such a key by their position.
    if (const QString usual = m_about.usualParts.value(u"namespace"_s);
        m_about.isBuiltIn && !usual.isEmpty() && read.nameSpace.count(u'/') != usual.count(u'/')) {
        return refusal(
            DescribedLayoutText::tr("Clients of %1 need a namespace with as many segments as %2.")
                .arg(m_about.title, usual));
    }
    if (const std::optional<ValueFault> fault = checkValue(m_about, read, nullptr))
        return refusal(fault->message);
    return {};
}

} // namespace EtcdRegistry
