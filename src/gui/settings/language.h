// SPDX-License-Identifier: MIT
#pragma once

#include <QStringList>

namespace EtcdRegistry {

/// The languages that the program can speak, as in "de" or "pt_BR": English, and those for which
/// there is a translation (etcd-registry-browser_de.qm), in the program itself or in the folder
/// etcd-registry-browser/translations among the user's or the system's data.
///
/// Builds for developers have the PseudoLanguage, too.
QStringList languages();
QString languageName(const QString &language); ///< in that language

/// Sets the language of all texts that are made from now on: one of languages(), or "system" for
/// the first of them that the desktop asks for. Call it before the first window is created.
void speak(const QString &language);

} // namespace EtcdRegistry
