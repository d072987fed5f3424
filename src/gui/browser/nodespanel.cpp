// SPDX-License-Identifier: MIT
#include "gui/browser/nodespanel.h"

#include "gui/widgets/columnfitter.h"
#include "gui/widgets/signdelegate.h"
#include "gui/widgets/tableview.h"
#include "model/session/session.h"

#include <QAction>
#include <QClipboard>
#include <QGuiApplication>
#include <QVBoxLayout>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

namespace {

std::optional<InstanceState> signOfNode(const QModelIndex &index)
{
    switch (index.data(NodeModel::NodeStateRole).toInt()) {
    case NodeModel::Answers:
        return InstanceState::Alive;
    case NodeModel::InTrouble:
        return InstanceState::Late;
    case NodeModel::Fails:
        return InstanceState::Broken;
    default:
        return std::nullopt;
    }
}

} // namespace

NodesPanel::NodesPanel(Session &session, QWidget *parent)
    : QWidget(parent)
    , m_session(session)
{
    auto *table = new TableView;
    table->setModel(&m_model);
    table->setObjectName(u"nodes"_s);
    table->setAccessibleName(tr("Nodes"));
    setFocusProxy(table);
    table->setItemDelegate(new SignDelegate(NodeModel::Endpoint, signOfNode, table));
    table->setColumnWidths({34, 15, 17, 12, 13, 12, 17});
    auto *fitter = new ColumnFitter(*table,
                                    {{NodeModel::Reachable, 13},
                                     {NodeModel::Latency, 11},
                                     {NodeModel::Name, 9},
                                     {NodeModel::Version, 9},
                                     {NodeModel::Leader, 11},
                                     {NodeModel::Endpoint, 26}},
                                    {NodeModel::Version, NodeModel::Name, NodeModel::Latency});
    auto *copyEndpoint = new QAction(tr("Copy &endpoint"), table);
    auto *copyRows = new QAction(tr("Copy &rows"), table);
    copyRows->setShortcut(QKeySequence::Copy);
    copyRows->setShortcutContext(Qt::WidgetShortcut);
    table->addActions({copyEndpoint, copyRows});
    table->setContextMenuPolicy(Qt::ActionsContextMenu);
    const auto copy = [table](const std::vector<int> &columns) {
        if (const QString text = table->selectedText(columns); !text.isEmpty())
            QGuiApplication::clipboard()->setText(text);
    };
    connect(copyEndpoint, &QAction::triggered, table, [copy] { copy({NodeModel::Endpoint}); });
    connect(copyRows, &QAction::triggered, table, [copy, table, fitter] {
        fitter->widen(); // those that have no room are copied, too
        copy(table->visibleColumns());
        fitter->fit();
    });
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins({});
    layout->addWidget(table);
    connect(&session, &Session::nodesChanged, this, &NodesPanel::showNodes);
    showNodes();
}

void NodesPanel::showNodes()
{
    m_model.setNodes(m_session.nodes());
    Q_EMIT countChanged();
}

QString NodesPanel::countText() const
{
    const int all = m_model.rowCount();
    int failing = 0;
    for (int row = 0; row < all; ++row)
        failing += m_model.index(row, 0).data(NodeModel::NodeStateRole) == NodeModel::Fails;
    return failing > 0 ? tr("%1 of %2").arg(all - failing).arg(all)
           : all > 0   ? QString::number(all)
                       : QString();
}

} // namespace EtcdRegistry
