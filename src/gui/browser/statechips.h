// SPDX-License-Identifier: MIT
#pragma once

#include "model/rows/row.h"

#include <QButtonGroup>
#include <QWidget>

namespace EtcdRegistry {

class Chip;

/// Filters the instances by state: one chip for each state that needs attention, and one for all.
/// Exactly one chip is chosen; a click on it leads back to all.
class StateChips : public QWidget
{
    Q_OBJECT
public:
    explicit StateChips(QWidget *parent = nullptr);

    void setCounts(const StateCounts &counts);
    void fit(int width);     ///< in pixels; the least important chips lose their names first
    void setPale(bool pale); ///< see Chip::setPale()
    bool has(InstanceState state) const;
    void choose(std::optional<InstanceState> state);
    std::optional<InstanceState> chosen() const { return m_chosen; }

Q_SIGNALS:
    void chosenByUser(std::optional<EtcdRegistry::InstanceState> state);

private:
    QButtonGroup m_group;
    QList<Chip *> m_chips;
    std::optional<InstanceState> m_chosen;
};

} // namespace EtcdRegistry
