// SPDX-License-Identifier: MIT
#include "model/base/translation.h"

#include <QCoreApplication>
#include <QDir>
#include <QLibraryInfo>
#include <QLocale>
#include <QStandardPaths>
#include <QTranslator>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

namespace {

constexpr auto translationPrefix = "etcd-registry-browser_"_L1;
constexpr auto englishCode = "en"_L1;
constexpr char languageProperty[] = "etcdRegistryLanguage";

thread_local int englishScopes = 0;

class SuspendableTranslator : public QTranslator
{
public:
    using QTranslator::QTranslator;

    QString translate(const char *context, const char *source, const char *disambiguation,
                      int n) const override
    {
        return englishScopes > 0 ? QString()
                                 : QTranslator::translate(context, source, disambiguation, n);
    }
};

QStringList translationFolders()
{
    return QStringList(u":/translations"_s)
           + QStandardPaths::locateAll(QStandardPaths::GenericDataLocation,
                                       u"etcd-registry-browser/translations"_s,
                                       QStandardPaths::LocateDirectory);
}

void installTranslation(const QString &file, const QString &folder)
{
    auto *translator = new SuspendableTranslator(qApp);
    if (translator->load(file, folder))
        QCoreApplication::installTranslator(translator);
}

QString messagesLocale()
{
    for (const char *name : {"LC_ALL", "LC_MESSAGES", "LANG"}) {
        if (!qEnvironmentVariableIsEmpty(name))
            return qEnvironmentVariable(name);
    }
    return {};
}

/// QLocale::system() alone would not do: it may have been read while Utf8Locale replaced LC_ALL.
QStringList preferredLanguages()
{
    QStringList names = qEnvironmentVariable("LANGUAGE").split(u':') << messagesLocale();
    names.removeAll(QString());
    return names.isEmpty() ? QLocale::system().uiLanguages() : names;
}

} // namespace

QStringList availableLanguages()
{
    QStringList codes{englishCode};
    const QStringList folders = translationFolders();
    for (const QString &folder : folders) {
        const QStringList files =
            QDir(folder).entryList({translationPrefix + "*.qm"_L1}, QDir::Files);
        for (const QString &file : files)
            codes.append(file.sliced(translationPrefix.size()).chopped(3));
    }
    codes.removeDuplicates();
    return codes;
}

bool isCLocale()
{
    const QString locale = messagesLocale();
    return locale == "C"_L1 || locale == "POSIX"_L1;
}

QString systemLanguage()
{
    const QStringList names = isCLocale() ? QStringList() : preferredLanguages();
    for (const QString &name : names) {
        const QLocale wanted(name);
        if (wanted.language() == QLocale::English || wanted.language() == QLocale::C)
            break;
        const QStringList available = availableLanguages();
        if (available.contains(wanted.name()))
            return wanted.name();
        for (const QString &code : available) { // zh_SG gets zh_CN, but zh_TW does not
            const QLocale offered(code);
            if (offered.language() == wanted.language() && offered.script() == wanted.script())
                return code;
        }
    }
    return englishCode;
}

void useLanguage(const QString &language)
{
    QString code = language == "system"_L1 ? systemLanguage() : language;
    if (code != englishCode && !availableLanguages().contains(code))
        code = englishCode;
    qDeleteAll(qApp->findChildren<QTranslator *>(Qt::FindDirectChildrenOnly));
    if (currentLanguage() != englishCode)
        QLocale::setDefault(QLocale::system());
    qApp->setProperty(languageProperty, code);
    if (code == englishCode)
        return;
    if (QLocale().language() != QLocale(code).language())
        QLocale::setDefault(QLocale(code)); // for the names of days and months
    installTranslation("qtbase_"_L1 + code, QLibraryInfo::path(QLibraryInfo::TranslationsPath));
    const QStringList folders = translationFolders();
    for (const QString &folder : folders)
        installTranslation(translationPrefix + code, folder);
}

QString currentLanguage()
{
    const QString code = qApp ? qApp->property(languageProperty).toString() : QString();
    return code.isEmpty() ? englishCode : code;
}

InEnglish::InEnglish()
{
    ++englishScopes;
}

InEnglish::~InEnglish()
{
    --englishScopes;
}

} // namespace EtcdRegistry
