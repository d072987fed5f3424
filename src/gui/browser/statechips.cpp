// SPDX-License-Identifier: MIT
#include "gui/browser/statechips.h"

#include "gui/style/measures.h"
#include "gui/widgets/chip.h"

#include <QHBoxLayout>

#include <algorithm>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

StateChips::StateChips(QWidget *parent)
    : QWidget(parent)
{
    auto *layout = new QHBoxLayout(this);
    layout->setContentsMargins(Measures::gap(), 0, Measures::gap(), 0);
    layout->setSpacing(Measures::narrowGap());
    using State = std::optional<InstanceState>;
    for (const State &state : {State(), State(InstanceState::Late), State(InstanceState::Expiring),
                               State(InstanceState::NoTtl), State(InstanceState::Broken),
                               State(InstanceState::Down), State(InstanceState::Unchecked)}) {
        auto *chip = new Chip(state, this);
        layout->addWidget(chip);
        m_group.addButton(chip);
        m_chips.append(chip);
        chip->setShortcut(QKeySequence(u"Alt+%1"_s.arg(m_chips.size())));
        connect(chip, &Chip::clicked, this, [this, state] {
            choose(state == m_chosen ? State() : state);
            Q_EMIT chosenByUser(m_chosen);
        });
    }
    choose(std::nullopt);
}

void StateChips::setCounts(const StateCounts &counts)
{
    for (Chip *chip : std::as_const(m_chips)) {
        const auto state = chip->state();
        chip->setCount(!state                         ? counts.total()
                       : state == InstanceState::Down ? counts.downServices
                                                      : counts[*state]);
        if (!chip->wasAlwaysZero())
            chip->show();
    }
}

void StateChips::fit(int width)
{
    int needed = 2 * Measures::gap();
    for (const Chip *chip : std::as_const(m_chips))
        needed += chip->widthFor(false) + Measures::narrowGap();
    using enum InstanceState;
    for (const std::optional<InstanceState> state :
         {NoTtl, Broken, Unchecked, Expiring, Late, Down}) {
        Chip *chip = *std::ranges::find(m_chips, state, &Chip::state);
        chip->setCompact(needed > width);
        needed -= chip->widthFor(false) - chip->sizeHint().width();
    }
    for (Chip *chip : std::as_const(m_chips)) {
        if (chip->state() == NoTtl || chip->state() == Broken)
            chip->setHidden(needed > width && chip->wasAlwaysZero() && !chip->isChecked());
    }
}

void StateChips::setPale(bool pale)
{
    for (Chip *chip : std::as_const(m_chips))
        chip->setPale(pale);
}

bool StateChips::has(InstanceState state) const
{
    return std::ranges::any_of(m_chips,
                               [state](const Chip *chip) { return chip->state() == state; });
}

void StateChips::choose(std::optional<InstanceState> state)
{
    m_chosen = state;
    for (Chip *chip : std::as_const(m_chips)) {
        if (chip->state() == state)
            chip->setChecked(true);
    }
}

} // namespace EtcdRegistry
