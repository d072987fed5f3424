// SPDX-License-Identifier: MIT
#pragma once

#include "cluster/detection.h"
#include "cluster/keysurvey.h"
#include "cluster/valuesampler.h"

#include <QSet>

namespace EtcdRegistry {

/// Finds registries in the v3 store, from a KeySurvey and a bounded sample of values. Counts beyond
/// what was read are estimates. One look() at a time; it must outlive the future, and `first`
/// outlive it.
class DetectionV3 : public QObject
{
public:
    explicit DetectionV3(Connection &first, std::optional<QuickSearch> quick = {});

    QFuture<Result<Detection::Found>> look(); ///< at the current revision
    /// Runs the survey, and searches at its revision.
    QFuture<Result<Detection::Found>> look(std::unique_ptr<KeySurvey> survey);
    /// Later looks read no value of a native instance, and so need not report that registry. No
    /// other layout can claim such a key.
    void skipNativeInstances() { m_skipsNative = true; }
    KeySurvey::Overview takeOverview()
    {
        return std::exchange(m_overview, {});
    } ///< of the last look()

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
    QStringList savedLayoutKeys() const;
    QStringList undecidedKeys() const;
    FoundRegistry counted(const Winner &winner, QSet<QString> &ownKeys) const;
    Detection::Found result() const;

    Connection m_connection;
    const std::optional<QuickSearch> m_quick;
    std::unique_ptr<KeySurvey> m_survey;
    KeySurvey::Overview m_overview;
    ValueSampler m_sampler;
    const QMap<QString, Entry> &m_values = m_sampler.values();
    QMap<RegistryId, Winner> m_winners;
    bool m_skipsNative = false;
};

} // namespace EtcdRegistry
