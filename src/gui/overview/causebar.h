// SPDX-License-Identifier: MIT
#pragma once

#include "model/rows/verdict.h"

#include <QTimer>
#include <QWidget>

class QPushButton;

namespace EtcdRegistry {

class NoticeBar;
class Session;

/// One line for each of a session's worst causes, and one for its questions and notes. It takes no
/// room while there is none. The session must outlive it.
class CauseBar : public QWidget
{
    Q_OBJECT

public:
    enum class Lines : quint8 { All, ChangesOnly };

    explicit CauseBar(Session &session, Lines lines = Lines::All, QWidget *parent = nullptr);

Q_SIGNALS:
    void opened(const EtcdRegistry::Cause &cause);

private:
    struct Line
    {
        NoticeBar *bar = nullptr;
        QPushButton *show = nullptr;
        QPushButton *answer = nullptr;
    };

    Line addLine(const QString &name, const QString &show, const QString &answer);
    void refresh();

    Session &m_session;
    QList<Line> m_lines;
    Line m_changes;
    QTimer m_undoOffer; ///< runs after an answer
};

} // namespace EtcdRegistry
