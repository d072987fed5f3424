// SPDX-License-Identifier: MIT
#include "gui/keys/listpage.h"

#include "gui/keys/parts.h"
#include "gui/problems/titleline.h"
#include "gui/style/measures.h"
#include "gui/widgets/noticebar.h"
#include "gui/widgets/pagelayout.h"

#include <QBoxLayout>
#include <QFocusEvent>
#include <QLineEdit>
#include <QScrollArea>
#include <QSplitter>

namespace EtcdRegistry {

/// The details scroll in a low window.
static QWidget *makeDetailsArea(QWidget *details)
{
    details->setBackgroundRole(QPalette::Base);
    details->setAutoFillBackground(true);
    auto *area = new QScrollArea;
    area->setFrameShape(QFrame::NoFrame);
    area->setWidgetResizable(true);
    area->setWidget(details);
    area->setFocusProxy(details);
    return area;
}

ListPage::ListPage(const QString &title, QWidget *parent)
    : QWidget(parent)
    , m_title(new TitleLine(title))
    , m_lists(new PageLayout(new QWidget))
    , m_notice(new NoticeBar(nullptr))
{
    setBackgroundRole(QPalette::Base);
    setAutoFillBackground(true);
    // Not a focus proxy: Tab would enter there, and skip the controls above the list.
    setFocusPolicy(Qt::ClickFocus);
}

void ListPage::setParts(const Parts &parts)
{
    QBoxLayout *controls = makeControlRow();
    for (QWidget *control : parts.controls)
        controls->addWidget(control, qobject_cast<QLineEdit *>(control) ? 1 : 0);
    for (QWidget *list : parts.lists)
        m_lists->addWidget(list);

    m_details = makeDetailsArea(parts.details);
    auto *splitter = new QSplitter;
    splitter->setHandleWidth(1);
    splitter->setChildrenCollapsible(false);
    splitter->addWidget(m_lists->parentWidget());
    splitter->addWidget(m_details);
    splitter->setSizes({Measures::units(1000), Measures::units(1000)}); // as proportions
    m_details->hide();

    auto *layout = Measures::withoutGaps(new QVBoxLayout(this));
    layout->addWidget(m_title);
    layout->addLayout(controls);
    layout->addLayout(alignedWithTitle(splitter), 1);
    layout->addWidget(m_notice);
}

void ListPage::setTabOrderAfter(QWidget *previous)
{
    setFocusProxy(m_title); // Qt moves a widget's children with it only if one is its proxy
    setTabOrder(previous, this);
    setFocusProxy(nullptr);
}

void ListPage::focusInEvent(QFocusEvent *event)
{
    m_lists->currentWidget()->setFocus(event->reason());
}

} // namespace EtcdRegistry
