// SPDX-License-Identifier: MIT
// A service that ends during requests, without deleting its Registry first. For tst_exits:
//   exitingservice CONNECTION WAY RUN
// See main() for the ways. The number of the run decides the moment. "web" must be registered.
#include "base/ready.h"
#include "live/liveregistry.h"
#include "registry.h"
#include "resolvercrowd.h"

#include <QCoreApplication>
#include <QDir>
#include <QLibrary>
#include <QSemaphore>
#include <QSslSocket>
#include <QThread>
#include <QTimer>

#include <cstdio>
#include <cstdlib>
#include <functional>
#include <memory>

#include <sys/wait.h>
#include <unistd.h>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace {

void require(bool condition, const char *what)
{
    if (!condition)
        qFatal("Expected %s", what);
}

/// Registers, watches, resolves, and keeps four lookups running. Calls `end` at the run's moment.
class BusyClient : public QObject
{
public:
    BusyClient(const ConnectionString &connection, int run, std::function<void()> end)
        : registry(connection)
        , m_live(connection)
        , m_crowd(connection, {u"web"_s})
        , m_end(std::move(end))
    {
        const int later = run / 4;
        switch (run % 4) {
        case 0: // in a continuation
            m_lookupsLeft = 1 + later % 12;
            break;
        case 1: // at any time, also while the first connections are being made
            QTimer::singleShot(later % 40, Qt::PreciseTimer, this, m_end);
            break;
        case 2: // in a signal of the registry, which may have a reply on its stack
            connect(&registry, &Registry::registrationsChanged, this,
                    [this](const QList<Registration> &changed) {
                        if (changed.constFirst().state != Registration::State::Joining)
                            m_end();
                    });
            break;
        default:
            if (later % 2 == 0)
                connect(&m_crowd.first(), &Resolver::changed, this, m_end);
            else
                connect(&m_live, &LiveRegistry::began, this, m_end);
        }
        registry.join("exiting", {{u"port"_s, 1 + run % 4}});
        m_live.start();
        for (int each = 0; each < 4; ++each)
            lookUp();
    }

    Registry registry;

private:
    void lookUp()
    {
        registry.lookup(u"web"_s) | then(this, [this](const auto &found) {
            if (!found && found.error().code == Error::Code::InvalidArgument) // it has closed
                return;
            require(found && *found, "an instance of web");
            lookUp();
            if (--m_lookupsLeft == 0)
                m_end();
        });
    }

    LiveRegistry m_live;
    ResolverCrowd m_crowd;
    std::function<void()> m_end;
    int m_lookupsLeft = -1;
};

bool hasNetworkThread()
{
    const QDir threads(u"/proc/self/task"_s);
    return std::ranges::any_of(
        threads.entryList(QDir::Dirs | QDir::NoDotAndDotDot), [&](const QString &id) {
            QFile name(threads.filePath(id + "/comm"_L1));
            return name.open(QIODevice::ReadOnly) && name.readAll().startsWith("QNetworkAccess");
        });
}

/// A singleton that uses the registry in its destructor.
struct LateUser
{
    ~LateUser()
    {
        if (!registry)
            return;
        // Qt's logging uses static objects, which may have been destroyed by now.
        qInstallMessageHandler([](QtMsgType, const QMessageLogContext &, const QString &text) {
            std::fprintf(stderr, "Logged at exit: %s\n", qPrintable(text));
        });
        while (hasNetworkThread())
            QThread::msleep(1);
        for (Registry *each : {registry, beside}) {
            const QFuture<Result<void>> left = each->leaveAll();
            require(left.isFinished() && !left.result(), "a refusal");
            require(each->registrations().isEmpty(), "no registrations");
            require(each->makeService(u"late"_s).ttl == each->connection().ttl, "the settings");
        }
        const Resolver resolver(registry->connection(), "web");
        require(resolver.error() && !hasNetworkThread(), "a closed resolver");
    }

    Registry *registry = nullptr;
    Registry *beside = nullptr;
};

/// Stands for a thread that has used OpenSSL, and ends after OpenSSL's exit handler would have run.
struct LateCryptoUser
{
    using Initialize = int (*)(quint64 options, const void *settings);

    void start()
    {
        const long version = QSslSocket::sslLibraryVersionNumber(); // Qt initializes it
        QLibrary crypto(u"crypto"_s,
                        version < 0x30000000 ? u"1.1"_s : QString::number(version >> 28));
        initialize = reinterpret_cast<Initialize>(crypto.resolve("OPENSSL_init_crypto"));
        require(initialize != nullptr, "OpenSSL");
    }

    ~LateCryptoUser()
    {
        if (initialize && initialize(0, nullptr) != 1)
            std::fputs("OpenSSL has freed its state\n", stderr);
    }

    Initialize initialize = nullptr;
};

LateCryptoUser lateCryptoUser;            // clazy:exclude=non-pod-global-static
std::unique_ptr<BusyClient> staticClient; // clazy:exclude=non-pod-global-static
LateUser lateUser;                        // clazy:exclude=non-pod-global-static

void exitNow()
{
    std::exit(0);
}

void quitSoon()
{
    QCoreApplication::exit(0);
}

/// Runs a client in a thread that nobody ends.
void startInThread(const ConnectionString &connection, int run, const std::function<void()> &end)
{
    QThread::create([=] {
        const BusyClient client(connection, run, end);
        QEventLoop().exec();
    })->start();
}

void exitInMainThread()
{
    QMetaObject::invokeMethod(qApp, &exitNow, Qt::QueuedConnection);
}

bool isForkedChild = false;

void exitInChild()
{
    const pid_t child = fork();
    isForkedChild = child == 0;
    if (isForkedChild)
        exitNow();
    int status = -1;
    require(waitpid(child, &status, 0) == child && status == 0, "a clean exit of the child");
    exitNow();
}

int resolveBeforeTheApplication(int argc, char **argv)
{
    static const Resolver resolver(argv[1], "web");
    const QCoreApplication application(argc, argv);
    QObject::connect(&resolver, &Resolver::changed, &application, [] {
        require(resolver.pick() && !resolver.isStale() && !resolver.error(), "an instance of web");
        quitSoon();
    });
    return QCoreApplication::exec();
}

} // namespace

/// A forked child has no other threads, so LeakSanitizer would report all that they own.
// NOLINTNEXTLINE(bugprone-reserved-identifier,readability-identifier-naming)
extern "C" Q_DECL_EXPORT int __lsan_is_turned_off()
{
    return isForkedChild ? 1 : 0;
}

int main(int argc, char *argv[])
{
    if (argc > 2 && argv[2] == "early"_ba)
        return resolveBeforeTheApplication(argc, argv);
    const QCoreApplication application(argc, argv);
    const QStringList arguments = QCoreApplication::arguments();
    const Result<ConnectionString> connection = ConnectionString::parse(arguments.value(1));
    require(connection.has_value(), "a connection string");
    const QString way = arguments.value(2);
    const int run = arguments.value(3).toInt();
    std::optional<BusyClient> localClient;

    if (way == "static"_L1) {
        staticClient = std::make_unique<BusyClient>(*connection, run, &quitSoon);
    } else if (way == "exit"_L1 && run % 8 < 4) {
        localClient.emplace(*connection, run, &exitNow);
    } else if (way == "exit"_L1) {
        staticClient = std::make_unique<BusyClient>(*connection, run, &exitNow);
    } else if (way == "thread"_L1) {
        startInThread(*connection, run, &exitInMainThread);
    } else if (way == "blocked"_L1) {
        startInThread(*connection, run, [] {
            exitInMainThread();
            QSemaphore().acquire();
        });
    } else if (way == "fork"_L1) {
        localClient.emplace(*connection, run, &exitInChild);
    } else if (way == "late"_L1) {
        staticClient = std::make_unique<BusyClient>(*connection, run, &exitNow);
        ConnectionString other = *connection;
        other.layout = u"kratos"_s;
        lateUser.registry = &staticClient->registry;
        lateUser.beside = &staticClient->registry.beside(other);
    } else if (way == "openssl"_L1) {
        lateCryptoUser.start();
        return 0;
    } else {
        require(way == "whenall"_L1, "a known way");
        static QObject context;
        whenAll(QList{ready(1)}, &context) | then(&context, [](const QList<int> &) {});
        return 0;
    }
    return QCoreApplication::exec();
}
