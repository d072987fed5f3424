// SPDX-License-Identifier: MIT
#pragma once

#include "cli/commands/selectingcommand.h"

namespace EtcdRegistry::Cli {

/// Reports on stderr what is left out or guessed.
QByteArray exportLines(const Snapshot &snapshot, const ConnectionString &connection);

/// The command `export [NAME]`: prints instances in a format that `import` reads.
class ExportCommand : public SelectingCommand
{
    Q_OBJECT
public:
    static CommandFactory parse(CommandLine &line);
    using SelectingCommand::SelectingCommand;

private:
    void selected(const Snapshot &listed) override;
};

/// The command `import FILE --write-only`: writes the services of the file once, and ends.
class WriteCommand : public Command
{
    Q_OBJECT
public:
    WriteCommand(const Options &options, Registrations registrations);
    void start() override;

private:
    void writeNext();
    void finishWriting();

    const Registrations m_registrations;
    qsizetype m_next = 0;
    qsizetype m_done = 0; ///< written or skipped
    qsizetype m_skipped = 0;
    qsizetype m_unwritten = 0; ///< skipped, and with a different document
    qsizetype m_expiring = 0;  ///< imported with a TTL
};

/// The command `copy-as FORMAT NAME`: prints commands that register the instances of a service
/// again.
class CopyAsCommand : public SelectingCommand
{
    Q_OBJECT
public:
    static CommandFactory parse(CommandLine &line);
    CopyAsCommand(const Options &options, QString format);

private:
    void selected(const Snapshot &listed) override;

    const QString m_format; ///< a name in copyFormats()
};

} // namespace EtcdRegistry::Cli
