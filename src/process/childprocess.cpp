// SPDX-License-Identifier: MIT
#include "process/childprocess.h"

#include "base/sentence.h"

namespace EtcdRegistry::Cli {

QString ChildProcess::startError() const
{
    return status() == notFound
               ? tr("%1 was not found. Install it or give its full path.").arg(program())
               : tr("%1 can't be run. %2.").arg(program(), withoutFullStop(errorString()));
}

} // namespace EtcdRegistry::Cli
