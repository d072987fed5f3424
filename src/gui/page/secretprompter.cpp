// SPDX-License-Identifier: MIT
#include "gui/page/secretprompter.h"

#include "base/continuation.h"
#include "gui/page/secretdialog.h"
#include "gui/page/sessionpage.h"
#include "model/connections/keychain.h"
#include "model/connections/sessionsecrets.h"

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
    const ConnectionString &connection = m_page.connection();
    const bool isPassword = secret == Credentials::Secret::Password;
    const bool canKeep = !m_page.profile().name.isEmpty() && Keychain::isBuiltIn();
    const QString &file = connection.keyFile.isEmpty() ? connection.certFile : connection.keyFile;
    const auto literal = [](QString name) { return name.replace(u'&', u"&&"_s); }; // no mnemonics
    auto *dialog = new SecretDialog(
        isPassword
            ? tr("&Password for %1 on %2").arg(literal(connection.user), literal(m_page.title()))
            : tr("&Passphrase for %1").arg(literal(file)),
        isPassword && m_isRefused, canKeep, m_page.window());
    connect(dialog, &SecretDialog::answered, this, [this, secret](const QString &text, bool keep) {
        if (keep && !text.isNull())
            m_toKeep.append({secret, text});
        m_secrets->answer(secret, text);
    });
    connect(this, &QObject::destroyed, dialog, &QObject::deleteLater);
    dialog->open();
}

void SecretPrompter::accept()
{
    for (const auto &[secret, text] : std::exchange(m_toKeep, {})) {
        Keychain::write(m_page.profile().name, secret, text)
            | then(this, [this](const QString &why) {
                  if (!why.isEmpty())
                      Q_EMIT keychainFailed(
                          tr("Cannot save the password in the keychain: %1.").arg(why));
              });
    }
}

} // namespace EtcdRegistry
