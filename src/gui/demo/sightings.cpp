// SPDX-License-Identifier: MIT
#include "gui/demo/sightings.h"

#include "cluster/nodetexts.h"
#include "model/session/session.h"

#include <QSet>

#include <algorithm>
#include <span>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;
using EntryKind = JournalEntry::Kind;
using What = JournalEntry::What;

namespace {

constexpr qsizetype mostEntries = 5000;

/// What the window knows: the journal's entries since the effect was begun, and how things are.
struct Sight
{
    std::span<const JournalEntry> entries;
    const DemoEffect &effect;
    const Session &session;

    /// Whether one of the entries is so; where the effect happens to a service, only its own count.
    template <typename Test>
    bool any(Test test) const
    {
        return std::ranges::any_of(entries, [&](const JournalEntry &entry) {
            return (effect.service.isEmpty()
                    || (entry.service == effect.service && entry.nameSpace == effect.nameSpace))
                   && test(entry);
        });
    }
    bool has(std::initializer_list<EntryKind> kinds) const
    {
        return any([kinds](const JournalEntry &entry) {
            return std::ranges::find(kinds, entry.kind) != kinds.end();
        });
    }
    bool has(What what) const
    {
        return any([what](const JournalEntry &entry) { return entry.what == what; });
    }
    /// Whether one of the instances had first the one and later the other.
    bool inOrder(std::initializer_list<EntryKind> first, EntryKind then) const
    {
        QSet<QString> keys;
        return any([&](const JournalEntry &entry) {
            if (entry.kind == then && keys.contains(entry.key))
                return true;
            if (std::ranges::find(first, entry.kind) != first.end())
                keys.insert(entry.key);
            return false;
        });
    }
    bool hasTrouble(bool (*test)(const QString &)) const
    {
        return std::ranges::any_of(session.nodes(), [test](const Node &node) {
            return node.reachable && std::ranges::any_of(node.troubles, test);
        });
    }
};

bool hasDeadHost(const Sight &sight)
{
    return std::ranges::any_of(sight.session.update()->causes,
                               [](const Cause &cause) { return !cause.down.isEmpty(); });
}

bool isRestarting(const Sight &sight)
{
    return std::ranges::any_of(sight.session.services(), &ServiceCounts::restarts);
}

bool hasTwenty(const Sight &sight)
{
    return sight.has({EntryKind::Joined})
           && std::ranges::any_of(sight.session.services(), [](const ServiceCounts &service) {
                  return service.counts.total() >= 20;
              });
}

bool hasNewVersion(const Sight &sight)
{
    return sight.any([](const JournalEntry &entry) {
        return std::ranges::any_of(entry.difference.fields, [](const FieldChange &field) {
            return field.name == "version"_L1;
        });
    });
}

bool hasBadEntries(const Sight &sight)
{
    const StateCounts &counts = sight.session.counts();
    return counts[InstanceState::NoTtl] > 0 && counts[InstanceState::Broken] > 0;
}

constexpr std::pair<QLatin1StringView, bool (*)(const Sight &)> rules[]{
    // The v3 store does not always tell which of them it was
    {"crash"_L1,
     [](const Sight &sight) {
         return sight.has({EntryKind::Expired, EntryKind::Gone});
     }},
    {"leave"_L1,
     [](const Sight &sight) {
         return sight.has({EntryKind::Left, EntryKind::Gone});
     }},
    {"kill-host"_L1, hasDeadHost},
    {"crash-loop"_L1, isRestarting},
    {"scale"_L1, hasTwenty},
    {"roll-out"_L1, hasNewVersion},
    {"put-back"_L1,
     [](const Sight &sight) {
         return sight.inOrder({EntryKind::Left, EntryKind::Gone}, EntryKind::Joined);
     }},
    {"bad-entries"_L1, hasBadEntries},
    {"kill-node"_L1, [](const Sight &sight) { return sight.has(What::NoAnswer); }},
    {"hang-node"_L1, [](const Sight &sight) { return sight.has(What::NoAnswer); }},
    {"restart-node"_L1, [](const Sight &sight) { return sight.has(What::Answers); }},
    {"kill-leader"_L1, [](const Sight &sight) { return sight.has(What::Leads); }},
    {"no-majority"_L1, [](const Sight &sight) { return sight.has(What::NoLeader); }},
    {"full"_L1, [](const Sight &sight) { return sight.hasTrouble(&tellsNoSpace); }},
};

} // namespace

Sightings::Sightings(Session &session, QObject *parent)
    : QObject(parent)
    , m_session(session)
{
    connect(&session.journal(), &JournalModel::appended, this, &Sightings::append);
    for (const auto signal : {&Session::nodesChanged, &Session::freshnessChanged})
        connect(&session, signal, this, &Sightings::look);
    connect(&session.model(), &RegistryModel::updated, this, &Sightings::look);
}

void Sightings::expect(const DemoEffect &effect)
{
    m_expected.insert(effect.id, {effect, QDateTime::currentDateTimeUtc()});
}

void Sightings::append(const QList<JournalEntry> &entries)
{
    m_entries += entries;
    m_entries.remove(0, std::max<qsizetype>(0, m_entries.size() - mostEntries));
    look();
}

void Sightings::look()
{
    QStringList found;
    for (const auto &[effect, isSeen] : rules) {
        const auto expected = m_expected.constFind(effect);
        if (expected == m_expected.cend())
            continue;
        const auto first = std::ranges::find_if(
            std::as_const(m_entries),
            [since = expected->since](const JournalEntry &entry) { return entry.time >= since; });
        if (isSeen({std::span(first, m_entries.cend()), expected->effect, m_session}))
            found.append(effect);
    }
    for (const QString &effect : std::as_const(found)) {
        m_expected.remove(effect);
        Q_EMIT seen(effect);
    }
}

} // namespace EtcdRegistry
