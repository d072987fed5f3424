// SPDX-License-Identifier: MIT
#pragma once

#include "base/workers.h"
#include "model/compare/instancecomparison.h"

#include <QTimer>
#include <QWidget>

class QLabel;

namespace EtcdRegistry {

class DifferenceList;
class DocumentView;
class FieldMessage;
class Session;

/// Shows instances of one service as one: the fields that differ, and what all share. It follows
/// their changes, and keeps the last known value of one that goes. The session must outlive it.
class ComparisonView : public QWidget
{
    Q_OBJECT
public:
    explicit ComparisonView(Session &session, QWidget *parent = nullptr);
    ~ComparisonView() override;

    const Rows &rows() const { return m_rows; }
    void setRows(const Rows &rows); ///< they are compared in a thread; empty: it shows nothing
    DocumentView &document() const { return *m_shared; }
    void takeFocus(Qt::FocusReason reason);

    QString summary() const; ///< how many fields differ, and how many instances are in trouble
    std::optional<InstanceState> worstState() const; ///< no value: not known yet

Q_SIGNALS:
    void summaryChanged();
    void chosen(const EtcdRegistry::Rows &rows); ///< those with the value that the user clicked

private:
    struct Outcome
    {
        Rows rows; ///< as they are now
        StateCounts counts;
        std::optional<InstanceComparison> comparison{}; ///< no value: no document has changed
    };

    static Outcome outcomeOf(Rows rows, const Rows &registered, const QSet<InstanceId> &ours,
                             bool isNew, const std::atomic<bool> &isCancelled);
    void compare();
    void display(const InstanceComparison &comparison);

    Session &m_session;
    DifferenceList *m_list;
    QLabel *m_caption;
    DocumentView *m_shared;
    FieldMessage *m_note;
    Rows m_rows;
    std::optional<Outcome> m_outcome; ///< of m_rows
    int m_differingCount = 0;
    QTimer m_refreshTimer;
    QTimer m_clearTimer; ///< the previous instances stay for a moment, so that nothing flickers
    std::shared_ptr<std::atomic<bool>> m_isCancelled; ///< of the running job; null: there is none
    Workers m_workers{1};
};

} // namespace EtcdRegistry
