// SPDX-License-Identifier: MIT
#include "model/rows/instancecolumn.h"

#include "model/base/durationtext.h"
#include "model/base/naturalorder.h"
#include "model/rows/countdown.h"
#include "model/rows/instancestate.h"

#include <QCoreApplication>

#include <array>

namespace EtcdRegistry::InstanceColumn {

using namespace Qt::StringLiterals;

namespace {

using Clock = Instance::Clock;
using Timing = Spec::Timing;

struct ColumnText
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::InstanceModel)
};

template <typename T>
int compareValues(const T &a, const T &b)
{
    return a < b ? -1 : b < a ? 1 : 0;
}

/// Values that are not known come last.
template <typename T>
int compareValues(const std::optional<T> &a, const std::optional<T> &b)
{
    if (a && b)
        return compareValues(*a, *b);
    return a ? -1 : b ? 1 : 0;
}

/// Unlike a comparison of the cells' texts, this copies none.
template <PackedInstance::Text text>
int compareViews(const Row &a, const Row &b)
{
    return compareNatural(a.instance->view(text), b.instance->view(text));
}

/// As in the tree: by registry, namespace and name.
int comparePlaces(const Row &a, const Row &b)
{
    const PackedInstance &left = *a.instance, &right = *b.instance;
    if (left.registry != right.registry)
        return compareValues(left.registry, right.registry);
    if (left.nameSpace.isEmpty() != right.nameSpace.isEmpty())
        return left.nameSpace.isEmpty() ? 1 : -1;
    if (const int order = compareNames(left.nameSpace, right.nameSpace))
        return order;
    return compareNames(left.service, right.service);
}

using Span = std::optional<std::chrono::milliseconds>; ///< no value: not known

Span spanBetween(Clock::time_point from, Clock::time_point to)
{
    return std::chrono::duration_cast<std::chrono::milliseconds>(to - from);
}

Span seenFor(const Row &row, const Now &now)
{
    const bool isKnown =
        row.state != InstanceState::Down && row.firstSeen != BootClock::time_point();
    return isKnown ? spanBetween(row.seenSince(), now.time) : Span();
}

Span timeLeft(const Row &row, const Now &now)
{
    const auto &expires = row.instance->expires;
    return expires && hasCountdown(row, now.time) && !now.isSilent ? spanBetween(now.time, *expires)
                                                                   : Span();
}

Span sinceHeartbeat(const Row &row, const Now &now)
{
    const auto beat = lastBeat(*row.instance);
    return beat && timeLeft(row, now) ? spanBetween(*beat, now.time) : Span();
}

QString seenForText(const Row &row, const Now &now)
{
    const Span span = seenFor(row, now);
    if (!span)
        return {};
    return row.older && row.seenSince() == row.firstSeen
               ? ColumnText::tr("> %1").arg(wholeDurationText(*span))
               : wholeDurationText(*span);
}

QString expiryText(const Row &row, const Now &now)
{
    if (row.state == InstanceState::Down)
        return ColumnText::tr("lost");
    if (!row.instance->hasTtl)
        return ColumnText::tr("never");
    const Span left = timeLeft(row, now);
    const bool isUrgent = row.state == InstanceState::Late || row.state == InstanceState::Expiring
                          || row.state == InstanceState::Paused;
    return !left ? QString() : isUrgent ? durationText(*left) : wholeDurationText(*left);
}

QString apiText(const Row &row, const Now &)
{
    return row.instance->api == Api::V2 ? u"v2"_s : u"v3"_s;
}

Json::Fields textCell(const QString &name, const QString &text)
{
    return {{name, Json::quoted(text)}};
}

Json::Fields secondsCell(const QString &name, const Span &span)
{
    return {
        {name, span ? QByteArray::number(double(std::max<qint64>(span->count(), 0)) / 1000, 'f', 1)
                    : QByteArray("null")}};
}

// clang-format off
/// Settings refer to a column by its index, so add a new one at the end.
constexpr auto specs = std::to_array<Spec>({
    {.format = {5},
     .text = [](const Row &row, const Now &) { return stateName(shownStateOf(row)); },
     .compare = [](const Row &a, const Row &b) {
         return compareValues(severityOf(shownStateOf(a)), severityOf(shownStateOf(b)));
     },
     .exported = [](const Row &row, const Now &) {
         return textCell(u"state"_s, stateWord(row.state));
     }},

    {.title = QT_TRANSLATE_NOOP("EtcdRegistry::InstanceModel", "Service"),
     .format = serviceFormat,
     .text = [](const Row &row, const Now &) { return row.instance->service; },
     .compare = comparePlaces,
     .exported = [](const Row &row, const Now &) {
         return textCell(u"namespace"_s, row.instance->nameSpace)
                + textCell(u"service"_s, row.instance->service);
     }},

    {.title = QT_TRANSLATE_NOOP("EtcdRegistry::InstanceModel", "Host"),
     .format = ColumnFormat::name(19, 14),
     .isHiddenByDefault = true,
     .text = [](const Row &row, const Now &) { return row.instance->hostname(); },
     .compare = compareViews<PackedInstance::Hostname>,
     .exported = [](const Row &row, const Now &) {
         return textCell(u"hostname"_s, row.instance->hostname());
     }},

    {.title = QT_TRANSLATE_NOOP("EtcdRegistry::InstanceModel", "Port"),
     .format = ColumnFormat::number(9),
     .isHiddenByDefault = true,
     .text = [](const Row &row, const Now &) { return row.instance->port(); },
     .compare = compareViews<PackedInstance::Port>,
     .exported = [](const Row &row, const Now &) {
         const QString port = row.instance->port();
         if (Json::fault(port.toUtf8()))
             return textCell(u"port"_s, port);
         return Json::Fields{{u"port"_s, port.toUtf8()}};
     }},

    {.title = QT_TRANSLATE_NOOP("EtcdRegistry::InstanceModel", "Address"),
     .format = ColumnFormat::name(28, 29),
     .text = [](const Row &row, const Now &) {
         const PackedInstance &instance = *row.instance;
         return instance.view(PackedInstance::Url).isEmpty() ? instance.host() : instance.url();
     },
     .compare = compareViews<PackedInstance::Url>,
     .exported = [](const Row &row, const Now &) {
         return textCell(u"url"_s, row.instance->url());
     }},

    {.title = QT_TRANSLATE_NOOP("EtcdRegistry::InstanceModel", "Seen for"),
     .meaning = QT_TRANSLATE_NOOP("EtcdRegistry::InstanceModel",
         "Time since this app first saw the instance. > means it was registered before this app "
         "connected."),
     .format = ColumnFormat::number(14, 2),
     .timing = Timing::Counts,
     .text = seenForText,
     .compare = [](const Row &a, const Row &b) { return compareValues(b.seenSince(), a.seenSince()); },
     .exported = [](const Row &row, const Now &now) {
         return secondsCell(u"seenForSeconds"_s, seenFor(row, now));
     }},

    {.title = QT_TRANSLATE_NOOP("EtcdRegistry::InstanceModel", "Expires in"),
     .meaning = QT_TRANSLATE_NOOP("EtcdRegistry::InstanceModel",
         "Time until the instance expires, unless a heartbeat renews it."),
     .format = {23, 14},
     .timing = Timing::Reorders,
     .text = expiryText,
     .compare = [](const Row &a, const Row &b) {
         return compareValues(a.instance->expires, b.instance->expires);
     },
     .exported = [](const Row &row, const Now &now) {
         const QString name = u"expiresInSeconds"_s;
         return row.instance->hasTtl ? secondsCell(name, timeLeft(row, now))
                                     : textCell(name, u"never"_s);
     }},

    {.title = QT_TRANSLATE_NOOP("EtcdRegistry::InstanceModel", "Last heartbeat"),
     .meaning = QT_TRANSLATE_NOOP("EtcdRegistry::InstanceModel", "Time since the last heartbeat."),
     .format = ColumnFormat::number(13, 3),
     .isHiddenByDefault = true,
     .timing = Timing::Reorders,
     .text = [](const Row &row, const Now &now) {
         const Span span = sinceHeartbeat(row, now);
         return span ? wholeDurationText(*span) : QString();
     },
     .compare = [](const Row &a, const Row &b) {
         return compareValues(lastBeat(*b.instance), lastBeat(*a.instance));
     },
     .exported = [](const Row &row, const Now &now) {
         return secondsCell(u"lastBeatSecondsAgo"_s, sinceHeartbeat(row, now));
     }},

    {.title = QT_TRANSLATE_NOOP("EtcdRegistry::InstanceModel", "API"),
     .meaning = QT_TRANSLATE_NOOP("EtcdRegistry::InstanceModel",
         "The etcd API used for the key. v2 and v3 have separate keyspaces."),
     .format = {8, 0, 1},
     .isHiddenByDefault = true,
     .text = apiText,
     .compare = [](const Row &a, const Row &b) {
         return compareValues(a.instance->api, b.instance->api);
     },
     .exported = [](const Row &row, const Now &now) {
         return textCell(u"store"_s, apiText(row, now));
     }},
});
// clang-format on

bool isListed(int column)
{
    return column >= 0 && column < count();
}

} // namespace

int count()
{
    return int(specs.size());
}

const Spec &specOf(int column)
{
    return specs.at(size_t(column));
}

QString titleOf(int column)
{
    return isListed(column) ? ColumnText::tr(specOf(column).title) : QString();
}

QString meaningOf(int column)
{
    return isListed(column) ? ColumnText::tr(specOf(column).meaning) : QString();
}

Spec::Timing timingOf(int column)
{
    return isListed(column) ? specOf(column).timing : Timing::None;
}

} // namespace EtcdRegistry::InstanceColumn

namespace EtcdRegistry {

int HiddenColumns::effective() const
{
    int hidden = bits;
    for (int column = 0; bits == 0 && column < InstanceColumn::count(); ++column)
        hidden |= int(InstanceColumn::specOf(column).isHiddenByDefault) << column;
    return hidden;
}

} // namespace EtcdRegistry
