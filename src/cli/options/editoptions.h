// SPDX-License-Identifier: MIT
#pragma once

#include "base/result.h"
#include "model/edit/editplan.h"

namespace EtcdRegistry::Cli {

/// The request, without instances, that the command edit, weight, drain or undrain stands for.
/// `arguments` begin with NAME; `fields` are the values of --field. The error's detail is a
/// sentence.
Result<EditRequest> editRequestOf(const QString &command, const QStringList &arguments,
                                  const QStringList &fields);

} // namespace EtcdRegistry::Cli
