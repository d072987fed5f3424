// SPDX-License-Identifier: MIT
#include "etcd/answer.h"

#include "etcd/apiv3.h"
#include "etcd/etcderror.h"
#include "etcd/gatewayjson.h"
#include "etcd/protobuf.h"

#include <QJsonArray>
#include <QJsonValue>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {

/// The last field of this number: protobuf lets a later one replace it.
static ProtobufReader lastField(QByteArrayView message, int number)
{
    ProtobufReader found({});
    for (ProtobufReader field(message); field.next();) {
        if (field.number() == number)
            found = field;
    }
    return found;
}

Result<Answer> Answer::of(const Result<HttpReply> &reply)
{
    if (!reply)
        return reply.error();
    if (reply->status >= 300)
        return errorFromReply(*reply);
    if (!reply->grpcStatus) {
        const Result<QJsonObject> object = GatewayJson::objectOf(reply);
        if (!object)
            return object.error();
        const QJsonValue streamed = object->value("result"_L1); // a message of several
        return Answer(streamed.isObject() ? streamed.toObject() : *object);
    }
    ProtobufReader fields(reply->body);
    bool hasHeader = false;
    while (fields.next()) {
        if (fields.number() == ApiV3::header.number)
            hasHeader = !fields.bytes().isEmpty();
    }
    if (fields.isBroken() || !hasHeader)
        return GatewayJson::protocolError(*reply);
    return Answer(reply->body);
}

qint64 Answer::integer(const Field &field) const
{
    if (const auto *message = std::get_if<QByteArray>(&m_fields))
        return lastField(*message, field.number).integer();
    const QJsonValue value = std::get<QJsonObject>(m_fields).value(QLatin1StringView(field.name));
    return value.isBool() ? value.toBool() : GatewayJson::integer(value);
}

quint64 Answer::id(const Field &field) const
{
    if (const auto *message = std::get_if<QByteArray>(&m_fields))
        return quint64(lastField(*message, field.number).id());
    const QString digits = text(field); // a lease ID is signed
    return digits.startsWith(u'-') ? quint64(digits.toLongLong()) : digits.toULongLong();
}

QString Answer::text(const Field &field) const
{
    if (const auto *message = std::get_if<QByteArray>(&m_fields))
        return QString::fromUtf8(lastField(*message, field.number).bytes());
    return std::get<QJsonObject>(m_fields).value(QLatin1StringView(field.name)).toString();
}

QByteArray Answer::bytes(const Field &field) const
{
    if (const auto *message = std::get_if<QByteArray>(&m_fields))
        return lastField(*message, field.number).bytes().toByteArray();
    return GatewayJson::fromBase64(text(field).toLatin1());
}

QStringList Answer::texts(const Field &field) const
{
    QStringList all;
    if (const auto *message = std::get_if<QByteArray>(&m_fields)) {
        for (ProtobufReader each(*message); each.next();) {
            if (each.number() == field.number)
                all.append(QString::fromUtf8(each.bytes()));
        }
        return all;
    }
    const QJsonArray values =
        std::get<QJsonObject>(m_fields).value(QLatin1StringView(field.name)).toArray();
    for (const QJsonValue &value : values)
        all.append(value.toString());
    return all;
}

Answer Answer::message(const Field &field) const
{
    if (const auto *message = std::get_if<QByteArray>(&m_fields))
        return Answer(lastField(*message, field.number).bytes().toByteArray());
    return Answer(std::get<QJsonObject>(m_fields).value(QLatin1StringView(field.name)).toObject());
}

QList<Answer> Answer::messages(const Field &field) const
{
    QList<Answer> all;
    if (const auto *message = std::get_if<QByteArray>(&m_fields)) {
        for (ProtobufReader each(*message); each.next();) {
            if (each.number() == field.number)
                all.append(Answer(each.bytes().toByteArray()));
        }
        return all;
    }
    const QJsonArray values =
        std::get<QJsonObject>(m_fields).value(QLatin1StringView(field.name)).toArray();
    for (const QJsonValue &value : values)
        all.append(Answer(value.toObject()));
    return all;
}

QList<qint64> Answer::ids(const Field &repeated, const Field &field) const
{
    QList<qint64> all;
    if (const auto *message = std::get_if<QByteArray>(&m_fields)) {
        for (ProtobufReader each(*message); each.next();) {
            if (each.number() == repeated.number)
                all.append(lastField(each.bytes(), field.number).id());
        }
        return all;
    }
    const QList<Answer> parts = messages(repeated);
    for (const Answer &part : parts)
        all.append(qint64(part.id(field)));
    return all;
}

} // namespace EtcdRegistry
