// SPDX-License-Identifier: MIT
#include "cli/commands/applycommand.h"

#include "base/continuation.h"
#include "base/userfile.h"
#include "cli/output/output.h"
#include "cli/output/resulttable.h"
#include "layout/layouts.h"
#include "model/transfer/exportlines.h"
#include "platform/terminationsignals.h"

#include <utility>

using namespace Qt::StringLiterals;

namespace EtcdRegistry::Cli {

CommandFactory ApplyCommand::parse(CommandLine &line)
{
    if (!line.readConnection())
        return {};
    const QString file = line.options.arguments[0];
    const Result<QByteArray> text = readUserFile(file, FileKind::Scenario);
    if (!text) {
        line.fail(text.error().detail);
        return {};
    }
    auto parsed = Scenario::parse(*text, line.options.connection, {}, Scenario::Purpose::Run);
    if (const auto *fault = std::get_if<Scenario::Fault>(&parsed); fault && line.options.dryRun) {
        const QString warning = CommandLine::tr("%1 can't be run. %2").arg(file, fault->message());
        parsed = Scenario::parse(*text, line.options.connection);
        if (std::holds_alternative<Scenario>(parsed))
            line.options.warnings += warning;
    }
    if (const auto *fault = std::get_if<Scenario::Fault>(&parsed)) {
        line.fail(file + u": "_s + fault->message());
        return {};
    }
    Scenario &scenario = std::get<Scenario>(parsed);
    if (line.isSet(u"take-over"_s)) {
        for (Scenario::Group &group : scenario.groups)
            group.service.whenThere = WhenThere::TakeOver;
    }
    return factoryOf<ApplyCommand>(scenario);
}

ApplyCommand::ApplyCommand(const Options &options, Scenario scenario)
    : Command(options)
    , m_scenario(std::move(scenario))
{}

void ApplyCommand::start()
{
    QList<Service> services;
    for (const Scenario::Group &group : m_scenario.groups)
        services += group.services(m_options.connection).mid(0, 1);
    const QStringList warnings = m_scenario.changeWarnings(m_options.connection);
    for (const QString &warning : warnings)
        complain(warning);
    warnBefore({services}, [this] { m_options.dryRun ? finishWith(plan()) : play(); });
}

/// Returns what would be registered, by default in the format of `export`, without asking the
/// cluster.
QByteArray ApplyCommand::plan() const
{

    using std::chrono::ceil, std::chrono::seconds;
    Options options = m_options;
    if (options.output == Options::Output::Default)
        options.output = Options::Output::JsonLines;
    ResultTable table(options, {u"KEY"_s, u"TTL"_s, u"DOCUMENT"_s});

    for (const Scenario::Group &group : m_scenario.groups) {
        const ConnectionString connection = connectionFor(group.service, m_options.connection);

        for (const Service &service : group.services(m_options.connection)) {
            // There is no error: the scenario's parser has tried it.
            const Layout::Record record = layoutOf(connection).encode(service).value();
            Instance instance = RegistrationReporter::instanceOf(record, connection);
            instance.ttl = service.ttl;
            table.add(instance.service,
                      {record.key, u"%1 s"_s.arg(ceil<seconds>(service.ttl).count()),
                       QString::fromUtf8(record.value)},
                      [&] { return toLines({instance}, connection).trimmed(); });
        }
    }
    return table.text();
}

void ApplyCommand::play()
{
    auto *termination = new TerminationSignals(this);
    connect(termination, &TerminationSignals::received, this, [this] { stop(Done); });
    m_runner = std::make_unique<ScenarioRunner>(m_registry, m_scenario);
    connect(m_runner.get(), &ScenarioRunner::begun, this, &ApplyCommand::tellJoined);
    connect(m_runner.get(), &ScenarioRunner::failed, this, [this](const Error &error) {
        if (std::exchange(m_told, error.message()) != error.message()) // not for each instance
            complain(m_told);
    });
    m_runner->start();
}

void ApplyCommand::tellJoined()
{
    if (m_runner->report().joined == 0 && m_runner->report().skipped == 0)
        return stop(Failed);
    if (!print(text(m_reporter.instances(), m_options, Options::Output::Default)))
        stop(Failed);
}

void ApplyCommand::stop(ExitStatus status)
{
    if (std::exchange(m_stopping, true))
        return;
    m_runner->halt();
    shutDownAndNote(m_reporter) | then(this, [this, status](bool all) {
        const ScenarioReport &report = m_runner->report();
        complain(u"%1: %2."_s.arg(m_options.arguments[0], report.text()));
        finish(all && report.failures == 0 ? status : Failed);
    });
}

} // namespace EtcdRegistry::Cli
