// SPDX-License-Identifier: MIT
#include "model/base/fuzzymatch.h"

#include <algorithm>

namespace EtcdRegistry {

int fuzzyScore(QStringView wanted, QStringView text)
{
    constexpr int step = 1000; // between the ways to fit
    const int shortness = int(step - std::min<qsizetype>(text.size(), step - 1));
    if (const auto at = text.indexOf(wanted); at >= 0) {
        const bool beginsWord = at > 0 && !text[at - 1].isLetterOrNumber();
        return (at == 0 ? 3 : beginsWord ? 2 : 1) * step + shortness;
    }
    qsizetype next = 0;
    for (const QChar c : wanted) {
        next = text.indexOf(c, next) + 1;
        if (next == 0)
            return 0;
    }
    return shortness;
}

} // namespace EtcdRegistry
