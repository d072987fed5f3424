// SPDX-License-Identifier: MIT
#include "model/edit/writeguard.h"

#include "base/plaintext.h"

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

void WriteGuard::setNames(const QString &name, const QString &title)
{
    m_name = name.trimmed();
    m_title = title;
}

QString WriteGuard::nameToType(Harm harm) const
{
    constexpr int maxLength = 80;
    if (!m_guards.isProduction || harm < Harm::EmptiesService)
        return {};
    const bool canBeTyped = !m_name.isEmpty() && m_name == plainText(m_name, maxLength);
    return canBeTyped ? m_name : QStringLiteral("production");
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
