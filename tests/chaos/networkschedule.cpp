// SPDX-License-Identifier: MIT
#include "networkschedule.h"

#include <QRandomGenerator>

#include <algorithm>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using std::chrono::milliseconds;

namespace EtcdRegistry {

using Kind = NetworkFault::Kind;

QString nameOf(const NetworkFault &fault)
{
    switch (fault.kind) {
    case Kind::Balancer:
        return u"balancer reloaded"_s;
    case Kind::Partition:
        return u"member %1 partitioned"_s.arg(fault.pick % 3 + 1);
    case Kind::Silence:
        return u"connections dropped silently"_s;
    case Kind::Distance:
        return u"400 ms round trips"_s;
    case Kind::MovedName:
        return fault.pick % 2 == 0 ? u"name moved, old address refuses"_s
                                   : u"name moved, old address hangs"_s;
    case Kind::AuthChange:
        return fault.pick % 3 == 0   ? u"authentication disabled"_s
               : fault.pick % 3 == 1 ? u"role changed"_s
                                     : u"password set again"_s;
    }
    Q_UNREACHABLE();
}

static QList<Kind> shuffledKinds(QRandomGenerator &random)
{
    QList<Kind> kinds;
    for (int i = 0; i < NetworkFault::kinds; ++i)
        kinds.insert(random.bounded(i + 1), Kind(i));
    return kinds;
}

QList<Episode> makeEpisodes(quint32 seed, milliseconds duration)
{
    QRandomGenerator random(seed);
    QList<Episode> episodes;
    QList<Kind> openers;
    while (duration > 0ms) {
        if (openers.isEmpty())
            openers = shuffledKinds(random);
        QList<Kind> kinds = shuffledKinds(random);
        kinds.move(kinds.indexOf(openers.takeFirst()), 0);
        kinds.resize(random.bounded(1, 4));
        Episode episode{.length = 0ms};
        for (const Kind kind : std::as_const(kinds)) {
            episode.faults.append({kind, episode.length, int(random.bounded(6))});
            episode.length += milliseconds(random.bounded(6000));
        }
        // From less than a heartbeat to more than a TTL
        episode.length += milliseconds(random.bounded(2000, 14000));
        duration -= episode.length;
        episodes.append(episode);
    }
    return episodes;
}

} // namespace EtcdRegistry
