// SPDX-License-Identifier: MIT
#include "cli/usage/tabletexts.h"

namespace EtcdRegistry::Cli {

using namespace Qt::StringLiterals;

QList<OptionInfo> CommandTable::options()
{
    const QString shareText = tr("Do this for everyone on the cluster, by a key in etcd that names "
                                 "you. The exit status is 3 without v3 or the permission.");
    QList<OptionInfo> table{
        {.name = u"etcd"_s,
         .letter = u"e"_s,
         .value = u"CONNECTION"_s,
         .text = tr("Connection string (default: ETCD_REGISTRY, then ETCDCTL_ENDPOINTS, then "
                    "127.0.0.1:4001).")},
        {.name = u"profile"_s,
         .value = u"NAME"_s,
         .text = tr("Use a saved connection (see profiles)."),
         .listedBy = u"profiles"_s},
        {.name = u"password-file"_s,
         .value = u"FILE"_s,
         .text = tr("Read the password from the first line of FILE."),
         .file = true},
        {.name = u"layout"_s,
         .value = u"NAME"_s,
         .text = tr("Registry layout: native or a framework's (see layouts). The default depends "
                    "on the command. With all, the commands %1 cover every detected registry.")
                     .arg(commandsAcceptingAll().join(u", "_s)),
         .listedBy = u"layouts"_s},
        {.name = u"root"_s,
         .value = u"PREFIX"_s,
         .text = tr("Key prefix of the registry (default: the layout's).")},
        {.name = u"color"_s,
         .value = u"WHEN"_s,
         .text =
             tr("Coloured output: auto (default; on a terminal, unless NO_COLOR is set), always or "
                "never."),
         .choices = {u"auto"_s, u"always"_s, u"never"_s},
         .preset = u"auto"_s},
        {.name = u"help"_s, .text = tr("Show help.")},
        {.name = u"version"_s, .text = tr("Print the version.")},
        {.name = u"port"_s,
         .letter = u"p"_s,
         .value = u"PORT"_s,
         .text = tr("Port of the instance (default: none; with COMMAND, a free port)."),
         .preset = u"0"_s},
        {.name = u"hostname"_s,
         .letter = u"h"_s,
         .value = u"HOST"_s,
         .text = tr("Host of the instance, HOST:PORT or a URL (default: this machine's address).")},
        {.name = u"count"_s,
         .value = u"N"_s,
         .text = tr("Register N instances on consecutive ports."),
         .preset = u"1"_s,
         .textFor = {{u"lookup"_s,
                      tr("Look up N times and show how often each instance was chosen.")}}},
        {.name = u"field"_s,
         .value = u"KEY=TEXT"_s,
         .text = tr(
             "Add a field to the document; may be repeated. Use KEY:=JSON for non-string values. "
             "metadata.zone=eu sets a nested field if the layout declares that object."),
         .textFor = {{u"edit"_s,
                      tr("Set the field at a dotted path; may be repeated. It keeps its type, and "
                         "a new field is a string. Use KEY:=JSON for another type.")}}},
        {.name = u"doc"_s,
         .value = u"FILE"_s,
         .text = tr("Read the document, a JSON object, from FILE (- for stdin)."),
         .file = true},
        {.name = u"let-go"_s,
         .text = tr(
             "Do not re-register if another client deletes or overwrites the key. In v3, an edit "
             "that keeps the lease is never reverted.")},
        {.name = u"test"_s,
         .text = tr("Register a test. On every machine its end is no outage, and it makes up for "
                    "no lost instance. It never takes an existing key. In v2, other machines know "
                    "that only with a shared history.")},
        {.name = u"take-over"_s,
         .text = tr("Replace a permanent entry at the key. join also takes a running instance's "
                    "key for good, instead of giving it back.")},
        {.name = u"no-take-over"_s,
         .text = tr("Fail if the key exists with a different document, even if it has a TTL.")},
        {.name = u"wait"_s,
         .letter = u"w"_s,
         .value = u"MS"_s,
         .text = tr("Delay between deregistering and sending SIGTERM to COMMAND, or the exit of a "
                    "sidecar, in milliseconds or with a unit (default: 2000)."),
         .preset = u"2000"_s},
        {.name = u"slack"_s,
         .letter = u"s"_s,
         .value = u"MS"_s,
         .text = tr(
             "Delay between SIGTERM and SIGKILL, in milliseconds or with a unit (default: 5000)."),
         .preset = u"5000"_s},
        {.name = u"check"_s,
         .text = tr("Stay registered only while the server accepts TCP connections. The other "
                    "--check options imply it.")},
        {.name = u"check-path"_s,
         .value = u"PATH"_s,
         .text = tr("Check with an HTTP GET for PATH, which must get a status below 400.")},
        {.name = u"check-grpc"_s,
         .text = tr("Check with the gRPC health service, which must report SERVING.")},
        {.name = u"check-command"_s,
         .value = u"TEXT"_s,
         .text = tr("Check with a shell command, which gets HOST and PORT and must exit with 0.")},
        {.name = u"check-interval"_s,
         .value = u"TIME"_s,
         .text = tr("Time between checks, and the limit for each, in seconds or with a unit "
                    "(default: 2)."),
         .preset = u"2"_s},
        {.name = u"check-failures"_s,
         .value = u"N"_s,
         .text = tr("Deregister after N failed checks in a row (default: 3)."),
         .preset = u"3"_s},
        {.name = u"write-only"_s,
         .text = tr("Write the keys once and exit. They expire after their TTL.")},
        {.name = u"no-ttl"_s,
         .text = tr("Like --write-only, but the keys stay until they are deleted.")},
        {.name = u"dry-run"_s,
         .text = tr("Show the changes without writing them."),
         .textFor = {{u"apply"_s,
                      tr("Print the planned keys in export format without writing them.")},
                     {u"import"_s,
                      tr("Show which keys would be created, replaced or skipped. The exit status "
                         "is 3 if a skipped key has a different document.")}}},
        {.name = u"path"_s,
         .value = u"PATH"_s,
         .text = tr("Send an HTTP GET for PATH; a status below 400 counts as reachable.")},
        {.name = u"grpc"_s,
         .text = tr(
             "Call the gRPC health service; only serving counts as reachable. Adds the JSON field "
             "grpc: serving, not-serving, no-health-service, no-answer or null.")},
        {.name = u"url"_s, .value = u"URL"_s, .text = tr("Select only instances with this URL.")},
        {.name = u"yes"_s, .text = tr("Do not ask for confirmation.")},
        {.name = u"verbose"_s,
         .letter = u"v"_s,
         .text = tr("Print full documents as trees."),
         .textFor = {{u"join"_s, tr("Print the full document as a tree. With COMMAND, report "
                                    "registration on stderr instead.")},
                     {u"watch"_s, tr("Report on stderr when the watch starts.")},
                     {u"status"_s, tr("Print the rule and evidence of each verdict on stderr.")},
                     {u"doctor"_s, tr("Also list the checks that passed or could not run.")}}},
        {.name = u"output"_s,
         .value = u"FORMAT"_s,
         .text = tr("Output format: table, json, jsonl (one value per line), names, or names0 "
                    "(NUL-terminated; omits unprintable names). status also has prometheus, "
                    "lookup has url, and history --incidents has markdown."),
         .choices = {u"table"_s, u"json"_s, u"jsonl"_s, u"names"_s, u"names0"_s, u"prometheus"_s,
                     u"url"_s, u"markdown"_s}},
        {.name = u"for"_s,
         .value = u"TIME"_s,
         .text = tr("Exit after TIME, such as 500ms, 30s, 1h30m or 1d (default unit: seconds).")},
        {.name = u"at"_s,
         .value = u"TIME"_s,
         .text =
             tr("Read a past moment: an age (90m), a time (18:02, 2026-01-31T18:02) or a revision "
                "(rev:1234).")},
        {.name = u"since"_s,
         .value = u"TIME"_s,
         .text = tr("Print only events that may have happened after an age (90m), a time (18:02, "
                    "2026-01-31T18:02) or a revision (rev:1234).")},
        {.name = u"min"_s,
         .value = u"N"_s,
         .text = tr(
             "The service is degraded below N instances in traffic. At or above N, losses raise no "
             "alarm."),
         .textFor = {{u"wait"_s, tr("Wait for N matching instances in traffic (default: 1).")}}},
        {.name = u"where"_s,
         .value = u"FILTER"_s,
         .text = tr("Select only instances that match the window's filter, such as version=2.1.0; "
                    "may be repeated.")},
        {.name = u"renewed"_s,
         .text = tr("Count an instance only once it has renewed its TTL. A key without a TTL never "
                    "counts. After a restart with the wanted version, or three in a row before the "
                    "wait, it must first run for two minutes.")},
        {.name = u"only"_s,
         .text = tr("Also wait until no other instance is registered, even a drained one.")},
        {.name = u"gone"_s,
         .text = tr("Wait until no matching instance is registered, even a drained one.")},
        {.name = u"print"_s,
         .text = tr("Print a file for --expect that has today's services and counts."),
         .textFor = {{u"detect"_s, tr("Print a layout file.")}}},
        {.name = u"save"_s,
         .value = u"NAME"_s,
         .text = tr("Save a layout file with this name. With --yes, replace it.")},
        {.name = u"writable"_s,
         .text = tr("Let the layout join, edit and leave, in the form of the existing instances.")},
        {.name = u"service-from"_s,
         .value = u"SOURCE"_s,
         .text = tr("Read the service's name from this segment or field.")},
        {.name = u"host-from"_s,
         .value = u"SOURCE"_s,
         .text = tr("Read the host, HOST:PORT or URL from this segment or field.")},
        {.name = u"port-from"_s,
         .value = u"SOURCE"_s,
         .text = tr("Read the port from this segment or field, or none.")},
        {.name = u"split-at"_s,
         .value = u"CHARACTERS"_s,
         .text = tr("Also split the segments of a key at these characters.")},
        {.name = u"noise"_s,
         .value = u"FIELD"_s,
         .text = tr("Ignore changes of this field, such as a time stamp; may be repeated.")},
        {.name = u"expect"_s,
         .value = u"FILE"_s,
         .text = tr("Apply the expected services in FILE (default: the saved connection's file). "
                    "Covers all detected registries."),
         .file = true},
        {.name = u"metrics"_s,
         .value = u"FILE"_s,
         .text = tr("Keep Prometheus metrics of all detected registries in FILE, for a textfile "
                    "collector."),
         .file = true},
        {.name = u"targets"_s,
         .value = u"FILE"_s,
         .text = tr("Keep the instances in traffic of all detected registries in FILE, for "
                    "Prometheus's file_sd."),
         .file = true},
        {.name = u"label"_s,
         .value = u"FIELD"_s,
         .text = tr("Also label the targets with this field, such as metadata.team, unless it is "
                    "an object; may be repeated.")},
        {.name = u"optional"_s, .text = tr("The service may be absent, as a scheduled job is.")},
        {.name = u"baseline"_s,
         .text = tr("Instead of NAME: dismiss every question and note, but no alarm.")},
        {.name = u"permanent"_s,
         .text = tr(
             "Instead of its losses, accept the keys without a TTL that NAME has now. Other keys "
             "without a TTL are still reported.")},
        {.name = u"undo"_s, .text = tr("Take back all dismissals of NAME.")},
        {.name = u"clear"_s, .text = tr("Remove the minimum and the mark as optional.")},
        {.name = u"incidents"_s,
         .text = tr("Print the incidents and changes instead of the events.")},
        {.name = u"full"_s,
         .text = tr("Replay all events that etcd still has. This can block its writes for seconds. "
                    "history "
                    "prints an estimate first, and on a terminal asks for confirmation. watch "
                    "replays what "
                    "it missed during an interruption.")},
        {.name = u"record"_s,
         .text = tr("Watch all detected registries, and keep their history as the window does."),
         .textFor = {{u"status"_s, tr("Store what is registered, so that the next run notices what "
                                      "has gone. The exit status is 3 if that fails.")}}},
        {.name = u"share"_s,
         .text = tr("With --record, also leave the history in etcd, where windows, status and "
                    "history find it. The exit status is 3 without v3 or the permission."),
         .textFor = {{u"dismiss"_s, shareText}, {u"expect"_s, shareText}}},
        {.name = u"comment"_s,
         .value = u"TEXT"_s,
         .text = tr("With --share, say why, in at most 200 characters.")},
        {.name = u"until"_s,
         .value = u"EVENT"_s,
         .text = tr("Exit when EVENT occurs: joined, changed, left, expired, late or gone."),
         .choices = {u"joined"_s, u"changed"_s, u"left"_s, u"expired"_s, u"late"_s, u"gone"_s}},
        {.name = u"addresses"_s,
         .value = u"MODE"_s,
         .text = tr(
             "Whether addresses and IDs count: include or ignore (default: both within one cluster "
             "and namespace; elsewhere only addresses, if the sides share most of them)."),
         .choices = {u"include"_s, u"ignore"_s}},
        {.name = u"namespace"_s,
         .value = u"NAME"_s,
         .text =
             tr("Compare only this namespace. Give it twice for a namespace of A and one of B.")},
        {.name = u"ignore"_s,
         .value = u"FIELD"_s,
         .text = tr("Ignore the field at this dotted path; may be repeated.")},
        {.name = u"json"_s, .text = tr("Same as --output json.")},
    };
    return table;
}

} // namespace EtcdRegistry::Cli
