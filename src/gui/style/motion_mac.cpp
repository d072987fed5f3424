// SPDX-License-Identifier: MIT
#ifdef __APPLE__
#include "gui/style/motion.h"

#include <QSettings>
#include <QTimer>

namespace EtcdRegistry::Motion {

void ask(QObject *context, const std::function<void(bool)> &answer)
{
    // The domain com.apple.universalaccess
    const QSettings accessibility(QStringLiteral("apple.com"), QStringLiteral("universalaccess"));
    const bool isReduced = accessibility.value("reduceMotion").toBool();
    QTimer::singleShot(0, context, [answer, isReduced] { answer(isReduced); });
}

} // namespace EtcdRegistry::Motion

#endif
