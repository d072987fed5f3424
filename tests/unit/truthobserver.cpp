// SPDX-License-Identifier: MIT
#include "truthobserver.h"

#include "cli/output/incidentoutput.h"
#include "layout/layouts.h"
#include "layout/nativelayout.h"
#include "live/changekinds.h"
#include "model/history/historyreader.h"
#include "model/journal/etcdoutages.h"

#include <QJsonDocument>

namespace EtcdRegistry::Truth {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

static std::pair<RegistryId, QString> idOf(const PackedInstance &instance)
{
    return {instance.registry, instance.key()};
}

static QList<HistorySource> sources()
{
    QList<HistorySource> all;
    for (const RegistryId each :
         {nativeLayout().id(Api::V2), nativeLayout().id(Api::V3), Observer::patroni()})
        all.append({each, layoutOf(each).prefix({})});
    return all;
}

Observer::Observer()
    : m_start((QDateTime::currentSecsSinceEpoch() - 86'400) * 1000)
{
    m_store.open({}, {});
    m_monitor.setDevelopment(false);
    QObject::connect(&m_journal, &Journal::recorded, &m_journal,
                     [this](const QList<JournalEntry> &entries) {
                         for (const JournalEntry &each : entries)
                             note(each, m_now);
                     });
}

RegistryId Observer::patroni()
{
    return {Api::V3, u"patroni"_s};
}

void Observer::begin()
{
    m_hasBegun = true;
    for (const QList<HistorySource> all = sources(); const HistorySource &source : all) {
        Baseline baseline{m_revisions.at(source.registry.api())};
        for (const auto &[id, row] : m_rows) {
            if (id.first == source.registry)
                baseline.instances += row.instance;
        }
        m_monitor.setListed(source.registry, true);
        m_store.write(source, baseline, m_start, GapReason::Pending);
        m_steps[source.registry] = {.from = baseline.revision, .began = m_start};
    }
}

void Observer::see(Change::Kind kind, const PackedInstancePtr &instance,
                   const PackedInstancePtr &before, qint64 revision, int second)
{
    Seen seen{{.kind = kind, .revision = revision}, instance};
    seen.change.live.instance = instance;
    seen.change.before = before;
    if (m_blindnesses > 0)
        m_missed += seen;
    else
        deliver(seen, second, true);
}

void Observer::deliver(const Seen &seen, int second, bool isObserved)
{
    const auto &[change, instance] = seen;
    qint64 &revision = m_revisions.at(instance->api);
    revision = std::max(revision, change.revision);
    if (isGone(change.kind)) {
        m_rows.erase(idOf(*instance));
    } else {
        Row &row = m_rows[idOf(*instance)];
        row.instance = instance;
        row.state = stateOf(row, {}, {}, false);
    }
    m_hasChanged = true;
    if (!m_hasBegun)
        return;
    const EpochMs time = timeOf(second);
    HistoryStep &step = m_steps.at(instance->registry);
    m_monitor.record(change, {change.revision, isObserved ? time : timeOf(m_closedAt), time},
                     isObserved ? 0 : step.from);
    step.changes.append({change.kind, instance, change.revision, isObserved ? time : 0});
}

void Observer::setLate(const PackedInstance &instance, bool isLate, int second)
{
    const auto row = m_rows.find(idOf(instance));
    if (m_blindnesses > 0 || row == m_rows.end()
        || (row->second.state == InstanceState::Late) == isLate)
        return;
    row->second.state = isLate ? InstanceState::Late : stateOf(row->second, {}, {}, false);
    m_hasChanged = true;
    if (isLate)
        m_entries +=
            JournalEntry::about(instance, JournalEntry::Kind::Late, storedTime(timeOf(second)));
}

void Observer::setLeader(const QString &key)
{
    m_leader = key;
    m_hasChanged = true;
}

void Observer::noteOwnExit(const Instance &instance, int second)
{
    m_exits.insert(instance.key, OwnExit::of(instance, timeOf(second) - 1));
    m_monitor.restore({.ownExits = m_exits});
}

void Observer::note(JournalEntry entry, int second)
{
    if (m_blindnesses > 0 && entry.kind == JournalEntry::Kind::Node)
        return m_missedNotes.append(entry);
    entry.time = storedTime(timeOf(second));
    m_entries += entry;
    m_notes += entry;
    for (const EtcdOutages outages = outagesIn(m_notes); const EtcdOutage &each : outages)
        m_monitor.recordOutage(each);
}

void Observer::noteMember(const QString &name, std::optional<Error::Code> error, int second)
{
    using enum JournalEntry::What;
    note({.kind = JournalEntry::Kind::Node,
          .what = error ? NoAnswer : Answers,
          .instance = name,
          .error = error.transform([](Error::Code code) { return Error{.code = code}; })},
         second);
}

void Observer::noteElection(const QString &leader, int second)
{
    note({.kind = JournalEntry::Kind::Node,
          .what = JournalEntry::What::Leads,
          .instance = leader,
          .duration = 7s},
         second);
}

void Observer::close(int second, bool isLinkCut)
{
    if (m_blindnesses == 0) {
        store(second);
        m_closedAt = second;
    }
    if (isLinkCut && !std::exchange(m_isLinkCut, true)) {
        note({.kind = JournalEntry::Kind::Watch, .what = JournalEntry::What::CutOff}, second);
        for (int member = 0; member < 3 && m_blindnesses == 0; ++member)
            noteMember(u"etcd%1:2379"_s.arg(member), Error::Code::Timeout, second);
    }
    ++m_blindnesses;
}

/// v2 is listed again, which shows only what differs. v3 delivers each event, but no lease was
/// checked meanwhile.
QList<Observer::Seen> Observer::netChanges(const QList<Seen> &missed) const
{
    QList<Seen> changes;
    std::map<Id, Seen> listed;
    qint64 lastIndex = 0;
    for (Seen each : missed) {
        if (isGone(each.change.kind))
            each.change.kind = Change::Kind::Gone;
        if (each.instance->api == Api::V3) {
            changes += each;
            continue;
        }
        lastIndex = each.change.revision;
        listed.insert_or_assign(idOf(*each.instance), each);
    }
    for (auto &[id, last] : listed) {
        const auto known = m_rows.find(id);
        if (isGone(last.change.kind) && known != m_rows.end()) {
            last.change.revision = lastIndex;
            last.change.live.instance = last.instance = known->second.instance;
        } else if (isGone(last.change.kind)) {
            continue;
        } else if (known == m_rows.end()) {
            last.change.kind = Change::Kind::Joined;
            last.change.before = {};
        } else {
            const bool isSame =
                known->second.instance->documentView() == last.instance->documentView();
            last.change.kind = isSame ? Change::Kind::Renewed : Change::Kind::Changed;
            last.change.before = known->second.instance;
        }
        changes += last;
    }
    return changes;
}

void Observer::open(int second)
{
    if (--m_blindnesses > 0)
        return;
    const QList<Seen> missed = std::exchange(m_missed, {});
    for (const QList<Seen> changes = netChanges(missed); const Seen &each : changes)
        deliver(each, second, false);
    for (const Seen &each : missed)
        m_revisions.at(each.instance->api) =
            std::max(m_revisions.at(each.instance->api), each.change.revision);
    for (auto &[registry, step] : m_steps) {
        step.began = 0;
        step.isListing = registry.api() == Api::V2 && m_revisions.at(Api::V2) > step.from;
    }
    store(second);
    const QList<JournalEntry> notes = std::exchange(m_missedNotes, {});
    const bool wasLinkCut = std::exchange(m_isLinkCut, false);
    if (wasLinkCut)
        note({.kind = JournalEntry::Kind::Watch, .what = JournalEntry::What::Recovered}, second);
    // A poll shows only how each member is now.
    std::map<QString, JournalEntry> last;
    for (const JournalEntry &each : std::as_const(m_notes) + notes) {
        if (each.error || each.what == JournalEntry::What::Answers)
            last.insert_or_assign(each.instance, each);
    }
    for (const JournalEntry &each : notes) {
        if (each.what == JournalEntry::What::Leads)
            note(each, second);
    }
    for (const auto &[name, each] : last) {
        const bool wasOnlyTheLink = each.error && each.time == storedTime(timeOf(m_closedAt));
        if (wasOnlyTheLink)
            noteMember(name, {}, second);
        else if (!each.time.isValid())
            note(each, second);
    }
}

bool Observer::assess(int second)
{
    m_now = second;
    if (m_blindnesses > 0
        || (!std::exchange(m_hasChanged, false) && !m_monitor.isUpdateDue(timeOf(second))))
        return false;
    Rows rows;
    for (const auto &[id, stored] : m_rows) {
        Row row = stored;
        if (id.second == m_leader) {
            Instance leader = *row.instance;
            leader.siblings = R"({"leader":true})";
            row.instance = PackedInstancePtr(leader);
        }
        rows += row;
    }
    std::ranges::sort(
        rows, [](const Row &a, const Row &b) { return clusterLess(*a.instance, *b.instance); });
    m_update = m_monitor.update(m_update.rows, rows, {.now = timeOf(second)});
    m_journal.recordSiblings(m_update);
    m_journal.flush();
    return true;
}

void Observer::store(int second)
{
    for (const QList<HistorySource> all = sources(); const HistorySource &source : all) {
        HistoryStep &step = m_steps.at(source.registry);
        step.to = m_revisions.at(source.registry.api());
        step.ended = timeOf(second);
        m_store.write(source, {step});
        step = {.from = step.to, .began = step.ended};
    }
    m_store.append(std::exchange(m_entries, {}));
}

void Observer::finish(int second)
{
    m_now = second;
    store(second);
}

QJsonArray Observer::incidents()
{
    const HistoryQuery query{.verdict = {.incidents = m_update.incidents,
                                         .cluster = m_update.cluster,
                                         .rows = m_update.registered,
                                         .now = timeOf(m_now)}};
    const auto read = [&](Database &database) {
        return HistoryReader(database, sources()).span(query);
    };
    Cli::Options options;
    options.output = Cli::Options::Output::Json;
    return QJsonDocument::fromJson(Cli::incidentsText(m_store.read(read).value(), options)).array();
}

} // namespace EtcdRegistry::Truth
