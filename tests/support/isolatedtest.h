// SPDX-License-Identifier: MIT
#pragma once

#include <QObject>

namespace EtcdRegistry {

/// A namespace that only the current test function and data row use, for tests that share an etcd.
QString testNamespace();

/// Base of tests whose programs store history, edits or service states: each test function and
/// data row starts with an empty data folder.
class IsolatedTest : public QObject
{
    Q_OBJECT
protected Q_SLOTS:
    void init(); ///< to be called by the init() of a test that has its own
};

} // namespace EtcdRegistry
