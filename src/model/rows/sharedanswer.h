// SPDX-License-Identifier: MIT
#pragma once

#include "model/rows/past.h"

namespace EtcdRegistry {

// What users have answered for everyone on a cluster; see docs/guides/team.md. Values; any thread.

/// One kind of answer about a service, as people read it.
struct AnswerNote
{
    enum class Kind : quint8 { Accepted, Optional, Minimum, Permanent };

    Kind kind = Kind::Accepted;
    Attribution by{};
    int minimum = 0;
    bool isDecisive = false; ///< it hides, lowers or raises an alarm

    /// "Accepted by ann@desk-7 (09:15:00): retired"; a plain line, without a full stop.
    QString text() const;
    bool operator==(const AnswerNote &) const = default;
};

/// All shared answers about one service or pattern. Each kind has its own author.
struct SharedAnswer
{
    static constexpr qsizetype maxDepartures = 1000; ///< so that its key stays small

    template <typename Value>
    struct Part
    {
        Value value{};
        Attribution by{};

        bool isSet() const { return value != Value(); }
        bool operator==(const Part &) const = default;
    };

    Part<AcceptedDepartures> accepted{};
    Part<Expectation> setting{};
    Part<QSet<QString>> permanent{}; ///< see keyDigest()

    /// Adds those that have gone. Unless one is new or there is a comment, nothing changes.
    void accept(const QList<Lifetime> &departures, const Attribution &by);
    void acceptPermanent(const QSet<QString> &keys, const Attribution &by);
    void expect(const Expectation &expectation, const Attribution &by); ///< the default removes it

    /// Takes the parts that it lacks from `other`.
    void complete(const SharedAnswer &other);

    /// Takes back the change from `before` to `after`. Returns false, and changes nothing, if one
    /// of the changed parts has been changed again since.
    [[nodiscard]] bool revert(const SharedAnswer &before, const SharedAnswer &after);

    void shiftTimes(qint64 ms);
    bool isEmpty() const { return !accepted.isSet() && !setting.isSet() && !permanent.isSet(); }
    QList<AnswerNote> notes() const; ///< one for each part that is set

    bool operator==(const SharedAnswer &) const = default;
};
using SharedAnswers = std::map<ServiceId, SharedAnswer>;

/// Stands for a key, which may contain a secret.
QString keyDigest(const QString &key);

/// All that a cluster's users have stored for each other.
struct TeamRecords
{
    SharedAnswers answers{};
    KeyClaims tests{}; ///< see ClusterPast::sharedTests

    bool operator==(const TeamRecords &) const = default;
};

} // namespace EtcdRegistry
