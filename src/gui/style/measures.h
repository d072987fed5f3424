// SPDX-License-Identifier: MIT
#pragma once

class QFont;
class QBoxLayout;
class QLayout;
class QSize;
class QWidget;

/// The sizes of things in the window, in pixels. All lengths are defined here, apart from those of
/// the forms and the style sheet, which are stated in units(). They follow from the application's
/// font, so that a larger font makes everything larger and nothing is cut off. Only its size
/// counts: a CJK font reports higher lines and characters twice as wide. Widgets call these
/// functions when they are made or painted, in the GUI thread.
namespace EtcdRegistry::Measures {

/// A twelfth of the font's size: one pixel with 9 pt at 96 dpi.
double unit();
int units(double count);
double scaleOf(const QFont &font); ///< how much larger it is than the application's
int characters(int count);         ///< the width of that many average characters

// Heights
void setCompact(bool compact);     ///< whether rows are lower than usual
constexpr int titleBarHeight = 32; ///< an estimate; the desktop draws it, in its own font
int rowHeight();                   ///< of tables, lists and trees
int headerHeight();                ///< of the titles of a table's columns
int headingHeight();               ///< of the title above a table, with its place
int statusHeight();
int chipHeight();
int lifeBarHeight(); ///< of the bar that shows the time an instance has left

// Gaps and margins
int hairGap();
int narrowGap();
int smallGap();
int gap();
int wideGap();
int cellPadding(); ///< at the left and right of a cell
int chipPadding(); ///< at the left and right of a chip
int dialogMargin();
int indentation(); ///< of a service below its namespace, in the tree

// Signs and corners
int signWidth();  ///< of the sign of a state
int signColumn(); ///< a sign and the gap between it and its text
int cornerRadius();

/// Converts the lengths of a form from units to pixels: the margins and spacings of its layouts,
/// its spacers, minimum and maximum sizes, and the size of the form itself, as far as the screen
/// has room. Call it once, right after setupUi(). Every layout of the form must state its own
/// spacing. The layouts that our widget classes make for themselves are left alone.
void fit(QWidget &form);
/// Converts the lengths of a widget that was made when a unit had `before` pixels: its limits, and
/// those of its layout, columns and text. The widgets in it are left alone.
void refit(QWidget &widget, double before);
/// Sets the margins and the spacing of a dialog's outermost layout.
void fitDialog(QLayout &layout);
QBoxLayout *withoutGaps(QBoxLayout *layout); ///< removes its margins and spacing, and returns it
/// Gives the window this size, as far as the screen has room, and keeps a dialog in sight.
void resizeOnScreen(QWidget &window, const QSize &size);
/// Makes the window as wide as that many characters, as far as the screen has room, and as high as
/// its layout needs at that width.
void resizeOnScreen(QWidget &window, int charactersWide);

} // namespace EtcdRegistry::Measures
