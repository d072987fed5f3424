// SPDX-License-Identifier: MIT
#include "layout/entryreader.h"

#include "base/jsonpath.h"
#include "base/plaintext.h"
#include "base/secrets.h"
#include "layout/addresssearch.h"
#include "layout/fieldtype.h"
#include "layout/layout.h"
#include "layout/lockkeys.h"
#include "layout/servicenames.h"

#include <QCoreApplication>
#include <QSet>
#include <QUrl>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {

namespace {

struct EntryReaderText
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::EntryReader)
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

/// Some frameworks write a slash in a name as a dash in the key.
bool saysTheSame(QStringView part, const QString &text)
{
    const auto isSame = [](QChar a, QChar b) { return a == b || (a == u'-' && b == u'/'); };
    return std::equal(part.begin(), part.end(), text.begin(), text.end(), isSame);
}

/// Whether each of the comma-separated addresses is a host without colons and a port.
bool areSimpleAddresses(const QString &addresses)
{
    return std::ranges::all_of(addresses.split(u','), [](const QString &each) {
        const qsizetype colon = each.indexOf(u':');
        return colon > 0 && QStringView(each).sliced(colon + 1).toUShort() > 0;
    });
}

/// The name of a field, as a JSON literal.
class FieldName
{
public:
    FieldName(QByteArrayView literal, Qt::CaseSensitivity sensitivity)
        : m_literal(literal)
        , m_sensitivity(sensitivity)
        , m_isPlain(
              std::ranges::none_of(literal, [](char c) { return c == '\\' || uchar(c) > 127; }))
    {}

    /// `other`: a literal too, or a number.
    bool is(QByteArrayView other) const
    {
        if (!other.startsWith('"'))
            return m_literal.sliced(1).chopped(1) == other;
        return m_isPlain ? m_literal.size() == other.size()
                               && m_literal.compare(other, m_sensitivity) == 0
                         : Json::text(m_literal).compare(Json::text(other), m_sensitivity) == 0;
    }

private:
    QByteArrayView m_literal;
    Qt::CaseSensitivity m_sensitivity;
    bool m_isPlain;
};

/// Of equal names the first counts, as in Go's url.Values.
QByteArray queryAsJson(QByteArray query)
{
    Json::Fields fields;
    QSet<QString> names;
    const QByteArrayList items = query.replace('+', ' ').split('&');
    for (const QByteArray &item : items) {
        const qsizetype equals = item.contains('=') ? item.indexOf('=') : item.size();
        const QString name = QUrl::fromPercentEncoding(item.first(equals));
        if (!name.isEmpty() && !names.contains(name))
            fields.append({name, Json::quoted(QUrl::fromPercentEncoding(item.mid(equals + 1)))});
        names.insert(name);
    }
    return Json::object(fields);
}

/// The fields of both objects; `first` alone if it is neither empty nor an object.
QByteArray joinedObjects(const QByteArray &first, const QByteArray &second)
{
    if (first.isEmpty() || second.isEmpty())
        return first.isEmpty() ? second : first;
    const Result<Json::Fields> a = Json::fields(first);
    const Result<Json::Fields> b = Json::fields(second);
    return a && b ? Json::object(*a + *b) : first;
}

} // namespace

QStringView keyBelowRoot(const LayoutDescription &about, const Instance &instance)
{
    const auto withoutSlash = [](QStringView text) {
        return text.sliced(text.startsWith(u'/') ? 1 : 0);
    };
    const QString root = instance.registry.root().isEmpty() ? about.root : instance.registry.root();
    return withoutSlash(withoutSlash(instance.key).mid(withoutSlash(root).size()));
}

EntryReader::EntryReader(const LayoutDescription &about, const Instance &instance)
    : EntryReader(about, keyBelowRoot(about, instance), instance.document, instance.siblings)
{}

EntryReader::EntryReader(const LayoutDescription &about, QStringView key, const QByteArray &value,
                         const QByteArray &siblings)
    : m_about(about)
    , m_key(key)
    , m_value(value)
    , m_found(about.fields.size())
    , m_hasKeyShape(about.key.match(key, m_parts))
    , m_isText(about.value != LayoutDescription::Value::Json
               || (about.mayLackValue && isNull(value))
               || (about.isMinimal && !value.trimmed().startsWith('{')))
{
    std::ranges::fill(m_found, QByteArrayView()); // which Qt leaves as the memory was
    if (!m_hasKeyShape)
        return;
    const bool isQuery = about.value == LayoutDescription::Value::Query;
    m_json = joinedObjects(isQuery    ? queryAsJson(value)
                           : m_isText ? QByteArray()
                                      : value,
                           siblings);
    if (m_isText && m_json.isEmpty())
        return;
    m_isMalformed =
        !Json::forEachField(m_json, [this](QByteArrayView literal, QByteArrayView each) {
            const FieldName name(literal, m_about.sensitivity());
            FieldIndexes declared;
            for (qsizetype i = 0; i < m_found.size(); ++i) {
                if (name.is(m_about.fields[i].path.first())) {
                    declared += i;
                    m_found[i] = {};
                }
            }
            readFields(declared, 1, each);
            m_hasForeignFields |= declared.isEmpty();
            if (m_about.needsScalars && (each.startsWith('[') || each.startsWith('{')))
                m_nonScalarField = literal;
        });
    m_services.sort();
    m_services.removeDuplicates();
}

/// Every occurrence must have the right type: Go's decoder fails on a wrong one even if a later one
/// replaces it.
void EntryReader::takeField(qsizetype field, QByteArrayView value)
{
    m_found[field] = value;
    if (!isNull(value) && !isOf(m_about.fields[field].type, value))
        m_mistyped = field;
    if (field == m_about.servicesField) {
        const QString name = text({.field = field});
        if (!name.isEmpty()
            && (m_about.internalPrefix.isEmpty() || !name.startsWith(m_about.internalPrefix)))
            m_services += name;
    }
}

/// Follows the fields' paths from `depth` on, all in one pass over the value.
void EntryReader::readFields(const FieldIndexes &fields, qsizetype depth, QByteArrayView value)
{
    FieldIndexes deeper;
    for (const qsizetype field : fields) {
        if (depth == m_about.fields[field].path.size())
            takeField(field, value);
        else
            deeper += field;
    }
    if (deeper.isEmpty())
        return;
    const auto descend = [&](QByteArrayView inner, const auto &isStep) {
        FieldIndexes matching;
        for (const qsizetype field : std::as_const(deeper)) {
            if (isStep(m_about.fields[field].path[depth]))
                matching += field;
        }
        readFields(matching, depth + 1, inner);
    };
    if (value.startsWith('[')) {
        int index = 0;
        Json::forEachElement(value, [&](QByteArrayView element) {
            descend(element, [index](const QByteArray &step) {
                return step.startsWith('"') ? step == R"("*")" : step.toInt() == index;
            });
            ++index;
        });
    } else if (value.startsWith('{')) {
        const auto read =
            Json::forEachField(value, [&](QByteArrayView literal, QByteArrayView each) {
                const FieldName name(literal, m_about.sensitivity());
                descend(each, [&name](const QByteArray &step) { return name.is(step); });
            });
        Q_UNUSED(read) // the value has been parsed already
    }
}

std::optional<EntryReader::Fault> EntryReader::fault() const
{
    if (m_mistyped >= 0)
        return Fault{.field = m_mistyped};
    for (qsizetype i = 0; i < m_found.size(); ++i) {
        const LayoutDescription::Field &field = m_about.fields[i];
        if (!hasField(i) && !field.isOptional)
            return Fault{.field = i};
        if (field.samePart >= 0 && !m_parts[field.samePart].isEmpty()
            && !saysTheSame(m_parts[field.samePart], Json::text(m_found[i])))
            return Fault{.field = i, .contradictsKey = true};
    }
    return {};
}

bool EntryReader::hasField(qsizetype field) const
{
    return !isNull(m_found[field]);
}

QString EntryReader::text(const LayoutDescription::Source &source) const
{
    if (source.part >= 0)
        return m_about.key.textOf(source.part, m_parts[source.part]);
    if (source.field >= 0)
        return hasField(source.field) ? Json::text(m_found[source.field]) : QString();
    if (source.isKey)
        return addressInKey(m_key.toString()).text;
    return source.isValue ? QString::fromUtf8(m_value) : source.constant;
}

QString EntryReader::service() const
{
    if (m_about.dns)
        return dnsNameOf(m_key, m_about.dns->instanceLabel, text(m_about.dns->strip).toInt());
    if (!m_services.isEmpty())
        return m_services.join(serviceSeparator);
    const qsizetype part = m_about.key.indexOf(u"service");
    // Only the document shows which dashes stand for slashes.
    for (qsizetype i = 0; part >= 0 && m_about.key.isDashed(part) && i < m_found.size(); ++i) {
        if (m_about.fields[i].samePart != part)
            continue;
        if (QString name = text({.field = i}); saysTheSame(m_parts[part], name))
            return name;
    }
    return text({.part = part});
}

QStringView EntryReader::nameSpace() const
{
    const qsizetype part = m_about.key.indexOf(u"namespace");
    return part < 0 ? QStringView() : m_parts[part];
}

bool EntryReader::isRegistration(const Entry &entry) const
{
    // Some frameworks name instances by their lease too, but only they write their kind of
    // document.
    const bool mayBeLock = m_about.value == LayoutDescription::Value::Text
                               ? looksLikeLock(entry)
                               : m_about.sharesRoot && m_isText && isSessionKey(entry);
    // Below the root of a custom layout, the user knows better.
    if (mayBeLock
        && (m_about.isBuiltIn || m_about.root.size() < 2 || !entry.key.startsWith(m_about.root)
            || hasLockWord(entry.key)))
        return false;
    if (m_about.sharesRoot
        && (isLockOrLeader(entry, service()) || !(hasExpiry(entry) || m_about.mayBePermanent)))
        return false;
    if (m_about.markerField >= 0 && !hasField(m_about.markerField)
        && (m_hasForeignFields || looksLikeLock(entry)))
        return false;
    // Anybody may write {"addr": ...}, but frameworks keep to their own spelling.
    if (m_about.isBuiltIn && m_about.markerField >= 0 && !hasField(m_about.markerField)
        && !m_value.contains(m_about.fields.value(m_about.address.field).path.value(0))
        && (isLockOrLeader(entry, service()) || namesOtherData(nameSpace().toString())))
        return false;
    return m_about.servicesField < 0 || !m_services.isEmpty();
}

bool EntryReader::describe(Instance &instance) const
{
    using Problem = Instance::Problem;
    instance.isText = m_isText;
    if (!m_hasKeyShape || m_isMalformed) {
        instance.problem = m_hasKeyShape ? Problem::NotAnObject : Problem::KeyShape;
        return false;
    }
    describeAddress(instance);
    const QString addresses = m_about.allowsIpv6 ? QString() : text(m_about.address);
    const bool isUnfit =
        (m_about.value == LayoutDescription::Value::Text && !isAddress(instance))
        || (m_about.sharesRoot && instance.url.isEmpty())
        || (m_about.isSaved() && service().isEmpty())
        || (!m_about.allowsIpv6
            && !areSimpleAddresses(addresses.isEmpty() ? instance.host : addresses))
        || fault();
    instance.problem = isUnfit || !m_nonScalarField.isEmpty() ? Problem::Unfit : Problem::None;
    instance.isDrained = instance.problem == Problem::None && !reasons(m_about.drained).isEmpty();
    return !isUnfit;
}

/// The sources come before the search, so that other fields cannot change an instance's address.
QString EntryReader::homeMadeAddress() const
{
    const bool searches = m_about.searchesAddress();
    QString given = text(m_about.url.isSet() ? m_about.url : m_about.host);
    if (given.isEmpty() && !searches)
        given = text(m_about.address);
    const FoundAddress address = withPort(parsedAddress(given), text(m_about.port));
    if (!searches)
        return address.text.isEmpty() ? given : address.text;
    return address.text.isEmpty() || m_about.lacksExpectedPort(address.text, address.port)
               ? findAddress(m_key, m_value).text
               : address.text;
}

void EntryReader::describeAddress(Instance &instance) const
{
    if (m_about.sharesRoot) {
        instance.url = homeMadeAddress();
        instance.host.clear();
    } else {
        instance.url = text(m_about.url);
        instance.host = text(m_about.address);
        const QString host = text(m_about.host);
        const QString port = text(m_about.port);
        if (const bool hasPort = !port.isEmpty() && port != "0"_L1; !host.isEmpty())
            instance.host = Layout::addressOf(host, hasPort ? port : QString());
        else if (hasPort && !instance.host.isEmpty())
            instance.host = Layout::addressOf(instance.host, port);
    }
    if (const auto comma = instance.host.indexOf(u','); comma > 0) // the first of several
        instance.host.truncate(comma);
    if (m_about.isMinimal && instance.url.isEmpty() && instance.host.isEmpty())
        instance.url = findAddress(m_key, m_value).text;
    const auto scheme = instance.url.indexOf("://"_L1);
    if (instance.host.isEmpty() && scheme > 0)
        instance.host =
            withoutLogin(instance.url).sliced(scheme + 3).section(u'/', 0, 0).section(u'?', 0, 0);
    else if (instance.host.isEmpty())
        instance.host = instance.url;
    if (instance.url.isEmpty() && !instance.host.isEmpty()) {
        const QString protocol = text(m_about.protocol);
        instance.url = protocol.isEmpty() ? instance.host : protocol + "://"_L1 + instance.host;
    }
    instance.host = withoutLogin(instance.host);
    const auto colon = instance.host.lastIndexOf(u':');
    const bool endsWithPort = colon > instance.host.lastIndexOf(u']');
    instance.hostname = endsWithPort ? instance.host.first(colon) : instance.host;
    instance.port = endsWithPort ? instance.host.sliced(colon + 1) : QString();
    if (scheme > 0)
        return;
    // The list of endpoints knows best which protocol is served at this address.
    const QStringList all = endpoints(instance);
    const auto own = std::ranges::find_if(all, [&](const QString &url) {
        return withoutLogin(url).endsWith("://"_L1 + instance.host);
    });
    if (own != all.end())
        instance.url = *own;
}

QStringList EntryReader::endpoints(const Instance &instance) const
{
    const QString list = text(m_about.endpoints);
    if (list.isEmpty())
        return {};
    const QString protocol = text(m_about.protocol);
    QStringList urls;
    const auto add = [&](const QString &scheme, const QString &address) {
        urls +=
            scheme.isEmpty() || address.contains("://"_L1) ? address : scheme + "://"_L1 + address;
    };
    const QByteArray json = list.toUtf8();
    if (!json.startsWith('[') || Json::fault(json)) {
        const QStringList addresses = list.split(u',', Qt::SkipEmptyParts);
        for (const QString &address : addresses)
            add(protocol, address);
        return urls;
    }
    const bool areHosts = !text(m_about.host).isEmpty();
    Json::forEachElement(json, [&](QByteArrayView each) {
        if (each.startsWith('{'))
            add(Json::text(Json::valueAt(each, u"protocol")),
                Layout::addressOf(instance.hostname, Json::text(Json::valueAt(each, u"port"))));
        else if (const QString address = Json::text(each); !isNull(each) && !address.isEmpty())
            add(protocol, areHosts ? Layout::addressOf(address, instance.port) : address);
    });
    return urls;
}

QByteArray EntryReader::fields() const
{
    Json::Fields fromKey;
    for (const auto &[name, source] : m_about.keyFields)
        fromKey.append({name, Json::quoted(text(source))});
    return joinedObjects(Json::object(fromKey), m_json);
}

QStringList EntryReader::reasons(const QList<LayoutDescription::Rule> &rules,
                                 const EntryReader *before) const
{
    const auto isMet = [this](const LayoutDescription::Rule::Condition &condition) {
        const bool hasValue =
            hasField(condition.field)
                ? condition.values.contains(text({.field = condition.field}), condition.sensitivity)
                : !condition.values.isEmpty() && condition.values.constFirst().isEmpty(); // sorted
        return hasValue != condition.isNegated;
    };
    const auto isPresent = [this](const QString &path) {
        return !isNull(Json::valueAt(m_json, path));
    };
    const auto isChanged = [this, before](qsizetype field) {
        return before && before->text({.field = field}) != text({.field = field});
    };
    QStringList reasons;
    for (const LayoutDescription::Rule &rule : rules) {
        if (!std::ranges::all_of(rule.conditions, isMet)
            || !std::ranges::all_of(rule.present, isPresent)
            || !std::ranges::all_of(rule.changed, isChanged))
            continue;
        if (!rule.reason.isEmpty()) {
            reasons += LayoutDescription::translated(rule.reason);
            continue;
        }
        const qsizetype field = rule.conditions.first().field;
        const QString name = m_about.fields[field].dottedPath();
        const QString value = text({.field = field});
        reasons += value.isEmpty() ? EntryReaderText::tr("%1 is empty").arg(name)
                                   : EntryReaderText::tr("%1 is %2").arg(name, quotable(value, 40));
    }
    return reasons;
}

} // namespace EtcdRegistry
