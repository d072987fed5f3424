// SPDX-License-Identifier: MIT
#ifdef _WIN32
#include "gui/style/desktop.h"

#include <QObject>

#include <windows.h>

namespace EtcdRegistry::Desktop {

void watchColorScheme(QObject *, const std::function<void(ColorScheme)> &) {
} // Qt's palette decides

std::unique_ptr<QObject> keepScreenAwake(const QString &)
{
    static int requests = 0;
    ++requests;
    SetThreadExecutionState(ES_CONTINUOUS | ES_DISPLAY_REQUIRED | ES_SYSTEM_REQUIRED);
    auto request = std::make_unique<QObject>();
    QObject::connect(request.get(), &QObject::destroyed, request.get(), [] {
        if (--requests == 0)
            SetThreadExecutionState(ES_CONTINUOUS);
    });
    return request;
}

} // namespace EtcdRegistry::Desktop

#endif
