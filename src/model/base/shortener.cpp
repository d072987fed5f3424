// SPDX-License-Identifier: MIT
#include "model/base/shortener.h"

#include <QRegularExpression>

#include <algorithm>
#include <vector>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

namespace {

/// The positions in a text, in the order in which they deserve room.
class KeptPositions
{
public:
    explicit KeptPositions(const QString &text)
        : m_text(text)
        , m_isListed(size_t(text.size()))
    {}

    qsizetype size() const { return m_positions.size(); }

    void add(qsizetype position)
    {
        if (position < 0 || position >= m_text.size() || m_isListed[size_t(position)])
            return;
        m_isListed[size_t(position)] = true;
        m_positions += position;
    }

    void addWordAt(qsizetype position)
    {
        constexpr qsizetype maxReach = 9; // a hash is one long word
        const auto isInWord = [this, position](qsizetype i) {
            return i >= 0 && i < m_text.size() && std::abs(i - position) <= maxReach
                   && m_text[i].isLetterOrNumber();
        };
        for (qsizetype i = position + 1; isInWord(i); ++i)
            add(i);
        for (qsizetype i = position - 1; isInWord(i); --i)
            add(i);
    }

    /// The text with an ellipsis for each run of characters that are not among the first `count`.
    QString textWith(qsizetype count) const
    {
        std::vector<bool> isKept(m_isListed.size());
        for (const qsizetype position : m_positions.first(count)) {
            isKept[size_t(position)] = true;
            if (position > 0 && m_text[position].isLowSurrogate())
                isKept[size_t(position - 1)] = true;
            else if (position + 1 < m_text.size() && m_text[position].isHighSurrogate())
                isKept[size_t(position + 1)] = true;
        }
        QString text;
        for (size_t i = 0; i < isKept.size(); ++i) {
            const bool startsGap = !isKept[i] && (i == 0 || isKept[i - 1]);
            const bool endsGap = i + 1 == isKept.size() || isKept[i + 1];
            if (isKept[i] || (startsGap && endsGap)) // an ellipsis is no narrower than a character
                text += m_text[qsizetype(i)];
            else if (startsGap)
                text += u'…';
        }
        return text;
    }

private:
    const QString &m_text;
    std::vector<bool> m_isListed;
    QList<qsizetype> m_positions;
};

} // namespace

Shortener::Shortener(QStringList texts)
    : m_texts(std::move(texts))
{
    m_texts.sort();
    m_texts.removeDuplicates();
}

/// The positions at which another text first differs from this one, in ascending order.
QList<qsizetype> Shortener::differencesOf(const QString &text) const
{
    QList<qsizetype> positions;
    auto first = m_texts.cbegin();
    auto last = m_texts.cend();
    for (qsizetype i = 0; i <= text.size() && last - first > 1; ++i) {
        if (first->size() == i) { // one text continues another: "…22" could be either
            qsizetype start = i - 1;
            while (start > 0 && (text[start].isDigit() || text[start] == text[i - 1]))
                --start;
            for (start = std::max<qsizetype>(start, 0); start < i; ++start)
                positions += start;
        }
        const auto unitOf = [i](const QString &each) {
            return i < each.size() ? int(each[i].unicode()) : -1;
        };
        const auto begin = std::ranges::lower_bound(first, last, unitOf(text), {}, unitOf);
        const auto end = std::ranges::upper_bound(begin, last, unitOf(text), {}, unitOf);
        if (begin != first || end != last)
            positions += i;
        first = begin;
        last = end;
    }
    return positions;
}

QString Shortener::shortened(const QString &text, const Fits &fits, Keep keep) const
{
    if (text.isEmpty() || fits(text))
        return text;
    KeptPositions kept(text);
    QList<qsizetype> differences = differencesOf(text);
    for (const qsizetype position : std::as_const(differences))
        kept.add(position);
    static const QRegularExpression port(uR"(^\S*(:\d{1,5})(?:[/?#]\S*)?$)"_s);
    const QRegularExpressionMatch match = port.match(text);
    for (qsizetype i = match.capturedStart(1); i < match.capturedEnd(1); ++i)
        kept.add(i);
    const qsizetype required = kept.size();

    constexpr qsizetype firstLetters = 3;
    for (qsizetype i = 0; i < firstLetters; ++i)
        kept.add(i);
    std::ranges::reverse(differences); // the most similar text is the easiest to confuse
    for (const qsizetype position : std::as_const(differences))
        kept.addWordAt(position);
    for (qsizetype i = 0; i < text.size(); ++i) {
        kept.add(i);
        if (keep == Keep::Ends && i % 2 == 0)
            kept.add(text.size() - 1 - i / 2);
    }

    qsizetype fitting = required;
    for (qsizetype tooMany = kept.size(); tooMany - fitting > 1;) {
        const qsizetype count = (fitting + tooMany) / 2;
        (fits(kept.textWith(count)) ? fitting : tooMany) = count;
    }
    return kept.textWith(fitting);
}

} // namespace EtcdRegistry
