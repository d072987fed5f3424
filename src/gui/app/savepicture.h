// SPDX-License-Identifier: MIT
#pragma once

#include <QString>

class QPixmap;

namespace EtcdRegistry {

/// saveFile() for a picture, in the format that the file's suffix names.
[[nodiscard]] QString savePicture(const QString &path, const QPixmap &picture);

} // namespace EtcdRegistry
