// SPDX-License-Identifier: MIT
#pragma once

#include "cli/options/commandline.h"
#include "cli/options/selection.h"
#include "model/session/session.h"
#include "registry.h"

#include <functional>
#include <memory>

namespace EtcdRegistry {
class TestMarker;
}

namespace EtcdRegistry::Cli {

class NameSearch;
class RegistrationReporter;
class RegistrySearch;

constexpr qsizetype writesAtOnce = 64; // etcd commits parallel writes to the disk together

/// What a command is to register.
struct Registrations
{
    QList<Service> services;
    bool isNamed = false; ///< they are instances of NAME, and not from a file
};

/// Base class of the commands, which run on an event loop. Call start() once; finished() is emitted
/// once, possibly during that call.
class Command : public QObject
{
    Q_OBJECT
public:
    explicit Command(Options options);
    ~Command() override;

    virtual void start() = 0;

Q_SIGNALS:
    void finished(EtcdRegistry::Cli::ExitStatus status);

protected:
    void finishWith(const QByteArray &output);
    /// Tells that nothing was found, and where else to look; or why these do not count.
    void finishEmpty(const QList<Instance> &others);
    /// For when nothing was found. Searches for a few seconds at most, and not at all if `session`
    /// covers the whole cluster.
    QFuture<NearMisses> nearMisses(const Session *session = nullptr);
    /// Prints the refusal of the password, or else the namesakes, or else `headline` with the hints
    /// unless it is empty. Returns the exit status.
    ExitStatus reportMiss(const QString &headline, const NearMisses &misses) const;
    /// Tells if the other store has more than these, unless it takes long, and finishes.
    void finishBeside(const QSet<QString> &shownKeys, ExitStatus status);
    /// Names on stderr the registries that are left out although the user chose no layout.
    QFuture<void> reportSkipped();
    NameSearch &nameSearch(); ///< starts with the first call
    /// Tells how many values are no documents; false: none.
    bool tellBroken(const QList<Instance> &instances) const;
    /// Prints the layouts' warnings about services that are about to be registered. Some need a
    /// listing; the future finishes when they are printed too.
    /// It ends the command if instances of NAME would hide a DNS record, unless they take over.
    QFuture<void> warnAbout(const Registrations &registrations);
    /// Calls `write` after warnAbout(), but waits for that only where a record could be hidden.
    void warnBefore(const Registrations &registrations, const std::function<void()> &write);
    /// Unlike a QTimer, it accepts any duration.
    void callAfter(std::chrono::milliseconds time, const std::function<void()> &call);

    // The first call of these decides how the command ends; further ones are ignored.
    void fail(const Error &error);
    void finish(ExitStatus status);
    bool refuse(const QString &reason); ///< ends with WrongUsage, unless `reason` is empty
    bool isEnding() const { return m_isEnding; }

    /// Call it once etcd has confirmed them to `client`, so that they raise no alarm here.
    /// `members`: further addresses of its cluster.
    static void noteOwnExits(const OwnExits &exits, Registry &client,
                             const QList<QUrl> &members = {});
    /// RegistrationReporter::shutDown(), which also notes the exits.
    QFuture<bool> shutDownAndNote(RegistrationReporter &reporter);
    void noteClaims(KeyClaim::Kind kind) const; ///< of the registrations that it holds
    static QSet<QString> keysOf(const QList<Instance> &instances);
    static ExitStatus statusOf(const Error &error);

    Options m_options;
    Registry m_registry;
    std::unique_ptr<TestMarker> m_testMarker;         ///< set by warnAbout() for join --test
    std::unique_ptr<RegistrySearch> m_registrySearch; ///< null: reportSkipped() starts it
    bool m_isPartial = false;                         ///< see Snapshot::isPartial

private:
    QFuture<NearMisses> searchNearMisses();
    QFuture<void> warnIfNotNative();

    std::unique_ptr<NameSearch> m_nameSearch;
    bool m_isEnding = false;
};

/// Makes a command from the shared options as withScope() has completed them.
using CommandFactory = std::function<std::unique_ptr<Command>(const Options &)>;

/// The factory of a command whose constructor takes its own options after the shared ones.
template <typename T, typename... Own>
CommandFactory factoryOf(Own... own)
{
    return [own...](const Options &options) { return std::make_unique<T>(options, own...); };
}

} // namespace EtcdRegistry::Cli
