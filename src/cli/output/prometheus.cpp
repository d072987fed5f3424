// SPDX-License-Identifier: MIT
#include "cli/output/prometheus.h"

#include "base/jsonpath.h"
#include "base/plaintext.h"
#include "cli/options/selection.h"
#include "cli/output/output.h"
#include "layout/layouts.h"
#include "layout/semantics.h"
#include "layout/usability.h"
#include "model/base/translation.h"
#include "model/facts/connectionfacts.h"
#include "model/health/review.h"

#include <QRegularExpression>
#include <QUrl>

#include <map>

using namespace Qt::StringLiterals;

namespace EtcdRegistry::Cli {

namespace {

using Labels = QMap<QString, QString>;

Labels serviceLabels(const ServiceId &id)
{
    return {{u"api"_s, id.registry.api() == Api::V2 ? u"v2"_s : u"v3"_s},
            {u"layout"_s, id.registry.layout()},
            {u"root"_s, id.registry.root()},
            {u"namespace"_s, id.nameSpace},
            {u"service"_s, id.name}};
}

QByteArray labelsText(const Labels &labels)
{
    QByteArrayList pairs;
    for (const auto &[name, value] : labels.asKeyValueRange()) {
        // Prometheus takes a NUL for the end of the input.
        const QByteArray escaped = value.toUtf8()
                                       .replace('\0', "\\0")
                                       .replace('\\', "\\\\")
                                       .replace('"', "\\\"")
                                       .replace('\n', "\\n");
        pairs += name.toLatin1() + "=\"" + escaped + '"';
    }
    return pairs.join(',');
}

/// One invalid name would make Prometheus reject the whole list.
void addFieldLabels(Labels &labels, const Instance &instance)
{
    constexpr qsizetype maxFields = 100;
    static const QRegularExpression invalid(u"[^a-zA-Z0-9_]"_s);
    const Result<Json::Fields> flat = Json::flattened(maskValue(fieldsOf(instance)));
    Json::Fields fields = flat ? flat->mid(0, maxFields) : Json::Fields();
    std::ranges::stable_sort(fields, {}, &Json::Field::name);
    for (const Json::Field &field : std::as_const(fields)) {
        const QString stem = "field_"_L1 + field.name.left(longestLine).replace(invalid, u"_"_s);
        QString name = stem;
        for (int number = 2; labels.contains(name); ++number)
            name = stem + u'_' + QString::number(number);
        labels.insert(name, Json::text(field.value).left(longestLine));
    }
}

} // namespace

QByteArray prometheusMetrics(const std::vector<ServiceStatus> &services, const Session &session,
                             const Options &options)
{
    const InEnglish english;
    const QByteArray connection =
        labelsText({{u"connection"_s, options.profile.isEmpty() ? clusterName(options.connection)
                                                                : options.profile}});
    QByteArray text;
    QByteArray metric;
    const auto gauge = [&](const char *name, const char *help) {
        metric = QByteArray("etcd_registry_") + name;
        text += "# HELP " + metric + ' ' + help + "\n# TYPE " + metric + " gauge\n";
    };
    const auto sample = [&](qint64 value, const QByteArray &labels = {}) {
        text += metric + '{' + connection + labels + "} " + QByteArray::number(value) + '\n';
    };
    const bool isUp = session.freshness() == Session::Freshness::Live && !session.status().error
                      && !session.silentSince();
    gauge("up", "Whether etcd responds and has a leader.");
    sample(isUp ? 1 : 0);
    gauge("complete", "Whether all registries, expectations and past losses could be read.");
    sample(isUp && session.isComplete() && session.errors().isEmpty() && isSearchComplete(session)
                   && session.pastWarning().isEmpty()
               ? 1
               : 0);
    gauge("last_update_timestamp_seconds", "When these metrics were written.");
    sample(QDateTime::currentSecsSinceEpoch());

    // Names that are not valid Unicode can share their labels. The worst service comes first.
    std::map<QByteArray, const ServiceStatus *> labelled;
    for (const ServiceStatus &each : services)
        labelled.try_emplace(',' + labelsText(serviceLabels(each.service.id())), &each);
    const auto perService = [&](const char *name, const char *help, const auto &value) {
        gauge(name, help);
        for (const auto &[labels, status] : labelled)
            sample(std::invoke(value, *status), labels);
    };
    perService("service_instances", "Registered instances.",
               [](const ServiceStatus &each) { return each.service.counts.total(); });
    perService("service_instances_in_traffic", "Processes that clients can use.",
               [](const ServiceStatus &each) { return each.service.inTraffic; });
    perService("service_instances_expected",
               "The minimum, or else the registered and lost processes.",
               [](const ServiceStatus &each) { return each.service.expected; });
    perService("service_instances_late", "Instances with an overdue heartbeat.",
               &ServiceStatus::late);
    perService("service_instances_drained", "Instances that are drained.", &ServiceStatus::drained);
    perService("service_confirmed", "0 if it is down or degraded with no evidence of a failure.",
               [](const ServiceStatus &each) { return isQuestion(each.service) ? 0 : 1; });
    gauge("service_state", "1 for the state of the service, and 0 for the others.");
    for (const auto &[labels, status] : labelled) {
        using enum ServiceState;
        const ServiceState current = !isUp && status->state == Healthy ? Unknown : status->state;
        for (const ServiceState state : {Healthy, Unknown, Degraded, Down})
            sample(state == current ? 1 : 0,
                   labels + ',' + labelsText({{u"state"_s, stateWord(state)}}));
    }
    return text;
}

QByteArray prometheusTargets(const Rows &rows, const Options &options)
{
    // A process that has restarted can have several keys, of which the newest counts.
    std::map<std::pair<ServiceId, QString>, std::pair<qint64, QByteArray>> groups;
    for (const Row &row : rows) {
        const Instance instance = *row.instance;
        const bool isUp =
            isServing(*row.instance) || selfReportOf(*row.instance) == SelfReport::Busy;
        const QUrl url = isUp && isSelected(instance, options)
                             ? endpointFor(instance, EndpointKind::Http)
                             : QUrl();
        if (url.isEmpty())
            continue;
        const QString address = url.adjusted(QUrl::RemoveUserInfo).authority(QUrl::FullyEncoded);
        Labels labels = serviceLabels(ServiceId::of(instance));
        labels.insert(
            {{u"host"_s,
              url.adjusted(QUrl::RemoveUserInfo | QUrl::RemovePort).authority(QUrl::FullyEncoded)},
             {u"port"_s, url.port() < 0 ? QString() : QString::number(url.port())},
             {u"scheme"_s, url.scheme()},
             {u"version"_s, versionOf(instance)}});
        addFieldLabels(labels, instance);
        Json::Fields fields;
        for (const auto &[name, value] : labels.asKeyValueRange())
            fields.append({"__meta_etcd_registry_"_L1 + name, Json::quoted(value)});
        if (url.scheme() == "https"_L1) // otherwise the job's own scheme applies
            fields.append({u"__scheme__"_s, Json::quoted(url.scheme())});
        auto &group = groups[{ServiceId::of(instance), address}];
        if (instance.createRevision >= group.first)
            group = {instance.createRevision, Json::object({{u"targets"_s, jsonStrings({address})},
                                                            {u"labels"_s, Json::object(fields)}})};
    }
    QByteArrayList objects;
    for (const auto &group : groups)
        objects += group.second.second;
    return jsonObjects(objects, Options::Output::Json);
}

} // namespace EtcdRegistry::Cli
