// SPDX-License-Identifier: MIT
#include "healthstory.h"

#include "layout/nativelayout.h"
#include "model/rows/servicestate.h"

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

HealthStory::HealthStory(const QString &words)
{
    tracker.setListed(serviceId().registry, true);
    play(words);
}

ServiceId HealthStory::serviceId(int number)
{
    return {nativeLayout().id(Api::V3), {}, number == 0 ? u"web"_s : u"web%1"_s.arg(number)};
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
            tracker.expect(serviceId(), {n});
            break;
        case 'p':
            tracker.expect(serviceId(), {.isOptional = true});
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
            tracker.dismiss(serviceId(n));
            break;
        case 'h':
            tracker.setHeard(n == 1, now.toMSecsSinceEpoch());
            break;
        case 'a':
            change('j', n + 5);
            change('a', n);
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
    tracker.setListed(serviceId().registry, true);
    if (!withHistory)
        history.clear();
    tracker.restore(file);
    // As the history does, it gives each departure with its start.
    RegistryPast past{serviceId().registry};
    for (const auto &[change, when] : std::as_const(history)) {
        const Instance &instance = *change.live.instance;
        ServicePast &service = past.services[ServiceId::of(instance)];
        const bool hasMoved = change.before && change.before->lease != instance.lease;
        if (isGone(change.kind) || hasMoved) {
            const PackedInstancePtr last(hasMoved ? *change.before : instance);
            Stamp began = service.starts.take(instance.key);
            began.revision = instance.createRevision;
            service.departures.append(
                {last, began, when, hasMoved ? Exit::Unknown : exitOf(change.kind, *last)});
        }
        if (change.kind == Change::Kind::Joined || hasMoved)
            service.starts.insert(instance.key, when);
        service.lastChange = when;
    }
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
}

void HealthStory::change(char letter, int n)
{
    using enum Change::Kind;
    const QMap<char, Change::Kind> kinds{{'l', Left},    {'e', Left},    {'x', Expired},
                                         {'g', Gone},    {'d', Changed}, {'u', Changed},
                                         {'n', Renewed}, {'a', Left}};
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
             .createRevision = row.instance ? row.instance->createRevision : revision,
             .modRevision = revision,
             .lease = change.kind == Changed && row.instance ? row.instance->lease
                                                             : (1LL << 62) + ++leases,
             .hasTtl = true},
            Api::V3, {});
        if (n % 100 > 10 && sharesAddresses)
            instance.url = u"http://h:%1"_s.arg(n / 100 * 100 + n % 10);
        instance.isDrained = letter == 'd';
        change.before = std::exchange(row.instance, std::make_shared<const Instance>(instance));
        row.state = letter == 'd' ? InstanceState::Drained : InstanceState::Alive;
        row.ours = letter == 'o';
    }
    change.live.instance = row.instance;
    if (letter == 'e' || letter == 'a') {
        const QString movedTo = letter == 'a' ? instances.at(n + 5).instance->key() : QString();
        file.ownExits = file.ownExits.value_or(OwnExits());
        file.ownExits->insert(row.instance->key(), {row.instance->lease, time, false, movedTo});
        tracker.restore({.ownExits = file.ownExits});
    }
    const Stamp when{revision, isWatched ? time : lastWatched, time + (isWatched ? 0 : 1)};
    if (letter == 'o')
        tracker.addClaims({{row.instance->key(), {row.instance->lease, 0, time}}});
    tracker.record(change, when);
    if (!row.ours)
        history.append({change, when});
    if (isGone(change.kind))
        instances.erase(n);
}

const ServiceCounts *HealthStory::verdict(int service) const
{
    const ServiceCounts *listed = findService(update.services, serviceId(service));
    return listed ? listed : findService(update.unlisted, serviceId(service));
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
