// SPDX-License-Identifier: MIT
#include "model/session/registrylist.h"

#include "base/plaintext.h"
#include "cluster/deniedkeys.h"
#include "layout/layouts.h"
#include "layout/semantics.h"
#include "layout/succession.h"
#include "layout/titledlayout.h"
#include "live/livecluster.h"
#include "model/facts/detectionnotes.h"
#include "model/rows/registrytitles.h"

#include <algorithm>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

namespace {

int freshnessRank(const LiveStatus &status)
{
    using enum LiveStatus::Freshness;
    constexpr std::array order{Connecting, Stale, CatchingUp, Live};
    return int(std::ranges::find(order, status.freshness) - order.begin());
}

bool mayBeInEitherStore(const ConnectionString &connection)
{
    const LayoutDescription *layout = descriptionOf(connection);
    return layout && !layout->api && connection.nameSpace.isEmpty();
}

bool isSettled(const LiveStatus &status)
{
    return status.freshness != LiveStatus::Freshness::Connecting || status.error;
}

/// v2 reports a missing permission like a refused password, which has to be reported at once.
bool isUnreadable(const LiveStatus &status)
{
    return status.freshness == LiveStatus::Freshness::Connecting && status.error
           && status.error->code == Error::Code::PermissionDenied;
}

} // namespace

RegistryList::RegistryList(const ConnectionString &connection, LiveCluster &live)
    : m_live(live)
    , m_isAutomatic(connection.layout == "native"_L1 && !connection.isNativeOnly
                    && connection.nameSpace.isEmpty())
    , m_coversBothStores(!connection.api && (m_isAutomatic || mayBeInEitherStore(connection)))
    , m_onlyStore(connection.api)
    , m_nameSpace(connection.nameSpace)
    , m_search(m_isAutomatic || m_coversBothStores ? Search::NotStarted : Search::Done)
{
    connect(&live, &LiveCluster::openFailed, this, [this](const Error &error) {
        m_status.error = error;
        Q_EMIT changed();
    });
    connect(&live, &LiveCluster::opened, this, &RegistryList::opened);
    connect(&live, &LiveCluster::apiChanged, this, [this](RegistryId own) {
        const RegistryId former = std::exchange(m_own, own);
        follow(own);
        // v2 stays while it is off, because npm's services cannot move.
        if (own.api() == Api::V2 && !m_coversBothStores && isShown(former)
            && !m_choices.contains(former))
            unfollow(former);
        summarize();
    });
    using Faults = const QList<LayoutFault> *;
    connect(&m_layoutsTimer, &QTimer::timeout, this, [this, faults = Faults()]() mutable {
        reloadChangedLayouts();
        if (m_layouts != &describedLayouts())
            followLayouts();
        else if (std::exchange(faults, &layoutFaults()) != &layoutFaults())
            Q_EMIT changed();
    });
    connect(&live, &LiveCluster::statusChanged, this,
            [this](RegistryId registry, const LiveStatus &status) {
                if (!isShown(registry))
                    return;
                m_statuses.insert(registry, status);
                if (isSettled(status) && m_suggested.remove(registry) && status.error
                    && !status.error->retryable() && m_statuses.size() > 1)
                    unfollow(registry);
                if (status.freshness != LiveStatus::Freshness::Connecting || isUnreadable(status))
                    search(); // only now, so that it does not delay the first rows
                summarize();
            });
    connect(&live, &LiveCluster::loading, this,
            [this](RegistryId registry, const LoadProgress &progress) {
                if (isShown(registry))
                    Q_EMIT loading(registry, progress);
            });
    connect(&live, &LiveCluster::loadingEnded, this, &RegistryList::loadingEnded);
    connect(this, &RegistryList::hidden, this, &RegistryList::loadingEnded);
    connect(&live, &LiveCluster::detected, this, [this](const Detection::Found &found) {
        m_searchError.reset();
        m_found = found;
        m_notes = detectionNotes(found);
        m_gaps = detectionNotes({.isPartial = found.isPartial,
                                 .hasMore = found.hasMore,
                                 .hasMoreRegistries = found.hasMoreRegistries,
                                 .refusal = found.refusal});
        searched(found.registries);
    });
    connect(&live, &LiveCluster::detectionFailed, this, [this](const Error &error) {
        if (m_search != Search::Done) // later failures are outages, which the statuses report
            m_searchError = error;
        searched({});
    });
}

void RegistryList::start(const Choices &choices)
{
    m_choices = choices;
    // In the live thread, so that the listing does not wait for a busy window
    connect(&m_live, &LiveCluster::opened, &m_live, [live = &m_live, choices](RegistryId own) {
        if (choices.value(own, true))
            live->follow(own);
    });
    QMetaObject::invokeMethod(&m_live, &LiveCluster::start);
}

void RegistryList::opened(RegistryId own)
{
    m_own = own;
    if (m_isAutomatic) {
        m_layouts = &describedLayouts();
        m_layoutsTimer.start(std::chrono::seconds(1));
    }
    if (m_choices.value(own, true) || m_search == Search::Done)
        follow(own);
    else
        search();
    for (auto choice = m_choices.cbegin(); choice != m_choices.cend(); ++choice) {
        if (*choice)
            follow(choice.key());
    }
}

void RegistryList::follow(RegistryId registry)
{
    if (isShown(registry) || !checkLayout({.layout = registry.layout()}))
        return;
    m_statuses.insert(registry, {});
    QMetaObject::invokeMethod(&m_live, [live = &m_live, registry] { live->follow(registry); });
}

void RegistryList::unfollow(RegistryId registry)
{
    m_statuses.remove(registry);
    QMetaObject::invokeMethod(&m_live, [live = &m_live, registry] { live->unfollow(registry); });
    Q_EMIT hidden(registry);
}

bool RegistryList::isOutside(RegistryId registry, const QString &nameSpace) const
{
    return (registry.isNull() || registry == m_own) && !m_nameSpace.isEmpty()
           && !isBelow(nameSpace, m_nameSpace);
}

void RegistryList::setShown(RegistryId registry, bool shown)
{
    if (shown == isShown(registry) || (!shown && m_statuses.size() == 1))
        return;
    m_choices.insert(registry, shown);
    shown ? follow(registry) : unfollow(registry);
    Q_EMIT choicesChanged();
    summarize();
}

void RegistryList::offer(RegistryId registry)
{
    m_isOwnFound |= registry == m_own;
    m_suggested.remove(registry);
    if (covers(registry) && !isRedundant(registry))
        follow(registry);
}

bool RegistryList::covers(RegistryId registry) const
{
    const bool isOwnElsewhere = m_coversBothStores && registry.layout() == m_own.layout()
                                && registry.root() == m_own.root();
    return isShown(registry)
           || ((m_isAutomatic || isOwnElsewhere) && m_choices.value(registry, true)
               && m_onlyStore.value_or(registry.api()) == registry.api());
}

void RegistryList::suggest(const QList<RegistryId> &registries)
{
    const qsizetype before = m_statuses.size();
    for (const RegistryId registry : registries) {
        if (isShown(registry) || !covers(registry) || isRedundant(registry))
            continue;
        m_suggested += registry;
        follow(registry);
    }
    if (m_statuses.size() != before)
        summarize();
}

void RegistryList::confirm(const QList<RegistryId> &registries)
{
    m_confirmed.unite({registries.cbegin(), registries.cend()});
}

void RegistryList::recall(const RegistryMoves &registries)
{
    for (const auto &[stored, current] : registries) {
        m_moves.insert({stored, current});
        offer(current);
    }
    dropRedundant();
    if (!m_statuses.isEmpty())
        summarize();
}

/// Whether the keys of an inferred registry are shown in another one, which more siblings suggest
/// or once did.
bool RegistryList::isRedundant(RegistryId registry) const
{
    if (registry == m_own || !isInferred(registry))
        return false;
    const QList<FoundRegistry> &found = m_found.registries;
    const auto own = std::ranges::find(found, registry, &FoundRegistry::id);
    // The outage of one service must not rename the others, and so go unreported.
    const auto yields = [this](const FoundRegistry &each) {
        return !each.rivals.isEmpty() && m_confirmed.contains(each.rivals);
    };
    if (own == found.end())
        return std::ranges::any_of(found, [&](const FoundRegistry &each) {
            return each.replaced.contains(registry) && !yields(each);
        });
    if (yields(*own))
        return true;
    return own->isUncertain
           && std::any_of(m_statuses.keyBegin(), m_statuses.keyEnd(), [&](RegistryId each) {
                  return each != registry && each.api() == registry.api() && isInferred(each)
                         && !own->replaced.contains(each) && layoutOf(each).has(own->sample.key)
                         && layoutOf(each).owns(own->sample);
              });
}

void RegistryList::dropRedundant()
{
    for (const QList<RegistryId> all = shown(); const RegistryId each : all) {
        if (m_statuses.size() > 1 && isRedundant(each))
            unfollow(each);
    }
}

/// Lists those registries again that a custom layout may have changed.
void RegistryList::followLayouts()
{
    m_layouts = &describedLayouts();
    for (const QList<RegistryId> all = shown(); const RegistryId each : all) {
        const LayoutDescription *about = descriptionOf(each);
        const QString prefix = layoutOf(each).prefix({});
        const auto overlaps = [&](const LayoutDescription &custom) {
            const QString other = layoutOf(RegistryId(each.api(), custom.name)).prefix({});
            return !custom.isBuiltIn && (prefix.startsWith(other) || other.startsWith(prefix));
        };
        const bool wasRemoved = !about && !isNative(each);
        if (!wasRemoved && std::ranges::none_of(*m_layouts, overlaps))
            continue;
        RegistryId current = successorOf(each);
        if (const auto found = std::ranges::find(m_found.registries, each, &FoundRegistry::id);
            wasRemoved && found != m_found.registries.end())
            current = detectedRegistry(each, found->sample);
        m_moves.insert({each, current});
        unfollow(each);
        if (!current.isNull())
            follow(current);
    }
    if (m_statuses.isEmpty())
        follow(RegistryId(m_own.api(), u"native"_s));
    QMetaObject::invokeMethod(&m_live, &LiveCluster::detect);
    summarize();
}

void RegistryList::adopt(RegistryId registry)
{
    followLayouts();
    follow(registry);
    summarize();
}

bool RegistryList::isAdvisory(RegistryId registry) const
{
    if (!m_hasKnownInstances || registry == m_own || m_monitored.contains(registry)
        || m_selfNaming.contains(registry) || !isInferred(registry))
        return false;
    return std::ranges::none_of(m_moves, [&](const std::pair<RegistryId, RegistryId> &move) {
        return move.second == registry
               && (!isInferred(move.first) || m_monitored.contains(move.first));
    });
}

void RegistryList::noteInstances(const RowsUpdate &update)
{
    const auto note = [this](const PackedInstance &instance) {
        if (!m_selfNaming.contains(instance.registry) && isInferred(instance.registry)
            && namesItsService(instance))
            m_selfNaming += instance.registry;
    };
    m_hasKnownInstances = false;
    for (const int index : update.added)
        note(*update.rows[index].instance);
    for (const ServiceCounts &service : update.services) {
        m_hasKnownInstances |= service.hasOthersKeys && !isInferred(service.registry);
        if (!service.missing.isEmpty())
            note(*service.missing.constLast().instance);
    }
}

QSet<RegistryId> RegistryList::newlyMonitored() const
{
    QSet<RegistryId> added;
    for (auto each = m_statuses.keyBegin(); each != m_statuses.keyEnd(); ++each) {
        if (m_isAutomatic && !m_monitored.contains(*each) && isInferred(*each)
            && !isAdvisory(*each))
            added += *each;
    }
    return added;
}

void RegistryList::search()
{
    if (m_search != Search::NotStarted)
        return;
    m_search = Search::Running;
    QMetaObject::invokeMethod(&m_live, &LiveCluster::detect);
}

void RegistryList::searched(const QList<FoundRegistry> &found)
{
    m_search = Search::Done;
    for (const FoundRegistry &each : found) {
        m_confirmed += each.id();
        offer(each.id());
    }
    dropRedundant();
    if (m_statuses.isEmpty()) // without a registry the session would have no status
        follow(m_own);
    else if (m_statuses.size() > 1 && !m_isOwnFound && isUnreadable(m_statuses.value(m_own)))
        unfollow(m_own);
    summarize();
}

void RegistryList::summarize()
{
    m_status = m_statuses.value(m_own, m_statuses.first());
    for (const LiveStatus &status : std::as_const(m_statuses)) {
        if (freshnessRank(status) > freshnessRank(m_status))
            m_status = status;
    }
    if (isUnreadable(m_status) && !isComplete()) // the user may be allowed to read another one
        m_status.error.reset();
    Q_EMIT changed();
}

bool RegistryList::isComplete() const
{
    return m_search == Search::Done && !m_statuses.isEmpty()
           && std::all_of(m_statuses.cbegin(), m_statuses.cend(), isSettled);
}

bool RegistryList::isCurrent() const
{
    using enum LiveStatus::Freshness;
    return isComplete() && m_status.freshness == Live
           && std::all_of(m_statuses.cbegin(), m_statuses.cend(), [](const LiveStatus &each) {
                  return each.freshness == Connecting
                         || (each.freshness == Live && !each.isSilent(BootClock::now()));
              });
}

QMap<RegistryId, bool> RegistryList::readable() const
{
    QMap<RegistryId, bool> isPartial;
    for (auto each = m_statuses.cbegin(); each != m_statuses.cend(); ++each) {
        if (each->freshness != LiveStatus::Freshness::Connecting || !each->error)
            isPartial.insert(each.key(), each->isPartial);
    }
    return isPartial;
}

QList<RegistryId> RegistryList::joinable() const
{
    QList<RegistryId> all;
    const auto add = [&all](RegistryId each) {
        if (!all.contains(each) && checkWritable({.layout = each.layout()}))
            all += each;
    };
    for (const FoundRegistry &each : m_found.registries)
        add(each.id());
    std::sort(all.begin(), all.end());
    std::ranges::for_each(shown() << m_own, add);
    if (std::ranges::none_of(all, isNative))
        add(RegistryId(m_own.api(), u"native"_s));
    for (const LayoutDescription &layout : describedLayouts())
        add(RegistryId(layout.api.value_or(m_onlyStore.value_or(Api::V3)), layout.name));
    return all;
}

std::optional<Error> RegistryList::refusal() const
{
    return m_searchError && m_onlyStore != Api::V2 ? Detection::refusalIn(*m_searchError)
                                                   : m_found.refusal;
}

bool RegistryList::isLoginRefused() const
{
    return needsSignIn(refusal())
           || std::ranges::any_of(m_statuses, &needsSignIn, &LiveStatus::error);
}

bool RegistryList::isPartial() const
{
    return std::ranges::any_of(m_statuses, &LiveStatus::isPartial);
}

QStringList RegistryList::limits() const
{
    return isPartial() && m_search == Search::Done && !m_found.isPartial
               ? QStringList{partialViewNote()}
               : QStringList();
}

/// Whether it was seen here earlier, or keys that no known layout has may be its own.
bool RegistryList::mayBeHere(const LayoutFault &fault) const
{
    QStringList prefixes = m_found.unrecognised.keys();
    for (auto each = m_statuses.keyBegin(); each != m_statuses.keyEnd(); ++each) {
        if (isInferred(*each) || fault.names.contains(each->layout()))
            prefixes += isInferred(*each) ? each->root() : QString();
    }
    return std::ranges::any_of(prefixes, [&](const QString &each) { return fault.mayHave(each); })
           || std::ranges::any_of(m_moves, [&](const auto &move) {
                  return fault.names.contains(move.first.layout());
              });
}

bool RegistryList::hasStaleRegistry() const
{
    return m_status.freshness == LiveStatus::Freshness::Live
           && std::ranges::any_of(m_statuses, [](const LiveStatus &each) {
                  return each.freshness == LiveStatus::Freshness::Stale && each.error;
              });
}

QStringList RegistryList::errors() const
{
    QStringList errors;
    if (m_status.freshness != LiveStatus::Freshness::Live)
        return errors;
    for (const LayoutFault &fault : layoutFaults()) {
        if (m_isAutomatic && mayBeHere(fault))
            errors += tr("The file of the layout %1 is faulty, so its services may be missing.")
                          .arg(plainLine(fault.names.constFirst()));
    }
    if (m_searchError && refusal())
        errors.append(unreadStoreText(*m_searchError));
    else if (m_searchError)
        errors.append(tr("The search for registries failed, so some may be missing. %1")
                          .arg(m_searchError->message()));
    for (auto each = m_statuses.cbegin(); each != m_statuses.cend(); ++each) {
        if (!each->error || each->freshness == LiveStatus::Freshness::CatchingUp)
            continue;
        const bool isV2Off = each.key().api() == Api::V2 && m_own.api() == Api::V3
                             && each->error->code == Error::Code::NotServed;
        const QString reason =
            isV2Off ? tr("etcd no longer serves the v2 API, which npm's services need. Start it "
                         "with --enable-v2 or, if v2 is retired, add api=v3 to the connection.")
                    : each->error->message();
        errors.append((each->freshness == LiveStatus::Freshness::Stale
                           ? tr("%1 is not up to date. %2")
                           : tr("%1 can't be shown. %2"))
                          .arg(RegistryTitles(shown()).registry(each.key()), reason));
    }
    return errors;
}

} // namespace EtcdRegistry
