// SPDX-License-Identifier: MIT
#pragma once

#include "cluster/nodes.h"
#include "cluster/v2availability.h"
#include "resolving/layouthint.h"
#include "resolving/prefixwatch.h"

#include <QThread>

#include <deque>
#include <map>

namespace EtcdRegistry {

class WatchRouter;

/// The SharedConnection, member list and login of all resolvers in one thread that reach a cluster
/// in the same way. It paces the requests of their watches: one in 6 s for a single watch, and at
/// most four a second for any number.
class ResolverConnection : public QObject, public std::enable_shared_from_this<ResolverConnection>
{
    Q_OBJECT
public:
    /// The one of this thread whose hosts, options and credentials are those of `text`, or a new
    /// one. The namespace and the layout do not count. It closes when its last owner is gone.
    static std::shared_ptr<ResolverConnection> of(const ConnectionString &text);
    ~ResolverConnection() override;

    std::optional<Api> api() const { return m_api; } ///< no value: it is not open yet
    const std::optional<Error> &openError() const { return m_openError; }
    V2Availability &v2() { return m_v2; }
    LayoutHint &layoutHint() { return m_layoutHint; }
    /// The one for the namespace and layout of `registry`, which it shares with other callers.
    std::shared_ptr<WatchRouter> routerFor(const ConnectionString &registry);

    /// A new watch of the service, or of the whole registry if the name is empty. It starts when it
    /// is its turn, and must not outlive this object. Precondition: api() has a value.
    std::shared_ptr<PrefixWatch> watch(ConnectionString registry, const QString &service);

    /// The time during which some of the resolvers are stale for a reason that they all share.
    struct Outage
    {
        bool isLogged = false;
    };
    /// The current one of this kind, which lasts while a caller holds it.
    std::shared_ptr<Outage> outage(const Error &error);

Q_SIGNALS:
    void changed(); ///< api() or openError()

private:
    explicit ResolverConnection(ConnectionString access);

    void open();
    void noteStatus(PrefixWatch &watch);
    void startWatches();
    void beginRound();
    void checkNext();

    const QThread *const m_thread = QThread::currentThread(); ///< other threads read these two
    const ConnectionString m_access;
    Connection m_connection;
    Nodes m_nodes{m_connection};
    V2Availability m_v2{m_connection};
    LayoutHint m_layoutHint{m_connection};
    PulseSource m_pulses;
    std::optional<Api> m_api;
    std::optional<Error> m_openError;
    std::map<Error::Code, std::weak_ptr<Outage>> m_outages;
    bool m_listsMembersNext = false;
    QHash<QStringList, std::weak_ptr<WatchRouter>> m_routers; ///< by layout, root and namespace
    std::deque<QPointer<PrefixWatch>> m_unstarted;
    QList<QPointer<PrefixWatch>> m_starting;
    QList<QPointer<PrefixWatch>> m_started;
    QList<QPointer<PrefixWatch>> m_unchecked; ///< in the current round
    QSet<const PrefixWatch *> m_denied;
    BackOffTimer m_openTimer{std::chrono::milliseconds(250), std::chrono::seconds(5)};
    QTimer m_startTimer;
    QTimer m_roundTimer;
    QTimer m_checkTimer;
};

} // namespace EtcdRegistry
