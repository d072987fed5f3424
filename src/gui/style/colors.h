// SPDX-License-Identifier: MIT
#pragma once

#include "model/rows/instancestate.h"

#include <QColor>
#include <QPalette>

/// The colours of the window, light and dark; no other file has colour literals. Pure functions:
/// those that take a palette tell by it whether to return the light or the dark colour. Text and
/// states of something disabled are all in the colour of Role::Dim.
namespace EtcdRegistry::Theme {

enum class Role {
    Window,
    Base,
    Text,
    Dim,
    Line,
    Accent,
    Selection,
    Link, ///< the accent as a text colour that can also be read on a selection
    Error,
    ErrorBase,   ///< the ground of something that is down
    WarningBase, ///< the ground of something that is degraded
    Production,
    ProductionBase,
    JsonKey,
    JsonString,
    JsonNumber,
    JsonWord,
    ChangedBase, ///< the ground of a line that has just changed
    EditedBase,  ///< of a line that the user has changed
    AddedBase,
    RemovedBase, ///< also of a line with an error
    MatchBase,   ///< the ground of what a search has found
    MatchLine,
    TextSelection, ///< in a document, where it must stand out from the marks
};

QPalette palette(bool dark); ///< of the whole application
/// The palette for what was so once and is not known now: without colours. Otherwise as it is.
QPalette pale(QPalette palette, bool isPale = true);
bool isDark(const QPalette &palette);
QColor color(Role role, const QPalette &palette);
QColor color(InstanceState state, const QPalette &palette);
/// A colour that follows from the text, so that one cluster is not mistaken for another. The
/// keywords of identityColors() have those that they name.
QColor identityColor(const QString &text, const QPalette &palette);
/// Those that users may choose: a keyword for files, and the name in the user's language.
QList<std::pair<QString, QString>> identityColors();

} // namespace EtcdRegistry::Theme
