// SPDX-License-Identifier: MIT
#pragma once

#include <QSplitter>

class QStackedWidget;
class QTabWidget;

namespace EtcdRegistry {

class Banner;
struct ViewSettings;

/// Places the panels of a browser: the tree on the left, then the current page, and the tabs below
/// or beside it. On the first page the details are beside the table, or below it if there is little
/// width. The tabs start folded, and a click on one opens or folds them. The actions are for a
/// menu.
class Panels : public QSplitter
{
    Q_OBJECT
public:
    explicit Panels(QWidget *parent);

    QTabWidget *tabs() const { return m_tabs; }
    void setPanels(QWidget *services, QWidget *instances, QWidget *details,
                   const QWidgetList &otherPages);
    QStackedWidget *pages() const { return m_pages; } ///< only the first has the tree and the tabs
    void setMessages(QWidget *messages);              ///< shown below every page
    void setBanner(Banner *banner);     ///< above the first page, or all if it is about the cluster
    void setDetailsEmpty(bool isEmpty); ///< empty details take no room
    void widenTree(double units);       ///< if there is room, and the user has not set its width
    void showTabs();                    ///< even if they were hidden

    void setTabsOpen(bool isOpen); ///< they stay folded in a low window
    bool areTabsFolded() const { return m_isFolded; }
    void restore(const ViewSettings &view);
    void save(ViewSettings &view) const;

Q_SIGNALS:
    void foldedChanged();

protected:
    void resizeEvent(QResizeEvent *event) override;
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    QAction *addSwitch(const QString &id, const QString &text);
    void arrange();
    void placeBanner();
    void placeDetails();
    void fitTree();
    void fold(bool folded);

    QSplitter *m_below; ///< the pages, and the tabs below them
    QStackedWidget *m_pages;
    QSplitter *m_side; ///< the table and the details
    QTabWidget *m_tabs;
    QWidget *m_services = nullptr;
    QWidget *m_details = nullptr;
    Banner *m_banner = nullptr;
    QAction *m_servicesShown;
    QAction *m_detailsShown;
    QAction *m_tabsShown;
    QAction *m_detailsBelow;
    QAction *m_tabsAside;
    double m_widestRow = 0; ///< of the tree, in units, like the next one
    double m_widestUsualRow = 0;
    bool m_hasUserTreeWidth = false;
    QByteArray m_openState; ///< of m_below, before the tabs were folded
    bool m_isLow = false;
    bool m_areDetailsEmpty = true;
    bool m_isOpen = false; ///< as the user wants the tabs
    bool m_isFolded = false;
};

} // namespace EtcdRegistry
