// SPDX-License-Identifier: MIT
#pragma once

#include "model/rows/registrytitles.h"

namespace EtcdRegistry {

/// What is wrong with etcd itself, or with the connection to it. A value; any thread.
struct ClusterTrouble
{
    enum class Kind : quint8 {
        None,
        NodeAway,  ///< the others answer
        NodeAlarm, ///< such as an exceeded storage quota
        CutOff,    ///< no state of a service is current
    };

    Kind kind = Kind::None;
    QString text{};           ///< plain sentences
    bool lacksLeader = false; ///< that is why it is cut off

    bool operator==(const ClusterTrouble &) const = default;
};

/// How many things are wrong. One trouble counts once, and a note never. A value; any thread.
struct ProblemCounts
{
    int alarms = 0;
    int warnings = 0;
    int questions = 0;
    bool hasOutage = false;

    int total() const { return alarms + warnings + questions; }
    QString text() const; ///< "3 alarms · 1 question"; empty: there is none

    bool operator==(const ProblemCounts &) const = default;
};

/// The worst that is known about a cluster, for the banner. A value; any thread.
struct Headline
{
    enum class Level : quint8 { None, Note, Question, Degraded, Down };

    Level level = Level::None;
    QString text{};              ///< plain sentences; empty at Level::None
    QList<ServiceId> services{}; ///< that the text is about
    bool isAboutCluster = false; ///< the text is that of a ClusterTrouble
};

/// At the same level `preferred` leads, then a cause, then the highest urgencyOf(). Notes alone
/// make a headline only if nobody observed the change. An absent node ranks just below a degraded
/// service, an alarm of etcd just below an outage, and a lost connection or quorum above
/// everything.
Headline headlineOf(const RowsUpdate &update, const ServiceId &preferred = {},
                    const ClusterTrouble &trouble = {});

/// Sentences that say what has happened to a service, and when. They begin with `name`.
QString whatHappenedTo(const ServiceCounts &service, const QString &name);

/// Cause::text() with the window's spelling of places.
QString causeText(const Cause &cause, const RegistryTitles &titles);

/// "Must run: 3" or "Comes and goes". Empty: the default.
QString monitoringText(const Expectation &expectation);

} // namespace EtcdRegistry
