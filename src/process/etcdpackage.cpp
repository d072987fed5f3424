// SPDX-License-Identifier: MIT
#include "process/etcdpackage.h"

#include <QCoreApplication>
#include <QDir>
#include <QSettings>
#include <QStandardPaths>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

QString findEtcd(const QString &name)
{
    const QString chosen = name.isEmpty() ? qEnvironmentVariable("ETCD_BINARY") : name;
    if (!chosen.isEmpty())
        return QStandardPaths::findExecutable(chosen);
    if (QString installed = QStandardPaths::findExecutable(u"etcd"_s); !installed.isEmpty())
        return installed;
    const QString cache = qEnvironmentVariable("XDG_CACHE_HOME"); // see installer/environment.sh
    return QStandardPaths::findExecutable(
        u"etcd"_s, {(cache.isEmpty() ? QDir::homePath() + "/.cache"_L1 : cache)
                    + "/etcd-registry-browser/bin"_L1});
}

QString commandToInstallEtcd(const QString &osRelease)
{
    static constexpr struct
    {
        const char *system;
        const char *command;
    } known[] = {
        {"debian", "sudo apt install etcd-server"},
        {"fedora", "sudo dnf install etcd"},
        {"arch", "sudo pacman -S etcd"},
        {"suse", "sudo zypper install etcd"},
    };
    if (QSysInfo::productType() == "macos"_L1)
        return u"brew install etcd"_s;
    if (QSysInfo::productType() == "windows"_L1)
        return {};
    const QSettings file(osRelease, QSettings::IniFormat);
    // The system's own name first, then those that it is like, the closest first
    const QStringList names =
        (file.value("ID").toString() + u' ' + file.value("ID_LIKE").toString())
            .split(u' ', Qt::SkipEmptyParts);
    for (const QString &name : names) {
        if (name == "rhel"_L1) // which is like Fedora, and has no such package
            break;
        for (const auto &[system, command] : known) {
            if (name == QLatin1StringView(system))
                return QString::fromLatin1(command);
        }
    }
    return {};
}

QString howToInstallEtcd(const QString &osRelease)
{
    if (QSysInfo::productType() == "windows"_L1) {
        return QCoreApplication::translate("EtcdRegistry::LocalEtcd",
                                           "Download etcd.exe from %1 and add its folder to PATH.")
            .arg("https://github.com/etcd-io/etcd/releases"_L1);
    }
    const QString command = commandToInstallEtcd(osRelease);
    const QString download =
        QCoreApplication::translate("EtcdRegistry::LocalEtcd",
                                    "Without root, unpack an etcd release and set ETCD_BINARY to "
                                    "its etcd program. Downloads: %1")
            .arg("https://etcd.io/docs/latest/install/"_L1);
    if (command.isEmpty())
        return download;
    return download + u'\n'
           + QCoreApplication::translate(
                 "EtcdRegistry::LocalEtcd",
                 "Or install the package, which may also start etcd as a system service: %1")
                 .arg(command);
}

} // namespace EtcdRegistry
