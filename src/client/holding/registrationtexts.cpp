// SPDX-License-Identifier: MIT
#include "holding/registrationtexts.h"

#include "base/plaintext.h"

#include <QCoreApplication>

namespace EtcdRegistry {

namespace {

struct RegistrationText
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::Registration)
};

} // namespace

QString causeText(const Registration &registration)
{
    const QString error = registration.lastError ? registration.lastError->message() : QString();
    switch (registration.cause) {
    case Registration::Cause::Asked:
    case Registration::Cause::Beat:
    case Registration::Cause::GivenBack:
        return {};
    case Registration::Cause::BeatFailed:
        if (registration.lastError
            && registration.lastError->code == Error::Code::PermissionDenied) {
            return RegistrationText::tr("Write permission for its key was revoked.") + u' ' + error;
        }
        return error;
    case Registration::Cause::Refused:
        return error;
    case Registration::Cause::Overdue:
        return RegistrationText::tr(
            "No heartbeat was sent in time. This machine was suspended or is overloaded.");
    case Registration::Cause::Expired:
        return RegistrationText::tr("No heartbeat succeeded within the TTL.")
               + (error.isEmpty() ? error : u' ' + error);
    case Registration::Cause::KeyGone:
        return RegistrationText::tr("Its key was deleted or overwritten by another client.");
    case Registration::Cause::Drained:
        return RegistrationText::tr(
            "Its key is deleted, which drains it in this framework. Undrain it, or restart it.");
    case Registration::Cause::DirectoryGone:
        return RegistrationText::tr("Its v2 directory expired or was deleted.");
    case Registration::Cause::LeaseGone:
        return RegistrationText::tr("Another client revoked its lease, or etcd was restored.");
    case Registration::Cause::Permanent:
        return registration.found && registration.found->modRevision == 0
                   ? RegistrationText::tr("Its key exists, and read permission is needed to see "
                                          "who owns it. Waiting until the key has gone.")
                   : RegistrationText::tr("Its key is a permanent entry, which stays as it is. "
                                          "Waiting until that entry is deleted.");
    }
    Q_UNREACHABLE();
}

QString takenLeaseText(const QString &name, qint64 lease)
{
    return RegistrationText::tr(
               "%1 was taken from another client's lease, %2. That client no longer keeps the key "
               "alive, and may not re-register until it restarts.")
        .arg(plainLine(name), QString::number(lease, 16));
}

QString skippedText(const Instance &found)
{
    const QString key = plainLine(found.key);
    if (found.modRevision == 0) {
        return RegistrationText::tr(
                   "Skipped %1: it exists, and read permission is needed to see who owns it.")
            .arg(key);
    }
    if (found.lease != 0) {
        return RegistrationText::tr("Skipped %1: it is on another client's lease, %2.")
            .arg(key, QString::number(found.lease, 16));
    }
    return found.hasTtl
               ? RegistrationText::tr("Skipped %1: another client has registered it.").arg(key)
               : RegistrationText::tr("Skipped %1: it exists and stays permanent.").arg(key);
}

} // namespace EtcdRegistry
