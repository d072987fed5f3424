// SPDX-License-Identifier: MIT
#include "gui/widgets/chip.h"

#include "gui/style/colors.h"
#include "gui/style/fonts.h"
#include "gui/style/measures.h"
#include "gui/style/painting.h"

#include <QLocale>
#include <QPainter>

#include <utility>

namespace EtcdRegistry {

Chip::Chip(std::optional<InstanceState> state, QWidget *parent)
    : QAbstractButton(parent)
    , m_state(state)
{
    setCheckable(true);
    setCursor(Qt::PointingHandCursor);
    setFocusPolicy(Qt::TabFocus);
    setFont(Theme::smallFont(font()));
    setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
    setAttribute(Qt::WA_Hover);
    setCount(0);
}

void Chip::setCount(int count)
{
    m_count = count;
    m_largest = std::max(m_largest, count);
    updateText();
}

void Chip::setCompact(bool compact)
{
    if (std::exchange(m_compact, compact) != compact)
        updateText();
}

void Chip::setPale(bool pale)
{
    if (std::exchange(m_isPale, pale) != pale)
        update();
}

QString Chip::textFor(int count, bool compact) const
{
    const QString number = QLocale().toString(count);
    return compact && m_state ? number
                              : tr("%1 %2").arg(m_state ? stateName(*m_state) : tr("All"), number);
}

void Chip::updateText()
{
    const QString name = m_state ? stateName(*m_state) : tr("All");
    const QKeySequence key = shortcut(); // setText() clears the shortcut
    setText(textFor(m_count, m_compact));
    setShortcut(key);
    setAccessibleName(tr("%1 %2").arg(name, QLocale().toString(m_count)));
    setToolTip(
        m_state == InstanceState::Down
            ? tr("Show only services that are down, with their last instances")
        : m_state
            ? tr("Show only instances in this state: %1. %2").arg(name, stateMeaning(*m_state))
            : tr("Show instances in all states"));
    updateGeometry();
}

int Chip::widthFor(bool compact) const
{
    // Where there is room, a few more instances in a state do not make the chips move.
    const int largest = compact ? m_largest : std::max(m_largest, 99);
    return qRound(Theme::textWidth(font(), textFor(largest, compact))) + 2 * Measures::chipPadding()
           + (m_state ? Measures::signWidth() + Measures::narrowGap() : 0);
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
    const double line = hasFocus() ? 2 : 1; // so that a checked chip shows the focus too
    painter.setPen(QPen(role(isChecked() || hasFocus() ? Role::Accent : Role::Line), line));
    const bool isLit = isChecked() || underMouse();
    painter.setBrush(role(isLit ? Role::Selection : Role::Base));
    const QRectF pill = QRectF(rect()).adjusted(line / 2, line / 2, -line / 2, -line / 2);
    painter.drawRoundedRect(pill, pill.height() / 2, pill.height() / 2);

    const int padding = Measures::chipPadding(), sign = Measures::signWidth();
    QRect label = rect().adjusted(padding, 0, -padding, 0);
    if (m_state) {
        painter.setOpacity(m_count || m_isPale ? 1 : 0.75); // fainter would be less than 3 to 1
        Theme::paintState(painter, QRectF(label.left(), 0, sign - 1, height()), *m_state,
                          Theme::pale(palette(), m_isPale));
        painter.setOpacity(1);
        label.setLeft(label.left() + sign + Measures::narrowGap());
    }
    painter.setPen(role(isLit || (m_count && !m_isPale) ? Role::Text : Role::Dim));
    painter.drawText(label, Qt::AlignVCenter, text());
}

} // namespace EtcdRegistry
