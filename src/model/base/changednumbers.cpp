// SPDX-License-Identifier: MIT
#include "model/base/changednumbers.h"

#include <QHashFunctions>

#include <algorithm>

namespace EtcdRegistry {

static bool isAsciiDigit(char byte)
{
    return byte >= '0' && byte <= '9';
}

/// The number, date or time with which the text begins.
static QByteArrayView leadingNumber(QByteArrayView text)
{
    const auto isPart = [](char byte) {
        return isAsciiDigit(byte) || byte == '.' || byte == ':' || byte == '-' || byte == 'T';
    };
    return text.first(std::ranges::find_if_not(text, isPart) - text.begin());
}

std::optional<size_t> changedNumbers(QByteArrayView before, QByteArrayView after)
{
    constexpr qsizetype minDigits = 4;
    size_t places = 0;
    for (int place = 1; !before.isEmpty() && !after.isEmpty(); ++place) {
        const qsizetype text = std::ranges::find_if(before, isAsciiDigit) - before.begin();
        if (!after.startsWith(before.first(text)))
            return std::nullopt;
        const QByteArrayView former = leadingNumber(before.sliced(text));
        const QByteArrayView current = leadingNumber(after.sliced(text));
        if (former != current) {
            if (std::min(std::ranges::count_if(former, isAsciiDigit),
                         std::ranges::count_if(current, isAsciiDigit))
                < minDigits)
                return std::nullopt;
            places = qHashMulti(places, place);
        }
        before = before.sliced(text + former.size());
        after = after.sliced(text + current.size());
    }
    return before.isEmpty() && after.isEmpty() ? std::optional(places) : std::nullopt;
}

} // namespace EtcdRegistry
