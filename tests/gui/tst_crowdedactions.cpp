// SPDX-License-Identifier: MIT
// What the user does on the crowded cluster.
#include "crowdedwindow.h"
#include "gui/browser/leavedialog.h"
#include "gui/browser/nodespanel.h"
#include "gui/overview/banner.h"
#include "gui/problems/monitoringdialog.h"
#include "gui/problems/problemlist.h"
#include "gui/problems/problemsview.h"
#include "gui/widgets/noticebar.h"
#include "layout/nativelayout.h"
#include "model/health/review.h"
#include "model/rows/servicestate.h"
#include "testmain.h"

#include <QLayout>
#include <QMenuBar>
#include <QRadioButton>
#include <QSpinBox>
#include <QTest>
#include <QToolBar>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace CrowdedActionsTests {

class TestCrowdedActions : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void init();
    void cleanup() { m_window.reset(); }
    void reportsAnIncident();
    void leadsWithAnAlarmOfEtcd();
    void noKeyChangesAVerdict();
    void showsAndChangesMonitoring();
    void namesThePatternThatOverridesDefault();
    void actsOnWhatIsShown();
    void keepsTheFilterWhenAHostIsOpened();
    void offersWhatTheFrameworkCanDo();
    void keepsThePausedRow();
    void acceptsAPermanentEntry();
    void givesNoticesFreeLetters();

private:
    template <typename Dialog>
    Dialog *openDialog() const
    {
        return qobject_cast<Dialog *>(QApplication::activeModalWidget());
    }
    QMenu *openContextMenu() const;
    ProblemList &problems() const;
    [[nodiscard]] bool selectProblem(const QString &subject) const;
    const ServiceCounts &service(const QString &path) const
    {
        return *findService(m_window->session().services(), m_window->idOf(path));
    }

    std::unique_ptr<CrowdedCluster> m_cluster;
    std::unique_ptr<CrowdedWindow> m_window;
};

void TestCrowdedActions::init()
{
    m_cluster = std::make_unique<CrowdedCluster>();
    QVERIFY2(m_cluster->start(), qPrintable(m_cluster->error()));
    QVERIFY(m_cluster->causeQuestion() && m_cluster->causeNote());
    m_window = std::make_unique<CrowdedWindow>();
    QVERIFY(m_window->open(*m_cluster));
}

QMenu *TestCrowdedActions::openContextMenu() const
{
    Q_EMIT m_window->panel().currentTable()->customContextMenuRequested({});
    return qobject_cast<QMenu *>(QApplication::activePopupWidget());
}

ProblemList &TestCrowdedActions::problems() const
{
    return *m_window->browser().findChild<ProblemList *>();
}

bool TestCrowdedActions::selectProblem(const QString &subject) const
{
    m_window->trigger("showProblems");
    const QList<IncidentRow> &rows = problems().rows();
    const auto row = [&] {
        return std::ranges::find_if(
            rows, [&](const IncidentRow &each) { return each.title.contains(subject); });
    };
    if (!eventually([&] { return row() != rows.end(); }))
        return false;
    problems().selectRow(row() - rows.begin());
    return true;
}

void TestCrowdedActions::reportsAnIncident()
{
    const CrowdedWindow &window = *m_window;
    const QWidget &banner = *window.panel().banner();
    const QLabel &sentence = *child<QLabel>(banner, u"cause"_s);
    QVERIFY2(sentence.text().contains("warehouse / returns is gone. All 3 of its instances"_L1),
             qPrintable(sentence.text()));
    const ProblemCounts &counts = window.browser().findChild<ProblemsView *>()->counts();
    QTRY_COMPARE(counts.text(), u"1 question"_s); // the note is not counted
    QVERIFY(!button(banner, u"0 more"_s) || !button(banner, u"0 more"_s)->isVisible());

    // A loss is an alarm only if the window has seen the lease run out.
    QTRY_VERIFY(std::ranges::all_of(window.session().rows(), [](const Row &row) {
        return row.state == InstanceState::Alive && row.instance->expires;
    }));
    m_cluster->crashService();
    QTRY_VERIFY2(sentence.text().contains("shop / eu / orders is down. Both of its instances"_L1),
                 qPrintable(sentence.text()));
    QCOMPARE(sentence.parentWidget()->property("tone"), u"error"_s);
    QTRY_COMPARE(counts.text(), u"1 alarm · 1 question"_s);
    QCOMPARE(button(banner, u"1 more"_s)->toolTip(), u"In all: 1 alarm · 1 question"_s);
    QTRY_COMPARE(paintedCell(*window.panel().currentTable(),
                             window.rowOf(u"orders"_s, u"shop/eu"_s), Summary::Versions),
                 u"2.14.1"_s); // its last one

    m_cluster->killHost();
    QTRY_VERIFY2(sentence.text().contains("search is down; 2 services are degraded"_L1),
                 qPrintable(sentence.text()));
    QTRY_COMPARE(counts.text(), u"2 alarms · 1 question"_s);
    window.browser().setScope(Scope::of(window.idOf(u"warehouse/returns"_s)));
    QCOMPARE(sentence.parentWidget()->property("tone"), u"error"_s);
    QVERIFY(
        child<QLabel>(window.panel(), u"explanation"_s)->text().startsWith("returns is gone."_L1));

    // The others are not mixed up with the leading alarm, which an answer would then silence.
    button(banner, u"2 more"_s)->click();
    QVERIFY(problems().isVisible());
    QVERIFY(window.page().selection().services.isEmpty());

    // A broken key degrades a service, and is one more row.
    QVERIFY(m_cluster->etcd().put(Api::V3, u"services/shop/cart/%1"_s.arg(QString(40, u'a')), "{",
                                  600));
    window.trigger("showProblems");
    QTRY_COMPARE(counts.text(), u"3 alarms · 1 question"_s);
    QVERIFY(selectProblem(u"shop / cart was broken"_s));
    QVERIFY(problems().selected().constFirst()->advice.startsWith("Delete the key"_L1));

    // The host's services had 1, 3 and 6 instances.
    QVERIFY(selectProblem(CrowdedCluster::doomedHost));
    window.trigger("required");
    QCOMPARE(openDialog<MonitoringDialog>()->expectation().minimum, 1);
    openDialog<MonitoringDialog>()->reject();

    window.trigger("showServices");
    QVERIFY(m_cluster->etcd().kill(0));
    QTRY_VERIFY2(sentence.text().startsWith("No node is reachable."_L1),
                 qPrintable(sentence.text()));
    QVERIFY(sentence.isVisible());
}

/// A question must not keep the banner calm while etcd refuses every registration.
void TestCrowdedActions::leadsWithAnAlarmOfEtcd()
{
    const CrowdedWindow &window = *m_window;
    const Banner &banner = *window.panel().banner();
    const QLabel &sentence = *child<QLabel>(banner, u"cause"_s);
    const auto alarm = [this](const char *action) {
        const QByteArray body =
            QByteArray(R"({"action":"%","alarm":"NOSPACE","memberID":"0"})").replace('%', action);
        return m_cluster->etcd().request(Api::V3, "POST", u"/v3/maintenance/alarm"_s, body).status;
    };
    QCOMPARE(alarm("ACTIVATE"), 200);
    QTRY_VERIFY2(sentence.text().startsWith("Storage quota exceeded"_L1),
                 qPrintable(sentence.text()));
    QCOMPARE(sentence.parentWidget()->property("tone"), u"error"_s);
    QTRY_COMPARE(problems().problems().counts.text(), u"1 alarm · 1 question"_s);
    QVERIFY(button(banner, u"1 more"_s)->isVisible());
    // The connection's own registry is in v2, which has no quota.
    QCOMPARE(window.page().health().sign, InstanceState::Broken);
    window.trigger("showProblems");
    QVERIFY(problems().rows().constFirst().effect.contains("NOSPACE"_L1));
    button(banner, u"Show"_s)->click();
    QVERIFY(window.browser().findChild<NodesPanel *>()->isVisible());
    QVERIFY(sentence.isVisible());

    QCOMPARE(alarm("DEACTIVATE"), 200);
    QTRY_VERIFY(sentence.text().contains("returns is gone"_L1));
    QVERIFY(!sentence.isVisible()); // only the Services view has a banner about services
}

void TestCrowdedActions::noKeyChangesAVerdict()
{
    const CrowdedWindow &window = *m_window;
    Session &session = window.session();
    session.health().answer({window.idOf(u"shop/eu/ledger"_s)},
                            Expectation{.minimum = 5}); // which Undo would remove
    QTRY_COMPARE(stateOf(service(u"shop/eu/ledger"_s)), ServiceState::Degraded);
    const auto verdicts = [&session] {
        QStringList all;
        for (const ServiceCounts &each : session.services())
            all += u"%1 %2 %3 %4 %5 %6"_s.arg(each.service)
                       .arg(each.inTraffic)
                       .arg(each.lost)
                       .arg(each.departed)
                       .arg(each.expectation.minimum)
                       .arg(each.expectation.isOptional);
        return all;
    };
    const QStringList before = verdicts();
    // These end the tab, or open another one.
    const QList<QAction *> skipped{window.action(u"quit"_s), window.action(u"disconnect"_s),
                                   window.action(u"connect"_s), window.action(u"demo"_s),
                                   window.action(u"tour"_s)};
    const auto closeOthers = [&window] {
        for (const QWidgetList all = QApplication::topLevelWidgets(); QWidget * each : all) {
            if (each != window.operator->() && each->isVisible())
                each->close();
        }
        window.session().setPaused(false);
        drainEvents();
    };
    int pressed = 0;
    const auto pressEachKey = [&](const std::function<QMenu *()> &open) {
        const QList<QAction *> entries = open()->actions();
        closeOthers();
        for (const QAction *entry : entries) {
            const QKeySequence keys = QKeySequence::mnemonic(entry->text());
            if (keys.isEmpty() || skipped.contains(entry))
                continue;
            QTest::keyClick(open(), char(keys[0].key()));
            ++pressed;
            closeOthers();
        }
    };
    const auto popUp = [](QMenu *menu) {
        menu->popup({});
        return menu;
    };
    auto *edit = child<QMenu>(*window.operator->(), u"editMenu"_s);
    for (const auto &[name, nameSpace] : {std::pair(u"orders"_s, u"shop/eu"_s),
                                          {u"returns"_s, u"warehouse"_s},
                                          {u"ledger"_s, u"shop/eu"_s}}) {
        window.trigger("showServices");
        QVERIFY(window.highlight(name, nameSpace));
        pressEachKey([this] { return openContextMenu(); });
        pressEachKey([&] { return popUp(edit); });
    }
    QVERIFY(selectProblem(u"returns"_s));
    for (const char *answer : {"accept", "optional", "required"}) {
        window.trigger(answer);
        QVERIFY2(QApplication::activeModalWidget(), answer);
        closeOthers();
    }
    for (const QList<QAction *> menus = window->menuBar()->actions(); const QAction *each : menus) {
        if (each->isVisible())
            pressEachKey([&] { return popUp(each->menu()); });
    }
    QCOMPARE_GT(pressed, 80);
    const QFuture<void> flushed = session.flush();
    QTRY_VERIFY(flushed.isFinished());
    QCOMPARE(verdicts(), before);
}

void TestCrowdedActions::showsAndChangesMonitoring()
{
    const CrowdedWindow &window = *m_window;
    SummaryView &overview = *window.panel().overview();
    const auto status = [&] {
        return paintedCell(overview, window.rowOf(u"inventory"_s), Summary::Status);
    };
    QVERIFY(window.highlight(u"inventory"_s));
    QString current = u"standard"_s;
    for (const auto &[choice, shown] : {std::pair(u"required"_s, u"Must run: 3"_s),
                                        {u"optional"_s, u"Comes and goes"_s},
                                        {u"standard"_s, QString()}}) {
        window.trigger("monitoring");
        const auto *dialog = openDialog<MonitoringDialog>();
        QVERIFY(dialog);
        QVERIFY(child<QRadioButton>(*dialog, std::exchange(current, choice))->isChecked());
        QVERIFY(!button(*dialog, u"Save"_s)->isEnabled());
        child<QRadioButton>(*dialog, choice)->click();
        QCOMPARE(child<QLabel>(*dialog, u"effect"_s)->text().contains("nothing will raise"_L1),
                 choice == "optional"_L1);
        button(*dialog, u"Save"_s)->click();
        QTRY_COMPARE(status(), shown);
    }
}

void TestCrowdedActions::actsOnWhatIsShown()
{
    const CrowdedWindow &window = *m_window;
    QVERIFY(window.highlight(u"orders"_s, u"shop"_s));
    QCOMPARE(window.page().selection().rows.size(), 4);
    window.filter(u"version=2.15.0"_s);
    QTRY_COMPARE(window.page().selection().rows.size(), 1);
    QCOMPARE(window.page().selection().hiddenInstances, 3);
    window.filter({});

    const Scope us = Scope::of(window.idOf(u"shop/us/orders"_s)).parent();
    window.browser().setScope(us);
    window.panel().setMode(InstancePanel::Mode::Hosts);
    QTRY_COMPARE(window.panel().model().rowCount(), 4);
    const QString host = window.panel().model().row(0).instance->hostname();
    QVERIFY(window.highlight(host));
    const Selection selection = window.page().selection();
    for (const Row &row : selection.rows)
        QVERIFY(us.contains(*row.instance));
    QCOMPARE_GT(selection.hiddenInstances, 0);
    const qsizetype total = window.session().rows().size();
    window.trigger("leave");
    auto *dialog = openDialog<LeaveDialog>();
    QVERIFY(dialog);
    dialog->accept();
    QTRY_COMPARE(window.session().rows().size(), total - selection.rows.size());
    QCOMPARE(std::ranges::count(window.session().rows(), host,
                                [](const Row &row) { return row.instance->hostname(); }),
             selection.hiddenInstances);
}

void TestCrowdedActions::namesThePatternThatOverridesDefault()
{
    const CrowdedWindow &window = *m_window;
    ServiceId pattern = window.idOf(u"inventory"_s);
    pattern.name = u"inv*"_s;
    window.session().health().answer({pattern}, Expectation{.isOptional = true, .isPattern = true});
    QTRY_VERIFY(!window.session().update()->patterns.isEmpty());
    QVERIFY(window.highlight(u"inventory"_s));
    window.trigger("monitoring");
    const auto *dialog = openDialog<MonitoringDialog>();
    QVERIFY(dialog);
    child<QRadioButton>(*dialog, u"standard"_s)->click();
    QVERIFY(child<QLabel>(*dialog, u"effect"_s)->text().contains("The pattern inv* makes"_L1));
    QVERIFY(!button(*dialog, u"Save"_s)->isEnabled());
    child<QRadioButton>(*dialog, u"required"_s)->click();
    QVERIFY(button(*dialog, u"Save"_s)->isEnabled());
}

void TestCrowdedActions::keepsTheFilterWhenAHostIsOpened()
{
    const CrowdedWindow &window = *m_window;
    const QString filter = u"service:\"inventory\""_s;
    const ServiceId inventory = window.idOf(u"inventory"_s);
    const QString host = rowsOfService(window.session().rows(), inventory)[0].instance->hostname();
    window.filter(filter);
    window.panel().setMode(InstancePanel::Mode::Hosts);
    QTRY_COMPARE(window.panel().model().rowCount(), 3);
    QVERIFY(window.highlight(host));
    const Selection counted = window.page().selection();
    QCOMPARE_GT(counted.hiddenInstances, 0);
    QTest::keyClick(window.panel().currentTable(), Qt::Key_Return);
    QTRY_VERIFY(window.panel().showsInstances());
    QTRY_COMPARE(window.panel().model().rowCount(), counted.rows.size());
    QTRY_COMPARE(window.page().selection().rows.size(), counted.rows.size());
    window.panel().setMode(InstancePanel::Mode::Hosts);
    QCOMPARE(child(*window.operator->(), u"filter"_s)->text(), filter);
}

void TestCrowdedActions::offersWhatTheFrameworkCanDo()
{
    const CrowdedWindow &window = *m_window;
    const auto entriesFor = [&](const QString &path) {
        window.browser().setScope(Scope::of(window.idOf(path)));
        QMenu *menu = openContextMenu();
        QStringList ids;
        for (const QList<QAction *> entries = menu->actions(); const QAction *entry : entries) {
            if (!entry->isSeparator())
                ids += entry->menu() ? u"copy"_s : entry->objectName().remove(u"Action"_s);
        }
        menu->close();
        return ids.join(u' ');
    };
    QCOMPARE(entriesFor(u"blue/ledger"_s),
             u"inspect monitoring notifyService showKey probe copy showHistory"_s);
    QVERIFY(!entriesFor(u"shop/orders"_s).contains("weight"_L1));
    for (const QString &path : {u"shop/orders"_s, u"pricing"_s, u"user.rpc"_s}) {
        QCOMPARE_LE(entriesFor(path).split(u' ').size(), 12);
        QVERIFY(entriesFor(path).contains("leave"_L1));
        QVERIFY(entriesFor(path).contains("showHistory"_L1));
    }

    const auto *toolBar = child<QToolBar>(*window.operator->(), u"toolBar"_s);
    window.session().health().answer({window.idOf(u"pricing"_s)}, Expectation{.minimum = 6});
    QTRY_COMPARE(service(u"pricing"_s).expectation.minimum, 6);
    window.browser().setScope(Scope::of(window.idOf(u"pricing"_s)));
    window.trigger("drain");
    const QPushButton *cancel = button(*openDialog<QDialog>(), u"Cancel"_s);
    const auto buttons = cancel->parentWidget()->findChildren<QPushButton *>();
    QPushButton *drain = buttons.at(buttons.constFirst() == cancel ? 1 : 0);
    QTRY_VERIFY(drain->isEnabled());
    QCOMPARE(consequencesIn(window.page()), u"Kratos / pricing, 1, 6 → 5, Must run: 6"_s);
    drain->click();
    QTRY_VERIFY(toolBar->actions().contains(window.action(u"undrain"_s)));
    QVERIFY(!toolBar->actions().contains(window.action(u"drain"_s)));
    QTRY_VERIFY(!openDialog<QDialog>());
    window.panel().table()->selectAll();
    window.trigger("undrain"); // it leaves out the five that are in traffic
    const QString question = child<QLabel>(*openDialog<QDialog>(), u"question"_s)->text();
    QVERIFY2(question.startsWith("Undrain Kratos / pricing at "_L1), qPrintable(question));
}

void TestCrowdedActions::keepsThePausedRow()
{
    const CrowdedWindow &window = *m_window;
    InstancePanel &panel = window.panel();
    TableView &table = *panel.table();
    window.browser().setScope(Scope::of(window.idOf(u"shop/orders"_s)));
    QVERIFY(CrowdedCluster::joinAndPause(window.session()));
    const InstanceId ours = *window.session().model().ourInstances().cbegin();
    panel.select(ours);
    const auto row = [&] { return panel.model().find(ours); };
    QTRY_COMPARE(service(u"shop/orders"_s).counts.total(), 4);
    QCOMPARE(panel.model().rowCount(), 5);
    QTRY_COMPARE(paintedCell(table, row(), InstanceModel::Url), u"10.9.0.5:8080 yours"_s);
    QCOMPARE(panel.currentRow()->instance->id(), ours);
    QCOMPARE(panel.shown().rows.size(), 4); // an export has only what is registered
    QCOMPARE(window.action(u"beat"_s)->text(), u"Resume heart&beat"_s);
    QVERIFY(window.action(u"leave"_s)->isEnabled() && !window.action(u"edit"_s)->isEnabled());

    window.browser().setScope({});
    window.browser().setScope(Scope::of(window.idOf(u"shop/orders"_s)));
    QTRY_VERIFY(paintedCell(table, row(), InstanceModel::LivesOn).endsWith("Resume"_L1));
    const QList<PaintedText> texts = paintedTexts(*table.viewport());
    const auto link = std::ranges::find(texts, u"Resume"_s, &PaintedText::text);
    QTest::mouseClick(table.viewport(), Qt::LeftButton, {}, link->rect.center().toPoint());
    QTRY_COMPARE(service(u"shop/orders"_s).counts.total(), 5);
    QCOMPARE(panel.model().rowCount(), 5);
    QTRY_VERIFY(panel.currentRow() && panel.currentRow()->instance->id() == ours);

    // The scheduler's document changes every second.
    const auto changes = [&window] {
        return std::ranges::count(window.session().journal().entries(), JournalEntry::Kind::Changed,
                                  &JournalEntry::kind);
    };
    const auto before = changes();
    QTRY_VERIFY(changes() > before + 1);
    const QString latest = child<QLabel>(window.browser(), u"latestEvent"_s)->text();
    QVERIFY2(latest.contains("shop / orders"_L1), qPrintable(latest));

    window.session().model().toggleBeats({ours});
    QTRY_COMPARE(panel.model().expiredCount(), 1);
    window.trigger("leave");
    openDialog<LeaveDialog>()->accept();
    QTRY_COMPARE(panel.model().rowCount(), 4);
}

void TestCrowdedActions::acceptsAPermanentEntry()
{
    const CrowdedWindow &window = *m_window;
    const auto put = [this](int port) {
        const auto record =
            nativeLayout().encode({.name = u"db"_s, .hostname = u"10.4.7.7"_s, .port = port});
        return m_cluster->etcd().put(Api::V3, record->key, record->value);
    };
    const auto *view = window.browser().findChild<ProblemsView *>();
    QVERIFY(put(5432));
    QVERIFY(selectProblem(u"db"_s));
    const int count = view->counts().total();
    button(*view, u"Accept as normal..."_s)->click();
    button(*openDialog<QDialog>(), u"Accept as normal"_s)->click();
    QTRY_COMPARE(view->counts().total(), count - 1);
    QVERIFY(put(5433));
    QTRY_COMPARE(view->counts().total(), count);
}

void TestCrowdedActions::givesNoticesFreeLetters()
{
    const CrowdedWindow &window = *m_window;
    window.browser().setScope(Scope::of(window.idOf(u"shop/orders"_s)));
    const QStringList labels{u"Join agai&n"_s, u"Show the &journal"_s, u"Sho&w the nodes"_s,
                             u"Retry no&w"_s, u"再次注册(&N)"_s};
    for (const QString &label : labels) {
        auto *bar = new NoticeBar;
        window.page().layout()->addWidget(bar);
        bar->show(u"A notice"_s, label, {});
    }
    QStringList letters;
    for (const auto buttons = window->findChildren<QAbstractButton *>();
         const auto *each : buttons) {
        if (each->isVisible())
            letters += QKeySequence::mnemonic(each->text()).toString();
    }
    for (const QList<QAction *> menus = window->menuBar()->actions(); const QAction *each : menus)
        letters += each->isVisible() ? QKeySequence::mnemonic(each->text()).toString() : QString();
    letters.removeAll(QString());
    QCOMPARE_GE(letters.size(), 10);
    const QString all = letters.join(u' ');
    QVERIFY2(letters.removeDuplicates() == 0, qPrintable(all));
}

QTEST_MAIN(TestCrowdedActions)

} // namespace CrowdedActionsTests

#include "tst_crowdedactions.moc"
