// SPDX-License-Identifier: MIT
#pragma once

#include <QDialog>

class QLabel;
class QLineEdit;
class QVBoxLayout;

namespace EtcdRegistry {

class FieldMessage;
class ScrollView;

/// The confirmation of every change to existing keys; subclasses supply its content. Enter
/// confirms, or says why it can't. Show it with open(); it deletes itself when it closes.
class ConfirmDialog : public QDialog
{
    Q_OBJECT
Q_SIGNALS:
    void confirmed(); ///< the dialog stays open

protected:
    /// All texts are plain.
    struct Content
    {
        QString question;
        QString button;
        QStringList warnings{};
        QStringList notes{};
        QString error{};
        QString required{}; ///< what the user must type first
        QString blocker{};  ///< why it can't be confirmed now; shown instead of the keys
    };

    ConfirmDialog(const QString &title, bool isDestructive, QWidget *parent);

    /// Adds a widget below the question. The first one gets the focus.
    void addPart(QWidget *part, int stretch = 0);
    void setContent(const Content &content);
    const Content &content() const { return m_content; }

    bool event(QEvent *event) override;
    bool eventFilter(QObject *watched, QEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;

private:
    void showKeys();

    Content m_content;
    int m_neededHeight = 0;
    QWidget *m_firstPart = nullptr;
    QVBoxLayout *m_column;
    QLabel *m_question;
    ScrollView *m_notes;
    FieldMessage *m_error;
    QLabel *m_prompt;
    QLineEdit *m_typed;
    FieldMessage *m_keys;
    QPushButton *m_confirm;
    QPushButton *m_cancel;
};

} // namespace EtcdRegistry
