// SPDX-License-Identifier: MIT
#pragma once

#include <QWidget>

class QLabel;

namespace EtcdRegistry {

class EmptyState;
class NoticeBar;
class PageLayout;
class SignLabel;
class TitleLine;

/// The frame of the Keys and Leases views: a title, one of several lists or an empty
/// state, the details beside them, and a notice. Tab visits them in that order; setFocus() goes to
/// the current list.
class ListPage : public QWidget
{
public:
    /// Moves the page's controls in the tab order. A page that is created late begins at the end.
    void setTabOrderAfter(QWidget *previous);

protected:
    struct Parts
    {
        QWidget *corner = nullptr; ///< beside the title; optional, like the next
        QWidget *bar = nullptr;    ///< below the title
        QList<QWidget *> lists;
        QWidget *details = nullptr; ///< below the headline and the state
    };

    ListPage(const QString &title, QWidget *parent);

    void setParts(const Parts &parts);                              ///< once; takes ownership
    void setDetails(const QString &headline, const QString &state); ///< no headline: closed
    void focusInEvent(QFocusEvent *event) override;

    TitleLine *const m_title;
    PageLayout *const m_lists;
    EmptyState *const m_empty;
    NoticeBar *const m_notice;

private:
    QWidget *makeDetailsPane(QWidget *details);

    QLabel *m_headline = nullptr;
    SignLabel *m_state = nullptr;
    QWidget *m_details = nullptr;
};

} // namespace EtcdRegistry
