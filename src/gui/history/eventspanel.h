// SPDX-License-Identifier: MIT
#pragma once

#include "model/history/report.h"
#include "model/items/columnmodel.h"
#include "model/rows/registrytitles.h"

#include <QWidget>

#include <memory>

class QSplitter;

namespace EtcdRegistry {

class DocumentView;
class EmptyState;
class NoticeBar;
class PageLayout;
class TableView;

/// The events of a span, the latest first, and the document of the selected one.
class EventsPanel : public QWidget
{
    Q_OBJECT
public:
    explicit EventsPanel(QWidget *parent = nullptr);

    void setSpan(const std::shared_ptr<const HistorySpan> &span, const RegistryTitles &titles);
    void setPlaceholder(const QString &title, const QString &hint); ///< shown without lines
    int count() const;
    const HistoryEvent *selectedEvent() const; ///< see HistoryLine::event()
    void clearSelection();

Q_SIGNALS:
    void selectionChanged();
    void activated();

private:
    void showDetails();

    std::shared_ptr<const HistorySpan> m_span; ///< the lines refer to it
    RegistryTitles m_titles;
    ColumnModel<HistoryLine> m_model;
    TableView *m_table;
    EmptyState *m_empty;
    DocumentView *m_document;
    NoticeBar *m_notice;
    PageLayout *m_lists = nullptr;
    QSplitter *m_splitter = nullptr;
};

} // namespace EtcdRegistry
