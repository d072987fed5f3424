// SPDX-License-Identifier: MIT
#include "allowlist.h"

#include <QAction>
#include <QRegularExpression>
#include <QToolButton>

#include <algorithm>
#include <array>

using namespace Qt::StringLiterals;

namespace EtcdRegistry::Allowlist {

constexpr std::array dialogs{
    "EtcdRegistry::AnswerDialog",     "EtcdRegistry::CloseDialog",  "EtcdRegistry::ConfirmDialog",
    "EtcdRegistry::InspectDialog",    "EtcdRegistry::JoinDialog",   "EtcdRegistry::LayoutDialog",
    "EtcdRegistry::MonitoringDialog", "EtcdRegistry::NewKeyDialog", "EtcdRegistry::SignsDialog",
    "EtcdRegistry::RegistriesDialog", "EtcdRegistry::Wall",         "QMessageBox"};

/// The start page and the menu bar are not among them.
constexpr std::array mainWindowParts{"EtcdRegistry::Browser", "EtcdRegistry::ClusterTabBar",
                                     "EtcdRegistry::FilterField"};

static bool isAnyOf(const QWidget &widget, const auto &classes)
{
    return std::ranges::any_of(classes, [&](const char *name) { return widget.inherits(name); });
}

const QStringList &actionNames()
{
    static const QStringList names =
        u"showServices showInstances showHosts showProblems showNodes showKeys showLeases "
        "showHistory nextTab previousTab disconnect join joinLike inspect beat leave edit weight "
        "drain undrain undo accept optional required monitoring registries hideRegistry "
        "showAsServices columns "
        "newKey editKey deleteKeys searchKeys showKey revokeLease copyUrl copyKey copyDocument "
        "copyRows refresh pause journal present back forward widen nextPane previousPane filter "
        "showHeld clearFilter worstFirst flash schemeLight schemeDark signs find"_s.split(u' ')
            .replaceInStrings(QRegularExpression(u"$"_s), u"Action"_s);
    return names;
}

/// The others belong to a listed widget, such as the columns in a header's menu.
bool allows(const QAction &action)
{
    return !action.objectName().endsWith("Action"_L1)
           || actionNames().contains(action.objectName());
}

bool allowsWindow(const QWidget &window)
{
    return window.inherits("EtcdRegistry::MainWindow") || isAnyOf(window, dialogs);
}

bool allowsInput(const QWidget &widget)
{
    if (const auto *button = qobject_cast<const QToolButton *>(&widget);
        button && button->defaultAction() && !button->defaultAction()->objectName().isEmpty())
        return allows(*button->defaultAction());
    for (const QWidget *each = &widget; !each->isWindow(); each = each->parentWidget()) {
        if (isAnyOf(*each, mainWindowParts))
            return true;
    }
    return isAnyOf(*widget.window(), dialogs);
}

} // namespace EtcdRegistry::Allowlist
