// SPDX-License-Identifier: MIT
#include "model/connections/keychain.h"

#include "base/continuation.h"
#include "base/ready.h"

#include <QCoreApplication>
#include <QPromise>

#include <qt6keychain/keychain.h>

using namespace Qt::StringLiterals;

#ifdef QT_DBUS_LIB
#include <QDBusConnection>
#include <QDBusPendingReply>
#endif

namespace EtcdRegistry {

static void setUp(QKeychain::Job &job, const QString &profile, Credentials::Secret secret)
{
    job.setInsecureFallback(false);
    job.setKey(secret == Credentials::Secret::Password ? profile : profile + " (passphrase)"_L1);
}

namespace {

struct KeychainText
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::Keychain)
};

enum class KeychainState { Unknown, Missing, Locked, Unlocked };

/// QtKeychain reports a locked Secret Service as "not found", and a missing one as "Unknown error".
QFuture<KeychainState> queryKeychainState()
{
#ifdef QT_DBUS_LIB
    constexpr int timeoutMs = 3000;
    if (!QDBusConnection::sessionBus().isConnected())
        return ready(KeychainState::Missing);
    QDBusMessage query = QDBusMessage::createMethodCall(
        u"org.freedesktop.secrets"_s, u"/org/freedesktop/secrets/aliases/default"_s,
        u"org.freedesktop.DBus.Properties"_s, u"Get"_s);
    query << u"org.freedesktop.Secret.Collection"_s << u"Locked"_s;
    query.setAutoStartService(false);
    auto *call = new QDBusPendingCallWatcher(
        QDBusConnection::sessionBus().asyncCall(query, timeoutMs), qApp);
    const auto promise = std::make_shared<QPromise<KeychainState>>();
    promise->start();
    QObject::connect(call, &QDBusPendingCallWatcher::finished, call, [call, promise] {
        call->deleteLater();
        const QDBusPendingReply<QDBusVariant> isLocked = *call;
        promise->addResult(isLocked.isError()                    ? KeychainState::Missing
                           : isLocked.value().variant().toBool() ? KeychainState::Locked
                                                                 : KeychainState::Unlocked);
        promise->finish();
    });
    return promise->future();
#else
    return ready(KeychainState::Unknown);
#endif
}

/// Empty if the keychain works, and only lacks the entry.
QString keychainProblem(KeychainState state, QKeychain::Error error, const QString &reason)
{
    if (state == KeychainState::Locked || error == QKeychain::AccessDeniedByUser)
        return KeychainText::tr(
            "The system keychain is locked. Unlock it in your desktop session and try again.");
    if (error == QKeychain::EntryNotFound)
        return {};
    if (state == KeychainState::Missing)
        return KeychainText::tr("No system keychain is available. Install libsecret, and set up "
                                "GNOME Keyring or KWallet in your desktop session.");
    if (state == KeychainState::Unlocked)
        return KeychainText::tr(
                   "The system keychain can't be used (%1). Check that libsecret is installed.")
            .arg(reason);
    return KeychainText::tr(
               "The system keychain can't be used (%1). Unlock it and allow this app to access it.")
        .arg(reason);
}

/// Starts the job, which deletes itself. The future gets the text that it has read, if any.
QFuture<Result<QString>> runKeychainJob(QKeychain::Job *job)
{
    auto promise = std::make_shared<QPromise<Result<QString>>>();
    promise->start();
    const auto finish = [promise](const Result<QString> &result) {
        promise->addResult(result);
        promise->finish();
    };
    QObject::connect(job, &QKeychain::Job::finished, job, [job, finish] {
        const auto *read = qobject_cast<QKeychain::ReadPasswordJob *>(job);
        if (!job->error())
            return finish(read ? read->textData() : QString());
        queryKeychainState()
            | then(qApp, [finish, error = job->error(),
                          reason = job->errorString()](KeychainState state) {
                  const QString problem = keychainProblem(state, error, reason);
                  finish(problem.isEmpty()
                             ? Result<QString>(QString())
                             : Error{.code = Error::Code::InvalidArgument, .detail = problem});
              });
    });
    job->start();
    return promise->future();
}

} // namespace

constexpr auto service = "etcd-registry-browser"_L1;

bool Keychain::isBuiltIn()
{
    return true;
}

QFuture<Result<QString>> Keychain::read(const QString &profile, Credentials::Secret secret)
{
    auto *job = new QKeychain::ReadPasswordJob(service);
    setUp(*job, profile, secret);
    return runKeychainJob(job);
}

QFuture<QString> Keychain::write(const QString &profile, Credentials::Secret secret,
                                 const QString &text)
{
    QKeychain::Job *job = nullptr;
    if (text.isNull()) {
        job = new QKeychain::DeletePasswordJob(service);
    } else {
        auto *write = new QKeychain::WritePasswordJob(service);
        write->setTextData(text);
        job = write;
    }
    setUp(*job, profile, secret);
    return runKeychainJob(job) | then(qApp, [](const Result<QString> &result) {
               return result ? QString() : result.error().detail;
           });
}

} // namespace EtcdRegistry
