// SPDX-License-Identifier: MIT
#include "cli/commands/diffcommand.h"

#include "base/continuation.h"
#include "base/plaintext.h"
#include "cli/commands/historycommands.h"
#include "cli/options/selection.h"
#include "cli/output/output.h"
#include "cli/output/resulttable.h"
#include "cli/output/servicestatus.h"
#include "layout/layouts.h"
#include "layout/semantics.h"
#include "model/base/translation.h"
#include "model/compare/comparisontext.h"
#include "model/rows/registrytitles.h"
#include "model/session/session.h"
#include "model/session/settings.h"

using namespace Qt::StringLiterals;

namespace EtcdRegistry::Cli {

CompareSource DiffCommand::sourceOf(const DiffSide &side)
{
    if (!side.file.isEmpty())
        return fileSource(side.file, side.connection);
    Session &session = sessionOf(side.connection);
    return side.moment.isNull() ? liveSource(session, side.title)
                                : pastSource(session, side.title, side.moment);
}

/// Two sides of one connection share a session, and so cover the same registries.
Session &DiffCommand::sessionOf(const ConnectionString &connection)
{
    const auto &[a, b] = m_request.sides;
    if (m_lastSession && a.connection == b.connection)
        return *m_lastSession;
    m_lastSession = new Session(connection, this);
    if (!a.moment.isNull() || !b.moment.isNull())
        readHistory(*m_lastSession);
    m_lastSession->start();
    return *m_lastSession;
}

CommandFactory DiffCommand::parse(CommandLine &line)
{
    line.needsConnection = false;
    const Result<DiffRequest> request = diffRequestOf(line.options.arguments, line.parser);
    if (!request) {
        line.fail(request.error().detail);
        return {};
    }
    line.options.warnings += request->warnings + Settings().problems();
    return factoryOf<DiffCommand>(*request);
}

DiffCommand::DiffCommand(const Options &options, DiffRequest request)
    : Command(options)
    , m_request(std::move(request))
{}

void DiffCommand::start()
{
    QList<QFuture<Result<CompareSide>>> sides;
    for (const DiffSide &side : m_request.sides)
        sides.append(sourceOf(side)(m_workers));
    whenAll(sides, this)
        | then(this, [this](const QList<Result<CompareSide>> &read) { compareSides(read); });
}

void DiffCommand::compareSides(const QList<Result<CompareSide>> &sides)
{
    ExitStatus status = Done;
    for (const size_t side : {0U, 1U}) {
        if (const Result<CompareSide> &each = sides[qsizetype(side)]; !each) {
            complain(tr("%1: %2").arg(sideLetter(side), each.error().message()));
            status = std::max(status, statusOf(each.error()));
        }
    }
    if (status != Done)
        return finish(status);
    const DiffRequest &request = m_request;
    CompareSide a = narrowed(*sides[0], request.sides[0].scope);
    CompareSide b = narrowed(*sides[1], request.sides[1].scope);
    QSet<RegistryId> counted; // see RegistryList::isAdvisory()
    bool hasKnown = false;
    for (const auto all = a.instances + b.instances; const PackedInstancePtr &each : all) {
        hasKnown |= !isInferred(each->registry);
        if (!counted.contains(each->registry)
            && (!isInferred(each->registry) || namesItsService(*each)))
            counted += each->registry;
    }
    const auto isGuessed = [&](const auto &each) { return !counted.contains(each->registry); };
    if (hasKnown && a.instances.removeIf(isGuessed) + b.instances.removeIf(isGuessed) > 0)
        complain(advisoryNote());
    report(compare(std::move(a), std::move(b), request.options));
}

void DiffCommand::report(const Comparison &comparison)
{
    const bool isTable =
        m_options.output == Options::Output::Default || m_options.output == Options::Output::Table;
    ResultTable table(m_options,
                      {u"LAYOUT"_s, u"SERVICE"_s, u"DIFFERENCE"_s, sideLetter(0), sideLetter(1)});

    for (const ServiceDifference &service : comparison.services) {
        const auto &[registry, nameSpace, name] = service.id;
        if (!isTable) {
            table.add(service.id.name, {}, [&service] { return jsonOf(service); });
            continue;
        }
        const InEnglish english;
        const QString layout = layoutText({}, registry, stdout);
        const QString path = nameSpace.isEmpty() ? name : nameSpace + u'/' + name;
        const bool isOnOneSide = service.count[0] == 0 || service.count[1] == 0;
        QList<DifferenceLine> lines = linesOf(service);
        if (isOnOneSide)
            lines.first().subject = kindsText(service);
        for (const DifferenceLine &line : std::as_const(lines))
            table.addDetail({layout, path, line.subject, line.values[0], line.values[1]});
    }
    QByteArray text;
    // An empty array would tell a script that there are no differences.
    if (!comparison.services.isEmpty() || (!isTable && comparison.isComplete()))
        text = table.text();
    if (isTable) {
        const QString heading = u"A: %1\nB: %2\n\n"_s.arg(plainText(comparison.titles[0]),
                                                          plainText(comparison.titles[1]));
        const QString summary =
            u"%1 %2\n"_s.arg(summaryText(comparison), addressRuleText(comparison));
        text = heading.toUtf8() + text + (text.isEmpty() ? "" : "\n") + summary.toUtf8();
    }
    const bool isPrinted = print(text);
    for (const auto remarks = comparison.notes + gapTexts(comparison);
         const QString &each : remarks)
        complain(each);
    if (!isTable && !comparison.isComplete())
        complain(summaryText(comparison));
    finish(!isPrinted || !comparison.isComplete() ? Failed
           : comparison.isEqual()                 ? Done
                                                  : SomethingFound);
}

} // namespace EtcdRegistry::Cli
