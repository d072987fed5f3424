// SPDX-License-Identifier: MIT
#include "fill.h"
#include "layout/nativelayout.h"
#include "live/livetable.h"
#include "model/base/naturalorder.h"
#include "model/rows/instancefilter.h"
#include "seededrandom.h"
#include "testmain.h"

#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace PackedInstanceTests {

/// From few characters, so that texts often contain and overlap each other.
QString randomText(QRandomGenerator &random)
{
    constexpr std::array<char16_t, 9> units{u'a', u'1',  u'\0',  u'B',  u'0',
                                            u'é', u'中', 0xdc80, 0xffff};
    const int kinds = random.bounded(1, int(units.size()) + 1);
    const int size = random.bounded(20) == 0 ? random.bounded(200, 1500) : random.bounded(-1, 7);
    QString text = size < 0 ? QString() : u""_s;
    for (int i = 0; i < size; ++i)
        text += QChar(units.at(size_t(random.bounded(kinds))));
    return text;
}

Instance randomInstance(QRandomGenerator &random)
{
    const auto flag = [&random] { return random.bounded(2) == 1; };
    const auto number = [&random] { return qint64(random.generate64()); };
    const auto span = [&random] { return 1ms * random.bounded(100'000); };
    Instance instance;
    // A new field fails to compile here, as PackedInstance has to store it too.
    auto &[nameSpace, service, key, hostname, host, port, url, document, problem, isText, api,
           created, modified, lease, hasTtl, ttl, ttlTold, expires, cutShort, observed, registry,
           heartbeatPercent, isDrained, mayBePermanent, siblings, isStripped, undrained, failure] =
        instance;
    for (QString *text : {&nameSpace, &service, &key, &hostname, &host, &port, &url})
        *text = randomText(random);
    for (QByteArray *bytes : {&document, &siblings, &undrained})
        *bytes = randomText(random).toLatin1();
    for (bool *each : {&isText, &hasTtl, &ttlTold, &isDrained, &mayBePermanent, &isStripped})
        *each = flag();
    for (qint64 *each : {&created, &modified, &lease})
        *each = number();
    problem = Instance::Problem(random.bounded(5));
    failure = FailureReason(random.bounded(3));
    api = flag() ? Api::V2 : Api::V3;
    registry = RegistryId(api, flag() ? u"native"_s : u"kratos"_s);
    heartbeatPercent = quint8(random.bounded(101));
    cutShort = span();
    observed += span();
    if (flag())
        ttl = span();
    if (flag())
        expires = observed + span();
    return instance;
}

int signOf(int order)
{
    return int(order > 0) - int(order < 0);
}

class TestPackedInstance : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void losesNothing()
    {
        QRandomGenerator random = seededRandom();
        for (int i = 0; i < 20'000; ++i) {
            const Instance original = randomInstance(random);
            const Instance unpacked = *PackedInstancePtr(original);
            QVERIFY(unpacked == original);
            for (const auto text : {&Instance::key, &Instance::hostname, &Instance::host,
                                    &Instance::port, &Instance::url})
                QCOMPARE((unpacked.*text).isNull(), (original.*text).isNull());
            for (const auto bytes : {&Instance::document, &Instance::siblings})
                QCOMPARE((unpacked.*bytes).isNull(), (original.*bytes).isNull());
        }
    }

    void keepsWhatWatchingTold()
    {
        LiveInstance live;
        auto &[instance, firstSeen, older, changed, beats, cadence, ttlAtLeast, isUnchecked] = live;
        firstSeen += 1s;
        changed += 2s;
        beats = 3;
        cadence = 4s;
        ttlAtLeast = 5s;
        for (bool *flag : {&older, &isUnchecked}) {
            *flag = true;
            QVERIFY(LiveInstance(PackedLiveInstance(live)) == live);
        }
    }

    void sortsLikeUnpackedTexts()
    {
        QRandomGenerator random = seededRandom();
        for (int i = 0; i < 20'000; ++i) {
            const Instance a{.key = randomText(random)}, b{.key = randomText(random)};
            const PackedInstancePtr left(a), right(b);
            QCOMPARE(isListedBefore(*left, *right), instanceLess(a, b));
            QCOMPARE(isListedBefore(*left, b), instanceLess(a, b));
            QCOMPARE(isSameRow(*left, *right), a.key == b.key);
            QCOMPARE(isSameRow(a, *right), a.key == b.key);
            QCOMPARE(signOf(compareNatural(keyView(*left), keyView(*right))),
                     signOf(compareNatural(a.key, b.key)));
        }
    }

    void filtersTextsOutsideTheDocument()
    {
        Row row;
        row.instance = PackedInstancePtr(
            Instance{.key = u"services/Zürich/1"_s, .host = u"Edge:80"_s, .document = "{}"});
        for (const QString &term : {u"zÜrich"_s, u"edge:8"_s, u"/^Edge/"_s, u"/ü/"_s, u"!bern"_s})
            QVERIFY2(InstanceFilter::parse(term)->matches(row), qPrintable(term));
    }

    void findsTheAddressInTheDocument()
    {
        const Layout::Record record = loadRecords(1).constFirst();
        const PackedInstancePtr packed(
            nativeLayout().decode({.key = record.key, .value = record.value}, Api::V3, {}));
        const QByteArrayView document = packed->documentView();
        for (const auto text : {PackedInstance::Url, PackedInstance::Host, PackedInstance::Hostname,
                                PackedInstance::Port}) {
            const auto *begin = static_cast<const char *>(packed->view(text).data());
            QVERIFY(begin >= document.begin() && begin < document.end());
        }
    }

    void sharesAnInstanceBetweenTableAndRows()
    {
        const Layout::Record record = loadRecords(1).constFirst();
        LiveTable table;
        table.begin({.revision = 1}, Api::V3);
        for (const qint64 revision : {2, 3}) {
            const Event put{.kind = Event::Kind::Put,
                            .entry = {.key = record.key,
                                      .value = record.value + QByteArray(revision, ' '),
                                      .modRevision = revision}};
            const QList<Change> changes = table.apply({put}, revision, {});
            QCOMPARE(changes.size(), 1);
            QVERIFY(Row{changes.first().live}.instance == table.find(record.key)->instance);
        }
    }
};

QTEST_GUILESS_MAIN(TestPackedInstance)

} // namespace PackedInstanceTests

#include "tst_packedinstance.moc"
