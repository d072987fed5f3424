// SPDX-License-Identifier: MIT
#include "gui/settings/language.h"

#include <QLocale>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

QString languageName(const QString &language)
{
    return language == "en"_L1 ? u"English"_s // and not "American English"
                               : QLocale(language).nativeLanguageName();
}

} // namespace EtcdRegistry
