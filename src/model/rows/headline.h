// SPDX-License-Identifier: MIT
#pragma once

#include "model/rows/registrytitles.h"

namespace EtcdRegistry {

/// The worst that is known about the services of a cluster, for the banner. A value; any thread.
struct Headline
{
    enum class Level : quint8 { None, Note, Question, Degraded, Down };

    Level level = Level::None;
    QString text{};              ///< plain sentences; empty at Level::None
    QList<ServiceId> services{}; ///< that the text is about
    // The other services, by their level:
    int alarms = 0;
    int questions = 0;
    int notes = 0;

    int others() const { return alarms + questions + notes; }
};

/// Among equally bad states, that of `preferred` leads. Notes alone make a headline only if nobody
/// observed the change.
Headline headlineOf(const RowsUpdate &update, const ServiceId &preferred = {});

/// Sentences that say what has happened to a service, and when. They begin with `name`.
QString whatHappenedTo(const ServiceCounts &service, const QString &name);

/// Cause::text() with the window's spelling of places.
QString causeText(const Cause &cause, const RegistryTitles &titles);

/// "Must run: 3" or "Comes and goes". Empty: the default.
QString monitoringText(const Expectation &expectation);

} // namespace EtcdRegistry
