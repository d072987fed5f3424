// SPDX-License-Identifier: MIT
#pragma once

#include <QList>
#include <QString>

/// What the comparison of two releases runs, and which differences it accepts.
namespace EtcdRegistry::Comparison {

enum class Output {
    Json,      ///< objects may gain fields
    MoreJson,  ///< arrays may also gain elements
    Metrics,   ///< series may be added
    ForPeople, ///< only the exit status counts
};

struct Command
{
    const char *words; ///< separated by single blanks; CLOSED is closedPort()
    Output output = Output::Json;
};

/// In this order, on one cluster. Those that change something come last.
inline const QList<Command> commands{
    {"status --json"},
    {"status payment --json"},
    {"status --layout native --json"},
    {"status --profile Shop --json"},
    {"status --expect expected.json --json"},
    {"status --output prometheus", Output::Metrics},
    {"doctor --json"},
    {"doctor --layout all --json"},
    {"list", Output::ForPeople},
    {"list --json"},
    {"list db --json"},
    {"list web --json"},
    {"list --layout all --json"},
    {"list --layout all --where name=web --output jsonl"},
    {"list --layout all --at rev:4 --json"},
    {"lookup db --json"},
    {"lookup nothing --json"},
    {"lookup payment", Output::ForPeople},
    {"export"},
    {"export db"},
    {"export --layout all"},
    {"copy-as etcd-registry db", Output::ForPeople},
    {"wait web --min 2 --for 0 --json"},
    {"wait payment --for 0 --json"},
    {"wait payment --gone --for 0 --json"},
    {"probe web --json"},
    {"watch --layout all --for 1 --json"},
    {"watch payment --until joined --for 1 --json"},
    {"diff before.jsonl now --json"},
    {"members --json"},
    {"detect --json"},
    {"layouts --json", Output::MoreJson},
    {"profiles --json"},
    {"expect --print"},
    {"completion bash", Output::ForPeople},
    {"manual", Output::ForPeople},
    {"help", Output::ForPeople},
    {"lookup", Output::ForPeople},
    {"list -e 127.0.0.1:CLOSED/?deadline=300 --json"},
    {"history --json"},
    {"watch --record --metrics metrics.prom --targets targets.json --for 2 --json"},
    {"expect web --min 3 --json"},
    {"status web --json"},
    {"expect web --clear --json"},
    {"dismiss payment --json"},
    {"status --output jsonl"},
    {"weight web 5 --yes --json"},
    {"drain web --yes --json"},
    {"undrain web --yes --json"},
    {"edit web --field zone=b --yes --json"},
    {"apply scenario.json --dry-run"},
    {"join mail -h 127.72.9.1 -p 1 --field n:=1 --write-only --json"},
    {"join mail -h 127.72.9.2 -p 1 --no-ttl --json"},
    // Documents with unusual fields
    {"join odd -h 127.72.9.3 --field protocol=HTTP/1.1 --field url=http://127.72.9.3:1 --no-ttl "
     "--json"},
    {R"(join odd -h 127.72.9.3 --field port:={"http":80} --field url=http://127.72.9.3:2 --no-ttl --json)"},
    {"join odd -h 127.72.9.3 --field port=8080/tcp --field url=http://127.72.9.3:3 --no-ttl "
     "--json"},
    {R"(join odd --field hostname:="Build\u0020agent" --field url=http://127.72.9.3:4 --no-ttl --json)"},
    {"join odd -h 127.72.9.3 -p 5 --field protocol=jdbc:postgresql --no-ttl --json"},
    {"join odd -h /run/x.sock --field protocol=unix --no-ttl --json"},
    {"join odd -h gw.localhost/orders --no-ttl --json"},
    {"join odd -h git@127.72.9.3 -p 6 --field protocol=ssh --no-ttl --json"},
    {"leave odd --yes --json"},
    {"join plain -h 127.72.9.4:1 --field url=http://127.72.9.4:1/x --no-ttl --json"},
    {"join plain -h HTTPS://127.72.9.4:2/ --no-ttl --json"},
    {"join plain -h 127.72.9.4 -p 3 --field host=127.72.9.5 --no-ttl --json"},
    {"join plain -h 0.0.0.0 -p 4 --no-ttl --json"},
    {"join plain -h * -p 5 --no-ttl --json"},
    {"join plain -h :: -p 6 --no-ttl --json"},
    {"join plain -h 127.72.9.4 --field port:=null --field protocol:=false --no-ttl --json"},
    {"join wrong -h 127.72.9.4:1 -p 2 --no-ttl --json"},
    {"leave cart --dry-run --json"},
    {"leave mail --yes --json"},
    {"import before.jsonl --write-only", Output::ForPeople},
};

/// A wrong result of one release. Each needs its upgrade step in CHANGELOG.md.
struct Correction
{
    const char *release;    ///< that has the wrong result
    const char *difference; ///< a regular expression for the start of the reported line
};

/// Empty this list after each release.
inline const QList<Correction> corrections{
    // In a pipe, these covered only the native registry.
    {"1.5.0", "(mixed|home-made) [^:]+: export: "},
    {"1.5.0", "(mixed|home-made) healthy: watch payment --until joined "},
    {"1.5.0", "mixed dead[^:]*: doctor --json: output"},
};

} // namespace EtcdRegistry::Comparison
