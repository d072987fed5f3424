// SPDX-License-Identifier: MIT
#include "model/rows/instancestate.h"

#include "base/plaintext.h"
#include "layout/semantics.h"
#include "layout/siblingkeys.h"
#include "layout/usability.h"
#include "model/base/durationtext.h"
#include "model/base/timetext.h"
#include "model/rows/countdown.h"
#include "model/rows/permanentkeys.h"
#include "model/rows/registrytitles.h"
#include "model/rows/row.h"

#include <QCoreApplication>
#include <QLocale>

#include <algorithm>
#include <array>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

using std::chrono::duration_cast;
using std::chrono::milliseconds;

struct InstanceStateText
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::InstanceState)
};

QString problemSentence(Instance::Problem problem)
{
    switch (problem) {
    case Instance::Problem::None:
        break;
    case Instance::Problem::NotAnObject:
        return InstanceStateText::tr(
            "its value is not a JSON object, or is nested too deeply, so clients can't read it.");
    case Instance::Problem::KeyShape:
        return InstanceStateText::tr("its key is not <namespace>/<service>/<sha1>.");
    case Instance::Problem::Unfit:
        return InstanceStateText::tr("clients can't read it: a field is missing, has the wrong "
                                     "type, or does not match the key.");
    case Instance::Problem::KeyMismatch:
        return InstanceStateText::tr("its key does not match its name and URL.");
    }
    return {};
}

/// v2: whether the instance expires soon with a directory above it, whatever its owner does.
bool endsWithItsDirectory(const PackedInstance &instance, Instance::Clock::time_point now)
{
    return instance.cutShort.count() > 0 && now >= directoryEndsSoon(instance);
}

} // namespace

Instance::Clock::time_point directoryEndsSoon(const PackedInstance &instance)
{
    constexpr std::chrono::seconds longest(10);
    const milliseconds fifth = instance.ttl.value_or(longest) / 5;
    return *instance.expires - std::min<milliseconds>(fifth, longest);
}

InstanceState stateOf(const PackedLiveInstance &live, Instance::Clock::time_point now,
                      Instance::Clock::time_point looked, bool paused)
{
    const PackedInstance &instance = *live.instance;
    if (instance.problem != Instance::Problem::None)
        return InstanceState::Broken;
    if (paused)
        return InstanceState::Paused;
    const SelfReport report = selfReportOf(instance);
    if (report == SelfReport::Stopped) // no heartbeat is due
        return InstanceState::Drained;
    if (endsWithItsDirectory(instance, now))
        return InstanceState::Expiring;
    if (const auto due = beatDue(live); instance.hasTtl && due && looked >= *due)
        return (*instance.expires - now) * 5 < *instance.ttl ? InstanceState::Expiring
                                                             : InstanceState::Late;
    if (report == SelfReport::Failed
        || (!instance.siblingsView().isEmpty() && lacksSignOfLife(instance)))
        return InstanceState::Failed;
    if (instance.isDrained)
        return InstanceState::Drained;
    if (lacksTtl(instance))
        return InstanceState::NoTtl;
    return live.isUnchecked ? InstanceState::Unchecked : InstanceState::Alive;
}

int severityOf(InstanceState state)
{
    return int(std::ranges::find(statesBySeverity, state) - statesBySeverity.begin());
}

QString stateName(InstanceState state)
{
    switch (state) {
    case InstanceState::Alive:
        return InstanceStateText::tr("Healthy");
    case InstanceState::Paused:
        return InstanceStateText::tr("Paused");
    case InstanceState::NoTtl:
        return InstanceStateText::tr("No TTL");
    case InstanceState::Late:
        return InstanceStateText::tr("Late");
    case InstanceState::Expiring:
        return InstanceStateText::tr("Expiring");
    case InstanceState::Broken:
        return InstanceStateText::tr("Broken");
    case InstanceState::Drained:
        return InstanceStateText::tr("Drained");
    case InstanceState::Unchecked:
        return InstanceStateText::tr("Not checked");
    case InstanceState::Down:
        return InstanceStateText::tr("Down");
    case InstanceState::Failed:
        return InstanceStateText::tr("Failed");
    case InstanceState::Question:
        return InstanceStateText::tr("Gone");
    case InstanceState::Unreachable:
        return InstanceStateText::tr("Unreachable");
    }
    Q_UNREACHABLE();
}

QString stateWord(InstanceState state)
{
    static constexpr std::array words{"alive"_L1,    "paused"_L1, "no TTL"_L1,  "late"_L1,
                                      "expiring"_L1, "broken"_L1, "drained"_L1, "unchecked"_L1,
                                      "down"_L1,     "failed"_L1, "gone"_L1,    "unreachable"_L1};
    return words[size_t(state)];
}

QString stateMeaning(InstanceState state)
{
    switch (state) {
    case InstanceState::Alive:
        return InstanceStateText::tr("Heartbeats arrive on time.");
    case InstanceState::Paused:
        return InstanceStateText::tr("A test registration without heartbeats. It will expire.");
    case InstanceState::NoTtl:
        return InstanceStateText::tr("The instance never expires, even if its owner has crashed.");
    case InstanceState::Late:
        return InstanceStateText::tr(
            "A heartbeat is overdue, based on the instance's usual interval.");
    case InstanceState::Expiring:
        return InstanceStateText::tr(
            "A heartbeat is overdue, and less than a fifth of the TTL remains.");
    case InstanceState::Broken:
        return InstanceStateText::tr(
            "Clients can't read the value, or expect it under a different key.");
    case InstanceState::Drained:
        return InstanceStateText::tr("It is registered, but its framework sends it no traffic.");
    case InstanceState::Unchecked:
        return InstanceStateText::tr("Its lease has not been checked recently, so it may be late.");
    case InstanceState::Down:
        return InstanceStateText::tr("A lost instance, or a service with no instance in traffic.");
    case InstanceState::Failed:
        return InstanceStateText::tr("It is registered, but reports a failure or no longer runs.");
    case InstanceState::Question:
        return InstanceStateText::tr(
            "A service with no instance left, and no evidence of a failure. "
            "It is a question.");
    case InstanceState::Unreachable:
        return InstanceStateText::tr(
            "It is registered, but failed a reachability check, which repeats every minute.");
    }
    Q_UNREACHABLE();
}

static QString registrationSentence(const Row &row, Instance::Clock::time_point now,
                                    const std::optional<QDateTime> &silentSince)
{
    if (silentSince)
        return InstanceStateText::tr("Unknown since %1. Last seen: %2.")
            .arg(recentTimeText(*silentSince), stateName(shownStateOf(row)));
    const Instance &instance = *row.instance;
    const auto sentence = [&row](const QString &rest) {
        return InstanceStateText::tr("%1: %2").arg(stateName(row.state), rest);
    };
    if (isFailingLeftover(instance))
        return sentence(InstanceStateText::tr(
            "its address is deleted, but its weight remains, so its share of the requests fails. "
            "Undrain it to delete the weight."));
    if (row.state == InstanceState::Broken) {
        const QString problem = sentence(problemSentence(instance.problem));
        return isNative(instance.registry) ? problem
                                           : problem + u' ' + brokenConsequence(instance.registry);
    }
    if (row.state == InstanceState::Down)
        return sentence(
            InstanceStateText::tr("no longer registered. Showing its last known value."));
    if (row.isReplaced)
        return InstanceStateText::tr(
            "Replaced: this key will expire, but a newer one has its address.");
    if (row.state == InstanceState::Failed && !instance.isDrained)
        return sentence(InstanceStateText::tr("the key that shows that it runs is missing."));
    if (row.state == InstanceState::Drained || row.state == InstanceState::Failed)
        return sentence(InstanceStateText::tr("it gets no traffic (%1).")
                            .arg(plainText(drainReason(instance), 100)));
    if (row.state == InstanceState::Unchecked)
        return sentence(InstanceStateText::tr("it may be late."));
    if (instance.cutShort.count() > 0) {
        const auto left = duration_cast<milliseconds>(*instance.expires - now);
        return sentence(InstanceStateText::tr("a parent directory expires in %1, which deletes "
                                              "this key regardless of heartbeats.")
                            .arg(durationText(left)));
    }
    if (row.isTest && row.state == InstanceState::Paused)
        return sentence(
            InstanceStateText::tr("this test registration gets no heartbeats, and will expire."));
    if (row.isAcceptedPermanent)
        return sentence(InstanceStateText::tr(
            "accepted as permanent. It stays registered until it is deleted."));
    if (!instance.hasTtl || row.state == InstanceState::NoTtl)
        return sentence(
            InstanceStateText::tr("it never expires and stays registered until it is deleted."));
    if (instance.lease != 0 && instance.expires && *instance.expires < instance.observed)
        return sentence(
            InstanceStateText::tr("its lease expired %1 ago; etcd has not removed it.")
                .arg(durationText(duration_cast<milliseconds>(now - *instance.expires))));
    if (!hasCountdown(row, now) || !instance.ttl) {
        return row.state == InstanceState::Paused
                   ? sentence(InstanceStateText::tr(
                       "this app is not sending heartbeats; the instance will expire."))
                   : sentence(InstanceStateText::tr("remaining TTL not known yet."));
    }

    const auto left = duration_cast<milliseconds>(*instance.expires - now);
    const QString leftText = durationText(left);
    const bool isGuessed = instance.api == Api::V2 && !instance.ttlTold;
    const QString ttlText = durationText(*instance.ttl);
    switch (row.state) {
    case InstanceState::Paused:
        return sentence(
            (isGuessed
                 ? InstanceStateText::tr("this app is not sending heartbeats; TTL %1 / about %2.")
                 : InstanceStateText::tr("this app is not sending heartbeats; TTL %1 / %2."))
                .arg(leftText, ttlText));
    case InstanceState::Late:
    case InstanceState::Expiring: {
        const auto overdue = *instance.ttl - left - beatInterval(row);
        return left.count() > 0
                   ? sentence(InstanceStateText::tr("heartbeat %1 overdue; expires in %2.")
                                  .arg(durationText(overdue), leftText))
                   : sentence(InstanceStateText::tr("heartbeat %1 overdue; the TTL has run out.")
                                  .arg(durationText(overdue)));
    }
    default:
        return sentence((isGuessed ? InstanceStateText::tr("TTL %1 / about %2.")
                                   : InstanceStateText::tr("TTL %1 / %2."))
                            .arg(leftText, ttlText));
    }
}

QString stateSentence(const Row &row, Instance::Clock::time_point now,
                      const std::optional<QDateTime> &silentSince)
{
    const QString sentence = registrationSentence(row, now, silentSince);
    switch (row.reach) {
    case Reach::Unknown:
        break;
    case Reach::Reachable:
        return InstanceStateText::tr("%1 Reachable at the last check.").arg(sentence);
    case Reach::Unreachable:
        if (silentSince)
            break;
        const QString failure = InstanceStateText::tr(
            "Unreachable: registered, but it failed the last check, which repeats every minute.");
        return row.state == InstanceState::Alive ? failure : QString(failure + u' ' + sentence);
    }
    return sentence;
}

QString spokenRow(const Row &row, Instance::Clock::time_point now,
                  const std::optional<QDateTime> &silentSince)
{
    const Instance &instance = *row.instance;
    const QString state = stateName(shownStateOf(row));
    QStringList parts{plainLine(instance.service), plainLine(instance.host),
                      silentSince ? InstanceStateText::tr("unknown since %1, last seen: %2")
                                        .arg(recentTimeText(*silentSince), state)
                                  : state};
    if (row.ours)
        parts.append(InstanceStateText::tr("registered by this app"));
    else if (row.isTest)
        parts.append(InstanceStateText::tr("test registration"));
    if (hasCountdown(row, now) && !silentSince) {
        const auto left = duration_cast<milliseconds>(*instance.expires - now);
        const double seconds = std::max(0.0, double(left.count()) / 1000);
        parts.append(left < 1min ? InstanceStateText::tr("expires in %1 seconds")
                                       .arg(QLocale().toString(seconds, 'f', 1))
                                 : InstanceStateText::tr("expires in %1").arg(durationText(left)));
    }
    return parts.join(u", "_s);
}

QString instancesText(int count)
{
    return count == 1 ? InstanceStateText::tr("1 instance")
                      : InstanceStateText::tr("%Ln instances", nullptr, count);
}

QString countsText(const StateCounts &counts)
{
    QStringList parts{instancesText(counts.total())};
    if (counts.downServices > 0)
        parts.append(counts.downServices == 1 ? InstanceStateText::tr("1 service down")
                                              : InstanceStateText::tr("%Ln services down", nullptr,
                                                                      counts.downServices));
    return (parts + stateCountTexts(counts)).join(u" · ");
}

QString stateCountText(InstanceState state, int count)
{
    const QString number = QLocale().toString(count);
    switch (state) {
    case InstanceState::Late:
        return InstanceStateText::tr("%1 late").arg(number);
    case InstanceState::Expiring:
        return InstanceStateText::tr("%1 expiring").arg(number);
    case InstanceState::NoTtl:
        return InstanceStateText::tr("%1 without TTL").arg(number);
    case InstanceState::Broken:
        return InstanceStateText::tr("%1 broken").arg(number);
    case InstanceState::Failed:
        return InstanceStateText::tr("%1 failed").arg(number);
    case InstanceState::Paused:
        return InstanceStateText::tr("%1 paused").arg(number);
    case InstanceState::Drained:
        return InstanceStateText::tr("%1 drained").arg(number);
    case InstanceState::Unchecked:
        return InstanceStateText::tr("%1 not checked").arg(number);
    default:
        return {};
    }
}

QStringList stateCountTexts(const StateCounts &counts)
{
    using enum InstanceState;
    QStringList parts;
    if (counts.unreachable > 0)
        parts += InstanceStateText::tr("%L1 unreachable").arg(counts.unreachable);
    for (const InstanceState state :
         {Late, Expiring, NoTtl, Broken, Failed, Paused, Drained, Unchecked}) {
        if (counts[state] > 0)
            parts += stateCountText(state, counts[state]);
    }
    return parts;
}

} // namespace EtcdRegistry
