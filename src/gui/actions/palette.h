// SPDX-License-Identifier: MIT
#pragma once

#include "gui/page/sessionpage.h"
#include "model/connections/profile.h"
#include "model/rows/row.h"
#include "model/rows/scope.h"

#include <QDialog>
#include <QPointer>

#include <variant>

class QAction;
class QLineEdit;
class QTreeWidget;

namespace EtcdRegistry {

/// The label of a setting in the dialog.
struct SettingName
{
    QString text;
};

/// A tab and, optionally, a part of its registries.
struct PageScope
{
    QPointer<SessionPage> page;
    std::optional<Scope> scope;
};

/// Something that the palette finds by its name.
struct PaletteEntry
{
    /// An action to trigger, a part of the registry to show, a connection to make (without a name:
    /// one that is not saved), or a setting to change.
    using Target = std::variant<QAction *, PageScope, Profile, SettingName>;

    QString text;
    QString kind; ///< what it is, or the keys that do the same
    Target target;
    QStringList synonyms; ///< in lower case
};

/// Finds actions, services, namespaces, connections and settings by a few characters of their
/// names. It is a popup over its parent: show it with show(). A click elsewhere closes it, and it
/// then deletes itself.
class Palette : public QDialog
{
    Q_OBJECT
public:
    Palette(const QList<PaletteEntry> &entries, QWidget *parent);

Q_SIGNALS:
    void chosen(const EtcdRegistry::PaletteEntry::Target &target); ///< after it has closed

protected:
    bool event(QEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;

private:
    void search(const QString &text);
    void choose();

    QList<PaletteEntry> m_entries;
    QStringList m_names; ///< of the entries, in lower case
    QLineEdit *m_field;
    QTreeWidget *m_list;
    bool m_isPassing = false; ///< a key is with the list, which returns what it has no use for
};

} // namespace EtcdRegistry
