// SPDX-License-Identifier: MIT
#include "gui/browser/panels.h"

#include "gui/style/measures.h"
#include "model/session/settings.h"

#include <QAction>
#include <QScopedValueRollback>
#include <QStackedWidget>
#include <QStyle>
#include <QTabBar>
#include <QTabWidget>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

/// Puts the widget there, unless it is there already.
static void place(QSplitter &splitter, int index, QWidget *widget)
{
    if (splitter.indexOf(widget) != index)
        splitter.insertWidget(index, widget);
}

Panels::Panels(QWidget *parent)
    : QSplitter(Qt::Horizontal, parent)
    // With their parents from the start: each move of a widget styles all that it has anew.
    , m_below(new QSplitter(Qt::Vertical, this))
    , m_side(new QSplitter(Qt::Vertical, this))
    , m_tabs(new QTabWidget(m_below))
    , m_servicesShown(addSwitch(u"services"_s, tr("&Services")))
    , m_detailsShown(addSwitch(u"details"_s, tr("&Details")))
    , m_tabsShown(addSwitch(u"tabs"_s, tr("&Journal and nodes")))
{
    auto *separator = new QAction(this);
    separator->setSeparator(true);
    addAction(separator);
    m_detailsAside = addSwitch(u"detailsAside"_s, tr("Details on the &right"));
    m_tabsAside = addSwitch(u"tabsAside"_s, tr("Journal and &nodes on the right"));
    for (QSplitter *splitter : {static_cast<QSplitter *>(this), m_below, m_side}) {
        splitter->setHandleWidth(1);
        splitter->setChildrenCollapsible(false);
    }
    m_tabs->setElideMode(Qt::ElideRight);
    connect(m_tabs, &QTabWidget::currentChanged, this, [this] { fold(false); });
    connect(m_tabs, &QTabWidget::tabBarClicked, this, [this](int index) {
        if (m_isLow && index == m_tabs->currentIndex())
            fold(!m_isFolded);
    });
}

QAction *Panels::addSwitch(const QString &id, const QString &text)
{
    auto *action = new QAction(text, this);
    action->setObjectName(id);
    action->setCheckable(true);
    connect(action, &QAction::triggered, this, &Panels::arrange);
    addAction(action);
    return action;
}

void Panels::setPanels(QWidget *services, QWidget *instances, QWidget *details)
{
    m_services = services;
    m_details = details;
    services->setMinimumWidth(Measures::characters(26)); // its names are to be read
    insertWidget(0, services);
    m_below->insertWidget(0, instances);
    m_below->insertWidget(1, details);
    m_side->hide();
    setSizes({Measures::units(270), Measures::units(1010), Measures::units(420)});
    m_below->setSizes({Measures::units(300), Measures::units(260), Measures::units(150)});
    setStretchFactor(0, 0);
    setStretchFactor(1, 1);
    setStretchFactor(2, 0);
    m_below->setStretchFactor(0, 2);
    m_below->setStretchFactor(1, 1);
    m_below->setStretchFactor(2, 1);
}

void Panels::arrange()
{
    const bool isTab = m_isLow && m_tabsShown->isChecked() && !m_detailsAside->isChecked();
    const bool areTabsAside = m_tabsAside->isChecked();
    if (isTab && m_tabs->indexOf(m_details) < 0)
        m_tabs->addTab(m_details, tr("De&tails"));
    else if (!isTab && m_detailsAside->isChecked())
        place(*m_side, 0, m_details);
    else if (!isTab)
        place(*m_below, 1, m_details);
    QSplitter &splitter = areTabsAside ? *m_side : *m_below;
    place(splitter, splitter.count() - (splitter.indexOf(m_tabs) < 0 ? 0 : 1), m_tabs);

    m_services->setVisible(m_servicesShown->isChecked());
    if (isTab)
        m_tabs->setTabVisible(m_tabs->indexOf(m_details), m_detailsShown->isChecked());
    else
        m_details->setVisible(m_detailsShown->isChecked());
    m_tabs->setVisible(m_tabsShown->isChecked());
    m_side->setVisible((m_detailsAside->isChecked() && m_detailsShown->isChecked())
                       || (areTabsAside && m_tabsShown->isChecked()));
    fold(m_isLow && !areTabsAside);
}

void Panels::fold(bool folded)
{
    m_isFolded = folded;
    m_tabs->findChild<QStackedWidget *>({}, Qt::FindDirectChildrenOnly)->setVisible(!folded);
    m_tabs->tabBar()->setProperty("folded", folded);
    m_tabs->tabBar()->style()->polish(m_tabs->tabBar()); // for the style sheet to see the property
    const int height = m_tabs->tabBar()->sizeHint().height();
    m_tabs->setMinimumHeight(folded ? height : 0);
    m_tabs->setMaximumHeight(folded ? height : QWIDGETSIZE_MAX);
}

void Panels::showTabs()
{
    if (!m_tabsShown->isChecked())
        m_tabsShown->trigger();
    fold(false);
}

void Panels::resizeEvent(QResizeEvent *event)
{
    QSplitter::resizeEvent(event);
    const bool isLow = height() < Measures::units(450);
    if (m_isLow == isLow)
        return;
    if (isLow)
        m_highState = m_below->saveState();
    m_isLow = isLow;
    arrange();
    if (!isLow)
        m_below->restoreState(m_highState);
}

void Panels::restore(const ViewSettings &view)
{
    const QStringList chosen = view.panels.value();
    for (QAction *action : actions())
        action->setChecked(chosen.contains(action->objectName()));
    arrange();
    restoreState(view.columns.value());
    m_below->restoreState(view.stack.value());
    m_side->restoreState(view.side.value());
}

void Panels::save(ViewSettings &view) const
{
    QStringList chosen;
    for (const QAction *action : actions()) {
        if (action->isChecked())
            chosen.append(action->objectName());
    }
    view.panels.set(chosen);
    view.columns.set(saveState());
    view.stack.set(m_isLow ? m_highState : m_below->saveState());
    view.side.set(m_side->saveState());
}

} // namespace EtcdRegistry
