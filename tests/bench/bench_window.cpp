// SPDX-License-Identifier: MIT
#include "gui/style/theme.h"
#include "startbench.h"
#include "tabsbench.h"
#include "windowbench.h"

#include <QApplication>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

/// The process with the window that bench_live measures:
///   bench_window list|idle CONNECTION INSTANCES
///   bench_window load CONNECTION INSTANCES SERVER-PID
///   bench_window burst|overview CONNECTION INSTANCES LOADER ARGUMENTS...
///   bench_window beats CONNECTION INSTANCES RECORD
///   bench_window start|bare CONNECTION INSTANCES BEGAN [HISTORY-FOLDER]
///   bench_window tabs INSTANCES CONNECTIONS...
int main(int argc, char *argv[])
{
    qputenv("QT_QPA_PLATFORM", "offscreen");
    QApplication application(argc, argv);
    const QStringList arguments = QCoreApplication::arguments();
    if (arguments.size() < 4)
        return fail(u"usage: see bench_window.cpp"_s);
    const std::chrono::nanoseconds began(arguments.value(4).toLongLong());
    if (arguments[1] == "start"_L1)
        return measureStart(arguments[2], arguments[3].toInt(), began, arguments.value(5));
    if (arguments[1] == "bare"_L1)
        return measureBareStart(began);
    Theme::apply(application, Theme::Scheme::Light);
    if (arguments[1] == "tabs"_L1)
        return measureTabs(arguments.mid(3), arguments[2].toInt());
    WindowBench bench(arguments[2], arguments[3].toInt());
    if (arguments[1] == "list"_L1)
        return bench.list();
    if (arguments[1] == "load"_L1)
        return bench.load(arguments.value(4).toLongLong());
    if (arguments[1] == "burst"_L1)
        return bench.burst(arguments.mid(4));
    if (arguments[1] == "overview"_L1)
        return bench.overview(arguments.mid(4));
    if (arguments[1] == "beats"_L1)
        return bench.beats(arguments.value(4), std::chrono::seconds(60));
    return bench.idle(std::chrono::seconds(30));
}
