// SPDX-License-Identifier: MIT
#include "cluster/candidates.h"
#include "layout/layouts.h"
#include "layout/semantics.h"
#include "model/keys/layoutdraft.h"
#include "seededrandom.h"
#include "testmain.h"

#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace SiblingsTests {

static Entry leased(const QString &key, const QString &value)
{
    return {.key = key, .value = value.toUtf8(), .lease = 77, .hasTtl = true};
}

/// "SERVICE ADDRESS" for each instance of each registry that detection finds.
static QStringList shownIn(QList<Entry> entries)
{
    std::ranges::sort(entries, {}, &Entry::key);
    QList<Entry> samples;
    for (const auto &[rank, entry] : rankedSamples(entries, 48))
        samples += entry;
    QStringList shown;
    for (const auto all = candidatesFor(samples, Api::V3); const CandidatePtr &each : all) {
        for (const auto read = each->layout->decodeAll(entries, Api::V3, {});
             const auto &one : read)
            shown += one.service + u' ' + one.host;
    }
    shown.sort();
    return shown;
}

/// Keys of one shape decide together, whatever their services are called.
class TestSiblings : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void aNameChangesNothingElse_data()
    {
        QTest::addColumn<QString>("key"); // NAME, HOST and # are replaced
        QTest::addColumn<QString>("value");
        const QString json = uR"({"ip":"HOST","port":80})"_s;
        const QString named = uR"({"name":"NAME","address":"HOST:80","weight":1})"_s;
        for (const char *key :
             {"/NAME/HOST:80", "NAME/HOST:80", "/NAME/node#", "/NAME/v1/HOST:80", "/myco/NAME/n#",
              "/myco/NAME/NAME-#", "/acme/discovery/NAME/HOST:80", "/acme/svc/prod/NAME/pod-#",
              "/shop/NAME/instances/HOST:80", "/NAME/5c1f0a7#-93b2-4e11-8d40-7a6be2c90f13"}) {
            QTest::addRow("%s json", key) << key << json;
            QTest::addRow("%s named", key) << key << named;
        }
        QTest::newRow("bare") << "/myco/NAME/HOST:80"
                              << "HOST:80";
        QTest::newRow("bare ids") << "/NAME/node#"
                                  << "HOST:80";
        QTest::newRow("addr") << "/myco/NAME/n#" << uR"({"addr":"HOST:80"})"_s;
    }

    void aNameChangesNothingElse()
    {
        QFETCH(const QString, key);
        QFETCH(const QString, value);
        QStringList words = u"task config session sessions cache job login event master lock locks "
                            "leader election nodes server api rpc data info default prod test "
                            "services registry name addr v1 task-api"_s.split(u' ');
        QRandomGenerator random = seededRandom();
        for (int i = 0; i < 3; ++i)
            words += u"x%1"_s.arg(QString::number(random.bounded(1 << 20), 36));
        QStringList wrong;
        for (const QString &word : std::as_const(words)) {
            if (!programOf(QString(key).replace("NAME"_L1, word)).isEmpty())
                continue; // the prefix of a well-known program is never searched
            QList<Entry> entries;
            QStringList expected;
            for (const QString &name : {u"orders"_s, u"pay"_s, word}) {
                for (int i = 0; i < 2; ++i) {
                    const QString number = QString::number(entries.size() + 1);
                    const QString host = "127.7.0."_L1 + number;
                    const auto filled = [&](QString text) {
                        return text.replace("NAME"_L1, name)
                            .replace("HOST"_L1, host)
                            .replace(u'#', number);
                    };
                    entries += leased(filled(key), filled(value));
                    expected += name + u' ' + host + ":80"_L1;
                }
            }
            expected.sort();
            if (const QStringList shown = shownIn(entries); shown != expected)
                wrong += word + ": "_L1 + shown.join(u',').remove("127.7.0."_L1);
            if (word != words.constLast())
                continue;
            const QString beside = key.first(key.indexOf("NAME"_L1));
            for (int i = 0; i < 1000; ++i) {
                entries += leased(u"%1sessions/u%2"_s.arg(beside).arg(i),
                                  uR"({"userId":%1,"ip":"127.7.1.1"})"_s.arg(i));
                entries += Entry{.key = u"%1settings/s%2"_s.arg(beside).arg(i), .value = "on"};
            }
            QCOMPARE(shownIn(entries), expected);
        }
        QVERIFY2(wrong.isEmpty(), qPrintable(wrong.join(u'\n')));
    }

    void siblingsShowWhereTheServiceIs()
    {
        QCOMPARE(shownIn({leased(u"/user/alpha"_s, u"127.7.0.1:80"_s),
                          leased(u"/user/bravo"_s, u"127.7.0.2:80"_s),
                          leased(u"/order/charlie"_s, u"127.7.0.3:80"_s)})
                     .join(u','),
                 u"order 127.7.0.3:80,user 127.7.0.1:80,user 127.7.0.2:80"_s);
        QCOMPARE(shownIn({leased(u"/server/127.7.0.1:80/user/v1"_s, u"127.7.0.1:80"_s),
                          leased(u"/server/127.7.0.2:80/user/v1"_s, u"127.7.0.2:80"_s)})
                     .join(u','),
                 u"user 127.7.0.1:80,user 127.7.0.2:80"_s);
    }

    void aFrameworkHasOnlyItsOwnDocuments_data()
    {
        QTest::addColumn<QString>("fields");
        QTest::addColumn<QString>("layout");
        QTest::newRow("host") << uR"("host":"127.7.0.1","port":80)"_s << "inferred";
        QTest::newRow("address") << uR"("address":"127.7.0.1","port":80)"_s << "inferred";
        QTest::newRow("drained") << uR"("endpoints":[],"metadata":{"ip":"127.7.0.1:80"})"_s
                                 << "kratos";
        QTest::newRow("kratos") << uR"("endpoints":["grpc://127.7.0.1:80"])"_s << "kratos";
    }

    void aFrameworkHasOnlyItsOwnDocuments()
    {
        QFETCH(const QString, fields);
        for (const QString &root : {u"/services"_s, u"/microservices"_s, u"/myco"_s}) {
            const auto found =
                candidatesFor({leased(root + "/user/user-1"_L1,
                                      uR"({"id":"user-1","name":"user",%1})"_s.arg(fields))},
                              Api::V3);
            QCOMPARE(found.size(), 1);
            QTEST(found.first()->found.layout, "layout");
        }
    }

    void assumesNothingOfABareAddress()
    {
        const auto read = [](const QString &root, const QString &value) {
            return layoutOf(RegistryId(Api::V3, u"go-kit"_s, root))
                .decode(leased(root + "/hello/127.7.0.1:80"_L1, value), Api::V3, {});
        };
        const Instance tutorial = read(u"/etcd3_naming"_s, u"127.7.0.1:80"_s);
        QVERIFY(!isRestart(tutorial, 75));
        QCOMPARE(int(tutorial.heartbeatPercent), 90);
        QVERIFY(isRestart(read(u"/services"_s, u"http://127.7.0.1:80"_s), 75));
    }

    void aJoinHasItsOwnId_data()
    {
        QTest::addColumn<QString>("id");
        QTest::addColumn<QString>("pattern");
        QTest::newRow("uuid") << uR"("5c1f0a71-93b2-4e11-8d40-7a6be2c90f13")"_s
                              << uR"("(?!5c1f)[\da-f-]{36}")"_s;
        QTest::newRow("address") << uR"("orders-127.3.0.1-8080")"_s
                                 << uR"("billing-127.3.9.9-5000")"_s;
        QTest::newRow("number") << u"4711"_s << uR"((?!4711,)\d+)"_s;
    }

    void aJoinHasItsOwnId()
    {
        QFETCH(const QString, id);
        QFETCH(const QString, pattern);
        LayoutDraft draft =
            LayoutDraft::guess(leased(u"/myco/orders/127.3.0.1:8080"_s,
                                      uR"({"id":%1,"ip":"127.3.0.1","port":8080})"_s.arg(id)),
                               Api::V3);
        draft.isWritable = true;
        const QByteArray released =
            uR"({"name":"old","root":"/myco","fixedRoot":true,"key":"{service}/{address}","heartbeat":9,)"
            uR"("address":"auto","write":{"id":%1,"ip":"{host}"}})"_s.arg(id)
                .toUtf8();
        for (const QByteArray &file : {draft.file().value(), released}) {
            const LayoutDescription about = LayoutDescription::parse(file).value();
            const QString written = QString::fromUtf8(
                DescribedLayout(about, about.root)
                    .encode({.name = u"billing"_s, .hostname = u"127.3.9.9"_s, .port = 5000})
                    .value()
                    .value);
            QVERIFY2(!written.contains(id), qPrintable(written));
            const QRegularExpression own(uR"(^\{"id":%1,)"_s.arg(pattern));
            QVERIFY2(file == released || written.contains(own), qPrintable(written));
        }
    }

    void refusesANewerLayoutFile()
    {
        QVERIFY(LayoutDescription::parse(R"({"version":7,"name":"a","key":"{service}"})"));
        const auto newer =
            LayoutDescription::parse(R"({"version":8,"name":"a","key":"{service}"})");
        QVERIFY(!newer && newer.error().detail.contains(u"newer release"));
    }
};

QTEST_GUILESS_MAIN(TestSiblings)

} // namespace SiblingsTests

#include "tst_siblings.moc"
