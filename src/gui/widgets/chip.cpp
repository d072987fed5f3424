// SPDX-License-Identifier: MIT
#include "gui/widgets/chip.h"

#include "gui/style/colors.h"
#include "gui/style/fonts.h"
#include "gui/style/keyboardcues.h"
#include "gui/style/measures.h"
#include "gui/style/painting.h"

#include <QLocale>
#include <QPainter>
#include <QtMath>

#include <utility>

namespace EtcdRegistry {

Chip::Chip(StateFilter::value_type state, QWidget *parent)
    : QAbstractButton(parent)
    , m_state(state)
{
    setCheckable(true);
    setCursor(Qt::PointingHandCursor);
    setFocusPolicy(Qt::TabFocus);
    setFont(Theme::smallFont(font()));
    setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
    setAttribute(Qt::WA_Hover);
    setToolTip(tr("Show only services that are degraded"));
    if (const auto *own = std::get_if<InstanceState>(&state)) {
        m_sign = *own;
        setToolTip(m_sign == InstanceState::Down
                       ? tr("Show only services that are down, with their last instances")
                       : tr("Show only instances in this state: %1. %2")
                             .arg(stateName(m_sign), stateMeaning(m_sign)));
    }
    setCount(0);
}

void Chip::setCount(int count)
{
    m_count = count;
    setText(textFor(m_compact));
    setAccessibleName(textFor(false));
}

void Chip::setCompact(bool compact)
{
    m_compact = compact;
    setText(textFor(compact));
}

void Chip::setPale(bool pale)
{
    if (std::exchange(m_isPale, pale) != pale)
        update();
}

QString Chip::textFor(bool compact) const
{
    const QString number = QLocale().toString(m_count);
    if (compact)
        return number;
    if (std::holds_alternative<ServiceState>(m_state))
        return tr("%1 degraded").arg(number);
    return m_sign == InstanceState::Down ? tr("%1 down").arg(number)
                                         : stateCountText(m_sign, m_count);
}

int Chip::widthFor(bool compact) const
{
    return qCeil(Theme::textWidth(font(), textFor(compact))) + 2 * Measures::chipPadding()
           + (compact ? Measures::signWidth() + Measures::narrowGap() : 0);
}

QSize Chip::sizeHint() const
{
    return {widthFor(m_compact), Measures::chipHeight()};
}

void Chip::paintEvent(QPaintEvent *)
{
    using Theme::Role;
    const auto role = [this](Role r) { return Theme::color(r, palette()); };
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    const bool isLit = isChecked() || underMouse();
    const bool isRed = m_sign == InstanceState::Down || m_sign == InstanceState::Broken;
    const bool isAmber = m_sign == InstanceState::Late;
    const bool isTinted = (isRed || isAmber) && !m_isPale;
    const QColor ink = isTinted ? Theme::color(m_sign, palette()) : role(Role::Dim);
    QColor edge = ink;
    edge.setAlphaF(0.25F);
    const double line =
        Theme::showsFocus(*this) ? 2 : 1; // so that a checked chip shows the focus too
    painter.setPen(QPen(isChecked() || Theme::showsFocus(*this) ? role(Role::Accent) : edge, line));
    const Role tint = isRed ? Role::ErrorBase : Role::WarningBase;
    painter.setBrush(role(isLit ? Role::Selection : isTinted ? tint : Role::Window));
    const QRectF pill = QRectF(rect()).adjusted(line / 2, line / 2, -line / 2, -line / 2);
    painter.drawRoundedRect(pill, pill.height() / 2, pill.height() / 2);

    QRect label = rect().adjusted(Measures::chipPadding(), 0, -Measures::chipPadding(), 0);
    if (m_compact) {
        const int sign = Measures::signWidth();
        Theme::paintState(painter, QRectF(label.left(), 0, sign - 1, height()), m_sign,
                          Theme::pale(palette(), m_isPale));
        label.setLeft(label.left() + sign + Measures::narrowGap());
    }
    painter.setPen(isLit ? role(Role::Text) : ink);
    painter.drawText(label, Qt::AlignVCenter, text());
}

} // namespace EtcdRegistry
