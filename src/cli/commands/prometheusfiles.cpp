// SPDX-License-Identifier: MIT
#include "cli/commands/prometheusfiles.h"

#include "cli/output/prometheus.h"
#include "model/base/savefile.h"
#include "model/health/rules.h"

#include <QElapsedTimer>
#include <QFile>

using namespace std::chrono_literals;

namespace EtcdRegistry::Cli {

PrometheusFiles::PrometheusFiles(Session &session, const Options &options)
    : m_session(session)
    , m_options(options)
    , m_startLimit(30s)
{
    connect(&session, &Session::updated, this, [this](const RowsUpdatePtr &update) {
        m_hasNews = true;
        m_hasOtherRows |= !update->added.empty() || !update->changed.empty()
                          || std::ssize(update->newIndexes) != update->rows.size();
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
    if (!m_pause.hasExpired() || !(m_hasNews || m_refresh.hasExpired()))
        return;
    QElapsedTimer work;
    work.start();
    write();
    m_hasNews = false;
    m_pause.setRemainingTime(std::clamp<qint64>(10 * work.elapsed(), 500, 30'000));
    m_refresh.setRemainingTime(5s);
}

void PrometheusFiles::write()
{
    if (!m_options.targetsFile.isEmpty())
        writeTargets();
    if (!m_options.metricsFile.isEmpty())
        writeMetrics();
}

void PrometheusFiles::writeMetrics()
{
    // An early verdict would lack the past, and so end the alerts of the previous run.
    if (m_session.isComplete() && m_session.knowsPast())
        m_startLimit = {};
    if (!m_startLimit.hasExpired() && !m_session.status().error)
        return;
    std::vector<ServiceStatus> services = serviceStatuses(m_session, m_options);
    for (const ServiceStatus &each : services)
        m_seen[each.service.id()].setRemainingTime(HealthRules::lossLifetime);
    std::erase_if(m_seen, [](const auto &each) { return each.second.hasExpired(); });
    for (const auto &[id, limit] : m_seen) {
        if (!findService(m_session.services(), id))
            services.push_back({{id.nameSpace, id.name, {}, id.registry}, ServiceState::Finished});
    }
    save(m_options.metricsFile, prometheusMetrics(services, m_session, m_options));
}

void PrometheusFiles::writeTargets()
{
    // Once a registry is listed, its rows outlast an outage. Until then, the previous run's list is
    // better than a part.
    const RegistryList &registries = m_session.registries();
    if (m_targets.isEmpty() && !(registries.isCurrent() && registries.errors().isEmpty()))
        return;
    const QByteArray targets = std::exchange(m_hasOtherRows, false)
                                   ? prometheusTargets(m_session.rows(), m_options)
                                   : m_targets;
    if (std::exchange(m_targets, targets) != targets || !QFile::exists(m_options.targetsFile))
        save(m_options.targetsFile, targets);
}

void PrometheusFiles::save(const QString &path, const QByteArray &content)
{
    if (const QString error = savePublicFile(path, content); !error.isEmpty())
        Q_EMIT failed(error);
}

} // namespace EtcdRegistry::Cli
