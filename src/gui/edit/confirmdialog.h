// SPDX-License-Identifier: MIT
#pragma once

#include "model/edit/editplan.h"
#include "model/edit/edittexts.h"

#include <QDialog>
#include <memory>

class QAbstractButton;
class QPushButton;

namespace EtcdRegistry {

class ScrollView;

namespace Ui {
class ConfirmDialog;
}

/// The confirmation of every change to existing keys; subclasses supply its content. Enter
/// confirms, or says why it can't. Show it with open(); it deletes itself when it closes.
class ConfirmDialog : public QDialog
{
    Q_OBJECT
public:
    /// All texts are plain.
    struct Content
    {
        QString question;
        QString button;
        EditPlan plan{}; ///< its harm decides on the button's colour and on a name to type
        QString error{};
        QString blocker{};       ///< why it can't be confirmed now
        QString hint{};          ///< beside the buttons
        bool showsNotes = false; ///< also while the details are folded
        QString spared{};        ///< "16 instances stay in traffic.", above the next
        QList<Obstacle> obstacles{};
    };

    /// Calls `proceed` if the user confirms. The guard must outlive the returned dialog.
    static QDialog *ask(const WriteGuard &guard, const Content &content, QWidget *parent,
                        const std::function<void()> &proceed);
    /// For a change that `dialog` has shown already: asks only in production.
    template <typename Dialog>
    static void askInProduction(const WriteGuard &guard, const Content &content, Dialog *dialog,
                                const std::function<void()> &proceed)
    {
        if (!guard.guards().isProduction)
            return proceed();
        connect(ask(guard, content, dialog, proceed), &QDialog::rejected, dialog,
                [dialog] { dialog->failed(tr("Cancelled. Nothing was changed.")); });
    }

    ~ConfirmDialog() override;
    /// The user must type this name of a namespace or registry, in any environment. Empty: none.
    void requireName(const QString &name);
    /// Says that the change spares this many instances; see Selection::hiddenInstances.
    void setHiddenInstances(int count);

Q_SIGNALS:
    void confirmed(); ///< the dialog stays open

protected:
    ConfirmDialog(const QString &title, const WriteGuard &guard, QWidget *parent);

    /// Adds a widget below the question. The first one gets the focus.
    void addPart(QWidget *part, int stretch = 0);
    QWidget *addChoice(QWidget *part); ///< below the warnings, which it returns
    QAbstractButton *
    addDetails(QWidget *part,
               const QString &title); ///< returns the switch that shows it and the notes
    void setContent(const Content &content);
    const Content &content() const { return m_content; }
    void setCountTitle(const QString &title); ///< adds a column that counts the affected instances
    QString undoHint(const EditPlan &plan) const; ///< empty if the plan can't be undone

    bool event(QEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;

private:
    void showTraffic();
    void showObstacles();
    void updateButton();

    const WriteGuard &m_guard;
    Content m_content;
    QString m_required; ///< what the user must type first
    QStringList m_shownNotes;
    int m_neededHeight = 0;
    QWidget *m_firstPart = nullptr;
    QString m_groupName;
    QString m_hiddenNote;
    std::unique_ptr<Ui::ConfirmDialog> m_ui;
    ScrollView *m_notes = nullptr;
    QPushButton *m_confirm;
};

} // namespace EtcdRegistry
