// SPDX-License-Identifier: MIT
// The members of DocumentEdit that paint its gutter and its marks, and take clicks on them.
#include "gui/document/documentedit.h"
#include "gui/style/measures.h"

#include <QPainter>
#include <QTextBlock>

#include <algorithm>

namespace EtcdRegistry {

/// The first range that ends behind a position.
static TextRanges::const_iterator firstAfter(const TextRanges &ranges, int position)
{
    return std::ranges::upper_bound(ranges, position, {}, &TextRange::end);
}

static int foldColumnWidth()
{
    return Measures::units(14);
}

bool DocumentEdit::hasLineNumbers() const
{
    return m_showsLineNumbers && m_text.maxLineNumber() > 0
           && (!isReadOnly()
               || (!m_text.text().isEmpty() && m_text.kind() != DocumentText::Kind::Hex));
}

void DocumentEdit::setShowsLineNumbers(bool showsNumbers)
{
    m_showsLineNumbers = showsNumbers;
    placeGutter();
}

void DocumentEdit::placeGutter()
{
    const int digits = std::max(int(QString::number(m_text.maxLineNumber()).size()), 2);
    int width = m_text.kind() == DocumentText::Kind::Json ? foldColumnWidth() : 0;
    if (hasLineNumbers())
        width += digits * fontMetrics().horizontalAdvance(u'9') + Measures::smallGap();
    if (width != viewportMargins().left())
        setViewportMargins(width, 0, 0, 0);
    m_gutter->setGeometry(viewport()->x() - width, viewport()->y(), width, viewport()->height());
    m_gutter->update();
}

void DocumentEdit::resizeEvent(QResizeEvent *event)
{
    // A match stays in sight when the path appears below it.
    const bool showsMatch = !hasFocus() && !m_matches.empty()
                            && QRect(QPoint(), event->oldSize()).intersects(cursorRect());
    QPlainTextEdit::resizeEvent(event);
    if (showsMatch)
        ensureCursorVisible();
    placeGutter();
}

void DocumentEdit::forEachVisibleLine(
    const std::function<void(const QTextBlock &, QRectF)> &visit) const
{
    QPointF offset = contentOffset();
    for (QTextBlock block = firstVisibleBlock();
         block.isValid() && offset.y() < viewport()->height(); block = block.next()) {
        if (!block.isVisible())
            continue;
        const QRectF rect = blockBoundingRect(block).translated(offset);
        offset.ry() += rect.height();
        // The last line's rectangle includes the margin.
        visit(block,
              rect.adjusted(0, 0, 0, block.next().isValid() ? 0 : -document()->documentMargin()));
    }
}

/// A folded line has the marks of the lines that it hides.
std::optional<QColor> DocumentEdit::tintOf(const QTextBlock &block) const
{
    using Theme::Role;
    TextRange line = rangeOf(block);
    if (const JsonOutline::Node *node = isFolded(block) ? foldOf(block) : nullptr)
        line.end = node->value.end;
    std::optional<Role> role;
    if (const auto changed = firstAfter(m_changed, line.start);
        changed != m_changed.end() && changed->start <= line.end)
        role = isReadOnly() ? Role::ChangedBase : Role::EditedBase;
    if (m_text.kind() == DocumentText::Kind::Changes) {
        const QStringView text = QStringView(m_text.text()).sliced(line.start);
        if (text.startsWith(u"+ ") || text.startsWith(u"- "))
            role = text.startsWith(u'+') ? Role::AddedBase : Role::RemovedBase;
    }
    if (m_fault && *m_fault >= line.start && *m_fault <= line.end)
        role = Role::RemovedBase;
    return role ? std::optional(Theme::color(*role, palette())) : std::nullopt;
}

/// A match has a ground below the text. The selected one also has an outline above the selection.
void DocumentEdit::paintMatches(QPainter &painter, const QTextBlock &block, QPointF origin,
                                bool isAbove)
{
    const int start = rangeOf(block).start;
    const TextRange selected = selection();
    const QColor outline = isAbove ? Theme::color(Theme::Role::Accent, palette())
                                   : Theme::color(Theme::Role::MatchLine, palette());
    painter.setPen(QPen(outline, isAbove ? 2 : 1));
    painter.setBrush(isAbove ? QBrush() : Theme::color(Theme::Role::MatchBase, palette()));
    for (int i = 0; i < block.layout()->lineCount(); ++i) {
        const QTextLine row = block.layout()->lineAt(i);
        const double top = origin.y() + row.y();
        if (top + row.height() < 0 || top > viewport()->height())
            continue;
        const int from = start + row.textStart(), to = from + row.textLength();
        for (auto match = firstAfter(m_matches, from);
             match != m_matches.end() && match->start < to; ++match) {
            if (isAbove && *match != selected)
                continue;
            const double left = row.cursorToX(std::max(match->start, from) - start);
            // Adjacent ones are one mark, as a row may have hundreds.
            while (!isAbove && match->end < to && match + 1 != m_matches.end()
                   && (match + 1)->start == match->end)
                ++match;
            const double right = row.cursorToX(std::min(match->end, to) - start);
            painter.drawRoundedRect(QRectF(origin.x() + left, top, right - left, row.height()), 2,
                                    2);
        }
    }
}

void DocumentEdit::paintEvent(QPaintEvent *event)
{
    QPainter painter(viewport());
    forEachVisibleLine([&](const QTextBlock &block, QRectF rect) {
        if (const std::optional<QColor> tint = tintOf(block))
            painter.fillRect(QRectF(0, rect.y(), viewport()->width(), rect.height()), *tint);
        painter.setRenderHint(QPainter::Antialiasing);
        paintMatches(painter, block, rect.topLeft(), false);
        painter.setRenderHint(QPainter::Antialiasing, false);
    });
    painter.end();
    QPlainTextEdit::paintEvent(event);
    painter.begin(viewport());
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setFont(font());
    forEachVisibleLine([&](const QTextBlock &block, QRectF rect) {
        paintMatches(painter, block, rect.topLeft(), true);
        if (!isFolded(block) || block.layout()->lineCount() == 0)
            return;
        const QTextLine row = block.layout()->lineAt(block.layout()->lineCount() - 1);
        const QPointF end = rect.topLeft() + row.naturalTextRect().topRight();
        painter.setPen(Theme::color(Theme::Role::Dim, palette()));
        painter.drawText(end + QPointF(0, row.ascent()),
                         fontMetrics().elidedText(foldSummary(block), Qt::ElideRight,
                                                  viewport()->width() - int(end.x())));
    });
}

void DocumentEdit::paintGutter()
{
    QPainter painter(m_gutter);
    painter.setFont(font());
    const int foldWidth = m_text.kind() == DocumentText::Kind::Json ? foldColumnWidth() : 0;
    const QColor dim = Theme::color(Theme::Role::Dim, palette());
    forEachVisibleLine([&](const QTextBlock &block, QRectF rect) {
        if (const std::optional<QColor> tint = tintOf(block))
            painter.fillRect(QRectF(0, rect.y(), m_gutter->width(), rect.height()), *tint);
        if (block.layout()->lineCount() == 0)
            return;
        const QTextLine row = block.layout()->lineAt(0);
        const QRectF cell(0, rect.y() + row.y(), m_gutter->width() - foldWidth, row.height());
        const int start = rangeOf(block).start;
        const bool continuesLine = start > 0 && m_text.text().at(start - 1) != u'\n';
        painter.setPen(QPen(dim, Measures::unit() * 1.2, Qt::SolidLine, Qt::RoundCap));
        const int number = m_text.lineNumber(block.blockNumber() - (block.position() - start));
        if (hasLineNumbers() && !continuesLine && number > 0)
            painter.drawText(cell.adjusted(0, 0, -Measures::hairGap(), 0), Qt::AlignRight,
                             QString::number(number));
        if (!foldOf(block))
            return;
        const double size = 3 * Measures::unit();
        const QPolygonF down{{-size, -size / 2}, {0, size / 2}, {size, -size / 2}};
        QTransform place;
        place.translate(cell.right() + foldWidth / 2.0, cell.center().y());
        painter.setRenderHint(QPainter::Antialiasing);
        painter.drawPolyline(place.rotate(isFolded(block) ? -90 : 0).map(down));
        painter.setRenderHint(QPainter::Antialiasing, false);
    });
}

bool DocumentEdit::eventFilter(QObject *watched, QEvent *event)
{
    if (watched != m_gutter)
        return QPlainTextEdit::eventFilter(watched, event);
    if (event->type() == QEvent::Paint) {
        paintGutter();
    } else if (event->type() == QEvent::Wheel) {
        wheelEvent(static_cast<QWheelEvent *>(event));
    } else if (event->type() == QEvent::MouseButtonPress
               || event->type() == QEvent::MouseButtonDblClick) {
        const auto *click = static_cast<QMouseEvent *>(event);
        const QTextBlock block = cursorForPosition({0, int(click->position().y())}).block();
        if (click->button() == Qt::LeftButton)
            setFolded(block, !isFolded(block));
    } else {
        return false;
    }
    return event->isAccepted();
}

/// A click on a fold's summary unfolds it.
void DocumentEdit::mousePressEvent(QMouseEvent *event)
{
    const QTextCursor cursor = cursorForPosition(event->pos());
    const QRect end = cursorRect(cursor);
    const QRect summary(
        end.topRight(),
        QSize(fontMetrics().horizontalAdvance(foldSummary(cursor.block())), end.height()));
    if (event->button() == Qt::LeftButton && cursor.atBlockEnd() && isFolded(cursor.block())
        && summary.contains(event->pos()))
        setFolded(cursor.block(), false);
    QPlainTextEdit::mousePressEvent(event);
}

} // namespace EtcdRegistry
