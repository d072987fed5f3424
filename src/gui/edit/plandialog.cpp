// SPDX-License-Identifier: MIT
#include "gui/edit/plandialog.h"

#include "base/continuation.h"
#include "gui/edit/instancelist.h"
#include "gui/widgets/mnemonic.h"
#include "layout/editrules.h"
#include "model/edit/edittexts.h"
#include "model/session/session.h"
#include "model/session/sessionedits.h"

#include <QAbstractButton>
#include <QFormLayout>
#include <QLineEdit>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

PlanDialog::PlanDialog(Session &session, EditRequest request, const QString &question,
                       QWidget *parent)
    : ConfirmDialog(session.writeGuard().title(), session.writeGuard(), parent)
    , m_session(session)
    , m_request(session.edits().completed(std::move(request)))
    , m_consent(session.writeGuard().requiredConsent())
    , m_question(question)
    , m_list(new InstanceList(tr("Change"), m_request.instances, m_request.titles))
{
    if (m_request.action == Edit::Action::Weight) {
        m_weight = new QLineEdit(weightOf(m_request.instances.value(0)));
        m_weight->setObjectName(u"weight"_s);
        m_weight->selectAll();
        auto *row = new QWidget;
        auto *form = new QFormLayout(row);
        form->setContentsMargins({});
        form->setFieldGrowthPolicy(QFormLayout::FieldsStayAtSizeHint);
        form->addRow(tr("&Weight"), m_weight);
        row->setFocusProxy(m_weight);
        addPart(row);
        connect(m_weight, &QLineEdit::textChanged, this, &PlanDialog::replan);
    }
    m_showsList = addDetails(m_list, tr("Deta&ils"));
    connect(this, &ConfirmDialog::confirmed, this, [this] { read(m_survey.has_value()); });
    connect(&session, &Session::guardsChanged, this,
            &PlanDialog::reject); // it asks by the old ones

    m_ownerTimer.setSingleShot(true);
    connect(&m_ownerTimer, &QTimer::timeout, this, &PlanDialog::checkOwners);
    read(false);
}

/// Reads again after the confirmation, as other instances may have gone while the dialog was open.
void PlanDialog::read(bool isConfirmed)
{
    m_stage = Stage::Reading;
    m_error.clear();
    showPlan();
    // A step that only awaited its owner was confirmed too.
    const auto isAsShown = [](const EditStep &now, const EditStep &shown) {
        return now.message == shown.message || shown.awaitsOwner || now.awaitsOwner;
    };
    const auto take = [=, this, shown = m_plan,
                       weight = m_request.weight](const Result<EditSurvey> &survey) {
        m_stage = Stage::Ready;
        if (!survey) {
            m_error = survey.error().message();
            return showPlan();
        }
        m_survey = *survey;
        replan();
        if (!isConfirmed || !isVisible())
            return;
        if (m_plan.warnings == shown.warnings && m_plan.emptied() == shown.emptied()
            && m_request.weight == weight
            && std::ranges::equal(m_plan.steps, shown.steps, isAsShown)) {
            // An owner may have stopped while the dialog was open.
            m_request.time = QDateTime::currentDateTimeUtc();
            replan();
            return write();
        }
        m_error = tr("Nothing was written, because the service has changed meanwhile. Check the "
                     "list and confirm again.");
        showPlan();
    };
    m_session.edits().editor().survey(m_request.instances) | then(this, take);
}

void PlanDialog::replan()
{
    if (!m_survey || m_stage != Stage::Ready)
        return;
    bool isInteger = false;
    const qint64 weight = m_weight ? m_weight->text().toLongLong(&isInteger) : 0;
    m_request.weight = isInteger ? weight : -1; // which the plan refuses, with the range
    const EditPlan before = std::exchange(m_plan, planEdits(m_request, *m_survey));
    for (qsizetype i = 0; i < before.steps.size(); ++i) {
        const EditStep &step = before.steps.at(i);
        if (step.status == EditStep::Status::Done || (m_isFinishing && !step.awaitsOwner))
            m_plan.steps[i] = step;
    }
    if (m_isFinishing && isVisible()
        && (m_plan.count(EditStep::Status::Planned) > 0 || !m_plan.awaitsOwner()))
        return write();
    showPlan();
}

/// Unlike read(), this leaves the button enabled.
void PlanDialog::checkOwners()
{
    m_session.edits().editor().survey(m_request.instances)
        | then(this, [this](const Result<EditSurvey> &survey) {
              if (survey && m_survey && m_stage == Stage::Ready)
                  m_survey = *survey;
              replan();
          });
}

void PlanDialog::showPlan()
{
    using Status = EditStep::Status;
    const int total = int(m_request.instances.size()), done = int(m_plan.count(Status::Done));
    int count = m_plan.steps.isEmpty() ? total : 0;
    for (qsizetype i = 0; i < m_plan.steps.size(); ++i) {
        const EditStep &step = m_plan.steps.at(i);
        count += step.status == Status::Planned || step.awaitsOwner;
        if (step.awaitsOwner)
            m_list->setRemark(i, tr("restore the key after its owner's next heartbeat"));
        else
            m_list->setRemark(i, step.message,
                              step.status == Status::Done ? std::optional(InstanceState::Alive)
                              : step.status > Status::Unchanged ? std::optional(InstanceState::Late)
                                                                : std::nullopt);
    }
    if (m_stage == Stage::Ready && m_plan.awaitsOwner())
        m_ownerTimer.start(EditPlan::retryInterval);
    const bool needsWeight = m_weight && m_weight->text().isEmpty() && m_survey;
    const bool hasFailed = m_stage == Stage::Ready && !m_survey;
    // Without a change in traffic, only the list says what will happen, or why nothing will.
    if (m_stage == Stage::Ready && (hasFailed || (m_plan.traffic.isEmpty() && !m_weight)))
        m_showsList->setChecked(true);
    const bool isPartial = count > 0 && !needsWeight && m_request.action != Edit::Action::Undo;
    const QString question =
        tr("%1 in %2?", "an action in a cluster")
            .arg(isPartial ? actionText(m_request.action,
                                        shareTitle(count, m_request.instances, m_request.titles))
                           : m_question,
                 m_session.writeGuard().title());
    const QString undrained =
        m_request.action == Edit::Action::Drain ? undrainedText(m_plan) : QString();
    setContent({.question = done > 0 ? doneText(m_request.action, done, total) : question,
                .button = hasFailed ? tr("Try &again")
                                    : withMnemonic(
                                        actionText(m_request.action, needsWeight ? total : count)),
                .plan = {{},
                         needsWeight ? QStringList() : m_plan.warnings,
                         m_plan.notes,
                         m_plan.traffic,
                         m_plan.harm},
                .error = m_error,
                .blocker = m_isFinishing ? tr("Waiting for a heartbeat... Escape skips the rest.")
                           : m_stage == Stage::Reading ? tr("Reading the current values...")
                           : m_stage == Stage::Writing ? tr("Writing...")
                           : needsWeight               ? tr("Enter a weight.")
                           : count == 0 && !hasFailed ? tr("Nothing can be changed. Escape closes.")
                                                      : QString(),
                .hint = m_request.action == Edit::Action::Undo ? QString() : undoHint(m_plan),
                .spared = undrained.isEmpty() ? tr("These instances are not changed.") : undrained,
                .obstacles =
                    needsWeight ? QList<Obstacle>() : obstaclesOf(m_plan.steps, m_request.titles)});
}

void PlanDialog::write()
{
    const auto expected =
        m_plan.count(EditStep::Status::Done) + m_plan.count(EditStep::Status::Planned);
    const auto take = [this, expected](const EditPlan &result) {
        m_stage = Stage::Ready;
        m_plan.steps = result.steps;
        if (!result.warnings.isEmpty())
            Q_EMIT warned(result.warnings.join(u' '));
        const qsizetype done = result.count(EditStep::Status::Done);
        m_isFinishing = done == expected && result.awaitsOwner();
        if (done == expected && done > 0 && !m_isFinishing)
            return accept();
        if (!m_isFinishing) {
            m_survey.reset();
            m_error = tr("Changed %1. The list says why the rest was not.")
                          .arg(shareText(int(done), int(result.steps.size())));
        }
        if (m_weight) // one action has one weight
            m_weight->setReadOnly(done > 0);
        showPlan();
    };
    m_stage = Stage::Writing;
    showPlan();
    m_session.edits().editor().apply(m_plan, m_consent) | then(this, take);
}

void PlanDialog::reject()
{
    if (m_stage != Stage::Writing)
        QDialog::reject();
}

} // namespace EtcdRegistry
