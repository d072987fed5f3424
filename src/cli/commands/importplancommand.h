// SPDX-License-Identifier: MIT
#pragma once

#include "cli/commands/command.h"

namespace EtcdRegistry {
struct Entry;
}

namespace EtcdRegistry::Cli {

/// The command `import FILE --dry-run`: reads each key, and prints what the import would do to it.
class ImportPlanCommand : public Command
{
    Q_OBJECT
public:
    ImportPlanCommand(const Options &options, QList<Service> services, bool writesOnly);
    void start() override;

private:
    void readNext();
    bool wouldReplace(const Service &service, const Entry &found) const;
    QStringList rowOf(const Service &service, const std::optional<Entry> &found, Api api);
    void printPlan();

    const QList<Service> m_services;
    const bool m_writesOnly;
    QList<QStringList> m_rows; ///< one for each service
    qsizetype m_next = 0;
    qsizetype m_done = 0;
    qsizetype m_unwritten = 0;    ///< skipped, and with a different document
    bool m_needsTakeOver = false; ///< one of those is permanent
};

} // namespace EtcdRegistry::Cli
