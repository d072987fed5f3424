// SPDX-License-Identifier: MIT
#include "gui/browser/nodespanel.h"

#include "base/continuation.h"
#include "gui/problems/titleline.h"
#include "gui/style/measures.h"
#include "gui/widgets/factsview.h"
#include "gui/widgets/tableview.h"
#include "model/base/timetext.h"
#include "model/session/session.h"

#include <QAction>
#include <QClipboard>
#include <QGuiApplication>
#include <QHeaderView>
#include <QVBoxLayout>

#include <algorithm>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

namespace {

bool isFailover(const JournalEntry &entry)
{
    using What = JournalEntry::What;
    return entry.what == What::Leads || entry.what == What::Moved || entry.what == What::NoLeader
           || entry.what == What::Led;
}

QString alarmsText(const QList<Node> &nodes)
{
    QStringList active;
    QString unknown = NodesPanel::tr("no node is reachable");
    bool isKnown = false;
    for (const Node &node : nodes) {
        if (!node.reachable || node.kind != Node::Kind::Etcd)
            continue;
        active += node.troubles;
        isKnown |= !node.unseen;
        unknown = whyUnseen(node);
    }
    active.removeIf(tellsNoLeader);
    active.removeDuplicates();
    if (!active.isEmpty())
        return active.join(u"; ");
    return isKnown ? NodesPanel::tr("None") : NodesPanel::tr("Unknown: %1").arg(unknown);
}

QList<Fact> nodeFacts(const QList<Node> &nodes)
{
    QList<Fact> facts{{NodesPanel::tr("Alarms"), alarmsText(nodes)}};
    QDateTime until;
    for (const Node &node : nodes)
        until = std::max(until, node.limits.clientCertificate.until);
    if (until.isValid())
        facts.append({NodesPanel::tr("Client certificate"),
                      NodesPanel::tr("Valid until %1")
                          .arg(shownTime(until).toString(u"yyyy-MM-dd hh:mm"_s))});
    for (const Node &node : nodes) {
        if (node.lastError)
            facts.append({NodesPanel::tr("Last error"),
                          NodesPanel::tr("%1  %2").arg(clockText(node.lastErrorAt),
                                                       node.lastError->message())});
    }
    return facts;
}

} // namespace

NodesPanel::NodesPanel(Session &session, QWidget *parent)
    : QWidget(parent)
    , m_session(session)
    , m_title(new TitleLine(tr("Nodes")))
    , m_table(new TableView)
    , m_facts(new FactsView)
    , m_failoversTitle(new TitleLine(tr("Recent failovers"), TitleLine::Level::Section))
    , m_failoversTable(new TableView)
{
    setBackgroundRole(QPalette::Base);
    setAutoFillBackground(true);
    auto *layout = Measures::withoutGaps(new QVBoxLayout(this));
    layout->addWidget(m_title);
    // The nodes and the facts get room first, up to the height of their contents.
    layout->addLayout(alignedWithTitle(m_table), 100);
    auto *facts = new QVBoxLayout;
    layout->addLayout(facts, 50);
    const int side = Measures::dialogMargin() - Measures::hairGap();
    facts->setContentsMargins(side, Measures::smallGap(), side, Measures::smallGap());
    facts->addWidget(m_facts);
    layout->addWidget(m_failoversTitle);
    layout->addLayout(alignedWithTitle(m_failoversTable), 1);

    m_facts->setAccessibleName(tr("Alarms, client certificate and errors"));
    setUpNodes();
    setUpFailovers();
    connect(&session, &Session::nodesChanged, this, &NodesPanel::showNodes);
    showNodes();
}

void NodesPanel::setUpNodes()
{
    m_table->addAction(tr("Copy &endpoint"), this, [this] {
        if (const QString text = m_table->selectedText({NodeModel::Endpoint}); !text.isEmpty())
            QGuiApplication::clipboard()->setText(text);
    });
    m_table->setTable(m_model, u"nodes"_s, tr("Nodes"));
    m_table->excludeColumn(NodeModel::LastError); // too long for a cell: see nodeFacts()
    setFocusProxy(m_table);
}

void NodesPanel::setUpFailovers()
{
    m_failovers.setFolding(false);
    m_failoversTable->setTable(m_failovers, u"failovers"_s, tr("Recent failovers"));
    m_failoversTable->setHeaderHidden(true);
    m_failoversTable->excludeColumn(JournalModel::Subject);
    const JournalModel &journal = m_session.journal();
    connect(&journal, &JournalModel::appended, this, [this](const QList<JournalEntry> &entries) {
        addFailovers(entries, &JournalModel::append);
    });
    connect(&journal, &JournalModel::prepended, this, [this](const QList<JournalEntry> &entries) {
        addFailovers(entries, &JournalModel::prepend);
    });
    addFailovers({journal.entries().begin(), journal.entries().end()}, &JournalModel::append);
}

void NodesPanel::addFailovers(const QList<JournalEntry> &entries,
                              void (JournalModel::*add)(const QList<JournalEntry> &))
{
    QList<JournalEntry> failovers;
    std::ranges::copy_if(entries, std::back_inserter(failovers), isFailover);
    for (JournalEntry &entry : failovers)
        entry.error.reset(); // too long for a row; the journal has it
    if (!failovers.isEmpty())
        (m_failovers.*add)(failovers);
    m_failoversTitle->setSummary(
        m_failovers.size() == 0 ? tr("None seen by this app")
                                : tr("Leader elections and endpoint switches seen by this app"));
}

void NodesPanel::showEvent(QShowEvent *event)
{
    QWidget::showEvent(event);
    m_surveyedAt.clear();
    surveyMembers();
    showDetails();
}

void NodesPanel::showNodes()
{
    QList<Node> nodes = m_session.nodes();
    for (const Node &member : std::as_const(m_outOfReach)) {
        if (std::ranges::count(m_session.nodes(), member.id, &Node::id) == 0)
            nodes.append(member);
    }
    m_model.setNodes(nodes);
    if (isVisible()) {
        surveyMembers();
        showDetails();
    }
}

/// A survey queries every advertised address, so it is repeated only when another member responds
/// or leads, and only if some are out of reach.
void NodesPanel::surveyMembers()
{
    static const auto isIdentified = [](const Node &node) {
        return node.reachable && !node.id.isEmpty();
    };
    QStringList polled;
    for (const Node &node : m_session.nodes()) {
        if (isIdentified(node))
            polled += node.id + u' ' + node.leaderId;
    }
    if (m_isSurveying || polled.isEmpty() || polled == m_surveyedAt
        || (!m_surveyedAt.isEmpty() && m_outOfReach.isEmpty()))
        return;
    m_isSurveying = true;
    m_session.registry().members() | then(this, [this, polled](const Result<QList<Node>> &members) {
        m_isSurveying = false;
        if (members ? std::ranges::none_of(*members, isIdentified) : members.error().retryable())
            return; // the next poll tries again
        m_surveyedAt = polled;
        if (members) {
            m_outOfReach = *members;
            m_outOfReach.removeIf([](const Node &node) { return !node.isOutOfReach; });
        }
        showNodes();
    });
}

void NodesPanel::showDetails()
{
    const QList<Node> &nodes = m_session.nodes();
    const bool isForwarded = m_model.rowCount() > nodes.size();
    m_title->setSummary(
        std::ranges::none_of(nodes, &Node::asked)
            ? tr("Checking...")
            : (isForwarded ? tr("%1 of %2 reachable from here") : tr("%1 of %2 reachable"))
                  .arg(std::ranges::count(nodes, true, &Node::reachable))
                  .arg(m_model.rowCount()));
    QList<Fact> facts = nodeFacts(nodes);
    if (isForwarded) {
        facts.append({tr("Other members"),
                      tr("State unknown. This connection goes through a forwarded port or a load "
                         "balancer, and their advertised addresses are not reachable from here.")});
    }
    m_facts->setFacts(facts);
    // An estimate: the real height depends on the scroll bar, which depends on the height.
    qsizetype lines = 0;
    for (const Fact &fact : std::as_const(facts))
        lines += 1 + fact.second.size() / 100;
    m_facts->setMaximumHeight(int(lines) * Measures::units(24));
    m_table->setMaximumHeight(Measures::headerHeight() + m_model.rowCount() * Measures::rowHeight()
                              + Measures::gap());
}

} // namespace EtcdRegistry
