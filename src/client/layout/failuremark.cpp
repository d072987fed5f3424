// SPDX-License-Identifier: MIT
#include "layout/failuremark.h"

#include "layout/layoutdescription.h"

using namespace Qt::StringLiterals;

namespace EtcdRegistry {

/// Replaces the closing brace. Other releases read this format, so a new one needs another name.
static QByteArray failureSuffix(FailureReason reason)
{
    return R"(,"etcdRegistryFailure":")" + failureWord(reason) + R"("})";
}

QByteArray failureWord(FailureReason reason)
{
    return reason == FailureReason::Check     ? "check"_ba
           : reason == FailureReason::Command ? "command"_ba
                                              : QByteArray();
}

std::optional<QByteArray> withFailureMark(const QByteArray &document, FailureReason reason,
                                          const LayoutDescription *layout)
{
    // The built-in frameworks that use v2 ignore unknown fields. Of others, that is not known.
    const bool isTolerant =
        !layout || (layout->isBuiltIn && layout->value == LayoutDescription::Value::Json);
    if (!isTolerant || !document.endsWith('}') || !document.contains(':'))
        return std::nullopt;
    return document.chopped(1) + failureSuffix(reason);
}

FailureReason takeFailureMark(QByteArray &document)
{
    for (const FailureReason reason : {FailureReason::Check, FailureReason::Command}) {
        if (const QByteArray suffix = failureSuffix(reason); document.endsWith(suffix)) {
            document = document.chopped(suffix.size()) + '}';
            return reason;
        }
    }
    return FailureReason::None;
}

} // namespace EtcdRegistry
