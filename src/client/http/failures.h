// SPDX-License-Identifier: MIT
#pragma once

#include "base/error.h"

#include <QList>

#include <chrono>

namespace EtcdRegistry {

/// Collects the last failure of each node that was sent a request, and makes one error of them.
class Failures
{
public:
    void add(const Error &error);
    /// For an attempt that the deadline ended early: the node's last answer, if any, says more.
    void addCutShort(const Error &timeout);

    /// The failure that says most about the cause, with the names of all nodes that failed in this
    /// way and of the others. took: time of all attempts together; timeout: that of a single one.
    Error summary(std::chrono::duration<double> took, std::chrono::milliseconds timeout) const;

private:
    QList<Error> m_errors;
};

} // namespace EtcdRegistry
