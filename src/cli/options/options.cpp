// SPDX-License-Identifier: MIT
#include "cli/options/options.h"

#include "base/duration.h"
#include "base/plaintext.h"
#include "base/version.h"
#include "cli/options/editoptions.h"
#include "cli/options/environment.h"
#include "cli/options/healthoptions.h"
#include "cli/options/serviceinput.h"
#include "cli/usage/commandtable.h"
#include "cli/usage/help.h"
#include "cli/usage/unknowncommand.h"
#include "layout/editrules.h"
#include "layout/layouts.h"
#include "model/base/translation.h"
#include "model/connections/profiles.h"
#include "model/edit/probe.h"
#include "process/terminal.h"

#include <QCommandLineParser>
#include <QCoreApplication>
#include <QDir>
#include <QFileInfo>

#include <algorithm>
#include <optional>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace EtcdRegistry::Cli {
namespace {

/// The argument with which node runs what npm's command would load for this word: a file, with or
/// without its extension, or a package's folder. Empty if there is none.
QString nodeScript(const QString &word)
{
    const auto exists = [](const QString &path) {
        return std::ranges::any_of(std::array{""_L1, ".js"_L1, ".json"_L1, ".node"_L1},
                                   [&](auto suffix) { return QFileInfo::exists(path + suffix); });
    };
    if (QDir::isAbsolutePath(word) && exists(word))
        return word;
    // npm takes every path as relative, and node would take a bare "inspect" for its own command.
    if (const QString path = "./"_L1 + word; exists(path))
        return path;
    return word.endsWith(".js"_L1) ? word : QString();
}

class CommandLine
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::CommandLine)
public:
    std::variant<Options, Message> parse(QStringList arguments)
    {
        if (const qsizetype dashes = arguments.indexOf(u"--"_s); dashes >= 0) {
            m_result.program = arguments.mid(dashes + 1);
            arguments.resize(dashes);
            if (m_result.program.isEmpty())
                fail(tr("A command is missing after --."));
        }
        addOptions();
        const bool understood = m_parser.parse(arguments);
        QStringList words = m_parser.positionalArguments();
        if (isNameBehindDashes(words))
            words += std::exchange(m_result.program, {});
        if (isForPrograms(words.value(0)))
            useLanguage(u"en"_s);
        const bool asksForHelp = words.value(0) == "help"_L1;
        const CommandInfo *command = findCommand(words.value(asksForHelp ? 1 : 0));
        if (m_parser.isSet(u"version"_s))
            return Message{Done, u"etcd-registry %1\n"_s.arg(QLatin1StringView(productVersion))};
        // -h is the host name of join, where a missing value must remain an error.
        const bool isShortHelp =
            arguments.contains("-h"_L1)
            && (words.isEmpty()
                || (!understood && arguments.endsWith(u"-h"_s) && words.size() == 1));
        if (m_parser.isSet(u"help"_s) || isShortHelp
            || (asksForHelp && (command || words.size() == 1)))
            return Message{Done, helpText(command)};
        if (understood && words == QStringList{u"manual"_s})
            return Message{Done, manualPage()};
        if (understood && words.value(0) == "completion"_L1 && readCommand(words))
            return Message{Done, completionScript(m_result.format)};
        const bool isOffline = words.value(0) == "profiles"_L1 || words.value(0) == "layouts"_L1;
        if (understood && isOffline && readCommand(words) && readOutput())
            return m_result;
        // An unknown command explains its unknown options.
        if (!understood && (words.isEmpty() || std::ranges::any_of(words, findCommand)))
            fail(parserError(words.value(0)));
        else if (words.value(0) == "diff"_L1)
            readDiff(words);
        else if (readCommand(words) && readOutput() && readNumbers() && readConnection()
                 && succeeds(readExpectationsFile(m_result)))
            succeeds(readServices(m_parser, m_result));
        if (m_error.isEmpty())
            return m_result;
        Message message{WrongUsage, m_error};
        if (words.value(0) == "wait"_L1 && readOutput()) {
            m_result.command = words.constFirst();
            message.result = failedWaitOutput(m_result, words.value(1), message.text);
        }
        return message;
    }

private:
    bool fail(const QString &reason)
    {
        m_error = usageError(reason, m_result.command).text;
        return false;
    }

    /// Such output can quote any message, so nothing at all is translated.
    bool isForPrograms(const QString &command) const
    {
        return m_parser.isSet(u"json"_s) || m_parser.isSet(u"output"_s) || command == "manual"_L1
               || command == "completion"_L1;
    }

    /// Whether what follows -- is a name, which scripts write there as it may begin with a dash.
    /// Only join runs commands.
    bool isNameBehindDashes(const QStringList &words) const
    {
        const CommandInfo *command = findCommand(words.value(0));
        const bool lacksName =
            command && command->most > 0 && words.size() <= std::max(command->least, 1);
        return (!command || command->name != "join"_L1)
               && (lacksName || m_result.program.value(0).startsWith(u'-'));
    }

    void addOptions()
    {
        for (const OptionInfo &option : optionTable()) {
            QStringList names{option.name};
            if (!option.letter.isEmpty())
                names.prepend(option.letter);
            m_parser.addOption({names, option.text, option.value, option.preset});
        }
    }

    QString value(const QString &option) const { return m_parser.value(option); }

    bool readCommand(const QStringList &words)
    {
        QStringList names;
        for (const CommandInfo &command : commandTable())
            names += command.name;
        if (words.isEmpty())
            return fail(tr("A command is missing: %1.").arg(names.join(u", "_s)));
        const CommandInfo *command = findCommand(words[0]);
        if (!command || words[0] == "help"_L1)
            return fail(unknownCommandText(words.value(command ? 1 : 0)));
        m_result.command = command->name;
        m_result.scope = command->scope;
        m_result.arguments = words.mid(1);
        if (m_result.arguments.size() < command->least)
            return fail(tr("%1 needs %2.").arg(words[0], command->arguments));
        // As of a variable that is not set: nobody means all services, or all URLs, by that.
        if (m_result.arguments.contains(QString()))
            return fail(tr("An argument is empty: omit it or give a value."));
        const auto isAddress = [](const QString &word) { return word.contains("://"_L1); };
        const qsizetype sides = command->name == "diff"_L1 ? command->most : 0;
        if (std::ranges::any_of(m_result.arguments.mid(sides), isAddress))
            return fail(tr("Unexpected URL argument. Pass a connection string with --etcd."));
        if (m_result.arguments.size() > command->most && command->name == "join"_L1)
            return failForJoin(m_result.arguments[command->most]);
        if (m_result.arguments.size() > command->most) {
            return fail(tr("Unexpected argument %1. Quote a name that contains spaces.")
                            .arg(m_result.arguments[command->most]));
        }
        const QList<OptionInfo> known = optionsOf(command);
        for (const QString &name : m_parser.optionNames()) {
            const auto option = std::ranges::find_if(known, [&](const OptionInfo &option) {
                return option.name == name || option.letter == name;
            });
            if (option == known.end())
                return fail(tr("%1 has no option %2.").arg(words[0], name));
            if (!option->value.isEmpty() && option->name != "etcd"_L1
                && m_parser.values(name).contains(QString()))
                return fail(tr("--%1 is empty: omit it or give a value.").arg(option->name));
        }
        m_result.verbose = m_parser.isSet(u"verbose"_s);
        m_result.printsLayout = m_parser.isSet(u"print"_s);
        m_result.savedLayout = m_parser.value(u"save"_s);
        m_result.isLayoutWritable = m_parser.isSet(u"writable"_s);
        m_result.yes = m_parser.isSet(u"yes"_s);
        m_result.isUnattended =
            command->scope.changesInstances && (m_result.yes || !isTerminal(stdin));
        m_result.check = m_parser.isSet(u"check"_s);
        m_result.writeOnly = m_parser.isSet(u"write-only"_s) || m_parser.isSet(u"no-ttl"_s);
        m_result.dryRun = m_parser.isSet(u"dry-run"_s);
        m_result.records = m_parser.isSet(u"record"_s);
        m_result.replaysAll = m_parser.isSet(u"full"_s);
        m_result.url = value(u"url"_s);
        if (!command->choices.isEmpty()) {
            m_result.format = m_result.arguments.takeFirst();
            if (!command->choices.contains(m_result.format)) {
                return fail(tr("%1 must be one of %2, not %3.")
                                .arg(command->arguments.section(u' ', 0, 0),
                                     command->choices.join(u", "_s), m_result.format));
            }
        }
        if (m_result.writeOnly && (!m_result.program.isEmpty() || m_result.arguments.size() > 1))
            return fail(tr("--write-only and --no-ttl can't be used with a command."));
        if (!readEdit() || !succeeds(readHealthOptions(m_parser, m_result)) || !readMoment(u"at"_s)
            || !readMoment(u"since"_s))
            return false;
        return command->name == "join"_L1 ? readProgram()
               : command->name == "leave"_L1
                   ? readLeave()
                   : m_result.program.isEmpty()
                         || fail(tr("%1 does not run a command: remove the arguments after --.")
                                     .arg(words[0]));
    }

    bool readMoment(const QString &option)
    {
        if (!m_parser.isSet(option))
            return true;
        const Result<Moment> moment = Moment::parse(value(option));
        if (!moment)
            return fail(u"--%1: %2"_s.arg(option, moment.error().detail));
        m_result.moment = *moment;
        return true;
    }

    bool failForJoin(const QString &argument)
    {
        return fail(
            tr("Unexpected argument %1. After the name, join takes one existing node script. Put a "
               "command after --, a port after --port, and quote a name that contains spaces.")
                .arg(argument));
    }

    bool readProgram()
    {
        const QString server = m_result.arguments.value(1);
        if (server.isEmpty())
            return true;
        const QString script = nodeScript(server);
        if (script.isEmpty() || !m_result.program.isEmpty())
            return failForJoin(server);
        m_result.program = QStringList{u"node"_s, script};
        return true;
    }

    bool readEdit()
    {
        m_result.httpPath = value(u"path"_s);
        m_result.probesGrpc = m_parser.isSet(u"grpc"_s);
        if (m_result.probesGrpc && m_parser.isSet(u"path"_s))
            return fail(tr("Use either --path or --grpc, not both."));
        if (m_parser.isSet(u"path"_s) && !Probe::isValidPath(m_result.httpPath))
            return fail(tr("--path must be a URL path that begins with /."));
        if (!m_result.isEdit())
            return true;
        const auto request =
            editRequestOf(m_result.command, m_result.arguments, m_parser.values(u"field"_s));
        if (!request)
            return fail(request.error().detail);
        m_result.edit = *request;
        if (Profiles profiles; m_parser.isSet(u"profile"_s) && profiles.load().isEmpty()) {
            const auto profile = profiles.find(value(u"profile"_s));
            m_result.isProduction = profile && profile->environment == Environment::Production;
        }
        return m_result.yes || m_result.dryRun || isTerminal(stdin)
               || fail(tr("Can't ask for confirmation without a terminal. Add --yes to make the "
                          "change, or --dry-run to see it."));
    }

    bool readDiff(const QStringList &words)
    {
        if (!readCommand(words) || !readOutput() || !choice(u"addresses"_s))
            return false;
        const Result<DiffRequest> request = diffRequestOf(m_result.arguments, m_parser);
        if (!request)
            return fail(request.error().detail);
        m_result.diff = *request;
        m_result.warnings += request->warnings;
        return true;
    }

    bool readLeave()
    {
        if (m_result.name().isEmpty() && m_result.url.isEmpty()) {
            return fail(tr("Select the instances to deregister with a service NAME or --url."));
        }
        return m_result.yes || m_result.dryRun || isTerminal(stdin)
               || fail(tr("Can't ask for confirmation without a terminal. Add --yes to deregister "
                          "the instances."));
    }

    /// The index of an option's value among its choices, -1 if it has no value; nothing (and an
    /// error) if it is none of them.
    std::optional<qsizetype> choice(const QString &name)
    {
        const QString chosen = value(name);
        const QStringList &choices = option(name).choices;
        const qsizetype position = choices.indexOf(chosen);
        if (position >= 0 || chosen.isEmpty())
            return position;
        fail(tr("--%1 must be one of %2, not %3.").arg(name, choices.join(u", "_s), chosen));
        return {};
    }

    bool readOutput()
    {
        using Output = Options::Output;
        constexpr Output outputs[] = {Output::Table, Output::Json,  Output::JsonLines,
                                      Output::Names, Output::Names, Output::Prometheus};
        const auto output = choice(u"output"_s);
        const auto color = choice(u"color"_s);
        if (!output || !color)
            return false;
        if (*output >= 0)
            m_result.output = outputs[*output];
        else if (m_parser.isSet(u"json"_s))
            m_result.output = Output::Json;
        else if (m_result.command == "list"_L1 && isTerminal(stdout) && !m_result.verbose)
            m_result.output = Output::Table; // for people; scripts get names
        if (m_result.output == Output::Prometheus && m_result.command != "status"_L1)
            return fail(tr("--output prometheus is only for status. watch has --metrics FILE."));
        m_result.forShells = value(u"output"_s) == "names0"_L1;
        // https://no-color.org: NO_COLOR counts whatever its value, unless it is empty
        const bool automatic = isTerminal(stdout) && qEnvironmentVariableIsEmpty("NO_COLOR")
                               && qEnvironmentVariable("TERM") != "dumb"_L1;
        m_result.color = *color == 1 || (*color == 0 && automatic);
        return true;
    }

    bool readNumbers()
    {
        const auto count =
            number(u"count"_s, 1, m_result.command == "join"_L1 ? lastPort : maxLookups);
        const auto port = number(u"port"_s, 0, lastPort);
        const auto wait = duration(u"wait"_s, 1ms);
        const auto slack = duration(u"slack"_s, 1ms);
        const auto lasts = duration(u"for"_s, 1s, maxDuration);
        if (!count || !port || !wait || !slack || !lasts || !choice(u"until"_s))
            return false;
        if (m_parser.isSet(u"for"_s))
            m_result.lasts = *lasts;
        m_result.until = value(u"until"_s);
        m_result.count = *count;
        m_result.port = *port;
        m_result.wait = *wait;
        m_result.slack = *slack;
        return true;
    }

    bool readConnection()
    {
        const auto given = [this](const QString &option) {
            return m_parser.isSet(option) ? std::optional(value(option)) : std::nullopt;
        };
        const auto connection = connectionFrom({.etcd = given(u"etcd"_s),
                                                .profile = given(u"profile"_s),
                                                .passwordFile = given(u"password-file"_s)});
        if (!connection)
            return fail(connection.error().detail);
        m_result.connection = *connection;
        return readLayout();
    }

    bool readLayout()
    {
        ConnectionString &connection = m_result.connection;
        if (m_parser.isSet(u"layout"_s)) {
            connection.layout = value(u"layout"_s);
            connection.isNativeOnly =
                m_result.detectsRegistries() && connection.layout == "native"_L1;
        }
        connection.layout = layoutNamed(connection.layout).value_or(connection.layout);
        if (m_parser.isSet(u"root"_s))
            connection.root = value(u"root"_s);
        if (connection.layout == "all"_L1 && !descriptionOf(connection))
            return readAllLayouts();
        if (!connection.root.isEmpty() && connection.layout == "native"_L1)
            return fail(tr("--root needs a --layout other than native, whose key prefix is always "
                           "services/."));
        if (const Result<void> known = checkLayout(connection); !known)
            return fail(known.error().detail);
        m_result.namesLayout = connection.layout != "native"_L1 || connection.isNativeOnly
                               || m_parser.isSet(u"layout"_s);
        m_result.isScript = !isTerminal(stdout) || m_parser.isSet(u"output"_s)
                            || m_parser.isSet(u"json"_s) || m_parser.isSet(u"yes"_s);
        const LayoutDescription *description = descriptionOf(connection);
        m_result.hasDefaultApi = description && !description->api && !connection.api;
        connection = withLayout(connection);
        if (description || m_result.command == "detect"_L1 || m_result.command == "doctor"_L1
            || m_result.detectsRegistries())
            m_result.warnings += layoutFileErrors();
        return true;
    }

    bool readAllLayouts()
    {
        if (!m_result.scope.acceptsAll && !m_result.printsExpectations) {
            QStringList commands;
            for (const CommandInfo &each : commandTable()) {
                if (each.scope.acceptsAll)
                    commands += each.name;
            }
            return fail(tr("%1 needs one layout. --layout all is for %2.")
                            .arg(m_result.command, commands.join(u", "_s)));
        }
        if (m_parser.isSet(u"root"_s))
            return fail(tr("--root can't be used with --layout all, which detects the roots."));
        m_result.coverage = Options::Coverage::All;
        m_result.connection.layout = ConnectionString().layout;
        m_result.connection.root.clear();
        m_result.warnings += layoutFileErrors();
        return true;
    }

    /// The option's number, or nothing (and an error) if it is not from `first` to `last`.
    std::optional<int> number(const QString &option, int first, int last)
    {
        bool ok = false;
        const int number = value(option).toInt(&ok);
        if (ok && number >= first && number <= last)
            return number;
        fail(tr("--%1 must be a number from %2 to %3.").arg(option).arg(first).arg(last));
        return {};
    }

    /// The option's time, zero if it is not given; nothing (and an error) if it is no time.
    std::optional<std::chrono::milliseconds>
    duration(const QString &option, std::chrono::milliseconds unit = 1s,
             std::chrono::milliseconds max = maxTimerDuration)
    {
        if (value(option).isEmpty())
            return 0ms;
        const auto time =
            parseDuration(value(option), {.name = "--"_L1 + option, .unit = unit, .max = max});
        if (time)
            return *time;
        fail(time.error().detail);
        return {};
    }

    bool succeeds(const Result<void> &result) { return result || fail(result.error().detail); }

    /// Qt's text, and for a flag of etcdctl how to pass it.
    QString parserError(const QString &command) const
    {
        const QString unknown = m_parser.unknownOptionNames().value(0);
        const bool isNumber = !unknown.isEmpty() && (unknown[0].isDigit() || unknown[0] == u'.');
        if (command == "weight"_L1 && isNumber) // a negative weight looks like an option
            return checkWeight({}, -1).error().detail;
        const QStringList etcdctls{u"endpoints"_s, u"cacert"_s, u"cert"_s,
                                   u"key"_s,       u"user"_s,   u"password"_s};
        if (!etcdctls.contains(unknown))
            return m_parser.errorText();
        return tr("%1 Pass etcdctl's flags as one argument: -e '--endpoints=HOSTS --cacert=FILE'.")
            .arg(m_parser.errorText());
    }

    QCommandLineParser m_parser;
    Options m_result;
    QString m_error;
};

} // namespace

void Options::widen()
{
    if (!namesLayout && coverage == Coverage::Own)
        coverage = Coverage::Widened;
}

bool Options::isEdit() const
{
    return scope.changesInstances && scope.registries == CommandScope::Registries::Detected;
}

bool Options::detectsRegistries() const
{
    return scope.registries == CommandScope::Registries::Detected || records || publishes()
           || !expectations.path.isEmpty();
}

Message usageError(const QString &reason, const QString &command)
{
    const QString help = (u"etcd-registry help "_s + command).trimmed();
    return {WrongUsage, reason.simplified() + u' ' + CommandLine::tr("See %1.").arg(help)};
}

std::variant<Options, Message> parseCommandLine(const QStringList &arguments)
{
    return CommandLine().parse(arguments);
}

} // namespace EtcdRegistry::Cli
