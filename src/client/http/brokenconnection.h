// SPDX-License-Identifier: MIT
#pragma once

#include "base/error.h"

#include <QElapsedTimer>

namespace EtcdRegistry {

/// What is known about an HTTP/1.1 connection that ended without a complete response.
struct BrokenConnection
{
    QString reason;           ///< Qt's text
    QString certificateError; ///< of the TLS handshake; empty: none
    QElapsedTimer encrypted;  ///< since the TLS handshake; invalid: it did not finish
    bool usesTls = false;
    bool usesHttpProxy = false;
    bool isFresh = false;      ///< it was opened for this request
    bool wasConnected = false; ///< to the node itself, not only to a proxy
    bool wasClosed = false;    ///< by the other side
    bool hasResponded = false; ///< the response had begun

    /// The error, with the likely cause. `endpoint` is left empty.
    Error diagnosis() const;
};

} // namespace EtcdRegistry
