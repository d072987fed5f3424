// SPDX-License-Identifier: MIT
#pragma once

#include "holding/registration.h"
#include "model/rows/registrytitles.h"
#include "model/rows/row.h"

#include <QObject>
#include <QSet>

namespace EtcdRegistry {

class Session;

/// An event that the user may want a notification for. A plain value.
struct Alert
{
    enum class Kind {
        QuorumLost,
        Unreachable,
        Cause,
        ServiceDown,
        RegistrationLost,
        ServiceRecovered,
        ClusterRecovered
    }; ///< the worst first

    Kind kind = Kind::ServiceDown;
    QString service;             ///< a plain line; empty: the alert is about the cluster
    QString cause{};             ///< see Cause::text(); `service` then identifies the cause
    QStringList down{};          ///< the services that the cause has taken down
    QString sentence{};          ///< the banner's, for an outage without a cause
    QList<ServiceId> services{}; ///< that it is about

    /// Whether a service is down, or the connection or quorum is lost.
    bool isCritical() const
    {
        return kind == Kind::Cause ? !down.isEmpty() : kind <= Kind::ServiceDown;
    }

    bool operator==(const Alert &) const = default;
};

/// Raises the alerts of a session that the user has opted in to. An outage that began before the
/// session did raises none. Lives in the session's thread, and must not outlive it.
class Alerts : public QObject
{
    Q_OBJECT
public:
    /// `choices`: as choices() returned them earlier.
    Alerts(Session &session, QStringList choices, QObject *parent = nullptr);

    const QStringList &choices() const { return m_choices; }
    /// Without a service: the cluster, which includes all its services and our registrations.
    bool isEnabled(const std::optional<ServiceId> &service = {}) const;
    void setEnabled(bool enabled, const std::optional<ServiceId> &service = {});

Q_SIGNALS:
    void raised(const EtcdRegistry::Alert &alert);
    void choicesChanged();

private:
    void checkServices(const RowsUpdatePtr &update);
    void checkCauses(const QList<Cause> &causes);
    void checkCluster();
    void checkRegistrations(const QList<Registration> &registrations);
    bool isWanted(const ServiceId &service) const;
    void raise(Alert::Kind kind, const ServiceId &service);

    Session &m_session;
    QStringList m_choices;
    QList<ServiceCounts> m_services; ///< of the previous update
    RegistryTitles m_titles;
    Alert::Kind m_clusterState = Alert::Kind::ClusterRecovered;
    QSet<QString> m_causes; ///< that were raised, and still hold
    const EpochMs m_started = QDateTime::currentMSecsSinceEpoch();
    QSet<qint64> m_lostRegistrations;
};

} // namespace EtcdRegistry
