// SPDX-License-Identifier: MIT
#include "gui/settings/language.h"

#include "gui/settings/pseudolanguage.h"
#include "model/base/translation.h"

#include <QCoreApplication>
#include <QLocale>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

namespace {

const auto pseudo = "pseudo"_L1;

} // namespace

QStringList languages()
{
    QStringList codes = availableLanguages();
#ifndef NDEBUG
    codes.append(pseudo);
#endif
    return codes;
}

QString languageName(const QString &language)
{
    return language == "en"_L1  ? u"English"_s // and not "American English"
           : language == pseudo ? u"⟦Éñğļíšĥ⟧"_s
                                : QLocale(language).nativeLanguageName();
}

void speak(const QString &language)
{
    useLanguage(language);
    if (language == pseudo && languages().contains(pseudo))
        QCoreApplication::installTranslator(new PseudoLanguage(qApp));
}

} // namespace EtcdRegistry
