// SPDX-License-Identifier: MIT
#include "doctor/connectiontest.h"

#include "base/address.h"
#include "base/continuation.h"
#include "cluster/deniedkeys.h"
#include "cluster/detection.h"
#include "cluster/keyscope.h"
#include "doctor/watchtrial.h"
#include "layout/layouts.h"

#include <QHostInfo>
#include <QLocale>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {

QString ConnectionTest::nameOf(Step step)
{
    switch (step) {
    case Step::Name:
        return tr("DNS lookup");
    case Step::Port:
        return tr("TCP connect");
    case Step::Tls:
        return tr("TLS handshake");
    case Step::Api:
        return tr("etcd version and API");
    case Step::Cluster:
        return tr("Cluster ID");
    case Step::Nodes:
        return tr("Nodes");
    case Step::Read:
        return tr("Read access");
    case Step::Watch:
        return tr("Watch");
    case Step::Write:
        return tr("Write access");
    }
    Q_UNREACHABLE();
}

ConnectionTest::ConnectionTest(const ConnectionString &connection, QObject *parent)
    : QObject(parent)
    , m_connection(connection)
    , m_members(m_connection)
    , m_endpoint(connection.endpoints.value(0))
{}

ConnectionTest::~ConnectionTest()
{
    m_watch.reset();
    m_connection.close();
}

void ConnectionTest::start(Step last)
{
    m_last = last;
    // The nodes that a discovery service names are known only when the connection is open.
    begin(m_endpoint.isEmpty() ? Step::Api : Step::Name);
}

QString ConnectionTest::summary() const
{
    return m_summary.join(tr(", "));
}

/// Ends the test with the error, or with a better one that tells what is there instead of etcd.
void ConnectionTest::explain(const Error &error)
{
    m_members.explained(error) | then(this, [this](const Error &explained) { fail(explained); });
}

template <typename T, typename Told>
void ConnectionTest::take(QFuture<Result<T>> answer, Told told)
{
    answer | then(this, [this, told](const Result<T> &result) {
        result ? pass(told(*result)) : explain(result.error());
    });
}

void ConnectionTest::take(QFuture<Result<void>> answer)
{
    answer | then(this, [this](const Result<void> &result) {
        result ? pass({}) : explain(result.error());
    });
}

void ConnectionTest::begin(Step step)
{
    m_step = step;
    m_timer.start();
    Q_EMIT began(step);
    const ConnectionString &text = m_connection.text();
    switch (step) {
    case Step::Name:
        return lookUp();
    case Step::Port:
        m_connection.reach() | then(this, [this](const Result<void> &reached) {
            reached ? reachPort() : fail(reached.error());
        });
        return;
    case Step::Tls:
        return text.isPlain() ? begin(Step::Api) : greet();
    case Step::Api:
        return take(m_connection.open(), [this](const Cluster &cluster) {
            m_summary += tr("etcd %1").arg(cluster.version);
            return tr("etcd %1, %2")
                .arg(cluster.version, cluster.api == Api::V2 ? u"v2"_s : u"v3"_s);
        });
    case Step::Cluster: {
        const quint64 id = m_connection.transport().pool().clusterId();
        return pass(id == 0 ? tr("not reported") : QString::number(id, 16));
    }
    case Step::Read:
        m_prefix = layoutOf(text).prefix(text.nameSpace);
        listOwnKeys(m_connection, m_prefix, this)
            | then(this, [this](const Result<Listing> &own) { detect(own); });
        return;
    case Step::Nodes:
        return checkNodes();
    case Step::Watch:
        return tryToWatch();
    case Step::Write:
        if (!checkWritable(text))
            return pass(tr("not checked: the connection is read-only"));
        return take(m_connection.store().mayWrite(m_prefix));
    }
}

void ConnectionTest::pass(const QString &told, const QList<Error> &warnings)
{
    const Step step = m_step;
    Q_EMIT stepped({.step = step,
                    .took = std::chrono::milliseconds(m_timer.elapsed()),
                    .told = told,
                    .warnings = warnings});
    if (step == m_last)
        Q_EMIT finished(true);
    else
        begin(Step(int(step) + 1));
}

void ConnectionTest::fail(const Error &error)
{
    Q_EMIT stepped(
        {.step = m_step,
         .took = std::chrono::milliseconds(m_timer.elapsed()),
         .error = withDeniedKeys(error, m_connection.text(), m_connection.text().nameSpace)});
    Q_EMIT finished(false);
}

void ConnectionTest::lookUp()
{
    const QString host = m_endpoint.host();
    if (m_connection.text().usesKubernetes())
        return pass(tr("not needed with kubectl"));
    if (isUnixSocket(m_endpoint))
        return pass(tr("not needed for a Unix socket"));
    if (m_connection.transport().route().usesProxy(m_endpoint))
        return pass(tr("resolved by the proxy"));
    QHostInfo::lookupHost(host, this, [this, host](const QHostInfo &found) {
        if (found.error() != QHostInfo::NoError) {
            return fail({.code = Error::Code::Unreachable,
                         .endpoint = host,
                         .detail = found.errorString()});
        }
        QStringList addresses;
        for (const QHostAddress &address : found.addresses())
            addresses.append(address.toString());
        pass(addresses.join(u", "_s));
    });
}

/// Connects to the first host, whether or not others could be reached: the user is to hear of it.
void ConnectionTest::reachPort()
{
    Transport &transport = m_connection.transport();
    if (!transport.pool().order().contains(m_endpoint)) // it was written without a port
        m_endpoint.setPort(ConnectionString::standardPort);
    transport.route().tryToConnect(m_endpoint, transport.deadline(), this)
        | then(this, [this](const Result<void> &connected) {
              connected ? pass({}) : fail(connected.error());
          });
}

/// Asks for what needs no login. Anything but a fault of certificates is for the next step.
void ConnectionTest::greet()
{
    m_connection.transport().ask(m_endpoint, {.path = "/version", .withLogin = false})
        | then(this, [this](const Result<HttpReply> &reply) {
              if (reply || reply.error().code != Error::Code::Tls)
                  pass({});
              else
                  fail(reply.error());
          });
}

void ConnectionTest::detect(const Result<Listing> &own)
{
    if (!own && own.error().code != Error::Code::PermissionDenied)
        return explain(own.error());
    auto *detection = new Detection(m_connection.text(), this);
    connect(detection, &Detection::found, this, [this, own](const Detection::Found &found) {
        reportRegistries(own, found.registries);
    });
    connect(detection, &Detection::failed, this, [this, own] { reportRegistries(own, {}); });
    detection->start();
}

void ConnectionTest::reportRegistries(const Result<Listing> &own, const QList<FoundRegistry> &found)
{
    const ConnectionString &text = m_connection.text();
    const Api api = m_connection.cluster().api;
    const bool showsAll = !descriptionOf(text) && !text.isNativeOnly && text.nameSpace.isEmpty();
    const qsizetype ownCount = own ? layoutOf(text).ownOf(own->entries).size() : 0;
    const auto largest = std::ranges::find(found, api, &FoundRegistry::api);
    if (!own && (!showsAll || largest == found.end()))
        return explain(own.error());
    if (!own) // the user's permissions are for another registry
        m_prefix = layoutOf(largest->id()).prefix({});

    const auto counted = [](qint64 count) {
        return count == 1 ? tr("1 instance") : tr("%1 instances").arg(QLocale().toString(count));
    };
    QStringList names;
    qint64 total = 0;
    for (const FoundRegistry &each : found) {
        names += tr("%1 (%2)").arg(each.title, QLocale().toString(each.instances));
        total += each.instances;
    }
    const QString here =
        m_prefix.isEmpty() ? counted(ownCount) : tr("%1 under %2").arg(counted(ownCount), m_prefix);
    m_summary += counted(showsAll && !found.isEmpty() ? total : ownCount);
    if (found.isEmpty())
        pass(here);
    else if (showsAll)
        pass(tr("%1: %2").arg(counted(total), names.join(u", "_s)));
    else
        pass(tr("%1; detected: %2").arg(here, names.join(u", "_s)));
}

/// The other steps pass as long as one node responds.
void ConnectionTest::checkNodes()
{
    QList<QUrl> endpoints = m_connection.text().endpoints;
    // The pool has the ports that were chosen for these.
    endpoints.removeIf([this](const QUrl &each) { return m_connection.text().lacksPort(each); });
    for (const auto known = m_connection.transport().pool().order(); const QUrl &each : known) {
        if (!endpoints.contains(each))
            endpoints.append(each);
    }
    if (endpoints.size() < 2)
        return begin(Step::Watch);
    m_members.askAll(endpoints) | then(this, [this](const QList<Node> &nodes) {
        QList<Error> faults;
        for (Node node : nodes) {
            if (m_members.isForeign(node))
                Members::beForeign(node);
            if (node.lastError && (!node.reachable || node.kind != Node::Kind::Etcd))
                faults.append(*node.lastError);
        }
        m_summary.prepend(
            tr("%1 of %2 nodes available").arg(nodes.size() - faults.size()).arg(nodes.size()));
        pass(tr("%1 of %2 available").arg(nodes.size() - faults.size()).arg(nodes.size()), faults);
    });
}

void ConnectionTest::tryToWatch()
{
    // Without a root, the prefix has the writes of every other program too.
    const bool isShared = m_connection.storeV3() && KeyScope::isRootless(m_prefix);
    m_watch = m_connection.store().watch(m_connection.transport().lastAnswered(),
                                         isShared ? QString(m_prefix + u'?') : m_prefix, 0);
    take(opened(*m_watch, m_connection.transport().deadline()));
}

} // namespace EtcdRegistry
