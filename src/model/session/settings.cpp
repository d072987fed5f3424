// SPDX-License-Identifier: MIT
#include "model/session/settings.h"
#include "model/session/storedname.h"

#include "layout/layouts.h"
#include "live/livecluster.h"
#include "model/history/historystore.h"
#include "model/session/clusteridentity.h"
#include "model/session/servicefile.h"
#include "model/session/settingsfile.h"

#include <QCoreApplication>
#include <QCryptographicHash>
#include <QStandardPaths>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

constexpr auto recentKey = "recent"_L1;
constexpr auto tabsKey = "window/tabs"_L1;

ViewSettings::ViewSettings(SettingsStore &store, const QString &group, const ViewSettings *model)
    : columns(store, group + "columns"_L1, model ? model->columns.value() : QByteArray())
    , stack(store, group + "stack"_L1, model ? model->stack.value() : QByteArray())
    , side(store, group + "side"_L1, model ? model->side.value() : QByteArray())
    , instanceColumns(store, group + "instanceColumns"_L1,
                      model ? model->instanceColumns.value() : QByteArray())
    , columnWidths(store, group + "columnWidths"_L1,
                   model ? model->columnWidths.value() : QStringList())
    , columnUnit(store, group + "columnUnit"_L1, model ? model->columnUnit.value() : 0)
    , hiddenColumns(store, group + "hiddenColumns"_L1, model ? model->hiddenColumns.value() : 0)
    , panels(store, group + "panels"_L1,
             model ? model->panels.value() : QStringList{u"services"_s, u"details"_s, u"tabs"_s})
    , instanceFields(store, group + "instanceFields"_L1,
                     model ? model->instanceFields.value() : QStringList())
    , scope(store, group + "scope"_L1)
    , scopeRegistry(store, group + "scopeRegistry"_L1)
    , expanded(store, group + "expanded"_L1)
    , collapsed(store, group + "collapsed"_L1)
    , hasDefaultFields(store, group + "hasDefaultFields"_L1,
                       model && model->hasDefaultFields.value())
    , filter(store, group + "filter"_L1)
    , state(store, group + "state"_L1, -1)
    , tab(store, group + "tab"_L1)
    , page(store, group + "page"_L1, tab.value() == 2 ? 2 : 0) // format 2 has the nodes in a tab
    , mode(store, group + "mode"_L1, model ? model->mode.value() : 0)
{}

constexpr auto programName = "etcd-registry-browser"_L1;

QString Settings::defaultJournalFolder()
{
    return QStandardPaths::writableLocation(QStandardPaths::GenericDataLocation)
           + u"/%1/%1/journal"_s.arg(programName);
}

HistoryOptions Settings::historyOptions() const
{
    return {.folder = journalIsKept.value() ? journalFolder.value() : QString(),
            .maxBytes = qint64(journalSize.value()) << 20,
            .maxDays = journalDays.value()};
}

QStringList Settings::problems() const
{
    QStringList problems = m_store.problems();
    if (!problems.isEmpty() && !journalIsKept.value())
        problems += QCoreApplication::translate("EtcdRegistry::SettingsStore",
                                                "The history is not kept on disk.");
    return problems;
}

Settings::Settings()
    : Settings(settingsFile())
{
    m_servicesFolder = ServiceFile::defaultFolder();
}

Settings::Settings(const QString &file)
    : m_store(file)
    , m_servicesFolder(file + ".services"_L1)
    , recent(m_store, recentKey)
    , scheme(m_store, "scheme"_L1, u"system"_s, {.choices = {u"system"_s, u"light"_s, u"dark"_s}})
    , language(m_store, "language"_L1, u"system"_s)
    , worstFirst(m_store, "view/worstFirst"_L1, false)
    , flash(m_store, "view/flash"_L1, true)
    , motion(m_store, "view/motion"_L1, true)
    , zoom(m_store, "view/zoom"_L1, 100, {80, 200})
    , compact(m_store, "view/compact"_L1, false)
    , utc(m_store, "view/utc"_L1, false)
    , masked(m_store, "view/masked"_L1, false)
    , journalIsKept(m_store, "journal/kept"_L1, true)
    , journalFolder(m_store, "journal/folder"_L1, defaultJournalFolder())
    , journalSize(m_store, "journal/megabytes"_L1, int(HistoryOptions::defaultMaxBytes >> 20),
                  {1, maxJournalSize})
    , journalDays(m_store, "journal/days"_L1, 0, {0, 36'500})
    , leaseBudget(m_store, "leases/budget"_L1, LiveCluster::defaultLeaseBudget, {1, maxLeaseBudget})
    , confirmLeaving(m_store, "confirm/leaving"_L1, true)
    , confirmClosing(m_store, "confirm/closing"_L1, true)
    , demoNodes(m_store, "demo/nodes"_L1, 0, {.choices = {u"0"_s, u"1"_s, u"3"_s}})
    , demoApi(m_store, "demo/api"_L1, u"v3"_s, {.choices = {u"v2"_s, u"v3"_s, u"auto"_s}})
    , demoEtcd(m_store, "demo/etcd"_L1)
    , windowGeometry(m_store, "window/geometry"_L1)
    , tabs(m_store, tabsKey)
    , currentTab(m_store, "window/currentTab"_L1)
    , lastView(m_store, "views/last/"_L1)
{
    // A privacy setting that can't be read counts as the private choice.
    journalIsKept.setDefault(!journalIsKept.isUnclear() && !journalFolder.isUnclear()
                             && !journalDays.isUnclear());
    masked.setDefault(masked.isUnclear());
    // An invalid limit must delete nothing, and the default may be less than was meant.
    if (journalSize.isUnclear() || journalSize.isOutOfRange())
        journalSize.setDefault(maxJournalSize);
    // The first release had one view for all connections.
    for (const auto &[legacy, key] :
         {std::pair("browser/columns"_L1, "views/last/columns"_L1),
          std::pair("browser/stack"_L1, "views/last/stack"_L1),
          std::pair("instances/columns"_L1, "views/last/instanceColumns"_L1),
          std::pair("instances/fields"_L1, "views/last/instanceFields"_L1)}) {
        if (m_store.values().contains(legacy) && !m_store.values().contains(key))
            m_store.set(key, m_store.values().value(legacy));
    }
}

/// Puts an item first in a stored list, and returns the items that no longer fit.
static QStringList moveToFront(QVariant &stored, const QString &item, qsizetype maxSize)
{
    QStringList list = stored.toStringList();
    list.removeAll(item);
    list.prepend(item);
    stored = list.mid(0, maxSize);
    return list.mid(maxSize);
}

void Settings::addRecent(const QString &connection)
{
    constexpr qsizetype maxRecent = 10;
    m_store.change([connection](QVariantMap &values) {
        moveToFront(values[recentKey], connection, maxRecent);
    });
    m_store.save();
    m_store.reload(recentKey);
}

void Settings::removeRecent(const QString &connection)
{
    m_store.change([connection](QVariantMap &values) {
        QStringList list = values.value(recentKey).toStringList();
        list.removeAll(connection);
        values.insert(recentKey, list);
    });
}

void Settings::replaceTabs(const QStringList &before, const QStringList &after)
{
    m_store.change([before, after](QVariantMap &values) {
        constexpr qsizetype maxOthers = 20;
        QStringList others = values.value(tabsKey).toStringList();
        others.removeIf(
            [&](const QString &each) { return before.contains(each) || after.contains(each); });
        values.insert(tabsKey, others.last(std::min(others.size(), maxOthers)) + after);
    });
}

static QString hashedKey(const QString &text)
{
    return QString::fromLatin1(
        QCryptographicHash::hash(text.toUtf8(), QCryptographicHash::Sha1).toHex().first(12));
}

Setting<quint64> Settings::clusterId(const QString &addresses)
{
    return {m_store, "clusters/id/"_L1 + hashedKey(addresses)};
}

Setting<bool> Settings::isOtherCluster(const QString &pairing)
{
    return {m_store, "clusters/other/"_L1 + hashedKey(pairing)};
}

ViewSettings Settings::view(const QString &connection)
{
    if (connection.isEmpty())
        return lastView;
    constexpr qsizetype mostKept = 50;
    const QString id = hashedKey(connection);
    m_store.change([id](QVariantMap &values) {
        const QStringList dropped = moveToFront(values["views/kept"_L1], id, mostKept);
        for (const QString &each : dropped) {
            values.removeIf([group = u"views/%1/"_s.arg(each)](QVariantMap::iterator entry) {
                return entry.key().startsWith(group);
            });
        }
    });
    const QString group = u"views/%1/"_s.arg(id);
    const bool isNew = !m_store.values().contains(group + "columns"_L1);
    return {m_store, group, isNew ? &lastView : nullptr};
}

static QString registriesKey(const QString &profile, const ConnectionString &connection)
{
    const QString layout = connection.isNativeOnly ? u"native only"_s : connection.layout;
    const QStringList parts{profile, profile.isEmpty() ? addressKey(connection) : QString(), layout,
                            connection.root, connection.nameSpace};
    return "registries/"_L1 + hashedKey(parts.join(u'\n'));
}

QMap<RegistryId, bool> Settings::registries(const QString &profile,
                                            const ConnectionString &connection)
{
    QMap<RegistryId, bool> choices;
    // Format 2 lists the added registries as "layout=kratos&api=v3#Kratos".
    const QStringList added = m_store.values()
                                  .value(u"views/%1/added"_s.arg(hashedKey(viewName(connection))))
                                  .toStringList();
    for (const QString &text : added) {
        if (const auto options =
                ConnectionString::parse(u"https://host?"_s + text.section(u'#', 0, 0));
            options && checkLayout(*options))
            choices.insert(layoutOf(*options).id(options->api.value_or(Api::V3)), true);
    }
    const QVariant typed = m_store.values().value(registriesKey({}, connection));
    const QStringList stored =
        m_store.values().value(registriesKey(profile, connection), typed).toStringList();
    for (const QString &text : stored) {
        if (const RegistryId registry = RegistryId::fromString(text.mid(1)); !registry.isNull())
            choices.insert(registry, text.startsWith(u'+'));
    }
    return choices;
}

void Settings::setRegistries(const QString &profile, const ConnectionString &connection,
                             const QMap<RegistryId, bool> &choices)
{
    QStringList texts;
    for (auto choice = choices.cbegin(); choice != choices.cend(); ++choice)
        texts.append((*choice ? u'+' : u'-') + choice.key().toString());
    m_store.set(registriesKey(profile, connection), texts);
}

static QString alertsKey(const QString &profile, const ConnectionString &connection)
{
    return "notifications/"_L1
           + hashedKey(profile.isEmpty() ? u'\n' + asStored(connection).toString() : profile);
}

static QString lastAlertsKey(const ConnectionString &connection)
{
    return alertsKey({}, connection) + "-last"_L1;
}

QStringList Settings::alerts(const QString &profile, const ConnectionString &connection) const
{
    const QVariant last =
        profile.isEmpty() ? QVariant() : m_store.values().value(lastAlertsKey(connection));
    return m_store.values().value(alertsKey(profile, connection), last).toStringList();
}

void Settings::setAlerts(const QString &profile, const ConnectionString &connection,
                         const QStringList &choices)
{
    m_store.set(lastAlertsKey(connection), choices);
    m_store.set(alertsKey(profile, connection), choices);
}

QString Settings::viewName(ConnectionString connection)
{
    return asStored(std::move(connection)).toString();
}

QStringList Settings::shortcuts(const QString &action, const QStringList &byDefault) const
{
    return m_store.values().value("shortcuts/"_L1 + action, byDefault).toStringList();
}

void Settings::setShortcuts(const QString &action, const QStringList &shortcuts)
{
    m_store.set("shortcuts/"_L1 + action, shortcuts);
}

void Settings::resetShortcuts(const QString &action)
{
    m_store.change([action](QVariantMap &values) { values.remove("shortcuts/"_L1 + action); });
}

} // namespace EtcdRegistry
