// SPDX-License-Identifier: MIT
#include "cli.h"
#include "etcdcluster.h"
#include "rawkeys.h"
#include "released.h"
#include "testmain.h"
#include "waiting.h"

#include <QDir>
#include <QTemporaryDir>
#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace ReleasedCommandsTests {

/// Scripts written for the release keep working: commands, flags, exit statuses and output.
class TestReleasedCommands : public QObject
{
    Q_OBJECT

    EtcdCluster m_etcd;
    std::optional<QTemporaryDir> m_data;

    QString host() const { return m_etcd.endpoints().constFirst().authority(); }

    QStringList argumentsOf(QString line) const
    {
        line.replace("{etcd}"_L1, host()).replace("{down}"_L1, u"127.0.0.1:%1"_s.arg(freePort()));
        return QProcess::splitCommand(line);
    }

    /// The registry on which commands.jsonl was recorded.
    bool populate()
    {
        const QByteArray exports =
            Released::read(u"export.jsonl"_s) + Released::read(u"export-kratos.jsonl"_s);
        const auto put = [this](const QByteArray &line) {
            const QByteArray field = R"("document":)";
            return m_etcd.put(Api::V3, QJsonDocument::fromJson(line)["key"_L1].toString(),
                              line.sliced(line.indexOf(field) + field.size()).chopped(1), 3600);
        };
        return std::ranges::all_of(exports.trimmed().split('\n'), put)
               && m_etcd.put(Api::V3, u"services/faulty/web/1"_s,
                             "{\"name\":\"web\",\"url\":\"http://h\"}");
    }

private Q_SLOTS:
    void initTestCase()
    {
        QVERIFY2(m_etcd.start(), qPrintable(m_etcd.error()));
        qputenv("ETCD_REGISTRY", host().toUtf8() + "/shop?api=v3");
        QVERIFY(QDir::setCurrent(Released::path({})));
        const QString folder =
            qEnvironmentVariable("XDG_CONFIG_HOME") + u"/etcd-registry-browser"_s;
        QVERIFY(QDir().mkpath(folder));
        QVERIFY(QFile::copy(u"connections.json"_s, folder + u"/connections.json"_s));
    }

    void init()
    {
        qputenv("XDG_DATA_HOME", m_data.emplace().path().toUtf8());
        const QByteArray allKeys = R"({"key":"AA==","range_end":"AA=="})";
        QCOMPARE(m_etcd.request(Api::V3, "POST", u"/v3/kv/deleterange"_s, allKeys).status, 200);
    }

    void command_data()
    {
        QTest::addColumn<QJsonValue>("released");
        const QJsonArray all = Released::values(Released::read(u"commands.jsonl"_s)
                                                + Released::read(u"../1.0.0/commands.jsonl"_s)
                                                + Released::read(u"../1.1.0/commands.jsonl"_s));
        QVERIFY(!all.isEmpty());
        for (const auto &each : all)
            QTest::newRow(qPrintable(each.toObject()["run"_L1].toString())) << QJsonValue(each);
    }

    void command()
    {
        QFETCH(QJsonValue, released);
        QVERIFY(RawKeys::compact(m_etcd));
        QVERIFY(populate());
        const qint64 before = RawKeys::revision(m_etcd) - 1;
        Cli cli(argumentsOf(
            released["run"_L1].toString().replace("{before}"_L1, QString::number(before))));
        if (released["terminate"_L1].toBool()) {
            QVERIFY(cli.startAndRead(1));
            cli.terminate();
            cli.end();
        } else {
            cli.run();
        }
        QVERIFY2(cli.status() == released["status"_L1].toInt(),
                 QByteArray("status " + QByteArray::number(cli.status()) + ": " + cli.error));
        const QString output = QString::fromUtf8(cli.output.constData(), cli.output.size());
        if (released["json"_L1].isArray())
            QCOMPARE(Released::loss(released["json"_L1], Released::values(cli.output)), QString());
        if (released["output"_L1].isString())
            QCOMPARE(output, released["output"_L1].toString());
    }

    void importsExports_data()
    {
        QTest::addColumn<QString>("file");
        QTest::addColumn<QString>("layout");
        QTest::newRow("native") << u"export.jsonl"_s << u"native"_s;
        QTest::newRow("kratos") << u"export-kratos.jsonl"_s << u"kratos"_s;
    }

    void importsExports()
    {
        QFETCH(QString, file);
        QFETCH(QString, layout);
        Cli imported(argumentsOf(u"import -e {etcd}?api=v3 --write-only "_s + file));
        QVERIFY2(imported.run().status() == 0, qPrintable(file));
        Cli exported(argumentsOf(u"export -e {etcd}?api=v3 --layout "_s + layout));
        QCOMPARE(exported.run().status(), 0);
        QCOMPARE(Released::loss(Released::values(Released::read(file)),
                                Released::values(exported.output)),
                 QString());
    }

    void loadsUserLayouts()
    {
        const QTemporaryDir home;
        QVERIFY(QDir(home.path()).mkdir(u"etcd-registry-browser"_s));
        QVERIFY(QFile::link(Released::path(u"layouts"_s),
                            home.filePath(u"etcd-registry-browser/layouts"_s)));
        auto environment = QProcessEnvironment::systemEnvironment();
        environment.insert(u"XDG_DATA_HOME"_s, home.path());
        for (const QString &layout : {u"goframe"_s, u"kratos"_s, u"rpcx"_s, u"skydns"_s}) {
            Cli join(argumentsOf(u"join Web -e {etcd} -p 80 --json --field metadata.a=b --layout "_s
                                 + layout));
            join.setProcessEnvironment(environment);
            QVERIFY(join.startAndRead(1));
            join.terminate();
            QCOMPARE(join.end().error, QByteArray());
            QVERIFY2(join.output.contains("metadata.a"), join.output); // not nested
        }
    }

    void watchEvents()
    {
        Cli watch(argumentsOf(u"watch --json --verbose"_s));
        QVERIFY(watch.startAndReadError());
        const QString key = u"services/shop/web/1"_s;
        QVERIFY(m_etcd.put(Api::V3, key, R"({"v":1})") && m_etcd.put(Api::V3, key, R"({"v":2})"));
        QVERIFY(m_etcd.remove(Api::V3, key) && m_etcd.put(Api::V3, key, R"({"v":3})"));
        QTRY_COMPARE((watch.output += watch.readAllStandardOutput()).count('\n'), 4);
        const QByteArray released = Released::read(u"watch.jsonl"_s);
        QCOMPARE(Released::loss(Released::values(released), Released::values(watch.output)),
                 QString());
    }

#ifdef WITH_WINDOW
    /// The window rejects an unknown flag even if --version follows.
    void windowFlags()
    {
        const auto statusWith = [this](const QString &flags) {
            Cli window(argumentsOf(flags + u" --version"_s));
            window.setProgram(programPath("etcd-registry-browser"));
            return window.run().status();
        };
        QCOMPARE(statusWith(u"--demo --nodes=1 --api=v3 --screenshot=a.png --scheme=dark "
                            "--select=shop/mail --tour=folder -h --help --help-all -v"_s),
                 0);
        QCOMPARE(statusWith(u"--nonsense"_s), 2);
    }
#endif
};

QTEST_GUILESS_MAIN(TestReleasedCommands)

} // namespace ReleasedCommandsTests

#include "tst_releasedcommands.moc"
