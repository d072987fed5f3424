// SPDX-License-Identifier: MIT
#pragma once

#include "base/workers.h"
#include "model/edit/editlog.h"
#include "model/edit/editplan.h"
#include "model/edit/writeguard.h"
#include "model/rows/past.h"

#include <QObject>

namespace EtcdRegistry {

class Registry;

/// Edits, moves, weights, drains and restores instances. Every write is a compare-and-swap that
/// keeps the lease, and is recorded in the EditLog before it is sent. Lives in the thread of its
/// Registry and WriteGuard, which must outlive it; the disk is used from another thread.
class Editor : public QObject
{
    Q_OBJECT
public:
    Editor(Registry &registry, WriteGuard &guard);

    /// Until it is called, edits are kept in memory. Null: the cluster's log is not known yet, and
    /// drains are refused.
    void setLog(std::shared_ptr<EditLog> log);
    const std::shared_ptr<EditLog> &log() const { return m_log; }
    bool isApplying() const { return m_runs > 0; }
    const Edits &edits() const { return m_edits; } ///< as they were read or written last

    QFuture<Result<EditSurvey>> survey(const QList<Instance> &instances);
    QFuture<Result<EditPlan>> plan(const EditRequest &request);
    /// Carries out the planned steps one after the other, until one fails. In the result none is
    /// Planned, and the warnings are about edits that could not be stored. Nothing is written if a
    /// drain would delete a key that could not be put back.
    QFuture<EditPlan> apply(EditPlan plan, Consent consent);

    /// Stores edits that the caller is about to write itself. Call settle() afterwards.
    QFuture<Result<void>> record(const Edits &pending);
    /// Marks the first `done` of them as written, leaves the next `uncertain` ones pending, and
    /// forgets the rest. The first `done` replace the stored ones.
    void settle(const Edits &pending, qsizetype done, qsizetype uncertain = 0);
    QFuture<Result<void>> reload();
    QFuture<Result<void>> changeLog(const std::function<void(Edits &edits)> &change);

Q_SIGNALS:
    void logReplaced();
    void editsChanged();
    void moved(const QString &oldKey, const EtcdRegistry::OwnExit &exit);
    void applied(const EtcdRegistry::EditStep &step); ///< or possibly applied, if it has Failed
    void overwritten(const EtcdRegistry::Edit &edit); ///< once for each; see EditWatch

private:
    struct Run;

    QFuture<Result<void>> useLog(const std::function<Result<Edits>(EditLog &log)> &use);
    void setEdits(const Edits &edits);
    QFuture<bool> isLoggedEdit(const Entry &found); ///< see EditCheck
    QFuture<Result<EditSurvey>> readFormerSiblings(const Result<EditSurvey> &survey,
                                                   const QList<Instance> &instances);
    QFuture<Result<EditSurvey>> finishSurvey(const Result<EditSurvey> &survey);
    QFuture<void> testRestoring(const std::shared_ptr<Run> &run, qsizetype index);
    void recordAndApply(const std::shared_ptr<Run> &run);
    void applyNext(const std::shared_ptr<Run> &run);
    void finishRun(const std::shared_ptr<Run> &run);

    Registry &m_registry;
    WriteGuard &m_guard;
    std::shared_ptr<EditLog> m_log = std::make_shared<EditLog>();
    Edits m_edits;
    QSet<QString> m_recognised; ///< the edits that isLoggedEdit() has used up
    int m_runs = 0;
    Workers m_worker{1};
};

} // namespace EtcdRegistry
