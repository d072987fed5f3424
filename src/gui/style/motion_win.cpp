// SPDX-License-Identifier: MIT
#ifdef _WIN32
#include "gui/style/motion.h"

#include <QTimer>

#include <windows.h>

namespace EtcdRegistry::Motion {

void ask(QObject *context, const std::function<void(bool)> &answer)
{
    if (BOOL animates = TRUE; SystemParametersInfoW(SPI_GETCLIENTAREAANIMATION, 0, &animates, 0))
        QTimer::singleShot(0, context, [answer, animates] { answer(!animates); });
}

} // namespace EtcdRegistry::Motion

#endif
