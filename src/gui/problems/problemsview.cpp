// SPDX-License-Identifier: MIT
#include "gui/problems/problemsview.h"

#include "gui/problems/problemmodel.h"
#include "gui/problems/problemmonitor.h"
#include "gui/problems/titleline.h"
#include "gui/style/measures.h"
#include "gui/style/painting.h"
#include "gui/widgets/emptystate.h"
#include "gui/widgets/factsview.h"
#include "gui/widgets/pagelayout.h"
#include "gui/widgets/rowdelegate.h"
#include "gui/widgets/tableview.h"
#include "gui/widgets/writeguards.h"
#include "model/base/timetext.h"
#include "model/rows/registrytitles.h"
#include "model/session/session.h"

#include <QApplication>
#include <QBoxLayout>
#include <QKeyEvent>
#include <QPainter>
#include <QPushButton>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

namespace {

class ProblemDelegate : public RowDelegate
{
public:
    ProblemDelegate(const ProblemModel &model, QObject *parent)
        : RowDelegate(parent)
        , m_model(model)
    {}

    int contentWidth(const QStyleOptionViewItem &option, const QModelIndex &index) const override
    {
        return RowDelegate::contentWidth(option, index)
               + (index.column() == ProblemModel::Subject ? 2 * Measures::signColumn() : 0);
    }

protected:
    QFont fontOf(const QStyleOptionViewItem &option, const QModelIndex &index) const override
    {
        QFont font = option.font;
        if (index.column() == ProblemModel::Subject && m_model.problem(index.row()).isHeading())
            font.setWeight(QFont::DemiBold);
        return font;
    }

    void paintCell(QPainter &painter, const QRect &rect, const QStyleOptionViewItem &option,
                   const QModelIndex &index) const override
    {
        const Problem &problem = m_model.problem(index.row());
        if (problem.isHeading() && !isSelected(option))
            painter.fillRect(option.rect, Theme::color(Theme::Role::Window, option.palette));
        if (index.column() != ProblemModel::Subject)
            return paintText(painter, rect, option, index,
                             problem.isHeading() ? Theme::Role::Dim : Theme::Role::Text);
        if (problem.isHeading()) {
            QStyleOption arrow;
            arrow.palette = option.palette;
            arrow.rect = {rect.left(), rect.top(), Measures::signWidth(), rect.height()};
            QApplication::style()->drawPrimitive(m_model.isCollapsed(index.row())
                                                     ? QStyle::PE_IndicatorArrowRight
                                                     : QStyle::PE_IndicatorArrowDown,
                                                 &arrow, &painter);
            if (problem.section != Problem::Section::Notes)
                Theme::paintState(painter, arrow.rect.translated(Measures::signColumn(), 0),
                                  problem.section == Problem::Section::Questions
                                      ? InstanceState::Question
                                      : signFor(problem.finding),
                                  option.palette);
        }
        paintName(painter, rect.adjusted(2 * Measures::signColumn(), 0, 0, 0), option, index);
    }

private:
    static InstanceState signFor(const Finding &finding)
    {
        if (finding.severity == Finding::Severity::Error)
            return finding.check == Finding::Check::Down || finding.check == Finding::Check::Cause
                       ? InstanceState::Down
                       : InstanceState::Broken;
        return finding.severity == Finding::Severity::Warning ? InstanceState::Late
                                                              : InstanceState::Unchecked;
    }

    const ProblemModel &m_model;
};

} // namespace

ProblemsView::ProblemsView(Session &session, QWidget *parent)
    : QWidget(parent)
    , m_session(session)
    , m_model(new ProblemModel(this))
    , m_monitor(new ProblemMonitor(session, this))
    , m_title(new TitleLine(tr("Problems")))
    , m_pages(new PageLayout)
    , m_empty(new EmptyState)
    , m_table(new TableView)
    , m_details(new FactsView)
    , m_show(new QPushButton)
    , m_answers(new Answers(session, this))
{
    setBackgroundRole(QPalette::Base);
    setAutoFillBackground(true);
    auto *layout = Measures::withoutGaps(new QVBoxLayout(this));
    layout->addWidget(m_title);
    layout->addLayout(m_pages, 1);
    m_pages->addWidget(m_empty);
    m_pages->addWidget(createList());

    connect(m_monitor, &ProblemMonitor::found, this, [this](const std::vector<Problem> &problems) {
        const std::pair before(count(), errorCount());
        m_model->setProblems(problems);
        showSummary();
        showDetails();
        if (std::pair(count(), errorCount()) != before)
            Q_EMIT countChanged();
    });
    showPending();
    showDetails();
}

QWidget *ProblemsView::createList()
{
    m_table->setTable(*m_model, u"problems"_s, tr("Problems"));
    m_table->setItemDelegate(new ProblemDelegate(*m_model, m_table));
    m_table->installEventFilter(this);
    m_details->setAccessibleName(tr("Problem details"));
    m_details->setFixedHeight(Measures::units(96));
    connect(m_table->selectionModel(), &QItemSelectionModel::currentChanged, this,
            &ProblemsView::showDetails);
    connect(m_table->selectionModel(), &QItemSelectionModel::selectionChanged, this,
            &ProblemsView::showDetails);
    connect(m_table, &TableView::clicked, this, [this](const QModelIndex &index) {
        if (index.isValid() && m_model->problem(index.row()).isHeading())
            activate(index);
    });
    connect(m_table, &TableView::doubleClicked, this, [this](const QModelIndex &index) {
        if (index.isValid() && !m_model->problem(index.row()).isHeading())
            activate(index);
    });
    connect(m_show, &QPushButton::clicked, this, [this] { activate(m_table->currentIndex()); });

    auto *list = new QWidget;
    auto *layout = Measures::withoutGaps(new QVBoxLayout(list));
    layout->addLayout(alignedWithTitle(m_table), 1);
    auto *footer = new QWidget;
    footer->setBackgroundRole(QPalette::Window);
    footer->setAutoFillBackground(true);
    auto *column = new QVBoxLayout(footer);
    column->setContentsMargins(Measures::dialogMargin(), Measures::gap(), Measures::dialogMargin(),
                               Measures::gap());
    column->addWidget(m_details);
    auto *row = new QHBoxLayout;
    row->setSpacing(Measures::gap());
    column->addLayout(row);
    for (const QString &label : {tr("&Accept as normal..."), tr("Comes an&d goes..."),
                                 tr("Mu&st run..."), tr("Ta&ke back...")}) {
        const auto kind = Answers::Kind(m_answerButtons.size());
        auto *button = m_answerButtons.emplaceBack(new QPushButton(label));
        connect(button, &QPushButton::clicked, this,
                [this, kind] { m_answers->give(kind, selection()); });
        row->addWidget(button);
    }
    row->addStretch();
    row->addWidget(m_show);
    layout->addWidget(footer);
    list->setFocusProxy(m_table);
    return list;
}

int ProblemsView::count() const
{
    return m_model->count(Finding::Severity::Error) + m_model->count(Finding::Severity::Warning);
}

int ProblemsView::errorCount() const
{
    return m_model->count(Finding::Severity::Error);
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

void ProblemsView::showSummary()
{
    QStringList parts;
    if (const int errors = m_model->count(Finding::Severity::Error))
        parts += errors == 1 ? tr("1 error") : tr("%L1 errors").arg(errors);
    if (const int warnings = m_model->count(Finding::Severity::Warning))
        parts += warnings == 1 ? tr("1 warning") : tr("%L1 warnings").arg(warnings);
    if (const int questions = m_session.counts().questions)
        parts += questions == 1 ? tr("1 question") : tr("%L1 questions").arg(questions);
    if (m_model->count(Finding::Severity::Unknown) > 0)
        parts += tr("Some checks are incomplete");
    const QString none = tr("No problems found");
    const bool hasRows = m_model->rowCount() > 0;
    m_title->setSummary(hasRows && parts.isEmpty() ? none : parts.join(u" · "));
    m_empty->setText(
        none, tr("Nodes, services, heartbeats, documents and addresses are checked continuously."));
    m_empty->setAccessibleName(none);
    m_pages->setCurrentIndex(hasRows ? 1 : 0);
}

void ProblemsView::showDetails()
{
    const QModelIndex current = m_table->currentIndex();
    QList<Fact> facts{{tr("Details"), tr("Select a problem to see what to do about it.")}};
    QString action;
    if (current.isValid() && !m_model->problem(current.row()).isHeading()) {
        const Problem &problem = m_model->problem(current.row());
        const Finding &finding = problem.finding;
        facts = {{tr("Problem"), withoutToday(finding.what)}};
        if (!problem.evidence.isEmpty())
            facts.append({tr("Evidence"), problem.evidence});
        if (!finding.advice.isEmpty())
            facts.append({tr("What to do"), finding.advice});
        const bool isKey = !finding.instances.isEmpty() && !finding.where.isEmpty();
        const QString name = problem.place.isEmpty()
                                 ? problem.subject
                                 : QString(problem.place + placeSeparator + problem.subject);
        facts.append({tr("Location"), isKey ? finding.where : name});
        if (problem.service)
            action = tr("Show service");
        else if (const qsizetype size = problem.finding.instances.size(); size > 0)
            action = size == 1 ? tr("Show instance") : tr("Show %L1 instances").arg(size);
        else if (problem.isAboutNodes())
            action = tr("Show nodes");
    }
    m_details->setFacts(facts);
    m_show->setText(action);
    m_show->setVisible(!action.isEmpty());
    const Selection selected = selection();
    const QStringList effects{
        tr("Forget this change. Later ones count again, and a minimum stays."),
        tr("Never report that the service is absent."),
        tr("Set a minimum, below which the service raises an alarm."),
        tr("Remove the answers that were given for everyone.")};
    for (int i = 0; i < m_answerButtons.size(); ++i) {
        showRefusal(m_answerButtons[i], m_answers->refusal(Answers::Kind(i), selected));
        if (m_answerButtons[i]->isEnabled())
            m_answerButtons[i]->setToolTip(effects[i]);
    }
    m_answerButtons.last()->setVisible(m_answers->hasSharedAnswer(selected));
    Q_EMIT selectionChanged();
}

Selection ProblemsView::selection() const
{
    Selection selection;
    QSet<ServiceId> services;
    bool areAllCauses = true;
    for (const QModelIndexList rows = m_table->selectionModel()->selectedRows();
         const QModelIndex &index : rows) {
        const Problem &problem = m_model->problem(index.row());
        if (problem.isProbed) { // its service's losses are another finding
            selection.unreachable += problem.instanceIds();
            continue;
        }
        services.unite({problem.answered.cbegin(), problem.answered.cend()});
        selection.losses += problem.losses;
        if (isAboutMissingTtl(problem.finding))
            selection.withoutTtl += problem.instanceIds();
        areAllCauses &= problem.answered.isEmpty() || !problem.losses.isEmpty();
    }
    if (!areAllCauses)
        selection.losses.clear();
    selection.services = services.values();
    std::sort(selection.services.begin(), selection.services.end());
    return selection;
}

void ProblemsView::select(const QList<ServiceId> &services)
{
    m_table->setFocus();
    m_table->selectionModel()->clear();
    int found = -1;
    for (int row = 0; row < m_model->rowCount(); ++row) {
        const Problem &problem = m_model->problem(row);
        if (problem.isHeading()
            && (services.isEmpty() || problem.answered.contains(services.constFirst())))
            m_model->setCollapsed(row, false);
        else if (!problem.isHeading() && !services.isEmpty() && problem.answered == services
                 && found < 0)
            found = row;
    }
    if (found >= 0)
        m_table->setCurrentIndex(m_model->index(found, 0));
}

void ProblemsView::activate(const QModelIndex &index)
{
    if (!index.isValid())
        return;
    const Problem &problem = m_model->problem(index.row());
    if (problem.isHeading())
        m_model->setCollapsed(index.row(), !m_model->isCollapsed(index.row()));
    else if (problem.service)
        Q_EMIT serviceRequested(*problem.service);
    else if (!problem.finding.instances.isEmpty())
        Q_EMIT instancesRequested(problem.instanceIds());
    else if (problem.isAboutNodes())
        Q_EMIT nodesRequested();
}

bool ProblemsView::eventFilter(QObject *watched, QEvent *event)
{
    const bool isPress = event->type() == QEvent::KeyPress;
    if ((!isPress && event->type() != QEvent::ShortcutOverride)
        || !m_table->currentIndex().isValid())
        return QWidget::eventFilter(watched, event);
    const auto *press = static_cast<QKeyEvent *>(event);
    const int key = press->modifiers() & ~Qt::KeypadModifier ? 0 : press->key();
    const bool isEnter = key == Qt::Key_Return || key == Qt::Key_Enter;
    if (!isEnter && key != Qt::Key_Left && key != Qt::Key_Right)
        return false;
    event->accept(); // the window has shortcuts with the same keys
    if (!isPress)
        return true;
    const int row = m_table->currentIndex().row();
    if (isEnter)
        activate(m_table->currentIndex());
    else if (m_model->problem(row).isHeading())
        m_model->setCollapsed(row, key == Qt::Key_Left);
    else if (key == Qt::Key_Left)
        m_table->setCurrentIndex(m_model->index(m_model->headingRow(row), 0));
    return true;
}

} // namespace EtcdRegistry
