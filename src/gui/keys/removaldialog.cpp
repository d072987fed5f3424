// SPDX-License-Identifier: MIT
#include "gui/keys/removaldialog.h"

#include "gui/keys/parts.h"
#include "gui/style/measures.h"
#include "gui/widgets/fieldmessage.h"
#include "gui/widgets/tableview.h"
#include "model/keys/keytext.h"
#include "model/session/session.h"

#include <QDialogButtonBox>
#include <QLineEdit>
#include <QProgressBar>
#include <QPushButton>
#include <QStyle>
#include <QVBoxLayout>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

RemovalDialog::RemovalDialog(ClusterKeys &keys, const Removal::Target &target,
                             const QString &clusterName, QWidget *parent)
    : QDialog(parent)
    , m_keys(keys)
    , m_removal(keys, target)
    , m_clusterName(clusterName)
    , m_question(new QLabel)
    , m_progress(new QProgressBar)
    , m_warnings(new FieldMessage(this))
    , m_message(new FieldMessage(this))
    , m_prompt(new QLabel)
    , m_typed(new QLineEdit)
{
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(target.kind == Removal::Kind::Lease ? tr("Revoke lease") : tr("Delete keys"));
    m_question->setObjectName(u"question"_s);
    m_question->setTextFormat(Qt::PlainText);
    m_question->setWordWrap(true);
    m_progress->setAccessibleName(tr("Progress"));
    m_progress->setTextVisible(false);
    m_message->setObjectName(u"outcome"_s);
    m_typed->setObjectName(u"typedCount"_s);
    m_prompt->setBuddy(m_typed);
    TableView *list = makeKeyTable(m_removal.keys(), u"removedKeys"_s, tr("Keys to be deleted"));
    list->setSelectionMode(QAbstractItemView::NoSelection);

    auto *buttons = new QDialogButtonBox;
    m_confirm = buttons->addButton(buttonText(), QDialogButtonBox::AcceptRole);
    m_confirm->setObjectName(u"confirmButton"_s);
    m_confirm->setProperty("destructive", true);
    m_confirm->style()->polish(m_confirm); // for the style sheet to see the property
    QPushButton *cancel = buttons->addButton(tr("&Cancel"), QDialogButtonBox::RejectRole);
    cancel->setDefault(true);
    auto *layout = new QVBoxLayout(this);
    Measures::fitDialog(*layout);
    layout->addWidget(m_question);
    layout->addWidget(list, 1);
    for (QWidget *each : std::initializer_list<QWidget *>{m_progress, m_warnings, m_message,
                                                          m_prompt, m_typed, buttons})
        layout->addWidget(each);
    cancel->setFocus();

    connect(buttons, &QDialogButtonBox::rejected, this, &RemovalDialog::reject);
    connect(buttons, &QDialogButtonBox::accepted, this, [this] { m_removal.commit(m_consent); });
    connect(m_typed, &QLineEdit::textChanged, this, &RemovalDialog::follow);
    connect(&m_removal, &Removal::changed, this, &RemovalDialog::follow);
    connect(&keys.session(), &Session::guardsChanged, this, &RemovalDialog::follow);
    follow();
    const int height = target.kind == Removal::Kind::Key ? 260 : 420;
    Measures::resizeOnScreen(*this, QSize(Measures::units(720), Measures::units(height)));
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
    m_consent = isProduction ? Consent::Production : Consent::Ordinary;
    const qint64 count = m_removal.count().value_or(0);
    const bool mustType = isProduction && count > 1 && state == Ready;
    const QString refusal = m_keys.refusal();

    m_question->setText(question());
    m_progress->setVisible(state == Checking || state == Removing);
    m_progress->setMaximum(m_removal.progress() > 0 ? 100 : 0);
    m_progress->setValue(int(100 * m_removal.progress() / std::max<qint64>(count, 1)));
    m_warnings->say(FieldMessage::Kind::Warning,
                    state == Refused ? QString() : m_removal.warnings().join(u' '));
    m_message->say(FieldMessage::Kind::Error, refusal.isEmpty() ? m_removal.message() : refusal);
    m_prompt->setText(tr("&Type \"%1\", the number of keys, to confirm:").arg(count));
    m_prompt->setVisible(mustType);
    m_typed->setVisible(mustType);
    m_confirm->setText(buttonText());
    m_confirm->setEnabled(state == Ready && refusal.isEmpty()
                          && (!mustType || m_typed->text().trimmed() == QString::number(count)));
}

void RemovalDialog::reject()
{
    m_removal.state() == Removal::State::Removing ? m_removal.stop() : QDialog::reject();
}

} // namespace EtcdRegistry
