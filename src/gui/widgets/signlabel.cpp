// SPDX-License-Identifier: MIT
#include "gui/widgets/signlabel.h"

#include "base/plaintext.h"
#include "gui/style/measures.h"
#include "gui/style/painting.h"

#include <QPainter>

#include <algorithm>

namespace EtcdRegistry {

namespace {

constexpr qsizetype mostText = 1000; ///< a longer text would push all else out of the window

} // namespace

SignLabel::SignLabel(QWidget *parent)
    : QLabel(parent)
{
    setTextFormat(Qt::PlainText);
    setTextInteractionFlags(Qt::TextSelectableByMouse);
    setWordWrap(true);
}

void SignLabel::setText(const QString &text)
{
    QLabel::setText(plainLines(text, mostText));
}

void SignLabel::setSign(std::optional<InstanceState> sign)
{
    if (m_sign == sign)
        return;
    m_sign = sign;
    setContentsMargins(sign ? Measures::signColumn() : 0, 0, 0, 0);
    update();
}

void SignLabel::paintEvent(QPaintEvent *event)
{
    QLabel::paintEvent(event);
    if (!m_sign)
        return;
    QPainter painter(this);
    // Not heightForWidth(), which lays out the label's document and so asks for another repaint.
    const int needed =
        text().isEmpty()
            ? fontMetrics().height()
            : fontMetrics()
                  .boundingRect(contentsRect(), wordWrap() ? Qt::TextWordWrap : 0, text())
                  .height();
    const int spare = alignment() & Qt::AlignVCenter ? height() - needed : 0;
    const QRectF firstLine(0, std::max(spare, 0) / 2.0,
                           Measures::signColumn() - Measures::narrowGap(), fontMetrics().height());
    Theme::paintState(painter, firstLine, *m_sign, palette());
}

} // namespace EtcdRegistry
