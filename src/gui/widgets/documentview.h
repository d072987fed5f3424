// SPDX-License-Identifier: MIT
#pragma once

#include "base/secrets.h"

#include <QPlainTextEdit>

class QPushButton;

namespace EtcdRegistry {

class JsonHighlighter;

/// Shows a document as its owner wrote it: indented and highlighted where it is JSON, its raw text
/// where it is not. Read-only.
class DocumentView : public QPlainTextEdit
{
    Q_OBJECT
public:
    explicit DocumentView(QWidget *parent = nullptr);

    /// Shows a value from etcd: any bytes, of any size. Selection and scroll position stay if that
    /// value is shown already. A button reveals masked secrets, until the next value.
    void setDocument(const QByteArray &json, Secrets secrets = Secrets::Masked);
    /// Like setPlaceholderText(), after which Qt 6.4 does not repaint.
    void setPlaceholder(const QString &text);

private:
    void showText();

    JsonHighlighter *m_highlighter;
    QPushButton *m_reveal;
    QByteArray m_json;
};

/// A checkable button that reveals secrets; hidden at first.
QPushButton *makeRevealButton();

} // namespace EtcdRegistry
