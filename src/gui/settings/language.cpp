// SPDX-License-Identifier: MIT
#include "gui/settings/language.h"

#include "gui/settings/pseudolanguage.h"

#include <QCoreApplication>
#include <QDir>
#include <QLibraryInfo>
#include <QLocale>
#include <QStandardPaths>
#include <QTranslator>

#include <algorithm>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

namespace {

const auto prefix = "etcd-registry-browser_"_L1;
const auto english = "en"_L1;
const auto pseudo = "pseudo"_L1;

QStringList folders()
{
    return QStringList(u":/translations"_s)
           + QStandardPaths::locateAll(QStandardPaths::GenericDataLocation,
                                       u"etcd-registry-browser/translations"_s,
                                       QStandardPaths::LocateDirectory);
}

void install(const QString &file, const QString &folder)
{
    auto *translator = new QTranslator(qApp);
    if (translator->load(file, folder))
        QCoreApplication::installTranslator(translator);
}

} // namespace

QStringList languages()
{
    QStringList codes{english};
    for (const QString &folder : folders()) {
        for (const QString &file : QDir(folder).entryList({prefix + "*.qm"_L1}, QDir::Files))
            codes.append(file.sliced(prefix.size()).chopped(3));
    }
    codes.removeDuplicates();
#ifndef NDEBUG
    codes.append(pseudo);
#endif
    return codes;
}

QString languageName(const QString &language)
{
    return language == english  ? u"English"_s // and not "American English"
           : language == pseudo ? u"⟦Éñğļíšĥ⟧"_s
                                : QLocale(language).nativeLanguageName();
}

void speak(const QString &language)
{
    qDeleteAll(qApp->findChildren<QTranslator *>(Qt::FindDirectChildrenOnly));
    const QStringList known = languages();
    QStringList wanted{language};
    if (language == "system"_L1)
        wanted = QLocale::system().uiLanguages().replaceInStrings(u"-"_s, u"_"_s);
    const auto chosen =
        std::ranges::find_if(wanted, [&](const QString &code) { return known.contains(code); });
    if (chosen == wanted.end() || *chosen == english)
        return;
    if (*chosen == pseudo) {
        QCoreApplication::installTranslator(new PseudoLanguage(qApp));
        return;
    }
    install("qtbase_"_L1 + *chosen, QLibraryInfo::path(QLibraryInfo::TranslationsPath));
    for (const QString &folder : folders())
        install(prefix + *chosen, folder);
}

} // namespace EtcdRegistry
