// SPDX-License-Identifier: MIT
#include "cli/commands/command.h"

#include "base/continuation.h"
#include "base/duration.h"
#include "base/ready.h"
#include "cli/commands/namesearch.h"
#include "cli/commands/scope.h"
#include "cli/output/output.h"
#include "cli/output/registrationreporter.h"
#include "cluster/elsewhere.h"
#include "cluster/nodes.h"
#include "cluster/servicescan.h"
#include "cluster/v2availability.h"
#include "holding/registrationtexts.h"
#include "layout/layouts.h"
#include "layout/semantics.h"
#include "layout/servicenames.h"
#include "layout/valuerules.h"
#include "model/facts/detectionnotes.h"
#include "model/session/ownrecords.h"
#include "model/session/servicefile.h"
#include "model/sharing/testmarker.h"
#include "registryaccess.h"

#include <QTimer>

#include <algorithm>
#include <utility>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace EtcdRegistry::Cli {

constexpr auto maxHintTime = 5s; ///< the result is known, and the user waits

Command::Command(Options options)
    : m_options(std::move(options))
    , m_registry(m_options.connection)
{
    if (!m_options.scope.needsStoreChoice)
        RegistryAccess::allowReadsWithoutStoreChoice(m_registry);
    Connection &connection = RegistryAccess::connectionTo(m_registry, {});
    connect(&connection.storeChoice(), &StoreChoice::warned, this,
            [](const QString &text) { complain(text); });
    connect(
        &RegistryAccess::nodesOf(m_registry), &Nodes::namedHostsGone, this,
        [](const QString &text) { complain(text); }, Qt::SingleShotConnection);
    connect(&connection, &Connection::apiChanged, this,
            [](Api api) { complain(V2Availability::announcement(api)); });
    connect(&m_registry, &Registry::strangerFound, this,
            [](const Error &error) { complain(error.message()); });
    connect(&m_registry, &Registry::clusterReplaced, this, [] {
        complain(tr("The cluster ID has changed: the cluster was rebuilt. Any registrations of "
                    "this process will be written again."));
    });
    connect(&m_registry, &Registry::listedPartially, this, [this] {
        m_isPartial = true;
        complainOnce(partialViewNote());
    });
    connect(&m_registry, &Registry::noLeader, this, [](const Error &error) {
        complainOnce(
            error.message() + u' '
            + tr("This data may be out of date, and no key expires until a leader is elected."));
    });
}

Command::~Command() = default;

NameSearch &Command::nameSearch()
{
    if (!m_nameSearch)
        m_nameSearch = std::make_unique<NameSearch>(m_registry, m_options);
    return *m_nameSearch;
}

QFuture<void> Command::reportSkipped()
{
    if (!skipsRegistries(m_options))
        return whenAll(QList<QFuture<void>>(), this);
    if (!m_registrySearch)
        m_registrySearch =
            std::make_unique<RegistrySearch>(m_registry, RegistrySearch::Mode::Counted);
    return m_registrySearch->result(m_options.scope.maxSearchTime)
           | then(this, [this](const FoundRegistries &found) {
                 complainOnce(skippedText(found.others));
                 if (m_options.scope.isBackup && found.hasFailed)
                     complain(tr("Other registries could not be detected."));
                 else if (m_options.scope.isBackup && !found.others.isEmpty())
                     complain(tr("Add --layout all to include other frameworks."));
             });
}

QFuture<NearMisses> Command::searchNearMisses()
{
    Connection &own = RegistryAccess::connectionTo(m_registry, {});
    const Layout &layout = layoutOf(own.text());
    const QFuture<QString> slash =
        leadingSlashHint(RegistryAccess::connectionTo(m_registry, layout.id(Api::V3)), own.text(),
                         m_options.name(), this);
    const auto withSlash = [this, slash](NearMisses misses) {
        return slash | then(this, [misses](const QString &hint) mutable {
                   misses.hints += hint;
                   return misses;
               });
    };
    if (!m_options.name().isEmpty())
        return nameSearch().nearMisses() | then(this, withSlash);
    m_registrySearch = std::make_unique<RegistrySearch>(m_registry, RegistrySearch::Mode::Counted);
    return m_registrySearch->result(m_options.connection.deadline)
           | then(this, [this, withSlash, &own, &layout](FoundRegistries found) {
                 found.all.removeIf([&](const FoundRegistry &each) {
                     return each.id() == layout.id(own.cluster().api) || isNative(each.id())
                            || each.instances == 0;
                 });
                 const bool isWhole = m_options.connection.nameSpace.isEmpty();
                 return withSlash({.hints = {skippedText(found.all),
                                             isWhole ? found.unrecognisedText : QString()},
                                   .refusal = found.refusal});
             });
}

QFuture<NearMisses> Command::nearMisses(const Session *session)
{
    if (session && session->registries().isAutomatic()) {
        NearMisses misses{.refusal = session->registries().refusal()};
        QList<Instance> others;
        for (const auto all = session->services() + session->update()->unlisted;
             const ServiceCounts &each : all) {
            if (!isSelected(each.id(), m_options))
                others += sampleInstanceOf(each.id());
        }
        if (const QString name = m_options.name(); !name.isEmpty()) {
            misses.services = resembling(name, servicesOf(others), m_options.context);
            misses.hints = namespaceHints(others, m_options.connection.nameSpace, name);
        }
        return ready(misses);
    }
    const auto promise = std::make_shared<QPromise<NearMisses>>();
    promise->start();
    const auto conclude = [promise](const NearMisses &misses) {
        promise->addResult(misses); // ignored once it has finished
        promise->finish();
    };
    searchNearMisses() | then(this, conclude);
    QTimer::singleShot(maxHintTime, this, [conclude] { conclude({}); });
    return promise->future();
}

ExitStatus Command::reportMiss(const QString &headline, const NearMisses &misses) const
{
    const QString unread = misses.refusal ? unreadStoreText(*misses.refusal) : QString();
    const bool isRefused = isWrongPassword(misses.refusal, m_options);
    QStringList lines{isRefused ? QString() : namesakeText(misses.services, m_options)};
    if (!isRefused && lines[0].isEmpty() && !headline.isEmpty())
        lines << headline << misses.hints << suggestion(misses.services, m_options);
    std::ranges::for_each(lines << unread, complainOnce);
    return isRefused ? Failed : NothingFound;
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
        complain(urlsText(others));
        return finish(NothingFound);
    }
    nearMisses() | then(this, [=, this](const NearMisses &misses) {
        const ConnectionString &text = m_options.connection;
        // A path may lead to any registry, so it has no single key prefix.
        const QString headline =
            m_options.hasPath()
                ? tr("Nothing found for %1 on %2. Check the name, or run status to see whether it "
                     "has gone.")
                      .arg(name, text.toString())
                : tr("Nothing found under %1 on %2. Check the name and namespace.")
                      .arg(layoutOf(text).prefix(text.nameSpace, name), text.toString());
        finishBeside(keysOf(others), reportMiss(tellBroken(others) ? QString() : headline, misses));
    });
}

void Command::noteOwnExits(const OwnExits &exits, Registry &client, const QList<QUrl> &members)
{
    ConnectionString all = client.connection();
    all.endpoints += members;
    // Without a writable home folder they become questions, which is no reason to fail or warn.
    std::ignore = addOwnExits(ServiceFile::defaultFolder(), exits,
                              {RegistryAccess::clusterId(client), addressesOf(all)});
}

void Command::noteClaims(KeyClaim::Kind kind) const
{
    KeyClaims keys;
    const EpochMs now = QDateTime::currentMSecsSinceEpoch();
    for (const QList<Registration> all = m_registry.registrations();
         const Registration &each : all) {
        if (each.lastBeat.isValid() && !each.service.restores) // else it stands for a real service
            keys.insert(each.key, {each.lease, each.createRevision, now,
                                   each.service.isTest ? KeyClaim::Kind::Test : kind});
    }
    std::ignore = addClaims(ServiceFile::defaultFolder(), keys);
}

QFuture<bool> Command::shutDownAndNote(RegistrationReporter &reporter)
{
    const auto exits = std::make_shared<OwnExits>();
    const auto collect =
        [exits, sent = QDateTime::currentMSecsSinceEpoch()](const QList<Registration> &changed) {
            for (const Registration &each : changed) {
                if (each.state != Registration::State::Left
                    || each.cause != Registration::Cause::Asked || !each.lastBeat.isValid())
                    continue;
                const Api api = each.lease == 0 ? Api::V2 : Api::V3;
                exits->insert(each.key, {.lease = each.lease,
                                         .time = sent,
                                         .wasHeld = true,
                                         .deletion = OwnExit::Deletion{api, each.createRevision}});
            }
        };
    connect(&m_registry, &Registry::registrationsChanged, this, collect);
    return reporter.shutDown() | then(this, [this, exits](bool isComplete) {
               noteOwnExits(*exits, m_registry);
               return isComplete;
           });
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

QFuture<void> Command::warnAbout(const Registrations &registrations)
{
    if (registrations.services.value(0).isTest && !m_testMarker) {
        m_testMarker = std::make_unique<TestMarker>(m_registry);
        connect(m_testMarker.get(), &TestMarker::failed, this,
                [](const QString &warning) { complain(warning); });
    }
    QStringList warnings;
    QHash<RegistryId, QList<Instance>> planned;
    for (const Service &service : registrations.services) {
        // The instances of one name differ only in their ports.
        if (!registrations.isNamed || &service == &registrations.services.constFirst())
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
        const bool isDns = descriptionOf(first.registry)->dns.has_value();
        const bool mayHide =
            !isDns || !registrations.isNamed
            || registrations.services.constFirst().whenThere == WhenThere::TakeOver;
        const auto check = [this, written, mayHide](const Result<Snapshot> &snapshot) {
            if (!snapshot && !mayHide && snapshot.error().retryable())
                fail(snapshot.error());
            if (!snapshot)
                return;
            for (const Instance &existing : snapshot->instances) {
                const QString hidden = hidingWarning(written.constFirst().key, existing);
                if (mayHide || hidden.isEmpty())
                    continue;
                complain(tr("Nothing was registered. %1 Move the record to a key below its name, "
                            "or pass --take-over.")
                             .arg(hidden));
                return finish(Failed);
            }
            std::ranges::for_each(neighbourWarnings(written, snapshot->instances), complain);
        };
        checks += m_registry.beside(connectionFor(first.registry, m_options.connection))
                      .list(written.size() > 1 || isDns ? QString() : first.service)
                  | then(this, check);
    }
    if (registrations.isNamed && !m_options.namesLayout && !m_options.dryRun)
        checks += warnIfNotNative();
    return whenAll(checks, this);
}

void Command::warnBefore(const Registrations &registrations, const std::function<void()> &write)
{
    const QFuture<void> warned = warnAbout(registrations);
    const auto isDns = [this](const Service &each) {
        const LayoutDescription *about = descriptionOf(connectionFor(each, m_options.connection));
        return about && about->dns;
    };
    if (std::ranges::none_of(registrations.services, isDns))
        return write();
    warned | then(this, [this, write] {
        if (!isEnding())
            write();
    });
}

/// Warns if the service's clients probably use another framework. Runs beside the registration, so
/// the native registry may have this service already.
QFuture<void> Command::warnIfNotNative()
{
    const auto promise = std::make_shared<QPromise<void>>();
    promise->start();
    const auto warn = [promise](const QString &warning) {
        if (!promise->future().isFinished() && !warning.isEmpty())
            complain(warning);
        promise->finish();
    };
    QTimer::singleShot(m_options.scope.maxSearchTime, this, [warn] { warn({}); });
    const auto warnIfAlone = [this, warn](const FoundRegistry &largest) {
        scanServices(RegistryAccess::connectionTo(m_registry, {}), m_options.name(), this)
            | then(this, [this, warn, largest](const ServiceScan &native) {
                  const auto isOurs = [this](const Instance &each) {
                      return mayBeNamed(each, m_options.name());
                  };
                  if (!native.isComplete || !std::ranges::all_of(native.services, isOurs))
                      return warn({});
                  warn(tr("No other service in this cluster uses the native format. Clients "
                          "of %1 will not see this instance: use %2 to register it for them.")
                           .arg(largest.title, layoutOptions(largest)));
              });
    };
    nameSearch().instances() | then(this, [=, this](const Result<QList<Instance>> &namesakes) {
        const QList<FoundRegistry> others = nameSearch().registries().result().others;
        for (const FoundRegistry &each : others) {
            if (namesakes && std::ranges::count(*namesakes, each.id(), &Instance::registry) > 0) {
                return warn(
                    tr("%1 is already registered in %2 (%3). That registry's clients will not see "
                       "this native instance, and lookup returns only the native instances.")
                        .arg(m_options.name(), each.title, layoutOptions(each)));
            }
        }
        if (others.isEmpty() || !m_options.connection.nameSpace.isEmpty())
            return warn({});
        warnIfAlone(others.constFirst());
    });
    return promise->future();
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
