// SPDX-License-Identifier: MIT
#pragma once

#include "model/journal/journalentry.h"
#include "model/rows/registrytitles.h"

#include <QElapsedTimer>
#include <QSet>
#include <QTimer>
#include <QWidget>

#include <array>

namespace EtcdRegistry {

class WallLine;

/// The last entries of the journal as captions, the newest at the bottom. They can be read for a
/// while, and fade.
class Captions : public QWidget
{
    Q_OBJECT
public:
    explicit Captions(QWidget *parent);

    /// Where much happens, only the last ones are shown. Heartbeats never are, and a changed
    /// document displaces no other caption.
    void add(const QList<JournalEntry> &entries, const RegistryTitles &titles);
    /// Whether it is a minor change of time stamps or counters, or of fields that have had one
    /// before. Remembers them. The journal has no entries for which isNoise() is true.
    bool isHeartbeat(const JournalEntry &entry);
    void note(const QString &action); ///< acknowledges what the presenter has started
    void setMasked(bool isMasked);
    void setMoving(bool isMoving) { m_isMoving = isMoving; } ///< else they go without fading

private:
    struct Caption
    {
        JournalEntry entry;
        QElapsedTimer since;
        QString note{}; ///< instead of the entry
    };

    void show();

    std::array<WallLine *, 3> m_lines;
    QList<Caption> m_captions;                     ///< the oldest first
    QList<JournalEntry> m_waiting;                 ///< to be shown as soon as the lines may change
    QElapsedTimer m_changed;                       ///< since the lines have changed
    QTimer m_timer;                                ///< runs while there are captions
    QHash<QString, QSet<QString>> m_changedFields; ///< by key
    RegistryTitles m_titles;
    bool m_isMasked = false;
    bool m_isMoving = true;
};

} // namespace EtcdRegistry
