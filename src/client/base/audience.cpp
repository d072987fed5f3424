// SPDX-License-Identifier: MIT
#include "base/audience.h"

#include <atomic>

namespace EtcdRegistry {

static std::atomic<Audience> &currentAudience()
{
    static std::atomic audience = Audience::CommandLine;
    return audience;
}

void setAudience(Audience audience)
{
    currentAudience() = audience;
}

QString forAudience(const QString &onCommandLine, const QString &inWindow)
{
    return currentAudience() == Audience::Window ? inWindow : onCommandLine;
}

} // namespace EtcdRegistry
