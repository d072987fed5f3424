// SPDX-License-Identifier: MIT
#include "model/session/sessionhealth.h"

#include "base/plaintext.h"
#include "cluster/pastdetection.h"
#include "etcd/etcderror.h"
#include "layout/layouts.h"
#include "layout/succession.h"
#include "layout/titledlayout.h"
#include "model/health/rowkeeper.h"
#include "model/history/history.h"
#include "model/journal/journal.h"
#include "model/rows/namefit.h"
#include "model/rows/permanentkeys.h"
#include "model/session/abandonedleases.h"
#include "model/session/session.h"
#include "model/session/sessionedits.h"
#include "registryaccess.h"

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

SessionHealth::SessionHealth(Session &session, RowKeeper &keeper, Journal &journal)
    : m_session(session)
    , m_keeper(keeper)
    , m_journal(journal)
{
    connect(&m_expectationsTimer, &QTimer::timeout, this, &SessionHealth::applyExpectations);
    connect(&session.history(), &History::statusChanged, this, &SessionHealth::loadPast);
    connect(&session.history(), &History::sharedNews, this, &SessionHealth::mergeSharedNews);
}

SessionHealth::Readiness SessionHealth::readiness() const
{
    if (!m_session.registries().isComplete() || m_missing.testAnyFlags({Answers, Expectations}))
        return Readiness::Loading;
    return m_missing && m_session.history().isRecording() ? Readiness::Present : Readiness::Ready;
}

QStringList SessionHealth::errors() const
{
    QStringList errors;
    if (!m_fileError.isEmpty())
        errors += m_fileError;
    if (m_file && !m_missing.testFlag(Answers) && !m_session.edits().error().isEmpty())
        errors += m_session.edits().error();
    if (!m_expectations.error.isEmpty())
        errors += tr("The expected services could not be loaded. %1").arg(m_expectations.error);
    return errors + m_session.update()->ambiguities;
}

QStringList SessionHealth::uncheckedMinimums() const
{
    QStringList sentences;
    if (!m_session.registries().isAutomatic())
        return sentences;
    for (const ServiceId &id : m_session.update()->orphanedMinimums)
        sentences += tr("The minimum of %1 can't be checked, because the layout %2 is missing or "
                        "faulty. Restore its file, or remove the minimum with: %3")
                         .arg(plainLine(id.name), plainLine(id.registry.layout()),
                              plainLine(u"etcd-registry expect %1 --clear"_s.arg(
                                  typeablePaths({id}, {}, {}))));
    return sentences;
}

QStringList SessionHealth::pastProblems() const
{
    QStringList problems = m_session.history().problems();
    if (!m_pastError.isEmpty() && !problems.contains(m_pastError))
        problems += m_pastError;
    return problems;
}

QString SessionHealth::pastWarning() const
{
    const History &history = m_session.history();
    const QString problems = m_missing.testFlag(Past) && history.isRecording()
                                 ? tr("The past has not been read yet.")
                                 : (pastProblems() + history.shared().warnings()).join(u' ');
    return problems.isEmpty() ? QString() : tr("Earlier losses may be missing. %1").arg(problems);
}

void SessionHealth::change(std::function<void(HealthMonitor &)> change)
{
    QMetaObject::invokeMethod(&m_keeper, [keeper = &m_keeper, change = std::move(change)] {
        keeper->changeHealth(change);
    });
}

/// The input counts as there once an update has it, unless the past is to be read again by then.
void SessionHealth::receive(Input input, std::function<void(HealthMonitor &)> change)
{
    this->change(std::move(change));
    m_session.flush() | then(this, [this, input, read = m_pastReads] {
        m_missing.setFlag(input, input == Past && m_missing.testFlag(Past) && read != m_pastReads);
        loadPast();
        Q_EMIT changed();
    });
}

void SessionHealth::advance()
{
    keepMonitoring();
    applyExpectations();
    loadPast();
}

// ---- answers

void SessionHealth::useFile(ServiceFile &file)
{
    m_file = &file;
    awaitAnswers();
    connect(&m_keeper, &RowKeeper::recordsChanged, &file, &ServiceFile::store);
    connect(&file, &ServiceFile::loaded, this, &SessionHealth::restore);
    connect(&file, &ServiceFile::errorChanged, this, [this](const QString &error) {
        m_fileError = error;
        Q_EMIT changed();
    });
}

void SessionHealth::awaitAnswers()
{
    m_missing.setFlag(Answers, m_file != nullptr);
}

void SessionHealth::restore(ServiceRecords records)
{
    RegistryList &registries = m_session.registries();
    // A service outside the connection's namespace is not listed, and would seem down.
    const auto isOutside = [&registries](const auto &entry) {
        return registries.isOutside(entry.first.registry, entry.first.nameSpace);
    };
    std::erase_if(records.shortages, isOutside);
    std::erase_if(records.expectations, isOutside);
    // A registry whose services are all down has no keys by which it could be detected.
    RegistryMoves moves;
    for (const auto &[id, shortage] : records.shortages) {
        const RegistryId current =
            shortage.departures.isEmpty()
                ? RegistryId()
                : detectedRegistry(id.registry, entryOf(*shortage.departures.constLast().instance));
        moves.insert({id.registry, current.isNull() ? successorOf(id.registry) : current});
    }
    for (const auto &entry : records.expectations)
        moves.insert({entry.first.registry, successorOf(entry.first.registry)});
    registries.keepMonitoring(records.monitored);
    registries.recall(moves);
    receive(Answers, [records](HealthMonitor &health) { health.restore(records); });
}

QFuture<QString> SessionHealth::save()
{
    if (!m_file)
        return ready(QString());
    return m_session.flush() | then(this, [file = m_file] { // behind the changes
               return callIn(file, [file] {
                   file->flush();
                   return file->error();
               });
           });
}

void SessionHealth::journal(const QList<ServiceId> &services, JournalEntry::What what, int minimum)
{
    QMetaObject::invokeMethod(
        &m_journal, [=, journal = &m_journal] { journal->recordAnswer(services, what, minimum); });
}

std::function<void()> SessionHealth::changeAnswers(const QList<ServiceId> &services,
                                                   const std::function<void(HealthMonitor &)> &edit)
{
    const auto before = std::make_shared<ServiceRecords>(); // only the keeper's thread uses it
    change([=](HealthMonitor &health) {
        *before = health.recordsOf(services);
        edit(health);
    });
    return [this, before] { change([before](HealthMonitor &health) { health.undo(*before); }); };
}

void SessionHealth::setTeamRecords(const TeamRecords &records)
{
    change([records](HealthMonitor &health) { health.setTeamRecords(records); });
}

void SessionHealth::answer(const QList<ServiceId> &services,
                           const std::optional<Expectation> &expectation,
                           const QList<Lifetime> &only, bool keepsMinimum)
{
    using enum JournalEntry::What;
    if (services.isEmpty())
        return;
    const std::function<void()> takeBack = changeAnswers(services, [=](HealthMonitor &health) {
        for (const ServiceId &id : services)
            expectation ? health.expect(id, *expectation) : health.dismiss(id, only, keepsMinimum);
    });
    const Expectation setting = expectation.value_or(Expectation());
    journal(services, expectation ? (setting.isOptional ? MadeOptional : MinimumSet) : Dismissed,
            setting.minimum);
    const auto undo = [this, takeBack, services] {
        takeBack();
        journal(services, JournalEntry::What::AnswerUndone);
    };
    m_session.edits().undoStack().add(
        {.undoAnswer = undo, .answered = services, .setting = expectation});
}

void SessionHealth::acceptPermanent(const QList<InstanceId> &instances)
{
    const KeysByService keys = keysToAccept(m_session.rows(), instances);
    if (keys.empty())
        return;
    const QList<ServiceId> services = QMap(keys).keys();
    const auto set = [this, keys, services](bool isAccepted) {
        using enum JournalEntry::What;
        change([=](HealthMonitor &health) { health.setPermanent(keys, isAccepted); });
        journal(services, isAccepted ? PermanentAccepted : AnswerUndone);
    };
    set(true);
    m_session.edits().undoStack().add({.undoAnswer = [set] { set(false); }, .answered = services});
}

void SessionHealth::forget(const ServiceId &service)
{
    change([service](HealthMonitor &health) { health.dismiss(service); });
}

void SessionHealth::undismiss(const ServiceId &service)
{
    change([service](HealthMonitor &health) { health.undo({.dismissals = {{service, {}}}}); });
}

void SessionHealth::setDevelopment(std::optional<bool> isDevelopment)
{
    change([isDevelopment](HealthMonitor &health) { health.setDevelopment(isDevelopment); });
}

// ---- which registries count

void SessionHealth::noteInstances(const RowsUpdatePtr &update)
{
    m_session.registries().noteInstances(*update);
    keepMonitoring();
}

/// A registry that counts keeps counting, whatever appears beside it later.
void SessionHealth::keepMonitoring()
{
    RegistryList &registries = m_session.registries();
    if (m_session.isPaused() || registries.newlyMonitored().isEmpty() || !registries.isCurrent())
        return;
    // The rows of the last listing may be on their way.
    m_session.flush() | then(this, [this, &registries] {
        const QSet<RegistryId> added = registries.newlyMonitored();
        if (added.isEmpty() || !registries.isCurrent())
            return;
        registries.keepMonitoring(added);
        if (m_file)
            QMetaObject::invokeMethod(
                m_file, [file = m_file, added] { file->store({.monitored = added}); });
    });
}

// ---- expectations

void SessionHealth::setExpectations(const ExpectationsFile &file)
{
    if (file.path == m_expectations.path)
        return;
    m_expectations = file;
    m_missing.setFlag(Expectations, !file.path.isEmpty());
    m_expectedIn.reset();
    m_expectationsTimer.start(std::chrono::seconds(1));
    applyExpectations();
}

void SessionHealth::applyExpectations()
{
    if (!m_expectationsTimer.isActive())
        return;
    if (m_expectations.isOutdated()) {
        m_expectations.read();
        m_expectedIn.reset();
    }
    const RegistryList &registries = m_session.registries();
    const QList<RegistryId> readable = registries.readable().keys();
    if (!registries.isComplete() || std::exchange(m_expectedIn, readable) == readable)
        return;
    QList<RegistryId> unseen = registries.shown() + registries.choices().keys(false);
    unseen.removeIf([&](RegistryId each) { return readable.contains(each); });
    const QList<RegistryId> homes = QList{m_session.model().mainRegistry()} + readable;
    ExpectedServices entries = m_expectations.entries;
    for (ExpectedService &entry : entries) {
        const auto fits = [&](RegistryId each) { return entry.fits(each); };
        const auto home = std::ranges::find_if(homes, fits);
        if (std::ranges::none_of(unseen, fits))
            entry.home = home != homes.end()
                             ? *home
                             : RegistryId(m_session.connection().api.value_or(Api::V3),
                                          entry.layout, entry.root.value_or(QString()));
    }
    receive(Expectations, [entries](HealthMonitor &health) { health.setExpected(entries); });
}

// ---- the past

QFuture<Result<void>> SessionHealth::detectAt(qint64 revision)
{
    if (!m_session.registries().isAutomatic() || m_session.connection().api == Api::V2)
        return ready(Result<void>());
    auto *detection = new PastDetection(RegistryAccess::connectionTo(m_session.registry(), {}));
    detection->setParent(this);
    const QList<RegistryId> known = m_session.registries().readable().keys();
    return detection->run(revision, known)
           | then(this, [this, detection](const Result<void> &result) {
                 RegistryMoves found;
                 for (const RegistryId registry : detection->found())
                     found.insert({registry, registry});
                 detection->deleteLater();
                 m_session.registries().confirm(detection->found());
                 m_session.registries().recall(found);
                 return result || isFutureRevision(result.error()) ? Result<void>() : result;
             });
}

/// The verdict stays ready meanwhile. A past that is still to be read will have the news.
void SessionHealth::mergeSharedNews()
{
    if (!m_requested.testFlag(Past))
        return;
    m_session.history().recentPast() | then(this, [this](const Result<RecentPast> &past) {
        if (past)
            change([past](HealthMonitor &health) { health.merge(*past, {}); });
    });
}

/// For all registries at once, as a cause can span them; and again after each backfill.
void SessionHealth::loadPast()
{
    History &history = m_session.history();
    if (!history.isRecording())
        return;
    const bool isComplete = readiness() != Readiness::Loading;
    if (m_session.freshness() == Session::Freshness::Live
        && !m_requested.testFlag(PastRegistries)) {
        m_requested |= PastRegistries;
        detectAt(0) | then(this, [this](const Result<void> &detected) {
            if (!detected && detected.error().retryable()) // else the present has the same limit
                m_pastError = tr("Registries that have no keys now may be missing. %1")
                                  .arg(detected.error().message());
            m_missing.setFlag(PastRegistries, false);
            loadPast();
        });
    }
    if (!isComplete || m_missing.testFlag(PastRegistries) || !history.isSettled()) {
        m_missing |= Past;
        m_requested.setFlag(Past, false);
        ++m_pastReads;
    } else if (!m_requested.testFlag(Past)) {
        m_requested |= Past;
        history.recentPast() | then(this, [this](const Result<RecentPast> &past) {
            if (!past)
                m_pastError = past.error().message();
            return withAbandonedLeases(past ? *past : RecentPast(), m_session.rows(),
                                       m_session.registry(), this);
        }) | then(this, [this, read = m_pastReads](const RecentPast &past) {
            if (read == m_pastReads)
                receive(Past, [past](HealthMonitor &health) { health.merge(past, {}); });
        });
    }
}

} // namespace EtcdRegistry
