// SPDX-License-Identifier: MIT
#pragma once

#include <QFrame>

class QLabel;
class QPushButton;

namespace EtcdRegistry {

/// What the tour says, and the buttons that lead through it. In the main window it floats beside
/// what it is about; dialogs are small, and get a row at the top for it.
class TourBubble : public QFrame
{
    Q_OBJECT
public:
    struct Text
    {
        QString step; ///< "Step 3 of 8"
        QString text; ///< rich text
        QString note; ///< plain text; empty: none
        bool hasPrevious = false;
        bool isDone = false;
        bool isOptional = false;
        bool isLast = false;

        bool operator==(const Text &) const = default;
    };

    explicit TourBubble(QWidget &window);

    bool floats() const { return m_floats; }
    void comeAfter(QWidget &target); ///< by the Tab key
    /// Shows the text and has screen readers read it out. When the step is done, Next is
    /// highlighted and takes the focus, so that Enter presses it.
    void say(const Text &text);

Q_SIGNALS:
    void nextRequested();
    void backRequested();
    void endRequested();

protected:
    void keyPressEvent(QKeyEvent *event) override; ///< Escape ends the tour

private:
    bool m_floats;
    Text m_said;
    QLabel *m_step;
    QLabel *m_text;
    QLabel *m_note;
    QPushButton *m_end;
    QPushButton *m_back;
    QPushButton *m_next;
};

} // namespace EtcdRegistry
