// SPDX-License-Identifier: MIT
#pragma once

#include "base/secrets.h"

#include <QByteArray>
#include <QStringList>

#include <limits>

/// Makes text from a cluster safe to show. Names, URLs, documents and the nodes' messages may come
/// from anybody: none of them may control a terminal, break a line in two, hide, reverse the text
/// around them, or be longer than anybody reads. Pure functions, any thread.
namespace EtcdRegistry {

/// False for characters that are invisible or change the text around them: controls (C0, C1), line
/// and paragraph separators, bidi marks, overrides and isolates, zero-width and other ignorable
/// characters; and for code points that are no characters (surrogates, private use, unassigned).
bool isPlain(char32_t character);

/// The character that begins at index i: a surrogate pair, or a single UTF-16 unit.
char32_t characterAt(QStringView text, qsizetype i);

constexpr QByteArrayView utf8ByteOrderMark = "\xef\xbb\xbf";

constexpr qsizetype wholeText = std::numeric_limits<qsizetype>::max();
constexpr qsizetype longestLine = 400; ///< shown in a window, in UTF-16 units: nobody reads more

/// The text as one line: U+FFFD stands for each character that is not plain, and a text of more
/// than `most` UTF-16 units is cut, with an ellipsis at the end. Unchanged ASCII is not copied.
QString plainText(const QString &text, qsizetype most = wholeText,
                  Secrets secrets = Secrets::Masked);

/// plainText() of at most longestLine, for cells, labels and tool tips.
inline QString plainLine(const QString &text)
{
    return plainText(text, longestLine);
}

/// plainText() for a cell of a spreadsheet, which would carry out what it takes for a formula: such
/// a text has an apostrophe before it.
QString plainCell(const QString &text);
/// plainText() for one value on the clipboard, which may be pasted anywhere. It is never quoted,
/// and gets an apostrophe only if a spreadsheet would see a formula or an unclosed quote. Secrets
/// stay.
QString clipboardValue(const QString &text);
/// A line of a file for spreadsheets, with its end, by RFC 4180 or with tabs between the cells,
/// each of which goes through plainCell(). TSV quotes only the cells that could be misread.
QString csvLine(const QStringList &cells);
QString tsvLine(const QStringList &cells);

/// plainText() for a text of several lines: line breaks and tabs stay.
QString plainLines(const QString &text, qsizetype most = wholeText,
                   Secrets secrets = Secrets::Masked);

/// Text for a tool tip: at most longestTip UTF-16 units, broken into lines that fit any screen, as
/// tool tips do not wrap them.
constexpr qsizetype longestTip = 1000;
QString plainTip(const QString &text);

/// Equivalent JSON, with characters that are not plain escaped (\u202e). Precondition: valid JSON.
QByteArray plainJson(const QByteArray &json);

/// Text that a node sent, made fit for a line that people read: on one line, with at most `most`
/// characters, and none that would control a terminal or reverse the text's direction.
QString quotable(const QString &said, qsizetype most = 200);

} // namespace EtcdRegistry
