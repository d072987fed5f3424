// SPDX-License-Identifier: MIT
#include "pseudolanguage.h"

#include <QRegularExpression>

#include <algorithm>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

namespace {

constexpr QStringView accented = u"áƀçđéƒğĥíĵķļɱñöþɋŕšţüṽŵẋýž";
constexpr QStringView accentedCapitals = u"ÁƁÇĐÉƑĞĤÍĴĶĻṀÑÖÞɊŔŠŢÜṼŴẊÝŽ";

QChar accent(QChar letter)
{
    return letter >= u'a' && letter <= u'z'   ? accented[letter.unicode() - u'a']
           : letter >= u'A' && letter <= u'Z' ? accentedCapitals[letter.unicode() - u'A']
                                              : letter;
}

} // namespace

QString PseudoLanguage::translate(const char *, const char *sourceText, const char *, int) const
{
    static const QRegularExpression code( // placeholders, tags, entities and mnemonics
        uR"(%L?(\d\d?|n)|</?[a-z][^>]*>|&(#?\w+;|.)|\[\*\])"_s);
    static const QRegularExpression tail(uR"((\.\.\.| \(\*[^)]*\))$)"_s); // of menus, of file types
    const QString source = QString::fromUtf8(sourceText);
    if (std::ranges::none_of(source, [](QChar c) { return accent(c) != c; }))
        return source;
    const auto last = tail.match(source).capturedStart();
    const auto length = last < 0 ? source.size() : last;

    QString text = begin;
    int letters = 0;
    for (qsizetype at = 0; at < length; ++at) {
        const auto kept = code.match(source, at, QRegularExpression::NormalMatch,
                                     QRegularExpression::AnchorAtOffsetMatchOption);
        if (kept.hasMatch()) {
            text += kept.captured();
            at = kept.capturedEnd() - 1;
            continue;
        }
        const QChar shown = accent(source[at]);
        text += shown;
        if (shown != source[at] && ++letters % 3 == 0)
            text += shown.toLower();
    }
    return text + end + source.sliced(length);
}

} // namespace EtcdRegistry
