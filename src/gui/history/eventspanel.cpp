// SPDX-License-Identifier: MIT
#include "gui/history/eventspanel.h"

#include "gui/document/documentview.h"
#include "gui/style/measures.h"
#include "gui/widgets/emptystate.h"
#include "gui/widgets/pagelayout.h"
#include "gui/widgets/tableview.h"
#include "model/journal/eventcolumns.h"

#include <QSplitter>
#include <QVBoxLayout>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

static QList<ColumnModel<HistoryLine>::ColumnSpec> historyColumns(EventsPanel::Content content,
                                                                  const RegistryTitles *titles)
{
    auto columns = EventColumns::of<HistoryLine>(titles);
    if (content == EventsPanel::Content::Summaries)
        return {columns.first(), columns.last()};
    columns.insert(
        1, {EventsPanel::tr("Revision"), &HistoryLine::revision, ColumnFormat::number(14, 1),
            [](const HistoryLine &line) { return line.event() ? line.event()->revision : 0; }});
    return columns;
}

EventsPanel::EventsPanel(Content content, QWidget *parent)
    : QWidget(parent)
    , m_content(content)
    , m_model(historyColumns(content, &m_titles))
    , m_table(new TableView)
    , m_empty(new EmptyState)
    , m_document(new DocumentView)
{
    const bool hasSummaries = content == Content::Summaries;
    m_table->setTable(m_model, hasSummaries ? u"historySummaries"_s : u"historyEvents"_s,
                      hasSummaries ? tr("Summary") : tr("Events"));
    m_document->setObjectName(u"historyDocument"_s);
    m_document->setAccessibleName(tr("Document at that time"));

    auto *lists = new QWidget;
    m_lists = new PageLayout(lists);
    m_lists->addWidget(m_empty);
    m_lists->addWidget(m_table);
    m_splitter = new QSplitter;
    m_splitter->setHandleWidth(1);
    m_splitter->setChildrenCollapsible(false);
    m_splitter->addWidget(lists);
    m_splitter->addWidget(m_document);
    m_splitter->setSizes({Measures::units(2100), Measures::units(900)}); // as proportions
    m_document->hide();
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins({});
    layout->addWidget(m_splitter);
    setFocusProxy(lists);
    connect(m_table->selectionModel(), &QItemSelectionModel::selectionChanged, this,
            &EventsPanel::showDetails);
    connect(m_table, &TableView::activated, this, &EventsPanel::activated);
}

void EventsPanel::setSpan(const std::shared_ptr<const HistorySpan> &span,
                          const RegistryTitles &titles)
{
    m_titles = titles;
    QList<HistoryLine> lines = m_content == Content::Summaries ? HistoryLine::summariesOf(*span)
                                                               : HistoryLine::eventsOf(*span);
    if (m_content == Content::Summaries) // they would push the outages out of view
        lines.removeIf(std::mem_fn(&HistoryLine::isAnswer));
    std::reverse(std::ranges::find_if_not(lines, &HistoryLine::isCause), lines.end());
    m_model.setRows(lines);
    m_span = span;
    m_lists->setCurrentIndex(count() > 0 ? 1 : 0);
    m_splitter->widget(1)->hide();
}

void EventsPanel::setPlaceholder(const QString &title, const QString &hint)
{
    m_empty->setText(title, hint);
}

int EventsPanel::count() const
{
    return m_model.rowCount();
}

const HistoryEvent *EventsPanel::selectedEvent() const
{
    const QModelIndex current = m_table->currentIndex();
    return m_table->selectionModel()->isSelected(current) ? m_model.at(current.row()).event()
                                                          : nullptr;
}

void EventsPanel::select(const HistoryEvent *event)
{
    if (const int row = m_model.find(event, &HistoryLine::event); event && row >= 0) {
        m_table->setCurrentIndex(m_model.index(row, 0));
        m_table->scrollTo(m_table->currentIndex(), QAbstractItemView::PositionAtCenter);
    } else {
        m_table->clearSelection();
    }
}

void EventsPanel::showDetails()
{
    const HistoryEvent *event = m_content == Content::Events ? selectedEvent() : nullptr;
    m_document->setVisible(event != nullptr);
    if (event)
        m_document->setDocument(
            {.value = event->instance->document,
             .before = event->before ? std::optional(event->before->document) : std::nullopt});
    Q_EMIT selectionChanged();
}

} // namespace EtcdRegistry
