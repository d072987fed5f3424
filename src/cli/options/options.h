// SPDX-License-Identifier: MIT
#pragma once

#include "base/connectionstring.h"
#include "base/secrets.h"
#include "cli/options/commandscope.h"
#include "model/history/store/moment.h"
#include "model/rows/instancefilter.h"
#include "model/rows/namefit.h"
#include "model/session/expectationsfile.h"

#include <QStringList>

#include <optional>

namespace EtcdRegistry::Cli {

/// Exit status of the process. `join` with a command ends with the status of that command instead.
enum ExitStatus : int {
    Done = 0,
    NothingFound = 1,
    Declined = 1,       ///< the user was asked, and said no
    SomethingFound = 1, ///< doctor found a fault, or status a service that is not healthy
    WrongUsage = 2,
    Failed = 3, ///< the cluster was not reachable or refused; also an output that can't be written
};

/// What several commands have in common. Each command keeps its other options itself.
struct Options
{
    enum class Output { Default, Names, Table, Json, JsonLines, Prometheus, Url, Markdown };
    enum class Coverage : std::uint8_t {
        Own,     ///< the connection's registry, and the detected ones if detectsRegistries()
        Widened, ///< all registries, as the native one does not have NAME
        All,     ///< as by --layout all; the connection has the native layout then
    };

    QStringList arguments; ///< what follows the command
    ConnectionString connection;
    QString profile;                   ///< the name of the saved connection; empty: none
    std::optional<bool> isDevelopment; ///< by the saved connection; no value: that does not say
    ExpectationsFile expectations;     ///< already read

    // Which instances are meant
    CommandScope scope;                ///< the command's
    Coverage coverage = Coverage::Own; ///< decided by withScope()
    bool namesLayout = true;           ///< the user chose a layout, or all
    bool hasDefaultApi = false;        ///< v3 is only its layout's default
    QString inferredTitle;             ///< --layout as a terminal shows it; withScope() resolves it
    NameFit fit = NameFit::AnyLayout;  ///< the weakest reading of NAME that selects a service
    NameContext context;               ///< set by withScope(); a command adds what it has seen
    bool includesNamesakes = false;    ///< they count as selected
    InstanceFilter filter;             ///< --where
    QString url;
    QSet<Api> stores; ///< that a file asks for; withScope() keeps those that the cluster serves
    Moment moment;    ///< --at or --since; null: not given

    Output output = Output::Default;
    Secrets secrets = Secrets::Masked;
    bool forShells = false;         ///< Output::Names: each ends with a NUL, not with a line break
    bool color = false;             ///< whether standard output is coloured
    bool isListedForPeople = false; ///< list prints to a terminal, in its default format
    bool printsFailure = false;     ///< see failedWaitOutput()
    bool verbose = false;
    bool yes = false;
    bool isUnattended = false; ///< it changes instances, and nobody confirms which
    bool dryRun = false;
    QStringList warnings; ///< for standard error, in addition to those of the connection

    QString name() const { return arguments.value(0); } ///< name of the service; empty: none given
    bool hasPath() const { return name().contains(u'/'); }
    bool isJson() const { return output == Output::Json || output == Output::JsonLines; }
    bool coversAll() const { return coverage == Coverage::All; }
    bool coversOthers() const { return coverage != Coverage::Own; }
    /// To Coverage::Widened, unless the user chose a layout.
    void widen()
    {
        if (!namesLayout && coverage == Coverage::Own)
            coverage = Coverage::Widened;
    }
    /// Unless it is given a layout or a namespace.
    bool detectsRegistries() const
    {
        return scope.registries == CommandScope::Registries::Detected || scope.isMonitor
               || !expectations.path.isEmpty();
    }
};

/// What is to be printed instead of running a command.
struct Message
{
    ExitStatus status = WrongUsage; ///< Done: to standard output, else to standard error
    QString text;
    QStringList warnings{}; ///< for standard error
    QByteArray result{};    ///< for standard output, beside an error
};

} // namespace EtcdRegistry::Cli
