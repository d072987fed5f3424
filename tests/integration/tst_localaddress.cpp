// SPDX-License-Identifier: MIT
#include "cli.h"
#include "system.h"
#include "testmain.h"

#include <QCryptographicHash>
#include <QJsonDocument>
#include <QStandardPaths>
#include <QTemporaryDir>
#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace LocalAddressTests {

/// The default address of an instance, on hosts that are private network namespaces.
class TestLocalAddress : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void isReachable_data();
    void isReachable();
};

/// All that the script starts ends with it.
static std::unique_ptr<Cli> inNamespace(const QString &script, const QStringList &arguments = {})
{
    auto shell = std::make_unique<Cli>(u"-rn --pid --fork --kill-child sh -ec"_s.split(u' ')
                                       << script << arguments);
    shell->setProgram(u"unshare"_s);
    shell->run();
    return shell;
}

void TestLocalAddress::initTestCase()
{
    SKIP_ON_WINDOWS("network namespaces");
    for (const QString &program : {u"ip"_s, u"etcd"_s}) {
        if (QStandardPaths::findExecutable(program).isEmpty())
            QSKIP(qPrintable(program + " is not installed"_L1));
    }
    if (inNamespace(u"ip link add br0 type bridge; ip link add eth0 type veth peer name p0"_s)
            ->status()
        != 0)
        QSKIP("This user can't create network namespaces with bridges.");
}

void TestLocalAddress::isReachable_data()
{
    QTest::addColumn<QString>("network");
    QTest::addColumn<QString>("address");
    const auto row = [](const char *name, const QString &network, const char *address) {
        QTest::newRow(name) << network << QString::fromLatin1(address);
    };
    const QString docker = u"bridge docker0 172.17.0.1/16; "_s;
    const QString two = u"nic eth0 10.1.0.2/24; nic eth1 10.2.0.2/24; "_s;
    const QString route = u"ip route add default via 10.2.0.1"_s;
    const QString ipv6 = u"nic eth6 fd00::2/64; "_s;
    const QString route6 = u"ip route add default via fd00::1"_s;
    row("ordinary", two + route, "10.1.0.2");
    row("Docker first", docker + two + route, "10.2.0.2");
    row("link-local first", "nic usb0 169.254.1.2/16; "_L1 + two + route, "10.2.0.2");
    row("bridged uplink first", "bridge br-lan 10.3.0.2/24; "_L1 + two + route, "10.3.0.2");
    row("bridged uplink", docker + "bridge br0 10.2.0.2/24; "_L1 + route, "10.2.0.2");
    row("no default route",
        "bridge br-0123456789ab 172.18.0.1/16; bridge virbr0 192.168.122.1/24; "_L1 + ipv6 + two,
        "10.1.0.2");
    row("only IPv6", "nic eth0 fd01::2/64; "_L1 + ipv6 + route6, "fd00::2");
    row("IPv6 without a route", docker + ipv6, "fd00::2");
    row("temporary IPv6",
        ipv6
            + "echo 2 >/proc/sys/net/ipv6/conf/eth6/use_tempaddr; "
              "ip address change fd00::2/64 dev eth6 mngtmpaddr; "_L1
            + route6,
        "fd00::2");
    row("only Docker", docker, "127.0.0.1");
    row("only loopback", {}, "127.0.0.1");
}

void TestLocalAddress::isReachable()
{
    QFETCH(QString, network);
    QFETCH(QString, address);
    const QString script = uR"(
        up() { ip link set $1 up; until ip link show $1 | grep -q 'state UP'; do :; done; }
        cable() { ip link add $1 type veth peer name p-$1; ip link set p-$1 up; up $1; }
        nic() { cable $1; ip address add $2 dev $1; }
        bridge() {
            ip link add $1 type bridge; cable v$((n += 1)); ip link set v$n master $1; up $1
            ip address add $2 dev $1
        }
        echo 0 >/proc/sys/net/ipv6/conf/default/accept_dad
        ip link set lo up
        %1
        cd "$1"
        etcd --heartbeat-interval 10 --election-timeout 100 >etcd.log 2>&1 &
        for layout in native kratos; do
            until "$0" -e "127.0.0.1:2379?api=v3" --layout $layout join web -p 80 --no-ttl >&2
            do sleep 0.05; done
        done
        "$0" -e "127.0.0.1:2379?api=v3" --layout all list --json
        "$0" -e "127.0.0.1:2379?api=v3" status >&2)"_s.arg(network);
    const QTemporaryDir folder;
    const auto shell = inNamespace(script, {programPath("etcd-registry"), folder.path()});
    QVERIFY2(shell->status() == 0, shell->error);
    const QString host = (address.contains(u':') ? u"[%1]:80"_s : u"%1:80"_s).arg(address);
    const QJsonDocument list = QJsonDocument::fromJson(shell->output);
    QCOMPARE(list[0][u"document"][u"endpoints"][0].toString(), "grpc://"_L1 + host);
    QVERIFY2(list[0][u"key"].toString().startsWith("/microservices/web/"_L1), shell->output);
    const QString url = "http://"_L1 + host;
    QCOMPARE(list[1][u"document"][u"hostname"].toString(), address);
    QCOMPARE(list[1][u"document"][u"host"].toString(), host);
    QCOMPARE(list[1][u"document"][u"url"].toString(), url);
    QCOMPARE(
        list[1][u"key"].toString().toUtf8(),
        "services/web/"
            + QCryptographicHash::hash("web-" + url.toUtf8(), QCryptographicHash::Sha1).toHex());
}

QTEST_GUILESS_MAIN(TestLocalAddress)

} // namespace LocalAddressTests

#include "tst_localaddress.moc"
