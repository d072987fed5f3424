// SPDX-License-Identifier: MIT
#include "everywindow.h"

#include "await.h"
#include "base/jsonedit.h"
#include "demo/demosession.h"
#include "gui/browser/browser.h"
#include "gui/browser/filterfield.h"
#include "gui/browser/instancepanel.h"
#include "gui/browser/joindialog.h"
#include "gui/browser/leavedialog.h"
#include "gui/browser/servicetree.h"
#include "gui/compare/comparewindow.h"
#include "gui/connections/testdialog.h"
#include "gui/demo/missingetcd.h"
#include "gui/document/detailspanel.h"
#include "gui/document/inspectdialog.h"
#include "gui/edit/plandialog.h"
#include "gui/history/historyview.h"
#include "gui/history/timelineview.h"
#include "gui/keys/keytree.h"
#include "gui/keys/removaldialog.h"
#include "gui/keys/restoredialog.h"
#include "gui/overview/summaryview.h"
#include "gui/page/closedialog.h"
#include "gui/page/secretdialog.h"
#include "gui/page/secretprompter.h"
#include "gui/page/sessionpage.h"
#include "gui/problems/answers.h"
#include "gui/scenario/scenariodialog.h"
#include "gui/style/measures.h"
#include "gui/style/theme.h"
#include "gui/wall/wall.h"
#include "gui/widgets/noticebar.h"
#include "gui/widgets/tableview.h"
#include "gui/window/mainwindow.h"
#include "gui/window/pagetabs.h"
#include "layout/layoutdescription.h"
#include "layout/layouts.h"
#include "layout/semantics.h"
#include "model/base/translation.h"
#include "model/connections/profiles.h"
#include "model/session/session.h"
#include "model/session/settings.h"
#include "paths.h"
#include "plainhttp.h"
#include "process/etcdpackage.h"
#include "process/localetcd.h"
#include "waiting.h"
#include "widgets.h"

#include <QAction>
#include <QApplication>
#include <QJsonArray>
#include <QJsonDocument>
#include <QKeySequenceEdit>
#include <QMessageBox>
#include <QPlainTextEdit>
#include <QScreen>
#include <QSignalSpy>
#include <QTabWidget>
#include <QTest>
#include <QTreeWidget>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

namespace {

/// The dialog or box that was opened last, be it by another dialog.
QWidget *openDialog(const QWidget &window)
{
    QWidget *open = nullptr;
    for (QDialog *each : window.findChildren<QDialog *>()) {
        if (each->isVisible() && (!open || each->parentWidget() == open))
            open = each;
    }
    return open;
}

QString listFilledIn(const QWidget &dialog)
{
    const auto *list = dialog.findChild<QTreeWidget *>();
    return list && list->topLevelItemCount() > 0 ? list->topLevelItem(0)->text(0) : QString();
}

struct Step
{
    const char *name;
    std::function<void(MainWindow &)> open;
    bool waitsForList = false;
};

Step action(const char *name, const char *action, bool waitsForList = false)
{
    return {name,
            [action](MainWindow &window) {
                child<QAction>(window, QString::fromLatin1(action))->trigger();
            },
            waitsForList};
}

Step plan(const char *name, const char *id)
{
    return {name, [name, id](MainWindow &window) {
                const auto *offer = child<QAction>(window, QString::fromLatin1(id));
                if (!eventually([&] { return offer->isEnabled(); }))
                    qFatal("%s is disabled: %s", id, qPrintable(offer->toolTip()));
                action(name, id).open(window);
                if (auto *weight =
                        window.findChild<PlanDialog *>()->findChild<QLineEdit *>(u"weight"_s))
                    weight->setText(u"50"_s);
                if (!eventually([&] {
                        return child<QPushButton>(window, u"confirmButton"_s)->isEnabled();
                    }))
                    qFatal("nothing to do in %s", name);
            }};
}

void selectKratos(const MainWindow &window)
{
    window.findChild<Browser *>()->choose({});
    const InstanceModel &model = window.findChild<InstancePanel *>()->model();
    for (const Row &row : window.session()->rows()) {
        if (row.instance->service == "checkout"_L1) {
            const InstanceId id = row.instance->id(); // the rows change while waiting
            if (!eventually([&] { return model.find(id) >= 0; }))
                break;
            return window.findChild<InstancePanel *>()->select(id);
        }
    }
    qFatal("no instance of checkout");
}

void showSummary(const MainWindow &window, const QString &action, const QString &view)
{
    child<QAction>(window, action)->trigger();
    if (!eventually([&] { return child<SummaryView>(window, view)->model()->rowCount() > 1; }))
        qFatal("nothing in %s", qPrintable(view));
}

void showTab(const MainWindow &window, int tab)
{
    auto *tabs = window.findChild<QTabWidget *>();
    tabs->setCurrentIndex(tab);
    if (auto *table = tabs->currentWidget()->findChild<TableView *>())
        table->setCurrentIndex(table->model()->index(0, 0));
}

/// Instances of several frameworks, whose owners do different things about it.
void leaveOthers(MainWindow &window)
{
    QList<Instance> instances;
    QSet<QString> consequences;
    for (const LayoutDescription &layout : describedLayouts()) {
        const QString consequence = deleteConsequence({Api::V3, layout.name});
        if (layout.ifLeft.isEmpty() || consequences.contains(consequence))
            continue;
        consequences.insert(consequence);
        instances.append({.nameSpace = layout.title,
                          .service = u"orders"_s,
                          .key = u"/%1/orders/10.0.0.1:8080"_s.arg(layout.name),
                          .host = u"10.0.0.1:8080"_s,
                          .hasTtl = true,
                          .registry = {Api::V3, layout.name}});
    }
    (new LeaveDialog(*window.session(), instances, &window))->open();
}

/// Triggers an action of the Keys or Leases view as soon as it has something to act on.
void triggerWhenEnabled(const MainWindow &window, const QString &name)
{
    auto *action = child<QAction>(window, name);
    if (!eventually([&] { return action->isEnabled(); }))
        qFatal("%s is disabled", qPrintable(name));
    action->trigger();
    const auto *dialog = window.findChild<RemovalDialog *>();
    if (dialog
        && !eventually([&] { return dialog->removal().state() != Removal::State::Checking; }))
        qFatal("%s is not ready", qPrintable(name));
}

void clickWhenVisible(const MainWindow &window, const QString &name)
{
    auto *button = child<QPushButton>(window, name);
    if (!eventually([&] { return button->isVisible(); }))
        qFatal("%s is hidden", qPrintable(name));
    button->click();
}

void waitUntilVisible(const MainWindow &window, const QString &name)
{
    if (!eventually([&] { return child<QWidget>(window, name)->isVisible(); }))
        qFatal("%s is hidden", qPrintable(name));
}

void showKeyTree(MainWindow &window)
{
    child<QAction>(window, u"showKeysAction"_s)->trigger();
    child(window, u"keySearch"_s)->clear();
    auto *tree = window.findChild<KeyTree *>();
    if (!eventually([&] { return tree->model()->hasChildren(tree->model()->index(0, 0)); }))
        qFatal("no keys");
    tree->setCurrentIndex(tree->model()->index(0, 0));
}

/// The dialog reads nothing by itself, so the key need not exist.
void restoreAKey(MainWindow &window)
{
    const Entry earlier{
        .key = u"/config/gateway"_s, .value = "level: info\npassword: a\n", .modRevision = 812};
    const Entry current{
        .key = earlier.key, .value = "level: debug\npassword: b\n", .modRevision = 840};
    auto *keys = new ClusterKeys(*window.session());
    auto *dialog = new RestoreDialog(*keys, Api::V3, current, earlier, &window);
    keys->setParent(dialog);
    dialog->open();
}

void compareNameSpace(MainWindow &window)
{
    child<QAction>(window, u"compareAction"_s)->trigger();
    auto *compare = window.findChild<CompareWindow *>();
    const SourcePicker::Choice choice = child<SourcePicker>(*compare, u"sideA"_s)->choice();
    compare->choose(choice, {choice.kind, choice.tab, {}, {.nameSpace = u"shop"_s}});
    if (!eventually([&] { return compare->comparison().has_value(); }))
        qFatal("nothing was compared");
}

/// The details of an instance in a fixed state, below a notice that takes some of their room.
Step details(const char *name, InstanceState state)
{
    return {name, [state](MainWindow &window) {
                auto *panel = window.findChild<DetailsPanel *>();
                // Or it would restore the real state.
                window.session()->disconnect(panel);
                window.session()->model().disconnect(panel);
                Row row = window.findChild<InstancePanel *>()->currentRow().value();
                row.state = state;
                row.reach = Reach::Unreachable; // the longest sentence
                panel->setRow(row);
                window.tabs()->currentPage()->findChild<NoticeBar *>()->show(
                    DetailsPanel::tr("Showing last known value."), {}, {});
            }};
}

Step profileFold(const char *name, const char *fold)
{
    return {name, [fold](MainWindow &window) {
                child<QPushButton>(window, u"saveButton"_s)->click();
                child<QAbstractButton>(*openDialog(window), QString::fromLatin1(fold))->click();
                drainEvents();
            }};
}

/// What there is before a connection.
const QList<Step> &firstSteps()
{
    static const QList<Step> steps{
        {"start", [](MainWindow &) {}},
        {"start-failed",
         [](MainWindow &window) {
             QSignalSpy failed(&window, &MainWindow::connectingFailed);
             window.connectTo(u"127.0.0.1:1"_s);
             if (!failed.wait(hangLimit))
                 qFatal("Connecting to a closed port did not fail");
         }},
        {"profile",
         [](MainWindow &window) {
             child(window, u"connectionField"_s)->setText(u"https://10.0.0.1:2379/shop"_s);
             child<QPushButton>(window, u"saveButton"_s)->click();
         }},
        profileFold("profile-sign-in", "signIn"),
        profileFold("profile-tls", "tls"),
        profileFold("profile-route", "route"),
        profileFold("profile-more", "more"),
        action("signs", "signsAction"),
        action("shortcuts", "shortcutsAction"),
        {"shortcuts-taken",
         [](MainWindow &window) {
             child<QAction>(window, u"shortcutsAction"_s)->trigger();
             QTest::keyClick(window.findChild<QKeySequenceEdit *>(), Qt::Key_J,
                             Qt::ControlModifier);
         }},
        action("settings", "settingsAction"),
        action("find", "findAction"),
        action("about", "aboutAction"),
        action("compare-empty", "compareAction"),
        {"start-no-etcd",
         [](MainWindow &window) {
             window.findChild<MissingEtcd *>()->ask(
                 LocalEtcd::tr("etcd is not installed, or can't be run. %1")
                     .arg(howToInstallEtcd()));
         }},
        {"demo",
         [](MainWindow &window) {
             QSignalSpy connected(&window, &MainWindow::connected);
             window.startDemo();
             if (!connected.wait(hangLimit))
                 qFatal("no demo session");
         }},
    };
    return steps;
}

/// What there is with one.
const QList<Step> &laterSteps()
{
    static const QList<Step> steps{
        {"overview",
         [](MainWindow &window) { showSummary(window, u"showServicesAction"_s, u"overview"_s); }},
        {"hosts",
         [](MainWindow &window) { showSummary(window, u"showHostsAction"_s, u"hosts"_s); }},
        action("problems", "showProblemsAction"),
        action("nodes", "showNodesAction"),
        {"instances",
         [](MainWindow &window) {
             child<QAction>(window, u"showInstancesAction"_s)->trigger();
             window.findChild<InstancePanel *>()->enter();
         }},
        {"journal", [](MainWindow &window) { showTab(window, 0); }},
        {"held", [](MainWindow &window) { showTab(window, 1); }},
        action("join", "joinAction"),
        {"join-options",
         [](MainWindow &window) {
             child<QAction>(window, u"joinAction"_s)->trigger();
             child<QAbstractButton>(window, u"options"_s)->click();
         }},
        {"join-discard",
         [](MainWindow &window) {
             child<QAction>(window, u"joinAction"_s)->trigger();
             auto *dialog = window.findChild<JoinDialog *>();
             child(*dialog, u"name"_s)->setText(u"orders"_s);
             dialog->reject();
         }},
        action("inspect", "inspectAction"),
        action("leave", "leaveAction"),
        {"leave-others", leaveOthers},
        {"edit",
         [](MainWindow &window) {
             selectKratos(window);
             child<QAction>(window, u"editAction"_s)->trigger();
         }},
        {"edit-conflict",
         [](MainWindow &window) {
             child<QAction>(window, u"editAction"_s)->trigger();
             auto *dialog = window.findChild<InspectDialog *>();
             const auto withVersion = [dialog](const QByteArray &version) {
                 return Json::withValueAt(dialog->details()->row()->instance->document(),
                                          u"version"_s, version)
                     .value();
             };
             dialog->conflicted(withVersion("\"2\""), withVersion("\"3\""));
         }},
        plan("weight", "weightAction"),
        plan("drain", "drainAction"),
        action("probe", "probeAction"),
        {"details-other", [](MainWindow &) {}},
        {"details",
         [](MainWindow &window) {
             window.findChild<InstancePanel *>()->select(
                 *window.session()->model().ourInstances().cbegin());
         }},
        {"key",
         [](MainWindow &window) {
             selectKratos(window); // which has a lease
             triggerWhenEnabled(window, u"showKeyAction"_s);
             waitUntilVisible(window, u"value"_s);
         }},
        {"key-edit", [](MainWindow &window) { triggerWhenEnabled(window, u"editKeyAction"_s); }},
        {"lease",
         [](MainWindow &window) {
             clickWhenVisible(window, u"showLeaseButton"_s);
             waitUntilVisible(window, u"showLeaseKeyButton"_s);
         }},
        {"lease-revoke",
         [](MainWindow &window) { triggerWhenEnabled(window, u"revokeLeaseAction"_s); }},
        {"leases", [](MainWindow &window) { child(window, u"leaseSearch"_s)->clear(); }},
        {"keys", showKeyTree},
        {"show-as-services",
         [](MainWindow &window) {
             triggerWhenEnabled(window, u"showAsServicesAction"_s);
             if (!eventually(
                     [&] { return window.findChild<QWidget *>(u"segmentRole"_s) != nullptr; }))
                 qFatal("no sample key");
         }},
        action("key-new", "newKeyAction"),
        {"keys-delete",
         [](MainWindow &window) { triggerWhenEnabled(window, u"deleteKeysAction"_s); }},
        {"key-restore", restoreAKey},
        {"keys-search",
         [](MainWindow &window) {
             child(window, u"keySearch"_s)->setText(u"orders"_s);
             QTest::keyClick(child(window, u"keySearch"_s), Qt::Key_Return);
             const auto *matches = child<TableView>(window, u"keyMatches"_s)->model();
             if (!eventually([&] { return matches->rowCount() > 0; }))
                 qFatal("no matches");
         }},
        {"history",
         [](MainWindow &window) {
             child<QAction>(window, u"showHistoryAction"_s)->trigger();
             child<QAbstractButton>(window, u"historyTimelinePage"_s)->click();
             if (!eventually([&] {
                     return !window.findChild<HistoryView *>()
                                 ->findChild<TimelineView *>()
                                 ->rowTexts()
                                 .isEmpty();
                 }))
                 qFatal("no timeline");
         }},
        {"history-events",
         [](MainWindow &window) {
             child<QAbstractButton>(window, u"historyEventsPage"_s)->click();
             waitUntilVisible(window, u"historyEvents"_s);
         }},
        {"history-moment",
         [](MainWindow &window) {
             child<QAbstractButton>(window, u"historyInstancesPage"_s)->click();
             waitUntilVisible(window, u"pastBanner"_s);
         }},
        action("instances-again", "showInstancesAction"),
        {"details-selected", selectKratos},
        details("details-alive", InstanceState::Alive),
        details("details-paused", InstanceState::Paused),
        details("details-nottl", InstanceState::NoTtl),
        details("details-late", InstanceState::Late),
        details("details-expiring", InstanceState::Expiring),
        details("details-broken", InstanceState::Broken),
        details("details-drained", InstanceState::Drained),
        details("details-unchecked", InstanceState::Unchecked),
        details("details-down", InstanceState::Down),
        action("registries", "registriesAction", true),
        {"compare", compareNameSpace},
        action("scenario", "editScenarioAction"),
        {"password",
         [](MainWindow &window) {
             const QString question =
                 SecretPrompter::tr("%1 requires a user name and password.").arg(u"Shop EU"_s);
             (new SecretDialog({.question = question,
                                .user = u"local"_s,
                                .isRetry = true,
                                .saveOffer = SecretPrompter::tr(
                                    "&Save the connection, with this secret in the keychain")},
                               &window))
                 ->open();
         }},
        {"test",
         [](MainWindow &window) {
             (new TestDialog(window.session()->connection(), &window))->open();
         },
         true},
        {"disconnect",
         [](MainWindow &window) { (new CloseDialog(2, u"Shop EU"_s, false, &window))->open(); }},
        {"down",
         [](MainWindow &window) {
             Session &session = *window.session();
             const ServiceId absent{session.registries().own(), u"platform"_s, u"orders"_s};
             session.health().answer({absent}, Expectation{2});
             if (!eventually([&] { return session.counts().downServices > 0; }))
                 qFatal("nothing is down");
             window.findChild<ServiceTree *>()->setScope(Scope::of(absent));
         }},
        {"accept",
         [](MainWindow &window) {
             const ServiceId absent{window.session()->registries().own(), u"platform"_s,
                                    u"orders"_s};
             window.findChild<Browser *>()->answers().give(Answers::Kind::Accept,
                                                           {.services = {absent}});
         }},
        {"optional", [](MainWindow &window) { triggerWhenEnabled(window, u"optionalAction"_s); }},
        {"minimum",
         [](MainWindow &window) {
             auto *tree = window.findChild<ServiceTree *>();
             triggerWhenEnabled(window, u"requiredAction"_s);
             tree->setScope({});
         }},
        action("paused", "pauseAction"),
        {"no-match",
         [](MainWindow &window) { window.findChild<FilterField *>()->setText(u"nowhere"_s); }},
        {"scenario-unsaved",
         [](MainWindow &window) {
             auto *dialog = window.findChild<ScenarioDialog *>();
             dialog->show();
             dialog->findChild<QPlainTextEdit *>()->insertPlainText(u"x"_s);
             dialog->reject();
         }},
    };
    return steps;
}

/// A host with instances of every registry, then a dead host, a dead node and a lost quorum.
QList<Step> troubleSteps(CrowdedCluster &cluster)
{
    const auto waitFor = [](const std::function<bool()> &holds) {
        if (!eventually(holds))
            qFatal("the window does not show the trouble");
    };
    const auto killNode = [&cluster, waitFor](MainWindow &window, int node) {
        child<QAction>(window, u"showNodesAction"_s)->trigger();
        cluster.etcd().kill(node);
        waitFor([&] {
            return std::ranges::count(window.session()->nodes(), false, &Node::reachable)
                   == 3 - node;
        });
    };
    return {
        {"host",
         [&cluster, waitFor](MainWindow &window) {
             child<QAction>(window, u"pauseAction"_s)->trigger();
             window.findChild<Browser *>()->openHost(cluster.busiestHost());
             waitFor([&] { return window.findChild<InstancePanel *>()->selection().areHosts; });
         }},
        {"host-drain",
         [waitFor](MainWindow &window) {
             child<QAction>(window, u"drainAction"_s)->trigger();
             waitFor([&] { return child<QWidget>(window, u"spared"_s)->isVisible(); });
         }},
        action("host-leave", "leaveAction"),
        {"host-instance",
         [](MainWindow &window) {
             TableView *table = window.findChild<InstancePanel *>()->table();
             table->setCurrentIndex(table->model()->index(1, 0));
         }},
        {"dead-host",
         [&cluster, waitFor](MainWindow &window) {
             const int before = window.session()->counts().downServices;
             showSummary(window, u"showServicesAction"_s, u"overview"_s);
             cluster.killHost();
             waitFor([&] { return window.session()->counts().downServices > before; });
         }},
        {"dead-host-hosts",
         [](MainWindow &window) { showSummary(window, u"showHostsAction"_s, u"hosts"_s); }},
        {"dead-host-find",
         [](MainWindow &window) {
             child<QAction>(window, u"findAction"_s)->trigger();
             openDialog(window)->findChild<QLineEdit *>()->setText(u"or"_s);
         }},
        action("dead-host-problems", "showProblemsAction"),
        action("dead-host-wall", "presentAction"),
        {"dead-node", [killNode](MainWindow &window) { killNode(window, 2); }},
        {"dead-node-history",
         [waitFor](MainWindow &window) {
             child<QAction>(window, u"showHistoryAction"_s)->trigger();
             const auto *incidents = child<QTreeView>(window, u"historyIncidents"_s)->model();
             waitFor([&] {
                 return !incidents
                             ->match(incidents->index(0, 0), Qt::AccessibleDescriptionRole,
                                     CrowdedCluster::doomedHost, 1, Qt::MatchContains)
                             .isEmpty();
             });
             child<QAbstractButton>(window, u"historyEventsPage"_s)->click();
             child<QAbstractButton>(window, u"historyInstancesPage"_s)->click();
             waitUntilVisible(window, u"pastBanner"_s);
         }},
        {"no-quorum",
         [killNode](MainWindow &window) {
             killNode(window, 1);
             waitUntilVisible(window, u"cause"_s);
         }},
    };
}

} // namespace

QString EveryWindow::Look::name() const
{
    return u"%1-%2-%3-%4x%5"_s.arg(isDark ? u"dark"_s : u"light"_s)
        .arg(percent)
        .arg(isPseudo    ? u"pseudo"_s
             : isChinese ? u"zh_CN"_s
                         : u"en"_s)
        .arg(room.width())
        .arg(room.height());
}

void EveryWindow::useLargeScreen()
{
    qputenv("QT_QPA_PLATFORM",
            "offscreen:configfile=" + sourcePath("tests/gui/screen.json").toUtf8());
}

EveryWindow::EveryWindow()
    : m_font(QApplication::font())
{}

EveryWindow::~EveryWindow()
{
    apply({});
}

void EveryWindow::saveProfile() const
{
    qputenv("XDG_CONFIG_HOME", m_folder.path().toLocal8Bit());
    Profiles profiles;
    profiles.save({.name = u"Shop EU"_s, .folder = u"Shop"_s, .connection = u"10.0.0.1:2379"_s});
}

bool EveryWindow::startCrowded()
{
    saveProfile();
    m_crowded = std::make_unique<CrowdedCluster>(EtcdClusterOptions{.members = 3});
    if (!m_crowded->start())
        return false;
    m_connection = m_crowded->connectionString();
    return m_crowded->causeQuestion() && m_crowded->causeNote();
}

bool EveryWindow::start()
{
    saveProfile();
    DemoSession demo({.nodes = 1});
    QSignalSpy ready(&demo, &DemoSession::ready);
    demo.start();
    if (!ready.wait(hangLimit) || !m_etcd.start())
        return false;
    m_connection = m_etcd.connectionString(u"?timeout=20000&deadline=40000"_s);
    const QUrl source(ready.constFirst().constFirst().toString());
    const QJsonArray keys =
        QJsonDocument::fromJson(
            PlainHttp(source)
                .ask({"POST", "/v3/kv/range", R"({"key":"AA==","range_end":"AA=="})"})
                .body)["kvs"_L1]
            .toArray();
    for (const auto &each : keys) {
        QJsonObject put{{u"key"_s, each["key"_L1]}, {u"value"_s, each["value"_L1]}};
        if (each["lease"_L1].isString()) {
            put.insert(u"lease"_s, each["lease"_L1]);
            m_etcd.post(u"/v3/lease/grant"_s, {{u"ID"_s, each["lease"_L1]}, {u"TTL"_s, 7200}});
        }
        if (m_etcd.post(u"/v3/kv/put"_s, put).status != 200)
            return false;
    }
    // The demo is healthy, but the views must also show a broken key without a TTL.
    return !keys.isEmpty()
           && m_etcd.put(Api::V3, u"services/platform/mailer/"_s + QString(40, u'a'), "{");
}

void EveryWindow::apply(const Look &look)
{
    QCoreApplication::removeTranslator(&m_pseudo);
    useLanguage(look.isChinese ? u"zh_CN"_s : u"en"_s);
    if (look.isPseudo)
        QCoreApplication::installTranslator(&m_pseudo);
    QFont font = m_font;
    font.setPointSizeF(font.pointSizeF() * look.percent / 100);
    QApplication::setFont(font);
    Theme::apply(*qApp, look.isDark ? Theme::Scheme::Dark : Theme::Scheme::Light);
}

void EveryWindow::visit(const Look &look, const Visit &visit)
{
    apply(look);
    const QString file = m_folder.filePath(u"settings.ini"_s);
    QFile::remove(file);
    Settings settings(file);
    QDir(settings.servicesFolder()).removeRecursively();
    settings.recent.set({u"10.0.0.1:2379,10.0.0.2:2379/shop"_s, u"127.0.0.1:2379"_s});
    settings.journalFolder.set(m_folder.filePath(u"journal"_s));
    MainWindow window(settings);
    const QSize room(Measures::units(look.room.width()), Measures::units(look.room.height()));
    for (const auto screens = QGuiApplication::screens(); const QScreen *screen : screens) {
        if (m_crowded && screen->size() == look.room)
            window.move(screen->geometry().topLeft());
    }
    window.resize(m_crowded ? look.room : room);
    window.show();

    const auto take = [&](const Step &step) {
        step.open(window);
        auto *wall = window.findChild<Wall *>();
        if (wall) { // it has chosen another screen
            wall->showNormal();
            wall->setGeometry(window.screen()->geometry());
        }
        QWidget *dialog = wall ? wall : openDialog(window);
        if (step.waitsForList && !eventually([&] { return !listFilledIn(*dialog).isEmpty(); }))
            qFatal("nothing in %s", step.name);
        QWidget &shown = dialog ? *dialog : window;
        if (!m_crowded)
            shown.resize(shown.size().boundedTo(room));
        drainEvents();
        visit(QString::fromLatin1(step.name), shown);
        if (wall)
            wall->close();
        for (QDialog *each : window.findChildren<QDialog *>()) {
            each->hide();
            if (each->testAttribute(Qt::WA_DeleteOnClose))
                each->deleteLater();
        }
        QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
    };
    for (const Step &step : firstSteps())
        take(step);

    QSignalSpy connected(&window, &MainWindow::connected);
    window.tabs()->quit([] {}); // ends the demo
    QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
    window.connectTo(
        m_connection,
        {.name = u"Shop EU"_s, .environment = Environment::Production, .connection = m_connection});
    if (!connected.wait(hangLimit))
        qFatal("no connection");
    const auto join = [&](const QString &name, int port) {
        return Service{.name = name,
                       .nameSpace = u"shop"_s,
                       .hostname = u"10.0.0.5"_s,
                       .port = port,
                       .ttl = std::chrono::hours(2)};
    };
    window.session()->model().join({join(u"orders"_s, 8080), join(u"orders"_s, 8081)}, {},
                                   RegistryModel::Upkeep::Heartbeats, Consent::Production);
    auto *table = window.findChild<InstancePanel *>()->table();
    const auto isThere = [&] {
        return window.session()->isComplete()
               && window.session()->model().ourInstances().size() == 2
               && table->model()->rowCount() > 10
               && std::ranges::none_of(window.session()->rows(), &Row::isUnchecked);
    };
    if (!eventually(isThere))
        qFatal("no instances");
    for (const Step &step : laterSteps())
        take(step);
    if (m_crowded) {
        for (const QList<Step> steps = troubleSteps(*m_crowded); const Step &step : steps)
            take(step);
        return;
    }
    // Or the next visit would warn that it took the keys from another client's lease.
    if (!await(window.session()->registry().leaveAll()))
        qFatal("the instances did not leave");
}

} // namespace EtcdRegistry
