// SPDX-License-Identifier: MIT
#include "model/base/fuzzymatch.h"

#include <algorithm>

namespace EtcdRegistry {

constexpr int fitStep = 1000; ///< between the ways to fit

int fuzzyScore(QStringView wanted, QStringView text)
{
    const int shortness = int(fitStep - std::min<qsizetype>(text.size(), fitStep - 1));
    if (const auto at = text.indexOf(wanted); at >= 0) {
        const bool beginsWord = at > 0 && !text[at - 1].isLetterOrNumber();
        return (at == 0 ? 3 : beginsWord ? 2 : 1) * fitStep + shortness;
    }
    qsizetype next = 0;
    for (const QChar c : wanted) {
        next = text.indexOf(c, next) + 1;
        if (next == 0)
            return 0;
    }
    return shortness;
}

int wordsScore(const QStringList &words, QStringView name, QStringView context)
{
    int sum = 0, worst = 4 * fitStep;
    for (const QString &word : words) {
        const int score = std::max(fuzzyScore(word, name), context.contains(word) ? fitStep : 0);
        sum += score;
        worst = std::min(worst, score);
    }
    return isLooseFit(worst) || words.isEmpty() ? worst : sum / int(words.size());
}

bool isLooseFit(int score)
{
    return score < fitStep;
}

} // namespace EtcdRegistry
