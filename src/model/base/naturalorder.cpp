// SPDX-License-Identifier: MIT
#include "model/base/naturalorder.h"

namespace EtcdRegistry {

int compareNatural(QStringView a, QStringView b)
{
    const auto isDigit = [](QStringView text, qsizetype at) {
        return at < text.size() && text[at] >= u'0' && text[at] <= u'9';
    };
    const auto endOfNumber = [&](QStringView text, qsizetype &from) {
        while (from + 1 < text.size() && text[from] == u'0' && isDigit(text, from + 1))
            ++from; // leading zeros
        qsizetype end = from;
        while (isDigit(text, end))
            ++end;
        return end;
    };
    qsizetype i = 0, j = 0;
    while (i < a.size() && j < b.size()) {
        if (isDigit(a, i) && isDigit(b, j)) {
            const qsizetype endOfA = endOfNumber(a, i), endOfB = endOfNumber(b, j);
            if (endOfA - i != endOfB - j)
                return int((endOfA - i) - (endOfB - j));
            for (; i < endOfA; ++i, ++j) {
                if (a[i] != b[j])
                    return a[i].unicode() - b[j].unicode();
            }
        } else if (a[i] == b[j] || a[i].toCaseFolded() == b[j].toCaseFolded()) {
            ++i;
            ++j;
        } else {
            return a[i].toCaseFolded().unicode() - b[j].toCaseFolded().unicode();
        }
    }
    return int((a.size() - i) - (b.size() - j));
}

int compareNames(const QString &a, const QString &b)
{
    if (a.constData() == b.constData() && a.size() == b.size()) // as neighbours mostly do
        return 0;
    const int c = compareNatural(a, b);
    return c ? c : a.compare(b);
}

} // namespace EtcdRegistry
