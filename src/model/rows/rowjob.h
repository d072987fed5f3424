// SPDX-License-Identifier: MIT
#pragma once

#include "base/continuation.h"
#include "base/workers.h"

#include <numeric>
#include <stop_token>
#include <vector>

namespace EtcdRegistry {

/// Sorts or filters a copy of the rows in another thread, and tracks where those rows move
/// meanwhile. A new job replaces the running one. Needs an event loop in its thread.
class RowJob
{
public:
    /// Fewer rows need no job: they take a millisecond or two.
    static constexpr qsizetype minRows = 2000;
    /// So many changed rows can be filtered or inserted without a delay that users notice.
    static constexpr size_t maxInlineRows = 500;

    ~RowJob() { stop(); }

    /// Calls `work` with a stop token in another thread, and then `done` with its result in this
    /// one, unless the job was stopped.
    template <typename Work, typename Done>
    void start(qsizetype rowCount, Work work, Done done)
    {
        stop();
        m_stop = std::stop_source();
        m_isRunning = true;
        m_indexes.resize(size_t(rowCount));
        std::iota(m_indexes.begin(), m_indexes.end(), 0);
        const std::stop_token token = m_stop.get_token();
        using Outcome = std::invoke_result_t<Work, std::stop_token>;
        m_worker.run([work = std::move(work), token] { return work(token); })
            | then(&m_worker, [this, done = std::move(done), token](const Outcome &outcome) {
                  if (token.stop_requested())
                      return;
                  m_isRunning = false;
                  done(outcome);
              });
    }

    void stop()
    {
        m_stop.request_stop();
        m_isRunning = false;
        m_indexes.clear();
    }

    bool isRunning() const { return m_isRunning; }

    /// Call it when rows were added or removed. See RowsUpdate::newIndexes.
    void track(const std::vector<int> &newIndexes)
    {
        for (int &index : m_indexes)
            index = index < 0 ? index : newIndexes[index];
    }

    /// The present index of a row that the job started with; -1: it was removed.
    int currentIndex(int row) const { return m_indexes[row]; }

private:
    std::stop_source m_stop;
    std::vector<int> m_indexes;
    bool m_isRunning = false;
    Workers m_worker{1};
};

} // namespace EtcdRegistry
