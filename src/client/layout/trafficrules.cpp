// SPDX-License-Identifier: MIT
#include "layout/trafficrules.h"

#include "base/jsonpath.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {

namespace {

struct TrafficRule
{
    bool isFailure = false; ///< else it is a drain
    QStringList path;
    QStringList values;
};

QList<TrafficRule> usualTrafficRules()
{
    const QStringList failures =
        u"down unhealthy offline failed failing fail error critical dead unavailable not_serving "
        u"not_ready notready unready false"_s.split(u' ');
    const QStringList pauses =
        u"draining,drained,drain,maintenance,out_of_service,out-of-service,out of service,"
        u"outofservice,starting,stopping,stopped,shutting_down,shutdown,terminating,terminated,"
        u"paused,suspended"_s.split(u',');
    const QStringList pausesOfStates = pauses + QStringList{u"disabled"_s, u"inactive"_s};
    const QStringList yes{u"true"_s}, no{u"false"_s};
    const QString states = u"status state"_s, health = u"health health_status healthStatus"_s;
    QList<TrafficRule> rules;
    for (const QString &parent :
         {QString(), u"metadata"_s, u"meta"_s, u"labels"_s, u"tags"_s, u"status"_s, u"health"_s}) {
        const auto add = [&](bool isFailure, const QString &names, const QStringList &values) {
            for (const QStringList all = names.split(u' '); const QString &name : all)
                rules += {isFailure,
                          parent.isEmpty() ? QStringList{name} : QStringList{parent, name}, values};
        };
        // "Disabled" in a field about health means that it is not checked.
        const bool isHealth = parent == "health"_L1;
        add(true, states + u' ' + health, failures);
        add(true,
            u"healthy is_healthy isHealthy ready is_ready isReady up alive online available serving"_s,
            no);
        add(true, u"unhealthy down offline"_s, yes);
        add(false, states, isHealth ? pauses : pausesOfStates);
        add(false, health, pauses);
        add(false, u"draining is_draining isDraining drained drain maintenance"_s, yes);
        if (isHealth)
            continue;
        add(false, u"enabled enable is_enabled isEnabled active"_s, no);
        add(false, u"disabled"_s, yes);
    }
    return rules;
}

} // namespace

void addUsualTrafficRules(LayoutDescription &about)
{
    for (const QList<TrafficRule> all = usualTrafficRules(); const TrafficRule &rule : all) {
        QByteArrayList path;
        for (const QString &name : rule.path)
            path += '"' + name.toLatin1() + '"';
        const qsizetype field =
            std::ranges::find(about.fields, path, &LayoutDescription::Field::path)
            - about.fields.begin();
        if (field == about.fields.size())
            about.fields.append({.path = path});
        (rule.isFailure ? about.failed : about.drained)
            .append({.conditions = {{field, rule.values, false, Qt::CaseInsensitive}},
                     .present = {},
                     .changed = {},
                     .reason = {}});
    }
    about.drained += about.failed;
}

Json::Fields trafficRulesFor(const QByteArrayList &documents)
{
    QByteArrayList drained, failed;
    for (const QList<TrafficRule> all = usualTrafficRules(); const TrafficRule &rule : all) {
        const auto hasField = [path = rule.path.join(u'.')](const QByteArray &document) {
            return !Json::valueAt(document, path, Qt::CaseInsensitive).isNull();
        };
        if (rule.path.size() > 1 && std::ranges::none_of(documents, hasField))
            continue;
        QByteArrayList values;
        for (const QString &value : rule.values)
            values +=
                value == "true"_L1 || value == "false"_L1 ? value.toLatin1() : Json::quoted(value);
        const QByteArray value =
            values.size() == 1 ? values[0] : QByteArray('[' + values.join(',') + ']');
        (rule.isFailure ? failed : drained) +=
            Json::object({{u"if"_s, Json::object({{u'/' + rule.path.join(u'/'), value}})}});
    }
    return {{u"drained"_s, '[' + drained.join(',') + ']'},
            {u"failed"_s, '[' + failed.join(',') + ']'}};
}

} // namespace EtcdRegistry
