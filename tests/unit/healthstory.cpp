// SPDX-License-Identifier: MIT
#include "healthstory.h"

#include "layout/nativelayout.h"
#include "live/changekinds.h"
#include "model/history/incidents/summaries.h"

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

HealthStory::HealthStory(const QString &words, Api api)
    : api(api)
{
    tracker.setListed(serviceId(0, api).registry, true);
    play(words);
}

ServiceId HealthStory::serviceId(int number, Api api)
{
    return {nativeLayout().id(api), {}, number == 0 ? u"web"_s : u"web%1"_s.arg(number)};
}

void HealthStory::play(const QString &words)
{
    for (const QStringList steps = words.split(u' '); const QString &step : steps) {
        const char letter = step[0].toLatin1();
        const int n = QStringView(step).sliced(1).toInt();
        switch (letter) {
        case 't':
            now = now.addSecs(n);
            break;
        case 'm':
            tracker.expect(serviceId(0, api), {n});
            break;
        case 'p':
            tracker.expect(serviceId(0, api), {.isOptional = true});
            break;
        case 'w':
            isWatched = n == 1;
            break;
        case 'r':
            revision += n;
            break;
        case 'v':
            version = n;
            break;
        case 's':
            instances[n].state = InstanceState::Late;
            break;
        case 'k':
            tracker.dismiss(serviceId(n, api));
            break;
        case 'h':
        case 'q':
            if (const EpochMs time = now.toMSecsSinceEpoch(); n == 0)
                m_silentSince = time;
            else if (m_silentSince != 0)
                tracker.recordOutage({.began = std::exchange(m_silentSince, 0),
                                      .ended = time,
                                      .lackedLeader = letter == 'h'});
            break;
        case 'a':
            change('j', n + 5);
            change('a', n);
            break;
        case 'b':
        case 'i':
            m_keptLease = instances.at(n).instance->lease;
            change(letter, n);
            change('j', n);
            break;
        case 'z':
            restart(n == 1);
            break;
        default:
            change(letter, n);
        }
        if (isWatched)
            assess();
    }
}

void HealthStory::restart(bool withHistory)
{
    tracker = {};
    update = {};
    tracker.setListed(serviceId(0, api).registry, true);
    if (!withHistory)
        history.clear();
    tracker.restore(file);
    RegistryPast past{serviceId(0, api).registry};
    const auto pastOf = [&past](const ServiceId &id) -> ServicePast & { return past.services[id]; };
    for (const auto &[change, when] : std::as_const(history))
        recordEvent(pastOf, change.kind, *change.live.instance, change.before.get(), when);
    tracker.merge({{past}}, {now.toMSecsSinceEpoch()});
}

void HealthStory::assess()
{
    Rows rows;
    for (const auto &[number, row] : instances)
        rows.append(row);
    std::ranges::sort(
        rows, [](const Row &a, const Row &b) { return clusterLess(*a.instance, *b.instance); });
    lastWatched = now.toMSecsSinceEpoch();
    if (rows != update.registered || tracker.isUpdateDue(lastWatched))
        update = tracker.update(update.rows, rows, {lastWatched});
    const ServiceRecords changes = tracker.takeChanges();
    for (const auto &[id, shortage] : changes.shortages)
        file.shortages[id] = shortage;
    for (const auto &[id, expectation] : changes.expectations)
        file.expectations[id] = expectation;
    for (const auto &[id, dismissal] : changes.dismissals)
        file.dismissals[id] = dismissal;
    file.claims += changes.claims;
}

void HealthStory::change(char letter, int n)
{
    using enum Change::Kind;
    const QMap<char, Change::Kind> kinds{
        {'l', Left},    {'e', Left}, {'x', Expired}, {'g', Gone}, {'d', Changed}, {'u', Changed},
        {'n', Renewed}, {'a', Left}, {'b', Left},    {'i', Left}, {'f', Left}};
    const EpochMs time = now.toMSecsSinceEpoch();
    Row &row = instances[n];
    ++revision;
    Change change{.kind = kinds.value(letter, Joined)};
    if (isGone(change.kind) && !isWatched)
        change.kind = Gone;
    if (!isGone(change.kind)) {
        const auto [key, value] =
            nativeLayout()
                .encode({.name = serviceId(n / 100).name, .hostname = host, .port = n})
                .value();
        Instance instance = nativeLayout().decode(
            {.key = key,
             .value = version == 0
                          ? value
                          : R"({"version":")" + QByteArray::number(version) + "\"," + value.mid(1),
             .createRevision = row.instance && (api == Api::V3 || letter != 'n')
                                   ? row.instance->createRevision
                                   : revision,
             .modRevision = revision,
             .lease = api == Api::V2                           ? 0
                      : change.kind == Changed && row.instance ? row.instance->lease
                      : m_keptLease != 0                       ? std::exchange(m_keptLease, 0)
                                                               : (1LL << 62) + ++leases,
             .hasTtl = true},
            api, {});
        if (n % 100 > 10 && sharesAddresses)
            instance.url = u"http://h:%1"_s.arg(n / 100 * 100 + n % 10);
        instance.isDrained = letter == 'd';
        change.before = std::exchange(row.instance, std::make_shared<const Instance>(instance));
        row.state = letter == 'd' ? InstanceState::Drained : InstanceState::Alive;
        row.ours = letter == 'o';
    }
    change.live.instance = row.instance;
    if (letter == 'f') {
        Instance failed = *row.instance;
        failed.failure = FailureReason::Check;
        change.live.instance = std::make_shared<const Instance>(failed);
    }
    if (QByteArrayView("eabi").contains(letter))
        noteExit(letter, *row.instance,
                 letter == 'a' ? instances.at(n + 5).instance->key() : QString());
    const Stamp when{revision, isWatched ? time : lastWatched, time + (isWatched ? 0 : 1)};
    if (letter == 'o' || letter == 'c')
        tracker.addClaims({{row.instance->key(),
                            {row.instance->lease, row.instance->createRevision, time,
                             letter == 'o' ? KeyClaim::Kind::Test : KeyClaim::Kind::Join}}});
    tracker.record(change, when);
    history.append({change, when});
    if (isGone(change.kind))
        instances.erase(n);
}

void HealthStory::noteExit(char letter, const PackedInstance &instance, const QString &movedTo)
{
    OwnExit exit = OwnExit::of(instance, now.toMSecsSinceEpoch());
    exit.movedTo = movedTo;
    if (letter == 'i')
        exit.deletion.reset();
    file.ownExits = file.ownExits.value_or(OwnExits());
    file.ownExits->insert(instance.key(), exit);
    tracker.restore({.ownExits = file.ownExits});
    ownDeletions += revision;
}

const ServiceCounts *HealthStory::verdict(int service) const
{
    const ServiceCounts *listed = findService(update.services, serviceId(service, api));
    return listed ? listed : findService(update.unlisted, serviceId(service, api));
}

ServiceState HealthStory::lastStateInHistory() const
{
    QList<HistoryEvent> events;
    for (const auto &[change, when] : history)
        events.append({.kind = change.kind,
                       .instance = change.live.instance,
                       .before = change.before,
                       .era = 1,
                       .revision = when.revision,
                       .when = when.bounds()});
    const SummaryContext context{
        .lastInstances =
            [this] {
                return InstancesByEra{{1, instancesOf(update.registered)}};
            },
        .entries = [](JournalEntry::Kind, TimeSpan) { return QList<JournalEntry>(); },
        .verdict = {.cluster = update.cluster,
                    .now = now.addSecs(HealthRules::restartGrace.count()).toMSecsSinceEpoch()}};
    ServiceState state = ServiceState::Healthy;
    for (const Summaries found = summarize(events, context);
         const HistorySummary &each : found.all) {
        if (each.isIncident && each.affects(serviceId(0, api)) && !each.ended.latest.isValid())
            state = each.isOutage    ? ServiceState::Down
                    : each.isTrouble ? ServiceState::Degraded
                                     : ServiceState::Unknown;
    }
    return state;
}

QString HealthStory::outcome(int service) const
{
    const ServiceCounts *found = verdict(service);
    if (!found)
        return u"absent"_s;
    const QString state = !findService(update.services, found->id()) ? u"note"_s
                          : isQuestion(*found)                       ? u"question"_s
                                                                     : stateWord(stateOf(*found));
    const QString text =
        (shortageTexts(*found, now).mid(0, 1) + noteTexts(*found, now)).join(u", ");
    return text.isEmpty() || found->isFinished ? state : state + u": "_s + text;
}

} // namespace EtcdRegistry
