// SPDX-License-Identifier: MIT
#pragma once

#include "gui/tour/tour.h"
#include "gui/window/mainwindow.h"

#include <QElapsedTimer>
#include <QTimer>

namespace EtcdRegistry {

/// Walks the guided tour as a user would, once the window shows data: clicks on what it points at,
/// and types what it says. Writes pictures of each step to a folder: 02-join.png with what is to be
/// done, 02-join-2.png if there is more, and 02-join-done.png with what came of it. Ends the
/// program with exit code 0, or 3 if a step can't be done. The window owns this object.
class TourPictures : public QObject
{
    Q_OBJECT
public:
    TourPictures(MainWindow &window, const QString &folder);

private:
    void walk();
    void act();
    bool take(const QString &suffix);
    void fail(const QString &message);

    MainWindow &m_window;
    QString m_folder;
    Tour *m_tour = nullptr;
    QTimer m_pace;
    QElapsedTimer m_waiting; ///< for the present step to be done
    TourStep::Place m_place; ///< where the tour was last time
    QString m_acted;         ///< what the tour has said, and was done
    int m_taken = 0;         ///< pictures of the present step
};

} // namespace EtcdRegistry
