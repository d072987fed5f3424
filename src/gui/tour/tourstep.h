// SPDX-License-Identifier: MIT
#pragma once

#include "base/result.h"

#include <QJsonObject>
#include <QList>
#include <QString>

namespace EtcdRegistry {

/// One step of the guided tour, as resources/tour/tour.json has it. A value.
struct TourStep
{
    /// Something that is so or not: the name of a condition, see tourconditions.h, and its
    /// parameter.
    struct Condition
    {
        QString name;
        QJsonValue parameter;

        bool operator==(const Condition &) const = default;
    };

    /// What the tour points at, and what it says there.
    struct Place
    {
        QString object; ///< the object name of a widget or an action; empty: the whole view
        QString row;    ///< in the table of instances: a filter for the row; empty: all of them
        QList<Condition> when;  ///< all must hold for the place to be taken
        bool isWaiting = false; ///< there is nothing to do but to wait
        QString text;           ///< in English; the names of controls are between asterisks
        QString type;           ///< what the user is to type there, and then Enter; empty: nothing
        QJsonObject fill;       ///< texts for the empty fields of its window, by their object names

        bool operator==(const Place &) const = default;
    };

    QString name;            ///< for files and tests
    bool isChanging = false; ///< the cluster is changed, which a real one must not be
    bool isOptional = false; ///< the user may go on without having done it
    QString prepare;         ///< an effect of the demo session that comes first
    QString scope;           ///< the namespace to show; empty: all services
    QString open;            ///< the object name of an action to trigger first; empty: none
    QList<Place> places;     ///< the first one that is there is pointed at
    QList<Condition> until;  ///< the step is done as soon as all hold
    Place done;              ///< what is said then

    bool operator==(const TourStep &) const = default;

    /// Fails with the first fault, in English: for who writes a tour.
    static Result<QList<TourStep>> read(const QByteArray &text);
};

/// The text in the user's language, as rich text in which the names of controls are bold. The
/// translations of a tour have the context "Tour".
QString tourText(const QString &text);

} // namespace EtcdRegistry
