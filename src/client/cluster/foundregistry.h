// SPDX-License-Identifier: MIT
#pragma once

#include "etcd/values.h"
#include "layout/registryid.h"

#include <QSet>
#include <QString>

namespace EtcdRegistry {

/// A registry that was found in a store.
struct FoundRegistry
{
    QString layout; ///< as in `layout=NAME`
    QString title;  ///< of the framework
    QString root;
    Api api = Api::V3;
    qsizetype services = 0;
    bool hasMoreServices = false; ///< only the first keys were read
    qint64 instances = 0;
    qint64 keys = 0;
    int confidence = 0;             ///< percent
    Entry sample = {};              ///< one of its entries
    QSet<RegistryId> replaced = {}; ///< see InferredRegistry
    bool isUncertain = false;       ///< likewise
    QSet<RegistryId> rivals = {};   ///< likewise

    RegistryId id() const;
    QString toString() const; ///< "Kratos at /microservices: 212 instances of 31 services"
    /// Whether its keys are where the framework has them by default.
    bool isUsualRoot() const;
    QString options() const; ///< for a connection string: "layout=kratos"
};

} // namespace EtcdRegistry
