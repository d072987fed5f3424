// SPDX-License-Identifier: MIT
#pragma once

#include "base/connectionstring.h"
#include "cluster/detection.h"
#include "layout/layoutdescription.h"
#include "live/livestatus.h"
#include "live/loadprogress.h"
#include "model/rows/row.h"

#include <QMap>
#include <QObject>
#include <QTimer>

namespace EtcdRegistry {

class LiveCluster;
struct LayoutFault;

/// Decides which of a cluster's registries a session shows, and sums up their statuses. Lives in
/// the session's thread.
class RegistryList : public QObject
{
    Q_OBJECT
public:
    /// Registries that the user has shown (true) or hidden (false) explicitly.
    using Choices = QMap<RegistryId, bool>;

    /// `live` may be in another thread, and must exist whenever a function of this object is
    /// called.
    RegistryList(const ConnectionString &connection, LiveCluster &live);

    void start(const Choices &choices); ///< starts the LiveCluster too

    /// Whether detected registries are shown: the connection names no layout and no namespace.
    bool isAutomatic() const { return m_isAutomatic; }
    bool coversBothStores() const { return m_coversBothStores; }
    RegistryId own() const { return m_own; } ///< that of the connection; null until it is open
    QList<RegistryId> shown() const { return m_statuses.keys(); }
    /// Those that are shown and have not failed, and whether the user may read only some keys.
    QMap<RegistryId, bool> readable() const;
    bool isPartial() const; ///< whether permissions hide some keys of one that is shown
    /// Where an instance can join: the detected registries, the other shown ones, and then every
    /// other writable framework at its default root.
    QList<RegistryId> joinable() const;
    bool isShown(RegistryId registry) const { return m_statuses.contains(registry); }
    bool isOutside(RegistryId registry, const QString &nameSpace) const; ///< of the connection's
    const Choices &choices() const { return m_choices; }
    /// The last registry that is shown can't be hidden.
    void setShown(RegistryId registry, bool shown);
    /// Shows a registry as if it had been detected.
    void offer(RegistryId registry);
    /// The same for those that were seen earlier.
    void recall(const RegistryMoves &registries);
    /// Notes that detection has chosen these at an earlier time. Call it before recall().
    void confirm(const QList<RegistryId> &registries);
    /// Like offer(), for those of a shared history. One that the user can't read is dropped
    /// silently.
    void suggest(const QList<RegistryId> &registries);
    bool covers(RegistryId registry) const; ///< whether the connection does, and it is not hidden
    /// Shows the registry of a layout that was just saved.
    void adopt(RegistryId registry);
    const Detection::Found &found() const { return m_found; } ///< by the last search
    /// Whether the registry is only inferred, has never counted, has no document that names its
    /// service, and a known one has instances other than our tests. It is shown, but affects no
    /// exit status, target or alert.
    bool isAdvisory(RegistryId registry) const;
    void noteInstances(const RowsUpdate &update);
    /// The inferred registries that count now, but would not beside a known one.
    QSet<RegistryId> newlyMonitored() const;
    void keepMonitoring(const QSet<RegistryId> &registries) { m_monitored += registries; }

    /// That of the freshest registry.
    const LiveStatus &status() const { return m_status; }
    /// Whether the first search has ended, and every registry was listed or has failed.
    bool isComplete() const;
    /// Whether it is complete, and every registry that could be listed is up to date.
    bool isCurrent() const;
    /// A sentence for each registry that is missing or out of date while others are live.
    QStringList errors() const;
    bool hasStaleRegistry() const; ///< whether errors() names one that is out of date
    QStringList notes() const { return m_notes + limits(); } ///< see detectionNotes()
    const QStringList &gaps() const { return m_gaps; }       ///< those about what was not searched
    std::optional<Error> refusal() const;                    ///< see Detection::Found
    bool isLoginRefused() const; ///< for the search, or for a registry that is shown
    QStringList limits() const;  ///< a note if permissions hide keys and gaps() does not say so

Q_SIGNALS:
    void changed();
    void choicesChanged();
    void hidden(EtcdRegistry::RegistryId registry); ///< after LiveCluster::unfollow() was queued
    /// See LiveCluster. Loading also ends when the registry is hidden.
    void loading(EtcdRegistry::RegistryId registry, const EtcdRegistry::LoadProgress &progress);
    void loadingEnded(EtcdRegistry::RegistryId registry);

private:
    enum class Search { NotStarted, Running, Done };

    void opened(RegistryId own);
    void follow(RegistryId registry);
    void unfollow(RegistryId registry);
    bool isRedundant(RegistryId registry) const;
    bool mayBeHere(const LayoutFault &fault) const;
    void dropRedundant();
    void followLayouts();
    void search();
    void searched(const QList<FoundRegistry> &found);
    void summarize();

    LiveCluster &m_live;
    const bool m_isAutomatic;
    const bool m_coversBothStores;
    const std::optional<Api> m_onlyStore;
    const QString m_nameSpace;
    RegistryId m_own;
    bool m_isOwnFound = false;
    Detection::Found m_found;
    bool m_hasKnownInstances = false;
    QSet<RegistryId> m_monitored;
    QSet<RegistryId> m_confirmed;
    QSet<RegistryId> m_suggested;                        ///< and not listed yet
    QSet<RegistryId> m_selfNaming;                       ///< see namesItsService()
    RegistryMoves m_moves;                               ///< also of those that have not moved
    const QList<LayoutDescription> *m_layouts = nullptr; ///< with which the registries were listed
    QTimer m_layoutsTimer;
    Choices m_choices;
    QMap<RegistryId, LiveStatus> m_statuses;
    LiveStatus m_status;
    Search m_search;
    std::optional<Error> m_searchError;
    QStringList m_notes;
    QStringList m_gaps;
};

} // namespace EtcdRegistry
