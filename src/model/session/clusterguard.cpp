// SPDX-License-Identifier: MIT
// A Setting is a handle, so set() on a temporary does write.
// clazy:excludeall=writing-to-temporary
#include "model/session/clusterguard.h"

#include "base/continuation.h"
#include "base/plaintext.h"
#include "base/userfile.h"
#include "model/connections/profiles.h"
#include "model/session/session.h"
#include "model/session/settings.h"

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

ClusterGuard::ClusterGuard(Session &session, Profile opened, Settings &settings)
    : m_session(session)
    , m_settings(settings)
    , m_opened(std::move(opened))
{
    connect(&session, &Session::ticked, this, &ClusterGuard::reload);
    connect(&session, &Session::aboutToWrite, this, &ClusterGuard::reload);
    connect(&session.registry(), &Registry::clusterReplaced, this, [this] {
        m_identity.reset();
        m_waived.clear();
        decide();
    });
    reload();
}

void ClusterGuard::reload()
{
    const auto text = readUserFile(Profiles::defaultFile(), FileKind::Connections);
    const auto content = text ? std::optional(*text) : std::nullopt;
    if (std::exchange(m_fileContent, content) == content && content)
        return;
    Profiles profiles;
    m_fileError = profiles.load();
    const bool hasChanged = m_fileError.isEmpty() && m_saved != profiles.all();
    if (hasChanged)
        m_saved = profiles.all();
    decide();
    if (hasChanged)
        Q_EMIT profilesChanged();
}

std::optional<Profile> ClusterGuard::savedProfile() const
{
    const auto saved = std::ranges::find(m_saved, m_opened.name, &Profile::name);
    if (saved == m_saved.end())
        return std::nullopt;
    const auto connection = ConnectionString::parse(saved->connection);
    const bool isSameCluster =
        connection && addressesOf(*connection).intersects(addressesOf(m_session.connection()));
    return isSameCluster ? std::optional(*saved) : std::nullopt;
}

void ClusterGuard::decide()
{
    using enum Guards::Access;
    const Guards own{m_opened.environment == Environment::Production,
                     m_session.connection().readOnly ? ReadOnly : Writable};
    Guards guards = own;
    Notice notice;
    std::pair<bool, Match> noticeRank{false, Match::None}; // read-only is explained first
    for (const Profile &profile : std::as_const(m_saved)) {
        const auto connection = ConnectionString::parse(profile.connection);
        const bool isProduction = profile.environment == Environment::Production;
        if (!connection || !(isProduction || connection->readOnly))
            continue;
        const bool addsReadOnly = connection->readOnly && own.access != ReadOnly;
        const bool addsGuards = addsReadOnly || (isProduction && !own.isProduction);
        if (addressesOf(*connection).contains(addressesOf(m_session.connection()))) {
            identifySession(); // for later sessions that use another address
            if (m_identity && m_identity->id != 0)
                m_settings.clusterId(addressKey(*connection)).set(m_identity->id);
        }
        const Match match =
            addsGuards && !m_waived.contains(profile) ? matchOf(profile, *connection) : Match::None;
        if (match == Match::None)
            continue;
        if (match == Match::Pending) {
            guards.access = std::max(guards.access, Undecided);
            continue;
        }
        guards.isProduction |= isProduction;
        if (addsReadOnly)
            guards.access = std::max(guards.access, match == Match::Unknown ? Undecided : ReadOnly);
        if (const std::pair rank(addsReadOnly, match); rank > noticeRank) {
            noticeRank = rank;
            notice = noticeFor(match, profile, connection->readOnly);
            m_subject = profile;
        }
    }
    m_match = noticeRank.second;
    if (!m_fileError.isEmpty() && m_fileError != m_waivedError && guards.access != ReadOnly) {
        guards.access = Undecided;
        m_match = Match::None;
        notice = {tr("Changes are blocked, because this cluster may be saved as production or "
                     "read-only. %1")
                      .arg(m_fileError),
                  tr("Allow changes")};
    }
    m_session.setGuards(guards);
    if (std::exchange(m_notice, notice) != notice)
        Q_EMIT noticeChanged();
}

/// Starts the requests that are needed to find out.
ClusterGuard::Match ClusterGuard::matchOf(const Profile &profile,
                                          const ConnectionString &connection)
{
    if (addressesOf(connection).intersects(addressesOf(m_session.connection())))
        return m_opened.name.isEmpty() || m_opened.name == profile.name ? Match::Certain
                                                                        : Match::Sibling;
    identifySession();
    if (!m_identity)
        return Match::Pending;
    if (m_identity->hasMemberIn(connection))
        return Match::Likely;
    const std::optional<quint64> id = clusterIdOf(connection);
    if (id && *id != 0 && m_identity->id != 0)
        return *id == m_identity->id ? Match::Likely : Match::None;
    if (m_settings.isOtherCluster(pairingWith(profile)).value())
        return Match::None;
    return id ? Match::Unknown : Match::Pending;
}

void ClusterGuard::identifySession()
{
    if (m_identity || std::exchange(m_isIdentifying, true))
        return;
    m_session.registry().members() | then(this, [this](const Result<QList<Node>> &nodes) {
        m_identity = ClusterIdentity::of(nodes);
        m_isIdentifying = false;
        decide();
    });
}

/// The ID that was last seen at a saved connection's address, or else is requested there. The user
/// did not open that connection, so no password is used and no tunnel is started. 0: unknown; no
/// value: pending.
std::optional<quint64> ClusterGuard::clusterIdOf(ConnectionString connection)
{
    const QString key = addressKey(connection);
    if (const quint64 id = m_settings.clusterId(key).value();
        id != 0 || !connection.tunnel.isEmpty() || connection.usesKubernetes())
        return id;
    if (m_probed.contains(key))
        return m_probed.value(key);
    m_probed.insert(key, std::nullopt);
    connection.user.clear();
    connection.readOnly = true;
    auto *probe = new Registry(connection, this);
    probe->members() | then(this, [this, probe, key](const Result<QList<Node>> &nodes) {
        probe->deleteLater();
        const quint64 id = ClusterIdentity::of(nodes).id;
        m_probed.insert(key, id);
        if (id != 0)
            m_settings.clusterId(key).set(id);
        decide();
    });
    return std::nullopt;
}

QString ClusterGuard::pairingWith(const Profile &profile) const
{
    return u"%1 %2 %3"_s.arg(profile.connection, addressKey(m_session.connection()),
                             QString::number(m_identity ? m_identity->id : 0));
}

void ClusterGuard::waive()
{
    if (m_notice.waiver.isEmpty())
        return;
    if (m_match == Match::None)
        m_waivedError = m_fileError;
    else if (m_match == Match::Unknown) // else every start without that network would ask again
        m_settings.isOtherCluster(pairingWith(m_subject)).set(true);
    else
        m_waived.append(m_subject);
    decide();
}

ClusterGuard::Notice ClusterGuard::noticeFor(Match match, const Profile &profile, bool isReadOnly)
{
    const QString name = plainLine(profile.name);
    const QString guards = profile.environment != Environment::Production ? tr("read-only")
                           : isReadOnly ? tr("production and read-only")
                                        : tr("production");
    if (match >= Match::Sibling) {
        return {tr("This cluster is treated as %1, as set in the saved connection \"%2\".")
                    .arg(guards, name),
                match == Match::Sibling ? tr("Ignore for this session") : QString()};
    }
    return {(match == Match::Likely ? tr("This cluster is treated as %1: its ID or one of its "
                                         "members matches the saved connection \"%2\".")
                                    : tr("This cluster is treated as %1: it could not be compared "
                                         "with the saved connection \"%2\", and may be the same."))
                .arg(guards, name),
            tr("It is a different cluster")};
}

} // namespace EtcdRegistry
