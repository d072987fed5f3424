// SPDX-License-Identifier: MIT
#include "gui/style/stylesheet.h"

#include "gui/style/colors.h"
#include "gui/style/measures.h"

#include <QRegularExpression>

#include <array>

namespace EtcdRegistry::Theme {

using namespace Qt::StringLiterals;

QString styleSheet(const QPalette &palette)
{
    // "2u" stands for two units of length, see measures.h. Lines are one pixel wide.
    // For "focusMark", see keyboardcues.h. Item views mark their current row instead of a frame.
    static constexpr auto sheet = R"(
QToolBar { background: $window; border: 0; border-bottom: 1px solid $line; padding: 7u 10u; spacing: 4u; }
QStatusBar { background: $window; border-top: 1px solid $line; }
QDialog { background: $base; }
QStatusBar::item { border: 0; }
QSplitter::handle { background: $line; }
QAbstractItemView, QTextEdit, QPlainTextEdit { border: 1px solid $base; outline: 0; }
EtcdRegistry--FactsView { border-color: transparent; }
QTextEdit[focusMark="true"]:focus, QPlainTextEdit[focusMark="true"]:focus, QPlainTextEdit[readOnly="false"]:focus { border-color: $accent; }
EtcdRegistry--ServiceTree { background: $base; padding: 6u 0 0 3u; }
QHeaderView { background: $base; border: 0; }
QHeaderView::section { background: $base; color: $dim; border: 0; border-bottom: 1px solid $line; padding: 4u 8u; }
QTabWidget::pane { border: 0; }
QTabBar { background: $window; }
QTabBar::tab { color: $dim; padding: 5u 11u 6u 11u; border: 1px solid transparent; border-bottom: 2u solid transparent; }
QTabBar::tab:hover { color: $text; }
QTabBar::tab:selected { color: $text; border-bottom-color: $accent; }
QTabBar[folded="true"]::tab:selected { color: $dim; border-bottom-color: transparent; }
QTabBar[focusMark="true"]::tab:selected:focus { border-color: $accent; }
QToolTip { background: $base; color: $text; border: 1px solid $line; padding: 4u 6u; }
QLineEdit, QSpinBox, QDoubleSpinBox, QPlainTextEdit[field="true"] { background: $base; border: 1px solid $line;
    border-radius: 6u; padding: 4u 8u; selection-background-color: $selection; }
QPlainTextEdit[field="true"] { padding: 2u 4u; }
QComboBox, QDateTimeEdit { background: $base; border: 1px solid $line; border-radius: 6u; padding: 4u 8u; selection-background-color: $selection; }
QComboBox[editable="false"] QAbstractItemView { background: $base; border: 1px solid $dim; border-top: 0; border-bottom: 0; }
QComboBox[focusMark="true"]:focus, QComboBox:editable:focus, QDateTimeEdit:focus { border-color: $accent; }
QComboBox::drop-down, QDateTimeEdit::drop-down { border: 0; width: 20u; }
QComboBox::down-arrow, QDateTimeEdit::down-arrow { width: 1px; height: 1px; border: 4u solid $base; border-top-color: $dim; border-bottom: 0; }
QSpinBox::up-button, QSpinBox::down-button { border: 0; width: 18u; }
QSpinBox::up-arrow { width: 1px; height: 1px; border: 3u solid $base; border-bottom-color: $dim; border-top: 0; }
QSpinBox::down-arrow { width: 1px; height: 1px; border: 3u solid $base; border-top-color: $dim; border-bottom: 0; }
QComboBox QLineEdit, QDateTimeEdit QLineEdit { border: 0; padding: 0; }
QLineEdit:focus, QSpinBox:focus, QDoubleSpinBox:focus, QPlainTextEdit[field="true"]:focus { border-color: $accent; }
*[invalid="true"], *[invalid="true"]:focus, QPlainTextEdit[invalid="true"][field="true"]:focus { border-color: $error; }
QDialogButtonBox { dialogbuttonbox-buttons-have-icons: 0; }
QPushButton { background: $base; border: 1px solid $line; border-radius: 6u; padding: 4u 14u; }
QPushButton:hover { background: $selection; }
QPushButton[focusMark="true"]:focus { border-color: $accent; }
QPushButton:disabled { background: transparent; color: $faint; }
QPushButton[primary="true"], QPushButton[destructive="true"], QLabel[caption="true"] { font-weight: 600; }
QLabel[headline="true"] { font-weight: 600; font-size: 15u; }
QPushButton[primary="true"]:enabled, QPushButton:default:enabled { background: $accent; border-color: $accent; color: $base; }
QDialog QPushButton[primary="true"]:!default:enabled { background: $base; border-color: $line; color: $text; }
QDialog QPushButton[destructive="true"]:!default:enabled { color: $error; }
QPushButton[destructive="true"]:default:enabled { background: $error; border-color: $error; }
QPushButton[primary="true"][focusMark="true"]:focus:enabled, QPushButton[focusMark="true"]:default:focus:enabled { border-color: $text; }
QPushButton[flat="true"] { background: transparent; border-color: transparent; }
QPushButton[flat="true"]:!default:hover { background: $selection; }
QPushButton[link="true"] { background: transparent; border-color: transparent; padding: 1u 4u; }
QPushButton[link="true"]:!default:enabled { color: $accent; }
QFrame[card="true"] { background: $base; border: 1px solid $line; border-radius: 6u; }
#paletteCard { border-color: $dim; }
QPlainTextEdit[card="true"] { background: $window; padding: 3u; }
#documentText, #manual QTextEdit { selection-background-color: $marked; }
#historyDocument #revealButton, #pastDocument #revealButton { margin: 4u 8u 0 8u; }
#demoPanel { background: $window; border-bottom: 1px solid $line; }
QToolButton { border: 1px solid transparent; border-radius: 6u; padding: 5u 8u; }
QToolButton:hover, QToolButton:checked { background: $selection; }
QToolButton[focusMark="true"]:focus { border-color: $accent; }
QToolButton:disabled { color: $faint; }
QToolButton[fold="true"] { padding: 2u 0; }
QToolButton[fold="true"]:!hover { background: transparent; }
#details #more { color: $dim; }
QToolButton[menu="true"] { padding-right: 20u; }
QToolButton::menu-indicator { subcontrol-origin: padding; subcontrol-position: right center; right: 5u; }
QPushButton::menu-indicator { subcontrol-origin: padding; subcontrol-position: right center; right: 5u; width: 12u; }
QPushButton[small="true"] { padding-left: 10u; padding-right: 10u; }
#tourBubble { background: $base; border: 2u solid $accent; border-radius: 6u; }
#tourBubble QPushButton[flat="true"] { padding-left: 0; padding-right: 0; }
*[tone] { background: $window; border: 0; border-bottom: 1px solid $line; padding: 1u 4u; }
*[tone] > EtcdRegistry--SignLabel { qproperty-indent: 5; }
*[tone="warning"] { background: $caution; }
*[tone="error"] { background: $alarm; }
QToolButton[small="true"] { padding: 0; }
#toolBar QToolButton { padding: 4u 0 4u 3u; }
#toolBar QToolButton[primary="true"] { padding: 4u 2u 4u 6u; }
#toolBar QToolButton[primary="true"]:enabled { background: $accent; border-color: $accent; color: $base; }
#toolBar QToolButton[primary="true"]:enabled:hover { border-color: $dim; }
#toolBar QToolButton[primary="true"][focusMark="true"]:enabled:focus { border: 2u solid $text; padding: 3u 1u 3u 5u; }
#rail { background: $window; border: 0; border-right: 1px solid $line; }
#rail QToolButton { padding: 6u 0 3u 0; qproperty-iconSize: 20u; }
#segments { background: $base; border: 1px solid $line; border-radius: 6u; padding: 1u; }
#segments QToolButton { border-radius: 4u; padding: 2u 4u; }
#rail QToolButton, #segments QToolButton:enabled { color: $dim; }
#rail QToolButton:checked, #rail QToolButton:hover, #segments QToolButton:checked:enabled, #segments QToolButton:hover:enabled { color: $text; }
#rail QToolButton:hover:!checked, #segments QToolButton:hover:!checked { background: transparent; border-color: $line; }
#tabsBar { background: $line; border: 0; }
#clusterTabs { background: transparent; }
#clusterTabs::tab { color: $text; border: 1px solid transparent; padding: 6u 4u 4u 8u; }
#clusterTabs::tab:selected, #clusterTabs::tab:hover { background: $window; }
#clusterTabs[focusMark="true"]::tab:selected:focus { border-color: $accent; }
#clusterTabs > QToolButton { background: $window; padding: 0; }
QToolBar[production="true"] { background: $tint; border-bottom-color: $production; }
#rail QLabel { background: $warning; color: $base; border-radius: 6u; padding: 0 3u; font-weight: 600; }
#rail QLabel[error="true"] { background: $error; }
QLabel[badge="production"] { background: $production; color: $base; border-radius: 3u; padding: 1u 4u; font-weight: 600; }
QLabel[badge="yours"] { background: $selection; color: $link; border-radius: 7u; padding: 1u 6u; font-size: 11u; }
QLabel[badge="readOnly"] { background: $base; color: $text; border: 1px solid $dim; border-radius: 3u; padding: 0 3u; }
QAbstractScrollArea::corner { background: $base; border: 0; }
QScrollBar { background: transparent; border: 0; }
QScrollBar:vertical { width: 10u; }
QScrollBar:horizontal { height: 10u; }
QScrollBar::handle { background: $mark; border-radius: 3u; margin: 2u; min-height: 24u; min-width: 24u; }
QScrollBar::add-line, QScrollBar::sub-line { width: 0; height: 0; }
QScrollBar::add-page, QScrollBar::sub-page { background: transparent; }
)";
    static const QRegularExpression length(u"(\\d+)u\\b"_s);
    QString text = QString::fromLatin1(sheet);
    for (auto match = length.match(text); match.hasMatch(); match = length.match(text)) {
        const int pixels = Measures::units(match.capturedView(1).toInt());
        text.replace(match.capturedStart(), match.capturedLength(),
                     QString::number(pixels) + u"px"_s);
    }
    const std::array<std::pair<QLatin1StringView, QColor>, 17> colors{{
        {"$marked"_L1, color(Role::TextSelection, palette)},
        {"$link"_L1, color(Role::Link, palette)},
        {"$production"_L1, color(Role::Production, palette)},
        {"$tint"_L1, color(Role::ProductionBase, palette)},
        {"$warning"_L1, color(InstanceState::Late, palette)},
        {"$window"_L1, color(Role::Window, palette)},
        {"$base"_L1, color(Role::Base, palette)},
        {"$text"_L1, color(Role::Text, palette)},
        {"$dim"_L1, color(Role::Dim, palette)},
        {"$line"_L1, color(Role::Line, palette)},
        {"$accent"_L1, color(Role::Accent, palette)},
        {"$selection"_L1, color(Role::Selection, palette)},
        {"$error"_L1, color(Role::Error, palette)},
        {"$alarm"_L1, color(Role::ErrorBase, palette)},
        {"$caution"_L1, color(Role::WarningBase, palette)},
        {"$mark"_L1, palette.color(QPalette::Dark)},
        {"$faint"_L1, palette.color(QPalette::Disabled, QPalette::Text)},
    }};
    for (const auto &[name, value] : colors)
        text.replace(name, value.name());
    return text;
}

} // namespace EtcdRegistry::Theme
