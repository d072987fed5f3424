// SPDX-License-Identifier: MIT
#pragma once

#include "cli/commands/prometheusfiles.h"
#include "cli/commands/reloader.h"

namespace EtcdRegistry::Cli {

/// What `watch` keeps up to date besides its lines: the history, the shared history, the files and
/// the command that reads them. It ends them in the order that loses nothing. The session and the
/// options must outlive it. Main thread.
class WatchOutputs : public QObject
{
    Q_OBJECT
public:
    struct Request
    {
        bool records = false;
        bool shares = false;
        PrometheusFiles::Paths files;
        QStringList labels;  ///< of the targets
        QStringList command; ///< runs after each change of the targets; may be empty
    };

    /// Make it before Session::start().
    WatchOutputs(Session &session, const Options &options, const Request &request);

    bool awaitsFiles() const { return m_files && !m_files->isWritten(); }
    /// Waits for the command's last run, and then calls finish().
    void finishAfterCommand(ExitStatus status);
    /// Stores the last changes. A second call ends at once.
    void finish(ExitStatus status);
    bool isFinishing() const { return m_result || m_resultAfterCommand; }

Q_SIGNALS:
    /// After finish(), or with Failed as soon as an output fails. Only the first one counts.
    void finished(EtcdRegistry::Cli::ExitStatus status);

private:
    void share();
    void feed(const QStringList &command);
    void checkRecorder();
    void fail(const QString &reason);

    Session &m_session;
    const bool m_records;
    std::unique_ptr<HistorySharer> m_sharer;
    std::unique_ptr<PrometheusFiles> m_files;
    std::unique_ptr<Reloader> m_reloader;
    std::optional<ExitStatus> m_result;             ///< while the last changes are being stored
    std::optional<ExitStatus> m_resultAfterCommand; ///< while the last run of the command ends
};

} // namespace EtcdRegistry::Cli
