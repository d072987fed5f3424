// SPDX-License-Identifier: MIT
#include "cli/commands/watchoutputs.h"

#include "base/continuation.h"
#include "cli/commands/historycommands.h"
#include "cli/output/output.h"
#include "model/history/history.h"
#include "model/session/sessionteam.h"

#include <utility>

using namespace std::chrono_literals;

namespace EtcdRegistry::Cli {

constexpr auto recorderPatience = 10s;

WatchOutputs::WatchOutputs(Session &session, const Options &options, const Request &request)
    : m_session(session)
    , m_records(request.records)
{
    if (m_records) {
        recordHistory(session);
        connect(&session.history(), &History::statusChanged, this, &WatchOutputs::checkRecorder);
    } else if (!request.files.isEmpty() || !options.expectations.path.isEmpty()) {
        readPast(session);
    }
    session.team().forgetEventsWhileWatching();
    if (options.isDevelopment)
        session.health().setDevelopment(*options.isDevelopment);
    if (request.shares)
        share();
    if (!request.files.isEmpty()) {
        m_files = std::make_unique<PrometheusFiles>(session, options, request.files, request.labels,
                                                    m_sharer.get());
        connect(m_files.get(), &PrometheusFiles::failed, this, &WatchOutputs::fail);
    }
    if (!request.command.isEmpty())
        feed(request.command);
}

void WatchOutputs::share()
{
    m_sharer = std::make_unique<HistorySharer>(m_session);
    connect(m_sharer.get(), &HistorySharer::reported, this,
            [](const QString &news) { complain(news); });
    connect(m_sharer.get(), &HistorySharer::refused, this, &WatchOutputs::fail);
}

void WatchOutputs::feed(const QStringList &command)
{
    m_files->feedProxy();
    m_reloader = std::make_unique<Reloader>(command);
    connect(m_files.get(), &PrometheusFiles::targetsWritten, m_reloader.get(), &Reloader::request);
    connect(m_reloader.get(), &Reloader::finished, this, [this](ExitStatus status) {
        finish(status == Done ? m_resultAfterCommand.value_or(Done) : status);
    });
}

void WatchOutputs::fail(const QString &reason)
{
    complain(reason);
    Q_EMIT finished(Failed);
}

/// Ends as soon as the recorder can't store, or after finish() when it has.
void WatchOutputs::checkRecorder()
{
    History &history = m_session.history();
    if (history.hasStoreFailed()) {
        Q_EMIT finished(Failed);
        return;
    }
    if (!m_result || !history.isSettled())
        return;
    // A query comes after the changes that are still waiting.
    const auto stopSharing = [this](const std::optional<Instance> &) {
        return m_sharer ? m_sharer->stop() : m_session.flush();
    };
    history.lastVersion({}) | then(this, stopSharing) | then(this, [this, &history] {
        Q_EMIT finished(history.hasStoreFailed() ? Failed : *m_result);
    });
}

/// The file no longer changes meanwhile, so the last run of the command sees its final content.
void WatchOutputs::finishAfterCommand(ExitStatus status)
{
    if (!m_reloader)
        return finish(status);
    if (std::exchange(m_resultAfterCommand, m_resultAfterCommand.value_or(status)))
        return;
    m_session.flush() | then(this, [this] {
        std::exchange(m_files, {})->write();
        m_reloader->finish();
    });
}

void WatchOutputs::finish(ExitStatus status)
{
    if (std::exchange(m_result, status)) {
        Q_EMIT finished(status);
        return;
    }
    m_session.flush() | then(this, [this, status] {
        if (m_files)
            m_files->write();
        m_records ? checkRecorder() : Q_EMIT finished(status);
    });
    if (!m_records)
        return;
    QTimer::singleShot(recorderPatience, this, [this, status] {
        if (m_session.history().isOpen())
            Q_EMIT finished(status);
        else
            fail(tr("Nothing was recorded: the history could not be opened in time."));
    });
}

} // namespace EtcdRegistry::Cli
