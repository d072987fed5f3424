// SPDX-License-Identifier: MIT
#include "gui/style/colors.h"
#include "gui/style/icons.h"
#include "gui/style/painting.h"
#include "gui/style/theme.h"
#include "isolatedtest.h"
#include "testmain.h"
#include "waiting.h"

#include <QApplication>
#include <QDialog>
#include <QDir>
#include <QMenu>
#include <QPainter>
#include <QPushButton>
#include <QTest>
#include <QVBoxLayout>

#include <cmath>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace ThemeTests {

namespace {

double luminance(const QColor &color)
{
    const auto linear = [](double c) {
        return c <= 0.04045 ? c / 12.92 : std::pow((c + 0.055) / 1.055, 2.4);
    };
    return 0.2126 * linear(color.redF()) + 0.7152 * linear(color.greenF())
           + 0.0722 * linear(color.blueF());
}

double contrast(const QColor &a, const QColor &b)
{
    const double x = luminance(a) + 0.05, y = luminance(b) + 0.05;
    return std::max(x, y) / std::min(x, y);
}

/// The bounds of the pixels that differ between two images of one size.
QRect difference(const QImage &a, const QImage &b)
{
    QRect bounds;
    for (int y = 0; y < a.height(); ++y) {
        for (int x = 0; x < a.width(); ++x) {
            if (a.pixel(x, y) != b.pixel(x, y))
                bounds |= QRect(x, y, 1, 1);
        }
    }
    return bounds;
}

QList<InstanceState> allStates()
{
    return QList<InstanceState>(statesBySeverity.begin(), statesBySeverity.end())
           << InstanceState::Unreachable;
}

} // namespace

class TestTheme : public IsolatedTest
{
    Q_OBJECT
private Q_SLOTS:
    void canBeRead_data();
    void canBeRead();
    void tellsStatesByShape();
    void drawsFiguresOfOneWidth();
    void separatesMenuArrowFromText();
    void menusStandOut_data() { canBeRead_data(); }
    void menusStandOut();
    void buttonsStayLegible_data() { canBeRead_data(); }
    void buttonsStayLegible();
};

void TestTheme::canBeRead_data()
{
    QTest::addColumn<Theme::Scheme>("scheme");
    QTest::newRow("light") << Theme::Scheme::Light;
    QTest::newRow("dark") << Theme::Scheme::Dark;
}

void TestTheme::canBeRead()
{
    QFETCH(Theme::Scheme, scheme);
    Theme::apply(*qApp, scheme);
    const QPalette palette = qApp->palette();
    QCOMPARE(Theme::isDark(palette), scheme == Theme::Scheme::Dark);
    using Theme::Role;
    const auto role = [&](Role r) { return Theme::color(r, palette); };
    for (const Role ground : {Role::Window, Role::Base, Role::ErrorBase}) {
        for (const Role words : {Role::Text, Role::Dim, Role::Accent, Role::Error})
            QVERIFY2(contrast(role(words), role(ground)) >= 4.5,
                     qPrintable(role(words).name() + u" on "_s + role(ground).name()));
    }
    for (const Role ground : {Role::Base, Role::Window, Role::ChangedBase, Role::EditedBase,
                              Role::AddedBase, Role::RemovedBase, Role::MatchBase}) {
        for (const Role words : {Role::Text, Role::Dim, Role::JsonKey, Role::JsonString,
                                 Role::JsonNumber, Role::JsonWord})
            QVERIFY2(contrast(role(words), role(ground)) >= 4.5,
                     qPrintable(role(words).name() + role(ground).name()));
    }
    QVERIFY(contrast(role(Role::Text), role(Role::TextSelection)) >= 4.5);
    QVERIFY(contrast(role(Role::Text), role(Role::Selection)) >= 4.5);
    QVERIFY(contrast(role(Role::Base), role(Role::Accent)) >= 4.5); // a primary button
    QVERIFY(contrast(role(Role::Base), role(Role::Error)) >= 4.5);  // badges, destructive buttons
    QVERIFY(contrast(role(Role::Text), role(Role::Line)) >= 4.5);   // hidden tabs, older versions
    const QStringList icons = QDir(u":/icons"_s).entryList();
    QVERIFY(icons.size() > 20);
    for (const QString &file : icons) {
        const QImage image =
            Theme::icon(QLatin1StringView(file.chopped(4).toLatin1())).pixmap(48).toImage();
        double best = 0;
        for (int i = 0; i < 48 * 48; ++i) {
            if (const QColor pixel = image.pixelColor(i % 48, i / 48); pixel.alpha() == 255)
                best = std::max(best, contrast(pixel, role(Role::Window)));
        }
        QVERIFY2(best >= 4.5, qPrintable(file));
    }
    for (const auto states = allStates(); const InstanceState state : states) {
        const QColor color = Theme::color(state, palette);
        for (const Role ground : {Role::Window, Role::Base}) // messages have their state's colour
            QVERIFY2(contrast(color, role(ground)) >= 4.5, qPrintable(color.name()));
        QVERIFY2(contrast(color, role(Role::Line)) >= 3, qPrintable(color.name())); // on a tab
        QVERIFY2(contrast(color, role(Role::Selection)) >= 3, qPrintable(color.name()));
        QPalette disabled = palette;
        disabled.setCurrentColorGroup(QPalette::Disabled);
        QCOMPARE(Theme::color(state, disabled), role(Role::Dim));
    }
    QVERIFY(contrast(role(Role::Dim), role(Role::Selection)) >= 3); // a state that is not known
    for (const Role ground : {Role::Window, Role::Base, Role::Selection}) // the focus
        QVERIFY2(contrast(role(Role::Accent), role(ground)) >= 3, qPrintable(role(ground).name()));
    for (int i = 0; i < 1000; ++i) { // more names than there are colours
        const QColor color = Theme::identityColor(QString::number(i), palette);
        QVERIFY2(contrast(color, role(Role::Window)) >= 3, qPrintable(color.name()));
    }
}

void TestTheme::menusStandOut()
{
    QFETCH(Theme::Scheme, scheme);
    Theme::apply(*qApp, scheme);
    QMenu menu;
    menu.addAction(u"One"_s);
    QAction *separator = menu.addSeparator();
    menu.addAction(u"Two"_s);
    const QImage picture = menu.grab().toImage();
    const QColor base = Theme::color(Theme::Role::Base, menu.palette());
    QCOMPARE_GE(contrast(picture.pixelColor(picture.width() / 2, 0), base), 3.0);
    QCOMPARE(picture.pixelColor(menu.actionGeometry(separator).center()),
             Theme::color(Theme::Role::Line, menu.palette()));
}

void TestTheme::tellsStatesByShape()
{
    QList<QImage> shapes;
    for (const auto states = allStates(); const InstanceState state : states) {
        QImage image(16, 16, QImage::Format_ARGB32_Premultiplied);
        image.fill(Qt::transparent);
        QPainter painter(&image);
        Theme::paintState(painter, image.rect(), state, qApp->palette());
        painter.end();
        const QImage shape = image.convertToFormat(QImage::Format_Alpha8);
        QVERIFY(shape != QImage(shape.size(), shape.format()));
        QVERIFY(!shapes.contains(shape));
        shapes.append(shape);
    }
}

void TestTheme::drawsFiguresOfOneWidth()
{
    const auto inkOf = [](const QString &text) {
        QImage image(200, 30, QImage::Format_ARGB32_Premultiplied);
        image.fill(Qt::white);
        QPainter painter(&image);
        Theme::drawFigures(painter, image.rect(), Qt::AlignRight, text);
        painter.end();
        int left = 0;
        for (; left < 200; ++left) {
            for (int y = 0; y < 30; ++y) {
                if (image.pixel(left, y) != qRgb(255, 255, 255))
                    return left;
            }
        }
        return left;
    };
    // What stands before the figures does not move, whichever they are.
    QCOMPARE(inkOf(u"|1.1 s"_s), inkOf(u"|8.8 s"_s));
    QVERIFY(inkOf(u"|1.1 s"_s) < 200);
}

void TestTheme::separatesMenuArrowFromText()
{
    Theme::apply(*qApp, Theme::Scheme::Light);
    for (const bool small : {false, true}) {
        QPushButton button(u"Simulate"_s);
        button.setProperty("small", small);
        QMenu menu;
        button.setMenu(&menu);
        button.setFixedSize(button.sizeHint());
        const QImage whole = button.grab().toImage();
        button.setText({});
        const QImage arrowOnly = button.grab().toImage();
        button.setMenu(nullptr);
        const QRect arrow = difference(arrowOnly, button.grab().toImage());
        const QRect text = difference(whole, arrowOnly);
        QVERIFY(arrow.isValid() && text.isValid());
        QCOMPARE_GE(arrow.left() - text.right(), 3);
    }
}

/// The contrast of a button's text with what is painted behind it.
static double textContrast(QPushButton &button)
{
    const auto paintedWith = [&button](const QString &text) {
        button.setText(text);
        return button.window()->grab(button.geometry()).toImage();
    };
    const QImage ground = paintedWith({}), text = paintedWith(u"HH"_s);
    double best = 1;
    for (int y = 0; y < text.height(); ++y) {
        for (int x = 0; x < text.width(); ++x)
            best = std::max(best, contrast(text.pixelColor(x, y), ground.pixelColor(x, y)));
    }
    return best;
}

/// In a dialog, any button is filled while it has the focus, because Enter then presses it.
void TestTheme::buttonsStayLegible()
{
    QFETCH(Theme::Scheme, scheme);
    Theme::apply(*qApp, scheme);
    QStringList faint;
    for (const char *kind : {"plain", "link", "flat", "primary", "destructive"}) {
        QDialog dialog;
        auto *layout = new QVBoxLayout(&dialog);
        auto *accept = new QPushButton(u"OK"_s), *button = new QPushButton;
        layout->addWidget(accept);
        layout->addWidget(button);
        accept->setDefault(true);
        button->setProperty(kind, true);
        QFont large = button->font();
        large.setPixelSize(30); // so that the strokes cover whole pixels
        button->setFont(large);
        button->setFixedSize(120, 60);
        dialog.show();
        dialog.activateWindow();
        QTRY_VERIFY(dialog.isActiveWindow());
        QTest::mouseMove(dialog.windowHandle(), QPoint(1, 1)); // the first move hovers no child
        for (QPushButton *focused : {accept, button}) {
            for (const QPushButton *hovered : {accept, button}) {
                focused->setFocus(Qt::TabFocusReason);
                QTest::mouseMove(dialog.windowHandle(), hovered->geometry().center());
                QTRY_VERIFY(focused->isDefault() && hovered->underMouse());
                if (textContrast(*button) < 3) // the minimum for large text
                    faint += QLatin1StringView(kind) + (focused == button ? u" focused"_s : u""_s)
                             + (hovered == button ? u" hovered"_s : u""_s);
            }
        }
    }
    QCOMPARE(faint.join(u", "), QString());
}

QTEST_MAIN(TestTheme)

} // namespace ThemeTests

#include "tst_theme.moc"
