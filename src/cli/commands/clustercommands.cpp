// SPDX-License-Identifier: MIT
#include "cli/commands/clustercommands.h"

#include "base/continuation.h"
#include "base/json.h"
#include "base/plaintext.h"
#include "cli/commands/transfercommands.h"
#include "cli/output/output.h"
#include "cli/output/resulttable.h"
#include "layout/semantics.h"
#include "layout/servicenames.h"
#include "model/base/translation.h"
#include "model/rows/registrytitles.h"
#include "model/session/sessionedits.h"

#include <QFile>
#include <QRandomGenerator>

using namespace Qt::StringLiterals;

namespace EtcdRegistry::Cli {
namespace {

bool showsStates(const Options &options)
{
    return options.output != Options::Output::Default && options.output != Options::Output::Names;
}

/// Precondition: showsStates().
QByteArray rowsWithStates(const Rows &rows, const RegistryTitles &titles, const Options &options)
{
    const InEnglish english;
    ResultTable table(
        options, {u"LAYOUT"_s, u"NAMESPACE"_s, u"NAME"_s, u"URL"_s, u"STATE"_s, u"VERSION"_s}, 3);

    for (const Row &row : rows) {
        const Instance &instance = *row.instance;
        table.add(instance.service,
                  {titles.layout(instance.registry), instance.nameSpace, instance.service,
                   instance.url, stateName(row.state), versionOf(instance)},
                  [&] {
                      return Json::object(
                          identityFields(instance)
                          + Json::Fields{{u"state"_s, Json::quoted(stateWord(row.state))},
                                         {u"document"_s, documentJson(instance)}}
                          + permanenceFields(instance));
                  });
    }
    return table.text();
}

const Instance &randomInstance(const QList<Instance> &instances)
{
    return instances.at(QRandomGenerator::global()->bounded(instances.size()));
}

} // namespace

ListAllCommand::ListAllCommand(const Options &options)
    : SurveyCommand(options)
{
    // For drained instances; finding the cluster's file costs a round trip.
    if (QFile::exists(SessionEdits::folderIn(ServiceFile::defaultFolder())))
        m_session.storeServicesIn(ServiceFile::defaultFolder(), ServiceFile::Access::ReadOnly);
}

void ListAllCommand::surveyed()
{
    showsStates(m_options) ? checkLeases([this] { report(); }) : report();
}

void ListAllCommand::report()
{
    Rows rows = selectedRows();
    if (!showsStates(m_options)) { // nothing would mark them as broken
        tellBroken(instancesOf(rows));
        rows.removeIf(
            [](const Row &row) { return row.instance->problem == Instance::Problem::NotAnObject; });
    }
    const QByteArray output =
        showsStates(m_options)
            ? rowsWithStates(rows, RegistryTitles(m_session.services()), m_options)
            : text(instancesOf(rows), m_options, Options::Output::Names);
    if (rows.isEmpty())
        reportNothingFound();
    if ((!rows.isEmpty() || m_options.output == Options::Output::Json) && !print(output))
        return finish(Failed);
    finish(!reportGaps() ? Failed : rows.isEmpty() ? NothingFound : Done);
}

void LookupAllCommand::surveyed()
{
    const bool isWhole = reportGaps();
    const QList<Instance> all = instancesOf(selectedRows());
    const QList<Instance> candidates = lookupCandidates(all, m_options.name());
    if (candidates.isEmpty()) {
        all.isEmpty()
            ? reportNothingFound()
            : complain(tr("No instance of %1 is in traffic: see status.").arg(m_options.name()));
        return finish(isWhole ? NothingFound : Failed);
    }
    if (m_options.count > 1)
        return reportCounts(candidates);
    const Instance &chosen = randomInstance(candidates);
    if (m_options.output == Options::Output::Default)
        return finishWith(trees({chosen}, m_options.color, Secrets::Shown));
    if (m_options.output == Options::Output::Names)
        return finishWith(text({chosen}, m_options, m_options.output));
    const auto report = [this, chosen] {
        const std::optional<Row> row = m_session.row(chosen);
        if (!row) // it has gone meanwhile
            return surveyed();
        Options single = m_options;
        if (single.output == Options::Output::Json) // an object, not an array
            single.output = Options::Output::JsonLines;
        finishWith(rowsWithStates({*row}, RegistryTitles(m_session.services()), single));
    };
    checkLeases(report, [chosen](const Row &row) { return isSameRow(*row.instance, chosen); });
}

void LookupAllCommand::reportCounts(const QList<Instance> &candidates)
{
    QList<Instance> found;
    QHash<QString, int> times;
    for (int i = 0; i < m_options.count; ++i) {
        if (const Instance &chosen = randomInstance(candidates); times[chosen.key]++ == 0)
            found.append(chosen);
    }
    finishWith(lookups(found, times, m_options));
}

void ExportAllCommand::surveyed()
{
    // Listed again, as an export needs every lease's own TTL.
    const QList<RegistryId> registries = RegistryTitles(m_session.services()).registries();
    QList<QFuture<Result<Snapshot>>> listings;
    for (const RegistryId id : registries) {
        Registry &registry = m_session.registry().beside(m_session.connectionOf(id));
        showExportProgress(registry, this);
        listings.append(registry.listWithTtls());
    }
    whenAll(listings, this) | then(this, [=, this](const QList<Result<Snapshot>> &snapshots) {
        QByteArray lines;
        for (qsizetype i = 0; i < snapshots.size(); ++i) {
            if (!snapshots[i])
                return fail(snapshots[i].error());
            Snapshot snapshot = *snapshots[i];
            snapshot.instances.removeIf(
                [this](const Instance &each) { return !isSelected(each, m_options); });
            lines += exportLines(snapshot, m_session.connectionOf(registries[i]));
        }
        if (lines.isEmpty())
            reportNothingFound();
        finish(!print(lines) || !reportGaps() ? Failed : lines.isEmpty() ? NothingFound : Done);
    });
}

} // namespace EtcdRegistry::Cli
