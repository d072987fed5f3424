// SPDX-License-Identifier: MIT
#include "gui/edit/editcommands.h"

#include "base/continuation.h"
#include "base/plaintext.h"
#include "gui/edit/editdialog.h"
#include "gui/edit/plandialog.h"
#include "gui/widgets/noticebar.h"
#include "model/edit/edittexts.h"
#include "model/rows/rowoverlay.h"
#include "model/session/session.h"
#include "model/session/sessionedits.h"

namespace EtcdRegistry {

EditCommands::EditCommands(Session &session, NoticeBar *notice, QWidget *window)
    : QObject(window)
    , m_session(session)
    , m_notice(notice)
    , m_window(window)
{
    connect(&session.edits().editor(), &Editor::overwritten, this, [this](const Edit &edit) {
        warn(tr("%1: %2.").arg(plainLine(edit.instance.service),
                               overwrittenText(addressText(edit.instance), edit.isDrain)));
    });
    connect(&session, &Session::tookOver, this, &EditCommands::warn);
    connect(&session, &Session::cannotUndo, this, [this](const QString &reason) {
        warn(tr("This deletion can't be undone. %1").arg(reason));
    });
}

void EditCommands::warn(const QString &message)
{
    m_notice->show(message, {}, {});
}

void EditCommands::run(Edit::Action action, const QList<Instance> &instances)
{
    if (instances.isEmpty())
        return;
    if (action == Edit::Action::Edit)
        edit(instances.constFirst());
    else
        confirm({.action = action, .instances = instances});
}

void EditCommands::undo(const Edit &edit)
{
    confirm(m_session.edits().undoRequest(edit));
}

void EditCommands::probe(const QList<Instance> &instances, ProbeDialog::Scope scope)
{
    (new ProbeDialog(m_session, instances, scope, m_window))->open();
}

void EditCommands::confirm(const EditRequest &request)
{
    auto *dialog = new PlanDialog(m_session, request, m_clusterName, m_window);
    connect(dialog, &PlanDialog::confirmed, m_notice, &NoticeBar::dismiss); // an earlier result
    connect(dialog, &PlanDialog::warned, this, &EditCommands::warn);
    connect(dialog, &QDialog::finished, this,
            [this, dialog, action = request.action] { report(action, {dialog->plan().steps}); });
    dialog->open();
}

void EditCommands::report(Edit::Action action, const EditPlan &result)
{
    const int count = int(result.count(EditStep::Status::Done));
    if (count == 0)
        return;
    const QString outcome = doneText(action, count, int(result.steps.size()));
    Q_EMIT done(outcome);
    if (const QStringList problems = result.warnings + obstacleTexts(result); !problems.isEmpty()) {
        const Edit edit =
            std::ranges::find(result.steps, EditStep::Status::Done, &EditStep::status)->edit;
        m_notice->show(outcome + u' ' + problems.join(u' '),
                       action == Edit::Action::Drain ? tr("Undo...") : QString(),
                       [this, edit] { undo(edit); });
    }
}

void EditCommands::edit(const Instance &instance)
{
    auto *dialog = new EditDialog(tr("Edit on %1").arg(m_clusterName), instance.key,
                                  instance.document, m_window);
    dialog->setValidator(
        [instance](const QByteArray &value) { return checkEditedValue(instance, value); });
    dialog->setNote(editConsequence(instance));
    dialog->setAdviser([this, instance](const QByteArray &value) {
        return editWarnings(instance, value, m_session.rows()).join(u' ');
    });
    const auto guard = [this, dialog] { dialog->setProduction(m_session.guards().isProduction); };
    connect(&m_session, &Session::guardsChanged, dialog, guard);
    guard();
    connect(dialog, &EditDialog::saveRequested, this,
            [this, dialog, instance](const QByteArray &seen, const QByteArray &value) {
                Instance known = instance;
                known.document = seen;
                save(dialog, {.instances = {known}, .value = value});
            });
    dialog->open();
}

void EditCommands::save(EditDialog *dialog, const EditRequest &request)
{
    const Consent consent = m_session.writeGuard().requiredConsent();
    const auto show = [this, dialog](const EditPlan &result) {
        const EditStep &step = result.steps.constFirst();
        if (step.status == EditStep::Status::Done || step.status == EditStep::Status::Unchanged)
            dialog->accept();
        else if (step.current)
            dialog->conflicted(*step.current);
        else
            dialog->failed(step.message);
        report(Edit::Action::Edit, result);
    };
    m_session.edits().editor().plan(request)
        | then(dialog, [=, this](const Result<EditPlan> &plan) {
              if (!plan)
                  return dialog->failed(plan.error().message());
              m_session.edits().editor().apply(*plan, consent) | then(dialog, show);
          });
}

} // namespace EtcdRegistry
