// SPDX-License-Identifier: MIT
// The member of PageActions that connects the actions on keys and leases.
#include "gui/actions/actions.h"
#include "gui/actions/pageactions.h"
#include "gui/browser/browser.h"
#include "gui/keys/keypages.h"
#include "gui/keys/keysview.h"
#include "gui/keys/leasesview.h"

#include <QAction>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

void PageActions::setUpKeyActions()
{
    const auto onKeys = [this](QLatin1StringView id, void (KeysView::*command)()) {
        connect(m_actions[id], &QAction::triggered, this, [this, command] {
            m_page->browser()->setPage(Browser::Page::Keys);
            (m_page->browser()->keyPages().keys().*command)();
        });
    };
    onKeys("newKey"_L1, &KeysView::create);
    onKeys("editKey"_L1, &KeysView::edit);
    onKeys("deleteKeys"_L1, &KeysView::remove);
    connect(m_actions["searchKeys"_L1], &QAction::triggered, this, [this] {
        m_page->browser()->setPage(Browser::Page::Keys);
        m_page->focusFilter();
    });
    connect(m_actions["showAsServices"_L1], &QAction::triggered, this,
            [this] { m_page->browser()->showAsServices(); });
    connect(m_actions["revokeLease"_L1], &QAction::triggered, this,
            [this] { m_page->browser()->keyPages().leases().revoke(); });
    connect(m_actions["showKey"_L1], &QAction::triggered, this, [this] {
        if (const QList<Row> rows = m_page->selection().registered(); !rows.isEmpty())
            m_page->browser()->keyPages().showKey(rows.first().instance->api,
                                                  rows.first().instance->key());
    });
    connect(m_actions["refresh"_L1], &QAction::triggered, this,
            [this] { m_page->browser()->keyPages().refresh(); });
}

} // namespace EtcdRegistry
