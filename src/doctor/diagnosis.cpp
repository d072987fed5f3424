// SPDX-License-Identifier: MIT
#include "doctor/diagnosis.h"

#include "base/address.h"
#include "cluster/nodetexts.h"
#include "doctor/nodechecks.h"
#include "doctor/registrychecks.h"
#include "layout/layouts.h"

#include <QCoreApplication>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {
namespace {

using Check = Finding::Check;
using Severity = Finding::Severity;
using Code = Error::Code;

class Diagnosis
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::Diagnosis)
public:
    explicit Diagnosis(const Observations &seen)
        : m_seen(seen)
    {}

    Findings all()
    {
        conclude(Check::Reach, reach(m_seen), reachVerdict(m_seen));
        conclude(Check::Tls, tls(m_seen),
                 std::ranges::any_of(m_seen.connection.endpoints, usesTls)
                     ? tr("The TLS handshake succeeds.")
                     : tr("TLS is not in use."));
        if (m_seen.isReached()) {
            conclude(Check::Membership, membership(m_seen),
                     tr("The member list matches the endpoints."),
                     m_seen.membersUnseen ? tr("The member list could not be checked: %1.")
                                                .arg(m_seen.membersUnseen->reason())
                                          : QString());
            conclude(Check::Version, versions(m_seen), tr("All nodes run the same etcd version."),
                     std::ranges::any_of(
                         m_seen.nodes,
                         [](const Node &node) { return node.reachable && node.version.isEmpty(); })
                         ? tr("The etcd version could not be checked.")
                         : QString());
            conclude(Check::Clock, clocks(m_seen), tr("The node clocks match the local clock."),
                     clocksUnseen(m_seen));
            conclude(Check::Leader, leader(m_seen), tr("The cluster has a leader."),
                     leaderUnseen(m_seen));
            conclude(Check::Alarm, alarms(m_seen) + keylessLeases(m_seen.keylessLeases, where()),
                     tr("No alarms are active."), alarmsUnseen(m_seen));
            if (!isRefused())
                conclude(Check::Api, api(), whyApi() + wires(),
                         m_seen.isV2Unprotected
                             ? QString()
                             : tr("Whether v2 is open could not be checked: %1.")
                                   .arg(m_seen.isV2Unprotected.error().reason()));
        }
        if (m_seen.opened || isRefused()) {
            concludeRight(Check::Read, m_seen.opened ? m_seen.registry : m_seen.opened.error(),
                          tr("Read access is granted."), tr("Cannot read the registry: %1."));
        }
        if (m_seen.opened && m_seen.registry) {
            if (!checkWritable(m_seen.connection))
                m_all += Finding{
                    .check = Check::Write,
                    .severity = Severity::Unknown,
                    .what = tr("Write access was not checked: the connection is read-only."),
                    .where = where()};
            else if (prefix().isEmpty() && !m_seen.write
                     && m_seen.write.error().code == Code::PermissionDenied)
                m_all += Finding{.check = Check::Write,
                                 .severity = Severity::Unknown,
                                 .what = tr("Write access is unknown: this layout has no key "
                                            "prefix, and the user cannot write to all keys."),
                                 .where = where()};
            else
                concludeRight(Check::Write, m_seen.write, tr("Write access is granted."),
                              tr("Cannot write to the registry: %1."));
            if (m_seen.isWatchSilent && !isExplained({.code = Code::Timeout}))
                m_all += silentWatch(where());
            else
                concludeRight(Check::Watch, m_seen.watch, tr("Watching the registry works."),
                              tr("Cannot watch the registry: %1."));
            examine(*m_seen.registry);
        }
        return m_all;
    }

private:
    /// With several hosts, authentication may fail before the connection is open.
    bool isRefused() const
    {
        return !m_seen.opened
               && (m_seen.opened.error().code == Code::LoginRequired
                   || m_seen.opened.error().code == Code::LoginRefused);
    }

    /// Adds what a check has found. If that is nothing, and any node answers, adds `fine`, or
    /// instead `unseen`, which says why the check could not tell, if that is not empty.
    void conclude(Check check, const Findings &found, const QString &fine,
                  const QString &unseen = {})
    {
        if (!found.isEmpty() || !m_seen.isReached())
            m_all += found;
        else if (unseen.isEmpty())
            m_all += Finding{.check = check, .what = fine, .where = where()};
        else
            m_all += Finding{
                .check = check, .severity = Severity::Unknown, .what = unseen, .where = where()};
    }

    template <typename T>
    void concludeRight(Check check, const Result<T> &result, const QString &fine,
                       const QString &wrong)
    {
        if (result)
            conclude(check, {}, fine);
        else if (!isExplained(result.error()))
            m_all += refusal(check, result.error(), wrong);
    }

    /// True if an earlier finding is the cause of this error.
    bool isExplained(const Error &error) const
    {
        const auto isFound = [this](Check check) {
            return std::ranges::any_of(m_all, [check](const Finding &finding) {
                return finding.check == check && finding.severity > Severity::Unknown;
            });
        };
        if (isOutage(error))
            return isFound(Check::Leader) || reachesOnlyLearners(m_seen);
        if (error.code == Code::NotServed || error.code == Code::Protocol)
            return isFound(Check::Api) || isFound(Check::Reach);
        return (error.code == Code::OutOfSpace && isFound(Check::Alarm))
               || (error.code == Code::Tls && isFound(Check::Tls));
    }

    Finding refusal(Check check, const Error &error, const QString &wrong) const
    {
        Finding finding{.check = check, .severity = Severity::Error, .where = error.endpoint};
        switch (error.code) {
        case Code::LoginRequired:
            finding.advice = tr("Add user:password@ before the host.");
            break;
        case Code::PermissionDenied:
            finding.advice =
                prefix().isEmpty()
                    ? tr("Request permission for all keys: this layout has no key prefix.")
                    : tr("Request permission for %1.").arg(prefix());
            break;
        case Code::LoginRefused:
            finding.advice =
                tr("Check the user name, the password and the user's permission for %1.")
                    .arg(prefix());
            break;
        default:
            finding.what = error.message();
            return finding;
        }
        finding.what = wrong.arg(error.detail);
        return finding;
    }

    Findings api() const
    {
        Findings found = oddApis(m_seen);
        if (!m_seen.opened && (!found.isEmpty() || isExplained(m_seen.opened.error())))
            return found;
        if (!m_seen.opened) {
            return {Finding{.check = Check::Api,
                            .severity = Severity::Error,
                            .what = m_seen.opened.error().message(),
                            .where = where()}};
        }
        if (m_seen.isV2Unprotected && *m_seen.isV2Unprotected) {
            found += Finding{
                .check = Check::Api,
                .severity = Severity::Warning,
                .what = tr("v2 is open: v3 requires authentication, but that does not cover v2."),
                .where = where(),
                .advice = tr("Turn off v2 (--enable-v2=false), or enable its own authentication "
                             "and revoke the guest role's permissions. Until then, connect with "
                             "api=v3 or api=v2.")};
        }
        if (m_seen.inOtherStore == 0)
            return found;
        const qsizetype here = m_seen.registry ? m_seen.registry->instances.size() : 0;
        const bool isV2 = m_seen.opened->api == Api::V2;
        found += Finding{.check = Check::Api,
                         .severity = Severity::Warning,
                         .what = tr("v2 and v3 have separate keyspaces. Registrations in the one "
                                    "in use (%1): %2; in the other: %3.")
                                     .arg(isV2 ? u"v2"_s : u"v3"_s)
                                     .arg(here)
                                     .arg(m_seen.inOtherStore),
                         .where = prefix(),
                         .advice = tr("Configure all clients for the same API: api=v2 or api=v3.")};
        return found;
    }

    QString whyApi() const
    {
        if (!m_seen.opened)
            return {};
        const bool isV2 = m_seen.opened->api == Api::V2;
        if (descriptionOf(m_seen.connection)) // which may have chosen the store
            return tr("%1 is in use.").arg(isV2 ? u"v2"_s : u"v3"_s);
        if (m_seen.connection.api)
            return isV2 ? tr("v2 is in use, as set in the connection string.")
                        : tr("v3 is in use, as set in the connection string.");
        return isV2 ? tr("v2 is in use, because the cluster serves it.")
                    : tr("v3 is in use, because the cluster does not serve v2.");
    }

    /// How v3 is spoken to each node.
    QString wires() const
    {
        QStringList told;
        for (const Node &node : m_seen.nodes) {
            if (const QString wire = wireOf(node); !wire.isEmpty())
                told += tr("%1: %2").arg(node.endpoint.authority(), wire);
        }
        const bool isV3 = m_seen.opened && m_seen.opened->api == Api::V3;
        return isV3 ? u' ' + told.join("; "_L1) : QString();
    }

    void examine(const Snapshot &snapshot)
    {
        PackedInstances registry;
        for (const Instance &instance : snapshot.instances)
            registry += PackedInstancePtr(instance);
        const LayoutDescription *layout = descriptionOf(m_seen.connection);
        conclude(Check::Namespace, nameSpace(), tr("No sign of a mistyped namespace."),
                 m_seen.namespacesUnseen ? tr("Other namespaces could not be checked: %1.")
                                               .arg(m_seen.namespacesUnseen->reason())
                                         : QString());
        conclude(Check::Ttl, withoutTtl(registry) + mortalDirectories(m_seen.directoryTtls),
                 layout && layout->mayBePermanent
                     ? tr("Keys without a TTL are normal in this registry.")
                     : tr("All instances have a TTL."));
        conclude(Check::Document,
                 brokenDocuments(registry + m_seen.leftovers) + weightlessServices(registry)
                     + orphanedSiblings(m_seen.orphans) + m_seen.misshapen,
                 tr("All documents are valid."));
        conclude(Check::Name, nameCollisions(registry, m_seen.connection),
                 tr("No service names collide."));
        conclude(Check::Owner, contestedKeys(m_seen.contested),
                 tr("No write conflicts were observed."));
        conclude(Check::Host, AddressCheck().run(registry, m_seen.connection),
                 tr("No unusable instance addresses were found."));
    }

    Findings nameSpace() const
    {
        Findings found;
        const auto add = [&](const QString &what, const QString &advice) {
            found += Finding{.check = Check::Namespace,
                             .severity = Severity::Warning,
                             .what = what,
                             .where = prefix(),
                             .advice = advice};
        };
        if (!m_seen.otherNamespaces.isEmpty())
            add(tr("This namespace is empty. Namespaces with instances: %1.")
                    .arg(m_seen.otherNamespaces.mid(0, 5).join(u", "_s)),
                tr("Check the spelling of the namespace."));
        if (m_seen.withLeadingSlash > 0)
            add(m_seen.withLeadingSlash == 1
                    ? tr("v3 has 1 key under /services/. Clients of this registry ignore it "
                         "because of the leading slash.")
                    : tr("v3 has %n keys under /services/. Clients of this registry ignore them "
                         "because of the leading slash.",
                         nullptr, int(m_seen.withLeadingSlash)),
                tr("Clients of etcd-registry use %1. If these keys have a format of their own, "
                   "describe it with Show as services or detect --save.")
                    .arg(prefix()));
        return found;
    }

    QString where() const { return m_seen.connection.toString(); }
    QString prefix() const
    {
        return layoutOf(m_seen.connection).prefix(m_seen.connection.nameSpace);
    }

    const Observations &m_seen;
    Findings m_all;
};

} // namespace

bool Observations::isReached() const
{
    return std::ranges::any_of(nodes, &Node::reachable);
}

Findings diagnose(const Observations &seen)
{
    return Diagnosis(seen).all();
}

} // namespace EtcdRegistry
