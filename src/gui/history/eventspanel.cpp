// SPDX-License-Identifier: MIT
#include "gui/history/eventspanel.h"

#include "gui/document/documentview.h"
#include "gui/style/measures.h"
#include "gui/widgets/emptystate.h"
#include "gui/widgets/noticebar.h"
#include "gui/widgets/pagelayout.h"
#include "gui/widgets/tableview.h"
#include "model/journal/eventcolumns.h"

#include <QSplitter>
#include <QVBoxLayout>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

static QList<ColumnModel<HistoryLine>::ColumnSpec> historyColumns(RegistryTitles *titles)
{
    auto columns = EventColumns::of<HistoryLine>(titles);
    columns.insert(
        1, {EventsPanel::tr("Revision"), &HistoryLine::revision, ColumnFormat::number(14, 1),
            [](const HistoryLine &line) { return line.event() ? line.event()->revision : 0; }});
    return columns;
}

EventsPanel::EventsPanel(QWidget *parent)
    : QWidget(parent)
    , m_model(historyColumns(&m_titles))
    , m_table(new TableView)
    , m_empty(new EmptyState)
    , m_document(new DocumentView)
    , m_notice(new NoticeBar(this, InstanceState::Unchecked))
{
    m_table->setTable(m_model, u"historyEvents"_s, tr("Events"));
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
    auto *layout = Measures::withoutGaps(new QVBoxLayout(this));
    layout->addWidget(m_notice);
    layout->addWidget(m_splitter, 1);
    setFocusProxy(lists);
    connect(m_table->selectionModel(), &QItemSelectionModel::selectionChanged, this,
            &EventsPanel::showDetails);
    connect(m_table, &TableView::activated, this, &EventsPanel::activated);
}

void EventsPanel::setSpan(const std::shared_ptr<const HistorySpan> &span,
                          const RegistryTitles &titles)
{
    m_titles = titles;
    QList<HistoryLine> lines = HistoryLine::eventsOf(*span);
    std::ranges::reverse(lines);
    m_model.setRows(lines);
    m_span = span;
    m_notice->setState(span->hasMore || span->omittedChanges > 0
                           ? tr("Only the latest events are listed. Select an incident, or drag in "
                                "the timeline, to see earlier ones.")
                           : QString());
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

void EventsPanel::clearSelection()
{
    m_table->clearSelection();
}

void EventsPanel::showDetails()
{
    const HistoryEvent *event = selectedEvent();
    m_document->setVisible(event != nullptr);
    if (event) {
        const bool showsChange =
            event->before && unsharedChangeText(event->before.get(), *event->instance).isEmpty();
        m_document->setDocument(
            {.value = event->instance->document,
             .before = showsChange ? std::optional(event->before->document) : std::nullopt});
        m_document->setStripped(event->instance->isStripped);
    }
    Q_EMIT selectionChanged();
}

} // namespace EtcdRegistry
