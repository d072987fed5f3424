// SPDX-License-Identifier: MIT
#include "doctor/doctor.h"

#include "base/continuation.h"
#include "base/json.h"
#include "cluster/elsewhere.h"
#include "cluster/nodelimits.h"
#include "doctor/registrychecks.h"
#include "doctor/takenkeys.h"
#include "doctor/watchtrial.h"
#include "layout/layouts.h"
#include "layout/semantics.h"
#include "layout/siblingkeys.h"

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace EtcdRegistry {

Doctor::Doctor(const ConnectionString &connection, QObject *parent)
    : QObject(parent)
    , m_connection(connection)
    , m_members(m_connection)
    , m_seen{.connection = connection}
{}

Doctor::~Doctor()
{
    // Requests end while the members that wait for their answers still exist.
    m_watch.reset();
    m_connection.close();
    if (m_other)
        m_other->close();
    m_workers.cancelAll();
}

QFuture<Doctor::Report> Doctor::examine()
{
    m_promise.start();
    question(m_connection.open(), [this](const Result<Cluster> &opened) {
        m_seen.opened = opened;
        // No node can be asked: a TLS file can't be read, or no node is known.
        if (!opened
            && (opened.error().endpoint.isEmpty()
                || m_connection.transport().pool().order().isEmpty()))
            return;
        // The member list would time out too, or might come from another cluster.
        const EndpointPool &pool = m_connection.transport().pool();
        const bool isUndecided = pool.order().size() > 1 && pool.clusterId() == 0;
        if (!opened && (opened.error().code == Error::Code::Timeout || isUndecided))
            return askHosts(opened.error());
        if (!opened)
            return askNodes();
        askStore();
        askOtherStore();
        question(m_connection.storeChoice().isV2Unprotected(opened->api == Api::V2),
                 [this, api = opened->api](const Result<bool> &isUnprotected) {
                     // A port that serves only gRPC fails the v2 request.
                     if (isUnprotected || api == Api::V2)
                         m_seen.isV2Unprotected = isUnprotected;
                 });
    });
    return m_promise.future();
}

/// Gives the answer to `take`, which may ask further questions. The last answer completes
/// the report.
template <typename T, typename Take>
void Doctor::question(QFuture<T> answer, Take take)
{
    ++m_open;
    answer | then(this, [this, take](const T &value) {
        take(value);
        answered();
    });
}

void Doctor::answered()
{
    if (--m_open > 0)
        return;
    m_workers.run([seen = m_seen] {
        return Report{diagnose(seen), seen.isReached()};
    }) | then(this, [this](const Report &report) {
        m_promise.addResult(report);
        m_promise.finish();
    });
}

void Doctor::askNodes()
{
    question(m_members.survey(), [this](const Result<QList<Node>> &nodes) {
        if (nodes)
            takeNodes(*nodes);
        else
            askHosts(nodes.error());
    });
}

void Doctor::askHosts(const Error &membersUnseen)
{
    m_seen.membersUnseen = membersUnseen;
    question(m_members.askAll(m_connection.transport().pool().order()),
             [this](const QList<Node> &nodes) { takeNodes(nodes); });
}

void Doctor::takeNodes(const QList<Node> &nodes)
{
    m_seen.nodes = nodes;
    for (qsizetype i = 0; i < nodes.size(); ++i) {
        if (nodes[i].reachable)
            question(queryLimits(m_connection, nodes[i], &m_members),
                     [this, i](const NodeLimits &limits) { m_seen.nodes[i].limits = limits; });
    }
}

void Doctor::askStore()
{
    const QString prefix = layoutOf(m_seen.connection).prefix(m_seen.connection.nameSpace);
    m_scope = std::make_unique<KeyScope>(m_connection, prefix);
    question(m_scope->listWhole(), [this](const Result<Listing> &listing) {
        askNodes(); // only now, so that they share the token of the listing
        take(listing);
    });
    if (checkWritable(m_seen.connection)) {
        question(m_connection.store().mayWrite(prefix),
                 [this](const Result<void> &may) { m_seen.write = may; });
    }
}

void Doctor::take(const Result<Listing> &listing)
{
    if (!listing) {
        m_seen.registry = listing.error();
        return;
    }
    tryToWatch(QDeadlineTimer(m_connection.transport().deadline()));
    lookForTurns(layoutOf(m_seen.connection).ownOf(listing->entries));
    const RegistryId registry = layoutOf(m_seen.connection).id(m_connection.cluster().api);
    const SiblingKeys siblings(registry, listing->entries);
    m_seen.orphans = siblings.orphans();
    for (const QList<Instance> all = siblings.leftovers(); const Instance &each : all)
        m_seen.leftovers += PackedInstancePtr(each);
    m_seen.misshapen = misshapenKeys(registry, listing->entries);
    if (!listing->noLeader)
        countKeylessLeases(listing->entries);
    if (m_leases)
        question(
            findTakenKeys(*m_leases, layoutOf(registry).ownOf(listing->entries)),
            [this](const QStringList &keys) { (m_seen.contested += keys).removeDuplicates(); });
    if (listing->entries.isEmpty())
        findOtherNamespaces();
    if (m_connection.cluster().api == Api::V2)
        findDirectoryTtls();
    question(m_workers.run([listing = *listing, api = m_connection.cluster().api,
                            &layout = layoutOf(m_seen.connection)] {
        return layout.decodeAll(listing.entries, api, listing.observed);
    }),
             [this](const QList<Instance> &instances) {
                 m_seen.registry = Snapshot{.instances = instances};
             });
}

/// Samples the leases that the listing does not account for, as each takes a request.
void Doctor::countKeylessLeases(const QList<Entry> &entries)
{
    m_leases = std::make_unique<KeyspaceV3>(m_connection);
    question(m_leases->leases(), [this, entries](const Result<QList<qint64>> &all) {
        QSet<qint64> unknown = all ? QSet<qint64>(all->cbegin(), all->cend()) : QSet<qint64>();
        for (const Entry &entry : entries)
            unknown.remove(entry.lease);
        const QList<qint64> ids = unknown.values();
        constexpr qsizetype sampleSize = 100;
        const qsizetype step = ids.size() / sampleSize;
        QList<QFuture<Result<LeaseDetails>>> sample;
        for (qsizetype i = 0; step > 0 && i < ids.size(); i += step)
            sample += m_leases->lease(ids[i]);
        question(whenAll(sample, this), [this, step](const QList<Result<LeaseDetails>> &leases) {
            constexpr int minEvidence = 5; // each lease is without keys just after its grant
            const auto keyless =
                std::ranges::count_if(leases, [](const Result<LeaseDetails> &each) {
                    return each && each->keys && each->keys->isEmpty();
                });
            m_seen.keylessLeases = keyless < minEvidence ? 0 : keyless * step;
        });
    });
}

void Doctor::findOtherNamespaces()
{
    question(listOwnKeys(m_connection, layoutOf(m_seen.connection).prefix({}), this),
             [this](const Result<Listing> &listing) {
                 if (!listing) { // it needs more rights than the connection's own namespace
                     m_seen.namespacesUnseen = listing.error();
                     return;
                 }
                 QSet<QString> names;
                 for (const Entry &entry : listing->entries)
                     names.insert(layoutOf(m_seen.connection).decode(entry, Api::V3, {}).nameSpace);
                 names.remove({});
                 m_seen.otherNamespaces = names.values();
                 m_seen.otherNamespaces.sort();
             });
}

void Doctor::askOtherStore()
{
    if (const LayoutDescription *layout = descriptionOf(m_seen.connection);
        layout && layout->api == m_connection.cluster().api)
        return; // its clients use this store only
    ConnectionString other = m_seen.connection;
    other.api = m_connection.cluster().api == Api::V2 ? Api::V3 : Api::V2;
    m_other = std::make_unique<Connection>(other);
    const Layout *layout = &layoutOf(other);
    question(m_other->withStore<Listing>([this, layout] {
        return listOwnKeys(*m_other, layout->prefix(m_seen.connection.nameSpace), this);
    }),
             [this, layout](const Result<Listing> &listing) {
                 if (listing)
                     m_seen.inOtherStore = layout->ownOf(listing->entries).size();
             });
    if (!descriptionOf(m_seen.connection))
        findLeadingSlash();
}

/// Looks in v3 only: in v2 all keys begin with a slash.
void Doctor::findLeadingSlash()
{
    Connection &v3 = m_connection.cluster().api == Api::V3 ? m_connection : *m_other;
    question(countStrayKeys(
                 v3, u'/' + layoutOf(m_seen.connection).prefix(m_seen.connection.nameSpace), this),
             [this](const Result<qint64> &count) { m_seen.withLeadingSlash = count ? *count : 0; });
}

/// Asks for the directories above the connection's prefix, for that itself and for all below it.
void Doctor::findDirectoryTtls()
{
    const auto ask = [this](const QString &directory, bool below) {
        const HttpRequest request{.path = "/v2/keys/" + QUrl::toPercentEncoding(directory, "/")
                                          + (below ? "?recursive=true" : ""),
                                  .large = true};
        question(m_connection.transport().send(request), [this, directory,
                                                          below](const Result<HttpReply> &reply) {
            if (!reply || reply->status != 200)
                return;
            const auto read = Json::forEachObject(reply->body, [&](const Json::Views &node) {
                QString key;
                int ttl = 0;
                bool isDirectory = false;
                for (const auto &[name, value] : node) {
                    if (name == R"("key")")
                        key = Json::text(value).mid(1) + u'/';
                    else if (name == R"("ttl")")
                        ttl = int(ttlOf(Json::integer(value)).count());
                    else if (name == R"("dir")")
                        isDirectory = value == "true";
                }
                if (isDirectory && ttl > 0 && (below || key == directory))
                    m_seen.directoryTtls.insert(key, ttl);
            });
            Q_UNUSED(read) // an invalid answer counts as far as it was read
        });
    };
    const QString prefix = layoutOf(m_seen.connection).prefix(m_seen.connection.nameSpace);
    for (qsizetype end = prefix.indexOf(u'/'); end >= 0; end = prefix.indexOf(u'/', end + 1))
        ask(prefix.left(end + 1), end + 1 == prefix.size());
}

/// A watch that is only late, as on a busy node, is no sign of a proxy: it is tried again.
void Doctor::tryToWatch(QDeadlineTimer deadline)
{
    const QUrl endpoint = m_connection.transport().lastAnswered();
    m_watch = m_scope->watch(endpoint, 0);
    connect(m_watch.get(), &Watch::events, this, qOverload<const QList<Event> &>(&Doctor::take));
    const auto limit =
        std::max(m_connection.transport().deadline(), m_connection.transport().timeout(endpoint));
    question(opened(*m_watch, limit), [this, deadline](const Result<void> &watched) {
        m_seen.watch = watched;
        m_seen.isWatchSilent = !watched && watched.error().code == Error::Code::Timeout;
        if (m_seen.isWatchSilent && !deadline.hasExpired())
            tryToWatch(deadline);
    });
}

constexpr auto turnsAtMost = 5500ms; ///< between two writes: owners look each half TTL

/// Waits for two owners that write one key in turns, unless no key can have been overwritten.
void Doctor::lookForTurns(const QList<Entry> &entries)
{
    constexpr auto longest = 30s; // v2: keys with more time left are written too seldom
    bool isWritten = false;
    for (const Entry &entry : entries) {
        m_values[entry.key] = {entry.value};
        isWritten |= m_connection.cluster().api == Api::V3
                         ? entry.modRevision != entry.createRevision
                         : entry.hasTtl && entry.timeLeft < longest; // a renewal looks the same
    }
    if (!isWritten)
        return;
    m_looked.start();
    m_lookTimer.setSingleShot(true);
    connect(&m_lookTimer, &QTimer::timeout, this, [this] {
        m_looked.addResult(true);
        m_looked.finish();
    });
    m_lookTimer.start(turnsAtMost);
    m_longestLook = QDeadlineTimer(2 * turnsAtMost);
    question(m_looked.future(), [](bool) {});
}

void Doctor::take(const QList<Event> &events)
{
    const Layout &layout = layoutOf(m_seen.connection);
    for (const Event &event : events) {
        if (event.kind != Event::Kind::Put || !layout.owns(event.entry))
            continue;
        QByteArrayList &values = m_values[event.entry.key];
        const auto decoded = [&](const QByteArray &value) {
            return layout.decode({.key = event.entry.key, .value = value},
                                 m_connection.cluster().api, {});
        };
        if (!values.isEmpty()
            && (values.last() == event.entry.value
                || isNoise(decoded(values.last()), decoded(event.entry.value))))
            continue;
        values += event.entry.value;
        if (values.size() > 3)
            values.removeFirst();
        const qsizetype count = values.size();
        const bool isTurn = count > 2 && values[count - 1] == values[count - 3];
        if (isTurn && !m_seen.contested.contains(event.entry.key))
            m_seen.contested += event.entry.key;
        if (!m_lookTimer.isActive() || count < 2)
            continue;
        // A turn ends the wait. Another change of a document may be the first half of one.
        if (!m_seen.contested.isEmpty())
            m_lookTimer.start(0ms);
        else
            m_lookTimer.start(std::min(std::chrono::milliseconds(turnsAtMost),
                                       std::chrono::ceil<std::chrono::milliseconds>(
                                           m_longestLook.remainingTimeAsDuration())));
    }
}

} // namespace EtcdRegistry
