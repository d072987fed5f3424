// SPDX-License-Identifier: MIT
#include "cli/output/prometheus.h"

#include "base/jsonpath.h"
#include "base/keyvalues.h"
#include "base/plaintext.h"
#include "cli/options/selection.h"
#include "cli/output/output.h"
#include "layout/fieldtype.h"
#include "layout/layouts.h"
#include "layout/semantics.h"
#include "layout/usability.h"
#include "model/base/translation.h"
#include "model/facts/connectionfacts.h"
#include "model/health/review.h"
#include "model/session/historysharer.h"

#include <QRegularExpression>
#include <QUrl>

#include <map>

using namespace Qt::StringLiterals;

namespace EtcdRegistry::Cli {

namespace {

using Labels = QMap<QString, QString>;

constexpr auto metaPrefix = "__meta_etcd_registry_"_L1;

Labels serviceLabels(const ServiceId &id)
{
    return {{u"api"_s, id.registry.api() == Api::V2 ? u"v2"_s : u"v3"_s},
            {u"layout"_s, id.registry.layout()},
            {u"root"_s, id.registry.root()},
            {u"namespace"_s, maskSecrets(id.nameSpace)},
            {u"service"_s, maskSecrets(id.name)}};
}

QByteArray labelsText(const Labels &labels)
{
    QByteArrayList pairs;
    for (const auto &[name, value] : keyValues(labels)) {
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
QString labelOfField(const QString &path)
{
    static const QRegularExpression invalid(u"[^a-zA-Z0-9_]"_s);
    return "field_"_L1 + path.left(longestLine).replace(invalid, u"_"_s);
}

void addFieldLabels(Labels &labels, RegistryId registry, const QByteArray &allowed,
                    const QStringList &further)
{
    constexpr qsizetype maxFields = 100;
    const LayoutDescription *about = descriptionOf(registry);
    const QByteArrayView version =
        Json::valueAt(allowed, u"version", about ? about->sensitivity() : Qt::CaseSensitive);
    labels.insert(u"version"_s,
                  isNull(version) || !isSingleValue(version) ? QString() : Json::text(version));
    const Result<Json::Fields> flat = Json::flattened(allowed);
    Json::Fields fields = flat ? flat->mid(0, maxFields) : Json::Fields();
    fields.removeIf([&](const Json::Field &field) {
        return isNoiseField(registry, field.name)
               && !further.contains(field.name, Qt::CaseInsensitive);
    });
    std::ranges::stable_sort(fields, {}, &Json::Field::name);
    for (const Json::Field &field : std::as_const(fields)) {
        const QString stem = labelOfField(field.name);
        QString name = stem;
        for (int number = 2; labels.contains(name); ++number)
            name = stem + u'_' + QString::number(number);
        labels.insert(name, Json::text(field.value).left(longestLine));
    }
}

QByteArray connectionLabel(const Options &options)
{
    const InEnglish english;
    // Two recorders must differ in it, or node_exporter drops the series of one.
    const ConnectionString &connection = options.connection;
    QString name = clusterName(connection);
    if (!connection.root.isEmpty())
        name += " at "_L1 + connection.root;
    if (!connection.tunnel.isEmpty() && !name.contains(connection.tunnel))
        name += " via "_L1 + connection.tunnel;
    return labelsText({{u"connection"_s, options.profile.isEmpty() ? name : options.profile}});
}

QByteArray gaugeHeader(const QByteArray &metric, const char *help)
{
    return "# HELP " + metric + ' ' + help + "\n# TYPE " + metric + " gauge\n";
}

/// A lease check replaces the instance, but changes none of this.
bool hasSameTarget(const PackedInstance &a, const PackedInstance &b)
{
    return &a == &b
           || (a.isDrained == b.isDrained && a.documentView() == b.documentView()
               && a.siblingsView() == b.siblingsView());
}

} // namespace

bool isEtcdUp(const Session &session)
{
    return session.freshness() == Session::Freshness::Live && !session.status().error
           && !session.silentSince();
}

QByteArray prometheusMetrics(const std::vector<ServiceStatus> &services, const Session &session,
                             const Options &options)
{
    const InEnglish english;
    const QByteArray connection = connectionLabel(options);
    QByteArray text;
    QByteArray metric;
    const auto gauge = [&](const char *name, const char *help) {
        metric = QByteArray("etcd_registry_") + name;
        text += gaugeHeader(metric, help);
    };
    const auto sample = [&](qint64 value, const QByteArray &labels = {}) {
        text += metric + '{' + connection + labels + "} " + QByteArray::number(value) + '\n';
    };
    const bool isUp = isEtcdUp(session);
    gauge("up", "Whether etcd responds and has a leader.");
    sample(isUp ? 1 : 0);
    gauge("complete", "Whether all registries, expectations and past losses could be read.");
    sample(isUp && session.isComplete() && session.errors().isEmpty() && isSearchComplete(session)
                   && session.health().pastWarning().isEmpty()
                   && session.health().uncheckedMinimums().isEmpty()
               ? 1
               : 0);
    gauge("last_update_timestamp_seconds", "When these metrics were written.");
    sample(QDateTime::currentSecsSinceEpoch());

    // Names that are not valid Unicode can share their labels. The worst service comes first.
    std::map<QByteArray, const ServiceStatus *> labelled;
    for (const ServiceStatus &each : services) {
        if (!isAdvisory(each.service.id(), session, options))
            labelled.try_emplace(',' + labelsText(serviceLabels(each.service.id())), &each);
    }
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
    using enum ServiceState;
    std::vector<std::pair<ServiceState, QByteArray>> states;
    for (const ServiceState state : {Healthy, Unknown, Degraded, Down})
        states.emplace_back(state, ',' + labelsText({{u"state"_s, stateWord(state)}}));
    for (const auto &[labels, status] : labelled) {
        const ServiceState current = !isUp && status->state == Healthy ? Unknown : status->state;
        for (const auto &[state, label] : states)
            sample(state == current ? 1 : 0, labels + label);
    }
    return text;
}

QByteArray sharingMetrics(const HistorySharer &sharer, const Options &options)
{
    const auto gauge = [&options](const QByteArray &metric, const char *help, bool value) {
        return QByteArray(gaugeHeader(metric, help) + metric + '{' + connectionLabel(options)
                          + (value ? "} 1\n" : "} 0\n"));
    };
    return gauge("etcd_registry_share_ok",
                 "Whether this recorder or another one shares all that this one records.",
                 sharer.isComplete())
           + gauge("etcd_registry_share_writer", "Whether this recorder writes the shared history.",
                   sharer.state() == HistorySharer::State::Writing);
}

QByteArray lastKnownMetrics(const QByteArray &earlier, const Session &session,
                            const Options &options)
{
    static const QRegularExpression valid(uR"(^(,\w+="([^"\\]++|\\.)*+")+\} \d+$)"_s);
    const QByteArray connection = '{' + connectionLabel(options);
    QHash<QByteArray, QByteArray> samples; // by metric
    bool wasHealthy = false;
    for (const QByteArrayList lines = earlier.split('\n'); QByteArray line : lines) {
        if (!line.startsWith("etcd_registry_service_"))
            continue;
        const qsizetype brace = line.indexOf(connection);
        if (brace < 0 || !QString::fromUtf8(line.sliced(brace + connection.size())).contains(valid))
            return {};
        // A service's sample for "unknown" directly follows that for "healthy".
        const bool isHealthy = line.endsWith(R"(,state="healthy"} 1)");
        if (std::exchange(wasHealthy, isHealthy) || isHealthy)
            line.back() = isHealthy ? '0' : '1';
        samples[line.first(brace)] += line + '\n';
    }
    if (samples.isEmpty())
        return {};
    QByteArray text = prometheusMetrics({}, session, options);
    for (const auto &[metric, lines] : keyValues(samples)) {
        const QByteArray type = "# TYPE " + metric + " gauge\n";
        text.replace(type, QByteArray(type + lines));
    }
    return text;
}

QStringList PrometheusTargets::unusedFields() const
{
    QStringList unused = m_further;
    unused.removeIf([this](const QString &field) {
        // No value can contain this, because its quotes are escaped.
        const QString member = u'"' + metaPrefix + labelOfField(field) + "\":"_L1;
        return QLatin1String(m_text).contains(member, Qt::CaseInsensitive);
    });
    return unused;
}

bool PrometheusTargets::update(const Rows &rows, const Options &options)
{
    const Rows before = std::exchange(m_rows, rows);
    std::vector<Target> known = std::exchange(m_targets, {});
    m_targets.reserve(rows.size());
    qsizetype old = 0;
    for (const Row &row : rows) {
        Target &target = m_targets.emplace_back();
        while (old < before.size() && before[old].instance != row.instance
               && clusterLess(*before[old].instance, *row.instance))
            ++old;
        if (old < before.size() && isSameRow(*before[old].instance, *row.instance)
            && hasSameTarget(*before[old].instance, *row.instance)) {
            target = std::move(known[old++]);
            continue;
        }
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
             {u"scheme"_s, url.scheme()}});
        const AllowList &allowed =
            m_allowed.try_emplace(instance.registry, instance.registry, m_further).first->second;
        addFieldLabels(labels, instance.registry, allowed.fields(instance), m_further);
        Json::Fields fields;
        for (const auto &[name, value] : keyValues(labels))
            fields.append({metaPrefix + name, Json::quoted(value)});
        if (url.scheme() == "https"_L1) // otherwise the job's own scheme applies
            fields.append({u"__scheme__"_s, Json::quoted(url.scheme())});
        target = {address, plainJson(Json::object({{u"targets"_s, jsonStrings({address})},
                                                   {u"labels"_s, Json::object(fields)}}))};
        target.json.squeeze();
    }
    const QByteArrayList current = groups();
    if (std::exchange(m_groups, current) == current && !m_text.isEmpty())
        return false;
    m_text.resize(0); // keeps its megabytes allocated
    m_text += '[';
    for (const QByteArray &group : current)
        m_text.append(m_text.size() > 1 ? ",\n" : "").append(group);
    m_text += "]\n";
    return true;
}

QByteArrayList PrometheusTargets::groups() const
{
    QByteArrayList groups;
    for (qsizetype i = 0; i < m_rows.size();) {
        // A process that has restarted can have several keys, of which the newest counts.
        std::map<QStringView, qsizetype> newest;
        const ServiceId service = ServiceId::of(*m_rows[i].instance);
        for (; i < m_rows.size() && ServiceId::of(*m_rows[i].instance) == service; ++i) {
            qsizetype &row = newest.try_emplace(m_targets[i].address, i).first->second;
            if (m_rows[i].instance->createRevision >= m_rows[row].instance->createRevision)
                row = i;
        }
        for (const auto &[address, row] : newest) {
            if (!address.isEmpty())
                groups += m_targets[row].json;
        }
    }
    return groups;
}

} // namespace EtcdRegistry::Cli
