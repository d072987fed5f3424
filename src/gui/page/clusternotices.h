// SPDX-License-Identifier: MIT
#pragma once

#include "gui/widgets/noticebar.h"
#include "holding/registration.h"

#include <QObject>
#include <QPointer>
#include <QSet>
#include <QUrl>

namespace EtcdRegistry {

class Session;

/// Shows the session's errors in the page's notice bar while they last. A node of another cluster,
/// a rebuilt cluster or a contested registration is reported there once. The Banner has the state
/// of the nodes.
class ClusterNotices : public QObject
{
    Q_OBJECT
public:
    ClusterNotices(Session &session, NoticeBar *bar, QObject *parent);
    ~ClusterNotices() override;

Q_SIGNALS:
    void nodesRequested(); ///< the user wants to see the nodes
    void journalRequested();
    void signInRequested();

private:
    void showErrors();
    void lookAtNodes();
    void lookAtOurs(const QList<Registration> &registrations);

    Session &m_session;
    QPointer<NoticeBar> m_bar;
    QSet<QUrl> m_strangers;   ///< nodes of another cluster that were reported
    QSet<qint64> m_contested; ///< registrations that were reported
};

} // namespace EtcdRegistry
