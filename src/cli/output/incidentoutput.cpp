// SPDX-License-Identifier: MIT
#include "cli/output/incidentoutput.h"

#include "cli/output/eventoutput.h"
#include "cli/output/output.h"
#include "cli/output/resulttable.h"
#include "layout/semantics.h"

using namespace Qt::StringLiterals;

namespace EtcdRegistry::Cli {

static QByteArray flagJson(bool isSet)
{
    return isSet ? "true" : "false";
}

static QByteArray listJson(const auto &items, const auto &jsonOf)
{
    QByteArrayList values;
    for (const auto &each : items)
        values += jsonOf(each);
    return '[' + values.join(',') + ']';
}

/// NAME if it was observed; else that is null, and NAMEEarliest and NAMELatest are its bounds.
static Json::Fields momentFields(const QString &name, const TimeBounds &when)
{
    if (when.isExact() || !when.latest.isValid())
        return {{name, timeJson(when.latest)}};
    return {{name, "null"},
            {name + "Earliest"_L1, timeJson(when.earliest)},
            {name + "Latest"_L1, timeJson(when.latest)}};
}

static QByteArray affectedJson(const AffectedService &each)
{
    return Json::object(Json::Fields{{u"layout"_s, Json::quoted(each.service.registry.layout())},
                                     {u"namespace"_s, Json::quoted(each.service.nameSpace)},
                                     {u"name"_s, Json::quoted(each.service.name)},
                                     {u"down"_s, flagJson(each.wasDown)},
                                     {u"lastHeartbeat"_s, timeJson(storedTime(each.lastHeartbeat))}}
                        + momentFields(u"wentDown"_s, each.wentDown.bounds())
                        + momentFields(u"cameBack"_s, each.cameBack.bounds()));
}

static QByteArray memberJson(const Lifetime &each)
{
    static constexpr std::array words{"registered"_L1, "left"_L1, "expired"_L1, "gone"_L1,
                                      "failed"_L1};
    return Json::object(identityFields(*each.instance)
                        + Json::Fields{{u"version"_s, Json::quoted(versionOf(*each.instance))},
                                       {u"state"_s, Json::quoted(words.at(size_t(each.keyExit())))}}
                        + momentFields(u"ended"_s, each.exit == Exit::Running
                                                       ? TimeBounds()
                                                       : each.ended.bounds()));
}

static QString typeWord(const HistorySummary &summary)
{
    return summary.isIncident                              ? u"incident"_s
           : summary.kind == HistorySummary::Kind::Silence ? u"gap"_s
                                                           : u"change"_s;
}

static QByteArray causeJson(const HistorySummary &summary)
{
    const bool isEtcd = summary.kind == HistorySummary::Kind::Cluster;
    if (!summary.isIncident)
        return "null";
    return Json::object({{u"kind"_s, Json::quoted(isEtcd ? u"etcd"_s : summary.cause.kindWord())},
                         {u"where"_s, Json::quoted(summary.cause.where)}});
}

static QByteArray summaryJson(const HistorySummary &summary)
{
    return Json::object(
        Json::Fields{{u"type"_s, Json::quoted(typeWord(summary))}}
        + momentFields(u"began"_s, summary.when) + momentFields(u"ended"_s, summary.ended)
        + Json::Fields{{u"lastHeartbeat"_s, timeJson(summary.lastHeartbeat())},
                       {u"ongoing"_s, flagJson(summary.isOngoing)},
                       {u"confirmed"_s, flagJson(summary.isTrouble)},
                       {u"title"_s, Json::quoted(summary.title)},
                       {u"effect"_s, Json::quoted(summary.effect)},
                       {u"text"_s, Json::quoted(summary.text)},
                       {u"background"_s, listJson(summary.story(), Json::quoted)},
                       {u"cause"_s, causeJson(summary)},
                       {u"services"_s, listJson(summary.services, affectedJson)},
                       {u"instances"_s, listJson(summary.cause.members, memberJson)}});
}

QByteArray incidentsText(const HistorySpan &span, const Options &options)
{
    ResultTable table(options, {u"BEGAN"_s, u"TYPE"_s, u"LASTED"_s, u"WHAT HAPPENED"_s},
                      Table::uncut);
    for (const HistorySummary &each : span.summaries)
        table.add(each.title,
                  {each.when.text(dateTimeText), typeWord(each), each.lastedText(), each.text},
                  [&each] { return summaryJson(each); });
    return table.text();
}

} // namespace EtcdRegistry::Cli
