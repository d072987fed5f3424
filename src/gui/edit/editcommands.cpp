// SPDX-License-Identifier: MIT
#include "gui/edit/editcommands.h"

#include "base/continuation.h"
#include "base/plaintext.h"
#include "gui/document/detailspanel.h"
#include "gui/document/inspectdialog.h"
#include "gui/edit/plandialog.h"
#include "gui/widgets/noticebar.h"
#include "layout/editrules.h"
#include "model/base/shortener.h"
#include "model/base/timetext.h"
#include "model/edit/edittexts.h"
#include "model/edit/rebase.h"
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
    connect(&session.model(), &RegistryModel::notMarkedAsTest, this, &EditCommands::warn);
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

EditCommands::~EditCommands()
{
    for (const QPointer<InspectDialog> &dialog : std::as_const(m_dialogs))
        delete dialog;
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
    const QString rest = action == Edit::Action::Drain ? undrainedText(result) : QString();
    if (result.warnings.isEmpty() && obstaclesOf(result.steps, {}).isEmpty())
        return;
    const Edit edit =
        std::ranges::find(result.steps, EditStep::Status::Done, &EditStep::status)->edit;
    m_notice->inform((QStringList{outcome, rest} + result.warnings).join(u' ').simplified(),
                     action == Edit::Action::Drain ? tr("Undo...") : QString(),
                     [this, edit] { undo(edit); },
                     rest.isEmpty() ? std::nullopt : std::optional(InstanceState::Late));
}

InspectDialog *EditCommands::dialogFor(const Rows &rows)
{
    const auto isSame = [](const Row &a, const Row &b) {
        return a.instance->id() == b.instance->id();
    };
    m_dialogs.removeIf([](const QPointer<InspectDialog> &dialog) { return dialog.isNull(); });
    for (const QPointer<InspectDialog> &dialog : std::as_const(m_dialogs)) {
        if (!dialog->isHidden() && std::ranges::equal(dialog->details()->rows(), rows, isSame))
            return dialog;
    }
    auto *dialog = new InspectDialog(m_session, rows, m_window);
    m_dialogs += dialog;
    DetailsPanel *details = dialog->details();
    connect(details, &DetailsPanel::editRequested, this,
            [this, dialog](const Instance &instance) { startEditing(dialog, instance); });
    connect(dialog, &InspectDialog::undoRequested, this, &EditCommands::undoLast);
    connect(this, &EditCommands::moved, details,
            [details](const Instance &instance) { details->followMove(instance); });
    Q_EMIT opened(dialog);
    return dialog;
}

static void bringToFront(QWidget *window)
{
    window->show();
    window->raise();
    window->activateWindow();
}

void EditCommands::inspect(const Rows &rows)
{
    if (!rows.isEmpty())
        bringToFront(dialogFor(rows));
}

InspectDialog *EditCommands::unsavedEdit() const
{
    const auto found = std::ranges::find_if(
        m_dialogs, [](const InspectDialog *dialog) { return dialog && dialog->isUnsaved(); });
    return found == m_dialogs.end() ? nullptr : found->data();
}

void EditCommands::edit(const Instance &instance)
{
    const Row unlisted{LiveInstance{std::make_shared<const Instance>(instance)}};
    InspectDialog *dialog = dialogFor({m_session.model().row(instance).value_or(unlisted)});
    if (!dialog->isEditing())
        startEditing(dialog, instance);
    bringToFront(dialog);
}

void EditCommands::startEditing(InspectDialog *dialog, const Instance &instance)
{
    const auto seen = std::make_shared<Instance>(instance); // follows each conflict
    disconnect(dialog, &InspectDialog::saveRequested, this, nullptr);
    connect(dialog, &InspectDialog::saveRequested, this,
            [this, dialog, seen](const QByteArray &value) { save(dialog, seen, value); });
    dialog->startEditing(
        instance.document,
        {[this, seen](const QByteArray &value) { return m_session.edits().preview(*seen, value); },
         editConsequence(instance, m_session.model().ourInstances().contains(instance.id()))});
}

void EditCommands::save(InspectDialog *dialog, const std::shared_ptr<Instance> &seen,
                        const QByteArray &value)
{
    const WriteGuard &guard = m_session.writeGuard();
    const Consent consent = guard.requiredConsent();
    const QString title = instancesTitle({*seen}, m_session.edits().titles());
    if (const std::optional<Service> service = m_session.edits().movedService(*seen, value)) {
        const QString to = addressText(plannedInstance(*service, seen->registry));
        return ConfirmDialog::askInProduction(
            guard, {tr("Move %1 to %2 on %3?").arg(title, to, guard.title()), tr("&Save")}, dialog,
            [=, this] { move(dialog, *seen, *service, consent); });
    }
    const auto confirm = [=, this, &guard](const Result<EditPlan> &plan) {
        if (!plan)
            return dialog->failed(plan.error().message());
        if (plan->count(EditStep::Status::Planned) == 0)
            return showResult(dialog, *plan, seen, value);
        ConfirmDialog::Content content{tr("Save %1 on %2?").arg(title, guard.title()), tr("&Save"),
                                       *plan};
        content.plan.notes.prepend(plan->steps.constFirst().message);
        content.showsNotes = true;
        ConfirmDialog::askInProduction(guard, content, dialog, [=, this] {
            m_session.edits().editor().apply(*plan, consent)
                | then(dialog, [=, this](const EditPlan &result) {
                      showResult(dialog, result, seen, value);
                  });
        });
    };
    m_session.edits().editor().plan(
        m_session.edits().completed({.instances = {*seen}, .value = value}))
        | then(dialog, confirm);
}

void EditCommands::showResult(InspectDialog *dialog, const EditPlan &result,
                              const std::shared_ptr<Instance> &seen, const QByteArray &value)
{
    const EditStep &step = result.steps.constFirst();
    report(Edit::Action::Edit, result);
    if (step.status == EditStep::Status::Done && step.result && step.result->key != seen->key) {
        finishMove(dialog, *step.result);
    } else if (step.status == EditStep::Status::Done
               || step.status == EditStep::Status::Unchanged) {
        dialog->saved();
    } else if (step.current) { // the next save is meant for whoever has the key now
        const Rebased rebased = rebasedValue(*seen, value, *step.current);
        *seen = step.found.value_or(withValue(*seen, *step.current));
        dialog->conflicted(*step.current, rebased.value ? rebased.value : rebased.overriding);
    } else {
        dialog->failed(step.message);
    }
}

void EditCommands::move(InspectDialog *dialog, const Instance &from, const Service &service,
                        Consent consent)
{
    const Batch *batch = m_session.edits().undoStack().move(from, service, consent);
    connect(batch, &Batch::failed, dialog,
            [dialog](const Error &error) { dialog->failed(error.message()); });
    connect(
        batch, &Batch::finished, dialog,
        [this, dialog, to = plannedInstance(service, from.registry)] { finishMove(dialog, to); });
}

void EditCommands::finishMove(InspectDialog *dialog, const Instance &to)
{
    dialog->saved();
    dialog->details()->followMove(to, true);
    Q_EMIT done(tr("Moved %1 to %2.").arg(plainLine(to.service), addressText(to)));
    Q_EMIT moved(to);
}

} // namespace EtcdRegistry
