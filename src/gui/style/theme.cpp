// SPDX-License-Identifier: MIT
#include "gui/style/theme.h"

#include "gui/style/colors.h"
#include "gui/style/desktop.h"
#include "gui/style/keyboardcues.h"
#include "gui/style/repeatedinput.h"
#include "gui/style/restyle.h"
#include "gui/style/style.h"
#include "gui/style/stylesheet.h"

#include <QAbstractSpinBox>
#include <QApplication>
#include <QComboBox>
#include <QDialog>
#include <QDialogButtonBox>
#include <QEvent>
#include <QLabel>
#include <QPointer>
#include <QPushButton>

namespace EtcdRegistry::Theme {

namespace {

/// Makes every label show plain text, unless it was set to show rich text. In labels, tool tips and
/// message boxes Qt would take a text that looks like HTML for HTML, and load the files it names.
class PlainLabels : public QObject
{
public:
    using QObject::QObject;

    bool eventFilter(QObject *watched, QEvent *event) override
    {
        // Each label is polished before it is shown, tool tips while they are made.
        auto *label = event->type() == QEvent::Polish ? qobject_cast<QLabel *>(watched) : nullptr;
        if (label && label->textFormat() == Qt::AutoText)
            label->setTextFormat(Qt::PlainText);
        return false;
    }
};

/// Makes Tab reach every button of a button box. Recent versions of Qt make the default button the
/// box's focus proxy whenever they lay it out, and Tab then skips the buttons before that one.
class ReachableButtons : public QObject
{
public:
    using QObject::QObject;

    bool eventFilter(QObject *watched, QEvent *event) override
    {
        const bool isLaidOut =
            event->type() == QEvent::Show || event->type() == QEvent::LayoutRequest;
        if (auto *box = isLaidOut ? qobject_cast<QDialogButtonBox *>(watched) : nullptr) {
            box->setFocusProxy(nullptr);
            box->setFocusPolicy(Qt::NoFocus);
        }
        return false;
    }
};

/// Makes the button that Enter presses a dialog's default one, which the style sheet highlights.
class DefaultButtons : public QObject
{
public:
    using QObject::QObject;

    bool eventFilter(QObject *watched, QEvent *event) override
    {
        const bool isShown = event->type() == QEvent::Show;
        auto *button = isShown || event->type() == QEvent::FocusIn
                           ? qobject_cast<QPushButton *>(watched)
                           : nullptr;
        const auto *dialog = button ? qobject_cast<QDialog *>(button->window()) : nullptr;
        if (dialog && isShown && !event->spontaneous() && button->isDefault()) {
            // A dialog misses a setDefault() from before the button became its child.
            button->setDefault(false);
            button->setDefault(true);
        } else if (dialog && !isShown
                   && std::ranges::any_of(dialog->findChildren<QPushButton *>(),
                                          &QPushButton::isDefault)) {
            button->setAutoDefault(true); // it is the default while it has the focus
        }
        return false;
    }
};

/// Scrolling past an input must not change it, so the wheel neither gives the focus nor acts
/// without it.
class WheelNeedsFocus : public QObject
{
public:
    using QObject::QObject;

    bool eventFilter(QObject *watched, QEvent *event) override
    {
        if ((event->type() != QEvent::Wheel && event->type() != QEvent::Polish)
            || (!qobject_cast<QComboBox *>(watched) && !qobject_cast<QAbstractSpinBox *>(watched)))
            return false;
        auto *input = qobject_cast<QWidget *>(watched);
        if (input->focusPolicy() == Qt::WheelFocus)
            input->setFocusPolicy(Qt::StrongFocus);
        if (event->type() != QEvent::Wheel || input->hasFocus())
            return false;
        event->ignore(); // so that it scrolls the parent
        return true;
    }
};

void installWidgetFilters()
{
    qApp->installEventFilter(new WheelNeedsFocus(qApp));
    qApp->installEventFilter(new PlainLabels(qApp));
    qApp->installEventFilter(new ReachableButtons(qApp));
    qApp->installEventFilter(new DefaultButtons(qApp));
    qApp->installEventFilter(new RepeatedInputFilter(qApp));
    trackInputDevice();
}
Q_COREAPP_STARTUP_FUNCTION(installWidgetFilters) // before there is any window

Scheme chosenScheme = Scheme::Light;
Desktop::ColorScheme desktopScheme = Desktop::ColorScheme::NoPreference;

void applyColors()
{
    using Preference = Desktop::ColorScheme;
    restyle([] {
        QApplication::setPalette(QPalette()); // the system's
        const bool isDesktopDark = desktopScheme == Preference::NoPreference
                                       ? isDark(QApplication::palette())
                                       : desktopScheme == Preference::Dark;
        const QPalette colors =
            palette(chosenScheme == Scheme::System ? isDesktopDark : chosenScheme == Scheme::Dark);
        QApplication::setPalette(colors);
        qApp->setStyleSheet(styleSheet(colors));
    });
}

} // namespace

void apply(QApplication &application, Scheme scheme)
{
    // Only once, because restyle() cannot protect it.
    static QPointer<Style> style;
    if (!style) {
        style = new Style;
        application.setStyle(style);
    }
    static QPointer<QObject> watch;
    if (!watch && scheme == Scheme::System) {
        watch = new QObject(&application);
        Desktop::watchColorScheme(watch, [](Desktop::ColorScheme preferred) {
            if (std::exchange(desktopScheme, preferred) != preferred
                && chosenScheme == Scheme::System)
                applyColors();
        });
    }
    chosenScheme = scheme;
    applyColors();
}

} // namespace EtcdRegistry::Theme
