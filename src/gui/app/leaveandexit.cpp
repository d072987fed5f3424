// SPDX-License-Identifier: MIT
#include "gui/app/leaveandexit.h"

#include "model/session/session.h"

#include <QCoreApplication>
#include <QPointer>

#include <cstdio>

namespace EtcdRegistry {

using namespace std::chrono_literals;

namespace {

constexpr auto longest = 3500ms; ///< a little more than leaving takes at most

/// Does not call quit(), which asks the windows, as each of them may refuse to close.
void exitSaying(const QString &text)
{
    if (!text.isEmpty()) {
        const QByteArray line = text.toUtf8() + '\n';
        std::fwrite(line.constData(), 1, size_t(line.size()), stderr); // in one piece
    }
    QCoreApplication::exit(0);
}

} // namespace

void leaveAndExit(Session *session)
{
    if (!session)
        return exitSaying({});
    // Ends with the event loop: a second exit() would end whichever loop runs by then.
    auto *pending = new QObject(qApp);
    const auto end = [pending](const QString &text) {
        pending->deleteLater();
        exitSaying(text);
    };
    QObject::connect(session, &Session::leftAll, pending, [end] { end({}); });
    QObject::connect(session, &Session::leavingFailed, pending, end);
    QTimer::singleShot(longest, pending, [end, session = QPointer(session)] {
        const auto held = session ? session->registry().registrations().size() : 0;
        end(held == 0 ? QString()
                      : Session::tr("%n registrations could not be removed in time. They will "
                                    "expire after their TTL.",
                                    nullptr, int(held)));
    });
    session->leaveAll();
}

} // namespace EtcdRegistry
