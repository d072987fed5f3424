// SPDX-License-Identifier: MIT
// The members of SessionPage that its tab and the actions use.
#include "gui/browser/browser.h"
#include "gui/browser/commands.h"
#include "gui/browser/instancepanel.h"
#include "gui/document/inspectdialog.h"
#include "gui/edit/editcommands.h"
#include "gui/keys/keypages.h"
#include "gui/page/closedialog.h"
#include "gui/page/loadingview.h"
#include "gui/page/recordings.h"
#include "gui/page/sessionpage.h"
#include "gui/problems/answers.h"
#include "gui/scenario/scenarios.h"
#include "gui/widgets/noticebar.h"
#include "gui/widgets/tableview.h"
#include "model/rows/servicestate.h"
#include "model/rows/weburls.h"
#include "model/session/session.h"
#include "model/session/sessionedits.h"

#include <QBoxLayout>

namespace EtcdRegistry {

void SessionPage::setCurrent(bool isCurrent)
{
    if (std::exchange(m_isCurrent, isCurrent) == isCurrent)
        return;
    if (m_session)
        m_session->setBackground(!isCurrent);
    // Over another cluster's tab, a dialog would seem to belong to that cluster.
    const auto dialogs = findChildren<QDialog *>();
    for (QDialog *dialog : dialogs) {
        if (dialog->isVisible())
            m_hiddenDialogs.append(dialog);
        dialog->setVisible(isCurrent && m_hiddenDialogs.contains(dialog));
    }
    if (isCurrent) {
        m_hiddenDialogs.clear();
        Q_EMIT becameCurrent();
    }
}

void SessionPage::followLoading()
{
    const RegistryList *registries = &m_session->registries();
    connect(registries, &RegistryList::loading, this,
            [this](RegistryId registry, const LoadProgress &progress) {
                if (!m_browser) // the page has ended
                    return;
                if (!m_loading) {
                    m_loading = new LoadingView(this);
                    layout()->addWidget(m_loading);
                    connect(m_loading, &LoadingView::cancelRequested, this,
                            &SessionPage::cancelRequested);
                }
                m_loading->setProgress(registry, progress);
                showLoading();
                if (m_state == State::Opening)
                    Q_EMIT loading();
            });
    connect(registries, &RegistryList::loadingEnded, this, [this](RegistryId registry) {
        if (m_loading)
            m_loading->endProgress(registry);
        showLoading();
    });
}

/// Until the page is open, the progress replaces the browser, which would look like an empty
/// registry.
void SessionPage::showLoading()
{
    if (!m_browser || !m_loading)
        return;
    const bool isOpen = m_state == State::Open;
    m_browser->setVisible(isOpen);
    if (isOpen && !m_loading->isLoading()) {
        delete std::exchange(m_loading, nullptr);
        Q_EMIT offersChanged();
        return;
    }
    const bool showsPreview = !isOpen || m_session->update()->rows.isEmpty();
    qobject_cast<QBoxLayout *>(layout())->setStretchFactor(m_loading, showsPreview ? 1 : 0);
    m_loading->setPreviewVisible(showsPreview);
    m_loading->setCancellable(!isOpen);
    m_loading->show();
}

StatusText SessionPage::health() const
{
    StatusText cluster =
        farText(m_session->status(), m_session->nodes(), m_session->isPaused(),
                m_session->waitingChanges(), Session::Clock::now(), m_session->usesBothApis());
    if (cluster.sign == InstanceState::Broken || cluster.sign == InstanceState::Paused)
        return cluster;
    const StateCounts &counts = m_session->counts();
    ServiceState state = stateOf(ServiceCounts{.counts = counts});
    if (!m_session->knowsPast() || !m_session->errors().isEmpty())
        state = std::max(state, ServiceState::Unknown);
    const InstanceState sign = std::ranges::max(
        signOf(state), cluster.sign.value_or(InstanceState::Unchecked), {}, severityOf);
    return {sign, countsText(counts) + u'\n' + cluster.text};
}

/// Those that would outlive the connection. The demo's cluster ends with it.
qsizetype SessionPage::registrationsAtStake() const
{
    if (!m_session || m_session->isReadOnly() || m_demo)
        return 0;
    return std::ranges::count_if(m_session->model().registrations(), [this](
                                                                         const Registration &each) {
        const bool hasExpired = each.state == Registration::State::Paused
                                && m_session->model().howItWent(m_session->model().instanceOf(each))
                                && !m_session->model().row(m_session->model().instanceOf(each));
        return !hasExpired && !m_abandoned.contains(each.id);
    });
}

bool SessionPage::asksBeforeClosing() const
{
    return m_state == State::Open
           && (registrationsAtStake() > 0 || m_scenarios->isUnsaved() || m_commands->isLeaving()
               || m_commands->edits()->unsavedEdit());
}

void SessionPage::whenClosable(bool closing, const std::function<void()> &next)
{
    const auto unlessEnded = [this, next] {
        if (m_state != State::Ended) // the user can close it again while etcd has yet to answer
            next();
    };
    const auto anyway = [this, closing, unlessEnded] {
        asksBeforeClosing() ? whenClosable(closing, unlessEnded) : unlessEnded();
    };
    askToClose(closing, [this, closing, unlessEnded, anyway](bool deregisters) {
        deregisters ? deregisterAll(closing, unlessEnded, anyway) : unlessEnded();
    });
}

void SessionPage::askToClose(bool closing, const std::function<void(bool)> &next)
{
    const auto again = [this, closing, next] { askToClose(closing, next); };
    if (m_commands && m_commands->isLeaving())
        return m_commands->whenLeft(again);
    if (InspectDialog *dialog = m_commands ? m_commands->edits()->unsavedEdit() : nullptr) {
        dialog->raise();
        dialog->activateWindow();
        return dialog->discard(again);
    }
    if (m_scenarios && m_scenarios->isUnsaved())
        return m_scenarios->whenSaved(again);
    const qsizetype held = registrationsAtStake();
    const bool asks = m_settings.confirmClosing.value() || isProduction();
    if (!asks || held == 0)
        return next(held > 0);
    auto *dialog = new CloseDialog(int(held), m_title, closing, this);
    connect(dialog, &CloseDialog::expireChosen, this, [next] { next(false); });
    connect(dialog, &CloseDialog::leaveChosen, this, [next] { next(true); });
    dialog->open();
}

void SessionPage::deregisterAll(bool closing, const std::function<void()> &next,
                                const std::function<void()> &anyway)
{
    auto *answer = new QObject(m_session.get()); // lives until the answer
    connect(&m_session->model(), &RegistryModel::leftAll, answer, [answer, next] {
        answer->deleteLater();
        next();
    });
    connect(&m_session->model(), &RegistryModel::leavingFailed, answer,
            [this, closing, anyway, answer](const QString &why) {
                answer->deleteLater();
                if (m_state == State::Ended)
                    return;
                for (const auto all = m_session->model().registrations();
                     const Registration &each : all) {
                    if (each.state == Registration::State::Leaving)
                        m_abandoned.insert(each.id);
                }
                m_notice->show(why, closing ? tr("Quit an&yway") : tr("Disconnect an&yway"),
                               anyway);
            });
    m_session->model().leaveAll();
}

SessionPage::Offers SessionPage::offers() const
{
    if (m_state != State::Open)
        return {};
    const Selection selected = selection();
    const auto isAnySelected = [&](const auto &is) {
        return std::ranges::any_of(selected.rows, is);
    };
    Offers offers = Offer::Page;
    offers.setFlag(Offer::Selection, !selected.rows.isEmpty());
    offers.setFlag(Offer::Registered,
                   isAnySelected([](const Row &row) { return row.state != InstanceState::Down; }));
    offers.setFlag(Offer::Document,
                   isAnySelected([](const Row &row) { return row.instance->isObject(); }));
    offers.setFlag(Offer::WebUrl, isAnySelected([](const Row &row) {
                       return webUrl(row.instance->url()).has_value();
                   }));
    offers.setFlag(Offer::Held, isAnySelected([](const Row &row) { return row.ours; }));
    offers.setFlag(Offer::Rows,
                   !selected.isInTree && m_browser->page() == Browser::Page::Services
                       && m_browser->instances()->currentTable()->selectionModel()->hasSelection());
    offers.setFlag(Offer::Service, selected.services.size() == 1);
    offers.setFlag(Offer::Registry,
                   !selected.place.registry.isNull() && m_session->registries().shown().size() > 1);
    offers.setFlag(Offer::Undoable,
                   m_session->edits().undoStack().last() || m_session->edits().lastEdit());
    const KeyPages &keys = m_browser->keyPages();
    offers.setFlag(Offer::Key, keys.availability(KeyPages::Command::Edit).hasTarget);
    offers.setFlag(Offer::KeyOrPrefix, keys.availability(KeyPages::Command::Delete).hasTarget);
    offers.setFlag(Offer::Lease, keys.availability(KeyPages::Command::Revoke).hasTarget);
    offers.setFlag(Offer::RunningScenario, m_scenarios->isRunning());
    offers.setFlag(Offer::Unsaved, !isDemo() && m_profile.name.isEmpty());
    offers.setFlag(Offer::Demo, isDemo());
    offers.setFlag(Offer::Recording, isDemo() && m_recordings->isRecording());
    offers.setFlag(Offer::Playing, isDemo() && m_recordings->isPlaying());
    offers.setFlag(Offer::Registration, !m_session->registry().registrations().isEmpty());
    return offers;
}

SessionPage::Refusals SessionPage::refusals() const
{
    if (m_state != State::Open)
        return {};
    Refusals refusals{.connection = m_session->model().writeRefusal()};
    refusals.anyKey = m_browser->keyPages().availability(KeyPages::Command::Create).refusal;
    refusals.selectedKey = m_browser->keyPages().availability(KeyPages::Command::Delete).refusal;
    const Selection selected = selection();
    const Rows targets = selected.registered();
    RegistryId registry =
        targets.isEmpty() ? selected.place.registry : targets.constFirst().instance->registry;
    refusals.selection = m_session->model().writeRefusal(registry);
    refusals.leave = refusals.selection;
    for (const Row &row : targets) { // Leave spares those that are read-only
        if (!refusals.leave.isEmpty()
            && std::exchange(registry, row.instance->registry) != row.instance->registry)
            refusals.leave = m_session->model().writeRefusal(registry);
    }
    if (selected.hasSeveralServices())
        refusals.inspect = tr("Select instances of one service to compare them.");
    refusals.accept = m_browser->answers().refusal(Answers::Kind::Accept, selected);
    refusals.expect = m_browser->answers().refusal(Answers::Kind::Required, selected);
    const SessionEdits &edits = m_session->edits();
    refusals.edit = edits.refusal(Edit::Action::Edit, targets.mid(0, 1));
    if (refusals.edit.isEmpty() && targets.size() > 1)
        refusals.edit = tr("Select a single instance to edit its document.");
    refusals.weight = edits.refusal(Edit::Action::Weight, targets);
    refusals.drain = edits.refusal(Edit::Action::Drain, targets);
    refusals.undrain = edits.refusal(Edit::Action::Undrain, targets);
    const auto hasExpired = [this](const Row &row) {
        return row.state == InstanceState::Paused && !m_session->model().row(*row.instance);
    };
    if (std::ranges::any_of(targets, hasExpired))
        refusals.edit = refusals.weight = refusals.drain = refusals.undrain =
            tr("Your registration has expired. Resume its heartbeat first.");
    // A host may have further instances in a registry that is not listed yet.
    if (selected.areHosts && (m_loading || !m_session->registries().isComplete()))
        refusals.weight = refusals.drain = refusals.undrain =
            tr("Registries are still loading, so this host may have more instances.");
    refusals.undo = m_session->edits().undoStack().refusal();
    return refusals;
}

Selection SessionPage::selection() const
{
    return m_browser->selection();
}

} // namespace EtcdRegistry
