// SPDX-License-Identifier: MIT
#include "base/log.h"

Q_LOGGING_CATEGORY(logTransport, "etcdregistry.transport", QtWarningMsg)
Q_LOGGING_CATEGORY(logRegistry, "etcdregistry.registry", QtWarningMsg)
