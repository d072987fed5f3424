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
    setWidget(content);
    viewport()->setAutoFillBackground(false); // the ground is that of the dialog or view
    content->setAutoFillBackground(false);
}

QSize ScrollView::sizeHint() const
{
    const int width = std::max(m_width, minimumSizeHint().width());
    const QLayout *layout = widget()->layout();
    return {width, layout->hasHeightForWidth() ? layout->totalHeightForWidth(width)
                                               : layout->totalSizeHint().height()};
}

QSize ScrollView::minimumSizeHint() const
{
    return {widget()->minimumSizeHint().width() + verticalScrollBar()->sizeHint().width(),
            QScrollArea::minimumSizeHint().height()};
}

} // namespace EtcdRegistry
