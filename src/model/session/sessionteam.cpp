// SPDX-License-Identifier: MIT
#include "model/session/sessionteam.h"

#include "base/plaintext.h"
#include "live/livecluster.h"
#include "model/health/healthmonitor.h"
#include "model/health/review.h"
#include "model/session/session.h"
#include "model/session/sessionedits.h"
#include "model/sharing/sharedreader.h"
#include "model/sharing/testmarker.h"
#include "registryaccess.h"

#include <set>

using namespace std::chrono_literals;

namespace EtcdRegistry {

namespace {

QList<ServiceId> servicesOf(const SessionTeam::Request &request)
{
    std::set<ServiceId> all(request.withdrawn.cbegin(), request.withdrawn.cend());
    all.insert(request.configured.cbegin(), request.configured.cend());
    for (const auto &[id, departures] : request.departures)
        all.insert(id);
    for (const auto &[id, keys] : request.permanentKeys)
        all.insert(id);
    return {all.cbegin(), all.cend()};
}

/// The times of the departures and of `by` are this machine's.
AnswerEdit editOf(const SessionTeam::Request &request, const ServiceId &id, const Attribution &by,
                  qint64 clockAhead)
{
    return [=](SharedAnswer &answer) {
        answer.shiftTimes(-clockAhead);
        if (const auto found = request.departures.find(id); found != request.departures.end())
            answer.accept(found->second, by);
        if (const auto found = request.permanentKeys.find(id); found != request.permanentKeys.end())
            answer.acceptPermanent(found->second, by);
        if (request.withdrawn.contains(id))
            answer = {.setting = answer.setting};
        if (request.configured.contains(id))
            answer.expect(request.setting, by);
        answer.shiftTimes(clockAhead);
        return QString();
    };
}

/// A shared answer replaces the local one, which would hide the alarm here once it is taken back.
void removeLocalAnswer(HealthMonitor &health, const SessionTeam::Request &request,
                       const ServiceId &id)
{
    if (request.configured.contains(id))
        health.expect(id, {});
    if (const auto keys = request.permanentKeys.find(id); keys != request.permanentKeys.end())
        health.setPermanent({*keys}, false);
    if (const auto shared = request.departures.find(id); shared != request.departures.end())
        health.undismiss(id, shared->second);
}

/// The changes that were made, and the first error.
std::pair<QList<AnswerChange>, Result<void>> outcomeOf(const QList<Result<AnswerChange>> &all)
{
    std::pair<QList<AnswerChange>, Result<void>> outcome;
    for (const Result<AnswerChange> &each : all) {
        if (each)
            outcome.first += *each;
        else if (outcome.second)
            outcome.second = each.error();
    }
    return outcome;
}

} // namespace

QList<Lifetime> departuresToAccept(const RowsUpdate &seen, const ServiceId &service,
                                   const QList<Lifetime> &only)
{
    QList<Lifetime> departures = only.isEmpty() || rowsOfService(seen.registered, service).empty()
                                     ? seen.pasts.value(service).departures
                                     : only;
    departures.removeIf(
        [&service](const Lifetime &each) { return ServiceId::of(*each.instance) != service; });
    return departures;
}

SessionTeam::SessionTeam(Session &session)
    : m_session(session)
    , m_testMarker(std::make_unique<TestMarker>(session.registry()))
{}

SessionTeam::~SessionTeam() = default;

void SessionTeam::prepare()
{
    if (m_session.connection().hasLocalHistory)
        return;
    const RegistryList &registries = m_session.registries();
    const auto scope = [this, &registries] {
        return SharedReader::Scope{
            .shown = registries.readable(),
            .covers = [&registries](RegistryId registry) { return registries.covers(registry); },
            .isOutside =
                [&registries](const ServiceId &id) {
                    return registries.isOutside(id.registry, id.nameSpace);
                },
            .nodes = hasClock(m_session.nodes()) ? m_session.nodes() : m_session.firstMembers(),
            .cacheFolder = m_session.history().mayUseDisk() ? m_cacheFolder : QString()};
    };
    m_reader = std::make_unique<SharedReader>(
        RegistryAccess::connectionTo(m_session.registry(), {}), m_session.history(), scope);
    if (m_forgetsEvents)
        m_reader->forgetEventsWhileWatching();
    connect(m_reader.get(), &SharedReader::registriesFound, &registries, &RegistryList::suggest);
    connect(m_reader.get(), &SharedReader::recordsChanged, &m_session.health(),
            &SessionHealth::setTeamRecords);
    connect(&m_session.live(), &LiveCluster::changed, this, [this](const QList<Change> &changes) {
        if (std::ranges::any_of(changes, [](const Change &each) {
                return each.kind == Change::Kind::Joined && each.live.instance->api == Api::V2;
            }))
            m_reader->expectTestMark();
    });
}

void SessionTeam::advance(const QString &cacheFolder)
{
    m_cacheFolder = cacheFolder;
    if (!m_reader)
        return;
    m_reader->setWatching(m_session.registries().isCurrent() && m_session.history().isSettled());
    if (m_session.registries().isComplete() && !cacheFolder.isEmpty())
        m_reader->start();
}

void SessionTeam::readNow()
{
    if (m_reader)
        m_reader->readNow();
}

bool SessionTeam::hasSharedHistory() const
{
    const SharedStatus status = m_session.history().shared();
    return !status.recorder.isEmpty() && !status.isAbandoned;
}

QString SessionTeam::author() const
{
    return answerAuthor(m_session.connection());
}

QString SessionTeam::refusal() const
{
    if (m_session.connection().hasLocalHistory)
        return tr("The connection has history=local, which ignores shared answers.");
    return m_reader ? m_session.accessRefusal()
                    : tr("Shared answers are not read without a history.");
}

QList<Entry> SessionTeam::outdatedTestMarks() const
{
    constexpr auto renewalMargin = 2h;
    return m_reader ? m_reader->answers().testMarksBefore(QDateTime::currentMSecsSinceEpoch()
                                                          + m_reader->clockAhead()
                                                          - inMs(abandonedAfter + renewalMargin))
                    : QList<Entry>();
}

AnswerWriter &SessionTeam::writer()
{
    if (!m_writer)
        m_writer =
            std::make_unique<AnswerWriter>(RegistryAccess::connectionTo(m_session.registry(), {}));
    return *m_writer;
}

/// A mark in the segments of 1.5.0 would take the place of the answer that is removed.
QString SessionTeam::formerMarkProblem(const Request &request) const
{
    const SharedStatus status = m_session.history().shared();
    for (const auto &[id, mark] : status.marks) {
        if ((mark.accepted.isSet() && request.withdrawn.contains(id))
            || (mark.setting.isSet() && request.setting == Expectation()
                && request.configured.contains(id)))
            return tr("The answer for %1 is part of the history that release 1.5.0 shared from %2. "
                      "Upgrade and start that recorder, and then take it back.")
                .arg(plainLine(id.name), plainText(status.recorder, 64));
    }
    return {};
}

QFuture<Result<void>> SessionTeam::share(const Request &request)
{
    if (const Result<void> allowed = m_session.writeGuard().check(request.consent); !allowed)
        return ready(allowed);
    if (const QString problem = refusal().isEmpty() ? formerMarkProblem(request) : refusal();
        !problem.isEmpty())
        return ready(Result<void>(sharingProblem(problem)));
    const Attribution by{author(), QDateTime::currentMSecsSinceEpoch(),
                         maskSecrets(request.comment.trimmed()).left(Attribution::maxComment)};
    QList<QFuture<Result<AnswerChange>>> writes;
    for (const QList<ServiceId> services = servicesOf(request); const ServiceId &id : services)
        writes += writer().change(id, editOf(request, id, by, m_reader->clockAhead()));
    return whenAll(writes, this)
           | then(this, [this, request](const QList<Result<AnswerChange>> &all) {
                 const auto [changes, result] = outcomeOf(all);
                 if (changes.isEmpty())
                     return result;
                 conclude(request, changes);
                 return result
                            ? result
                            : Result<void>(sharingProblem(
                                tr("Only %1 of %2 answers were shared. %3")
                                    .arg(QString::number(changes.size()),
                                         QString::number(all.size()), result.error().message())));
             });
}

void SessionTeam::conclude(const Request &request, const Changes &changes)
{
    using enum JournalEntry::What;
    SessionHealth &health = m_session.health();
    QList<ServiceId> services;
    QList<ServiceId> configured;
    for (const AnswerChange &each : changes) {
        services += each.service;
        if (request.configured.contains(each.service))
            configured += each.service;
    }
    const std::function<void()> restoreLocal =
        health.changeAnswers(services, [request, services](HealthMonitor &monitor) {
            for (const ServiceId &id : services)
                removeLocalAnswer(monitor, request, id);
        });
    const Expectation &setting = request.setting;
    health.journal(services,
                   !request.withdrawn.isEmpty() ? AnswerUndone
                   : !configured.isEmpty()      ? (setting.isOptional ? MadeOptional : MinimumSet)
                   : request.departures.empty() ? PermanentAccepted
                                                : Dismissed,
                   setting.minimum);
    const bool isAcceptance = configured.isEmpty() && request.withdrawn.isEmpty();
    m_session.edits().undoStack().add(
        {.undoAnswer =
             [&health, restoreLocal, services] {
                 restoreLocal();
                 health.journal(services, JournalEntry::What::AnswerUndone);
             },
         .undoShared = [this, changes] { return revert(changes); },
         .answered = services,
         .setting = isAcceptance ? std::nullopt : std::optional(setting)});
    m_reader->readNow();
}

QFuture<Result<void>> SessionTeam::revert(const Changes &changes)
{
    QList<QFuture<Result<AnswerChange>>> writes;
    for (const AnswerChange &each : changes) {
        writes += writer().change(each.service, [each](SharedAnswer &answer) {
            return answer.revert(each.before, each.after)
                       ? QString()
                       : tr("Somebody has changed the answer for %1 since, so it stays as it is.")
                             .arg(plainLine(each.service.name));
        });
    }
    return whenAll(writes, this) | then(this, [this](const QList<Result<AnswerChange>> &all) {
               m_reader->readNow();
               return outcomeOf(all).second;
           });
}

} // namespace EtcdRegistry
