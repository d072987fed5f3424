// SPDX-License-Identifier: MIT
#include "gui/keys/listpage.h"

#include "gui/problems/titleline.h"
#include "gui/style/icons.h"
#include "gui/style/measures.h"
#include "gui/widgets/emptystate.h"
#include "gui/widgets/noticebar.h"
#include "gui/widgets/pagelayout.h"
#include "gui/widgets/scrollview.h"
#include "ui_listpage.h"

#include <QAbstractItemView>
#include <QFocusEvent>
#include <QSplitter>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

ListPage::ListPage(const QString &title, QWidget *parent)
    : QWidget(parent)
    , m_title(new TitleLine(title))
    , m_lists(new PageLayout(new QWidget))
    , m_empty(new EmptyState)
    , m_notice(new NoticeBar(nullptr))
{
    setBackgroundRole(QPalette::Base);
    setAutoFillBackground(true);
    // Not a focus proxy: Tab would enter there, and skip the controls above the list.
    setFocusPolicy(Qt::ClickFocus);
}

QWidget *ListPage::makeDetailsPane(QWidget *details)
{
    auto *content = new QWidget;
    Ui::ListDetails ui;
    ui.setupUi(content);
    Measures::fit(*content);
    ui.column->addWidget(details, 1);
    m_headline = ui.listHeadline;
    m_state = ui.listState;
    m_state->setForegroundRole(QPalette::PlaceholderText);
    ui.closeListDetails->setIcon(Theme::icon("close"_L1));
    connect(ui.closeListDetails, &QToolButton::clicked, this, [this] {
        setFocus();
        if (auto *list = qobject_cast<QAbstractItemView *>(m_lists->currentWidget()))
            list->clearSelection();
    });
    auto *pane = new ScrollView(content, 0);
    content->setBackgroundRole(QPalette::Base);
    return pane;
}

void ListPage::setParts(const Parts &parts)
{
    if (parts.corner)
        m_title->layout()->addWidget(parts.corner);
    for (QWidget *list : parts.lists)
        m_lists->addWidget(list);
    m_lists->addWidget(m_empty);
    auto *splitter = new QSplitter;
    auto *left = Measures::withoutGaps(new QVBoxLayout(new QWidget(splitter)));
    left->addWidget(m_title);
    if (parts.bar)
        left->addWidget(parts.bar);
    left->addLayout(alignedWithTitle(m_lists->parentWidget()), 1);
    m_details = makeDetailsPane(parts.details);
    splitter->addWidget(m_details);
    splitter->setHandleWidth(1);
    splitter->setChildrenCollapsible(false);
    splitter->setSizes({Measures::units(2000), Measures::units(1000)}); // as proportions
    m_details->hide();

    auto *layout = Measures::withoutGaps(new QVBoxLayout(this));
    layout->addWidget(splitter, 1);
    layout->addWidget(m_notice);
}

void ListPage::setDetails(const QString &headline, const QString &state)
{
    m_headline->setText(headline);
    m_state->setText(state);
    m_details->setVisible(!headline.isEmpty());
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
