// SPDX-License-Identifier: MIT
#include "model/history/store/historyevent.h"

#include "base/plaintext.h"
#include "layout/semantics.h"
#include "model/base/durationtext.h"
#include "model/health/rules.h"
#include "model/rows/registrytitles.h"

#include <QCoreApplication>
#include <QLocale>

namespace EtcdRegistry {

struct HistoryEventText
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::HistoryEvent)
};

QString HistoryGap::reasonText() const
{
    switch (revisions.reason) {
    case GapReason::Pending:
        return HistoryEventText::tr("they have not been read from etcd yet");
    case GapReason::Compacted:
        return HistoryEventText::tr("etcd has compacted them");
    case GapReason::Restored:
        return HistoryEventText::tr("the cluster was restored from a backup or rebuilt");
    case GapReason::NotReplayable:
        return HistoryEventText::tr("the v2 API keeps too few to replay them");
    case GapReason::TooOld:
        return HistoryEventText::tr("reading them would put too much load on etcd");
    case GapReason::Deleted:
    case GapReason::Thinned:
        return HistoryEventText::tr("the size or age limit in the settings deleted them");
    case GapReason::Unshared:
    case GapReason::UnsharedChanges:
        return HistoryEventText::tr("the shared history does not have them");
    case GapReason::Unreadable:
        break;
    }
    return HistoryEventText::tr("etcd did not confirm that it delivered all of them");
}

static QString registriesText(const QList<RegistryId> &registries)
{
    QStringList titles;
    for (const RegistryId registry : registries)
        titles += RegistryTitles(registries).registry(registry);
    return titles.join(HistoryEventText::tr(", "));
}

QString HistoryGap::title() const
{
    QString names = registries.size() > 2
                        ? HistoryEventText::tr("%1 registries").arg(registries.size())
                        : registriesText(registries);
    if (registries.size() == 1 && registries.first().api() == Api::V2)
        names = HistoryEventText::tr("%1 (v2)").arg(names);
    return (revisions.lacksOnlyChanges()
                ? HistoryEventText::tr("Changes of documents are missing in %1")
                : HistoryEventText::tr("Events may be missing in %1"))
        .arg(names);
}

QString HistoryGap::text() const
{
    const QString title = registriesText(registries);
    const QString reason = reasonText();
    if (revisions.reason == GapReason::Restored)
        return HistoryEventText::tr("%1: events may be missing: %2.").arg(title, reason);
    if (revisions.reason == GapReason::Thinned)
        return HistoryEventText::tr("%1: the size limit in the settings deleted changes of "
                                    "documents up to revision %2, but no join or departure.")
            .arg(title, QString::number(revisions.to));
    if (revisions.reason == GapReason::UnsharedChanges)
        return HistoryEventText::tr("%1: the shared history lacks changes of documents up to "
                                    "revision %2, but no join or departure.")
            .arg(title, QString::number(revisions.to));
    if (revisions.from == 0)
        return HistoryEventText::tr("%1: events up to revision %2 are missing: %3.")
            .arg(title, QString::number(revisions.to), reason);
    return HistoryEventText::tr("%1: events of revisions %2 to %3 may be missing: %4.")
        .arg(title, QString::number(revisions.from + 1), QString::number(revisions.to), reason);
}

std::optional<InstanceState> HistorySummary::sign() const
{
    if (!isIncident)
        return kind == Kind::Silence ? std::optional(InstanceState::Unchecked) : std::nullopt;
    if (kind == Kind::Cluster)
        return InstanceState::Broken;
    if (isAccepted)
        return InstanceState::Drained;
    return isOutage    ? InstanceState::Down
           : isTrouble ? InstanceState::Late
                       : InstanceState::Question;
}

QDateTime HistorySummary::lastHeartbeat() const
{
    const auto first = std::ranges::min_element(services, {}, [](const AffectedService &each) {
        return each.firstSilent == 0 ? HealthClock::never : each.began.latest;
    });
    return first == services.end()
                   || storedTime(first->began.latest - inMs(HealthRules::burst)) > when.latest
               ? QDateTime()
               : storedTime(first->firstSilent);
}

QStringList HistorySummary::story() const
{
    const QDateTime heartbeat = lastHeartbeat();
    if (!heartbeat.isValid())
        return background;
    return background
           + QStringList{
               HistoryEventText::tr(
                   "The first key to expire had its last heartbeat at %1, one TTL earlier.")
                   .arg(clockText(heartbeat))};
}

QString lengthText(const TimeBounds &from, const TimeBounds &to)
{
    using namespace std::chrono_literals;
    if (!from.isExact() || !to.isExact())
        return {};
    const std::chrono::seconds length(
        std::max<qint64>(to.latest.toSecsSinceEpoch() - from.latest.toSecsSinceEpoch(), 1));
    if (length < 1min || length >= 10min || length % 1min == 0s)
        return wholeDurationText(length);
    return HistoryEventText::tr("%1 min %2 s").arg(length / 1min).arg(length % 1min / 1s);
}

QString HistorySummary::lastedText(const QDateTime &now) const
{
    if (isAccepted || (!isIncident && kind != Kind::Silence))
        return {};
    if (isOngoing && !when.isExact())
        return HistoryEventText::tr("ongoing");
    if (lastRestart.isExact())
        return lengthText(when, lastRestart);
    if (isOngoing)
        return HistoryEventText::tr("%1 so far")
            .arg(wholeDurationText(std::chrono::milliseconds(when.latest.msecsTo(now))));
    if (!ended.latest.isValid())
        return HistoryEventText::tr("no recovery seen");
    if (when.isExact() && ended.isExact())
        return lengthText(when, ended);
    return when.earliest.isValid()
               ? HistoryEventText::tr("at most %1")
                     .arg(lengthText({when.earliest, when.earliest}, {ended.latest, ended.latest}))
               : HistoryEventText::tr("unknown");
}

QString HistorySummary::periodText(QString (*format)(const QDateTime &)) const
{
    const QString began = when.text(format);
    if (isOngoing && when.isExact())
        return HistoryEventText::tr("since %1").arg(began);
    if (!when.isExact() || !ended.latest.isValid() || ended.text(format) == began)
        return began;
    return (ended.isExact() ? HistoryEventText::tr("%1 to %2")
                            : HistoryEventText::tr("%1; ended %2"))
        .arg(began, ended.text(format));
}

bool HistorySummary::isUnobservedAbsence() const
{
    return isIncident && !isTrouble && kind == Kind::Losses && cause.kind == Cause::Kind::Service
           && !when.isExact() && ended.latest.isValid();
}

bool HistorySummary::isBriefLoss() const
{
    return isIncident && kind == Kind::Losses && cause.kind == Cause::Kind::Service
           && when.isExact() && ended.isExact()
           && when.latest.msecsTo(ended.latest) <= inMs(HealthRules::together)
           && std::ranges::all_of(services, [](const AffectedService &each) {
                  return !each.wasDown && !each.restored.isNull();
              });
}

bool HistorySummary::affects(const ServiceId &service) const
{
    return std::ranges::count(services, service, &AffectedService::service) > 0;
}

bool HistorySpan::isIncomplete() const
{
    return cutAt
           || std::ranges::count(summaries, HistorySummary::Kind::Silence, &HistorySummary::kind)
                  > 0
           || std::ranges::any_of(
               gaps, [](const HistoryGap &each) { return !each.revisions.lacksOnlyChanges(); });
}

QString HistorySpan::calmText() const
{
    return isIncomplete()
               ? HistoryEventText::tr("No incident is known, but part of this period is missing")
               : HistoryEventText::tr("No incidents in this period");
}

QString HistorySpan::cutText() const
{
    return cutAt ? HistoryEventText::tr("This period has too many events, so incidents before %1 "
                                        "are missing. Filter by service to see them.")
                       .arg(dateTimeText(cutAt->latest))
                 : QString();
}

JournalEntry HistoryEvent::entry() const
{
    JournalEntry result = JournalEntry::ofChange(kind, *instance, before.get(), ownChange);
    result.instance = plainLine(result.instance);
    if (kind == Change::Kind::Joined)
        result.version = plainLine(versionOf(*instance));
    return result;
}

QString unsharedChangeText(const Instance *before, const Instance &after)
{
    return before && after.isStripped && instanceDifference(*before, after).fields.isEmpty()
               ? HistoryEventText::tr("only in fields that are not shared")
               : QString();
}

QString strippedText()
{
    return HistoryEventText::tr("From the shared history. The other fields are not shared.");
}

QString eventText(const HistoryEvent &event)
{
    const JournalEntry entry = event.entry();
    if (event.kind == Change::Kind::Changed && !event.before)
        return HistoryEventText::tr("%1 changed").arg(entry.instance);
    const QString unshared = unsharedChangeText(event.before.get(), *event.instance);
    const QString text = unshared.isEmpty()
                             ? plainLine(entry.text())
                             : HistoryEventText::tr("%1 changed: %2").arg(entry.instance, unshared);
    if (event.repeats > 0)
        return HistoryEventText::tr("%1 (and %2 earlier changes of the same fields)")
            .arg(text, QLocale().toString(event.repeats));
    return text;
}

} // namespace EtcdRegistry
