// SPDX-License-Identifier: MIT
#pragma once

#include "gui/page/sessionpage.h"

#include <QHash>
#include <QObject>

class QAction;
class QMenu;

namespace EtcdRegistry {

class Settings;

/// The actions of the window by id: the id of the form's joinAction is "join". Gives the actions
/// the shortcuts that the settings have for them, and enables those for which the current page has
/// something to act on.
class Actions : public QObject
{
    Q_OBJECT
public:
    /// Takes the actions that the window has at this moment. Their shortcuts are the defaults.
    Actions(QWidget *window, Settings &settings);

    const QList<QAction *> &all() const { return m_actions; }
    QAction *operator[](QLatin1StringView id) const; ///< which must exist, as must the menu
    QMenu *menu(QLatin1StringView id) const;

    void enable(SessionPage::Offers offers, const SessionPage::Refusals &refusals);

    /// Gives the action these shortcuts, and takes them from the others that have them.
    void setShortcuts(QAction *action, const QList<QKeySequence> &shortcuts);
    QList<QKeySequence> defaultShortcuts(const QAction *action) const;
    void resetShortcuts(); ///< of all actions
    /// The others that have one of these shortcuts.
    QList<QAction *> othersWith(const QList<QKeySequence> &shortcuts, const QAction *action) const;
    /// Why these keys can't be a shortcut of the action; empty: they can.
    static QString refusal(const QKeySequence &keys, const QAction *action);

    static bool writes(const QAction &action); ///< at once, or after a dialog

    // How an action reads in a list
    static QString nameOf(const QAction &action);
    static QString menuOf(const QAction &action); ///< the title of the menu that has it
    static QString keysOf(const QAction &action);
    static QStringList synonymsOf(const QAction &action); ///< other words to search for

private:
    void keepShortcuts(QAction *action, const QList<QKeySequence> &shortcuts);
    void takeFromOthers(const QAction *action, const QList<QKeySequence> &shortcuts);

    Settings &m_settings;
    const QList<QMenu *> m_menus;
    QList<QAction *> m_actions;
    QHash<const QAction *, QString> m_toolTips; ///< of those that are not refused, without the keys
    QHash<const QAction *, QList<QKeySequence>> m_defaultShortcuts;
    SessionPage::Offers m_offers;
    SessionPage::Refusals m_refusals;
};

} // namespace EtcdRegistry
