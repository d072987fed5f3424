// SPDX-License-Identifier: MIT
#pragma once

#include <QByteArrayView>

namespace EtcdRegistry {

/// Whether Kubernetes's API server stored this value, as Protobuf or encrypted. Its keys can have
/// any prefix, and the secrets in it have no names that masking could recognise.
inline bool isKubernetesValue(QByteArrayView value)
{
    return value.startsWith(QByteArrayView("k8s\0", 4)) || value.startsWith("k8s:enc:");
}

} // namespace EtcdRegistry
