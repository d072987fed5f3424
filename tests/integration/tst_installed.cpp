// SPDX-License-Identifier: MIT
#include "docpage.h"
#include "etcdcluster.h"
#include "paths.h"
#include "testmain.h"
#include "waiting.h"

#include <QCryptographicHash>
#include <QDirIterator>
#include <QProcess>
#include <QTemporaryDir>
#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace InstalledTests {

/// The client as other programs get it: installed, found by CMake, included as <EtcdRegistry/...>.
class TestInstalled : public QObject
{
    Q_OBJECT

    static QString failureOf(const QString &program, const QStringList &arguments)
    {
        QProcess process;
        process.setProcessChannelMode(QProcess::MergedChannels);
        process.start(program, arguments);
        const bool done = process.waitForFinished(600'000)
                          && process.exitStatus() == QProcess::NormalExit
                          && process.exitCode() == 0;
        return done ? QString() : program + ": "_L1 + QString::fromLocal8Bit(process.readAll());
    }

    /// Each distinct C++ block of the documentation, exactly as it is printed.
    bool writeManualExamples()
    {
        for (const QList<DocPage> pages = DocPage::all(); const DocPage &page : pages)
            m_examples += capturesOf(sourceText(page.path), u"(?s)^```cpp\n(.*?)^```"_s);
        m_examples.removeDuplicates();
        for (qsizetype i = 0; i < m_examples.size(); ++i) {
            QFile file(m_folder.filePath(u"manual%1.cpp"_s.arg(i)));
            if (!file.open(QIODevice::WriteOnly) || file.write(m_examples[i].toUtf8()) <= 0)
                return false;
        }
        return true;
    }

    QTemporaryDir m_folder;
    QStringList m_examples;

private Q_SLOTS:
    void initTestCase()
    {
        QVERIFY(m_folder.isValid());
        const QString prefix = m_folder.filePath(u"usr"_s), build = m_folder.filePath(u"build"_s);
        QVERIFY(writeManualExamples());
        for (const QStringList &arguments :
             {QStringList{u"--install"_s, buildPath(), u"--prefix"_s, prefix, u"--component"_s,
                          u"dev"_s},
              QStringList{u"-S"_s, sourcePath("tests/compat/library"), u"-B"_s, build, u"-G"_s,
                          u"Ninja"_s, u"-DCMAKE_PREFIX_PATH="_s + prefix,
                          u"-DMANUAL_EXAMPLES="_s + m_folder.path(),
                          u"-DCMAKE_CXX_FLAGS=-Wall -Wextra -Werror"_s},
              QStringList{u"--build"_s, build}}) {
            const QString failure = failureOf(u"cmake"_s, arguments);
            // The error is at the end, and QTest cuts a long message.
            QVERIFY2(failure.isEmpty(), qPrintable(failure.right(900)));
        }
    }

    /// What is not installed is not included, so that each header stands for itself.
    void headersStandForThemselves()
    {
        const QString include = m_folder.filePath(u"usr/include"_s);
        QDirIterator headers(include, {u"*.h"_s}, QDir::Files, QDirIterator::Subdirectories);
        int count = 0;
        for (; headers.hasNext(); ++count) {
            QFile file(headers.next());
            QVERIFY(file.open(QIODevice::ReadOnly));
            for (const QByteArray &line : file.readAll().split('\n')) {
                QVERIFY2(!line.startsWith("#include \""), line);
                if (line.startsWith("#include <EtcdRegistry/")) {
                    const QByteArray other = line.sliced(10).chopped(1);
                    QVERIFY2(QFile::exists(include + u'/' + QString::fromUtf8(other)), line);
                }
            }
        }
        QVERIFY(count > 10);
    }

    /// Every package installs its documentation with the same CMake function as this component.
    void documentsKeepTheirLinks()
    {
        const QDir packages(m_folder.filePath(u"usr/share/doc"_s));
        const QStringList names = packages.entryList(QDir::Dirs | QDir::NoDotAndDotDot);
        QCOMPARE(names.size(), 1);
        const QList<DocPage> pages = DocPage::all(packages.filePath(names.first()));
        QCOMPARE(pages.size(), DocPage::all().size());
        QStringList broken;
        for (const DocPage &page : pages)
            broken += page.brokenLinks();
        QVERIFY2(broken.isEmpty(), qPrintable(broken.join(u'\n')));
    }

    void manualExamplesAreWholePrograms()
    {
        QCOMPARE_GE(m_examples.size(), 3);
        for (qsizetype i = 0; i < m_examples.size(); ++i)
            QVERIFY(QFileInfo(m_folder.filePath(u"build/manual%1"_s.arg(i))).isExecutable());
    }

    void runsEachDocumentedName()
    {
        EtcdCluster cluster;
        QVERIFY2(cluster.start(), qPrintable(cluster.error()));
        QProcess program;
        program.start(m_folder.filePath(u"build/documented"_s),
                      {cluster.connectionString(u"?api=v3&ttl=600"_s)});
        QVERIFY(program.waitForFinished(hangLimit));
        QCOMPARE(program.readAllStandardError(),
                 "v3 true\nmembers 1\nfound http://10.0.0.1:80 true\n"
                 "picked http://10.0.0.1:80 false\nremoved true\nremaining 0\n");
        QCOMPARE(program.exitStatus(), QProcess::NormalExit);
        QCOMPARE(program.exitCode(), 0);
    }

    void aProgramKeepsItsOwnFunctions()
    {
        QCOMPARE(QProcess::execute(m_folder.filePath(u"build/ownfunctions"_s), {}), 0);
        QCOMPARE(QProcess::execute(m_folder.filePath(u"build/ownfunctions-inside"_s), {}), 0);
    }

    void consumerFollowsTheService()
    {
        EtcdCluster cluster;
        QVERIFY2(cluster.start(), qPrintable(cluster.error()));
        QProcess consumer, service;
        consumer.setProcessChannelMode(QProcess::MergedChannels);
        const auto nextLine = [&consumer] {
            return eventually([&] { return consumer.canReadLine(); }) ? consumer.readLine()
                                                                      : QByteArray();
        };
        consumer.start(m_folder.filePath(u"build/consumer/consumer"_s),
                       {cluster.connectionString()});
        QCOMPARE(nextLine(), "no instance is in traffic\n");
        service.start(m_folder.filePath(u"build/example/service"_s), {cluster.connectionString()});
        const QByteArray found = nextLine();
        QVERIFY2(found.startsWith("one of 1 is at") && found.contains(":8080"), found);
        service.terminate();
        QCOMPARE(nextLine(), "no instance is in traffic\n");
        consumer.terminate();
        QTRY_VERIFY(service.state() == QProcess::NotRunning
                    && consumer.state() == QProcess::NotRunning);
    }

    void registersAndIsLeft_data()
    {
        QTest::addColumn<Api>("api");
        QTest::newRow("v3") << Api::V3;
        QTest::newRow("v2") << Api::V2;
    }

    void registersAndIsLeft()
    {
        QFETCH(Api, api);
        EtcdCluster cluster;
        QVERIFY2(cluster.start(), qPrintable(cluster.error()));
        if (api == Api::V2 && !cluster.servesV2())
            QSKIP("this etcd has no v2");
        QVERIFY(cluster.kill(0));
        QProcess service;
        service.setProcessChannelMode(QProcess::MergedChannels);
        const QString connection =
            cluster.connectionString(api == Api::V2 ? u"?api=v2&ttl=600"_s : u"?api=v3&ttl=600"_s);
        service.start(m_folder.filePath(u"build/example/service"_s), {connection});
        QTRY_VERIFY(service.canReadLine());
        const QByteArray warning = service.readLine();
        QVERIFY2(warning.contains("waiting for etcd"), warning);
        QVERIFY(cluster.restart(0));
        QByteArray found;
        QTRY_VERIFY(service.canReadLine()
                    && (found = service.readLine().trimmed()).startsWith("http://"));
        QVERIFY2(found.endsWith(":8080"), found);
        const QString key =
            "services/orders/"_L1
            + QString::fromLatin1(
                QCryptographicHash::hash("orders-" + found, QCryptographicHash::Sha1).toHex());
        QVERIFY(cluster.get(api, key));
        service.terminate();
        QVERIFY(service.waitForFinished(hangLimit));
        QCOMPARE(service.exitStatus(), QProcess::NormalExit);
        QCOMPARE(service.exitCode(), 0);
        QCOMPARE(cluster.get(api, key), std::nullopt);
    }
};

QTEST_GUILESS_MAIN(TestInstalled)

} // namespace InstalledTests

#include "tst_installed.moc"
