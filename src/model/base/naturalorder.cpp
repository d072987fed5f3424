// SPDX-License-Identifier: MIT
#include "model/base/naturalorder.h"

namespace EtcdRegistry {

template <typename A, typename B>
static int compareUnitsNaturally(const A &a, const B &b)
{
    const auto isDigit = [](const auto &text, qsizetype at) {
        return at < text.size() && QChar(text[at]) >= u'0' && QChar(text[at]) <= u'9';
    };
    const auto endOfNumber = [&](const auto &text, qsizetype &from) {
        while (from + 1 < text.size() && QChar(text[from]) == u'0' && isDigit(text, from + 1))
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
                if (QChar(a[i]) != QChar(b[j]))
                    return QChar(a[i]).unicode() - QChar(b[j]).unicode();
            }
        } else if (QChar(a[i]) == QChar(b[j])
                   || QChar(a[i]).toCaseFolded() == QChar(b[j]).toCaseFolded()) {
            ++i;
            ++j;
        } else {
            return QChar(a[i]).toCaseFolded().unicode() - QChar(b[j]).toCaseFolded().unicode();
        }
    }
    return int((a.size() - i) - (b.size() - j));
}

int compareNatural(QAnyStringView a, QAnyStringView b)
{
    const auto withUnits = [](QAnyStringView text, auto use) {
        return text.visit([&use](auto view) {
            if constexpr (std::is_same_v<decltype(view), QUtf8StringView>)
                return use(QStringView(view.toString()));
            else
                return use(view);
        });
    };
    return withUnits(a, [&](auto left) {
        return withUnits(b, [left](auto right) { return compareUnitsNaturally(left, right); });
    });
}

int compareNames(const QString &a, const QString &b)
{
    // Those of neighbours are mostly equal, and often shared.
    if (a.constData() == b.constData() ? a.size() == b.size() : a == b)
        return 0;
    const int c = compareNatural(a, b);
    return c ? c : a.compare(b);
}

} // namespace EtcdRegistry
