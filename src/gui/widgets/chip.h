// SPDX-License-Identifier: MIT
#pragma once

#include "model/rows/filteredrows.h"

#include <QAbstractButton>

namespace EtcdRegistry {

/// A button that filters by the state of instances or services, and shows how many are in it.
class Chip : public QAbstractButton
{
    Q_OBJECT
public:
    explicit Chip(StateFilter::value_type state, QWidget *parent = nullptr);

    const StateFilter::value_type &state() const { return m_state; }
    void setCount(int count);
    int count() const { return m_count; }
    void setCompact(bool compact); ///< whether the sign of the state replaces its name
    void setPale(bool pale);       ///< whether the count was so once, and is not known now

    int widthFor(bool compact) const;
    QSize sizeHint() const override;

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    QString textFor(bool compact) const;

    StateFilter::value_type m_state;
    InstanceState m_sign = signOf(ServiceState::Degraded);
    int m_count = 0;
    bool m_compact = false;
    bool m_isPale = false;
};

} // namespace EtcdRegistry
