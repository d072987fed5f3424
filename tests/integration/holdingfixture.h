// SPDX-License-Identifier: MIT
#pragma once

#include "registry.h"

/// Shared by tst_holding and tst_holdingfaults.
namespace EtcdRegistry::HoldingFixture {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using State = Registration::State;

inline Service service(const QString &name, int port = 80)
{
    return {
        .name = name, .hostname = u"10.0.0.1"_s, .port = port, .ttl = 2000ms, .heartbeat = 1000ms};
}

/// The states of the first registration, as they are told.
struct States
{
    QList<std::pair<State, Registration::Cause>> told;

    explicit States(Registry &registry)
    {
        QObject::connect(&registry, &Registry::registrationsChanged, &registry,
                         [this](const QList<Registration> &all) {
                             const std::pair now(all.first().state, all.first().cause);
                             if (told.isEmpty() || told.last().first != now.first)
                                 told.append(now);
                         });
    }
};

} // namespace EtcdRegistry::HoldingFixture
