// SPDX-License-Identifier: MIT
#pragma once

#include "demo/demoeffect.h"
#include "model/journal/journalentry.h"

#include <QHash>
#include <QObject>

namespace EtcdRegistry {

class Session;

/// Notices when that which was begun in a demo session can be seen in this window. It goes by the
/// journal's entries since then, the rows, the nodes and the freshness, so it tells what the
/// program has found out by itself. Must not outlive the session.
class Sightings : public QObject
{
    Q_OBJECT
public:
    explicit Sightings(Session &session, QObject *parent = nullptr);

    void expect(const DemoEffect &effect); ///< it begins: only what is seen from now on counts
    void forget() { m_expected.clear(); }  ///< all that was begun

Q_SIGNALS:
    void seen(const QString &effect); ///< by its id; once for each expect()

private:
    void append(const QList<JournalEntry> &entries);
    void look();

    Session &m_session;
    struct Expected
    {
        DemoEffect effect;
        QDateTime since;
    };
    QHash<QString, Expected> m_expected; ///< effects that were not seen yet, by their ids
    QList<JournalEntry> m_entries;       ///< the latest, the oldest first
};

} // namespace EtcdRegistry
