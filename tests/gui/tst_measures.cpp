// SPDX-License-Identifier: MIT
#include "gui/style/measures.h"

#include "gui/browser/joindialog.h"
#include "gui/connections/startpage.h"
#include "gui/page/closedialog.h"
#include "gui/scenario/scenariodialog.h"
#include "gui/style/fonts.h"
#include "gui/style/theme.h"
#include "gui/widgets/chip.h"
#include "gui/widgets/rowdelegate.h"
#include "gui/widgets/tableview.h"
#include "testmain.h"
#include "widgets.h"

#include <QApplication>
#include <QGridLayout>
#include <QHeaderView>
#include <QScreen>
#include <QStandardItemModel>
#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace MeasuresTests {

/// A larger font makes everything larger that has something to do with text, and cuts nothing off.
class TestMeasures : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void initTestCase() { m_font = QApplication::font(); }
    void cleanup() { useFont(1); }

    void isDrawnForADefaultFont();
    void growsWithTheFont();
    void rowsAndChipsGrow();
    void formsGrow();
    void dialogsGrow();

private:
    void useFont(double times)
    {
        QFont font = m_font;
        font.setPointSizeF(font.pointSizeF() * times);
        QApplication::setFont(font);
        Theme::apply(*qApp, Theme::Scheme::Light);
    }
    /// What `measure` tells of a font that is so many times as large.
    template <typename Measure>
    auto with(double times, Measure measure)
    {
        useFont(times);
        return measure();
    }

    QFont m_font;
};

void TestMeasures::isDrawnForADefaultFont()
{
    QFont font(u"DejaVu Sans"_s, 9);
    if (QFontInfo(font).family() != u"DejaVu Sans"_s || QFontMetrics(font).height() != 14)
        QSKIP("without that font the units are others");
    QApplication::setFont(font);
    QCOMPARE(Measures::unit(), 1.0);
    QCOMPARE(Measures::rowHeight(), 26);
    QCOMPARE(Measures::characters(100), 608);
}

void TestMeasures::growsWithTheFont()
{
    for (const auto measure :
         {&Measures::rowHeight, &Measures::headerHeight, &Measures::headingHeight,
          &Measures::statusHeight, &Measures::chipHeight, &Measures::lifeBarHeight,
          &Measures::hairGap, &Measures::cellPadding, &Measures::dialogMargin, &Measures::signWidth,
          &Measures::cornerRadius}) {
        const int before = with(1, measure);
        const int after = with(2, measure);
        QVERIFY(before > 0);
        QVERIFY2(std::abs(after - 2 * before) <= 2, qPrintable(u"%1 %2"_s.arg(before).arg(after)));
    }
    const auto documents = [] { return QFontMetrics(Theme::documentFont()).height(); };
    QVERIFY(with(2, documents) > 1.8 * with(1, documents));
}

void TestMeasures::rowsAndChipsGrow()
{
    struct Sizes
    {
        int row, header, column;
        QSize chip;
    };
    const auto sizes = [] {
        QStandardItemModel model(1, 2); // the last column takes what is left
        model.setData(model.index(0, 0), u"gÅ"_s);
        TableView table;
        table.setModel(&model);
        table.setItemDelegate(new RowDelegate(&table));
        table.setColumnWidth(0, Measures::characters(20));
        Chip chip(InstanceState::Broken);
        chip.setCount(38);
        table.show();
        return Sizes{table.visualRect(model.index(0, 0)).height(), table.header()->height(),
                     table.columnWidth(0), chip.sizeHint()};
    };
    const Sizes before = with(1, sizes), after = with(2, sizes);
    QVERIFY(after.row >= 1.9 * before.row);
    QVERIFY(after.row >= QFontMetrics(QApplication::font()).height());
    QVERIFY(after.header >= 1.9 * before.header);
    QVERIFY(after.column >= 1.9 * before.column);
    QVERIFY(after.chip.width() >= 1.9 * before.chip.width());
    QVERIFY(after.chip.height() >= 1.9 * before.chip.height());
}

/// What the forms state is made into pixels, margins as well as limits and spacers.
void TestMeasures::formsGrow()
{
    const auto column = [] {
        const StartPage page;
        return QSize(child<QWidget>(page, u"column"_s)->minimumWidth(),
                     page.layout()->contentsMargins().left());
    };
    const QSize before = with(1, column), after = with(2, column);
    QVERIFY(after.width() >= 1.9 * before.width());
    QVERIFY(after.height() >= 1.9 * before.height());

    const auto form = [] {
        const JoinDialog dialog(connectionTo(u"localhost"_s));
        const auto *layout = child<QWidget>(dialog, u"form"_s)->layout();
        return std::pair(child<QWidget>(dialog, u"port"_s)->maximumWidth(),
                         qobject_cast<const QGridLayout *>(layout)->verticalSpacing());
    };
    const auto [port, spacing] = with(1, form);
    const auto [largePort, largeSpacing] = with(2, form);
    QVERIFY(largePort >= 1.9 * port);
    QVERIFY(largeSpacing >= 1.9 * spacing);
}

/// They grow, but not beyond the screen.
void TestMeasures::dialogsGrow()
{
    const auto size = [] { return CloseDialog(2, u"R&D"_s, true).size(); };
    const QSize before = with(1, size), after = with(1.5, size);
    QVERIFY(after.width() >= 1.4 * before.width());
    QVERIFY(after.height() >= 1.4 * before.height());

    const auto editor = [] { return ScenarioDialog().size(); };
    const QSize room = QGuiApplication::primaryScreen()->availableGeometry().size();
    QCOMPARE(with(4, editor), room - QSize(0, Measures::titleBarHeight));
}

QTEST_MAIN(TestMeasures)

} // namespace MeasuresTests

#include "tst_measures.moc"
