// SPDX-License-Identifier: MIT
#include "gui/browser/panels.h"

#include "gui/overview/banner.h"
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

constexpr int minSideBySide = 660;   ///< units that the table and the details need together
constexpr int maxUsualTreeRow = 320; ///< units; a wider row gets only a share of the window

/// The last of the sizes in the stored state of a splitter, or the first; 0: there is none. States
/// of settings format 2 have the details between the table and the tabs.
static int storedSize(const QByteArray &state, bool isLast)
{
    qint32 marker = 0;
    qint32 version = 0;
    qint32 count = 0;
    qint32 size = 0;
    QDataStream stream(state);
    stream >> marker >> version >> count;
    for (int i = 0; i < std::min(count, isLast ? 3 : 1); ++i)
        stream >> size;
    return std::clamp(size, 0, QWIDGETSIZE_MAX);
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
    connect(this, &QSplitter::splitterMoved, this,
            [this](int, int handle) { m_hasUserTreeWidth |= handle == 1; });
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
    services->setMinimumWidth(Measures::characters(8));
    services->installEventFilter(this);
    insertWidget(0, services);
    m_side->addWidget(instances);
    m_side->addWidget(details);
    for (QWidget *page : otherPages)
        m_pages->addWidget(page);
    m_below->addWidget(m_tabs);
    setStretchFactor(1, 1);
    m_below->setStretchFactor(0, 1);
    setSizes({Measures::units(200), Measures::units(1010)});
    m_side->setSizes({Measures::units(1500), Measures::units(1000)}); // as proportions
}

void Panels::setMessages(QWidget *messages)
{
    m_pages->parentWidget()->layout()->addWidget(messages);
}

void Panels::setBanner(Banner *banner)
{
    m_banner = banner;
    qobject_cast<QBoxLayout *>(m_pages->parentWidget()->layout())->insertWidget(0, banner);
    connect(banner, &Banner::aboutClusterChanged, this, &Panels::placeBanner);
}

void Panels::placeBanner()
{
    if (m_banner)
        m_banner->setVisible(m_pages->currentWidget() == m_side || m_banner->isAboutCluster());
}

void Panels::arrange()
{
    placeBanner();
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
    if (event->type() == QEvent::Show && watched == m_services)
        fitTree();
    return QSplitter::eventFilter(watched, event);
}

void Panels::fold(bool folded)
{
    const bool wasFolded = std::exchange(m_isFolded, folded);
    const int height = m_tabs->tabBar()->sizeHint().height();
    if (!wasFolded && m_tabs->isVisible() && m_below->indexOf(m_tabs) >= 0)
        m_openState = m_below->saveState();
    m_tabs->findChild<QStackedWidget *>({}, Qt::FindDirectChildrenOnly)->setVisible(!folded);
    m_tabs->tabBar()->setProperty("folded", folded);
    m_tabs->tabBar()->style()->polish(m_tabs->tabBar()); // for the style sheet to see the property
    m_tabs->setMinimumHeight(folded ? height : 0);
    m_tabs->setMaximumHeight(folded ? height : QWIDGETSIZE_MAX);
    if (m_below->count() == 2 && (folded || wasFolded || !m_tabs->isVisible())) {
        const int stored = storedSize(m_openState, true);
        const int open = stored < 3 * height ? Measures::units(136) : stored;
        const int wanted = folded ? height : open;
        // A splitter keeps the room of a widget whose maximum has shrunk.
        m_below->setSizes(
            {std::max(m_below->height() - m_below->handleWidth() - wanted, 1), wanted});
    }
    Q_EMIT foldedChanged();
}

void Panels::widenTree(double units)
{
    const std::pair before(m_widestRow, m_widestUsualRow);
    m_widestRow = std::max(m_widestRow, units);
    if (units <= maxUsualTreeRow)
        m_widestUsualRow = std::max(m_widestUsualRow, units);
    if (std::pair(m_widestRow, m_widestUsualRow) != before)
        fitTree();
}

void Panels::fitTree()
{
    if (m_hasUserTreeWidth || !m_services->isVisible())
        return;
    const int share = std::max(width() * 22 / 100, Measures::units(m_widestUsualRow));
    const int wanted = std::max(std::min({Measures::units(m_widestRow), share,
                                          width() - Measures::units(minSideBySide + 2)}),
                                Measures::characters(26));
    QList<int> widths = sizes();
    widths[1] += std::exchange(widths[0], wanted) - wanted;
    setSizes(widths);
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
    fitTree();
    const bool isLow = height() < Measures::units(450);
    if (std::exchange(m_isLow, isLow) != isLow)
        arrange();
}

void Panels::restore(const ViewSettings &view)
{
    const QStringList chosen = view.panels.value();
    for (QAction *action : actions())
        action->setChecked(chosen.contains(action->objectName()));
    m_isOpen = chosen.contains("tabsOpen"_L1);
    restoreState(view.columns.value());
    // Up to 1.3.0 the tree widened itself to at most this, and no flag was stored.
    const bool wasWidened = view.columnWidths.value().isEmpty()
                            && storedSize(view.columns.value(), false) > Measures::units(340);
    m_hasUserTreeWidth = wasWidened || chosen.contains("treeWidth"_L1);
    m_openState = view.stack.value();
    arrange();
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
    if (m_hasUserTreeWidth)
        chosen += u"treeWidth"_s;
    view.panels.set(chosen);
    view.columns.set(saveState());
    view.stack.set(m_isFolded ? m_openState : m_below->saveState());
    view.side.set(m_side->saveState());
}

} // namespace EtcdRegistry
