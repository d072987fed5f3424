// SPDX-License-Identifier: MIT
#pragma once

#include "model/document/textrange.h"

#include <QWidget>

#include <functional>

class QKeyEvent;
class QLabel;
class QLineEdit;
class QToolButton;

namespace EtcdRegistry {

/// Searches a text as the user types, in any letter case. It is hidden until Ctrl+F; Enter and F3
/// go to the next match, with Shift to the previous one, and Escape closes it. The current match is
/// the one that is selected in the text.
class SearchBar : public QWidget
{
    Q_OBJECT
public:
    /// The text to search, in whose positions the ranges are.
    struct Target
    {
        QWidget *widget = nullptr; ///< gets the focus back
        std::function<QString()> text;
        std::function<TextRange()> selection;
        std::function<void(TextRange)> select;
    };

    explicit SearchBar(Target target, QWidget *parent = nullptr);

    /// Takes the search keys, even from a window's shortcuts, while the focus is inside `area`.
    void listenTo(QWidget *area);
    void open();
    void refresh();   ///< the text has changed; the selection stays
    void showCount(); ///< the selection has changed
    const TextRanges &matches() const { return m_matches; }

Q_SIGNALS:
    void matchesChanged();

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    std::function<void()> actionOf(const QKeyEvent &key);
    void step(int direction); ///< 0: to the first match from the selection on
    void finish();

    Target m_target;
    QLineEdit *m_field;
    QLabel *m_count;
    QList<QToolButton *> m_steps;
    TextRanges m_matches;
};

} // namespace EtcdRegistry
