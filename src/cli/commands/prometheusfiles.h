// SPDX-License-Identifier: MIT
#pragma once

#include "cli/options/options.h"
#include "model/session/session.h"

#include <QDeadlineTimer>

namespace EtcdRegistry::Cli {

/// Keeps the files of `watch --metrics` and `--targets` up to date. The session and the options
/// must outlive it.
class PrometheusFiles : public QObject
{
    Q_OBJECT
public:
    PrometheusFiles(Session &session, const Options &options);

    void write(); ///< now; it also happens by itself

Q_SIGNALS:
    void failed(const QString &error); ///< a file can't be written

private:
    void writeIfDue();
    void writeMetrics();
    void writeTargets();
    void save(const QString &path, const QByteArray &content);

    Session &m_session;
    const Options &m_options;
    std::map<ServiceId, QDeadlineTimer> m_seen; ///< until when a vanished service is kept at 0
    QByteArray m_targets;                       ///< as last written
    bool m_hasOtherRows = true;                 ///< than m_targets
    bool m_hasNews = true;
    QDeadlineTimer m_startLimit; ///< for the first verdict; expired once there is one
    QDeadlineTimer m_pause;
    QDeadlineTimer m_refresh;
};

} // namespace EtcdRegistry::Cli
