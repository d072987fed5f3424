// SPDX-License-Identifier: MIT
#include "gui/widgets/viewswitch.h"

#include "gui/style/fonts.h"
#include "gui/style/measures.h"

#include <QBoxLayout>
#include <QToolButton>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {

ViewSwitch::ViewSwitch(Qt::Orientation orientation, QWidget *parent)
    : QFrame(parent)
    , m_layout(new QBoxLayout(
          orientation == Qt::Vertical ? QBoxLayout::TopToBottom : QBoxLayout::LeftToRight, this))
{
    const bool isRail = orientation == Qt::Vertical;
    setObjectName(isRail ? u"rail"_s : u"segments"_s);
    setSizePolicy(QSizePolicy::Fixed, isRail ? QSizePolicy::Preferred : QSizePolicy::Fixed);
    const int gap = isRail ? Measures::narrowGap() : 0;
    m_layout->setContentsMargins(gap, gap, gap, gap);
    m_layout->setSpacing(gap);
    m_layout->addStretch();
    connect(&m_buttons, &QButtonGroup::idToggled, this, [this](int index, bool isChecked) {
        button(index)->setFocusPolicy(isChecked ? Qt::TabFocus : Qt::NoFocus); // others: arrow keys
        if (isChecked)
            Q_EMIT currentChanged(index);
    });
}

void ViewSwitch::add(const QString &id, const QString &text, const QIcon &icon)
{
    const int index = int(m_buttons.buttons().size());
    auto *button = new QToolButton(this);
    button->setObjectName(id);
    button->setText(text);
    button->setIcon(icon);
    button->setToolButtonStyle(icon.isNull() ? Qt::ToolButtonTextOnly
                                             : Qt::ToolButtonTextUnderIcon);
    button->setSizePolicy(QSizePolicy::Minimum, QSizePolicy::Fixed);
    if (!icon.isNull()) {
        button->setFont(Theme::smallFont(font()));
        button->setMinimumWidth(Measures::units(64)); // the same width in every language
    }
    button->setCheckable(true);
    button->setChecked(index == 0);
    m_buttons.addButton(button, index);
    m_layout->insertWidget(index, button);
}

void ViewSwitch::setCurrent(int index)
{
    if (QAbstractButton *wanted = button(index))
        wanted->setChecked(true);
}

} // namespace EtcdRegistry
