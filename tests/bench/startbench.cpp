// SPDX-License-Identifier: MIT
#include "startbench.h"

#include "gui/browser/instancepanel.h"
#include "gui/overview/summaryview.h"
#include "gui/settings/appearance.h"
#include "gui/style/theme.h"
#include "gui/window/mainwindow.h"
#include "model/session/settings.h"

#include <QApplication>
#include <QTemporaryDir>

#include <cstdio>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

namespace {

/// Ends the program as soon as something was painted after which `done` is true.
class FirstPicture : public QObject
{
public:
    explicit FirstPicture(std::chrono::nanoseconds began, std::function<bool()> done)
        : m_began(began)
        , m_done(std::move(done))
    {
        qApp->installEventFilter(this);
    }

protected:
    bool eventFilter(QObject *, QEvent *event) override
    {
        if (event->type() == QEvent::Paint && m_done()) {
            qApp->removeEventFilter(this);
            QMetaObject::invokeMethod(this, &FirstPicture::tell, Qt::QueuedConnection);
        }
        return false;
    }

private:
    void tell()
    {
        const auto now = std::chrono::steady_clock::now().time_since_epoch();
        std::printf("{\"seconds\":%.3f}\n", std::chrono::duration<double>(now - m_began).count());
        std::fflush(stdout);
        QCoreApplication::quit();
    }

    std::chrono::nanoseconds m_began;
    std::function<bool()> m_done;
};

} // namespace

int measureStart(const QString &connection, int instances, std::chrono::nanoseconds began,
                 const QString &historyFolder)
{
    const QTemporaryDir folder;
    Settings settings(folder.filePath(u"settings.ini"_s));
    settings.journalFolder.set(historyFolder.isEmpty() ? folder.filePath(u"journal"_s)
                                                       : historyFolder);
    applyAppearance(settings);
    Theme::apply(*qApp, Theme::Scheme::System);
    MainWindow window(settings);
    const FirstPicture picture(began, [&] {
        const auto *panel = window.findChild<InstancePanel *>();
        if (!panel || !panel->overview()->isVisible())
            return false;
        int shown = 0;
        for (const Summary &service : panel->overview()->summaries().rows())
            shown += service.totals.counts.total();
        return shown >= instances;
    });
    window.connectTo(connection);
    window.show();
    return QApplication::exec();
}

int measureBareStart(std::chrono::nanoseconds began)
{
    QMainWindow window;
    window.resize(1280, 800);
    const FirstPicture picture(began, [] { return true; });
    window.show();
    return QApplication::exec();
}

} // namespace EtcdRegistry
