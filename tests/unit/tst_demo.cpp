// SPDX-License-Identifier: MIT
#include "demo/democluster.h"
#include "process/etcdpackage.h"
#include "system.h"
#include "testmain.h"

#include <QTemporaryFile>
#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace DemoTests {

/// What a demo session takes from the system that it is on.
class TestDemo : public QObject
{
    Q_OBJECT

    QTemporaryFile m_file;

    QString written(const QByteArray &text)
    {
        m_file.resize(0);
        m_file.seek(0);
        m_file.write(text);
        m_file.flush();
        return m_file.fileName();
    }

private Q_SLOTS:
    void initTestCase() { QVERIFY(m_file.open()); }

    void howToInstall_data()
    {
        SKIP_ON_WINDOWS("os-release file");
        QTest::addColumn<QByteArray>("osRelease");
        QTest::addColumn<QString>("way");
        const auto row = [](const char *system, const QByteArray &osRelease, const QString &way) {
            QTest::newRow(system) << osRelease << way;
        };
        row("Debian",
            "PRETTY_NAME=\"Debian GNU/Linux 12 (bookworm)\"\nNAME=\"Debian GNU/Linux\"\n"
            "VERSION_ID=\"12\"\nID=debian\nHOME_URL=\"https://www.debian.org/\"\n",
            u"sudo apt install etcd-server"_s);
        row("Ubuntu", "NAME=\"Ubuntu\"\nID=ubuntu\nID_LIKE=debian\n",
            u"sudo apt install etcd-server"_s);
        row("Mint", "ID=linuxmint\nID_LIKE=\"ubuntu debian\"\n", u"sudo apt install etcd-server"_s);
        row("Fedora", "NAME=\"Fedora Linux\"\nID=fedora\n", u"sudo dnf install etcd"_s);
        row("Rocky", "ID=\"rocky\"\nID_LIKE=\"rhel centos fedora\"\n", u"https://etcd.io/"_s);
        row("openSUSE", "ID=\"opensuse-leap\"\nID_LIKE=\"suse opensuse\"\n",
            u"sudo zypper install etcd"_s);
        row("Manjaro", "ID=manjaro\nID_LIKE=arch\n", u"sudo pacman -S etcd"_s);
        row("unknown", "ID=hannah\n", u"https://etcd.io/"_s);
        row("empty", "", u"https://etcd.io/"_s);
    }

    void howToInstall()
    {
        QFETCH(QByteArray, osRelease);
        QFETCH(QString, way);
        const QString sentence = howToInstallEtcd(written(osRelease));
        QVERIFY2(sentence.contains(u": "_s + way), qPrintable(sentence));
        QVERIFY(sentence.contains(u"ETCD_BINARY"));
        QCOMPARE(sentence.contains(u"system service"), way.startsWith(u"sudo"));
    }

    void fewerNodesWhereMemoryIsShort()
    {
        const auto nodes = [this](const QByteArray &available) {
            return defaultDemoNodes(written("MemTotal:        8033028 kB\nMemFree:      100 kB\n"
                                            "MemAvailable:   "
                                            + available + " kB\nBuffers:          264588 kB\n"));
        };
        QCOMPARE(nodes("4033028"), 3);
        QCOMPARE(nodes("400000"), 1);
        QCOMPARE(defaultDemoNodes(u"/nowhere"_s), 3); // as on other systems than Linux
    }
};

QTEST_GUILESS_MAIN(TestDemo)

} // namespace DemoTests

#include "tst_demo.moc"
