// SPDX-License-Identifier: MIT
#include "cli/commandtable.h"

#include "model/join/copyas.h"

#include <QCoreApplication>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace EtcdRegistry::Cli {
namespace {

struct CommandTable
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::CommandTable)
public:
    static const QList<CommandInfo> &commands();
    static const QList<OptionInfo> &options();
};

QStringList copyFormatNames()
{
    QStringList names;
    for (const CopyFormat &format : copyFormats())
        names += format.name;
    return names;
}

} // namespace

const QList<CommandInfo> &CommandTable::commands()
{
    const QStringList service{u"port"_s, u"hostname"_s, u"count"_s,       u"field"_s,
                              u"doc"_s,  u"let-go"_s,   u"no-take-over"_s};
    const QStringList output{u"output"_s, u"json"_s};
    static const QList<CommandInfo> table{
        {u"join"_s, u"NAME [SERVER.js | -- COMMAND [ARGUMENT...]]"_s,
         tr("register a service, and keep it registered"),
         tr("Without a COMMAND it is registered at once and kept so until SIGINT or SIGTERM; then "
            "it is left, within three seconds.\n"
            "With one, a free port is chosen unless --port says which, and COMMAND is started with "
            "PORT, HOST and SERVICE_NAME in its environment. It is registered as soon as it "
            "accepts connections on that port, and left as soon as it ends; its exit status is "
            "that of etcd-registry. On SIGTERM the service is left first; COMMAND is sent SIGTERM "
            "--wait ms later, when no client comes any more, and SIGKILL another --slack ms later. "
            "On SIGINT there is no --wait, and another signal ends any waiting. What is told of "
            "the registration goes to standard error; with --verbose also when it is registered.\n"
            "A SERVER.js is run by node."),
         1, 2,
         service + QStringList{u"wait"_s, u"slack"_s, u"check"_s} + output
             + QStringList{u"verbose"_s}},
        {u"apply"_s,
         u"FILE"_s,
         tr("register what a scenario says, and keep it so"),
         tr("FILE (- is standard input) is JSON, in which comments are allowed: services, their "
            "documents, how many instances each has, in which layout, and whether these crash, "
            "pause, flap, change or leave after a time. share/etcd-registry-browser has "
            "scenario.schema.json, which describes it, and an example.\n"
            "All is registered, and kept so until SIGINT or SIGTERM; then it is left, within three "
            "seconds, and what became of it is told."),
         1,
         1,
         QStringList{u"dry-run"_s} + output,
         {},
         true},
        {u"leave"_s, u"[NAME]"_s, tr("delete instances, after asking"),
         tr("Whether a running instance re-registers depends on its framework. Keys with a TTL are "
            "watched for 5 s, and those that reappear are reported on stderr.\n"
            "Without NAME, --url is needed: nothing else says which ones."),
         0, 1, QStringList{u"url"_s, u"yes"_s, u"verbose"_s} + output},
        {u"status"_s, u"[NAME]"_s, tr("show the state of each service, worst first"),
         tr("Covers all detected registries, unless a layout or a namespace is given. A service is "
            "down if no instance is in traffic. It is degraded if instances are late or broken, or "
            "fewer than the minimum set in the window. It is unknown if some leases could not be "
            "checked.\n"
            "Down services that the window has stored for this cluster are included. This command "
            "cannot know about other services that have vanished: pass NAME to check for one.\n"
            "The exit status is 0 if all services are healthy. It is 1 if not, if NAME is absent "
            "or if nothing is registered, and 3 if the cluster can't be read.\n"
            "As JSON each service has layout, namespace, name, state, instances, late (including "
            "expiring), unchecked, broken, drained and versions (a count per version)."),
         0, 1, output},
        {u"list"_s, u"[NAME]"_s, tr("print what is registered"),
         tr("The name of each instance below the namespace of the connection, or of those of one "
            "name; with --verbose their documents, too. On a terminal it is a table with URLs, "
            "states and the time that each has left, if they have at most 1,000 leases.\n"
            "With --layout all, each JSON object has layout, namespace, name, url, key, state and "
            "document."),
         0, 1, QStringList{u"verbose"_s} + output},
        {u"lookup"_s, u"NAME"_s, tr("print one of its instances, chosen at random"),
         tr("Names that differ only in their punctuation share their keys' place; an instance of "
            "the very NAME goes before the others. Instances that are out of traffic are skipped.\n"
            "With --count, as many lookups as that, and how often each instance was chosen.\n"
            "With --layout all, the JSON object has the same fields as in list."),
         1, 1, QStringList{u"count"_s} + output},
        {u"watch"_s, u"[NAME]"_s, tr("print what joins, changes, leaves, expires or is late"),
         tr("One line for each change, from now on until SIGINT or SIGTERM. \"gone\" is what left "
            "or expired while nobody can tell which, and counts as either.\n"
            "With --until it ends, with exit status 0, when that happens; with --for it ends "
            "after that time, with 1 if what it waited for did not happen. What is registered "
            "already counts as joined. Text output omits changes that the layout declares as "
            "noise.\n"
            "As JSON each line has time, event, namespace, name, url, key and document; before, "
            "the former document of what changed; and awayMs, for how many milliseconds what "
            "joins again had been gone. With --layout all it also has layout."),
         0, 1, QStringList{u"for"_s, u"until"_s, u"verbose"_s} + output},
        {u"members"_s, u""_s, tr("print the nodes of the cluster, and how each is"),
         tr("Every member at each address that it tells clients, and the hosts of the connection "
            "that are none of these. What does not answer is shown, and no failure: see STATUS."),
         0, 0, output},
        {u"detect"_s,
         {},
         tr("find out which frameworks' registries a cluster has"),
         tr("It reads a few keys of each part of the v3 store. --layout takes what it names."),
         0,
         0,
         output},
        {u"layouts"_s,
         {},
         tr("print the registries that are known"),
         tr("Those that --layout takes, and what this program can do with each. Further ones are "
            "files in ~/.local/share/etcd-registry-browser/layouts."),
         0,
         0,
         output},
        {u"doctor"_s, u""_s, tr("find what is wrong with registry, cluster and connection"),
         tr("One line for each finding; with --verbose, for each check that found nothing as well. "
            "It writes nothing: whether it may is found out by writes that can't succeed.\n"
            "It examines one registry and names the others; --layout all examines them all.\n"
            "The exit status is 0 if nothing is found, 1 if something is, and 3 if no node can be "
            "reached."),
         0, 0, QStringList{u"verbose"_s} + output},
        {u"export"_s,
         u"[NAME]"_s,
         tr("print what is registered, so that it can be imported"),
         tr("A line for each instance: a JSON object of its key, its TTL in seconds and its "
            "document, and of its layout unless that is native. v2 does not tell what a TTL was: "
            "it is what is left, and at least the connection's. What is no document, or has a key "
            "that is no text, is left out and told."),
         0,
         1,
         {}},
        {u"import"_s,
         u"FILE"_s,
         tr("register what was exported, and keep it registered"),
         tr("Until SIGINT or SIGTERM; with --write-only it is written once and expires with its "
            "TTL. FILE - is standard input. A key without a TTL stays permanent where that is "
            "normal, as in CoreDNS; elsewhere it gets the TTL of the connection.\n"
            "Each is registered in the layout that it had; with --layout as that one has it.\n"
            "If the connection has a namespace, all has to be in or below it."),
         1,
         1,
         QStringList{u"write-only"_s, u"let-go"_s, u"no-take-over"_s},
         {},
         true},
        {u"copy-as"_s, u"FORMAT NAME"_s, tr("print commands that register its instances again"),
         tr("FORMAT is %1. Passwords are left out; set PASSWORD.")
             .arg(copyFormatNames().join(u", "_s)),
         2, 2, QStringList{u"url"_s}, copyFormatNames()},
        {u"profiles"_s,
         {},
         tr("print the saved connections"),
         tr("Those of etcd-registry-browser, which --profile takes. Their passwords are in the "
            "system's keychain."),
         0,
         0,
         output},
        {u"completion"_s,
         u"SHELL"_s,
         tr("print what a shell reads to complete command lines"),
         tr("SHELL is bash, zsh or fish. For bash: source <(etcd-registry completion bash)"),
         1,
         1,
         {},
         {u"bash"_s, u"zsh"_s, u"fish"_s}},
        {u"manual"_s, {}, tr("print the manual page, for man -l -"), {}, 0, 0, {}},
        {u"help"_s, u"[COMMAND]"_s, tr("print this, or what a command does"), {}, 0, 1, {}},
    };
    return table;
}

// Options of the npm package's command have the same names and letters here: so -h is --hostname,
// not --help.
const QList<OptionInfo> &CommandTable::options()
{
    static const QList<OptionInfo> table{
        {u"etcd"_s, u"e"_s, u"CONNECTION"_s,
         tr("The cluster (ETCD_REGISTRY, else ETCDCTL_ENDPOINTS, else 127.0.0.1:4001).")},
        {u"profile"_s, {}, u"NAME"_s, tr("The cluster of this saved connection: see profiles.")},
        {.name = u"password-file"_s,
         .value = u"FILE"_s,
         .text = tr("Its first line is the password of the connection's user."),
         .file = true},
        {u"layout"_s,
         {},
         u"NAME"_s,
         tr("The registry's format: native, or a framework's (see layouts). With all, commands "
            "that only read cover every detected registry.")},
        {u"root"_s, {}, u"PREFIX"_s, tr("Where its keys are, if not where they usually are.")},
        {u"color"_s,
         {},
         u"WHEN"_s,
         tr("Colours: auto (on a terminal, unless NO_COLOR is set), always or never."),
         {u"auto"_s, u"always"_s, u"never"_s},
         u"auto"_s},
        {u"help"_s, {}, {}, tr("Print what the command does.")},
        {u"version"_s, {}, {}, tr("Print the version.")},
        {u"port"_s,
         u"p"_s,
         u"PORT"_s,
         tr("Port of the service (none; with a COMMAND: a free one)."),
         {},
         u"0"_s},
        {u"hostname"_s, u"h"_s, u"HOST"_s, tr("Host of the service (this machine's address).")},
        {.name = u"count"_s,
         .value = u"N"_s,
         .text = tr("This many instances, on consecutive ports."),
         .preset = u"1"_s,
         .textFor = {{u"lookup"_s, tr("This many lookups.")}}},
        {u"field"_s,
         {},
         u"KEY=TEXT"_s,
         tr("A further field of the document; may be repeated. KEY:=JSON for a number and the "
            "like. metadata.zone=eu sets a nested field if the layout declares that object.")},
        {u"doc"_s,
         {},
         u"FILE"_s,
         tr("File with the document, a JSON object; - is standard input."),
         {},
         {},
         true},
        {u"let-go"_s,
         {},
         {},
         tr("Hold it no longer when somebody else deletes or replaces its key; without this it is "
            "put again. In v3 an edit that keeps the lease stays in place.")},
        {u"no-take-over"_s,
         {},
         {},
         tr("Join not where its key is there already with another document; without this that is "
            "replaced, and told.")},
        {u"wait"_s, u"w"_s, u"MS"_s, tr("From leaving to SIGTERM (2000)."), {}, u"2000"_s},
        {u"slack"_s, u"s"_s, u"MS"_s, tr("From SIGTERM to SIGKILL (5000)."), {}, u"5000"_s},
        {u"check"_s,
         {},
         {},
         tr("Leave while COMMAND accepts no connections, and join again when it does.")},
        {u"write-only"_s, {}, {}, tr("Write once, and end.")},
        {u"dry-run"_s, {}, {}, tr("Register nothing: print what would be there, as export does.")},
        {u"url"_s, {}, u"URL"_s, tr("Only instances with this URL.")},
        {u"yes"_s, {}, {}, tr("Do not ask.")},
        {.name = u"verbose"_s,
         .letter = u"v"_s,
         .text = tr("Print whole documents, as trees."),
         .textFor = {{u"join"_s,
                      tr("Print the whole document, as a tree; with a COMMAND, say when it is "
                         "registered.")},
                     {u"watch"_s, tr("Say when it begins.")},
                     {u"doctor"_s, tr("Also print what is fine.")}}},
        {u"output"_s,
         {},
         u"FORMAT"_s,
         tr("table, json (one array), jsonl (one object a line), names, or names0 (names as they "
            "are, each with a NUL behind it, without those that nobody can read)."),
         {u"table"_s, u"json"_s, u"jsonl"_s, u"names"_s, u"names0"_s}},
        {u"for"_s,
         {},
         u"TIME"_s,
         tr("End after that time: 30s, 500ms, 5m or 1h; a number is seconds.")},
        {u"until"_s,
         {},
         u"EVENT"_s,
         tr("End as soon as that happens: joined, changed, left, expired, late or gone."),
         {u"joined"_s, u"changed"_s, u"left"_s, u"expired"_s, u"late"_s, u"gone"_s}},
        {u"json"_s, {}, {}, tr("The same as --output json.")},
    };
    return table;
}

const QList<CommandInfo> &commandTable()
{
    return CommandTable::commands();
}

const QList<OptionInfo> &optionTable()
{
    return CommandTable::options();
}

const CommandInfo *findCommand(const QString &name)
{
    const auto &table = commandTable();
    const auto found = std::ranges::find(table, name, &CommandInfo::name);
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
