// SPDX-License-Identifier: MIT
#include "cli/usage/invocation.h"

#include "base/address.h"
#include "base/version.h"
#include "cli/options/waitresult.h"
#include "cli/usage/commandtable.h"
#include "cli/usage/help.h"
#include "cli/usage/unknowncommand.h"
#include "layout/editrules.h"
#include "model/base/translation.h"
#include "model/session/settings.h"
#include "process/terminal.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace EtcdRegistry::Cli {
namespace {

/// Finds the command, checks the line against its row in the table, and calls the row's parser.
class InvocationReader : CommandLine
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::CommandLine)
public:
    std::variant<Invocation, Message> read(QStringList arguments)
    {
        const qsizetype dashes = arguments.indexOf(u"--"_s);
        const bool endsWithDashes = dashes >= 0 && dashes == arguments.size() - 1;
        if (dashes >= 0) {
            program = arguments.mid(dashes + 1);
            arguments.resize(dashes);
        }
        addOptions();
        const bool understood = parser.parse(arguments);
        QStringList words = parser.positionalArguments();
        if (isNameBehindDashes(words))
            words += std::exchange(program, {});
        // Such output can quote any message, so nothing at all is translated.
        if (isSet(u"json"_s) || isSet(u"output"_s) || has(words, CommandInfo::PrintsCode))
            useLanguage(u"en"_s);
        const bool asksForHelp = words.value(0) == "help"_L1;
        const CommandInfo *row = findCommand(words.value(asksForHelp ? 1 : 0));
        if (isSet(u"version"_s))
            return Message{Done, u"etcd-registry %1\n"_s.arg(QLatin1StringView(productVersion))};
        // -h is the host name of join, where a missing value must remain an error.
        const bool isShortHelp =
            arguments.contains("-h"_L1)
            && (words.isEmpty()
                || (!understood && arguments.endsWith(u"-h"_s) && words.size() == 1));
        if (isSet(u"help"_s) || isShortHelp || (asksForHelp && (row || words.size() == 1)))
            return Message{Done, helpText(row)};
        if (endsWithDashes)
            fail(tr("A command is missing after --."));
        // An unknown command explains its unknown options.
        if (!understood && (words.isEmpty() || std::ranges::any_of(words, findCommand)))
            fail(parserError(words));
        else if (words.isEmpty() || !row || asksForHelp)
            failForCommand(words, asksForHelp);
        else if (readArguments(*row, words) && readOptions(*row, words[0]) && readOutput(*row))
            return prepare(*row, words);
        return failure(words);
    }

private:
    static bool has(const QStringList &words, CommandInfo::Trait trait)
    {
        const CommandInfo *row = findCommand(words.value(0));
        return row && row->traits.testFlag(trait);
    }

    std::variant<Invocation, Message> prepare(const CommandInfo &row, const QStringList &words)
    {
        if (const auto *print = std::get_if<CommandInfo::Print>(&row.handler))
            return (*print)(options);
        const CommandFactory make = std::get<CommandInfo::Parse>(row.handler)(*this);
        if (!readConnection())
            return failure(words);
        if (options.detectsRegistries() || !options.moment.isNull() || options.coversAll())
            options.warnings += Settings().problems();
        options.warnings.removeDuplicates();
        return Invocation{options, make};
    }

    Message failure(const QStringList &words)
    {
        Message message{WrongUsage, error(), options.warnings};
        options.printsFailure = has(words, CommandInfo::PrintsFailure);
        if (options.printsFailure) {
            readOutput(*findCommand(words[0]));
            message.result = failedWaitOutput(options, words.value(1), message.text);
        }
        return message;
    }

    /// Whether what follows -- is a name, which scripts write there as it may begin with a dash.
    bool isNameBehindDashes(const QStringList &words) const
    {
        const CommandInfo *row = findCommand(words.value(0));
        const bool lacksName = row && row->most > 0 && words.size() <= std::max(row->least, 1);
        return !has(words, CommandInfo::RunsProgram)
               && (lacksName || program.value(0).startsWith(u'-'));
    }

    void addOptions()
    {
        for (const OptionInfo &option : optionTable()) {
            QStringList names{option.name};
            if (!option.letter.isEmpty())
                names.prepend(option.letter);
            parser.addOption({names, option.text, option.value, option.preset});
        }
        acceptingAll = commandsAcceptingAll();
    }

    bool failForCommand(const QStringList &words, bool asksForHelp)
    {
        if (!words.isEmpty())
            return fail(unknownCommandText(words.value(asksForHelp ? 1 : 0)));
        QStringList names;
        for (const CommandInfo &each : commandTable())
            names += each.name;
        return fail(tr("A command is missing: %1.").arg(names.join(u", "_s)));
    }

    bool readArguments(const CommandInfo &row, const QStringList &words)
    {
        command = row.name;
        options.scope = row.scope;
        options.printsFailure = row.traits.testFlag(CommandInfo::PrintsFailure);
        const QStringList &arguments = options.arguments = words.mid(1);
        const bool mayLackName =
            row.traits.testFlag(CommandInfo::FilterReplacesName) && isSet(u"where"_s);
        if (arguments.size() < row.least && !mayLackName)
            return fail(tr("%1 needs %2.").arg(words[0], row.arguments));
        // As of a variable that is not set: nobody means all services, or all URLs, by that.
        if (arguments.contains(QString()))
            return fail(tr("An argument is empty: omit it or give a value."));
        const auto isUrl = [&row](const QString &word) {
            static const QRegularExpression cluster(u"^(http|unix)s?://"_s);
            return row.traits.testFlag(CommandInfo::TakesPrefix) ? word.contains(cluster)
                                                                 : word.contains("://"_L1);
        };
        const bool hasUrl = std::ranges::any_of(
            arguments.mid(row.traits.testFlag(CommandInfo::TakesConnections) ? row.most : 0),
            isUrl);
        const QString extra = arguments.value(row.most);
        const bool hasAddress = hasUrl || isValidPort(Address::split(arguments.value(1)).port);
        if (hasAddress && row.options.contains("hostname"_L1))
            return fail(tr("Unexpected address. Pass the instance's address with -h, and a cluster "
                           "with --etcd."));
        if (row.options.contains("url"_L1) && (hasUrl || isValidPort(Address::split(extra).port)))
            return fail(tr("Unexpected address. Select an instance with --url, and a cluster with "
                           "--etcd."));
        if (hasUrl)
            return fail(tr("Unexpected URL argument. Pass a connection string with --etcd."));
        const bool runsProgram = row.traits.testFlag(CommandInfo::RunsProgram);
        if (!extra.isEmpty() && !runsProgram) // whose parser explains what it takes
            return fail(
                tr("Unexpected argument %1. Quote a name that contains spaces.").arg(extra));
        if (!program.isEmpty() && !runsProgram)
            return fail(
                tr("%1 does not run a command: remove the arguments after --.").arg(words[0]));
        return row.choices.isEmpty() || row.choices.contains(arguments[0])
               || fail(tr("%1 must be one of %2, not %3.")
                           .arg(row.arguments.section(u' ', 0, 0), row.choices.join(u", "_s),
                                arguments[0]));
    }

    bool readOptions(const CommandInfo &row, const QString &typedName)
    {
        const QList<OptionInfo> known = optionsOf(&row);
        for (const QStringList names = parser.optionNames(); const QString &name : names) {
            const auto option = std::ranges::find_if(known, [&](const OptionInfo &each) {
                return each.name == name || each.letter == name;
            });
            if (option == known.end())
                return fail(tr("%1 has no option %2.").arg(typedName, name));
            if (!option->value.isEmpty() && option->name != "etcd"_L1
                && parser.values(name).contains(QString()))
                return fail(tr("--%1 is empty: omit it or give a value.").arg(option->name));
            if (!option->choices.isEmpty() && !option->choices.contains(value(name)))
                return fail(tr("--%1 must be one of %2, not %3.")
                                .arg(option->name, option->choices.join(u", "_s), value(name)));
        }
        options.profile = value(u"profile"_s);
        options.url = value(u"url"_s);
        options.verbose = isSet(u"verbose"_s);
        options.yes = isSet(u"yes"_s);
        options.dryRun = isSet(u"dry-run"_s);
        options.isUnattended = row.scope.changesInstances && (options.yes || !isTerminal(stdin));
        return error().isEmpty();
    }

    bool readOutput(const CommandInfo &row)
    {
        using Output = Options::Output;
        static const QHash<QString, Output> outputs{
            {u"table"_s, Output::Table},           {u"json"_s, Output::Json},
            {u"jsonl"_s, Output::JsonLines},       {u"names"_s, Output::Names},
            {u"names0"_s, Output::Names},          {u"url"_s, Output::Url},
            {u"prometheus"_s, Output::Prometheus}, {u"markdown"_s, Output::Markdown}};
        const QString output = value(u"output"_s);
        options.output = outputs.value(
            output, output.isEmpty() && isSet(u"json"_s) ? Output::Json : Output::Default);
        if (options.output == Output::Prometheus
            && !row.traits.testFlag(CommandInfo::PrintsMetrics))
            return fail(tr("--output prometheus is only for status. watch has --metrics FILE."));
        if (options.output == Output::Url && !row.traits.testFlag(CommandInfo::PrintsUrl))
            return fail(tr("--output url is only for lookup."));
        if (options.output == Output::Markdown
            && !(row.options.contains(u"incidents") && isSet(u"incidents"_s)))
            return fail(tr("--output markdown is only for history --incidents."));
        options.forShells = output == "names0"_L1;
        // https://no-color.org: NO_COLOR counts whatever its value, unless it is empty
        const bool automatic = isTerminal(stdout) && qEnvironmentVariableIsEmpty("NO_COLOR")
                               && qEnvironmentVariable("TERM") != "dumb"_L1;
        const QString color = value(u"color"_s);
        options.color = color == "always"_L1 || (color == "auto"_L1 && automatic);
        return true;
    }

    /// Qt's text, with advice for an unknown option.
    QString parserError(const QStringList &words) const
    {
        const QString unknown = parser.unknownOptionNames().value(0);
        const bool isNumber = !unknown.isEmpty() && (unknown[0].isDigit() || unknown[0] == u'.');
        if (has(words, CommandInfo::TakesWeight)
            && isNumber) // a negative weight looks like an option
            return checkWeight({}, -1).error().detail;
        return parser.errorText() + u' '
               + unknownOptionAdvice(unknown, findCommand(words.value(0)));
    }
};

} // namespace

std::variant<Invocation, Message> parseCommandLine(const QStringList &arguments)
{
    return InvocationReader().read(arguments);
}

} // namespace EtcdRegistry::Cli
