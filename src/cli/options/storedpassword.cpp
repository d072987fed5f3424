// SPDX-License-Identifier: MIT
#include "cli/options/storedpassword.h"

#include "base/continuation.h"
#include "base/ready.h"
#include "base/userfile.h"
#include "model/connections/keychain.h"

#include <QFileInfo>

using namespace std::chrono_literals;

namespace EtcdRegistry::Cli {

Result<QString> passwordInFile(const QString &path)
{
    const Result<QByteArray> text = readUserFile(path, FileKind::Password);
    return text ? Result<QString>(QString::fromUtf8(text->split('\n').constFirst())) : text.error();
}

StoredPassword::StoredPassword(QString password, QString passphrase, const QString &file,
                               QString profile)
    : m_passphrase(std::move(passphrase))
    , m_file(expandedPath(file))
    , m_profile(std::move(profile))
    , m_password(std::move(password))
{}

QFuture<Result<QString>> StoredPassword::ask(Secret secret)
{
    const QMutexLocker lock(&m_mutex);
    return ready(Result<QString>(secret == Secret::Password ? m_password : m_passphrase));
}

void StoredPassword::notePasswordRefused()
{
    if (const QMutexLocker lock(&m_mutex); m_nextRead.hasExpired())
        m_nextRead = QDeadlineTimer(QDeadlineTimer::Forever);
    else
        return;
    if (!m_file.isEmpty())
        return take(QFileInfo(m_file).isFile() ? passwordInFile(m_file) : QString(), 0s);
    QMetaObject::invokeMethod(this, [this] {
        Keychain::read(m_profile, Secret::Password)
            | then(this, [this](const Result<QString> &password) {
                  take(password, password ? 2s : 1min); // a locked keychain prompts the user
              });
    });
}

void StoredPassword::take(const Result<QString> &password, std::chrono::seconds pause)
{
    const QMutexLocker lock(&m_mutex);
    if (password && !password->isEmpty())
        m_password = *password;
    m_nextRead = QDeadlineTimer(pause);
}

} // namespace EtcdRegistry::Cli
