// SPDX-License-Identifier: MIT
#pragma once

#include "base/credentials.h"

#include <QDeadlineTimer>
#include <QMutex>
#include <QObject>

namespace EtcdRegistry::Cli {

/// The first line of a password file, without any other change. Blocks.
Result<QString> passwordInFile(const QString &path);

/// The secrets of a command whose password came from a file or the keychain. After a refusal it
/// reads the password again, and keeps the former one if the new one is empty or unreadable. A
/// pipe is not read again. Create it in the main thread.
class StoredPassword : public QObject, public Credentials
{
public:
    /// `file`: empty if the password is that of the saved connection `profile`.
    StoredPassword(QString password, QString passphrase, const QString &file, QString profile);

    QFuture<Result<QString>> ask(Secret secret) override;
    void notePasswordRefused() override;

private:
    void take(const Result<QString> &password, std::chrono::seconds pause);

    const QString m_passphrase;
    const QString m_file;
    const QString m_profile;
    QMutex m_mutex; ///< for the members below
    QString m_password;
    QDeadlineTimer m_nextRead{0};
};

} // namespace EtcdRegistry::Cli
