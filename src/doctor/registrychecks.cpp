// SPDX-License-Identifier: MIT
#include "doctor/registrychecks.h"

#include "layout/semantics.h"

#include <QCoreApplication>
#include <QHostAddress>
#include <QMap>
#include <QSet>
#include <QUrl>

#include <algorithm>
#include <functional>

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
QString placeOf(const Instance &instance)
{
    return instance.key.left(instance.key.lastIndexOf(u'/') + 1);
}

/// A copy of `finding` for each place with instances for which `applies` is true. It names the
/// place, or the key if there is only one such instance.
template <typename Applies>
Findings onePerPlace(const Snapshot &registry, const Finding &finding, Applies applies)
{
    QMap<QString, QStringList> keys; // by place
    for (const Instance &instance : registry.instances) {
        if (applies(instance))
            keys[placeOf(instance)] += instance.key;
    }
    Findings findings;
    for (auto it = keys.cbegin(); it != keys.cend(); ++it) {
        Finding one = finding;
        one.where = it->size() == 1 ? it->first() : it.key();
        if (it->size() > 1)
            one.what += u' ' + RegistryChecksText::tr("(%n instances)", nullptr, int(it->size()));
        findings += one;
    }
    return findings;
}

/// Host and port, as clients read them from the fields of a document.
struct Address
{
    QString host;
    int port = -1;
};

/// The address in "10.0.0.1:80", "[::1]:80" or a host alone.
Address addressIn(const QString &host)
{
    const QUrl url(u"http://"_s + host, QUrl::StrictMode);
    return {url.host(), url.port()};
}

bool isBare6(const QString &host)
{
    return QHostAddress(host).protocol() == QAbstractSocket::IPv6Protocol;
}

/// True if an IPv6 address lacks the brackets that separate it from the port.
bool lacksBrackets(const Instance &instance)
{
    const auto lacks = [](const QString &authority) {
        return !authority.startsWith(u'[') && authority.count(u':') > 1;
    };
    const QString authority =
        instance.url.section(u"://"_s, 1, 1).section(u'/', 0, 0).section(u'@', -1);
    return lacks(instance.host) || lacks(authority);
}

bool isUnspecified(const QString &host)
{
    const QHostAddress address(host);
    return address == QHostAddress::AnyIPv4 || address == QHostAddress::AnyIPv6
           || address == QHostAddress(u"::ffff:0.0.0.0"_s);
}

bool isNoUrl(const Instance &instance)
{
    const QUrl url(instance.url, QUrl::StrictMode);
    return !url.isValid() || url.scheme().isEmpty() || url.host().isEmpty();
}

int portOf(const QUrl &url)
{
    return url.port(url.scheme() == "https"_L1 ? 443 : url.scheme() == "http"_L1 ? 80 : -1);
}

/// True if the URL disagrees with the other fields: some clients use the one, some the others.
bool contradictsItself(const Instance &instance)
{
    const QUrl url(instance.url);
    const auto isOther = [&](const Address &address) {
        return (!address.host.isEmpty() && address.host.compare(url.host(), Qt::CaseInsensitive))
               || (address.port > 0 && address.port != portOf(url));
    };
    const Address host = addressIn(instance.host);
    const Address hostname{isBare6(instance.hostname) ? instance.hostname
                                                      : addressIn(instance.hostname).host,
                           instance.port.toInt()};
    return isOther(host) || isOther(hostname);
}

QString hostOf(const Instance &instance)
{
    const QString host = QUrl(instance.url).host();
    return host.isEmpty() ? QString(instance.hostname).remove(u'[').remove(u']') : host;
}

} // namespace

bool isLoopback(const QString &host)
{
    return host == "localhost"_L1 || host.endsWith(".localhost"_L1)
           || QHostAddress(host).isLoopback();
}

Findings withoutTtl(const Snapshot &registry)
{
    return onePerPlace(
        registry,
        {.check = Check::Ttl,
         .severity = Severity::Warning,
         .what = RegistryChecksText::tr("It has no TTL, and stays when its service has died."),
         .advice = RegistryChecksText::tr(
             "If the service is dead, delete the key. Otherwise register it with a TTL.")},
        [](const Instance &instance) { return !instance.hasTtl && !instance.mayBePermanent; });
}

Findings brokenDocuments(const Snapshot &registry)
{
    const auto isGarbled = [](const Instance &instance) {
        return !instance.key.isValidUtf16(); // see GatewayJson::keyFrom()
    };
    using Problem = Instance::Problem;
    const auto having = [&](Problem problem, Severity severity, const QString &what,
                            const QString &advice) {
        return onePerPlace(
            registry,
            {.check = Check::Document, .severity = severity, .what = what, .advice = advice},
            [=](const Instance &instance) {
                return instance.problem == problem && !isGarbled(instance);
            });
    };
    const Findings unreadable =
        onePerPlace(registry,
                    {.check = Check::Document,
                     .severity = Severity::Warning,
                     .what = RegistryChecksText::tr(
                         "The key is not UTF-8: it is shown with \ufffd, and can't be left or "
                         "exported by that name."),
                     .advice = RegistryChecksText::tr("Delete it with etcdctl.")},
                    isGarbled);
    const QString consequence = u' ' + brokenConsequence(registry.instances.value(0).registry);
    return unreadable
           + having(Problem::NotAnObject, Severity::Error,
                    RegistryChecksText::tr("The value is not a JSON object.") + consequence,
                    RegistryChecksText::tr("Delete the key, or write the document again."))
           + having(Problem::Unfit, Severity::Error,
                    RegistryChecksText::tr("The value is invalid: a field is missing, has the "
                                           "wrong type or contradicts the key.")
                        + consequence,
                    RegistryChecksText::tr("Delete the key, or let its owner register again."))
           + having(Problem::KeyShape, Severity::Warning,
                    RegistryChecksText::tr(
                        "The key is not namespace, service and SHA-1, so its owner is no "
                        "client of this registry."),
                    RegistryChecksText::tr("Keep other things out of services/."))
           + having(Problem::KeyMismatch, Severity::Warning,
                    RegistryChecksText::tr(
                        "The key is not that of the document's name and URL, so leaving and "
                        "joining again miss it."),
                    RegistryChecksText::tr(
                        "Delete it and join again; then change documents only by joining."));
}

Findings sharedPlaces(const Snapshot &registry)
{
    QMap<QString, QStringList> names; // by place
    for (const Instance &instance : registry.instances) {
        QStringList &known = names[placeOf(instance)];
        if (instance.problem == Instance::Problem::None && !known.contains(instance.service))
            known += instance.service;
    }
    Findings findings;
    for (auto it = names.cbegin(); it != names.cend(); ++it) {
        if (it->size() > 1) {
            findings +=
                Finding{.check = Check::Name,
                        .severity = Severity::Warning,
                        .what = RegistryChecksText::tr(
                                    "These names share one place, and a lookup of one finds the "
                                    "others, too: %1.")
                                    .arg(it->mid(0, 5).join(u", "_s)),
                        .where = it.key(),
                        .advice = RegistryChecksText::tr(
                            "Choose names that differ in their letters and digits.")};
        }
    }
    return findings;
}

Findings hiddenRecords(const Snapshot &registry)
{
    QSet<QString> parents;
    for (const Instance &instance : registry.instances) {
        for (auto end = instance.key.indexOf(u'/'); end >= 0;
             end = instance.key.indexOf(u'/', end + 1))
            parents.insert(instance.key.first(end));
    }
    return onePerPlace(
        registry,
        {.check = Check::Name,
         .severity = Severity::Warning,
         .what = RegistryChecksText::tr(
             "The record is hidden: DNS answers its name only with the keys below it."),
         .advice = RegistryChecksText::tr("Move it to a key below its name, such as x1.")},
        [&](const Instance &instance) { return parents.contains(instance.key); });
}

Findings impossibleAddresses(const Snapshot &registry)
{
    using Applies = std::function<bool(const Instance &)>;
    const auto isDocument = [](const Instance &instance) {
        return instance.problem == Instance::Problem::None
               || instance.problem == Instance::Problem::KeyMismatch;
    };
    QSet<QString> told; // keys: of each instance only the first fault counts
    Findings findings;
    const auto add = [&](const QString &what, const QString &advice, const Applies &applies) {
        findings += onePerPlace(
            registry,
            {.check = Check::Host, .severity = Severity::Warning, .what = what, .advice = advice},
            [&](const Instance &instance) {
                if (!isDocument(instance) || told.contains(instance.key) || !applies(instance))
                    return false;
                told.insert(instance.key);
                return true;
            });
    };
    add(RegistryChecksText::tr(
            "Its host stands for all addresses of a machine, and is none that others can "
            "reach."),
        RegistryChecksText::tr("Join with a hostname that others can reach."),
        [](const Instance &instance) {
            return isUnspecified(hostOf(instance)) || isUnspecified(instance.hostname);
        });
    add(RegistryChecksText::tr("Its IPv6 address lacks the brackets that keep the port apart."),
        RegistryChecksText::tr("Write [address]:port in host and url."), &lacksBrackets);
    add(RegistryChecksText::tr("Its URL can't be read as one."),
        RegistryChecksText::tr("Join with a URL like http://host:port."), &isNoUrl);
    add(RegistryChecksText::tr(
            "Its URL and its host, hostname or port contradict each other: some clients take "
            "the one, some the other."),
        RegistryChecksText::tr("Join with values that agree."), &contradictsItself);
    add(RegistryChecksText::tr("It has no port."),
        RegistryChecksText::tr("Join with the port where it serves."),
        [](const Instance &instance) {
            return QUrl(instance.url).port() < 0 && instance.port.isEmpty();
        });
    return findings;
}

Findings mortalDirectories(const QMap<QString, int> &ttls)
{
    Findings findings;
    for (auto it = ttls.cbegin(); it != ttls.cend(); ++it) {
        findings += Finding{
            .check = Check::Ttl,
            .severity = Severity::Error,
            .what = RegistryChecksText::tr(
                        "The directory expires in %1 s, and all below it goes with it, alive "
                        "or not.")
                        .arg(it.value()),
            .where = it.key(),
            .advice = RegistryChecksText::tr(
                "Delete it and join again below one without a TTL; in etcd 3.4 "
                "etcdctl updatedir takes the TTL away.")};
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
            .what = RegistryChecksText::tr("Two owners write this key in turns, each with a "
                                           "document of its own."),
            .where = key,
            .advice = RegistryChecksText::tr("Let one of them join with another port or name.")};
    }
    return findings;
}

Findings loopbackHosts(const Snapshot &registry, const ConnectionString &connection)
{
    const auto isLocal = [](const Instance &instance) { return isLoopback(hostOf(instance)); };
    const auto isLocalNode = [](const QUrl &node) { return isLoopback(node.host()); };
    if (std::ranges::all_of(connection.endpoints, isLocalNode)
        && std::ranges::all_of(registry.instances, [&](const Instance &instance) {
               return isLocal(instance) || hostOf(instance).isEmpty();
           }))
        return {};
    return onePerPlace(
        registry,
        {.check = Check::Host,
         .severity = Severity::Warning,
         .what = RegistryChecksText::tr(
             "Its host is a loopback address, which leads to whoever looks it up."),
         .advice = RegistryChecksText::tr("Join with a hostname that others can reach.")},
        isLocal);
}

} // namespace EtcdRegistry
