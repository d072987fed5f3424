// SPDX-License-Identifier: MIT
#include "cluster/spares.h"

#include "base/address.h"
#include "base/keyvalues.h"
#include "base/log.h"
#include "cluster/connection.h"

#include <algorithm>
#include <array>

using namespace std::chrono_literals;

namespace EtcdRegistry {

namespace {

/// After each failed check in a row. A sidecar, DNS or the member itself may be starting, and once
/// the named hosts are gone no address can be verified any more.
constexpr std::array retryPauses{1s, 2s, 4s, 8s, 8s, 8s, 8s, 8s, 8s, 8s, 16s, 32s, 64s, 180s};
constexpr auto recheckInterval = 10min; ///< of an accepted address
/// Each of two members has to reach within this time what the other had.
constexpr auto maxLag = 300ms;

} // namespace

Spares::Spares(Connection &connection)
    : m_connection(connection)
{}

bool Spares::areAllowed(const ConnectionString &connection)
{
    return !connection.refresh && !connection.namedHostsOnly && !connection.usesKubernetes()
           && connection.path.isEmpty() && std::ranges::none_of(connection.endpoints, isUnixSocket);
}

QMap<QUrl, QString> Spares::candidatesAmong(const QList<Member> &members,
                                            const QList<QUrl> &namedHosts, int minVoters)
{
    const auto isLocal = [](const QUrl &address) { return isLoopbackHost(address.host()); };
    const bool allowsLoopback = std::ranges::any_of(namedHosts, isLocal);
    const bool needsTls = std::ranges::any_of(namedHosts, usesTls);
    QMap<QUrl, QString> candidates;
    if (std::ranges::count(members, false, &Member::learner) < minVoters)
        return candidates;
    for (const Member &member : members) {
        for (const QUrl &address : member.endpoints) {
            if (!member.learner && !namedHosts.contains(address) && !isWildcardHost(address.host())
                && (allowsLoopback || !isLocal(address)) && (usesTls(address) || !needsTls))
                candidates.insert(address, member.id);
        }
    }
    return candidates;
}

void Spares::update(const QList<Member> &members)
{
    if (members != m_members) {
        const QMap<QUrl, QString> before = accepted();
        const QMap<QUrl, Candidate> known = std::exchange(m_candidates, {});
        m_members = members;
        const QMap<QUrl, QString> listed =
            candidatesAmong(members, m_connection.transport().pool().namedHosts(), m_minVoters);
        for (const auto &[address, memberId] : keyValues(listed)) {
            Candidate candidate = known.value(address);
            if (candidate.memberId != memberId)
                candidate = {.memberId = memberId};
            candidate.due = {};
            m_candidates.insert(address, candidate);
        }
        if (accepted() != before)
            Q_EMIT changed();
    }
    checkDue();
}

QFuture<QList<QUrl>> Spares::verify(const QList<Member> &members)
{
    return m_verifying.wait([&] {
        m_minVoters = 1;
        update(members);
        endVerifying();
    });
}

void Spares::endVerifying()
{
    if (std::ranges::none_of(m_candidates, &Candidate::isBeingChecked))
        m_verifying.tell(accepted().keys());
}

void Spares::retryRejected()
{
    for (Candidate &candidate : m_candidates) {
        if (!candidate.isAccepted)
            candidate.due = {};
    }
}

void Spares::reject(const QUrl &address)
{
    conclude(address, Verdict::Rejected);
}

void Spares::clear()
{
    m_members.clear();
    m_candidates.clear();
    Q_EMIT changed();
}

QMap<QUrl, QString> Spares::accepted() const
{
    QMap<QUrl, QString> spares;
    for (const auto &[address, candidate] : keyValues(m_candidates)) {
        if (candidate.isAccepted)
            spares.insert(address, candidate.memberId);
    }
    return spares;
}

QFuture<Result<RaftStatus>> Spares::query(const QUrl &endpoint)
{
    return queryRaftStatus(m_connection.transport(), endpoint, m_connection.cluster().api, this);
}

void Spares::checkDue()
{
    std::optional<QFuture<Result<RaftStatus>>> trusted;
    for (auto each = m_candidates.begin(); each != m_candidates.end(); ++each) {
        if (each->due > BootClock::now() || std::exchange(each->isBeingChecked, true))
            continue;
        if (!trusted)
            trusted = query(m_connection.transport().pool().first());
        check(each.key(), *trusted, std::nullopt);
    }
}

/// Members of an idle cluster report the same numbers. Otherwise a second sample decides.
void Spares::check(const QUrl &address, const QFuture<Result<RaftStatus>> &trusted,
                   const std::optional<Sample> &earlier)
{
    const auto judge = [this, address, earlier](const QList<Result<RaftStatus>> &statuses) {
        if (!statuses[0])
            return conclude(address,
                            statuses[0].error().retryable() ? Verdict::Unknown : Verdict::Rejected);
        if (!statuses[1])
            return conclude(address, Verdict::Silent);
        const Sample now{*statuses[0], *statuses[1]};
        if (now.trusted.clusterId != m_connection.transport().pool().clusterId()
            || (earlier && !now.trusted.hasLeaderOf(earlier->trusted)))
            return conclude(address, Verdict::Unknown);
        const bool isV2 = m_connection.cluster().api == Api::V2;
        m_connection.transport().pool().noteProgress(isV2 ? now.trusted.raftIndex : 0,
                                                     isV2 ? 0 : now.trusted.revision);
        if (now.spare.clusterId != now.trusted.clusterId
            || now.spare.memberId != m_candidates.value(address).memberId || now.spare.isLearner)
            return conclude(address, Verdict::Rejected);
        const Sample then = earlier.value_or(now);
        if (now.spare.hasLeaderOf(now.trusted) && now.spare.hasReached(then.trusted)
            && now.trusted.hasReached(then.spare))
            return conclude(address, Verdict::Accepted);
        if (earlier)
            return conclude(address, Verdict::Rejected);
        QTimer::singleShot(maxLag, this, [this, address, now] {
            check(address, query(m_connection.transport().pool().first()), now);
        });
    };
    whenAll(QList{trusted, query(address)}, this) | then(this, judge);
}

void Spares::conclude(const QUrl &address, Verdict verdict)
{
    const auto candidate = m_candidates.find(address);
    if (candidate == m_candidates.end())
        return;
    candidate->isBeingChecked = false;
    QMetaObject::invokeMethod(this, &Spares::endVerifying, Qt::QueuedConnection);
    if (verdict == Verdict::Unknown) // the next member list repeats the check
        return;
    // A spare that is only down stays one: it is checked again before it is used.
    const bool isAccepted =
        verdict == Verdict::Accepted || (verdict == Verdict::Silent && candidate->isAccepted);
    if (isAccepted) {
        candidate->due = BootClock::now() + recheckInterval;
        candidate->failures = 0;
    } else {
        const auto pause = retryPauses.at(std::min(candidate->failures++, retryPauses.size() - 1));
        candidate->due = BootClock::now() + pause;
        if (pause < retryPauses.back()) // else a regular member list starts the check
            QTimer::singleShot(pause + 10ms, Qt::PreciseTimer, this, &Spares::checkDue);
    }
    if (std::exchange(candidate->isAccepted, isAccepted) != isAccepted) {
        qCInfo(logTransport) << address << (isAccepted ? "is a spare" : "is no longer a spare");
        Q_EMIT changed();
    }
}

} // namespace EtcdRegistry
