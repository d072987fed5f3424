// SPDX-License-Identifier: MIT
#pragma once

#include "isolatedtest.h"

namespace EtcdRegistry {

/// Base of tests that go through both APIs. etcd has no v2 any more from 3.6 on: with such a one,
/// the rows that have "v2" in their names are skipped.
class ApiTest : public IsolatedTest
{
    Q_OBJECT

protected:
    static void stores(); ///< rows with a column "api"
    static void onlyV2(); ///< for a test that has no rows, and needs v2

protected Q_SLOTS:
    void init(); ///< to be called by the init() of a test that has its own
};

} // namespace EtcdRegistry
