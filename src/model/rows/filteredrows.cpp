// SPDX-License-Identifier: MIT
#include "model/rows/filteredrows.h"

#include "base/parallel.h"

#include <algorithm>

namespace EtcdRegistry {

bool acceptsAbsent(const InstanceFilter &filter, const StateFilter &state,
                   const InstancePtr &instance)
{
    return (!state || state == StateFilter(InstanceState::Down))
           && filter.matches({LiveInstance{.instance = instance}, InstanceState::Down});
}

bool acceptsAbsent(const InstanceFilter &filter, const StateFilter &state, const ServiceId &service)
{
    const Instance names{
        .nameSpace = service.nameSpace, .service = service.name, .registry = service.registry};
    return acceptsAbsent(filter, state, std::make_shared<const Instance>(names));
}

void FilteredRows::apply(const RowsUpdatePtr &update)
{
    m_changes.request([this, update] {
        if (update->movesRows() && !m_filter.isEmpty())
            moveMatches(*update);
        m_update = update;
        filterChangedRows(update->added);
        filterChangedRows(update->changed);
        Q_EMIT updated(*update);
    });
}

StateCounts FilteredRows::counts(const Scope &scope) const
{
    StateCounts counts;
    for (const ServiceCounts &each : services()) {
        if (!scope.nameSpace || scope.contains(each.id()))
            counts += each.counts;
    }
    return counts;
}

void FilteredRows::setFilter(const InstanceFilter &filter)
{
    m_changes.request([this, filter] {
        if (m_filter == filter)
            return;
        m_job.stop();
        m_filter = filter;
        m_matches.resize(filter.isEmpty() ? 0 : size_t(rows().size()), {.passes = true});
        for (Match &match : m_matches)
            match.stage = Match::Stage::Waiting;
        Q_EMIT filterChanged();
        if (filterWaitingRows())
            Q_EMIT matchesChanged();
    });
}

void FilteredRows::setStateFilter(StateFilter state)
{
    m_changes.request([this, state] {
        if (std::exchange(m_state, state) == state)
            return;
        Q_EMIT filterChanged();
        Q_EMIT matchesChanged();
    });
}

std::vector<char> FilteredRows::matches(const Scope &scope) const
{
    std::vector<char> matches(rows().size());
    int next = 0;
    for (const ServiceCounts &service : services()) {
        const int first = std::exchange(next, next + service.counts.rows());
        if (scope.nameSpace && !scope.contains(service.id()))
            continue;
        for (int row = first; row < next; ++row)
            matches[row] = char(passes(row, service));
    }
    return matches;
}

std::vector<int> FilteredRows::matchCounts() const
{
    std::vector<int> counts;
    if (!m_state && m_filter.isEmpty())
        return counts;
    int row = 0;
    for (const ServiceCounts &service : services()) {
        int count = 0;
        bool isWanted =
            service.counts.rows() == 0 && acceptsAbsent(m_filter, m_state, service.id());
        for (const int end = row + service.counts.rows(); row < end; ++row) {
            if (passes(row, service)) {
                isWanted = true;
                count += rows()[row].state != InstanceState::Down ? 1 : 0;
            }
        }
        counts.push_back(isWanted ? count : noMatch);
    }
    return counts;
}

void FilteredRows::setPaused(const Rows &paused)
{
    m_changes.request([this, paused] {
        const auto idOfRow = [](const Row &row) { return row.instance->id(); };
        if (std::ranges::equal(m_paused, paused, {}, idOfRow, idOfRow))
            return;
        m_paused = paused;
        Q_EMIT matchesChanged();
    });
}

Rows FilteredRows::expiredRows(const Scope &scope) const
{
    const auto isBefore = [](const Row &a, const Row &b) {
        return clusterLess(*a.instance, *b.instance);
    };
    Rows expired;
    std::ranges::copy_if(m_paused, std::back_inserter(expired), [&](const Row &row) {
        return !m_state && scope.contains(*row.instance) && m_filter.matches(row)
               && !std::binary_search(rows().begin(), rows().end(), row, isBefore);
    });
    return expired;
}

bool FilteredRows::passes(int row, const ServiceCounts &service) const
{
    if (!m_matches.empty() && !m_matches[row].passes)
        return false;
    if (!m_state)
        return true;
    const auto *state = std::get_if<InstanceState>(&*m_state);
    if (!state)
        return m_state == StateFilter(stateOf(service));
    const Row &each = rows()[row];
    return *state == InstanceState::Down
               ? service.counts.downServices > 0
                     && (each.state == *state || !isInTraffic(*each.instance))
               : each.state == *state;
}

bool FilteredRows::needsJob(size_t rowCount) const
{
    return rowCount > RowJob::maxInlineRows && rows().size() >= RowJob::minRows;
}

void FilteredRows::moveMatches(const RowsUpdate &update)
{
    m_job.track(update.newIndexes);
    std::vector<Match> matches(update.rows.size());
    for (size_t row = 0; row < update.newIndexes.size(); ++row) {
        if (const int now = update.newIndexes[row]; now >= 0)
            matches[now] = m_matches[row];
    }
    m_matches = std::move(matches);
}

void FilteredRows::filterChangedRows(const std::vector<int> &changed)
{
    if (m_filter.isEmpty())
        return;
    const bool isDeferred = needsJob(changed.size());
    for (const int row : changed) {
        if (isDeferred)
            m_matches[row].stage = Match::Stage::Waiting;
        else
            m_matches[row] = {m_filter.matches(rows()[row]), Match::Stage::Known};
    }
    if (isDeferred && !m_job.isRunning())
        filterWaitingRows();
}

/// Returns whether that is done. If not, a job does it, and then emits matchesChanged().
bool FilteredRows::filterWaitingRows()
{
    std::vector<int> waiting;
    for (size_t row = 0; row < m_matches.size(); ++row) {
        if (m_matches[row].stage == Match::Stage::Waiting)
            waiting.push_back(int(row));
    }
    if (!needsJob(waiting.size())) {
        for (const int row : waiting)
            m_matches[row] = {m_filter.matches(rows()[row]), Match::Stage::Known};
        return true;
    }
    for (const int row : waiting)
        m_matches[row].stage = Match::Stage::InJob;

    const auto work = [waiting, all = rows(), filter = m_filter](const std::stop_token &stop) {
        std::vector<char> passes(waiting.size());
        constexpr qsizetype chunkSize = 1000;
        const qsizetype count = std::ssize(waiting);
        const auto filterChunk = [&](qsizetype chunk) {
            const InstanceFilter own = filter.unshared();
            const qsizetype end = std::min((chunk + 1) * chunkSize, count);
            for (qsizetype i = chunk * chunkSize; i < end && !stop.stop_requested(); ++i) {
                InstanceFilter::fetchAhead(all, waiting[i]);
                passes[i] = char(own.matches(all[waiting[i]]));
            }
        };
        inParallel((count + chunkSize - 1) / chunkSize, filterChunk, 1);
        return passes;
    };
    m_job.start(rows().size(), work, [this, waiting](const std::vector<char> &passes) {
        for (size_t i = 0; i < waiting.size(); ++i) {
            const int row = m_job.currentIndex(waiting[i]);
            if (row >= 0 && m_matches[row].stage == Match::Stage::InJob)
                m_matches[row] = {passes[i] != 0, Match::Stage::Known};
        }
        filterWaitingRows();
        m_changes.run([this] { Q_EMIT matchesChanged(); });
    });
    return false;
}

} // namespace EtcdRegistry
