// SPDX-License-Identifier: MIT
#include "doctor/finding.h"

#include <QCoreApplication>

namespace EtcdRegistry {
namespace {

struct FindingText
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::Finding)
};

} // namespace

QString titleOf(Finding::Check check)
{
    switch (check) {
    case Finding::Check::Reach:
        return FindingText::tr("Unreachable nodes");
    case Finding::Check::Tls:
        return FindingText::tr("TLS and certificates");
    case Finding::Check::Membership:
        return FindingText::tr("Cluster membership");
    case Finding::Check::Version:
        return FindingText::tr("etcd versions");
    case Finding::Check::Clock:
        return FindingText::tr("Clock skew");
    case Finding::Check::Leader:
        return FindingText::tr("Quorum lost");
    case Finding::Check::Alarm:
        return FindingText::tr("Alarms and storage");
    case Finding::Check::Api:
        return FindingText::tr("API mismatch");
    case Finding::Check::Read:
        return FindingText::tr("Cannot read the registry");
    case Finding::Check::Write:
        return FindingText::tr("Cannot write to the registry");
    case Finding::Check::Watch:
        return FindingText::tr("Cannot watch the registry");
    case Finding::Check::Namespace:
        return FindingText::tr("Wrong namespace");
    case Finding::Check::Ttl:
        return FindingText::tr("Missing or unsafe TTLs");
    case Finding::Check::Document:
        return FindingText::tr("Broken documents");
    case Finding::Check::Name:
        return FindingText::tr("Name collisions");
    case Finding::Check::Owner:
        return FindingText::tr("Write conflicts");
    case Finding::Check::Host:
        return FindingText::tr("Unusable addresses");
    case Finding::Check::Lease:
        return FindingText::tr("Late heartbeats");
    case Finding::Check::Registries:
        return FindingText::tr("Incomplete data");
    case Finding::Check::Down:
        return FindingText::tr("Services down");
    case Finding::Check::Degraded:
        return FindingText::tr("Services degraded");
    case Finding::Check::Restarting:
        return FindingText::tr("Services restarting");
    case Finding::Check::Cause:
        return FindingText::tr("Causes");
    }
    Q_UNREACHABLE();
}

} // namespace EtcdRegistry
