// SPDX-License-Identifier: MIT
#pragma once

#include "model/session/alerts.h"

#include <QPointer>
#include <QTimer>

#include <map>

namespace EtcdRegistry {

class SessionPage;

/// Shows alerts as desktop notifications. Alerts that follow each other closely update one
/// notification, which has the latest state of each service and cluster. A click raises the window,
/// and shows the worst of them. GUI thread.
class Notifier : public QObject
{
    Q_OBJECT
public:
    static constexpr std::chrono::seconds delay{2};     ///< to collect alerts before each message
    static constexpr std::chrono::seconds burstGap{30}; ///< without an alert; ends a burst

    explicit Notifier(QObject *parent = nullptr);

    void add(SessionPage *page, const Alert &alert);

Q_SIGNALS:
    void posted(const QString &title, const QString &text); ///< plain text
    void failed(const QString &message);                    ///< the desktop did not accept it
    void pageRequested(EtcdRegistry::SessionPage *page);    ///< its tab is to be selected

private:
    struct Entry : Alert
    {
        QPointer<SessionPage> page;
    };

    QStringList lines() const;
    void post();
    void open(const Entry &entry);

    std::map<std::pair<QString, QString>, Entry> m_burst; ///< by cluster and service
    uint m_notification = 0; ///< the desktop's ID for this burst; 0: none yet
    QTimer m_delay;
    QTimer m_gap;
};

} // namespace EtcdRegistry
