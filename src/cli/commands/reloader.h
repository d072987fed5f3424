// SPDX-License-Identifier: MIT
#pragma once

#include "cli/options/options.h"
#include "process/childprocess.h"

#include <QTimer>

namespace EtcdRegistry::Cli {

/// Runs the COMMAND of `watch --targets FILE -- COMMAND`, one run at a time. A run that fails or
/// takes over a minute is logged and repeated. Main thread.
class Reloader : public QObject
{
    Q_OBJECT
public:
    explicit Reloader(const QStringList &command);
    ~Reloader() override; ///< ends a run, which can block for two seconds

    void request(); ///< a run that starts from now on; requests during a run are combined
    void finish();  ///< lets the requested runs end, but repeats none that fails

Q_SIGNALS:
    /// After finish(), with the result of the last run; or if the program has never started.
    void finished(EtcdRegistry::Cli::ExitStatus status);

private:
    void run();
    void ended();

    QTimer m_next;
    QTimer m_limit;
    std::chrono::seconds m_retryDelay{0}; ///< zero unless the last run failed
    bool m_isRequested = false;
    bool m_hasStarted = false;
    bool m_isFinishing = false;
    ChildProcess m_process;
};

} // namespace EtcdRegistry::Cli
