// SPDX-License-Identifier: MIT
#pragma once

#include "base/connectionstring.h"
#include "base/json.h"
#include "layout/instance.h"

namespace EtcdRegistry {

// Builds the document of a Service from user input. An array in which a built-in layout keeps the
// address may contain placeholders such as {url}; encode() fills them in. Pure functions; any
// thread.

/// Sets a field that the user typed. `metadata.zone` nests if the connection's layout is built in
/// and declares `metadata` as an object, unless the document already has that literal name.
void setTypedField(Json::Fields &document, const Json::Field &field,
                   const ConnectionString &connection);

/// Whether the layout's clients decode this typed field as a string.
bool isStringField(const QString &name, const ConnectionString &connection);

/// The document for another instance like this one, with all its endpoints. The first of them
/// follows the new address, and the others follow the new host.
QByteArray documentLike(const Instance &instance, const ConnectionString &connection);

} // namespace EtcdRegistry
