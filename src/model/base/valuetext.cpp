// SPDX-License-Identifier: MIT
#include "model/base/valuetext.h"

#include "base/jsonedit.h"
#include "base/plaintext.h"

#include <algorithm>
#include <cctype>

namespace EtcdRegistry {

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

ValueText::Format ValueText::formatOf(const QByteArray &value)
{
    const QByteArrayView trimmed = QByteArrayView(value).trimmed();
    if ((trimmed.startsWith('{') || trimmed.startsWith('[')) && !Json::fault(value))
        return hasLongLine(Json::indented(value)) ? Format::Hex : Format::Json;
    const bool survives =
        plainLines(QString::fromUtf8(value), wholeText, Secrets::Shown).toUtf8() == value;
    return survives && !hasLongLine(value) ? Format::Text : Format::Hex;
}

QString ValueText::textOf(const QByteArray &value, Format format)
{
    constexpr qsizetype bytesPerLine = 16;
    if (format == Format::Json)
        return QString::fromUtf8(plainJson(Json::indented(value)));
    if (format == Format::Text)
        return QString::fromUtf8(value);
    QByteArrayList lines;
    for (qsizetype at = 0; at < value.size(); at += bytesPerLine)
        lines += value.mid(at, bytesPerLine).toHex(' ');
    return QString::fromLatin1(lines.join('\n'));
}

std::optional<QByteArray> ValueText::valueOf(const QString &text) const
{
    QByteArray bytes = text.toUtf8();
    if (m_format == Format::Json && !Json::fault(bytes))
        return Json::merged(m_original, bytes);
    if (m_format != Format::Hex)
        return bytes;
    bytes.removeIf([](char c) { return c == ' ' || c == '\n' || c == '\r' || c == '\t'; });
    const auto isDigit = [](uchar c) { return std::isxdigit(c) != 0; };
    if (bytes.size() % 2 != 0 || !std::ranges::all_of(bytes, isDigit))
        return {};
    return QByteArray::fromHex(bytes);
}

} // namespace EtcdRegistry
