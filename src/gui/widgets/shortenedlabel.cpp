// SPDX-License-Identifier: MIT
#include "gui/widgets/shortenedlabel.h"

#include "base/plaintext.h"
#include "gui/style/painting.h"

#include <QAction>
#include <QClipboard>
#include <QGuiApplication>
#include <QPainter>

namespace EtcdRegistry {

ShortenedLabel::ShortenedLabel(QWidget *parent)
    : QLabel(parent)
{
    setTextFormat(Qt::PlainText);
    setContextMenuPolicy(Qt::ActionsContextMenu);
    addAction(tr("Copy"), this,
              [this] { QGuiApplication::clipboard()->setText(clipboardValue(text())); });
}

void ShortenedLabel::setOthers(const Shortener &others)
{
    m_others = others;
    update();
}

QString ShortenedLabel::shownText() const
{
    return Theme::shortenedFact(font(), text(), contentsRect().width() + 1,
                                m_others); // sizeHint() rounds down
}

QSize ShortenedLabel::minimumSizeHint() const
{
    return {0, QLabel::minimumSizeHint().height()};
}

void ShortenedLabel::paintEvent(QPaintEvent *)
{
    const QString shown = shownText();
    setToolTip(width() >= sizeHint().width() ? QString() : plainTip(text()));
    QPainter painter(this);
    painter.drawText(contentsRect(), Qt::AlignVCenter, shown);
}

} // namespace EtcdRegistry
