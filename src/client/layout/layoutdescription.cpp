// SPDX-License-Identifier: MIT
#include "layout/layoutdescription.h"

#include "base/audience.h"
#include "base/duration.h"
#include "base/json.h"
#include "layout/addresssearch.h"
#include "layout/inferredlayout.h"
#include "layout/ownids.h"

#include <QCoreApplication>

#include <cmath>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {
namespace {

/// Reads a description field by field. The first fault ends it, with its place in the text.
class DescriptionParser
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::LayoutDescription)
    // lupdate would take a qualified return type for the context of the function's texts.
    using Control = LayoutDescription::Control;
    using Dns = LayoutDescription::Dns;
    using Rule = LayoutDescription::Rule;

public:
    explicit DescriptionParser(QByteArrayView text)
        : m_text(text)
    {}

    Result<LayoutDescription> parse()
    {
        QMap<QString, QByteArrayView> fields;
        const Result<void> read = Json::forEachField(
            m_text, [&](auto name, auto value) { fields.insert(Json::text(name), value); });
        if (!read)
            return read.error();
        const bool hasKey = fields.contains(u"key"_s);
        const QByteArrayView version = fields.value(u"version"_s);
        m_version = version.isNull() ? 0 : positiveInteger(version);
        if (m_version > LayoutDescription::formatVersion)
            fail(version, tr("this file is from a newer release; upgrade the program"));
        // The key comes first, as others name its parts; then the fields, which sources may name.
        for (const QString &name : {u"anyCase"_s, u"anyCaseKey"_s, u"services"_s, u"key"_s,
                                    u"fields"_s, u"same"_s, u"ttl"_s}) {
            if (fields.contains(name))
                take(name, fields.take(name));
        }
        for (auto each = fields.cbegin(); each != fields.cend(); ++each)
            take(each.key(), *each);
        if (!m_result.savedFrom.isEmpty() && !isInferredName(m_result.savedFrom))
            fail(fields.value(u"savedFrom"_s), tr("expected the name of an inferred layout"));
        if (m_result.name.isEmpty() || !hasKey)
            fail(m_text, tr("name and key are required"));
        if (m_result.title.isEmpty())
            m_result.title = m_result.name;
        if (!fields.contains(u"url"_s) && !fields.contains(u"address"_s)
            && !fields.contains(u"host"_s))
            setDefaultAddress(fields.contains(u"value"_s));
        m_result.sharesRoot |= m_result.searchesAddress();
        m_result.drained += m_result.failed + m_result.busy + m_result.stopped;
        // Release 1.2.0 saved the ID of the sample as a constant.
        if (!fields.contains(u"version"_s) && m_result.isRootFixed
            && m_result.heartbeatPercent == 90)
            m_result.written = withOwnIds(m_result.written);
        const bool isObject = m_result.written.startsWith('{');
        if (!m_result.written.isEmpty()
            && (m_result.value == Value::Json ? !isObject : !m_result.written.startsWith('"')))
            fail(fields.value(u"write"_s),
                 tr("expected an object for JSON values, or a string for other values"));
        if (!m_error.isEmpty())
            return Error{.code = Error::Code::InvalidArgument, .detail = m_error};
        return m_result;
    }

private:
    using Type = LayoutDescription::Type;
    using Value = LayoutDescription::Value;

    void fail(QByteArrayView at, const QString &why)
    {
        if (!m_error.isEmpty())
            return;
        const auto place = Json::position(m_text, at.data() - m_text.data());
        m_error = tr("line %1, column %2: %3").arg(place.line).arg(place.column).arg(why);
    }

    void setDefaultAddress(bool hasValueFormat)
    {
        LayoutDescription &to = m_result;
        to.needsAddress = false; // a guess must not raise an alarm
        to.isMinimal =
            !hasValueFormat && to.fields.isEmpty() && to.written.isEmpty() && !to.root.isEmpty();
        to.mayLackValue |= to.isMinimal;
        to.url.part = to.key.indexOf(u"url");
        to.address.part = to.key.indexOf(u"address");
        if (to.url.part >= 0 || to.address.part >= 0)
            return;
        to.port.part = to.key.indexOf(u"port");
        if (to.port.part >= 0)
            to.host.part = to.key.indexOf(u"host");
        to.url.isValue = to.value == Value::Text && to.host.part < 0;
    }

    void take(const QString &name, QByteArrayView value)
    {
        LayoutDescription &to = m_result;
        const auto source = [this, value](LayoutDescription::Source &to) { readSource(value, to); };
        if (name == "name"_L1)
            to.name = Json::text(value);
        else if (name == "title"_L1)
            to.title = Json::text(value);
        else if (name == "root"_L1)
            to.root = Json::text(value);
        else if (name == "formerRoots"_L1)
            Json::forEachElement(value, [&](auto each) { to.formerRoots += Json::text(each); });
        else if (name == "fixedRoot"_L1)
            to.isRootFixed = value == "true";
        else if (name == "anyPrefix"_L1)
            to.hasAnyPrefix = boolean(value);
        else if (name == "ifLeft"_L1)
            to.ifLeft = Json::text(value);
        else if (name == "hazard"_L1)
            to.hazard = Json::text(value);
        else if (name == "api"_L1)
            to.api = oneOf<Api>(value, {{u"v2"_s, Api::V2}, {u"v3"_s, Api::V3}});
        else if (name == "key"_L1)
            readKey(value);
        else if (name == "value"_L1)
            readValue(value);
        else if (name == "anyCase"_L1)
            to.isAnyCase = value == "true";
        else if (name == "fields"_L1)
            readFields(value);
        else if (name == "same"_L1)
            readSame(value);
        else if (name == "url"_L1)
            source(to.url);
        else if (name == "address"_L1)
            source(to.address);
        else if (name == "host"_L1)
            source(to.host);
        else if (name == "port"_L1)
            source(to.port);
        else if (name == "protocol"_L1)
            source(to.protocol);
        else if (name == "write"_L1)
            to.written = Json::compact(value);
        else if (name == "instance"_L1)
            to.hasNumbers = oneOf<bool>(value, {{u"uuid"_s, false}, {u"number"_s, true}});
        else if (name == "parts"_L1)
            readParts(value);
        else if (name == "ttl"_L1)
            to.ttl = std::chrono::ceil<std::chrono::seconds>(duration(name, value));
        else if (name == "savedFrom"_L1)
            to.savedFrom = Json::text(value);
        else if (name != "$schema"_L1 && name != "version"_L1)
            takeSemantics(name, value);
    }

    void takeSemantics(const QString &name, QByteArrayView value)
    {
        LayoutDescription &to = m_result;
        if (name == "anyCaseKey"_L1)
            to.isKeyAnyCase = boolean(value);
        else if (name == "sharedRoot"_L1)
            to.sharesRoot = boolean(value);
        else if (name == "ipv6"_L1)
            to.allowsIpv6 = boolean(value);
        else if (name == "permanent"_L1)
            to.mayBePermanent = boolean(value);
        else if (name == "heartbeat"_L1)
            readHeartbeat(value);
        else if (name == "defaultProtocol"_L1)
            to.defaultProtocol = Json::text(value);
        else if (name == "endpoints"_L1)
            readSource(value, to.endpoints);
        else if (name == "marker"_L1)
            to.markerField = fieldAt(pointerIn(value));
        else if (name == "services"_L1)
            to.servicesField = fieldAt(pointerIn(value));
        else if (name == "internalPrefix"_L1)
            to.internalPrefix = Json::text(value);
        else if (name == "dns"_L1)
            to.dns = dnsIn(value);
        else if (name == "siblings"_L1)
            forEachItem(value, [&](QByteArrayView each) { to.siblings += Json::text(each); });
        else if (name == "signOfLife"_L1)
            to.signOfLife = Json::text(value);
        else if (name == "leader"_L1)
            to.leader = Json::text(value);
        else if (name == "needsAddress"_L1)
            to.needsAddress = boolean(value);
        else if (name == "addressSetting"_L1)
            to.addressSetting = Json::text(value);
        else if (name == "keyFields"_L1)
            readKeyFields(value);
        else if (name == "drained"_L1)
            readTrafficRules(value, to.drained);
        else if (name == "failed"_L1)
            readTrafficRules(value, to.failed);
        else if (name == "busy"_L1)
            readTrafficRules(value, to.busy);
        else if (name == "stopped"_L1)
            readTrafficRules(value, to.stopped);
        else if (name == "maxLag"_L1)
            forEach(value, [&](auto at, const QString &, auto limit) {
                to.maxLag.insert(pathIn(at), positiveInteger(limit));
            });
        else if (name == "http"_L1)
            readSource(value, to.http);
        else if (name == "leadingSlash"_L1)
            to.allowsLeadingSlash = boolean(value);
        else if (name == "keepsLease"_L1)
            to.keepsLease = boolean(value);
        else if (name == "reregisters"_L1)
            to.reregisters = boolean(value);
        else if (name == "warnings"_L1)
            forEachItem(value, [&](QByteArrayView each) { to.warnings += ruleIn(each); });
        else if (name == "refusals"_L1)
            forEachItem(value, [&](QByteArrayView each) { to.refusals += ruleIn(each); });
        else if (name == "scalarsOnly"_L1)
            to.needsScalars = boolean(value);
        else if (name == "perProtocol"_L1)
            to.isPerProtocol = boolean(value);
        else if (name == "keepsLastInstances"_L1)
            to.keepsLastInstances = boolean(value);
        else if (name == "ifJoined"_L1)
            to.ifJoined = Json::text(value);
        else if (name == "columns"_L1)
            to.columns = pathsIn(value);
        else if (name == "noise"_L1)
            to.noise = pathsIn(value);
        else if (name == "ifEdited"_L1)
            to.ifEdited = Json::text(value);
        else if (name == "ifEmpty"_L1)
            to.ifEmpty = Json::text(value);
        else if (name == "weight"_L1)
            to.weight = controlIn(value, false);
        else if (name == "drain"_L1)
            to.drain = controlIn(value, true);
        else
            fail(value, tr("unknown field %1").arg(name));
    }

    bool boolean(QByteArrayView value)
    {
        return oneOf<bool>(value, {{u"true"_s, true}, {u"false"_s, false}});
    }

    qint64 positiveInteger(QByteArrayView value)
    {
        const qint64 number = Json::text(value).toLongLong();
        if (number <= 0)
            fail(value, tr("expected an integer above 0"));
        return number;
    }

    void forEachItem(QByteArrayView list, const Json::ElementVisitor &visit)
    {
        if (list.startsWith('['))
            Json::forEachElement(list, visit);
        else
            fail(list, tr("expected an array"));
    }

    QString pointerIn(QByteArrayView value)
    {
        QString pointer = Json::text(value);
        if (!pointer.startsWith(u'/'))
            fail(value, tr("expected a JSON pointer, such as /metadata/weight"));
        return pointer;
    }

    QStringList namesIn(const QString &pointer) const
    {
        constexpr int firstWithEscapes = 6;
        return m_version >= firstWithEscapes ? pointerNames(pointer)
                                             : pointer.section(u'/', 1).split(u'/');
    }

    QString pathIn(QByteArrayView value) { return namesIn(pointerIn(value)).join(u'.'); }

    QStringList pathsIn(QByteArrayView list)
    {
        QStringList paths;
        forEachItem(list, [&](QByteArrayView each) { paths += pathIn(each); });
        return paths;
    }

    std::chrono::milliseconds duration(const QString &name, QByteArrayView value)
    {
        const auto parsed =
            parseDuration(Json::text(value), {.name = name, .min = std::chrono::milliseconds(1)});
        if (!parsed)
            fail(value, parsed.error().detail);
        return parsed ? *parsed : m_result.ttl;
    }

    void readHeartbeat(QByteArrayView value)
    {
        const auto time = parseDuration(Json::text(value), {});
        const double percent =
            time ? std::ceil(100 * std::chrono::duration<double>(*time) / m_result.ttl) : 0;
        if (percent > 0 && percent < 100)
            m_result.heartbeatPercent = quint8(percent);
        else
            fail(value, tr("expected a number of seconds above 0 and below the ttl"));
    }

    void readKeyFields(QByteArrayView value)
    {
        forEach(value, [&](QByteArrayView, const QString &name, QByteArrayView part) {
            m_result.keyFields.append({name, {.part = partAt(part, Json::text(part))}});
        });
    }

    Dns dnsIn(QByteArrayView object)
    {
        LayoutDescription::Dns dns{.instanceLabel = QRegularExpression(u"^$"_s)};
        forEach(object, [&](QByteArrayView at, const QString &name, QByteArrayView value) {
            if (name == "strip"_L1)
                readSource(value, dns.strip);
            else if (name == "instanceLabel"_L1)
                dns.instanceLabel =
                    expression(value, QRegularExpression::anchoredPattern(Json::text(value)));
            else if (name == "ownership"_L1)
                dns.ownership = Json::text(value).toUtf8();
            else if (name == "recordType"_L1)
                dns.recordType = expression(value, Json::text(value));
            else
                fail(at, tr("unknown field %1").arg(name));
        });
        return dns;
    }

    QRegularExpression expression(QByteArrayView at, const QString &pattern)
    {
        QRegularExpression result(pattern);
        if (!result.isValid())
            fail(at, tr("invalid regular expression: %1").arg(result.errorString()));
        return result;
    }

    Control controlIn(QByteArrayView object, bool isDrain)
    {
        LayoutDescription::Control control;
        forEach(object, [&](QByteArrayView at, const QString &name, QByteArrayView value) {
            if (name == "field"_L1)
                control.path = pathIn(value);
            else if (name == "note"_L1)
                control.note = Json::text(value);
            else if (name == "zero"_L1 && !isDrain)
                control.allowsZero = boolean(value);
            else if (name == "default"_L1 && !isDrain)
                control.defaultWeight = positiveInteger(value);
            else if (name == "warnAbove"_L1 && !isDrain)
                control.warnAbove = positiveInteger(value);
            else if (name == "positiveSum"_L1 && !isDrain)
                control.needsPositiveSum = boolean(value);
            else if (name == "ifAllZero"_L1 && !isDrain)
                control.ifAllZero = Json::text(value);
            else if (name == "value"_L1 && isDrain)
                control.value = Json::compact(value);
            else if (name == "restore"_L1 && isDrain)
                control.restore = Json::compact(value);
            else if (name == "delete"_L1 && isDrain)
                control.deletes = boolean(value);
            else
                fail(at, tr("unknown field %1").arg(name));
        });
        const bool sets = !control.path.isEmpty();
        if (isDrain && (sets == control.value.isEmpty() || (sets && control.deletes)))
            fail(object, tr("a drain needs either \"field\" and \"value\", or \"delete\""));
        return control;
    }

    Rule ruleIn(QByteArrayView object)
    {
        LayoutDescription::Rule rule;
        forEach(object, [&](QByteArrayView at, const QString &name, QByteArrayView value) {
            if (name == "reason"_L1)
                rule.reason = Json::text(value);
            else if (name == "if"_L1 || name == "unless"_L1)
                readConditions(value, name == "unless"_L1, rule);
            else if (name == "has"_L1)
                rule.present = pathsIn(value);
            else if (name == "changed"_L1)
                forEachItem(value, [&](auto each) { rule.changed += fieldAt(pointerIn(each)); });
            else
                fail(at, tr("unknown field %1").arg(name));
        });
        if (rule.conditions.isEmpty() && rule.present.isEmpty() && rule.changed.isEmpty())
            fail(object, tr("a rule needs a condition in \"if\" or \"unless\""));
        else if (rule.conditions.isEmpty() && rule.reason.isEmpty())
            fail(object, tr("a rule without \"if\" or \"unless\" needs a \"reason\""));
        return rule;
    }

    void readTrafficRules(QByteArrayView list, QList<Rule> &rules)
    {
        forEachItem(list, [&](QByteArrayView each) {
            for (Rule::Condition &condition : rules.emplaceBack(ruleIn(each)).conditions)
                condition.sensitivity = m_result.sensitivity();
        });
    }

    void readConditions(QByteArrayView object, bool isNegated, LayoutDescription::Rule &rule)
    {
        forEach(object, [&](QByteArrayView pointer, const QString &, QByteArrayView value) {
            QStringList values;
            const auto add = [&](QByteArrayView each) {
                values += each == "null" ? QString() : Json::text(each);
            };
            if (value.startsWith('['))
                Json::forEachElement(value, add);
            else
                add(value);
            values.sort(); // so that the empty one, which matches a missing field, is found at once
            rule.conditions.append({fieldAt(pointerIn(pointer)), values, isNegated});
        });
    }

    template <typename T>
    T oneOf(QByteArrayView value, const QMap<QString, T> &known)
    {
        const auto found = known.constFind(Json::text(value));
        if (found != known.cend())
            return *found;
        fail(value, tr("expected one of %1").arg(known.keys().join(u", "_s)));
        return {};
    }

    void readValue(QByteArrayView value)
    {
        m_result.mayLackValue = value == R"("json?")";
        m_result.value = oneOf<Value>(value, {{u"json"_s, Value::Json},
                                              {u"json?"_s, Value::Json},
                                              {u"text"_s, Value::Text},
                                              {u"query"_s, Value::Query},
                                              {u"any"_s, Value::Any}});
    }

    void readKey(QByteArrayView value)
    {
        const Result<KeyPattern> key = KeyPattern::parse(
            Json::text(value), m_result.isKeyAnyCase ? Qt::CaseInsensitive : Qt::CaseSensitive,
            m_result.servicesField < 0);
        if (key)
            m_result.key = *key;
        else
            fail(value, key.error().detail);
    }

    /// Calls `visit` for each field of an object that is a part of the text.
    template <typename Visit>
    void forEach(QByteArrayView object, Visit visit)
    {
        const Result<void> read = Json::forEachField(
            object, [&](auto name, auto value) { visit(name, Json::text(name), value); });
        if (!read)
            fail(object, tr("expected an object"));
    }

    /// The place of the field in the list; it is appended if nobody has named it before.
    qsizetype fieldAt(const QString &pointer)
    {
        QByteArrayList path;
        const QStringList names = namesIn(pointer);
        for (const QString &name : names) {
            bool isIndex = false;
            name.toInt(&isIndex);
            path.append(isIndex ? name.toLatin1() : Json::quoted(name));
        }
        const auto found =
            std::ranges::find(m_result.fields, path, &LayoutDescription::Field::path);
        if (found != m_result.fields.end())
            return found - m_result.fields.begin();
        m_result.fields.append({.path = path});
        return m_result.fields.size() - 1;
    }

    void readFields(QByteArrayView value)
    {
        const QMap<QString, Type> types{
            {u"any"_s, Type::Any},         {u"string"_s, Type::String},
            {u"number"_s, Type::Number},   {u"bool"_s, Type::Bool},
            {u"object"_s, Type::Object},   {u"array"_s, Type::Array},
            {u"strings"_s, Type::Strings}, {u"texts"_s, Type::Texts},
            {u"integer"_s, Type::Integer}, {u"unsigned"_s, Type::Unsigned},
            {u"host"_s, Type::Host}};
        forEach(value, [&](QByteArrayView at, const QString &pointer, QByteArrayView type) {
            if (!pointer.startsWith(u'/'))
                return fail(at, tr("expected a JSON pointer, such as /metadata/weight"));
            QString name = Json::text(type);
            const bool isOptional = name.endsWith(u'?');
            name.chop(isOptional);
            const QStringList known = types.keys();
            if (!known.contains(name))
                return fail(type, tr("expected one of %1, followed by ? if the field is optional")
                                      .arg(known.join(u", "_s)));
            LayoutDescription::Field &field = m_result.fields[fieldAt(pointer)];
            field.type = types[name];
            field.isOptional = isOptional;
        });
    }

    void readSame(QByteArrayView value)
    {
        forEach(value, [&](QByteArrayView at, const QString &pointer, QByteArrayView part) {
            if (!pointer.startsWith(u'/'))
                return fail(at, tr("expected a JSON pointer, such as /metadata/weight"));
            m_result.fields[fieldAt(pointer)].samePart = partAt(part, Json::text(part));
        });
    }

    void readParts(QByteArrayView value)
    {
        forEach(value, [&](QByteArrayView at, const QString &part, QByteArrayView usual) {
            partAt(at, part);
            m_result.usualParts.insert(part, Json::text(usual));
        });
    }

    qsizetype partAt(QByteArrayView at, const QString &name)
    {
        const qsizetype part = m_result.key.indexOf(name);
        if (part < 0)
            fail(at, tr("the key has no part {%1}").arg(name));
        return part;
    }

    void readSource(QByteArrayView value, LayoutDescription::Source &source)
    {
        const QString text = Json::text(value);
        if (text.startsWith(u'/'))
            source.field = fieldAt(text);
        else if (text.startsWith(u'{') && text.endsWith(u'}'))
            source.part = partAt(value, text.sliced(1).chopped(1));
        else if (text == "value"_L1)
            source.isValue = true;
        else if (text == "key"_L1)
            source.isKey = true;
        else
            source.constant = text;
    }

    QByteArrayView m_text;
    qint64 m_version = 0;
    LayoutDescription m_result;
    QString m_error;
};

} // namespace

QString LayoutDescription::Field::dottedPath() const
{
    QStringList names;
    for (const QByteArray &name : path)
        names += Json::text(name);
    return names.join(u'.');
}

QString LayoutDescription::Field::pointer() const
{
    QString pointer;
    for (const QByteArray &name : path)
        pointer += pointerStep(Json::text(name));
    return pointer;
}

QStringList LayoutDescription::commonFields() const
{
    const QStringList common{u"version"_s, u"weight"_s, u"metadata"_s, u"tags"_s};
    QStringList names;
    for (const Field &field : fields) {
        if (const QString path = field.dottedPath(); common.contains(path))
            names += path;
    }
    return names;
}

QStringList LayoutDescription::trafficKeys() const
{
    QStringList names;
    for (const QString &path : {weight.path, drain.path}) {
        if (siblings.contains(path))
            names += path;
    }
    return names;
}

QString LayoutDescription::translated(const QString &sentence)
{
    return DescriptionParser::tr(sentence.toUtf8().constData());
}

QString LayoutDescription::readOnlyReason() const
{
    if (isInferred)
        return forAudience(
            DescriptionParser::tr(
                "An inferred registry is read-only. To allow writes, save its layout with Show as "
                "services, or with detect --save NAME --writable."),
            DescriptionParser::tr("An inferred registry is read-only. To allow writes, save its "
                                  "layout with Show as services in the Keys view."));
    return DescriptionParser::tr("The layout %1 is read-only: nothing was changed. Use the tools "
                                 "of the program that owns these keys.")
        .arg(name);
}

Result<LayoutDescription> LayoutDescription::parse(const QByteArray &json)
{
    return DescriptionParser(json).parse();
}

} // namespace EtcdRegistry
