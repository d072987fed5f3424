// SPDX-License-Identifier: MIT
#include "gui/connections/connectionbutton.h"

#include "base/plaintext.h"
#include "gui/style/colors.h"
#include "gui/style/measures.h"

#include <QPainter>
#include <QPainterPath>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

namespace {

/// The room beside the name for the colour and the arrow, as the style sheet leaves it.
int besideName()
{
    return Measures::units(52);
}

} // namespace

ConnectionButton::ConnectionButton(QWidget *parent)
    : QPushButton(parent)
{
    setObjectName(u"connectionButton"_s);
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Fixed); // narrower where room is short
    setConnection({}, {}, {});
}

void ConnectionButton::setConnection(const QString &name, const QString &identity,
                                     const QString &color)
{
    m_color = color;
    m_name = name.isEmpty() ? tr("Not connected") : plainLine(name);
    setAccessibleName(tr("Connection: %1").arg(m_name));
    setToolTip(plainTip(identity));
    showName();
    updateGeometry();
    update();
}

/// Limited, so that a long namespace does not push the rest out of the tool bar.
QSize ConnectionButton::sizeHint() const
{
    const int widest = Measures::characters(31);
    ensurePolished(); // for the font
    return {std::min(fontMetrics().horizontalAdvance(m_name), widest) + besideName(),
            QPushButton::sizeHint().height()};
}

QSize ConnectionButton::minimumSizeHint() const
{
    return {Measures::characters(20), QPushButton::minimumSizeHint().height()};
}

void ConnectionButton::resizeEvent(QResizeEvent *event)
{
    QPushButton::resizeEvent(event);
    showName();
}

void ConnectionButton::showName()
{
    const QString shown = fontMetrics().elidedText(m_name, Qt::ElideMiddle,
                                                   width() - besideName() + Measures::hairGap());
    setText(QString(shown).replace(u'&', u"&&"_s));
    setShortcut(QKeySequence(u"Alt+0"_s)); // setText() clears the shortcut
}

void ConnectionButton::paintEvent(QPaintEvent *event)
{
    QPushButton::paintEvent(event);
    if (m_color.isEmpty())
        return;
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    QPainterPath shape;
    const int radius = Measures::cornerRadius();
    shape.addRoundedRect(rect(), radius, radius);
    painter.setClipRect(0, 0, radius, height());
    painter.fillPath(shape, Theme::identityColor(m_color, palette()));
}

} // namespace EtcdRegistry
