// SPDX-License-Identifier: MIT
#pragma once

#include "cluster/keysurvey.h"

#include <QTimer>

namespace EtcdRegistry {

/// Decides when a KeySurvey is worth repeating, by polling the number of keys in a few parts of the
/// store. A watch would download every write instead. Parts that keep changing to no effect are
/// left to a periodic survey, so the traffic has a bound whatever other programs do. The connection
/// must be open, and outlive it.
class KeyCounts : public QObject
{
    Q_OBJECT

public:
    explicit KeyCounts(Connection &connection);

    /// hadNews: the survey found something that the previous one did not.
    void start(const KeySurvey::Overview &overview, bool hadNews);
    void stop();

Q_SIGNALS:
    void surveyDue(); ///< once for each start()

private:
    void poll();
    QFuture<QList<Result<Listing>>> countParts(qint64 revision);
    void compare(const QList<Result<Listing>> &counted);

    Connection &m_connection;
    std::unique_ptr<QObject> m_requests;
    QList<KeyRange> m_parts;
    QList<qint64> m_counts; ///< of the parts at the survey's revision; empty: not read yet
    qint64 m_revision = 0;  ///< at which these counts last held
    QHash<QByteArray, int> m_triggers; ///< surveys that a part has caused, by its first key
    int m_futileSurveys = 0;
    BootClock::time_point m_due;
    QTimer m_timer;
};

} // namespace EtcdRegistry
