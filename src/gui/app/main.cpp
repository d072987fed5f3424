// SPDX-License-Identifier: MIT
#include "base/version.h"
#include "gui/app/commandline.h"
#include "gui/app/leaveandexit.h"
#include "gui/app/screenshot.h"
#include "gui/app/tourpictures.h"
#include "gui/demo/demochoice.h"
#include "gui/settings/appearance.h"
#include "gui/style/theme.h"
#include "gui/window/mainwindow.h"
#include "gui/window/pagetabs.h"
#include "model/base/translation.h"
#include "model/connections/profiles.h"
#include "model/session/settings.h"
#include "model/session/storedlanguage.h"
#include "platform/terminationsignals.h"
#include "process/terminal.h"
#include "process/utf8locale.h"

#include <QApplication>
#include <QNetworkProxyFactory>

#include <algorithm>
#include <cstdio>
#include <cstdlib>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace {

constexpr int usageError = 2;

struct MainText
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::Main)
};

/// Writes to stderr in one piece: from glibc 2.37 on, fprintf() would write 128 bytes at a time.
void complain(const QString &message)
{
    const QByteArray line = message.toUtf8() + '\n';
    std::fwrite(line.constData(), 1, size_t(line.size()), stderr);
}

/// Catches Qt's messages while QApplication looks for a display. Where there is none, Qt would
/// print many lines and abort. This prints one line instead, about the display or about the fault
/// of the command line, and ends the process.
class OpeningDisplay
{
    Q_DISABLE_COPY_MOVE(OpeningDisplay)
public:
    explicit OpeningDisplay(const QString &fault)
    {
        s_fault = fault;
        qInstallMessageHandler(hear);
    }

    ~OpeningDisplay()
    {
        qInstallMessageHandler(nullptr);
        for (const auto &[written, message] : std::as_const(s_heard)) {
            // It is not set under cron, for example: Qt then uses another directory.
            if (!message.contains("XDG_RUNTIME_DIR not set"_L1))
                complain(written);
        }
    }

    /// Call it while there is an application: a translator cannot outlive one.
    static void translate()
    {
        s_noDisplay = MainText::tr(
            "Cannot open a window: %1. The etcd-registry command works without a display.");
        s_noWayland = MainText::tr("Cannot open a window: Qt's Wayland plug-in is missing. Install "
                                   "the package qt6-wayland (qt6-qtwayland on Fedora).");
    }

private:
    static void hear(QtMsgType type, const QMessageLogContext &context, const QString &message)
    {
        s_heard.append({qFormatLogMessage(type, context, message), message.simplified()});
        if (type != QtFatalMsg)
            return;
        if (!s_fault.isEmpty()) {
            complain(s_fault);
            std::_Exit(usageError);
        }
        const QString reason = s_heard.first().second;
        const bool lacksWayland =
            reason.startsWith("Could not find the Qt platform plugin \"wayland"_L1);
        complain(lacksWayland ? s_noWayland : s_noDisplay.arg(reason));
        std::_Exit(EXIT_FAILURE);
    }

    inline static QString s_fault;
    inline static QString s_noDisplay;
    inline static QString s_noWayland;
    inline static QList<std::pair<QString, QString>> s_heard;
};

/// Answers --help and --version, which need no window. Returns what is wrong with the command line;
/// nothing if it may have options of Qt's own, which only QApplication removes.
QString faultWithoutWindow(int argc, char *argv[])
{
    const QCoreApplication application = [&] {
        const Utf8Locale locale;
        return QCoreApplication(argc, argv);
    }();
    useLanguage(storedLanguage());
    OpeningDisplay::translate();
    const bool hasOptionsOfQt =
        std::ranges::any_of(application.arguments(), [](const QString &word) {
            return word.size() > 2 && word.startsWith(u'-') && !word.startsWith("--"_L1);
        });
    const QString fault = CommandLine::read().fault;
    return hasOptionsOfQt ? QString() : fault;
}

} // namespace

int main(int argc, char *argv[])
{
    prepareStandardStreams();
    QCoreApplication::setOrganizationName(u"etcd-registry-browser"_s);
    QCoreApplication::setApplicationName(u"etcd-registry-browser"_s);
    QCoreApplication::setApplicationVersion(QLatin1StringView(productVersion));
    const QString fault = faultWithoutWindow(argc, argv);
    QApplication application = [&] {
        const OpeningDisplay opening(fault);
        return QApplication(argc, argv);
    }();
    Settings settings;
    useLanguage(settings.language.value());
    QNetworkProxyFactory::setUseSystemConfiguration(false); // unless the connection says so
    QGuiApplication::setDesktopFileName(u"etcd-registry-browser"_s);

    const CommandLine line = CommandLine::read();
    if (!line.fault.isEmpty()) {
        complain(line.fault);
        return usageError;
    }
    const Result<Profile> profile =
        line.profile.isEmpty() ? Profile{.connection = line.connection} : loadProfile(line.profile);
    if (!profile) {
        complain(profile.error().detail);
        return usageError;
    }

    applyAppearance(settings);
    Theme::apply(
        application,
        line.scheme.value_or(schemeNamed(settings.scheme.value()).value_or(Theme::Scheme::System)));

    MainWindow window(settings);
    window.tabs()->setRemembered(line.screenshot.isEmpty());
    const TerminationSignals termination;
    QObject::connect(&termination, &TerminationSignals::received, &window,
                     [&window] { leaveAndExit(window.sessions()); });
    if (!line.select.isEmpty())
        window.chooseWhenConnected(line.select);
    if (!line.screenshot.isEmpty())
        new Screenshot(window, line.screenshot);
    if (!line.tour.isEmpty())
        new TourPictures(window, line.tour);
    if (line.demo)
        window.startDemo(demoOptions(settings, line.nodes, line.api));
    else if (!profile->connection.isEmpty())
        window.connectTo(profile->connection, *profile);
    else
        window.tabs()->restore();
    window.show();
    return application.exec();
}
