// SPDX-License-Identifier: MIT
#include "gui/keys/removaldialog.h"

#include "gui/keys/parts.h"
#include "gui/widgets/tableview.h"
#include "model/keys/keytext.h"
#include "model/session/session.h"

#include <QProgressBar>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

RemovalDialog::RemovalDialog(ClusterKeys &keys, const Removal::Target &target, QWidget *parent)
    : ConfirmDialog(target.kind == Removal::Kind::Lease ? tr("Revoke lease") : tr("Delete keys"),
                    keys.session().writeGuard(), parent)
    , m_keys(keys)
    , m_removal(keys, target)
    , m_progress(new QProgressBar)
{
    m_progress->setAccessibleName(tr("Progress"));
    m_progress->setTextVisible(false);

    TableView *list = makeKeyTable(m_removal.keys(), u"removedKeys"_s, tr("Keys to be deleted"));
    list->setSelectionMode(QAbstractItemView::NoSelection);

    addPart(list, 1);
    addPart(m_progress);
    connect(this, &ConfirmDialog::confirmed, this,
            [this] { m_removal.commit(m_keys.session().writeGuard().requiredConsent()); });

    connect(&m_removal, &Removal::changed, this, &RemovalDialog::follow);
    connect(&keys.session(), &Session::guardsChanged, this, &RemovalDialog::follow);
    follow();
}

QString RemovalDialog::buttonText() const
{
    const qint64 count = m_removal.count().value_or(0);
    if (m_removal.target().kind == Removal::Kind::Lease)
        return count == 0 ? tr("&Revoke lease")
                          : tr("&Revoke and delete %1").arg(keyCountText(count));
    return count == 0 ? tr("&Delete") : tr("&Delete %1").arg(keyCountText(count));
}

void RemovalDialog::follow()
{
    using enum Removal::State;
    const Removal::State state = m_removal.state();
    if (state == Done)
        return accept();
    const qint64 count = m_removal.count().value_or(0);
    const QString refusal = m_keys.refusal();

    m_progress->setVisible(state == Checking || state == Removing);
    m_progress->setMaximum(m_removal.progress() > 0 ? 100 : 0);
    m_progress->setValue(int(100 * m_removal.progress() / std::max<qint64>(count, 1)));
    setContent(
        {.question = m_removal.question(),
         .button = buttonText(),
         .plan = state == Refused
                     ? EditPlan()
                     : EditPlan{.warnings = m_removal.warnings() << tr("This can't be undone."),
                                .harm = state == Ready ? Harm::Irreversible : Harm::Deletes},
         .error = refusal.isEmpty() ? m_removal.message() : refusal,
         .blocker = state == Checking   ? tr("Reading the keys...")
                    : state == Removing ? tr("Deleting...")
                    : state == Refused || !refusal.isEmpty()
                        ? tr("Nothing can be changed. Escape closes.")
                        : QString()});
}

void RemovalDialog::reject()
{
    m_removal.state() == Removal::State::Removing ? m_removal.stop() : QDialog::reject();
}

} // namespace EtcdRegistry
