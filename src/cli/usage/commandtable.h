// SPDX-License-Identifier: MIT
#pragma once

#include "cli/commands/command.h"

#include <QHash>
#include <QList>
#include <QString>
#include <QStringList>

#include <variant>

namespace EtcdRegistry::Cli {

// The commands and options of the tool. These tables are the only place that defines them: the
// parser of the command line, help, shell completion and the manual page are made from them. Texts
// are in the current language. Main thread only.

struct OptionInfo
{
    QString name;
    QString letter = {}; ///< empty: none
    QString value = {};  ///< its name in help, as "PORT"; empty: a switch
    QString text;
    QStringList choices = {};             ///< all allowed values; empty: any
    QString preset = {};                  ///< the value if the option is not given
    bool file = false;                    ///< the value is a file's name
    QHash<QString, QString> textFor = {}; ///< instead of `text`, for the commands of these names
    QString listedBy = {};                ///< the command whose names complete the value
};

struct CommandInfo
{
    /// Reads the command's own options, and returns how to make the command.
    using Parse = CommandFactory (*)(CommandLine &);
    using Print = Message (*)(const Options &); ///< for a command that needs no cluster

    /// What has to be known before the command's parser is called.
    enum Trait : std::uint16_t {
        RunsProgram = 0x01,         ///< that follows --
        TakesConnections = 0x02,    ///< as arguments
        TakesWeight = 0x04,         ///< which looks like an option if it is negative
        PrintsCode = 0x08,          ///< so it is never translated
        PrintsFailure = 0x10,       ///< see failedWaitOutput()
        PrintsMetrics = 0x20,       ///< --output prometheus
        PrintsUrl = 0x40,           ///< --output url
        TakesPrefix = 0x80,         ///< of keys, which may look like a URL
        FilterReplacesName = 0x100, ///< with --where, its parser decides whether NAME is needed
    };

    QString name;
    QString arguments = {};  ///< "NAME [-- COMMAND...]"
    QString summary;         ///< one line
    QString text = {};       ///< further sentences; a line break begins a paragraph
    int least = 0, most = 0; ///< number of arguments
    QStringList options = {};
    std::variant<Parse, Print> handler;
    CommandScope scope = {};
    QFlags<Trait> traits = {};
    QStringList choices = {}; ///< all allowed values of the first argument; empty: any
    bool file = false;        ///< the arguments may be names of files
    QString alias = {};       ///< a second name; empty: none

    QStringList names() const;   ///< the name, then the alias
    QString description() const; ///< summary, alias and text, as paragraphs
};

/// An entry of a reference list.
struct Definition
{
    QString term;
    QString text;
};

const QList<CommandInfo> &commandTable();
const QList<OptionInfo> &optionTable();
QList<Definition> connectionOptionTable();
QList<Definition> environmentTable();
QList<Definition> exitStatusTable();

inline constexpr QLatin1StringView
    connectionSyntax("[http[s]://][USER[:PASSWORD]@]HOST[:PORT][,...][/NAMESPACE][?OPTION&...]");
QString connectionDescription(); ///< explains connectionSyntax

const CommandInfo *findCommand(const QString &name); ///< also by alias; null: there is none
const OptionInfo &option(const QString &name);       ///< precondition: there is such an option

QStringList commandsAcceptingAll(); ///< the names of those that accept --layout all

/// The options that all commands have, and then those of this command; null: just the former.
QList<OptionInfo> optionsOf(const CommandInfo *command);
/// Those that not all commands have, as this one means them.
QList<OptionInfo> ownOptions(const CommandInfo &command);

} // namespace EtcdRegistry::Cli
