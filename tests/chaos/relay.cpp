// SPDX-License-Identifier: MIT
#include "relay.h"

#include "process/localetcd.h"
#include "seededrandom.h"

#include <QByteArray>
#include <QRandomGenerator>

#include <arpa/inet.h>
#include <array>
#include <cerrno>
#include <chrono>
#include <deque>
#include <functional>
#include <list>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <optional>
#include <poll.h>
#include <sys/eventfd.h>
#include <sys/socket.h>
#include <unistd.h>
#include <utility>
#include <vector>

namespace EtcdRegistry {

using namespace std::chrono_literals;

namespace {

using Clock = std::chrono::steady_clock;

constexpr size_t mostChunks = 64; ///< of one direction that wait: then its sender has to

sockaddr_in loopback(quint16 port, const char *host = "127.0.0.1")
{
    sockaddr_in address{};
    address.sin_family = AF_INET;
    address.sin_port = htons(port);
    address.sin_addr.s_addr = inet_addr(host);
    return address;
}

int newSocket()
{
    const int socket = ::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
    const int yes = 1;
    ::setsockopt(socket, IPPROTO_TCP, TCP_NODELAY, &yes, sizeof yes);
    ::setsockopt(socket, SOL_SOCKET, SO_REUSEADDR, &yes, sizeof yes);
    return socket;
}

/// The peer sees a reset, as from a process that was killed.
void reset(int socket)
{
    const linger atOnce{1, 0};
    ::setsockopt(socket, SOL_SOCKET, SO_LINGER, &atOnce, sizeof atOnce);
    ::close(socket);
}

struct Chunk
{
    Clock::time_point due;
    QByteArray bytes;
};

struct Direction
{
    int from;
    int to;
    std::deque<Chunk> chunks = {};
    bool ended = false; ///< `from` sends no more
    bool told = false;  ///< and `to` knows
    size_t source = 0;  ///< what is polled for it
};

/// Follows the frames of HTTP/2 in a stream of bytes.
class Frames
{
public:
    /// Where the last frame that ends in these bytes ends; nothing if none does.
    std::optional<qsizetype> endIn(QByteArrayView bytes)
    {
        constexpr qsizetype headSize = 9; // the first three have the size of what follows
        std::optional<qsizetype> end;
        for (qsizetype at = 0; at < bytes.size();) {
            const qsizetype taken =
                std::min(m_left > 0 ? m_left : headSize - m_head.size(), bytes.size() - at);
            if (m_left > 0)
                m_left -= taken;
            else
                m_head += bytes.sliced(at, taken);
            at += taken;
            if (m_head.size() == headSize) {
                m_left = (uchar(m_head[0]) << 16) + (uchar(m_head[1]) << 8) + uchar(m_head[2]);
                m_head.clear();
            }
            if (m_left == 0 && m_head.isEmpty())
                end = at;
        }
        return end;
    }

private:
    QByteArray m_head;
    qsizetype m_left = 0; ///< of the frame's payload
};

struct Link
{
    std::array<Direction, 2> directions; ///< from the client, and from the node
    std::optional<bool> isHttp2 = {};    ///< known from the client's first bytes on
    Frames frames = {};                  ///< of the node
    bool isLeaving = false;              ///< the client was told GOAWAY
    bool broken = false;
    bool isSilent = false;
    QByteArray head = {}; ///< the client's first bytes
    Clock::time_point accepted = Clock::now();
};

} // namespace

/// What the thread does. One turn polls everything once.
class Relay::Loop
{
public:
    explicit Loop(Relay &relay)
        : m_relay(relay)
        , m_node(relay.m_node)
    {
        listen();
    }
    ~Loop()
    {
        if (m_listener >= 0)
            ::close(m_listener);
        for (Link &link : m_links)
            closeBoth(link);
    }

    void turn();

private:
    friend Relay;

    void listen();
    int connectToNode();
    void accept();
    bool read(Link &link, Direction &direction);
    bool spoil(Link &link, const Direction &direction, QByteArray &bytes) const;
    static void refuse(Link &link);
    void breakLinks(const std::function<bool(const Link &)> &which);
    bool write(Direction &direction) const;
    static void closeBoth(const Link &link);
    size_t watch(int socket, short events);
    bool isReady(size_t watched) const { return m_polled[watched].revents != 0; }

    Relay &m_relay;
    quint16 m_node;
    int m_listener = -1; ///< none while the node refuses
    std::list<Link> m_links;
    std::vector<pollfd> m_polled;
    Mode m_mode = Mode::Pass;
    QList<quint16> m_balanced;
    qsizetype m_turns = 0;
    std::chrono::milliseconds m_roundTrip{0};
    QByteArray m_cutOff;
};

Relay::Relay(quint16 node, const QByteArray &host, quint16 port)
    : m_node(node)
    , m_host(host)
    , m_port(port != 0 ? port : LocalEtcd::freePort())
    , m_wake(::eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK))
{
    auto loop = std::make_unique<Loop>(*this); // who returns from here may connect
    m_thread = std::thread([this, loop = std::move(loop)] {
        while (!m_stop)
            loop->turn();
    });
}

Relay::~Relay()
{
    m_stop = true;
    ::eventfd_write(m_wake, 1);
    m_thread.join();
    ::close(m_wake);
}

void Relay::setMode(Mode mode)
{
    m_mode = mode;
    ::eventfd_write(m_wake, 1);
}

void Relay::setNode(quint16 node)
{
    m_node = node;
    ::eventfd_write(m_wake, 1);
}

void Relay::inLoop(std::function<void(Loop &)> task) const
{
    const std::lock_guard lock(m_callMutex);
    m_task = &task;
    ::eventfd_write(m_wake, 1);
    m_task.wait(&task);
}

void Relay::balance(const QList<quint16> &nodes) const
{
    inLoop([&](Loop &loop) { loop.m_balanced = nodes; });
}

void Relay::setRoundTrip(std::chrono::milliseconds time) const
{
    inLoop([&](Loop &loop) { loop.m_roundTrip = time; });
}

void Relay::resetConnections() const
{
    inLoop([](Loop &loop) { loop.breakLinks([](const Link &link) { return !link.isSilent; }); });
}

void Relay::silenceConnections() const
{
    inLoop([](Loop &loop) {
        for (Link &link : loop.m_links)
            link.isSilent = true;
    });
}

void Relay::cutOff(const QByteArray &text) const
{
    inLoop([&](Loop &loop) {
        loop.m_cutOff = text;
        loop.breakLinks(
            [&](const Link &link) { return !text.isEmpty() && link.head.contains(text); });
    });
}

void Relay::Loop::listen()
{
    m_listener = newSocket();
    const sockaddr_in address = loopback(m_relay.m_port, m_relay.m_host.constData());
    if (::bind(m_listener, reinterpret_cast<const sockaddr *>(&address), sizeof address) != 0
        || ::listen(m_listener, 4096) != 0)
        qFatal("A relay can't listen on port %d", int(m_relay.m_port));
}

/// -1: it refuses. One that hangs does not: its system takes the connection.
int Relay::Loop::connectToNode()
{
    const int socket = newSocket();
    const sockaddr_in address =
        loopback(m_balanced.isEmpty() ? m_node : m_balanced[m_turns++ % m_balanced.size()]);
    if (::connect(socket, reinterpret_cast<const sockaddr *>(&address), sizeof address) == 0)
        return socket;
    pollfd polled{socket, POLLOUT, 0};
    int error = errno;
    socklen_t size = sizeof error;
    if (error == EINPROGRESS && ::poll(&polled, 1, 200) > 0)
        ::getsockopt(socket, SOL_SOCKET, SO_ERROR, &error, &size);
    if (error == 0 || error == EINPROGRESS)
        return socket;
    ::close(socket);
    return -1;
}

void Relay::Loop::accept()
{
    const int client = ::accept4(m_listener, nullptr, nullptr, SOCK_CLOEXEC | SOCK_NONBLOCK);
    if (client < 0)
        return;
    const int yes = 1;
    ::setsockopt(client, IPPROTO_TCP, TCP_NODELAY, &yes, sizeof yes);
    const int node = connectToNode();
    if (node >= 0) {
        m_links.push_back({{{{client, node}, {node, client}}}});
    } else {
        reset(client);
        ::close(std::exchange(m_listener, -1));
    }
}

/// Does what the mode says with bytes that were read. False: the connection breaks after them.
bool Relay::Loop::spoil(Link &link, const Direction &direction, QByteArray &bytes) const
{
    const bool isFromNode = &direction == &link.directions[1];
    if (!isFromNode && !link.isHttp2)
        link.isHttp2 = bytes.startsWith("PRI * HTTP/2");
    if (isFromNode && m_mode == Mode::BreaksOff) {
        bytes.truncate((bytes.size() + 1) / 2);
        return false;
    }
    if (!isFromNode || link.isHttp2 != true)
        return true;
    const auto end = link.frames.endIn(bytes);
    if (end && m_mode == Mode::GoesAway && !std::exchange(link.isLeaving, true)) {
        // 8 bytes of type 7 on stream 0: calls that are under way go on, and there is no error
        bytes.insert(*end, QByteArray::fromHex("0000080700000000007fffffff00000000"));
    }
    return true;
}

/// Answers HTTP/2 as a server does that knows HTTP/1.1 only.
void Relay::Loop::refuse(Link &link)
{
    for (Direction &direction : link.directions)
        direction.ended = true;
    link.directions[0].told = true;
    link.directions[1].chunks = {
        {Clock::now(), "HTTP/1.1 400 Bad Request\r\nContent-Length: 0\r\n\r\n"},
        {Clock::now(), {}}};
}

/// False: the connection broke.
bool Relay::Loop::read(Link &link, Direction &direction)
{
    std::array<char, 1 << 16> buffer;
    const ssize_t size = ::recv(direction.from, buffer.data(), buffer.size(), 0);
    if (size < 0 && (errno == EAGAIN || errno == EINTR))
        return true;
    if (link.isSilent) { // it is closed once the client has given up
        direction.ended = size <= 0;
        return !link.directions[0].ended;
    }
    if (size < 0)
        return false;
    QByteArray bytes(buffer.data(), size);
    if (link.head.isEmpty() && &direction == &link.directions[0]) {
        link.head = bytes.left(1024);
        if (!m_cutOff.isEmpty() && link.head.contains(m_cutOff))
            return false;
    }
    if (size > 0 && !spoil(link, direction, bytes)) {
        (void)::send(direction.to, bytes.constData(), size_t(bytes.size()), MSG_NOSIGNAL);
        return false;
    }
    if (m_mode == Mode::Http1Only && link.isHttp2 == true) {
        refuse(link);
        return true;
    }
    Clock::time_point due = std::max(Clock::now(), link.accepted + m_roundTrip) + m_roundTrip / 2;
    if (m_mode == Mode::Slow) {
        thread_local QRandomGenerator random = seededRandom();
        due += std::chrono::milliseconds(random.bounded(300, 701));
    }
    if (!direction.chunks.empty()) // nothing overtakes
        due = std::max(due, direction.chunks.back().due);
    direction.ended = size == 0;
    direction.chunks.push_back({due, bytes}); // empty: the end
    return true;
}

/// False: the connection broke.
bool Relay::Loop::write(Direction &direction) const
{
    while (!direction.chunks.empty() && direction.chunks.front().due <= Clock::now()) {
        QByteArray &bytes = direction.chunks.front().bytes;
        if (bytes.isEmpty()) {
            direction.told = true;
            ::shutdown(direction.to, SHUT_WR);
        } else {
            const ssize_t size =
                ::send(direction.to, bytes.constData(), size_t(bytes.size()), MSG_NOSIGNAL);
            if (size < 0)
                return errno == EAGAIN || errno == EINTR;
            if (size < bytes.size()) {
                bytes.remove(0, size);
                return true;
            }
        }
        direction.chunks.pop_front();
    }
    return true;
}

void Relay::Loop::closeBoth(const Link &link)
{
    for (const Direction &direction : link.directions) {
        if (link.broken)
            reset(direction.from);
        else
            ::close(direction.from);
    }
}

void Relay::Loop::breakLinks(const std::function<bool(const Link &)> &which)
{
    m_links.remove_if([&](Link &link) {
        link.broken = which(link);
        if (link.broken)
            closeBoth(link);
        return link.broken;
    });
}

/// Where its events will be.
size_t Relay::Loop::watch(int socket, short events)
{
    m_polled.push_back({socket, events, 0});
    return m_polled.size() - 1;
}

void Relay::Loop::turn()
{
    if (const auto *task = m_relay.m_task.load()) {
        (*task)(*this);
        m_relay.m_task = nullptr;
        m_relay.m_task.notify_one();
    }
    const Mode mode = m_relay.m_mode;
    if (std::exchange(m_mode, mode) != mode && mode == Mode::Http1Only)
        breakLinks([](const Link &link) { return link.isHttp2 == true; });
    if (std::exchange(m_node, m_relay.m_node) != m_node)
        breakLinks([](const Link &) { return true; });
    m_polled.clear();
    watch(m_relay.m_wake, POLLIN);
    auto next = Clock::time_point::max();
    if (m_mode != Mode::Swallow) {
        if (m_listener < 0) {
            if (const int node = connectToNode(); node >= 0) {
                ::close(node);
                listen();
            } else {
                next = Clock::now() + 20ms;
            }
        }
        watch(m_listener, POLLIN); // poll() passes over a negative one
        for (Link &link : m_links) {
            for (Direction &direction : link.directions) {
                const bool waits = !direction.chunks.empty();
                const bool due = waits && direction.chunks.front().due <= Clock::now();
                if (waits && !due)
                    next = std::min(next, direction.chunks.front().due);
                const bool takes = !direction.ended && direction.chunks.size() < mostChunks;
                direction.source = watch(takes ? direction.from : -1, POLLIN);
                watch(due ? direction.to : -1, POLLOUT);
            }
        }
    }

    int timeout = -1;
    if (next != Clock::time_point::max())
        timeout = std::max(
            0, int(std::chrono::ceil<std::chrono::milliseconds>(next - Clock::now()).count()));
    if (::poll(m_polled.data(), m_polled.size(), timeout) < 0)
        return;
    eventfd_t count;
    ::eventfd_read(m_relay.m_wake, &count);
    if (m_mode == Mode::Swallow)
        return;

    for (Link &link : m_links) {
        bool sound = true;
        for (Direction &direction : link.directions) {
            if (isReady(direction.source))
                sound = sound && read(link, direction);
            sound = sound && write(direction);
        }
        link.broken = !sound;
    }
    m_links.remove_if([](const Link &link) {
        const bool over = link.broken || (link.directions[0].told && link.directions[1].told);
        if (over)
            closeBoth(link);
        return over;
    });
    if (m_listener >= 0 && isReady(1))
        accept();
}

} // namespace EtcdRegistry
