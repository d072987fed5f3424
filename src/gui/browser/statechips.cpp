// SPDX-License-Identifier: MIT
#include "gui/browser/statechips.h"

#include "gui/style/measures.h"
#include "gui/widgets/chip.h"
#include "model/items/instancemodel.h"

#include <QAction>
#include <QHBoxLayout>

#include <algorithm>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

StateChips::StateChips(const InstanceModel &model, FilteredRows &rows)
    : m_model(model)
{
    setMinimumWidth(1); // chips must not widen the window
    auto *layout = new QHBoxLayout(this);
    layout->setContentsMargins(0, 0, Measures::gap(), Measures::narrowGap());
    layout->setSpacing(Measures::narrowGap());
    addAction(QString(), QKeySequence(u"Alt+1"_s), this, [&rows] { rows.setStateFilter({}); });
    using enum InstanceState;
    const QList<std::pair<StateFilter::value_type, int>> states{
        {Down, 6},    {ServiceState::Degraded, 8},
        {Broken, 5},  {Expiring, 3},
        {Late, 2},    {NoTtl, 4},
        {Drained, 9}, {Unchecked, 7}};
    for (const auto &[state, digit] : states) {
        Chip *chip = m_chips.emplaceBack(new Chip(state, this));
        layout->addWidget(chip);
        chip->addAction(
            addAction(QString(), QKeySequence(u"Alt+%1"_s.arg(digit)), chip, &Chip::click));
        connect(chip, &Chip::clicked, this, [&rows, chip](bool isChecked) {
            rows.setStateFilter(isChecked ? chip->state() : StateFilter());
        });
    }
}

void StateChips::refresh(int width, bool isOfScope)
{
    const StateCounts counts = m_model.scopeCounts();
    const auto isDegraded = [this](const ServiceCounts &each) {
        return stateOf(each) == ServiceState::Degraded && m_model.scope().contains(each.id());
    };
    for (Chip *chip : std::as_const(m_chips)) {
        const auto *state = std::get_if<InstanceState>(&chip->state());
        chip->setCount(!state ? int(std::ranges::count_if(m_model.services(), isDegraded))
                       : *state == InstanceState::Down ? counts.downServices
                                                       : counts[*state]);
        chip->setChecked(chip->state() == m_model.source().stateFilter());
        const bool countsServices = !state || *state == InstanceState::Down;
        const bool isOfUse = isOfScope && (!countsServices || m_model.scope().service.isNull());
        chip->setVisible((chip->count() > 0 && isOfUse) || chip->isChecked());
        width -= chip->isHidden() ? 0 : chip->widthFor(true) + Measures::narrowGap();
    }
    for (Chip *chip : std::as_const(m_chips)) {
        width -= chip->isHidden() ? 0 : chip->widthFor(false) - chip->widthFor(true);
        chip->setCompact(width < 0);
    }
}

void StateChips::setPale(bool pale)
{
    for (Chip *chip : std::as_const(m_chips))
        chip->setPale(pale);
}

} // namespace EtcdRegistry
