// SPDX-License-Identifier: MIT
#pragma once

#include <QList>
#include <QString>

/// What the comparison of two releases runs, and which differences it accepts.
namespace EtcdRegistry::Comparison {

enum class Output {
    Json,      ///< objects may gain fields
    MoreJson,  ///< arrays may also gain elements
    Lines,     ///< the same lines, in any order
    Metrics,   ///< series may be added
    ForPeople, ///< only the exit status and the keys count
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
    {"list", Output::Lines},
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
    {"copy-as etcd-registry db", Output::Lines},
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
    {"leave cart --dry-run --json"},
    {"leave mail --yes --json"},
    {"import before.jsonl --write-only", Output::Lines},
};

/// A wrong result of one release. Each must be described in docs/reference/upgrading.md.
struct Correction
{
    const char *release;    ///< that has the wrong result
    const char *difference; ///< a regular expression for the start of the reported line
};

/// Empty this list after each release.
inline const QList<Correction> corrections{};

} // namespace EtcdRegistry::Comparison
