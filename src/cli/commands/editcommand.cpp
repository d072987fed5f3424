// SPDX-License-Identifier: MIT
#include "cli/commands/editcommand.h"

#include "base/continuation.h"
#include "base/plaintext.h"
#include "base/sentence.h"
#include "base/userfile.h"
#include "cli/output/editoutput.h"
#include "cli/output/output.h"
#include "layout/addresschange.h"
#include "layout/editrules.h"
#include "layout/layouts.h"
#include "layout/servicenames.h"
#include "live/livecluster.h"
#include "model/base/linediff.h"
#include "model/base/savefile.h"
#include "model/base/valuetext.h"
#include "model/connections/profiles.h"
#include "model/edit/edittexts.h"
#include "model/session/sessionedits.h"
#include "platform/shell.h"

#include <QProcess>

#include <algorithm>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace EtcdRegistry::Cli {

namespace {

void showDiff(const QByteArray &before, const QByteArray &after)
{
    const QList<DiffLine> lines = lineDiff(before, after);
    for (const DiffLine &line : lines)
        complain(line.marked());
}

} // namespace

CommandFactory EditCommand::parseAction(CommandLine &line, Edit::Action action)
{
    EditRequest request{.action = action};
    if (action == Edit::Action::Weight) {
        bool isInteger = false;
        request.weight = line.options.arguments.value(1).toLongLong(&isInteger);
        if (const Result<void> valid = checkWeight({}, isInteger ? request.weight : -1); !valid)
            line.fail(valid.error().detail);
    }
    for (const QStringList fields = line.parser.values(u"field"_s); const QString &field : fields) {
        const QString name = field.contains(u'=') ? field.section(u'=', 0, 0) : QString();
        if (const Result<Json::Field> typed = Json::typedField(name, field.section(u'=', 1)))
            request.fields.append({typed->name, field.section(u'=', 1), name.endsWith(u':')});
        else
            line.fail(u"--field %1: %2"_s.arg(field, typed.error().message()));
    }
    return factoryOf<EditCommand>(request, readGuards(line));
}

bool EditCommand::readGuards(CommandLine &line)
{
    if (!line.canConfirm())
        line.fail(
            CommandLine::tr("Can't ask for confirmation without a terminal. Add --yes to make the "
                            "change, or --dry-run to see it."));
    if (line.options.profile.isEmpty())
        return false;
    const Result<Profile> profile = loadProfile(line.options.profile);
    return profile && profile->environment == Environment::Production;
}

EditCommand::EditCommand(const Options &options, EditRequest request, bool isProduction)
    : SurveyCommand(options)
    , m_request(std::move(request))
    , m_isProduction(isProduction)
{
    m_request.isPreview = true;
    m_session.storeServicesIn(ServiceFile::defaultFolder(), ServiceFile::Access::ReadOnly);
    m_session.setGuards({.isProduction = isProduction});
    if (m_request.action == Edit::Action::Undrain)
        m_session.edits().showAllLeftovers();
    connect(&m_session.edits().editor(), &Editor::moved, this,
            [this](const QString &oldKey, const OwnExit &exit) {
                noteOwnExits({{oldKey, exit}}, m_session.registry());
            });
}

void EditCommand::surveyed()
{
    const bool usesEditor = m_request.action == Edit::Action::Edit && m_request.fields.isEmpty();
    if (selectByName() && checkAccess() && (!usesEditor || readFromEditor()))
        makePlan();
}

bool EditCommand::selectByName()
{
    QList<Instance> named = instancesOf(selectedRows());
    named.removeIf([this](const Instance &each) { return !isNamedExactly(each, m_options); });
    m_request.instances = withUrl(named, m_options);
    if (m_request.instances.isEmpty()) {
        finishWithoutMatch(!named.isEmpty());
        return false;
    }
    const QList<ServiceId> services = servicesOf(m_request.instances);
    if (!refuse(ambiguity(services, m_options)))
        complainOnce(choiceNote(services, m_options));
    return !isEnding();
}

bool EditCommand::checkAccess()
{
    if (m_session.isReadOnly() && !m_options.dryRun)
        fail({.code = Error::Code::ReadOnly});
    return !isEnding();
}

void EditCommand::makePlan()
{
    if (m_request.isPreview)
        m_request.formerVersions = m_session.edits().addresses().formerVersions();
    m_session.edits().editor().plan(m_request) | then(this, [this](const Result<EditPlan> &plan) {
        if (plan)
            return m_request.isPreview ? review(*plan) : resume(*plan);
        keepDraft();
        if (m_applied.isEmpty())
            return fail(plan.error());
        for (EditStep &step : m_applied) { // the others are finished, and must be reported
            if (step.awaitsOwner) {
                step.status = EditStep::Status::Failed;
                step.message = plan.error().message();
            }
        }
        report({m_applied});
    });
}

/// Restores each key as its heartbeat arrives, so that a dead owner does not delay the others.
void EditCommand::resume(EditPlan plan)
{
    for (qsizetype i = 0; i < m_applied.size(); ++i) {
        if (!m_applied.at(i).awaitsOwner)
            plan.steps[i] = m_applied.at(i);
    }
    apply(plan);
}

/// Returns false if that ends the command.
bool EditCommand::readFromEditor()
{
    const auto end = [this](ExitStatus status, const QString &message) {
        complain(message);
        keepDraft();
        finish(status);
        return false;
    };
    const Instance &instance = m_request.instances.constFirst();
    if (const QString refusal = editRefusal(instance.registry); !refusal.isEmpty())
        return end(Failed, refusal);
    if (m_request.instances.size() > 1) {
        for (const Instance &each : std::as_const(m_request.instances))
            complain(u"  "_s + addressText(each));
        return end(WrongUsage,
                   tr("Select one of these instances with --url, or change all with --field."));
    }
    const QString editor = qEnvironmentVariable("VISUAL", qEnvironmentVariable("EDITOR"));
    if (editor.trimmed().isEmpty())
        return end(WrongUsage, tr("Set EDITOR to your editor, or use --field PATH=VALUE."));
    const ValueText original(instance.document);
    m_draftFolder.emplace();
    const QString path = m_draftFolder->filePath(
        original.format() == ValueText::Format::Json ? u"document.json"_s : u"value.txt"_s);
    if (const QString error = m_draftFolder->isValid()
                                  ? saveFile(path, original.text().toUtf8() + '\n')
                                  : m_draftFolder->errorString();
        !error.isEmpty())
        return end(Failed, error);
    QProcess process;
    process.setProcessChannelMode(QProcess::ForwardedChannels);
    process.setInputChannelMode(QProcess::ForwardedInputChannel);
    Platform::startInShell(process, editor, path);
    if (!process.waitForFinished(-1) || process.exitStatus() != QProcess::NormalExit
        || process.exitCode() != 0)
        return end(Declined, tr("The editor failed or was aborted. Nothing was changed."));
    m_draft = path;
    Result<QByteArray> typed = readUserFile(path, FileKind::Document);
    if (!typed)
        return end(WrongUsage, typed.error().message());
    QByteArray text = std::move(typed).value();
    if (text.endsWith('\n'))
        text.chop(1);
    m_request.value = original.valueOf(QString::fromUtf8(text));
    if (!m_request.value)
        return end(WrongUsage, tr("The file must contain pairs of hexadecimal digits."));
    if (const auto fault = consistentEdit(instance, text, false).fault;
        fault && original.format() != ValueText::Format::Hex) {
        const Json::Position at = Json::position(text, std::max<qsizetype>(fault->offset, 0));
        return end(WrongUsage,
                   tr("Line %1, column %2: %3")
                       .arg(QString::number(at.line), QString::number(at.column), fault->message));
    }
    return true;
}

void EditCommand::keepDraft()
{
    if (m_draft.isEmpty())
        return;
    m_draftFolder->setAutoRemove(false);
    complain(tr("Your text is kept in %1.").arg(std::exchange(m_draft, {})));
}

void EditCommand::review(const EditPlan &plan)
{
    using Status = EditStep::Status;
    EditPlan refused = plan;
    refused.steps.removeIf([](const EditStep &step) {
        return step.status != Status::Refused && step.status != Status::Failed;
    });
    if (!refused.steps.isEmpty()) { // a script must not find half of its change applied
        complain(tr("Nothing was changed."));
        return report(refused);
    }
    if (offer(plan))
        carryOut(plan);
}

bool EditCommand::offer(const EditPlan &plan)
{
    if (plan.count(EditStep::Status::Planned) == 0) {
        report(plan);
        return false;
    }
    const EditStep &first = plan.steps.constFirst();
    if (m_request.value && first.result)
        showDiff(first.edit.instance.document, first.result->document);
    const bool asks = !m_options.yes && !m_options.dryRun;
    for (const EditStep &step : plan.steps) {
        if (asks)
            complain(u"  %1  %2  %3"_s.arg(listedName(step.edit.instance),
                                           addressText(step.edit.instance), step.message));
    }
    for (const QString &note : plan.notes)
        complain(note);
    for (const QString &warning : plan.warnings)
        complain(tr("Warning: %1").arg(warning));
    if (m_options.dryRun) {
        report(plan);
        return false;
    }
    if (asks && !confirm(plan)) {
        complain(tr("Cancelled. Nothing was changed."));
        keepDraft();
        finish(Declined);
        return false;
    }
    return true;
}

void EditCommand::carryOut(const EditPlan &plan)
{
    // An owner may have stopped while the prompt was open.
    m_request.isPreview = false;
    m_request.time = QDateTime::currentDateTimeUtc();
    if (plan.awaitsOwner()) {
        // A running owner renews within its TTL. The margin is for elections, which extend leases.
        const auto limit = std::chrono::ceil<std::chrono::seconds>(
            std::ranges::max(plan.steps, {}, &EditStep::leaseTtl).leaseTtl + 10s);
        m_ownerLimit.setRemainingTime(limit);
        complain(
            tr("Waiting up to %1 s for a heartbeat that shows that the owner is still running...")
                .arg(limit.count()));
    }
    if (plan.awaitsOwner() || (!m_options.yes && m_request.action == Edit::Action::Undrain))
        return makePlan();
    apply(plan);
}

void EditCommand::apply(const EditPlan &plan)
{
    // Only awaitOwners() needs the live view, which would assess the service after every few
    // writes.
    QSet<RegistryId> registries;
    for (const Instance &each : std::as_const(m_request.instances)) {
        if (each.registry.api() == Api::V3)
            registries.insert(each.registry);
    }
    QMetaObject::invokeMethod(&m_session.live(), [live = &m_session.live(), registries] {
        for (const RegistryId registry : registries)
            live->unfollow(registry);
    });
    m_session.edits().editor().apply(plan, Consent::Production)
        | then(this, [this, shown = plan.warnings](const EditPlan &result) {
              for (const QString &warning : result.warnings) {
                  if (!shown.contains(warning))
                      complain(warning);
              }
              if (!result.awaitsOwner() || m_ownerLimit.hasExpired()
                  || result.count(EditStep::Status::Failed) > 0)
                  return report(result);
              m_applied = result.steps;
              QTimer::singleShot(EditPlan::retryInterval, this, &EditCommand::makePlan);
          });
}

bool EditCommand::needsTypedName(const EditPlan &plan) const
{
    return plan.count(EditStep::Status::Planned) > 1;
}

bool EditCommand::confirm(const EditPlan &plan) const
{
    const int count = int(plan.count(EditStep::Status::Planned));
    const QString what = actionText(m_request.action, count),
                  where = m_options.connection.toString();
    if (!m_isProduction)
        return askYesOrNo(tr("%1 on %2?").arg(what, where));
    if (!needsTypedName(plan))
        return askYesOrNo(tr("%1 in production, on %2?").arg(what, where));
    const QString name = nameToConfirm(m_request.instances, u"production"_s);
    return ask(tr("%1 in production, on %2? Type \"%3\" to confirm:").arg(what, where, name))
           == name;
}

void EditCommand::report(const EditPlan &plan)
{
    using Status = EditStep::Status;
    QStringList reasons;
    for (const EditStep &step : plan.steps) {
        if (step.status > Status::Unchanged && !reasons.contains(step.message)) {
            reasons += step.message;
            complain(u"%1: %2"_s.arg(addressText(step.edit.instance), step.message));
        }
        if (step.current && m_request.value)
            showDiff(m_request.instances.constFirst().document, *step.current);
    }
    if (!reasons.isEmpty())
        keepDraft();
    if (!print(stepsText(plan, m_options))
        || plan.count(Status::Failed) + plan.count(Status::Conflict) > 0)
        return finish(Failed);
    if (plan.count(Status::Refused) > 0) {
        const RegistryId registry = m_request.instances.constFirst().registry;
        const bool isReadOnly =
            !editRefusal(registry).isEmpty()
            && (m_request.action == Edit::Action::Edit || !drainRefusal(registry).isEmpty());
        return finish(isReadOnly ? Failed : WrongUsage);
    }
    if (plan.count(Status::Gone) > 0)
        return finish(NothingFound);
    awaitOwners(plan, [this] { finish(Done); });
}

/// v2 has no leases, so many owners write their whole document with each heartbeat.
void EditCommand::awaitOwners(const EditPlan &plan, const std::function<void()> &next)
{
    constexpr auto usualHeartbeat = 5s, margin = 2s;
    const auto awaited = std::make_shared<QSet<QString>>();
    for (const EditStep &step : plan.steps) {
        if (step.status == EditStep::Status::Done && step.edit.instance.api == Api::V2
            && step.edit.instance.hasTtl)
            awaited->insert(step.edit.id);
    }
    const auto end = [this, next, hasEnded = std::make_shared<bool>(false)] {
        if (!isEnding() && !std::exchange(*hasEnded, true)) // `next` may finish only later
            next();
    };
    const auto check = [this, awaited, end] {
        for (const Edit &edit : m_session.edits().editor().edits()) {
            if (edit.state == Edit::State::Overwritten && awaited->remove(edit.id))
                complain(withFullStop(overwrittenText(addressText(edit.instance), edit.isDrain)));
        }
        if (awaited->isEmpty())
            end();
    };
    connect(&m_session.edits().editor(), &Editor::editsChanged, this, check);
    QTimer::singleShot(usualHeartbeat + margin, this, end);
    check();
}

} // namespace EtcdRegistry::Cli
