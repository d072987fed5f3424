// SPDX-License-Identifier: MIT
#include "etcd/gatewayjson.h"
#include "keysfixture.h"
#include "layout/nativelayout.h"
#include "testmain.h"

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace KeyWritesTests {

using enum Removal::Kind;
using State = Removal::State;

constexpr char patroniMember[] =
    R"({"conn_url":"postgres://10.0.0.1:5432/postgres","api_url":"http://10.0.0.1:8008/patroni",)"
    R"("state":"running","role":"primary"})";

/// Creating, editing and deleting raw keys, revoking leases, and the guards on all of these.
class TestKeyWrites : public KeysTest
{
    Q_OBJECT
private Q_SLOTS:
    void cleanup()
    {
        close();
        m_etcd.reset();
    }
    void createsOnlyWhatIsAbsent_data() { wires(); }
    void createsOnlyWhatIsAbsent();
    void editKeepsTheLeaseAndDetectsConflicts_data() { wires(); }
    void editKeepsTheLeaseAndDetectsConflicts();
    void binaryKeyWithALargeValue_data() { wiresV3(); }
    void binaryKeyWithALargeValue();
    void layoutValidatesItsKeys_data() { wires(); }
    void layoutValidatesItsKeys();
    void deleteAsksAgainAfterAChange_data() { wires(); }
    void deleteAsksAgainAfterAChange();
    void prefixDeleteRemovesOnlyCountedKeys_data() { wires(); }
    void prefixDeleteRemovesOnlyCountedKeys();
    void revokeListsItsKeysAndNoticesNewOnes_data() { wiresV3(); }
    void revokeListsItsKeysAndNoticesNewOnes();
    void readOnlyOwnersAreRefused_data();
    void readOnlyOwnersAreRefused();
    void guardsCoverEveryWrite_data();
    void guardsCoverEveryWrite();
    void v2RejectsWhatItWouldAlter_data() { onlyV2(); }
    void v2RejectsWhatItWouldAlter();

private:
    Result<Swapped> write(Api api, const Entry &seen, const QByteArray &value,
                          Consent consent = Consent::Ordinary) const
    {
        return await(m_keys->write(api, seen, value, consent));
    }
};

void TestKeyWrites::createsOnlyWhatIsAbsent()
{
    QFETCH(Api, api);
    QVERIFY(startEtcd() && openRow());
    const Entry absent{.key = u"config/a b"_s};
    QCOMPARE(write(api, absent, "1&2")->outcome, Swapped::Outcome::Done);
    QVERIFY(!read(api, absent.key).hasTtl);
    for (const char *value : {"other", "1&2"}) {
        const Result<Swapped> again = write(api, absent, value);
        QCOMPARE(again->outcome, Swapped::Outcome::Conflict);
        QCOMPARE(again->current->value, "1&2");
    }
    QVERIFY(!write(api, {}, "1"));
}

void TestKeyWrites::editKeepsTheLeaseAndDetectsConflicts()
{
    QFETCH(Api, api);
    QVERIFY(startEtcd() && m_etcd->put(api, u"key"_s, "1", 600) && openRow());
    const Entry first = read(api, u"key"_s);
    QCOMPARE(write(api, first, "2")->outcome, Swapped::Outcome::Done);
    const Entry second = read(api, u"key"_s);
    QVERIFY(second.hasTtl);
    QCOMPARE(second.lease, first.lease);
    QCOMPARE(write(api, first, "3")->outcome, Swapped::Outcome::Conflict);
    QVERIFY(m_etcd->remove(api, u"key"_s));
    QCOMPARE(write(api, second, "3")->outcome, Swapped::Outcome::Gone);
    QVERIFY(!m_etcd->get(api, u"key"_s));
}

void TestKeyWrites::binaryKeyWithALargeValue()
{
    QFETCH(QString, options);
    QVERIFY(startEtcd()
            && open(m_etcd->connectionString(options + u"&timeout=20000&deadline=40000"_s)));
    const QByteArray bytes = "bin/\0\xff"_ba;
    const QString key = GatewayJson::keyFrom(bytes);
    QByteArray value = "\0\xfe\x80"_ba.repeated(500'000);
    QVERIFY(write(Api::V3, {.key = key}, value));
    value.back() = 'x';
    QCOMPARE(write(Api::V3, read(Api::V3, key), value)->outcome, Swapped::Outcome::Done);
    QVERIFY(RawKeys::get(*m_etcd, bytes) == value);
    QCOMPARE(write(Api::V3, read(Api::V3, key), value + value.first(200'000)).error().code,
             Error::Code::TooLarge);

    QVERIFY(RawKeys::put(*m_etcd, "bin/\1", "next"));
    Removal removal(*m_keys, {Prefix, Api::V3, {.key = key}});
    QCOMPARE(committed(removal), State::Done);
    QVERIFY(!RawKeys::get(*m_etcd, bytes));
    QVERIFY(RawKeys::get(*m_etcd, "bin/\1"));
}

void TestKeyWrites::layoutValidatesItsKeys()
{
    QFETCH(Api, api);
    const Layout::Record web =
        *nativeLayout().encode({.name = u"web"_s, .hostname = u"h"_s, .port = 1});
    QVERIFY(startEtcd() && openRow());
    QVERIFY(write(api, {.key = web.key}, "{").error().message().startsWith("Invalid JSON"_L1));
    QVERIFY(write(api, {.key = web.key}, web.value));
    const Entry seen = read(api, web.key);
    QVERIFY(!write(api, seen, "[]"));
    QVERIFY(!write(api, seen, QByteArray(web.value).replace("web", "api")));
    QCOMPARE(m_etcd->get(api, web.key), web.value);
    QVERIFY(write(api, seen, R"({"zone":"a",)" + web.value.sliced(1)));
}

void TestKeyWrites::deleteAsksAgainAfterAChange()
{
    QFETCH(Api, api);
    QVERIFY(startEtcd() && m_etcd->put(api, u"key"_s, "1") && openRow());
    Removal removal(*m_keys, {Key, api, read(api, u"key"_s)});
    QVERIFY(m_etcd->put(api, u"key"_s, "2"));
    QCOMPARE(committed(removal), State::Ready);
    QVERIFY(removal.message().contains("has changed"_L1));
    QVERIFY(m_etcd->get(api, u"key"_s));
    QCOMPARE(committed(removal), State::Done);
    QVERIFY(!m_etcd->get(api, u"key"_s));
}

void TestKeyWrites::prefixDeleteRemovesOnlyCountedKeys()
{
    QFETCH(Api, api);
    QVERIFY(startEtcd());
    for (int i = 0; i < 9; ++i)
        QVERIFY(m_etcd->put(api, u"app/%1/%2"_s.arg(i % 2).arg(i), "1"));
    QVERIFY(m_etcd->put(api, u"app0"_s, "1") && m_etcd->put(api, u"apple/1"_s, "1") && openRow());
    Removal removal(*m_keys, {Prefix, api, {.key = u"app/"_s}});
    QCOMPARE(settled(removal), State::Ready);
    QCOMPARE(removal.count(), 9);
    QCOMPARE(removal.keys().rowCount(), 9);

    QVERIFY(m_etcd->put(api, u"app/new"_s, "1"));
    QCOMPARE(committed(removal), api == Api::V3 ? State::Ready : State::Done);
    QVERIFY(m_etcd->get(api, u"app/new"_s));
    QCOMPARE(m_etcd->get(api, u"app/0/0"_s).has_value(), api == Api::V3);
    QVERIFY(removal.message().contains(api == Api::V3 ? "have changed"_L1 : "directory stays"_L1));

    Removal again(*m_keys, {Prefix, api, {.key = u"app/"_s}});
    QCOMPARE(committed(again), State::Done);
    QCOMPARE(again.message(), api == Api::V3 ? u"Deleted 10 keys."_s : u"Deleted 1 key."_s);
    const auto pager = m_keys->keyspace(api).list({}, KeyPager::Mode::Children);
    QCOMPARE(await(pager->next())->items.size(), 2);
    Removal everything(*m_keys, {Prefix, api, {}});
    QCOMPARE(committed(everything), State::Refused);
}

void TestKeyWrites::revokeListsItsKeysAndNoticesNewOnes()
{
    QVERIFY(startEtcd());
    const qint64 lease = RawKeys::grant(*m_etcd, 600);
    const Layout::Record web =
        *nativeLayout().encode({.name = u"web"_s, .hostname = u"h"_s, .port = 1});
    QVERIFY(RawKeys::put(*m_etcd, web.key.toUtf8(), web.value, lease));
    for (int i = 0; i < 70; ++i) // more than one request reads
        QVERIFY(RawKeys::put(*m_etcd, "a/" + QByteArray::number(i), "1", lease));
    QVERIFY(openRow());
    Removal removal(*m_keys, {Removal::Kind::Lease, Api::V3, {.lease = lease}});
    QCOMPARE(settled(removal), State::Ready);
    QCOMPARE(removal.keys().rowCount(), 71);
    QCOMPARE(removal.keys().items().last(), (KeyListModel::Item{web.key, u"web"_s, u"web"_s}));
    QCOMPARE(removal.warnings().value(0), u"1 instance will leave."_s);

    QVERIFY(RawKeys::put(*m_etcd, "late", "1", lease));
    QCOMPARE(committed(removal), State::Ready);
    QCOMPARE(removal.count(), 72);
    QCOMPARE(committed(removal), State::Done);
    QCOMPARE(RawKeys::leaseCount(*m_etcd), 0);
    Removal again(*m_keys, {Removal::Kind::Lease, Api::V3, {.lease = lease}});
    QCOMPARE(settled(again), State::Refused);
}

void TestKeyWrites::readOnlyOwnersAreRefused_data()
{
    QTest::addColumn<Api>("api");
    QTest::addColumn<QString>("options");
    QTest::addColumn<QString>("key");
    QTest::addColumn<QByteArray>("value");
    QTest::addColumn<QString>("owner");
    const QString detecting = u"?api=v3"_s, blind = u"/shop?api=v3"_s;
    const QByteArray member(patroniMember);
    QTest::newRow("label") << Api::V3 << blind << u"/registry/pods/a"_s << "k8s"_ba
                           << u"Kubernetes"_s;
    QTest::newRow("value") << Api::V3 << blind << u"/tenant/secrets/a"_s << "k8s\0\n\x0c"_ba
                           << u"Kubernetes"_s;
    QTest::newRow("encrypted value") << Api::V3 << blind << u"/tenant/secrets/a"_s
                                     << "k8s:enc:aescbc:v1:key1:\xff"_ba << u"Kubernetes"_s;
    QTest::newRow("value at an instance's key")
        << Api::V3 << u"?layout=kratos"_s << u"/microservices/web/1"_s << "k8s\0\n\x0c"_ba
        << u"Kubernetes"_s;
    QTest::newRow("label in v2") << Api::V2 << u"?api=v2"_s << u"coreos.com/network/config"_s
                                 << "{}"_ba << u"flannel"_s;
    QTest::newRow("layout") << Api::V3 << detecting << u"/service/db/members/a"_s << member
                            << u"Patroni"_s;
    QTest::newRow("layout in v2") << Api::V2 << u"/shop?api=v2"_s << u"service/db/members/a"_s
                                  << member << u"Patroni"_s;
    QTest::newRow("beside a layout's instance")
        << Api::V3 << detecting << u"/service/pg/leader"_s << "a"_ba << u"Patroni"_s;
    QTest::newRow("undetected, at another root")
        << Api::V3 << blind << u"/other/db/members/a"_s << member << u"Patroni"_s;
    QTest::newRow("undetected and broken")
        << Api::V3 << blind << u"/service/db/members/a"_s << "{"_ba << u"Patroni"_s;
    QTest::newRow("undetected sibling")
        << Api::V3 << blind << u"traefik/http/services/a/loadbalancer/servers/0/weight"_s << "1"_ba
        << u"Traefik"_s;
}

void TestKeyWrites::readOnlyOwnersAreRefused()
{
    QFETCH(Api, api);
    QFETCH(QString, key);
    QFETCH(QByteArray, value);
    QFETCH(QString, owner);
    QVERIFY(startEtcd() && m_etcd->put(api, key, value, 600));
    QVERIFY(m_etcd->put(Api::V3, u"/service/pg/members/a"_s, patroniMember));
    QVERIFY(m_etcd->put(api, key.first(2), "harmless") && openRow());
    const Entry seen = read(api, key);
    QVERIFY(write(api, seen, "2").error().message().contains(owner));
    QList<Removal::Target> targets{{Key, api, seen}, {Prefix, api, {.key = key.first(2)}}};
    if (api == Api::V3)
        targets.append({Removal::Kind::Lease, api, {.lease = seen.lease}});
    for (const Removal::Target &target : std::as_const(targets)) {
        Removal removal(*m_keys, target);
        QCOMPARE(committed(removal), State::Refused);
        QVERIFY2(removal.message().contains(owner), qPrintable(removal.message()));
    }
    QCOMPARE(read(api, key).modRevision, seen.modRevision);
    QVERIFY(m_etcd->get(api, key.first(2)));
    QVERIFY(m_etcd->remove(api, key));
    QVERIFY(write(api, {.key = key}, value).error().message().contains(owner));
    QVERIFY(write(api, {.key = u"unrelated"_s}, "1"));
}

void TestKeyWrites::guardsCoverEveryWrite_data()
{
    QTest::addColumn<Api>("api");
    QTest::addColumn<QString>("options");
    QTest::addColumn<bool>("isProduction");
    QTest::addColumn<int>("access");
    using enum Guards::Access;
    for (const Api api : {Api::V2, Api::V3}) {
        const char *name = api == Api::V2 ? "v2" : "v3";
        const QString options = "?api="_L1 + QLatin1StringView(name);
        QTest::addRow("%s option", name)
            << api << options + "&readonly=true"_L1 << false << int(Writable);
        QTest::addRow("%s read-only", name) << api << options << false << int(ReadOnly);
        QTest::addRow("%s undecided", name) << api << options << false << int(Undecided);
        QTest::addRow("%s production", name) << api << options << true << int(Writable);
    }
}

/// The guards arrive at the last moment, after each removal has been checked.
void TestKeyWrites::guardsCoverEveryWrite()
{
    QFETCH(Api, api);
    QFETCH(bool, isProduction);
    QFETCH(int, access);
    QVERIFY(startEtcd() && m_etcd->put(api, u"a/key"_s, "1", 600) && openRow());
    const Entry seen = read(api, u"a/key"_s);
    const qint64 revision = RawKeys::revision(*m_etcd);
    connect(m_session.get(), &Session::aboutToWrite, this, [this, isProduction, access] {
        m_session->setGuards({isProduction, Guards::Access(access)});
    });
    const Consent consent = isProduction ? Consent::Ordinary : Consent::Production;

    for (const Entry &entry : {seen, Entry{.key = u"new"_s}}) {
        m_session->setGuards({});
        QVERIFY(!write(api, entry, "2", consent));
    }
    QList<Removal::Target> targets{{Key, api, seen}, {Prefix, api, {.key = u"a/"_s}}};
    if (api == Api::V3)
        targets.append({Removal::Kind::Lease, api, {.lease = seen.lease}});
    for (const Removal::Target &target : std::as_const(targets)) {
        m_session->setGuards({});
        Removal removal(*m_keys, target);
        QVERIFY(committed(removal, consent) != State::Done);
        QVERIFY(!removal.message().isEmpty());
    }
    if (m_session->connection().readOnly) { // the layer below refuses too
        QCOMPARE(await(m_keys->keyspace(api).swap({seen, "2"})).error().code,
                 Error::Code::ReadOnly);
        QCOMPARE(await(m_keys->keyspace(api).remove(seen)).error().code, Error::Code::ReadOnly);
        QCOMPARE(await(m_keys->v2().removeDirectory(u"a/"_s)).error().code, Error::Code::ReadOnly);
        QCOMPARE(await(m_keys->v3().removePrefix(u"a/"_s, revision)).error().code,
                 Error::Code::ReadOnly);
        QCOMPARE(await(m_keys->v3().revoke(seen.lease)).error().code, Error::Code::ReadOnly);
    }
    QCOMPARE(read(api, seen.key).modRevision, seen.modRevision);
    QVERIFY(!m_etcd->get(api, u"new"_s));
    QCOMPARE(RawKeys::revision(*m_etcd), revision);
    QCOMPARE(RawKeys::leaseCount(*m_etcd), api == Api::V3 ? 1 : 0);
    QCOMPARE(write(api, seen, "2", Consent::Production).has_value(), isProduction);
}

void TestKeyWrites::v2RejectsWhatItWouldAlter()
{
    QVERIFY(startEtcd() && m_etcd->put(Api::V2, u"registry/a"_s, "1"));
    QVERIFY(open(m_etcd->connectionString(u"?api=v2"_s)));
    for (const QString &key :
         {u"x/../registry/b"_s, u"/registry/b"_s, u"x//b"_s, u"x/"_s, GatewayJson::keyFrom("\xff")})
        QVERIFY(!write(Api::V2, {.key = key}, "1"));
    QVERIFY(write(Api::V2, {.key = u"x"_s}, "\xff").error().message().contains("UTF-8"_L1));
    Removal removal(*m_keys, {Prefix, Api::V2, {.key = u"x/../registry/"_s}});
    committed(removal);
    const auto pager = m_keys->v2().list({}, KeyPager::Mode::Keys);
    QCOMPARE(await(pager->next())->total, 1);
}

QTEST_GUILESS_MAIN(TestKeyWrites)

} // namespace KeyWritesTests

#include "tst_keywrites.moc"
