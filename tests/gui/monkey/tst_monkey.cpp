// SPDX-License-Identifier: MIT
#include "allowlist.h"
#include "churn.h"
#include "etcdcluster.h"
#include "fill.h"
#include "gui/actions/palette.h"
#include "model/session/sessionedits.h"
#include "modelaudit.h"
#include "monkey.h"
#include "seededrandom.h"
#include "steplog.h"
#include "testmain.h"
#include "testwindow.h"

#include <QDeadlineTimer>
#include <QSignalSpy>

#include <malloc.h>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace MonkeyTests {

constexpr int minSteps = 500;   // also on a slow machine
constexpr int maxChurning = 30; // so few that whole services come and go
constexpr int crowd = 2200;     // so many that other threads sort and filter them

static QByteArray sortedNames(const QSet<QByteArray> &classes)
{
    QByteArrayList names = classes.values();
    std::ranges::sort(names);
    return names.join(' ').replace("EtcdRegistry::", "");
}

/// Random use of the main window on a real etcd whose instances come and go. MONKEY_SECONDS sets
/// the duration, and SEED the steps, as far as the timing of the cluster allows.
class TestMonkey : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void usesTheWindow();

private:
    void openAnyTab(TestWindow &window, QRandomGenerator &random, StepLog &log) const;
    bool fillForeignRegistry() const;
    static void findAnyService(TestWindow &window, QRandomGenerator &random, StepLog &log);

    EtcdCluster m_etcd;
};

void TestMonkey::initTestCase()
{
    mallopt(M_PERTURB, 165); // poisons freed memory, also when it is run without tests/run.sh
    QVERIFY2(m_etcd.start(), qPrintable(m_etcd.error()));
    QVERIFY(fill(connectionTo(m_etcd.connectionString()), m_etcd.api(), crowd, 24 * 3600));
    QVERIFY(fillForeignRegistry());
}

/// Its instances can be drained and weighted, unlike native ones.
bool TestMonkey::fillForeignRegistry() const
{
    QList<Layout::Record> records = foreignRecords(Api::V3);
    records.removeIf([i = 0](const Layout::Record &) mutable { return i++ % 9 != 0; });
    return fill(connectionTo(m_etcd.connectionString()), Api::V3, records, 3600, 1);
}

void TestMonkey::openAnyTab(TestWindow &window, QRandomGenerator &random, StepLog &log) const
{
    const QStringList suffixes{u"?api=v3"_s, u"?api=v3"_s, u"/soak"_s, {}};
    const QString connection = m_etcd.connectionString(suffixes[random.bounded(suffixes.size())]);
    Profile profile;
    if (random.bounded(4) == 0)
        profile = {
            .name = u"monkey"_s, .environment = Environment::Production, .connection = connection};
    log.add(u"connect to %1 %2"_s.arg(connection, profile.name));
    window->connectTo(connection, profile);
}

/// Other clients and earlier steps write to etcd all the time, so the oracle is the write guard
/// while the palette's choice is carried out.
void TestMonkey::findAnyService(TestWindow &window, QRandomGenerator &random, StepLog &log)
{
    const QPointer session = window->session();
    if (random.bounded(3) == 0) { // so that Undo would write at once
        log.add(u"register a test instance"_s);
        session->model().join({{.name = u"test"_s,
                                .nameSpace = session->connection().nameSpace,
                                .hostname = u"127.0.0.1"_s,
                                .port = random.bounded(1000, 9000)}});
        QTest::qWait(50);
    }
    if (!session || session != window->session() || QApplication::activeModalWidget())
        return;
    // The monkey's own services, which may have just gone, and some that are named like actions.
    QStringList names =
        u"web test undo leave resume pause drain stop close join-service"_s.split(u' ');
    if (const auto &services = session->services(); !services.isEmpty() && random.bounded(3) == 0)
        names = QStringList{services.at(random.bounded(int(services.size()))).service};
    const QString name = names.at(random.bounded(int(names.size())));
    log.add(u"find \"%1\""_s.arg(name));
    window.trigger("find");
    const QPointer palette = window->findChildren<Palette *>().constLast();
    const QSignalSpy writes(&session->writeGuard(), &WriteGuard::aboutToWrite);
    // Undo also consults the guard before it asks or refuses.
    const UndoStack &stack = session->edits().undoStack();
    const QSignalSpy asked(&stack, &UndoStack::consentNeeded),
        planned(&stack, &UndoStack::planNeeded), refused(&stack, &UndoStack::refused);
    const auto countWrites = [&] {
        return writes.size() - asked.size() - planned.size() - refused.size()
               + (session ? stack.pendingLeaves().size() : 0);
    };
    qsizetype before = 0, after = 0;
    const QObject context;
    connect(palette, &QDialog::accepted, &context, [&] { before = countWrites(); });
    connect(palette, &Palette::chosen, &context, [&] { after = countWrites(); });
    child(*palette, {})->setText(name);
    QTest::keyClick(child(*palette, {}), Qt::Key_Return);
    QTRY_VERIFY(!palette || !textIn(palette).contains(u"Searching..."));
    if (palette)
        palette->close();
    QVERIFY2(after <= before, qPrintable(name));
}

void TestMonkey::usesTheWindow()
{
    QRandomGenerator random = seededRandom();
    StepLog log(testSeed());
    std::vector<std::unique_ptr<Churn>> churns;
    for (const QSet apis{Api::V3, m_etcd.api()}; const Api api : apis) {
        churns.push_back(std::make_unique<Churn>(api, m_etcd.endpoints(), testSeed() + int(api)));
        churns.back()->setMaxMembers(maxChurning);
    }

    TestWindow window;
    QWidget &mainWindow = *window->window();
    for (const auto actions = mainWindow.findChildren<QAction *>(); QAction * action : actions) {
        // A safety net, should a listed widget lead to an unlisted action.
        if (!Allowlist::allows(*action))
            action->blockSignals(true);
    }
    for (const QString &name : Allowlist::actionNames())
        QVERIFY2(mainWindow.findChild<QAction *>(name), qPrintable(name));
    QVERIFY(window.open(m_etcd.connectionString(u"?api=v3"_s)));

    Monkey monkey(mainWindow, random, log);
    ModelAudit audit;
    int searches = 0;
    const int seconds = qEnvironmentVariableIntValue("MONKEY_SECONDS");
    const QDeadlineTimer end(seconds > 0 ? 1s * seconds : 1min);
    while (!end.hasExpired() || log.count() < minSteps) {
        audit.findModels();
        const int dice = random.bounded(1000);
        const bool isBlocked =
            QApplication::activeModalWidget() || QApplication::activePopupWidget();
        if (!isBlocked && (window->session() ? dice < 4 : dice < 200)) {
            openAnyTab(window, random, log);
        } else if (!isBlocked && dice < 50) {
            findAnyService(window, random, log);
            ++searches;
        } else if (dice == 999) {
            log.add(u"restore the foreign registry"_s);
            QVERIFY(fillForeignRegistry());
        } else if (dice >= 970) { // calm and stormy times
            const bool isCalm = random.bounded(3) != 0;
            for (const auto &churn : churns)
                churn->setPaused(isCalm);
        } else {
            monkey.step();
        }
        QTest::qWait(random.bounded(50) == 0 ? 250 : random.bounded(5));
    }
    qInfo("%d steps, %d with the wheel, %d searches\nwindows: %s\nmodels: %s", log.count(),
          monkey.wheelTurns(), searches, sortedNames(monkey.usedWindows()).constData(),
          sortedNames(audit.testedClasses()).constData());
    QVERIFY(monkey.usedWindows().size() > 1);
    QVERIFY(monkey.wheelTurns() > 0);
    QVERIFY(audit.testedClasses().contains("EtcdRegistry::InstanceModel"));
    log.add(u"close the window"_s);
}

QTEST_MAIN(TestMonkey)

} // namespace MonkeyTests

#include "tst_monkey.moc"
