// SPDX-License-Identifier: MIT
// The member of PageActions that runs an action from the palette.
#include "gui/actions/actions.h"
#include "gui/actions/pageactions.h"
#include "gui/browser/browser.h"
#include "gui/edit/confirmdialog.h"
#include "gui/widgets/mnemonic.h"
#include "model/edit/edittexts.h"
#include "model/session/session.h"
#include "model/session/sessionedits.h"
#include "model/session/settings.h"

#include <QAction>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

namespace {

/// No value: the action writes nothing, or has a confirmation of its own.
using ActionQuestion = std::optional<ConfirmDialog::Content>;

ActionQuestion undoQuestion(const SessionPage &page)
{
    const UndoStack &stack = page.session()->edits().undoStack();
    const UserActionPtr last = stack.last();
    if (!last)
        return {};
    const bool changesKeys = last->batch || !last->joined.isEmpty() || !last->left.isEmpty();
    if (changesKeys ? page.isProduction() : last->paused.isEmpty() && last->resumed.isEmpty())
        return {};
    ConfirmDialog::Content question{
        PageActions::tr("Undo %1 on %2?").arg(stack.lastTitle(), page.title()),
        PageActions::tr("&Undo")};
    if (!last->left.isEmpty())
        question.plan.warnings += PageActions::tr("This registers the former address again.");
    if (!last->joined.isEmpty()) {
        question.plan.warnings += PageActions::tr("This deregisters what you registered.");
        question.plan.harm = Harm::Deletes;
    }
    return question;
}

ActionQuestion heartbeatQuestion(const SessionPage &page, const QAction &action)
{
    Rows ours = page.selection().rows;
    ours.removeIf([](const Row &row) { return !row.ours; });
    const bool resumes = std::ranges::count(ours, InstanceState::Paused, &Row::state) > 0;
    return {{(resumes ? PageActions::tr("Resume the heartbeat of %1 on %2?")
                      : PageActions::tr("Pause the heartbeat of %1 on %2?"))
                 .arg(instancesTitle(instancesOf(ours), page.session()->edits().titles()),
                      page.title()),
             withMnemonic(Actions::nameOf(action))}};
}

ActionQuestion stopQuestion(const SessionPage &page)
{
    return {{PageActions::tr("Deregister the scenario's instances from %1?").arg(page.title()),
             PageActions::tr("&Stop"),
             {.harm = Harm::Deletes}}};
}

ActionQuestion closeQuestion(const QList<SessionPage *> &pages, const QString &button)
{
    QStringList clusters;
    for (const SessionPage *page : pages) {
        if (!page->isProduction() && !page->isDemo()
            && !page->session()->model().registrations().isEmpty())
            clusters += page->title();
    }
    if (clusters.isEmpty())
        return {};
    return {{PageActions::tr("Deregister your instances from %1?")
                 .arg(clusters.join(PageActions::tr(", "))),
             button,
             {.harm = Harm::Deletes}}};
}

} // namespace

void PageActions::runAsking(QAction *action, const QList<SessionPage *> &pages)
{
    if (!action->isEnabled())
        return;
    const auto is = [&](QLatin1StringView id) { return action == m_actions[id]; };
    if (is("leave"_L1))
        return leaveSelected(true);
    const bool closesAtOnce = !m_settings.confirmClosing.value();
    ActionQuestion question;
    if (is("undo"_L1))
        question = undoQuestion(*m_page);
    else if (is("beat"_L1))
        question = heartbeatQuestion(*m_page, *action);
    else if (is("stopScenario"_L1) || is("stopDemo"_L1))
        question = stopQuestion(*m_page);
    else if (is("disconnect"_L1) && closesAtOnce && m_page)
        question = closeQuestion({m_page}, tr("&Leave and disconnect"));
    else if (is("quit"_L1) && closesAtOnce)
        question = closeQuestion(pages, tr("&Leave and quit"));
    if (!question)
        return action->trigger();

    // The answer no longer holds if the action gets another target meanwhile.
    const auto proceed = [this, action, current = m_page] {
        if (m_page == current)
            action->trigger();
    };
    const SessionPage *page = m_page ? m_page : pages.constFirst(); // Quit, on a start page
    connect(action, &QAction::changed,
            ConfirmDialog::ask(page->session()->writeGuard(), *question, page->browser(), proceed),
            &QDialog::reject);
}

} // namespace EtcdRegistry
