// SPDX-License-Identifier: MIT
#include "base/plaintext.h"

#include <QRegularExpression>

#include <algorithm>
#include <array>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

namespace {

/// Characters with Unicode's property Default_Ignorable_Code_Point that can't be told by their
/// category: fillers, invisible vowel signs and variation selectors.
constexpr std::array<std::pair<char32_t, char32_t>, 8> invisible{{
    {0x034f, 0x034f},
    {0x115f, 0x1160},
    {0x17b4, 0x17b5},
    {0x180b, 0x180f},
    {0x3164, 0x3164},
    {0xfe00, 0xfe0f},
    {0xffa0, 0xffa0},
    {0xe0000, 0xe0fff},
}};

bool isAscii(QChar c)
{
    return c >= u' ' && c < u'\x7f';
}

QString plain(const QString &original, qsizetype most, bool ofLines, Secrets secrets)
{
    constexpr qsizetype maxPasswordSize = 4096; // one that is cut has no @ to be recognised by
    const bool isLong = original.size() - maxPasswordSize > most;
    const QString text = secrets == Secrets::Shown ? original
                         : isLong ? maskSecrets(original.first(most + maxPasswordSize)) + u'\u2026'
                                  : maskSecrets(original);
    const bool isCut = text.size() > most;
    const QStringView shown = isCut ? QStringView(text).first(most - 1) : QStringView(text);
    const auto first = std::ranges::find_if_not(shown, isAscii) - shown.begin();
    if (!isCut && first == shown.size())
        return text;
    QString result = shown.first(first).toString();
    for (qsizetype i = first; i < shown.size();) {
        const char32_t c = characterAt(shown, i);
        const qsizetype size = QChar::requiresSurrogates(c) ? 2 : 1;
        const bool stays = isPlain(c) || (ofLines && (c == U'\n' || c == U'\t'));
        if (stays)
            result += shown.sliced(i, size);
        else if (!isCut || i + 1 < shown.size() || !shown[i].isHighSurrogate())
            result += QChar::ReplacementCharacter; // half a pair left by the cut is dropped
        i += size;
    }
    return isCut ? result + u'\u2026' : result;
}

QString quotedCell(QString cell)
{
    return u'"' + cell.replace(u'"', u"\"\""_s) + u'"';
}

/// Spreadsheets skip leading white space.
bool isFormula(QStringView text)
{
    text = text.trimmed();
    return !text.isEmpty() && QStringView(u"=+-@").contains(text[0]);
}

} // namespace

char32_t characterAt(QStringView text, qsizetype i)
{
    return i + 1 < text.size() && text[i].isHighSurrogate() && text[i + 1].isLowSurrogate()
               ? QChar::surrogateToUcs4(text[i], text[i + 1])
               : text[i].unicode();
}

bool isPlain(char32_t character)
{
    if (!QChar::isPrint(character))
        return false;
    const auto category = QChar::category(character);
    return category != QChar::Separator_Line && category != QChar::Separator_Paragraph
           && std::ranges::none_of(invisible, [=](const auto &range) {
                  return character >= range.first && character <= range.second;
              });
}

QString plainText(const QString &text, qsizetype most, Secrets secrets)
{
    return plain(text, most, false, secrets);
}

QString plainCell(const QString &text)
{
    const QString cell = plainText(text);
    return isFormula(cell) ? u'\'' + cell : cell;
}

QString clipboardValue(const QString &text)
{
    const QString value = plainText(text, wholeText, Secrets::Shown);
    bool isNumber = false;
    value.toDouble(&isNumber);
    const bool opensQuote = QStringView(value).trimmed().startsWith(u'"') && value.count(u'"') == 1;
    return opensQuote || (!isNumber && isFormula(QString(value).remove(u'"'))) ? u'\'' + value
                                                                               : value;
}

QString csvLine(const QStringList &cells)
{
    QStringList quoted;
    for (const QString &cell : cells)
        quoted.append(quotedCell(plainCell(cell)));
    return quoted.join(u',') + "\r\n"_L1;
}

QString tsvLine(const QStringList &cells)
{
    // Spreadsheets interpret a leading quote in TSV too, and may split at commas and semicolons.
    static const QRegularExpression needsQuotes(uR"(^\s*"|[,;][\s"]*[-=+@])"_s,
                                                QRegularExpression::UseUnicodePropertiesOption);
    QStringList plain;
    for (const QString &text : cells) {
        const QString cell = plainCell(text);
        plain.append(cell.contains(needsQuotes) ? quotedCell(cell) : cell);
    }
    return plain.join(u'\t') + u'\n';
}

QString plainLines(const QString &text, qsizetype most, Secrets secrets)
{
    return plain(text, most, true, secrets);
}

QString plainTip(const QString &text)
{
    constexpr qsizetype widest = 100;
    QString result = plainLines(text, longestTip);
    qsizetype blank = -1; // last one of the line, where it may be broken
    for (qsizetype i = 0, start = 0; i < result.size(); ++i) {
        if (result[i] == u'\n') {
            start = i + 1;
            blank = -1;
        } else if (i - start >= widest && !result[i].isLowSurrogate()) {
            if (blank >= start)
                result[blank] = u'\n';
            else
                result.insert(i, u'\n');
            start = blank >= start ? blank + 1 : i + 1;
            blank = -1;
        } else if (result[i] == u' ') {
            blank = i;
        }
    }
    return result;
}

QByteArray plainJson(const QByteArray &json)
{
    const auto isSafe = [](char c) { return uchar(c) < 0x7f; }; // valid JSON has no C0 in strings
    if (std::ranges::all_of(json, isSafe))
        return json;
    const QString text = QString::fromUtf8(json);
    QByteArray result;
    result.reserve(json.size());
    for (qsizetype i = 0; i < text.size();) {
        const char32_t c = characterAt(text, i);
        const qsizetype size = QChar::requiresSurrogates(c) ? 2 : 1;
        if (c < 0x7f || isPlain(c)) {
            result += QStringView(text).sliced(i, size).toUtf8();
        } else {
            for (const QChar unit : QStringView(text).sliced(i, size))
                result += "\\u" + QByteArray::number(unit.unicode(), 16).rightJustified(4, '0');
        }
        i += size;
    }
    return result;
}

QString quotable(const QString &said, qsizetype most)
{
    return plainText(maskSecrets(said).left(2 * most).simplified(),
                     most); // twice as many, as simplified() may shorten the text
}

} // namespace EtcdRegistry
