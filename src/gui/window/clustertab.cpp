// SPDX-License-Identifier: MIT
#include "gui/window/clustertab.h"

#include "demo/demosession.h"
#include "gui/browser/browser.h"
#include "gui/connections/startpage.h"
#include "gui/page/sessionpage.h"
#include "gui/widgets/noticebar.h"
#include "model/connections/profiles.h"
#include "model/facts/connectionfacts.h"
#include "model/session/session.h"

using namespace Qt::StringLiterals;

namespace EtcdRegistry {

ClusterTab::ClusterTab(Settings &settings, QWidget *parent)
    : QStackedWidget(parent)
    , m_settings(settings)
    , m_start(new StartPage(this))
{
    addWidget(m_start);
    m_start->setDemoSettings(settings);
    connect(m_start, &StartPage::recentRemoved, this,
            [this](const QString &connection) { m_settings.removeRecent(connection); });
    connect(m_start, &StartPage::cancelRequested, this, [this] {
        end();
        focusContent();
    });
    connect(m_start, &StartPage::secretReported, this, [this](const SecretReport &report) {
        if (m_page && !report.isSaved)
            m_page->notice().inform(report.text, {}, {}, InstanceState::Late);
        else if (page())
            Q_EMIT m_page->done(report.text);
        else if (m_page)
            connect(m_page, &SessionPage::listed, m_page,
                    [page = m_page, report] { Q_EMIT page->done(report.text); });
    });
    connect(m_start, &StartPage::profileSaved, this, [this](const Profile &profile) {
        const auto saved = ConnectionString::parse(profile.connection);
        if (!page() || !saved)
            return;
        ConnectionString open = m_page->connection();
        open.readOnly = saved->readOnly; // the guard applies that
        if (saved->toString() != open.toString())
            return;
        m_bookmark = {.profile = profile.name};
        m_page->setProfile(profile);
    });
}

SessionPage *ClusterTab::page() const
{
    return m_page && m_page->state() == SessionPage::State::Open ? m_page : nullptr;
}

bool ClusterTab::leadsTo(const ConnectionString &connection, const Profile &profile) const
{
    return m_page && m_page->profile().name == profile.name
           && m_page->identity() == connection.toString();
}

void ClusterTab::restore(const Bookmark &bookmark)
{
    m_bookmark = bookmark;
    Profile profile{.connection = bookmark.connection};
    if (!bookmark.profile.isEmpty()) {
        const Result<Profile> saved = loadProfile(bookmark.profile);
        if (!saved) {
            m_pending.name = bookmark.profile;
            return fail(saved.error().detail);
        }
        profile = *saved;
    }
    open(profile.connection, bookmark.resolve(profile.connection), profile);
}

void ClusterTab::renameProfile(const QString &formerName, const QString &name)
{
    for (QString *each : {&m_bookmark.profile, &m_opening.profile, &m_pending.name}) {
        if (*each == formerName)
            *each = name;
    }
    m_start->renameProfile(formerName, name);
    if (m_page && m_page->profile().name == formerName) {
        Profile renamed = m_page->profile(); // a session keeps the guards that it was opened with
        renamed.name = name;
        m_page->setProfile(renamed);
    }
    Q_EMIT changed();
}

void ClusterTab::open(const QString &text, const Result<ConnectionString> &connection,
                      const Profile &profile)
{
    m_start->setConnecting(text, profile);
    m_pending = {.name =
                     profile.name.isEmpty() && connection ? clusterName(*connection) : profile.name,
                 .isProduction = profile.environment == Environment::Production};
    if (!connection)
        return fail(connection.error().message());
    m_opening = Bookmark::of(profile, *connection);
    makePage();
    m_page->open(*connection, profile);
}

void ClusterTab::openDemo(const DemoOptions &options)
{
    m_start->setStartingDemo();
    m_pending = {.name = SessionPage::tr("demo cluster")};
    m_opening = {};
    makePage();
    m_page->openDemo(options);
}

void ClusterTab::makePage()
{
    m_page = new SessionPage(m_settings, this);
    m_page->setCurrent(m_isCurrent);
    connect(m_page, &SessionPage::waiting, m_start, &StartPage::tell);
    connect(m_page, &SessionPage::loading, this, &ClusterTab::raisePage);
    connect(m_page, &SessionPage::cancelRequested, m_start, &StartPage::cancelRequested);
    connect(m_page, &SessionPage::listed, this, &ClusterTab::showPage);
    connect(m_page, &SessionPage::failed, this, &ClusterTab::fail);
    connect(m_page, &SessionPage::statusChanged, this, &ClusterTab::changed);
    connect(m_page, &SessionPage::titleChanged, this, &ClusterTab::changed);
    connect(m_page, &SessionPage::signInNeeded, this, [this] {
        m_pending.needsSignIn = true;
        Q_EMIT changed();
    });
    m_pending.health = {InstanceState::Unchecked, tr("Connecting...")};
    Q_EMIT changed();
}

void ClusterTab::raisePage()
{
    if (indexOf(m_page) < 0)
        addWidget(m_page);
    setCurrentWidget(m_page);
}

void ClusterTab::showPage()
{
    // Signing in can add a user to a typed connection, or save it.
    m_bookmark = m_opening.profile.isEmpty() && !m_page->isDemo()
                     ? Bookmark::of(m_page->profile(), m_page->connection())
                     : m_opening;
    if (!m_page->isDemo() && m_page->profile().name.isEmpty())
        m_settings.addRecent(m_page->identity());
    m_start->setConnected();
    raisePage();
    Q_EMIT changed();
    Q_EMIT connected();
}

void ClusterTab::fail(const QString &message)
{
    const bool needsEtcd = m_page && m_page->demo() && m_page->demo()->etcdIsMissing();
    const Session *session = m_page ? m_page->session() : nullptr;
    const bool isTls =
        session && session->status().error.value_or(Error()).code == Error::Code::Tls;
    setCurrentWidget(m_start); // the page may have shown its progress
    if (m_page)
        std::exchange(m_page, nullptr)->end();
    m_start->showError(message, isTls);
    if (needsEtcd)
        m_start->askForEtcd(message);
    m_pending.health = {InstanceState::Broken, message};
    m_pending.needsSignIn = false;
    Q_EMIT changed();
    Q_EMIT failed(message);
}

void ClusterTab::end()
{
    if (m_page) {
        m_page->disconnect(this);
        removeWidget(m_page);
        std::exchange(m_page, nullptr)->end();
    }
    m_start->setBusy(false);
    m_pending = {};
    m_bookmark = {};
    Q_EMIT changed();
}

void ClusterTab::setCurrent(bool isCurrent)
{
    m_isCurrent = isCurrent;
    if (m_page)
        m_page->setCurrent(isCurrent);
    else if (isCurrent)
        m_start->setRecent(m_settings.recent.value());
}

void ClusterTab::focusContent()
{
    if (page())
        m_page->browser()->focusPage();
    else
        m_start->setFocus();
}

TabLabel ClusterTab::label() const
{
    if (!page())
        return m_pending;
    const Profile &profile = m_page->profile();
    const bool isProduction = m_page->isProduction();
    return {.name = m_page->name(),
            .address = m_page->identity(),
            .health = m_page->health(),
            .color = !profile.name.isEmpty() ? profile.colorKey()
                     : isProduction          ? u"purple"_s
                                             : m_page->identity(),
            .isProduction = isProduction,
            .isReadOnly = m_page->session()->isReadOnly(),
            .isQuiet = profile.isQuiet};
}

} // namespace EtcdRegistry
