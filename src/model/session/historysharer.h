// SPDX-License-Identifier: MIT
#pragma once

#include "model/sharing/answerwriter.h"
#include "model/sharing/publisher.h"
#include "model/sharing/scopesurvey.h"

#include <QDeadlineTimer>
#include <QTimer>

namespace EtcdRegistry {

class Session;

/// Leaves the history of a recording session in etcd, or waits while another recorder does; see
/// docs/guides/team.md. It holds the lock only while it can keep that history up to date. Lives in
/// the session's thread; the session must outlive it.
class HistorySharer : public QObject
{
    Q_OBJECT
public:
    enum class State : quint8 { Starting, Standby, Writing, Failing };

    explicit HistorySharer(Session &session);

    State state() const { return m_state; }
    bool isComplete() const; ///< it or another one is writing, and nothing is left out
    /// Writes what is left and releases the lock. The future finishes also if that fails.
    QFuture<void> stop();

Q_SIGNALS:
    void reported(const QString &news); ///< for the log, in sentences
    /// It can't work with this cluster or user, and has stopped. Only before it has ever worked.
    void refused(const QString &reason);

private:
    using Step = QFuture<Result<void>>;

    bool isSteady();
    void step();
    void conclude(const Result<void> &result);
    QString spaceProblem() const;
    Step release();
    QString conflict() const;
    Step acquire();
    void standBy(const Entry &lock, bool hasSurveyed);
    Step lock();
    Step resume();
    Step shareFormerMarks();
    Step check();
    Step checkLogins();
    Step measureClock();
    Step publish();
    void setWarnings(const QStringList &warnings);
    void renew();
    void setState(State state, const QString &news);

    Session &m_session;
    AnswerWriter m_answers;
    SharedKeys &m_keys;
    ScopeSurvey m_survey;
    State m_state = State::Starting;
    QString m_news;
    QStringList m_warnings;
    QStringList m_uncovered; ///< a standby's warnings at its last survey
    Lease m_lease;
    Entry m_lock; ///< as it was last read
    bool m_hasLock = false;
    bool m_hasWorked = false;
    bool m_isBusy = false;
    bool m_isLast = false;                  ///< the step under way began after stop()
    std::shared_ptr<Publisher> m_publisher; ///< used in the history's thread
    qint64 m_compaction = 0;
    std::optional<qint64> m_exhaustedAt; ///< the compaction since which too much was written
    qint64 m_clockAhead = 0;
    qint64 m_bootedAt;              ///< by the wall clock, so a step of that changes it
    QDeadlineTimer m_nodesOutdated; ///< until then, the nodes' clocks may predate such a step
    qsizetype m_requestBytes = SharedKeys::maxRequestBytes;
    QHash<RegistryId, bool> m_wouldExpose;
    QDeadlineTimer m_steadyFrom{QDeadlineTimer::Forever};
    QDeadlineTimer m_nextCheck;
    std::optional<QPromise<void>> m_stopped;
    QTimer m_timer;
    QTimer m_renewalTimer;
};

} // namespace EtcdRegistry
