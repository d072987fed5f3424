// SPDX-License-Identifier: MIT
#pragma once

#include "cli/commands/command.h"
#include "model/session/session.h"

#include <QElapsedTimer>

namespace EtcdRegistry::Cli {

/// The command `wait NAME`: ends when the service's instances meet Options::condition.
class WaitCommand : public Command
{
    Q_OBJECT
public:
    explicit WaitCommand(const Options &options);
    void start() override;

private:
    void select();
    void count();
    bool isCurrent() const;
    bool isMet() const;
    bool checkDecidable(); ///< ends the command if not
    void decide();
    void searchAfter(std::chrono::seconds pause);
    void timeOut();
    QString summary() const;
    void report(ExitStatus status);

    Session m_session;
    QSet<RegistryId>
        m_inOwnNamespace;        ///< where the service was seen there: other namespaces don't count
    QList<ServiceId> m_services; ///< that NAME fits
    Rows m_rows;                 ///< theirs
    Rows m_others;               ///< those that the filter rejects
    qsizetype m_matching = 0;    ///< processes in traffic; with --gone, instances
    bool m_wasSeen = false;
    QElapsedTimer m_elapsed;
};

} // namespace EtcdRegistry::Cli
