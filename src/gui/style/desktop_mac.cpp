// SPDX-License-Identifier: MIT
#ifdef __APPLE__
#include "gui/style/desktop.h"

#include <QObject>

#include <IOKit/pwr_mgt/IOPMLib.h>

namespace EtcdRegistry::Desktop {

void watchColorScheme(QObject *, const std::function<void(ColorScheme)> &) {
} // Qt's palette decides

std::unique_ptr<QObject> keepScreenAwake(const QString &reason)
{
    auto request = std::make_unique<QObject>();
    const CFStringRef name = reason.toCFString();
    if (IOPMAssertionID id = 0;
        IOPMAssertionCreateWithName(kIOPMAssertionTypePreventUserIdleDisplaySleep,
                                    kIOPMAssertionLevelOn, name, &id)
        == kIOReturnSuccess)
        QObject::connect(request.get(), &QObject::destroyed, request.get(),
                         [id] { IOPMAssertionRelease(id); });
    CFRelease(name);
    return request;
}

} // namespace EtcdRegistry::Desktop

#endif
