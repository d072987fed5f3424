// SPDX-License-Identifier: MIT
#include "model/document/documenttext.h"

#include "model/base/linematch.h"

#include <algorithm>

namespace EtcdRegistry {

DocumentText::DocumentText(QString text, Kind kind, LongLines longLines)
    : m_text(std::move(text))
    , m_kind(kind)
{
    constexpr int maxRowLength = 10'000;
    const QStringView all(m_text);
    for (int at = 0, rowStart = 0; at < all.size(); ++at) {
        if (all[at] == u'\n') {
            rowStart = at + 1;
            ++m_lineCount;
        } else if (at - rowStart >= maxRowLength && longLines == LongLines::Broken
                   && !all[at].isLowSurrogate()) {
            rowStart = at;
            m_breaks += at;
        }
    }
    if (kind == Kind::Json)
        m_outline = std::make_shared<const JsonOutline>(m_text);
}

int DocumentText::maxLineNumber() const
{
    return m_numbers.isEmpty() ? lineNumber(m_lineCount - 1) : std::ranges::max(m_numbers);
}

QString DocumentText::display(TextRange range) const
{
    QString result;
    for (auto next = std::ranges::upper_bound(m_breaks, range.start);
         next != m_breaks.end() && *next <= range.end; ++next) {
        result.append(QStringView(m_text).sliced(range.start, *next - range.start)).append(u'\n');
        range.start = *next;
    }
    return result.append(QStringView(m_text).sliced(range.start, range.end - range.start));
}

int DocumentText::toDisplay(int position) const
{
    return position + int(std::ranges::upper_bound(m_breaks, position) - m_breaks.begin());
}

int DocumentText::fromDisplay(int displayPosition) const
{
    const auto isBefore = [&](const int &each) {
        return each + (&each - m_breaks.constData()) < displayPosition;
    };
    return displayPosition
           - int(std::ranges::partition_point(m_breaks, isBefore) - m_breaks.begin());
}

static QList<QStringView> linesWithoutCommas(QStringView text, std::vector<int> &starts)
{
    QList<QStringView> lines = text.split(u'\n');
    starts.push_back(0);
    for (QStringView &line : lines) {
        starts.push_back(starts.back() + int(line.size()) + 1);
        line.chop(line.endsWith(u',') ? 1 : 0);
    }
    return lines;
}

TextChange::TextChange(const QString &before, const QString &after)
    : m_matches(matchLines(linesWithoutCommas(before, m_startsBefore),
                           linesWithoutCommas(after, m_startsAfter)))
{}

int TextChange::map(int position) const
{
    const auto isMatched = [](int match) { return match >= 0; };
    const auto line = std::min<qsizetype>(std::ranges::upper_bound(m_startsBefore, position)
                                              - m_startsBefore.begin() - 1,
                                          std::ssize(m_matches) - 1);
    const auto here = m_matches.begin() + line;
    const auto below = std::find_if(here, m_matches.end(), isMatched);
    const auto above = std::find_if(std::make_reverse_iterator(here), m_matches.rend(), isMatched);
    const qsizetype expected =
        above == m_matches.rend() ? line : *above + 1 + (here - above.base());
    const qsizetype limit = below == m_matches.end() ? std::ssize(m_startsAfter) - 2 : *below;
    const auto target = size_t(below == here ? limit : std::min(expected, limit));
    return std::min(m_startsAfter[target] + position - m_startsBefore[size_t(line)],
                    m_startsAfter[target + 1] - 1);
}

TextRanges TextChange::changedLines() const
{
    TextRanges changed;
    size_t next = 0;
    const auto addUpTo = [&](size_t line) {
        if (next < line)
            changed.push_back({m_startsAfter[next], m_startsAfter[line]});
        next = line + 1;
    };
    for (const int match : m_matches) {
        if (match >= 0)
            addUpTo(size_t(match));
    }
    addUpTo(m_startsAfter.size() - 1);
    return changed;
}

} // namespace EtcdRegistry
