// SPDX-License-Identifier: MIT
#pragma once

#include "http/http.h"

#include <QDeadlineTimer>
#include <QObject>
#include <QTimer>

#include <functional>
#include <list>
#include <optional>

namespace EtcdRegistry {

class Route;

/// Sends small idempotent requests that are frequent, such as heartbeats, over a few open
/// connections to one node. Requests of the same moment go in one write, and answers of the same
/// moment come from one read, which costs a small part of single requests.
///
/// The pipeline understands only what etcd answers: HTTP/1.1 with a small Content-Length. Any other
/// answer, or none in time, ends the connection, and its requests are handed back: they may have
/// been carried out, and have to be sent again in another way. This is not counted as a failure of
/// the node. Afterwards the pipeline takes no requests for a while, which doubles each time until
/// an answer comes.
///
/// Lives in the thread that made it. The destructor drops the requests under way.
class Pipeline : public QObject
{
public:
    /// Fewer than heartbeats could fill. A node answers the requests of one connection one by one,
    /// but writes to its disk for many connections at once: where it is slow, it is better to send
    /// the other requests outside the pipeline.
    static constexpr size_t connections = 3;
    static constexpr size_t requestsOnEach = 16;
    static constexpr qsizetype longestHead = 8 * 1024;
    static constexpr qsizetype longestBody = 64 * 1024;

    Pipeline(const QUrl &endpoint, Route &route);
    ~Pipeline() override;

    /// Called from the event loop with the answer, or with nothing if the request is handed back.
    using Done = std::function<void(std::optional<HttpReply>)>;

    /// Whether there is room for one more request. If not, another connection is opened where
    /// possible, so that there may be room for a later request.
    bool makeRoom();
    /// Precondition: makeRoom() has just returned true. The answer has to come within the timeout.
    void send(const HttpRequest &request, const QByteArray &authorization,
              std::chrono::milliseconds timeout, Done done);

    /// Later requests use new connections; the present ones end with their last response.
    void retire();

private:
    struct Lane;

    std::list<Lane>::iterator lane();
    void open();
    void workSoon();
    void work();

    QUrl m_endpoint;

    Route &m_route;
    std::list<Lane> m_lanes;
    QTimer m_timer;
    std::chrono::milliseconds m_nextRest;
    QDeadlineTimer m_rest{0};
};

} // namespace EtcdRegistry
