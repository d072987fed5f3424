// SPDX-License-Identifier: MIT
#pragma once

#include <QAnyStringView>
#include <QString>

namespace EtcdRegistry {

/// Compares numbers in texts by their value and ignores case: "10.0.0.9" before "10.0.0.10".
int compareNatural(QAnyStringView a, QAnyStringView b);

/// The same, but only equal names are equal: "web1" and "Web01" have an order, too.
int compareNames(const QString &a, const QString &b);

} // namespace EtcdRegistry
