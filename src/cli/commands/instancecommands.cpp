// SPDX-License-Identifier: MIT
#include "cli/commands/instancecommands.h"

#include "base/continuation.h"
#include "base/plaintext.h"
#include "base/ready.h"
#include "cli/commands/filteredwritecommand.h"
#include "cli/commands/historycommands.h"
#include "cli/commands/namesearch.h"
#include "cli/commands/scope.h"
#include "cli/options/selection.h"
#include "cli/output/editoutput.h"
#include "cli/output/output.h"
#include "cli/output/resulttable.h"
#include "cluster/connection.h"
#include "cluster/nodes.h"
#include "etcd/leaseid.h"
#include "layout/layouts.h"
#include "layout/semantics.h"
#include "layout/servicenames.h"
#include "model/base/shellword.h"
#include "model/base/translation.h"
#include "model/edit/deregistration.h"
#include "model/health/review.h"
#include "model/rows/countdown.h"
#include "model/rows/registrytitles.h"
#include "model/session/sessionedits.h"
#include "model/sharing/sharedkeys.h"
#include "process/terminal.h"
#include "registryaccess.h"

#include <QLocale>
#include <QRandomGenerator>
#include <QTimer>

#include <algorithm>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace EtcdRegistry::Cli {

/// Whether the results of a search are printed with their layouts and states.
static bool showsStates(const Options &options)
{
    return options.output == Options::Output::Table || (options.coversAll() && options.isJson());
}

static QByteArray rowsWithStates(Rows rows, const Session &session, const Options &options)
{
    const InEnglish english;
    const RegistryTitles titles(session.services());
    const QStringList header{u"LAYOUT"_s, u"NAMESPACE"_s, u"NAME"_s,      u"URL"_s,
                             u"STATE"_s,  u"VERSION"_s,   u"EXPIRES IN"_s};
    if (isForPeople(options))
        std::ranges::stable_sort(rows, [](const Row &a, const Row &b) {
            return isShownBefore(*a.instance, *b.instance);
        });
    ResultTable table(options, header, 3);
    for (const Row &row : std::as_const(rows)) {
        const Instance &instance = *row.instance;
        const QStringList cells{
            layoutText(titles, instance.registry, stdout),
            instance.nameSpace,
            instance.service,
            instance.url,
            stateWord(row.state),
            versionOf(instance),
            !instance.hasTtl || hasCountdown(row, session.now()) ? timeLeft(instance) : u"-"_s};
        table.add(instance.service, cells, [&] {
            return Json::object(identityFields(instance)
                                + Json::Fields{{u"state"_s, Json::quoted(stateWord(row.state))},
                                               {u"document"_s, documentJson(instance)}}
                                + permanenceFields(instance));
        });
    }
    return table.text();
}

// ---- list

CommandFactory ListCommand::parse(CommandLine &line)
{
    line.readFilter();
    line.readMoment(u"at"_s);
    Options &options = line.options;
    options.scope.showsNamesakes = true;
    options.isListedForPeople = options.output == Options::Output::Default && isTerminal(stdout);
    if (options.isListedForPeople && !options.verbose)
        options.output = Options::Output::Table; // for people; scripts get names
    return options.moment.isNull() ? factoryOf<ListCommand>() : factoryOf<ListAtCommand>();
}

QFuture<Result<Snapshot>> ListCommand::listOwn()
{
    const auto list = [this](const RegistryAccess::TakePage &take) {
        return RegistryAccess::listByPages(m_registry, m_options.name(), take,
                                           m_registrySearch ? m_registrySearch->inspector()
                                                            : nullptr);
    };
    if (skipsRegistries(m_options))
        m_registrySearch =
            std::make_unique<RegistrySearch>(m_registry, RegistrySearch::Mode::BesideListing);
    if (needsDrains())
        return list({});
    // Nothing is printed before the listing is complete: it may fail or start again.
    m_pages = std::make_shared<ListText>(m_options, mentionsOtherStore());
    const auto take = [pages = m_pages](const QList<Instance> &page, bool isFirst) {
        if (isFirst)
            pages->clear();
        pages->add(page);
    };
    return list(take);
}

bool ListCommand::needsDrains() const
{
    return showsStates(m_options) || !m_options.filter.isEmpty() || m_options.coversAll();
}

bool ListCommand::needsSurvey(bool hasKeys) const
{
    return needsDrains() && (hasKeys || m_hasDrainsOfName);
}

bool ListCommand::hasMatch(const Snapshot &own) const
{
    return m_pages ? !m_pages->isEmpty() || !m_pages->broken().isEmpty() : !own.instances.isEmpty();
}

void ListCommand::selected(const Snapshot &snapshot)
{
    constexpr qsizetype maxLeases = 1000; // the user waits, and each is a request to the leader
    warnOfUnknownAddresses(snapshot.instances);
    const auto printAll = [this](Snapshot timed) {
        for (Instance &each : timed.instances) {
            if (m_deletedKeys.contains(each.key)) // only its former lease has a time left
                each.expires.reset();
        }
        printInstances(timed.instances);
    };
    if (m_search && showsStates(m_options))
        m_search->checkLeases(
            [this, services = servicesOf(snapshot.instances)] { printRows(services); });
    else if (m_isOwnListing && m_pages)
        printPages();
    else if (m_options.filter.dependsOnState())
        readTtls(snapshot, printAll);
    else if (m_options.output == Options::Output::Table)
        readTtls(snapshot, printAll, maxLeases);
    else
        printAll(snapshot);
}

void ListCommand::printPages()
{
    if (m_pages->isEmpty())
        return finishUnlisted(m_pages->broken());
    if (!m_options.isJson())
        tellBroken(m_pages->broken());
    bool isPrinted = true;
    m_pages->writeTo([&](const QByteArray &part) {
        isPrinted = print(part);
        return isPrinted && hasReader();
    });
    isPrinted ? finishListing(m_pages->keys()) : finish(Failed);
}

void ListCommand::printInstances(const QList<Instance> &all)
{
    // Without its state, a key that a drain has deleted would seem to be registered.
    const bool showsDeleted =
        showsStates(m_options) || m_options.filter.asksFor(InstanceState::Drained);
    QList<Instance> shown = all;
    shown.removeIf([&](const Instance &each) {
        return each.problem == Instance::Problem::NotAnObject || !matchesFilter(each, m_options)
               || (!showsDeleted && m_deletedKeys.contains(each.key));
    });
    if (refuse(m_options.filter.fault()))
        return;
    if (shown.isEmpty())
        return finishUnlisted(all);
    tellBroken(all);
    print(text(shown, m_options, Options::Output::Names)) ? finishListing(keysOf(all))
                                                          : finish(Failed);
}

void ListCommand::printRows(const QList<ServiceId> &services)
{
    Rows rows = m_search->selectedRows();
    rows.removeIf([&](const Row &row) {
        return !m_options.filter.matches(row)
               || !std::binary_search(services.begin(), services.end(),
                                      ServiceId::of(*row.instance));
    });
    if (refuse(m_options.filter.fault()))
        return;
    if (rows.isEmpty())
        return finishUnlisted(instancesOf(m_search->selectedRows()));
    print(rowsWithStates(rows, m_search->session(), m_options)) ? finishListing({})
                                                                : finish(Failed);
}

void ListCommand::finishUnlisted(const QList<Instance> &all)
{
    if (m_options.output == Options::Output::Json && !print(jsonArray({})))
        return finish(Failed);
    if (all.isEmpty() || m_options.filter.isEmpty())
        return finishWithoutMatch(all);
    complain(
        (QStringList{tr("No instance matches --where.")} + m_options.filter.hints({})).join(u' '));
    finishListing(keysOf(all), NothingFound);
}

void ListCommand::warnOfUnknownAddresses(const QList<Instance> &all) const
{
    const DrainedAddresses *addresses = drainedAddresses();
    QList<Instance> drained;
    std::ranges::copy_if(all, std::back_inserter(drained), &Instance::isDrained);
    if (addresses)
        complainOnce(unknownAddressText(addresses->undecided(sortedRows(drained), m_options.filter),
                                        m_options));
}

// ---- lookup

CommandFactory LookupCommand::parse(CommandLine &line)
{
    constexpr int maxLookups = 100'000'000; // each is a request: more would take days
    line.options.secrets = Secrets::Shown;  // programs connect to what it prints
    return factoryOf<LookupCommand>(line.number(u"count"_s, 1, maxLookups));
}

LookupCommand::LookupCommand(const Options &options, int count)
    : SelectingCommand(options)
    , m_count(count)
{}

void LookupCommand::selected(const Snapshot &snapshot)
{
    const QList<Instance> &all = snapshot.instances;
    const bool isPath = !m_isOwnListing && m_options.hasPath() && !all.isEmpty();
    QList<Instance> candidates =
        lookupCandidates(all, isPath ? all.first().service : m_options.name());
    const bool printsUrls = m_options.output == Options::Output::Url;
    candidates.removeIf(
        [printsUrls](const Instance &each) { return printsUrls && each.url.isEmpty(); });
    if (candidates.isEmpty())
        return tellEmpty(all);
    if (m_search)
        m_search->reportGaps();
    do { // a search is too costly to repeat
        const Instance &chosen =
            candidates.at(QRandomGenerator::global()->bounded(candidates.size()));
        if (printsUrls && !print(plainText(chosen.url, wholeText, Secrets::Shown).toUtf8() + '\n'))
            return finish(Failed);
        if (printsUrls && (m_lookups + 1 == m_count || !hasReader()))
            return finish(Done);
        if (m_count == 1)
            return tell(chosen);
        if (m_times[chosen.key]++ == 0)
            m_found += chosen;
        tellProgress(++m_lookups, m_count);
    } while (!m_isOwnListing && m_lookups < m_count);
    if (m_lookups < m_count)
        return start();
    std::ranges::stable_sort(m_found, std::greater(),
                             [this](const Instance &instance) { return m_times[instance.key]; });
    finishWith(lookups(m_found, m_times, m_options));
}

void LookupCommand::tellEmpty(const QList<Instance> &all)
{
    const auto drained = std::ranges::find_if(all, &Instance::isDrained);
    if (drained != all.end())
        complain(tr("No instance of %1 is in traffic. %2: %3.")
                     .arg(m_options.name(), drained->key, drainReason(*drained)));
    else if (std::ranges::count(all, Instance::Problem::NotAnObject, &Instance::problem)
             < all.size())
        complain(tr("No instance of %1 has a usable address: see list and doctor.")
                     .arg(m_options.name()));
    else
        return finishWithoutMatch(all);
    finish(!m_search || m_search->reportGaps() ? NothingFound : Failed);
}

void LookupCommand::tell(const Instance &instance)
{
    using Output = Options::Output;
    if (m_search && showsStates(m_options)) {
        if (m_options.isJson()) // an object, not an array
            m_options.output = Output::JsonLines;
        const auto report = [this, instance] {
            if (const std::optional<Row> row = m_search->session().model().row(instance))
                finishWith(rowsWithStates({*row}, m_search->session(), m_options));
            else // it has gone meanwhile
                selected({.instances = instancesOf(m_search->selectedRows())});
        };
        return m_search->checkLeases(
            report, [instance](const Row &row) { return isSameRow(*row.instance, instance); });
    }
    const bool isRaw = m_options.output == Output::Json && instance.isObject();
    finishWith(
        m_options.isJson() ? plainJson(isRaw ? instance.document : documentJson(instance)) + '\n'
        : m_options.output == Output::Default ? trees({instance}, m_options.color, Secrets::Shown)
                                              : text({instance}, m_options, Output::Default));
}

// ---- leave

CommandFactory LeaveCommand::parse(CommandLine &line)
{
    if (line.isSet(u"where"_s)) {
        line.options.scope.registries = CommandScope::Registries::Detected;
        return FilteredWriteCommand::parse<Edit::Action::Delete>(line);
    }
    if (line.options.name().isEmpty() && line.options.url.isEmpty())
        line.fail(CommandLine::tr(
            "Select the instances to deregister with a service NAME, --url or --where."));
    if (!line.canConfirm())
        line.fail(CommandLine::tr(
            "Can't ask for confirmation without a terminal. Add --yes to deregister "
            "the instances."));
    return factoryOf<LeaveCommand>();
}

bool LeaveCommand::isNamed(const Instance &instance) const
{
    // A listing also has names with the same slug.
    if (!isNamedExactly(instance, m_options) || m_deletedKeys.contains(instance.key))
        return false;
    if (m_isOwnListing || m_options.name().isEmpty())
        return m_options.context.hasNameSpace(ServiceId::of(instance));
    // A service's own name may contain slashes, and is still a bare name.
    return !m_options.isUnattended || instance.service != m_options.name();
}

bool LeaveCommand::accepts(const Instance &found) const
{
    return isNamed(found) && hasUrl(found, m_options);
}

bool LeaveCommand::hasMatch(const Snapshot &own) const
{
    return std::ranges::any_of(own.instances,
                               [this](const Instance &each) { return accepts(each); });
}

/// The services that have real instances among `leaving`, and no others among `all`.
static QList<ServiceId> emptiedServices(QList<Instance> all, const QList<Instance> &leaving)
{
    all.removeIf([](const Instance &each) { return markOf(each.lease).isTest; });
    QSet<InstanceId> ids;
    for (const Instance &each : leaving)
        ids += each.id();
    QList<ServiceId> services = servicesOf(all);
    for (const Instance &each : std::as_const(all)) {
        if (!ids.contains(each.id()))
            services.removeOne(ServiceId::of(each));
    }
    return services;
}

void LeaveCommand::selected(const Snapshot &snapshot)
{
    QList<Instance> named = snapshot.instances;
    named.removeIf([this](const Instance &each) { return !isNamed(each); });
    const QList<Instance> instances = withUrl(named, m_options);
    if (instances.isEmpty())
        return finishEmpty(named);
    if (m_search && !m_search->reportGaps()) // the name could be ambiguous
        return finish(Failed);
    for (const Instance &each : std::as_const(instances)) {
        ConnectionString connection = registryOf(each.registry).connection();
        connection.readOnly &= !m_options.dryRun;
        if (const Result<void> writable = checkWritable(connection); !writable)
            return fail(writable.error());
    }
    m_emptied = emptiedServices(named, instances);
    reportSkipped() | then(this, [this, instances] {
        if (m_options.dryRun) {
            complain(tr("This would deregister instances of %1. Nothing was deleted.")
                         .arg(fullNames(servicesOf(instances), m_options)));
            finishWith(text(instances, m_options, Options::Output::Default));
        } else if (m_options.yes || confirm(instances)) {
            leave(instances);
        } else {
            finish(Declined);
        }
    });
}

bool LeaveCommand::confirm(const QList<Instance> &instances) const
{
    for (auto each = instances.cbegin(); each != instances.cend(); ++each) {
        complain(u"  %1  %2"_s.arg(fullNames({ServiceId::of(*each)}, m_options), each->url));
        if (each + 1 == instances.cend() || (each + 1)->registry != each->registry)
            complain(deleteConsequence(each->registry));
    }
    const QString question = instances.size() == 1
                                 ? tr("Deregister 1 instance on %1 by deleting its key?")
                                 : tr("Deregister %n instances on %1 by deleting their keys?",
                                      nullptr, int(instances.size()));
    const bool isYes = askYesOrNo(question.arg(m_options.connection.toString()));
    if (!isYes)
        complain(tr("Cancelled. Nothing was deleted."));
    return isYes;
}

void LeaveCommand::leave(QList<Instance> instances)
{
    if (m_options.yes
        && descriptionOf(instances.constFirst().registry)) // else the prompt has said it
        complain(deleteConsequence(instances.constFirst().registry));
    m_instances = std::move(instances);
    m_isGone.resize(m_instances.size());
    for (qsizetype i = 0; i < std::min(writesAtOnce, m_instances.size()); ++i)
        leaveNext();
}

/// Deletes the next instance. Each success begins another deletion; a failure of any stops that.
void LeaveCommand::leaveNext()
{
    const qsizetype at = m_next++;
    ++m_pending;
    Registry &registry = registryOf(m_instances[at].registry);
    const EpochMs sent = QDateTime::currentMSecsSinceEpoch();
    deregister(registry, m_instances[at])
        | then(this, [this, at, sent](const Result<std::optional<Instance>> &removed) {
              --m_pending;
              if (removed && *removed) { // a heartbeat may have changed it since it was listed
                  m_instances[at].createRevision = (*removed)->createRevision;
                  m_exits.insert((*removed)->key, OwnExit::of(**removed, sent));
              }
              if (removed)
                  m_isGone[at] = true;
              else if (!m_error)
                  m_error = removed.error();
              if (!m_error)
                  tellProgress(m_next - m_pending, m_instances.size());
              if (!m_error && m_next < m_instances.size())
                  leaveNext();
              else if (m_pending == 0)
                  noteExits();
          });
}

/// Without a lease, only the addresses tell a deletion from one in a cluster with the same ID.
void LeaveCommand::noteExits()
{
    Registry &client = registryOf(m_instances.constFirst().registry);
    noteOwnExits(m_exits, client);
    if (m_error || std::ranges::all_of(m_exits, &OwnExit::lease))
        return tellWhatIsGone();
    RegistryAccess::nodesOf(client).addressesBehindBalancer()
        | then(this, [this, &client](const QList<QUrl> &members) {
              m_members = members;
              if (!members.isEmpty())
                  noteOwnExits(m_exits, client, members);
              tellWhatIsGone();
          });
}

void LeaveCommand::tellWhatIsGone()
{
    QList<Instance> gone;
    for (qsizetype i = 0; i < m_instances.size(); ++i) {
        if (m_isGone[i])
            gone += m_instances[i];
    }
    if (!gone.isEmpty() && !print(text(gone, m_options, Options::Output::Default)))
        return finish(Failed);
    if (m_error) {
        complain(tr("Deregistered %1 of %2 instances.").arg(gone.size()).arg(m_instances.size()));
        return fail(*m_error);
    }
    // An instance with a TTL may have an owner, who finds it missing at the next heartbeat.
    gone.removeIf([](const Instance &instance) { return !instance.hasTtl; });
    m_instances = gone;
    m_since.start();
    if (m_emptied.isEmpty())
        return lookForOwners();
    remindOfTeam() | then(this, [this] { lookForOwners(); });
}

QFuture<void> LeaveCommand::remindOfTeam()
{
    m_sharedKeys = std::make_shared<SharedKeys>(RegistryAccess::connectionTo(m_registry, {}),
                                                SharedKeys::Access::Read);
    return m_sharedKeys->list({m_emptied.constFirst().registry})
           | then(this, [this](const Result<SharedListing> &listed) {
                 for (const ServiceId &id : std::as_const(m_emptied)) {
                     if (listed && listed->hasHistoryOf(id.registry))
                         complain(tr("Colleagues will see an alarm for %1. To accept it for "
                                     "everyone, run: etcd-registry dismiss %2 --share")
                                      .arg(plainLine(id.name),
                                           plainLine(shellWord(fullNames({id}, m_options)))));
                 }
             });
}

void LeaveCommand::lookForOwners()
{
    constexpr std::chrono::milliseconds pause = 500ms;
    if (m_instances.isEmpty() || m_since.hasExpired(ownerReturnTime(m_options).count()))
        return finish(Done);
    auto listing = ready(Result<Snapshot>(Snapshot()));
    if (m_search) {
        listing =
            ready(Result<Snapshot>(Snapshot{.instances = instancesOf(m_search->selectedRows())}));
    } else if (m_isOwnListing) {
        listing = listOwn();
    } else {
        listing =
            nameSearch().instances() | then(this, [](const Result<QList<Instance>> &found) {
                return found ? Result<Snapshot>(Snapshot{.instances = *found}) : found.error();
            });
    }
    listing | then(this, [this, pause](const Result<Snapshot> &snapshot) {
        if (!snapshot) // the deletions themselves succeeded
            return finish(Done);
        const QString after = QLocale().toString(double(m_since.elapsed()) / 1000, 'f', 1);
        QHash<InstanceId, qint64> there;
        for (const Instance &instance : snapshot->instances)
            there.insert(instance.id(), instance.createRevision);
        Registry &client = registryOf(m_instances.constFirst().registry);
        OwnExits overtaken;
        m_instances.removeIf([&](const Instance &gone) {
            const bool isBack = there.value(gone.id(), gone.createRevision) != gone.createRevision;
            if (isBack) {
                complain(tr("%1  %2 was re-registered by its owner after %3 s.")
                             .arg(gone.service, gone.url, after));
            }
            if (OwnExit exit = m_exits.value(gone.key); isBack && exit.deletion) {
                exit.deletion->hasOwnerReturned = true;
                overtaken.insert(gone.key, exit);
            }
            return isBack;
        });
        noteOwnExits(overtaken, client, m_members);
        QTimer::singleShot(pause, this, &LeaveCommand::lookForOwners);
    });
}

} // namespace EtcdRegistry::Cli
