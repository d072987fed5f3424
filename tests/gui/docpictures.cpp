// SPDX-License-Identifier: MIT
#include "demowindow.h"
#include "gui/browser/panels.h"
#include "gui/browser/servicetree.h"
#include "gui/compare/comparewindow.h"
#include "gui/compare/sourcepicker.h"
#include "gui/keys/keytree.h"
#include "gui/style/theme.h"
#include "model/base/translation.h"
#include "model/session/session.h"
#include "waiting.h"
#include "widgets.h"

#include <QAction>
#include <QApplication>
#include <QTabBar>
#include <QTabWidget>
#include <QTest>

#include <cstdio>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

/// Writes the manual's pictures of the demo, after a host has died, to the folder that is its
/// argument. tests/pictures.sh chooses their screen, font and scale.
int main(int argc, char *argv[])
{
    QApplication application(argc, argv);
    const QString folder = QCoreApplication::arguments().value(1);
    const bool isChinese = QCoreApplication::arguments().value(2) == "--chinese"_L1;
    useLanguage(isChinese ? u"zh_CN"_s : u"en"_s);
    DemoWindow demo;
    MainWindow &window = demo.window();
    window.resize(1280, 800);
    if (folder.isEmpty() || !demo.start()) {
        std::fputs("usage: docpictures FOLDER [--chinese]\nIt needs etcd.\n", stderr);
        return 2;
    }
    const auto trigger = [&window](const QString &id) {
        child<QAction>(window, id + "Action"_L1)->trigger();
    };
    const auto save = [&folder](QWidget &shown, const QString &name) {
        QTest::qWait(3000); // for data to load and fades to end
        if (!shown.grab().save(u"%1/%2.png"_s.arg(folder, name)))
            qFatal("%s.png can't be written", qPrintable(name));
    };

    // The charts need an earlier minute in which all was healthy.
    QTest::qWait(15'000);
    QTest::qWait(60'000 - QTime::currentTime().msecsSinceStartOfDay() % 60'000);
    demo.press(u"kill-host"_s);
    child<QAbstractButton>(window, u"closeDemoPanel"_s)->click();
    QTest::qWait(20'000);
    const QString suffix = isChinese ? u".zh-CN"_s : QString();
    save(window, "overview"_L1 + suffix);
    auto *tree = window.findChild<ServiceTree *>();
    const QModelIndex top = tree->model()->index(0, 0);
    tree->setCurrentIndex(
        tree->model()->match(top, Qt::DisplayRole, u"catalog"_s, 1, Qt::MatchRecursive).value(0));
    Theme::apply(application, Theme::Scheme::Dark);
    // Folds the journal, so that the whole document fits.
    QTabBar *tabs = window.findChild<Panels *>()->findChild<QTabWidget *>()->tabBar();
    QTest::mouseClick(tabs, Qt::LeftButton, {}, tabs->tabRect(tabs->currentIndex()).center());
    save(window, "document"_L1 + suffix);
    Theme::apply(application, Theme::Scheme::Light);
    tree->setCurrentIndex(tree->model()->index(0, 0));
    trigger(u"showHistory"_s);
    const QSize size = window.size();
    window.resize(size.width(), 540); // the rest would be empty
    save(window, "history"_L1 + suffix);
    window.resize(size);
    if (isChinese)
        return 0;
    trigger(u"showProblems"_s);
    save(window, u"problems"_s);

    trigger(u"showKeys"_s);
    child(window, u"keySearch"_s)->setText(u"/microservices/checkout/"_s);
    QTest::keyClick(child(window, u"keySearch"_s), Qt::Key_Return);
    QTest::qWait(2000);
    for (const Qt::Key key : {Qt::Key_Home, Qt::Key_Down})
        QTest::keyClick(window.findChild<KeyTree *>(), key);
    save(window, u"keys"_s);

    trigger(u"compare"_s);
    auto *compare = window.findChild<CompareWindow *>();
    const SourcePicker::Choice tab = child<SourcePicker>(*compare, u"sideA"_s)->choice();
    compare->choose({tab.kind, tab.tab, {}, {.nameSpace = u"shop"_s}},
                    {tab.kind, tab.tab, {}, {.nameSpace = u"shop/eu"_s}});
    compare->resize(1100, 720);
    save(*compare, u"compare"_s);
    return 0;
}
