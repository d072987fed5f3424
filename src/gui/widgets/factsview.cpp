// SPDX-License-Identifier: MIT
#include "gui/widgets/factsview.h"

#include "base/plaintext.h"
#include "gui/style/colors.h"
#include "gui/style/measures.h"

#include <QEvent>
#include <QScrollBar>
#include <QTextTable>

namespace EtcdRegistry {

FactsView::FactsView(QWidget *parent)
    : QTextEdit(parent)
{
    setReadOnly(true);
    setUndoRedoEnabled(false);
    setFrameShape(NoFrame);
    setWordWrapMode(QTextOption::WrapAtWordBoundaryOrAnywhere);
    setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
    viewport()->setAutoFillBackground(false);
    document()->setDocumentMargin(0);
}

void FactsView::setFacts(const QList<Fact> &told)
{
    QList<Fact> facts = told;
    for (Fact &fact : facts)
        fact.second = plainLine(fact.second);
    const bool sameLabels =
        std::equal(facts.begin(), facts.end(), m_facts.begin(), m_facts.end(),
                   [](const Fact &a, const Fact &b) { return a.first == b.first; });
    const QList<Fact> old = std::exchange(m_facts, facts);
    if (!sameLabels) {
        build();
        return;
    }
    for (int row = 0; row < int(facts.size()); ++row) {
        if (facts[row] == old[row])
            continue;
        const QTextTableCell cell = m_table->cellAt(row, 1);
        QTextCursor cursor = cell.firstCursorPosition();
        cursor.setPosition(cell.lastCursorPosition().position(), QTextCursor::KeepAnchor);
        cursor.insertText(facts[row].second);
    }
}

int FactsView::labelWidth() const
{
    int width = 0;
    for (const Fact &fact : m_facts)
        width = std::max(width, fontMetrics().horizontalAdvance(fact.first));
    return width + Measures::wideGap();
}

int FactsView::heightFor(const QSizeF &document) const
{
    return qCeil(document.height()) + height() - viewport()->height();
}

void FactsView::changeEvent(QEvent *event)
{
    QTextEdit::changeEvent(event);
    // These events also come with the focus mark, which must not clear the selection.
    const bool mayDiffer =
        event->type() == QEvent::PaletteChange || event->type() == QEvent::FontChange;
    if (mayDiffer && (font() != m_builtFont || Theme::isDark(palette()) != m_isBuiltDark))
        build();
}

void FactsView::build()
{
    clear();
    m_table = nullptr;
    m_builtFont = font();
    m_isBuiltDark = Theme::isDark(palette());
    if (m_facts.isEmpty())
        return;

    QTextTableFormat format;
    format.setBorder(0);
    format.setCellSpacing(0);
    format.setCellPadding(Measures::hairGap());
    format.setWidth(QTextLength(QTextLength::PercentageLength, 100));
    format.setColumnWidthConstraints(
        {QTextLength(QTextLength::FixedLength, labelWidth()), QTextLength()});
    QTextCharFormat dim;
    dim.setForeground(Theme::color(Theme::Role::Dim, palette()));
    QTextCharFormat plain;
    plain.setForeground(Theme::color(Theme::Role::Text, palette()));

    m_table = textCursor().insertTable(int(m_facts.size()), 2, format);
    for (int row = 0; row < int(m_facts.size()); ++row) {
        dim.setToolTip(plainTip(meaningOfLabel(m_facts[row].first)));
        m_table->cellAt(row, 0).firstCursorPosition().insertText(m_facts[row].first, dim);
        m_table->cellAt(row, 1).firstCursorPosition().insertText(m_facts[row].second, plain);
    }
    setTextCursor(m_table->firstCursorPosition()); // or the view would scroll to its end
    // A view that is not laid out yet has no height, and scrolls past the cursor.
    QMetaObject::invokeMethod(
        this, [this] { verticalScrollBar()->setValue(0); }, Qt::QueuedConnection);
}

} // namespace EtcdRegistry
