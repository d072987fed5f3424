// SPDX-License-Identifier: MIT
#pragma once

#include <QWidget>

namespace EtcdRegistry {

class NoticeBar;
class PageLayout;
class TitleLine;

/// The frame of the Keys and Leases views: a title, a row of controls, one of several
/// lists with details beside it, and a notice. Tab visits them in that order; setFocus() goes to
/// the current list.
class ListPage : public QWidget
{
public:
    /// Moves the page's controls in the tab order. A page that is created late begins at the end.
    void setTabOrderAfter(QWidget *previous);

protected:
    struct Parts
    {
        QList<QWidget *> controls; ///< text fields share the spare width
        QList<QWidget *> lists;
        QWidget *details = nullptr;
    };

    ListPage(const QString &title, QWidget *parent);

    void setParts(const Parts &parts); ///< once; takes ownership
    void setDetailsVisible(bool isVisible) { m_details->setVisible(isVisible); }
    void focusInEvent(QFocusEvent *event) override;

    TitleLine *const m_title;
    PageLayout *const m_lists;
    NoticeBar *const m_notice;

private:
    QWidget *m_details = nullptr;
};

} // namespace EtcdRegistry
