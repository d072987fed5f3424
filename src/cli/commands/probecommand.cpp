// SPDX-License-Identifier: MIT
#include "cli/commands/probecommand.h"

#include "base/plaintext.h"
#include "cli/output/output.h"
#include "cli/output/resulttable.h"
#include "cli/output/servicestatus.h"
#include "model/base/translation.h"
#include "model/rows/rowoverlay.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace EtcdRegistry::Cli {

CommandFactory ProbeCommand::parse(CommandLine &line)
{
    const QString path = line.value(u"path"_s);
    if (line.isSet(u"grpc"_s) && !path.isEmpty())
        line.fail(CommandLine::tr("Use either --path or --grpc, not both."));
    if (!path.isEmpty() && !CheckMethod::isValidPath(path))
        line.fail(CommandLine::tr("--path must be a URL path that begins with /."));
    return factoryOf<ProbeCommand>(path, line.isSet(u"grpc"_s));
}

ProbeCommand::ProbeCommand(const Options &options, QString httpPath, bool usesGrpc)
    : SurveyCommand(options)
    , m_httpPath(std::move(httpPath))
    , m_usesGrpc(usesGrpc)
{
    // The stored drains have the addresses that are no longer in etcd.
    m_session.storeServicesIn(ServiceFile::defaultFolder(), ServiceFile::Access::ReadOnly);
}

void ProbeCommand::surveyed()
{
    QList<InstancePtr> instances;
    Rows rows = selectedRows();
    rows.removeIf([](const Row &row) { return row.state == InstanceState::Down; });
    if (rows.removeIf([this](const Row &row) {
            return isAdvisory(ServiceId::of(*row.instance), m_session, m_options);
        })
        > 0)
        complain(advisoryNote());
    for (const Row &row : std::as_const(rows)) {
        if (hasUrl(*row.instance, m_options))
            instances += row.instance;
    }
    if (instances.isEmpty())
        return finishWithoutMatch(!rows.isEmpty());
    if (m_options.name().isEmpty() && m_options.url.isEmpty()) {
        const EndpointKind kind = CheckMethod{m_httpPath, m_usesGrpc}.endpointKind();
        const qsizetype skipped = instances.removeIf([kind](const InstancePtr &each) {
            return each->isDrained || !Probe::targetOf(*each, kind).isValid();
        });
        if (skipped > 0)
            complain(tr("Skipped, because they are drained or have no TCP address: %1.")
                         .arg(instancesText(int(skipped))));
    }
    m_results.resize(instances.size());
    auto *probe = new Probe(m_options.connection, instances, m_httpPath, this);
    probe->setGrpc(m_usesGrpc);
    connect(probe, &Probe::checked, this,
            [this](qsizetype index, const ProbeResult &result) { m_results[index] = result; });
    connect(probe, &Probe::finished, this, &ProbeCommand::report);
}

static QByteArray jsonOfHealth(GrpcHealth health)
{
    return health == GrpcHealth::Serving           ? R"("serving")"
           : health == GrpcHealth::NotServing      ? R"("not-serving")"
           : health == GrpcHealth::NoHealthService ? R"("no-health-service")"
           : health == GrpcHealth::NoAnswer        ? R"("no-answer")"
                                                   : "null";
}

void ProbeCommand::report()
{
    ResultTable table(m_options, {u"NAME"_s, u"URL"_s, u"RESULT"_s, u"DETAILS"_s}, 1);

    for (const ProbeResult &result : std::as_const(m_results)) {
        const Instance &instance = *result.instance;
        const InEnglish english;
        table.add(instance.service,
                  {instance.service, addressText(instance), result.verdict(), result.detail}, [&] {
                      const bool isKnown = result.reach != Reach::Unknown;
                      Json::Fields fields =
                          identityFields(instance)
                          + Json::Fields{
                              {u"reachable"_s, !isKnown                           ? "null"
                                               : result.reach == Reach::Reachable ? "true"
                                                                                  : "false"},
                              {u"status"_s, result.httpStatus > 0
                                                ? QByteArray::number(result.httpStatus)
                                                : "null"},
                              {u"ms"_s, QByteArray::number(qint64(result.duration.count()))},
                              {u"message"_s, Json::quoted(result.detail)}};
                      if (m_usesGrpc)
                          fields += Json::Fields{{u"grpc"_s, jsonOfHealth(result.grpc)}};
                      return Json::object(fields);
                  });
    }
    if (!print(table.text()))
        return finish(Failed);
    const bool areAllReachable =
        !m_results.isEmpty()
        && std::ranges::count(m_results, Reach::Reachable, &ProbeResult::reach) == m_results.size();
    reportGaps(); // a damaged stored file is reported, but does not void the checks
    const bool isListed = m_session.registries().errors().isEmpty() && !m_session.status().error;
    finish(!isListed ? Failed : areAllReachable ? Done : SomethingFound);
}

} // namespace EtcdRegistry::Cli
