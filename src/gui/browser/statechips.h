// SPDX-License-Identifier: MIT
#pragma once

#include <QWidget>

namespace EtcdRegistry {

class Chip;
class FilteredRows;
class InstanceModel;

/// Shows and sets the state filter of a model, which must outlive it. A chip is visible while its
/// state occurs in the scope or is selected; its shortcut always works.
class StateChips : public QWidget
{
    Q_OBJECT
public:
    /// It counts the scope of `model`, and sets the state filter of `rows`.
    StateChips(const InstanceModel &model, FilteredRows &rows);

    /// They count the whole scope, so they are hidden unless `isOfScope`: the heading names that.
    void refresh(int width,
                 bool isOfScope); ///< in pixels; the least important chips lose their names first
    void setPale(bool pale);      ///< see Chip::setPale()

private:
    const InstanceModel &m_model;
    QList<Chip *> m_chips;
};

} // namespace EtcdRegistry
