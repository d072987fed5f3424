// SPDX-License-Identifier: MIT
#pragma once

#include "gui/page/sessionpage.h"
#include "model/connections/profile.h"
#include "model/rows/row.h"
#include "model/rows/scope.h"

#include <QDialog>
#include <QFuture>
#include <QPointer>

#include <variant>

class QAction;
class QLabel;
class QLineEdit;
class QTreeWidget;

namespace EtcdRegistry {

/// The label of a setting in the dialog.
struct SettingName
{
    QString text;
};

/// A tab and, optionally, a part of its registries or a host.
struct PageScope
{
    QPointer<SessionPage> page;
    std::optional<Scope> scope{};
    QString host{};
};

/// Something that the palette finds by its name.
struct PaletteEntry
{
    /// An action to trigger, a part of the registry to show, a connection to make (without a name:
    /// one that is not saved), or a setting to change.
    using Target = std::variant<QAction *, PageScope, Profile, SettingName>;

    QString name;
    QString place; ///< dimmed: its namespace or menu, or what it is
    Target target;
    QString note{}; ///< at the right: its state, or the keys that do the same
    std::optional<InstanceState> sign{};
    QStringList synonyms{}; ///< in lower case; they are searched, not shown
    QString refusal{};      ///< why it can't be chosen now
    QString searchedName{}; ///< instead of `name`, if that includes what an action acts on
    bool writes = false;    ///< it is listed after the places that match too
};

/// Finds actions, services, namespaces, hosts, connections and settings by words of their names
/// and places, in any order. It is a popup over its parent: show it with show(). A click elsewhere
/// closes it, and it then deletes itself.
class Palette : public QDialog
{
    Q_OBJECT
public:
    Palette(const QList<PaletteEntry> &entries, QWidget *parent);

    void addEntries(const QFuture<QList<PaletteEntry>> &entries); ///< a search waits for them

Q_SIGNALS:
    void chosen(const EtcdRegistry::PaletteEntry::Target &target); ///< after it has closed

protected:
    bool event(QEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;

private:
    void append(const QList<PaletteEntry> &entries);
    bool isWaiting() const;
    void search(const QString &text);
    void showHint();
    const PaletteEntry *current() const;
    void choose();

    QList<PaletteEntry> m_entries;
    QList<std::pair<QString, QString>> m_searched; ///< each name and its context, in lower case
    QLineEdit *m_field;
    QTreeWidget *m_list;
    QLabel *m_hint;
    int m_pendingLists = 0;
    bool m_choosesWhenFound = false; ///< Enter was pressed while it was waiting
    bool m_isPassing = false; ///< a key is with the list, which returns what it has no use for
};

} // namespace EtcdRegistry
