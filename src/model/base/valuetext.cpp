// SPDX-License-Identifier: MIT
#include "model/base/valuetext.h"

#include "base/jsonedit.h"
#include "base/plaintext.h"
#include "model/base/linematch.h"

#include <algorithm>
#include <cctype>

namespace EtcdRegistry {

static QByteArray withoutByteOrderMark(const QByteArray &value)
{
    return value.startsWith(utf8ByteOrderMark) ? value.sliced(utf8ByteOrderMark.size()) : value;
}

static QByteArray withUnixLineEnds(QByteArray text)
{
    return text.replace("\r\n", "\n");
}

/// Each line ends as it did in `original`, and a new one like its neighbour.
static QByteArray withLineEndsOf(const QByteArray &original, const QByteArray &edited)
{
    if (!ValueText::hasWindowsLineEnds(original))
        return edited;
    const QString before = QString::fromUtf8(original);
    const QString after = QString::fromUtf8(withUnixLineEnds(edited));
    QList<QStringView> oldLines = QStringView(before).split(u'\n');
    const QList<QStringView> newLines = QStringView(after).split(u'\n');
    QList<bool> hadReturn;
    for (QStringView &line : oldLines)
        line.chop(hadReturn.emplaceBack(line.endsWith(u'\r')) ? 1 : 0);
    hadReturn.removeLast(); // that line has no end
    QList<qsizetype> origins(newLines.size(), -1);
    const std::vector<int> matches = matchLines(oldLines, newLines);
    for (size_t i = 0; i < matches.size(); ++i) {
        if (matches[i] >= 0)
            origins[matches[i]] = qsizetype(i);
    }
    QByteArray result;
    qsizetype origin = -1;
    for (qsizetype i = 0; i < newLines.size(); ++i) {
        origin = origins[i] >= 0 ? origins[i] : origin + 1;
        result += newLines[i].toUtf8();
        if (i + 1 < newLines.size())
            result += hadReturn.value(origin, hadReturn.constLast()) ? "\r\n" : "\n";
    }
    return result;
}

static bool hasLongLine(const QByteArray &text)
{
    constexpr qsizetype maxLineLength = 20'000; // Qt's layout time grows with its square
    return std::ranges::any_of(text.split('\n'),
                               [](const QByteArray &line) { return line.size() > maxLineLength; });
}

ValueText::ValueText(QByteArray original)
    : m_original(std::move(original))
    , m_format(formatOf(m_original))
{}

bool ValueText::hasByteOrderMark(const QByteArray &value)
{
    return value.startsWith(utf8ByteOrderMark);
}

bool ValueText::hasWindowsLineEnds(const QByteArray &value)
{
    return value.contains("\r\n");
}

ValueText::Format ValueText::formatOf(const QByteArray &value)
{
    const QByteArray text = withUnixLineEnds(withoutByteOrderMark(value));
    const QByteArrayView trimmed = QByteArrayView(text).trimmed();
    if ((trimmed.startsWith('{') || trimmed.startsWith('[')) && !Json::fault(text))
        return hasLongLine(Json::indented(text)) ? Format::Hex : Format::Json;
    const bool survives =
        plainLines(QString::fromUtf8(text), wholeText, Secrets::Shown).toUtf8() == text;
    return survives && !hasLongLine(text) ? Format::Text : Format::Hex;
}

QString ValueText::textOf(const QByteArray &value, Format format)
{
    constexpr qsizetype bytesPerLine = 16;
    if (format == Format::Json)
        return QString::fromUtf8(plainJson(Json::indented(withoutByteOrderMark(value))));
    if (format == Format::Text)
        return QString::fromUtf8(withUnixLineEnds(withoutByteOrderMark(value)));
    QByteArrayList lines;
    for (qsizetype at = 0; at < value.size(); at += bytesPerLine)
        lines += value.mid(at, bytesPerLine).toHex(' ');
    return QString::fromLatin1(lines.join('\n'));
}

std::optional<QByteArray> ValueText::valueOf(const QString &text) const
{
    QByteArray bytes = text.toUtf8();
    if (m_format != Format::Hex) {
        const QByteArray body = withoutByteOrderMark(m_original);
        bytes = hasByteOrderMark(m_original) ? withoutByteOrderMark(bytes) : bytes;
        return m_original.chopped(body.size())
               + (m_format == Format::Json && !Json::fault(bytes) ? Json::merged(body, bytes)
                                                                  : withLineEndsOf(body, bytes));
    }
    bytes.removeIf([](char c) { return c == ' ' || c == '\n' || c == '\r' || c == '\t'; });
    const auto isDigit = [](uchar c) { return std::isxdigit(c) != 0; };
    if (bytes.size() % 2 != 0 || !std::ranges::all_of(bytes, isDigit))
        return {};
    return QByteArray::fromHex(bytes);
}

} // namespace EtcdRegistry
