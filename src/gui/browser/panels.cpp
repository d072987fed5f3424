// SPDX-License-Identifier: MIT
#include "gui/browser/panels.h"

#include "gui/style/measures.h"
#include "model/session/settings.h"

#include <QAction>
#include <QBoxLayout>
#include <QDataStream>
#include <QEvent>
#include <QScopedValueRollback>
#include <QStackedWidget>
#include <QStyle>
#include <QTabBar>
#include <QTabWidget>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

constexpr int minSideBySide = 660; ///< units that the table and the details need together

/// Splitter states of settings format 2 have the details between the table and the tabs.
static void restoreStack(QSplitter &splitter, const QByteArray &state)
{
    qint32 marker = 0, version = 0, count = 0, table = 0, details = 0, tabs = 0;
    QDataStream stream(state);
    stream >> marker >> version >> count >> table >> details >> tabs;
    if (splitter.restoreState(state) && count == 3)
        splitter.setSizes(
            {std::min(table, QWIDGETSIZE_MAX) + std::min(details, QWIDGETSIZE_MAX), tabs});
}

Panels::Panels(QWidget *parent)
    : QSplitter(Qt::Horizontal, parent)
    // With their parents from the start: each move of a widget styles all that it has anew.
    , m_below(new QSplitter(Qt::Vertical, this))
    , m_pages(new QStackedWidget(new QWidget(m_below)))
    , m_side(new QSplitter(Qt::Horizontal, m_pages))
    , m_tabs(new QTabWidget)
    , m_servicesShown(addSwitch(u"services"_s, tr("&Service tree")))
    , m_detailsShown(addSwitch(u"details"_s, tr("&Details")))
    , m_tabsShown(addSwitch(u"tabs"_s, tr("&Journal")))
{
    auto *separator = new QAction(this);
    separator->setSeparator(true);
    addAction(separator);
    m_detailsBelow = addSwitch(u"detailsBelow"_s, tr("Details &below the table"));
    m_tabsAside = addSwitch(u"tabsAside"_s, tr("Journal on the &right"));
    for (QSplitter *splitter : {static_cast<QSplitter *>(this), m_below, m_side}) {
        splitter->setHandleWidth(1);
        splitter->setChildrenCollapsible(false);
    }
    auto *column = Measures::withoutGaps(new QVBoxLayout(m_pages->parentWidget()));
    column->addWidget(m_pages, 1);
    m_pages->addWidget(m_side);
    m_pages->installEventFilter(this);
    connect(m_pages, &QStackedWidget::currentChanged, this, &Panels::arrange);
    connect(m_tabs, &QTabWidget::currentChanged, this, [this] {
        if (isVisible()) // else it is being restored
            showTabs();
    });
    connect(m_tabs, &QTabWidget::tabBarClicked, this, [this](int index) {
        if (index == m_tabs->currentIndex() && !m_tabsAside->isChecked())
            m_isFolded ? showTabs() : setTabsOpen(false);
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

void Panels::setPanels(QWidget *services, QWidget *instances, QWidget *details,
                       const QWidgetList &otherPages)
{
    m_services = services;
    m_details = details;
    widenTree(0);
    insertWidget(0, services);
    m_side->addWidget(instances);
    m_side->addWidget(details);
    for (QWidget *page : otherPages)
        m_pages->addWidget(page);
    m_below->addWidget(m_tabs);
    setStretchFactor(1, 1);
    m_below->setStretchFactor(0, 1);
    setSizes({Measures::units(200), Measures::units(1010)});
    m_below->setSizes({Measures::units(400), Measures::units(136)});
    m_side->setSizes({Measures::units(1500), Measures::units(1000)}); // as proportions
}

void Panels::setMessages(QWidget *messages)
{
    qobject_cast<QBoxLayout *>(m_pages->parentWidget()->layout())->insertWidget(0, messages);
}

void Panels::setBanner(QWidget *banner)
{
    setMessages(m_banner = banner);
}

void Panels::arrange()
{
    if (m_banner)
        m_banner->setVisible(m_pages->currentWidget() == m_side);
    const bool areTabsAside = m_tabsAside->isChecked();
    if (QSplitter *splitter = areTabsAside ? this : m_below; splitter->indexOf(m_tabs) < 0)
        splitter->addWidget(m_tabs);
    m_services->setVisible(m_servicesShown->isChecked() && m_pages->currentWidget() == m_side);
    m_tabs->setVisible(m_tabsShown->isChecked() && m_pages->currentWidget() == m_side);
    placeDetails();
    fold((m_isLow || !m_isOpen) && !areTabsAside);
}

void Panels::placeDetails()
{
    const bool isBelow =
        m_detailsBelow->isChecked() || m_pages->width() < Measures::units(minSideBySide);
    if (isBelow != (m_side->orientation() == Qt::Vertical) && m_pages->isVisible()) {
        m_side->setOrientation(isBelow ? Qt::Vertical : Qt::Horizontal);
        m_side->setSizes({Measures::units(1500), Measures::units(isBelow ? 1500 : 1000)});
    }
    m_details->setVisible(m_detailsShown->isChecked() && !m_areDetailsEmpty);
}

void Panels::setDetailsEmpty(bool isEmpty)
{
    m_areDetailsEmpty = isEmpty;
    placeDetails();
}

bool Panels::eventFilter(QObject *watched, QEvent *event)
{
    if ((event->type() == QEvent::Resize || event->type() == QEvent::Show) && m_details)
        placeDetails();
    return QSplitter::eventFilter(watched, event);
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
    if (const QList<int> sizes = m_below->sizes();
        !folded && sizes.size() == 2 && sizes[0] > 0 && sizes[1] < 3 * height)
        m_below->setSizes({sizes[0] + sizes[1] - Measures::units(136), Measures::units(136)});
    Q_EMIT foldedChanged();
}

void Panels::widenTree(double units)
{
    m_treeWidth = std::max(m_treeWidth, units);
    const int wanted =
        std::min(Measures::units(m_treeWidth), width() - Measures::units(minSideBySide + 2));
    m_services->setMinimumWidth(std::max(wanted, Measures::characters(26)));
}

void Panels::showTabs()
{
    if (!m_tabsShown->isChecked())
        m_tabsShown->trigger();
    m_isOpen = true;
    fold(false);
}

void Panels::setTabsOpen(bool isOpen)
{
    m_isOpen = isOpen;
    arrange();
}

void Panels::resizeEvent(QResizeEvent *event)
{
    QSplitter::resizeEvent(event);
    widenTree(0);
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
    m_isOpen = chosen.contains("tabsOpen"_L1);
    arrange();
    restoreState(view.columns.value());
    restoreStack(*m_below, view.stack.value());
    m_side->restoreState(view.side.value());
    placeDetails();
}

void Panels::save(ViewSettings &view) const
{
    QStringList chosen;
    for (const QAction *action : actions()) {
        if (action->isChecked())
            chosen.append(action->objectName());
    }
    if (m_isOpen)
        chosen += u"tabsOpen"_s;
    view.panels.set(chosen);
    view.columns.set(saveState());
    view.stack.set(m_isLow ? m_highState : m_below->saveState());
    view.side.set(m_side->saveState());
}

} // namespace EtcdRegistry
