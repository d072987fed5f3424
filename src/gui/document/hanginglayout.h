// SPDX-License-Identifier: MIT
#pragma once

#include <QPlainTextDocumentLayout>

namespace EtcdRegistry {

/// Qt's layout of plain text, with hanging indents and a little space between the lines. Hidden
/// lines are never laid out.
class HangingLayout : public QPlainTextDocumentLayout
{
    Q_OBJECT
public:
    using QPlainTextDocumentLayout::QPlainTextDocumentLayout;

    QRectF blockBoundingRect(const QTextBlock &block) const override;
    /// Hides or shows these lines, including the last one.
    void setVisible(QTextBlock first, const QTextBlock &last, bool isVisible);

private:
    void place(QTextBlock block);
};

} // namespace EtcdRegistry
