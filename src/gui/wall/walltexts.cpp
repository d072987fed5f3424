// SPDX-License-Identifier: MIT
#include "gui/wall/walltexts.h"

#include "base/plaintext.h"
#include "model/base/durationtext.h"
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

QString tileText(const ServiceCounts &service)
{
    const StateCounts &counts = service.counts;
    if (counts.downServices > 0)
        return shortageText(service);
    const auto text = [&counts](InstanceState state, const QString &phrase) {
        return phrase.arg(QLocale().toString(counts[state]), QLocale().toString(counts.total()));
    };
    if (counts[InstanceState::Broken])
        return text(InstanceState::Broken, WallText::tr("%1 of %2 broken"));
    if (counts[InstanceState::Expiring])
        return text(InstanceState::Expiring, WallText::tr("%1 of %2 expiring"));
    if (counts[InstanceState::Late])
        return text(InstanceState::Late, WallText::tr("%1 of %2 late"));
    if (counts.shortServices + counts.questions > 0)
        return shortageText(service);
    if (counts[InstanceState::NoTtl])
        return text(InstanceState::NoTtl, WallText::tr("%1 of %2 without TTL"));
    if (counts[InstanceState::Paused])
        return text(InstanceState::Paused, WallText::tr("%1 of %2 paused"));
    if (counts[InstanceState::Unchecked])
        return text(InstanceState::Unchecked, WallText::tr("%1 of %2 not checked"));
    if (counts[InstanceState::Drained])
        return text(InstanceState::Drained, WallText::tr("%1 of %2 drained"));
    return service.isFinished ? noteTexts(service).constFirst() : instancesText(counts.total());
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

QString othersText(int count, int inTrouble)
{
    return inTrouble == 0 ? WallText::tr("and %Ln more, all healthy", nullptr, count)
                          : WallText::tr("and %Ln more, %1 with problems", nullptr, count)
                                .arg(QLocale().toString(inTrouble));
}

QString captionText(const JournalEntry &entry, bool isMasked)
{
    const QString subject = plainLine(subjectText(entry));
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
            + uR"((?<!\w)\[?[0-9a-f]{0,4}(:[0-9a-f]{0,4}){2,7}(?!\w)\]?(:\d+)?)"_s,
        QRegularExpression::CaseInsensitiveOption);
    return text.replace(address, u"•••"_s);
}

} // namespace EtcdRegistry
