// SPDX-License-Identifier: MIT
#pragma once

#include <QWidget>

#include <memory>

namespace EtcdRegistry {

class Session;

namespace Ui {
class ShareChoice;
}

/// Asks whether an answer is for everyone on the cluster, and for its comment. At first it is, if a
/// history is shared. The session must outlive it.
class ShareChoice : public QWidget
{
    Q_OBJECT
public:
    explicit ShareChoice(Session &session, QWidget *parent = nullptr);
    ~ShareChoice() override;

    bool isShared() const;
    QString comment() const;
    void followInTabOrder(QWidget *previous); ///< call it once it is in the dialog

Q_SIGNALS:
    void toggled();

private:
    void showState();

    Session &m_session;
    std::unique_ptr<Ui::ShareChoice> m_ui;
};

} // namespace EtcdRegistry
