// SPDX-License-Identifier: MIT
#include "gui/app/tourpictures.h"

#include "gui/app/savepicture.h"
#include "gui/app/screenshot.h"
#include "gui/style/colors.h"
#include "gui/style/measures.h"

#include <QAction>
#include <QCoreApplication>
#include <QDialog>
#include <QDir>
#include <QMouseEvent>
#include <QPainter>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

namespace {

constexpr int patience = 60'000; ///< for one step, in milliseconds

void click(const TourTarget &target)
{
    const QPoint centre = target.rect.center();
    QWidget *part = target.widget->childAt(centre);
    QWidget &widget = part ? *part : *target.widget;
    const QPointF at = widget.mapFrom(target.widget, centre);
    const QPointF onScreen = widget.mapToGlobal(at);
    for (const auto type : {QEvent::MouseButtonPress, QEvent::MouseButtonRelease}) {
        const bool isPressed = type == QEvent::MouseButtonPress;
        QMouseEvent event(type, at, onScreen, Qt::LeftButton,
                          isPressed ? Qt::LeftButton : Qt::NoButton, Qt::NoModifier);
        QCoreApplication::sendEvent(&widget, &event);
    }
}

void press(QWidget &field, int key, const QString &text)
{
    for (const auto type : {QEvent::KeyPress, QEvent::KeyRelease}) {
        QKeyEvent event(type, key, Qt::NoModifier, text);
        QCoreApplication::sendEvent(&field, &event);
    }
}

/// In the middle of the picture, with the title that a window manager would show.
void paintDialog(QPainter &painter, const QRect &picture, QDialog &dialog)
{
    const QPixmap content = dialog.grab();
    const int titleHeight = Measures::units(34);
    QRect frame(QPoint(), dialog.size() + QSize(0, titleHeight));
    frame.moveCenter(picture.center());
    const QRect title(frame.topLeft(), QSize(frame.width(), titleHeight));
    painter.fillRect(title, dialog.palette().window());
    painter.setPen(dialog.palette().color(QPalette::WindowText));
    painter.drawText(title, Qt::AlignCenter, dialog.windowTitle());
    painter.drawPixmap(title.bottomLeft() + QPoint(0, 1), content);
    painter.setPen(Theme::color(Theme::Role::Dim, dialog.palette()));
    painter.drawRect(frame);
}

} // namespace

TourPictures::TourPictures(MainWindow &window, const QString &folder)
    : QObject(&window)
    , m_window(window)
    , m_folder(folder)
{
    window.resize(Screenshot::size); // even if the screen is smaller
    m_pace.setInterval(Screenshot::settling);
    connect(&m_pace, &QTimer::timeout, this, &TourPictures::walk);
    connect(&window, &MainWindow::connectingFailed, this, &TourPictures::fail);
    connect(&window, &MainWindow::connected, this, [this] {
        m_window.startTour();
        m_tour = m_window.findChild<Tour *>();
        m_waiting.start();
        m_pace.start();
    });
}

void TourPictures::walk()
{
    if (m_waiting.elapsed() > patience)
        return fail(tr("Cannot complete tour step %1.").arg(m_tour->steps()[m_tour->at()].name));
    // A place must have been there for a while: then all is at rest.
    if (const TourStep::Place place = m_tour->place(); place != std::exchange(m_place, place))
        return;
    if (!m_tour->isDone()) {
        if (m_place.text != m_acted && m_tour->target())
            act();
    } else if (take(u"-done"_s)) {
        m_waiting.start();
        m_taken = 0;
        m_tour->go(1);
        if (!m_tour->isRunning())
            QCoreApplication::exit(0);
    }
}

/// Does what the place says, and takes a picture before the last touch.
void TourPictures::act()
{
    m_acted = m_place.text;
    const TourTarget target = m_tour->target();
    for (const QChar letter : std::as_const(m_place.type))
        press(*target.widget, 0, letter);
    ++m_taken;
    if (!take(m_taken == 1 ? QString() : u"-%1"_s.arg(m_taken)) || m_place.isWaiting)
        return;
    if (auto *action = m_window.findChild<QAction *>(m_place.object))
        action->trigger();
    else if (!m_place.type.isEmpty())
        press(*target.widget, Qt::Key_Return, u"\r"_s);
    else
        click(target);
}

/// Takes a picture of the window and of the dialogs over it.
bool TourPictures::take(const QString &suffix)
{
    QPixmap picture = m_window.grab();
    QPainter painter(&picture);
    const auto dialogs = m_window.findChildren<QDialog *>();
    for (QDialog *dialog : dialogs) {
        if (dialog->isVisible())
            paintDialog(painter, m_window.rect(), *dialog);
    }
    painter.end();
    const QString file = u"%1/%2-%3%4.png"_s.arg(m_folder)
                             .arg(m_tour->at() + 1, 2, 10, QChar(u'0'))
                             .arg(m_tour->steps()[m_tour->at()].name, suffix);
    QDir().mkpath(m_folder);
    const QString error = savePicture(file, picture);
    if (!error.isEmpty())
        fail(tr("Cannot save the screenshot. %1").arg(error));
    return error.isEmpty();
}

void TourPictures::fail(const QString &message)
{
    m_pace.stop();
    Screenshot::fail(message);
}

} // namespace EtcdRegistry
