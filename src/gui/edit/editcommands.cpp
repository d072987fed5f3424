// SPDX-License-Identifier: MIT
#include "gui/edit/editcommands.h"

#include "base/continuation.h"
#include "base/plaintext.h"
#include "gui/edit/editdialog.h"
#include "gui/edit/plandialog.h"
#include "gui/widgets/noticebar.h"
#include "model/base/shortener.h"
#include "model/base/timetext.h"
#include "model/edit/edittexts.h"
#include "model/join/joinlike.h"
#include "model/rows/rowoverlay.h"
#include "model/session/session.h"
#include "model/session/sessionedits.h"

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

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
    connect(&session.model(), &RegistryModel::tookOver, this, &EditCommands::warn);
    connect(&session.model(), &RegistryModel::cannotUndo, this,
            [this](const QString &reason) { warn(noUndoWarning(reason)); });
    UndoStack *stack = &session.edits().undoStack();
    connect(stack, &UndoStack::undone, this, &EditCommands::done);
    connect(stack, &UndoStack::movedBack, this, &EditCommands::moved);
    connect(stack, &UndoStack::refused, this, &EditCommands::explain);
    connect(stack, &UndoStack::planNeeded, this, &EditCommands::undoEdits);
    connect(stack, &UndoStack::consentNeeded, this,
            [=, this](const UserActionPtr &action, const QString &question, const EditPlan &plan) {
                ConfirmDialog::ask(m_session.writeGuard(), {question, tr("&Undo"), plan}, m_window,
                                   [=] { stack->undo(action, Consent::Production); });
            });
}

void EditCommands::warn(const QString &message)
{
    m_notice->show(message, {}, {});
}

void EditCommands::run(Edit::Action action, const QList<Instance> &instances,
                       const QString &groupName, int hiddenInstances)
{
    if (instances.isEmpty())
        return;
    if (action == Edit::Action::Edit)
        return edit(instances.constFirst());
    QList<Instance> targets = instances;
    if (action == Edit::Action::Undrain && std::ranges::any_of(targets, &Instance::isDrained))
        targets.removeIf(std::not_fn(&Instance::isDrained)); // the others are in traffic already
    PlanDialog *dialog =
        confirm({.action = action, .instances = targets},
                actionText(action, instancesTitle(targets, m_session.edits().titles())));
    dialog->requireName(groupName);
    dialog->setHiddenInstances(hiddenInstances);
}

QString EditCommands::undoText(const Session *session)
{
    const QString title = session ? session->edits().undoStack().lastTitle() : QString();
    if (title.isEmpty())
        return tr("&Undo last change");
    const auto fitsMenu = [](const QString &text) {
        constexpr qsizetype maxLength = 64;
        return text.size() <= maxLength;
    };
    return tr("&Undo %1").arg(Shortener().shortened(title, fitsMenu).replace(u'&', u"&&"_s));
}

void EditCommands::undoLast()
{
    m_notice->dismiss();
    if (m_session.edits().undoStack().last())
        return m_session.edits().undoStack().undo();
    // Other actions may have followed a stored edit, so it is only offered.
    if (const std::optional<Edit> edit = m_session.edits().lastEdit())
        m_notice->inform(
            tr("Nothing to undo in this session. An earlier change to %1 is stored (%2).")
                .arg(plainLine(edit->instance.service), recentTimeText(edit->time)),
            tr("Undo it..."), [this, edit] { undo(*edit); });
}

PlanDialog *EditCommands::undo(const Edit &edit)
{
    const EditRequest request = m_session.edits().undoRequest(edit);
    return confirm(request,
                   tr("Undo: %1")
                       .arg(actionText(edit.action, instancesTitle(request.instances,
                                                                   m_session.edits().titles()))));
}

void EditCommands::undoEdits(const UserActionPtr &action, const Edit &edit)
{
    const PlanDialog *dialog = undo(edit);
    connect(dialog, &QDialog::finished, this, [=, this] {
        for (const EditStep &step : dialog->plan().steps) {
            if (step.status > EditStep::Status::Done && !step.awaitsOwner && !action->isEmpty())
                return explain(action, step.message);
        }
    });
}

void EditCommands::explain(const UserActionPtr &action, const QString &reason)
{
    m_notice->show(tr("Your last action can't be undone. %1").arg(reason), tr("Skip it"),
                   [this, action] { m_session.edits().undoStack().skip(action); });
}

void EditCommands::probe(const QList<Instance> &instances, ProbeDialog::Scope scope)
{
    (new ProbeDialog(m_session, instances, scope, m_window))->open();
}

PlanDialog *EditCommands::confirm(const EditRequest &request, const QString &question)
{
    auto *dialog = new PlanDialog(m_session, request, question, m_window);
    connect(dialog, &PlanDialog::confirmed, m_notice, &NoticeBar::dismiss); // an earlier result
    connect(dialog, &PlanDialog::warned, this, &EditCommands::warn);
    connect(dialog, &QDialog::finished, this,
            [this, dialog, action = request.action] { report(action, {dialog->plan().steps}); });
    dialog->open();
    return dialog;
}

void EditCommands::report(Edit::Action action, const EditPlan &result)
{
    const int count = int(result.count(EditStep::Status::Done));
    if (count == 0)
        return;
    const QString outcome = doneText(action, count, int(result.steps.size()));
    Q_EMIT done(outcome);
    if (const QStringList problems =
            result.warnings + obstacleTexts(result, m_session.edits().titles());
        !problems.isEmpty()) {
        const Edit edit =
            std::ranges::find(result.steps, EditStep::Status::Done, &EditStep::status)->edit;
        const QString rest = action == Edit::Action::Drain ? undrainedText(result) : QString();
        m_notice->inform(
            QString(outcome + u' ' + rest).trimmed() + u'\n' + problems.join(u'\n'),
            action == Edit::Action::Drain ? tr("Undo...") : QString(), [this, edit] { undo(edit); },
            rest.isEmpty() ? std::nullopt : std::optional(InstanceState::Late));
    }
}

void EditCommands::edit(const Instance &instance)
{
    const WriteGuard &guard = m_session.writeGuard();
    auto *dialog = new EditDialog(guard, tr("Edit on %1").arg(guard.title()), instance.key,
                                  instance.document, m_window);
    const auto moved = [this, instance](const QByteArray &value) -> std::optional<Service> {
        const QList<Registration> ours = m_session.model().registrations();
        const auto own = std::ranges::find(ours, instance.id(),
                                           [](const Registration &each) { return idOf(each); });
        return own == ours.end() ? std::nullopt : movedService(*own, instance, value);
    };
    dialog->setValidator([instance, moved](const QByteArray &value) {
        return moved(value) ? std::nullopt : checkEditedValue(instance, value);
    });
    dialog->setNote(
        editConsequence(instance, m_session.model().ourInstances().contains(instance.id())));
    dialog->setAdviser([this, instance, moved](const QByteArray &value) {
        if (const std::optional<Service> service = moved(value))
            return tr("This moves your registration to %1. Its key and its other address fields "
                      "will follow.")
                .arg(addressText(plannedInstance(*service, instance.registry)));
        return previewEdit(instance, value, m_session.rows()).warnings.join(u' ');
    });
    connect(dialog, &EditDialog::saveRequested, this,
            [this, dialog, instance, moved](const QByteArray &seen, const QByteArray &value) {
                if (const std::optional<Service> service = moved(value))
                    return move(dialog, instance, *service);
                Instance known = instance;
                known.document = seen;
                save(dialog, {.instances = {known}, .value = value});
            });
    dialog->open();
}

void EditCommands::move(EditDialog *dialog, const Instance &from, const Service &service)
{
    const Batch *batch =
        m_session.edits().undoStack().move(from, service, m_session.writeGuard().requiredConsent());
    connect(batch, &Batch::failed, dialog,
            [dialog](const Error &error) { dialog->failed(error.message()); });
    connect(batch, &Batch::finished, dialog,
            [this, dialog, to = plannedInstance(service, from.registry)] {
                dialog->accept();
                Q_EMIT done(tr("Moved %1 to %2.").arg(plainLine(to.service), addressText(to)));
                Q_EMIT moved(to);
            });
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
    m_session.edits().editor().plan(m_session.edits().completed(request))
        | then(dialog, [=, this](const Result<EditPlan> &plan) {
              if (!plan)
                  return dialog->failed(plan.error().message());
              ConfirmDialog::askIfHarmful(
                  m_session.writeGuard(), {dialog->windowTitle(), tr("&Save"), *plan}, dialog,
                  [=, this] {
                      m_session.edits().editor().apply(*plan, consent) | then(dialog, show);
                  });
          });
}

} // namespace EtcdRegistry
