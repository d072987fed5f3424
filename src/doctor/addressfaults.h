// SPDX-License-Identifier: MIT
#pragma once

#include "layout/packedinstance.h"

namespace EtcdRegistry {

/// What is wrong with the address of an instance.
struct AddressFaults
{
    /// NearBridge: the rest of 172.16.0.0/12, beside which a bridge address does not stand out.
    enum class Host : quint8 { None, Loopback, LinkLocal, DockerBridge, NearBridge, Remote };
    enum class Form : quint8 {
        Valid,
        Wildcard,
        NoBrackets,
        InvalidUrl,
        Contradictory,
        NoPort,
        Undialable
    };

    Host host = Host::None;
    Form form = Form::Valid; ///< the first fault
    bool isLocal = true;     ///< no host, a loopback address, or this machine

    /// `needsUrl`: whether to check the form; only the native layout prescribes one. Any thread.
    static AddressFaults of(const Instance &instance, bool needsUrl);
    /// A hash of everything that of() reads.
    static size_t cacheKey(const PackedInstance &instance);
};

} // namespace EtcdRegistry
