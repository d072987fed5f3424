// SPDX-License-Identifier: MIT
#pragma once

#include "model/base/linediff.h"

#include <QPlainTextEdit>

namespace EtcdRegistry {

/// Shows how two values differ, line by line. Read-only.
class DiffView : public QPlainTextEdit
{
    Q_OBJECT
public:
    explicit DiffView(QWidget *parent = nullptr);

    void setValues(const QByteArray &before, const QByteArray &after,
                   Secrets secrets = Secrets::Masked); ///< any bytes

protected:
    void changeEvent(QEvent *event) override;

private:
    void markLines();

    QList<DiffLine> m_lines;
};

/// A tint of `color` behind the line that the cursor is in.
QTextEdit::ExtraSelection tintedLine(const QTextCursor &cursor, QColor color);

} // namespace EtcdRegistry
