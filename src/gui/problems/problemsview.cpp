// SPDX-License-Identifier: MIT
#include "gui/problems/problemsview.h"

#include "gui/problems/problemdetails.h"
#include "gui/problems/problemlist.h"
#include "gui/problems/problemmonitor.h"
#include "gui/problems/titleline.h"
#include "gui/style/measures.h"
#include "gui/widgets/emptystate.h"
#include "gui/widgets/pagelayout.h"
#include "gui/widgets/writeguards.h"
#include "model/rows/servicestate.h"
#include "model/session/session.h"

#include <QBoxLayout>
#include <QPushButton>
#include <QSplitter>

namespace EtcdRegistry {

ProblemsView::ProblemsView(Session &session, QWidget *parent)
    : QWidget(parent)
    , m_session(session)
    , m_monitor(new ProblemMonitor(session, this))
    , m_title(new TitleLine(tr("Problems")))
    , m_pages(new PageLayout)
    , m_empty(new EmptyState)
    , m_list(new ProblemList)
    , m_details(new ProblemDetails)
    , m_history(new QPushButton(tr("Show in History")))
    , m_target(new QPushButton)
    , m_answers(new Answers(session, this))
{
    setBackgroundRole(QPalette::Base);
    setAutoFillBackground(true);
    auto *layout = Measures::withoutGaps(new QVBoxLayout(this));
    layout->addWidget(m_title);
    layout->addLayout(m_pages, 1);
    m_pages->addWidget(m_empty);
    m_pages->addWidget(createList());

    connect(m_monitor, &ProblemMonitor::found, this, &ProblemsView::showProblems);
    connect(&session, &Session::ticked, this, [this] { m_list->viewport()->update(); });
    showPending();
    showDetails();
}

QWidget *ProblemsView::createList()
{
    connect(m_list->selectionModel(), &QItemSelectionModel::selectionChanged, this,
            &ProblemsView::showDetails);
    connect(m_list, &ProblemList::opened, this,
            [this] { m_target->isHidden() ? openHistory() : openTarget(); });
    connect(m_history, &QPushButton::clicked, this, &ProblemsView::openHistory);
    connect(m_target, &QPushButton::clicked, this, &ProblemsView::openTarget);
    for (const QString &label : {tr("&Accept as normal..."), tr("Comes an&d goes..."),
                                 tr("Mu&st run..."), tr("Ta&ke back...")}) {
        const auto kind = Answers::Kind(m_answerButtons.size());
        auto *button = m_answerButtons.emplaceBack(new QPushButton(label));
        connect(button, &QPushButton::clicked, this,
                [this, kind] { m_answers->give(kind, selection()); });
    }
    m_details->setButtons({m_history, m_target},
                          {m_answerButtons.cbegin(), m_answerButtons.cend()});

    auto *halves = new QSplitter(Qt::Vertical);
    halves->setHandleWidth(1);
    halves->setChildrenCollapsible(false);
    halves->addWidget(m_list);
    halves->setFocusProxy(m_list); // later, Qt would put the splitter after it in the Tab order
    halves->addWidget(m_details);
    halves->setStretchFactor(0, 1);
    return halves;
}

void ProblemsView::setActive(bool active)
{
    m_monitor->setActive(active);
    if (!active)
        showPending();
}

void ProblemsView::showPending()
{
    m_title->setSummary(tr("Checking..."));
    m_empty->setText(tr("Checking..."), {});
    m_empty->setAccessibleName(tr("Checking..."));
}

void ProblemsView::showProblems(const std::shared_ptr<const Problems> &problems)
{
    m_list->setProblems(problems);
    m_list->select(std::exchange(m_wanted, {}));
    QStringList parts{problems->counts.text()};
    parts.removeAll(QString());
    if (std::ranges::count(problems->rows, Problem::Kind::Unchecked, &Problem::kind) > 0)
        parts += tr("Some checks are incomplete");
    const QString none = tr("No problems found");
    const bool hasRows = !problems->rows.empty();
    m_title->setSummary(hasRows && parts.isEmpty() ? none : parts.join(u" · "));
    m_empty->setText(
        none, tr("Nodes, services, heartbeats, documents and addresses are checked continuously."));
    m_empty->setAccessibleName(none);
    m_pages->setCurrentIndex(hasRows ? 1 : 0);
    showDetails();
    if (std::exchange(m_counts, problems->counts) != problems->counts)
        Q_EMIT countsChanged();
}

void ProblemsView::showEvent(QShowEvent *event)
{
    QWidget::showEvent(event);
    const int first = m_list->problemAt(0) ? 0 : 1; // below a heading
    if (!m_list->selectionModel()->hasSelection() && m_list->problemAt(first))
        m_list->selectRow(first);
}

/// Null unless exactly one is selected.
const Problem *ProblemsView::current() const
{
    const std::vector<int> rows = m_list->selectedRows();
    return rows.size() == 1 ? m_list->problemAt(rows.front()) : nullptr;
}

QString ProblemsView::targetOf(const Problem &problem) const
{
    if (!problem.host.isEmpty())
        return tr("Open host");
    if (const qsizetype count = problem.instances.size(); count > 0)
        return count == 1 ? tr("Show instance") : tr("Show %L1 instances").arg(count);
    if (problem.services.size() == 1
        && findService(m_session.services(), problem.services.constFirst()))
        return tr("Show service");
    return problem.isAboutNodes ? tr("Show nodes") : QString();
}

void ProblemsView::openTarget()
{
    if (!current())
        return;
    const Problem problem = *current(); // the list may change while a signal is handled
    if (!problem.host.isEmpty())
        Q_EMIT hostRequested(problem.host);
    else if (!problem.instances.isEmpty())
        Q_EMIT instancesRequested(problem.instances.values());
    else if (problem.services.size() == 1)
        Q_EMIT serviceRequested(problem.services.constFirst());
    else if (problem.isAboutNodes)
        Q_EMIT nodesRequested();
}

void ProblemsView::openHistory()
{
    if (const Problem *problem = current(); problem && !m_history->isHidden())
        Q_EMIT historyRequested(QList(problem->services), QString(problem->historyRow));
}

void ProblemsView::showDetails()
{
    const Problem *problem = current();
    const qsizetype count = m_list->selected().size();
    if (problem) {
        m_details->setTitle(problem->title,
                            problem->times.isEmpty() ? problem->place : problem->times);
        m_details->setText(problem->advice, problem->evidence);
    } else {
        m_details->setTitle(count > 1 ? tr("%L1 rows").arg(count) : QString(), {});
        m_details->setText({}, {tr("Select a row to see what to do about it.")});
    }
    m_history->setVisible(problem
                          && !(problem->historyRow.isEmpty() && problem->services.isEmpty()));
    m_target->setText(problem ? targetOf(*problem) : QString());
    m_target->setVisible(!m_target->text().isEmpty());
    showAnswers(problem && !problem->parts.empty());
    Q_EMIT selectionChanged();
}

/// How the services of a cause are monitored has nothing to do with the cause.
void ProblemsView::showAnswers(bool isCause)
{
    using enum Answers::Kind;
    const Selection selected = selection();
    const QStringList effects{
        tr("Forget this change. Later ones count again, and a minimum stays."),
        tr("Never report that the service is absent."),
        tr("Set a minimum, below which the service raises an alarm."),
        tr("Remove the answers that were given for everyone.")};
    for (const Answers::Kind kind : {Accept, Optional, Required, Withdraw}) {
        QPushButton *button = m_answerButtons.at(int(kind));
        showRefusal(button, m_answers->refusal(kind, selected));
        if (button->isEnabled())
            button->setToolTip(effects.at(int(kind)));
        const bool hasServices = !selected.services.isEmpty();
        button->setVisible(kind == Withdraw ? m_answers->hasSharedAnswer(selected)
                           : kind == Accept ? hasServices || button->isEnabled()
                                            : hasServices && !isCause);
    }
}

Selection ProblemsView::selection() const
{
    Selection selection;
    QSet<ServiceId> services;
    QSet<InstanceId> withoutTtl;
    bool areAllCauses = true;
    for (const QList<const Problem *> all = m_list->selected(); const Problem *problem : all) {
        selection.unreachable += problem->unreachable;
        if (!problem->unreachable.isEmpty()) // its service's losses are another row
            continue;
        services.unite({problem->services.cbegin(), problem->services.cend()});
        withoutTtl.unite({problem->withoutTtl.cbegin(), problem->withoutTtl.cend()});
        selection.losses += problem->losses;
        areAllCauses &= problem->services.isEmpty() || !problem->losses.isEmpty();
    }
    if (!areAllCauses)
        selection.losses.clear();
    selection.withoutTtl = withoutTtl.values();
    selection.services = services.values();
    std::ranges::sort(selection.services, std::less());
    return selection;
}

void ProblemsView::select(const QList<ServiceId> &services)
{
    m_list->setFocus();
    m_list->selectionModel()->clear();
    m_wanted = m_list->select(services) ? QList<ServiceId>() : services;
}

} // namespace EtcdRegistry
