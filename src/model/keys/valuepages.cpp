// SPDX-License-Identifier: MIT
#include "model/keys/valuepages.h"

#include "base/json.h"
#include "base/plaintext.h"

#include <algorithm>

namespace EtcdRegistry {

constexpr qsizetype hexBytesPerLine = 16;
constexpr qsizetype hexBytesPerPart = 4096;
constexpr qsizetype textBytesPerPart = 16'384;
constexpr int textLinesPerPart = 500;

ValuePages::Format ValuePages::bestFormat(const QByteArray &value)
{
    const auto isControl = [](uchar c) { return c < ' ' && c != '\n' && c != '\r' && c != '\t'; };
    if (!QByteArrayView(value).isValidUtf8() || std::ranges::any_of(value, isControl))
        return Format::Hex;
    return Json::fault(value) ? Format::Text : Format::Json;
}

/// After a whole line if there is one, else after a whole character.
static qsizetype endOfTextPart(const QByteArray &text, qsizetype start)
{
    const qsizetype limit = std::min(start + textBytesPerPart, text.size());
    qsizetype afterLine = 0;
    int lines = 0;
    for (qsizetype at = start; at < limit && lines < textLinesPerPart; ++at) {
        if (text[at] == '\n') {
            afterLine = at + 1;
            ++lines;
        }
    }
    if (limit == text.size() && lines < textLinesPerPart)
        return limit;
    if (lines > 0)
        return afterLine;
    qsizetype end = limit;
    while (end > limit - 3 && (uchar(text[end]) & 0xc0) == 0x80)
        --end;
    return end;
}

ValuePages::ValuePages(const QByteArray &value, Format format)
    : m_bytes(format == Format::Json && !Json::fault(value) ? plainJson(Json::indented(value))
                                                            : value)
    , m_format(format)
{
    for (;;) {
        const qsizetype start = m_starts.last();
        const qsizetype end =
            format == Format::Hex ? start + hexBytesPerPart : endOfTextPart(m_bytes, start);
        if (end >= m_bytes.size())
            return;
        m_starts.append(end);
    }
}

QString ValuePages::part(int index) const
{
    const qsizetype start = m_starts.at(index);
    QByteArray bytes = m_bytes.sliced(start, m_starts.value(index + 1, m_bytes.size()) - start);
    if (m_format != Format::Hex)
        return plainLines(QString::fromUtf8(bytes.replace("\r\n", "\n")), wholeText,
                          Secrets::Shown);
    QByteArrayList lines;
    for (qsizetype at = 0; at < bytes.size(); at += hexBytesPerLine) {
        QByteArray line = bytes.mid(at, hexBytesPerLine);
        const QByteArray digits = line.toHex(' ').leftJustified(3 * hexBytesPerLine + 1);
        std::ranges::replace_if(
            line, [](uchar c) { return c < ' ' || c > '~'; }, '.');
        lines.append(QByteArray::number(start + at, 16).rightJustified(6, '0') + "  " + digits
                     + line);
    }
    return QString::fromLatin1(lines.join('\n'));
}

} // namespace EtcdRegistry
