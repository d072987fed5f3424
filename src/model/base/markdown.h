// SPDX-License-Identifier: MIT
#pragma once

#include <QString>

namespace EtcdRegistry {

/// plainText(), escaped so that it can't become markup, a link or another table cell. Any thread.
QString markdownText(const QString &raw);

} // namespace EtcdRegistry
