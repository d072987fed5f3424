// SPDX-License-Identifier: MIT
#include "gui/edit/diffview.h"

#include "gui/style/colors.h"
#include "gui/style/fonts.h"

#include <QTextBlock>

namespace EtcdRegistry {

QTextEdit::ExtraSelection tintedLine(const QTextCursor &cursor, QColor color)
{
    constexpr float opacity = 0.15F;
    color.setAlphaF(opacity);
    QTextEdit::ExtraSelection line{cursor, {}};
    line.format.setBackground(color);
    line.format.setProperty(QTextFormat::FullWidthSelection, true);
    return line;
}

DiffView::DiffView(QWidget *parent)
    : QPlainTextEdit(parent)
{
    setReadOnly(true);
    setFont(Theme::documentFont());
    setLineWrapMode(NoWrap);
    setTabChangesFocus(true);
    setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
    setAccessibleName(tr("Changes"));
}

void DiffView::setValues(const QByteArray &before, const QByteArray &after, Secrets secrets)
{
    m_lines = before == after ? QList<DiffLine>() : lineDiff(before, after, secrets);
    QStringList texts;
    for (const DiffLine &line : std::as_const(m_lines))
        texts += line.marked();
    setPlainText(before == after ? tr("The value is unchanged.") : texts.join(u'\n'));
    markLines();
}

void DiffView::markLines()
{
    QList<QTextEdit::ExtraSelection> marks;
    QTextBlock block = document()->begin();
    for (const DiffLine &line : std::as_const(m_lines)) {
        if (line.kind == DiffLine::Kind::Added)
            marks += tintedLine(QTextCursor(block), Theme::color(InstanceState::Alive, palette()));
        else if (line.kind == DiffLine::Kind::Removed)
            marks += tintedLine(QTextCursor(block), Theme::color(Theme::Role::Error, palette()));
        block = block.next();
    }
    setExtraSelections(marks);
}

void DiffView::changeEvent(QEvent *event)
{
    QPlainTextEdit::changeEvent(event);
    if (event->type() == QEvent::PaletteChange)
        markLines();
}

} // namespace EtcdRegistry
