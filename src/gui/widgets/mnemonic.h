// SPDX-License-Identifier: MIT
#pragma once

#include <QRegularExpression>

class QWidget;

namespace EtcdRegistry {

/// A label as plain text: "Join" for "&Join". Chinese appends its mnemonic, as in "加入(&J)".
inline QString withoutMnemonic(QString label)
{
    static const QRegularExpression mnemonic(QStringLiteral(R"(\(&\w\)|&(&?))"));
    return label.replace(mnemonic, QStringLiteral("\\1"));
}

/// The reverse. Chinese labels get "(&A)", as no key types their first character.
inline QString withMnemonic(const QString &label)
{
    return !label.isEmpty() && label.front().unicode() >= 128
               ? QString(label + QStringLiteral("(&A)"))
               : QString(u'&' + label);
}

/// The label for a control that can appear beside any others: with a shortcut letter that no other
/// control of its window has, or else no visible one, or else without a letter. It prefers its own.
QString withFreeMnemonic(const QString &label, const QWidget &control);

} // namespace EtcdRegistry
