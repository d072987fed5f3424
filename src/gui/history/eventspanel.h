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
class PageLayout;
class TableView;

/// The summaries or the events of a span, the latest first, and the document of the selected event.
class EventsPanel : public QWidget
{
    Q_OBJECT
public:
    enum class Content { Summaries, Events };

    explicit EventsPanel(Content content, QWidget *parent = nullptr);

    void setSpan(const std::shared_ptr<const HistorySpan> &span, const RegistryTitles &titles);
    void setPlaceholder(const QString &title, const QString &hint); ///< shown without lines
    int count() const;
    const HistoryEvent *selectedEvent() const; ///< see HistoryLine::event()
    void select(const HistoryEvent *event);

Q_SIGNALS:
    void selectionChanged();
    void activated();

private:
    void showDetails();

    const Content m_content;
    std::shared_ptr<const HistorySpan> m_span; ///< the lines refer to it
    RegistryTitles m_titles;
    ColumnModel<HistoryLine> m_model;
    TableView *m_table;
    EmptyState *m_empty;
    DocumentView *m_document;
    PageLayout *m_lists = nullptr;
    QSplitter *m_splitter = nullptr;
};

} // namespace EtcdRegistry
