// SPDX-License-Identifier: MIT
#include "base/exithook.h"

#include "platform/network.h"

#include <QAbstractEventDispatcher>
#include <QCoreApplication>
#include <QThread>

#include <algorithm>
#include <atomic>
#include <chrono>
#include <condition_variable>
#include <cstdlib>
#include <mutex>
#include <utility>
#include <vector>

namespace EtcdRegistry {

namespace {

/// The hooks of all threads that have not run yet.
class PendingHooks
{
public:
    /// Never destroyed, because static objects may own hooks.
    static PendingHooks &instance()
    {
        static auto *const hooks = new PendingHooks;
        return *hooks;
    }

    void add(ExitHook *hook, std::function<void()> release)
    {
        const std::scoped_lock lock(m_mutex);
        m_hooks.push_back({hook, std::move(release)});
    }

    void remove(const ExitHook *hook)
    {
        const std::scoped_lock lock(m_mutex);
        if (const auto found = std::ranges::find(m_hooks, hook, &Pending::hook);
            found != m_hooks.end())
            m_hooks.erase(found);
        m_changed.notify_all();
    }

    void runInThisThread()
    {
        std::unique_lock lock(m_mutex);
        while (!isForked()) {
            const auto newest =
                std::find_if(m_hooks.rbegin(), m_hooks.rend(), [](const auto &each) {
                    return each.hook->thread() == QThread::currentThread();
                });
            if (newest == m_hooks.rend())
                return;
            const std::function<void()> release = std::move(newest->release);
            m_hooks.erase(std::next(newest).base());
            ++m_running;
            lock.unlock();
            release();
            lock.lock();
            --m_running;
            m_changed.notify_all();
        }
    }

    /// Other threads run theirs from their event loops. One that is blocked is given up.
    void runInAllThreads()
    {
        constexpr std::chrono::seconds patience{3};
        if (isForked())
            return;
        runInThisThread();
        std::unique_lock lock(m_mutex);
        for (const Pending &each : m_hooks) {
            QMetaObject::invokeMethod(
                each.hook, [] { instance().runInThisThread(); }, Qt::QueuedConnection);
        }
        if (!m_changed.wait_for(lock, patience, [this] { return m_hooks.empty() && !m_running; }))
            m_hooks.clear();
    }

private:
    struct Pending
    {
        ExitHook *hook;
        std::function<void()> release;
    };

    /// The child of a fork() lacks the threads that the hooks would wait for.
    bool isForked() const { return QCoreApplication::applicationPid() != m_process; }

    const qint64 m_process = QCoreApplication::applicationPid();
    std::mutex m_mutex;
    std::condition_variable m_changed;
    std::vector<Pending> m_hooks; ///< oldest first
    int m_running = 0;
};

void runHooksOfThread()
{
    PendingHooks::instance().runInThisThread();
}

std::atomic<bool> isApplicationEnding = false;

void runAllHooks()
{
    isApplicationEnding = true;
    PendingHooks::instance().runInAllThreads();
}

thread_local bool isApplicationThread = false;

/// std::exit() destroys the calling thread's thread_local objects before any static one. A handler
/// from std::atexit() would run after the statics that were created later, such as OpenSSL's.
struct ThreadEnd
{
    ~ThreadEnd() { isApplicationThread ? runAllHooks() : runHooksOfThread(); }
};

void watchThisThread()
{
    thread_local bool isWatched = false;
    if (std::exchange(isWatched, true))
        return;
    // QThread::wait() returns before thread_local objects are destroyed. A lasting connection would
    // keep the QThread that Qt creates for a std::thread alive forever.
    QThread *thread = QThread::currentThread();
    QObject::connect(thread, &QThread::finished, thread, &runHooksOfThread,
                     Qt::ConnectionType(Qt::DirectConnection | Qt::SingleShotConnection));
    thread_local const ThreadEnd end;
}

void watchApplication()
{
    isApplicationEnding = false;
    isApplicationThread = QCoreApplication::instance()->thread() == QThread::currentThread();
    watchThisThread();
    // QThread::wait() also returns before a thread has freed what OpenSSL keeps for it.
    Platform::disableCryptoCleanup();
    qAddPostRoutine(&runAllHooks);
    std::atexit(&runAllHooks); // MinGW destroys thread_local objects last
}

} // namespace

Q_COREAPP_STARTUP_FUNCTION(watchApplication)

ExitHook::ExitHook(std::function<void()> release, QObject *parent)
    : QObject(parent)
{
    watchThisThread();
    PendingHooks::instance().add(this, std::move(release));
}

ExitHook::~ExitHook()
{
    PendingHooks::instance().remove(this);
}

bool ExitHook::isTooLate()
{
    return isApplicationEnding;
}

void deleteOrphan(QObject *object)
{
    // A thread deletes its dispatcher last, also after its hooks have run.
    object->setParent(QAbstractEventDispatcher::instance());
    new ExitHook([object] { delete object; }, object);
    object->deleteLater();
}

} // namespace EtcdRegistry
