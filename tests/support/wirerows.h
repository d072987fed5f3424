// SPDX-License-Identifier: MIT
#pragma once

#include "base/connectionstring.h"

#include <QTest>

namespace EtcdRegistry {

/// Test rows for gRPC, if it is built, and the gateway. The columns are "api" and the connection
/// string's "options", such as "?api=v3&wire=grpc".
inline void addV3WireRows()
{
    QTest::addColumn<Api>("api");
    QTest::addColumn<QString>("options");
    if (ConnectionString::parse(QStringLiteral("host?wire=grpc")))
        QTest::newRow("gRPC") << Api::V3 << QStringLiteral("?api=v3&wire=grpc");
    QTest::newRow("gateway") << Api::V3 << QStringLiteral("?api=v3&wire=gateway");
}

/// The same, and v2.
inline void addWireRows()
{
    addV3WireRows();
    QTest::newRow("v2") << Api::V2 << QStringLiteral("?api=v2");
}

} // namespace EtcdRegistry
