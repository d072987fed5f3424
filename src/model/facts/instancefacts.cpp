// SPDX-License-Identifier: MIT
#include "model/facts/instancefacts.h"

#include "base/json.h"
#include "layout/nativelayout.h"
#include "layout/semantics.h"
#include "model/base/durationtext.h"
#include "model/base/timetext.h"
#include "model/rows/instancecolumn.h"
#include "model/rows/registrytitles.h"

#include <QCoreApplication>
#include <QLocale>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;
using std::chrono::duration_cast;
using std::chrono::milliseconds;

namespace {

struct InstanceFactsText
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::InstanceFacts)
};

/// The key at which a broken instance belongs by its document, if the document says so.
QString expectedKey(const Instance &instance)
{
    const auto fields = Json::fields(instance.document);
    if (!fields || instance.problem == Instance::Problem::None
        || instance.problem == Instance::Problem::Unfit)
        return {};
    Service service;
    for (const Json::Field &field : *fields) {
        if (field.name == u"name")
            service.name = Json::text(field.value);
    }
    service.nameSpace = instance.nameSpace;
    service.document = instance.document;
    const auto record = nativeLayout().encode(service);
    return record ? record->key : QString();
}

QString leaseText(const Instance &instance)
{
    if (instance.api == Api::V2 && instance.hasTtl)
        return InstanceFactsText::tr("none (v2 sets a TTL per key)");
    return instance.lease == 0 ? InstanceFactsText::tr("none")
                               : InstanceFactsText::tr("%1 (%2 in etcdctl)")
                                     .arg(instance.lease)
                                     .arg(QString::number(quint64(instance.lease), 16));
}

QString revisionText(const Instance &instance)
{
    return InstanceFactsText::tr("created %1, changed %2")
        .arg(instance.createRevision)
        .arg(instance.modRevision);
}

QString ttlText(const Instance &instance)
{
    return !instance.hasTtl ? InstanceFactsText::tr("none")
           : instance.ttl   ? durationText(*instance.ttl)
                            : InstanceFactsText::tr("not known yet");
}

QString timeLeftText(const Instance &instance, Instance::Clock::time_point now)
{
    if (instance.lease != 0 && instance.expires && *instance.expires < instance.observed)
        return InstanceFactsText::tr("expired %1 ago")
            .arg(durationText(duration_cast<milliseconds>(now - *instance.expires)));
    return !instance.hasTtl ? InstanceFactsText::tr("never")
           : instance.expires && (instance.lease == 0 || *instance.expires > now)
               ? durationText(duration_cast<milliseconds>(*instance.expires - now))
               : InstanceFactsText::tr("not known yet");
}

QList<Fact> withoutEmptyFacts(QList<Fact> facts)
{
    facts.removeIf([](const Fact &fact) { return fact.second.isEmpty(); });
    return facts;
}

QString beatsText(const LiveInstance &live)
{
    if (!live.instance->hasTtl)
        return InstanceFactsText::tr("none (no TTL)");
    if (!hasCadence(live))
        return live.instance->api == Api::V3
                   ? InstanceFactsText::tr("not known yet; measured while the instance is visible")
                   : InstanceFactsText::tr("not known yet");
    const double perMinute = 60'000.0 / double(live.cadence.count());
    return InstanceFactsText::tr("%1 per minute, every %2")
        .arg(QLocale().toString(perMinute, 'f', perMinute < 9.95 ? 1 : 0),
             durationText(live.cadence));
}

} // namespace

QString keyFactLabel()
{
    return InstanceFactsText::tr("Key");
}

QString leaseFactLabel()
{
    return InstanceFactsText::tr("Lease");
}

QList<Fact> placeFacts(const Instance &instance, const RegistryTitles &titles)
{
    return {{InstanceFactsText::tr("Service"), titles.placeAndName(ServiceId::of(instance))},
            {keyFactLabel(), instance.key}};
}

SeenTimes seenTimes(const LiveInstance &live, Instance::Clock::time_point now,
                    const QDateTime &wallTime)
{
    const auto text = [&](Instance::Clock::time_point when) {
        const auto ago = duration_cast<milliseconds>(now - when);
        return recentTimeText(wallTime.addMSecs(-ago.count()));
    };
    if (live.firstSeen == Instance::Clock::time_point()) // it has no key
        return {u"–"_s, u"–"_s};
    const QString first = text(live.firstSeen);
    const bool hasChanged =
        live.changed != Instance::Clock::time_point() && live.changed > live.firstSeen;
    return {live.older ? InstanceFactsText::tr("%1, when this app connected").arg(first) : first,
            hasChanged   ? text(live.changed)
            : live.older ? InstanceFactsText::tr("not since this app connected")
                         : InstanceFactsText::tr("not since it joined")};
}

QList<Fact> shortFacts(const Row &row, const SeenTimes &times, const RegistryTitles &titles)
{
    const Instance &instance = *row.instance;
    QList<Fact> facts = placeFacts(instance, titles);
    facts += {InstanceFactsText::tr("Expected key"), expectedKey(instance)};
    if (const QStringList endpoints = endpointsOf(instance); endpoints.size() > 1) {
        constexpr qsizetype maxRows = 4;
        for (qsizetype i = 0; i < std::min(endpoints.size(), maxRows); ++i)
            facts += {i == 0 ? InstanceFactsText::tr("Endpoints") : QString(),
                      endpoints.mid(i, i + 1 < maxRows ? 1 : -1).join(u", ")};
    }
    if (instance.lease == 0) {
        facts += {InstanceFactsText::tr("TTL"), ttlText(instance)};
    } else {
        const QString id = QString::number(quint64(instance.lease), 16);
        facts +=
            {leaseFactLabel(),
             instance.ttl ? InstanceFactsText::tr("%1, TTL %2").arg(id, ttlText(instance)) : id};
    }
    if (row.state != InstanceState::Down)
        facts += {InstanceFactsText::tr("First seen"), times.first};
    return withoutEmptyFacts(facts);
}

QList<Fact> moreFacts(const Row &row, const SeenTimes &times, Instance::Clock::time_point now,
                      bool isSilent)
{
    const Instance &instance = *row.instance;
    QList<Fact> facts{{InstanceFactsText::tr("Host"), instance.hostname},
                      {InstanceFactsText::tr("Port"), instance.port},
                      {InstanceFactsText::tr("URL"), instance.url},
                      {InstanceFactsText::tr("API"), instance.api == Api::V2 ? u"v2"_s : u"v3"_s},
                      {InstanceFactsText::tr("Revision"), revisionText(instance)},
                      {InstanceFactsText::tr("Lease ID"), leaseText(instance)}};
    if (row.state == InstanceState::Down)
        return withoutEmptyFacts(facts);
    facts +=
        QList<Fact>{{InstanceFactsText::tr("Expires in"),
                     isSilent ? InstanceFactsText::tr("unknown") : timeLeftText(instance, now)},
                    {InstanceFactsText::tr("Heartbeats"), beatsText(row)},
                    {InstanceFactsText::tr("Registered by"),
                     row.ours     ? InstanceFactsText::tr("this app")
                     : row.isTest ? InstanceFactsText::tr("another program, as a test")
                                  : InstanceFactsText::tr("external client")},
                    {InstanceFactsText::tr("Last changed"), times.changed},
                    {InstanceFactsText::tr("Loaded"),
                     InstanceFactsText::tr("%1 ago").arg(
                         durationText(duration_cast<milliseconds>(now - instance.observed)))}};
    return withoutEmptyFacts(facts);
}

QList<Fact> explainedWords()
{
    return {{InstanceFactsText::tr("TTL"),
             InstanceFactsText::tr(
                 "Time to live: etcd deletes the key after this long without a heartbeat.")},
            {InstanceFactsText::tr("Heartbeats"),
             InstanceFactsText::tr(
                 "Periodic TTL renewals, sent by the client that registered the instance.")},
            {InstanceFactsText::tr("Lease"),
             InstanceFactsText::tr("With the v3 API, the TTL that one or more keys share.")}};
}

QString meaningOfLabel(const QString &label)
{
    const QList<Fact> columns{
        {InstanceFactsText::tr("Expires in"), InstanceColumn::meaningOf(InstanceColumn::LivesOn)},
        {InstanceFactsText::tr("API"), InstanceColumn::meaningOf(InstanceColumn::Store)}};
    for (const auto &[word, meaning] : explainedWords() + columns) {
        if (word == label)
            return meaning;
    }
    return {};
}

QString goneText(std::optional<Exit> how)
{
    return how == Exit::Clean     ? InstanceFactsText::tr("Left the registry.")
           : how == Exit::Expired ? InstanceFactsText::tr("Expired.")
           : how == Exit::Failed  ? InstanceFactsText::tr("Failed, and was deregistered.")
                                  : InstanceFactsText::tr("Left or expired.");
}

} // namespace EtcdRegistry
