// SPDX-License-Identifier: MIT
// The part of Registry that ties its registrations to the application's lifetime.
#include "base/log.h"
#include "platform/terminationsignals.h"
#include "registry.h"

#include <QCoreApplication>
#include <QEventLoop>

namespace EtcdRegistry {

static void quitOnSignals(QCoreApplication &application)
{
    if (application.findChild<TerminationSignals *>({}, Qt::FindDirectChildrenOnly))
        return;
    QObject::connect(new TerminationSignals(&application), &TerminationSignals::received,
                     &application, &QCoreApplication::quit);
}

void Registry::leaveOnQuit()
{
    QCoreApplication *application = QCoreApplication::instance();
    if (threadError())
        return;
    if (!application || thread() != application->thread()) {
        qCWarning(logRegistry).noquote()
            << tr("leaveOnQuit() needs a registry of the main thread. Call shutDown() before the "
                  "registry's thread ends.");
        return;
    }
    quitOnSignals(*application);
    connect(application, &QCoreApplication::aboutToQuit, this, [this] {
        // The application's loop has ended, and the deletions need one.
        QEventLoop loop;
        connect(this, &QObject::destroyed, &loop, &QEventLoop::quit);
        shutDown() | then(&loop, [&loop](const QList<Registration> &remaining) {
            for (const Registration &each : remaining) {
                qCWarning(logRegistry).noquote()
                    << tr("%1 could not be deregistered, and will expire.").arg(each.service.name);
            }
            loop.quit();
        });
        loop.exec(QEventLoop::ExcludeUserInputEvents);
    });
}

} // namespace EtcdRegistry
