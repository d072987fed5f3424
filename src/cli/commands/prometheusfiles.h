// SPDX-License-Identifier: MIT
#pragma once

#include "cli/output/prometheus.h"
#include "model/session/historysharer.h"
#include "model/session/session.h"

#include <QDeadlineTimer>

namespace EtcdRegistry::Cli {

/// Keeps the files of `watch --metrics` and `--targets` up to date. The session, the options and
/// the sharer, which may be null, must outlive it.
class PrometheusFiles : public QObject
{
    Q_OBJECT
public:
    struct Paths ///< each may be empty
    {
        QString metrics;
        QString targets;

        bool isEmpty() const { return metrics.isEmpty() && targets.isEmpty(); }
    };

    /// `labels`: further fields for the targets, as dotted paths.
    PrometheusFiles(Session &session, const Options &options, Paths paths,
                    const QStringList &labels, const HistorySharer *sharer);

    /// Writes changed targets without delay. Keeps the last targets of a service that is empty soon
    /// after an outage, as etcd may expire the keys of running instances when it returns.
    void feedProxy() { m_feedsProxy = true; }
    void write(); ///< now; it also happens by itself
    /// Whether each file has been written. That waits until the cluster and its past have been
    /// read.
    bool isWritten() const;

Q_SIGNALS:
    void failed(const QString &error); ///< a file can't be written
    void targetsWritten();

private:
    void writeIfDue();
    void writeMetrics();
    void writeTargets();
    std::vector<ServiceStatus> services();
    bool keepEmptiedServices(Rows &rows);
    bool save(const QString &path, const QByteArray &content);

    Session &m_session;
    const Options &m_options;
    const Paths m_paths;
    const HistorySharer *m_sharer;
    QHash<ServiceId, QDeadlineTimer> m_seen; ///< until when a vanished service is kept at 0
    QByteArray m_earlierMetrics;             ///< of the previous run, until there is a verdict
    PrometheusTargets m_targets;
    QList<RegistryId> m_advisory; ///< as of m_targets
    bool m_hasOtherRows = true;   ///< than m_targets
    Rows m_fed;                   ///< the rows of m_targets, if it feeds a proxy
    bool m_feedsProxy = false;
    bool m_hasNews = true;
    bool m_hasVerdict = false;
    bool m_hasCheckedLabels = false;
    QDeadlineTimer m_startLimit; ///< for the first verdict
    QDeadlineTimer m_silenceLimit;
    QDeadlineTimer m_metricsPause;
    QDeadlineTimer m_targetsPause;
    QDeadlineTimer m_refresh;
    QDeadlineTimer m_recovery; ///< until clients have had time to register again
};

} // namespace EtcdRegistry::Cli
