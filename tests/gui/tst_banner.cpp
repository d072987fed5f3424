// SPDX-License-Identifier: MIT
#include "etcdcluster.h"
#include "fill.h"
#include "gui/overview/banner.h"
#include "gui/problems/problems.h"
#include "layout/nativelayout.h"
#include "model/rows/headline.h"
#include "model/session/session.h"
#include "seededrandom.h"
#include "testmain.h"
#include "testwindow.h"
#include "widgets.h"

#include <QLabel>
#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace BannerTests {

class TestBanner : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void leadsWithTheWorst();
    void ranksTheTroubleOfEtcd();
    void reportsTheQuotaOfTheOtherStore();
    void prefersTheGreaterLoss();
    void listsCausesWithoutAHistory();
    void showsAnOutageThatFollowsAnIncident();
    void advisesOnAStalledRollout();
    void keepsNoTroubleWaiting();
};

enum class Fate : quint8 { Healthy, Note, Question, Degraded, Down };

static ServiceCounts serviceWith(Fate fate, int number, bool isVariant)
{
    ServiceCounts service{
        u"shop"_s, u"s%1x"_s.arg(number, 2, 10, QChar(u'0')), {}, nativeLayout().id(Api::V3)};
    const bool isAbsent = fate == Fate::Down || (fate == Fate::Question && isVariant);
    if (isAbsent)
        service.downSince = QDateTime::currentDateTimeUtc();
    service.inTraffic = isAbsent ? 0 : 2;
    if (fate == Fate::Degraded && isVariant) {
        service.counts.shortServices = 1;
        service.reasons = Reason::BelowMinimum;
        service.expectation.minimum = 3;
    } else if (fate != Fate::Healthy) {
        service.departed = 2;
        service.lost = fate == Fate::Note ? 0 : 2;
        service.rule = fate >= Fate::Degraded ? Rule::Expired : Rule::Unknown;
        service.reasons = fate == Fate::Note ? Reasons() : Reason::Lost;
        service.lastDeparture.latest = 1'700'000'000'000;
        service.counts.questions = fate == Fate::Question ? 1 : 0;
        service.counts.shortServices = fate == Fate::Degraded ? 1 : 0;
        service.counts.downServices = fate == Fate::Down ? 1 : 0;
    }
    return service;
}

static Cause hostCause(const QString &host)
{
    const Lifetime member{.instance = PackedInstancePtr(Instance{.hostname = host}),
                          .exit = Exit::Expired};
    return {.where = host, .members = {member, member}};
}

void TestBanner::leadsWithTheWorst()
{
    QRandomGenerator random = seededRandom();
    Session session(connectionTo(u"127.0.0.1:1"_s)); // it is never started
    Banner banner(session);
    banner.show();
    const QLabel &sentence = *child<QLabel>(banner, u"cause"_s);
    const auto buttons = banner.findChildren<QPushButton *>();
    const QPushButton &more = **std::ranges::find_if(
        buttons, [](const QPushButton *each) { return each->property("link").toBool(); });
    QSet<Fate> tried;
    for (int round = 0; round < 2000; ++round) {
        RowsUpdate update;
        QHash<ServiceId, Fate> fates;
        Cause cause = hostCause(u"10.0.0.9"_s);
        const int worstAllowed = random.bounded(int(Fate::Down) + 1);
        for (int i = 0, count = 1 + random.bounded(9); i < count; ++i) {
            const auto fate = Fate(random.bounded(worstAllowed + 1));
            const ServiceCounts &service =
                update.services.emplaceBack(serviceWith(fate, i, random.bounded(2) == 0));
            update.counts += service.counts;
            fates.insert(service.id(), fate);
            if (fate >= Fate::Degraded && random.bounded(3) == 0)
                (fate == Fate::Down ? cause.down : cause.degraded) += service.id();
        }
        if (!cause.down.isEmpty() || !cause.degraded.isEmpty())
            update.causes += cause;
        const ServiceId open = update.services.at(random.bounded(update.services.size())).id();
        session.model().apply(std::make_shared<const RowsUpdate>(update));
        banner.setCounts(findProblems({.rows = session.update()}).counts);
        banner.setScope(random.bounded(2) == 0 ? Scope() : Scope::of(open));

        const Fate worst = std::ranges::max(fates);
        tried.insert(worst);
        QCOMPARE(sentence.isVisible(), worst != Fate::Healthy);
        if (worst == Fate::Healthy)
            continue;
        const QString text = sentence.text();
        const QList<ServiceId> &subjects = banner.subjects();
        const auto isWorst = [&](const ServiceId &id) { return fates.value(id) == worst; };
        QVERIFY2(std::ranges::any_of(subjects, isWorst), qPrintable(text));
        if (worst == Fate::Down || subjects.size() == 1)
            QVERIFY2(text.contains(std::ranges::find_if(subjects, isWorst)->name),
                     qPrintable(text));
        const QStringList tones{{}, u"neutral"_s, u"neutral"_s, u"warning"_s, u"error"_s};
        QCOMPARE(sentence.parentWidget()->property("tone"), tones.at(int(worst)));
        QCOMPARE(text.contains(" down"_L1), worst == Fate::Down);
        QCOMPARE(text.contains("Nothing points to a failure"_L1), worst == Fate::Note);
        QCOMPARE(text.contains("Was this intended?"_L1), worst == Fate::Question);
        // A cause counts once, and a note never.
        const qsizetype inCause = cause.down.size() + cause.degraded.size();
        const qsizetype troubles =
            std::ranges::count_if(fates, [](Fate each) { return each > Fate::Note; })
            - std::max<qsizetype>(inCause - 1, 0);
        const qsizetype others = std::max<qsizetype>(troubles - 1, 0);
        QCOMPARE(more.isVisible() ? more.text() : u"0 more"_s, u"%1 more"_s.arg(others));
    }
    QCOMPARE(tried.size(), 5);
}

void TestBanner::ranksTheTroubleOfEtcd()
{
    using enum ClusterTrouble::Kind;
    QRandomGenerator random = seededRandom();
    for (int round = 0; round < 500; ++round) {
        RowsUpdate update;
        Fate worst = Fate::Healthy;
        for (int i = 0, count = random.bounded(4); i < count; ++i) {
            const auto fate = Fate(random.bounded(int(Fate::Down) + 1));
            update.services += serviceWith(fate, i, random.bounded(2) == 0);
            update.counts += update.services.constLast().counts;
            worst = std::max(worst, fate);
        }
        for (const auto &[kind, leads] : {std::pair(NodeAway, worst < Fate::Degraded),
                                          {NodeAlarm, worst < Fate::Down},
                                          {CutOff, true}}) {
            const Headline headline = headlineOf(update, {}, {kind, u"Trouble."_s});
            QCOMPARE(headline.isAboutCluster, leads);
            QCOMPARE(headline.text == "Trouble."_L1, leads);
            QCOMPARE(headline.level, kind == NodeAway && worst < Fate::Down
                                         ? Headline::Level::Degraded
                                         : Headline::Level::Down);
        }
    }
}

/// The connection uses v2 where etcd serves it, although every service may be in v3.
void TestBanner::reportsTheQuotaOfTheOtherStore()
{
    EtcdCluster etcd;
    QVERIFY2(etcd.start(), qPrintable(etcd.error()));
    const QList<Layout::Record> records = foreignRecords(Api::V3);
    QVERIFY(fill(connectionTo(etcd.connectionString()), Api::V3, records, 3600));
    const QByteArray raise = R"({"action":"ACTIVATE","alarm":"NOSPACE","memberID":"0"})";
    QCOMPARE(etcd.request(Api::V3, "POST", u"/v3/maintenance/alarm"_s, raise).status, 200);
    const TestWindow window;
    QVERIFY(window.open(etcd.connectionString()));
    QTRY_VERIFY(!window->session()->services().isEmpty());
    QCOMPARE(window->session()->cluster()->api, etcd.api());
    const QLabel &sentence = *child<QLabel>(window.page(), u"cause"_s);
    QTRY_VERIFY2(sentence.text().startsWith("Storage quota exceeded"_L1),
                 qPrintable(sentence.text()));
    QCOMPARE(window.page().health().sign, InstanceState::Broken);
}

void TestBanner::prefersTheGreaterLoss()
{
    for (const Fate fate : {Fate::Question, Fate::Degraded}) {
        for (const int worse : {0, 1}) {
            RowsUpdate update;
            for (int i = 0; i < 2; ++i) {
                ServiceCounts &service = update.services.emplaceBack(serviceWith(fate, i, false));
                service.counts.add(InstanceState::Alive);
                service.lost = service.departed = i == worse ? 9 : 1;
                update.counts += service.counts;
            }
            QCOMPARE(headlineOf(update).services, QList{update.services.at(worse).id()});
        }
    }
}

void TestBanner::listsCausesWithoutAHistory()
{
    RowsUpdate update;
    update.services = {serviceWith(Fate::Degraded, 0, false), serviceWith(Fate::Down, 1, false)};
    update.causes = {hostCause(u"10.0.0.9"_s), hostCause(u"10.0.0.1"_s)};
    update.causes[0].down = {update.services[1].id()};
    update.causes[1].degraded = {update.services[0].id()};
    const Problems found = findProblems({.rows = std::make_shared<const RowsUpdate>(update)});
    QCOMPARE(found.counts.text(), u"2 alarms"_s);
    QCOMPARE(found.rows.at(0).sign, InstanceState::Down);
    QCOMPARE(found.rows.at(0).title, u"All 2 instances on 10.0.0.9 expired"_s);
    QCOMPARE(found.rows.at(0).parts.at(0).title, u"s01x"_s);
}

/// An incident has degraded a service, which then went down.
void TestBanner::showsAnOutageThatFollowsAnIncident()
{
    RowsUpdate update;
    update.services = {serviceWith(Fate::Down, 0, false)};
    const auto incidentOn = [&update](const QString &host, bool isOutage) {
        HistorySummary incident{.title = host, .cause = hostCause(host)};
        incident.isTrouble = incident.isOngoing = true;
        incident.isOutage = isOutage;
        incident.services.append(
            {.service = update.services[0].id(), .wasDown = isOutage, .isOngoing = true});
        return incident;
    };
    ProblemSources sources{.rows = std::make_shared<const RowsUpdate>(update),
                           .incidents = {incidentOn(u"first"_s, false)}};
    Problems found = findProblems(sources);
    QCOMPARE(found.counts.text(), u"1 alarm"_s);
    QVERIFY(found.counts.hasOutage);

    sources.incidents += incidentOn(u"second"_s, true);
    found = findProblems(sources);
    QCOMPARE(found.rows.at(0).title, u"second"_s);
    QCOMPARE(found.rows.at(0).sign, InstanceState::Down);
    QCOMPARE(found.rows.at(1).sign, InstanceState::Late);
}

void TestBanner::advisesOnAStalledRollout()
{
    RowsUpdate update;
    ServiceCounts &service = update.services.emplaceBack(serviceWith(Fate::Healthy, 0, false));
    service.stats.versions = {{u"v1"_s, 1}, {u"v2"_s, 1}};
    service.isRolloutStalled = true;
    const Problems found = findProblems({.rows = std::make_shared<const RowsUpdate>(update)});
    QCOMPARE(found.rows.at(0).kind, Problem::Kind::Note);
    QVERIFY2(found.rows.at(0).advice.contains(u"finish the rollout"),
             qPrintable(found.rows.at(0).advice));
}

void TestBanner::keepsNoTroubleWaiting()
{
    Session session(connectionTo(u"127.0.0.1:1"_s));
    RegistryModel &model = session.model();
    model.enableTree();
    RowsUpdate update;
    const auto add = [&](Fate fate) {
        update.services += serviceWith(fate, int(update.services.size()), true);
        model.apply(std::make_shared<const RowsUpdate>(update));
        return model.find(Scope::of(update.services.constLast().id())).isValid();
    };
    QVERIFY(add(Fate::Healthy));
    model.setHovered(true);
    QVERIFY(!add(Fate::Healthy)); // it would move the rows under the pointer
    QVERIFY(add(Fate::Question));
    QCOMPARE(model.waiting(), 0);
}

QTEST_MAIN(TestBanner)

} // namespace BannerTests

#include "tst_banner.moc"
