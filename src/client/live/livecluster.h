// SPDX-License-Identifier: MIT
#pragma once

#include "cluster/detection.h"
#include "live/livestatus.h"
#include "live/loadprogress.h"
#include "live/observation.h"

#include <QObject>

#include <memory>

namespace EtcdRegistry {

class Replay;

/// Keeps any number of one cluster's registries up to date, in both stores, over one connection,
/// and checks their leases within one budget. Its signals are those of LiveRegistry, by registry.
/// Move it to its thread before start(), and use it from there only.
class LiveCluster : public QObject
{
    Q_OBJECT
public:
    static constexpr int defaultLeaseBudget = 200;

    explicit LiveCluster(const ConnectionString &connection, QObject *parent = nullptr);
    ~LiveCluster() override;

    /// Connects, and tries again until that succeeds. No registry is followed yet.
    void start();
    /// After opened(). Follows the connection's own registry below its namespace, and any other one
    /// whole. Does nothing if the registry is followed already.
    void follow(RegistryId registry);
    void unfollow(RegistryId registry); ///< no signal about it follows
    /// After opened(). Looks for registries now, and from then on for those that appear.
    void detect();
    void refresh(); ///< lists and detects now, or tries to connect now
    /// For a client that stays connected: once a registry is listed, learns spare members and
    /// watches for the return of v2.
    void learnSpares();
    void requireStoreChoice(); ///< before start(); see StoreChoice::Need::Always

    /// For registries that are followed from now on: see LiveRegistry::setCheckInterval().
    void setCheckInterval(std::chrono::milliseconds interval);
    /// For registries that are followed from now on: if the user may not read one, only the keys of
    /// this service are followed.
    void setFallbackService(const QString &name);
    /// For registries that are followed from now on: after an interruption, read all missed events
    /// regardless of the PastBudget. This can block etcd's writes for seconds.
    void setReplaysAll(bool replaysAll);
    void setLeaseBudget(int queriesPerSecond); ///< at least 1
    /// The instances whose countdowns are visible: their leases are queried individually. For
    /// other healthy v3 instances, Instance::expires stays as it was last reported.
    void setOnScreen(const QList<InstanceId> &instances);
    /// In the background leases are checked less often; see docs/internals/leases.md.
    void setBackground(bool isBackground);

    /// No value: the registry is not followed, or not up to date.
    std::optional<Baseline> baseline(RegistryId registry) const;
    bool isCurrent(RegistryId registry) const;                      ///< see Observation
    QList<PackedLiveInstance> instances(RegistryId registry) const; ///< as last seen

    /// For the keys of a followed v3 registry, else null. It must not outlive this object.
    std::unique_ptr<Replay> replay(RegistryId registry) const;

Q_SIGNALS:
    void openFailed(const EtcdRegistry::Error &error);
    /// Once. `own` is the registry that the connection names.
    void opened(EtcdRegistry::RegistryId own, const EtcdRegistry::Cluster &cluster);
    /// The cluster has turned v2 off or on, so the connection now names `own`. While v2 is off,
    /// its registries that are followed stay as they were last seen.
    void apiChanged(EtcdRegistry::RegistryId own);
    void warned(const QString &text); ///< see StoreChoice
    /// After the first search, and after each later one. A registry may be missing from a later
    /// result although it still exists.
    void detected(const EtcdRegistry::Detection::Found &found);
    void detectionFailed(const EtcdRegistry::Error &error); ///< it is tried again

    /// Before began(), after each page of a long first listing. It starts again if the listing
    /// does.
    void loading(EtcdRegistry::RegistryId registry, const EtcdRegistry::LoadProgress &progress);
    /// After began(), or when the first listing has failed; also if it was too short for loading().
    void loadingEnded(EtcdRegistry::RegistryId registry);
    void began(EtcdRegistry::RegistryId registry,
               const QList<EtcdRegistry::PackedLiveInstance> &instances);
    void changed(const QList<EtcdRegistry::Change> &changes);
    /// With every change to the keys, and about once a second while there is none.
    void observed(EtcdRegistry::RegistryId registry, const EtcdRegistry::Observation &observation);
    void deadlinesRead(EtcdRegistry::RegistryId registry,
                       EtcdRegistry::Instance::Clock::time_point at);
    /// All of the registry's; see SiblingKeys::leftovers(). The first precede its being listed.
    void leftoversChanged(EtcdRegistry::RegistryId registry,
                          const QList<EtcdRegistry::Instance> &all);
    void leasesChecked(); ///< after a changed() that leaves no lease unchecked
    void statusChanged(EtcdRegistry::RegistryId registry, const EtcdRegistry::LiveStatus &status);
    void happened(EtcdRegistry::RegistryId registry, const EtcdRegistry::LiveEvent &event);

private:
    class Private;
    std::unique_ptr<Private> d;
};

} // namespace EtcdRegistry
