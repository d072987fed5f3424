// SPDX-License-Identifier: MIT
#pragma once

#include "model/edit/editplan.h"

#include <QFuture>

#include <functional>

namespace EtcdRegistry {

class Connection;
class Registry;

/// A step after its writes. Its edits have the values that were really swapped.
struct WrittenStep
{
    EditStep step;
    bool isUncertain = false; ///< it has Failed, but all or part of it may have been applied
};

/// Carries out one planned step. If the owner has rewritten the key within the step's tolerance,
/// the change is applied to the newest value, at most maxWriteAttempts times. A move creates the
/// new key before it deletes the old one, and deletes the new one again if it can't be completed.
/// `mayWrite` is called before each write. Use it in the thread of the registry, which must outlive
/// the context.
QFuture<WrittenStep> writeStep(Registry &registry, const EditStep &step,
                               const std::function<Result<void>()> &mayWrite, QObject *context);

/// Adds to a denial which permissions the swap needs.
Error explainedDenial(const Error &error, const Connection &target, const Instance &instance,
                      const Swap &swap);

} // namespace EtcdRegistry
