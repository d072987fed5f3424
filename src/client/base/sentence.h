// SPDX-License-Identifier: MIT
#pragma once

#include <QCoreApplication>

namespace EtcdRegistry {

// For translated texts, whose full stop depends on the language. Any thread.

inline QString withoutFullStop(const QString &text)
{
    return text.chopped(text.endsWith(u'.') || text.endsWith(u'。') ? 1 : 0);
}

inline QString withFullStop(const QString &text)
{
    return QCoreApplication::translate("Sentence", "%1.").arg(withoutFullStop(text));
}

} // namespace EtcdRegistry
