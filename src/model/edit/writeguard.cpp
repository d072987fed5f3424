// SPDX-License-Identifier: MIT
#include "model/edit/writeguard.h"

namespace EtcdRegistry {

WriteGuard::WriteGuard(bool isConnectionReadOnly)
    : m_isConnectionReadOnly(isConnectionReadOnly)
{}

void WriteGuard::setGuards(const Guards &guards)
{
    if (std::exchange(m_guards, guards) != guards)
        Q_EMIT changed();
}

bool WriteGuard::isReadOnly() const
{
    return m_isConnectionReadOnly || m_guards.access == Guards::Access::ReadOnly;
}

Consent WriteGuard::requiredConsent() const
{
    return m_guards.isProduction ? Consent::Production : Consent::Ordinary;
}

QString WriteGuard::refusal(const QString &ofTarget) const
{
    if (isReadOnly())
        return tr("This connection is read-only.");
    if (ofTarget.isEmpty() && m_guards.access == Guards::Access::Undecided)
        return tr("Changes are blocked until it is known whether this cluster is saved as "
                  "production or read-only.");
    return ofTarget;
}

Result<void> WriteGuard::check(Consent consent, const QString &ofTarget)
{
    Q_EMIT aboutToWrite();
    QString reason = refusal(ofTarget);
    if (reason.isEmpty() && consent < requiredConsent())
        reason = tr("This cluster is in production, so the change must be confirmed. Try again.");
    if (reason.isEmpty())
        return {};
    return Error{.code = Error::Code::ReadOnly, .detail = reason};
}

} // namespace EtcdRegistry
