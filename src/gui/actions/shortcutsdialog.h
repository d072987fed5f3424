// SPDX-License-Identifier: MIT
#pragma once

#include <QDialog>

#include <array>
#include <functional>

class QAction;
class QKeySequence;
class QKeySequenceEdit;
class QLineEdit;
class QPushButton;
class QTreeWidget;

namespace EtcdRegistry {

class Actions;
class FieldMessage;

/// Lists the actions in the menus with their keyboard shortcuts, and changes those of the chosen
/// one. Each change applies at once; what others would lose by it is asked first. Show it with
/// open(); it deletes itself when it closes.
class ShortcutsDialog : public QDialog
{
    Q_OBJECT
public:
    ShortcutsDialog(Actions &actions, QWidget *parent);

private:
    void setUpList();
    QLayout *makeEditor();
    QAction *chosen() const; ///< null: none
    void search(const QString &text);
    void showShortcuts();
    void record();
    void propose(const QList<QKeySequence> &shortcuts);
    void ask(const QString &warning, const QString &answer, const std::function<void()> &next);

    Actions &m_actions;
    QLineEdit *m_search;
    QTreeWidget *m_list;
    std::array<QKeySequenceEdit *, 2> m_fields; ///< for the first two shortcuts of an action
    QPushButton *m_default;
    QPushButton *m_allDefaults;
    FieldMessage *m_message;
    QPushButton *m_answer;        ///< to a warning
    std::function<void()> m_next; ///< what that answer leads to
};

} // namespace EtcdRegistry
