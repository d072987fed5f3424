// SPDX-License-Identifier: MIT
#include "gui/browser/nodespanel.h"

#include "cluster/nodelimits.h"
#include "gui/problems/titleline.h"
#include "gui/style/measures.h"
#include "gui/style/painting.h"
#include "gui/widgets/rowdelegate.h"
#include "gui/widgets/tableview.h"
#include "model/facts/statustext.h"
#include "model/history/history.h"
#include "model/session/session.h"

#include <QAction>
#include <QClipboard>
#include <QGuiApplication>
#include <QHeaderView>
#include <QPainter>
#include <QVBoxLayout>

#include <algorithm>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

namespace {

/// Adds the badges, the colour of trouble and the bar of the database.
class NodeDelegate : public RowDelegate
{
public:
    NodeDelegate(const NodeModel &model, QObject *parent)
        : RowDelegate(parent)
        , m_model(model)
    {}

    int contentWidth(const QStyleOptionViewItem &option, const QModelIndex &index) const override
    {
        return RowDelegate::contentWidth(option, index) + extraWidth(option, index);
    }

protected:
    void paintCell(QPainter &painter, const QRect &rect, const QStyleOptionViewItem &option,
                   const QModelIndex &index) const override
    {
        const Node &node = m_model.at(index.row());
        const InstanceState sign = NodeModel::signOf(node);
        const int extra = extraWidth(option, index);
        if (index.column() == NodeModel::Endpoint) {
            Theme::paintState(painter,
                              QRect(rect.topLeft(), QSize(Measures::signWidth(), rect.height())),
                              sign, option.palette);
            const QRect name = rect.adjusted(Measures::signColumn(), 0, -extra, 0);
            const int end = name.left() + paintName(painter, name, option, index);
            paintBadge(painter, end, option, m_model.badgeOf(node), m_model.isInUse(node));
        } else if (index.column() == NodeModel::Reachable) {
            if (!isSelected(option))
                painter.setPen(Theme::color(sign, option.palette));
            painter.drawText(rect, Qt::AlignVCenter,
                             Theme::elided(painter, NameFitter::textsOf(index).name, rect.width()));
        } else if (index.column() == NodeModel::Database || index.column() == NodeModel::Version) {
            paintText(painter, rect.adjusted(extra, 0, 0, 0), option, index, Theme::Role::Dim);
            if (extra == 0)
                return;
            paintBar(painter, QRect(rect.topLeft(), QSize(extra - Measures::gap(), rect.height())),
                     option, double(node.databaseSize) / double(node.limits.quota),
                     isNearQuota(node) ? InstanceState::Late : InstanceState::Alive);
        } else {
            RowDelegate::paintCell(painter, rect, option, index);
        }
    }

private:
    /// Of a badge or a bar, with its gap; 0: the cell has none.
    int extraWidth(const QStyleOptionViewItem &option, const QModelIndex &index) const
    {
        const Node &node = m_model.at(index.row());
        if (index.column() == NodeModel::Database)
            return node.reachable && node.databaseSize > 0 && node.limits.quota > 0
                       ? Measures::units(60)
                       : 0;
        return index.column() == NodeModel::Endpoint ? badgeWidth(option, m_model.badgeOf(node))
                                                     : 0;
    }

    const NodeModel &m_model;
};

} // namespace

NodesPanel::NodesPanel(Session &session, QWidget *parent)
    : QWidget(parent)
    , m_session(session)
    , m_survey(session.memberSurvey())
    , m_changes(session.journal())
    , m_title(new TitleLine(tr("Nodes")))
    , m_table(new TableView)
    , m_changesTitle(new TitleLine(tr("Recent changes"), TitleLine::Level::Section))
    , m_changesTable(new TableView)
{
    setBackgroundRole(QPalette::Base);
    setAutoFillBackground(true);
    auto *layout = Measures::withoutGaps(new QVBoxLayout(this));
    layout->addWidget(m_title);
    layout->addLayout(alignedWithTitle(m_table), 100); // it gets room first, up to its contents
    layout->addWidget(m_changesTitle);
    layout->addLayout(alignedWithTitle(m_changesTable), 1);
    setUpNodes();
    setUpChanges();
    m_clock.setSingleShot(true);
    connect(&m_clock, &QTimer::timeout, this, &NodesPanel::showNodes);
    connect(&m_survey, &MemberSurvey::nodesChanged, this, &NodesPanel::showNodes);
    connect(&session, &Session::freshnessChanged, this, &NodesPanel::showNodes);
    showNodes();
}

void NodesPanel::setUpNodes()
{
    m_table->addAction(tr("Copy &endpoint"), this, [this] {
        if (const QString text = m_table->selectedText({NodeModel::Endpoint}); !text.isEmpty())
            QGuiApplication::clipboard()->setText(text);
    });
    m_table->setTable(m_model, u"nodes"_s, tr("Nodes"));
    m_table->setItemDelegate(new NodeDelegate(m_model, m_table));
    m_table->header()->swapSections(NodeModel::Version, NodeModel::Database);
    m_table->header()->moveSection(NodeModel::Leader, NodeModel::Reachable);
    for (const int column : {NodeModel::RaftLag, NodeModel::Certificate, NodeModel::LastError})
        m_table->excludeColumn(column);
    setFocusProxy(m_table);
}

void NodesPanel::setUpChanges()
{
    m_changesTable->setTable(m_changes, u"failovers"_s, tr("Recent changes"));
    m_changesTable->setHeaderHidden(true);
    m_changesTable->excludeColumn(JournalModel::Subject);
    connect(&m_changes, &QAbstractItemModel::rowsInserted, this,
            [this] { m_changesTitle->setSummary({}); });
    connect(&m_session.history(), &History::statusChanged, this, &NodesPanel::readChanges);
    connect(&m_session.history(), &History::sharedNews, this, &NodesPanel::readChanges);
}

void NodesPanel::readChanges()
{
    if (!isVisible())
        return;
    const auto noService = [](const ServiceId &) { return false; };
    m_session.history().span({.isWanted = noService, .withSummaries = false})
        | then(this, [this](const Result<HistorySpan> &span) {
              if (span)
                  m_changes.addRecorded(span->notes);
              m_changesTitle->setSummary(m_changes.rowCount() == 0 ? tr("None recorded")
                                                                   : QString());
          });
}

void NodesPanel::showEvent(QShowEvent *event)
{
    QWidget::showEvent(event);
    m_survey.setActive(true);
    showNodes();
    readChanges();
}

void NodesPanel::showNodes()
{
    const QList<Node> nodes = m_survey.nodes();
    m_model.setNodes(nodes, QUrl(m_session.status().endpoint));
    m_changes.setNodes(nodes);
    if (!isVisible())
        return;
    const QList<Node> members = withoutRemoved(nodes);
    m_title->setSummary(std::ranges::none_of(nodes, &Node::asked)
                            ? tr("Checking...")
                            : (std::ranges::any_of(nodes, &Node::isOutOfReach)
                                   ? tr("%1 of %2 reachable from here")
                                   : tr("%1 of %2 reachable"))
                                  .arg(std::ranges::count(members, true, &Node::reachable))
                                  .arg(members.size()));
    m_table->setMaximumHeight(Measures::headerHeight() + m_model.rowCount() * Measures::rowHeight()
                              + Measures::units(24));
    if (m_model.hasOutage())
        m_clock.start(std::chrono::seconds(1));
}

} // namespace EtcdRegistry
