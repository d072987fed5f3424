// SPDX-License-Identifier: MIT
#include "model/session/session.h"

#include "etcd/etcderror.h"
#include "layout/layouts.h"
#include "layout/succession.h"
#include "layout/titledlayout.h"
#include "model/health/rowkeeper.h"
#include "model/history/history.h"
#include "model/history/pastdetection.h"
#include "model/journal/journal.h"
#include "model/rows/permanentkeys.h"
#include "model/session/sessionedits.h"
#include "registryaccess.h"

namespace EtcdRegistry {

// How a session supplies the verdict with the past and with the user's choices.

void Session::restore(ServiceRecords records)
{
    // A service outside the connection's namespace is not listed, and would seem down.
    const auto isOutside = [this](const auto &entry) {
        const QString &scope = connection().nameSpace;
        return entry.first.registry == m_registries.own() && !scope.isEmpty()
               && !isBelow(entry.first.nameSpace, scope);
    };
    std::erase_if(records.shortages, isOutside);
    std::erase_if(records.expectations, isOutside);
    // A registry whose services are all down has no keys by which it could be detected.
    RegistryMoves registries;
    for (const auto &[id, shortage] : records.shortages) {
        const RegistryId current =
            shortage.departures.isEmpty()
                ? RegistryId()
                : detectedRegistry(id.registry, entryOf(*shortage.departures.constLast().instance));
        registries.insert({id.registry, current.isNull() ? successorOf(id.registry) : current});
    }
    for (const auto &entry : records.expectations)
        registries.insert({entry.first.registry, successorOf(entry.first.registry)});
    m_registries.keepMonitoring(records.monitored);
    m_registries.recall(registries);
    QMetaObject::invokeMethod(m_keeper, [this, records] {
        m_keeper->restore(records);
        QMetaObject::invokeMethod(this, [this] { // after the update that has them
            m_stored = Stored::Loaded;
            Q_EMIT freshnessChanged();
        });
    });
}

void Session::noteKnownInstances(const RowsUpdatePtr &update)
{
    const Rows &rows = update->registered;
    bool hasAny = false;
    for (auto row = rows.cbegin(); row != rows.cend() && !hasAny;) {
        const RegistryId registry = row->instance->registry;
        const auto end = std::partition_point(row, rows.cend(), [registry](const Row &each) {
            return each.instance->registry == registry;
        });
        hasAny = !isInferred(registry)
                 && std::any_of(row, end, [](const Row &each) { return !each.ours; });
        row = end;
    }
    m_registries.setHasKnownInstances(hasAny);
    keepMonitoring();
}

/// A registry that counts keeps counting, whatever appears beside it later.
void Session::keepMonitoring()
{
    if (m_paused || m_registries.newlyMonitored().isEmpty() || !m_registries.isCurrent())
        return;
    flush() | then(this, [this] { // the rows of the last listing may be on their way
        const QSet<RegistryId> added = m_registries.newlyMonitored();
        if (added.isEmpty() || !m_registries.isCurrent())
            return;
        m_registries.keepMonitoring(added);
        if (m_serviceFile)
            QMetaObject::invokeMethod(m_serviceFile, [file = m_serviceFile, added] {
                file->store({.monitored = added});
            });
    });
}

void Session::answer(const QList<ServiceId> &services,
                     const std::optional<Expectation> &expectation, const QList<Lifetime> &only,
                     bool keepsMinimum)
{
    using enum JournalEntry::What;
    if (services.isEmpty())
        return;
    const auto before = std::make_shared<ServiceRecords>(); // only m_thread uses it
    QMetaObject::invokeMethod(m_keeper, [=, this] {
        *before = m_keeper->answer(services, expectation, only, keepsMinimum);
    });
    const auto what = !expectation              ? Dismissed
                      : expectation->isOptional ? MadeOptional
                                                : MinimumSet;
    QMetaObject::invokeMethod(m_journal, [=, this] {
        m_journal->recordAnswer(services, what, expectation.value_or(Expectation()).minimum);
    });
    const auto undo = [this, before] {
        QMetaObject::invokeMethod(m_keeper, [this, before] {
            m_keeper->undo(*before);
            QMetaObject::invokeMethod(m_journal, [this, undone = QMap(before->dismissals).keys()] {
                m_journal->recordAnswer(undone, JournalEntry::What::AnswerUndone);
            });
        });
    };
    m_edits->undoStack().add({.undoAnswer = undo, .answered = services, .setting = expectation});
}

void Session::acceptPermanent(const QList<InstanceId> &instances)
{
    const QSet<InstanceId> wanted(instances.begin(), instances.end());
    KeysByService keys;
    for (const Row &row : rows()) {
        if (canAcceptPermanent(row) && wanted.contains(row.instance->id()))
            keys[ServiceId::of(*row.instance)].insert(row.instance->key());
    }
    if (keys.empty())
        return;
    const auto set = [this, keys](bool isAccepted) {
        using enum JournalEntry::What;
        QMetaObject::invokeMethod(
            m_keeper, [this, keys, isAccepted] { m_keeper->setPermanent(keys, isAccepted); });
        QMetaObject::invokeMethod(m_journal, [this, services = QMap(keys).keys(), isAccepted] {
            m_journal->recordAnswer(services, isAccepted ? PermanentAccepted : AnswerUndone);
        });
    };
    set(true);
    m_edits->undoStack().add({.undoAnswer = [set] { set(false); }, .answered = QMap(keys).keys()});
}

void Session::forget(const ServiceId &service)
{
    QMetaObject::invokeMethod(m_keeper, [=, this] { m_keeper->answer({service}, {}, {}); });
}

void Session::undismiss(const ServiceId &service)
{
    QMetaObject::invokeMethod(m_keeper, [=, this] {
        m_keeper->undo({.dismissals = {{service, {}}}});
    });
}

void Session::setDevelopment(std::optional<bool> isDevelopment)
{
    QMetaObject::invokeMethod(m_keeper, [=, this] { m_keeper->setDevelopment(isDevelopment); });
}

void Session::setExpectations(const ExpectationsFile &file)
{
    if (file.path == m_expectations.path)
        return;
    m_expectations = file;
    m_awaitsExpectations = !file.path.isEmpty();
    m_expectedIn.reset();
    m_expectationsTimer.start(std::chrono::seconds(1));
    rereadExpectations();
}

void Session::rereadExpectations()
{
    if (m_expectations.isOutdated()) {
        m_expectations.read();
        m_expectedIn.reset();
    }
    applyExpectations();
}

void Session::applyExpectations()
{
    const QList<RegistryId> readable = m_registries.readable().keys();
    if (!m_registries.isComplete() || std::exchange(m_expectedIn, readable) == readable)
        return;
    QList<RegistryId> unseen = m_registries.shown() + m_registries.choices().keys(false);
    unseen.removeIf([&](RegistryId each) { return readable.contains(each); });
    const QList<RegistryId> homes = QList{m_model.mainRegistry()} + readable;
    ExpectedServices entries = m_expectations.entries;
    for (ExpectedService &entry : entries) {
        const auto fits = [&](RegistryId each) { return entry.fits(each); };
        const auto home = std::ranges::find_if(homes, fits);
        if (std::ranges::none_of(unseen, fits))
            entry.home = home != homes.end()
                             ? *home
                             : RegistryId(connection().api.value_or(Api::V3), entry.layout,
                                          entry.root.value_or(QString()));
    }
    QMetaObject::invokeMethod(m_keeper, [this, entries] { m_keeper->setExpected(entries); });
    flush() | then(this, [this] {
        m_awaitsExpectations = false;
        Q_EMIT freshnessChanged();
    });
}

QFuture<void> Session::flush()
{
    const auto promise = std::make_shared<QPromise<void>>();
    promise->start();
    QMetaObject::invokeMethod(m_keeper, [this, promise] {
        m_keeper->flush();
        QMetaObject::invokeMethod(this, [promise] { promise->finish(); }); // behind the update
    });
    return promise->future();
}

QFuture<QString> Session::saveServices()
{
    if (!m_serviceFile)
        return ready(QString());
    const auto promise = std::make_shared<QPromise<QString>>();
    promise->start();
    QMetaObject::invokeMethod(m_keeper, [file = m_serviceFile, promise] { // behind the changes
        QMetaObject::invokeMethod(file, [file, promise] {
            file->flush();
            promise->addResult(file->error());
            promise->finish();
        });
    });
    return promise->future();
}

QFuture<Result<void>> Session::detectAt(qint64 revision)
{
    if (!m_registries.isAutomatic() || connection().api == Api::V2)
        return ready(Result<void>());
    PastDetection *detection = m_detections
                                   .emplace_back(std::make_unique<PastDetection>(
                                       RegistryAccess::connectionTo(registry(), {})))
                                   .get();
    return detection->run(revision) | then(this, [this, detection](const Result<void> &result) {
               for (const RegistryId registry : detection->found())
                   m_registries.offer(registry);
               QTimer::singleShot(0, this, [this, detection] {
                   std::erase_if(m_detections,
                                 [detection](const auto &each) { return each.get() == detection; });
               });
               updateStatus();
               return result || isFutureRevision(result.error()) ? Result<void>() : result;
           });
}

bool Session::knowsPast() const
{
    return !m_history->isRecording() || m_past == Stored::Loaded;
}

QStringList Session::pastProblems() const
{
    QStringList problems = m_history->problems();
    if (!m_pastError.isEmpty() && !problems.contains(m_pastError))
        problems += m_pastError;
    return problems;
}

QString Session::pastWarning() const
{
    const QString problems =
        knowsPast() ? pastProblems().join(u' ') : tr("The past has not been read yet.");
    return problems.isEmpty() ? QString() : tr("Earlier losses may be missing. %1").arg(problems);
}

/// For all registries at once, as a cause can span them; and again after each backfill.
void Session::loadPast()
{
    if (!m_history->isRecording())
        return;
    if (m_pastRegistries == Stored::Waiting && isComplete() && freshness() == Freshness::Live) {
        m_pastRegistries = Stored::Loading;
        detectAt(0) | then(this, [this](const Result<void> &detected) {
            if (!detected && detected.error().retryable()) // else the present has the same limit
                m_pastError = tr("Registries that have no keys now may be missing. %1")
                                  .arg(detected.error().message());
            m_pastRegistries = Stored::Loaded;
            loadPast();
        });
    }
    if (m_pastRegistries != Stored::Loaded || !isComplete() || !m_history->isSettled()) {
        m_past = Stored::Waiting;
        return;
    }
    if (m_past != Stored::Waiting)
        return;
    m_past = Stored::Loading;
    m_history->recentPast()
        | then(this, [this, read = ++m_pastReads](const Result<RecentPast> &past) {
              if (!past)
                  m_pastError = past.error().message();
              QMetaObject::invokeMethod(m_keeper, [this, past, read] {
                  m_keeper->merge(past ? *past : RecentPast());
                  QMetaObject::invokeMethod(this, [this, read] { // after the update that has it
                      if (m_past == Stored::Loading && read == m_pastReads)
                          m_past = Stored::Loaded;
                      Q_EMIT freshnessChanged();
                  });
              });
          });
}

} // namespace EtcdRegistry
