// SPDX-License-Identifier: MIT
#pragma once

#include "model/rows/comparerows.h"
#include "model/rows/rowjob.h"

#include <QTimer>

namespace EtcdRegistry {

/// Keeps the order of all rows, so that another scope or filter takes only a walk over integers.
/// Many rows are sorted in other threads, and updates that arrive meanwhile are merged into the
/// result. Needs an event loop in its thread.
class RowSorter : public QObject
{
    Q_OBJECT
public:
    explicit RowSorter(const Rows &rows);

    void apply(const RowsUpdate &update); ///< without changed()
    const Rows &rows() const { return m_rows; }
    const std::vector<int> &sorted() const { return m_sorted; } ///< indexes into rows()

    void setOrder(const RowOrder &order);
    const RowOrder &order() const { return m_order; }
    /// While held, rows keep their places even if the values that they are sorted by change.
    /// Otherwise they move at most once a second.
    void setHeld(bool isHeld);
    bool isSorting() const { return m_job.isRunning(); } ///< changed() follows

Q_SIGNALS:
    void changed();

private:
    enum class Reason : quint8 { User, Update }; ///< the user's order applies to held rows too

    bool sort(Reason reason);
    void sortIfStale();
    void takeSorted(const std::vector<int> &sorted);
    void insert(std::vector<int> added);

    Rows m_rows;
    RowOrder m_order;
    std::vector<int> m_sorted;
    bool m_isHeld = false;
    bool m_isStale = false; ///< m_sorted may be out of order
    QTimer m_pause;         ///< runs after sorting, until rows may move again
    RowJob m_job;
};

} // namespace EtcdRegistry
