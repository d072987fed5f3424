// SPDX-License-Identifier: MIT
#pragma once

#include "gui/style/colors.h"
#include "model/document/documenttext.h"

#include <QPlainTextEdit>
#include <QTimer>

#include <optional>

namespace EtcdRegistry {

class HangingLayout;
class JsonHighlighter;

/// The text area of a DocumentView, with line numbers, folding and marked lines. Positions are
/// those of DocumentText. A long text is loaded over several turns of the event loop.
class DocumentEdit : public QPlainTextEdit
{
    Q_OBJECT
public:
    enum class Marks : quint8 { None, ChangedLines };

    /// On the clipboard, beside the text: the exact bytes of a whole value.
    static constexpr QLatin1StringView valueMimeType{"application/x-etcd-value"};

    explicit DocumentEdit(QWidget *parent = nullptr);

    const DocumentText &text() const { return m_text; } ///< including what was typed
    void setText(const DocumentText &text);             ///< another document, shown from its top
    /// Another version of the same document: the position, the selection and the folds stay.
    void updateText(const DocumentText &text, Marks marks);
    /// Lets the user change text(), which must have no broken lines. The lines that differ from
    /// `original` are marked.
    void startEditing(const QString &original);
    void stopEditing();

    TextRange selection() const;
    void select(TextRange range); ///< unfolds it, and scrolls to it
    void setMatches(TextRanges matches);
    void markFault(std::optional<int> position); ///< until the next change
    const TextRanges &changedLines() const { return m_changed; }

    void highlightComments(); ///< in the JSON that is set from now on
    void setShowsLineNumbers(bool showsNumbers);
    void setFolded(int position, bool isFolded); ///< the part that begins in this line, if any
    void foldAll();                              ///< the fields of the root
    void unfoldAll();
    int neededHeight(int maxLines) const; ///< for the lines as they are wrapped and folded now

Q_SIGNALS:
    void contentChanged();
    void edited();                             ///< by the user; it follows contentChanged()
    void valuePasted(const QByteArray &value); ///< its text has replaced all; see valueMimeType

protected:
    bool event(QEvent *event) override;
    bool eventFilter(QObject *watched, QEvent *event) override;
    void paintEvent(QPaintEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;
    void mousePressEvent(QMouseEvent *event) override;
    QMimeData *createMimeDataFromSelection() const override;
    void insertFromMimeData(const QMimeData *source) override;

private:
    // documentedit.cpp
    void loadUpTo(int position);
    void replaceDisplay(const DocumentText &text);
    void setEditable(bool isEditable);
    void takeTypedText();
    void adopt(const DocumentText &text);
    QTextBlock blockAt(int position) const;
    TextRange rangeOf(const QTextBlock &block) const; ///< without its end of line

    // documentfolding.cpp
    const JsonOutline::Node *foldOf(const QTextBlock &block) const; ///< null: it can't be folded
    static bool isFolded(const QTextBlock &block);
    std::vector<int> foldedLines() const;
    void setFolded(const QTextBlock &block, bool isFolded);
    void reveal(QTextBlock block);
    void dropBrokenFolds();
    void foldAtCursor();
    QString foldSummary(const QTextBlock &block) const;

    // documentpainting.cpp
    bool hasLineNumbers() const;
    void placeGutter();
    void forEachVisibleLine(const std::function<void(const QTextBlock &, QRectF)> &visit) const;
    std::optional<QColor> tintOf(const QTextBlock &block) const;
    void paintMatches(QPainter &painter, const QTextBlock &block, QPointF origin, bool isAbove);
    void paintGutter();

    HangingLayout *m_layout;
    JsonHighlighter *m_highlighter = nullptr;
    QWidget *m_gutter;
    DocumentText m_text;
    QString m_unedited;
    int m_loaded = 0; ///< the widget has m_text up to here
    QTimer m_loadTimer;
    bool m_isReplacing = false;
    bool m_showsLineNumbers = true;
    TextRanges m_changed;
    QTimer m_markTimer;
    TextRanges m_matches;
    std::optional<int> m_fault;
};

} // namespace EtcdRegistry
