// SPDX-License-Identifier: MIT
#include "cluster/pastdetection.h"

#include "cluster/pastbudget.h"
#include "layout/nativelayout.h"

#include <algorithm>
#include <cmath>
#include <numeric>

namespace EtcdRegistry {

constexpr qint64 countedKeysPerCost = 50;
/// The first samples lie at both ends and in the middle, and so show how large the store has been.
constexpr qsizetype looksBeforeReadAhead = 3;

QList<qint64> pastRevisionSamples(const Backlog &backlog)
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

qint64 surveyCost(const KeySurvey::Overview &overview)
{
    qint64 cost = overview.keys.size();
    for (const auto &counts : {overview.skipped, overview.programs})
        cost += std::accumulate(counts.begin(), counts.end(), qint64(0)) / countedKeysPerCost;
    return cost;
}

PastDetection::PastDetection(Connection &first)
    : m_connection(Api::V3, first)
    , m_detection(first)
{}

QFuture<Result<void>> PastDetection::run(qint64 revision, const QList<RegistryId> &known)
{
    noteKnown(known);
    m_revisions = {revision};
    return m_connection.open()
           | then(this,
                  [this, revision](const Result<Cluster> &opened) {
                      if (!opened)
                          return ready(Result<void>(opened.error()));
                      return revision > 0 ? ready(Result<void>()) : chooseRevisions();
                  })
           | then(this, [this](const Result<void> &chosen) {
                 return chosen ? lookNext() : ready(chosen);
             });
}

QFuture<Result<void>> PastDetection::chooseRevisions()
{
    const auto withReadableKey = [this](const Result<Backlog> &kept) {
        if (kept || kept.error().code != Error::Code::PermissionDenied)
            return ready(kept);
        return m_connection.store().readable()
               | then(this, [this, kept](const Result<QList<KeyRange>> &ranges) {
                     return ranges && !ranges->isEmpty()
                                ? m_connection.pastBudget().keptRevisions(ranges->first().begin)
                                : ready(kept);
                 });
    };
    const auto choose = [this](const Result<Backlog> &kept) -> Result<void> {
        if (!kept)
            return kept.error();
        m_revisions = pastRevisionSamples(*kept);
        return {};
    };
    return m_connection.pastBudget().keptRevisions("/") | then(this, withReadableKey)
           | then(this, choose);
}

std::unique_ptr<KeySurvey> PastDetection::takeSurvey()
{
    auto survey = std::make_unique<KeySurvey>(m_connection, m_revisions.takeFirst());
    if (m_lastOverview)
        survey->adoptPermissions(*m_lastOverview);
    return survey;
}

/// Only key names are read ahead, for as many looks as the budget is likely to allow. The looks
/// themselves take turns, so that each reuses the values that the previous one has read.
void PastDetection::readAhead()
{
    if (m_costs.size() < looksBeforeReadAhead)
        return;
    const qint64 spent = std::accumulate(m_costs.cbegin(), m_costs.cend(), qint64(0));
    const qint64 largest = std::ranges::max(std::as_const(m_costs));
    while (!m_revisions.isEmpty() && spent + std::ssize(m_ahead) * largest <= maxPastSurveyCost)
        m_ahead.emplace_back(takeSurvey())->readAhead();
}

QFuture<Result<void>> PastDetection::lookNext()
{
    if ((m_revisions.isEmpty() && m_ahead.empty())
        || std::accumulate(m_costs.cbegin(), m_costs.cend(), qint64(0)) > maxPastSurveyCost)
        return ready(Result<void>());
    readAhead();
    if (m_ahead.empty())
        m_ahead.push_back(takeSurvey());
    const QFuture<Result<Detection::Found>> look = m_detection.look(std::move(m_ahead.front()));
    m_ahead.pop_front();
    return look | then(this, [this](const Result<Detection::Found> &result) {
               if (!result)
                   return ready(Result<void>(result.error()));
               for (const FoundRegistry &each : result->registries)
                   m_found += each.id();
               noteKnown(m_found);
               m_lastOverview = m_detection.takeOverview();
               m_costs += surveyCost(*m_lastOverview);
               return lookNext();
           });
}

/// Below any other registry, only a key's value shows which layout it has.
void PastDetection::noteKnown(const QList<RegistryId> &registries)
{
    if (registries.contains(nativeLayout().id(Api::V3)))
        m_detection.skipNativeInstances();
}

} // namespace EtcdRegistry
