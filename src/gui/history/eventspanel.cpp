// SPDX-License-Identifier: MIT
#include "gui/history/eventspanel.h"

#include "gui/edit/diffview.h"
#include "gui/style/measures.h"
#include "gui/widgets/documentview.h"
#include "gui/widgets/emptystate.h"
#include "gui/widgets/pagelayout.h"
#include "gui/widgets/signdelegate.h"
#include "gui/widgets/tableview.h"

#include <QClipboard>
#include <QGuiApplication>
#include <QSplitter>
#include <QVBoxLayout>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

class HistoryLinesModel : public QAbstractTableModel
{
public:
    enum Column { Time, Revision, Subject, Text, ColumnCount };

    using QAbstractTableModel::QAbstractTableModel;

    void setLines(const std::shared_ptr<const HistorySpan> &span, const QList<HistoryLine> &lines)
    {
        beginResetModel();
        m_span = span;
        m_lines = lines;
        std::reverse(std::ranges::find_if_not(m_lines, &HistoryLine::isCause), m_lines.end());
        endResetModel();
    }
    const QList<HistoryLine> &lines() const { return m_lines; }

    int rowCount(const QModelIndex &parent) const override
    {
        return parent.isValid() ? 0 : int(m_lines.size());
    }
    int columnCount(const QModelIndex &parent) const override
    {
        return parent.isValid() ? 0 : ColumnCount;
    }

    QVariant data(const QModelIndex &index, int role) const override
    {
        if (!index.isValid())
            return {};
        const HistoryLine &line = m_lines.at(index.row());
        if (role == Qt::AccessibleDescriptionRole)
            return QStringList{line.when().text(), line.subject(), line.text()}.join(u", "_s);
        if (role != Qt::DisplayRole)
            return {};
        switch (index.column()) {
        case Time:
            return line.when().text();
        case Revision:
            return line.revision();
        case Subject:
            return line.subject();
        default:
            return line.text();
        }
    }

    QVariant headerData(int section, Qt::Orientation, int role) const override
    {
        const QStringList titles{EventsPanel::tr("Time"), EventsPanel::tr("Revision"),
                                 EventsPanel::tr("Service"), EventsPanel::tr("What happened")};
        return role == Qt::DisplayRole ? titles.value(section) : QVariant();
    }

    std::optional<InstanceState> signOf(const QModelIndex &index) const
    {
        const HistoryLine &line = m_lines.at(index.row());
        if (line.kind() == HistoryLine::Kind::Gap)
            return InstanceState::Unchecked;
        return line.isTrouble() ? std::optional(InstanceState::Late) : std::nullopt;
    }

private:
    std::shared_ptr<const HistorySpan> m_span; ///< the lines refer to it
    QList<HistoryLine> m_lines;
};

EventsPanel::EventsPanel(Content content, QWidget *parent)
    : QWidget(parent)
    , m_content(content)
    , m_model(new HistoryLinesModel(this))
    , m_table(new TableView)
    , m_empty(new EmptyState)
    , m_document(new DocumentView)
    , m_diff(new DiffView)
{
    const bool hasSummaries = content == Content::Summaries;
    m_table->setObjectName(hasSummaries ? u"historySummaries"_s : u"historyEvents"_s);
    m_table->setAccessibleName(hasSummaries ? tr("Summary") : tr("Events"));
    m_table->setModel(m_model);
    m_table->setItemDelegate(new SignDelegate(
        HistoryLinesModel::Text,
        [this](const QModelIndex &index) { return m_model->signOf(index); }, m_table));
    m_table->setColumnWidths({12, 11, 22});
    m_table->setColumnHidden(HistoryLinesModel::Revision, hasSummaries);
    m_table->setColumnHidden(HistoryLinesModel::Subject, hasSummaries);
    m_table->setContextMenuPolicy(Qt::ActionsContextMenu);
    m_table
        ->addAction(tr("Copy"), QKeySequence::Copy, this,
                    [this] {
                        QGuiApplication::clipboard()->setText(
                            m_table->selectedText(m_table->visibleColumns()));
                    })
        ->setShortcutContext(Qt::WidgetShortcut);
    m_document->setAccessibleName(tr("Document at that time"));
    m_diff->setAccessibleName(tr("Changes to the document"));

    auto *lists = new QWidget;
    m_lists = new PageLayout(lists);
    m_lists->addWidget(m_empty);
    m_lists->addWidget(m_table);
    auto *details = new QWidget;
    m_details = new PageLayout(details);
    m_details->addWidget(m_document);
    m_details->addWidget(m_diff);
    m_splitter = new QSplitter;
    m_splitter->setHandleWidth(1);
    m_splitter->setChildrenCollapsible(false);
    m_splitter->addWidget(lists);
    m_splitter->addWidget(details);
    m_splitter->setSizes({Measures::units(2100), Measures::units(900)}); // as proportions
    details->hide();
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins({});
    layout->addWidget(m_splitter);
    setFocusProxy(lists);
    connect(m_table->selectionModel(), &QItemSelectionModel::selectionChanged, this,
            &EventsPanel::showDetails);
    connect(m_table, &TableView::activated, this, &EventsPanel::activated);
}

void EventsPanel::setSpan(const std::shared_ptr<const HistorySpan> &span)
{
    m_model->setLines(span, m_content == Content::Summaries ? HistoryLine::summariesOf(*span)
                                                            : HistoryLine::eventsOf(*span));
    m_lists->setCurrentIndex(count() > 0 ? 1 : 0);
    m_splitter->widget(1)->hide();
    // Times range from "18:02:10" to two dates with "between".
    int width = Measures::characters(10);
    TimeBounds previous;
    for (const HistoryLine &line : m_model->lines()) {
        const TimeBounds when = line.when();
        if (const bool isAlike = when.isExact() && previous.isExact()
                                 && when.latest.date() == previous.latest.date();
            !isAlike && when != previous)
            width = std::max(width, fontMetrics().horizontalAdvance(when.text()));
        previous = when;
    }
    m_table->setColumnWidth(HistoryLinesModel::Time, width + 3 * Measures::cellPadding());
}

void EventsPanel::setPlaceholder(const QString &title, const QString &hint)
{
    m_empty->setText(title, hint);
}

int EventsPanel::count() const
{
    return int(m_model->lines().size());
}

const HistoryEvent *EventsPanel::selectedEvent() const
{
    const QModelIndex current = m_table->currentIndex();
    return m_table->selectionModel()->isSelected(current)
               ? m_model->lines().at(current.row()).event()
               : nullptr;
}

void EventsPanel::select(const HistoryEvent *event)
{
    const QList<HistoryLine> &lines = m_model->lines();
    if (const auto found = std::ranges::find(lines, event, &HistoryLine::event);
        event && found != lines.end()) {
        m_table->setCurrentIndex(m_model->index(int(found - lines.begin()), 0));
        m_table->scrollTo(m_table->currentIndex(), QAbstractItemView::PositionAtCenter);
    } else {
        m_table->clearSelection();
    }
}

void EventsPanel::showDetails()
{
    const HistoryEvent *event = m_content == Content::Events ? selectedEvent() : nullptr;
    m_splitter->widget(1)->setVisible(event != nullptr);
    if (event && event->before)
        m_diff->setValues(event->before->document, event->instance->document);
    else if (event)
        m_document->setDocument(event->instance->document);
    m_details->setCurrentIndex(event && event->before ? 1 : 0);
    Q_EMIT selectionChanged();
}

} // namespace EtcdRegistry
