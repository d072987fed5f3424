// SPDX-License-Identifier: MIT
#pragma once

#include <QFileDialog>

namespace EtcdRegistry {

/// Creates a file dialog that deletes itself when it closes. `path` is the file or folder to start
/// with. Use it for every file dialog: a plain one opens the files that it lists to find their
/// types, which can corrupt the history. See isDatabaseFile().
QFileDialog *newFileDialog(QWidget *parent, const QString &title, const QString &path = {},
                           QFileDialog::Options options = {});

} // namespace EtcdRegistry
