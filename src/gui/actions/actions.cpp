// SPDX-License-Identifier: MIT
#include "gui/actions/actions.h"

#include "gui/style/icons.h"
#include "gui/widgets/mnemonic.h"
#include "model/session/settings.h"

#include <QAction>
#include <QMenu>

#include <algorithm>
#include <array>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

namespace {

constexpr auto suffix = "Action"_L1;

/// Actions that work without a connection.
constexpr std::array windowActions{
    "connect"_L1,     "demo"_L1,       "compare"_L1,    "disconnect"_L1,  "settings"_L1,
    "quit"_L1,        "find"_L1,       "worstFirst"_L1, "flash"_L1,       "schemeSystem"_L1,
    "schemeLight"_L1, "schemeDark"_L1, "nextTab"_L1,    "previousTab"_L1, "tour"_L1,
    "signs"_L1,       "shortcuts"_L1,  "about"_L1,      "manual"_L1};

/// Actions that can change etcd or the monitoring, at once or after a dialog.
constexpr std::array writingActions{
    "join"_L1,       "joinLike"_L1,   "beat"_L1,        "leave"_L1,        "edit"_L1,
    "weight"_L1,     "drain"_L1,      "undrain"_L1,     "undo"_L1,         "newKey"_L1,
    "editKey"_L1,    "deleteKeys"_L1, "revokeLease"_L1, "stopScenario"_L1, "stopDemo"_L1,
    "disconnect"_L1, "quit"_L1,       "accept"_L1,      "optional"_L1,     "required"_L1,
    "monitoring"_L1};

/// What the page must have for an action to be enabled. Other actions need only an open page.
constexpr std::pair<QLatin1StringView, SessionPage::Offer> needs[]{
    {"saveConnection"_L1, SessionPage::Offer::Unsaved},
    {"showKey"_L1, SessionPage::Offer::Registered},
    {"editKey"_L1, SessionPage::Offer::Key},
    {"deleteKeys"_L1, SessionPage::Offer::KeyOrPrefix},
    {"revokeLease"_L1, SessionPage::Offer::Lease},
    {"joinLike"_L1, SessionPage::Offer::Selection},
    {"inspect"_L1, SessionPage::Offer::Selection},
    {"leave"_L1, SessionPage::Offer::Registered},
    {"beat"_L1, SessionPage::Offer::Held},
    {"edit"_L1, SessionPage::Offer::Registered},
    {"weight"_L1, SessionPage::Offer::Registered},
    {"drain"_L1, SessionPage::Offer::Registered},
    {"undrain"_L1, SessionPage::Offer::Registered},
    {"probe"_L1, SessionPage::Offer::Registered},
    {"undo"_L1, SessionPage::Offer::Undoable},
    {"copyUrl"_L1, SessionPage::Offer::Selection},
    {"copyKey"_L1, SessionPage::Offer::Selection},
    {"copyDocument"_L1, SessionPage::Offer::Selection},
    {"copyRows"_L1, SessionPage::Offer::Rows},
    {"notifyService"_L1, SessionPage::Offer::Service},
    {"hideRegistry"_L1, SessionPage::Offer::Registry},
    {"copyAs"_L1, SessionPage::Offer::Document},
    {"openUrl"_L1, SessionPage::Offer::WebUrl},
    {"stopScenario"_L1, SessionPage::Offer::RunningScenario},
    {"saveHeld"_L1, SessionPage::Offer::Registration},
    {"recordDemo"_L1, SessionPage::Offer::Demo},
    {"saveDemo"_L1, SessionPage::Offer::Recording},
    {"playDemo"_L1, SessionPage::Offer::Demo},
    {"playDemoTwice"_L1, SessionPage::Offer::Demo},
    {"playDemoTenfold"_L1, SessionPage::Offer::Demo},
    {"stopDemo"_L1, SessionPage::Offer::Playing},
    {"demoPanel"_L1, SessionPage::Offer::Demo},
};

constexpr auto actionIcons = std::to_array<std::pair<QLatin1StringView, QLatin1StringView>>({
    {"connect"_L1, "add"_L1},
    {"demo"_L1, "resume"_L1},
    {"saveConnection"_L1, "save"_L1},
    {"disconnect"_L1, "close"_L1},
    {"settings"_L1, "settings"_L1},
    {"join"_L1, "join"_L1},
    {"joinLike"_L1, "duplicate"_L1},
    {"inspect"_L1, "inspect"_L1},
    {"beat"_L1, "heartbeat"_L1},
    {"leave"_L1, "leave"_L1},
    {"edit"_L1, "edit"_L1},
    {"weight"_L1, "weight"_L1},
    {"drain"_L1, "drain"_L1},
    {"undrain"_L1, "resume"_L1},
    {"undo"_L1, "undo"_L1},
    {"copyRows"_L1, "copy"_L1},
    {"export"_L1, "export"_L1},
    {"refresh"_L1, "refresh"_L1},
    {"testConnection"_L1, "heartbeat"_L1},
    {"pause"_L1, "pause"_L1},
    {"journal"_L1, "journal"_L1},
    {"present"_L1, "present"_L1},
    {"back"_L1, "back"_L1},
    {"forward"_L1, "forward"_L1},
    {"widen"_L1, "up"_L1},
    {"find"_L1, "search"_L1},
    {"filter"_L1, "filter"_L1},
    {"showServices"_L1, "services"_L1},
    {"showInstances"_L1, "instances"_L1},
    {"showHosts"_L1, "hosts"_L1},
    {"showProblems"_L1, "problems"_L1},
    {"showNodes"_L1, "nodes"_L1},
    {"showKeys"_L1, "keys"_L1},
    {"showLeases"_L1, "leases"_L1},
    {"showHistory"_L1, "history"_L1},
    {"tour"_L1, "help"_L1},
    {"newKey"_L1, "add"_L1},
    {"editKey"_L1, "edit"_L1},
    {"deleteKeys"_L1, "leave"_L1},
    {"revokeLease"_L1, "leave"_L1},
    {"exportView"_L1, "export"_L1},
    {"compare"_L1, "duplicate"_L1},
});

/// Why an action is disabled although it has something to act on; empty: it is not.
QString refusalOf(const QString &id, const SessionPage::Refusals &refusals)
{
    if (id == "newKey"_L1 || id == "revokeLease"_L1)
        return refusals.anyKey;
    if (id == "editKey"_L1 || id == "deleteKeys"_L1)
        return refusals.selectedKey;
    if (id == "join"_L1 || id == "openScenario"_L1 || id == "editScenario"_L1)
        return refusals.connection;
    const std::initializer_list<std::pair<QLatin1StringView, const QString &>> others{
        {"edit"_L1, refusals.edit},          {"weight"_L1, refusals.weight},
        {"drain"_L1, refusals.drain},        {"undrain"_L1, refusals.undrain},
        {"undo"_L1, refusals.undo},          {"accept"_L1, refusals.accept},
        {"optional"_L1, refusals.expect},    {"required"_L1, refusals.expect},
        {"monitoring"_L1, refusals.expect},  {"inspect"_L1, refusals.inspect},
        {"joinLike"_L1, refusals.selection}, {"leave"_L1, refusals.leave},
        {"beat"_L1, refusals.leave}};
    for (const auto &[name, refusal] : others) {
        if (id == name)
            return refusal;
    }
    return {};
}

/// What the user can do to enable an action that has nothing to act on.
QString hintFor(SessionPage::Offer need)
{
    using enum SessionPage::Offer;
    switch (need) {
    case Selection:
    case Rows:
        return Actions::tr("Select rows in the table first.");
    case Registered:
        return Actions::tr("Select an instance, service or host first.");
    case Document:
        return Actions::tr("Select an instance with a JSON document first.");
    case WebUrl:
        return Actions::tr("Select an instance with an HTTP address first.");
    case Held:
        return Actions::tr("Select one of your own registrations first.");
    case Registration:
        return Actions::tr("You have no registrations.");
    case Service:
        return Actions::tr("Select one service first.");
    case Registry:
        return Actions::tr("Select one of several registries in the tree first.");
    case Undoable:
        return Actions::tr("There is nothing to undo.");
    case Key:
    case KeyOrPrefix:
        return Actions::tr("Select a key in the Keys view first.");
    case Lease:
        return Actions::tr("Select a lease in the Leases view first.");
    case RunningScenario:
    case Recording:
    case Playing:
        return Actions::tr("Nothing is running.");
    case Demo:
        return Actions::tr("This needs a demo session.");
    case Unsaved:
        return Actions::tr("This needs a connection that is not saved yet.");
    case None:
    case Page:
        break;
    }
    return Actions::tr("Connect to a cluster first.");
}

/// Actions whose keys mean something else in a text field, and so act in the tree and the tables
/// only.
constexpr std::array inTableOnly{"inspect"_L1,      "leave"_L1,    "copyUrl"_L1, "copyKey"_L1,
                                 "copyDocument"_L1, "copyRows"_L1, "openUrl"_L1};

/// The default shortcuts of an action: that of the form, which has room for one, or several.
QList<QKeySequence> shortcutsOf(const QAction *action, const QString &id)
{
    if (id == "filter"_L1)
        return {Qt::Key_Slash, QKeySequence::Find};
    if (id == "find"_L1) // in a text field Ctrl+K deletes the rest of the line
        return {QKeySequence(u"Ctrl+K"_s), QKeySequence(u"Ctrl+Shift+P"_s)};
    if (id == "connect"_L1)
        return {QKeySequence(u"Ctrl+N"_s), QKeySequence(u"Ctrl+T"_s)};
    if (id
        == "disconnect"_L1) // Ctrl+D is released, but too close to Drain for the menu to offer it
        return {QKeySequence(u"Ctrl+W"_s), QKeySequence(u"Ctrl+D"_s)};
    if (id == "nextTab"_L1)
        return {QKeySequence(u"Ctrl+Tab"_s), QKeySequence(u"Ctrl+PgDown"_s)};
    if (id == "previousTab"_L1)
        return {QKeySequence(u"Ctrl+Shift+Tab"_s), QKeySequence(u"Ctrl+PgUp"_s)};
    if (id == "inspect"_L1)
        return {Qt::Key_Return, Qt::Key_Enter};
    if (id == "undo"_L1)
        return {QKeySequence(u"Ctrl+Z"_s), QKeySequence(u"Ctrl+Alt+Z"_s)};
    QList<QKeySequence> shortcuts = action->shortcuts();
    for (const auto &[name, key] : {std::pair("edit"_L1, Qt::Key_E),
                                    {"weight"_L1, Qt::Key_W},
                                    {"drain"_L1, Qt::Key_R},
                                    {"undrain"_L1, Qt::Key_N},
                                    {"leave"_L1, Qt::Key_L}}) {
        if (id == name) // released as the keys of buttons in the details
            shortcuts += Qt::ALT | Qt::SHIFT | key;
    }
    return shortcuts;
}

QStringList textsOf(const QList<QKeySequence> &shortcuts)
{
    QStringList texts;
    for (const QKeySequence &keys : shortcuts)
        texts.append(keys.toString(QKeySequence::PortableText));
    return texts;
}

QString idOf(const QAction *action)
{
    return action->objectName().chopped(suffix.size());
}

SessionPage::Offer needOf(const QAction *action)
{
    const QString id = idOf(action);
    if (std::count(windowActions.begin(), windowActions.end(), id) > 0)
        return SessionPage::Offer::None;
    const auto need =
        std::ranges::find_if(needs, [&](const auto &each) { return each.first == id; });
    return need == std::end(needs) ? SessionPage::Offer::Page : need->second;
}

} // namespace

Actions::Actions(QWidget *window, Settings &settings)
    : QObject(window)
    , m_settings(settings)
    , m_menus(window->findChildren<QMenu *>())
{
    const auto actions = window->findChildren<QAction *>();
    for (QAction *action : actions) {
        if (!action->objectName().endsWith(suffix))
            continue;
        m_actions.append(action);
        // Qt makes both from the text by removing "&", which leaves "(J)" of a Chinese mnemonic.
        const QString derived = QAction(action->text()).iconText();
        if (action->iconText() == derived)
            action->setIconText(withoutMnemonic(action->text()));
        m_toolTips.insert(action,
                          action->toolTip() == derived ? nameOf(*action) : action->toolTip());
        const QString id = idOf(action);
        const QList<QKeySequence> byDefault = shortcutsOf(action, id);
        m_defaultShortcuts.insert(action, byDefault);
        QList<QKeySequence> shortcuts;
        for (const QString &keys : settings.shortcuts(id, textsOf(byDefault)))
            shortcuts.append(QKeySequence(keys, QKeySequence::PortableText));
        action->setShortcuts(shortcuts);
        action->setAutoRepeat(!writes(*action)); // a held Ctrl+Z would undo everything
        if (std::ranges::any_of(inTableOnly, [&](const auto &each) { return each == id; }))
            action->setShortcutContext(Qt::WidgetShortcut);
    }
    // A shortcut that the user has assigned wins over a default that was added later.
    for (const QAction *action : std::as_const(m_actions)) {
        if (action->shortcuts() != defaultShortcuts(action))
            takeFromOthers(action, action->shortcuts());
    }
    for (const auto &[id, name] : actionIcons)
        (*this)[id]->setIcon(Theme::icon(name));
}

QAction *Actions::operator[](QLatin1StringView id) const
{
    return *std::ranges::find(m_actions, QString(id) + suffix, &QObject::objectName);
}

QMenu *Actions::menu(QLatin1StringView id) const
{
    return *std::ranges::find(m_menus, QString(id) + "Menu"_L1, &QObject::objectName);
}

bool Actions::writes(const QAction &action)
{
    return std::count(writingActions.begin(), writingActions.end(), idOf(&action)) > 0;
}

QStringList Actions::synonymsOf(const QAction &action)
{
    const QHash<QString, QStringList> synonyms{
        {u"join"_s, {tr("register")}},
        {u"leave"_s, {tr("deregister"), tr("delete"), tr("remove")}},
        {u"accept"_s, {tr("dismiss")}},
        {u"optional"_s, {tr("optional")}},
        {u"required"_s, {tr("minimum")}},
        {u"monitoring"_s, {tr("minimum"), tr("optional"), tr("must run"), tr("comes and goes")}},
        {u"probe"_s, {tr("probe"), tr("ping")}},
        {u"disconnect"_s, {tr("disconnect")}},
        {u"showServices"_s, {tr("overview")}},
        {u"showAsServices"_s, {tr("layout"), tr("format")}},
        {u"showProblems"_s, {tr("doctor")}},
        {u"showNodes"_s, {tr("members")}},
        {u"present"_s, {tr("wall"), tr("full screen"), tr("dashboard")}},
        {u"saveSnapshot"_s, {tr("backup")}},
        {u"compare"_s, {tr("diff")}},
        {u"drain"_s, {tr("maintenance")}},
        {u"notify"_s, {tr("notifications"), tr("alerts")}},
    };
    return synonyms.value(idOf(&action));
}

/// The text of a menu as it reads in a list: "Join" for "&Join...".
static QString plainTextOf(QString text)
{
    text = withoutMnemonic(text);
    if (text.endsWith("..."_L1))
        text.chop(3);
    return text;
}

QString Actions::nameOf(const QAction &action)
{
    return plainTextOf(action.text());
}

QString Actions::menuOf(const QAction &action)
{
    const QList<QObject *> places = action.associatedObjects();
    for (const QObject *place : places) {
        if (const auto *menu = qobject_cast<const QMenu *>(place))
            return plainTextOf(menu->title());
    }
    return {};
}

QString Actions::keysOf(const QAction &action)
{
    QStringList keys;
    for (const QKeySequence &each : action.shortcuts())
        keys.append(each.toString(QKeySequence::NativeText));
    return keys.join(tr(", "));
}

void Actions::takeFromOthers(const QAction *action, const QList<QKeySequence> &shortcuts)
{
    for (QAction *other : othersWith(shortcuts, action)) {
        QList<QKeySequence> left = other->shortcuts();
        left.removeIf([&](const QKeySequence &keys) { return shortcuts.contains(keys); });
        keepShortcuts(other, left);
    }
}

void Actions::setShortcuts(QAction *action, const QList<QKeySequence> &shortcuts)
{
    takeFromOthers(action, shortcuts);
    keepShortcuts(action, shortcuts);
    enable(m_offers, m_refusals); // the tool tips have the keys
}

void Actions::keepShortcuts(QAction *action, const QList<QKeySequence> &shortcuts)
{
    action->setShortcuts(shortcuts);
    if (shortcuts == defaultShortcuts(action))
        m_settings.resetShortcuts(idOf(action));
    else
        m_settings.setShortcuts(idOf(action), textsOf(shortcuts));
}

QList<QKeySequence> Actions::defaultShortcuts(const QAction *action) const
{
    return m_defaultShortcuts[action];
}

void Actions::resetShortcuts()
{
    for (QAction *action : std::as_const(m_actions))
        keepShortcuts(action, defaultShortcuts(action));
    enable(m_offers, m_refusals);
}

QList<QAction *> Actions::othersWith(const QList<QKeySequence> &shortcuts,
                                     const QAction *action) const
{
    QList<QAction *> others = m_actions;
    others.removeIf([&](const QAction *other) {
        return other == action
               || std::ranges::none_of(other->shortcuts(), [&](const QKeySequence &keys) {
                      return shortcuts.contains(keys);
                  });
    });
    return others;
}

QString Actions::refusal(const QKeySequence &keys, const QAction *action)
{
    const Qt::KeyboardModifiers modifiers = keys[0].keyboardModifiers();
    const Qt::Key key = keys[0].key();
    if (modifiers == Qt::AltModifier && key < Qt::Key_Escape)
        return tr("Alt with a letter or digit is reserved for menus and buttons.");
    const bool isPlain = !(modifiers & ~Qt::ShiftModifier);
    const bool moves =
        isPlain && (key == Qt::Key_Space || (key >= Qt::Key_Home && key <= Qt::Key_PageDown));
    const bool acts =
        (isPlain && (key == Qt::Key_Return || key == Qt::Key_Enter || key == Qt::Key_Delete))
        || keys == QKeySequence::Copy || keys == QKeySequence::SelectAll;
    if (moves || (acts && action->shortcutContext() != Qt::WidgetShortcut))
        return tr("%1 is reserved for tables and text fields.")
            .arg(keys.toString(QKeySequence::NativeText));
    return {};
}

void Actions::enable(SessionPage::Offers offers, const SessionPage::Refusals &refusals)
{
    m_refusals = refusals;
    m_offers = offers;
    for (QAction *action : std::as_const(m_actions)) {
        const SessionPage::Offer need = needOf(action);
        QString refusal = refusalOf(idOf(action), refusals);
        const bool isForbidden = !refusal.isEmpty(); // then its keys are of no use either
        if (refusal.isEmpty() && need != SessionPage::Offer::None && !offers.testFlag(need))
            refusal = hintFor(offers ? need : SessionPage::Offer::Page);
        action->setEnabled(refusal.isEmpty());
        QString toolTip = refusal.isEmpty() ? m_toolTips[action] : refusal;
        if (const QKeySequence keys = action->shortcut(); !keys.isEmpty() && !isForbidden)
            toolTip += u'\n' + keys.toString(QKeySequence::NativeText);
        action->setToolTip(toolTip);
    }
}

} // namespace EtcdRegistry
