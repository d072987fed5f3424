// SPDX-License-Identifier: MIT
#include "cli/commands/survey.h"

#include "base/continuation.h"
#include "base/ready.h"
#include "cli/output/output.h"
#include "cli/output/servicestatus.h"
#include "live/livecluster.h"
#include "model/history/history.h"
#include "model/session/sessionedits.h"
#include "model/session/settings.h"

#include <algorithm>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace EtcdRegistry::Cli {

SurveyCommand::SurveyCommand(const Options &options)
    : Command(options)
    , m_session(scopeOf(options))
{
    connect(&m_session, &Session::freshnessChanged, this, &SurveyCommand::awaitListing);
    connect(&m_session.history(), &History::statusChanged, this, &SurveyCommand::awaitListing);
    connect(&m_session, &Session::ticked, this, &SurveyCommand::awaitListing);
    connect(&m_session.edits(), &SessionEdits::settled, this, &SurveyCommand::awaitListing);
    connect(&m_session.model(), &RegistryModel::updated, this, &SurveyCommand::awaitLeases);
    connect(&m_session, &Session::ticked, this, &SurveyCommand::awaitLeases);
    // The rows would get the last readings only with their next periodic update.
    connect(&m_session.live(), &LiveCluster::leasesChecked, this, [this] {
        if (m_afterLeases)
            m_session.flush();
    });
}

void SurveyCommand::start()
{
    m_totalLimit.setRemainingTime(30s);
    m_historyLimit.setRemainingTime(2 * m_options.connection.deadline);
    m_session.health().setExpectations(m_options.expectations);
    if (m_options.isDevelopment)
        m_session.health().setDevelopment(*m_options.isDevelopment);
    m_session.start();
}

void SurveyCommand::surveyFailed(const Error &error)
{
    fail(error);
}

void SurveyCommand::surveyAgain()
{
    m_isListed = false;
    awaitListing();
}

void SurveyCommand::awaitListing()
{
    if (m_isListed)
        return;
    const LiveStatus &status = m_session.status();
    const History &history = m_session.history();
    // During an outage nothing can be added to the history, but what is stored can be read.
    const bool isHistoryReady =
        !history.isEnabled() || (history.isSettled() && m_session.knowsPast())
        || (history.isScratch() && (history.isOpen() ? m_totalLimit : m_historyLimit).hasExpired())
        || (status.error && (history.isOpen() || m_historyLimit.hasExpired()));
    if (status.freshness == Session::Freshness::Connecting && status.error) {
        m_isListed = true;
        surveyFailed(*status.error);
    } else if (m_session.isComplete() && isHistoryReady
               && ((status.freshness == Session::Freshness::Live && m_session.edits().isSettled())
                   || status.error)) {
        m_isListed = true;
        if (m_options.name().isEmpty() || resolveAmong(knownServices(), runningServices(m_session)))
            surveyed();
    }
}

QList<ServiceId> SurveyCommand::knownServices() const
{
    const RowsUpdate &update = *m_session.update();
    QList<ServiceId> known = update.dormant + update.dismissals.keys();
    for (const auto all = update.services + update.unlisted; const ServiceCounts &each : all)
        known += each.id();
    for (const auto &[id, answer] : *update.sharedAnswers) {
        if (!answer.setting.value.isPattern)
            known += id;
    }
    return known;
}

bool SurveyCommand::resolveAmong(QList<ServiceId> services, const QList<ServiceId> &running)
{
    m_options.includesNamesakes = false;
    m_options.context.learn(services, m_session.registries().shown());
    const NameFit fit = resolveName(services, m_options);
    if (fit <= NameFit::Namesake)
        return true;
    m_options.fit = fit;
    services.removeIf([this](const ServiceId &id) { return !isSelected(id, m_options); });
    // What a literal name or --url leaves open is for each command to decide.
    if (fit < NameFit::Widened && m_options.url.isEmpty() && refuse(ambiguity(services, m_options)))
        return false;
    // Otherwise a full name would come to mean another service once its own is gone.
    m_options.fit = std::max(fit, NameFit::AnyLayout);
    m_options.includesNamesakes = m_options.scope.showsNamesakes
                                  && (m_options.coversAll() || m_options.detectsRegistries())
                                  && resolveName(running, m_options) >= m_options.fit;
    return true;
}

Rows SurveyCommand::selectedRows() const
{
    Rows rows = m_session.rows();
    rows.removeIf([this](const Row &row) { return !isSelected(*row.instance, m_options); });
    return rows;
}

void SurveyCommand::checkLeases(std::function<void()> next, RowTest needsCheck)
{
    // About a fifth of a core on etcd. Few queries are in flight, so slow responses lower the rate.
    constexpr int oneShotBudget = 2000;
    const Settings settings;
    m_session.setLeaseBudget(settings.leaseBudget.isSet() ? settings.leaseBudget.value()
                                                          : oneShotBudget);
    m_afterLeases = std::move(next);
    m_needsCheck = std::move(needsCheck);
    m_fewestUnchecked = std::numeric_limits<qsizetype>::max();
    m_totalLimit.setRemainingTime(1min);
    m_session.flush();
    awaitLeases();
}

void SurveyCommand::awaitLeases()
{
    constexpr qsizetype maxUrgent = 50;
    if (!m_afterLeases)
        return;
    QList<InstanceId> unchecked;
    const Rows rows = selectedRows();
    for (const Row &row : rows) {
        if (row.isUnchecked && (!m_needsCheck || m_needsCheck(row)))
            unchecked.append(row.instance->id());
    }
    if (unchecked.size() < m_fewestUnchecked) {
        m_fewestUnchecked = unchecked.size();
        m_progressLimit.setRemainingTime(m_options.connection.deadline);
        if (rows.size() < m_session.rows().size() || m_needsCheck)
            m_session.setOnScreen(unchecked.mid(0, maxUrgent));
    }
    if (unchecked.isEmpty() || m_progressLimit.hasExpired() || m_totalLimit.hasExpired()
        || m_session.freshness() == Session::Freshness::Stale)
        std::exchange(m_afterLeases, {})();
}

bool SurveyCommand::reportGaps() const
{
    QStringList errors = m_session.errors();
    if (!m_session.history().isScratch()) {
        errors += m_session.health().pastProblems();
        if (const QString &warning = m_session.history().shared().warning; !warning.isEmpty())
            complain(warning);
    } else if (const QString warning = m_session.health().pastWarning(); !warning.isEmpty()) {
        complain(warning);
    }
    if (const auto &error = m_session.status().error)
        errors.append(tr("The results may be out of date. %1").arg(error->message()));
    const QStringList lines =
        errors + m_session.registries().gaps() + m_session.registries().limits();
    std::ranges::for_each(lines, complainOnce);
    if (const QString text = m_session.registries().found().unrecognisedText();
        !text.isEmpty() && m_session.registries().isAutomatic()
        && (m_options.name().isEmpty() || selectedRows().isEmpty()))
        complainOnce(text);
    return errors.isEmpty() && !isWrongPassword(m_session.registries().refusal(), m_options);
}

void SurveyCommand::finishWithoutMatch(bool hasService)
{
    const bool isWrongUrl = hasService && !m_options.url.isEmpty();
    if (isWrongUrl)
        complain(tr("No instance of %1 has the URL %2.").arg(m_options.name(), m_options.url));
    (isWrongUrl ? ready(NothingFound) : reportNothingFound())
        | then(this, [this](ExitStatus status) {
              const bool isPrinted =
                  m_options.output != Options::Output::Json || print(jsonArray({}));
              finish(reportGaps() && isPrinted ? status : Failed);
          });
}

QFuture<ExitStatus> SurveyCommand::reportNothingFound(const std::optional<QString> &headline)
{
    const QString where = m_options.connection.toString(), name = m_options.name();
    if (m_session.status().error) {
        complainOnce(headline.value_or(
            tr("No matching service could be read from %1. Its current state is unknown.")
                .arg(where)));
        return ready(NothingFound);
    }
    const QString usual = !name.isEmpty()
                              ? tr("No service named %1 is registered on %2.").arg(name, where)
                          : m_session.registries().found().unrecognisedText().isEmpty()
                              ? tr("No service is registered on %1.").arg(where)
                              : tr("No service was recognised on %1.").arg(where);
    return nearMisses(&m_session)
           | then(this, [this, text = headline.value_or(usual)](const NearMisses &misses) {
                 return reportMiss(text, misses);
             });
}

ServiceSearch::ServiceSearch(const Options &options, QObject *parent)
    : SurveyCommand(options)
{
    setParent(parent);
}

QFuture<Result<void>> ServiceSearch::run()
{
    m_promise.start();
    start();
    return m_promise.future();
}

void ServiceSearch::conclude(const Result<void> &result)
{
    m_promise.addResult(result);
    m_promise.finish();
}

} // namespace EtcdRegistry::Cli
