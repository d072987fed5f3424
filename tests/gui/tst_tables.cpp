// SPDX-License-Identifier: MIT
#include "gui/compare/differencetables.h"
#include "gui/widgets/tableview.h"
#include "model/base/timetext.h"
#include "seededrandom.h"
#include "testmain.h"
#include "widgets.h"

#include <QAbstractItemModelTester>
#include <QAction>
#include <QClipboard>
#include <QFileDialog>
#include <QHeaderView>
#include <QMessageBox>
#include <QTemporaryDir>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace TablesTests {

using Item = std::pair<QString, int>;

static ColumnModel<Item> makeModel()
{
    return ColumnModel<Item>(
        {{u"Name"_s, &Item::first, serviceFormat},
         {u"Size"_s, [](const Item &each) { return QString::number(each.second); },
          ColumnFormat::number(40, 1), &Item::second}},
        &Item::first);
}

static QString firstColumn(const QAbstractItemModel &model)
{
    QStringList cells;
    for (int row = 0; row < model.rowCount(); ++row)
        cells += model.index(row, 0).data().toString();
    return cells.join(u' ');
}

class TestTables : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void followsRandomChanges()
    {
        auto model = makeModel();
        const QAbstractItemModelTester tester(&model);
        auto random = seededRandom();
        for (int round = 0; round < 200; ++round) {
            QList<Item> items;
            for (int i = 0; i < 8; ++i) {
                if (random.bounded(3) > 0)
                    items.append({QString::number(i), random.bounded(-5, 20)});
            }
            std::shuffle(items.begin(), items.end(), random);
            const QPersistentModelIndex selected = model.index(random.bounded(4), 0);
            const QString name = selected.data().toString();
            const bool isSorted = round % 4 > 0;
            model.sort(isSorted ? 1 : -1, Qt::DescendingOrder);
            model.setRows(items);
            if (isSorted)
                std::ranges::stable_sort(items, std::greater(), &Item::second);
            QCOMPARE(model.rowCount(), items.size());
            for (int row = 0; row < items.size(); ++row)
                QCOMPARE(model.at(row), items.at(row));
            QCOMPARE(selected.row(), model.find(name, &Item::first));
        }
    }

    /// A removed row can close a panel, which moves the table from under the pointer.
    void releasesTheOrderAfterAChange()
    {
        auto model = makeModel();
        const QAbstractItemModelTester tester(&model);
        model.sort(1, Qt::AscendingOrder);
        model.setRows({{u"a"_s, 1}, {u"b"_s, 2}, {u"c"_s, 3}});
        model.setHeld(true);
        model.setRows({{u"a"_s, 9}, {u"b"_s, 2}, {u"c"_s, 3}});
        QString during;
        connect(&model, &QAbstractItemModel::rowsAboutToBeRemoved, this, [&] {
            model.setHeld(false);
            during = firstColumn(model);
        });
        model.setRows({{u"a"_s, 9}, {u"b"_s, 2}});
        QCOMPARE(during, u"a b c"_s);
        QCOMPARE(firstColumn(model), u"b a"_s);
    }

    void sortsCopiesExportsAndFits()
    {
        auto model = makeModel();
        TableView table;
        table.setTable(model, u"items"_s, u"Items"_s);
        model.setRows({{u"n10"_s, 1}, {u"n9"_s, 2}, {u"n11"_s, 3}});
        table.resize(600, 300);
        table.show();
        for (const QString &order : {u"n9 n10 n11"_s, u"n11 n10 n9"_s, u"n10 n9 n11"_s}) {
            QTest::mouseClick(table.header()->viewport(), Qt::LeftButton, {}, {30, 10});
            QCOMPARE(firstColumn(model), order);
        }
        table.sortByColumn(1, Qt::AscendingOrder);
        Q_EMIT table.hovered(true);
        model.setRows({{u"n10"_s, 5}, {u"n9"_s, 2}});
        QCOMPARE(firstColumn(model), u"n10 n9"_s);
        Q_EMIT table.hovered(false);
        QCOMPARE(firstColumn(model), u"n9 n10"_s);

        table.resize(90, 300);
        QTRY_VERIFY(table.isColumnHidden(1));
        table.selectAll();
        table.copyAction()->trigger();
        QCOMPARE(QGuiApplication::clipboard()->text(), u"Name\nn9\nn10"_s);

        const QTemporaryDir folder;
        QFile file(folder.filePath(u"items.tsv"_s));
        table.exportRows();
        auto *dialog = table.findChild<QFileDialog *>();
        Q_EMIT dialog->fileSelected(file.fileName());
        QVERIFY(file.open(QIODevice::ReadOnly));
        QCOMPARE(file.readAll(), "Name\tSize\nn9\t2\nn10\t5\n");
        Q_EMIT dialog->fileSelected(folder.filePath(u"missing/items.csv"_s));
        QVERIFY(table.findChild<QMessageBox *>()->text().contains(u"can't be written"));
    }

    void columnsShrinkBack()
    {
        auto model = makeModel();
        TableView table;
        table.setTable(model, u"items"_s, u"Items"_s);
        table.setGeometry(100, 100, 900, 300); // away from the pointer
        table.show();
        drainEvents();
        model.setRows({{u"x"_s, 1}});
        QTRY_VERIFY(table.columnWidth(1) > 200);
        const int usual = table.columnWidth(0);
        model.setRows({{QString(200, u'x'), 1}});
        QTRY_VERIFY(table.columnWidth(0) > usual);
        QVERIFY(!table.isColumnHidden(1));
        model.setRows({{u"x"_s, 1}});
        QTRY_COMPARE(table.columnWidth(0), usual);

        table.setColumnWidth(0, 250); // as the user does
        model.setRows({{QString(200, u'x'), 1}});
        QTRY_COMPARE(table.columnWidth(1), table.viewport()->width() - 250);
        Q_EMIT table.header()->sectionHandleDoubleClicked(0);
        QTRY_VERIFY(table.columnWidth(0) > usual);
    }

    void comparesRealDifferencesFirst()
    {
        const QList<FieldDifference> fields{{u"zone"_s, {{"1", {1, 0}}}}};
        DifferenceTables tables(nullptr);
        tables.setComparison(
            {.services = {{.id = {.name = u"address"_s}, .count = {1, 1}},
                          {.id = {.name = u"count"_s}, .count = {1, 2}},
                          {.id = {.name = u"field"_s}, .count = {1, 2}, .fields = fields},
                          {.id = {.name = u"missing"_s}, .count = {1, 0}},
                          {.id = {.name = u"version"_s},
                           .count = {1, 1},
                           .versionsDiffer = true,
                           .fields = fields}}});
        auto *services = child<TableView>(tables, u"differingServices"_s);
        QCOMPARE(firstColumn(*services->model()), u"missing version field count address"_s);
        services->sortByColumn(0, Qt::DescendingOrder);
        services->setCurrentIndex(services->model()->index(2, 0));
        QCOMPARE(firstColumn(*child<TableView>(tables, u"differences"_s)->model()),
                 u"zone (instances)"_s);
    }

    void putsTicksAtRoundTimes()
    {
        const auto labels = [](int seconds) {
            const QDateTime from(QDate(2020, 1, 10), QTime(22, 41, 7));
            QStringList texts;
            for (const auto ticks = roundTimes(from, from.addSecs(seconds), 4);
                 const auto &tick : ticks)
                texts += tick.second;
            return texts.join(u',');
        };
        QCOMPARE(labels(0), QString());
        QCOMPARE(labels(30), u"22:41:10,22:41:20,22:41:30"_s);
        QCOMPARE(labels(7200), u"01-10 23:00,23:30,01-11 00:00,00:30"_s);
        QCOMPARE(labels(7 * 86400), u"2020-01-12,2020-01-14,2020-01-16"_s);
    }
};

QTEST_MAIN(TestTables)

} // namespace TablesTests

#include "tst_tables.moc"
