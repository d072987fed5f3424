// SPDX-License-Identifier: MIT
#include "gui/edit/plandialog.h"

#include "base/continuation.h"
#include "gui/edit/instancelist.h"
#include "gui/style/measures.h"
#include "gui/widgets/fieldmessage.h"
#include "gui/widgets/mnemonic.h"
#include "gui/widgets/writeguards.h"
#include "layout/editrules.h"
#include "model/edit/edittexts.h"
#include "model/session/session.h"
#include "model/session/sessionedits.h"

#include <QDialogButtonBox>
#include <QEvent>
#include <QFormLayout>
#include <QLineEdit>
#include <QPushButton>
#include <QStyle>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

static QString planTitle(Edit::Action action, const QString &clusterName)
{
    return (action == Edit::Action::Weight    ? PlanDialog::tr("Set weight on %1")
            : action == Edit::Action::Drain   ? PlanDialog::tr("Drain on %1")
            : action == Edit::Action::Undrain ? PlanDialog::tr("Undrain on %1")
                                              : PlanDialog::tr("Undo on %1"))
        .arg(clusterName);
}

/// The distinct reasons why steps are not carried out; the list may have no room for them.
static QStringList obstaclesOf(const EditPlan &plan)
{
    constexpr qsizetype maxReasons = 3;
    QStringList reasons;
    for (const EditStep &step : plan.steps) {
        if (step.status > EditStep::Status::Unchanged && !reasons.contains(step.message))
            reasons += step.message;
    }
    return reasons.mid(0, maxReasons);
}

PlanDialog::PlanDialog(Session &session, EditRequest request, const QString &clusterName,
                       QWidget *parent)
    : QDialog(parent)
    , m_session(session)
    , m_request(std::move(request))
    , m_isProduction(session.guards().isProduction)
    , m_list(new InstanceList(tr("Change"), m_request.instances))
    , m_notes(new FieldMessage(this))
    , m_warnings(new FieldMessage(this))
    , m_outcome(new FieldMessage(this))
{
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(planTitle(m_request.action, clusterName));
    auto *layout = new QVBoxLayout(this);
    Measures::fitDialog(*layout);
    if (m_request.action == Edit::Action::Weight) {
        m_weight = new QLineEdit(weightOf(m_request.instances.value(0)));
        m_weight->setObjectName(u"weight"_s);
        m_weight->selectAll();
        auto *form = new QFormLayout;
        form->setFieldGrowthPolicy(QFormLayout::FieldsStayAtSizeHint);
        form->addRow(tr("&Weight"), m_weight);
        layout->addLayout(form);
        connect(m_weight, &QLineEdit::textChanged, this, &PlanDialog::replan);
    }
    m_warnings->setObjectName(u"warnings"_s);
    m_outcome->setObjectName(u"outcome"_s);
    layout->addWidget(m_list, 1);
    for (FieldMessage *message : {m_notes, m_warnings, m_outcome})
        layout->addWidget(message);
    auto *buttons = new QDialogButtonBox;
    m_apply = buttons->addButton(QString(), QDialogButtonBox::AcceptRole);
    m_apply->setObjectName(u"applyButton"_s);
    QPushButton *cancel = buttons->addButton(tr("&Cancel"), QDialogButtonBox::RejectRole);
    layout->addWidget(buttons);
    if (m_isProduction && m_request.instances.size() > 1) {
        m_name = nameToConfirm(m_request.instances, clusterName);
        m_nameField = addNameField(*layout, m_name);
        connect(m_nameField, &QLineEdit::textChanged, this, &PlanDialog::showButton);
    }
    const bool isRisky = m_isProduction || m_request.action == Edit::Action::Drain;
    m_apply->setProperty(isRisky ? "destructive" : "primary", true);
    m_apply->style()->polish(m_apply); // for the style sheet to see the property
    (isRisky ? cancel : m_apply)->setDefault(true);
    if (m_weight)
        m_weight->setFocus();
    else if (m_nameField)
        m_nameField->setFocus();
    else if (isRisky)
        cancel->setFocus();
    connect(buttons, &QDialogButtonBox::accepted, this, [this] { read(true); });
    connect(buttons, &QDialogButtonBox::rejected, this, &PlanDialog::reject);
    connect(&session, &Session::guardsChanged, this,
            &PlanDialog::reject); // it asks by the old ones
    m_notes->say(FieldMessage::Kind::Help, tr("Reading the current values..."));
    m_ownerTimer.setSingleShot(true);
    connect(&m_ownerTimer, &QTimer::timeout, this, &PlanDialog::checkOwners);
    read(false);
    Measures::resizeOnScreen(
        *this, QSize(Measures::units(800), sizeHint().height() + Measures::units(90)));
}

/// Reads again after the confirmation, as other instances may have gone while the dialog was open.
void PlanDialog::read(bool isConfirmed)
{
    m_stage = Stage::Reading;
    m_outcome->clear();
    showButton();
    m_session.edits().editor().survey(m_request.instances)
        | then(this, [this, isConfirmed, shown = m_plan,
                      weight = m_request.weight](const Result<EditSurvey> &survey) {
              m_stage = Stage::Ready;
              if (!survey) {
                  m_outcome->say(FieldMessage::Kind::Error, survey.error().message());
                  return showButton();
              }
              m_survey = *survey;
              replan();
              if (!isConfirmed || !isVisible())
                  return;
              if (m_plan.warnings == shown.warnings && m_request.weight == weight
                  && std::ranges::equal(m_plan.steps, shown.steps, {}, &EditStep::message,
                                        &EditStep::message))
                  write();
              else
                  m_outcome->say(
                      FieldMessage::Kind::Warning,
                      tr("Nothing was written, because the service has changed meanwhile. "
                         "Check the list and confirm again."));
          });
}

void PlanDialog::replan()
{
    if (!m_survey || m_stage != Stage::Ready)
        return;
    bool isInteger = false;
    const qint64 weight = m_weight ? m_weight->text().toLongLong(&isInteger) : 0;
    m_request.weight = isInteger ? weight : -1; // which the plan refuses, with the range
    m_plan = planEdits(m_request, *m_survey);
    showPlan();
    m_warnings->say(FieldMessage::Kind::Warning,
                    (m_plan.warnings + obstaclesOf(m_plan)).join(u'\n'));
    m_notes->say(FieldMessage::Kind::Help, m_plan.notes.join(u' '));
    if (m_plan.awaitsOwner()) {
        m_notes->say(FieldMessage::Kind::Help, tr("Waiting for a heartbeat..."));
        m_ownerTimer.start(EditPlan::retryInterval);
    }
}

/// Unlike read(), this leaves the button enabled for the instances that are ready.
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
    for (qsizetype i = 0; i < m_plan.steps.size(); ++i) {
        const EditStep &step = m_plan.steps.at(i);
        m_list->setRemark(i, step.message,
                          step.status == Status::Done       ? std::optional(InstanceState::Alive)
                          : step.status > Status::Unchanged ? std::optional(InstanceState::Late)
                                                            : std::nullopt);
    }
    showButton();
}

void PlanDialog::showButton()
{
    const int count =
        int(m_survey ? m_plan.count(EditStep::Status::Planned) : m_request.instances.size());
    const bool isNamed = !m_nameField || m_nameField->text().trimmed() == m_name;
    m_apply->setText(m_stage == Stage::Writing ? tr("Writing...")
                     : m_stage == Stage::Ready && !m_survey
                         ? tr("Try &again")
                         : withMnemonic(actionText(m_request.action, count)));
    m_apply->setEnabled(m_stage == Stage::Ready && count > 0 && isNamed);
}

void PlanDialog::write()
{
    m_stage = Stage::Writing;
    showButton();
    m_session.edits().editor().apply(m_plan,
                                     m_isProduction ? Consent::Production : Consent::Ordinary)
        | then(this, [this](const EditPlan &result) {
              const qsizetype planned = m_plan.count(EditStep::Status::Planned);
              const qsizetype done = result.count(EditStep::Status::Done);
              m_stage = Stage::Ready;
              Q_EMIT applied(result);
              if (done == planned)
                  return accept();
              m_plan = result;
              m_survey.reset();
              showPlan();
              m_warnings->clear();
              m_outcome->say(FieldMessage::Kind::Error,
                             tr("Changed %1 of %2. %3")
                                 .arg(QString::number(done), QString::number(planned),
                                      obstaclesOf(result).join(u' ')));
          });
}

/// A window does not grow for wrapped text by itself, and the messages would overlap the list.
bool PlanDialog::event(QEvent *event)
{
    const bool isHandled = QDialog::event(event);
    if (event->type() == QEvent::LayoutRequest) {
        if (const int needed = layout()->totalHeightForWidth(width()); needed > height())
            Measures::resizeOnScreen(*this, QSize(width(), needed));
    }
    return isHandled;
}

void PlanDialog::reject()
{
    if (m_stage != Stage::Writing)
        QDialog::reject();
}

} // namespace EtcdRegistry
