// SPDX-License-Identifier: MIT
#pragma once

#include <QList>
#include <QObject>
#include <QStringList>
#include <QTimer>

namespace EtcdRegistry {

class InstanceDelegate;
class InstanceModel;
class Session;
class TableView;

/// Keeps up to date what changes with time in the table of instances: countdowns and ages with each
/// tick of the session, the fading background of changed rows 25 times a second, and whether the
/// cluster is heard at all. Repaints only cells that look different than before. Must not outlive
/// the objects that it is given.
class InstanceTimes : public QObject
{
    Q_OBJECT
public:
    InstanceTimes(TableView &table, InstanceModel &model, InstanceDelegate &delegate,
                  const Session &session, QObject *parent);

    void show(); ///< the times as they are now
    /// Sets whether rows that have changed flash: their background lights up and fades. They never
    /// do where the desktop asks for less motion.
    void setFlashing(bool flashing);

private:
    /// What changes with time in a visible row. While it stays equal, nothing is repainted.
    struct Times
    {
        QStringList texts;
        int bar = 0; ///< pixels
        double freshness = 0;

        bool operator==(const Times &) const = default;
    };

    Times timesOf(int row) const;
    void updateFlashing();

    TableView &m_table;
    InstanceModel &m_model;
    InstanceDelegate &m_delegate;
    const Session &m_session;
    QList<int> m_timedColumns;
    QTimer m_fadeTimer;   ///< runs while a row in sight fades
    QList<Times> m_times; ///< of the visible rows, as painted last
    int m_firstTime = -1; ///< the row of the first of m_times; -1: rows have changed since
    bool m_flashing = true;
    bool m_motionIsReduced = false; ///< by the desktop
};

} // namespace EtcdRegistry
