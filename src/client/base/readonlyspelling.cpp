// SPDX-License-Identifier: MIT
#include "base/readonlyspelling.h"

#include <QRegularExpression>

namespace EtcdRegistry {

constexpr QStringView readOnlyName = u"readonly";
constexpr int maxTypos = 2;

static QString lowerCaseLetters(const QString &text)
{
    return text.normalized(QString::NormalizationForm_KC).toLower().removeIf([](QChar c) {
        return !c.isLetter();
    });
}

/// An edit inserts, deletes or replaces one character.
static bool isWithinEdits(QStringView a, QStringView b, int edits)
{
    if (a.isEmpty() || b.isEmpty())
        return a.size() + b.size() <= edits;
    if (a.front() == b.front())
        return isWithinEdits(a.sliced(1), b.sliced(1), edits);
    return edits > 0
           && (isWithinEdits(a.sliced(1), b, edits - 1) || isWithinEdits(a, b.sliced(1), edits - 1)
               || isWithinEdits(a.sliced(1), b.sliced(1), edits - 1));
}

bool spellsReadOnly(const QString &name)
{
    return lowerCaseLetters(name) == readOnlyName;
}

bool resemblesReadOnly(const QString &word)
{
    const QString letters = lowerCaseLetters(word);
    return letters == u"ro" || letters.contains(readOnlyName)
           || isWithinEdits(letters, readOnlyName, maxTypos);
}

bool hidesReadOnly(const QString &part)
{
    // A word that has a value, or that stands alone behind something like a separator of options
    static const QRegularExpression option(
        QStringLiteral(R"((?<![\w-])([\w-]++)\s*(?:=|:true)|[^\w/.-]([\w-]++)(?![/.:]))"));
    for (const QRegularExpressionMatch &match : option.globalMatch(part)) {
        if (resemblesReadOnly(match.captured(1))
            || isWithinEdits(lowerCaseLetters(match.captured(2)), readOnlyName, maxTypos))
            return true;
    }
    return false;
}

} // namespace EtcdRegistry
