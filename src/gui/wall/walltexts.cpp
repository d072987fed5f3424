// SPDX-License-Identifier: MIT
#include "gui/wall/walltexts.h"

#include "base/plaintext.h"
#include "model/base/durationtext.h"
#include "model/journal/shownsubject.h"
#include "model/rows/headline.h"
#include "model/rows/servicestate.h"

#include <QCoreApplication>
#include <QLocale>
#include <QRegularExpression>

#include <algorithm>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

namespace {

struct WallText
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::Wall)
};

} // namespace

StatusText headlineText(const RowsUpdate &update, bool isComplete, bool isMasked)
{
    QMap<ServiceState, int> counts;
    int gone = 0;
    int smaller = 0;
    for (const ServiceCounts &service : update.services) {
        const ServiceState state = stateOf(service);
        ++counts[state == ServiceState::Healthy && !isComplete ? ServiceState::Unknown : state];
        if (summarySignOf(service) == InstanceState::Question)
            ++(service.inTraffic == 0 ? gone : smaller);
    }
    InstanceState sign = signOf(counts.isEmpty() ? ServiceState::Unknown : counts.lastKey());
    if (sign == InstanceState::Unchecked && gone + smaller > 0)
        sign = InstanceState::Question;
    QStringList parts;
    for (Cause cause : update.causes) {
        if (isMasked && !cause.where.isEmpty()) // no pattern would recognise a host's name
            cause.where = u"•••"_s;
        const QString text = causeText(cause, RegistryTitles(update.services));
        if (cause.isConfirmed || cause.kind != Cause::Kind::Restarts)
            parts += isMasked ? withoutAddresses(text) : text;
    }
    if (!parts.isEmpty())
        return {sign, parts.join(u' ')};
    const auto add = [&](int count, const QString &phrase) {
        if (count > 0)
            parts += phrase.arg(QLocale().toString(count));
    };
    add(counts.value(ServiceState::Down), WallText::tr("%1 down"));
    add(counts.value(ServiceState::Degraded), WallText::tr("%1 degraded"));
    add(gone, WallText::tr("%1 gone"));
    add(smaller, WallText::tr("%1 smaller"));
    add(counts.value(ServiceState::Unknown) - gone - smaller, WallText::tr("%1 unknown"));
    add(counts.value(ServiceState::Healthy), WallText::tr("%1 healthy"));
    const QString instances = instancesText(update.counts.total());
    return {sign,
            parts.isEmpty()
                ? instances
                : WallText::tr("Services: %1 · %2").arg(parts.join(WallText::tr(", ")), instances)};
}

QString tileText(const ServiceCounts &service)
{
    if (service.isFinished)
        return noteTexts(service).constFirst();
    const QStringList parts = shortageTexts(service).mid(0, 1) + stateCountTexts(service);
    return parts.isEmpty() ? instancesText(service.counts.total()) : parts.join(u" · ");
}

QString newsText(const JournalEntry &entry, const QDateTime &now)
{
    using namespace std::chrono;
    const milliseconds ago(entry.time.msecsTo(now));
    return ago < 1min
               ? WallText::tr("last: %1 just now", "last: late just now").arg(kindName(entry.kind))
               : WallText::tr("last: %1 %2 ago", "last: joined 3 min ago")
                     .arg(kindName(entry.kind), durationText(floor<minutes>(ago)));
}

QString othersText(int count, int inTrouble, InstanceState sign)
{
    if (sign == InstanceState::Unchecked)
        return WallText::tr("and %Ln more", nullptr, count);
    return inTrouble == 0 ? WallText::tr("and %Ln more, all healthy", nullptr, count)
                          : WallText::tr("and %Ln more, %1 with problems", nullptr, count)
                                .arg(QLocale().toString(inTrouble));
}

QString captionText(const JournalEntry &entry, const RegistryTitles &titles, bool isMasked)
{
    const QString subject = shownSubject(entry, titles);
    if (!isMasked)
        return WallText::tr("%1: %2", "shop/orders: 10.0.0.5:8080 joined")
            .arg(subject, plainLine(entry.text()));
    JournalEntry masked = entry;
    masked.instance = entry.key.isEmpty() ? WallText::tr("a node") : WallText::tr("an instance");
    masked.error.reset(); // it names nodes, and quotes them
    const QString what = entry.kind == JournalEntry::Kind::Changed
                             ? WallText::tr("an instance's document changed")
                             : masked.text();
    return WallText::tr("%1: %2").arg(withoutAddresses(subject), what);
}

QString withoutAddresses(QString text)
{
    static const QRegularExpression address(
        uR"([a-z][a-z0-9+.-]*://\S+|\d{1,3}([.-])\d{1,3}\1\d{1,3}\1\d{1,3}(:\d+)?|)"_s
            + uR"((?<!\w)(?!\d\d?:\d\d:\d\d(?![\w:])))"_s // a time of day is no IPv6 address
            + uR"(\[?[0-9a-f]{0,4}(:[0-9a-f]{0,4}){2,7}(?!\w)\]?(:\d+)?)"_s,
        QRegularExpression::CaseInsensitiveOption);
    return text.replace(address, u"•••"_s);
}

} // namespace EtcdRegistry
