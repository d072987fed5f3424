// SPDX-License-Identifier: MIT
#include "base/json.h"
#include "cli.h"
#include "model/base/savefile.h"
#include "referencecluster.h"
#include "testmain.h"

#include <QDir>
#include <QRegularExpression>
#include <QStringConverter>
#include <QTemporaryDir>
#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace CliInputTests {

/// Files, times and connections as they arrive from other programs, and the limits on them.
class TestCliInput : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void initTestCase() { QVERIFY2(m_etcd.start(), qPrintable(m_etcd.error())); }
    void init()
    {
        m_home.emplace();
        QVERIFY(QDir().mkpath(m_home->filePath(u"etcd-registry-browser/layouts"_s)));
    }
    void readsAnyEncoding_data();
    void readsAnyEncoding();
    void refusesPastALimit_data();
    void refusesPastALimit();
    void acceptsManyLookups();
    void importsItsOwnOutput_data();
    void importsItsOwnOutput();
    void printsJsonOfASingleWrite();
    void restoresAKeyWrittenByHand();
    void copiesTheReferenceCluster();
    void readsAPasswordFile();
    void takesDurations();
    void followsEtcdctlsVariables();
    void showsTheTtlOfAJoin();
    void trustsAnyCertificateOfTheChain();
    void readsPkcs12Quietly();

private:
    /// Runs a line of bash in a private home, where `er` is the program.
    std::unique_ptr<Cli> shell(const QString &line, const QString &cluster = {}) const
    {
        auto cli = std::make_unique<Cli>(QStringList());
        QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
        for (const QString &name : {u"HOME"_s, u"XDG_CONFIG_HOME"_s, u"XDG_DATA_HOME"_s})
            environment.insert(name, m_home->path());
        environment.insert(u"ER"_s, cli->program());
        environment.insert(u"ETCD_REGISTRY"_s, cluster.isEmpty() ? host() + "?api=v3"_L1 : cluster);
        cli->setProcessEnvironment(environment);
        cli->setWorkingDirectory(m_home->path());
        cli->setProgram(u"bash"_s);
        cli->setArguments({u"-c"_s, uR"(er() { "$ER" "$@"; }; )"_s + line});
        cli->runAside();
        return cli;
    }
    QString host() const { return m_etcd.endpoints().constFirst().authority(); }
    bool save(const QString &name, const QByteArray &content) const
    {
        return saveFile(m_home->filePath(name), content).isEmpty();
    }

    EtcdCluster m_etcd;
    std::optional<QTemporaryDir> m_home;
};

void TestCliInput::readsAnyEncoding_data()
{
    QTest::addColumn<QString>("file");
    QTest::addColumn<QString>("text");
    QTest::addColumn<QString>("line");
    QTest::newRow("scenario") << u"f"_s
                              << uR"({"registrations": [{"name": "grün", "ttl": "1m"}]})"_s
                              << u"er apply '~/f' --dry-run"_s;
    QTest::newRow("import") << u"f"_s << uR"({"document": {"name": "grün", "url": "u"}})"_s
                            << u"er import - --write-only <f >/dev/null && er list"_s;
    QTest::newRow("document")
        << u"f"_s << uR"({"colour": "grün"})"_s
        << uR"(mkfifo p; "$ER" join doc --doc f --json >p & head -1 p; rm p; kill $!; wait $!)"_s;
    QTest::newRow("layout")
        << u"etcd-registry-browser/layouts/f.json"_s
        << uR"({"name": "f", "title": "grün", "key": "{service}/{address:address}", "ttl": "1m"})"_s
        << u"er layouts --json >o 2>e; cat o; cat e >&2; test ! -s e || exit 2"_s;
    QTest::newRow("connections") << u"etcd-registry-browser/connections.json"_s
                                 << uR"({"profiles": [{"name": "grün", "connection": "a:1"}]})"_s
                                 << u"er profiles"_s;
    QTest::newRow("expected services")
        << u"f"_s << uR"({"version": 1, "services": [{"name": "grün-db"}]})"_s
        << u"er status --expect f grün-db; test $? = 1 || exit 2"_s;
}

void TestCliInput::readsAnyEncoding()
{
    QFETCH(QString, file);
    QFETCH(QString, text);
    QFETCH(QString, line);
    text = u"\r\n"_s + text + u"\r\n"_s;
    for (const auto encoding : {QStringConverter::Utf8, QStringConverter::Utf16LE}) {
        QVERIFY(save(file, QStringEncoder(encoding, QStringConverter::Flag::WriteBom)(text)));
        const auto cli = shell(line);
        QVERIFY2(cli->status() == 0 && cli->output.contains("grün"), cli->error + cli->output);
    }
    QVERIFY(save(file, text.toLatin1()));
    const auto cli = shell(line);
    QCOMPARE(cli->status(), 2);
    const QByteArray place = "line 2, column " + QByteArray::number(text.indexOf(u'ü') - 1);
    QVERIFY2(cli->error.contains(place + " is not UTF-8"), cli->error);
}

void TestCliInput::refusesPastALimit_data()
{
    QTest::addColumn<QString>("prepare");
    QTest::addColumn<QString>("line");
    QTest::addColumn<QByteArray>("words");
    const auto row = [](const char *prepare, const char *line, const char *words) {
        QTest::addRow("%.40s; %s", prepare, line)
            << QString::fromUtf8(prepare) << QString::fromUtf8(line) << QByteArray(words);
    };
    for (const char *prepare : {"ln -s /dev/zero f", "truncate -s 3G f"}) {
        row(prepare, "er apply f", "limit of 32 MiB");
        row(prepare, "er import f", "limit of 256 MiB");
        row(prepare, "er import - <f", "limit of 256 MiB");
        row(prepare, "er join a --doc f", "limit of 10 MiB");
        row(prepare, "er list --password-file f", "limit of 64 KiB");
        for (const char *line :
             {R"(er list -e "$ETCD_REGISTRY&ca=f")", R"(er doctor -e "$ETCD_REGISTRY&cert=f")",
              R"(er watch -e "$ETCD_REGISTRY&cert=c&key=f")"})
            row(prepare, line, "limit of 4 MiB");
        row(prepare, "mv f etcd-registry-browser/connections.json; er list --profile a",
            "limit of 4 MiB");
    }
    row("truncate -s 3G etcd-registry-browser/layouts/kratos.json", "er list --layout kratos",
        "limit of 1 MiB");
    row(":", "er lookup a --count 1000000000", "from 1 to 100000000");
    row(":", "er list -e $(printf %020000d 1)", "limit of 16384 characters");
    row(":", "er watch --for 99999w", "at most 1000000000 seconds");
    row("printf '{\"a\":\"%020000d\"}' 1 >f", "er join a -p 1 --count 60000 --doc f", "128 MiB");
    row(R"(printf '{"registrations":[{"name":"a","port":1,"count":60000,"document":{"a":"%020000d"}}]}' 1 >f)",
        "er apply f --dry-run", "128 MiB");
    row(R"((echo '{"registrations":['; seq -f '{"name":"a%g"},' 100001; echo ']}') >f)",
        "er apply f", "more than 100000 instances");
    row("yes '{}' | head -1000001 >f", "er import f", "limit of 1000000 instances");
    row("(echo '['; yes '{},' | head -1000000; echo '{}]') >f", "er import f", "1000000 instances");
    row("yes '[' | head -100000 >f", "er import f", "nested too deeply");
}

void TestCliInput::refusesPastALimit()
{
    QFETCH(QString, prepare);
    QFETCH(QString, line);
    QFETCH(QByteArray, words);
#ifdef ETCD_REGISTRY_SANITIZED // the sanitizer reserves terabytes of addresses
    const QString limits;
#else
    // Processor time, which includes page faults: 256 MiB take 1.5 s in a virtual machine.
    const QString limits = u"ulimit -v 1000000 -t 10; "_s;
#endif
    const auto cli = shell(prepare + u"; "_s + limits + line);
    QVERIFY2(cli->status() == 2 && cli->error.contains(words), cli->error);
}

void TestCliInput::acceptsManyLookups()
{
    const auto cli = shell(u"er lookup absent --count 100000000"_s);
    QVERIFY2(cli->status() == 1 && cli->error.contains("Nothing found"), cli->error);
}

void TestCliInput::importsItsOwnOutput_data()
{
    QTest::addColumn<QString>("layout");
    QTest::addColumn<QString>("line");
    const auto row = [](const char *layout, const char *line) {
        QTest::addRow("%s: %s", layout, line)
            << QString::fromUtf8(layout) << QString::fromUtf8(line);
    };
    for (const char *layout : {"native", "kratos"}) {
        for (const char *line :
             {"er export $N", "er apply s --dry-run --json", "er list $N --json",
              "er list $N --output jsonl", "er lookup $N --json", "er lookup $N --count 2 --json",
              "er list $N --layout all --json", "er watch $N --until joined --json"})
            row(layout, line);
    }
}

void TestCliInput::importsItsOwnOutput()
{
    QFETCH(QString, layout);
    QFETCH(QString, line);
    static int round = 0;
    const QString start =
        u"N=own%1; export ETCD_REGISTRY+='&layout=%2'; "_s.arg(++round).arg(layout);
    QVERIFY(
        save(u"s"_s,
             uR"({"registrations":[{"name":"own%1","port":80,"ttl":600}]})"_s.arg(round).toUtf8()));
    const auto written = shell(start + u"er apply s --dry-run | er import - --write-only"_s);
    const QString key = QString::fromUtf8(written->output).trimmed();
    const auto value = m_etcd.get(Api::V3, key);
    QVERIFY2(value, written->error);
    const auto printed = shell(start + line);
    QVERIFY2(printed->status() == 0, printed->error);
    for (const QByteArray &text : {printed->output, Json::indented(printed->output)}) {
        QVERIFY(m_etcd.remove(Api::V3, key) && save(u"f"_s, text));
        const auto cli = shell(start + u"er import f --write-only"_s);
        QVERIFY2(cli->status() == 0, cli->error + text);
        QCOMPARE(m_etcd.get(Api::V3, key), value);
    }
}

void TestCliInput::printsJsonOfASingleWrite()
{
    int round = 0;
    for (const QString &mode : {u"--write-only"_s, u"--no-ttl"_s}) {
        for (const QString &options :
             {u"--layout native --json"_s, u"--layout kratos --json"_s,
              u"--layout go-micro --output jsonl"_s, u"--layout go-zero --json"_s}) {
            const QString arguments = u"once%1 %2"_s.arg(++round).arg(options);
            const auto joined = shell(u"er join %1 -h 192.0.2.1 -p 80 %2"_s.arg(arguments, mode));
            QVERIFY2(joined->output.contains("192.0.2.1"), joined->output + joined->error);
            QCOMPARE(joined->output, shell(u"er list "_s + arguments)->output);
        }
    }
}

void TestCliInput::restoresAKeyWrittenByHand()
{
    const QString key = u"services/hand/web-1"_s;
    const QByteArray value = R"({"name":"hand","hostname":"a"})";
    for (const Api api : {Api::V2, Api::V3}) {
        if (api == Api::V2 && !m_etcd.servesV2())
            continue;
        const QString cluster = host() + (api == Api::V2 ? "?api=v2"_L1 : "?api=v3"_L1);
        QVERIFY(m_etcd.put(api, key, value));
        const QByteArray dump =
            api == Api::V2
                ? m_etcd.request(api, "GET", u"/v2/keys/services/hand"_s).body
                : shell(u"ETCDCTL_API=3 etcdctl --endpoints %1 get --prefix services/hand -w json"_s
                            .arg(host()))
                      ->output;
        for (const QByteArray &text : {shell(u"er export hand"_s, cluster)->output, dump}) {
            QVERIFY(m_etcd.remove(api, key) && save(u"f"_s, text));
            const auto cli = shell(u"er import f --write-only"_s, cluster);
            QVERIFY2(cli->status() == 0 && cli->error.contains("written unchanged"), cli->error);
            QCOMPARE(m_etcd.get(api, key), value);
        }
    }
}

/// From etcdctl's output for the whole cluster, and with etcdctl's own flags.
void TestCliInput::copiesTheReferenceCluster()
{
    ReferenceCluster cluster;
    QVERIFY2(cluster.start(), qPrintable(cluster.error()));
    const QString flags =
        u"--endpoints=%1 --cacert %2/ca.pem --cert %2/client.pem --key %2/client.key --user %3:%4"_s
            .arg(cluster.etcd().endpoints().constFirst().toString(),
                 cluster.etcd().certificates().path({}), ReferenceCluster::user,
                 ReferenceCluster::password);
    const auto cli =
        shell(u"ETCDCTL_API=3 etcdctl %1 get --prefix '' -w json | er import - --write-only"_s.arg(
            flags));
    QVERIFY2(cli->status() == 0 && cli->error.contains("Skipped keys"), cli->error);
    QCOMPARE(cli->output.count('\n'), cluster.instances().size());
    for (const ReferenceCluster::Instance &instance : cluster.instances())
        QVERIFY2(cli->output.contains(instance.key.toUtf8() + '\n'), qPrintable(instance.key));

    const auto shown =
        shell(uR"(script -qec '"$ER" export --layout native >/dev/null' /dev/null)"_s, flags);
    QVERIFY2(shown->output.contains("\rReading TTLs: 1 of 60"), shown->output);
    QVERIFY(shown->output.contains("60 of 60\r\x1b[K"));
    const auto child = shell(u"er join a -h 127.0.0.1 -- printenv ETCD_REGISTRY"_s, flags);
    QVERIFY2(child->output.contains("operator@") && !child->output.contains("secret"),
             child->output);
}

void TestCliInput::readsAPasswordFile()
{
    EtcdCluster etcd;
    QVERIFY2(etcd.start() && etcd.enableAuth(Api::V3, u"ops"_s, u"grün"_s)
                 && etcd.put(Api::V3, u"services/a/1"_s, "{}"),
             qPrintable(etcd.error()));
    const auto list = [&](const QByteArray &content) {
        const QString cluster = u"ops@%1?api=v3"_s.arg(etcd.endpoints().constFirst().authority());
        const bool isSaved = save(u"pw"_s, content);
        const auto cli = shell(u"er list --password-file=~/pw"_s, cluster);
        return isSaved ? cli->error + cli->output : QByteArray();
    };
    QCOMPARE(list("\ufeffgrün\r\nmore"), "a\n");
    QCOMPARE(list(QStringEncoder(QStringConverter::Utf16LE)(u"\ufeffgrün\r\n"_s)), "a\n");
    QVERIFY(list("grün \n").contains("ends with a space"));
    QVERIFY(list("\ngrün").contains("is empty"));
}

void TestCliInput::takesDurations()
{
    QVERIFY(m_etcd.put(Api::V3, u"services/timed/1"_s, R"({"name":"timed"})"));
    for (const QString &line : {u"for t in 2min 1d 1000h '1h 30m'; do "
                                "er watch timed --until joined --for \"$t\" || exit; done"_s,
                                u"er join a -h 127.0.0.1 --wait 2s --slack 1m -- true"_s}) {
        const auto cli = shell(line);
        QVERIFY2(cli->status() == 0, cli->error);
    }
}

void TestCliInput::followsEtcdctlsVariables()
{
    // ETCDCTL_API must not move a script to the other store.
    QVERIFY(m_etcd.put(m_etcd.api(), u"services/usual/1"_s, R"({"name":"usual"})"));
    const auto cli =
        shell(u"ETCD_REGISTRY= ETCDCTL_API=3 ETCDCTL_ENDPOINTS=%1 er list usual"_s.arg(host()));
    QCOMPARE(cli->error + cli->output, "usual\n");
    // Refused before any lookup in DNS
    const auto srv = shell(u"ETCD_REGISTRY= ETCDCTL_DISCOVERY_SRV=a:1 er list"_s);
    QVERIFY2(srv->error.startsWith("ETCDCTL_DISCOVERY_SRV: srv://"), srv->error);
    QVERIFY(shell(u"er list --endpoints a"_s)->error.contains("as one argument"));
}

void TestCliInput::showsTheTtlOfAJoin()
{
    Held held({u"-e"_s, host() + "?ttl=10m"_L1, u"join"_s, u"a"_s, u"--output"_s, u"table"_s});
    QVERIFY(held.joined);
    QCOMPARE(held.end(SIGTERM), 0);
    static const QRegularExpression row(u"alive +(59\\d|600) s"_s);
    QVERIFY2(QString::fromUtf8(held.cli.output).contains(row), held.cli.output);
}

void TestCliInput::trustsAnyCertificateOfTheChain()
{
    EtcdCluster etcd({.tls = true});
    QVERIFY2(etcd.start() && etcd.put(Api::V3, u"services/a/1"_s, "{}"), qPrintable(etcd.error()));
    const QString folder = u"D=%1; "_s.arg(etcd.certificates().path({}));
    // "twin" has the name and key ID of "issuer", so only its signature differs.
    const auto made = shell(folder + uR"sh(set -e
        new() { openssl req -x509 -nodes -days 2 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 \
                    -config /dev/null -keyout $1.key -out $1.pem -subj /O=$2 "${@:3}"; }
        ca() { new "$@" -CA $D/ca.pem -CAkey $D/ca.key -addext basicConstraints=CA:TRUE; }
        ca issuer issuer -addext subjectKeyIdentifier=0102
        ca twin issuer -addext subjectKeyIdentifier=0102
        ca sibling sibling
        new node node -CA issuer.pem -CAkey issuer.key -addext subjectAltName=IP:127.0.0.1
        cat $D/client.pem $D/client.key >all.pem)sh"_s);
    QVERIFY2(made->status() == 0, made->error);
    for (const QString &chain : {u"node.pem issuer.pem"_s, u"node.pem issuer.pem $D/ca.pem"_s}) {
        QVERIFY(etcd.kill(0));
        shell(folder + u"cat %1 >$D/server.pem; cp node.key $D/server.key"_s.arg(chain));
        QVERIFY2(etcd.restart(0), qPrintable(etcd.error()));
        for (const QString &wire : {u"auto"_s, u"gateway"_s}) {
            const auto status = [&](const QString &ca) {
                return shell(u"er list -e '%1?api=v3&wire=%2&cert=~/all.pem&ca='%3"_s.arg(
                                 etcd.endpoints().constFirst().toString(), wire, ca))
                    ->status();
            };
            QCOMPARE(status(u"issuer.pem"_s), 0);
            QCOMPARE(status(u"node.pem"_s), 0);
            QCOMPARE(status(u"<(cat issuer.pem)"_s), 0);
            QCOMPARE(status(u"twin.pem"_s), 3);
            QCOMPARE(status(u"sibling.pem"_s), 3);
            QCOMPARE(status(u"'issuer.pem&servername=other'"_s), 3);
        }
    }
}

void TestCliInput::readsPkcs12Quietly()
{
    EtcdCluster etcd({.tls = true});
    QVERIFY2(etcd.start() && etcd.put(Api::V3, u"services/a/1"_s, "{}"), qPrintable(etcd.error()));
    for (const QString &cipher : {u""_s, u"-legacy"_s}) {
        const auto cli = shell(
            u"openssl pkcs12 -export %1 -in %2/client.pem -inkey %2/client.key -passout pass:x >me;"
            "ETCD_REGISTRY_PASSPHRASE=x er list -e '%3?api=v3&ca=%2/ca.pem&cert=me'"_s.arg(
                cipher, etcd.certificates().path({}), etcd.endpoints().constFirst().toString()));
        QCOMPARE(cli->error + cli->output, "a\n");
    }
}

QTEST_GUILESS_MAIN(TestCliInput)

} // namespace CliInputTests

#include "tst_cliinput.moc"
