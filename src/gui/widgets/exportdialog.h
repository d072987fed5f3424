// SPDX-License-Identifier: MIT
#pragma once

#include <QStringList>

#include <functional>

class QWidget;

namespace EtcdRegistry {

/// Asks for a file to write, and calls `chosen` with its path; the user may cancel. `formats` are
/// name filters, "CSV (*.csv)", of which the first is preset. The suffix follows the chosen one.
/// `name`: the file's name, without a suffix.
void chooseExport(QWidget *parent, const QString &title, const QStringList &formats,
                  const QString &name, const std::function<void(const QString &path)> &chosen);
/// The same with a check box, initially off, unless `option` is empty.
void chooseExport(QWidget *parent, const QString &title, const QStringList &formats,
                  const QString &name, const QString &option,
                  const std::function<void(const QString &path, bool isChecked)> &chosen);

QString snapshotFormat(); ///< for `formats`
/// chooseExport() for a snapshot, whose name has the cluster's and the time.
void chooseSnapshotFile(QWidget *parent, const QString &cluster,
                        const std::function<void(const QString &path)> &chosen);

} // namespace EtcdRegistry
