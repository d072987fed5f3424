// SPDX-License-Identifier: MIT
#pragma once

#include "model/connections/profile.h"
#include "model/edit/writeguard.h"
#include "model/session/clusteridentity.h"

#include <QHash>
#include <QObject>

#include <optional>

namespace EtcdRegistry {

class Session;
class Settings;

/// Gives a session the guards (production, read-only) of every saved connection that may lead to
/// the same cluster, and keeps them current while any process changes the saved connections.
///
/// A shared address is proof. Otherwise cluster IDs and members are compared, and the session
/// accepts no write meanwhile. Without proof the guards apply too, but the user can waive them.
/// Lives in the GUI's thread; session and settings must outlive it.
class ClusterGuard : public QObject
{
    Q_OBJECT
public:
    /// Explains guards that the session was not opened with, in the user's language.
    struct Notice
    {
        QString text;   ///< empty: there are none
        QString waiver; ///< the label of a button for waive(); empty: they can't be waived

        bool operator==(const Notice &) const = default;
    };

    /// `opened`: the saved connection that the user chose; without a name: none. Sets the session's
    /// guards at once.
    ClusterGuard(Session &session, Profile opened, Settings &settings);

    const Notice &notice() const { return m_notice; }
    /// The saved connection that was opened, as it is now. No value: it is not saved, or has been
    /// changed to lead elsewhere.
    std::optional<Profile> savedProfile() const;
    void waive();  ///< lifts the guards that notice() is about
    void reload(); ///< reads the saved connections; also done before each write and on each tick

Q_SIGNALS:
    void noticeChanged();
    void profilesChanged(); ///< see savedProfile()

private:
    /// How a saved connection relates to the session, from the weakest evidence to the strongest.
    enum class Match {
        None,
        Pending,
        Unknown, ///< one of the two clusters could not be identified
        Likely,  ///< the same cluster ID, or the address of a member
        Sibling, ///< the same address, but the user chose another saved connection
        Certain,
    };

    void decide();
    Match matchOf(const Profile &profile, const ConnectionString &connection);
    void identifySession();
    std::optional<quint64> clusterIdOf(ConnectionString connection);
    QString pairingWith(const Profile &profile) const;
    static Notice noticeFor(Match match, const Profile &profile, bool isReadOnly);

    Session &m_session;
    Settings &m_settings;
    const Profile m_opened;
    std::optional<QByteArray> m_fileContent; ///< as last read; no value: there was none to read
    QString m_fileError;
    QList<Profile> m_saved; ///< from the last valid file
    std::optional<ClusterIdentity> m_identity;
    bool m_isIdentifying = false;
    QHash<QString, std::optional<quint64>> m_probed; ///< IDs by address; no value: pending
    QList<Profile> m_waived;
    QString m_waivedError;
    Notice m_notice;
    Profile m_subject;           ///< of m_notice
    Match m_match = Match::None; ///< of m_subject
};

} // namespace EtcdRegistry
