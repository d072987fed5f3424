// SPDX-License-Identifier: MIT
#include "gui/scenario/scenarios.h"

#include "base/continuation.h"
#include "gui/edit/confirmdialog.h"
#include "gui/scenario/scenariodialog.h"
#include "gui/scenario/scenariofile.h"
#include "gui/widgets/noticebar.h"
#include "gui/widgets/writeguards.h"
#include "holding/registrationtexts.h"
#include "model/base/savefile.h"
#include "model/edit/edittexts.h"
#include "model/join/joinlike.h"
#include "model/session/session.h"
#include "model/session/sessionedits.h"
#include "scenario/scenariorunner.h"

#include <QPointer>

#include <utility>

namespace EtcdRegistry {

using State = ScenarioDialog::State;

Scenarios::Scenarios(Session &session, NoticeBar *notice, bool isDemo, QWidget *window)
    : QObject(window)
    , m_session(session)
    , m_notice(notice)
    , m_window(window)
    , m_isDemo(isDemo)
{
    connect(this, &Scenarios::runningChanged, this, [this] {
        m_session.edits().undoStack().add(
            {isRunning() ? tr("You ran a scenario. Stop it instead.")
                         : tr("You stopped a scenario. Run it again instead.")});
    });
    connect(&session, &Session::ticked, this, &Scenarios::showRunning);
    connect(&session.model(), &RegistryModel::leaving, this, &Scenarios::halt);
    connect(&session, &Session::guardsChanged, this, [this] {
        if (m_session.isReadOnly())
            halt();
    });
}

Scenarios::~Scenarios() = default;

void Scenarios::edit()
{
    if (!m_dialog) {
        m_dialog = new ScenarioDialog(m_session.connection(), m_window);
        connect(m_dialog, &ScenarioDialog::runRequested, this, &Scenarios::confirmRun);
        connect(m_dialog, &ScenarioDialog::stopRequested, this, [this] { stop(); });
        if (m_isDemo)
            m_dialog->loadExample();
    }
    m_dialog->show();
    m_dialog->raise();
    m_dialog->activateWindow();
}

void Scenarios::open(const QString &path)
{
    whenSaved([this, path] {
        edit();
        m_dialog->load(path);
    });
}

void Scenarios::chooseAndOpen()
{
    whenSaved([this] {
        chooseScenarioFile(m_window, QFileDialog::AcceptOpen, {}, [this](const QString &path) {
            edit();
            m_dialog->load(path);
        });
    });
}

void Scenarios::confirmRun(const Scenario &scenario)
{
    WriteGuard &guard = m_session.writeGuard();
    const bool isPossible =
        guard.check(Consent::Production, m_session.model().layoutRefusal()).has_value();
    const Consent consent = isPossible ? guard.requiredConsent() : Consent::Ordinary;
    const auto restart = [=, this] { stop([=, this] { run(scenario, consent); }); };
    if (consent == Consent::Production)
        ConfirmDialog::ask(guard,
                           {tr("Run this scenario on %1?").arg(guard.title()),
                            tr("&Run scenario"),
                            {.warnings = {productionJoinWarning()}}},
                           m_dialog, restart);
    else
        restart();
}

void Scenarios::run(const Scenario &scenario, Consent consent)
{
    const Result<void> allowed =
        m_session.writeGuard().check(consent, m_session.model().layoutRefusal());
    if (!allowed)
        return m_dialog->showState(State::Idle, allowed.error().message());
    m_error.clear();
    Scenario yielding = scenario;
    for (Scenario::Group &group : yielding.groups)
        group.service.yieldsToOwner = true;
    m_runner = std::make_unique<ScenarioRunner>(m_session.registry(), yielding);
    connect(m_runner.get(), &ScenarioRunner::failed, this,
            [this](const Error &error) { m_error = error.message(); });
    connect(m_runner.get(), &ScenarioRunner::skipped, this,
            [this](const Instance &found) { m_skipped = skippedText(found); });
    m_runner->start();
    showRunning();
    Q_EMIT runningChanged();
}

void Scenarios::showRunning()
{
    if (!m_runner || m_stopping)
        return;
    const ScenarioReport &report = m_runner->report();
    QStringList parts{tr("%1 alive").arg(m_runner->alive())};
    if (report.away > 0)
        parts += tr("%1 offline").arg(report.away);
    QString text = tr("%1 now. %2.", "3 alive, 1 offline").arg(parts.join(tr(", ")), report.text());
    if (report.skipped > 0)
        text += u' ' + m_skipped;
    if (!m_error.isEmpty())
        text += u' ' + m_error;
    m_dialog->showState(State::Running, text);
}

void Scenarios::stop(const std::function<void()> &next)
{
    if (!m_runner)
        return next();
    m_afterStop = next;
    if (std::exchange(m_stopping, true))
        return;
    m_dialog->showState(State::Stopping, tr("Leaving..."));
    m_runner->stop()
        | then(&m_session.registry(), [self = QPointer(this)](const Result<void> &left) {
              if (!self)
                  return;
              self->stopped(left);
              std::exchange(self->m_afterStop, {})();
          });
}

void Scenarios::stopped(const Result<void> &left)
{
    QString text = tr("Stopped. %1.").arg(m_runner->report().text());
    if (!left) {
        text += u' '
                + tr("Some instances could not leave and will expire after their TTL. %1")
                      .arg(left.error().message());
    }
    m_dialog->showState(State::Idle, text);
    m_runner.reset();
    m_stopping = false;
    Q_EMIT runningChanged();
}

/// Called when the session leaves everything or becomes read-only: nothing may join again.
void Scenarios::halt()
{
    if (m_runner && !m_stopping) {
        m_runner->halt();
        stopped({});
    }
}

void Scenarios::saveHeld()
{
    chooseScenarioFile(m_window, QFileDialog::AcceptSave, {}, [this](const QString &path) {
        QList<Registration> held = m_session.registry().registrations();
        for (Registration &each : held)
            each = withEditedFields(each, m_session.model().instanceOf(each));
        const QString error = saveFile(path, Scenario::of(held, m_session.connection()).toText());
        if (!error.isEmpty())
            m_notice->show(error, tr("Save as..."), [this] { saveHeld(); });
    });
}

bool Scenarios::isUnsaved() const
{
    return m_dialog && m_dialog->isUnsaved();
}

void Scenarios::whenSaved(const std::function<void()> &next)
{
    m_dialog ? m_dialog->whenSaved(next) : next();
}

} // namespace EtcdRegistry
