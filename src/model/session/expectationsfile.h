// SPDX-License-Identifier: MIT
#pragma once

#include "base/connectionstring.h"
#include "model/health/expectedservices.h"

#include <QDateTime>

namespace EtcdRegistry {

/// Where the required services of a file can be.
enum class LayoutNeed : quint8 {
    Native, ///< every entry names that layout
    Any,    ///< some entry names no layout
    Others, ///< some entry names another layout
};

/// The services that a team expects, as read from its JSON file. A value; any thread.
struct ExpectationsFile
{
    static constexpr int formatVersion = 1;
    static constexpr int maxEntries = 10'000; ///< services and patterns together
    static constexpr int maxTextBytes = 4096; ///< of a name or another text, as it is written

    /// Reads the entries that the connection's layout and namespace cover. After an error, the
    /// former entries stay. Blocks.
    void read();
    LayoutNeed layoutNeed() const; ///< Native unless the connection's layout is "all"
    bool isOutdated() const;       ///< never for a pipe, which can be read only once

    /// A file that expects today's services and counts, keeping any minimums. `dormant`: see
    /// RowsUpdate.
    static QByteArray describe(QList<ServiceCounts> services, const QList<ServiceId> &dormant);

    QString path{};                       ///< empty: there is no file
    ConnectionString connection{};        ///< its layout may be "all"
    ExpectedServices entries{};           ///< the most specific first
    QString skippedNote{};                ///< names the entries that the connection does not cover
    QString error{};                      ///< in sentences, with the position
    std::optional<QDateTime> changedAt{}; ///< as of the last read()
};

} // namespace EtcdRegistry
