// SPDX-License-Identifier: MIT
#include "gui/wall/walltexts.h"

#include "base/plaintext.h"
#include "base/sentence.h"
#include "model/journal/shownsubject.h"
#include "model/rows/headline.h"
#include "model/rows/servicestate.h"
#include "model/session/session.h"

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

/// Counts the services instead of naming them, as their tiles do that.
QString briefAlarm(const RowsUpdate &update, const Headline &headline)
{
    const auto state = [](const ServiceCounts &each) { return stateOf(each); };
    const auto down = std::ranges::count(update.services, ServiceState::Down, state);
    const auto degraded = std::ranges::count(update.services, ServiceState::Degraded, state);
    QStringList parts;
    if (down > 0)
        parts += down == 1 ? WallText::tr("1 service is down.")
                           : WallText::tr("%L1 services are down.").arg(down);
    if (degraded > 0)
        parts += degraded == 1 ? WallText::tr("1 service is degraded.")
                               : WallText::tr("%L1 services are degraded.").arg(degraded);
    const auto cause = std::ranges::find_if(update.causes, [&headline](const Cause &each) {
        return each.kind != Cause::Kind::Restarts && each.down + each.degraded == headline.services;
    });
    parts += cause == update.causes.end() ? headline.text : withFullStop(cause->evidence());
    return parts.join(WallText::tr(" ", "between sentences"));
}

} // namespace

bool isCurrentAndComplete(const Session &session)
{
    return session.knowsPast() && !session.isPaused() && session.errors().isEmpty();
}

WallHeadline headlineText(RowsUpdate update, bool isComplete, bool isMasked)
{
    using enum InstanceState;
    for (Cause &cause : update.causes) {
        if (isMasked && !cause.where.isEmpty()) // no pattern would recognise a host's name
            cause.where = u"•••"_s;
    }
    const auto shown = [isMasked](const QString &text) {
        return isMasked ? withoutAddresses(text) : text;
    };
    const Headline headline = headlineOf(update);
    if (headline.level == Headline::Level::Question)
        return {Question, shown(headline.text)};
    if (headline.level > Headline::Level::Question)
        return {headline.level == Headline::Level::Down ? Down : Late, shown(headline.text),
                shown(briefAlarm(update, headline))};
    ServiceState worst = ServiceState::Finished;
    for (const ServiceCounts &service : std::as_const(update.services))
        worst = std::max(worst, stateOf(service));
    if (!isComplete || worst > ServiceState::Healthy)
        return {Unchecked, WallText::tr("Not all services have been checked")};
    if (worst == ServiceState::Finished)
        return {Unchecked, instancesText(0)};
    return {Alive, WallText::tr("All services are healthy")};
}

QStringList tileTexts(const ServiceCounts &service)
{
    if (service.isFinished)
        return noteTexts(service).mid(0, 1);
    QStringList shortage = shortageTexts(service);
    if (shortage.size() > 2 && service.counts.downServices > 0 && !service.wentDown
        && !isDeregistered(service))
        shortage.removeFirst(); // from afar, "for 8 s, was 10" reads as two times
    const QStringList parts = shortage.mid(0, 1) + stateCountTexts(service);
    if (parts.isEmpty())
        return {instancesText(service.counts.total())};
    return QStringList{parts.join(u" · "), parts.constFirst()} + shortage.mid(1);
}

QString signCountsText(const QList<InstanceState> &signs)
{
    QStringList parts;
    for (const auto &[sign, phrase] :
         {std::pair{InstanceState::Unchecked, WallText::tr("%1 unknown")},
          std::pair{InstanceState::Alive, WallText::tr("%1 healthy")},
          std::pair{InstanceState::Drained, WallText::tr("%1 deregistered")}}) {
        if (signs.contains(sign))
            parts += phrase.arg(QLocale().toString(signs.count(sign)));
    }
    return parts.join(WallText::tr(", "));
}

QString othersText(int count, int inTrouble, InstanceState sign)
{
    if (sign == InstanceState::Unchecked)
        return WallText::tr("and %Ln more", nullptr, count);
    return inTrouble == 0 ? WallText::tr("and %Ln more, all healthy", nullptr, count)
                          : WallText::tr("and %Ln more, %1 with problems", nullptr, count)
                                .arg(QLocale().toString(inTrouble));
}

QStringList distinctPlaces(const QStringList &places)
{
    QStringList shared = places.value(0).split(u' ');
    for (const QString &place : places)
        shared.removeIf(
            [words = place.split(u' ')](const QString &word) { return !words.contains(word); });
    QStringList lastLevels, ownWords, numbered;
    for (const QString &place : places) {
        lastLevels += place.section(placeSeparator, -1);
        QStringList words = place.split(u' ');
        words.removeIf([&](const QString &word) { return word == u'/' || shared.contains(word); });
        ownWords += words.join(u' ');
        numbered += u"%1 #%2"_s.arg(place, QString::number(numbered.size() + 1)).trimmed();
    }
    for (const QStringList &forms : {lastLevels, ownWords, places}) {
        if (QStringList(forms).removeDuplicates() == 0)
            return forms;
    }
    return numbered;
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
