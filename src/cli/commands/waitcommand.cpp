// SPDX-License-Identifier: MIT
#include "cli/commands/waitcommand.h"

#include "base/continuation.h"
#include "base/plaintext.h"
#include "cli/commands/historycommands.h"
#include "cli/commands/restartcheck.h"
#include "cli/commands/storeddrains.h"
#include "cli/options/waitresult.h"
#include "cli/output/editoutput.h"
#include "cli/output/output.h"
#include "cli/output/resulttable.h"
#include "cli/output/servicestatus.h"
#include "layout/semantics.h"
#include "live/livecluster.h"
#include "model/facts/detectionnotes.h"
#include "model/health/review.h"
#include "model/history/history.h"
#include "model/rows/rowoverlay.h"
#include "model/session/sessionedits.h"

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace EtcdRegistry::Cli {

CommandFactory WaitCommand::parse(CommandLine &line)
{
    const Condition condition{std::max(line.minimum(u"--gone"_s), 1), line.isSet(u"only"_s),
                              line.isSet(u"gone"_s), line.isSet(u"renewed"_s), line.timeLimit()};
    line.readFilter();
    if (condition.isGone
        && (condition.isExclusive || condition.needsRenewal || line.isSet(u"min"_s)))
        line.fail(CommandLine::tr("--gone can't be used with --min, --only or --renewed."));
    // A misunderstood filter matches nothing, which would open the gate.
    if (const QStringList hints = line.options.filter.hints({});
        condition.isGone && !hints.isEmpty())
        line.fail(u"--where: "_s + hints.join(u' '));
    return factoryOf<WaitCommand>(condition);
}

WaitCommand::WaitCommand(const Options &options, const Condition &condition)
    : Command(options)
    , m_condition(condition)
    , m_session(scopeOf(options))
{
    if (condition.isGone || (!options.filter.isEmpty() && StoredDrains::mayExist()))
        m_session.storeServicesIn(ServiceFile::defaultFolder(), ServiceFile::Access::OnlyDrains);
    if (condition.isGone && !options.filter.isEmpty())
        m_deletedKeys.emplace(m_session).readPastFor(options);
    if (condition.needsRenewal) {
        replayPast(m_session);
        m_session.history().keepTo([](RegistryId) { return false; }); // until count() knows which
    }
    connect(&m_session.edits(), &SessionEdits::settled, this, &WaitCommand::update);
    connect(&m_session.model(), &RegistryModel::updated, this, &WaitCommand::update);
    connect(&m_session, &Session::freshnessChanged, this, &WaitCommand::update);
    connect(&m_renewals, &RenewalCheck::renewed, this, &WaitCommand::update);
    connect(&m_session, &Session::ticked, this, [this] {
        if (((m_hasUnchecked || m_hasVersion) && isMet()) || !m_restarting.isEmpty()
            || needsDeletedKeys())
            update();
        const auto &error = m_session.status().error;
        if (!isEnding())
            showProgress(tr("%1 s: %2")
                             .arg(QString::number(m_elapsed.elapsed() / 1000),
                                  isCurrent() ? summary()
                                  : error     ? error->message()
                                              : tr("Waiting for etcd.")));
    });
}

void WaitCommand::start()
{
    m_elapsed.start();
    if (const auto limit = m_condition.timeLimit) {
        // A limit that is too short to read the cluster still allows one look.
        const auto lookTime =
            *limit < 1s || m_deletedKeys ? 3 * m_options.connection.deadline : 0ms;
        callAfter(*limit, [this] {
            m_isLastLook = true;
            update();
        });
        callAfter(*limit + lookTime,
                  [this] { readNewDrains() | then(this, [this] { timeOut(); }); });
    }
    if (m_session.registries().isAutomatic())
        searchAfter(5s);
    m_session.start();
}

/// On a busy cluster, the session alone can take minutes to notice a new registry.
void WaitCommand::searchAfter(std::chrono::seconds pause)
{
    callAfter(pause, [this, pause] {
        if (m_rows.isEmpty() && isCurrent())
            QMetaObject::invokeMethod(&m_session.live(), &LiveCluster::detect);
        searchAfter(std::min<std::chrono::seconds>(pause + 2s, 1min));
    });
}

void WaitCommand::update()
{
    if (isEnding())
        return;
    const auto &error = m_session.status().error;
    if (error && !error->retryable() && m_session.freshness() == Session::Freshness::Connecting) {
        if (m_options.isJson())
            printResult(false, error->message());
        return fail(*error);
    }
    if (m_session.isComplete())
        count();
    if (m_session.knowsPast())
        std::ranges::for_each(unreadPast(), complainOnce);
    if (m_session.isComplete() && !error && !m_wasSeen && !m_misses && !m_isSearching)
        explainAbsence();
    findDeletedKeys();
    if (error && m_isLastLook)
        timeOut();
    else if (hasResult())
        readNewDrains() | then(this, [this] { decide(); });
    else if (m_session.isComplete() && !m_isLastLook && !isMet()
             && !m_hasUnchecked) // it has to wait
        m_session.learnSpares();
}

/// A drain is logged before it deletes a key, so the log tells such a deletion from an exit.
QFuture<void> WaitCommand::readNewDrains()
{
    if (!m_condition.isGone || m_seen.isEmpty())
        return m_session.flush();
    return m_session.edits().editor().reload()
           | then(this, [this](const Result<void> &) { return m_session.flush(); });
}

void WaitCommand::select()
{
    m_services = runningServices(m_session);
    m_options.context.learn(m_services, m_session.registries().shown());
    m_bestFit = std::max(m_bestFit, resolveName(m_services, m_options));
    // A name that omits its namespace or root can keep the gate closed, but never open it.
    if (m_bestFit >= (m_condition.isGone ? NameFit::AnyRoot : NameFit::AnyLayout))
        m_options.fit = m_bestFit;
    m_services.removeIf([this](const ServiceId &id) { return !isSelected(id, m_options); });
    m_rows.clear();
    for (const ServiceId &id : std::as_const(m_services))
        std::ranges::copy(rowsOfService(m_session.rows(), id), std::back_inserter(m_rows));
    // Only its weight is left. A key that a drain has deleted counts until its lease ends.
    m_rows.removeIf([](const Row &row) {
        return row.isDeleted && !isDrainedByDeletion(row.instance->registry);
    });
    m_wasSeen |= !m_rows.isEmpty();
}

void WaitCommand::explainAbsence()
{
    m_isSearching = true;
    if (m_condition.isGone) // goneDoubt() looks for the name in any registry's past
        m_session.history().keepTo({});
    nearMisses(&m_session) | then(this, [this](const NearMisses &misses) {
        m_misses = misses;
        m_isSearching = false;
        if (!m_wasSeen && isWrongPassword(misses.refusal, m_options))
            return abandon(Failed, unreadStoreText(*misses.refusal));
        if (!m_wasSeen && !m_condition.isGone)
            complainOnce(namesakeText(misses.services, m_options));
        update();
    });
}

void WaitCommand::count()
{
    constexpr qsizetype maxUrgent = 50;
    select();
    const Condition &condition = m_condition;
    const bool countsDrained = m_options.filter.asksFor(InstanceState::Drained);
    Rows candidates;
    QList<InstanceId> undecided;
    m_others.clear();
    m_unproven = 0;
    m_unplaced = m_session.edits().addresses().undecided(m_rows, m_options.filter);
    auto unplaced = m_unplaced.cbegin();
    for (const Row &row : std::as_const(m_rows)) {
        bool matches = m_options.filter.matches(row);
        m_hasMatched |= matches;
        if (unplaced != m_unplaced.cend() && unplaced->instance == row.instance) {
            matches = condition.isGone; // the gate stays closed
            ++unplaced;
        }
        if (condition.isGone && isDrainedByDeletion(row.instance->registry))
            m_seen.insert(row.instance->id());
        // If the filter depends on a lease that is not checked yet, the gate stays closed.
        using enum InstanceState;
        if (row.state == Unchecked
            && std::ranges::any_of(std::array{Alive, Late, Expiring}, [&](InstanceState state) {
                   return m_options.filter.matches({row, state}) != matches;
               })) {
            undecided += row.instance->id();
            matches = condition.isGone;
        }
        if (!matches)
            m_others += row;
        const bool isWanted =
            isServing(*row.instance) || (countsDrained && row.state == Drained && !row.isDeleted);
        if (!matches || condition.isGone || !isWanted)
            continue;
        if (row.isUnchecked)
            undecided += row.instance->id();
        // A filter such as state:late asks for late instances.
        const bool isLate = row.state == Late || row.state == Expiring;
        if (isLate && m_options.filter.matches({row, Alive}))
            ++m_unproven;
        else
            candidates += row;
    }
    // No client sees both stores.
    QSet<size_t> inV2, inV3;
    for (const Row &row : std::as_const(candidates))
        (row.instance->api == Api::V2 ? inV2 : inV3) += addressHash(*row.instance);
    const Api counted = inV2.size() > inV3.size() ? Api::V2 : Api::V3;
    m_isInBothStores =
        candidates.removeIf([counted](const Row &row) { return row.instance->api != counted; }) > 0;
    if (condition.needsRenewal) {
        holdBackRestarts(candidates);
        // A heartbeat from early in a long rollout says little.
        m_renewals.update(condition.isExclusive && !m_others.isEmpty() ? Rows() : candidates,
                          condition.minimum);
    }
    QSet<size_t> serving;
    for (const Row &row : std::as_const(candidates)) {
        if (row.isUnchecked || (condition.needsRenewal && !m_renewals.hasRenewed(*row.instance)))
            ++m_unproven;
        else
            serving += addressHash(*row.instance);
    }
    m_hasUnchecked = !undecided.isEmpty();
    const qsizetype deleted = m_deleted ? m_deleted->size() : 0;
    m_hasMatched |= deleted > 0;
    m_matching = condition.isGone ? m_rows.size() - m_others.size() + deleted : serving.size();
    m_session.setOnScreen(undecided.mid(0, maxUrgent));
}

/// Such a process counts only with a heartbeat after it has outlived a short life.
void WaitCommand::holdBackRestarts(Rows &candidates)
{
    m_restarting.clear();
    for (const ServiceId &id : std::as_const(m_services))
        m_restarting += restartingAddresses(*m_session.update(), id, m_options.filter, m_start);
    // Only then can the past show a loop, so it is not read otherwise.
    m_hasVersion =
        m_hasVersion || std::ranges::any_of(std::as_const(candidates), [](const Row &row) {
            return row.instance->api == Api::V3 && !versionOf(*row.instance).isEmpty();
        });
    if (m_hasVersion)
        m_session.history().keepTo([services = m_services](RegistryId registry) {
            return std::ranges::count(services, registry, &ServiceId::registry) > 0;
        });
    candidates.removeIf(
        [this](const Row &row) { return m_restarting.contains(addressHash(*row.instance)); });
}

bool WaitCommand::awaitsPast() const
{
    return m_hasVersion && !m_session.knowsPast() && !m_isLastLook && !m_elapsed.hasExpired(30'000);
}

/// Whether a drain on another machine may have deleted matching keys, whose owners still run.
bool WaitCommand::needsDeletedKeys() const
{
    const auto mayHaveSome = [](const ServiceId &id) { return isDrainedByDeletion(id.registry); };
    return m_deletedKeys
           && (m_deleted ? !m_deleted->isEmpty()
                         : m_services.isEmpty() || std::ranges::any_of(m_services, mayHaveSome));
}

QStringList WaitCommand::unreadPast() const
{
    return needsDeletedKeys() ? m_deletedKeys->unreadPast(m_services) : QStringList();
}

void WaitCommand::findDeletedKeys()
{
    if (!needsDeletedKeys() || !m_session.isComplete() || !unreadPast().isEmpty()
        || std::exchange(m_isFindingDeleted, true))
        return;
    const auto isWanted = [this](const Row &row) {
        return !m_seen.contains(row.instance->id()) && isSelected(*row.instance, m_options)
               && m_options.filter.matches(row);
    };
    m_deletedKeys->alive(m_deletedKeys->candidates(isWanted))
        | then(this, [this](const Result<Rows> &found) {
              callAfter(1s, [this] { m_isFindingDeleted = false; });
              if (!found)
                  return complainOnce(found.error().message());
              m_deleted = *found;
              update();
          });
}

bool WaitCommand::isCurrent() const
{
    return m_session.isComplete() && m_session.registries().isCurrent()
           && m_session.edits().isSettled() && (m_deleted || !needsDeletedKeys())
           && m_session.errors().isEmpty() && (m_wasSeen || !m_isSearching);
}

bool WaitCommand::isMet() const
{
    const Condition &condition = m_condition;
    return condition.isGone
               ? m_matching == 0
               : m_matching >= condition.minimum && (!condition.isExclusive || m_others.isEmpty());
}

bool WaitCommand::checkDecidable()
{
    if (isEnding())
        return false;
    const bool isGone = m_condition.isGone;
    const auto isEndless = [this](const Row &row) {
        return row.isDeleted && !row.instance->hasTtl && m_options.filter.matches(row);
    };
    QString refusal = m_options.filter.fault();
    if (refusal.isEmpty())
        refusal = isGone ? goneDoubt() : ambiguity(m_services, m_options);
    // A field may have left with the instances that have matched.
    if (refusal.isEmpty() && isMet() && !(isGone && m_hasMatched))
        refusal = m_options.filter.review(m_rows).refusal;
    if (!refusal.isEmpty()) {
        abandon(WrongUsage, refusal);
    } else if (isGone && std::ranges::any_of(m_rows, isEndless)) {
        abandon(Failed, tr("A drain has deleted a permanent key of %1, so nothing shows when its "
                           "process stops. Check the process itself.")
                            .arg(m_options.name()));
    } else if (isGone && !m_wasSeen
               && (!isSearchComplete(m_session)
                   || !m_session.registries().readable().key(true).isNull())) {
        abandon(Failed, tr("%1 may be among the keys that could not be read. Name its layout and "
                           "namespace, or ask for read access.")
                            .arg(m_options.name()));
    } else if (isGone || m_condition.isExclusive) {
        complainOnce(unknownAddressText(m_unplaced, m_options));
        std::ranges::for_each(deletedKeyTexts(m_deleted.value_or(Rows()), m_options), complainOnce);
    }
    return !isEnding();
}

QString WaitCommand::goneDoubt() const
{
    if (m_hasMatched || !isMet())
        return {};
    if (m_wasSeen) {
        const QString doubt = m_options.filter.doubt(m_rows);
        return doubt.isEmpty() ? doubt : (m_options.filter.hints(m_rows) << doubt).join(u' ');
    }
    const QString name = m_options.name();
    if (const QString namesakes = namesakeText(m_misses.value_or(NearMisses()).services, m_options);
        !namesakes.isEmpty())
        return namesakes;
    if (const QString own = m_options.connection.layout;
        m_options.namesLayout && !m_options.coversAll() && layoutInPath(name).value_or(own) != own)
        return tr("%1 is not in the layout %2. Remove the layout from the name or the connection.")
            .arg(name, own);
    QList<ServiceId> similar =
        mistakenFor(name, runningServices(m_session), m_options.connection.nameSpace);
    // NAME has left no trace, while a service that is spelt almost alike has a matching instance.
    const auto isNamed = [this](const ServiceId &id) { return isSelected(id, m_options); };
    const auto matches = [this](const Row &row) { return m_options.filter.matches(row); };
    const QHash<ServiceId, ServicePast> &pasts = m_session.update()->pasts;
    if (m_deleted && m_misses && std::none_of(pasts.keyBegin(), pasts.keyEnd(), isNamed))
        std::ranges::copy_if(
            m_misses->services, std::back_inserter(similar), [&](const ServiceId &id) {
                return !similar.contains(id)
                       && std::ranges::any_of(rowsOfService(m_session.rows(), id), matches);
            });
    return similar.isEmpty()
               ? QString()
               : tr("%1 selects no service, but resembles %2. Check the name and namespace.")
                     .arg(name, fullNames(similar, m_options));
}

bool WaitCommand::hasResult()
{
    // Once the condition holds, further leases only complete the count, which is worth a moment.
    const bool awaitsLeases = m_hasUnchecked && (!isMet() || !m_elapsed.hasExpired(5000));
    return isCurrent() && checkDecidable() && (isMet() || m_isLastLook) && !awaitsLeases
           && !awaitsPast();
}

void WaitCommand::decide()
{
    if (hasResult())
        report(isMet() ? Done : NothingFound);
}

void WaitCommand::timeOut()
{
    decide();
    if (isEnding())
        return;
    if (isCurrent())
        return report(isMet() ? Done : NothingFound);
    QStringList sentences = m_session.errors() + unreadPast();
    if (const auto &error = m_session.status().error)
        sentences += error->message();
    if (m_wasSeen)
        sentences += tr("Last seen: %1").arg(summary());
    abandon(Failed, tr("Timed out without a current view of %1. %2")
                        .arg(m_options.connection.toString(), sentences.join(u' '))
                        .trimmed());
}

QString WaitCommand::summary() const
{
    const QString name = m_options.name();
    const QString matching = QString::number(m_matching);
    if (m_rows.isEmpty() && m_matching == 0)
        return tr("%1 is not registered.").arg(name);
    if (m_condition.isGone)
        return tr("%1: %2 matching, %3 not matching.")
            .arg(name, matching, QString::number(m_others.size()));
    QString counts = tr("%1: %2 matching in traffic (%3 needed), %4 not matching.")
                         .arg(name, matching, QString::number(m_condition.minimum),
                              QString::number(m_others.size()));
    if (!m_restarting.isEmpty())
        counts = tr("%1 Not counted because of restarts, until they have run for %2 minutes: %3.")
                     .arg(counts, QString::number(HealthRules::shortLife.count()),
                          QString::number(m_restarting.size()));
    return m_unproven == 0 ? counts
                           : tr("%1 Not counted without a heartbeat: %2.")
                                 .arg(counts, QString::number(m_unproven));
}

void WaitCommand::report(ExitStatus status)
{
    constexpr qsizetype maxListed = 10;
    showProgress({});
    const bool isMet = status == Done;
    QStringList notes;
    if (!isMet) {
        notes += tr("Timed out. %1").arg(summary());
        QSet<InstanceId> others;
        for (const Row &row : std::as_const(m_others))
            others += row.instance->id();
        const auto matches = [&others](const Row &row) {
            return !others.contains(row.instance->id());
        };
        Rows rows =
            m_rows + m_deleted.value_or(Rows()); // those that keep the gate closed come first
        std::stable_partition(rows.begin(), rows.end(),
                              [&](const Row &row) { return matches(row) == m_condition.isGone; });
        for (const Rows listed = rows.mid(0, maxListed); const Row &row : listed)
            notes += u"  %1: %2  %3  %4"_s.arg(matches(row) ? tr("matching") : tr("not matching"),
                                               addressText(*row.instance), stateWord(row.state),
                                               versionOf(*row.instance));
        if (m_isInBothStores)
            notes += tr("v2 and v3 are counted separately, because no client sees both.");
        notes += m_session.registries().gaps() + m_session.registries().limits();
    } else if (!m_wasSeen && !m_hasMatched) {
        notes += tr("No instance of %1 was seen. Check the name if you expected one.")
                     .arg(m_options.name());
    }
    if (isMet && m_hasVersion)
        notes += m_session.health().pastWarning();
    if (isMet && m_deleted && !m_hasMatched)
        notes += m_deletedKeys->limitText(m_services);
    if (!m_wasSeen && m_misses && namesakeText(m_misses->services, m_options).isEmpty())
        notes += suggestion(m_misses->services, m_options);
    notes += choiceNote(m_services, m_options);
    if (m_matching == 0)
        notes += m_options.filter.hints(m_rows);
    for (const QString &note : std::as_const(notes))
        complainOnce(note);
    finish(printResult(isMet, summary()) ? status : Failed);
}

void WaitCommand::abandon(ExitStatus status, const QString &reason)
{
    complain(reason);
    if (m_options.isJson())
        printResult(false, reason);
    finish(status);
}

bool WaitCommand::printResult(bool isMet, const QString &message) const
{
    if (m_options.output == Options::Output::Default)
        return !isMet || print(plainText(message).toUtf8() + '\n');
    ResultTable table(m_options, {u"NAME"_s, u"RESULT"_s});
    table.add(isMet ? m_options.name() : QString(), {m_options.name(), message}, [&] {
        return waitResultJson(m_options.name(), message, isMet, m_matching, m_others.size());
    });
    return print(table.text());
}

} // namespace EtcdRegistry::Cli
