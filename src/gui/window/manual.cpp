// SPDX-License-Identifier: MIT
#include "gui/window/manual.h"

#include <QCoreApplication>
#include <QDesktopServices>
#include <QDir>
#include <QMessageBox>
#include <QUrl>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

void openManual(QWidget *parent)
{
    QString error = QCoreApplication::translate(
        "Manual", "The manual is not installed. It is in the docs folder of the source code.");
    // In a Linux package, a Windows package and a checkout
    for (const auto folder : {"/../share/doc/etcd-registry-browser"_L1, "/."_L1, "/../../.."_L1}) {
        const QString path =
            QDir::cleanPath(QCoreApplication::applicationDirPath() + folder + "/docs/README.md"_L1);
        if (!QFile::exists(path))
            continue;
        if (QDesktopServices::openUrl(QUrl::fromLocalFile(path)))
            return;
        error = QCoreApplication::translate("Manual",
                                            "No viewer could be started. Open %1 in a text editor.")
                    .arg(QDir::toNativeSeparators(path));
        break;
    }
    auto *box = new QMessageBox(QMessageBox::NoIcon, {}, error, QMessageBox::Close, parent);
    box->setAttribute(Qt::WA_DeleteOnClose);
    box->setTextFormat(Qt::PlainText);
    box->open();
}

} // namespace EtcdRegistry
