// SPDX-License-Identifier: MIT
#include "gui/journal/journalundo.h"

#include "gui/journal/journalpanel.h"
#include "gui/style/fonts.h"
#include "gui/widgets/tableview.h"
#include "gui/widgets/writeguards.h"
#include "model/session/session.h"
#include "model/session/sessionedits.h"

#include <QBoxLayout>
#include <QPushButton>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

JournalUndo::JournalUndo(Session &session, JournalPanel &panel)
    : QObject(&panel)
    , m_session(session)
    , m_panel(panel)
    , m_action(panel.table()->addAction(tr("&Undo this change...")))
    , m_button(new QPushButton(tr("Undo...")))
{
    m_button->setObjectName(u"undoButton"_s);
    m_button->setProperty("small", true);
    m_button->setFont(Theme::smallFont(panel.font()));
    m_button->setShortcut(QKeySequence(u"Alt+Shift+U"_s));
    qobject_cast<QBoxLayout *>(panel.tools()->layout())->insertWidget(0, m_button);
    connect(m_button, &QPushButton::clicked, m_action, &QAction::trigger);
    connect(m_action, &QAction::triggered, this, [this] {
        if (const std::optional<Edit> edit = selectedEdit())
            Q_EMIT requested(*edit);
    });
    connect(panel.table()->selectionModel(), &QItemSelectionModel::selectionChanged, this,
            &JournalUndo::update);
    connect(&session.edits().editor(), &Editor::editsChanged, this, &JournalUndo::update);
    connect(&session, &Session::guardsChanged, this, &JournalUndo::update);
    update();
}

std::optional<Edit> JournalUndo::selectedEdit() const
{
    const QModelIndexList rows = m_panel.table()->selectionModel()->selectedRows();
    if (rows.size() != 1)
        return {};
    return m_session.edits().editOf(m_session.journal().entry(rows.constFirst().row()));
}

void JournalUndo::update()
{
    const bool hasEdit = selectedEdit().has_value();
    const QString refusal = hasEdit ? m_session.accessRefusal()
                                    : tr("Only changes made on this machine can be undone.");
    showRefusal(m_action, refusal);
    showRefusal(m_button, refusal);
    m_button->setVisible(hasEdit);
}

} // namespace EtcdRegistry
