// SPDX-License-Identifier: MIT
#include "cli/commands/joinoptions.h"

#include "base/address.h"
#include "base/json.h"
#include "base/userfile.h"
#include "cli/commands/importplancommand.h"
#include "cli/commands/importservices.h"
#include "cli/commands/joincommand.h"
#include "cli/commands/runcommand.h"
#include "cli/commands/sidecarcommand.h"
#include "cli/commands/transfercommands.h"
#include "cli/options/nodescript.h"
#include "layout/documentfields.h"
#include "layout/layouts.h"
#include "layout/serviceaddress.h"
#include "scenario/scenario.h"

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace EtcdRegistry::Cli {
namespace {

bool writesOnly(const CommandLine &line)
{
    return line.isSet(u"write-only"_s) || line.isSet(u"no-ttl"_s);
}

CommandFactory factoryFor(bool writesOnly, const Registrations &registrations)
{
    return writesOnly ? factoryOf<WriteCommand>(registrations)
                      : factoryOf<JoinCommand>(registrations);
}

WhenThere whenThereOf(CommandLine &line)
{
    const bool refuses = line.isSet(u"no-take-over"_s);
    if (!line.isSet(u"take-over"_s))
        return refuses ? WhenThere::Refuse : WhenThere::Replace;
    if (refuses)
        line.fail(CommandLine::tr("--take-over and --no-take-over can't be used together."));
    return WhenThere::TakeOver;
}

Service presetOf(CommandLine &line)
{
    const ConnectionString &connection = line.options.connection;
    return {.nameSpace = connection.nameSpace,
            .ttl = connection.ttl,
            .heartbeat = connection.heartbeat,
            .whenTaken =
                line.isSet(u"let-go"_s) ? Service::WhenTaken::LetGo : Service::WhenTaken::Rejoin,
            .whenThere = whenThereOf(line),
            .isPermanent = line.isSet(u"no-ttl"_s)};
}

/// What the text would be as JSON, such as "a number"; empty: a string, or not valid JSON.
QString jsonKindOf(const QString &text)
{
    const QByteArray json = text.toUtf8().trimmed();
    if (json.isEmpty() || json.startsWith('"') || Json::fault(json))
        return {};
    return json.startsWith('{')                ? CommandLine::tr("an object")
           : json.startsWith('[')              ? CommandLine::tr("an array")
           : json == "null"                    ? CommandLine::tr("null")
           : json == "true" || json == "false" ? CommandLine::tr("a boolean")
                                               : CommandLine::tr("a number");
}

bool readDocument(CommandLine &line, QByteArray &document)
{
    if (line.isSet(u"doc"_s)) {
        const auto text = readUserFile(line.value(u"doc"_s), FileKind::Document);
        if (!text)
            return line.fail(text.error().detail);
        document = *text;
    }
    auto fields = Json::fields(document);
    if (!fields)
        return line.fail(CommandLine::tr("--doc: %1").arg(fields.error().message()));
    auto all = std::move(fields).value();
    for (const QStringList given = line.parser.values(u"field"_s); const QString &field : given) {
        const auto typed = Json::typedField(
            field.contains(u'=') ? field.section(u'=', 0, 0) : QString(), field.section(u'=', 1));
        if (!typed)
            return line.fail(CommandLine::tr("--field %1: %2").arg(field, typed.error().message()));
        if (const QString kind = jsonKindOf(field.section(u'=', 1));
            !kind.isEmpty() && typed->value.startsWith('"')
            && !isStringField(typed->name, line.options.connection)) {
            line.options.warnings +=
                CommandLine::tr("--field %1=%2 is stored as text. Write %1:=%2 for %3.")
                    .arg(typed->name, quotable(field.section(u'=', 1)), kind);
        }
        if (typed->name.endsWith(u']'))
            line.options.warnings +=
                CommandLine::tr("--field %1 is stored under that literal name. Write "
                                "%2:=[...] for an array.")
                    .arg(typed->name, typed->name.section(u'[', 0, 0));
        setTypedField(all, *typed, line.options.connection);
    }
    document = Json::object(all);
    return true;
}

/// The command after --, or node with the script after NAME; empty: neither.
QStringList programToRun(CommandLine &line)
{
    const QStringList &arguments = line.options.arguments;
    if (writesOnly(line) && (!line.program.isEmpty() || arguments.size() == 2))
        line.fail(CommandLine::tr("--write-only and --no-ttl can't be used with a command."));
    if (arguments.size() < 2)
        return line.program;
    const QString script = nodeScript(arguments[1]);
    if (arguments.size() > 2 || script.isEmpty() || !line.program.isEmpty()) {
        line.fail(
            CommandLine::tr(
                "Unexpected argument %1. After the name, join takes one existing node script. Put "
                "a command after --, a port after --port, and quote a name that contains spaces.")
                .arg(arguments.value(2, arguments[1])));
    }
    return {u"node"_s, script};
}

/// No value: no check was asked for.
std::optional<CheckOptions> readCheck(CommandLine &line)
{
    const auto isSet = [&line](const QString &option) { return line.isSet(option); };
    const QStringList methods{u"check-path"_s, u"check-grpc"_s, u"check-command"_s};
    if (std::ranges::none_of(
            methods + QStringList{u"check"_s, u"check-interval"_s, u"check-failures"_s}, isSet))
        return std::nullopt;
    const CheckOptions check{.method = {line.value(u"check-path"_s), isSet(u"check-grpc"_s)},
                             .command = line.value(u"check-command"_s),
                             .interval = line.duration(u"check-interval"_s, 1s, 1h),
                             .maxFailures = line.number(u"check-failures"_s, 1, 1000)};
    if (std::ranges::count_if(methods, isSet) > 1)
        line.fail(
            CommandLine::tr("Use only one of --check-path, --check-grpc and --check-command."));
    if (isSet(u"check-path"_s) && !CheckMethod::isValidPath(check.method.httpPath))
        line.fail(CommandLine::tr("--check-path must be a URL path that begins with /."));
    if (isSet(u"check-command"_s) && check.command.trimmed().isEmpty())
        line.fail(CommandLine::tr("--check-command is empty. Give it a command for the shell."));
    if (check.interval < 50ms)
        line.fail(CommandLine::tr("--check-interval must be at least 50ms."));
    if (writesOnly(line))
        line.fail(CommandLine::tr("--write-only and --no-ttl can't be used with a check."));
    return check;
}

/// The first of the instances; the others have the next ports.
std::optional<Service> readService(CommandLine &line, int port)
{
    Service service = presetOf(line);
    service.name = line.options.name();
    service.hostname = line.value(u"hostname"_s);
    service.port = port;
    if (line.isSet(u"test"_s)) {
        if (service.isPermanent || service.whenThere == WhenThere::TakeOver)
            line.fail(CommandLine::tr("--test can't be used with --no-ttl or --take-over."));
        service.isTest = service.yieldsToOwner = true;
        service.whenThere = WhenThere::Refuse;
    }
    if (!readDocument(line, service.document))
        return {};
    const Result<Service> checked = withCheckedAddress(service, layoutOf(line.options.connection));
    if (!checked) {
        line.fail(checked.error().detail);
        return {};
    }
    if (service.name.contains(u'/') && !descriptionOf(line.options.connection)) {
        line.options.warnings +=
            CommandLine::tr("%1 is registered under that literal name. For a namespace, end the "
                            "connection string with it, as in HOST:PORT/%2.")
                .arg(quotable(service.name), quotable(service.name.section(u'/', 0, -2)));
    }
    return *checked;
}

QList<Service> instancesOf(CommandLine &line, const Service &first, int count)
{
    if (count > 1 && first.port == 0)
        line.fail(
            CommandLine::tr("--count needs --port, because each instance gets its own port."));
    if (first.port + count - 1 > maxPort)
        line.fail(CommandLine::tr("%1 consecutive ports starting at %2 would exceed port 65535.")
                      .arg(count)
                      .arg(first.port));
    if (count * (first.document.size() + first.name.size() + first.hostname.size())
        > Scenario::maxBytes) {
        line.fail(
            CommandLine::tr("The documents of %1 instances exceed the limit of %2 MiB in total.")
                .arg(count)
                .arg(Scenario::maxBytes >> 20));
    }
    QList<Service> services(count, first);
    for (int i = 1; i < count; ++i)
        services[i].port += i;
    return services;
}

} // namespace

CommandFactory parseJoin(CommandLine &line)
{
    const RunCommand::Request run{.program = programToRun(line),
                                  .wait = line.duration(u"wait"_s, 1ms),
                                  .slack = line.duration(u"slack"_s, 1ms)};
    const int count = line.number(u"count"_s, 1, maxPort);
    const int port = line.number(u"port"_s, 0, maxPort);
    if (count > 1 && !run.program.isEmpty())
        line.fail(
            CommandLine::tr("--count can't be used with a command, which gets a single port."));
    const std::optional<CheckOptions> check = readCheck(line);
    if (count > 1 && check)
        line.fail(
            CommandLine::tr("--count can't be used with a check. Run one join for each port."));
    if (line.options.output != Options::Output::Default && !run.program.isEmpty())
        line.fail(
            CommandLine::tr("--output and --json can't be used with a command, which writes to "
                            "stdout itself."));
    const std::optional<Service> service =
        line.readConnection() ? readService(line, port) : std::nullopt;
    if (!service)
        return {};
    const CheckedRegistration::Request checked{*service, check, line.options.verbose};
    if (!run.program.isEmpty())
        return factoryOf<RunCommand>(checked, run);
    return check ? factoryOf<SidecarCommand>(checked, run.wait)
                 : factoryFor(writesOnly(line), {instancesOf(line, *service, count), true});
}

CommandFactory parseImport(CommandLine &line)
{
    if (!line.readConnection())
        return {};
    const ConnectionString &connection = line.options.connection;
    Service preset = presetOf(line);
    if (line.isSet(u"layout"_s) || descriptionOf(connection)) {
        preset.layout = connection.layout;
        preset.root = connection.root;
    }
    const QString file = line.options.arguments[0];
    const Result<QByteArray> text = readUserFile(file, FileKind::Import);
    if (!text) {
        line.fail(text.error().detail);
        return {};
    }
    const bool namesApi = connection.api && !line.options.hasDefaultApi;
    const Result<ImportedServices> imported = importedServices(
        *text, preset, connection, namesApi ? QSet<Api>() : QSet{Api::V2, Api::V3});
    if (!imported) {
        line.fail(file + u": "_s + imported.error().message());
        return {};
    }
    line.options.warnings += imported->warnings;
    if (imported->services.isEmpty())
        line.fail(Command::tr("%1 contains no instances.").arg(file));
    line.options.stores = imported->stores;
    return [=, isOnce = writesOnly(line)](Options options) -> std::unique_ptr<Command> {
        const Result<ImportedServices> served =
            options.stores == imported->stores
                ? imported
                : importedServices(*text, preset, options.connection, options.stores);
        const QList<Service> &services = (served ? served : imported)->services;
        if (std::ranges::all_of(services, [](const Service &each) { return each.api.has_value(); }))
            options.connection.api = services.constFirst().api; // no StoreChoice is left to make
        return options.dryRun ? std::make_unique<ImportPlanCommand>(options, services, isOnce)
                              : factoryFor(isOnce, {services})(options);
    };
}

} // namespace EtcdRegistry::Cli
