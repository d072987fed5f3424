// SPDX-License-Identifier: MIT
#pragma once

#include "cli/commands/command.h"
#include "cli/commands/watchoutputs.h"
#include "cli/output/servicestatus.h"
#include "live/livecluster.h"
#include "model/edit/ownchanges.h"
#include "model/session/session.h"

#include <QHash>
#include <QSet>
#include <QTimer>

namespace EtcdRegistry::Cli {

/// The command `watch [NAME]`: prints a line for each change, until a signal, for a time, or until
/// a given event.
class WatchCommand : public Command
{
    Q_OBJECT
public:
    struct Request
    {
        std::optional<std::chrono::milliseconds> timeLimit;
        QString until; ///< the event that ends it; empty: none
        bool replaysAll = false;
        WatchOutputs::Request outputs;
    };

    static CommandFactory parse(CommandLine &line);
    WatchCommand(const Options &options, Request request);
    void start() override;

private:
    void begin(RegistryId registry, const QList<PackedLiveInstance> &instances);
    void apply(const QList<Change> &changes);
    void explainAbsence();
    void openEditLog();
    void tellLate();
    void reportIfLate(const InstanceId &id, const PackedLiveInstance &live);
    void tellVanished();
    void reportUnseenHandovers();
    void tellStatus(const LiveStatus &status);
    void reportOutage(const LiveStatus &status, bool isNewState = false);
    void reportGaps();
    void reportSkippedEvents(RegistryId registry, const Observation &observation);
    void tellEvent(const LiveEvent &event);
    void reportStates();
    void printEvent(const QString &event, const QByteArray &line);
    void end(QDeadlineTimer filesLimit);
    bool isFinishing() const { return isEnding() || (m_outputs && m_outputs->isFinishing()); }
    void finishReloaded(ExitStatus status);
    void finishStored(ExitStatus status);
    void tell(const QString &event, const Instance &instance, const Change *change = nullptr);
    bool ends(const QString &event) const;
    bool isWanted(const Instance &instance) const;
    void lookAtLeases();

    const Request m_request;
    // For a history or a verdict, a session has the cluster, in another thread, and its registries.
    std::unique_ptr<Session> m_session;
    std::unique_ptr<LiveCluster> m_ownLive;
    LiveCluster &m_live;
    std::unique_ptr<RegistryList> m_ownRegistries;
    RegistryList &m_registries;
    std::unique_ptr<WatchOutputs> m_outputs; ///< null without a session
    QHash<ServiceId, ServiceState> m_states; ///< as last reported
    OwnChanges m_ownChanges;
    QTimer m_lateTimer;
    QTimer m_reconnectTimer;                           ///< runs while the watch is being replaced
    QHash<InstanceId, PackedLiveInstance> m_instances; ///< those that the user asked for
    QSet<InstanceId> m_late;                           ///< instances that were told to be late
    QHash<RegistryId, Instance::Clock::time_point> m_looked;
    QSet<QString> m_relisted;           ///< keys whose registry is being listed with another layout
    QList<InstancePtr> m_forgotten;     ///< in the latest changes
    QHash<QString, Change> m_handovers; ///< departures from v3 to v2, by key; not printed
    QTimer m_handoverTimer;
    QStringList m_reportedGaps;
    bool m_hasReportedStaleness = false;
    QDeadlineTimer m_uncheckedNotice; ///< until leases that stay unchecked are reported
    LiveStatus::Freshness m_freshness = LiveStatus::Freshness::Connecting;
    bool m_begun = false;
    bool m_hasListedAll = false;
    QString m_outage; ///< what the user was told about why nobody answers
};

} // namespace EtcdRegistry::Cli
