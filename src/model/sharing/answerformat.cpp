// SPDX-License-Identifier: MIT
#include "model/sharing/answerformat.h"

#include "base/percent.h"

#include <QJsonDocument>
#include <QJsonObject>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {

namespace {

constexpr qsizetype maxAnswerKey = 1024;
constexpr qsizetype maxAuthorSize = 320;
constexpr qsizetype maxWildcards = 4; ///< each multiplies the time that a match can take
constexpr auto servicesFolder = "services/"_L1;

/// -1: it is not a whole number to which a duration can be added.
qint64 boundedNumber(const QJsonValue &value)
{
    constexpr qint64 maxNumber = qint64(1) << 53;
    const qint64 number = value.toInteger(-1);
    return number < 0 || number > maxNumber ? -1 : number;
}

QString isoTime(EpochMs time)
{
    return storedTime(time).toUTC().toString(Qt::ISODateWithMs);
}

/// 0: it is invalid.
EpochMs timeFromIso(const QJsonValue &value)
{
    const QDateTime time = QDateTime::fromString(value.toString(), Qt::ISODateWithMs);
    return time.isValid() ? std::max<EpochMs>(time.toMSecsSinceEpoch(), 0) : 0;
}

QJsonObject attributed(const Attribution &by, QJsonObject fields = {})
{
    fields.insert("by"_L1, by.author);
    fields.insert("time"_L1, isoTime(by.time));
    if (!by.comment.isEmpty())
        fields.insert("comment"_L1, by.comment);
    return fields;
}

std::optional<Attribution> attributionIn(const QJsonValue &json)
{
    const QJsonValue comment = json["comment"_L1];
    const Attribution by{json["by"_L1].toString(), timeFromIso(json["time"_L1]),
                         comment.toString()};
    const bool isValid = !by.author.isEmpty() && by.author.size() <= maxAuthorSize && by.time != 0
                         && (comment.isString() || comment.isUndefined())
                         && by.comment.size() <= Attribution::maxComment;
    return isValid ? std::optional(by) : std::nullopt;
}

QByteArray withFormat(QJsonObject fields)
{
    fields.insert("format"_L1, answerFormatVersion);
    return QJsonDocument(fields).toJson(QJsonDocument::Compact);
}

std::optional<QSet<QString>> digestsIn(const QJsonValue &json)
{
    QSet<QString> digests;
    for (const QJsonArray all = json.toArray(); const auto &each : all)
        digests += each.toString();
    return json.isArray() && !digests.contains(QString()) ? std::optional(digests) : std::nullopt;
}

/// Returns false if the kind is there, but invalid. `valueIn` returns an optional value.
template <typename Value>
bool readPart(SharedAnswer::Part<Value> &part, const QJsonValue &json, const auto &valueIn)
{
    if (json.isUndefined())
        return true;
    const std::optional<Attribution> by = attributionIn(json);
    const std::optional<Value> value = valueIn(json);
    if (by && value && *value != Value())
        part = {*value, *by};
    return by && value;
}

std::optional<SharedAnswer> answerIn(const QJsonValue &json, const QString &name)
{
    const auto accepted = [](const QJsonValue &part) {
        return departuresFromJson(part["departures"_L1]);
    };
    const auto permanent = [](const QJsonValue &part) { return digestsIn(part["keys"_L1]); };
    const auto optional = [&name](const QJsonValue &part) -> std::optional<Expectation> {
        const bool isPattern = part["pattern"_L1].toBool();
        if (isPattern && name.count(u'*') > maxWildcards)
            return std::nullopt;
        return Expectation{.isOptional = true, .isPattern = isPattern};
    };
    const auto minimum = [](const QJsonValue &part) -> std::optional<Expectation> {
        const int count = part["count"_L1].toInt();
        if (count < 1 || count > Expectation::maxMinimum)
            return std::nullopt;
        return Expectation{.minimum = count};
    };
    SharedAnswer answer;
    const bool isValid = readPart(answer.accepted, json["accepted"_L1], accepted)
                         && readPart(answer.permanent, json["permanent"_L1], permanent)
                         && readPart(answer.setting, json["optional"_L1], optional)
                         && readPart(answer.setting, json["minimum"_L1], minimum);
    return isValid ? std::optional(answer) : std::nullopt;
}

std::optional<TestMark> testMarkIn(const QJsonValue &json)
{
    const std::optional<Attribution> by = attributionIn(json);
    const TestMark mark{.key = json["key"_L1].toString(),
                        .createRevision = boundedNumber(json["createdIndex"_L1]),
                        .by = by.value_or(Attribution()),
                        .renewedAt = timeFromIso(json["renewed"_L1])};
    return by && mark.createRevision > 0 && mark.renewedAt != 0 ? std::optional(mark)
                                                                : std::nullopt;
}

} // namespace

QString answersPrefixOf(RegistryId registry)
{
    return answersPrefix + Percent::encoded(registry.toString(), u"/") + u'/';
}

RegistryId registryOfAnswer(const QString &key)
{
    if (!key.startsWith(answersPrefix))
        return {};
    const RegistryId registry = RegistryId::fromString(
        Percent::decoded(key.sliced(answersPrefix.size()).section(u'/', 0, 0)));
    return !registry.isNull() && key.startsWith(answersPrefixOf(registry)) ? registry
                                                                           : RegistryId();
}

QString answerKeyOf(const ServiceId &service)
{
    const QString folders = service.nameSpace.isEmpty()
                                ? QString()
                                : QString(Percent::encoded(service.nameSpace, {}) + u'/');
    return answersPrefixOf(service.registry) + servicesFolder + folders
           + Percent::encoded(service.name, u"/");
}

QString testMarkKeyOf(RegistryId registry, const TestMark &mark)
{
    return answersPrefixOf(registry)
           + u"tests/%1-%2"_s.arg(keyDigest(mark.key)).arg(mark.createRevision);
}

QByteArray encodeAnswer(const SharedAnswer &answer)
{
    QJsonObject fields;
    if (const auto &[departures, by] = answer.accepted; answer.accepted.isSet())
        fields.insert("accepted"_L1,
                      attributed(by, {{u"departures"_s, departuresJson(departures)}}));
    if (const auto &[setting, by] = answer.setting; setting.minimum > 0)
        fields.insert("minimum"_L1, attributed(by, {{u"count"_s, setting.minimum}}));
    else if (setting.isOptional)
        fields.insert("optional"_L1, attributed(by, {{u"pattern"_s, setting.isPattern}}));
    if (QStringList keys = answer.permanent.value.values(); !keys.isEmpty()) {
        keys.sort();
        fields.insert("permanent"_L1, attributed(answer.permanent.by,
                                                 {{u"keys"_s, QJsonArray::fromStringList(keys)}}));
    }
    return withFormat(fields);
}

QByteArray encodeTestMark(const TestMark &mark)
{
    return withFormat(attributed(mark.by, {{u"key"_s, mark.key},
                                           {u"createdIndex"_s, mark.createRevision},
                                           {u"renewed"_s, isoTime(mark.renewedAt)}}));
}

DecodedAnswer decodeAnswer(const QString &key, const QByteArray &value)
{
    using enum DecodedAnswer::Fault;
    const RegistryId registry = registryOfAnswer(key);
    if (registry.isNull() || key.size() > maxAnswerKey || value.size() > maxAnswerBytes)
        return {.fault = Damaged};
    const QJsonValue json = QJsonDocument::fromJson(value).object();
    if (const qint64 format = json["format"_L1].toInteger(); format != answerFormatVersion)
        return {.fault = format > answerFormatVersion ? Newer : Damaged};

    const QString path = key.sliced(answersPrefixOf(registry).size());
    if (!path.startsWith(servicesFolder)) {
        const std::optional<TestMark> mark = testMarkIn(json);
        if (!mark || registry.api() != Api::V2 || testMarkKeyOf(registry, *mark) != key)
            return {.fault = Damaged};
        return {.service = {registry, {}, {}}, .test = mark};
    }
    const qsizetype slash = path.lastIndexOf(u'/');
    const ServiceId service{registry,
                            Percent::decoded(path.first(slash).mid(servicesFolder.size())),
                            Percent::decoded(path.sliced(slash + 1))};
    const std::optional<SharedAnswer> answer = answerIn(json, service.name);
    // Another spelling of its key could not be taken back.
    if (!answer || answerKeyOf(service) != key)
        return {.fault = Damaged};
    return {.service = service, .answer = *answer};
}

QJsonArray departuresJson(const AcceptedDepartures &departures)
{
    QJsonArray all;
    for (const AcceptedDeparture &each : departures.all()) {
        QJsonArray fields{each.fingerprint, each.createRevision, each.revision, each.time};
        if (each.isApproximate)
            fields.append(true);
        all.append(fields);
    }
    return all;
}

std::optional<AcceptedDepartures> departuresFromJson(const QJsonValue &json)
{
    AcceptedDepartures departures;
    for (const QJsonArray all = json.toArray(); const auto &element : all) {
        const QJsonValue fields = element;
        const AcceptedDeparture each{fields[0].toString(), boundedNumber(fields[1]),
                                     boundedNumber(fields[2]), boundedNumber(fields[3]),
                                     fields[4].toBool()};
        if (each.fingerprint.isEmpty()
            || std::min({each.createRevision, each.revision, each.time}) < 0)
            return std::nullopt;
        departures.add(each);
    }
    return json.isArray() ? std::optional(departures) : std::nullopt;
}

} // namespace EtcdRegistry
