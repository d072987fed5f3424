// SPDX-License-Identifier: MIT
#pragma once

#include "model/rows/instancestate.h"

#include <QAbstractButton>

#include <optional>

namespace EtcdRegistry {

/// A button that filters instances by a state, and shows how many are in it. Without a state it is
/// the button "All". It keeps the width of the largest number, so that none moves under the
/// pointer.
class Chip : public QAbstractButton
{
    Q_OBJECT
public:
    explicit Chip(std::optional<InstanceState> state, QWidget *parent = nullptr);

    std::optional<InstanceState> state() const { return m_state; }
    void setCount(int count);
    bool wasAlwaysZero() const { return m_largest == 0; }
    void setCompact(bool compact); ///< whether to leave out the name of the state
    void setPale(bool pale);       ///< whether the count was so once, and is not known now

    int widthFor(bool compact) const;
    QSize sizeHint() const override;

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    void updateText();
    QString textFor(int count, bool compact) const;

    std::optional<InstanceState> m_state;
    int m_count = 0;
    int m_largest = 0;
    bool m_compact = false;
    bool m_isPale = false;
};

} // namespace EtcdRegistry
