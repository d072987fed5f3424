// SPDX-License-Identifier: MIT
#pragma once

#include "base/connectionstring.h"
#include "base/secrets.h"
#include "cli/options/diffoptions.h"
#include "cli/usage/commandscope.h"
#include "layout/service.h"
#include "model/edit/editplan.h"
#include "model/history/moment.h"
#include "model/rows/instancefilter.h"
#include "model/rows/namefit.h"
#include "model/rows/past.h"
#include "model/session/expectationsfile.h"
#include "scenario/scenario.h"

#include <QStringList>

#include <chrono>
#include <optional>
#include <variant>

namespace EtcdRegistry::Cli {

constexpr int lastPort = 65535;
constexpr int maxLookups = 100'000'000; ///< each is a request: more would take days

/// Exit status of the process. `join` with a command ends with the status of that command instead.
enum ExitStatus : int {
    Done = 0,
    NothingFound = 1,
    Declined = 1,       ///< the user was asked, and said no
    SomethingFound = 1, ///< doctor found a fault, or status a service that is not healthy
    WrongUsage = 2,
    Failed = 3, ///< the cluster was not reachable or refused; also an output that can't be written
};

/// When the command `wait` ends.
struct WaitCondition
{
    int minimum = 1;          ///< matching processes in traffic
    bool isExclusive = false; ///< --only
    bool isGone = false;
    bool needsRenewal = false;
};

/// What the user asked for. Options that the command does not have keep their defaults.
struct Options
{
    enum class Output { Default, Names, Table, Json, JsonLines, Prometheus };
    enum class Coverage : std::uint8_t {
        Own,     ///< the connection's registry, and the detected ones if detectsRegistries()
        Widened, ///< all registries, as the native one does not have NAME
        All,     ///< as by --layout all; the connection has the native layout then
    };

    QString command;       ///< a name in commandTable()
    QStringList arguments; ///< what follows the command
    QStringList program;   ///< join: the program to run, and its arguments
    ConnectionString connection;
    CommandScope scope;                ///< the command's
    Coverage coverage = Coverage::Own; ///< decided by withScope()
    bool namesLayout = true;           ///< the user chose a layout, or all
    bool isScript = true;              ///< a program reads the output, or gives the answers
    NameFit fit = NameFit::AnyLayout;  ///< the weakest reading of NAME that selects a service
    InstanceFilter filter;             ///< --where
    Output output = Output::Default;
    bool forShells = false; ///< Output::Names: each ends with a NUL, not with a line break
    bool color = false;     ///< whether standard output is coloured
    bool verbose = false;
    bool yes = false;
    bool isUnattended = false; ///< it changes instances, and nobody confirms which
    bool check = false;
    bool writeOnly = false;
    bool dryRun = false;
    bool records = false;              ///< --record
    bool replaysAll = false;           ///< history --full
    bool hasDefaultApi = false;        ///< v3 is only its layout's default
    bool isProduction = false;         ///< by its saved connection
    std::optional<bool> isDevelopment; ///< by its saved connection; no value: that does not say
    bool setsBaseline = false;         ///< dismiss --baseline
    bool printsLayout = false;         ///< detect --print
    QString savedLayout;               ///< detect --save
    bool isLayoutWritable = false;     ///< detect --writable
    bool acceptsPermanent = false;     ///< dismiss --permanent
    bool undoes = false;               ///< dismiss --undo
    int count = 1;
    int port = 0;     ///< join; 0: none
    QString format;   ///< copy-as: a name in copyFormats()
    EditRequest edit; ///< edit, weight, drain and undrain; without instances
    QString httpPath; ///< probe; empty: a TCP connect
    bool probesGrpc = false;
    QString url;
    Moment moment; ///< list --at and history --since; null: not given
    QString until; ///< watch: the event that ends it; empty: none
    std::optional<std::chrono::milliseconds> lasts; ///< watch: for how long; none: no limit
    std::chrono::milliseconds wait{2000};
    std::chrono::milliseconds slack{5000};
    QList<Service> services; ///< join, import: what is to be registered
    QByteArray importText;   ///< import: the file, which prepareCommand() turns into services
    Service importPreset;
    DiffRequest diff;
    WaitCondition condition;
    QString profile;     ///< the name of the saved connection; empty: none
    QString metricsFile; ///< watch; empty: none
    QString targetsFile;
    ExpectationsFile expectations; ///< already read
    bool printsExpectations = false;
    std::optional<Expectation> expectation; ///< expect
    Scenario scenario;                      ///< apply: what is to be registered, and its behaviour
    QStringList warnings; ///< for standard error, in addition to those of the connection

    QString name() const { return arguments.value(0); } ///< name of the service; empty: none given
    bool hasPath() const { return name().contains(u'/'); }
    bool isJson() const { return output == Output::Json || output == Output::JsonLines; }
    /// Programs connect to what lookup prints.
    Secrets secrets() const { return command == u"lookup" ? Secrets::Shown : Secrets::Masked; }
    bool publishes() const { return !metricsFile.isEmpty() || !targetsFile.isEmpty(); }
    bool coversAll() const { return coverage == Coverage::All; }
    bool coversOthers() const { return coverage != Coverage::Own; }
    void widen();                   ///< to Coverage::Widened, unless the user chose a layout
    bool isEdit() const;            ///< the command is edit, weight, drain or undrain
    bool detectsRegistries() const; ///< unless it is given a layout or a namespace
};

/// What is to be printed instead of running a command.
struct Message
{
    ExitStatus status = WrongUsage; ///< Done: to standard output, else to standard error
    QString text;
    QStringList warnings{}; ///< for standard error
    QByteArray result{};    ///< for standard output, beside an error
};

/// The message for a wrong command line, which refers to the help of `command`.
Message usageError(const QString &reason, const QString &command);

/// Reads the command line (with the program's name in front), the environment and the files that
/// the command line names.
std::variant<Options, Message> parseCommandLine(const QStringList &arguments);

} // namespace EtcdRegistry::Cli
