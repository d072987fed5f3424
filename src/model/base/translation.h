// SPDX-License-Identifier: MIT
#pragma once

#include <QStringList>

namespace EtcdRegistry {

/// Language codes such as "zh_CN": "en", and one for each etcd-registry-browser_CODE.qm in the
/// program's resources or in etcd-registry-browser/translations among the user's or system's data.
QStringList availableLanguages();

/// The first available language that LANGUAGE, LC_ALL, LC_MESSAGES or LANG names, or the desktop if
/// none of them is set. English if there is none, and in the C locale.
QString systemLanguage();

/// Whether LC_ALL, LC_MESSAGES or LANG selects the locale C or POSIX, as scripts do to get English.
bool isCLocale();

/// Translates all texts that are made from now on, Qt's included. `language` is one of
/// availableLanguages() or "system"; any other means English. Call it before starting threads.
void useLanguage(const QString &language);
QString currentLanguage(); ///< as set by useLanguage(); never "system"

/// While it exists, texts that this thread makes are not translated. For output that scripts read.
class InEnglish
{
    Q_DISABLE_COPY_MOVE(InEnglish)
public:
    InEnglish();
    ~InEnglish();
};

} // namespace EtcdRegistry
