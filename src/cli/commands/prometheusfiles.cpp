// SPDX-License-Identifier: MIT
#include "cli/commands/prometheusfiles.h"

#include "base/databasefile.h"
#include "base/keyvalues.h"
#include "base/plaintext.h"
#include "cli/options/selection.h"
#include "cli/output/output.h"
#include "layout/layouts.h"
#include "model/base/savefile.h"
#include "model/health/review.h"

#include <QElapsedTimer>
#include <QFileInfo>

using namespace std::chrono_literals;

namespace EtcdRegistry::Cli {

constexpr auto firstVerdictPatience = 30s;
constexpr auto metricsRefresh = 5s;

/// The pause after writing a file. It limits the bytes per second as far as `longest` allows, and
/// the share of time spent writing in any case.
static std::chrono::milliseconds pauseAfter(const QElapsedTimer &work, qsizetype bytes,
                                            std::chrono::milliseconds shortest,
                                            std::chrono::milliseconds longest)
{
    constexpr qsizetype bytesPerMs = 500;
    const std::chrono::milliseconds bySize(bytes / bytesPerMs), byWork(4 * work.elapsed());
    return std::clamp<std::chrono::milliseconds>(std::max(std::min(bySize, longest), byWork),
                                                 shortest, 30s);
}

PrometheusFiles::PrometheusFiles(Session &session, const Options &options, Paths paths,
                                 const QStringList &labels, const HistorySharer *sharer)
    : m_session(session)
    , m_options(options)
    , m_paths(std::move(paths))
    , m_sharer(sharer)
    , m_targets(labels)
    , m_startLimit(firstVerdictPatience)
    , m_silenceLimit(firstVerdictPatience)
{
    constexpr qint64 maxMetricsBytes = 256 << 20;
    if (QFile file(m_paths.metrics); QFileInfo(file).isFile() && !isDatabaseFile(file.fileName())
                                     && file.size() < maxMetricsBytes && file.open(QFile::ReadOnly))
        m_earlierMetrics = file.readAll();
    connect(&session.model(), &RegistryModel::updated, this, [this](const RowsUpdatePtr &update) {
        // In the foreground, the first reading of each lease has all rows assessed again.
        constexpr qsizetype manyRows = 2000;
        if (update->rows.size() > manyRows && std::ssize(update->newIndexes) <= manyRows)
            m_session.setBackground(true);
        m_hasNews = true;
        m_hasOtherRows |= !update->added.empty() || !update->changed.empty()
                          || std::ssize(update->newIndexes) != update->rows.size();
        if (m_feedsProxy && m_targetsPause.hasExpired())
            writeTargets();
    });
    connect(&session, &Session::freshnessChanged, this,
            [this, before = std::tuple<Session::Freshness, bool, bool, bool>()]() mutable {
                const std::tuple now(m_session.freshness(), m_session.status().error.has_value(),
                                     m_session.isComplete(), m_session.knowsPast());
                m_hasNews |= std::exchange(before, now) != now;
            });
    connect(&session, &Session::ticked, this, &PrometheusFiles::writeIfDue);
}

void PrometheusFiles::writeIfDue()
{
    // A short silence without an error may be a stall of this process rather than of etcd.
    const bool isUp = isEtcdUp(m_session);
    if (isUp)
        m_silenceLimit.setRemainingTime(metricsRefresh);
    const bool isCertain = isUp || m_session.status().error || m_silenceLimit.hasExpired();
    if (!isUp && (m_session.status().error || !m_targets.text().isEmpty()))
        m_recovery.setRemainingTime(HealthRules::assumedTtl);
    // A registry that is being listed, as after a change of its layout, would seem to be empty.
    // A listing that takes too long must not leave old states in the file.
    if (isUp && m_hasVerdict && !m_session.registries().isComplete()
        && !(m_refresh + inMs(firstVerdictPatience)).hasExpired())
        return;
    if (isCertain && m_metricsPause.hasExpired() && (m_hasNews || m_refresh.hasExpired()))
        writeMetrics();
    if (m_targetsPause.hasExpired())
        writeTargets();
}

void PrometheusFiles::write()
{
    writeMetrics(); // first, so that the time for the targets does not count as etcd's silence
    writeTargets();
}

bool PrometheusFiles::isWritten() const
{
    return (m_paths.metrics.isEmpty() || m_hasVerdict)
           && (m_paths.targets.isEmpty() || !m_targets.text().isEmpty());
}

void PrometheusFiles::writeMetrics()
{
    if (m_paths.metrics.isEmpty())
        return;
    // An early verdict would lack the past, and so end the alerts of the previous run.
    const std::optional<Error> error = m_session.status().error;
    if (error && (error->retryable() || error->code == Error::Code::NoLeader))
        m_startLimit.setRemainingTime(firstVerdictPatience);
    else if (m_session.knowsPast()
             || (m_startLimit.hasExpired()
                 && m_session.freshness() != Session::Freshness::Connecting))
        m_hasVerdict = true;
    if (m_hasVerdict)
        m_earlierMetrics.clear();
    else if (!error && !m_startLimit.hasExpired())
        return;
    QElapsedTimer work;
    work.start();
    QByteArray metrics = lastKnownMetrics(m_earlierMetrics, m_session, m_options);
    if (metrics.isEmpty())
        metrics = prometheusMetrics(services(), m_session, m_options);
    if (m_sharer)
        metrics += sharingMetrics(*m_sharer, m_options);
    save(m_paths.metrics, metrics);
    m_hasNews = false;
    m_metricsPause.setRemainingTime(pauseAfter(work, metrics.size(), 500ms, metricsRefresh));
    m_refresh.setRemainingTime(metricsRefresh);
}

/// The current services, and those that finished last.
std::vector<ServiceStatus> PrometheusFiles::services()
{
    constexpr size_t maxFinished = 100;
    std::vector<ServiceStatus> services = serviceStatuses(m_session, m_options);
    const QDeadlineTimer renewed(HealthRules::lossLifetime);
    for (const ServiceStatus &each : services)
        m_seen.insert(each.service.id(), renewed);
    std::vector<std::pair<QDeadlineTimer, ServiceId>> finished;
    for (const auto &[id, limit] : keyValues(m_seen)) {
        if (limit != renewed)
            finished.emplace_back(limit, id);
    }
    std::ranges::sort(finished, [](const auto &a, const auto &b) { return a.first > b.first; });
    for (size_t i = 0; i < finished.size(); ++i) {
        const auto &[limit, id] = finished[i];
        if (i >= maxFinished || limit.hasExpired())
            m_seen.remove(id);
        else
            services.push_back({{id.nameSpace, id.name, {}, id.registry}, ServiceState::Finished});
    }
    // The session lists finished services for a while too.
    size_t count = 0;
    std::erase_if(services, [&count](const ServiceStatus &each) {
        return each.state == ServiceState::Finished && ++count > maxFinished;
    });
    return services;
}

void PrometheusFiles::writeTargets()
{
    // Once a registry is listed, its rows outlast an outage. Until then, the previous run's list is
    // better than a part.
    const RegistryList &registries = m_session.registries();
    if (m_paths.targets.isEmpty()
        || (m_targets.text().isEmpty()
            && !(registries.isCurrent() && registries.errors().isEmpty() && m_session.knowsPast()))
        || (!registries.isComplete() && isEtcdUp(m_session)))
        return;
    QList<RegistryId> advisory = registries.shown();
    advisory.removeIf([&](RegistryId each) { return !registries.isAdvisory(each); });
    m_hasOtherRows |= std::exchange(m_advisory, advisory) != advisory;
    const bool hasOtherRows = std::exchange(m_hasOtherRows, false);
    Rows rows = m_session.rows();
    if (hasOtherRows && !advisory.isEmpty())
        rows.removeIf([this](const Row &row) {
            return isAdvisory(ServiceId::of(*row.instance), m_session, m_options);
        });
    if (hasOtherRows && m_feedsProxy && !keepEmptiedServices(rows))
        return;
    const bool hasChanged = hasOtherRows && m_targets.update(rows, m_options);
    QElapsedTimer work;
    work.start();
    if ((hasChanged || !QFile::exists(m_paths.targets)) && save(m_paths.targets, m_targets.text()))
        Q_EMIT targetsWritten();
    if (!m_targets.isEmpty() && !std::exchange(m_hasCheckedLabels, true)) {
        for (const QStringList unused = m_targets.unusedFields(); const QString &field : unused) {
            complain(tr("--label %1 labels no target yet. Name a single value by its dotted path, "
                        "such as metadata.team.")
                         .arg(plainLine(field)));
        }
    }
    m_targetsPause.setRemainingTime(pauseAfter(work, hasOtherRows ? m_targets.text().size() : 0,
                                               m_feedsProxy ? 0ms : 500ms, 2300ms));
}

/// Returns false if the previous run's file is to stay.
bool PrometheusFiles::keepEmptiedServices(Rows &rows)
{
    const auto isWanted = [this](const Row &row) { return isSelected(*row.instance, m_options); };
    if (!m_recovery.hasExpired()) {
        m_hasOtherRows = true; // so that the end of the recovery is noticed
        if (m_targets.text().isEmpty() && QFile::exists(m_paths.targets)
            && std::ranges::none_of(std::as_const(rows), isWanted))
            return false;
        m_fed.removeIf([&rows](const Row &row) {
            return !rowsOfService(rows, ServiceId::of(*row.instance)).empty();
        });
        rows += m_fed;
        std::ranges::inplace_merge(rows, rows.end() - m_fed.size(), [](const Row &a, const Row &b) {
            return clusterLess(*a.instance, *b.instance);
        });
    }
    m_fed = rows;
    return true;
}

bool PrometheusFiles::save(const QString &path, const QByteArray &content)
{
    const QString error = savePublicFile(path, content);
    if (!error.isEmpty())
        Q_EMIT failed(error);
    return error.isEmpty();
}

} // namespace EtcdRegistry::Cli
