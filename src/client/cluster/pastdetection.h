// SPDX-License-Identifier: MIT
#pragma once

#include "cluster/detectionv3.h"

#include <deque>
#include <memory>

namespace EtcdRegistry {

struct Backlog;

/// Revisions at which to look for keys that have gone: dense at both ends, and the most useful
/// first. Stop when the surveys have cost more than maxPastSurveyCost together.
QList<qint64> pastRevisionSamples(const Backlog &backlog);
qint64 surveyCost(const KeySurvey::Overview &overview);
constexpr qint64 maxPastSurveyCost = 4000;

/// Finds the v3 registries that had keys at past revisions, and may have none now. For one run().
/// Lives in the thread of `first`, which must outlive it.
class PastDetection : public QObject
{
public:
    explicit PastDetection(Connection &first);

    /// At one revision or, for 0, at samples back to the compaction: the larger the store, the
    /// fewer. found() may lack those that are `known`.
    QFuture<Result<void>> run(qint64 revision, const QList<RegistryId> &known = {});
    const QList<RegistryId> &found() const { return m_found; }

private:
    QFuture<Result<void>> chooseRevisions();
    std::unique_ptr<KeySurvey> takeSurvey();
    void readAhead();
    QFuture<Result<void>> lookNext();
    void noteKnown(const QList<RegistryId> &registries);

    Connection m_connection;
    DetectionV3 m_detection;
    QList<qint64> m_revisions;                      ///< that have no survey yet
    std::deque<std::unique_ptr<KeySurvey>> m_ahead; ///< the next ones
    std::optional<KeySurvey::Overview> m_lastOverview;
    QList<qint64> m_costs; ///< of each look, in keys read
    QList<RegistryId> m_found;
};

} // namespace EtcdRegistry
