// SPDX-License-Identifier: MIT
#include "gui/widgets/foldbutton.h"

namespace EtcdRegistry {

FoldButton::FoldButton(QWidget *parent)
    : QToolButton(parent)
{
    setProperty("fold", true);
    setCheckable(true);
    setFocusPolicy(Qt::TabFocus);
    setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    setArrowType(Qt::RightArrow);
    connect(this, &QToolButton::toggled, this,
            [this](bool isOpen) { setArrowType(isOpen ? Qt::DownArrow : Qt::RightArrow); });
}

} // namespace EtcdRegistry
