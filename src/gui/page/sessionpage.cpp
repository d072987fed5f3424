// SPDX-License-Identifier: MIT
#include "gui/page/sessionpage.h"

#include "base/continuation.h"
#include "demo/demosession.h"
#include "gui/browser/browser.h"
#include "gui/browser/commands.h"
#include "gui/browser/filterfield.h"
#include "gui/browser/instancepanel.h"
#include "gui/browser/panels.h"
#include "gui/demo/demopanel.h"
#include "gui/document/detailspanel.h"
#include "gui/document/inspectdialog.h"
#include "gui/edit/editcommands.h"
#include "gui/history/historyview.h"
#include "gui/keys/keypages.h"
#include "gui/keys/parts.h"
#include "gui/page/clusternotices.h"
#include "gui/page/previousnotice.h"
#include "gui/page/recordings.h"
#include "gui/page/secretprompter.h"
#include "gui/scenario/scenarios.h"
#include "gui/style/measures.h"
#include "gui/widgets/noticebar.h"
#include "gui/widgets/tableview.h"
#include "layout/layouts.h"
#include "model/connections/sessionsecrets.h"
#include "model/facts/connectionfacts.h"
#include "model/history/history.h"
#include "model/session/alerts.h"
#include "model/session/clusterguard.h"
#include "model/session/session.h"
#include "model/session/sessionedits.h"
#include "model/session/settings.h"

#include <QBoxLayout>
#include <QDialog>

#include <algorithm>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

namespace {

/// The row of the views' filter fields. Their width follows the window, because the room that the
/// toolbar's actions leave differs from view to view.
class FilterRow : public QWidget
{
public:
    using QWidget::QWidget;

protected:
    void resizeEvent(QResizeEvent *) override
    {
        for (const auto fields = findChildren<QLineEdit *>(); QLineEdit * field : fields)
            field->setMaximumWidth(std::max(window()->width() / 3, field->minimumWidth()));
    }
};

} // namespace

SessionPage::SessionPage(Settings &settings, QWidget *parent)
    : QWidget(parent)
    , m_settings(settings)
    , m_messages(new QWidget(this))
    , m_notice(new NoticeBar(this))
    , m_trouble(new NoticeBar(this))
    , m_paused(new NoticeBar(this, InstanceState::Paused))
    , m_guardNotice(new NoticeBar(this, InstanceState::Late))
    , m_tools(new FilterRow(this))
{
    hide(); // else it would be shown as soon as its parent is
    Measures::withoutGaps(new QVBoxLayout(this))->addWidget(m_messages);
    auto *messages = Measures::withoutGaps(new QVBoxLayout(m_messages));
    for (NoticeBar *bar : {m_notice, m_guardNotice, m_paused, m_trouble})
        messages->addWidget(bar);
    m_trouble->setObjectName(u"trouble"_s);
    const auto apply = [this] { applySettings(); };
    settings.journalIsKept.onChange(this, apply);
    settings.journalFolder.onChange(this, apply);
    settings.journalSize.onChange(this, apply);
    settings.journalDays.onChange(this, apply);
    settings.leaseBudget.onChange(this, apply);
    setUpTools();
}

SessionPage::~SessionPage()
{
    if (m_session)
        m_session->disconnect(this);
    deleteBrowser(); // before the session, which the browser shows
    delete m_tools;  // its parent may be a tool bar
}

void SessionPage::setUpTools()
{
    m_filter = new FilterField;
    m_tools->hide();
    auto *row = new QHBoxLayout(m_tools);
    row->setContentsMargins({});
    row->addStretch();
    addFilter(m_filter);
    m_historyFilter = makeSearchField(u"historySearch"_s, tr("Filter the history"),
                                      tr("Filter by service or host"));
    addFilter(m_historyFilter);
    connect(m_filter, &FilterField::resultsWanted, this,
            [this] { m_browser->instances()->enter(); });
    connect(m_filter, &FilterField::faultChanged, this, [this](const QString &fault) {
        if (m_browser)
            m_browser->instances()->setFilterFault(fault);
    });
    connect(m_filter, &FilterField::filterChanged, this, [this](const InstanceFilter &filter) {
        if (m_browser)
            m_browser->setFilter(filter);
    });
}

void SessionPage::addFilter(QLineEdit *field)
{
    field->hide();
    field->setMinimumWidth(Measures::characters(23));
    field->setMaximumWidth(m_filter->maximumWidth());
    qobject_cast<QBoxLayout *>(m_tools->layout())->addWidget(field, 1);
    if (field == m_filter) // it handles these keys itself
        return;
    setTabOrder(m_filter, field);
    const auto enter = [this] { m_browser->focusPage(); };
    connect(field, &QLineEdit::returnPressed, this, enter);
    field->addAction(QString(), Qt::Key_Down, this, enter)->setShortcutContext(Qt::WidgetShortcut);
    field->addAction(QString(), Qt::Key_Escape, field, &QLineEdit::clear)
        ->setShortcutContext(Qt::WidgetShortcut);
}

QLineEdit *SessionPage::currentFilter() const
{
    using enum Browser::Page;
    const Browser::Page page = m_browser->page();
    return page == Services  ? m_filter
           : page == History ? m_historyFilter
           : page == Keys    ? &m_browser->keyPages().keyField()
           : page == Leases  ? &m_browser->keyPages().leaseField()
                             : nullptr;
}

// ---- the connection

void SessionPage::open(const ConnectionString &connection, const Profile &profile)
{
    m_profile = profile;
    ConnectionString complete = connection;
    if (complete.layout == "all"_L1) // as on the command line; here it is the default
        complete.layout = ConnectionString().layout;
    m_promptsOnOpen = !complete.credentials || !complete.certFile.isEmpty()
                      || dynamic_cast<SessionSecrets *>(complete.credentials.get());
    m_secrets = new SecretPrompter(*this, complete.credentials.get());
    connect(m_secrets, &SecretPrompter::keychainFailed, this,
            [this](const QString &message) { m_notice->show(message, {}, {}); });
    connect(m_secrets, &SecretPrompter::userChanged, this, [this](const QString &user) {
        if (user.isEmpty())
            return Q_EMIT failed(
                tr("%1 requires a user name and password. Connect again to sign in.").arg(name()));
        m_connection.user = user;
        startSession(m_connection);
    });
    connect(m_secrets, &SecretPrompter::postponed, this, &SessionPage::signInNeeded);
    complete.credentials = m_secrets->credentials();
    openAs(complete);
}

QString SessionPage::name() const
{
    if (m_demo)
        return tr("demo cluster");
    if (m_profile.name.isEmpty())
        return clusterName(m_connection);
    const LayoutDescription *layout = descriptionOf(m_connection);
    return layout ? tr("%1 (%2)").arg(m_profile.name, layout->title) : m_profile.name;
}

void SessionPage::nameIt()
{
    m_title = name();
    if (m_session->isReadOnly())
        m_title = tr("%1 (read-only)").arg(m_title);
    if (isProduction())
        m_title = tr("%1 (production)").arg(m_title);
    m_session->writeGuard().setNames(
        m_profile.name.isEmpty() ? clusterHost(m_connection) : m_profile.name, m_title);
}

void SessionPage::openDemo(const DemoOptions &options)
{
    m_demo = std::make_unique<DemoSession>(options);
    connect(m_demo.get(), &DemoSession::waiting, this, &SessionPage::waiting);
    connect(m_demo.get(), &DemoSession::failed, this, [this](const QString &message) {
        if (m_state == State::Open) // what was seen last stays
            m_notice->show(message, tr("Start ove&r"), [this] { Q_EMIT demoRequested(); });
        else if (m_state == State::Opening) // else it was told already
            Q_EMIT failed(message);
    });
    connect(m_demo.get(), &DemoSession::ready, this, [this](const QString &text) {
        if (const auto connection = ConnectionString::parse(text))
            openAs(*connection);
    });
    m_demo->start();
}

void SessionPage::openAs(const ConnectionString &connection)
{
    m_connection = connection;
    startSession(connection);
}

void SessionPage::startSession(const ConnectionString &connection)
{
    if (m_session) {
        deleteBrowser(); // there is one as soon as a node answers, be it to refuse the password
        m_session->disconnect(this);
        m_session.release()->deleteLater(); // a signal of it may have led to this call
    }
    m_session = std::make_unique<Session>(connection);
    m_session->setBackground(!m_isCurrent);
    m_session->learnSpares();
    nameIt();
    applySettings();
    connect(m_session.get(), &Session::freshnessChanged, this, &SessionPage::follow);
    followLoading();
    m_session->health().setDevelopment(m_demo ? std::optional(false)
                                              : m_profile.suppressesAlarms());
    if (m_demo) // it leaves nothing behind
        return m_session->start();
    m_session->storeServicesIn(m_settings.servicesFolder(), ServiceFile::Access::ReadWrite);
    m_session->health().setExpectations({m_profile.expectationsPath(), connection});
    connect(&m_session->registries(), &RegistryList::choicesChanged, this, [this] {
        m_settings.setRegistries(m_profile.name, m_connection, m_session->registries().choices());
    });
    m_session->start(m_settings.registries(m_profile.name, m_connection));
}

void SessionPage::applySettings()
{
    if (!m_session)
        return;
    // A demo cluster does not last.
    m_session->history().setOptions(m_demo ? HistoryOptions() : m_settings.historyOptions());
    m_session->setLeaseBudget(
        std::clamp(m_settings.leaseBudget.value(), 1, Settings::maxLeaseBudget));
}

void SessionPage::follow()
{
    if (m_state == State::Open && m_secrets && m_session->registries().isCurrent()
        && !m_session->registries().isLoginRefused())
        m_secrets->accept(); // after signing in again
    if (m_state != State::Opening)
        return showLoading();
    const bool connecting = m_session->freshness() == Session::Freshness::Connecting;
    if (const std::optional<Error> &error = m_session->status().error;
        connecting && error && m_promptsOnOpen) {
        if (error->code == Error::Code::LoginRefused && !error->isTokenRejected()
            && m_secrets->refusePassword())
            return startSession(m_connection);
        if (error->code == Error::Code::LoginRequired && m_connection.user.isEmpty()) {
            m_session->disconnect(this); // or each retry would prompt
            return m_secrets->prompt(Credentials::Secret::Password);
        }
    }
    if (connecting && m_session->status().error) {
        m_state = State::Failing;
        m_session->registry().explained(*m_session->status().error)
            | then(this, [this](const Error &error) { Q_EMIT failed(error.message()); });
        return;
    } else if (!m_browser && (m_session->cluster() || !connecting)) {
        makeCommands();
        makeGuard();
        makeBrowser();
        makeAlerts();
        restoreFilter();
    }
    if (!connecting)
        m_state = State::Open;
    showLoading();
    if (!connecting) {
        if (m_secrets)
            m_secrets->accept();
        Q_EMIT listed();
    }
}

/// A session cannot change its user, so one without any has to connect again, which prompts.
void SessionPage::signIn()
{
    if (m_connection.user.isEmpty())
        whenClosable(false, [this] { Q_EMIT reconnectRequested(); });
    else
        m_secrets->signInAgain();
}

void SessionPage::makeCommands()
{
    m_commands = new Commands(*m_session, m_settings, m_notice, this);
    m_scenarios = new Scenarios(*m_session, m_notice, isDemo(), this);
    if (m_demo) {
        m_commands->setDefaultHostname(u"127.0.0.1"_s); // like the sample services
        m_recordings = new Recordings(*m_demo, *m_session, m_notice, this);
        connect(m_recordings, &Recordings::changed, this, &SessionPage::offersChanged);
        connect(m_recordings, &Recordings::done, this, &SessionPage::done);
    } else {
        m_messages->layout()->addWidget(
            makePreviousNotice(*m_session, m_settings.servicesFolder(), m_commands, this));
    }
    connect(m_commands, &Commands::done, this, &SessionPage::done);
    connect(m_scenarios, &Scenarios::runningChanged, this, &SessionPage::offersChanged);
    connect(m_session.get(), &Session::freshnessChanged, this, [this] {
        tellPaused();
        Q_EMIT offersChanged();
    });
    for (const auto signal : {&Session::ticked, &Session::nodesChanged, &Session::freshnessChanged})
        connect(m_session.get(), signal, this, &SessionPage::statusChanged);
}

void SessionPage::makeAlerts()
{
    m_alerts = new Alerts(*m_session, m_settings.alerts(m_profile.name, m_connection), this);
    connect(m_alerts, &Alerts::choicesChanged, this, [this] {
        Q_EMIT offersChanged();
        if (!m_demo)
            m_settings.setAlerts(m_profile.name, m_connection, m_alerts->choices());
    });
}

void SessionPage::setProfile(const Profile &profile)
{
    m_profile = profile;
    if (m_session)
        m_session->health().setExpectations({profile.expectationsPath(), m_session->connection()});
    if (!m_commands) // it is still connecting
        return;
    makeGuard();
    showGuards();
}

void SessionPage::makeGuard()
{
    if (m_demo) // a private cluster, which no saved connection leads to
        return;
    connect(m_session.get(), &Session::guardsChanged, this, &SessionPage::showGuards,
            Qt::UniqueConnection);
    m_clusterGuard = std::make_unique<ClusterGuard>(*m_session, m_profile, m_settings);
    const auto explain = [this] {
        m_guardNotice->setNextStep(m_clusterGuard->notice().waiver,
                                   [this] { m_clusterGuard->waive(); });
        m_guardNotice->setState(m_clusterGuard->notice().text);
    };
    connect(m_clusterGuard.get(), &ClusterGuard::noticeChanged, this, explain);
    explain();
    connect(m_clusterGuard.get(), &ClusterGuard::profilesChanged, this, &SessionPage::followQuiet);
    followQuiet();
}

/// The saved connection can be edited in another tab or window while this one is open.
void SessionPage::followQuiet()
{
    const Profile saved = m_clusterGuard->savedProfile().value_or(m_profile);
    m_session->health().setDevelopment(saved.suppressesAlarms());
    if (std::exchange(m_profile.isQuiet, saved.isQuiet) != saved.isQuiet)
        Q_EMIT titleChanged();
}

void SessionPage::showGuards()
{
    nameIt();
    Q_EMIT titleChanged();
    Q_EMIT offersChanged();
}

bool SessionPage::isProduction() const
{
    return m_profile.environment == Environment::Production
           || (m_session && m_session->guards().isProduction);
}

void SessionPage::tellPaused()
{
    m_paused->setNextStep(tr("&Resume view"), [this] { m_session->setPaused(false); });
    m_paused->setState(m_session->isPaused() ? pausedText(m_session->waitingChanges()) : QString());
}

/// Called while the first listing is on its way, so that its rows are shown as soon as they arrive.
void SessionPage::makeBrowser()
{
    m_browser = new Browser(*m_session, m_settings, viewName(), this);
    if (m_demo) {
        auto *panel = new DemoPanel(*m_demo, *m_session);
        m_browser->setTopBar(panel);
        connect(panel, &DemoPanel::restored, m_notice, &NoticeBar::dismiss);
        connect(panel, &DemoPanel::serviceRequested, m_browser,
                [this](const QString &nameSpace, const QString &service) {
                    m_browser->setScope(service.isEmpty() ? Scope() : Scope{nameSpace, service});
                });
    }
    qobject_cast<QBoxLayout *>(layout())->addWidget(m_browser, 1);
    m_browser->panels()->setMessages(m_messages);
    const auto *notices = new ClusterNotices(*m_session, m_trouble, m_browser);
    connect(notices, &ClusterNotices::nodesRequested, m_browser, &Browser::showNodes);
    connect(notices, &ClusterNotices::journalRequested, m_browser, &Browser::showJournal);
    connect(notices, &ClusterNotices::signInRequested, this, &SessionPage::signIn);
    connect(m_browser, &Browser::signInRequested, this, &SessionPage::signIn);
    m_browser->setClusterName([this] { return m_title; });
    connect(m_browser, &Browser::done, this, &SessionPage::done);
    connect(m_browser, &Browser::joinRequested, this, &SessionPage::joinRequested);
    connect(m_browser, &Browser::registriesRequested, this, &SessionPage::registriesRequested);
    connect(m_browser->instances(), &InstancePanel::otherStoreRequested, this, [this](Api store) {
        ConnectionString other = m_connection;
        other.api = store;
        Q_EMIT registryRequested(other);
    });
    connect(m_browser, &Browser::leaveRequested, m_commands,
            [this](const QList<Instance> &instances) { m_commands->leave(instances); });
    connect(m_browser, &Browser::editRequested, m_commands, [this](const Instance &instance) {
        m_commands->edits()->run(Edit::Action::Edit, {instance});
    });
    connect(
        m_commands->edits(), &EditCommands::opened, m_browser, [this](const InspectDialog *dialog) {
            const DetailsPanel *details = dialog->details();
            connect(details, &DetailsPanel::keyRequested, this, &SessionPage::selectRequested);
            connect(details, &DetailsPanel::leaseRequested, this, &SessionPage::selectRequested);
            connect(details, &DetailsPanel::highlightRequested, this,
                    &SessionPage::selectRequested);
            connect(dialog, &InspectDialog::undoRequested, this, &SessionPage::selectRequested);
            m_browser->followLinksOf(*details);
        });
    connect(m_commands->edits(), &EditCommands::done, m_browser, [this] {
        if (window()->focusWidget() == m_filter) // there, Ctrl+Z would undo the typed text
            m_browser->focusPage();
    });
    connect(m_browser, &Browser::undoRequested, m_commands->edits(), &EditCommands::undo);
    connect(&m_session->edits().undoStack(), &UndoStack::changed, m_browser,
            [this] { Q_EMIT offersChanged(); });
    connect(m_browser->instances(), &InstancePanel::filterRequested, m_filter, &QLineEdit::setText);
    connect(m_filter, &QLineEdit::textChanged, m_browser->instances(),
            &InstancePanel::setFilterText);
    m_browser->instances()->setFilterText(m_filter->text());
    connect(m_browser, &Browser::clearFilterRequested, this, &SessionPage::clearServiceFilters);
    connect(m_browser, &Browser::selectionChanged, this, &SessionPage::offersChanged);
    const auto updateOffers = [this] { Q_EMIT offersChanged(); };
    connect(&m_session->model(), &RegistryModel::updated, m_browser, updateOffers);
    connect(&m_session->model(), &RegistryModel::registrationsChanged, m_browser, updateOffers);
    connect(m_commands, &Commands::joined, m_browser, &Browser::chooseJoined);
    addFilter(&m_browser->keyPages().keyField());
    addFilter(&m_browser->keyPages().leaseField());
    const auto showTools = [this] {
        for (const auto fields = m_tools->findChildren<QLineEdit *>(); QLineEdit * field : fields)
            field->setVisible(field == currentFilter());
    };
    m_historyFilter->clear();
    connect(m_historyFilter, &QLineEdit::textChanged, m_browser,
            [this](const QString &text) { m_browser->historyView().setFilter(text); });
    connect(m_browser, &Browser::historyFilterRequested, m_historyFilter, &QLineEdit::setText);
    connect(m_browser, &Browser::selectionChanged, this, showTools);
    showTools();
}

void SessionPage::restoreFilter()
{
    const ViewSettings view = m_settings.view(viewName());
    m_filter->setText(view.filter.value());
    if (const int state = view.state.value();
        state >= int(InstanceState::NoTtl) && state <= int(InstanceState::Down))
        m_session->model().filteredRows().setStateFilter(InstanceState(state));
}

void SessionPage::saveView()
{
    if (!m_browser || isDemo())
        return;
    ViewSettings view = m_settings.view(viewName());
    view.filter.set(m_filter->text());
    const StateFilter filter = m_session->model().filteredRows().stateFilter();
    const auto *state = filter ? std::get_if<InstanceState>(&*filter) : nullptr;
    view.state.set(state ? int(*state) : -1);
    m_browser->saveView();
}

void SessionPage::deleteBrowser()
{
    saveView();
    m_clusterGuard.reset();
    layout()->addWidget(m_messages);
    delete std::exchange(m_browser, nullptr);
    delete std::exchange(m_alerts, nullptr);
    delete std::exchange(m_commands, nullptr);
    delete std::exchange(m_scenarios, nullptr);
    delete std::exchange(m_recordings, nullptr);
}

void SessionPage::end()
{
    m_state = State::Ended;
    hide();
    const auto dialogs = findChildren<QDialog *>();
    for (QDialog *dialog : dialogs)
        dialog->deleteLater();
    deleteBrowser();
    if (m_session) {
        m_session->disconnect(this);
        m_session.release()->deleteLater();
    }
    if (m_demo) {
        m_demo->disconnect(this);
        m_demo.release()->deleteLater();
    }
    deleteLater();
}

// ---- what the window shows of the page

DemoPanel *SessionPage::demoPanel() const
{
    return findChild<DemoPanel *>();
}

/// A demo session leaves no settings.
QString SessionPage::viewName() const
{
    return isDemo() ? QString() : Settings::viewName(m_connection);
}

QString SessionPage::identity() const
{
    return isDemo() || !m_session ? m_title : m_connection.toString();
}

void SessionPage::focusFilter()
{
    if (!currentFilter())
        m_browser->setPage(Browser::Page::Services);
    currentFilter()->setFocus(Qt::ShortcutFocusReason);
    currentFilter()->selectAll();
}

void SessionPage::showHeld()
{
    m_browser->setScope({});
    m_browser->instances()->setMode(InstancePanel::Mode::Instances);
    m_session->model().filteredRows().setStateFilter(std::nullopt);
    m_filter->setText(u"held:yes"_s);
}

void SessionPage::clearFilter()
{
    if (QLineEdit *field = currentFilter())
        field->clear();
    clearServiceFilters();
}

void SessionPage::clearServiceFilters()
{
    m_filter->clear();
    m_historyFilter->clear();
    m_session->model().filteredRows().setStateFilter(std::nullopt);
}

} // namespace EtcdRegistry
