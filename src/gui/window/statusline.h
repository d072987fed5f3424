// SPDX-License-Identifier: MIT
#pragma once

#include <QStatusBar>
#include <QTimer>

class QLabel;
class QPushButton;

namespace EtcdRegistry {

class Session;
class SignLabel;

/// Shows at the left how fresh the data in the window is, and at the right which node answers.
class StatusLine : public QStatusBar
{
    Q_OBJECT
public:
    explicit StatusLine(QWidget *parent = nullptr);

    void show(Session &session);
    void tell(const QString &message);       ///< for a few seconds, beside the state
    void setScenarioRunning(bool isRunning); ///< whether to offer to stop it

Q_SIGNALS:
    void retryRequested();
    void stopRequested(); ///< the scenario

private:
    SignLabel *m_sign;
    QLabel *m_freshness;
    QLabel *m_message;
    QTimer m_messageTimer;
    QPushButton *m_retry;
    QPushButton *m_stop;
    QLabel *m_cluster;
};

} // namespace EtcdRegistry
