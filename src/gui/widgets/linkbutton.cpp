// SPDX-License-Identifier: MIT
#include "gui/widgets/linkbutton.h"

#include "base/plaintext.h"
#include "gui/style/colors.h"
#include "gui/style/keyboardcues.h"
#include "gui/style/measures.h"
#include "gui/style/painting.h"

#include <QGuiApplication>
#include <QPainter>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

LinkButton::LinkButton(QWidget *parent)
    : QPushButton(parent)
{
    setProperty("link", true);
    setAutoDefault(false);
    setCursor(Qt::PointingHandCursor);
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Fixed);
}

void LinkButton::setPlainText(const QString &text)
{
    if (std::exchange(m_text, text) == text)
        return;
    setText(QString(text).replace(u'&', u"&&"_s));
    setToolTip(plainTip(text));
}

int LinkButton::padding()
{
    return Measures::smallGap();
}

QSize LinkButton::sizeHint() const
{
    return {qCeil(Theme::textWidth(font(), m_text)) + 2 * padding(),
            fontMetrics().height() + Measures::smallGap()};
}

QSize LinkButton::minimumSizeHint() const
{
    return {0, sizeHint().height()};
}

void LinkButton::paintEvent(QPaintEvent *)
{
    // The style sheet makes its own palette transparent, which would count as dark.
    const QPalette colors = Theme::pale(QGuiApplication::palette(), !isEnabled());
    QPainter painter(this);
    const QRect room = rect().adjusted(padding(), 0, -padding(), 0);
    QFont type = font();
    type.setUnderline(isEnabled() && underMouse());
    painter.setFont(type);
    if (isDefault()) { // in a dialog, the button that Enter presses is filled
        painter.setRenderHint(QPainter::Antialiasing);
        painter.setPen(Qt::NoPen);
        painter.setBrush(Theme::color(Theme::Role::Accent, colors));
        painter.drawRoundedRect(rect(), Measures::cornerRadius(), Measures::cornerRadius());
    }
    painter.setPen(Theme::color(isDefault() ? Theme::Role::Base : Theme::Role::Accent, colors));
    painter.drawText(room, Qt::AlignVCenter,
                     Theme::shortenedFact(font(), m_text, room.width(), Shortener()));
    if (Theme::showsFocus(*this))
        Theme::paintFocusMark(painter, rect());
}

} // namespace EtcdRegistry
