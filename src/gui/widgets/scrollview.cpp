// SPDX-License-Identifier: MIT
#include "gui/widgets/scrollview.h"

#include "gui/style/measures.h"

#include <QLayout>
#include <QScrollBar>

namespace EtcdRegistry {

ScrollView::ScrollView(QWidget *content, int charactersWide)
    : m_width(Measures::characters(charactersWide))
{
    setFrameShape(NoFrame);
    setWidgetResizable(true);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setFocusPolicy(Qt::NoFocus); // it follows the focus of its content
    setWidget(content);
    viewport()->setAutoFillBackground(false); // the ground is that of the dialog or view
    content->setAutoFillBackground(false);
}

QSize ScrollView::sizeHint() const
{
    const int width = std::max(m_width, minimumSizeHint().width());
    const QLayout *layout = widget()->layout();
    // Once shown, a scroll bar would wrap more text, and so stay.
    const int inner = width - verticalScrollBar()->sizeHint().width();
    return {width, layout->hasHeightForWidth() ? layout->totalHeightForWidth(inner)
                                               : layout->totalSizeHint().height()};
}

QSize ScrollView::minimumSizeHint() const
{
    return {widget()->minimumSizeHint().width() + verticalScrollBar()->sizeHint().width(),
            QScrollArea::minimumSizeHint().height()};
}

} // namespace EtcdRegistry
