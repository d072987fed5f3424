// SPDX-License-Identifier: MIT
#pragma once

#include "model/items/servicemodel.h"

namespace EtcdRegistry {

/// The tree's items without a RegistryModel, so that a test can feed them.
class ServiceRows : public ServiceModel
{
public:
    using ServiceModel::hasNews;
    using ServiceModel::setLabels;
    using ServiceModel::setLinger;
    using ServiceModel::setPaused;
    using ServiceModel::setServices;
    using ServiceModel::setSteady;
    using ServiceModel::setWorstFirst;
};

} // namespace EtcdRegistry
