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
};

/// The strings and numbers of a JSON object, named by paths such as "/meta/port", the shallowest
/// first. Of an array only the first element counts. Empty for any other text.
Json::Fields leafFields(const QByteArray &json);

/// Looks in the fields with the usual names, in a plain value and in the key. An address with a
/// port wins.
FoundAddress findAddress(QStringView key, const QByteArray &value);

} // namespace EtcdRegistry
