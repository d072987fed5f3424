// SPDX-License-Identifier: MIT
#include "base/errordetails.h"
#include "hanglimit.h"
#include "model/edit/editlog.h"
#include "model/edit/editplan.h"
#include "model/history/incidents/clusternotes.h"
#include "model/journal/journal.h"
#include "testmain.h"

#include <QSignalSpy>
#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace JournalTests {

using Kind = JournalEntry::Kind;
using What = JournalEntry::What;
using Clock = Instance::Clock;

namespace {

InstancePtr instanceAt(const QString &host, const QByteArray &document = "{}")
{
    return std::make_shared<const Instance>(Instance{.nameSpace = u"shop"_s,
                                                     .service = u"orders"_s,
                                                     .key = u"services/shop/orders/"_s + host,
                                                     .host = host,
                                                     .document = document,
                                                     .hasTtl = true,
                                                     .ttl = 10s});
}

Change change(Change::Kind kind, Clock::time_point at, const QString &host = u"a:80"_s)
{
    return {.kind = kind, .live = {.instance = instanceAt(host), .firstSeen = at - 41s}, .at = at};
}

Registration ours(Registration::State state, const QString &host = u"a:80"_s)
{
    return {.id = 7,
            .service = {.name = u"orders"_s, .nameSpace = u"shop"_s},
            .key = u"services/shop/orders/"_s + host,
            .document = R"({"name":"orders","host":"a:80"})",
            .state = state};
}

/// A journal, and what it has recorded.
struct Fixture
{
    Fixture()
    {
        QObject::connect(&journal, &Journal::recorded, &journal,
                         [this](const QList<JournalEntry> &entries) { recorded.append(entries); });
    }

    QStringList texts()
    {
        journal.flush();
        QStringList texts;
        for (const JournalEntry &entry : std::as_const(recorded))
            texts.append(kindName(entry.kind) + u": "_s + entry.text());
        recorded.clear();
        return texts;
    }

    Journal journal;
    QList<JournalEntry> recorded;
};

} // namespace

class TestJournal : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void entriesSayWhatHappened();
    void knowsWhatIsOurs();
    void tellsWhoseLeaveItWas();
    void tellsOfTheCluster();
    void endsAnOutageInEitherApi();
    void tellsHowOurBeatsFare();
    void tellsOfNodesWhatIsNew();
    void tellsOfFlappingOnce();
    void comesInBatches();
    void livesInAThread();
    void recordsFiftyThousand();
};

void TestJournal::entriesSayWhatHappened()
{
    Fixture fixture;
    const auto now = Clock::now();
    Change changed = change(Change::Kind::Changed, now);
    changed.before = instanceAt(u"a:80"_s, R"({"weight":10})");
    changed.live.instance = instanceAt(u"a:80"_s, R"({"weight":5})");
    Change unknown = change(Change::Kind::Gone, now);
    unknown.live.older = true;
    fixture.journal.recordChanges(
        {change(Change::Kind::Joined, now), change(Change::Kind::Renewed, now),
         change(Change::Kind::DeadlineRead, now), changed, change(Change::Kind::Left, now),
         change(Change::Kind::Expired, now), unknown});
    LiveInstance late = changed.live;
    fixture.journal.recordLate(late, now);
    late.cadence = 5s;
    late.beats = 3;
    fixture.journal.recordLate(late, now);
    fixture.journal.recordEvent({.kind = LiveEvent::Kind::Moved,
                                 .endpoint = u"http://b:2379"_s,
                                 .error = Error{.code = Error::Code::Protocol, .detail = u"so."_s},
                                 .at = now - 10s});
    QCOMPARE(
        fixture.texts().first(8),
        (QStringList{u"joined: a:80 joined, TTL 10 s"_s, u"changed: a:80 changed: weight 10 → 5"_s,
                     u"left: a:80 left after 41 s"_s, u"expired: a:80 expired after 41 s"_s,
                     u"left or expired: a:80 left or expired"_s, u"late: a:80 missed a heartbeat"_s,
                     u"late: a:80 missed a heartbeat (expected every 5.0 s)"_s,
                     u"watch: switched to b:2379: "_s
                         + Error{.code = Error::Code::Protocol, .detail = u"so."_s}.message()}));

    // Wall time is that of when it happened, not of when we heard of it.
    fixture.journal.recordChanges({change(Change::Kind::Joined, Clock::now() - 1h)});
    fixture.journal.flush();
    const qint64 ago = fixture.recorded.first().time.msecsTo(QDateTime::currentDateTimeUtc());
    QVERIFY2(qAbs(ago - 3'600'000) < 1000, qPrintable(QString::number(ago)));
    QCOMPARE(subjectText(fixture.recorded.first()), u"shop/orders"_s);
}

void TestJournal::knowsWhatIsOurs()
{
    Fixture fixture;
    const auto now = Clock::now();
    using State = Registration::State;
    fixture.journal.recordRegistrations({ours(State::Joining)}); // before the store tells
    const QSet<InstanceId> held{change(Change::Kind::Joined, now).live.instance->id()};
    fixture.journal.recordChanges(
        {change(Change::Kind::Joined, now), change(Change::Kind::Joined, now, u"b:80"_s)}, held);
    fixture.journal.recordRegistrations({ours(State::Alive)});
    fixture.journal.recordRegistrations({ours(State::Leaving)});
    fixture.journal.recordRegistrations({ours(State::Left)});
    fixture.journal.recordChanges({change(Change::Kind::Left, now + 1s)}, held);
    QCOMPARE(fixture.texts(), (QStringList{u"joined: a:80 joined, TTL 10 s (this app)"_s,
                                           u"joined: b:80 joined, TTL 10 s"_s,
                                           u"left: a:80 left after 41 s (this app)"_s}));
    fixture.journal.recordChanges({change(Change::Kind::Joined, now + 1min)});
    QCOMPARE(fixture.texts(), QStringList{u"joined: a:80 joined, TTL 10 s"_s});
}

/// Somebody else's, which this window deletes, and whose owner puts it back with its next beat.
void TestJournal::tellsWhoseLeaveItWas()
{
    Fixture fixture;
    const auto now = Clock::now();
    Change left = change(Change::Kind::Left, now + 100ms);
    left.revision = 2;
    const auto log = std::make_shared<EditLog>();
    QVERIFY(log->change(
        [&](Edits &edits) { edits += newEdit(Edit::Action::Delete, *left.live.instance); }));
    fixture.journal.setEditLog(log);
    fixture.journal.recordChanges({left, change(Change::Kind::Joined, now + 4500ms)});
    const QStringList texts = fixture.texts();
    QVERIFY2(texts.first().contains(u"deregistered manually from this app"_s),
             qPrintable(texts.first()));
    QVERIFY2(texts.last().contains(u"re-registered by its owner after 4."_s),
             qPrintable(texts.last()));
    fixture.journal.recordChanges({left, change(Change::Kind::Joined, now + 9s)}); // not ours
    const QString later = fixture.texts().join(u'|');
    QVERIFY2(!later.contains(u"owner"_s) && !later.contains(u"manually"_s), qPrintable(later));
}

void TestJournal::tellsOfTheCluster()
{
    Fixture fixture;
    const Error error{.code = Error::Code::NoLeader, .endpoint = u"http://a:1"_s};
    for (const LiveEvent::Kind kind : {LiveEvent::Kind::NoLeader, LiveEvent::Kind::Led,
                                       LiveEvent::Kind::HeldBack, LiveEvent::Kind::Replaced})
        fixture.journal.recordEvent({.kind = kind, .error = error, .count = 2, .at = Clock::now()});
    fixture.journal.flush();
    QCOMPARE(fixture.recorded.size(), 4);
    QVERIFY(fixture.recorded.at(0).text().startsWith(u"quorum lost: instances cannot"_s));
    QVERIFY(fixture.recorded.at(0).isTrouble());
    QVERIFY(fixture.recorded.at(1).text().contains(u"quorum restored"_s));
    QVERIFY(!fixture.recorded.at(1).isTrouble());
    QVERIFY(fixture.recorded.at(2).text().contains(u"a buffering proxy"_s));
    QVERIFY(fixture.recorded.at(3).text().contains(u"the cluster was rebuilt"_s));
    for (const JournalEntry &entry : std::as_const(fixture.recorded)) // as the file has it
        QCOMPARE(JournalEntry::fromJson(entry.toJson())->what, entry.what);

    Fixture several;
    for (const QString &layout : {u"kratos"_s, u"go-zero"_s})
        several.journal.recordEvent(
            {.kind = LiveEvent::Kind::Connected, .endpoint = u"http://a:1"_s, .count = 2},
            RegistryId(Api::V3, layout));
    QCOMPARE(several.texts(), QStringList{u"watch: connected to a:1"_s});
}

/// etcd restarts without v2, so the registry that was cut off never recovers.
void TestJournal::endsAnOutageInEitherApi()
{
    using enum LiveEvent::Kind;
    Fixture fixture;
    const auto record = [&](LiveEvent::Kind kind, Api api, const std::optional<Error> &error = {}) {
        fixture.journal.recordEvent({.kind = kind, .error = error, .at = Clock::now()},
                                    RegistryId(api, u"native"_s));
    };
    record(Connected, Api::V2);
    record(CutOff, Api::V2, Error{.code = Error::Code::Unavailable});
    record(Connected, Api::V3);
    record(CutOff, Api::V2,
           Error{.code = Error::Code::NotServed, .detail = ErrorDetail::v2IsOffOnNode});
    fixture.journal.flush();
    const QList<HistorySummary> outages = notedSummaries(fixture.recorded, {}, {});
    QCOMPARE(outages.size(), 1);
    QVERIFY(!outages.constFirst().isOngoing);
}

void TestJournal::tellsHowOurBeatsFare()
{
    Fixture fixture;
    using State = Registration::State;
    using Cause = Registration::Cause;
    Registration each = ours(State::Joining);
    const auto become = [&](State state, Cause cause = Cause::Beat, const QString &why = {}) {
        each.state = state;
        each.cause = cause;
        each.lastError =
            why.isNull()
                ? std::nullopt
                : std::optional(Error{.code = Error::Code::InvalidArgument, .detail = why});
        fixture.journal.recordRegistrations({each});
        return fixture.texts();
    };
    const auto is = [](const QString &text) { return QStringList{u"ours: "_s + text}; };
    QCOMPARE(become(State::Joining, Cause::Asked), QStringList());
    QCOMPARE(become(State::Alive), QStringList());
    QCOMPARE(become(State::Paused, Cause::Asked), is(u"this app paused the heartbeat of a:80"_s));
    QCOMPARE(become(State::Late, Cause::Asked), is(u"this app resumed the heartbeat of a:80"_s));
    QCOMPARE(become(State::Alive), QStringList());
    QCOMPARE(become(State::Late, Cause::BeatFailed, u"No."_s),
             is(u"this app's heartbeat for a:80 failed: No."_s));
    QCOMPARE(become(State::Late, Cause::BeatFailed, u"No again."_s), QStringList());
    QCOMPARE(become(State::Alive), is(u"this app's heartbeat for a:80 recovered"_s));
    QCOMPARE(
        become(State::Late, Cause::Overdue),
        is(u"the heartbeat for a:80 was not sent in time: this machine was asleep or overloaded"_s));
    QCOMPARE(become(State::Lost, Cause::Expired, u"No."_s),
             is(u"a:80 expired because no heartbeat from this app reached etcd: No."_s));
    QCOMPARE(become(State::Rejoining, Cause::Expired), QStringList());
    each.rejoins = 1;
    QCOMPARE(become(State::Alive), is(u"a:80 was missing and was re-registered by this app"_s));
    QCOMPARE(become(State::Rejoining, Cause::KeyGone),
             is(u"an external client deleted or overwrote the key of a:80; re-registering"_s));
    each.rejoins = 2;
    QCOMPARE(become(State::Alive), is(u"a:80 was missing and was re-registered by this app"_s));
    QCOMPARE(become(State::Rejoining, Cause::LeaseGone),
             is(u"the lease of a:80 was revoked, or etcd was restored; re-registering"_s));
    QCOMPARE(
        become(State::Left, Cause::KeyGone),
        is(u"an external client deleted or overwrote the key of a:80; this app will not re-register it"_s));
    each.id = 8;
    become(State::Joining, Cause::Asked);
    QCOMPARE(become(State::Failed, Cause::Refused, u"No."_s),
             is(u"this app could not register a:80: No."_s));
    each.id = 9;
    become(State::Joining, Cause::Asked);
    each.state = State::Failed;
    each.lastError = Error{.code = Error::Code::Taken};
    fixture.journal.recordRegistrations({each});
    QCOMPARE(fixture.texts(), QStringList()); // the user is asked whether to take it over
    each.id = 10;
    become(State::Alive);
    become(State::Leaving, Cause::Asked);
    QCOMPARE(become(State::Failed, Cause::Refused, u"No."_s),
             is(u"this app could not deregister a:80, which will expire after its TTL: No."_s));
    fixture.journal.recordLeftAgain(each);
    QCOMPARE(fixture.texts(),
             is(u"a delayed write restored a:80; this app deregistered it again"_s));
}

void TestJournal::tellsOfNodesWhatIsNew()
{
    Fixture fixture;
    Node one{.endpoint = QUrl(u"http://10.0.0.1:2379"_s)};
    Node two{.endpoint = QUrl(u"http://10.0.0.2:2379"_s)};
    const auto texts = [&] {
        fixture.journal.recordNode(one);
        fixture.journal.recordNode(two);
        return fixture.texts();
    };
    QCOMPARE(texts(), QStringList());
    one.asked = two.asked = one.reachable = two.reachable = one.leader = true;
    QCOMPARE(texts(), QStringList());
    one.reachable = false;
    one.lastError = Error{.code = Error::Code::InvalidArgument, .detail = u"No."_s};
    two.leader = true;
    QCOMPARE(texts(), (QStringList{u"node: 10.0.0.1:2379 is unreachable: No."_s,
                                   u"node: 10.0.0.2:2379 elected leader"_s}));
    QCOMPARE(texts(), QStringList());
    one.reachable = true;
    one.leader = false;
    QCOMPARE(texts(), QStringList{u"node: 10.0.0.1:2379 is reachable again"_s});
}

void TestJournal::tellsOfFlappingOnce()
{
    Fixture fixture;
    const PackedInstancePtr instance(*change(Change::Kind::Expired, Clock::now()).live.instance);
    Cause loop{.kind = Cause::Kind::Restarts, .members = {{instance}}, .count = 3};
    const auto textsAfter = [&](const QList<Cause> &causes) {
        fixture.journal.recordLoops(causes);
        return fixture.texts();
    };
    const QStringList flaps{u"restarting: a:80 rejoined 3 times within 10 minutes"_s};
    QCOMPARE(textsAfter({loop}), QStringList()); // it was before this session
    loop.members[0].ended.earliest = QDateTime::currentMSecsSinceEpoch();
    QCOMPARE(textsAfter({{.members = loop.members}}), QStringList());
    QCOMPARE(textsAfter({loop}), flaps);
    QCOMPARE(textsAfter({loop}), QStringList());
    QCOMPARE(textsAfter({}), QStringList());
    QCOMPARE(textsAfter({loop}), flaps);
}

void TestJournal::comesInBatches()
{
    Fixture fixture;
    QSignalSpy spy(&fixture.journal, &Journal::recorded);
    for (int i = 0; i < 100; ++i)
        fixture.journal.recordChanges({change(Change::Kind::Joined, Clock::now())});
    QCOMPARE(spy.size(), 0);
    QVERIFY(spy.wait(hangLimit));
    QCOMPARE(spy.size(), 1);
    QCOMPARE(fixture.recorded.size(), 100);
}

void TestJournal::livesInAThread()
{
    QThread thread;
    auto *journal = new Journal;
    journal->moveToThread(&thread);
    connect(&thread, &QThread::finished, journal, &QObject::deleteLater);
    QSignalSpy recorded(journal, &Journal::recorded);
    thread.start();
    const QList<Change> changes{change(Change::Kind::Joined, Clock::now())};
    QMetaObject::invokeMethod(journal, [=] { journal->recordChanges(changes); });
    QVERIFY(recorded.wait(hangLimit));
    QMetaObject::invokeMethod(journal, [=] { journal->recordChanges(changes); });
    QMetaObject::invokeMethod(journal, &Journal::flush, Qt::BlockingQueuedConnection);
    thread.quit();
    QVERIFY(thread.wait(hangLimit));
    QCOMPARE(recorded.size(), 2);
}

/// It shares its thread with what reads the store's events: 50,000 within 3 s are to be nothing.
void TestJournal::recordsFiftyThousand()
{
    constexpr int count = 50'000;
    const QByteArray document = R"({"port":8081,"version":"2.5.0-rc1","weight":10,"zone":"eu-1a",)"
                                R"("name":"orders","hostname":"10.0.3.18",)"
                                R"("host":"10.0.3.18:8081","url":"http://10.0.3.18:8081"})";
    Change changed = change(Change::Kind::Changed, Clock::now());
    changed.before = instanceAt(u"10.0.3.18:8081"_s, document);
    changed.live.instance =
        instanceAt(u"10.0.3.18:8081"_s, QByteArray(document).replace("10,", "5,"));
    Fixture fixture;
    for (int i = 0; i < count; i += 1000) {
        fixture.journal.recordChanges(QList<Change>(1000, changed));
        if (i == 0)
            fixture.journal.flush(); // as it happens between
    }
    fixture.journal.flush();
    QCOMPARE(fixture.recorded.size(), count);
}

QTEST_GUILESS_MAIN(TestJournal)

} // namespace JournalTests

#include "tst_journal.moc"
