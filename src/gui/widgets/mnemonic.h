// SPDX-License-Identifier: MIT
#pragma once

#include <QRegularExpression>

namespace EtcdRegistry {

/// A label as plain text: "Join" for "&Join". Chinese appends its mnemonic, as in "加入(&J)".
inline QString withoutMnemonic(QString label)
{
    static const QRegularExpression mnemonic(QStringLiteral(R"(\(&\w\)|&)"));
    return label.remove(mnemonic);
}

/// The reverse. Chinese labels get "(&A)", as no key types their first character.
inline QString withMnemonic(const QString &label)
{
    return !label.isEmpty() && label.front().unicode() >= 128
               ? QString(label + QStringLiteral("(&A)"))
               : QString(u'&' + label);
}

} // namespace EtcdRegistry
