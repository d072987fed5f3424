// SPDX-License-Identifier: MIT
#pragma once

#include "gui/style/colors.h"

#include <QSyntaxHighlighter>

class QPlainTextEdit;

namespace EtcdRegistry {

/// Colours JSON in an editor, and one thing more that its text may have: lines of key=value, as in
/// the join dialog, or comments, as in scenarios. The colours follow the editor's palette.
class JsonHighlighter : public QSyntaxHighlighter
{
    Q_OBJECT
public:
    enum class Also { Rows, Comments };

    /// The editor owns the highlighter.
    explicit JsonHighlighter(QPlainTextEdit *editor);

    void setAlso(Also also) { m_also = also; } ///< for the text that is set next

    bool eventFilter(QObject *watched, QEvent *event) override;

protected:
    void highlightBlock(const QString &text) override;

private:
    bool highlightRow(const QString &text);
    void paint(qsizetype start, qsizetype length, Theme::Role role);

    QPlainTextEdit *m_editor;
    Also m_also = Also::Rows;
};

} // namespace EtcdRegistry
