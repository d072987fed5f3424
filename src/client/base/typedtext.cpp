// SPDX-License-Identifier: MIT
#include "base/typedtext.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {

QChar halfWidth(QChar c)
{
    if (c >= u'！' && c <= u'～')
        return QChar(c.unicode() - u'！' + u'!');
    if (QStringView(u"“”„「」").contains(c))
        return u'"';
    return c == u'。' ? QChar(u'.') : c.isSpace() ? QChar(u' ') : c;
}

QString halfWidth(QString text)
{
    for (QChar &c : text)
        c = halfWidth(c);
    return text;
}

QString withAsciiDigits(const QString &text)
{
    // A run such as 两三 means "two or three", and stays as it is.
    static const QString digits = u"零一二三四五六七八九"_s;
    static const QRegularExpression number(
        uR"((?<![%1十\d])(?:([%1])?(十)([%1])?|零?([%1]))(?![%1十\d]))"_s.arg(digits));
    QString result = halfWidth(text).replace(u'两', u'二');
    for (QRegularExpressionMatch match; result.contains(number, &match);) {
        const auto digit = [&match](int group, int otherwise) {
            return match.hasCaptured(group) ? digits.indexOf(match.captured(group)) : otherwise;
        };
        const qsizetype value = match.hasCaptured(2) ? 10 * digit(1, 1) + digit(3, 0) : digit(4, 0);
        result.replace(match.capturedStart(), match.capturedLength(), QString::number(value));
    }
    return result;
}

std::optional<bool> parseBoolean(const QString &text)
{
    static const QStringList words = u"false true no yes off on 0 1 否 是"_s.split(u' ');
    const qsizetype index = words.indexOf(halfWidth(text).trimmed().toLower());
    return index < 0 ? std::nullopt : std::optional(index % 2 == 1);
}

std::optional<QByteArray> parseJsonNumber(const QString &text)
{
    static const QRegularExpression number(
        uR"(^(?:\+|(-))?(?=\.?\d)(?![1-9]\d{0,2},\d{3}$)0*+(\d*)(?:[.,](\d+)|\.)?([eE][-+]?\d\d?)?$)"_s);
    const QRegularExpressionMatch match = number.match(halfWidth(text).trimmed());
    if (!match.hasMatch())
        return std::nullopt;
    const QString fraction = match.captured(3).isEmpty() ? QString() : u'.' + match.captured(3);
    return (match.captured(1) + match.captured(2).rightJustified(1, u'0') + fraction
            + match.captured(4))
        .toLatin1();
}

} // namespace EtcdRegistry
