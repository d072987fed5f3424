// SPDX-License-Identifier: MIT
#pragma once

#include "base/connectionstring.h"
#include "base/json.h"
#include "holding/registration.h"

#include <variant>

namespace EtcdRegistry {

/// Test registrations as data: which services to join, and how they behave over time. The text is
/// JSON in which comments, // and /* */, and a comma after the last element of a list are allowed;
/// durations are seconds or texts such as "2m". resources/scenario.schema.json describes it. A
/// value; any thread.
struct Scenario
{
    /// What an instance does over time, which counts from the moment at which it has joined.
    struct Behaviour
    {
        using Duration = std::chrono::milliseconds;

        struct Pause ///< of the heartbeat, once
        {
            Duration after;
            Duration length;

            bool operator==(const Pause &) const = default;
        };
        struct Flap ///< leaving and joining again, over and over
        {
            Duration
                every; ///< from one leaving to the next; also from joining to the first leaving
            Duration length; ///< until it joins again; less than `every`

            bool operator==(const Flap &) const = default;
        };
        struct FieldChange
        {
            QString field;
            Duration every;
            QList<QByteArray> values; ///< raw JSON, used in turn; empty: 1, 2, 3 and so on

            /// The document with the value that the field has after so many changes.
            QByteArray applied(const QByteArray &document, int times) const;

            bool operator==(const FieldChange &) const = default;
        };

        std::optional<Duration> joinAfter;  ///< counts from the beginning of the scenario
        std::optional<Duration> crashAfter; ///< stops its heartbeat, so that it expires
        std::optional<Duration> leaveAfter;
        std::optional<Pause> pause;
        std::optional<Flap> flap;
        std::optional<FieldChange> change;

        bool operator==(const Behaviour &) const = default;
    };

    struct Group
    {
        /// The service of the first instance. Its namespace is below that of the connection, see
        /// connectionFor(), unless it begins with a slash. Zero means for `ttl` the connection's,
        /// and for `heartbeat` half of `ttl`, or the connection's if that is zero, too.
        Service service{.ttl = std::chrono::milliseconds(0),
                        .heartbeat = std::chrono::milliseconds(0)};
        int count = 1; ///< number of instances, on consecutive ports
        Behaviour behaviour;

        QList<Service> services(const ConnectionString &connection) const;

        bool operator==(const Group &) const = default;
    };

    /// What a presenter let happen in a demo session. Elsewhere nobody looks at it.
    struct Mark
    {
        Behaviour::Duration after; ///< counts from the beginning of the scenario
        QString effect;            ///< the id of a DemoEffect, or "put-right"

        bool operator==(const Mark &) const = default;
    };

    QList<Group> groups;
    QList<Mark> marks;

    /// What is wrong with a text, and where.
    struct Fault
    {
        Json::Position position;
        QString reason;

        QString message() const; ///< "Line 3, column 7: ..."
    };
    static constexpr int mostInstances = 100'000;
    static constexpr qint64 maxBytes = 128 << 20; ///< of all instances' documents together
    static constexpr int maxListSize = 100'000;   ///< of marks, and of all changes' values together
    static constexpr Behaviour::Duration shortestTime{100};
    enum class Purpose : quint8 {
        Open,
        Run, ///< an address that gives no usable URL is a fault too
    };
    /// What may be registered depends on the layout of the connection, as far as the text names
    /// none. `effects`: those that marks may have; empty: any.
    static std::variant<Scenario, Fault> parse(const QByteArray &text,
                                               const ConnectionString &connection = {},
                                               const QStringList &effects = {},
                                               Purpose purpose = Purpose::Open);

    /// The layouts' warnings about the values that the groups' field changes write.
    QStringList changeWarnings(const ConnectionString &connection) const;

    /// The scenario as JSON. Fields that have their default are left out.
    QByteArray toText() const;

    /// The scenario that registers the same again with this connection. Neighbours that differ only
    /// in consecutive ports become one group.
    static Scenario of(const QList<Registration> &registrations,
                       const ConnectionString &connection);

    bool operator==(const Scenario &) const = default;
};

} // namespace EtcdRegistry
