// SPDX-License-Identifier: MIT
#pragma once

#include <QPlainTextEdit>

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
    /// value is shown already.
    void setDocument(const QByteArray &json);
    /// Like setPlaceholderText(), after which Qt 6.4 does not repaint.
    void setPlaceholder(const QString &text);

private:
    JsonHighlighter *m_highlighter;
    QByteArray m_json;
};

} // namespace EtcdRegistry
