// SPDX-License-Identifier: MIT
#pragma once

#include "layout/registryid.h"
#include "model/session/settingsstore.h"

#include <QByteArray>
#include <QStringList>

namespace EtcdRegistry {

struct ConnectionString;
struct HistoryOptions;

/// One value that the program remembers between two runs: its key, its type and its default.
/// Belongs to Settings.
template <typename T>
class Setting
{
public:
    Setting(SettingsStore &store, QString key, T byDefault = {}, const SettingRange &range = {})
        : m_store(store)
        , m_key(std::move(key))
        , m_byDefault(std::move(byDefault))
    {
        m_store.declare(m_key, QMetaType::fromType<T>(), range);
    }

    /// The default where the file has nothing, or a value of another type or outside the range.
    T value() const
    {
        const QVariant value = m_store.value(m_key);
        return value.isValid() ? value.value<T>() : m_byDefault;
    }
    void setDefault(const T &value) { m_byDefault = value; }
    bool isUnclear() const { return m_store.isUnclear(m_key); }
    bool isOutOfRange() const { return m_store.isOutOfRange(m_key); }
    bool isSet() const { return m_store.values().contains(m_key); }
    void set(const T &value) { m_store.set(m_key, QVariant::fromValue(value)); }
    /// Calls the function after each set() of another value, for as long as the context lives.
    void onChange(QObject *context, const std::function<void()> &function) const
    {
        QObject::connect(&m_store, &SettingsStore::changed, context,
                         [key = m_key, function](const QString &changed) {
                             if (changed == key)
                                 function();
                         });
    }

private:
    SettingsStore &m_store;
    QString m_key;
    T m_byDefault;
};

/// How the page of a connection was left.
struct ViewSettings
{
    /// `group`: that of its keys. `model`: where it has nothing, its sizes and columns are those.
    ViewSettings(SettingsStore &store, const QString &group, const ViewSettings *model = nullptr);

    Setting<QByteArray> columns; ///< this and the next three: as Qt saves them
    Setting<QByteArray> stack;
    Setting<QByteArray> side;
    Setting<QByteArray> instanceColumns;
    Setting<QStringList> columnWidths;   ///< that the user has set; see ColumnFitter::saveWidths()
    Setting<double> columnUnit;          ///< in pixels: that in which instanceColumns was saved
    Setting<int> hiddenColumns;          ///< see HiddenColumns
    Setting<QStringList> panels;         ///< those that are shown, and that are at the right
    Setting<QStringList> instanceFields; ///< document fields that have a column
    Setting<QStringList> scope;          ///< namespace and service; shorter: all of them
    Setting<QString> scopeRegistry;      ///< RegistryId::toString()
    Setting<QStringList> expanded;       ///< by the user, in the tree: "REGISTRY NAMESPACE"
    Setting<QStringList> collapsed;
    Setting<bool> hasDefaultFields; ///< the layouts chose instanceFields, not the user
    Setting<QString> filter;
    Setting<int> state; ///< the chip that is chosen: an InstanceState; -1: none
    Setting<int> tab;
    Setting<int> page; ///< 0: services, 1: problems, 2: nodes
    Setting<int> mode; ///< of the table: 0: services, 1: instances, 2: hosts
};

/// All settings that the window remembers; the only place that has their keys. It is passed to
/// whoever needs it, so that tests can have their own. Lives in the GUI's thread; changes reach the
/// disk when the event loop runs.
class Settings
{
    Q_DISABLE_COPY_MOVE(Settings)
    SettingsStore m_store;
    QString m_servicesFolder;

public:
    static constexpr int maxLeaseBudget = 10'000;
    static constexpr int maxJournalSize = 10'000;

    Settings(); ///< in the user's own file
    explicit Settings(const QString &file);

    SettingsStore &store() { return m_store; }
    /// For ServiceFile: its default folder, or one beside a file that is not the user's own.
    const QString &servicesFolder() const { return m_servicesFolder; }

    static QString defaultJournalFolder(); ///< the same for both programs
    HistoryOptions historyOptions() const;
    QStringList problems() const; ///< of the file, and their effect on the history; sentences

    /// These change `recent`, and keep the entries that other windows have added.
    void addRecent(const QString &connection);
    void removeRecent(const QString &connection);

    Setting<QStringList> recent; ///< recent connections, the latest first
    Setting<QString> scheme;     ///< system, light or dark
    Setting<QString> language;   ///< system, or as in "de"
    Setting<bool> worstFirst;    ///< whether the tree has the worst services first
    Setting<bool> flash;         ///< whether rows that changed flash
    Setting<bool> motion;        ///< where the desktop has nothing against it
    Setting<int> zoom;           ///< in per cent of the size that the desktop's font gives
    Setting<bool> compact;       ///< whether rows are lower
    Setting<bool> utc;           ///< whether times are shown in UTC
    Setting<bool> masked;        ///< whether the wall hides addresses
    Setting<bool> journalIsKept; ///< in files
    Setting<QString> journalFolder;
    Setting<int> journalSize; ///< of a cluster's files, in megabytes
    Setting<int> journalDays; ///< how long entries are kept; 0: as long as there is room
    Setting<int> leaseBudget; ///< lease queries per second and cluster
    // Clusters in production ask nevertheless.
    Setting<bool> confirmLeaving; ///< whether to ask before instances are left
    Setting<bool> confirmClosing; ///< whether to ask before a connection is closed

    Setting<int> demoNodes;    ///< of the demo session: 1 or 3; 0: as memory allows
    Setting<QString> demoApi;  ///< auto, v2 or v3
    Setting<QString> demoEtcd; ///< path of the program; empty: the one that is installed

    Setting<QByteArray> windowGeometry; ///< as Qt saves it
    Setting<QStringList> tabs;          ///< to reopen at startup, see Bookmark
    Setting<QString> currentTab;        ///< one of them
    /// Replaces one window's entries in `tabs`, and keeps those of other windows and runs.
    void replaceTabs(const QStringList &before, const QStringList &after);

    ViewSettings lastView; ///< of the page that was closed last, whatever its connection
    /// Those of a connection, by its string without the password. They are kept for the connections
    /// that were asked for last. With an empty string a copy of lastView, of which nothing is kept
    /// unless it is set.
    ViewSettings view(const QString &connection);
    static QString viewName(ConnectionString connection);

    /// The cluster ID that was last seen at the addresses of a saved connection; 0: none.
    Setting<quint64> clusterId(const QString &addresses);
    /// Whether the user said that two connections, which `pairing` names, lead to different
    /// clusters.
    Setting<bool> isOtherCluster(const QString &pairing);

    /// The registries that the user has shown or hidden, for a saved connection or, without a name,
    /// for a typed one. A saved connection starts with those of the address it was saved from.
    QMap<RegistryId, bool> registries(const QString &profile, const ConnectionString &connection);
    void setRegistries(const QString &profile, const ConnectionString &connection,
                       const QMap<RegistryId, bool> &choices);

    /// Alerts::choices() of a saved connection or, without a name, of a typed one. A new or renamed
    /// saved connection starts with the last ones for its connection string.
    QStringList alerts(const QString &profile, const ConnectionString &connection) const;
    void setAlerts(const QString &profile, const ConnectionString &connection,
                   const QStringList &choices);

    /// The shortcuts ("Ctrl+J", as QKeySequence::PortableText) of the action with this id ("join").
    QStringList shortcuts(const QString &action, const QStringList &byDefault) const;
    void setShortcuts(const QString &action, const QStringList &shortcuts);
    void resetShortcuts(const QString &action); ///< to the default
};

} // namespace EtcdRegistry
