// SPDX-License-Identifier: MIT
#pragma once

#include "base/result.h"
#include "etcd/message.h"

#include <QJsonObject>
#include <QStringList>

#include <variant>

namespace EtcdRegistry {

struct HttpReply;

/// A short message of etcd's v3 API that was received, by gRPC or from the JSON gateway. What is
/// not in it is zero or empty, as neither sends that. A value; any thread.
class Answer
{
public:
    /// The message in the answer to a request, or the error that it is.
    static Result<Answer> of(const Result<HttpReply> &reply);

    explicit Answer(const QByteArray &protobuf)
        : m_fields(protobuf)
    {}
    explicit Answer(const QJsonObject &json)
        : m_fields(json)
    {}

    qint64 integer(const Field &field) const; ///< or 1 for true
    quint64 id(const Field &field) const;     ///< a name: any 64 bits
    QString text(const Field &field) const;
    QByteArray bytes(const Field &field) const;
    QStringList texts(const Field &field) const; ///< of a repeated field
    Answer message(const Field &field) const;
    QList<Answer> messages(const Field &field) const; ///< of a repeated field
    /// id() of each of messages(), without copying them.
    QList<qint64> ids(const Field &repeated, const Field &field) const;

private:
    std::variant<QByteArray, QJsonObject> m_fields;
};

} // namespace EtcdRegistry
