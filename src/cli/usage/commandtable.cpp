// SPDX-License-Identifier: MIT
#include "cli/usage/commandtable.h"

#include "base/connectionoptions.h"
#include "base/sentence.h"
#include "cli/commands/applycommand.h"
#include "cli/commands/diffcommand.h"
#include "cli/commands/doctorcommand.h"
#include "cli/commands/editcommand.h"
#include "cli/commands/expectcommand.h"
#include "cli/commands/filteredwritecommand.h"
#include "cli/commands/historycommands.h"
#include "cli/commands/instancecommands.h"
#include "cli/commands/joinoptions.h"
#include "cli/commands/layoutcommands.h"
#include "cli/commands/memberscommand.h"
#include "cli/commands/probecommand.h"
#include "cli/commands/profilelist.h"
#include "cli/commands/statuscommand.h"
#include "cli/commands/transfercommands.h"
#include "cli/commands/waitcommand.h"
#include "cli/commands/watchcommand.h"
#include "cli/usage/help.h"
#include "cli/usage/tabletexts.h"
#include "model/base/translation.h"
#include "model/join/copyas.h"

#include <QCoreApplication>

#include <algorithm>
#include <map>

using namespace Qt::StringLiterals;

namespace EtcdRegistry::Cli {
namespace {

/// Makes a table once per language: the manual page is English, but the parser has used the tables
/// before it finds that command.
template <typename Table>
const Table &inCurrentLanguage(Table (*make)())
{
    static std::map<QString, Table> tables;
    Table &table = tables[currentLanguage()];
    if (table.isEmpty())
        table = make();
    return table;
}

namespace Scopes {

using enum CommandScope::Registries;
using enum CommandScope::Name;
constexpr std::chrono::minutes thorough{1};

constexpr CommandScope own{};
constexpr CommandScope registration{.needsStoreChoice = true};
constexpr CommandScope cluster{.acceptsAll = true};
constexpr CommandScope lookup{
    .name = Once, .acceptsAll = true, .fallsBackToV2 = true, .needsStoreChoice = true};
constexpr CommandScope listing{
    .registries = OthersOnTerminal, .name = Once, .acceptsAll = true, .fallsBackToV2 = true};
constexpr CommandScope backup{.registries = All,
                              .name = Once,
                              .acceptsAll = true,
                              .fallsBackToV2 = true,
                              .isBackup = true,
                              .maxSearchTime = thorough};
constexpr CommandScope copy{.name = Once, .fallsBackToV2 = true};
constexpr CommandScope removal{.name = Once, .changesInstances = true, .needsStoreChoice = true};
constexpr CommandScope events{.registries = All,
                              .name = InAdvance,
                              .acceptsAll = true,
                              .fallsBackToV2 = true,
                              .maxSearchTime = thorough};
constexpr CommandScope diagnosis{.registries = All, .acceptsAll = true, .fallsBackToV2 = true};
constexpr CommandScope survey{
    .registries = Detected, .name = Once, .acceptsAll = true, .fallsBackToV2 = true};
constexpr CommandScope answer{.registries = Detected, .name = Once, .fallsBackToV2 = true};
constexpr CommandScope change{
    .registries = Detected, .name = Once, .fallsBackToV2 = true, .changesInstances = true};
constexpr CommandScope gate{
    .registries = Detected, .name = Awaited, .acceptsAll = true, .fallsBackToV2 = true};

} // namespace Scopes

Message printCompletion(const Options &options)
{
    return {Done, completionScript(options.arguments[0])};
}

Message printManual(const Options & /*options*/)
{
    return {Done, manualPage()};
}

Message printHelp(const Options &options)
{
    return {Done, helpText(findCommand(options.name()))};
}

QStringList copyFormatNames()
{
    QStringList names;
    for (const CopyFormat &format : copyFormats())
        names += format.name;
    return names;
}

} // namespace

QList<CommandInfo> CommandTable::commands()
{
    const QStringList service{u"port"_s, u"hostname"_s, u"count"_s,     u"field"_s,
                              u"doc"_s,  u"let-go"_s,   u"take-over"_s, u"no-take-over"_s};
    const QStringList output{u"output"_s, u"json"_s};
    const QStringList edit = QStringList{u"url"_s, u"dry-run"_s, u"yes"_s} + output;
    QList<CommandInfo> table{
        {.name = u"join"_s,
         .arguments = u"NAME [SCRIPT | -- COMMAND [ARGUMENT...]]"_s,
         .summary = tr("register an instance and keep it alive"),
         .text = tr(
             "Without COMMAND, registers the instance immediately and keeps it alive. On SIGINT or "
             "SIGTERM, deregisters it and exits. Gives up if the cluster confirms nothing for "
             "three seconds. While its key is a permanent entry, it waits.\n"
             "With COMMAND, runs it with PORT, HOST and SERVICE_NAME in its environment. The "
             "instance is registered when COMMAND accepts connections on the port, and "
             "deregistered when COMMAND exits. The exit status is that of COMMAND. Registration "
             "problems are reported on stderr.\n"
             "With a check, the instance is registered after each success, and deregistered after "
             "--check-failures. Without COMMAND, join is then a sidecar for the server on --port. "
             "A failed check and a crash of COMMAND count as a loss on every machine.\n"
             "On SIGTERM, the instance is deregistered first. COMMAND receives SIGTERM after "
             "--wait, so that clients have time to stop using it, and SIGKILL after a further "
             "--slack. SIGINT skips --wait, and another signal cuts any wait short.\n"
             "SCRIPT is short for -- node SCRIPT. It is a file, with or without its extension, or "
             "a "
             "package's folder."),
         .least = 1,
         .most = 2,
         .options = service
                    + QStringList{u"check"_s, u"check-path"_s, u"check-grpc"_s, u"check-command"_s,
                                  u"check-interval"_s, u"check-failures"_s}
                    + QStringList{u"wait"_s, u"slack"_s, u"write-only"_s, u"no-ttl"_s, u"test"_s}
                    + output + QStringList{u"verbose"_s},
         .handler = parseJoin,
         .scope = Scopes::registration,
         .traits = CommandInfo::RunsProgram,
         .alias = u"register"_s},
        {.name = u"apply"_s,
         .arguments = u"FILE"_s,
         .summary = tr("apply a scenario file"),
         .text = tr(
             "FILE (- for stdin) is JSON with optional comments. It lists services with their "
             "documents, instance counts and layouts, and when instances crash, pause, flap, "
             "change "
             "or leave. See scenario.schema.json and the example in share/etcd-registry-browser.\n"
             "Runs until SIGINT or SIGTERM, then deregisters the instances and prints a summary on "
             "stderr. Gives up if the cluster confirms nothing for three seconds."),
         .least = 1,
         .most = 1,
         .options = QStringList{u"take-over"_s, u"dry-run"_s} + output,
         .handler = ApplyCommand::parse,
         .scope = Scopes::registration,
         .file = true},
        {.name = u"leave"_s,
         .arguments = u"[NAME]"_s,
         .summary = tr("deregister instances by deleting their keys"),
         .text =
             tr("Select the instances with NAME, --url or both. Asks for confirmation unless --yes "
                "is "
                "given.\n"
                "A key that was registered again meanwhile, or has another address, is not "
                "deleted. "
                "In v2, neither is one that has changed in more than the noise fields of its "
                "layout.\n"
                "Whether a running instance re-registers depends on its framework. Keys with a TTL "
                "are watched for up to 5 s, and those that reappear are reported on stderr.")
             + u'\n'
             + tr("--where selects as in drain, and the output is that of edit. The exit status is "
                  "then 3 if an instance stays registered or reappears."),
         .most = 1,
         .options =
             QStringList{u"url"_s, u"where"_s, u"dry-run"_s, u"yes"_s, u"verbose"_s} + output,
         .handler = LeaveCommand::parse,
         .scope = Scopes::removal,
         .alias = u"deregister"_s},
        {.name = u"edit"_s,
         .arguments = u"NAME"_s,
         .summary = tr("change the document of a running instance"),
         .text = tr("With --field, changes every instance of NAME, or the one that --url selects. "
                    "Otherwise opens the document of one instance in VISUAL or EDITOR. The key "
                    "keeps its lease. If the value has changed meanwhile in more than the noise "
                    "fields of its layout, that is a conflict.\n"
                    "A changed address moves a permanent entry: its other address fields and its "
                    "key follow, and writtenKey is the new key. For an instance with a TTL, the "
                    "change is refused if the key or another field would disagree.\n"
                    "Like weight, drain and undrain, it finds the service in any detected "
                    "registry, shows the change and asks for confirmation. The exit status is 1 if "
                    "an instance has gone, 2 if the change is refused, and 3 on a conflict.\n"
                    "JSON fields: layout, namespace, name, url, key, action, result, message, "
                    "writtenKey, before and after."),
         .least = 1,
         .most = 1,
         .options = QStringList{u"field"_s} + edit,
         .handler = &EditCommand::parse<Edit::Action::Edit>,
         .scope = Scopes::change},
        {.name = u"weight"_s,
         .arguments = u"NAME N"_s,
         .summary = tr("set the weight of a service's instances"),
         .text = tr(
             "Writes N as the framework expects it. Weight 0 is refused where it means the default "
             "weight. Output and exit statuses are those of edit."),
         .least = 2,
         .most = 2,
         .options = edit,
         .handler = &EditCommand::parse<Edit::Action::Weight>,
         .scope = Scopes::change,
         .traits = CommandInfo::TakesWeight},
        {.name = u"drain"_s,
         .arguments = u"NAME"_s,
         .summary = tr("take a service's instances out of traffic"),
         .text =
             tr("Without --url, drains all instances of NAME. The previous value is stored on this "
                "machine first, for undrain and etcd-registry-browser. Output and exit statuses "
                "are those of edit.")
             + u'\n'
             + tr("With --where, drains the matching instances that allow it. NAME is optional "
                  "beside an exact host, such as host=10.4.2.7. The exit status is 1 if nothing "
                  "matches, and 3 if an instance stays in traffic or a registry can't be read."),
         .least = 1,
         .most = 1,
         .options = QStringList{u"where"_s} + edit,
         .handler = &FilteredWriteCommand::parse<Edit::Action::Drain>,
         .scope = Scopes::change,
         .traits = CommandInfo::FilterReplacesName},
        {.name = u"undrain"_s,
         .arguments = u"NAME"_s,
         .summary = tr("put drained instances back into traffic"),
         .text = tr("Restores what drain changed, from this machine's record or else from etcd's "
                    "earlier revisions. It also deletes a weight that has outlived its server. "
                    "Output and exit statuses are those of edit.")
                 + u'\n'
                 + tr("--where selects as in drain. The exit status is then 3 if an instance stays "
                      "drained, or may."),
         .least = 1,
         .most = 1,
         .options = QStringList{u"where"_s} + edit,
         .handler = &FilteredWriteCommand::parse<Edit::Action::Undrain>,
         .scope = Scopes::change,
         .traits = CommandInfo::FilterReplacesName},
        {.name = u"probe"_s,
         .arguments = u"[NAME]"_s,
         .summary = tr("check whether instances are reachable"),
         .text = tr(
             "Opens a TCP connection to each instance, or requests --path, through the "
             "connection's proxy or tunnel. Checks 20 at a time, for up to 3 s each, without "
             "following redirects, sending credentials or verifying certificates. The exit status "
             "is 0 if all are reachable, else 1.\n"
             "Without NAME or --url, covers every service, and skips the instances that are "
             "drained "
             "or have no TCP address.\n"
             "JSON fields: layout, namespace, name, url, key, reachable, status, ms and message."),
         .most = 1,
         .options = QStringList{u"url"_s, u"path"_s, u"grpc"_s} + output,
         .handler = ProbeCommand::parse,
         .scope = Scopes::survey},
        {.name = u"status"_s,
         .arguments = u"[NAME]"_s,
         .summary = tr("show the state of each service, worst first"),
         .text = tr(
             "Covers all detected registries, unless a layout or a namespace is given. A service "
             "is down if no instance is in traffic. It is degraded if it has lost instances, is "
             "restarting, has late or broken instances, or has fewer than expected. It is unknown "
             "if some leases could not be checked.\n"
             "It finds earlier losses in the stored history and in etcd's past revisions, and "
             "stores nothing without --record. What they have in common, such as a host, is "
             "printed on stderr.\n"
             "The exit status is 0 if all services are healthy. It is 1 if a service is not "
             "healthy, none is found, etcd has an alarm or the search for registries was "
             "incomplete, and 3 if the cluster can't be read.\n"
             "JSON fields: layout, namespace, name, state, instances, late (including expiring), "
             "unchecked, broken, drained, versions (a count per version), root, expected, reasons "
             "(an array), confirmed (false if nothing shows that a change is a failure) and failed "
             "(the lost instances whose check or command failed)."),
         .most = 1,
         .options = QStringList{u"expect"_s, u"record"_s, u"verbose"_s} + output,
         .handler = StatusCommand::parse,
         .scope = Scopes::survey,
         .traits = CommandInfo::PrintsMetrics},
        {.name = u"wait"_s,
         .arguments = u"NAME"_s,
         .summary = tr("wait until a service has the wanted instances"),
         .text =
             tr("Finds the service in any detected registry, even if neither exists yet, and "
                "continues through a failover. Late instances do not count, and v2 and v3 are "
                "counted separately. Drained ones count only for --gone, or if --where has a term "
                "such as state:/alive|drained/. Without --for, there is no time limit; --for 0 "
                "checks once.\n"
                "The exit status is 0 once the condition holds. At the time limit it is 1, or 3 if "
                "the cluster can't be read. It is 2 if NAME fits several services, or if --gone "
                "has seen only namesakes or may have misread NAME or the filter.\n"
                "JSON fields, at every exit status: name, met, matching, others and message."),
         .least = 1,
         .most = 1,
         .options = QStringList{u"min"_s, u"where"_s, u"only"_s, u"renewed"_s, u"gone"_s, u"for"_s}
                    + output,
         .handler = WaitCommand::parse,
         .scope = Scopes::gate,
         .traits = CommandInfo::PrintsFailure},
        {.name = u"dismiss"_s,
         .arguments = u"[NAME]"_s,
         .summary = tr("accept a service's losses, or that it is gone"),
         .text =
             tr("Ends the alarm for the instances that it has lost so far, here and in the window. "
                "Later losses count again. An absent service also loses its local minimum. Without "
                "--share, nothing is written to etcd. In NAME, * stands for any text. The exit "
                "status is 1 if there is nothing to dismiss."),
         .most = 1,
         .options = QStringList{u"baseline"_s, u"permanent"_s, u"undo"_s, u"share"_s, u"comment"_s}
                    + output,
         .handler = ExpectCommand::parseDismiss,
         .scope = Scopes::answer},
        {.name = u"expect"_s,
         .arguments = u"[NAME]"_s,
         .summary = tr("set a service's minimum, or mark it as optional"),
         .text = tr("The choice applies to status, doctor and the window. Without --share, it is "
                    "stored on this machine, and nothing is written to etcd. With --optional and "
                    "--clear, * in NAME stands for any text, and also covers future services."),
         .most = 1,
         .options =
             QStringList{u"min"_s, u"optional"_s, u"clear"_s, u"print"_s, u"share"_s, u"comment"_s}
             + output,
         .handler = ExpectCommand::parseExpect,
         .scope = Scopes::answer},
        {.name = u"list"_s,
         .arguments = u"[NAME]"_s,
         .summary = tr("list registered instances"),
         .text = tr(
             "Prints the service name of each instance in or under the connection's namespace. "
             "NAME selects one service. On a terminal, prints a table with URLs and, for up to "
             "1,000 leases, states and remaining TTLs.\n"
             "JSON fields with --layout all: layout, namespace, name, url, key, state and "
             "document.\n"
             "With --at, prints the instances of a past moment, without states. A revision is read "
             "from etcd or, if it is compacted, from the history. A time must have been recorded. "
             "If a registry's instances are not known for that moment, the exit status is 3."),
         .most = 1,
         .options = QStringList{u"where"_s, u"at"_s, u"verbose"_s} + output,
         .handler = ListCommand::parse,
         .scope = Scopes::listing},
        {.name = u"lookup"_s,
         .arguments = u"NAME"_s,
         .summary = tr("print a random instance of a service"),
         .text = tr(
             "Looks in the native registry, and then in the others.\n"
             "Instances that are out of traffic are skipped. In the native layout, names that "
             "differ only in punctuation share a key prefix; an exact match of NAME is preferred.\n"
             "--output url prints only the URL. With --layout all, the JSON object has the same "
             "fields as in list."),
         .least = 1,
         .most = 1,
         .options = QStringList{u"count"_s} + output,
         .handler = LookupCommand::parse,
         .scope = Scopes::lookup,
         .traits = CommandInfo::PrintsUrl},
        {.name = u"watch"_s,
         .arguments = u"[NAME] [-- COMMAND [ARGUMENT...]]"_s,
         .summary = tr("print registry events as they happen"),
         .text =
             tr("Covers all detected registries, unless a layout or a namespace is given. Prints "
                "one line per event until SIGINT or SIGTERM. The event \"gone\" means that an "
                "instance either left or expired; --until accepts it for both.\n"
                "With --until, the exit status is 0 if the event occurs, and 1 if --for or a "
                "signal ends the watch first. An instance that is already registered satisfies "
                "--until joined. Text output omits changes that the layout declares as noise.\n"
                "JSON fields: time, event, namespace, name, url, key and document. A change adds "
                "before (the previous document), a returning instance adds awayMs (its absence in "
                "milliseconds), and another registry than the connection's adds layout. A change "
                "made from this machine adds action: edited, drained, restored or deregistered. "
                "An instance that left because of a failure adds failed: check or command.")
             + u'\n'
             + tr("With --expect, a change in a service's state is an event too: down, degraded or "
                  "healthy. Its JSON has time, event and the fields of status.")
             + u'\n'
             + tr("With --targets, COMMAND runs after the first list and after each change of the "
                  "file, one run at a time. A run that fails or takes over a minute is repeated. "
                  "--for and --until wait for the last run, and the exit status is 3 if it fails."),
         .most = 1,
         .options = QStringList{u"for"_s, u"until"_s, u"full"_s, u"record"_s, u"share"_s,
                                u"expect"_s, u"metrics"_s, u"targets"_s, u"label"_s, u"verbose"_s}
                    + output,
         .handler = WatchCommand::parse,
         .scope = Scopes::events,
         .traits = CommandInfo::RunsProgram},
        {.name = u"history"_s,
         .arguments = u"[NAME]"_s,
         .summary = tr("print past events or incidents"),
         .text = tr(
             "First adds to the history what happened since the last recording, as far as etcd can "
             "replay it without a long delay to writes. Then prints one line per event, the oldest "
             "first, from all detected registries. Incidents, changes and gaps are reported on "
             "stderr. The exit status is 1 if there is no event.\n"
             "JSON fields: those of watch, and revision. etcd stores no times, so time is null for "
             "an event that was not observed; earliest and latest then give its bounds, if known. "
             "Inside a gap, the revision of a departure is null too. An event that only the shared "
             "history has adds shared, and stripped if its document has only the allowed fields.\n"
             "With --incidents, it prints the incidents and changes instead, and a calm period "
             "exits with 0. "
             "--output markdown prints the report of the window.\n"
             "JSON fields: type (incident, change, or gap if etcd could not be observed), began, "
             "ended, lastHeartbeat, ongoing, confirmed, title, effect, text, "
             "background, cause, services and instances. A time that was not observed is null, and "
             "has bounds such as beganEarliest and beganLatest."),
         .most = 1,
         .options = QStringList{u"since"_s, u"incidents"_s, u"url"_s, u"full"_s, u"yes"_s} + output,
         .handler = HistoryCommand::parse,
         .scope = Scopes::survey},
        {.name = u"members"_s,
         .summary = tr("list cluster members and their health"),
         .text = tr("Prints a row for each advertised client URL, and for any other host in the "
                    "connection "
                    "string. An unreachable member is reported under STATUS and does not fail the "
                    "command."),
         .options = output,
         .handler = MembersCommand::parse,
         .scope = Scopes::cluster},
        {.name = u"detect"_s,
         .arguments = u"[PREFIX]"_s,
         .summary = tr("detect the service registries in a cluster"),
         .text = tr("Samples keys from across the cluster. With --json, prints the values to pass "
                    "to --layout and --root.\n"
                    "--print and --save make a layout file for the inferred registry, or for the "
                    "keys under PREFIX.\n"
                    "With PREFIX, you can correct the guess. A SOURCE is the number of a key "
                    "segment, from 1, or the dotted path of a field, such as ports.tcp.0."),
         .most = 1,
         .options = QStringList{u"print"_s, u"save"_s, u"writable"_s, u"service-from"_s,
                                u"host-from"_s, u"port-from"_s, u"split-at"_s, u"noise"_s, u"yes"_s}
                    + output,
         .handler = DetectCommand::parse,
         .scope = Scopes::cluster,
         .traits = CommandInfo::TakesPrefix},
        {.name = u"layouts"_s,
         .summary = tr("list the supported registry layouts"),
         .text = tr(
             "Shows the names that --layout accepts, and which layouts are writable. Add your own "
             "as files in ~/.local/share/etcd-registry-browser/layouts."),
         .options = output,
         .handler = listLayouts},
        {.name = u"doctor"_s,
         .summary = tr("diagnose registry, cluster and connection problems"),
         .text =
             tr("Prints one line per finding. No data is changed: write access is tested with "
                "writes that cannot succeed.\n"
                "Examines all detected registries, unless a layout or a namespace is given.\n"
                "The exit status is 0 if no problem is found, 1 if there are warnings or errors, "
                "and 3 if no node is reachable or a refused login leaves nothing to examine."),
         .options = QStringList{u"expect"_s, u"verbose"_s} + output,
         .handler = DoctorCommand::parse,
         .scope = Scopes::diagnosis},
        {.name = u"export"_s,
         .arguments = u"[NAME]"_s,
         .summary = tr("export instances as JSON lines"),
         .text =
             tr("Covers all detected registries, unless a layout or a namespace is given. Prints "
                "one JSON object per instance, with its API, key, TTL in seconds and document, and "
                "its layout unless that is native. The v2 API does not report the original TTL, so "
                "the remaining TTL or the connection's is used, whichever is longer. Invalid "
                "values, and keys that are not UTF-8, are skipped and counted on stderr.\n"
                "The exit status is 3 if the export may be incomplete or out of date, as without a "
                "leader."),
         .most = 1,
         .options = QStringList{u"at"_s},
         .handler = ExportCommand::parse,
         .scope = Scopes::backup},
        {.name = u"import"_s,
         .arguments = u"FILE"_s,
         .summary = tr("register exported instances and keep them alive"),
         .text =
             tr("Reads FILE (- for stdin) and runs until SIGINT or SIGTERM, then deregisters the "
                "instances. Permanent keys stay permanent. An existing key is skipped if it is "
                "permanent or on another client's lease, and is not deleted on exit.\n"
                "FILE is the output of export, list --json, watch --json or etcdctl get -w json, "
                "and may be indented.\n"
                "Each instance keeps its layout, unless --layout converts it to another. It also "
                "keeps its API if the cluster serves that, unless the connection names one.\n"
                "If the connection has a namespace, all instances must be in or under it."),
         .least = 1,
         .most = 1,
         .options = QStringList{u"write-only"_s, u"let-go"_s, u"take-over"_s, u"no-take-over"_s,
                                u"dry-run"_s},
         .handler = parseImport,
         .scope = Scopes::registration,
         .file = true},
        {.name = u"diff"_s,
         .arguments = u"A B"_s,
         .summary = tr("compare two clusters, export files or moments by service"),
         .text =
             tr("A side is an export file (- for stdin), now for the current connection, "
                "profile:NAME for a saved one, or a connection string. Begin that with http:// or "
                "https://, unless it has an IP address and a port, or the port 2379.\n"
                "A moment of the current connection is rev:N, an age (90m) or a time (18:02), as "
                "for list --at. The history is only read.\n"
                "Shows services that only one side has, and those whose instance counts, versions "
                "or fields differ. A cluster is compared with all detected registries, unless a "
                "layout is given or its connection has a namespace.\n"
                "The exit status is 0 if the sides are equal, 1 if they differ, and 3 if a cluster "
                "can't be read or a side is incomplete or out of date.\n"
                "JSON fields: layout, namespace, name, differences, a, b, fields and instances."),
         .least = 2,
         .most = 2,
         .options = QStringList{u"addresses"_s, u"namespace"_s, u"ignore"_s} + output,
         .handler = DiffCommand::parse,
         .scope = Scopes::own,
         .traits = CommandInfo::TakesConnections,
         .file = true},
        {.name = u"copy-as"_s,
         .arguments = u"FORMAT NAME"_s,
         .summary = tr("print commands that recreate a service's instances"),
         .text = tr("FORMAT is one of %1. Passwords are omitted: set PASSWORD before running the "
                    "commands.")
                     .arg(copyFormatNames().join(u", "_s)),
         .least = 2,
         .most = 2,
         .options = QStringList{u"url"_s},
         .handler = CopyAsCommand::parse,
         .scope = Scopes::copy,
         .choices = copyFormatNames()},
        {.name = u"profiles"_s,
         .summary = tr("list saved connections"),
         .text = tr(
             "Shows the connections saved in etcd-registry-browser, for use with --profile. Saved "
             "passwords are in the system keychain."),
         .options = output,
         .handler = listProfiles},
        {.name = u"completion"_s,
         .arguments = u"SHELL"_s,
         .summary = tr("generate shell completion"),
         .text = tr(
             "SHELL is bash, zsh or fish. For zsh, save it as _etcd-registry in a folder of fpath. "
             "For bash: source <(etcd-registry completion bash)"),
         .least = 1,
         .most = 1,
         .handler = printCompletion,
         .traits = CommandInfo::PrintsCode,
         .choices = {u"bash"_s, u"zsh"_s, u"fish"_s}},
        {.name = u"manual"_s,
         .summary = tr("generate the manual page (view it with man -l -)"),
         .handler = printManual,
         .traits = CommandInfo::PrintsCode},
        {.name = u"help"_s,
         .arguments = u"[COMMAND]"_s,
         .summary = tr("show general help, or help for a command"),
         .most = 1,
         .handler = printHelp},
    };
    return table;
}

// Options of the npm package's command have the same names and letters here: so -h is --hostname,
// not --help.
const QList<CommandInfo> &commandTable()
{
    return inCurrentLanguage(&CommandTable::commands);
}

const QList<OptionInfo> &optionTable()
{
    return inCurrentLanguage(&CommandTable::options);
}

QStringList commandsAcceptingAll()
{
    QStringList names;
    for (const CommandInfo &command : commandTable()) {
        if (command.scope.acceptsAll)
            names += command.name;
    }
    return names;
}

QList<Definition> connectionOptionTable()
{
    QList<Definition> table;
    const QList<ConnectionOption> options = connectionOptions();
    for (const ConnectionOption &each : options)
        table.append({each.name + u'=' + each.value, each.text});
    return table;
}

QString connectionDescription()
{
    return CommandTable::tr("A host without a port tries 4001, then 2379. To discover "
                            "the hosts, use srv://DOMAIN or discovery+https://HOST/TOKEN.");
}

QList<Definition> environmentTable()
{
    return {
        {u"ETCD_REGISTRY"_s,
         CommandTable::tr("Connection string, used when neither --etcd nor --profile is given.")},
        {u"ETCD_REGISTRY_PASSWORD"_s,
         CommandTable::tr(
             "Password, unless --password-file or the connection string provides one.")},
        {u"ETCD_REGISTRY_PASSPHRASE"_s, CommandTable::tr("Passphrase of the client key.")},
        {u"ETCDCTL_ENDPOINTS"_s, CommandTable::tr("Fallback for ETCD_REGISTRY.")},
        {u"ETCDCTL_DISCOVERY_SRV"_s, CommandTable::tr("Fallback for ETCDCTL_ENDPOINTS.")},
        {u"ETCDCTL_API"_s, CommandTable::tr("Ignored. Use the connection option api.")},
        {u"ETCDCTL_CACERT, ETCDCTL_CERT, ETCDCTL_KEY"_s,
         CommandTable::tr("Defaults for ca, cert and key. With a certificate, hosts without a "
                          "protocol use https. Ignored with --profile.")},
        {u"ETCDCTL_USER, ETCDCTL_PASSWORD"_s,
         CommandTable::tr(
             "Default credentials. Ignored with --profile. On a terminal, you are prompted for a "
             "missing password. Unused ETCDCTL variables are reported on stderr.")},
        {u"VISUAL, EDITOR"_s, CommandTable::tr("The editor that edit runs.")},
        {u"NO_COLOR"_s,
         CommandTable::tr("If not empty, disables colours unless --color always is given.")},
    };
}

QList<Definition> exitStatusTable()
{
    return {
        {u"0"_s, CommandTable::tr("Success.")},
        {u"1"_s,
         CommandTable::tr("Nothing was found, a confirmation was declined, the event of --until "
                          "did not occur, wait timed out, status, doctor or probe reported a "
                          "problem, or diff found "
                          "a difference.")},
        {u"2"_s, CommandTable::tr("Invalid command line or input file.")},
        {u"3"_s, CommandTable::tr("The cluster was unreachable, the request was refused, or the "
                                  "output could not be written.")},
        {u"any"_s, CommandTable::tr("join with COMMAND exits with the status of COMMAND.")},
    };
}

QStringList CommandInfo::names() const
{
    return alias.isEmpty() ? QStringList{name} : QStringList{name, alias};
}

QString CommandInfo::description() const
{
    QString result = withFullStop(summary.at(0).toUpper() + summary.mid(1));
    if (!alias.isEmpty())
        result += u' ' + CommandTable::tr("Alias: %1.").arg(alias);
    if (!text.isEmpty())
        result += u'\n' + text;
    return result;
}

const CommandInfo *findCommand(const QString &name)
{
    const auto &table = commandTable();
    const auto found = std::ranges::find_if(
        table, [&](const CommandInfo &each) { return each.names().contains(name); });
    return found == table.end() ? nullptr : &*found;
}

const OptionInfo &option(const QString &name)
{
    const auto found = std::ranges::find(optionTable(), name, &OptionInfo::name);
    Q_ASSERT(found != optionTable().end());
    return *found;
}

QList<OptionInfo> optionsOf(const CommandInfo *command)
{
    QList<OptionInfo> result;
    for (const QString &name : {u"etcd"_s, u"profile"_s, u"password-file"_s, u"layout"_s, u"root"_s,
                                u"color"_s, u"help"_s, u"version"_s})
        result += option(name);
    return command ? result + ownOptions(*command) : result;
}

QList<OptionInfo> ownOptions(const CommandInfo &command)
{
    QList<OptionInfo> result;
    for (const QString &name : command.options) {
        result += option(name);
        result.last().text = result.last().textFor.value(command.name, result.last().text);
    }
    return result;
}

} // namespace EtcdRegistry::Cli
