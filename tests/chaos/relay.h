// SPDX-License-Identifier: MIT
#pragma once

#include <QByteArray>
#include <QList>

#include <atomic>
#include <chrono>
#include <functional>
#include <mutex>
#include <thread>

namespace EtcdRegistry {

/// A TCP relay on loopback in a thread of its own: the network between a client and one node.
/// While the node refuses connections, so does the relay. Any thread.
class Relay
{
public:
    enum class Mode {
        Pass,
        Slow,      ///< whatever comes, either way, is kept for 300 to 700 ms
        Swallow,   ///< connections are taken and nothing comes through; what was sent meanwhile is
                   ///< delivered afterwards, as TCP sends lost packets again
        GoesAway,  ///< HTTP/2 connections are told GOAWAY: no new calls on them
        BreaksOff, ///< of what the node sends next, half comes through, and then a reset
        Http1Only, ///< HTTP/2 is refused, as by a proxy that does not speak it
    };

    /// Listens at this IPv4 address and port; 0: a free one.
    explicit Relay(quint16 node, const QByteArray &host = "127.0.0.1", quint16 port = 0);
    ~Relay();
    Relay(const Relay &) = delete;
    Relay &operator=(const Relay &) = delete;

    quint16 port() const { return m_port; }
    void setMode(Mode mode);
    /// From now on it leads to this port; connections that are there are reset.
    void setNode(quint16 node);

    // These have taken effect when they return.
    void balance(const QList<quint16> &nodes) const; ///< new connections go to these in turn
    /// Delays data by half of it each way, and a new connection by all of it, as TCP's handshake.
    void setRoundTrip(std::chrono::milliseconds time) const;
    void resetConnections() const;
    void silenceConnections() const; ///< the open ones carry nothing ever again, not even their end
    /// Resets each connection whose first request has this text, now and later. Empty: none.
    void cutOff(const QByteArray &text) const;

private:
    class Loop;
    void inLoop(std::function<void(Loop &)> task) const;

    mutable std::mutex m_callMutex;
    mutable std::atomic<std::function<void(Loop &)> *> m_task = nullptr;
    std::atomic<quint16> m_node;
    const QByteArray m_host;
    const quint16 m_port;
    const int m_wake; ///< an eventfd
    std::atomic<Mode> m_mode = Mode::Pass;
    std::atomic<bool> m_stop = false;
    std::thread m_thread;
};

} // namespace EtcdRegistry
