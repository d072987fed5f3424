// SPDX-License-Identifier: MIT
#include "gui/document/hanginglayout.h"

#include "gui/style/measures.h"

#include <QTextBlock>

#include <algorithm>

namespace EtcdRegistry {

QRectF HangingLayout::blockBoundingRect(const QTextBlock &block) const
{
    if (!block.isValid() || !block.isVisible())
        return {};
    // Qt's own layout step is private, so its result is corrected here, where it is first needed.
    ensureBlockLayout(block);
    if (block.layout()->lineCount() > 0 && block.layout()->lineAt(0).y() == 0)
        const_cast<HangingLayout *>(this)->place(block); // NOLINT(*-const-cast)
    return QPlainTextDocumentLayout::blockBoundingRect(block).adjusted(0, 0, 0,
                                                                       Measures::hairGap());
}

void HangingLayout::place(QTextBlock block)
{
    constexpr int hangingSpaces = 2;
    QTextLayout &layout = *block.layout();
    QTextLine first = layout.lineAt(0);
    const QPointF origin(first.x(), std::max(Measures::hairGap(), 1));
    if (layout.lineCount() == 1)
        return first.setPosition(origin);

    const QString text = block.text();
    const auto spaces =
        std::ranges::find_if(text, [](QChar c) { return c != u' '; }) - text.begin();
    const double width = first.width();
    const double space = QFontMetricsF(document()->defaultFont()).horizontalAdvance(u' ');
    const double indent =
        spaces == 0 ? 0 : std::min(double(spaces + hangingSpaces) * space, width / 2);
    layout.beginLayout();
    double y = 0;
    for (QTextLine line = layout.createLine(); line.isValid(); line = layout.createLine()) {
        const double x = line.lineNumber() == 0 ? 0 : indent;
        line.setLeadingIncluded(true);
        line.setLineWidth(width - x);
        line.setPosition(origin + QPointF(x, y));
        y += line.height();
    }
    layout.endLayout();
    if (block.lineCount() != layout.lineCount()) {
        block.setLineCount(layout.lineCount());
        Q_EMIT documentSizeChanged(documentSize());
    }
}

void HangingLayout::setVisible(QTextBlock first, const QTextBlock &last, bool isVisible)
{
    for (const QTextBlock end = last.next(); first.isValid() && first != end;
         first = first.next()) {
        first.setVisible(isVisible);
        first.clearLayout();
        first.setLineCount(isVisible ? 1 : 0);
    }
    requestUpdate();
    Q_EMIT documentSizeChanged(documentSize());
}

} // namespace EtcdRegistry
