// SPDX-License-Identifier: MIT
#include "gui/app/leaveandexit.h"

#include "model/session/session.h"

#include <QCoreApplication>
#include <QPointer>

#include <cstdio>

namespace EtcdRegistry {

using namespace std::chrono_literals;

namespace {

constexpr auto longest = 3500ms; ///< a little more than leaving waits for a response

void printLine(const QString &text)
{
    if (!text.isEmpty()) {
        const QByteArray line = text.toUtf8() + '\n';
        std::fwrite(line.constData(), 1, size_t(line.size()), stderr); // in one piece
    }
}

} // namespace

/// Calls `done` once, in time, whatever becomes of the session.
static void leaveInTime(Session *session, const std::function<void()> &done)
{
    auto *pending = new QObject(qApp);
    const auto end = [pending, done, isOver = std::make_shared<bool>()](const QString &text) {
        if (std::exchange(*isOver, true))
            return;
        pending->deleteLater();
        printLine(text);
        done();
    };
    QObject::connect(&session->model(), &RegistryModel::leftAll, pending, [end] { end({}); });
    QObject::connect(&session->model(), &RegistryModel::leavingFailed, pending, end);
    auto *limit = new QTimer(pending);
    limit->start(longest);
    QObject::connect(&session->registry(), &Registry::registrationRemoved, limit,
                     qOverload<>(&QTimer::start));
    QObject::connect(limit, &QTimer::timeout, pending, [end, session = QPointer(session)] {
        const auto held = session ? session->registry().registrations().size() : 0;
        end(held == 0   ? QString()
            : held == 1 ? Session::tr(
                  "1 registration could not be removed in time. It will expire after its TTL.")
                        : Session::tr("%n registrations could not be removed in time. They will "
                                      "expire after their TTL.",
                                      nullptr, int(held)));
    });
    session->model().leaveAll();
}

void leaveAndExit(const QList<Session *> &sessions)
{
    const auto done = [remaining = std::make_shared<qsizetype>(sessions.size() + 1)] {
        if (--*remaining == 0)
            QCoreApplication::exit(0); // quit() would ask the windows, which may refuse
    };
    for (Session *session : sessions)
        leaveInTime(session, done);
    done();
}

} // namespace EtcdRegistry
