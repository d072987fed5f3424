// SPDX-License-Identifier: MIT
#include "doctor/connectiontest.h"

#include "base/continuation.h"
#include "doctor/watchtrial.h"
#include "layout/layouts.h"

#include <QHostInfo>
#include <QTcpSocket>
#include <QTimer>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {

QString ConnectionTest::nameOf(Step step)
{
    switch (step) {
    case Step::Name:
        return tr("Look up the host");
    case Step::Port:
        return tr("Reach its port");
    case Step::Tls:
        return tr("Agree on certificates");
    case Step::Api:
        return tr("Find etcd and its API");
    case Step::Cluster:
        return tr("Recognise the cluster");
    case Step::Read:
        return tr("Log in and read");
    case Step::Watch:
        return tr("Watch");
    case Step::Write:
        return tr("May write");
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
    const QString prefix = layoutOf(m_connection.text()).prefix(text.nameSpace);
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
        return take(m_connection.open(), [](const Cluster &cluster) {
            return tr("etcd %1, %2")
                .arg(cluster.version, cluster.api == Api::V2 ? u"v2"_s : u"v3"_s);
        });
    case Step::Cluster: {
        const quint64 id = m_connection.transport().pool().clusterId();
        return pass(id == 0 ? tr("it does not say which it is") : QString::number(id, 16));
    }
    case Step::Read:
        return take(m_connection.store().list(prefix), [prefix](const Listing &listing) {
            return tr("%1 instances below %2").arg(listing.entries.size()).arg(prefix);
        });
    case Step::Watch:
        return tryToWatch();
    case Step::Write:
        if (!checkWritable(text))
            return pass(tr("not asked: the connection is read-only"));
        return take(m_connection.store().mayWrite(prefix));
    }
}

void ConnectionTest::pass(const QString &told)
{
    const Step step = m_step;
    Q_EMIT stepped(
        {.step = step, .took = std::chrono::milliseconds(m_timer.elapsed()), .told = told});
    if (step == m_last)
        Q_EMIT finished(true);
    else
        begin(Step(int(step) + 1));
}

void ConnectionTest::fail(const Error &error)
{
    Q_EMIT stepped(
        {.step = m_step, .took = std::chrono::milliseconds(m_timer.elapsed()), .error = error});
    Q_EMIT finished(false);
}

void ConnectionTest::lookUp()
{
    const QString host = m_endpoint.host();
    if (m_connection.transport().route().proxyTo(m_endpoint).type() != QNetworkProxy::DefaultProxy)
        return pass(tr("left to the proxy"));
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
    Route &route = m_connection.transport().route();
    QUrl plain = m_endpoint;
    plain.setScheme(u"http"_s); // certificates are the next step
    QTcpSocket *socket = route.newSocket(plain, this);
    const auto end = [this, socket](const QString &fault) {
        socket->disconnect();
        socket->deleteLater();
        if (fault.isEmpty())
            return pass({});
        fail(
            {.code = Error::Code::Unreachable, .endpoint = m_endpoint.toString(), .detail = fault});
    };
    connect(socket, &QTcpSocket::connected, this, [end] { end({}); });
    connect(
        socket, &QTcpSocket::errorOccurred, this, [end, socket] { end(socket->errorString()); },
        Qt::QueuedConnection);
    QTimer::singleShot(m_connection.text().deadline, socket,
                       [end] { end(tr("no answer in time")); });
    route.connect(*socket, plain);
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

void ConnectionTest::tryToWatch()
{
    const QString prefix = layoutOf(m_connection.text()).prefix(m_connection.text().nameSpace);
    m_watch = m_connection.store().watch(m_connection.transport().lastAnswered(), prefix, 0);
    take(opened(*m_watch, m_connection.text().deadline));
}

} // namespace EtcdRegistry
