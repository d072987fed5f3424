// SPDX-License-Identifier: MIT
#pragma once

#include "gui/window/mainwindow.h"

namespace EtcdRegistry {

/// Takes a picture of a window as soon as it shows data, prints a table of the services, and ends
/// the program with exit code 0, or 3 if there is no picture. The window owns this object.
class Screenshot : public QObject
{
    Q_OBJECT
public:
    static constexpr QSize size{1280, 800};
    /// Until nodes have been asked, and the layout is at rest
    static constexpr std::chrono::milliseconds settling{1500};

    Screenshot(MainWindow &window, const QString &file);

    static void fail(const QString &message); ///< ends the program: there is no picture

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void take();

    MainWindow &m_window;
    QString m_file;
};

} // namespace EtcdRegistry
