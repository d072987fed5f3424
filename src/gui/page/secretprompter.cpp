// SPDX-License-Identifier: MIT
#include "gui/page/secretprompter.h"

#include "base/continuation.h"
#include "gui/page/secretdialog.h"
#include "gui/page/sessionpage.h"
#include "model/connections/keychain.h"
#include "model/connections/profiles.h"
#include "model/connections/sessionsecrets.h"
#include "model/connections/typedsecrets.h"
#include "model/session/session.h"

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

SecretPrompter::SecretPrompter(SessionPage &page, Credentials *typed)
    : QObject(&page)
    , m_page(page)
    , m_secrets(std::make_shared<SessionSecrets>(page.profile().name))
{
    connect(m_secrets.get(), &SessionSecrets::wanted, this, &SecretPrompter::prompt);
    if (typed) // the key may be locked nevertheless
        m_secrets->take(*typed);
}

std::shared_ptr<Credentials> SecretPrompter::credentials() const
{
    return m_secrets;
}

bool SecretPrompter::refusePassword()
{
    m_isRefused = true;
    m_toKeep.clear();
    return m_secrets->refuse(Credentials::Secret::Password);
}

void SecretPrompter::prompt(Credentials::Secret secret)
{
    if (m_page.state() == SessionPage::State::Ended)
        return;
    if (!m_page.isCurrent()) { // else it could take the keys of another cluster's password
        connect(
            &m_page, &SessionPage::becameCurrent, this, [this, secret] { prompt(secret); },
            Qt::SingleShotConnection);
        return Q_EMIT postponed();
    }
    openDialog(secret, false);
}

void SecretPrompter::signInAgain()
{
    m_isRefused = true;
    m_toKeep.clear();
    openDialog(Credentials::Secret::Password, true);
}

/// A further refusal changes nothing in the window, so it is announced.
void SecretPrompter::tryNewPassword()
{
    constexpr std::chrono::seconds loginTime(3);
    Session *session = m_page.session();
    session->refresh();
    QTimer::singleShot(loginTime, session, [page = &m_page, session] {
        if (session->registries().isLoginRefused())
            Q_EMIT page->done(tr("etcd has not accepted this password. Sign in again."));
    });
}

void SecretPrompter::openDialog(Credentials::Secret secret, bool isOptional)
{
    const ConnectionString &connection = m_page.connection();
    const bool isPassword = secret == Credentials::Secret::Password;
    const QString offer = m_page.profile().name.isEmpty()
                              ? tr("&Save the connection, with this secret in the keychain")
                              : tr("Save in the system &keychain");
    const QString &file = connection.keyFile.isEmpty() ? connection.certFile : connection.keyFile;
    auto *dialog = new SecretDialog(
        {.question =
             isOptional
                 ? tr("Enter the password of %1 for %2.").arg(connection.user, m_page.title())
             : isPassword ? tr("%1 requires a user name and password.").arg(m_page.title())
                          : tr("The key in %1 is encrypted.").arg(file),
         .user = isPassword && !isOptional ? std::optional(connection.user) : std::nullopt,
         .isPassphrase = !isPassword,
         .isRetry = isPassword && m_isRefused && !isOptional,
         .saveOffer = Keychain::isBuiltIn() ? offer : QString(),
         .warning = m_secrets->keychainProblem()},
        m_page.window());
    const auto take = [=, this](const QString &text, bool keep, const QString &typedUser) {
        if (isOptional && text.isNull())
            return;
        if (keep && !text.isNull())
            m_toKeep.append({secret, text});
        const QString user = text.isNull() || isOptional ? m_page.connection().user : typedUser;
        if (isPassword && (user.isEmpty() || user != m_page.connection().user)) {
            m_secrets->answer(secret, {}); // ends the requests of the previous user
            m_secrets->answer(secret, text);
            return Q_EMIT userChanged(user);
        }
        m_secrets->answer(secret, text);
        if (isOptional)
            tryNewPassword();
    };
    connect(dialog, &SecretDialog::answered, this, take);
    connect(this, &QObject::destroyed, dialog, &QObject::deleteLater);
    dialog->open();
}

void SecretPrompter::accept()
{
    if (m_toKeep.isEmpty())
        return;
    const Result<Profile> saved = saveSignIn(m_page.profile(), m_page.connection(), m_page.name());
    if (!saved)
        return Q_EMIT keychainFailed(
            tr("The secret was not saved, so you will be prompted for it. %1")
                .arg(saved.error().detail));
    m_page.setProfile(*saved);
    const auto show = [this](const SecretReport &report) {
        report.isSaved ? Q_EMIT m_page.done(report.text) : Q_EMIT keychainFailed(report.text);
    };
    for (const auto &[secret, text] : std::exchange(m_toKeep, {}))
        saveSecret(saved->name, secret, text) | then(this, show);
}

} // namespace EtcdRegistry
