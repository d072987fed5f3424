// SPDX-License-Identifier: MIT
#include "gui/demo/effectbutton.h"

#include "gui/style/colors.h"
#include "gui/style/measures.h"

#include <QPainter>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

namespace {

constexpr int paddings = 8 + 30 + 2; ///< as in the style sheet, and the border

/// A ring; with three dots while it is waited for; and a disc with a tick.
void paintLight(QPainter &painter, EffectButton::Light light, const QPalette &palette)
{
    using Theme::Role;
    const auto role = [&palette](Role r) { return Theme::color(r, palette); };
    constexpr double radius = 5.5;
    if (light == EffectButton::Light::Seen) {
        painter.setPen(Qt::NoPen);
        painter.setBrush(Theme::color(InstanceState::Alive, palette));
        painter.drawEllipse(QPointF(), radius + 0.5, radius + 0.5);
        painter.setPen(QPen(role(Role::Base), 1.6, Qt::SolidLine, Qt::RoundCap, Qt::RoundJoin));
        painter.setBrush(Qt::NoBrush);
        painter.drawPolyline(QPolygonF{QPointF(-2.8, 0.2), QPointF(-0.8, 2.3), QPointF(2.9, -2.2)});
        return;
    }
    if (light != EffectButton::Light::Waiting)
        return;
    painter.setPen(Qt::NoPen);
    painter.setBrush(role(Role::Accent));
    for (const double x : {-4.0, 0.0, 4.0})
        painter.drawEllipse(QPointF(x, 0), 1.3, 1.3);
}

} // namespace

QString lightText(EffectButton::Light light)
{
    switch (light) {
    case EffectButton::Light::Off:
        return {};
    case EffectButton::Light::Waiting:
        return EffectButton::tr("waiting for the effect");
    case EffectButton::Light::Seen:
        return EffectButton::tr("effect observed");
    }
    Q_UNREACHABLE();
}

EffectButton::EffectButton(const DemoEffect &effect, QWidget *parent)
    : QPushButton(effect.title, parent)
    , m_effect(effect)
{
    setObjectName("demo-"_L1 + effect.id);
    setProperty("effect", true);
    setAccessibleName(effect.title);
    setAccessibleDescription(effect.watch);
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
}

void EffectButton::setLight(Light light)
{
    m_light = light;
    const QString state = lightText(light);
    setAccessibleDescription(state.isEmpty() ? m_effect.watch
                                             : tr("%1. %2").arg(state, m_effect.watch));
    update();
}

QSize EffectButton::minimumSizeHint() const
{
    return {Measures::characters(12), QPushButton::minimumSizeHint().height()};
}

void EffectButton::resizeEvent(QResizeEvent *)
{
    const int room = width() - Measures::units(paddings);
    setText(fontMetrics().elidedText(m_effect.title, Qt::ElideRight, room));
    setToolTip(text() == m_effect.title ? QString() : m_effect.title);
}

void EffectButton::paintEvent(QPaintEvent *event)
{
    QPushButton::paintEvent(event);
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.translate(width() - Measures::signColumn(), height() / 2.0);
    painter.scale(Measures::unit(), Measures::unit());
    paintLight(painter, m_light, palette());
}

} // namespace EtcdRegistry
