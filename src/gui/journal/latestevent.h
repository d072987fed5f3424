// SPDX-License-Identifier: MIT
#pragma once

#include "gui/widgets/elidedlabel.h"

#include <QDateTime>
#include <QHash>

namespace EtcdRegistry {

class Session;
struct JournalEntry;

/// The line that a folded journal shows. A document that keeps changing appears only once, so that
/// it does not hide every other event. The session must outlive it.
class LatestEvent : public ElidedLabel
{
    Q_OBJECT
public:
    LatestEvent(Session &session, QWidget *parent);

private:
    void add(const QList<JournalEntry> &entries);
    bool isRepeatedChange(const JournalEntry &entry);

    const Session &m_session;
    QHash<QString, QDateTime> m_changes; ///< the latest one of each key
};

} // namespace EtcdRegistry
