// SPDX-License-Identifier: MIT
#include "networkrun.h"

#include "await.h"
#include "registry.h"
#include "seen.h"
#include "testnames.h"

#include <QJsonArray>
#include <QTime>

#include <cstdio>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using std::chrono::milliseconds;

namespace EtcdRegistry {

using Kind = NetworkFault::Kind;

void NetworkRun::say(const QString &text) const
{
    std::printf("%s %7.1f s  %s\n", qPrintable(QTime::currentTime().toString(u"hh:mm:ss.zzz"_s)),
                double(m_clock.elapsed()) / 1000, qPrintable(text));
    std::fflush(stdout);
}

/// As root, to a member that has its peers; again while there is an election.
bool NetworkRun::post(const QString &path, const QJsonObject &object)
{
    return eventually(
        [&] { return m_cluster.etcd().post(path, object, (m_isolated + 1) % 3).status == 200; });
}

std::optional<NetworkRun::Keys> NetworkRun::readStore()
{
    const QJsonObject range{{u"key"_s, QString::fromLatin1("services/chaos/"_ba.toBase64())},
                            {u"range_end"_s, QString::fromLatin1("services/chaos0"_ba.toBase64())},
                            {u"keys_only"_s, true}};
    QJsonObject answer;
    const auto read = [&] {
        // Any member: the one that was partitioned may take a while.
        for (int member = 0; member < 3 && !answer.contains("header"_L1); ++member)
            answer = m_cluster.etcd()
                         .post(u"/v3/kv/range"_s, range, (m_isolated + 1 + member) % 3)
                         .json();
        return answer.contains("header"_L1);
    };
    if (!eventually(read))
        return {};
    Keys keys;
    const QJsonArray kvs = answer["kvs"_L1].toArray();
    for (const QJsonValue &kv : kvs) {
        keys.insert(QString::fromUtf8(QByteArray::fromBase64(kv["key"_L1].toString().toLatin1())),
                    kv["create_revision"_L1].toString());
    }
    return keys;
}

/// Adds an instance and deletes an older one, which the view has to notice.
bool NetworkRun::changeStore()
{
    const auto key = [](int number) {
        return QString::fromLatin1(
            QByteArray("services/chaos/other/" + QByteArray::number(number)).toBase64());
    };
    const QByteArray document = R"({"name":"other","url":"http://192.0.2.1"})";
    ++m_changes;
    return post(u"/v3/kv/put"_s, {{u"key"_s, key(m_changes)},
                                  {u"value"_s, QString::fromLatin1(document.toBase64())}})
           && post(u"/v3/kv/deleterange"_s, {{u"key"_s, key(m_changes - 3)}});
}

void NetworkRun::openBalancer()
{
    const QByteArray address = "127.0.0." + QByteArray::number(2 + m_moves++ % 3);
    m_formerBalancer = std::move(m_balancer);
    m_balancer = std::make_unique<Relay>(m_members.first(), address, m_port);
    m_balancer->balance(m_members);
    m_balancer->setRoundTrip(m_roundTrip);
    m_port = m_balancer->port();
    setTestName("etcd.test", {address});
}

bool NetworkRun::begin(const NetworkFault &fault)
{
    say(nameOf(fault));
    switch (fault.kind) {
    case Kind::Balancer: {
        QList<quint16> others = m_members;
        others.removeAt(fault.pick % 3);
        m_balancer->balance(others);
        m_balancer->resetConnections();
        return true;
    }
    case Kind::Partition:
        m_isolated = fault.pick % 3;
        return m_peers.isolate(m_cluster.etcd(), m_isolated);
    case Kind::Silence:
        m_balancer->silenceConnections();
        return true;
    case Kind::Distance:
        m_roundTrip = 400ms;
        m_balancer->setRoundTrip(m_roundTrip);
        return true;
    case Kind::MovedName:
        openBalancer();
        if (fault.pick % 2 == 0)
            m_formerBalancer.reset();
        else
            m_formerBalancer->setMode(Relay::Mode::Swallow);
        return true;
    case Kind::AuthChange:
        if (fault.pick % 3 == 0)
            return post(u"/v3/auth/disable"_s, {});
        if (fault.pick % 3 == 1)
            return post(u"/v3/auth/role/add"_s, {{u"name"_s, u"role-%1"_s.arg(m_clock.elapsed())}});
        return post(u"/v3/auth/user/changepw"_s, {{u"name"_s, ReferenceCluster::user},
                                                  {u"password"_s, ReferenceCluster::password}});
    }
    Q_UNREACHABLE();
}

bool NetworkRun::end(const NetworkFault &fault)
{
    if (fault.kind == Kind::Balancer)
        m_balancer->balance(m_members);
    if (fault.kind == Kind::Partition)
        m_peers.heal();
    if (fault.kind == Kind::Distance) {
        m_roundTrip = 0ms;
        m_balancer->setRoundTrip(m_roundTrip);
    }
    return fault.kind != Kind::AuthChange || fault.pick % 3 != 0 || post(u"/v3/auth/enable"_s, {});
}

bool NetworkRun::inflict(const Episode &episode)
{
    QElapsedTimer timer;
    timer.start();
    const auto waitUntil = [&timer](milliseconds time) {
        QTest::qWait(int(std::max<qint64>(time.count() - timer.elapsed(), 0)));
    };
    for (const NetworkFault &fault : episode.faults) {
        waitUntil(fault.from);
        if (!begin(fault) || !changeStore())
            return false;
    }
    waitUntil(episode.length);
    return changeStore()
           && std::ranges::all_of(episode.faults, [this](const auto &fault) { return end(fault); });
}

/// A key that was absent at any time is either missing now, or has a new revision of creation.
bool NetworkRun::check(const Seen &seen, Result &result)
{
    QElapsedTimer timer;
    timer.start();
    std::optional<Keys> stored;
    milliseconds took{0};
    bool isEqual = false;
    while (!isEqual && took <= viewLimit) {
        if (stored = readStore(); !stored)
            return false;
        isEqual = QTest::qWaitFor([&] { return seen.keys() == stored->keys(); }, 1000);
        took = milliseconds(timer.elapsed());
    }
    int absences = 0;
    for (auto key = m_registered.begin(); key != m_registered.end(); ++key) {
        const QString created = stored->value(key.key());
        absences += created.isEmpty() || (!key->isEmpty() && created != *key);
        *key = created;
    }
    result.absences += absences;
    result.staleViews += took > viewLimit;
    result.slowestView = std::max(result.slowestView, took);
    say(u"over: %1 absent, view %2 after %3 ms"_s.arg(absences)
            .arg(isEqual ? u"equal"_s : u"STILL DIFFERENT"_s)
            .arg(took.count()));
    return true;
}

std::optional<NetworkRun::Result> NetworkRun::run(quint32 seed, milliseconds duration,
                                                  int registrations)
{
    const auto fail = [this](const QString &why) {
        m_error = why;
        return std::nullopt;
    };
    if (!m_cluster.start())
        return fail(m_cluster.error());
    for (const QUrl &endpoint : m_cluster.etcd().endpoints())
        m_members.append(quint16(endpoint.port()));
    openBalancer();

    const QString direct = m_cluster.connectionString(u"/chaos?servername=localhost"_s);
    const QString text = direct.section(u'@', 0, 0) + u"@etcd.test:%1"_s.arg(m_port)
                         + direct.sliced(direct.indexOf("/chaos?"_L1));
    Registry registry(*ConnectionString::parse(text));
    QList<QFuture<EtcdRegistry::Result<Registration>>> joins;
    for (int port = 1; port <= registrations; ++port) {
        joins += registry.join(
            {.name = u"web"_s, .nameSpace = u"chaos"_s, .hostname = u"192.0.2.1"_s, .port = port});
    }
    for (const auto &join : std::as_const(joins)) {
        if (const auto joined = await(join); !joined)
            return fail(joined.error().message());
    }
    m_registered = readStore().value_or(Keys());
    Seen seen(text);
    if (m_registered.size() != registrations || !seen.start())
        return fail(u"The registrations or the live view did not start"_s);

    Result result;
    m_clock.start();
    for (const Episode &episode : makeEpisodes(seed, duration)) {
        if (milliseconds(m_clock.elapsed()) >= duration)
            break;
        ++result.episodes;
        if (!inflict(episode) || !check(seen, result))
            return fail(u"The cluster did not respond to a direct request"_s);
        const auto isWhole = [this] {
            return m_isolated < 0 || m_cluster.etcd().isHealthy(m_isolated);
        };
        if (!eventually(isWhole))
            return fail(u"The partitioned member did not return"_s);
        m_isolated = -1;
        QTest::qWait(3000);
    }
    QTest::qWait(int((registry.connection().ttl + 2s).count())); // for a lease that is doomed
    if (!check(seen, result))
        return fail(u"The cluster did not respond to a direct request"_s);
    return result;
}

} // namespace EtcdRegistry
