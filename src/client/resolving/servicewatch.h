// SPDX-License-Identifier: MIT
#pragma once

#include "resolving/prefixwatch.h"

namespace EtcdRegistry {

class ResolverConnection;
class WatchRouter;

/// Keeps the instances of one service up to date, from a PrefixWatch that it may share with others.
/// A change to another watch is invisible: no instance is lost or repeated, and no outage reported.
/// Instances that expire while the cluster turns off v2 are kept, as stale, when no other is left
/// or v2 has gone. When v2 returns, the list of v3 stays while its owners move.
/// Lives in the thread that made it, and emits its signals from the event loop.
class ServiceWatch : public QObject, private PrefixWatch::Subscriber
{
    Q_OBJECT
public:
    ServiceWatch(const ConnectionString &connection, QString name); ///< starts it
    ~ServiceWatch() override;

    ResolverConnection &connection() const { return *m_connection; }
    const QString &name() const { return m_name; }
    const QString &prefix() const override { return m_prefix; }
    const QList<Instance> &candidates() const { return m_candidates; } ///< see lookupCandidates()

    void follow(const std::shared_ptr<PrefixWatch> &watch); ///< as soon as that is ready

Q_SIGNALS:
    void changed(); ///< after the first listing too
    void freshnessChanged(EtcdRegistry::LiveStatus::Freshness freshness,
                          const std::optional<EtcdRegistry::Error> &error);

private:
    void instancesChanged() override;
    void instanceExpired(const QString &key) override;
    void statusChanged() override;

    void update();
    void takeCandidates();
    bool awaitsV2();
    void forgetSupersededExpiries(const QList<Instance> &candidates);
    void checkExpiry();
    void keepExpired(const Error &obstacle);
    void publish(QList<Instance> candidates);
    bool isNextReady();
    void replace(std::shared_ptr<PrefixWatch> &held, std::shared_ptr<PrefixWatch> watch);
    QList<Instance> candidatesIn(PrefixWatch &watch) const;
    void report(LiveStatus::Freshness freshness, std::optional<Error> error);
    void suspectMissingLayout();
    void lookInOtherLayouts();

    const ConnectionString m_registry;
    const QString m_name;
    const QString m_prefix;
    const std::shared_ptr<ResolverConnection> m_connection;
    const std::shared_ptr<WatchRouter> m_router;
    std::shared_ptr<PrefixWatch> m_source;
    std::shared_ptr<PrefixWatch> m_next; ///< it will replace the source
    QList<Instance> m_candidates;
    /// By key: former candidates in v2, if the connection may move to v3
    QMap<QString, std::pair<Instance, BootClock::time_point>> m_expired;
    std::optional<Error> m_obstacle; ///< because of which they are candidates again
    bool m_isCheckingExpiry = false;
    /// Whether v2 was found to be still off after the last instance had left v3.
    enum class ReturnCheck : quint8 { NotStarted, Running, Done } m_returnCheck{};
    QDeadlineTimer m_moveLimit; ///< until then, instances that are only in v3 may move to v2
    std::pair<LiveStatus::Freshness, std::optional<Error>> m_reported{};
    bool m_hasListed = false;
    bool m_hasChanges = false;
    bool m_mayLackLayout; ///< it names none, and has neither found an instance nor warned
    QTimer m_timer;
};

} // namespace EtcdRegistry
