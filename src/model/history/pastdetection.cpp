// SPDX-License-Identifier: MIT
#include "model/history/pastdetection.h"

#include <cmath>

namespace EtcdRegistry {

constexpr qint64 maxPastDetectionCost = 4000;
constexpr qint64 countedKeysPerCost = 50;

/// Dense at both ends, and the most useful first.
static QList<qint64> pastRevisionSamples(const Backlog &backlog)
{
    const qint64 span = backlog.revision - backlog.oldest;
    QList<qint64> samples;
    const auto add = [&](qint64 revision) {
        if (revision > 1 && revision >= backlog.oldest && revision < backlog.revision
            && !samples.contains(revision))
            samples += revision;
    };
    add(backlog.oldest);
    add(backlog.oldest + span / 2);
    for (const double exponent : {0.5, 0.75, 0.25, 0.0, 0.63, 0.38, 0.88}) {
        const qint64 distance = std::llround(std::pow(double(span), exponent));
        add(backlog.revision - distance);
        add(backlog.oldest + distance);
    }
    return samples;
}

PastDetection::PastDetection(Connection &first)
    : m_connection(Api::V3, first)
    , m_detection(first)
{}

QFuture<Result<void>> PastDetection::run(qint64 revision)
{
    m_revisions = {revision};
    if (revision > 0)
        return lookNext();
    const auto withReadableKey = [this](const Result<Backlog> &backlog) {
        if (backlog || backlog.error().code != Error::Code::PermissionDenied
            || !m_connection.storeV3())
            return ready(backlog);
        return m_connection.store().readable()
               | then(this, [this, backlog](const Result<QList<KeyRange>> &ranges) {
                     return ranges && !ranges->isEmpty() ? estimate(ranges->first().begin)
                                                         : ready(backlog);
                 });
    };
    const auto sample = [this](const Result<Backlog> &backlog) {
        if (!backlog)
            return ready(Result<void>(backlog.error()));
        m_revisions = pastRevisionSamples(*backlog);
        return lookNext();
    };
    return m_connection.withStore<Backlog>([this] { return estimate("/"); })
           | then(this, withReadableKey) | then(this, sample);
}

QFuture<Result<void>> PastDetection::lookNext()
{
    if (m_revisions.isEmpty() || m_cost > maxPastDetectionCost)
        return ready(Result<void>());
    return m_detection.look(m_revisions.takeFirst())
           | then(this, [this](const Result<Detection::Found> &result) {
                 if (!result)
                     return ready(Result<void>(result.error()));
                 for (const FoundRegistry &each : result->registries)
                     m_found += each.id();
                 const KeySurvey::Overview overview = m_detection.takeOverview();
                 m_cost += overview.keys.size();
                 for (const auto &counts : {overview.skipped, overview.programs})
                     m_cost += std::accumulate(counts.begin(), counts.end(), qint64(0))
                               / countedKeysPerCost;
                 return lookNext();
             });
}

QFuture<Result<Backlog>> PastDetection::estimate(const QByteArray &key)
{
    return m_connection.pastBudget().estimate(key,
                                              m_connection.transport().pool().order().mid(0, 1));
}

} // namespace EtcdRegistry
