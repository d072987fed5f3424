// SPDX-License-Identifier: MIT
#pragma once

#include "gui/page/sessionpage.h"
#include "gui/style/theme.h"
#include "gui/window/mainwindow.h"
#include "gui/window/pagetabs.h"
#include "model/session/session.h"
#include "waiting.h"
#include "widgets.h"

#include <QAction>
#include <QApplication>
#include <QTemporaryDir>

namespace EtcdRegistry {

/// The main window with settings, saved connections and journals of its own.
class TestWindow
{
public:
    TestWindow()
    {
        qputenv("XDG_CONFIG_HOME", m_folder.path().toLocal8Bit());
        Theme::apply(*qApp, Theme::Scheme::Light);
        restart();
    }

    void restart()
    {
        m_window.reset();
        drainEvents();
        m_settings.reset();
        m_settings = std::make_unique<Settings>(m_folder.filePath(QStringLiteral("settings.ini")));
        m_settings->journalFolder.set(m_folder.filePath(QStringLiteral("journal")));
        m_window = std::make_unique<MainWindow>(*m_settings);
        m_window->show();
    }
    [[nodiscard]] bool open(const QString &connection, const Profile &profile = {}) const
    {
        m_window->connectTo(connection, profile);
        return eventually(
            [this] { return m_window->session() && m_window->session()->isComplete(); });
    }
    void trigger(const char *id) const
    {
        child<QAction>(*m_window, QString::fromLatin1(id) + QStringLiteral("Action"))->trigger();
    }

    MainWindow *operator->() const { return m_window.get(); }
    Settings &settings() const { return *m_settings; }
    SessionPage &page() const { return *m_window->tabs()->currentPage(); }

private:
    QTemporaryDir m_folder;
    std::unique_ptr<Settings> m_settings;
    std::unique_ptr<MainWindow> m_window;
};

} // namespace EtcdRegistry
