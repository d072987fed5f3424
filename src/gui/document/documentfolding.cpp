// SPDX-License-Identifier: MIT
// The members of DocumentEdit that fold. A line is folded if the lines after it are hidden.
#include "gui/document/documentedit.h"
#include "gui/document/hanginglayout.h"

#include <QTextBlock>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

/// Its closing line is hidden too, so nothing but a comma may follow the bracket there.
const JsonOutline::Node *DocumentEdit::foldOf(const QTextBlock &block) const
{
    const QStringView all(m_text.text());
    const TextRange line = rangeOf(block);
    const JsonOutline::Node *node =
        line.end > line.start ? m_text.outline().containerAt(line.end - 1) : nullptr;
    if (!node)
        return nullptr;
    const QStringView rest = all.sliced(node->value.end);
    const QStringView after = rest.sliced(rest.startsWith(u',') ? 1 : 0);
    return after.isEmpty() || after.startsWith(u'\n') ? node : nullptr;
}

bool DocumentEdit::isFolded(const QTextBlock &block)
{
    return block.isVisible() && block.next().isValid() && !block.next().isVisible();
}

std::vector<int> DocumentEdit::foldedLines() const
{
    std::vector<int> lines;
    for (QTextBlock block = document()->begin(); block.isValid(); block = block.next()) {
        if (isFolded(block))
            lines.push_back(rangeOf(block).start);
    }
    return lines;
}

void DocumentEdit::setFolded(int position, bool isFolded)
{
    setFolded(blockAt(position), isFolded);
}

void DocumentEdit::setFolded(const QTextBlock &block, bool folds)
{
    if (!block.isVisible() || folds == isFolded(block))
        return;
    QTextBlock last = block.next();
    if (!folds) {
        while (last.next().isValid() && !last.next().isVisible())
            last = last.next();
    } else if (const JsonOutline::Node *node = foldOf(block)) {
        loadUpTo(node->value.end + 2); // the next line must not be appended to a hidden one
        last = blockAt(node->value.end);
        const int cursor = selection().end, end = rangeOf(block).end;
        if (cursor > end && cursor <= rangeOf(last).end && !m_isReplacing) {
            QTextCursor outside(block);
            outside.movePosition(QTextCursor::EndOfBlock);
            setTextCursor(outside);
        }
    } else {
        return;
    }
    m_layout->setVisible(block.next(), last, !folds);
}

void DocumentEdit::reveal(QTextBlock block)
{
    if (!block.isValid() || block.isVisible())
        return;
    while (!block.isVisible() && block.previous().isValid())
        block = block.previous();
    if (!block.isVisible()) // the user has deleted the line that it was folded into
        m_layout->setVisible(block, block, true);
    setFolded(block, false);
}

void DocumentEdit::foldAll()
{
    unfoldAll();
    loadUpTo(int(m_text.text().size()));
    const QSignalBlocker oneUpdate(m_layout);
    for (QTextBlock block = document()->begin().next(); block.isValid(); block = block.next())
        setFolded(block, true);
    m_layout->blockSignals(false);
    m_layout->setVisible(document()->begin(), document()->begin(), true);
}

void DocumentEdit::unfoldAll()
{
    for (const int line : foldedLines())
        setFolded(line, false);
}

/// After the user has typed, a fold stays only if it still hides exactly one object or array.
void DocumentEdit::dropBrokenFolds()
{
    reveal(document()->begin());
    for (const int line : foldedLines()) {
        const QTextBlock block = blockAt(line);
        QTextBlock last = block.next();
        while (last.next().isValid() && !last.next().isVisible())
            last = last.next();
        if (const JsonOutline::Node *node = foldOf(block);
            !node || blockAt(node->value.end) != last)
            setFolded(block, false);
    }
}

/// Folds the innermost part that is open at the cursor.
void DocumentEdit::foldAtCursor()
{
    const int cursor = selection().end;
    for (QTextBlock block = textCursor().block(); block.isValid(); block = block.previous()) {
        const JsonOutline::Node *node = block.isVisible() ? foldOf(block) : nullptr;
        if (node && node->value.end + 1 >= cursor && !isFolded(block))
            return setFolded(block, true);
    }
}

/// What stands for the hidden lines: "… 6 fields},"
QString DocumentEdit::foldSummary(const QTextBlock &block) const
{
    const JsonOutline::Node *node = foldOf(block);
    if (!node)
        return {};
    const QString end = m_text.text().mid(node->value.end - 1, 2).trimmed();
    const int count = node->children;
    if (end.startsWith(u'}'))
        return u"… "_s + (count == 1 ? tr("1 field") : tr("%L1 fields").arg(count)) + end;
    return u"… "_s + (count == 1 ? tr("1 item") : tr("%L1 items").arg(count)) + end;
}

} // namespace EtcdRegistry
