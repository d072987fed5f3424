// SPDX-License-Identifier: MIT
// What the window paints on the crowded cluster.
#include "crowdedwindow.h"
#include "gui/browser/panels.h"
#include "gui/document/detailspanel.h"
#include "gui/style/measures.h"
#include "model/rows/servicestate.h"
#include "testmain.h"

#include <QClipboard>
#include <QHeaderView>
#include <QScrollBar>
#include <QStackedWidget>
#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace CrowdedTests {

class TestCrowded : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void paintsDistinctRows_data();
    void paintsDistinctRows();
    void showsPlacesAndNoEmptyColumn();
    void sortsAndCopiesWhatIsShown();
    void remembersWidths();
    void filtersTheTree();
    void hidesARegistryAtOnce();

private:
    CrowdedCluster m_cluster;
};

using Cells = QMap<int, QMap<int, QString>>; ///< by row, then column

/// Scrolls through the table.
static Cells paintedCells(TableView &table)
{
    Cells cells;
    QScrollBar &bar = *table.verticalScrollBar();
    const int step = table.viewport()->height() - 2 * Measures::rowHeight();
    for (int top = 0; top < bar.maximum() + step; top += step) {
        bar.setValue(top);
        drainEvents();
        const QList<PaintedText> texts = paintedTexts(*table.viewport());
        const auto [first, last] = table.visibleRows();
        for (int row = first; row >= 0 && row <= last; ++row) {
            for (const int column : table.visibleColumns()) {
                const QRect cell = table.visualRect(table.model()->index(row, column));
                if (table.viewport()->rect().contains(cell.center()))
                    cells[row][column] = textIn(texts, cell);
            }
        }
    }
    bar.setValue(0);
    return cells;
}

/// `naming`: the columns that must tell the rows apart.
static QStringList faultsOfTable(TableView &table, const QList<int> &naming, const Cells &cells)
{
    QStringList faults;
    if (cells.size() != table.model()->rowCount() || cells.isEmpty())
        faults += u"%1 rows were painted"_s.arg(cells.size());
    if (table.horizontalScrollBar()->maximum() > 0)
        faults += u"it scrolls sideways"_s;
    QSet<QString> names;
    QSet<int> filled;
    for (const QMap<int, QString> &row : cells) {
        QString name;
        for (auto cell = row.cbegin(); cell != row.cend(); ++cell) {
            if (naming.contains(cell.key()))
                name += *cell + u' ';
            if (!cell->isEmpty())
                filled.insert(cell.key());
        }
        if (names.contains(name) || name.contains("<cut>"_L1) || name.trimmed().isEmpty())
            faults += u"ambiguous or cut: %1"_s.arg(name);
        names.insert(name);
    }
    const auto *summary = qobject_cast<SummaryView *>(&table);
    for (const int column : table.visibleColumns()) {
        const auto hasChart = [summary](const Summary &each) {
            return !summary->summaries().chart(each).isEmpty();
        };
        const bool isDrawn = column == 0
                             || (summary && column == Summary::LastHour
                                 && std::ranges::any_of(summary->summaries().rows(), hasChart));
        if (!isDrawn && !filled.contains(column))
            faults += u"column %1 is empty"_s.arg(column);
    }
    return faults;
}

static QStringList faultsOfPanel(InstancePanel &panel)
{
    TableView &table = *panel.currentTable();
    const Cells cells = paintedCells(table);
    if (!panel.showsInstances())
        return faultsOfTable(table, {Summary::Name}, cells);
    QStringList faults = faultsOfTable(table, {InstanceModel::Service, InstanceModel::Url}, cells);
    for (auto row = cells.cbegin(); row != cells.cend(); ++row) {
        const QString address = row->value(InstanceModel::Url);
        if (!address.contains(u':' + panel.model().row(row.key()).instance->port()))
            faults += u"no port: %1"_s.arg(address);
    }
    return faults;
}

static QStringList faultsOfTree(QTreeView &tree)
{
    QStringList faults;
    QSet<std::pair<quintptr, QString>> names; // by parent
    tree.expandAll();
    QList<PaintedText> texts;
    for (QModelIndex index = tree.model()->index(0, 0); index.isValid();
         index = tree.indexBelow(index)) {
        if (texts.isEmpty() || !tree.viewport()->rect().contains(tree.visualRect(index))) {
            tree.scrollTo(index, QAbstractItemView::PositionAtTop);
            texts = paintedTexts(*tree.viewport());
        }
        QRect row = tree.visualRect(index);
        row.setLeft(0);
        const QString name = textIn(texts, row).section(u' ', 0, -2); // without the count
        if (name.isEmpty() || names.contains({index.internalId(), name}))
            faults += u"%1 reads \"%2\""_s.arg(index.data().toString(), name);
        names.insert({index.internalId(), name});
    }
    return faults;
}

void TestCrowded::initTestCase()
{
    QVERIFY2(m_cluster.start(), qPrintable(m_cluster.error()));
    QVERIFY(m_cluster.causeQuestion() && m_cluster.causeNote());
}

void TestCrowded::paintsDistinctRows_data()
{
    QTest::addColumn<QSize>("size");
    for (const QSize size : {QSize(1024, 700), QSize(1280, 800), QSize(1920, 1080)})
        QTest::addRow("%dx%d", size.width(), size.height()) << size;
}

void TestCrowded::paintsDistinctRows()
{
    QFETCH(const QSize, size);
    const CrowdedWindow window;
    QVERIFY(window.open(m_cluster));
    QVERIFY(CrowdedCluster::joinAndPause(window.session()));
    window->resize(size);
    QTRY_COMPARE(window->size(), size);
    InstancePanel &panel = window.panel();
    const auto *details = window->findChild<DetailsPanel *>();
    const Scope eu = Scope::of(window.idOf(u"shop/eu/orders"_s)).parent();
    const Scope kratos = Scope::of(window.idOf(u"pricing"_s)).parent();

    using Mode = InstancePanel::Mode;
    for (const Scope &scope : {Scope(), eu, kratos}) {
        window.browser().setScope(scope);
        for (const Mode mode : {Mode::Services, Mode::Hosts, Mode::Instances}) {
            panel.setMode(mode);
            QTRY_VERIFY(!details->isVisible());
            QTRY_COMPARE(faultsOfPanel(panel), QStringList());
        }
        panel.enter();
        QTRY_VERIFY(details->isVisible());
        QTRY_COMPARE(faultsOfPanel(panel), QStringList());
        panel.table()->clearSelection();
    }
    for (const QString &path : {u"customer.loyalty.rewards.europe.calculation.service"_s,
                                u"inventory"_s, u"platform/gateway"_s, u"shop/orders"_s}) {
        window.browser().setScope(Scope::of(window.idOf(path)));
        QTRY_VERIFY(details->isVisible());
        QTRY_COMPARE(faultsOfPanel(panel), QStringList());
        panel.table()->clearSelection();
        QTRY_VERIFY(!details->isVisible());
        QTRY_COMPARE(faultsOfPanel(panel), QStringList());
    }
    QCOMPARE(faultsOfTree(window.tree()), QStringList());

    Panels &panels = *window.browser().panels();
    const auto roomBelowTable = [&panels] {
        return panels.height()
               - panels.pages()->mapTo(&panels, panels.pages()->rect().bottomLeft()).y();
    };
    const int oneLine = panels.tabs()->tabBar()->height() + 3;
    QVERIFY(panels.areTabsFolded());
    QCOMPARE_LE(roomBelowTable(), oneLine);
    QCOMPARE_LE(oneLine, 3 * window->fontMetrics().height());
    auto *fold = child<QAbstractButton>(panels, u"foldJournal"_s);
    fold->click();
    QTRY_VERIFY(roomBelowTable() > 3 * oneLine);
    fold->click();
    QTRY_VERIFY(roomBelowTable() <= oneLine);
    window.session().model().leaveAll();
    QTRY_VERIFY(window.session().model().registrations().isEmpty());
}

void TestCrowded::showsPlacesAndNoEmptyColumn()
{
    const CrowdedWindow window;
    QVERIFY(window.open(m_cluster));
    window->resize(1920, 1080);
    SummaryView &overview = *window.panel().overview();
    const QString native =
        m_cluster.etcd().servesV2() ? u"etcd-registry (v3)"_s : u"etcd-registry"_s;
    const auto cell = [&](const QString &name, const QString &nameSpace, int column) {
        return paintedCell(overview, window.rowOf(name, nameSpace), column);
    };
    QTRY_COMPARE(cell(u"orders"_s, u"shop/eu"_s, Summary::Name),
                 u"orders %1 / shop / eu"_s.arg(native));
    QCOMPARE(cell(u"ledger"_s, u"blue"_s, Summary::Name), u"ledger /acme/discovery / blue"_s);
    QTRY_COMPARE(cell(u"orders"_s, u"shop/eu"_s, Summary::Status), QString());
    QCOMPARE(cell(u"orders"_s, u"shop"_s, Summary::Versions), u"2.14.1 and 1 more"_s);
    QVERIFY(overview.isColumnHidden(Summary::Registry));
    for (const Cells cells = paintedCells(overview); const QMap<int, QString> &row : cells) {
        for (const QString &text : row)
            QVERIFY2(!text.contains(u'…'), qPrintable(text));
    }
    const QString spoken = overview.model()
                               ->index(window.rowOf(u"orders"_s, u"shop/eu"_s), 0)
                               .data(Qt::AccessibleDescriptionRole)
                               .toString();
    QCOMPARE(spoken, u"orders, %1 / shop / eu, Healthy, 2 instances"_s.arg(native));

    const Scope eu = Scope::of(window.idOf(u"shop/eu/orders"_s)).parent();
    window.browser().setScope(eu.parent());
    QTRY_COMPARE(cell(u"orders"_s, u"shop/eu"_s, Summary::Name), u"orders eu"_s);
    QCOMPARE(cell(u"orders"_s, u"shop"_s, Summary::Name), u"orders"_s);
    window.browser().setScope(eu);
    QTRY_COMPARE(
        overview.visibleColumns(),
        (std::vector<int>{Summary::State, Summary::Name, Summary::Instances, Summary::Versions}));

    window.browser().setScope(Scope::of(window.idOf(u"shop/eu/orders"_s)));
    const QString host = window.panel().model().row(0).instance->host();
    QTRY_COMPARE(paintedCell(*window.panel().table(), 0, InstanceModel::Url), host);
}

void TestCrowded::sortsAndCopiesWhatIsShown()
{
    const CrowdedWindow window;
    QVERIFY(window.open(m_cluster));
    InstancePanel &panel = window.panel();
    panel.setMode(InstancePanel::Mode::Instances);
    QStringList names;
    for (int row = 0; row < panel.model().rowCount(); ++row)
        names += panel.model().row(row).instance->service;
    names.removeDuplicates();
    QCOMPARE(names.first(3), (QStringList{u"account"_s, u"auth"_s, u"billing"_s}));
    QCOMPARE(names.filter(u"shard"_s), (QStringList{u"shard-1"_s, u"shard-2"_s, u"shard-10"_s}));

    window.browser().setScope(Scope::of(window.idOf(u"user.rpc"_s)));
    QTRY_COMPARE(panel.selectedRows().size(), 1);
    window.trigger("copyRows");
    QVERIFY(QGuiApplication::clipboard()->text().startsWith("Healthy\t10.4."_L1));
    QCOMPARE(QGuiApplication::clipboard()->text().count(u'\t'), 3);
    panel.table()->selectAll();
    window.trigger("copyRows");
    const QStringList lines = QGuiApplication::clipboard()->text().split(u'\n');
    QCOMPARE(lines.size(), 4);
    QCOMPARE(lines.constFirst(), u"State\tAddress\tSeen for\tExpires in"_s);
}

void TestCrowded::remembersWidths()
{
    CrowdedWindow window;
    QVERIFY(window.open(m_cluster));
    const auto drag = [](QWidget *widget, QPoint from, int distance) {
        QTest::mousePress(widget, Qt::LeftButton, {}, from);
        const QPointF to = from + QPoint(distance, 0);
        QMouseEvent move(QEvent::MouseMove, to, widget->mapToGlobal(to), Qt::NoButton,
                         Qt::LeftButton, {});
        QCoreApplication::sendEvent(widget, &move);
        QTest::mouseRelease(widget, Qt::LeftButton, {}, to.toPoint());
        drainEvents();
    };
    drag(window.browser().panels()->handle(1), {0, 100}, 120 - window.tree().width());
    const int treeWidth = window.tree().width();
    QCOMPARE_LE(treeWidth, 125);
    const QHeaderView *header = window.panel().overview()->header();
    const int width = header->sectionSize(Summary::Instances) + 60;
    drag(header->viewport(), {header->sectionViewportPosition(Summary::Status) - 1, 5}, 60);
    QCOMPARE(header->sectionSize(Summary::Instances), width);

    window.restart();
    QVERIFY(window.open(m_cluster));
    QTRY_COMPARE(window.panel().overview()->columnWidth(Summary::Instances), width);
    QCOMPARE(window.tree().width(), treeWidth);
}

static QStringList rowsInSight(const QTreeView &tree)
{
    QStringList rows;
    for (QModelIndex index = tree.model()->index(0, 0); index.isValid();
         index = tree.indexBelow(index)) {
        const auto news = index.data(ServiceModel::NewsRole).value<ServiceModel::News>();
        rows += index.data().toString() + (news == ServiceModel::News::None ? QString() : u"!"_s);
    }
    return rows;
}

void TestCrowded::filtersTheTree()
{
    const CrowdedWindow window;
    QVERIFY(window.open(m_cluster));
    QTRY_VERIFY(rowsInSight(window.tree()).filter(u"!"_s).isEmpty());
    const QStringList before = rowsInSight(window.tree());
    window.session().model().setHovered(true);
    window.filter(u"fraud"_s);
    QTRY_COMPARE(rowsInSight(window.tree()),
                 (QStringList{u"All services"_s, u"/acme/discovery"_s, u"blue"_s, u"fraud"_s,
                              u"green"_s, u"fraud"_s}));
    QCOMPARE(window.session().model().filteredRows().filter().matchesIn(u"anti-Fraud"_s),
             (QList<std::pair<qsizetype, qsizetype>>{{5, 5}}));
    window.filter(u"returns"_s); // it is gone, and still found
    QTRY_COMPARE(rowsInSight(window.tree()).constLast(), u"returns"_s);
    window.filter(u"no-such-text"_s);
    QTRY_COMPARE(rowsInSight(window.tree()), QStringList{u"All services"_s});
    QCOMPARE(window.tree().model()->index(0, 0).data(ServiceModel::SignRole).value<InstanceState>(),
             InstanceState::Question);
    window.filter({});
    QTRY_COMPARE(rowsInSight(window.tree()), before);
}

void TestCrowded::hidesARegistryAtOnce()
{
    const CrowdedWindow window;
    QVERIFY(window.open(m_cluster));
    RegistryModel &model = window.session().model();
    const ServiceId pricing = window.idOf(u"pricing"_s);
    model.setHovered(true);
    window.session().registries().setShown(pricing.registry, false);
    QTRY_VERIFY(!findService(window.session().services(), pricing));
    QVERIFY(!model.find(Scope::of(pricing).parent()).isValid());
    QCOMPARE(model.labels().constLast(), u"1 registry is hidden"_s);
}

QTEST_MAIN(TestCrowded)

} // namespace CrowdedTests

#include "tst_crowded.moc"
