// SPDX-License-Identifier: MIT
#pragma once

#include "etcd/values.h"
#include "model/sharing/answerformat.h"

namespace EtcdRegistry {

/// A reader's copy of the shared answers and test marks, so that each version is fetched once. A
/// value; any thread.
class AnswerCache
{
public:
    static constexpr qint64 maxBytes = 16 << 20; ///< of all values
    static constexpr qsizetype maxPatterns = 100;

    /// Forgets what is not listed with the same revision, and returns the keys that it lacks.
    QSet<QString> mirror(const QList<Entry> &listed);
    void add(const QList<Entry> &fetched);
    bool isEmpty() const { return m_keys.isEmpty(); }

    struct Contents
    {
        TeamRecords records{};
        QStringList notices{}; ///< one sentence for each reason why keys are ignored
    };
    /// `clockAhead`: of etcd against this machine, in ms.
    Contents contents(qint64 clockAhead) const;

    /// The marks of tests that last ran before this time on etcd's clock, without their values.
    QList<Entry> testMarksBefore(EpochMs time) const;

private:
    struct Cached
    {
        qint64 modRevision = 0;
        qint64 bytes = 0;
        std::optional<DecodedAnswer> decoded{}; ///< no value: it exceeded maxBytes
    };

    QMap<QString, Cached> m_keys;
    qint64 m_bytes = 0;
};

} // namespace EtcdRegistry
