// SPDX-License-Identifier: MIT
#include "everywindow.h"
#include "gui/style/measures.h"
#include "layoutfaults.h"
#include "testmain.h"

#include <QScreen>
#include <QTest>
#include <QWidget>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace LegibilityTests {

/// Every view and dialog, as it is painted on the crowded cluster.
class TestLegibility : public QObject
{
    Q_OBJECT
public:
    static void initMain() { EveryWindow::useLargeScreen(); }

private Q_SLOTS:
    void canBeRead_data()
    {
        QTest::addColumn<EveryWindow::Look>("look");
        QList<EveryWindow::Look> looks{{.room = {1024, 700}},
                                       {.isDark = true, .room = {1920, 1080}}};
        if (qEnvironmentVariableIsSet("CROWDED_PICTURES"))
            looks.append({.isDark = true, .room = {1024, 700}, .isChinese = true});
        for (const EveryWindow::Look &look : std::as_const(looks))
            QTest::newRow(qPrintable(look.name())) << look;
    }

    void canBeRead()
    {
        QFETCH(EveryWindow::Look, look);
        EveryWindow windows;
        QVERIFY(windows.startCrowded());
        QStringList found;
        windows.visit(look, [&](const QString &name, QWidget &window) {
            if (const QString folder = qEnvironmentVariable("CROWDED_PICTURES"); !folder.isEmpty())
                window.grab().save(u"%1/%2-%3.png"_s.arg(folder, name, look.name()));
            QStringList faults = cutWidgetsIn(window) + unreadableRowsIn(window);
            if (window.screen()->size() != look.room)
                faults += u"is on another screen"_s;
            if (window.width() > look.room.width() || window.height() > look.room.height())
                faults += u"needs %1x%2"_s.arg(window.width()).arg(window.height());
            if (window.inherits("QDialog")
                && window.geometry().top() - window.screen()->geometry().top()
                       < Measures::titleBarHeight)
                faults += u"has no room for its title bar"_s;
            for (const QString &fault : std::as_const(faults))
                found += u"%1: %2"_s.arg(name, fault);
        });
        QVERIFY2(found.isEmpty(), report(found));
    }
};

QTEST_MAIN(TestLegibility)

} // namespace LegibilityTests

#include "tst_legibility.moc"
