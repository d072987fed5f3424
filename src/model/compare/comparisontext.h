// SPDX-License-Identifier: MIT
#pragma once

#include "model/compare/comparison.h"

namespace EtcdRegistry {

// A comparison for people and for scripts. Texts are plain lines in the user's language. Pure
// functions; any thread.

/// One line of the details of a service.
struct DifferenceLine
{
    QString subject; ///< a field, or an instance
    PerSide<QString> values;
};

QString sideLetter(size_t side);                    ///< "A" or "B"
QString summaryText(const Comparison &comparison);  ///< for the command and exports
QString headlineText(const Comparison &comparison); ///< one sentence, for the window
QString addressRuleText(const Comparison &comparison);
QStringList gapTexts(const Comparison &comparison); ///< each names its side

QString kindsText(const ServiceDifference &service);      ///< "only in A", "count, versions"
QString versionsText(const QMap<QString, int> &versions); ///< "1.2 (3), 1.3 (1)"
QList<DifferenceLine> linesOf(const ServiceDifference &service);

QByteArray jsonOf(const ServiceDifference &service); ///< see docs/reference/comparisons.md
QString markdownOf(const Comparison &comparison);
/// One object with the sides, their gaps and the services.
QByteArray jsonOf(const Comparison &comparison);

} // namespace EtcdRegistry
