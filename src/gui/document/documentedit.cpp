// SPDX-License-Identifier: MIT
#include "gui/document/documentedit.h"

#include "gui/document/hanginglayout.h"
#include "gui/style/fonts.h"
#include "gui/widgets/jsonhighlighter.h"

#include <QMimeData>
#include <QScopedValueRollback>
#include <QScrollBar>
#include <QStyle>
#include <QTextBlock>

#include <algorithm>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

constexpr int loadedAtOnce = 32'000; // characters

static bool isFoldKey(const QKeyEvent &key)
{
    return key.modifiers() == Qt::ControlModifier
           && (key.key() == Qt::Key_BracketLeft || key.key() == Qt::Key_BracketRight);
}

DocumentEdit::DocumentEdit(QWidget *parent)
    : QPlainTextEdit(parent)
    , m_layout(new HangingLayout(new QTextDocument(this)))
    , m_gutter(new QWidget(this))
{
    m_layout->document()->setDocumentLayout(m_layout);
    setDocument(m_layout->document());
    m_highlighter = new JsonHighlighter(this);
    m_gutter->setObjectName(u"gutter"_s);
    m_gutter->installEventFilter(this);
    setFont(Theme::documentFont());
    setTabChangesFocus(true);
    setEditable(false);

    m_loadTimer.setSingleShot(true);
    m_loadTimer.callOnTimeout(this, [this] { loadUpTo(m_loaded + loadedAtOnce); });
    m_markTimer.setSingleShot(true);
    m_markTimer.setInterval(4s);
    m_markTimer.callOnTimeout(this, [this] {
        m_changed.clear();
        viewport()->update();
        m_gutter->update();
    });
    connect(this, &QPlainTextEdit::updateRequest, m_gutter, qOverload<>(&QWidget::update));
    connect(this, &QPlainTextEdit::textChanged, this, &DocumentEdit::takeTypedText);
    connect(this, &QPlainTextEdit::selectionChanged, viewport(), qOverload<>(&QWidget::update));
    connect(this, &QPlainTextEdit::cursorPositionChanged, this, [this] {
        if (!m_isReplacing)
            reveal(textCursor().block());
    });
}

void DocumentEdit::highlightComments()
{
    m_highlighter->setAlso(JsonHighlighter::Also::Comments);
}

void DocumentEdit::adopt(const DocumentText &text)
{
    constexpr qsizetype maxColored = 100'000; // Qt colours a whole text at once
    m_text = text;
    m_fault.reset();
    const bool isColored =
        text.kind() == DocumentText::Kind::Json && text.text().size() <= maxColored;
    if (isColored != (m_highlighter->document() != nullptr))
        m_highlighter->setDocument(isColored ? document() : nullptr);
    setLineWrapMode(text.kind() == DocumentText::Kind::Hex ? NoWrap : WidgetWidth);
    placeGutter();
}

void DocumentEdit::setText(const DocumentText &text)
{
    {
        const QScopedValueRollback replacing(m_isReplacing, true);
        m_markTimer.stop();
        m_changed.clear();
        m_matches.clear();
        m_text = {};
        m_loaded = 0;
        clear();
        document()->begin().setVisible(true);
        adopt(text);
        loadUpTo(loadedAtOnce);
    }
    viewport()->update();
    Q_EMIT contentChanged();
}

void DocumentEdit::loadUpTo(int position)
{
    const int size = int(m_text.text().size());
    int end = std::min(position, size);
    end += end < size && m_text.text().at(end).isLowSurrogate() ? 1 : 0;
    if (end > m_loaded) {
        const QScopedValueRollback replacing(m_isReplacing, true);
        QTextCursor kept = textCursor(), last(document());
        const bool isAtEnd = kept.atEnd() && !kept.hasSelection();
        const int place = kept.position();
        last.movePosition(QTextCursor::End);
        last.insertText(m_text.display({std::exchange(m_loaded, end), end}));
        if (isAtEnd) { // it was pushed along
            kept.setPosition(place);
            setTextCursor(kept);
        }
    }
    if (m_loaded < size)
        m_loadTimer.start();
}

void DocumentEdit::updateText(const DocumentText &text, Marks marks)
{
    if (m_text.text().isEmpty())
        return setText(text);
    const int size = int(m_text.text().size());
    if (text.text() == m_text.text() && isReadOnly() && text.kind() == m_text.kind()
        && text.toDisplay(size) == m_text.toDisplay(size))
        return;
    loadUpTo(size);
    const TextChange change(m_text.text(), text.text());
    const QTextBlock topBlock = firstVisibleBlock();
    const int top = change.map(rangeOf(topBlock).start);
    const int hiddenRows = verticalScrollBar()->value() - topBlock.firstLineNumber();
    const int left = horizontalScrollBar()->value();
    const int anchor = change.map(m_text.fromDisplay(textCursor().anchor()));
    const int position = change.map(m_text.fromDisplay(textCursor().position()));
    const std::vector<int> folds = foldedLines();
    {
        const QScopedValueRollback replacing(m_isReplacing, true);
        unfoldAll();
        replaceDisplay(text);
        for (const int fold : folds)
            setFolded(change.map(fold), true);
        QTextCursor cursor(document());
        cursor.setPosition(m_text.toDisplay(anchor));
        cursor.setPosition(m_text.toDisplay(position), QTextCursor::KeepAnchor);
        if (cursor.block().isVisible())
            setTextCursor(cursor);
        const QTextBlock block = blockAt(top);
        blockBoundingRect(block); // counts its rows
        verticalScrollBar()->setValue(block.firstLineNumber()
                                      + std::max(std::min(hiddenRows, block.lineCount() - 1), 0));
        horizontalScrollBar()->setValue(left);
    }
    m_changed = marks == Marks::ChangedLines ? change.changedLines() : TextRanges();
    m_markTimer.start();
    viewport()->update();
    Q_EMIT contentChanged();
}

/// Replaces only the part that differs, so that the other lines keep their layout and colours.
void DocumentEdit::replaceDisplay(const DocumentText &text)
{
    const QString before = m_text.display({0, int(m_text.text().size())});
    const QString after = text.display({0, int(text.text().size())});
    qsizetype head = std::ranges::mismatch(before, after).in1 - before.begin();
    head -= head > 0 && before[head - 1].isHighSurrogate() ? 1 : 0;
    qsizetype tail =
        std::mismatch(before.rbegin(), before.rend() - head, after.rbegin(), after.rend() - head)
            .first
        - before.rbegin();
    tail -= tail > 0 && before[before.size() - tail].isLowSurrogate() ? 1 : 0;
    m_matches.clear();
    adopt(text);
    m_loaded = int(text.text().size());
    QTextCursor cursor(document());
    cursor.setPosition(int(head));
    cursor.setPosition(int(before.size() - tail), QTextCursor::KeepAnchor);
    cursor.insertText(after.sliced(head, after.size() - head - tail));
}

void DocumentEdit::startEditing(const QString &original)
{
    loadUpTo(int(m_text.text().size()));
    setEditable(true);
    m_unedited = original;
    m_changed = TextChange(m_unedited, m_text.text()).changedLines();
}

void DocumentEdit::stopEditing()
{
    setEditable(false);
    m_unedited.clear();
}

void DocumentEdit::setEditable(bool isEditable)
{
    m_markTimer.stop();
    m_changed.clear();
    m_fault.reset();
    setReadOnly(!isEditable);
    setUndoRedoEnabled(isEditable);
    if (!isEditable)
        setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
    style()->polish(this); // for the style sheet to see that
    viewport()->update();
}

void DocumentEdit::takeTypedText()
{
    if (isReadOnly() || m_isReplacing)
        return;
    // toPlainText() would turn non-breaking spaces into spaces.
    const QString typed = document()
                              ->toRawText()
                              .replace(QChar::ParagraphSeparator, u'\n')
                              .replace(QChar::LineSeparator, u'\n');
    if (typed == m_text.text()) // only colours have changed
        return;
    m_text = {typed, m_text.kind(), DocumentText::LongLines::Whole};
    m_loaded = int(typed.size());
    m_fault.reset();
    m_changed = TextChange(m_unedited, typed).changedLines();
    dropBrokenFolds();
    placeGutter();
    viewport()->update();
    Q_EMIT contentChanged();
    Q_EMIT edited();
}

QTextBlock DocumentEdit::blockAt(int position) const
{
    return document()->findBlock(m_text.toDisplay(position));
}

TextRange DocumentEdit::rangeOf(const QTextBlock &block) const
{
    // While the user types, the widget is ahead of m_text for a moment.
    const int size = int(m_text.text().size());
    const int start = std::min(m_text.fromDisplay(block.position()), size);
    return {start, std::min(start + block.length() - 1, size)};
}

TextRange DocumentEdit::selection() const
{
    const int size = int(m_text.text().size());
    return {std::min(m_text.fromDisplay(textCursor().selectionStart()), size),
            std::min(m_text.fromDisplay(textCursor().selectionEnd()), size)};
}

void DocumentEdit::select(TextRange range)
{
    loadUpTo(range.end + loadedAtOnce);
    reveal(blockAt(range.start));
    const int before = verticalScrollBar()->value();
    QTextCursor cursor(document());
    cursor.setPosition(m_text.toDisplay(range.start));
    cursor.setPosition(m_text.toDisplay(range.end), QTextCursor::KeepAnchor);
    setTextCursor(cursor);
    ensureCursorVisible();
    if (verticalScrollBar()->value() != before) // with the lines around it
        centerCursor();
}

void DocumentEdit::setMatches(TextRanges matches)
{
    m_matches = std::move(matches);
    viewport()->update();
}

void DocumentEdit::markFault(std::optional<int> position)
{
    m_fault = position;
    if (position)
        reveal(blockAt(*position));
    viewport()->update();
    m_gutter->update();
}

int DocumentEdit::neededHeight(int maxLines) const
{
    const double limit = maxLines * fontMetrics().lineSpacing();
    double height = 0;
    for (QTextBlock block = document()->begin(); block.isValid() && height < limit;
         block = block.next())
        height += blockBoundingRect(block).height();
    const int bar = horizontalScrollBar()->isVisible() ? horizontalScrollBar()->height() : 0;
    // Qt wants a pixel to spare.
    return qCeil(std::min(height, limit) + document()->documentMargin()) + 2 * frameWidth() + bar
           + 2;
}

QMimeData *DocumentEdit::createMimeDataFromSelection() const
{
    TextRange range = selection();
    if (range.start == 0 && range.end == m_loaded) // all of it, even if it is still loading
        range.end = int(m_text.text().size());
    auto *data = new QMimeData;
    data->setText(m_text.text().sliced(range.start, range.end - range.start));
    return data;
}

void DocumentEdit::insertFromMimeData(const QMimeData *source)
{
    const bool isWhole = selection() == TextRange{0, int(m_text.text().size())};
    QPlainTextEdit::insertFromMimeData(source);
    if (isWhole && !isReadOnly() && source->hasFormat(valueMimeType))
        Q_EMIT valuePasted(source->data(valueMimeType));
}

bool DocumentEdit::event(QEvent *event)
{
    if (event->type() == QEvent::ShortcutOverride && isFoldKey(*static_cast<QKeyEvent *>(event))) {
        event->accept();
        return true;
    }
    const bool result = QPlainTextEdit::event(event);
    if (event->type() == QEvent::FontChange || event->type() == QEvent::StyleChange)
        placeGutter();
    return result;
}

void DocumentEdit::keyPressEvent(QKeyEvent *event)
{
    const bool isEnter = event->matches(QKeySequence::InsertParagraphSeparator)
                         || event->matches(QKeySequence::InsertLineSeparator);
    if (isFoldKey(*event) && event->key() == Qt::Key_BracketLeft) {
        foldAtCursor();
    } else if (isFoldKey(*event)) {
        setFolded(textCursor().block(), false);
    } else if (isEnter && !isReadOnly()) {
        const QString line = textCursor().block().text().left(textCursor().positionInBlock());
        const auto spaces =
            std::ranges::find_if(line, [](QChar c) { return c != u' '; }) - line.begin();
        insertPlainText(u'\n' + line.first(m_text.kind() == DocumentText::Kind::Json ? spaces : 0));
        ensureCursorVisible();
    } else {
        QPlainTextEdit::keyPressEvent(event);
    }
}

} // namespace EtcdRegistry
