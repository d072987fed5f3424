// SPDX-License-Identifier: MIT
#include "gui/browser/browser.h"
#include "gui/browser/panels.h"
#include "gui/browser/servicetree.h"
#include "gui/compare/comparewindow.h"
#include "gui/history/historyview.h"
#include "gui/history/incidentlist.h"
#include "gui/history/timelineview.h"
#include "gui/journal/journalpanel.h"
#include "gui/overview/summaryview.h"
#include "gui/problems/problemsview.h"
#include "gui/style/measures.h"
#include "gui/wall/wall.h"
#include "gui/widgets/chip.h"
#include "gui/widgets/columnfitter.h"
#include "model/base/translation.h"
#include "model/keys/leasemodel.h"
#include "model/rows/summary.h"
#include "referencecluster.h"
#include "testmain.h"
#include "testwindow.h"

#include <QLabel>
#include <QScrollBar>
#include <QToolBar>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace QuietTests {

constexpr auto longName = "payment-gateway-commands"_L1;

static bool hasAmberOrRed(QWidget &widget)
{
    const QImage image = widget.grab().toImage();
    const auto isWarm = [&](int x, int y) {
        const QColor color = image.pixelColor(x, y);
        return color.hsvSaturation() > 120 && (color.hsvHue() < 55 || color.hsvHue() > 340);
    };
    for (int y = 0; y < image.height(); ++y) {
        for (int x = 2; x < image.width(); ++x) { // the fringes of subpixel text are narrower
            if (isWarm(x, y) && image.pixel(x, y) == image.pixel(x - 1, y)
                && image.pixel(x, y) == image.pixel(x - 2, y))
                return true;
        }
    }
    return false;
}

/// The views that cut off the long name, or that must be scrolled sideways.
static QStringList crampedViews(const QWidget &window)
{
    QStringList names;
    for (const auto views = window.findChildren<QTreeView *>(); const QTreeView *view : views) {
        if (!view->isVisible())
            continue;
        bool isCramped = view->horizontalScrollBar()->isVisible();
        const int signAndCount = qobject_cast<const ServiceTree *>(view) ? Measures::units(36) : 0;
        for (QModelIndex row = view->indexAt({1, 1});
             row.isValid() && view->visualRect(row).top() < view->height();
             row = view->indexBelow(row)) {
            for (int column = 0; column < view->model()->columnCount(); ++column) {
                const QModelIndex cell = row.siblingAtColumn(column);
                isCramped |= !view->isColumnHidden(column)
                             && cell.data().toString().section(u'/', -1).trimmed() == longName
                             && view->sizeHintForIndex(cell).width() + signAndCount
                                    > view->visualRect(cell).width();
            }
        }
        if (isCramped)
            names += view->accessibleName();
    }
    return names;
}

/// Every view of the reference cluster. QUIET_PICTURES names a folder for screenshots, and adds the
/// dark theme.
class TestQuiet : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void initTestCase()
    {
        QVERIFY2(m_cluster.start([](ReferenceCluster::Instance &each) {
            const bool isPayment = each.layout == "kratos"_L1 && each.service == "payment"_L1;
            const bool isSpared = each.service > "cart"_L1 && each.port % 10 == 0;
            each.host = u"10.4.2.%1"_s.arg(isPayment ? 1 : isSpared ? 11 : each.port % 10 + 1);
            if (isPayment)
                each.service = longName;
        }),
                 qPrintable(m_cluster.error()));
        m_window = std::make_unique<TestWindow>();
    }

    void cleanup() { QCOMPARE(std::exchange(m_mismatches, {}).join(u'\n'), QString()); }
    void cleanupTestCase() { m_window.reset(); }

    void isQuietWhenHealthy()
    {
        visitLooks(false);
        TestWindow &window = *m_window;
        QTRY_COMPARE(chips(), QStringList());
        QTRY_VERIFY(!hasAmberOrRed(*window->window()));
        const auto *bar = window->findChild<QToolBar *>(u"toolBar"_s);
        QVERIFY(bar->property("production").toBool());
        QStringList labels;
        for (const auto actions = bar->actions(); const QAction *action : actions)
            labels += withoutMnemonic(action->iconText());
        QCOMPARE(labels.join(u' '), u"Join... Inspect Edit... Drain... Leave..."_s);

        // Shortcuts work without their chip, and without a menu item.
        window->activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(window->window()));
        QTest::keyClick(window->windowHandle(), Qt::Key_2, Qt::AltModifier);
        QCOMPARE(chips(), QStringList{u"0 late"_s});
        QTest::keyClick(window->windowHandle(), Qt::Key_1, Qt::AltModifier);
        QCOMPARE(chips(), QStringList());
        window.trigger("showNodes");
        QVERIFY(!window->findChild<JournalPanel *>()->isVisible());
        QTest::keyClick(window->windowHandle(), Qt::Key_L, Qt::ControlModifier);
        QVERIFY(window->findChild<JournalPanel *>()->isVisible());
    }

    void showsAnIncident()
    {
        TestWindow &window = *m_window;
        QVERIFY(open());
        QList<qsizetype> victims;
        for (qsizetype i = 0; i < m_cluster.instances().size(); ++i) {
            ReferenceCluster::Instance each = m_cluster.instances().at(i);
            if (each.host == "10.4.2.1"_L1) {
                QVERIFY(m_cluster.stopInstance(i) && m_cluster.restartInstance(i, 9s));
                victims += i;
            } else if (each.layout == "kratos"_L1 && each.service == "orders"_L1 && i % 10 < 2) {
                QVERIFY(m_cluster.etcd().put(Api::V3, each.key,
                                             each.value.replace("v1.4.2", "v1.5.0"), 3600));
            }
        }
        for (const qsizetype i : std::as_const(victims))
            m_cluster.crashInstance(i);
        QTRY_COMPARE(chips(), (QStringList{u"1 down"_s, u"5 degraded"_s}));
        QVERIFY(hasAmberOrRed(*window->window()));
        QTRY_VERIFY(hasAmberOrRed(*window->findChild<QWidget *>(u"problemsPage"_s)));

        const InstanceModel &instances = window.page().browser()->instances()->model();
        const auto all = window->findChildren<Chip *>();
        all.at(0)->click();
        QCOMPARE(instances.rowCount(), 10);
        all.at(1)->click();
        QCOMPARE(instances.rowCount(), 50); // with the five that are lost
        all.at(1)->click();
        visitLooks(true);
    }

private:
    bool open()
    {
        m_window->restart();
        const QString connection = m_cluster.connectionString();
        return m_window->open(connection, {.name = u"prod-eu"_s,
                                           .environment = Environment::Production,
                                           .connection = connection})
               && eventually([session = (*m_window)->session()] {
                      return session->knowsPast()
                             && std::ranges::count(session->nodes(), QString(), &Node::name) == 0
                             && session->counts()[InstanceState::Unchecked] == 0;
                  });
    }

    QStringList chips() const
    {
        QStringList texts;
        for (const auto all = (*m_window)->findChildren<Chip *>(); const Chip *chip : all) {
            if (chip->isVisible())
                texts += chip->accessibleName();
        }
        return texts;
    }

    void visitLooks(bool isIncident)
    {
        m_columns.clear();
        QList schemes{Theme::Scheme::Light};
        if (!m_folder.isEmpty())
            schemes.prepend(Theme::Scheme::Dark);
        for (const auto &[language, font] :
             {std::pair(u"zh_CN"_s, u"Noto Sans CJK SC"_s), {u"en"_s, u"DejaVu Sans"_s}}) {
            useLanguage(language);
            QApplication::setFont(QFont(font, 9));
            for (const Theme::Scheme scheme : std::as_const(schemes)) {
                Theme::apply(*qApp, scheme);
                QVERIFY(open());
                for (const QSize size : {QSize(1024, 700), QSize(1440, 900)}) {
                    (*m_window)->resize(size);
                    m_look = u"%1-%2-%3-%4"_s.arg(
                        isIncident ? u"incident" : u"healthy", QString::number(size.width()),
                        language, scheme == Theme::Scheme::Dark ? u"dark" : u"light");
                    visitViews(isIncident);
                }
            }
        }
    }

    void visitViews(bool isIncident)
    {
        TestWindow &window = *m_window;
        Browser &browser = *window.page().browser();
        browser.panels()->setTabsOpen(true); // as in the later looks, which remember it
        window.trigger("showInstances");
        TableView *instances = browser.instances()->table();
        const QModelIndex afterLongName = instances->model()->index(
            2 * ReferenceCluster::instancesPerLayout, InstanceModel::LivesOn);
        drainEvents();
        instances->scrollTo(afterLongName, QAbstractItemView::PositionAtCenter);
        QTRY_VERIFY(
            !afterLongName.siblingAtRow(afterLongName.row() + 1).data().toString().isEmpty());
        for (const auto &[action, table] : {std::pair("showInstances", u"instances"_s),
                                            {"showHosts", u"hosts"_s},
                                            {"showProblems", u"problems"_s},
                                            {"showKeys", u"keyTree"_s},
                                            {"showLeases", u"leases"_s},
                                            {"showNodes", u"nodes"_s},
                                            {"showHistory", u"historyIncidents"_s}}) {
            window.trigger(action);
            check(table, isIncident || table != u"problems");
        }
        auto *timeline = browser.historyView().findChild<TimelineView *>();
        QTRY_COMPARE(timeline->timeline().series.size(), 18);
        QVERIFY(window->height() < 900 || timeline->verticalScrollBar()->pageStep() >= 16);
        if (isIncident) {
            auto *summaries = child<IncidentList>(browser, u"historyIncidents"_s);
            const auto selectsOutage = [summaries] {
                summaries->setCurrentIndex(summaries->model()->index(0, 1));
                return summaries->selected() && summaries->selected()->isOutage;
            };
            QTRY_VERIFY(selectsOutage());
        }
        window.trigger("compare");
        auto *compare = window->findChild<CompareWindow *>();
        check(u"differingServices"_s, isIncident);
        delete compare;
        browser.historyView().setPage(HistoryView::Page::Events);
        check(u"historyEvents"_s);
        browser.historyView().setPage(HistoryView::Page::Instances);
        check(u"pastInstances"_s);
        browser.historyView().setPage(HistoryView::Page::Timeline);

        browser.choose({u"Kratos"_s, isIncident ? u"cart"_s : QString(longName)});
        QTRY_VERIFY(
            !instances->model()->index(1, InstanceModel::LivesOn).data().toString().isEmpty());
        window.trigger("journal");
        check(u"journal"_s);
        window.trigger("showServices");
        check(u"overview"_s);
        if (!m_folder.isEmpty()) {
            window.trigger("present");
            auto *wall = browser.findChild<Wall *>();
            wall->showNormal();
            wall->resize(window->size());
            drainEvents();
            QVERIFY(wall->grab().save(u"%1/%2-wall.png"_s.arg(m_folder, m_look)));
            delete wall;
        }
    }

    void check(const QString &name, bool hasRows = true)
    {
        const auto *view = (*m_window)->findChild<QTreeView *>(name);
        QTRY_VERIFY2(
            !hasRows
                || (view->isVisible() && view->model()->rowCount() > (name == u"keyTree" ? 1 : 0)),
            qPrintable(name));
        // Empty columns are hidden, and these cells are read after the rows have appeared.
        QTRY_VERIFY(name != u"leases" || (*m_window)->width() <= 1024
                    || !view->isColumnHidden(LeaseModel::Keys));
        QWidget &window = *view->window();
        for (const auto fitters = window.findChildren<ColumnFitter *>(); auto *fitter : fitters)
            fitter->refresh(); // or it may still be pausing
        drainEvents();
        QVERIFY(m_folder.isEmpty()
                || window.grab().save(u"%1/%2-%3.png"_s.arg(m_folder, m_look, name)));
        QTRY_VERIFY2(crampedViews(window).isEmpty(),
                     qPrintable(m_look + u' ' + crampedViews(window).join(u',')));
        QString columns = name;
        for (const auto tables = window.findChildren<TableView *>();
             const TableView *table : tables) {
            std::vector<int> shown = table->visibleColumns();
            if (table->objectName() == "overview"_L1) // the chart comes and goes with time
                std::erase(shown, int(Summary::LastHour));
            if (hasRows && table->isVisible())
                columns += QDebug::toString(shown);
        }
        const auto known = m_columns.try_emplace({name, (*m_window)->width()}, columns).first;
        if (columns != known->second && (*m_window)->width() > 1024) // Chinese needs less room
            m_mismatches += u"%1: %2, not %3"_s.arg(m_look, columns, known->second);
    }

    const QString m_folder = qEnvironmentVariable("QUIET_PICTURES");
    ReferenceCluster m_cluster;
    std::unique_ptr<TestWindow> m_window;
    QString m_look;
    QStringList m_mismatches;
    std::map<std::pair<QString, int>, QString> m_columns; ///< by view and width, in the first look
};

QTEST_MAIN(TestQuiet)

} // namespace QuietTests

#include "tst_quiet.moc"
