// SPDX-License-Identifier: MIT
#pragma once

#include "model/history/shared/sharedbatch.h"

namespace EtcdRegistry {

// What is known about the recorders of a shared history. Values; any thread.

/// A history whose recorder stopped this long ago is no evidence, and may be replaced.
constexpr std::chrono::days abandonedAfter{8};

/// What the shared history of one registry covers.
struct SharedScope
{
    RegistryId registry{};
    QString prefix{};       ///< see HistorySource
    bool isPartial = false; ///< the recorder may read only some of those keys
    QString recorder{};
    qint64 lease = 0; ///< of that recorder's lock
    EpochMs since = 0;
    EpochMs until = 0; ///< 0: it is still recording

    /// As its last batch says, which was written under this lease. It ends when that was written.
    static SharedScope after(RegistryId registry, const SharedBatch &last, qint64 lease);

    /// Whether it has all keys of the source.
    bool covers(const HistorySource &source) const;
    bool isAbandoned(EpochMs now) const { return until != 0 && now - until > inMs(abandonedAfter); }
    bool operator==(const SharedScope &) const = default;
};

struct SharedStatus
{
    QList<SharedScope> scopes{};
    QString warning{};              ///< sentences about what could not be used
    QStringList notices{};          ///< sentences about the shared answers
    QList<RegistryId> registries{}; ///< those that have had instances
    SharedAnswers marks{};          ///< from segments of format 1, unless they are abandoned

    // The latest recorder, as set by narrowTo()
    QString recorder{}; ///< empty: there is no shared history
    EpochMs since = 0;
    EpochMs until = 0;  ///< 0: it is still recording
    QStringList only{}; ///< titles of what it covers; empty: all sources
    bool isAbandoned = false;

    /// Describes the recorder by what it has of these sources; without any, of all that it has.
    void narrowTo(const QList<HistorySource> &sources, EpochMs now);

    QString text() const; ///< "Recorded by ops-1 since 09:15:00"; a plain line, or empty
    /// What affects no verdict, in sentences: that the recorder has stopped, and the notices.
    QStringList notes() const;
    QStringList warnings() const
    {
        return warning.isEmpty() ? QStringList() : QStringList{warning};
    }
    bool operator==(const SharedStatus &) const = default;
};

/// That its shared history was not read, and what to do, in sentences.
QString tooLargeText(RegistryId registry);

/// The title of a registry, with the prefix if that is only a part of it. A plain line.
QString scopeTitle(RegistryId registry, const QString &prefix,
                   const QList<RegistryId> &others = {});

} // namespace EtcdRegistry
