// SPDX-License-Identifier: MIT
#pragma once

#include "base/json.h"

namespace EtcdRegistry {

// Finds the address in an entry whose format is not described. Pure functions; any thread.

/// A URL, "host:port" or a host, and its parts.
struct FoundAddress
{
    QString text; ///< empty: there is none
    QString host;
    QString port;
    QString hostField{}; ///< where findAddress() read it, as leafFields() names it; may be empty
    QString portField{}; ///< empty unless the port stands apart
    bool isInKey = false;
};

/// Empty if the text is none of these.
FoundAddress parsedAddress(const QString &text);
FoundAddress addressInKey(const QString &key);
/// With this port instead of its own, unless it is not a valid one.
FoundAddress withPort(const FoundAddress &address, const QString &port);

QString pointerStep(const QString &name);         ///< "/name", with the escapes of a JSON pointer
QStringList pointerNames(const QString &pointer); ///< the reverse, for each step

/// The strings and numbers of a JSON object, named by paths such as "/meta/port", the shallowest
/// first. Of an array only the first element counts. Empty for any other text.
Json::Fields leafFields(const QByteArray &json);
/// The same for a user to choose from: with every element of an array, and named by JSON pointers.
Json::Fields allLeafFields(const QByteArray &json);

/// Looks in the fields with the usual names, in a plain value and in the key. An advertised
/// address wins, and then one with a port.
FoundAddress findAddress(QStringView key, const QByteArray &value);

} // namespace EtcdRegistry
