// SPDX-License-Identifier: MIT
#pragma once

#include <QLoggingCategory>

/// Logging categories, switched on by QT_LOGGING_RULES="etcdregistry.*=true". Never log secrets.
Q_DECLARE_LOGGING_CATEGORY(logTransport)
Q_DECLARE_LOGGING_CATEGORY(logRegistry)
