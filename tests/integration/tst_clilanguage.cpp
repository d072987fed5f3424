// SPDX-License-Identifier: MIT
#include "cli.h"
#include "isolatedtest.h"
#include "model/connections/profiles.h"
#include "referencecluster.h"
#include "testmain.h"

#include <QRegularExpression>
#include <QScopeGuard>
#include <QSettings>
#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace CliLanguageTests {

namespace {

bool hasChinese(const QByteArray &text)
{
    static const QRegularExpression chinese(u"[\\x{3000}-\\x{9fff}\\x{ff00}-\\x{ffef}]"_s);
    return QString::fromUtf8(text).contains(chinese);
}

} // namespace

/// What people read is translated, and what scripts read is not.
class TestCliLanguage : public IsolatedTest
{
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void translatesHelpAndWrapsIt();
    void translatesErrors_data();
    void translatesErrors();
    void translatesFindings();
    void followsTheSetting();
    void generatesTheSameFiles_data();
    void generatesTheSameFiles();
    void printsEnglishForScripts_data();
    void printsEnglishForScripts();

private:
    void run(const QString &words, const QString &locale = u"zh_CN.UTF-8"_s);

    ReferenceCluster m_cluster;
    QByteArray m_output;
    QByteArray m_error;
    int m_status = 0;
};

void TestCliLanguage::run(const QString &words, const QString &locale)
{
    Cli cli(QStringList{u"-e"_s, m_cluster.connectionString()} + words.split(u' '));
    QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
    environment.insert(u"LC_ALL"_s, locale);
    cli.setProcessEnvironment(environment);
    m_status = cli.run().status();
    m_output = cli.output;
    m_error = cli.error;
}

void TestCliLanguage::initTestCase()
{
    QVERIFY2(m_cluster.start(), qPrintable(m_cluster.error()));
    Profiles().save({.name = u"prod"_s,
                     .environment = Environment::Production,
                     .connection = u"127.0.0.1:1"_s});
}

void TestCliLanguage::translatesHelpAndWrapsIt()
{
    for (const QString &words : {u"--help"_s, u"help join"_s, u"help status"_s, u"help edit"_s}) {
        run(words);
        QCOMPARE(m_status, 0);
        QVERIFY2(m_output.contains("用法"), m_output.constData());
        const QStringList lines = QString::fromUtf8(m_output).split(u'\n');
        for (const QString &line : lines) {
            const auto wide = std::ranges::count_if(line, [](QChar c) { return c >= u'\u3000'; });
            QVERIFY2(line.size() + wide <= 79, qPrintable(line));
            QVERIFY2(!line.trimmed().startsWith(u'。') && !line.trimmed().startsWith(u'，'),
                     qPrintable(line));
        }
    }
}

void TestCliLanguage::translatesErrors_data()
{
    QTest::addColumn<int>("status");
    QTest::newRow("lisst") << 2;
    QTest::newRow("list --no-such-option") << 2;
    QTest::newRow("lookup nothing") << 1;
    QTest::newRow("drain orders --layout go-zero --root /nowhere --yes") << 1;
    QTest::newRow("join x --layout kitex --port 1 --write-only") << 3;
}

void TestCliLanguage::translatesErrors()
{
    run(QString::fromLatin1(QTest::currentDataTag()));
    QTEST(m_status, "status");
    QVERIFY2(hasChinese(m_error), m_error.constData());
    QVERIFY2(!m_error.contains("。."), m_error.constData());
    QCOMPARE(m_output, "");
}

void TestCliLanguage::translatesFindings()
{
    run(u"doctor -v"_s);
    QVERIFY(!m_output.isEmpty());
    const QByteArrayList lines = m_output.trimmed().split('\n');
    for (const QByteArray &line : lines) {
        QVERIFY2(hasChinese(line), line.constData());
        QVERIFY2(!hasChinese(line.first(line.indexOf(':'))), line.constData()); // the severity
    }
}

void TestCliLanguage::followsTheSetting()
{
    QSettings settings(u"etcd-registry-browser"_s, u"etcd-registry-browser"_s);
    const auto remove = qScopeGuard([&] { QFile::remove(settings.fileName()); });
    const auto isChinese = [&](const QString &setting, const QString &locale) {
        settings.setValue(u"language"_s, setting);
        settings.sync();
        run(u"--help"_s, locale);
        return hasChinese(m_output);
    };
    QVERIFY(isChinese(u"zh_CN"_s, u"en_US.UTF-8"_s));
    QVERIFY(!isChinese(u"zh_CN"_s, u"C"_s));
    QVERIFY(!isChinese(u"en"_s, u"zh_CN.UTF-8"_s));
    QVERIFY(isChinese(u"system"_s, u"zh_CN.UTF-8"_s));
}

void TestCliLanguage::generatesTheSameFiles_data()
{
    QTest::addColumn<QString>("words");
    for (const char *words : {"manual", "completion bash", "completion zsh", "completion fish",
                              "layouts", "profiles", "list", "--version"})
        QTest::newRow(words) << QString::fromLatin1(words);
}

void TestCliLanguage::generatesTheSameFiles()
{
    QFETCH(QString, words);
    run(words, u"C.UTF-8"_s);
    const QByteArray english = m_output;
    QVERIFY(!english.isEmpty());
    run(words);
    QCOMPARE(m_output, english);
}

void TestCliLanguage::printsEnglishForScripts_data()
{
    QTest::addColumn<QString>("words");
    const auto add = [](const QString &words) { QTest::newRow(qPrintable(words)) << words; };
    for (const QString &words :
         {u"status"_s, u"members"_s, u"list --layout all"_s, u"lookup orders --count 3"_s,
          u"watch orders --until joined"_s, u"drain orders --layout kratos --dry-run"_s}) {
        add(words);
        add(words + u" --json"_s);
    }
    for (const char *words :
         {"list --output table", "list --layout all --output table", "lookup orders", "export",
          "copy-as etcdctl orders", "copy-as javascript orders", "detect --json",
          "doctor -v --json", "doctor -v --output table", "probe orders --json",
          "probe orders --output table", "history --json", "diff now now --json",
          "profiles --json"})
        add(QString::fromLatin1(words));
}

void TestCliLanguage::printsEnglishForScripts()
{
    QFETCH(QString, words);
    run(words);
    QVERIFY2(!m_output.isEmpty(), m_error.constData());
    QVERIFY2(!hasChinese(m_output), m_output.constData());
}

QTEST_GUILESS_MAIN(TestCliLanguage)

} // namespace CliLanguageTests

#include "tst_clilanguage.moc"
