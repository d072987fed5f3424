// SPDX-License-Identifier: MIT
// A polished child is fully constructed.
// clazy:excludeall=child-event-qobject-cast
#include "gui/app/screenshot.h"

#include "base/plaintext.h"
#include "gui/app/savepicture.h"
#include "gui/page/secretdialog.h"
#include "model/rows/registrytitles.h"
#include "model/session/session.h"

#include <QCoreApplication>
#include <QPixmap>
#include <QTextStream>
#include <QTimer>

#include <map>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

namespace {

constexpr int noPicture = 3; ///< exit code

void printTable(QTextStream &out, const Session &session)
{
    std::map<std::pair<QString, QString>, int> counts;
    for (const Row &row : session.rows()) {
        ServiceId id = ServiceId::of(*row.instance);
        const QString name = std::exchange(id.name, {});
        const bool isOwn = id.registry == session.registries().own() || isNative(id.registry);
        ++counts[{plainLine(isOwn ? id.nameSpace : servicePath(id).chopped(1)), plainLine(name)}];
    }
    qsizetype nameSpaceWidth = 9, serviceWidth = 7; // of the titles
    for (const auto &[name, count] : counts) {
        nameSpaceWidth = std::max(nameSpaceWidth, name.first.size());
        serviceWidth = std::max(serviceWidth, name.second.size());
    }
    const auto line = [&](const QString &nameSpace, const QString &service, const QString &count) {
        out << nameSpace.leftJustified(nameSpaceWidth) << "  "
            << service.leftJustified(serviceWidth) << "  " << count << '\n';
    };
    line(u"namespace"_s, u"service"_s, u"instances"_s);
    for (const auto &[name, count] : counts)
        line(name.first.isEmpty() ? u"-"_s : name.first, name.second, QString::number(count));
}

} // namespace

Screenshot::Screenshot(MainWindow &window, const QString &file)
    : QObject(&window)
    , m_window(window)
    , m_file(file)
{
    window.resize(size); // even if the screen is smaller
    connect(&window, &MainWindow::connected, this,
            [this] { QTimer::singleShot(settling, this, &Screenshot::take); });
    connect(&window, &MainWindow::connectingFailed, this, &Screenshot::fail);
    window.installEventFilter(this);
}

/// A script cannot answer a password prompt.
bool Screenshot::eventFilter(QObject *, QEvent *event)
{
    if (event->type() != QEvent::ChildPolished)
        return false;
    if (const auto *prompt =
            qobject_cast<SecretDialog *>(static_cast<QChildEvent *>(event)->child())) {
        m_window.removeEventFilter(this);
        fail(
            prompt->isRetry()
                ? tr("Cannot take the screenshot: authentication failed. Check the user name and "
                     "password.")
                : tr(
                    "Cannot take the screenshot: a password or key passphrase is required. Add the "
                    "password to the connection string, or save the secret in the keychain."));
    }
    return false;
}

void Screenshot::take()
{
    if (const Session *session = m_window.session(); !session->knowsPast() && !session->isSilent())
        return QTimer::singleShot(settling, this, &Screenshot::take);
    QTextStream out(stdout);
    printTable(out, *m_window.session());
    if (const QString error = savePicture(m_file, m_window.grab()); !error.isEmpty()) {
        out.flush();
        return fail(tr("Cannot save the screenshot. %1").arg(error));
    }
    out << tr("Screenshot saved to %1.").arg(m_file) << '\n';
    QCoreApplication::exit(0);
}

void Screenshot::fail(const QString &message)
{
    QTextStream(stderr) << message << '\n';
    // exit() ends a running event loop only, and connecting may fail before it runs.
    QTimer::singleShot(0, qApp, [] { QCoreApplication::exit(noPicture); });
}

} // namespace EtcdRegistry
