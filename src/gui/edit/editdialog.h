// SPDX-License-Identifier: MIT
#pragma once

#include "layout/editrules.h"
#include "model/base/valuetext.h"
#include "model/edit/writeguard.h"

#include <QDialog>
#include <QTimer>

#include <functional>

class QLabel;
class QPlainTextEdit;
class QPushButton;

namespace EtcdRegistry {

class DiffView;
class FieldMessage;

/// Edits one value of any bytes, and shows the changes before they are saved. It stays open until
/// the value is saved, so that nothing typed is lost. Show it with open(); it deletes itself when
/// it closes.
class EditDialog : public QDialog
{
    Q_OBJECT
public:
    using Validator = std::function<std::optional<ValueFault>(const QByteArray &value)>;

    /// `subject`: what is edited, such as its key; shown as plain text.
    EditDialog(const WriteGuard &guard, const QString &title, const QString &subject,
               const QByteArray &value, QWidget *parent = nullptr);

    void setValidator(Validator validator); ///< without one, any value can be saved
    void setNote(const QString &note);      ///< shown throughout, such as what the owner will do
    /// Returns a warning to show with the changes; empty: none.
    void setAdviser(std::function<QString(const QByteArray &value)> adviser)
    {
        m_adviser = std::move(adviser);
    }
    void allowUnchanged() { m_allowsUnchanged = true; } ///< for a key that does not exist yet

    void reject() override; ///< asks first if something was typed

    // Answer each saveRequested() with accept() or one of these.
    void failed(const QString &message);
    void conflicted(const QByteArray &current); ///< shows it; the next save replaces it

Q_SIGNALS:
    /// `seen`: the value that the user knows to be in etcd.
    void saveRequested(const QByteArray &seen, const QByteArray &value);

private:
    enum class Stage { Editing, Reviewing, Saving };

    QString typedText() const;
    std::optional<QByteArray> check(bool movesCursor = false);
    void advance();
    void setStage(Stage stage);

    const WriteGuard &m_guard;
    const ValueText m_text;
    QByteArray m_seen;
    QByteArray m_value; ///< under review
    Validator m_validator;
    std::function<QString(const QByteArray &)> m_adviser;
    Stage m_stage = Stage::Editing;
    bool m_allowsUnchanged = false;
    QTimer m_checkTimer;
    QLabel *m_heading;
    QPlainTextEdit *m_editor;
    DiffView *m_changes;
    QWidget *m_conflictPane;
    DiffView *m_conflict;
    FieldMessage *m_fault;
    FieldMessage *m_outcome;
    FieldMessage *m_note;
    QPushButton *m_back = nullptr;
    QPushButton *m_next = nullptr;
};

} // namespace EtcdRegistry
