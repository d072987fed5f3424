// SPDX-License-Identifier: MIT
#include "crowdedwindow.h"
#include "etcdcluster.h"
#include "fill.h"
#include "gui/style/theme.h"
#include "gui/wall/captions.h"
#include "gui/wall/wall.h"
#include "gui/wall/wallline.h"
#include "gui/wall/wallpage.h"
#include "gui/wall/walltexts.h"
#include "gui/wall/walltile.h"
#include "gui/wall/walltiles.h"
#include "gui/window/mainwindow.h"
#include "holding/registrationtexts.h"
#include "hostiletexts.h"
#include "isolatedtest.h"
#include "model/rows/headline.h"
#include "model/session/session.h"
#include "model/session/settings.h"
#include "testmain.h"
#include "waiting.h"
#include "widgets.h"

#include <QApplication>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>

#include <ctime>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace WallTests {

namespace {

constexpr QSize projector(1280, 720);

ServiceCounts service(const QString &name, InstanceState worst = InstanceState::Alive)
{
    ServiceCounts service{.nameSpace = u"shop"_s, .service = name};
    service.counts.add(InstanceState::Alive);
    service.counts.add(worst);
    return service;
}

QStringList namesOf(const WallPage &page)
{
    QStringList names;
    for (const ServiceCounts &each : page.services)
        names += each.service;
    return names;
}

WallPage pageOf(const QList<ServiceCounts> &services, int page, int room)
{
    return wallPage(services, page, [room](int) { return room; });
}

QStringList textsIn(const QWidget &widget)
{
    QStringList texts{widget.windowTitle()};
    for (const QLabel *label : widget.findChildren<QLabel *>()) {
        if (label->isVisible())
            texts += label->text();
    }
    return texts;
}

} // namespace

/// Presentation mode, on a real cluster.
class TestWall : public IsolatedTest
{
    Q_OBJECT

private Q_SLOTS:
    void captionsAreNeverHeartbeats();
    void initTestCase();
    void init();
    void cleanup() { m_session.reset(); }

    void hasTheWorstOnItsFirstPages();
    void hasTimeForManyServices();
    void masksAddresses_data();
    void masksAddresses();
    void headsWithTheCause();
    void keepsTheMeaningOfItsHeadline_data() { isReadFromAfar_data(); }
    void keepsTheMeaningOfItsHeadline();
    void isReadFromAfar_data();
    void isReadFromAfar();
    void showsTheCrowdedCluster();
    void tellsOnlyHowLongAServiceIsDown();
    void tellsNamesakesApart();
    void countsTheRest();
    void tellsWhatHappens();
    void staysPlain();
    void comesAndGoesByItsKeys();

private:
    /// One instance of each, in the namespace of the test. Until the session has them.
    bool put(const QStringList &services, int ttl = 600);
    std::unique_ptr<Wall> wall(const QSize &size = projector);
    QList<const WallTile *> tilesOf(const Wall &wall) const;

    EtcdCluster m_cluster;
    QTemporaryDir m_folder;
    std::unique_ptr<Settings> m_settings;
    std::unique_ptr<Session> m_session;
    QString m_nameSpace;
};

void TestWall::initTestCase()
{
    Theme::apply(*qApp, Theme::Scheme::Light);
    QVERIFY2(m_cluster.start(), qPrintable(m_cluster.error()));
}

void TestWall::init()
{
    IsolatedTest::init();
    m_settings = std::make_unique<Settings>(m_folder.filePath(u"settings.ini"_s));
    m_settings->masked.set(false);
    m_nameSpace = QString::fromLatin1(QTest::currentTestFunction()).toLower()
                  + QString::fromLatin1(QTest::currentDataTag()).remove(u' ');
    m_session = std::make_unique<Session>(connectionTo(
        m_cluster.connectionString(u'/' + m_nameSpace + u"?api=v3&ttl=5&heartbeat=1"_s)));
    m_session->start();
    QTRY_COMPARE(m_session->freshness(), Session::Freshness::Live);
}

bool TestWall::put(const QStringList &services, int ttl)
{
    QList<Layout::Record> records;
    for (const QString &each : services)
        records.append(nativeLayout().encode({.name = each, .nameSpace = m_nameSpace}).value());
    const qsizetype all = m_session->services().size() + services.size();
    return fill(m_session->connection(), Api::V3, records, ttl)
           && eventually([&] { return m_session->services().size() == all; });
}

std::unique_ptr<Wall> TestWall::wall(const QSize &size)
{
    auto wall = std::make_unique<Wall>(*m_session, *m_settings, u"127.0.0.1:2379 / shop"_s,
                                       static_cast<QWidget *>(nullptr));
    wall->setAttribute(Qt::WA_DeleteOnClose, false);
    wall->resize(size);
    wall->show();
    return wall;
}

QList<const WallTile *> TestWall::tilesOf(const Wall &wall) const
{
    QList<const WallTile *> tiles;
    for (const WallTile *tile : wall.findChildren<WallTile *>()) {
        if (tile->isVisible())
            tiles += tile;
    }
    return tiles;
}

void TestWall::hasTheWorstOnItsFirstPages()
{
    const QList<ServiceCounts> services{service(u"a"_s),
                                        service(u"b"_s),
                                        service(u"c"_s, InstanceState::Late),
                                        service(u"d"_s),
                                        service(u"e10"_s, InstanceState::Broken),
                                        service(u"e9"_s)};
    QCOMPARE(namesOf(pageOf(services, 0, 6)),
             (QStringList{u"c"_s, u"e10"_s, u"a"_s, u"b"_s, u"d"_s, u"e9"_s}));

    const WallPage first = pageOf(services, 0, 3);
    QCOMPARE(namesOf(first), (QStringList{u"c"_s, u"e10"_s, u"a"_s}));
    QCOMPARE(first.others, 3);
    QCOMPARE(first.othersInTrouble, 0);
    const WallPage second = pageOf(services, 1, 3);
    QCOMPARE(namesOf(second), (QStringList{u"b"_s, u"d"_s, u"e9"_s}));
    QCOMPARE(second.othersInTrouble, 2);
    QCOMPARE(second.worstOther, ServiceState::Degraded);
    QCOMPARE(pageOf(services, 2, 3), first);
    QCOMPARE(pageOf(services, -1, 3), second);

    QCOMPARE(pageOf(services, 0, 1).othersInTrouble, 1);
    QCOMPARE(pageOf(services, 0, 1).next, 1);
    QCOMPARE(pageOf(services, 1, 1).next, 0);
    QCOMPARE(pageOf({}, 5, 1), WallPage());
}

/// The services of 100,000 instances may change ten times a second: ten times as many must not take
/// a hundred times as long.
void TestWall::hasTimeForManyServices()
{
    const auto timeFor = [](int count) {
        QList<ServiceCounts> services;
        for (int i = 0; i < count; ++i)
            services += service(u"service-%1"_s.arg(i * 7919 % count),
                                i % 100 ? InstanceState::Alive : InstanceState::Late);
        qint64 shortest = std::numeric_limits<qint64>::max();
        for (int i = 0; i < 5; ++i) {
            const std::clock_t start = std::clock(); // processor time, which load does not stretch
            [&] { QCOMPARE(pageOf(services, 0, 16).others, count - 16); }();
            shortest = std::min<qint64>(shortest, std::clock() - start);
        }
        return shortest;
    };
    const qint64 few = timeFor(1000), many = timeFor(10'000);
    QVERIFY2(many < 40 * few, qPrintable(u"%1 ticks after %2"_s.arg(many).arg(few)));
}

void TestWall::masksAddresses_data()
{
    QTest::addColumn<QString>("text");
    QTest::addColumn<QString>("masked");
    QTest::newRow("none") << u"orders 2.14.1"_s << u"orders 2.14.1"_s;
    QTest::newRow("v4") << u"of 10.0.0.7"_s << u"of •••"_s;
    QTest::newRow("port") << u"10.0.0.7:80 left"_s << u"••• left"_s;
    QTest::newRow("slug") << u"worker-10-0-0-7"_s << u"worker-•••"_s;
    QTest::newRow("v6") << u"[fd00::12:7]:80 left"_s << u"••• left"_s;
    QTest::newRow("bare v6") << u"of fe80::1"_s << u"of •••"_s;
    QTest::newRow("time") << u"at 18:07:35."_s << u"at 18:07:35."_s;
    QTest::newRow("v6 like a time") << u"18:07:35::1"_s << u"•••"_s;
    QTest::newRow("C++") << u"std::string"_s << u"std::string"_s;
    QTest::newRow("URL") << u"by https://me:pw@db.corp/x y"_s << u"by ••• y"_s;
}

void TestWall::masksAddresses()
{
    QFETCH(QString, text);
    QTEST(withoutAddresses(text), "masked");
}

void TestWall::headsWithTheCause()
{
    RowsUpdate update;
    update.services = {service(u"a"_s)};
    QCOMPARE(headlineText(update, true, false).sign, InstanceState::Alive);
    QCOMPARE(headlineText(update, false, false).sign, InstanceState::Unchecked);
    update.services += service(u"b"_s, InstanceState::Broken);
    QCOMPARE(headlineText(update, true, false).sign, signOf(ServiceState::Degraded));
    QCOMPARE(headlineText(update, true, false).text, headlineOf(update).text);

    update.causes += Cause{.where = u"db.corp"_s, .degraded = {update.services.constLast().id()}};
    update.causes.last().isConfirmed = true;
    QCOMPARE(headlineText(update, true, false).text,
             causeText(update.causes.constFirst(), RegistryTitles()));
    QVERIFY(!headlineText(update, true, true).text.contains(u"db.corp"_s));
}

/// The verdict is given: on a busy machine, a session may not see that a short lease has run out.
void TestWall::keepsTheMeaningOfItsHeadline()
{
    QFETCH(QSize, size);
    RowsUpdate update;
    Cause &cause = update.causes.emplaceBack(Cause{.where = u"db7"_s});
    for (int i = 0; i < 4; ++i) {
        const QString name = u"live-events-transcoding-scheduler-fallback-%1"_s.arg(i);
        ServiceCounts &service = update.services.emplaceBack(
            ServiceCounts{m_nameSpace, name, {}, nativeLayout().id(Api::V3)});
        service.downSince = QDateTime::currentDateTimeUtc();
        service.counts.downServices = 1;
        update.counts += service.counts;
        cause.down += service.id();
        cause.members += Lifetime{.instance = PackedInstancePtr(Instance{.hostname = cause.where}),
                                  .exit = Exit::Expired};
    }
    const auto wall = this->wall(size);
    auto *headline = child<WallLine>(*wall, u"wallHeadline"_s);
    drainEvents();
    m_session->model().apply(std::make_shared<const RowsUpdate>(update));
    QStringList runs;
    for (const QList<PaintedText> all = paintedTexts(*headline); const PaintedText &run : all)
        runs += headline->rect().contains(run.rect.toRect()) ? run.text : u"<cut>"_s;
    QCOMPARE(runs.join(u' ').simplified(),
             u"4 services are down. All 4 instances on db7 expired."_s);
}

void TestWall::isReadFromAfar_data()
{
    QTest::addColumn<QSize>("size");
    QTest::newRow("projector") << projector;
    QTest::newRow("full HD") << QSize(1920, 1080);
    QTest::newRow("4K") << QSize(3840, 2160);
    QTest::newRow("old projector") << QSize(1024, 768);
}

void TestWall::isReadFromAfar()
{
    QFETCH(QSize, size);
    QStringList services;
    for (int i = 0; i < 40; ++i)
        services += u"service-%1"_s.arg(i);
    QVERIFY(put(services));
    const auto wall = this->wall(size);
    Theme::apply(*qApp, Theme::Scheme::Light); // as when the desktop changes its style
    QCOMPARE(wall->size(), size);
    const QList<const WallTile *> tiles = tilesOf(*wall);
    QCOMPARE(tiles.size(), services.size());
    const int height = std::min(size.height(), size.width() * 9 / 16);
    QVERIFY(child<QLabel>(*wall, u"wallHeadline"_s)->font().pixelSize() * 32 >= height);
    for (const WallTile *tile : tiles) {
        QTRY_VERIFY2(tile->font().pixelSize() * 36 >= height,
                     qPrintable(QString::number(tile->font().pixelSize())));
        QVERIFY(wall->rect().contains(QRect(tile->mapTo(wall.get(), QPoint()), tile->size())));
    }
}

void TestWall::showsTheCrowdedCluster()
{
    CrowdedCluster cluster;
    QVERIFY2(cluster.start(), qPrintable(cluster.error()));
    const CrowdedWindow window;
    QVERIFY(window.open(cluster));
    const auto check = [&](const QSize &size) {
        Wall wall(window.session(), window.settings(), {}, nullptr);
        wall.setAttribute(Qt::WA_DeleteOnClose, false);
        wall.resize(size);
        wall.show();
        drainEvents();
        QCOMPARE(wall.size(), size);
        const QList<WallTile *> tiles = wall.findChildren<WallTile *>();
        QCOMPARE(tiles.size(), window.session().services().size());
        QSet<QString> titles;
        QMap<bool, int> typeSizes;
        QRegion taken;
        for (WallTile *tile : tiles) {
            const WallTile::Content &content = tile->content();
            const QRect top(0, 0, tile->width(), tile->height() / (content.isLarge ? 2 : 1));
            const QString title = textIn(paintedTexts(*tile), top);
            QVERIFY2(!title.contains(u'…') && !title.contains(u"<cut>"), qPrintable(title));
            QVERIFY2(!titles.contains(title), qPrintable(title));
            titles.insert(title);
            const bool isTrouble = content.state == InstanceState::Down
                                   || content.state == InstanceState::Late
                                   || content.state == InstanceState::Question;
            // On a busy machine the cluster may seem silent for a moment, and no state is known.
            QVERIFY2(content.isPale || content.isLarge == isTrouble, qPrintable(tile->text()));
            QVERIFY(content.isLarge || tile->text().contains(stateName(content.state)));
            QCOMPARE(tile->font().pixelSize(),
                     typeSizes.value(content.isLarge, tile->font().pixelSize()));
            typeSizes.insert(content.isLarge, tile->font().pixelSize());
            QVERIFY(tile->parentWidget()->rect().contains(tile->geometry()));
            QVERIFY(!taken.intersects(tile->geometry()));
            taken += tile->geometry();
        }
    };
    check({1024, 700});
    check({1920, 1080});
    cluster.killHost();
    cluster.crashService();
    QTRY_COMPARE(window.session().counts().downServices, 2);
    check({1024, 700});
    check({1920, 1080});
}

void TestWall::tellsOnlyHowLongAServiceIsDown()
{
    ServiceCounts down{.service = u"web"_s};
    down.counts.downServices = 1;
    down.lost = 10;
    down.downSince = QDateTime::currentDateTimeUtc().addSecs(-150);
    QCOMPARE(tileTexts(down).constFirst(), u"Down 2 min"_s);
    down.reasons = Reason::Stopped;
    QCOMPARE(tileTexts(down).constFirst(), u"Deregistered 2 min ago, was 10"_s);
}

void TestWall::tellsNamesakesApart()
{
    QCOMPARE(distinctPlaces({u"a / shop"_s, u"a / shop / eu"_s, u"a / shop / us"_s}),
             (QStringList{u"shop"_s, u"eu"_s, u"us"_s}));
    QCOMPARE(distinctPlaces({u"a (v2) / shop"_s, u"a (v3) / shop"_s}),
             (QStringList{u"(v2)"_s, u"(v3)"_s}));
    const QStringList swapped{u"a / b / c"_s, u"b / a / c"_s};
    QCOMPARE(distinctPlaces(swapped), swapped);
    QCOMPARE(distinctPlaces({u"•••"_s, u"•••"_s}), (QStringList{u"••• #1"_s, u"••• #2"_s}));
}

void TestWall::countsTheRest()
{
    QVERIFY(put({u"a"_s, u"b"_s, u"c"_s, u"d"_s, u"e"_s}));
    const auto wall = this->wall();
    QCOMPARE(tilesOf(*wall).size(), 5);

    QStringList services;
    for (int i = 0; i < 1995; ++i)
        services += u"service-%1"_s.arg(i, 4, 10, '0'_L1);
    QVERIFY(put(services));
    QVERIFY(m_cluster.put(Api::V3, u"services/%1/zombie/1"_s.arg(m_nameSpace), "{"));
    const auto isShown = [&](const QString &part) {
        return textIn(wall->findChild<WallTiles *>()).contains(part);
    };
    QTRY_VERIFY2(isShown(u"zombie"_s), qPrintable(textsIn(*wall).join(u'\n')));
    const QString others =
        u"and %1 more, all healthy"_s.arg(QLocale().toString(2001 - tilesOf(*wall).size()));
    QTRY_VERIFY2(isShown(others), qPrintable(textsIn(*wall).join(u'\n')));

    // To the next page, and back
    QTest::keyClick(wall.get(), Qt::Key_Right);
    QVERIFY(!isShown(u"zombie"_s) && isShown(u"with problems"_s));
    QTest::keyClick(wall.get(), Qt::Key_Left);
    QVERIFY(isShown(u"zombie"_s));
}

void TestWall::tellsWhatHappens()
{
    const auto wall = this->wall();
    const auto says = [&](const QString &text) {
        return textsIn(*wall).join(u'\n').contains(text);
    };
    QVERIFY(says(u"127.0.0.1:2379 / shop"_s));
    QVERIFY(wall->hasFocus() || wall->focusWidget() == wall.get());
    m_session->model().join({{.name = u"orders"_s,
                              .nameSpace = m_nameSpace,
                              .document = R"({"stage":"first"})",
                              .hostname = u"10.0.0.7"_s,
                              .port = 8080}});
    QTRY_VERIFY(says(u" / orders: 10.0.0.7:8080 joined"_s));
    QTRY_VERIFY(says(u"1 healthy"_s) && says(u"1 service · 1 instance · 1 node"_s));
    const Registration held = m_session->registry().registrations().first();
    m_session->registry().change(held.id, R"({"stage":"second"})");
    QTRY_VERIFY2(says(u"second"_s), qPrintable(textIn(wall.get())));

    // One key, and strangers see no address and no document
    QTest::keyClick(wall.get(), Qt::Key_M);
    QVERIFY(m_settings->masked.value());
    QVERIFY(says(u"an instance's document changed"_s));
    for (const char *secret : {"second", "10.0.0.7", "127.0.0.1", "8080"})
        QVERIFY2(!says(QString::fromLatin1(secret)), secret);
    m_session->model().leave({Instance{.key = held.key}});
    QTRY_VERIFY(says(u"an instance left"_s));
    QVERIFY(!says(u"10.0.0.7"_s));

    QVERIFY(put({u"web"_s}));
    const auto saysHealthy = [&] { return says(u"healthy"_s) || says(u"Healthy"_s); };
    QTRY_VERIFY(saysHealthy());
    m_session->setPaused(true);
    QTRY_VERIFY(says(u"Paused"_s) && !saysHealthy());
    m_session->setPaused(false);
    m_cluster.suspend(0);
    QTRY_VERIFY(says(u"Connection lost"_s) && !saysHealthy());
    m_cluster.resume(0);
    QTRY_VERIFY(saysHealthy());
}

void TestWall::staysPlain()
{
    QList<Service> services;
    for (const auto &[tag, text] : hostileTexts())
        services.append({.name = text.left(500), .nameSpace = m_nameSpace, .port = 80});
    const auto wall = this->wall(projector * 2);
    m_session->model().join(services);
    QTRY_VERIFY(m_session->services().size() > services.size() / 2);
    for (int page = 0; page < 10; ++page) {
        QTest::keyClick(wall.get(), Qt::Key_Right);
        QTest::keyClick(wall.get(), Qt::Key_M);
        for (const QLabel *label : wall->findChildren<QLabel *>()) {
            QCOMPARE(label->textFormat(), Qt::PlainText);
            QCOMPARE(harmIn(label->text()), QString());
        }
        wall->grab();
    }
}

void TestWall::comesAndGoesByItsKeys()
{
    MainWindow window(*m_settings);
    window.show();
    QSignalSpy connected(&window, &MainWindow::connected);
    window.connectTo(m_session->connection().toString());
    QVERIFY(connected.wait(hangLimit));

    for (const Qt::Key leaves : {Qt::Key_Escape, Qt::Key_F5}) {
        window.activateWindow();
        QTRY_COMPARE(QApplication::activeWindow(), &window);
        QTest::keyClick(&window, Qt::Key_F5);
        QPointer<Wall> wall = window.findChild<Wall *>();
        QVERIFY(wall && wall->isFullScreen());
        QTRY_COMPARE(QApplication::activeWindow(), wall.data());

        QTest::keyClick(wall, leaves);
        QTRY_VERIFY(!wall);
    }
}

void TestWall::captionsAreNeverHeartbeats()
{
    const auto change = [](const QString &key, const FieldChange &field) {
        return JournalEntry{.kind = JournalEntry::Kind::Changed,
                            .service = u"web"_s,
                            .key = key,
                            .difference = {.fields = {field}},
                            .registry = nativeLayout().id(Api::V3)};
    };
    const JournalEntry expiry{
        .kind = JournalEntry::Kind::Expired, .service = u"pay"_s, .key = u"p"_s};
    const auto shownAfter = [](const QList<JournalEntry> &entries) {
        Captions captions(nullptr);
        captions.add(entries, {});
        QStringList texts;
        for (const QList<WallLine *> lines = captions.findChildren<WallLine *>();
             const WallLine *line : lines)
            texts += line->text();
        texts.removeAll(QString());
        return texts;
    };
    QList<JournalEntry> stamps{expiry};
    QList<JournalEntry> counters{expiry};
    QList<JournalEntry> edits{expiry};
    const QList<FieldChange> ticks{
        {u"seen"_s, "1800000000123", "1800000005123"},
        {u"seen"_s, R"("2027-01-02T03:04:00Z")", R"("2027-01-02T03:04:05Z")"},
        {u"status"_s, R"("alive at 03:04:00")", R"("alive at 03:04:05")"},
        {u"requests"_s, "52001", "52417"}};
    for (int i = 0; i < 100; ++i) {
        stamps += change(QString::number(i), ticks.at(i % ticks.size()));
        counters +=
            change(u"k"_s, {i % 2 == 0 ? u"load"_s : u"memory"_s, "-1", QByteArray::number(i)});
        edits += change(QString::number(i), {u"weight"_s, "0", "5"});
    }
    QCOMPARE(shownAfter(stamps), shownAfter({expiry}));
    QCOMPARE(shownAfter(counters), shownAfter(counters.first(3)));
    // A version is a long number too, and a rollback changes it again.
    QCOMPARE(shownAfter({change(u"k"_s, {u"version"_s, R"("2.14.1")", R"("2.15.0")"}),
                         change(u"k"_s, {u"version"_s, R"("2.15.0")", R"("2.14.1")"})})
                 .size(),
             2);
    QCOMPARE(shownAfter(edits).size(), 3);
    QCOMPARE(shownAfter(edits).constFirst(), shownAfter({expiry}).constFirst());
}

QTEST_MAIN(TestWall)

} // namespace WallTests

#include "tst_wall.moc"
