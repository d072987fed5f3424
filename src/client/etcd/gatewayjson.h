// SPDX-License-Identifier: MIT
#pragma once

#include "base/json.h"
#include "base/result.h"
#include "etcd/values.h"
#include "http/http.h"

class QJsonObject;
class QJsonValue;

/// Converts between our values and the JSON of etcd's v3 gateway, in 3.4 and later. Pure functions,
/// any thread.
namespace EtcdRegistry::GatewayJson {

/// Decodes the padded standard alphabet of 3.4, and the URL-safe, unpadded one that 3.6 may send as
/// well.
QByteArray fromBase64(QByteArrayView text);

/// The text of a key. Bytes that are not UTF-8 become lone surrogates, which no valid text has, so
/// that bytesOf() gives back exactly the same key. QString::isValidUtf16() is false for such a key.
QString keyFrom(const QByteArray &bytes);
QByteArray bytesOf(const QString &key);

/// The first key that may have this prefix: etcd takes no empty one.
QByteArray prefixBegin(const QByteArray &prefix);

/// The end of the range of all keys with this prefix, itself not included. Precondition: the prefix
/// ends in '/', or is empty.
QByteArray prefixEnd(QByteArray prefix);

/// A 64-bit integer. The gateway sends it as a string, in some versions as a number, and leaves it
/// out if it is zero.
qint64 integer(const QJsonValue &value);

/// The entry in a "kv" object; without a key if the fields are those of another object.
Entry entryOf(const Json::Views &fields);

/// The JSON object in an answer, or the error that the answer reports.
Result<QJsonObject> objectOf(const Result<HttpReply> &reply);

/// The error for an answer that is not one of the gateway's.
Error protocolError(const HttpReply &reply);

} // namespace EtcdRegistry::GatewayJson
