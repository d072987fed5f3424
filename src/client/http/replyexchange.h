// SPDX-License-Identifier: MIT
#pragma once

#include "http/exchange.h"
#include "http/http.h"
#include "http/managerpool.h"

#include <QNetworkReply>
#include <QPointer>
#include <QTimer>

namespace EtcdRegistry {

/// A request over HTTP/1.1 that a QNetworkAccessManager carries.
///
/// Qt gets an address instead of a host name, because its DNS cache would hide a change for a
/// minute. If that address does not connect, the request moves to one that does. Redirects and
/// authentication challenges are returned as responses, and no cookies are kept.
class ReplyExchange : public Exchange
{
    Q_OBJECT
public:
    /// `authorization`: the header's value; empty: none. `pool` lends a manager if it still exists
    /// once the address is known. The route must outlive the exchange.
    ReplyExchange(const QUrl &endpoint, const HttpRequest &request, const QByteArray &authorization,
                  Route &route, ManagerPool &pool);
    ~ReplyExchange() override;

    /// Whether Qt sends this path as it is. It removes empty and dot segments, and Qt 6.4 also
    /// some that only begin with a dot. The path would then name another key.
    static bool preservesPath(const QByteArray &path);

    int status() const override { return m_status; }
    QByteArray header(const QByteArray &name) const override;
    qint64 length() const override { return m_length; }
    qint64 bytesAvailable() const override;
    qint64 read(char *to, qint64 most) override;
    void abort() override;
    bool isFinished() const override { return m_isFinished; }
    std::optional<Error> failure() const override { return m_failure; }
    bool isUntouched() const override { return m_wasInterim || (m_wasDropped && m_sends < 2); }
    /// Qt repeats any request, a write too, if the connection closes without a response.
    bool isUncertain() const override
    {
        return m_wasInterim || m_wasDropped || m_sends > 1 || m_hasMoved;
    }

private:
    struct Call;

    void resolve();
    void sendToPreferredAddress();
    void findAnotherAddress();
    void send(const QString &host, quint16 port);
    void observe(QNetworkReply &reply);
    void connecting();
    void connected();
    void verify(const QList<QSslError> &errors);
    bool receive();
    void ended();
    std::optional<Error> replyFailure() const;
    void finish(std::optional<Error> failure);
    void release();
    void discard();

    const QUrl m_endpoint;
    const HttpRequest m_request;
    const QByteArray m_authorization;
    Route &m_route;
    const QPointer<ManagerPool> m_pool;
    const std::shared_ptr<Addresses> m_addresses; ///< null: the host is not resolved here
    QTimer m_stagger{this};
    std::unique_ptr<Call> m_call; ///< null until the address is known, and after abort()

    int m_status = 0;
    qint64 m_length = 0;
    qint64 m_read = 0; ///< bytes of the body
    QList<QNetworkReply::RawHeaderPair> m_headers;
    std::optional<Error> m_failure;
    int m_sends = 0;
    bool m_isSearching = false; ///< for another address
    bool m_hasSearched = false;
    bool m_hasMoved = false; ///< from an address at which the request was still running
    bool m_wasDropped = false;
    bool m_wasInterim = false; ///< see Route::noteInterimResponse()
    bool m_isFinished = false;
};

} // namespace EtcdRegistry
