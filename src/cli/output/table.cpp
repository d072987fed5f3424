// SPDX-License-Identifier: MIT
#include "cli/output/table.h"

#include "base/plaintext.h"
#include "process/terminal.h"

#include <algorithm>
#include <numeric>
#include <optional>

using namespace Qt::StringLiterals;

namespace EtcdRegistry::Cli {

constexpr qsizetype gap = 2;
constexpr qsizetype narrowest = 6; ///< columns are not cut below this width

qsizetype columnsOf(const QString &text)
{
    qsizetype columns = 0;
    for (const uint c : text.toUcs4())
        columns += characterColumns(char32_t(c));
    return columns;
}

QString fitted(const QString &text, qsizetype columns)
{
    qsizetype taken = 0;          // columns of the characters up to here
    qsizetype head = 0;           // what is before an ellipsis
    qsizetype left = columns - 1; // columns behind it
    for (qsizetype i = 0; i < text.size() && taken <= columns;) {
        const char32_t character = characterAt(text, i);
        taken += characterColumns(character);
        i += QChar::requiresSurrogates(character) ? 2 : 1;
        if (taken <= columns / 2) {
            head = i;
            left = columns - 1 - taken;
        }
    }
    if (taken <= columns)
        return text + QString(columns - taken, u' ');
    for (qsizetype tail = text.size();;) {
        const bool isPair = text[tail - 1].isLowSurrogate() && text[tail - 2].isHighSurrogate();
        const qsizetype before = tail - (isPair ? 2 : 1);
        const qsizetype width = characterColumns(characterAt(text, before));
        if (width > left)
            return text.first(head) + u'…' + text.sliced(tail) + QString(left, u' ');
        left -= width;
        tail = before;
    }
}

void Table::add(const QStringList &row)
{
    QStringList plain;
    for (const QString &cell : row)
        plain += plainText(cell, wholeText, m_secrets);
    m_rows += plain;
}

QList<qsizetype> Table::widths() const
{
    QList<qsizetype> widths(m_rows.first().size(), 0);
    for (const QStringList &row : m_rows) {
        for (qsizetype i = 0; i < widths.size(); ++i)
            widths[i] = std::max(widths[i], columnsOf(row.value(i)));
    }
    const auto terminal = terminalColumns();
    if (!terminal || m_wide == uncut)
        return widths;
    for (qsizetype &width : widths)
        width = std::min(width, *terminal);
    const auto total = [&] {
        return std::accumulate(widths.begin(), widths.end(), gap * (widths.size() - 1));
    };
    const auto weight = [&](const qsizetype &width) {
        return &width - widths.constData() == m_wide ? width / 2 : width;
    };
    while (total() > *terminal) {
        qsizetype &widest = *std::ranges::max_element(widths, {}, weight);
        if (weight(widest) <= narrowest)
            break;
        --widest;
    }
    return widths;
}

QByteArray Table::text(bool color) const
{
    const QList<qsizetype> columns = widths();
    QString result;
    for (const QStringList &row : m_rows) {
        QString line;
        for (qsizetype i = 0; i < columns.size(); ++i)
            line += fitted(row.value(i), columns[i]) + QString(gap, u' ');
        while (line.endsWith(u' '))
            line.chop(1);
        const bool isHeader = color && &row == &m_rows.first();
        result += (isHeader ? u"\u001b[1m"_s + line + u"\u001b[0m"_s : line) + u'\n';
    }
    return result.toUtf8();
}

} // namespace EtcdRegistry::Cli
