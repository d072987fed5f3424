// SPDX-License-Identifier: MIT
#pragma once

#include "model/base/valuetext.h"
#include "model/edit/editpreview.h"
#include "model/rows/row.h"

#include <QDialog>
#include <QTimer>

#include <functional>
#include <memory>

namespace EtcdRegistry {

class DetailsPanel;
class DocumentView;
class Session;
struct UserAction;

namespace Ui {
class InspectDialog;
}

/// A DetailsPanel in a window of its own, in which the value can also be edited. It never writes,
/// and keeps what was typed until that is saved or discarded. It deletes itself when it closes; the
/// session must outlive it.
class InspectDialog : public QDialog
{
    Q_OBJECT
public:
    struct EditRules
    {
        /// Judges a value after each pause in typing.
        std::function<EditPreview(const QByteArray &value)> preview;
        QString note{};         ///< about any saved change, such as what the owner will do
        bool isNew = false;     ///< the key does not exist yet, so even an empty value is a change
        bool isUndoable = true; ///< by the window's Undo
        std::optional<QByteArray> draft{}; ///< to start from, instead of the present value
        QString secretName{};              ///< see DocumentSource::name
    };

    InspectDialog(Session &session, const Rows &rows, QWidget *parent = nullptr); ///< one or more
    /// For a key by itself, which can only be edited. Both texts are plain.
    InspectDialog(Session &session, const QString &title, const QString &key, QWidget *parent);
    ~InspectDialog() override;

    DetailsPanel *details() const { return m_details; }

    /// If the dialog was not visible before, it closes when the editing ends.
    void startEditing(const QByteArray &value, EditRules rules);
    bool isEditing() const { return m_text.has_value(); }
    bool isUnsaved() const; ///< closing it would lose typed text, or the result of a save
    /// Asks whether to discard what isUnsaved(); if so, ends the editing and calls `next`.
    void discard(const std::function<void()> &next);
    void reject() override; ///< cancels the editing, or else closes

    // Answer each saveRequested() with one of these.
    void saved();
    void failed(const QString &message);
    /// Shows the other client's value, which the next save replaces. With `merged`, which is that
    /// value with the user's changes, the editing goes on from there.
    void conflicted(const QByteArray &current, const std::optional<QByteArray> &merged = {});

Q_SIGNALS:
    void saveRequested(const QByteArray &value);
    void undoRequested();

protected:
    void closeEvent(QCloseEvent *event) override;

private:
    InspectDialog(Session &session, QWidget *parent);

    DocumentView &document() const;
    void load(const QByteArray &original, const QByteArray &edited);
    void showTitle();
    void showButtons();
    std::optional<QByteArray> check(bool isSaving = false);
    void showFault(ValueFault fault, bool isError, bool isSaving);
    void showChanges(const std::optional<QByteArray> &value, const EditPreview &preview);
    void takePasted(const QByteArray &value);
    void save();
    void send(const QByteArray &value);
    void stopEditing();

    Session &m_session;
    std::unique_ptr<Ui::InspectDialog> m_ui;
    DetailsPanel *m_details;
    QAction *m_undo;
    std::optional<ValueText> m_text;
    QString m_untouched; ///< the text before the user typed
    EditRules m_rules;
    QByteArray m_seen;
    std::shared_ptr<UserAction> m_savedAction;
    bool m_isChanged = false;
    bool m_isSaving = false;
    bool m_onlyEdits = false;
    QTimer m_checkTimer;
};

} // namespace EtcdRegistry
