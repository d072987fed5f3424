// SPDX-License-Identifier: MIT
#include "model/history/historyevent.h"

#include "base/plaintext.h"
#include "layout/semantics.h"
#include "model/rows/registrytitles.h"

#include <QCoreApplication>

namespace EtcdRegistry {

struct HistoryEventText
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::HistoryEvent)
};

static QString gapReasonText(GapReason reason)
{
    switch (reason) {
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
        return HistoryEventText::tr("the size or age limit in the settings deleted them");
    case GapReason::Unreadable:
        break;
    }
    return HistoryEventText::tr("etcd did not confirm that it delivered all of them");
}

QString HistoryGap::text() const
{
    QStringList titles;
    for (const RegistryId registry : registries)
        titles += RegistryTitles(registries).registry(registry);
    const QString title = titles.join(HistoryEventText::tr(", "));
    const QString reason = gapReasonText(revisions.reason);
    if (revisions.reason == GapReason::Restored)
        return HistoryEventText::tr("%1: events may be missing: %2.").arg(title, reason);
    if (revisions.from == 0)
        return HistoryEventText::tr("%1: events up to revision %2 are missing: %3.")
            .arg(title, QString::number(revisions.to), reason);
    return HistoryEventText::tr("%1: events of revisions %2 to %3 may be missing: %4.")
        .arg(title, QString::number(revisions.from + 1), QString::number(revisions.to), reason);
}

JournalEntry HistoryEvent::entry() const
{
    JournalEntry result = JournalEntry::ofChange(kind, *instance, before.get(), ownChange);
    result.instance = plainLine(result.instance);
    if (kind == Change::Kind::Joined)
        result.version = plainLine(versionOf(*instance));
    return result;
}

QString eventText(const HistoryEvent &event)
{
    const JournalEntry entry = event.entry();
    if (event.kind == Change::Kind::Changed && !event.before)
        return HistoryEventText::tr("%1 changed").arg(entry.instance);
    return plainLine(entry.text());
}

} // namespace EtcdRegistry
