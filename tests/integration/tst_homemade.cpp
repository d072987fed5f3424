// SPDX-License-Identifier: MIT
#include "base/connectionstring.h"
#include "cli.h"
#include "etcdcluster.h"
#include "files.h"
#include "fill.h"
#include "isolatedtest.h"
#include "leasehidingrelay.h"
#include "rawkeys.h"
#include "seededrandom.h"
#include "testmain.h"
#include "waiting.h"

#include <QDir>
#include <QJsonDocument>
#include <QJsonObject>
#include <QTemporaryDir>
#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace HomeMadeTests {

static QString keyOf(const QString &name, int host)
{
    return u"/acme/svc/%1/pod-%2"_s.arg(name).arg(host);
}

static QByteArray addressOf(int host)
{
    return uR"({"ip":"127.7.0.%1","port":80})"_s.arg(host).toUtf8();
}

static QByteArray kratosValue()
{
    return R"({"id":"1","name":"front","endpoints":["grpc://127.7.1.1:80"]})";
}

static QString dataPath(const QString &name)
{
    return qEnvironmentVariable("XDG_DATA_HOME") + "/etcd-registry-browser/"_L1 + name;
}

/// A home-made registry keeps its identity, and stays monitored.
class TestHomeMade : public IsolatedTest
{
    Q_OBJECT

    QStringList arguments(const QString &words) const
    {
        return QStringList{u"-e"_s, m_connection} + words.split(u' ');
    }
    int run(const QString &words)
    {
        Cli command(arguments(words));
        const int status = command.runAside().status();
        m_output = command.output;
        m_text = command.output + command.error;
        return status;
    }
    bool put(const QString &key, const QByteArray &value)
    {
        return m_etcd->put(m_api, key.mid(m_api == Api::V2 ? 1 : 0), value, 900);
    }
    bool start(const QString &name, int host) { return put(keyOf(name, host), addressOf(host)); }
    bool stop(const QString &name, int host)
    {
        return m_etcd->remove(m_api, keyOf(name, host).mid(m_api == Api::V2 ? 1 : 0));
    }
    /// The exit status, and all that `status` says about each service except its registry.
    QByteArray verdict(const QString &more = {})
    {
        QByteArray text = QByteArray::number(run("status --json"_L1 + more));
        for (const QJsonArray all = QJsonDocument::fromJson(m_output).array();
             const auto &each : all) {
            QJsonObject service = each.toObject();
            service.remove(u"layout");
            service.remove(u"root");
            text += QJsonDocument(service).toJson(QJsonDocument::Compact) + '\n';
        }
        return text;
    }
    QString states()
    {
        run(u"status --json"_s);
        QStringList states;
        for (const QJsonArray all = QJsonDocument::fromJson(m_output).array();
             const auto &each : all)
            states += each[u"name"].toString() + u' ' + each[u"state"].toString();
        states.sort();
        return states.join(u',');
    }
    QString file(const QString &name, const QByteArray &content = {}) const
    {
        QFile file(m_folder.filePath(name));
        if (file.open(QIODevice::WriteOnly))
            file.write(content);
        return file.fileName();
    }

    std::optional<EtcdCluster> m_etcd;
    QTemporaryDir m_folder;
    QString m_connection;
    Api m_api = Api::V3;
    QByteArray m_output;
    QByteArray m_text;

private Q_SLOTS:
    void init()
    {
        IsolatedTest::init();
        QVERIFY2(m_etcd.emplace().start(), qPrintable(m_etcd->error()));
        m_connection = m_etcd->connectionString();
        m_api = Api::V3;
    }

    void savingChangesNoVerdict_data()
    {
        QTest::addColumn<int>("savedAfter");
        QTest::addColumn<bool>("isV2");
        for (int step = 0; step < 6; ++step)
            QTest::addRow("after %d steps", step) << step << (step % 3 == 2);
    }

    void savingChangesNoVerdict()
    {
        QFETCH(const int, savedAfter);
        QFETCH(const bool, isV2);
        m_api = isV2 && m_etcd->servesV2() ? Api::V2 : Api::V3;
        QVERIFY(start(u"cart"_s, 1) && start(u"cart"_s, 2) && start(u"pay"_s, 3)
                && start(u"task"_s, 4));
        QVERIFY(put(u"/acme/svc/sessions/u1"_s, "token"));
        QCOMPARE(run(u"status --record"_s), 0);
        QCOMPARE(run(u"expect --print"_s), 0);
        const QString expected = " --expect "_L1 + file(u"expected.json"_s, m_output);
        const auto compacts = [this] {
            return put(u"/other"_s, "1") && (m_api == Api::V2 || RawKeys::compact(*m_etcd));
        };
        QList<std::function<bool()>> steps{
            [&] { return run(u"expect cart --min 3"_s) == 0; },
            [&] { return stop(u"pay"_s, 3) && run(u"status --record"_s) == 1 && compacts(); },
            [&] {
                return stop(u"task"_s, 4) && run(u"status --record"_s) == 1
                       && run(u"dismiss task"_s) == 0;
            },
            [&] {
                return start(u"cart"_s, 5) && stop(u"cart"_s, 1)
                       && isZeroOrOne(run(u"status --record"_s));
            },
            compacts};
        QRandomGenerator random = seededRandom();
        random.discard(savedAfter);
        std::shuffle(steps.begin(), steps.end(), random);
        for (int i = 0; i < savedAfter; ++i)
            QVERIFY2(steps[i](), m_text);
        const auto everything = [&] {
            QByteArray all = verdict() + verdict(expected);
            run(u"history --json"_s);
            for (const QJsonArray events =
                     QJsonDocument::fromJson('[' + m_output.trimmed().replace('\n', ',') + ']')
                         .array();
                 const auto &each : events)
                all += QJsonDocument(each.isArray() ? each.toArray() : QJsonArray{each})
                           .toJson(QJsonDocument::Compact);
            static const QRegularExpression registry(u"\"(?:layout|root)\":\"[^\"]*\",?"_s);
            return QString::fromUtf8(all).remove(registry);
        };
        const QString before = everything();
        QVERIFY2(run(u"detect --save acme --writable"_s) == 0, m_text);
        for (int i = 0; i < 2; ++i) { // then the files have the new name
            const QString after = everything();
            QVERIFY2(after == before, qPrintable(before + u'\n' + after));
            run(u"status --record"_s);
        }
        for (int i = savedAfter; i < steps.size(); ++i)
            QVERIFY2(steps[i](), m_text);
        QCOMPARE(states(), u"cart degraded,pay down"_s);
        QVERIFY2(!m_output.contains("inferred"), m_output);
    }

    void aDeathJustBeforeSavingIsReported()
    {
        QVERIFY(start(u"cart"_s, 1) && start(u"pay"_s, 2));
        QCOMPARE(run(u"status --record"_s), 0);
        QVERIFY(stop(u"pay"_s, 2) && RawKeys::compact(*m_etcd));
        QCOMPARE(run(u"detect --save acme"_s), 0);
        QCOMPARE(states(), u"cart healthy,pay down"_s);
    }

    /// Inference takes these keys for locks, so no other registry has them meanwhile.
    void aTypoInTheLayoutEndsNoOutage()
    {
        const QByteArray value = R"({"owner":"team","ip":"127.7.0.1","port":80})";
        QVERIFY(put(u"/myco/cart/n1"_s, value) && put(u"/myco/pay/n1"_s, value));
        QVERIFY2(run(u"detect /myco/ --save myco"_s) == 0, m_text);
        QCOMPARE(run(u"status --record"_s), 0);
        QVERIFY(m_etcd->remove(m_api, u"/myco/pay/n1"_s));
        QCOMPARE(run(u"status --record"_s), 1);
        QFile layout(dataPath(u"layouts/myco.json"_s));
        const QByteArray mistyped = bytesInFile(layout.fileName()).replace("/myco", "/typo");
        QVERIFY(layout.open(QIODevice::WriteOnly) && layout.write(mistyped) > 0);
        layout.close();
        QCOMPARE(states(), u"pay down"_s);
    }

    void namesAndExportsFollow()
    {
        QVERIFY(start(u"cart"_s, 1));
        QCOMPARE(run(u"export --layout all"_s), 0);
        const QString backup = file(u"backup.jsonl"_s, m_output);
        QCOMPARE(run(u"detect --save acme --writable"_s), 0);
        for (const char *words :
             {"lookup inferred(/acme/svc)/cart", "lookup cart --layout inferred",
              "lookup cart --layout inferred --root /acme/svc"})
            QVERIFY2(run(QString::fromLatin1(words)) == 0 && m_output.contains("127.7.0.1"),
                     words + m_text);
        QVERIFY(stop(u"cart"_s, 1));
        QVERIFY2(run("import --write-only "_L1 + backup) == 0, m_text);
        QCOMPARE(m_etcd->get(m_api, keyOf(u"cart"_s, 1)), addressOf(1));
    }

    void aRunningRecorderFollows()
    {
        QVERIFY(start(u"cart"_s, 1) && start(u"pay"_s, 2) && start(u"web"_s, 3));
        const QString metrics = file(u"m.prom"_s);
        const QString targets = file(u"t.json"_s);
        Cli recorder(
            arguments(u"watch --record --metrics %1 --targets %2"_s.arg(metrics, targets)));
        recorder.start();
        const auto hasState = [&](const char *layout, const char *service, const char *state) {
            const QByteArrayList lines = bytesInFile(metrics).split('\n');
            return std::ranges::any_of(lines, [&](const QByteArray &line) {
                return line.contains(layout) && line.contains(service) && line.contains(state)
                       && line.endsWith(" 1");
            });
        };
        QTRY_VERIFY(hasState("inferred", "pay", "healthy"));
        QVERIFY(stop(u"pay"_s, 2));
        QTRY_VERIFY(hasState("inferred", "pay", "down"));
        QVERIFY(put(u"/microservices/front/1"_s, kratosValue()));
        QTRY_VERIFY(hasState("kratos", "front", "healthy"));
        QVERIFY(hasState("inferred", "pay", "down"));
        QTRY_COMPARE(run(u"status"_s), 1);
        QCOMPARE(run(u"detect --save acme"_s), 0);
        QCOMPARE(run(u"expect cart --min 2"_s), 0);
        QTRY_VERIFY2(hasState("\"acme\"", "cart", "degraded")
                         && hasState("\"acme\"", "pay", "down"),
                     bytesInFile(metrics));
        QVERIFY(!hasState("inferred", "pay", "down"));
        QCOMPARE(bytesInFile(targets).count("targets"), 3);
        const QByteArray printed = recorder.readAllStandardOutput();
        QVERIFY2(printed.count("joined") == 1, printed);
        QCOMPARE(run(u"detect /acme/ --save more"_s), 2);

        QFile layout(dataPath(u"layouts/acme.json"_s));
        const QByteArray saved = bytesInFile(layout.fileName());
        for (const char *root : {"/acme/typo", "/acme/svc"}) {
            QVERIFY(layout.open(QIODevice::WriteOnly));
            layout.write(QByteArray(saved).replace("/acme/svc", root));
            layout.close();
            QTRY_VERIFY2(
                hasState(root == "/acme/svc"_ba ? "\"acme\"" : "inferred", "web", "healthy"),
                bytesInFile(metrics));
        }
        QTRY_VERIFY2(hasState("\"acme\"", "cart", "degraded")
                         && hasState("\"acme\"", "pay", "down"),
                     bytesInFile(metrics));
        QVERIFY(stop(u"web"_s, 3) && RawKeys::compact(*m_etcd));
        QTRY_COMPARE(states(), u"cart degraded,front healthy,pay down,web down"_s);
    }

    void aTestJoinEndsNoMonitoring()
    {
        QVERIFY(start(u"cart"_s, 1) && start(u"stock"_s, 2) && stop(u"stock"_s, 2));
        QCOMPARE(Held(arguments(u"join test -h 127.7.0.9 -p 80"_s)).end(SIGINT), 0);
        QCOMPARE(run(u"doctor"_s), 1); // an emptied registry displaces nothing
        QCOMPARE(run(u"status --record"_s), 1);
        const Held join(arguments(u"join test -h 127.7.0.9 -p 80"_s));
        QCOMPARE(run(u"status"_s), 1);
        run(u"status --output prometheus"_s);
        QVERIFY2(m_output.contains("stock"), m_text);
    }

    void aTestJoinIsNoNeighbour()
    {
        QVERIFY(start(u"cart"_s, 1) && start(u"stock"_s, 2) && stop(u"stock"_s, 2));
        const Held join(arguments(u"join test -h 127.7.0.9 -p 80"_s));
        QCOMPARE(run(u"status"_s), 1);
        QCOMPARE(run(u"doctor --layout all"_s), 1);
        QVERIFY(put(u"/microservices/front/1"_s, kratosValue()));
        QVERIFY2(run(u"status"_s) == 0 && m_text.contains("do not count"), m_text);
    }

    void documentsThatNameTheirServiceAlwaysCount_data()
    {
        QTest::addColumn<bool>("isV2");
        QTest::newRow("v3") << false;
        QTest::newRow("v2") << true;
    }

    void documentsThatNameTheirServiceAlwaysCount()
    {
        QFETCH(const bool, isV2);
        QVERIFY(put(u"/microservices/front/1"_s, kratosValue()));
        m_api = isV2 && m_etcd->servesV2() ? Api::V2 : Api::V3;
        for (const QString &name : {u"cart"_s, u"stock"_s})
            QVERIFY(put(keyOf(name, 1),
                        uR"({"id":"1","name":"%1","address":"127.7.0.1","port":%2})"_s.arg(name)
                            .arg(name.size())
                            .toUtf8()));
        const QString targets = file(u"t.json"_s);
        QCOMPARE(run(u"watch --for 3s --targets "_s + targets), 0);
        QVERIFY2(bytesInFile(targets).contains("stock"), bytesInFile(targets));
        QVERIFY(m_api == Api::V3 || run(u"status --record"_s) == 0); // v2 has no past
        QVERIFY(stop(u"stock"_s, 1));
        QVERIFY2(run(u"status"_s) == 1 && !m_text.contains("do not count"), m_text);
        run(u"status --output prometheus"_s);
        QVERIFY2(m_output.contains("stock"), m_text);
        run(u"diff rev:4 now"_s);
        QVERIFY2(m_api == Api::V2 || m_output.contains("stock"), m_text);
    }

    void targetsFollowTheStoredAnswers()
    {
        QVERIFY(put(u"/microservices/front/1"_s, kratosValue()) && start(u"cart"_s, 1)
                && start(u"stock"_s, 2));
        QCOMPARE(run(u"expect cart --min 1"_s), 0);
        const QString targets = file(u"t.json"_s);
        Cli watch(arguments(u"watch --targets "_s + targets));
        watch.start();
        QTRY_VERIFY(bytesInFile(targets).contains("front"));
        QVERIFY2(bytesInFile(targets).contains("cart") && !bytesInFile(targets).contains("stock"),
                 bytesInFile(targets));
    }

    void aFaultyLayoutFileFailsStatus_data()
    {
        QTest::addColumn<QByteArray>("from");
        QTest::addColumn<QByteArray>("to");
        QTest::addColumn<bool>("hasKeys");
        QTest::newRow("misspelt") << "\"ttl\""_ba
                                  << "\"tll\""_ba << true;
        QTest::newRow("no root") << "\"root\""_ba
                                 << "\"rot\""_ba << true;
        QTest::newRow("not JSON") << "{"_ba
                                  << ""_ba << true;
        QTest::newRow("only a minimum is left") << "\"ttl\""_ba
                                                << "\"tll\""_ba << false;
    }

    void aFaultyLayoutFileFailsStatus()
    {
        QFETCH(const QByteArray, from);
        QFETCH(const QByteArray, to);
        QFETCH(const bool, hasKeys);
        QVERIFY(put(u"/microservices/front/1"_s, kratosValue()) && start(u"cart"_s, 1));
        QCOMPARE(run(u"detect /acme/ --save acme"_s), 0);
        const auto save = [](const QString &name, const QByteArray &text) {
            QFile layout(dataPath(u"layouts/%1.json"_s.arg(name)));
            return layout.open(QIODevice::WriteOnly) && layout.write(text) > 0;
        };
        QVERIFY(save(u"other"_s, R"({"name":"other","root":"/elsewhere","tll":1})"));
        QVERIFY2(run(u"status"_s) == 0, m_text); // that one is for another cluster
        QVERIFY(hasKeys
                || (run(u"expect cart --min 1"_s) == 0 && stop(u"cart"_s, 1)
                    && RawKeys::compact(*m_etcd)));
        const QString metrics = file(u"m.prom"_s);
        Cli exporter(arguments(u"watch --metrics "_s + metrics));
        exporter.start();
        const auto isComplete = [&](int value) {
            return QString::fromUtf8(bytesInFile(metrics))
                .contains(QRegularExpression(u"\netcd_registry_complete.* %1\n"_s.arg(value)));
        };
        QTRY_VERIFY(isComplete(1));
        QVERIFY(save(u"acme"_s, bytesInFile(dataPath(u"layouts/acme.json"_s)).replace(from, to)));
        QVERIFY2(run(u"status"_s) == 1 && m_text.contains("layout acme is faulty"), m_text);
        QTRY_VERIFY(isComplete(0));
        QVERIFY(bytesInFile(metrics).contains("cart")); // it keeps the last valid layout
        run(u"status --output prometheus"_s);
        QVERIFY2(QString::fromUtf8(m_output).contains(
                     QRegularExpression(u"\netcd_registry_complete.* 0\n"_s)),
                 m_output);
    }

    /// An earlier release took these keys for Kratos', and stored the service as missing.
    void anUpgradeLosesNoKey()
    {
        const QString key = u"/services/user/user-1"_s;
        const QByteArray value = R"({"id":"user-1","name":"user","host":"127.7.0.1","port":80})";
        QVERIFY(put(key, value) && put(u"/microservices/front/1"_s, kratosValue()));
        QCOMPARE(run(u"expect front --min 1"_s), 0);
        const QJsonObject stored =
            RawKeys::range(*m_etcd, key.toUtf8()).value(u"kvs")[0].toObject();
        const qint64 revision = stored[u"mod_revision"].toString().toLongLong();
        const QJsonObject missing{
            {u"key"_s, key},
            {u"value"_s, stored[u"value"]},
            {u"createRevision"_s, revision},
            {u"modRevision"_s, revision},
            {u"lease"_s, stored[u"lease"]},
            {u"hasTtl"_s, true},
            {u"began"_s, QJsonArray{revision, 0, 0}},
            {u"ended"_s, QJsonArray{revision + 1, 0, QDateTime::currentMSecsSinceEpoch()}},
            {u"exit"_s, u"gone"_s}};
        const QDir folder(dataPath(u"services"_s));
        QFile services(folder.filePath(folder.entryList({u"*-*.json"_s}).value(0)));
        QJsonObject root = QJsonDocument::fromJson(bytesInFile(services.fileName())).object();
        root[u"services"] = QJsonArray{QJsonObject{
            {u"registry"_s, u"v3:kratos:/services"_s},
            {u"namespace"_s, QString()},
            {u"name"_s, u"user"_s},
            {u"minimum"_s, 1},
            {u"missing"_s, QJsonObject{{u"was"_s, 1}, {u"instances"_s, QJsonArray{missing}}}}}};
        QVERIFY(services.open(QIODevice::WriteOnly)
                && services.write(QJsonDocument(root).toJson()) > 0);
        services.close();
        QCOMPARE(states(), u"front healthy,user healthy"_s);
        const QString expected =
            file(u"expected.json"_s,
                 R"({"version":1,"services":[{"name":"user","layout":"kratos","min":1}]})");
        QVERIFY2(run("status --record --expect "_L1 + expected) == 0, m_text);
        QVERIFY(m_etcd->remove(m_api, key));
        QCOMPARE(run(u"status"_s), 1);
        QCOMPARE(states(), u"front healthy,user down"_s);
    }

    void aSavedLayoutLeavesAFrameworksDocuments()
    {
        QVERIFY(put(u"/services/orders/n1"_s, addressOf(1)));
        QCOMPARE(run(u"detect --save ours"_s), 0);
        QVERIFY(
            put(u"/services/greeter/n2"_s, R"({"Op":0,"Addr":"127.7.0.2:80","Metadata":null})"));
        QCOMPARE(run(u"status services/greeter --json"_s), 0);
        QVERIFY2(m_output.contains("etcd-naming") && !m_output.contains("ours"), m_output);
    }

    void findsTheSmallRegistry_data()
    {
        QTest::addColumn<QString>("root");
        QTest::addColumn<bool>("hidesLeases");
        for (const char *root : {"/myco", "/registry"}) {
            QTest::addRow("%s", root) << root << false;
            QTest::addRow("%s without leases", root) << root << true;
        }
    }

    void findsTheSmallRegistry()
    {
        QFETCH(const QString, root);
        QFETCH(const bool, hidesLeases);
        QList<Layout::Record> sessions;
        QList<Layout::Record> settings{{root + "/schema/version"_L1, "3"}};
        for (int i = 0; i < 200; ++i) {
            sessions.append({u"%1/sessions/u%2"_s.arg(root).arg(i), "token"});
            settings.append({u"%1/config/u%2"_s.arg(root).arg(i), "on"});
        }
        const ConnectionString direct = *ConnectionString::parse(m_connection);
        QVERIFY(fill(direct, Api::V3, sessions, 900) && fill(direct, Api::V3, settings));
        QVERIFY(put(root + "/locks/nightly"_L1, addressOf(9)) && put(u"flat"_s, "127.7.0.5:80"));
        QVERIFY(put(root + "/orders/n1"_L1, addressOf(1))
                && put(root + "/pay/n1"_L1, addressOf(2)));
        const LeaseHidingRelay relay(*m_etcd);
        if (hidesLeases)
            m_connection = relay.connectionString();
        for (int i = 0; i < 2; ++i) {
            QCOMPARE(states(), u"flat healthy,orders healthy,pay healthy"_s);
            QCOMPARE(run(u"wait orders --gone --for 0"_s), 1);
            QVERIFY2(i > 0 || run(u"detect %1/ --save myco"_s.arg(root)) == 0, m_text);
        }
    }

    void aFieldRenamesNoService()
    {
        constexpr int count = 30;
        for (int i = 0; i < count; ++i)
            QVERIFY(put(
                u"/corp/team-%1x/n1"_s.arg(i),
                uR"({"serviceName":"Product %1","addr":"127.7.0.%1:80"})"_s.arg(i + 1).toUtf8()));
        QCOMPARE(states().count("team-"_L1), count);
        QCOMPARE(run(u"lookup team-7x"_s), 0);
        QCOMPARE(run(u"wait team-7x --gone --for 0"_s), 1);
    }

    void aFieldTellsApartWhatASegmentMerges()
    {
        const auto value = [](const char *name) {
            return R"({"service":"NAME","addr":"127.7.0.1:80"})"_ba.replace("NAME", name);
        };
        QVERIFY(put(u"/corp/eu/i-1"_s, value("web")) && put(u"/corp/eu/i-2"_s, value("mail")));
        QVERIFY(put(u"/corp/us/i-1"_s, value("search")));
        QCOMPARE(states(), u"mail healthy,search healthy,web healthy"_s);
        QVERIFY(m_etcd->remove(Api::V3, u"/corp/eu/i-2"_s));
        QCOMPARE(states(), u"mail down,search healthy,web healthy"_s);
        QCOMPARE(run(u"history"_s), 0);
        QVERIFY(RawKeys::compact(*m_etcd));
        QCOMPARE(states(), u"mail down,search healthy,web healthy"_s);
    }

    void aMinimumFollowsFromTheFieldToTheSegment()
    {
        QVERIFY(put(u"/corp/orders/n1"_s, R"({"service":"Shop","addr":"127.7.0.1:80"})"));
        QVERIFY(put(u"/corp/billing/n1"_s, R"({"service":"Money","addr":"127.7.0.2:80"})"));
        QVERIFY2(run(u"expect Shop --min 2 --layout inferred-IWservice --root /corp/orders"_s) == 0,
                 m_text);
        for (int i = 0; i < 2; ++i) {
            QCOMPARE(states(), u"billing healthy,orders degraded"_s);
            QCOMPARE(run(u"status"_s), 1);
        }
    }

    void aMinimumOfAFormerNameIsReported()
    {
        QVERIFY(put(u"/corp/pay/n1"_s, R"({"service":"grpc","addr":"127.7.0.1:80"})"));
        QCOMPARE(run(u"expect http --min 1 --layout inferred-IWservice --root /corp/pay"_s), 0);
        QCOMPARE(states(), u"http down,pay healthy"_s);
    }

    void noRegistryIsLeftOutSilently_data()
    {
        QTest::addColumn<bool>("isV2");
        QTest::newRow("v2") << true;
        QTest::newRow("v3") << false;
    }

    void noRegistryIsLeftOutSilently()
    {
        QFETCH(const bool, isV2);
        if (isV2 && !m_etcd->servesV2())
            QSKIP("This etcd has no v2 API");
        m_api = isV2 ? Api::V2 : Api::V3;
        constexpr int count = 30;
        for (int i = 1; i <= count; ++i)
            QVERIFY(put(u"/corp/team%1/services/web/1"_s.arg(i), addressOf(i)));
        if (isV2) {
            QCOMPARE(states().count("web"_L1), count);
        } else {
            QCOMPARE(run(u"status"_s), 1);
            QVERIFY2(m_text.contains("too many home-made registries"), m_text);
        }
    }
};

QTEST_GUILESS_MAIN(TestHomeMade)

} // namespace HomeMadeTests

#include "tst_homemade.moc"
