// SPDX-License-Identifier: MIT
#include "model/rows/textsearch.h"

#include <algorithm>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

namespace {

/// Whether the text contains the needle, which is lower-case ASCII, in any case. Blocks of the text
/// that nowhere have the needle's first and last character at the right distance are skipped as a
/// whole, by loops without an early exit, which compilers turn into vector instructions.
template <typename Char>
bool containsAscii(const Char *text, qsizetype size, QByteArrayView needle)
{
    constexpr qsizetype block = 32;
    if (needle.isEmpty())
        return true;
    const auto caseBit = [](char c) { return Char(c >= 'a' && c <= 'z' ? 0x20 : 0); };
    const auto isAt = [&](const Char *at) {
        return std::equal(needle.begin(), needle.end(), at,
                          [&](char of, Char c) { return (c | caseBit(of)) == of; });
    };
    const Char first = needle.front(), firstBit = caseBit(needle.front());
    const Char last = needle.back(), lastBit = caseBit(needle.back());
    const Char *const end = text + std::max<qsizetype>(size - needle.size() + 1, 0);
    for (; end - text >= block; text += block) {
        const Char *const back = text + needle.size() - 1;
        Char found = 0;
        for (qsizetype i = 0; i < block; ++i)
            found |=
                Char(Char(text[i] | firstBit) == first) & Char(Char(back[i] | lastBit) == last);
        for (qsizetype i = 0; found && i < block; ++i) {
            if (isAt(text + i))
                return true;
        }
    }
    for (; text < end; ++text) {
        if (isAt(text))
            return true;
    }
    return false;
}

template <typename Char>
bool isAscii(const Char *text, qsizetype size)
{
    Char all = 0;
    for (qsizetype i = 0; i < size; ++i)
        all |= text[i];
    return !(all & ~0x7f);
}

} // namespace

Needle::Needle(const QString &text)
    : m_text(text)
{
    QByteArray part;
    for (const QChar each : text) {
        const QChar c = each.toCaseFolded();
        const bool ascii = c.unicode() < 0x80;
        part = ascii ? part + c.toLatin1() : QByteArray();
        m_isAscii = m_isAscii && ascii;
        if (part.size() > m_ascii.size())
            m_ascii = part;
    }
}

bool Needle::isIn(QStringView text) const
{
    const auto *const data = text.utf16();
    return containsAscii(data, text.size(), m_ascii)
           && (m_isAscii
               || (!isAscii(data, text.size()) && text.contains(m_text, Qt::CaseInsensitive)));
}

bool Needle::isIn(QByteArrayView utf8) const
{
    return containsAscii(utf8.data(), utf8.size(), m_ascii)
           && (m_isAscii
               || (!isAscii(utf8.data(), utf8.size())
                   && QString::fromUtf8(utf8).contains(m_text, Qt::CaseInsensitive)));
}

bool Needle::is(const QString &text) const
{
    return text.compare(m_text, Qt::CaseInsensitive) == 0;
}

bool Needle::begins(const QString &text) const
{
    return text.startsWith(m_text, Qt::CaseInsensitive)
           && (m_text.isEmpty() || text.size() == m_text.size()
               || !text[m_text.size()].isLetterOrNumber());
}

// The limit lets `.*x` search the largest value that etcd accepts by default.
SearchPattern::SearchPattern(const QString &text)
    : m_text(text)
    , m_regex("(*LIMIT_MATCH=2000000)"_L1 + text, QRegularExpression::CaseInsensitiveOption)
    , m_hasGivenUp(std::make_shared<std::atomic_bool>(false))
{}

void SearchPattern::unshare()
{
    m_regex = QRegularExpression(m_regex.pattern(), m_regex.patternOptions());
    m_lastMisses.emplace();
}

bool SearchPattern::isIn(QStringView text) const
{
    const bool isRemembered = m_lastMisses && !text.isEmpty(); // an unused place is empty
    if (isRemembered && (m_lastMisses->front() == text || m_lastMisses->back() == text))
        return false;
    const bool isFound = findIn(text).has_value();
    if (isRemembered && !isFound)
        m_lastMisses->back() = std::exchange(m_lastMisses->front(), text.toString());
    return isFound;
}

bool SearchPattern::isIn(QByteArrayView utf8) const
{
    return findInValid(QString::fromUtf8(utf8)).has_value(); // which replaces invalid bytes
}

std::optional<std::pair<qsizetype, qsizetype>> SearchPattern::findIn(QStringView text) const
{
    return text.isValidUtf16() ? findInValid(text) : std::nullopt;
}

/// PCRE2's own check of the text would take about as long as the search.
std::optional<std::pair<qsizetype, qsizetype>> SearchPattern::findInValid(QStringView text) const
{
    if (*m_hasGivenUp)
        return std::nullopt;
    const QRegularExpressionMatch match = m_regex.match(
        QString::fromRawData(text.data(), text.size()), 0, QRegularExpression::NormalMatch,
        QRegularExpression::DontCheckSubjectStringMatchOption);
    if (!match.isValid())
        *m_hasGivenUp = true;
    if (!match.hasMatch())
        return std::nullopt;
    return std::pair(match.capturedStart(), match.capturedLength());
}

} // namespace EtcdRegistry
