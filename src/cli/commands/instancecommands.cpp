// SPDX-License-Identifier: MIT
#include "cli/commands/instancecommands.h"

#include "base/continuation.h"
#include "base/plaintext.h"
#include "base/ready.h"
#include "cli/commands/scope.h"
#include "cli/commands/survey.h"
#include "cli/output/listtext.h"
#include "cli/output/output.h"
#include "layout/layouts.h"
#include "layout/semantics.h"
#include "layout/servicenames.h"
#include "model/session/servicefile.h"
#include "model/session/sessionedits.h"
#include "process/terminal.h"
#include "registryaccess.h"

#include <QLocale>
#include <QTimer>

#include <algorithm>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace EtcdRegistry::Cli {

// ---- list

void ListCommand::start()
{
    using Output = Options::Output;
    if (m_options.output == Output::Table)
        return printTable();
    // Nothing is printed before the listing is complete: it may fail or start again.
    const auto output = std::make_shared<ListText>(m_options, mentionsOtherStore());
    const auto take = [output](const QList<Instance> &page, bool isFirst) {
        if (isFirst)
            output->clear();
        output->add(page);
    };
    RegistryAccess::listByPages(m_registry, m_options.name(), take)
        | then(this, [this, output](const Result<Snapshot> &listed) {
              if (!listed)
                  return fail(listed.error());
              if (!output->isEmpty() && m_options.output != Output::Json
                  && m_options.output != Output::JsonLines)
                  tellBroken(output->broken());
              bool isPrinted = true;
              output->writeTo([&](const QByteArray &part) {
                  isPrinted = print(part);
                  return isPrinted && hasReader();
              });
              if (!isPrinted)
                  finish(Failed);
              else if (output->isEmpty())
                  finishEmpty(output->broken());
              else
                  finishListing(output->keys());
          });
}

void ListCommand::printTable()
{
    constexpr qsizetype mostLeases = 1000; // the user waits, and each is a request to the leader
    m_registry.listWithTtls(m_options.name(), mostLeases)
        | then(this, [this](const Result<Snapshot> &all) { return withDrainedAddresses(all); })
        | then(this, [this](const Result<Snapshot> &snapshot) {
              if (!snapshot)
                  return fail(snapshot.error());
              QList<Instance> instances = snapshot->instances;
              instances.removeIf([](const Instance &instance) {
                  return instance.problem == Instance::Problem::NotAnObject;
              });
              if (instances.isEmpty())
                  return finishEmpty(snapshot->instances);
              tellBroken(snapshot->instances);
              if (!print(text(instances, m_options, Options::Output::Table)))
                  return finish(Failed);
              finishListing(keysOf(snapshot->instances));
          });
}

void ListCommand::finishListing(const QSet<QString> &shownKeys)
{
    reportSkipped(m_options, this) | then(this, [this, shownKeys] {
        mentionsOtherStore() ? finishBeside(shownKeys, Done) : finish(Done);
    });
}

/// Only a terminal gets the note about the other store, so that scripts need not wait for it.
bool ListCommand::mentionsOtherStore() const
{
    return !m_options.connection.api && isTerminal(stderr);
}

/// Some frameworks are drained by removing the address, which is then only in the stored drain.
QFuture<Result<Snapshot>> ListCommand::withDrainedAddresses(const Result<Snapshot> &snapshot)
{
    const auto lacksAddress = [](const Instance &each) {
        return each.isDrained && each.hostname.isEmpty();
    };
    if (!snapshot || std::ranges::none_of(snapshot->instances, lacksAddress))
        return ready(snapshot);
    return m_registry.members()
           | then(this, [this, all = *snapshot](const Result<QList<Node>> &members) mutable {
                 const ClusterIdentity cluster = ClusterIdentity::of(members);
                 const Result<Edits> edits =
                     EditLog(SessionEdits::folderIn(ServiceFile::defaultFolder()), cluster.id,
                             cluster.addressesVia(m_options.connection))
                         .read();
                 for (const Edit &edit : edits ? *edits : Edits()) {
                     if (const auto at =
                             std::ranges::find(all.instances, edit.instance.id(), &Instance::id);
                         edit.isOpenDrain() && at != all.instances.end()
                         && (at->api == Api::V2
                             || at->createRevision == edit.instance.createRevision))
                         *at = withAddressOf(*at, edit.instance);
                 }
                 return Result<Snapshot>(all);
             });
}

// ---- lookup

void LookupCommand::start()
{
    m_registry.lookup(m_options.name())
        | then(this, [this](const Result<std::optional<Instance>> &found) {
              if (!found)
                  return fail(found.error());
              if (!*found)
                  return tellEmpty();
              if (m_options.count == 1)
                  return tell(**found);
              if (m_times[(*found)->key]++ == 0)
                  m_found += **found;
              lookUpAgain();
          });
}

void LookupCommand::tellEmpty()
{
    m_registry.list(m_options.name()) | then(this, [this](const Result<Snapshot> &snapshot) {
        const QList<Instance> all = snapshot ? snapshot->instances : QList<Instance>();
        const auto drained = std::ranges::find_if(all, &Instance::isDrained);
        if (drained != all.end())
            complain(tr("No instance of %1 is in traffic. %2: %3.")
                         .arg(m_options.name(), drained->key, drainReason(*drained)));
        else if (std::ranges::count(all, Instance::Problem::NotAnObject, &Instance::problem)
                 < all.size())
            complain(tr("No instance of %1 has a usable address: see list and doctor.")
                         .arg(m_options.name()));
        else
            return finishEmpty(all);
        finish(NothingFound);
    });
}

void LookupCommand::tell(const Instance &instance)
{
    using Output = Options::Output;
    const bool isRaw = m_options.output == Output::Json && instance.isObject();
    finishWith(
        m_options.isJson() ? plainJson(isRaw ? instance.document : documentJson(instance)) + '\n'
        : m_options.output == Output::Default ? trees({instance}, m_options.color, Secrets::Shown)
                                              : text({instance}, m_options, Output::Default));
}

void LookupCommand::lookUpAgain()
{
    tellProgress(++m_lookups, m_options.count);
    if (m_lookups < m_options.count)
        return start();
    std::ranges::stable_sort(m_found, std::greater(),
                             [this](const Instance &instance) { return m_times[instance.key]; });
    finishWith(lookups(m_found, m_times, m_options));
}

// ---- leave

Registry &LeaveCommand::registryOf(RegistryId id)
{
    return m_options.otherRegistries.contains(id)
               ? m_registry.beside(connectionFor(id, m_options.connection))
               : m_registry;
}

QFuture<Result<Snapshot>> LeaveCommand::listCovered()
{
    QList<QFuture<Result<Snapshot>>> listings{m_registry.list(m_options.name())};
    for (const RegistryId id : m_options.otherRegistries)
        listings += registryOf(id).list(m_options.name());
    return whenAll(listings, this) | then(this, [](const QList<Result<Snapshot>> &snapshots) {
               Snapshot all;
               for (const Result<Snapshot> &each : snapshots) {
                   if (!each)
                       return each;
                   all.instances += each->instances;
               }
               return Result<Snapshot>(all);
           });
}

void LeaveCommand::start()
{
    listCovered() | then(this, [this](const Result<Snapshot> &snapshot) {
        if (!snapshot)
            return fail(snapshot.error());
        // The listing also has names with the same slug, and namespaces below this one.
        QList<Instance> instances = snapshot->instances;
        instances.removeIf([this](const Instance &instance) {
            return !isInOwnNamespace(instance, m_options) || !isNamedExactly(instance, m_options);
        });
        const QList<Instance> withAnyUrl = instances;
        instances.removeIf(
            [this](const Instance &instance) { return !hasUrl(instance, m_options); });
        if (instances.isEmpty())
            return finishEmpty(withAnyUrl);
        for (const Instance &each : std::as_const(instances)) {
            if (const auto writable = checkWritable(registryOf(each.registry).connection());
                !writable)
                return fail(writable.error());
        }
        if (m_options.yes || confirm(instances))
            reportSkipped(m_options, this) | then(this, [this, instances] { leave(instances); });
        else
            finish(Declined);
    });
}

bool LeaveCommand::confirm(const QList<Instance> &instances) const
{
    for (auto each = instances.cbegin(); each != instances.cend(); ++each) {
        const QString line = u"  %1  %2"_s.arg(each->service, each->url);
        complain(m_options.otherRegistries.isEmpty() ? line : u"%1  %2"_s.arg(line, each->key));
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
    if (m_options.yes && descriptionOf(m_options.connection)) // else the prompt has said it
        complain(deleteConsequence(instances.constFirst().registry));
    noteOwnExits(instances);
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
    registry.remove(m_instances[at]) | then(this, [this, at](const Result<bool> &removed) {
        --m_pending;
        if (removed)
            m_isGone[at] = true;
        else if (!m_error)
            m_error = removed.error();
        if (!m_error)
            tellProgress(m_next - m_pending, m_instances.size());
        if (!m_error && m_next < m_instances.size())
            leaveNext();
        else if (m_pending == 0)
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
    lookForOwners();
}

void LeaveCommand::lookForOwners()
{
    constexpr std::chrono::milliseconds usualBeat = 5s, pause = 500ms;
    if (m_instances.isEmpty()
        || m_since.hasExpired(
            (std::min(m_options.connection.heartbeat, usualBeat) + pause).count()))
        return finish(Done);
    listCovered() | then(this, [this, pause](const Result<Snapshot> &snapshot) {
        if (!snapshot) // the deletions themselves succeeded
            return finish(Done);
        const QString after = QLocale().toString(double(m_since.elapsed()) / 1000, 'f', 1);
        QHash<QString, qint64> there;
        for (const Instance &instance : snapshot->instances)
            there.insert(instance.key, instance.createRevision);
        m_instances.removeIf([&](const Instance &gone) {
            const bool isBack = there.value(gone.key, gone.createRevision) != gone.createRevision;
            if (isBack) {
                complain(tr("%1  %2 was re-registered by its owner after %3 s.")
                             .arg(gone.service, gone.url, after));
            }
            return isBack;
        });
        QTimer::singleShot(pause, this, &LeaveCommand::lookForOwners);
    });
}

} // namespace EtcdRegistry::Cli
