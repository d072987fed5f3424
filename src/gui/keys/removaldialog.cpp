// SPDX-License-Identifier: MIT
#include "gui/keys/removaldialog.h"

#include "gui/keys/parts.h"
#include "gui/widgets/tableview.h"
#include "model/keys/keytext.h"
#include "model/session/session.h"

#include <QProgressBar>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

RemovalDialog::RemovalDialog(ClusterKeys &keys, const Removal::Target &target,
                             const QString &clusterName, QWidget *parent)
    : ConfirmDialog(target.kind == Removal::Kind::Lease ? tr("Revoke lease") : tr("Delete keys"),
                    true, parent)
    , m_keys(keys)
    , m_removal(keys, target)
    , m_clusterName(clusterName)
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

QString RemovalDialog::question() const
{
    const Removal::Target &target = m_removal.target();
    if (target.kind == Removal::Kind::Key)
        return tr("Delete this key on %1?").arg(m_clusterName);
    const bool isLease = target.kind == Removal::Kind::Lease;
    const QString name = isLease ? leaseIdText(target.entry.lease) : keyLine(target.entry.key);
    const std::optional<qint64> count = m_removal.count();
    if (!count) {
        return (isLease ? tr("Revoke lease %1 on %2?") : tr("Delete the prefix %1 on %2?"))
            .arg(name, m_clusterName);
    }
    if (isLease)
        return tr("Revoke lease %1 on %2? It has %3.")
            .arg(name, m_clusterName, keyCountText(*count));
    QString text =
        tr("Delete the prefix %1 on %2? It has %3.").arg(name, m_clusterName, keyCountText(*count));
    if (*count > Removal::maxListed)
        text += u' ' + tr("The first %L1 are listed.").arg(Removal::maxListed);
    return text;
}

QString RemovalDialog::buttonText() const
{
    const qint64 count = m_removal.count().value_or(0);
    const Removal::Target &target = m_removal.target();
    if (target.kind == Removal::Kind::Lease)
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
    const bool isProduction = m_keys.session().guards().isProduction;

    const qint64 count = m_removal.count().value_or(0);

    const QString refusal = m_keys.refusal();

    m_progress->setVisible(state == Checking || state == Removing);
    m_progress->setMaximum(m_removal.progress() > 0 ? 100 : 0);
    m_progress->setValue(int(100 * m_removal.progress() / std::max<qint64>(count, 1)));
    setContent({.question = question(),
                .button = buttonText(),
                .warnings = state == Refused ? QStringList()
                                             : m_removal.warnings() << tr("This can't be undone."),
                .error = refusal.isEmpty() ? m_removal.message() : refusal,
                .required = isProduction && count > 0 && state == Ready ? QString::number(count)
                                                                        : QString(),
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
