// SPDX-License-Identifier: MIT
#pragma once

#include "cluster/detection.h"
#include "cluster/keysurvey.h"

#include <QSet>

namespace EtcdRegistry {

/// Finds registries in the v3 store, from a KeySurvey and a bounded sample of values. Counts beyond
/// what was read are estimates. For one look(); it must outlive the future, and `first` outlive it.
class DetectionV3 : public QObject
{
public:
    explicit DetectionV3(Connection &first);

    /// hints: entries with values that count as samples, even if the survey skips them.
    QFuture<Result<Detection::Found>> look(const QList<Entry> &hints = {});
    qint64 revision() const { return m_overview.revision; } ///< when the search began

private:
    struct Winner
    {
        CandidatePtr candidate;
        QSet<QString> prefixes; ///< its root or, without one, the subtrees in which it won
    };

    QFuture<Result<void>> readValues(const QStringList &keys);
    QStringList samples();
    void vote();
    QList<Entry> entriesBelow(const QString &prefix) const;
    QStringList undecidedKeys() const;
    FoundRegistry counted(const Winner &winner) const;
    Detection::Found result() const;

    Connection m_connection;
    KeySurvey m_survey;
    KeySurvey::Overview &m_overview;
    QMap<QString, Entry> m_values;
    QMap<RegistryId, Winner> m_winners;
};

} // namespace EtcdRegistry
