// SPDX-License-Identifier: MIT
#pragma once

#include <QStringList>

namespace EtcdRegistry {

/// How well a text fits what a user types to find it; 0: not at all. The best begin with it, then
/// come those that have it at the beginning of a word, those that have it anywhere, and those that
/// have its characters in this order. Of equals the shorter one fits better. Both are in lower
/// case.
int fuzzyScore(QStringView wanted, QStringView text);

/// The same for several words in any order, each of which must fit the name or be in its context,
/// such as its place. The name counts more.
int wordsScore(const QStringList &words, QStringView name, QStringView context);
bool isLooseFit(int score); ///< a word has only its characters in the name, with others between

} // namespace EtcdRegistry
