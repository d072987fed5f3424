// SPDX-License-Identifier: MIT
#pragma once

#include <QButtonGroup>
#include <QFrame>

class QBoxLayout;

namespace EtcdRegistry {

/// Buttons of which exactly one is selected: a vertical rail with icons, or a horizontal row.
class ViewSwitch : public QFrame
{
    Q_OBJECT
public:
    explicit ViewSwitch(Qt::Orientation orientation, QWidget *parent = nullptr);

    /// `id` is the button's object name. The first button starts selected.
    void add(const QString &id, const QString &text, const QIcon &icon = {});
    QAbstractButton *button(int index) const { return m_buttons.button(index); }
    int current() const { return m_buttons.checkedId(); }
    void setCurrent(int index); ///< ignores an index that is out of range

Q_SIGNALS:
    void currentChanged(int index);

private:
    QButtonGroup m_buttons;
    QBoxLayout *m_layout;
};

} // namespace EtcdRegistry
