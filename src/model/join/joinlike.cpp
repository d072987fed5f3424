// SPDX-License-Identifier: MIT
#include "model/join/joinlike.h"

#include "base/address.h"
#include "base/localaddress.h"
#include "base/plaintext.h"
#include "holding/registration.h"
#include "layout/addresschange.h"
#include "layout/documentfields.h"
#include "layout/layouts.h"
#include "layout/semantics.h"
#include "model/base/documentdifference.h"
#include "model/base/timetext.h"
#include "model/join/copyas.h"

#include <QCoreApplication>
#include <QDateTime>
#include <QHostAddress>
#include <QJsonDocument>
#include <QRegularExpression>
#include <QSet>
#include <QUrl>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

namespace {

struct JoinLikeText
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::JoinLike)
};

} // namespace

Instance plannedInstance(const Service &service, RegistryId registry)
{
    const Layout &layout = layoutOf(registry);
    const auto record = layout.encode(service);
    return record ? layout.decode({.key = record->key, .value = record->value}, registry.api(), {})
                  : Instance();
}

std::optional<Service> movedService(const Registration &registration, const Instance &instance,
                                    const QByteArray &value)
{
    const ConsistentEdit edit = consistentEdit(instance, value, true);
    const Instance &moved = edit.result;
    if (edit.fault || moved.key == instance.key)
        return {};
    const Service like = serviceLike(moved, connectionFor(instance.registry, {}));
    Service service = registration.service;
    service.key.clear();
    service.whenThere = WhenThere::Refuse;
    service.restores = false;
    service.abandonedRevision = 0;
    service.document = like.document;
    service.hostname = like.hostname;
    service.port = like.port;
    service.protocol = like.protocol;
    if (!descriptionOf(instance.registry)) {
        if (moved.hostname.isEmpty()) // else it would become this machine's address
            service.hostname = QUrl(moved.url).host();
    } else if (const auto record = layoutOf(instance.registry).encode(service);
               !record || *record != Layout::Record{moved.key, moved.document}) {
        service.key = moved.key;
        service.document = moved.document;
    }
    return service;
}

Service serviceLike(const Instance &instance, const ConnectionString &connection)
{
    Service service{.name = instance.service,
                    .nameSpace = instance.nameSpace,
                    .document = documentLike(instance, connection),
                    .ttl = ttlOf(instance, connection)};
    if (descriptionOf(connection)) { // else these stand in the document
        service.hostname = instance.hostname;
        service.port = instance.port.toInt();
        const auto scheme = instance.url.indexOf("://"_L1);
        service.protocol = instance.url.first(std::max<qsizetype>(scheme, 0));
    }
    return service;
}

Registration withEditedFields(Registration registration, const Instance &instance)
{
    Service &service = registration.service;
    const Result<Layout::Record> original = layoutOf(instance.registry).encode(service);
    if (service.key.isEmpty() && (!original || original->value == registration.document))
        return registration;
    const Service like = serviceLike(instance, connectionFor(instance.registry, {}));
    service.key.clear();
    service.document = like.document;
    if (!instance.isDrained) { // else it may have no address
        service.hostname = like.hostname;
        service.port = like.port;
        service.protocol = like.protocol;
    }
    return registration;
}

int freePortLike(const Instance &instance, const Rows &rows, bool (*isTakenHere)(quint16 port))
{
    QSet<int> taken;
    for (const Row &row : rows) {
        if (row.instance->view(PackedInstance::Hostname) == instance.hostname)
            taken.insert(row.instance->port().toInt());
    }
    const bool here =
        instance.hostname == localAddress() || QHostAddress(instance.hostname).isLoopback();
    const int own = instance.port.toInt();
    for (int port = own + 1; own > 0 && port <= maxPort; ++port) {
        if (!taken.contains(port) && !(here && isTakenHere(quint16(port))))
            return port;
    }
    return 0;
}

int unusedPortFrom(Instance instance, const Rows &rows, const QList<Instance> &ours,
                   bool (*isTakenHere)(quint16 port))
{
    const auto isOurs = [&instance](const Instance &each) {
        return each.hostname == instance.hostname && each.port == instance.port;
    };
    const auto isListed = [&instance](const Row &row) {
        return row.instance->view(PackedInstance::Hostname) == instance.hostname
               && row.instance->port() == instance.port;
    };
    while (instance.port.toInt() > 0
           && (std::ranges::any_of(ours, isOurs) || std::ranges::any_of(rows, isListed)))
        instance.port = QString::number(freePortLike(instance, rows, isTakenHere));
    return instance.port.toInt();
}

QString duplicateWarning(const Instance &planned, const Rows &rows)
{
    const bool isTaken = !planned.host.isEmpty() && std::ranges::any_of(rows, [&](const Row &row) {
        const PackedInstance &other = *row.instance;
        return other.service == planned.service && other.registry == planned.registry
               && other.nameSpace == planned.nameSpace && keyView(other) != planned.key
               && std::ranges::any_of(endpointsOf(other), [&](const QString &url) {
                      return url.section("://"_L1, -1).section(u'/', 0, 0).section(u'?', 0, 0)
                             == planned.host;
                  });
    });
    return isTaken
               ? JoinLikeText::tr("%1 is already registered, and would get a double share of the "
                                  "traffic. To change that instance, edit it instead.")
                     .arg(plainLine(planned.host))
               : QString();
}

QString takenText(const Layout::Record &ours, const QByteArray &theirs, const Row *row)
{
    QString since;
    if (row) {
        const auto ago = std::chrono::duration_cast<std::chrono::milliseconds>(
            Instance::Clock::now() - row->firstSeen);
        since = recentTimeText(QDateTime::currentDateTime().addMSecs(-ago.count()));
        since = row->older ? JoinLikeText::tr(" (before this app connected at %1)").arg(since)
                           : JoinLikeText::tr(" (at %1)").arg(since);
    }
    if (theirs == ours.value)
        return JoinLikeText::tr("An external client already registered this name and URL%1, with "
                                "the same document. If you take it over, leaving deletes its key.")
            .arg(since);
    // An error quotes only the beginning of a document, which can't be compared with ours.
    const bool isWhole = QJsonDocument::fromJson(theirs).isObject();
    const QString difference = isWhole ? JoinLikeText::tr(" (%1)").arg(plainLine(
                                   differenceText(documentDifference(theirs, ours.value))))
                                       : QString();
    return JoinLikeText::tr(
               "An external client already registered this name and URL%1 with a different "
               "document%2. Taking over replaces the document, but that client may write it again.")
        .arg(since, difference);
}

} // namespace EtcdRegistry
