// SPDX-License-Identifier: MIT
#pragma once

#include "http/http.h"

#include <QList>

#include <utility>

namespace EtcdRegistry {

using HeaderField = std::pair<QByteArray, QByteArray>; ///< name and value

/// The header fields of a request over HTTP/1.1, whichever client sends it. `authorization`: that
/// field's value; empty: none.
QList<HeaderField> http1Headers(const QUrl &endpoint, const HttpRequest &request,
                                const QByteArray &authorization);

/// The whole request as it is written to a socket.
QByteArray http1Request(const QUrl &endpoint, const HttpRequest &request,
                        const QByteArray &authorization);

} // namespace EtcdRegistry
