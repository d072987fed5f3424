// SPDX-License-Identifier: MIT
#include "cli/commands/watchcommand.h"

#include "base/continuation.h"
#include "base/duration.h"
#include "base/json.h"
#include "base/plaintext.h"
#include "base/userfile.h"
#include "cli/options/selection.h"
#include "cli/output/eventoutput.h"
#include "cli/output/output.h"
#include "cli/output/table.h"
#include "cluster/nodes.h"
#include "cluster/v2availability.h"
#include "etcd/leaseid.h"
#include "layout/layouts.h"
#include "layout/semantics.h"
#include "live/changekinds.h"
#include "model/base/translation.h"
#include "model/facts/detectionnotes.h"
#include "model/history/history.h"
#include "model/rows/instancestate.h"
#include "model/rows/registrytitles.h"
#include "model/session/clusteridentity.h"
#include "model/session/sessionedits.h"
#include "platform/terminationsignals.h"
#include "registryaccess.h"

#include <QDateTime>
#include <QFileInfo>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace EtcdRegistry::Cli {

constexpr auto lateInterval = 200ms;
constexpr auto uncheckedPatience = 10s;
constexpr auto filesPatience = 10s;
constexpr auto reconnectPatience = 1s; ///< a move to another node takes less, and is not reported
constexpr auto handoverPatience = 20s; ///< until an instance that moved to v2 is listed there

/// v2 has no leading slash.
static QString keyInEitherStore(const QString &key)
{
    return key.startsWith(u'/') ? key.sliced(1) : key;
}

CommandFactory WatchCommand::parse(CommandLine &line)
{
    line.readExpectations();
    const Request request{.timeLimit = line.timeLimit(),
                          .until = line.value(u"until"_s),
                          .replaysAll = line.isSet(u"full"_s),
                          .outputs = {.records = line.isSet(u"record"_s),
                                      .shares = line.isSet(u"share"_s),
                                      .files = {expandedPath(line.value(u"metrics"_s)),
                                                expandedPath(line.value(u"targets"_s))},
                                      .labels = line.parser.values(u"label"_s),
                                      .command = line.program}};
    const WatchOutputs::Request &outputs = request.outputs;
    if (line.options.arguments.size() > 1)
        line.fail(CommandLine::tr("Unexpected argument %1. Quote a name that contains spaces, and "
                                  "put a command after --.")
                      .arg(line.options.arguments.at(1)));
    if (!outputs.command.isEmpty() && outputs.files.targets.isEmpty())
        line.fail(CommandLine::tr("%1 needs %2.").arg(u"-- COMMAND"_s, u"--targets"_s));
    if (!outputs.labels.isEmpty() && outputs.files.targets.isEmpty())
        line.fail(CommandLine::tr("%1 needs %2.").arg(u"--label"_s, u"--targets"_s));
    if (outputs.files.metrics == u'-' || outputs.files.targets == u'-')
        line.fail(CommandLine::tr("--metrics and --targets need a file name, not -. To print the "
                                  "metrics, use status --output prometheus."));
    if (outputs.shares && !outputs.records)
        line.fail(CommandLine::tr("%1 needs %2.").arg(u"--share"_s, u"--record"_s));
    QStringList files;
    for (const QString &file : {expandedPath(line.options.expectations.path), outputs.files.metrics,
                                outputs.files.targets}) {
        if (!file.isEmpty())
            files += QFileInfo(file).absoluteFilePath();
    }
    if (files.removeDuplicates() > 0)
        line.fail(CommandLine::tr("--expect, --metrics and --targets need different files."));
    // A proxy must not send traffic to a namesake in another environment.
    line.options.includesNamesakes = request.until.isEmpty() && outputs.command.isEmpty()
                                     && line.options.output != Options::Output::Names;
    line.options.scope.isMonitor = outputs.records || !outputs.files.isEmpty();
    return factoryOf<WatchCommand>(request);
}

WatchCommand::WatchCommand(const Options &options, Request request)
    : Command(options)
    , m_request(std::move(request))
    , m_session(options.detectsRegistries() ? std::make_unique<Session>(scopeOf(options)) : nullptr)
    , m_ownLive(m_session ? nullptr : std::make_unique<LiveCluster>(scopeOf(options)))
    , m_live(m_session ? m_session->live() : *m_ownLive)
    , m_ownRegistries(m_session ? nullptr
                                : std::make_unique<RegistryList>(scopeOf(options), m_live))
    , m_registries(m_session ? m_session->registries() : *m_ownRegistries)
{
    QMetaObject::invokeMethod(
        &m_live, [live = &m_live, name = options.name()] { live->setFallbackService(name); });
    connect(&m_live, &LiveCluster::began, this, &WatchCommand::begin);
    connect(&m_registries, &RegistryList::hidden, this, [this](RegistryId registry) {
        for (const QList<InstanceId> ids = m_instances.keys(); const InstanceId &id : ids) {
            if (id.registry == registry && m_instances.remove(id))
                m_relisted.insert(id.key);
        }
    });
    if (m_request.replaysAll)
        QMetaObject::invokeMethod(&m_live, [live = &m_live] { live->setReplaysAll(true); });
    connect(&m_live, &LiveCluster::observed, this, &WatchCommand::reportSkippedEvents);
    connect(&m_live, &LiveCluster::apiChanged, this,
            [](RegistryId own) { complain(V2Availability::announcement(own.api())); });
    connect(&m_live, &LiveCluster::warned, this, [](const QString &text) { complain(text); });
    connect(&m_live, &LiveCluster::changed, this, &WatchCommand::apply);
    connect(&m_live, &LiveCluster::deadlinesRead, this,
            [this](RegistryId registry, auto at) { m_looked.insert(registry, at); });
    connect(&m_registries, &RegistryList::changed, this, [this] {
        if (m_begun && m_registries.isComplete() && !std::exchange(m_hasListedAll, true))
            explainAbsence();
        tellStatus(m_registries.status());
        reportGaps();
    });
    connect(&m_live, &LiveCluster::happened, this,
            [this](RegistryId registry, const LiveEvent &event) {
                if (registry == m_registries.shown().value(0)) // all report the same
                    tellEvent(event);
                if (event.kind == LiveEvent::Kind::Replaced) {
                    tellVanished();
                    openEditLog();
                }
            });
    connect(&m_lateTimer, &QTimer::timeout, this, &WatchCommand::tellLate);
    m_handoverTimer.setSingleShot(true);
    connect(&m_handoverTimer, &QTimer::timeout, this, &WatchCommand::reportUnseenHandovers);
    m_reconnectTimer.setSingleShot(true);
    connect(&m_reconnectTimer, &QTimer::timeout, this,
            [this] { reportOutage(m_registries.status()); });
}

void WatchCommand::start()
{
    if (m_request.outputs.shares && m_options.connection.readOnly) {
        complain(tr("--share writes to etcd, but the connection is read-only. Remove readonly=true "
                    "or --share."));
        return finish(Failed);
    }
    auto *termination = new TerminationSignals(this);
    connect(termination, &TerminationSignals::received, this,
            [this] { finishStored(m_request.until.isEmpty() ? Done : NothingFound); });
    if (m_request.timeLimit)
        callAfter(*m_request.timeLimit, [this] { end(QDeadlineTimer(filesPatience)); });
    m_session ? m_session->learnSpares() : m_live.learnSpares();
    if (!m_session)
        return m_registries.start({});
    connect(
        &RegistryAccess::nodesOf(m_session->registry()), &Nodes::namedHostsGone, this,
        [](const QString &text) { complain(text); }, Qt::SingleShotConnection);
    if (m_request.outputs.records)
        connect(&m_session->history(), &History::statusChanged, this, &WatchCommand::reportGaps);
    m_outputs = std::make_unique<WatchOutputs>(*m_session, m_options, m_request.outputs);
    connect(m_outputs.get(), &WatchOutputs::finished, this, [this](ExitStatus status) {
        if (m_request.outputs.records)
            reportGaps();
        finish(status);
    });
    connect(m_session.get(), &Session::freshnessChanged, this, &WatchCommand::reportGaps);
    if (!m_options.expectations.path.isEmpty())
        connect(m_session.get(), &Session::ticked, this, &WatchCommand::reportStates);
    m_session->health().setExpectations(m_options.expectations);
    m_session->start();
}

void WatchCommand::finishReloaded(ExitStatus status)
{
    m_outputs ? m_outputs->finishAfterCommand(status) : finish(status);
}

void WatchCommand::finishStored(ExitStatus status)
{
    m_outputs ? m_outputs->finish(status) : finish(status);
}

/// The time of --for is over, and the event of --until, if there is one, has not happened.
void WatchCommand::end(QDeadlineTimer filesLimit)
{
    if (m_begun && m_outputs && m_outputs->awaitsFiles()) {
        if (!filesLimit.hasExpired())
            return callAfter(lateInterval, [this, filesLimit] { end(filesLimit); });
        complain(tr("The cluster has not been read completely, so the files for Prometheus are not "
                    "up to date. Run doctor, or give --for more time."));
        return finishStored(Failed);
    }
    if (m_begun)
        return finishReloaded(m_request.until.isEmpty() ? Done : NothingFound);
    if (m_outage.isEmpty())
        complain(tr("%1 has not responded yet.").arg(m_options.connection.toString()));
    finish(Failed);
}

bool WatchCommand::isWanted(const Instance &instance) const
{
    if (!isSelected(instance, m_options))
        return false;
    // Nobody can use what is no document: see lookup.
    return m_request.until != "joined"_L1 || instance.problem != Instance::Problem::NotAnObject;
}

void WatchCommand::begin(RegistryId registry, const QList<PackedLiveInstance> &instances)
{
    if (!std::exchange(m_begun, true)) {
        reportSkipped();
        openEditLog();
    }
    if (m_options.verbose) {
        const QString prefix =
            layoutOf(registry).prefix(m_options.connection.nameSpace, m_options.name());
        complain(tr("Watching %1 on %2.")
                     .arg(prefix.isEmpty() ? registry.layout() : prefix,
                          m_options.connection.toString()));
    }
    QSet<ServiceId> services;
    for (const PackedLiveInstance &live :
         m_options.context.needsServices(registry) ? instances : QList<PackedLiveInstance>())
        services += ServiceId::of(*live.instance);
    m_options.context.learn(services.values(), m_registries.shown());
    for (const PackedLiveInstance &live : instances) {
        if (!isWanted(*live.instance))
            continue;
        m_instances.insert(live.instance->id(), live);
        if ((m_hasListedAll || m_request.until == "joined"_L1)
            && !m_relisted.remove(live.instance->key()))
            tell(u"joined"_s, *live.instance);
    }
    m_uncheckedNotice.setRemainingTime(uncheckedPatience);
    lookAtLeases();
    m_lateTimer.start(lateInterval);
}

void WatchCommand::explainAbsence()
{
    if (!m_instances.isEmpty() || (m_options.name().isEmpty() && !m_registries.refusal()))
        return;
    nearMisses() | then(this, [this](const NearMisses &misses) {
        if (!m_instances.isEmpty() || isEnding())
            return;
        const QString namesakes = namesakeText(misses.services, m_options);
        complainOnce(namesakes.isEmpty() ? suggestion(misses.services, m_options) : namesakes);
        if (misses.refusal && !m_registries.refusal()) // else reportGaps() has it
            complain(unreadStoreText(*misses.refusal));
        if (isWrongPassword(misses.refusal, m_options))
            finishStored(Failed);
    });
}

void WatchCommand::openEditLog()
{
    m_registry.members() | then(this, [this](const Result<QList<Node>> &members) {
        if (!members && members.error().retryable())
            return QTimer::singleShot(5s, this, &WatchCommand::openEditLog);
        const ClusterIdentity cluster = ClusterIdentity::of(members);
        m_ownChanges = OwnChanges(
            std::make_shared<EditLog>(SessionEdits::folderIn(ServiceFile::defaultFolder()),
                                      cluster.id, cluster.addressesVia(m_options.connection)));
    });
}

void WatchCommand::apply(const QList<Change> &changes)
{
    bool other = false;
    m_forgotten.clear();
    for (const Change &change : changes) {
        const Instance &instance = *change.live.instance;
        if (!isWanted(instance))
            continue;
        if (isGone(change.kind)) {
            m_instances.remove(instance.id());
            m_late.remove(instance.id());
        } else {
            m_instances.insert(instance.id(), change.live);
            if (!isNews(change.kind)) // a short lease may be gone before the timer fires
                reportIfLate(instance.id(), change.live);
        }
        if (change.kind == Change::Kind::Forgotten)
            m_forgotten.append(change.live.instance);
        if (!isNews(change.kind))
            continue;
        if (!std::exchange(other, true))
            m_ownChanges.reload();
        if (isGone(change.kind) && markOf(instance.lease).isHandedOver
            && !m_options.connection.api) {
            m_handovers.insert(keyInEitherStore(instance.key), change);
            m_handoverTimer.start(handoverPatience);
            continue;
        }
        m_handovers.remove(keyInEitherStore(instance.key));
        tell(eventWord(change.kind), instance, &change);
    }
    if (other)
        lookAtLeases();
}

/// An instance that has moved to v2 has not left, unless this command cannot see it there.
void WatchCommand::reportUnseenHandovers()
{
    QHash<QString, Change> unseen = std::exchange(m_handovers, {});
    for (auto id = m_instances.keyBegin(); id != m_instances.keyEnd(); ++id)
        unseen.remove(keyInEitherStore(id->key));
    for (const Change &change : std::as_const(unseen))
        tell(eventWord(change.kind), *change.live.instance, &change);
}

/// Reports the instances that a rebuilt or restored cluster lacks.
void WatchCommand::tellVanished()
{
    const QList<InstancePtr> vanished = std::exchange(m_forgotten, {});
    for (const InstancePtr &instance : vanished)
        tell(u"gone"_s, *instance);
}

/// The leases of one service come first, in case the budget does not cover the whole cluster.
void WatchCommand::lookAtLeases()
{
    constexpr qsizetype maxUrgent = 100;
    if (m_options.name().isEmpty())
        return;
    const QList<InstanceId> urgent =
        m_instances.size() > maxUrgent ? QList<InstanceId>() : m_instances.keys();
    QMetaObject::invokeMethod(&m_live, [live = &m_live, urgent] { live->setOnScreen(urgent); });
}

void WatchCommand::reportIfLate(const InstanceId &id, const PackedLiveInstance &live)
{
    const InstanceState state = stateOf(
        live, BootClock::now(), lookedAt(*live.instance, m_looked.value(id.registry)), false);
    if (state != InstanceState::Late && state != InstanceState::Expiring) {
        m_late.remove(id);
    } else if (!m_late.contains(id)) {
        m_late.insert(id);
        tell(u"late"_s, *live.instance);
    }
}

void WatchCommand::tellLate()
{
    // Only v2 instances become late without a change, so a large v3 registry needs few scans.
    constexpr int instancesPerInterval = 1000;
    m_lateTimer.setInterval(
        lateInterval * (m_looked.isEmpty() ? 1 + m_instances.size() / instancesPerInterval : 1));
    qsizetype unchecked = 0;
    for (auto live = m_instances.cbegin(); live != m_instances.cend(); ++live) {
        unchecked += live->isUnchecked;
        reportIfLate(live.key(), *live);
    }
    if (unchecked == 0 || m_freshness != LiveStatus::Freshness::Live) {
        m_uncheckedNotice.setRemainingTime(uncheckedPatience);
    } else if (m_uncheckedNotice.hasExpired()) {
        m_uncheckedNotice.setRemainingTime(5min);
        complain(tr("The leases of %1 of %2 instances are currently unchecked, so these instances "
                    "may expire without being reported as late.")
                     .arg(unchecked)
                     .arg(m_instances.size()));
    }
}

void WatchCommand::reportSkippedEvents(RegistryId registry, const Observation &observation)
{
    if (!observation.skipsEvents)
        return;
    QString text =
        tr("Gap in the %1 registry, revisions %2 to %3: only the net changes were printed.")
            .arg(layoutText(RegistryTitles({registry}), registry, stderr),
                 QString::number(observation.from + 1), QString::number(observation.revision));
    if (!m_request.replaysAll)
        text += u' ' + tr("With --full, watch replays the events that etcd still has.");
    complain(text);
}

void WatchCommand::reportGaps()
{
    const QStringList before = std::exchange(
        m_reportedGaps, (m_session ? m_session->errors() + m_session->health().pastProblems()
                                         + m_session->history().shared().warnings()
                                         + m_session->history().shared().notices
                                   : m_registries.errors())
                            + m_registries.gaps() + m_registries.limits());
    for (const QString &gap : std::as_const(m_reportedGaps)) {
        if (!before.contains(gap))
            complain(gap);
    }
    if (m_registries.hasStaleRegistry())
        m_hasReportedStaleness = true;
    else if (m_registries.isCurrent() && std::exchange(m_hasReportedStaleness, false))
        complain(tr("The registries are up to date again."));
}

void WatchCommand::tellStatus(const LiveStatus &status)
{
    using Freshness = LiveStatus::Freshness;
    const Freshness before = std::exchange(m_freshness, status.freshness);
    if (before == Freshness::Connecting && status.freshness != before)
        m_outage.clear();
    if (status.freshness == Freshness::Live) {
        m_reconnectTimer.stop();
        if (!std::exchange(m_outage, {}).isEmpty())
            complain(tr("Reconnected to %1.").arg(status.endpoint));
    } else if (status.freshness == Freshness::CatchingUp) {
        if (status.error && !m_reconnectTimer.isActive())
            m_reconnectTimer.start(reconnectPatience);
    } else if (status.freshness == Freshness::Connecting && status.error
               && !status.error->retryable()) {
        fail(*status.error);
    } else {
        reportOutage(status, status.freshness != before);
    }
}

void WatchCommand::reportOutage(const LiveStatus &status, bool isNewState)
{
    if (!status.error || !(m_outage.isEmpty() || isNewState))
        return;
    const QString message = status.error->message();
    if (std::exchange(m_outage, message) != message)
        complain(message + u' ' + tr("Retrying."));
}

void WatchCommand::tellEvent(const LiveEvent &event)
{
    switch (event.kind) {
    case LiveEvent::Kind::HeldBack:
        return complain(tr("Polling every 2 s: watch events are not arriving, possibly because a "
                           "proxy buffers them."));
    case LiveEvent::Kind::Streaming:
        return complain(tr("Receiving watch events again from %1.").arg(event.endpoint));
    case LiveEvent::Kind::Replaced:
        return complain(
            tr("A new cluster is running at the same addresses. All instances were reloaded."));
    default:
        return;
    }
}

/// True if this is the event of --until. "gone" counts as both left and expired: it is one of them.
bool WatchCommand::ends(const QString &event) const
{
    const QString &until = m_request.until;
    return event == until || (event == "gone"_L1 && (until == "left"_L1 || until == "expired"_L1));
}

void WatchCommand::tell(const QString &event, const Instance &instance, const Change *change)
{
    if (isFinishing())
        return;
    using Output = Options::Output;
    const QDateTime now = QDateTime::currentDateTime();
    const QString time = now.toString(Qt::ISODateWithMs);
    const Instance *before =
        change && change->kind == Change::Kind::Changed ? change->before.get() : nullptr;
    const OwnChange ownChange = change ? m_ownChanges.match(*change) : OwnChange::None;
    QByteArray line;
    if (m_options.isJson()) {
        Json::Fields fields = eventFields(event, instance, before, ownChange, m_options);
        fields.prepend({u"time"_s, timeJson(now)});
        if (change && change->away)
            fields.append({u"awayMs"_s, QByteArray::number(qint64(change->away->count()))});
        line = plainJson(Json::object(fields));
    } else if (m_options.output == Output::Names) {
        line = plainText(instance.service).toUtf8();
    } else if (before && !ends(event) && isNoise(*before, instance)) {
        return;
    } else {
        const InEnglish english;
        QStringList parts =
            QStringList{time} + eventColumns(event, instance, before, ownChange, m_options);
        if (change && change->away)
            parts += tr("(back after %1 s)").arg(double(change->away->count()) / 1000, 0, 'f', 1);
        line = plainText(parts.join(u"  "_s)).toUtf8();
    }
    printEvent(event, line);
}

void WatchCommand::reportStates()
{
    if (isFinishing() || !m_session->knowsPast())
        return;
    m_states.removeIf([this](QHash<ServiceId, ServiceState>::iterator each) {
        return !findService(m_session->services(), each.key());
    });
    const auto hasChanged = [this](const ServiceCounts &service) {
        const ServiceState state = releasedStateOf(service);
        return state != ServiceState::Unknown && state != ServiceState::Finished
               && state != m_states.value(service.id(), ServiceState::Healthy);
    };
    if (m_session->status().error || std::ranges::none_of(m_session->services(), hasChanged))
        return;
    const QDateTime now = QDateTime::currentDateTime();
    const QString time = now.toString(Qt::ISODateWithMs);
    for (const ServiceStatus &each : serviceStatuses(*m_session, m_options)) {
        if (!hasChanged(each.service))
            continue;
        m_states.insert(each.service.id(), each.state);
        if (isAdvisory(each.service.id(), *m_session, m_options))
            continue;
        const QString event = stateWord(each.state);
        const Json::Fields fields{{u"time"_s, timeJson(now)}, {u"event"_s, Json::quoted(event)}};
        const QStringList columns =
            m_options.output == Options::Output::Names
                ? QStringList{each.service.service}
                : QStringList{time, event.leftJustified(7), servicePath(each.service.id()),
                              each.details()};
        printEvent(event, m_options.isJson() ? plainJson(Json::object(fields + each.fields()))
                                             : plainText(columns.join(u"  ")).toUtf8());
    }
}

void WatchCommand::printEvent(const QString &event, const QByteArray &line)
{
    if (!print(m_options.output == Options::Output::Names ? names(line + '\n', m_options)
                                                          : line + '\n'))
        finish(Failed);
    else if (!hasReader() || ends(event))
        finishReloaded(Done);
}

} // namespace EtcdRegistry::Cli
