// SPDX-License-Identifier: MIT
#pragma once

#include "gui/demo/demochoice.h"
#include "gui/demo/demopanel.h"
#include "gui/window/mainwindow.h"
#include "model/session/settings.h"

#include <QSignalSpy>
#include <QTemporaryDir>

namespace EtcdRegistry {

/// The program's window with a demo session, pressed as by a user and read as by one.
class DemoWindow
{
public:
    enum Place { Tree, Journal, Nodes, Banner };
    using Registered = QMap<QString, QByteArray>; ///< documents by key

    DemoWindow();

    bool start(const DemoOptions &options = {}); ///< false: no demo session has begun in time
    MainWindow &window() { return *m_window; }
    Settings &settings() { return *m_settings; }
    void close();

    // What is in the user's folders
    QSet<QString> settingsKeys() const;
    bool hasJournal() const;

    DemoPanel &panel() const { return *m_window->findChild<DemoPanel *>(); }
    void press(const QString &id) const; ///< its button if it has one, else its menu item
    /// Presses "Put everything right", and waits for the outcome, which is returned.
    QString putRight() const;

    QString text(Place place) const; ///< a line for each row
    QStringList troubles() const;    ///< whatever keeps the window from looking healthy
    Registered registered() const;

private:
    QString settingsFile() const { return m_folder.filePath(QStringLiteral("settings.ini")); }
    QString journalFolder() const { return m_folder.filePath(QStringLiteral("journal")); }

    QTemporaryDir m_folder;
    std::unique_ptr<Settings> m_settings;
    std::unique_ptr<MainWindow> m_window;
};

} // namespace EtcdRegistry
