// SPDX-License-Identifier: MIT
#pragma once

#include "model/rows/verdict.h"

#include <QWidget>

#include <array>

class QPushButton;

namespace EtcdRegistry {

class Session;
class SignLabel;

/// One line for each of a session's worst causes. It takes no room while there is none. The session
/// must outlive it.
class CauseBar : public QWidget
{
    Q_OBJECT

public:
    explicit CauseBar(Session &session, QWidget *parent = nullptr);

Q_SIGNALS:
    void opened(const EtcdRegistry::Cause &cause);

private:
    struct Line
    {
        QWidget *frame = nullptr;
        SignLabel *text = nullptr;
        QPushButton *dismiss = nullptr;
    };

    void refresh();

    Session &m_session;
    std::array<Line, 3> m_lines;
};

} // namespace EtcdRegistry
