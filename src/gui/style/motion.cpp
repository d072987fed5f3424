// SPDX-License-Identifier: MIT
#include "gui/style/motion.h"

namespace EtcdRegistry::Motion {

static bool offByUser = false;

void setOff(bool off)
{
    offByUser = off;
}

bool isOff()
{
    return offByUser;
}

} // namespace EtcdRegistry::Motion
