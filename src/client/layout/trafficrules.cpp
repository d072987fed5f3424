// SPDX-License-Identifier: MIT
#include "layout/trafficrules.h"

#include "base/jsonpath.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {

static Json::Fields trafficRules(const std::function<bool(const QString &path)> &isWanted)
{
    const QByteArray failures =
        R"("down","unhealthy","offline","failed","failing","fail","error","critical","dead",)"
        R"("unavailable","not_serving","not_ready","notready","unready",false)";
    const QByteArray pauses =
        R"("draining","drained","drain","maintenance","out_of_service","out-of-service",)"
        R"("out of service","outofservice","starting","stopping","stopped","shutting_down",)"
        R"("shutdown","terminating","terminated","paused","suspended")";
    QByteArrayList drained, failed;
    const auto add = [&](QByteArrayList &rules, const QString &parent, const QString &names,
                         const QByteArray &values) {
        for (const QStringList all = names.split(u' '); const QString &name : all) {
            if (const QString path = parent + name; isWanted(path))
                rules += R"({"if":{)" + Json::quoted(u'/' + QString(path).replace(u'.', u'/')) + ':'
                         + values + "}}";
        }
    };
    for (const QString &parent : {QString(), u"metadata."_s, u"meta."_s, u"labels."_s, u"tags."_s,
                                  u"status."_s, u"health."_s}) {
        // "Disabled" in a field about health means that it is not checked.
        const bool isHealth = parent == "health."_L1;
        const QString states = u"status state"_s;
        const QString health = u"health health_status healthStatus"_s;
        add(failed, parent, states + u' ' + health, '[' + failures + ']');
        add(failed, parent,
            u"healthy is_healthy isHealthy ready is_ready isReady up alive online available serving"_s,
            "false");
        add(failed, parent, u"unhealthy down offline"_s, "true");
        add(drained, parent, states,
            '[' + pauses + (isHealth ? "]" : R"(,"disabled","inactive"])"));
        add(drained, parent, health, '[' + pauses + ']');
        add(drained, parent, u"draining is_draining isDraining drained drain maintenance"_s,
            "true");
        if (isHealth)
            continue;
        add(drained, parent, u"enabled enable is_enabled isEnabled active"_s, "false");
        add(drained, parent, u"disabled"_s, "true");
    }
    return {{u"drained"_s, '[' + drained.join(',') + ']'},
            {u"failed"_s, '[' + failed.join(',') + ']'}};
}

Json::Fields usualTrafficRules()
{
    return trafficRules([](const QString &) { return true; });
}

Json::Fields trafficRulesFor(const QByteArrayList &documents)
{
    return trafficRules([&](const QString &path) {
        return !path.contains(u'.') || std::ranges::any_of(documents, [&](const QByteArray &each) {
            return !Json::valueAt(each, path, Qt::CaseInsensitive).isNull();
        });
    });
}

} // namespace EtcdRegistry
