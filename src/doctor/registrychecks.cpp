// SPDX-License-Identifier: MIT
#include "doctor/registrychecks.h"

#include "base/address.h"
#include "base/audience.h"
#include "layout/claims.h"
#include "layout/layouts.h"
#include "layout/lockkeys.h"
#include "layout/nativelayout.h"
#include "layout/processidentity.h"
#include "layout/semantics.h"
#include "layout/siblingkeys.h"
#include "layout/usability.h"
#include "layout/valuerules.h"
#include "model/rows/permanentkeys.h"

#include <QCoreApplication>
#include <QMap>
#include <QSet>
#include <QUrl>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {
namespace {

struct RegistryChecksText
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::RegistryChecks)
};

using Check = Finding::Check;
using Severity = Finding::Severity;

/// The instance's place: the key prefix below which a lookup of its service finds it.
QString placeOf(const PackedInstance &instance)
{
    QString key = instance.key();
    key.truncate(key.lastIndexOf(u'/') + 1);
    return key;
}

Finding about(const PackedInstances &instances, Finding finding)
{
    finding.instances = instances;
    finding.nameSpace = instances.first()->nameSpace;
    finding.service = instances.first()->service;
    for (const PackedInstancePtr &instance : instances) {
        if (instance->service != finding.service)
            finding.service.clear();
    }
    return finding;
}

/// A copy of `finding` for each place with instances for which `applies` is true. It names the
/// place, or the key if there is only one such instance.
template <typename Applies>
Findings onePerPlace(const PackedInstances &registry, const Finding &finding, Applies applies)
{
    QMap<QString, PackedInstances> places;
    for (const PackedInstancePtr &instance : registry) {
        if (applies(*instance))
            places[placeOf(*instance)] += instance;
    }
    Findings findings;
    for (auto it = places.cbegin(); it != places.cend(); ++it) {
        Finding one = about(*it, finding);
        one.where = it->size() == 1 ? it->first()->key() : it.key();
        if (it->size() > 1)
            one.what += u' ' + RegistryChecksText::tr("(%n instances)", nullptr, int(it->size()));
        findings += one;
    }
    return findings;
}

QString directoryAdvice()
{
    return RegistryChecksText::tr("Remove the directory's TTL (etcdctl updatedir in etcd 3.4), or "
                                  "register in a directory without a TTL.");
}

} // namespace

Findings withoutTtl(const PackedInstances &registry, const QSet<InstanceId> &accepted)
{
    return onePerPlace(
        registry,
        {.check = Check::Ttl,
         .severity = Severity::Warning,
         .what = RegistryChecksText::tr(
             "The key has no TTL, so it stays registered if the service dies."),
         .advice = forAudience(
             RegistryChecksText::tr(
                 "If the service is dead, delete the key. Otherwise register it with a TTL."),
             RegistryChecksText::tr(
                 "If the service is dead, delete the key with Leave. If the entry is meant to be "
                 "permanent, use \"Accept as normal\". Otherwise register it with a TTL."))},
        [&accepted](const PackedInstance &instance) {
            return lacksTtl(instance) && !accepted.contains(instance.id());
        });
}

bool isAboutMissingTtl(const Finding &finding)
{
    return finding.check == Check::Ttl && finding.severity == Severity::Warning
           && !finding.instances.isEmpty();
}

Findings exceptAccepted(const Findings &findings, const QSet<InstanceId> &accepted)
{
    Findings rest;
    for (const Finding &finding : findings)
        rest += isAboutMissingTtl(finding) ? withoutTtl(finding.instances, accepted)
                                           : Findings{finding};
    return rest;
}

Findings brokenDocuments(const PackedInstances &registry)
{
    if (registry.isEmpty())
        return {};
    const auto isGarbled = [](const PackedInstance &instance) {
        return !instance.key().isValidUtf16(); // see GatewayJson::keyFrom()
    };
    using Problem = Instance::Problem;
    // Many programs use services/, so a key of another form may be in use.
    const auto isUnknown = [](const PackedInstance &instance) {
        return !descriptionOf(instance.registry) && !NativeLayout::isInstanceKey(instance.key());
    };
    const QString describe =
        forAudience(RegistryChecksText::tr("If the key has a format of its own, describe "
                                           "that with Show as services or detect --save."),
                    RegistryChecksText::tr("If the key has a format of its own, describe it with "
                                           "Show as services in the Keys view."));
    const auto having = [&](Problem problem, Severity severity, const QString &what,
                            const QString &advice) {
        return onePerPlace(
                   registry,
                   {.check = Check::Document, .severity = severity, .what = what, .advice = advice},
                   [=](const PackedInstance &instance) {
                       return instance.problem == problem && !isGarbled(instance)
                              && !isUnknown(instance) && !isFailingLeftover(instance);
                   })
               + onePerPlace(registry,
                             {.check = Check::Document,
                              .severity = severity,
                              .what = what,
                              .advice = describe},
                             [=](const PackedInstance &instance) {
                                 return instance.problem == problem && !isGarbled(instance)
                                        && isUnknown(instance);
                             });
    };
    const Findings unreadable = onePerPlace(
        registry,
        {.check = Check::Document,
         .severity = Severity::Warning,
         .what = RegistryChecksText::tr("The key is not valid UTF-8. It is shown with \ufffd and "
                                        "cannot be deregistered or exported by that name."),
         .advice = RegistryChecksText::tr("Delete the key with etcdctl.")},
        isGarbled);
    const Findings ignored =
        onePerPlace(registry,
                    {.check = Check::Document,
                     .severity = Severity::Warning,
                     .what = RegistryChecksText::tr(
                         "The key starts with a slash, so the framework does not see it."),
                     .advice = RegistryChecksText::tr("Write the key without the leading slash.")},
                    hasIgnoredKey);
    const QString consequence = u' ' + brokenConsequence(registry.first()->registry);
    Findings leftovers = onePerPlace(
        registry,
        {.check = Check::Document,
         .severity = Severity::Error,
         .what = RegistryChecksText::tr("The server's address is deleted, but its weight remains, "
                                        "so its share of the requests fails."),
         .advice = RegistryChecksText::tr("Undrain it, which deletes the weight.")},
        isFailingLeftover<PackedInstance>);
    for (Finding &each : leftovers)
        each.where =
            directoryOf(each.where) + descriptionOf(registry.first()->registry)->weight.path;
    return unreadable + ignored + leftovers
           + having(Problem::NotAnObject, Severity::Error,
                    RegistryChecksText::tr("The value is not a JSON object.") + consequence,
                    forAudience(RegistryChecksText::tr(
                                    "Delete the key, or replace its value with a valid document."),
                                RegistryChecksText::tr("Delete the key with Leave, or register the "
                                                       "instance again with a valid document.")))
           + having(Problem::Unfit, Severity::Error,
                    RegistryChecksText::tr("The value is invalid: a field is missing, has the "
                                           "wrong type or contradicts the key.")
                        + consequence,
                    forAudience(
                        RegistryChecksText::tr(
                            "Delete the key, or fix the service and register it again."),
                        RegistryChecksText::tr("Correct the document with Edit, or delete the key "
                                               "with Leave. Then fix the service that wrote it.")))
           + having(
               Problem::KeyShape, Severity::Warning,
               RegistryChecksText::tr("The key does not have the form namespace/service/SHA-1."),
               describe)
           + having(
               Problem::KeyMismatch, Severity::Warning,
               RegistryChecksText::tr("The key does not match the document's name and URL, so "
                                      "clients cannot update or deregister it."),
               forAudience(
                   RegistryChecksText::tr("Delete the key and register the instance again. Do not "
                                          "edit its name or URL in place."),
                   RegistryChecksText::tr("Delete the key with Leave, and register the instance "
                                          "again. Do not edit its name or URL in place.")));
}

Findings weightlessServices(const PackedInstances &registry)
{
    QMap<std::pair<QString, QString>, PackedInstances> services;
    for (const PackedInstancePtr &instance : registry)
        services[{instance->nameSpace, instance->service}] += instance;
    Findings findings;
    for (const PackedInstances &service : std::as_const(services)) {
        if (lacksWeight(service))
            findings += about(service, {.check = Check::Document,
                                        .severity = Severity::Error,
                                        .what = RegistryChecksText::tr(
                                            "The active weights add up to 0 or less, which crashes "
                                            "clients that select by weight."),
                                        .where = placeOf(*service.first()),
                                        .advice = RegistryChecksText::tr("Set a weight above 0.")});
    }
    return findings;
}

Findings orphanedSiblings(const QStringList &keys)
{
    Findings findings;
    for (const QString &key : keys) {
        findings +=
            Finding{.check = Check::Document,
                    .severity = Severity::Warning,
                    .what = RegistryChecksText::tr("The key has outlived its instance, and will "
                                                   "apply to the next instance in its place."),
                    .where = key,
                    .advice = RegistryChecksText::tr("If a drain left it behind, undrain the "
                                                     "service. Otherwise delete it with etcdctl.")};
    }
    return findings;
}

/// Whether a key below the layout's root seems meant as a registration, but misses its pattern.
static bool isMisshapen(const Entry &entry, RegistryId registry, const LayoutDescription &about)
{
    if (layoutOf(registry).has(entry.key) || isElectionKey(entry.key))
        return false;
    const bool isJson = about.value == LayoutDescription::Value::Json;
    const bool hasItsValue = isJson ? entry.value.startsWith('{')
                                    : entry.key.contains(u'@') || entry.value.contains(':');
    const bool mayBeSettings =
        !entry.hasTtl && (!isJson || about.mayBePermanent || about.mayLackValue);
    if (!hasItsValue || mayBeSettings)
        return false;
    const std::optional<Claim> claim = detectedClaim(entry, registry.api());
    return !claim || claim->score == 0;
}

Findings misshapenKeys(RegistryId registry, const QList<Entry> &entries)
{
    constexpr qsizetype maxFindings = 20;
    const LayoutDescription *about = descriptionOf(registry);
    // The owners of read-only layouts keep other data below their roots too.
    if (!about || about->written.isEmpty() || about->root.isEmpty()
        || layoutOf(registry).prefix({}).size() < 2)
        return {};
    Findings findings;
    for (const Entry &entry : entries) {
        if (findings.size() == maxFindings || !isMisshapen(entry, registry, *about))
            continue;
        findings += Finding{
            .check = Check::Document,
            .severity = Severity::Warning,
            .what = RegistryChecksText::tr("The key does not match the key pattern of %1, so it is "
                                           "not listed as an instance.")
                        .arg(about->title)
                    + u' ' + brokenConsequence(registry),
            .where = entry.key,
            .advice = RegistryChecksText::tr(
                "Check the name, host and port that the service registers.")};
    }
    return findings;
}

Findings keylessLeases(qsizetype count, const QString &where)
{
    constexpr qsizetype many = 250; // idle lock sessions and deleted keys explain fewer
    if (count < many)
        return {};
    return {Finding{
        .check = Check::Alarm,
        .severity = Severity::Warning,
        .what = RegistryChecksText::tr("About %1 leases have no keys.").arg(count),
        .where = where,
        .advice = RegistryChecksText::tr("Look for a client that requests a new lease for each "
                                         "write, and does not revoke the previous one.")}};
}

static Findings sharedPlaces(const PackedInstances &registry)
{
    QMap<QString, PackedInstances> places;
    for (const PackedInstancePtr &instance : registry) {
        if (instance->problem == Instance::Problem::None)
            places[placeOf(*instance)] += instance;
    }
    Findings findings;
    for (auto it = places.cbegin(); it != places.cend(); ++it) {
        QStringList names;
        for (const PackedInstancePtr &instance : *it) {
            if (names.size() < 5 && !names.contains(instance->service))
                names += instance->service;
        }
        if (names.size() < 2)
            continue;
        findings += about(
            *it, {.check = Check::Name,
                  .severity = Severity::Warning,
                  .what = RegistryChecksText::tr("These service names share a key prefix, so a "
                                                 "lookup of one also returns the others: %1.")
                              .arg(names.join(u", "_s)),
                  .where = it.key(),
                  .advice =
                      RegistryChecksText::tr("Use names that differ in ASCII letters or digits.")});
    }
    return findings;
}

static Findings hiddenRecords(const PackedInstances &registry)
{
    QSet<QString> parents;
    for (const PackedInstancePtr &instance : registry) {
        const QString key = instance->key();
        for (auto end = key.indexOf(u'/'); end >= 0; end = key.indexOf(u'/', end + 1))
            parents.insert(key.first(end));
    }
    return onePerPlace(
        registry,
        {.check = Check::Name,
         .severity = Severity::Warning,
         .what = RegistryChecksText::tr(
             "The record is hidden: a DNS query for its name returns only the keys under it."),
         .advice = RegistryChecksText::tr("Move the record to a key under its name, such as x1.")},
        [&](const PackedInstance &instance) { return parents.contains(instance.key()); });
}

Findings nameCollisions(const PackedInstances &registry, const ConnectionString &connection)
{
    const LayoutDescription *layout = descriptionOf(connection);
    if (!layout)
        return sharedPlaces(registry);
    return layout->dns ? hiddenRecords(registry) : Findings();
}

Findings AddressCheck::run(const PackedInstances &registry, const ConnectionString &connection)
{
    using Form = AddressFaults::Form;
    using Host = AddressFaults::Host;
    const LayoutDescription *layout = descriptionOf(connection);
    if (layout && !layout->needsAddress)
        return {};
    const bool needsUrl = !layout;
    bool isOneMachine = !connection.usesKubernetes()
                        && std::ranges::all_of(connection.endpoints, [](const QUrl &node) {
                               return isLoopbackHost(originOf(node).host());
                           });
    QMap<Host, PackedInstances> hosts;
    std::vector<std::pair<size_t, const PackedInstancePtr *>> processes;
    QMap<Form, PackedInstances> malformed;
    PackedInstances partlyUsable;
    const auto before = std::exchange(m_cache, {});
    m_cache.reserve(before.size());
    for (const PackedInstancePtr &instance : registry) {
        const size_t key = AddressFaults::cacheKey(*instance);
        const auto known = before.constFind(key);
        const AddressFaults faults =
            known == before.cend() ? AddressFaults::of(*instance, needsUrl) : *known;
        m_cache.insert(key, faults);
        isOneMachine &= faults.isLocal;
        hosts[faults.host] += instance;
        if (faults.host != Host::None)
            processes.emplace_back(
                qHashMulti(addressHash(*instance), instance->nameSpace, instance->service),
                &instance);
        else if (layout && layout->dns && faults.form == Form::Undialable)
            continue; // a TXT record
        if (faults.form != Form::Valid)
            malformed[faults.form] += instance;
        else if (layout && instance->problem == Instance::Problem::None && !instance->isDrained
                 && hasUnusableEndpoint(*instance))
            partlyUsable += instance;
    }

    constexpr int keysAfterRestart = 2; // the former key stays until its TTL ends
    PackedInstances repeated;
    std::ranges::sort(processes);
    for (auto each = processes.cbegin(); each != processes.cend();) {
        const auto end = std::find_if(
            each, processes.cend(), [&](const auto &other) { return other.first != each->first; });
        for (const bool isRepeated = end - each > keysAfterRestart; each != end; ++each) {
            if (isRepeated)
                repeated += *each->second;
        }
    }

    Findings findings;
    const auto add = [&](const PackedInstances &instances, const QString &what, QString advice) {
        if (layout && !layout->addressSetting.isEmpty())
            advice += u' '
                      + RegistryChecksText::tr("%1 takes the address from: %2.")
                            .arg(layout->title, layout->addressSetting);
        findings += onePerPlace(
            instances,
            {.check = Check::Host, .severity = Severity::Warning, .what = what, .advice = advice},
            [](const PackedInstance &) { return true; });
    };
    const QString useReachable =
        RegistryChecksText::tr("Register with an address that other hosts can reach.");
    if (!isOneMachine)
        add(hosts[Host::Loopback],
            RegistryChecksText::tr(
                "The host is a loopback address, which is unreachable from other hosts."),
            useReachable);
    add(hosts[Host::LinkLocal],
        RegistryChecksText::tr(
            "The host is a link-local address, which is unreachable from other networks."),
        useReachable);
    if (hosts.contains(Host::Remote))
        add(hosts[Host::DockerBridge],
            RegistryChecksText::tr(
                "Unlike other instances, the host is in Docker's default bridge network, "
                "172.17.0.0/16, which other hosts usually cannot reach."),
            useReachable);
    add(malformed[Form::Undialable],
        RegistryChecksText::tr(
            "The address has no host, or has port 0, so clients cannot connect to it."),
        useReachable);
    add(partlyUsable,
        RegistryChecksText::tr("One of the endpoints has a wildcard host, no host or port 0, so "
                               "clients cannot connect to it."),
        useReachable);
    add(repeated,
        RegistryChecksText::tr("The same address is registered under three or more keys."),
        RegistryChecksText::tr("Check whether a process keeps registering again, or several "
                               "processes register one address."));
    add(malformed[Form::Wildcard],
        RegistryChecksText::tr("The host is a wildcard address, which clients cannot connect to."),
        RegistryChecksText::tr("Register the host's own address, not the listen address."));
    add(malformed[Form::NoBrackets],
        RegistryChecksText::tr("The IPv6 address is not enclosed in brackets."),
        RegistryChecksText::tr("Use [address]:port in the host and url fields."));
    add(malformed[Form::InvalidUrl], RegistryChecksText::tr("The URL is invalid."),
        RegistryChecksText::tr("Register with a URL such as http://host:port."));
    add(malformed[Form::Contradictory],
        RegistryChecksText::tr("The URL contradicts the host, hostname or port field, so clients "
                               "may use different addresses."),
        RegistryChecksText::tr("Register with the same address in all fields."));
    add(malformed[Form::NoPort], RegistryChecksText::tr("The address has no port."),
        RegistryChecksText::tr("Register with the port that the service listens on."));
    return findings;
}

Findings mortalDirectories(const QMap<QString, int> &ttls)
{
    Findings findings;
    for (auto it = ttls.cbegin(); it != ttls.cend(); ++it) {
        findings +=
            Finding{.check = Check::Ttl,
                    .severity = Severity::Error,
                    .what = RegistryChecksText::tr("The directory expires in %1 s, which deletes "
                                                   "all instances in it, including healthy ones.")
                                .arg(it.value()),
                    .where = it.key(),
                    .advice = directoryAdvice()};
    }
    return findings;
}

Findings contestedKeys(const QStringList &keys)
{
    Findings findings;
    for (const QString &key : keys) {
        findings += Finding{
            .check = Check::Owner,
            .severity = Severity::Error,
            .what = RegistryChecksText::tr(
                "Write conflict: two running clients register this key, so one hides the other."),
            .where = key,
            .advice = RegistryChecksText::tr(
                "Register one of them with a different instance ID, port or name.")};
    }
    return findings;
}

Findings expiringWithDirectory(const PackedInstances &instances)
{
    return onePerPlace(instances,
                       {.check = Check::Ttl,
                        .severity = Severity::Error,
                        .what = RegistryChecksText::tr(
                            "A parent directory is about to expire, which deletes the key."),
                        .advice = directoryAdvice()},
                       [](const PackedInstance &) { return true; });
}

Finding lateHeartbeats(const PackedInstances &late, const QString &where)
{
    const QString what =
        late.size() == 1
            ? RegistryChecksText::tr("The heartbeat of %1 is late.")
            : RegistryChecksText::tr("The heartbeats of %n instances are late, such as %1.",
                                     nullptr, int(late.size()));
    return about(late, {.check = Check::Lease,
                        .severity = Severity::Warning,
                        .what = what.arg(late.first()->url()),
                        .where = where,
                        .advice = RegistryChecksText::tr(
                            "Check that the process is running and can reach etcd.")});
}

Finding uncheckedLeases(int unchecked, int total, const QString &where)
{
    return {.check = Check::Lease,
            .severity = Severity::Unknown,
            .what = RegistryChecksText::tr("The leases of %1 of %2 instances were not checked.")
                        .arg(unchecked)
                        .arg(total),
            .where = where};
}

} // namespace EtcdRegistry
