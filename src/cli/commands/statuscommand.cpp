// SPDX-License-Identifier: MIT
#include "cli/commands/statuscommand.h"

#include "base/json.h"
#include "base/plaintext.h"
#include "cli/commands/historycommands.h"
#include "cli/output/output.h"
#include "cli/output/resulttable.h"
#include "layout/layouts.h"
#include "model/base/translation.h"
#include "model/health/rules.h"
#include "model/history/history.h"
#include "model/rows/registrytitles.h"
#include "model/rows/servicestate.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace EtcdRegistry::Cli {
namespace {

struct ServiceStatus
{
    ServiceCounts service;
    ServiceState state = ServiceState::Unknown;
    int drained = 0; ///< also those that are late
    QMap<QString, int> versions{};

    int late() const
    {
        return service.counts[InstanceState::Late] + service.counts[InstanceState::Expiring];
    }
    QByteArray json() const;
    QString versionsText() const;
    QString details() const;
};

QByteArray ServiceStatus::json() const
{
    Json::Fields counted;
    for (auto each = versions.cbegin(); each != versions.cend(); ++each)
        counted.append({each.key(), QByteArray::number(*each)});
    const LayoutDescription *layout = descriptionOf(service.registry);
    const QString root =
        layout && service.registry.root().isEmpty() ? layout->root : service.registry.root();
    return Json::object(
        {{u"layout"_s, Json::quoted(service.registry.layout())},
         {u"namespace"_s, Json::quoted(service.nameSpace)},
         {u"name"_s, Json::quoted(service.service)},
         {u"state"_s, Json::quoted(stateWord(state))},
         {u"instances"_s, QByteArray::number(service.counts.total())},
         {u"late"_s, QByteArray::number(late())},
         {u"unchecked"_s, QByteArray::number(service.counts[InstanceState::Unchecked])},
         {u"broken"_s, QByteArray::number(service.counts[InstanceState::Broken])},
         {u"drained"_s, QByteArray::number(drained)},
         {u"versions"_s, Json::object(counted)},
         {u"root"_s, Json::quoted(root)},
         {u"expected"_s, QByteArray::number(service.expected)},
         {u"reasons"_s, jsonStrings(reasonWords(service.reasons))}});
}

QString ServiceStatus::versionsText() const
{
    if (versions.size() == 1 && versions.first() == service.counts.total())
        return versions.firstKey();
    QStringList parts;
    for (auto each = versions.cbegin(); each != versions.cend(); ++each)
        parts.append(u"%1 (%2)"_s.arg(each.key(), QString::number(*each)));
    return parts.join(u", "_s);
}

QString ServiceStatus::details() const
{
    const InEnglish english;
    return (shortageTexts(service).mid(0, 1) + stateCountTexts(service.counts) + noteTexts(service))
        .join(u", "_s);
}

} // namespace

StatusCommand::StatusCommand(const Options &options)
    : SurveyCommand(options)
{
    readPast(m_session);
}

void StatusCommand::surveyed()
{
    const Moment since{QDateTime::currentDateTimeUtc().addMSecs(-inMs(HealthRules::lossLifetime))};
    m_session.history().span({.from = since, .maxEvents = 0, .withSummaries = false})
        | then(this, [this](const Result<HistorySpan> &span) {
              for (const QList<HistoryGap> gaps = span ? span->gaps : QList<HistoryGap>();
                   const HistoryGap &gap : gaps) {
                  if (gap.revisions.from == 0 && gap.revisions.reason == GapReason::Compacted)
                      complain(Session::tr("Earlier losses may be missing. %1").arg(gap.text()));
              }
              checkLeases([this] { report(); });
          });
}

void StatusCommand::report()
{
    std::vector<ServiceStatus> all;
    auto row = m_session.rows().begin();
    for (const ServiceCounts &service : m_session.services()) {
        const auto first = std::exchange(row, row + service.counts.total());
        if (!isSelected(service.id(), m_options)
            || (service.isFinished && m_options.name().isEmpty()))
            continue;
        ServiceStatus &status = all.emplace_back(ServiceStatus{service, stateOf(service)});
        if (service.isFinished) { // whoever names a service expects it
            status.state = ServiceState::Down;
            status.service.reasons = Reason::Absent;
        }
        if (m_session.status().error) {
            status.state = std::max(status.state, ServiceState::Unknown);
            status.service.reasons |= Reason::Stale;
        }
        status.drained = int(
            std::count_if(first, row, [](const Row &each) { return each.instance->isDrained; }));
        status.versions = service.stats.versions;
        status.versions.remove({});
    }
    std::ranges::stable_sort(all, std::greater(), &ServiceStatus::state);

    const RegistryTitles titles(m_session.services());
    ResultTable table(m_options, {u"STATE"_s, u"LAYOUT"_s, u"NAMESPACE"_s, u"NAME"_s,
                                  u"INSTANCES"_s, u"VERSIONS"_s, u"DETAILS"_s});

    for (const ServiceStatus &each : all) {
        const ServiceCounts &service = each.service;
        table.add(service.service,
                  {stateWord(each.state), titles.layout(service.registry), service.nameSpace,
                   service.service, QString::number(service.counts.total()), each.versionsText(),
                   each.details()},
                  [&each] { return each.json(); });
    }
    if ((!all.empty() || m_options.output == Options::Output::Json) && !print(table.text()))
        return finish(Failed);
    for (const Cause &cause : m_session.update()->causes) {
        if (std::ranges::any_of(cause.down + cause.degraded,
                                [this](const ServiceId &id) { return isSelected(id, m_options); }))
            complain(cause.text());
    }
    bool isWhole = reportGaps();
    // With a layout, the result does not depend on finding other registries.
    if (!descriptionOf(m_options.connection) && !m_session.registries().gaps().isEmpty()) {
        complain(tr("Services in undetected registries may be unhealthy. Use --layout NAME to "
                    "check a single registry."));
        isWhole = false;
    }
    if (all.empty())
        reportNothingFound();
    finish(isWhole && !all.empty() && all.front().state == ServiceState::Healthy ? Done
                                                                                 : SomethingFound);
}

} // namespace EtcdRegistry::Cli
