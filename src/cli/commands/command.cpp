// SPDX-License-Identifier: MIT
#include "cli/commands/command.h"

#include "base/continuation.h"
#include "base/duration.h"
#include "base/ready.h"
#include "cli/commands/scope.h"
#include "cli/output/output.h"
#include "layout/layouts.h"
#include "layout/semantics.h"
#include "layout/valuerules.h"
#include "model/facts/detectionnotes.h"
#include "model/session/ownexits.h"
#include "model/session/servicefile.h"

#include <QTimer>

#include <algorithm>
#include <utility>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace EtcdRegistry::Cli {

Command::Command(Options options)
    : m_options(std::move(options))
    , m_registry(m_options.connection)
{
    connect(&m_registry, &Registry::strangerFound, this,
            [](const Error &error) { complain(error.message()); });
    connect(&m_registry, &Registry::clusterReplaced, this, [] {
        complain(tr("The cluster ID has changed: the cluster was rebuilt. Any registrations of "
                    "this process will be written again."));
    });
    connect(&m_registry, &Registry::listedPartially, this, [this] {
        if (!std::exchange(m_isPartial, true))
            complain(partialViewNote());
    });
    connect(&m_registry, &Registry::noLeader, this, [this](const Error &error) {
        if (!std::exchange(m_toldLeaderless, true))
            complain(
                error.message() + u' '
                + tr(
                    "This data may be out of date, and no key expires until a leader is elected."));
    });
}

void Command::finishWith(const QByteArray &output)
{
    finish(print(output) ? Done : Failed);
}

void Command::finishEmpty(const QList<Instance> &others)
{
    if (m_isPartial) { // the keys that the user may not read may have it
        complain(tr("Nothing found in the keys that you may read. Name a namespace that your roles "
                    "allow, or ask for read access to the whole registry."));
        return finish(Failed);
    }
    const QString name = m_options.name();
    if (!m_options.url.isEmpty() && !others.isEmpty()) {
        complain(name.isEmpty()
                     ? tr("No instance in this namespace has the URL %1.").arg(m_options.url)
                     : tr("No instance of %1 in this namespace has the URL %2.")
                           .arg(name, m_options.url));
        return finish(NothingFound);
    }
    m_registry.elsewhere(name) | then(this, [=, this](const QStringList &elsewhere) {
        const ConnectionString &text = m_options.connection;
        if (!tellBroken(others))
            complain(tr("Nothing found under %1 on %2. Check the name and namespace.")
                         .arg(layoutOf(text).prefix(text.nameSpace, name), text.toString()));
        for (const QString &sentence : elsewhere)
            complain(sentence);
        finishBeside(keysOf(others), NothingFound);
    });
}

void Command::noteOwnExits(const QList<Instance> &instances)
{
    // Without a writable home folder they become questions, which is no reason to fail or warn.
    std::ignore =
        addOwnExits(ServiceFile::defaultFolder(), instances, QDateTime::currentMSecsSinceEpoch());
}

void Command::noteOwnExits() const
{
    QList<Instance> held;
    for (const QList<Registration> all = m_registry.registrations();
         const Registration &each : all) {
        if (each.isHeld())
            held += Instance{.key = each.key, .lease = each.lease};
    }
    noteOwnExits(held);
}

QSet<QString> Command::keysOf(const QList<Instance> &instances)
{
    QSet<QString> keys;
    for (const Instance &each : instances)
        keys.insert(each.key);
    return keys;
}

void Command::finishBeside(const QSet<QString> &shownKeys, ExitStatus status)
{
    m_registry.otherStore(shownKeys, m_options.name())
        | then(this, [this, status](const std::optional<Api> &store) {
              if (store)
                  complain(tr("Some instances are only in the %1 store. Use api=%1 to see them.")
                               .arg(*store == Api::V2 ? u"v2"_s : u"v3"_s));
              finish(status);
          });
    QTimer::singleShot(1s, this, [this, status] { finish(status); });
}

bool Command::tellBroken(const QList<Instance> &instances) const
{
    const auto broken =
        std::ranges::count(instances, Instance::Problem::NotAnObject, &Instance::problem);
    if (broken > 0)
        complain(broken == 1
                     ? tr("1 value is invalid: run doctor for details.")
                     : tr("%n values are invalid: run doctor for details.", {}, int(broken)));
    return broken > 0;
}

QFuture<void> Command::warnAbout(const QList<Service> &services)
{
    QStringList warnings;
    QHash<RegistryId, QList<Instance>> planned;
    for (const Service &service : services) {
        warnings += joinWarnings(service, m_options.connection);
        if (m_options.dryRun
            || !hasNeighbourRules(descriptionOf(connectionFor(service, m_options.connection))))
            continue;
        if (const auto instance = plannedInstance(service, m_options.connection))
            planned[instance->registry] += *instance;
    }
    warnings.removeDuplicates();
    for (const QString &warning : std::as_const(warnings))
        complain(warning);
    QList<QFuture<void>> checks;
    for (const QList<Instance> &written : std::as_const(planned)) {
        const Instance &first = written.constFirst();
        const bool needsAll = written.size() > 1 || descriptionOf(first.registry)->dns;
        checks +=
            m_registry.beside(connectionFor(first.registry, m_options.connection))
                .list(needsAll ? QString() : first.service)
            | then(this, [written](const Result<Snapshot> &snapshot) {
                  const QStringList found =
                      snapshot ? neighbourWarnings(written, snapshot->instances) : QStringList();
                  for (const QString &warning : found)
                      complain(warning);
              });
    }
    if (m_options.command == "join"_L1 && m_options.scope != Options::Scope::Named
        && !m_options.dryRun)
        checks += warnIfOnlyNative();
    return whenAll(checks, this);
}

/// Runs beside the registration, so the native registry may have this service already.
QFuture<void> Command::warnIfOnlyNative()
{
    return findOtherRegistries(m_options.connection, 2s, this)
           | then(this, [this](const OtherRegistries &others) {
                 const auto warn = [this, found = others.found](const Result<Snapshot> &native) {
                     const auto isOurs = [this](const Instance &each) {
                         return each.service == m_options.name();
                     };
                     if (!found.isEmpty() && native
                         && std::ranges::all_of(native->instances, isOurs))
                         complain(
                             tr("No other service in this cluster uses the native format. Clients "
                                "of %1 will not see this instance: use %2 to register it for them.")
                                 .arg(found.first().title, found.first().options()));
                 };
                 return (others.found.isEmpty() ? ready(Result<Snapshot>(Snapshot()))
                                                : m_registry.list())
                        | then(this, warn);
             });
}

void Command::callAfter(std::chrono::milliseconds time, const std::function<void()> &call)
{
    const auto step = std::min<std::chrono::milliseconds>(time, maxTimerDuration);
    QTimer::singleShot(step, Qt::PreciseTimer, this,
                       [=, this] { step == time ? call() : callAfter(time - step, call); });
}

void Command::fail(const Error &error)
{
    if (std::exchange(m_isEnding, true))
        return;
    m_registry.explained(error) | then(this, [this, error](const Error &explained) {
        const ConnectionString &connection = m_options.connection;
        const bool lacksPassword = error.code == Error::Code::LoginRefused
                                   && !connection.user.isEmpty() && !connection.credentials;
        complain(lacksPassword
                     ? tr("%1 requires a password for %2.").arg(error.endpoint, connection.user)
                     : explained.message());
        Q_EMIT finished(statusOf(error));
    });
}

void Command::finish(ExitStatus status)
{
    if (!std::exchange(m_isEnding, true))
        Q_EMIT finished(status);
}

bool Command::refuse(const QString &reason)
{
    if (reason.isEmpty())
        return false;
    complain(reason);
    finish(WrongUsage);
    return true;
}

ExitStatus Command::statusOf(const Error &error)
{
    const bool isOurs = error.code == Error::Code::InvalidArgument && error.endpoint.isEmpty();
    return isOurs ? WrongUsage : Failed;
}

} // namespace EtcdRegistry::Cli
