// SPDX-License-Identifier: MIT
#include "gui/app/savepicture.h"

#include "model/base/savefile.h"

#include <QBuffer>
#include <QCoreApplication>
#include <QFileInfo>
#include <QPixmap>

namespace EtcdRegistry {

QString savePicture(const QString &path, const QPixmap &picture)
{
    QBuffer encoded;
    if (picture.save(&encoded, QFileInfo(path).suffix().toLatin1().constData()))
        return saveFile(path, encoded.data());
    return QCoreApplication::translate("EtcdRegistry::SavePicture",
                                       "The name %1 must end in .png or .jpg.")
        .arg(path);
}

} // namespace EtcdRegistry
