// SPDX-License-Identifier: MIT
#pragma once

#include "model/document/jsonoutline.h"

#include <QList>

#include <memory>

namespace EtcdRegistry {

/// A text as the document widget shows it. Qt lays out a line in a time that grows with the square
/// of its length, so very long lines are displayed as several rows. Positions count in text(),
/// unless they are called display positions, which also count the breaks between those rows.
/// A value that is cheap to copy; any thread.
class DocumentText
{
public:
    enum class Kind : quint8 {
        Json,
        Text,
        Hex,     ///< its lines are not wrapped
        Changes, ///< lines of a DiffLine::marked()
    };
    enum class LongLines : quint8 { Broken, Whole };

    DocumentText() = default;
    DocumentText(QString text, Kind kind, LongLines longLines = LongLines::Broken);

    const QString &text() const { return m_text; }
    Kind kind() const { return m_kind; }
    const JsonOutline &outline() const { return *m_outline; } ///< empty unless it is JSON
    int lineCount() const { return m_lineCount; }
    void setLineNumbers(const QList<int> &numbers) { m_numbers = numbers; } ///< of Changes
    /// The number to show beside a line, whose index counts from 0. 0: none.
    int lineNumber(int line) const
    {
        return m_kind == Kind::Changes ? m_numbers.value(line) : line + 1;
    }
    int maxLineNumber() const;

    QString display(TextRange range) const; ///< that part, with its breaks
    int toDisplay(int position) const;
    int fromDisplay(int displayPosition) const;

private:
    QString m_text;
    Kind m_kind = Kind::Text;
    int m_lineCount = 1;
    QList<int> m_numbers;
    QList<int> m_breaks; ///< the positions at which a further row of a line begins
    std::shared_ptr<const JsonOutline> m_outline = std::make_shared<const JsonOutline>();
};

/// How one text became another, line by line. A value; any thread.
class TextChange
{
public:
    TextChange(const QString &before, const QString &after);

    int map(int position) const; ///< from before to after; in a changed line, to what replaced it
    /// The new and changed lines, with their ends. A comma at the end of a line does not count.
    TextRanges changedLines() const;

private:
    std::vector<int> m_startsBefore; ///< of each line, and one more behind the text
    std::vector<int> m_startsAfter;
    std::vector<int> m_matches; ///< see matchLines()
};

} // namespace EtcdRegistry
