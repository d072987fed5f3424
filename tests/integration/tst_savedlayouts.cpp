// SPDX-License-Identifier: MIT
#include "base/json.h"
#include "cli.h"
#include "etcdcluster.h"
#include "files.h"
#include "isolatedtest.h"
#include "layout/layouts.h"
#include "model/base/savefile.h"
#include "rawkeys.h"
#include "seededrandom.h"
#include "testmain.h"
#include "volume.h"
#include "waiting.h"

#include <QDir>
#include <QJsonDocument>
#include <QJsonObject>
#include <QTemporaryDir>
#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace SavedLayoutsTests {

/// NAME and # stand for the service and a number.
static QByteArray filled(const QString &form, const QString &name, int number)
{
    return QString(form).replace("NAME"_L1, name).replace(u'#', QString::number(number)).toUtf8();
}

static QString springKey()
{
    return u"discovery.5c1f0a7#-93b2-4e11-8d40-7a6be2c90f13"_s;
}

static QString springValue()
{
    return uR"({"instanceId":"5c1f0a7#","serviceId":"NAME","host":"127.7.0.#","port":80})"_s;
}

/// As release 1.3.0 saved it.
static QByteArray releasedLayout(const QByteArray &root, const QByteArray &savedFrom = "inferred",
                                 const QByteArray &key = "{service}/{instance}")
{
    const QByteArray file =
        R"({"version":5,"name":"ours","api":"v3","root":"ROOT","fixedRoot":true,"value":"json",)"
        R"("address":"auto","savedFrom":"FROM","key":"KEY","anyCase":true,"heartbeat":9})";
    return QByteArray(file).replace("ROOT", root).replace("FROM", savedFrom).replace("KEY", key);
}

/// What a user has saved or corrected decides, and inference only guesses.
class TestSavedLayouts : public IsolatedTest
{
    Q_OBJECT

    int run(const QString &words)
    {
        Cli command(QStringList{u"-e"_s, m_etcd->connectionString()} + words.split(u' '));
        const int status = command.run().status();
        m_output = command.output;
        m_text = command.output + command.error;
        return status;
    }
    /// `words` are those of a shell.
    int runOnTerminal(const QString &words)
    {
        Cli command({u"-qec"_s,
                     u"stty cols 200; '%1' -e '%2' --color never %3"_s.arg(
                         programPath("etcd-registry"), m_etcd->connectionString(), words),
                     QProcess::nullDevice()});
        command.setProgram(u"script"_s);
        const int status = command.run().status();
        m_text = m_output = command.output;
        return status;
    }
    /// A key keeps its lease.
    bool put(const QByteArray &key, const QByteArray &value)
    {
        qint64 &lease = m_leases[key];
        if (lease == 0)
            lease = RawKeys::grant(*m_etcd, 900);
        return RawKeys::put(*m_etcd, key, value, lease);
    }
    bool remove(const QByteArray &key)
    {
        m_leases.remove(key);
        return m_etcd->remove(Api::V3, QString::fromUtf8(key));
    }
    /// Numbers the instances from 1.
    bool fill(const QString &key, const QString &value, const QString &names)
    {
        int number = 0;
        return std::ranges::all_of(names.split(u' '), [&](const QString &name) {
            ++number;
            return put(filled(key, name, number), filled(value, name, number));
        });
    }
    QString rows(const QString &command, const QStringList &fields)
    {
        run(command + " --json"_L1);
        QStringList all;
        for (const QJsonArray found = QJsonDocument::fromJson(m_output).array();
             const auto &each : found) {
            QStringList cells;
            for (const QString &field : fields)
                cells += each[field].toVariant().toString();
            all += cells.join(u' ');
        }
        all.sort();
        return all.join(u',');
    }
    QString states() { return rows(u"status"_s, {u"name"_s, u"state"_s, u"instances"_s}); }
    QString listed() { return rows(u"list --layout all"_s, {u"name"_s, u"url"_s}); }
    static QString layoutPath() { return userLayoutFolder() + "/ours.json"_L1; }
    static bool install(const QByteArray &layout)
    {
        return QDir().mkpath(userLayoutFolder()) && saveFile(layoutPath(), layout).isEmpty();
    }

    std::optional<EtcdCluster> m_etcd;
    QHash<QByteArray, qint64> m_leases;
    QByteArray m_output;
    QByteArray m_text;

private Q_SLOTS:
    void init()
    {
        IsolatedTest::init();
        m_leases.clear();
        QVERIFY2(m_etcd.emplace().start(), qPrintable(m_etcd->error()));
    }

    void otherFieldsChangeNoVerdict_data()
    {
        QTest::addColumn<QString>("key");
        QTest::addColumn<QString>("value");
        QTest::addColumn<QString>("options"); // of detect; empty: an earlier release saved it
        const auto row = [](const char *name, const QString &key, const char *value,
                            const char *options) {
            QTest::newRow(name) << key << QString::fromLatin1(value)
                                << QString::fromLatin1(options);
        };
        const char *plain = R"({"ip":"127.7.0.#","port":80})";
        row("fields", u"/northwind/live/NAME/n#"_s, plain, "/northwind/");
        row("key", u"/northwind/live/NAME/127.7.0.#:80"_s, R"({"up":1})", "/northwind/");
        row("url", u"/services/NAME/n#"_s, "{\"at\":{\"url\":\"http://127.7.0.#:80\"}}",
            "/services/");
        row("no root", u"/NAME/127.7.0.#:80"_s, plain, "/");
        row("no port", u"/acme/svc/NAME/n#"_s, R"({"ip":"127.7.0.1"})", "/acme/");
        row("named", springKey(), springValue().toLatin1().constData(), "discovery.");
        row("corrected", u"/myco/all/n#"_s, R"({"m":{"app":"NAME"},"a":["x","127.7.0.#"],"p":80})",
            "/myco/ --service-from m.app --host-from a.1 --port-from p");
        row("released", u"/northwind/live/NAME/127.7.0.#:80"_s, plain, "");
    }

    void otherFieldsChangeNoVerdict()
    {
        QFETCH(const QString, key);
        QFETCH(const QString, value);
        QFETCH(const QString, options);
        const QStringList services{u"cart"_s, u"cart"_s, u"pay"_s, u"task"_s, u"cache"_s, u"web"_s};
        QVERIFY(fill(key, value, services.join(u' ')));
        QVERIFY2(options.isEmpty() ? install(releasedLayout("/northwind/live"))
                                   : run("detect --save ours "_L1 + options) == 0,
                 m_text);
        QVERIFY2(run(u"expect cart --min 3"_s) == 0, m_text);
        QVERIFY(remove(filled(key, u"web"_s, 6)));
        const auto verdict = [this] {
            const QString instances = listed();
            const QString status = QString::number(run(u"status --json"_s));
            return QString(instances + status + QString::fromUtf8(m_output));
        };
        QCOMPARE(states(),
                 u"cache healthy 1,cart degraded 2,pay healthy 1,task healthy 1,web down 0"_s);
        const QString before = verdict();

        QStringList names =
            u"owner user holder leader lock session uid login password name service service_name "
            "serviceName serviceId id state status healthy enabled ttl Op metadata nodes"_s.split(
                u' ');
        if (!options.isEmpty()) // the address "auto" alone reads all of these
            names +=
                u"addr address Addr url endpoint endpoints host ip port ports server"_s.split(u' ');
        const QByteArray layout = bytesInFile(layoutPath()).toLower();
        names.removeIf([&](const QString &name) {
            return layout.contains("\"/" + name.toLower().toUtf8() + '"');
        });
        const QStringList values{uR"("team-a")"_s,
                                 uR"("NAME")"_s,
                                 uR"("n#")"_s,
                                 uR"("127.9.9.9")"_s,
                                 uR"("127.9.9.9:99")"_s,
                                 u"[\"grpc://127.9.9.9:99\"]"_s,
                                 uR"({"tcp":[99]})"_s,
                                 u"99"_s,
                                 u"0"_s,
                                 u"false"_s,
                                 u"null"_s,
                                 u'"' + QString(70000, u'x') + u'"'};
        QRandomGenerator random = seededRandom();
        for (int round = 0; round < volume(2, 12); ++round) {
            QByteArray written;
            for (int i = 1; i < services.size(); ++i) {
                const QString &service = services.at(i - 1);
                Json::Fields fields = Json::fields(filled(value, service, i)).value();
                std::shuffle(names.begin(), names.end(), random);
                QStringList added = names.first(1 + random.bounded(6));
                // Both make it gRPC naming's own document, which wins over an address in the key.
                if (key.endsWith(":80"_L1) && added.contains("Addr"_L1, Qt::CaseInsensitive))
                    added.removeOne("Op"_L1);
                for (const QString &name : std::as_const(added)) {
                    const QString &text = values.at(random.bounded(int(values.size())));
                    fields.insert(random.bounded(int(fields.size()) + 1),
                                  {name, filled(text, service, i)});
                }
                QVERIFY(put(filled(key, service, i), Json::object(fields)));
                written += Json::object(fields).replace(QByteArray(70000, 'x'), "...") + '\n';
            }
            const QString after = verdict();
            if (after != before) // too long for a failure's message
                qWarning().noquote() << written << before << after << m_text;
            QCOMPARE(after, before);
        }
    }

    void aCorruptDocumentIsBroken_data()
    {
        QTest::addColumn<QString>("key");
        QTest::addColumn<QString>("options");
        QTest::newRow("address") << u"/northwind/live/NAME/127.7.0.#:80"_s << u"/northwind/"_s;
        QTest::newRow("id") << u"/northwind/live/NAME/n#"_s << u"/northwind/"_s;
        QTest::newRow("corrected")
            << u"/northwind/live/NAME/n#"_s << u"/northwind/ --host-from ip"_s;
        QTest::newRow("released") << u"/northwind/live/NAME/127.7.0.#:80"_s << QString();
    }

    void aCorruptDocumentIsBroken()
    {
        QFETCH(const QString, key);
        QFETCH(const QString, options);
        const QString value = uR"({"ip":"127.7.0.#","port":80})"_s;
        QVERIFY(fill(key, value, u"cart cart pay"_s));
        QVERIFY2(options.isEmpty() ? install(releasedLayout("/northwind/live"))
                                   : run("detect --save ours "_L1 + options) == 0,
                 m_text);
        // None of these is an instance, and none is broken.
        const QByteArray holder = R"({"owner":"a","ip":"127.7.0.9","port":80})";
        const qint64 lease = RawKeys::grant(*m_etcd, 900);
        QVERIFY(put("/northwind/live/locks/nightly", holder)
                && put("/northwind/live/cart/leader", holder)
                && put("/northwind/live/locks/other", "{")
                && put("/northwind/live/sessions/u1", "token")
                && put("/northwind/live/sessions/u2", R"({"user":7,"ip":"127.7.0.9"})")
                && RawKeys::put(*m_etcd, "/northwind/live/cart/" + QByteArray::number(lease, 16),
                                "127.7.0.9:80", lease)
                && RawKeys::put(*m_etcd, filled(key, u"db"_s, 8), filled(value, {}, 8))
                && RawKeys::put(*m_etcd, "/northwind/live/cart/readme", "text"));
        const QStringList fields{u"layout"_s, u"name"_s, u"instances"_s, u"broken"_s};
        QCOMPARE(rows(u"status"_s, fields), u"ours cart 2 0,ours pay 1 0"_s);
        for (const char *corrupt : {"{\"ip\":\"127.7", "garbage", "[]"}) {
            QVERIFY(put(filled(key, u"cart"_s, 1), corrupt)
                    && put(filled(key, u"pay"_s, 3), corrupt));
            QCOMPARE(rows(u"status"_s, fields), u"ours cart 2 1,ours pay 1 1"_s);
        }
        QVERIFY(put(filled(key, u"cart"_s, 2), "{") && RawKeys::compact(*m_etcd));
        QCOMPARE(rows(u"status"_s, fields), u"ours cart 2 2,ours pay 1 1"_s);
    }

    void aDocumentWithoutItsServiceIsBroken()
    {
        QVERIFY(fill(springKey(), springValue(), u"cart pay"_s));
        QVERIFY2(run(u"detect --save ours"_s) == 0, m_text);
        QVERIFY(put(filled(springKey(), {}, 3), "{"));
        QCOMPARE(rows(u"status"_s, {u"layout"_s, u"broken"_s}), u"ours 0,ours 0,ours 1"_s);
    }

    /// A node that lists its services has such a key while it has none.
    void aKeyMayEndWithTheServiceOfItsDocument()
    {
        const QString key = u"/hosts/n#/NAME"_s;
        QVERIFY(fill(key, uR"({"app":"NAME","ip":"127.7.0.#","port":80})"_s, u"cart pay"_s));
        QVERIFY2(run(u"detect /hosts/ --save ours --service-from app"_s) == 0, m_text);
        QVERIFY(remove(filled(key, u"pay"_s, 2)));
        QCOMPARE(states(), u"cart healthy 1,pay down 0"_s);
    }

    void aCorrectionIsAsWideAsItsPrefix()
    {
        const QString value = uR"({"ip":"127.7.0.#","port":80})"_s;
        QVERIFY(fill(u"/mesh/west/rest/NAME"_s, value, u"billing cart"_s));
        QVERIFY2(run(u"detect /mesh/ --service-from 4 --save ours"_s) == 0, m_text);
        QVERIFY(Json::compact(bytesInFile(layoutPath())).contains(R"("root":"/mesh",)"));
        const QString key = u"/mesh/east/grpc/NAME"_s;
        QVERIFY(fill(key, value, u"pay"_s) && remove(filled(key, u"pay"_s, 1)));
        QCOMPARE(states(), u"billing healthy 1,cart healthy 1,pay down 0"_s);
    }

    void aPrefixMayHaveAScheme()
    {
        QVERIFY(fill(u"mesh:///NAME/n#"_s, uR"({"ip":"127.7.0.#","port":80})"_s, u"cart pay"_s));
        QVERIFY2(run(u"detect mesh:/// --save ours"_s) == 0, m_text);
        QCOMPARE(states(), u"cart healthy 1,pay healthy 1"_s);
        QCOMPARE(run(u"detect http://127.0.0.1:1"_s), 2);
    }

    /// Its pattern alone would match any key with a dot.
    void aReleasedLayoutKeepsItsKeys()
    {
        QVERIFY(fill(springKey(), springValue(), u"cart pay"_s));
        QVERIFY(put("/myco/web/127.7.0.9:80", R"({"ip":"127.7.0.9","port":80})"));
        QVERIFY(install(releasedLayout("", "inferred-M~2EI", "{service*}.{instance}")));
        QCOMPARE(rows(u"status"_s, {u"layout"_s, u"name"_s}), u"inferred web,ours discovery"_s);
    }

    void processesWithoutAPortDifferByLease_data()
    {
        QTest::addColumn<bool>("isV2");
        QTest::newRow("v3") << false;
        QTest::newRow("v2") << true;
    }

    void processesWithoutAPortDifferByLease()
    {
        QFETCH(const bool, isV2);
        if (isV2 && !m_etcd->servesV2())
            QSKIP("This etcd has no v2 API");
        const Api api = isV2 ? Api::V2 : Api::V3;
        const QByteArray value = R"({"ip":"127.7.0.1"})";
        const auto keyOf = [isV2](int n) {
            return u"/acme/svc/web/n%1"_s.arg(n).mid(isV2 ? 1 : 0);
        };
        for (int i = 1; i <= 4; ++i)
            QVERIFY(m_etcd->put(api, keyOf(i), value, 900));
        QVERIFY2(run(u"wait web --min 4 --for 0"_s) == 0, m_text);
        QCOMPARE(run(u"wait web --min 5 --for 0"_s), 1);
        run(u"doctor"_s);
        QVERIFY2(!m_text.contains("same address"), m_text);
        QCOMPARE(run(u"status --record"_s), 0);

        // One restarts under its key, and one under a new key.
        QVERIFY(m_etcd->remove(api, keyOf(1)) && m_etcd->put(api, keyOf(1), value, 900));
        QVERIFY(m_etcd->remove(api, keyOf(2)) && m_etcd->put(api, keyOf(5), value, 900));
        QVERIFY2(run(u"status --record"_s) == 0 && !m_text.contains("was"), m_text);
        QVERIFY(m_etcd->remove(api, keyOf(1)) && m_etcd->remove(api, keyOf(3))
                && m_etcd->remove(api, keyOf(4)));
        run(u"status"_s);
        QVERIFY2(m_text.contains("1 up, was 4"), m_text);
    }

    void keysOnOneLeaseAreOneProcess()
    {
        const qint64 lease = RawKeys::grant(*m_etcd, 900);
        for (const char *key : {"/acme/svc/web/n1", "/acme/svc/web/n2", "/acme/svc/web/n3"})
            QVERIFY(RawKeys::put(*m_etcd, key, R"({"ip":"127.7.0.1"})", lease));
        QCOMPARE(run(u"wait web --min 2 --for 0"_s), 1);
        run(u"doctor"_s);
        QVERIFY2(m_text.contains("same address"), m_text);
    }

    void restartsUnderOneKeyAreCounted()
    {
        for (int i = 0; i < 4; ++i)
            QVERIFY((i == 0 || remove("/acme/svc/web/n1"))
                    && put("/acme/svc/web/n1", R"({"ip":"127.7.0.1"})"));
        run(u"status"_s);
        QVERIFY2(m_text.contains("Restarted 3 times"), m_text);
    }

    void infersAServiceIdAndAListOfPorts()
    {
        QVERIFY(fill(springKey(), springValue(), u"cart cart pay"_s));
        QVERIFY(fill(
            u"/fleet/NAME/n#"_s,
            uR"({"externalAddress":"127.7.9.9","internalAddress":"127.7.1.#","ports":{"tcp":[6300]}})"_s,
            u"game game"_s));
        // Here the field names an instance.
        QVERIFY(fill(u"/consul/NAME/n#"_s, uR"({"serviceId":"x#","ip":"127.7.2.#","port":80})"_s,
                     u"web web"_s));
        QCOMPARE(listed(),
                 u"cart 127.7.0.1:80,cart 127.7.0.2:80,game 127.7.1.1:6300,game 127.7.1.2:6300,"
                 "pay 127.7.0.3:80,web 127.7.2.1:80,web 127.7.2.2:80"_s);
    }

    void anOrphanedMinimumIsReported_data()
    {
        QTest::addColumn<QString>("names");
        QTest::addColumn<bool>("hasLoss");
        QTest::addColumn<QString>("states");
        QTest::newRow("split") << u"cart cart pay"_s << false
                               << u"cart healthy 2,discovery down 0,pay healthy 1"_s;
        QTest::newRow("after a loss")
            << u"cart cart pay"_s << true << u"cart healthy 2,discovery down 0,pay down 0"_s;
        QTest::newRow("one service")
            << u"cart cart"_s << false << u"cart healthy 2,discovery down 0"_s;
    }

    /// An earlier release has merged these services into one.
    void anOrphanedMinimumIsReported()
    {
        QFETCH(const QString, names);
        QFETCH(const bool, hasLoss);
        QVERIFY(fill(springKey(), springValue(), names));
        QVERIFY2(run(u"expect cart --min 3"_s) == 0, m_text);
        const QDir services(QDir::cleanPath(userLayoutFolder() + "/../services"_L1));
        const QString stored = services.filePath(services.entryList({u"*-*.json"_s}).value(0));
        const QByteArray former = bytesInFile(stored)
                                      .replace("inferred-discovery~2EIWserviceid", "inferred-M~2EI")
                                      .replace("cart", "discovery");
        QVERIFY2(former.contains("inferred-M~2EI") && saveFile(stored, former).isEmpty(), former);
        const QTemporaryDir folder;
        const QString expected = folder.filePath(u"expected.json"_s);
        QCOMPARE(
            saveFile(
                expected,
                R"({"version":1,"services":[{"name":"discovery","layout":"inferred-M~2EI","min":3}]})"),
            QString());
        QVERIFY(!hasLoss || remove(filled(springKey(), {}, 3)));
        for (int i = 0; i < 2; ++i) {
            QTEST(states(), "states");
            QCOMPARE(run(u"status --record"_s), 1);
        }
        run("status -v --expect "_L1 + expected);
        QVERIFY2(m_text.contains("now belong to other services")
                     && m_output.count(" discovery ") == 1,
                 m_text);
        QVERIFY2(run(u"dismiss discovery"_s) == 0, m_text);
        QVERIFY2(!states().contains(u"discovery"), m_text);
    }

    void aMinimumSurvivesAMerger()
    {
        QVERIFY(put("/myco/web/blue/1", R"({"ip":"127.7.0.1","port":80})")
                && put("/myco/web/green/2", R"({"ip":"127.7.0.2","port":80})"));
        QVERIFY(run(u"expect blue --min 5"_s) == 0 && run(u"expect green --min 1"_s) == 0);
        QVERIFY(remove("/myco/web/green/2") && run(u"status --record"_s) == 1);
        QVERIFY(install(R"({"name":"ours","root":"/myco","fixedRoot":true,"address":"auto",)"
                        R"("key":"{service}/{version}/{instance}"})"));
        QVERIFY2(run(u"status --json"_s) == 1 && m_output.contains(R"("expected":5)"), m_text);
    }

    void detectTakesCorrections()
    {
        QVERIFY(fill(u"/grid/NAME_127.7.0.#_808#"_s,
                     uR"({"beat":#,"net":{"8":"a#.test"},"k8s.io/app":"x-NAME"})"_s,
                     u"cart pay_eu"_s));
        const QString save = u"detect /grid/ --save ours --yes "_s;
        QVERIFY2(
            run(save + "--split-at _ --service-from 2 --host-from 3 --port-from 4 --writable"_L1)
                == 0,
            m_text);
        QCOMPARE(listed(), u"cart 127.7.0.1:8081,pay_eu 127.7.0.2:8082"_s);
        QVERIFY2(run(save + "--service-from k8s.io/app --host-from net.8 --noise beat"_L1) == 0,
                 m_text);
        QCOMPARE(listed(), u"x-cart a1.test:8081,x-pay_eu a2.test:8082"_s);
        QVERIFY2(run(save + "--port-from none"_L1) == 0, m_text);
        QCOMPARE(listed(), u"x-cart a1.test,x-pay_eu a2.test"_s);
        const QByteArray file = Json::compact(bytesInFile(layoutPath()));
        QVERIFY2(file.contains(R"("noise":["/beat"])") && file.contains(R"("version":7)"), file);

        QVERIFY2(run(save + "--host-from nett"_L1) == 2 && m_text.contains("net.8"), m_text);
        QCOMPARE(run(save + "--port-from net.8"_L1), 2);
        QCOMPARE(run(save + "--noise bet"_L1), 2);
        QCOMPARE(run(u"detect --save other --host-from 1"_s), 2);
        QCOMPARE(Json::compact(bytesInFile(layoutPath())), file);
    }

    void detectSaysWhatItCannotRead()
    {
        QVERIFY(fill(u"/fleet/eu/NAME/#"_s, uR"({"ip":"127.7.0.#","port":80})"_s, u"cart pay"_s));
        QVERIFY2(run(u"detect /fleet/ --print"_s) == 0 && !m_text.contains("does not read"),
                 m_text);
        QVERIFY(put("/fleet/lone", R"({"ip":"127.7.0.9","port":80})"));
        QVERIFY2(run(u"detect /fleet/ --save ours"_s) == 0
                     && m_text.contains("for example /fleet/lone"),
                 m_text);

        QVERIFY(put("/odd/cart/1", R"({"box":"a.test"})"));
        QVERIFY2(run(u"detect /odd/ --print"_s) == 2 && m_text.contains("--host-from"), m_text);
    }

    void writesTheCurrentFormat()
    {
        QVERIFY(put("/myco/cart/n1", R"({"ip":"127.7.0.1","port":80})"));
        QCOMPARE(run(u"detect --print --writable"_s), 0);
        QVERIFY2(Json::compact(m_output).contains(R"("version":7)"), m_output);
    }

    void terminalsShowPrefixesAndNaturalOrder()
    {
        QVERIFY(fill(springKey(), springValue(), u"shard-10 shard-2"_s));
        QVERIFY(put("/myco/web/nodes/1", R"({"ip":"127.7.1.1","port":80})")
                && put("/myco/api/v1/1", R"({"ip":"127.7.1.2","port":80})"));
        for (const QString &command : {u"status"_s, u"list"_s, u"detect --output table"_s}) {
            QVERIFY2(runOnTerminal(command) == 0 && !m_text.contains("inferred-")
                         && m_text.contains("inferred (discovery.)"),
                     m_text);
            QVERIFY2(m_text.indexOf("shard-2") <= m_text.indexOf("shard-10"), m_text);
        }
        runOnTerminal(u"doctor --layout native"_s);
        QVERIFY2(m_text.contains("inferred (discovery.)") && !m_text.contains("inferred-"), m_text);
        run(u"status"_s);
        QVERIFY2(m_output.contains("inferred-discovery")
                     && m_output.indexOf("shard-10") < m_output.indexOf("shard-2"),
                 m_text);

        runOnTerminal(u"status"_s);
        static const QRegularExpression row(uR"((inferred \(.*\)) +(\S+))"_s);
        int rows = 0;
        for (const QRegularExpressionMatch &match : row.globalMatch(QString::fromUtf8(m_output))) {
            for (const QString &form :
                 {u"status '%1/%2'"_s, u"lookup '%1/%2'"_s, u"lookup --layout '%1' %2"_s}) {
                const QString words = form.arg(match.captured(1), match.captured(2));
                QVERIFY2(runOnTerminal(words) == 0 && !m_text.contains("inferred-"),
                         words.toUtf8() + m_text);
            }
            ++rows;
        }
        QCOMPARE(rows, 4);
        QVERIFY2(runOnTerminal(u"lookup wep"_s) == 1 && m_text.contains("'inferred (/myco")
                     && !m_text.contains("inferred-"),
                 m_text);
        QCOMPARE(run(u"list --layout inferred(/none)"_s), 3);
    }
};

QTEST_GUILESS_MAIN(TestSavedLayouts)

} // namespace SavedLayoutsTests

#include "tst_savedlayouts.moc"
