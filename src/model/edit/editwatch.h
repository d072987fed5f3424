// SPDX-License-Identifier: MIT
#pragma once

#include "live/liveinstance.h"
#include "model/edit/editplan.h"
#include "model/rows/rowoverlay.h"

#include <QFuture>
#include <QObject>
#include <QTimer>

namespace EtcdRegistry {

class Editor;

/// Follows what becomes of edits and drains, including those of other processes: marks those that
/// an owner has overwritten, and knows which instances are drained. It queries etcd only about
/// instances with an open edit. Lives in the thread of its Editor, which must outlive it.
class EditWatch : public QObject
{
    Q_OBJECT
public:
    explicit EditWatch(Editor &editor);

    QFuture<void> start(); ///< reviews all open drains; call it when the editor has its log
    void notice(const QList<Change> &changes);

    QList<DrainedInstance> drained() const;
    const QString &error() const { return m_error; } ///< why the log can't be read; empty: it can

Q_SIGNALS:
    void changed(); ///< drained() or error() may have

private:
    QFuture<void> review(bool coversAllDrains);
    QFuture<void> judge(const QList<Instance> &instances, const EditSurvey &survey);
    void schedule(std::chrono::milliseconds delay);

    Editor &m_editor;
    QSet<InstanceId> m_touched; ///< changed since the last review
    QSet<qint64> m_endedLeases;
    QSet<QString> m_setAside;   ///< edit IDs; see EditSurvey
    QSet<QString> m_leftBehind; ///< edit IDs; see EditSurvey
    QString m_error;
    QTimer m_timer;
};

} // namespace EtcdRegistry
