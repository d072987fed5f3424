// SPDX-License-Identifier: MIT
#pragma once

#include "base/result.h"

#include <QDateTime>

namespace EtcdRegistry {

/// A point in a cluster's history. A value; any thread.
struct Moment
{
    QDateTime time{};    ///< applies where `revision` does not
    qint64 revision = 0; ///< 0: none
    /// A restore starts another era, in which revisions mean something else. 0: the current one.
    qint64 era = 0;

    bool isNull() const { return !time.isValid() && revision == 0; }
    QString toString() const; ///< "revision 1234", or a date and time

    /// Reads `rev:N`, or a past time as parseTime() does. The error lists the main forms.
    static Result<Moment> parse(const QString &text,
                                const QDateTime &now = QDateTime::currentDateTime());

    bool operator==(const Moment &) const = default;
};

} // namespace EtcdRegistry
