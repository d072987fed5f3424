// SPDX-License-Identifier: MIT
// clazy:excludeall=lambda-in-connect
#include "base/jsonpath.h"
#include "editsfixture.h"
#include "layout/editrules.h"
#include "model/base/savefile.h"
#include "registryaccess.h"
#include "seededrandom.h"
#include "testmain.h"
#include "volume.h"

#include <QDir>
#include <QScopeGuard>

#include <fcntl.h>
#include <unistd.h>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace RewritesTests {

using Action = Edit::Action;

QByteArray field(const QByteArray &document, QStringView path)
{
    return Json::valueAt(document, path).toByteArray();
}

/// Counts up fields of its instance by compare-and-swap, and notices if a count is taken back.
class Owner : public QObject
{
public:
    Owner(const QString &connection, Instance instance, QStringList fields, int pause)
        : m_client(ConnectionString::parse(connection).value())
        , m_instance(std::move(instance))
        , m_fields(std::move(fields))
        , m_pause(pause)
    {
        beat();
    }

    int beats() const { return m_beats; }
    bool hasLostAField() const { return m_hasLostAField; }
    [[nodiscard]] bool awaitBeat()
    {
        return eventually([this, seen = m_beats] { return m_beats > seen + 1; });
    }
    [[nodiscard]] bool stop() ///< after its write, and a last check
    {
        m_isStopping = true;
        return eventually([this] { return m_hasStopped; });
    }

private:
    void beat()
    {
        currentInstance(m_client, m_instance)
            | then(this, [this](const Result<std::optional<Instance>> &found) {
                  m_hasStopped = !found || !*found || !isOurs(**found);
                  if (m_hasStopped)
                      return;
                  Instance next = **found;
                  for (const QString &path : m_fields) {
                      m_hasLostAField |= field(next.document, path).toInt() != m_beats;
                      next.document =
                          withField(next, path, QByteArray::number(m_beats + 1)).value();
                  }
                  m_hasStopped = m_isStopping;
                  if (!m_hasStopped)
                      write({seenEntry(**found), next.document});
              });
    }

    bool isOurs(const Instance &found) const
    {
        return found.lease == m_instance.lease && found.host == m_instance.host
               && field(found.document, u"pid") == field(m_instance.document, u"pid")
               && (found.api == Api::V2 || found.createRevision == m_instance.createRevision);
    }

    void write(const Swap &swap)
    {
        RegistryAccess::swap(m_client, m_instance.registry, swap)
            | then(this, [this](const Result<Swapped> &swapped) {
                  m_beats += swapped && swapped->outcome == Swapped::Outcome::Done;
                  QTimer::singleShot(m_pause, this, [this] { beat(); });
              });
    }

    Registry m_client;
    const Instance m_instance;
    const QStringList m_fields;
    const int m_pause; ///< in milliseconds
    int m_beats = 0;
    bool m_hasLostAField = false;
    bool m_isStopping = false;
    bool m_hasStopped = false;
};

/// Changes to an instance whose owner rewrites its document with every heartbeat. The layouts
/// declare `beat` as noise, but not `load`.
class TestRewrites : public EditsTest
{
    Q_OBJECT
private Q_SLOTS:
    void initTestCase() { QVERIFY(startEtcd()); }
    void init();
    void cleanup() { close(); }
    void succeedsInProduction();
    void reportsTheSameField();
    void keepsAnEditThatStands();
    void weightsATraefikServer();
    void commandsTolerateNoise_data() { stores(); }
    void commandsTolerateNoise();
    void commandsOutrunAnOwner();
    void restoresWhatWasDeleted();
    void undrainsAcrossHeartbeats();
    void racesWithAnOwner_data() { stores(); }
    void racesWithAnOwner();

private:
    enum class Fate { Lives, Expires, NewLease, NewKey, NewAddress };

    /// Registers the only instance of a new service. A drain deletes it if the layout is "pool".
    Instance put(const QString &layout = u"fleet"_s);
    void rewrite(const Instance &instance, const QString &path, const QByteArray &json);
    void end(const Instance &instance, Fate fate);
    EditRequest request(Action action, const Instance &seen) const;
    void race(QRandomGenerator &random);

    int m_services = 0;
};

void TestRewrites::init()
{
    ApiTest::init();
    QVERIFY(QDir().mkpath(userLayoutFolder()));
    for (const auto &[name, drain] : {std::pair(u"fleet"_s, uR"("field":"/state","value":"off")"_s),
                                      std::pair(u"pool"_s, uR"("delete":true)"_s)}) {
        const QString file = uR"({"name":"%1","root":"/%1","key":"{service}/{instance}",
            "fields":{"/host":"string","/port":"integer","/weight":"integer?","/state":"string?"},
            "host":"/host","port":"/port","write":{"host":"{host}","port":"{port}"},
            "noise":["/beat"],"weight":{"field":"/weight"},"drain":{%2},
            "drained":[{"if":{"/state":"off"}}]})"_s.arg(name, drain);
        QCOMPARE(saveFile(u"%1/%2.json"_s.arg(userLayoutFolder(), name), file.toUtf8()), QString());
    }
    reloadLayouts();
    QCOMPARE(layoutFileErrors(), QStringList());
}

Instance TestRewrites::put(const QString &layout)
{
    const QString key =
        u"/%1/web%2/a"_s.arg(layout).arg(++m_services).mid(m_api == Api::V2 ? 1 : 0);
    m_etcd->put(m_api, key, R"({"host":"h","port":1,"pid":1,"weight":1,"beat":0,"load":0})", 600);
    return current({.key = key,
                    .api = m_api,
                    .registry = layoutOf(RegistryId(m_api, layout)).id(m_api)})
        .value();
}

void TestRewrites::rewrite(const Instance &instance, const QString &path, const QByteArray &json)
{
    const Instance now = current(instance).value();
    QVERIFY(await(m_session->registry().replace(now, withField(now, path, json).value())));
}

EditRequest TestRewrites::request(Action action, const Instance &seen) const
{
    EditRequest request{.action = action, .instances = {seen}, .weight = 5};
    if (action == Action::Edit)
        request.value = withField(seen, u"zone"_s, "7"_ba).value();
    return request;
}

void TestRewrites::succeedsInProduction()
{
    QVERIFY(openStored(Api::V3, u"&layout=fleet"_s));
    m_session->setGuards({.isProduction = true});
    for (int round = 0; round < volume(2, 10); ++round) {
        const Instance first = put();
        QTRY_VERIFY(m_session->model().row(first));
        Owner owner(m_connection, first, {u"load"_s}, 10);
        for (const Action action : {Action::Edit, Action::Weight, Action::Drain}) {
            const Instance seen = current(first).value();
            QVERIFY(owner.awaitBeat());
            const EditPlan plan = planned(request(action, seen));
            QVERIFY(owner.awaitBeat());
            const EditStep step = applied(plan);
            QVERIFY2(step.status == Status::Done, qPrintable(step.message));
            QVERIFY(step.edit.before != plan.steps.first().edit.before);
            QCOMPARE(edits().lastEdit()->before, step.edit.before);
            QCOMPARE(edits().lastEdit()->after, step.result->document);
        }
        const Instance seen = current(first).value();
        QVERIFY(seen.isDrained && field(seen.document, u"zone") == "7");
        QVERIFY(owner.awaitBeat());
        QVERIFY(!errorOf(m_session->model().leave({seen}, consent())));
        QVERIFY(!current(seen));
        QVERIFY(owner.stop() && !owner.hasLostAField());
        QTRY_COMPARE(edits().lastEdit()->state, Edit::State::Done);
        QCOMPARE(field(*edits().lastEdit()->before, u"load").toInt(), owner.beats());
        QTRY_COMPARE(ownChangesOf(first.service), 4);
    }
}

void TestRewrites::reportsTheSameField()
{
    QVERIFY(openStored(Api::V3));
    const Instance seen = put();
    const EditRequest edit{.instances = {seen},
                           .value = withField(seen, u"weight"_s, "2"_ba).value()};
    const EditPlan weight = planned(request(Action::Weight, seen));
    rewrite(seen, u"weight"_s, "3");
    for (const EditStep &step : {applied(weight), applied(planned(edit))}) {
        QCOMPARE(step.status, Status::Conflict);
        QVERIFY2(step.message.contains("changed weight"_L1), qPrintable(step.message));
        QCOMPARE(step.current, valueOf(seen));
        QCOMPARE(step.found->modRevision, current(seen)->modRevision);
    }
    QCOMPARE(field(valueOf(seen), u"weight"), "3");
}

void TestRewrites::keepsAnEditThatStands()
{
    QVERIFY(openStored(Api::V3, u"&layout=fleet"_s));
    const Instance kept = put(), reverted = put();
    QCOMPARE(applied(planned(request(Action::Edit, kept))).status, Status::Done);
    QCOMPARE(applied(planned(request(Action::Edit, reverted))).status, Status::Done);
    rewrite(kept, u"load"_s, "1");
    rewrite(reverted, u"zone"_s, "8");
    QTRY_COMPARE(edits().editor().edits().constLast().state, Edit::State::Overwritten);
    QCOMPARE(edits().lastEdit()->key, kept.key);
    QCOMPARE(undoLast().status, Status::Done);
    QCOMPARE(valueOf(kept), withField(kept, u"load"_s, "1"_ba).value());
}

void TestRewrites::weightsATraefikServer()
{
    QVERIFY(openStored(Api::V3));
    const QString directory = u"traefik/http/services/web/loadbalancer/servers/0/"_s;
    const auto putUrl = [&](const char *url) {
        return m_etcd->put(Api::V3, directory + "url"_L1, url);
    };
    QVERIFY(putUrl("http://h:1"));
    const Instance seen =
        current({.key = directory + "url"_L1, .api = Api::V3, .registry = {Api::V3, u"traefik"_s}})
            .value();
    EditPlan plan = planned(request(Action::Weight, seen));
    QVERIFY(putUrl("http://h:1"));
    QCOMPARE(applied(plan).status, Status::Done);
    plan = planned(request(Action::Drain, seen));
    QVERIFY(putUrl("http://h:2"));
    QCOMPARE(applied(plan).status, Status::Conflict);
    QCOMPARE(m_etcd->get(Api::V3, directory + "weight"_L1), "5"_ba);
}

void TestRewrites::commandsTolerateNoise()
{
    QFETCH(Api, api);
    QVERIFY(openStored(api, u"&layout=fleet&heartbeat=100"_s));
    const int terminal = posix_openpt(O_RDWR | O_NOCTTY);
    QVERIFY(terminal >= 0 && grantpt(terminal) == 0 && unlockpt(terminal) == 0);
    const auto closeTerminal = qScopeGuard([terminal] { ::close(terminal); });
    for (const QString &path : {u"beat"_s, u"load"_s}) {
        for (const QString &line :
             {u"edit %1 --field zone=7"_s, u"weight %1 5"_s, u"drain %1"_s, u"leave %1"_s}) {
            const Instance seen = put();
            const auto cli = command(line.arg(seen.service));
            cli->setStandardInputFile(QString::fromLocal8Bit(ptsname(terminal)));
            cli->start();
            QTRY_VERIFY(cli->errorSoFar().contains("[y/N]")
                        || cli->state() == QProcess::NotRunning);
            QVERIFY2(cli->state() == QProcess::Running, cli->errorSoFar());
            rewrite(seen, path, "1");
            const QByteArray theirs = valueOf(seen);
            QCOMPARE(::write(terminal, "y\n", 2), 2);
            const bool isLeave = line.startsWith("leave"_L1);
            const bool succeeds = path == "beat"_L1 || (isLeave && api == Api::V3);
            if (succeeds && api == Api::V2 && !isLeave) { // it would wait for the owner's reaction
                QTRY_VERIFY(valueOf(seen) != theirs);
            } else {
                QVERIFY2(cli->end().status() == (succeeds ? 0 : 3), line.toUtf8() + cli->error);
                QCOMPARE(valueOf(seen) != theirs, succeeds);
            }
            QCOMPARE(field(valueOf(seen), path), isLeave && succeeds ? "" : "1");
        }
    }
}

void TestRewrites::commandsOutrunAnOwner()
{
    QVERIFY(openStored(Api::V3, u"&layout=fleet&heartbeat=100"_s));
    for (int round = 0; round < volume(2, 10); ++round) {
        const Instance seen = put();
        Owner owner(m_connection, seen, {u"beat"_s}, 10);
        for (const QString &line : {u"edit %1 --field zone=7"_s, u"weight %1 5"_s, u"drain %1"_s,
                                    u"undrain %1"_s, u"leave %1"_s})
            QVERIFY2(run(line.arg(seen.service) + " --yes"_L1) == 0, line.toUtf8() + m_error);
        QVERIFY(!current(seen));
        QVERIFY(owner.stop() && !owner.hasLostAField());
    }
}

void TestRewrites::restoresWhatWasDeleted()
{
    QVERIFY(openStored(Api::V3));
    for (const Action action : {Action::Delete, Action::Drain}) {
        Instance seen = put(u"pool"_s);
        QVERIFY(m_etcd->put(Api::V3, seen.key, seen.document)); // no owner need be awaited
        seen = current(seen).value();
        const EditPlan drain = planned(request(Action::Drain, seen));
        rewrite(seen, u"load"_s, "1");
        const QByteArray newest = valueOf(seen);
        QVERIFY(action == Action::Drain ? applied(drain).status == Status::Done
                                        : !errorOf(m_session->model().leave({seen})));
        QVERIFY(!current(seen));
        QCOMPARE(undoLast().status, Status::Done);
        QCOMPARE(valueOf(seen), newest);
    }
}

/// The drain of Kratos removes the address, by which a registration is recognised.
void TestRewrites::undrainsAcrossHeartbeats()
{
    QVERIFY(openStored(Api::V3));
    const Instance key{
        .key = u"/microservices/web/a"_s, .api = Api::V3, .registry = {Api::V3, u"kratos"_s}};
    const QByteArray value = "{'id':'a','name':'web','endpoints':['grpc://h:9']}";
    QVERIFY(m_etcd->put(Api::V3, key.key, QByteArray(value).replace('\'', '"')));
    int beats = 0;
    const auto applyAfterBeats = [&](const EditRequest &change) {
        rewrite(key, u"time"_s, QByteArray::number(++beats));
        const EditPlan plan = planned(change);
        rewrite(key, u"time"_s, QByteArray::number(++beats));
        return applied(plan).status;
    };
    for (const bool undoes : {false, true}) {
        QCOMPARE(applyAfterBeats(request(Action::Drain, *current(key))), Status::Done);
        QVERIFY(current(key)->isDrained);
        QCOMPARE(applyAfterBeats(undoes ? edits().undoRequest(*edits().lastEdit())
                                        : request(Action::Undrain, *current(key))),
                 Status::Done);
        QCOMPARE(current(key)->url, u"grpc://h:9"_s);
        QCOMPARE(field(valueOf(key), u"time").toInt(), beats);
    }
}

/// A v2 key has no identity, so there every successor has another process ID or address.
void TestRewrites::end(const Instance &instance, Fate fate)
{
    const bool isV2 = m_api == Api::V2;
    QByteArray value = instance.document;
    if (fate == Fate::NewAddress)
        value.replace("\"port\":1", "\"port\":2");
    else if (isV2)
        value.replace("\"pid\":1", "\"pid\":2");
    if (fate == Fate::Expires && !isV2)
        m_etcd->post(u"/v3/lease/revoke"_s, {{u"ID"_s, QString::number(instance.lease)}});
    else if (fate == Fate::Expires || fate == Fate::NewKey)
        m_etcd->remove(m_api, instance.key);
    if (fate != Fate::Expires)
        QVERIFY(isV2 || fate == Fate::NewLease
                    ? m_etcd->put(m_api, instance.key, value, 600)
                    : RawKeys::put(*m_etcd, instance.key.toUtf8(), value, instance.lease));
}

void TestRewrites::race(QRandomGenerator &random)
{
    const Action action =
        std::array{Action::Edit, Action::Weight, Action::Drain, Action::Delete}.at(
            random.bounded(4));
    const Fate fate = random.bounded(2) == 0 ? Fate::Lives : Fate(random.bounded(1, 5));
    const bool isWindow = action == Action::Delete || random.bounded(3) > 0;
    const bool isOnlyNoise = random.bounded(2) == 0, deletes = random.bounded(2) == 0;
    const int pause = random.bounded(4, 12), delay = random.bounded(-8, 12);
    const int thinking = random.bounded(20);

    const Instance seen = put(deletes ? u"pool"_s : u"fleet"_s);
    Owner owner(m_connection, seen,
                isOnlyNoise ? QStringList{u"beat"_s} : QStringList{u"beat"_s, u"load"_s}, pause);
    QVERIFY(owner.awaitBeat());
    std::optional<QByteArray> left; // at the key by its fate
    const auto meetFate = [&] {
        end(seen, fate);
        left = m_etcd->get(m_api, seen.key).value_or(QByteArray());
    };
    // In the other cases, the plan that the user confirms can be one for the successor.
    const bool knowsItsTarget = action != Action::Edit && isWindow && m_api == Api::V3;
    if (fate != Fate::Lives && delay < -4 && knowsItsTarget)
        meetFate();
    EditPlan plan;
    if (action != Action::Delete)
        plan = isWindow ? planned(request(action, seen))
                        : await(edits().editor().plan(request(action, seen))).value();
    QTest::qWait(thinking);
    const QObject context;
    if (fate != Fate::Lives && !left && delay < 0)
        meetFate();
    else if (fate != Fate::Lives && !left)
        QTimer::singleShot(delay, &context, meetFate);
    const bool isDone = action == Action::Delete ? !errorOf(m_session->model().leave({seen}))
                                                 : applied(plan).status == Status::Done;
    if (fate != Fate::Lives) {
        QTRY_VERIFY(left);
        QVERIFY(owner.stop());
        QCOMPARE(valueOf(seen), *left);
        QCOMPARE(left->isEmpty(), fate == Fate::Expires);
        QVERIFY(!left->contains("zone") && !left->contains("off") && !left->contains(":5"));
        return;
    }
    QVERIFY(isDone || !(isOnlyNoise || (isWindow && m_api == Api::V3)));
    const bool isGone =
        isDone && (action == Action::Delete || (action == Action::Drain && deletes));
    const auto hasOurField = [&] {
        const QByteArray value = valueOf(seen);
        return value.contains("zone") || value.contains("off") || field(value, u"weight") == "5";
    };
    QCOMPARE(!current(seen), isGone);
    QCOMPARE(hasOurField(), isDone && !isGone);
    if (isDone && action == Action::Drain && deletes)
        QVERIFY(field(*edits().lastEdit()->before, u"beat").toInt() >= owner.beats());
    if (isDone && !isGone && action != Action::Drain && (isOnlyNoise || m_api == Api::V3)) {
        QVERIFY(owner.awaitBeat());
        QCOMPARE(undoLast().status, Status::Done);
        QVERIFY(!hasOurField());
    }
    QVERIFY(owner.stop());
    QVERIFY(!owner.hasLostAField());
}

/// An edit never loses the owner's field, recreates an expired key, or touches a successor.
void TestRewrites::racesWithAnOwner()
{
    QFETCH(Api, api);
    QVERIFY(openStored(api));
    QRandomGenerator random = seededRandom();
    for (int round = 0; round < volume(20, 120) && !QTest::currentTestFailed(); ++round) {
        race(random);
        if (QTest::currentTestFailed())
            qWarning("in round %d", round);
    }
}

QTEST_GUILESS_MAIN(TestRewrites)

} // namespace RewritesTests

#include "tst_rewrites.moc"
