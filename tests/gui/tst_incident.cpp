// SPDX-License-Identifier: MIT
#include "gui/browser/browser.h"
#include "gui/browser/instancepanel.h"
#include "gui/browser/joindialog.h"
#include "gui/browser/servicetree.h"
#include "gui/document/documentview.h"
#include "gui/edit/confirmdialog.h"
#include "gui/problems/monitoringdialog.h"
#include "gui/style/theme.h"
#include "gui/wall/walltile.h"
#include "gui/widgets/chip.h"
#include "gui/widgets/fieldmessage.h"
#include "gui/window/mainwindow.h"
#include "layout/nativelayout.h"
#include "model/rows/registrytitles.h"
#include "model/rows/servicestate.h"
#include "model/session/session.h"
#include "model/session/settings.h"
#include "referencecluster.h"
#include "testmain.h"
#include "waiting.h"
#include "widgets.h"

#include <QApplication>
#include <QComboBox>
#include <QSpinBox>
#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace IncidentTests {

/// What an operator sees of a cluster with several registries, without any click.
class TestIncident : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void init();
    void cleanup();
    void seesACrashAndTheRecovery();
    void showsBothStoresAndLaterRegistries();
    void joinsTheRegistryInUse();
    void warnsOfHidingADnsRecord();
    void remembersARegistryThatIsEmptyNow();

private:
    bool open(const QString &connection);
    Session &session() const { return *m_window->session(); }
    template <typename Widget>
    Widget &the() const
    {
        return *child<Widget>(*m_window, {});
    }
    QString stateOfService(const ServiceId &id) const;
    QStringList groups() const;
    bool trigger(const QString &id) const;

    std::unique_ptr<QTemporaryDir> m_folder;
    std::unique_ptr<Settings> m_settings;
    std::unique_ptr<MainWindow> m_window;
};

static ServiceId payment()
{
    return {{Api::V3, u"kratos"_s}, {}, u"payment"_s};
}

constexpr auto paymentKey = "/microservices/payment/1"_L1;
constexpr char paymentValue[] =
    R"({"id":"1","name":"payment","version":"v7","endpoints":["grpc://127.0.0.1:90"]})";

void TestIncident::init()
{
    Theme::apply(*qApp, Theme::Scheme::Light);
    m_folder = std::make_unique<QTemporaryDir>();
}

void TestIncident::cleanup()
{
    m_window.reset();
    m_settings.reset();
}

/// Starts the program again.
bool TestIncident::open(const QString &connection)
{
    cleanup();
    m_settings = std::make_unique<Settings>(m_folder->filePath(u"settings.ini"_s));
    m_settings->journalIsKept.set(false);
    m_window = std::make_unique<MainWindow>(*m_settings);
    m_window->show();
    m_window->connectTo(connection);
    if (!eventually([this] { return m_window->session() != nullptr; }))
        return false;
    session().health().setDevelopment(false); // although the instances are on this machine
    const QFuture<void> applied = session().flush();
    return eventually(
        [&] { return applied.isFinished() && session().isComplete() && session().knowsPast(); });
}

QString TestIncident::stateOfService(const ServiceId &id) const
{
    const ServiceCounts *service = findService(session().services(), id);
    return service ? stateWord(stateOf(*service)) : u"absent"_s;
}

QStringList TestIncident::groups() const
{
    const RegistryTitles titles(session().services());
    QStringList names;
    for (const RegistryId registry : titles.registries()) {
        const QModelIndex row = the<SessionPage>().session()->model().find({u""_s, {}, registry});
        names += row.row() > 0 ? row.data().toString() : titles.registry(registry);
    }
    return names;
}

bool TestIncident::trigger(const QString &id) const
{
    auto *action = child<QAction>(*m_window, id + "Action"_L1);
    const bool isEnabled = action->isEnabled();
    action->trigger();
    return isEnabled;
}

void TestIncident::seesACrashAndTheRecovery()
{
    constexpr int all = 3 * ReferenceCluster::instancesPerLayout;
    constexpr int size = ReferenceCluster::instancesPerService;
    ReferenceCluster cluster;
    QVERIFY2(cluster.start(), qPrintable(cluster.error()));
    QList<qsizetype> victims; // far below the rows on screen
    for (qsizetype i = 0; i < all; ++i) {
        if (cluster.instances().at(i).layout == "kratos"_L1
            && cluster.instances().at(i).service == payment().name) {
            victims.append(i);
            QVERIFY(cluster.stopInstance(i) && cluster.restartInstance(i, 15s));
        }
    }
    QVERIFY(open(cluster.connectionString()));
    QCOMPARE(groups(), (QStringList{u"go-zero"_s, u"Kratos"_s, u"etcd-registry"_s}));
    QTRY_COMPARE(session().counts()[InstanceState::Alive], all);

    for (const qsizetype i : std::as_const(victims))
        cluster.crashInstance(i);
    QVERIFY(cluster.stopInstance(0));
    QTRY_COMPARE(stateOfService(payment()), u"degraded"_s);
    QTRY_COMPARE(stateOfService(payment()), u"down"_s);
    const auto journaled = [this](JournalEntry::Kind kind) {
        return int(std::ranges::count(session().journal().entries(), kind, &JournalEntry::kind));
    };
    QTRY_COMPARE(journaled(JournalEntry::Kind::Expired), size);
    QCOMPARE(journaled(JournalEntry::Kind::Late), size);
    QCOMPARE(journaled(JournalEntry::Kind::Left), 1);
    QCOMPARE(session().counts().shortServices, 0);

    QVERIFY(open(cluster.connectionString()));
    const auto chips = m_window->findChildren<Chip *>();
    Chip *down =
        *std::ranges::find(chips, StateFilter::value_type(InstanceState::Down), &Chip::state);
    QCOMPARE(down->accessibleName(), u"1 down"_s);
    down->click();
    QCOMPARE(the<InstancePanel>().model().rowCount(), size);
    the<Browser>().choose(Scope::of(payment()));
    const QRegularExpression outage(u"payment.*Down for .*, was 10"_s);
    QVERIFY(
        the<ServiceTree>().currentIndex().data(Qt::AccessibleTextRole).toString().contains(outage));
    QVERIFY(the<DocumentView>().toPlainText().contains(payment().name));
    QVERIFY(!child<QAction>(*m_window, u"leaveAction"_s)->isEnabled());
    child<QAction>(*m_window, u"presentAction"_s)->trigger();
    QTRY_VERIFY(
        std::ranges::any_of(m_window->findChildren<WallTile *>(), [&](const WallTile *tile) {
            return tile->text().contains(QRegularExpression(uR"(payment.*Down \d)"_s))
                   && tile->content().state == InstanceState::Down;
        }));

    for (const qsizetype i : std::as_const(victims))
        QVERIFY(cluster.restartInstance(i));
    QTRY_COMPARE(session().counts()[InstanceState::Alive], all - 1);
    QCOMPARE(stateOfService(payment()), u"healthy"_s);
    QCOMPARE(the<InstancePanel>().model().rowCount(), 0);
}

void TestIncident::showsBothStoresAndLaterRegistries()
{
    EtcdCluster etcd;
    QVERIFY2(etcd.start(), qPrintable(etcd.error()));
    if (!etcd.servesV2())
        QSKIP("This etcd does not serve the v2 API");
    const auto [key, value] = nativeLayout().encode({.name = u"web"_s, .port = 80}).value();
    QVERIFY(etcd.put(Api::V2, key, value) && etcd.put(Api::V3, key, value));
    QVERIFY(open(etcd.connectionString()));
    const QStringList native{u"etcd-registry (v2)"_s, u"etcd-registry (v3)"_s};
    QCOMPARE(groups(), native);

    QVERIFY(etcd.put(Api::V3, paymentKey, paymentValue));
    QTRY_VERIFY(groups().contains("Kratos"_L1));
    QCOMPARE(the<InstancePanel>().model().fields(), QStringList{u"version"_s});
    the<Browser>().setScope(Scope::of(payment()));
    QVERIFY(trigger(u"hideRegistry"_s));
    QTRY_COMPARE(session().rows().size(), 2);
    QCOMPARE(stateOfService(payment()), u"absent"_s);
    QVERIFY(open(etcd.connectionString()));
    QCOMPARE(groups(), native);

    session().model().leave({*session().rows().last().instance});
    QTRY_COMPARE(session().rows().size(), 1);
    QVERIFY(etcd.get(Api::V2, key) && !etcd.get(Api::V3, key));

    QVERIFY(open(etcd.connectionString(u"?layout=kratos"_s)));
    QCOMPARE(groups(), QStringList{u"Kratos"_s});
    const QByteArray member =
        R"({"conn_url":"postgres://127.0.0.1:1/p","api_url":"http://127.0.0.1:2","state":"running"})";
    QVERIFY(etcd.put(Api::V2, u"service/db/members/a"_s, member));
    QVERIFY(open(etcd.connectionString(u"?layout=patroni"_s)));
    QCOMPARE(groups(), QStringList{u"Patroni"_s});
    QVERIFY(open(etcd.connectionString(u"/shop"_s)));
    QCOMPARE(groups(), QStringList());
}

void TestIncident::joinsTheRegistryInUse()
{
    EtcdCluster etcd;
    QVERIFY2(etcd.start(), qPrintable(etcd.error()));
    QVERIFY(etcd.put(Api::V3, paymentKey, paymentValue));
    QVERIFY(open(etcd.connectionString()));
    child<QAction>(*m_window, u"joinAction"_s)->trigger();
    const JoinDialog &dialog = the<JoinDialog>();
    child(dialog, u"name"_s)->setText(u"trial"_s);
    child(dialog, u"port"_s)->setText(u"91"_s);
    auto *selector = child<QComboBox>(dialog, u"registry"_s);
    const auto key = [&] { return child<QLabel>(dialog, u"key"_s)->text(); };
    QVERIFY(selector->isVisible());
    QCOMPARE(selector->currentText(), u"Kratos"_s);
    QTest::keyClick(selector, Qt::Key_Down);
    QVERIFY(key().startsWith("services/trial/"_L1));
    QTest::keyClick(selector, Qt::Key_Up);
    const QString written = key();
    QVERIFY(written.startsWith("/microservices/trial/"_L1));
    button(dialog, u"Join"_s)->click();
    const ServiceId trial{payment().registry, {}, u"trial"_s};
    QTRY_COMPARE(stateOfService(trial), u"healthy"_s);
    QVERIFY(etcd.get(Api::V3, written));

    session().model().leave({*session().rows().last().instance});
    QTRY_COMPARE(session().rows().size(), 1);
    QCOMPARE(stateOfService(trial), u"absent"_s);
}

void TestIncident::warnsOfHidingADnsRecord()
{
    EtcdCluster etcd;
    QVERIFY2(etcd.start(), qPrintable(etcd.error()));
    QVERIFY(etcd.put(Api::V3, u"/skydns/test/shop/db"_s, R"({"host":"127.0.0.3"})"));
    QVERIFY(open(etcd.connectionString()));
    QCOMPARE(session().counts()[InstanceState::Alive], 1); // permanent keys are normal there
    child<QAction>(*m_window, u"joinAction"_s)->trigger();
    child(the<JoinDialog>(), u"name"_s)->setText(u"db.shop.test"_s);
    QCOMPARE(child<FieldMessage>(*m_window, u"nameMessage"_s)->kind(), FieldMessage::Kind::Warning);
}

void TestIncident::remembersARegistryThatIsEmptyNow()
{
    EtcdCluster etcd;
    QVERIFY2(etcd.start(), qPrintable(etcd.error()));
    QVERIFY(etcd.put(Api::V3, paymentKey, paymentValue));
    QVERIFY(open(etcd.connectionString()));
    the<Browser>().setScope(Scope::of(payment()));
    QVERIFY(trigger(u"required"_s));
    child<QSpinBox>(the<MonitoringDialog>(), u"minimum"_s)->setValue(2);
    button(the<MonitoringDialog>(), u"Save"_s)->click();
    QTRY_COMPARE(stateOfService(payment()), u"degraded"_s);
    QVERIFY(etcd.remove(Api::V3, paymentKey));
    QTRY_COMPARE(session().rows().size(), 0);

    QVERIFY(open(etcd.connectionString()));
    QTRY_COMPARE(stateOfService(payment()), u"down"_s);
    QCOMPARE(the<InstancePanel>().model().rowCount(), 1);
    QCOMPARE(the<InstancePanel>().model().row(0).instance->document(), QByteArray(paymentValue));
    QVERIFY(trigger(u"accept"_s)); // it says first what that does, and keeps the minimum
    button(the<ConfirmDialog>(), u"Accept as normal"_s)->click();
    QTRY_COMPARE(the<InstancePanel>().model().rowCount(), 0);
    QCOMPARE(stateOfService(payment()), u"down"_s);
    QVERIFY(trigger(u"required"_s));
    the<MonitoringDialog>().propose(MonitoringDialog::Setting::Default);
    button(the<MonitoringDialog>(), u"Save"_s)->click();
    QVERIFY(open(etcd.connectionString()));
    QCOMPARE(stateOfService(payment()), u"absent"_s);
}

QTEST_MAIN(TestIncident)

} // namespace IncidentTests

#include "tst_incident.moc"
