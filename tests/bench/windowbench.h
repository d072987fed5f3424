// SPDX-License-Identifier: MIT
#pragma once

#include "gui/window/mainwindow.h"
#include "measure.h"
#include "model/session/settings.h"

#include <QTemporaryDir>

#include <optional>

class QAbstractItemModel;

namespace EtcdRegistry {

/// A real window, shown offscreen, whose event loop is watched, in a process of its own. Each
/// measurement prints a JSON object for the process that asked for it and returns what main() has
/// to.
class WindowBench
{
public:
    WindowBench(const QString &connection, int instances);

    int list();
    int load(qint64 serverPid); ///< until the first rows are painted, and until all are
    /// `load`: the program that changes things, and its arguments.
    int burst(const QStringList &load);
    int overview(const QStringList &load); ///< the same with the overview instead of the instances
    int beats(const QString &recordFile, std::chrono::seconds time);
    int idle(std::chrono::seconds time);

private:
    /// Until every instance is in the model of the table: how long that took, in seconds.
    std::optional<double> connect();
    QAbstractItemModel *model() const; ///< of the table
    const Session &session() const { return *m_window.session(); }

    QString m_connection;
    int m_instances;
    QTemporaryDir m_folder;
    Settings m_settings;
    MainWindow m_window;
    StallMeter m_stalls;
};

} // namespace EtcdRegistry
