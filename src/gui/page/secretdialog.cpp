// SPDX-License-Identifier: MIT
#include "gui/page/secretdialog.h"

#include "gui/style/measures.h"
#include "gui/widgets/fieldmessage.h"

#include <QCheckBox>
#include <QDialogButtonBox>
#include <QFormLayout>
#include <QLineEdit>
#include <QPushButton>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

SecretDialog::SecretDialog(const Prompt &prompt, QWidget *parent)
    : QDialog(parent)
    , m_isRetry(prompt.isRetry)
{
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(tr("Sign in"));
    auto *question = new SignLabel;
    question->setText(prompt.question);
    auto *user = new QLineEdit(prompt.user.value_or(QString()));
    auto *secret = new QLineEdit;
    secret->setObjectName(u"secret"_s);
    secret->setEchoMode(QLineEdit::Password);
    auto *keep = new QCheckBox(prompt.saveOffer);
    auto *message = new FieldMessage(this);
    message->say(m_isRetry ? FieldMessage::Kind::Error : FieldMessage::Kind::Warning,
                 m_isRetry ? tr("Authentication failed. Try again.") : prompt.warning);
    auto *buttons = new QDialogButtonBox;
    buttons->addButton(tr("&Cancel"), QDialogButtonBox::RejectRole);
    QPushButton *connectButton = buttons->addButton(tr("Co&nnect"), QDialogButtonBox::AcceptRole);
    connectButton->setProperty("primary", true);
    connectButton->setDefault(true);
    const auto lacksUser = [user] { return !user->isHidden() && user->text().trimmed().isEmpty(); };
    connect(buttons, &QDialogButtonBox::accepted, this, [=, this] {
        if (lacksUser()) {
            message->say(FieldMessage::Kind::Error, tr("Enter a user name."));
            return user->setFocus();
        }
        focusWidget() == user && secret->text().isEmpty() ? secret->setFocus() : accept();
    });
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    connect(this, &QDialog::finished, this, [=, this](int result) {
        const QString typed = secret->text().isNull() ? u""_s : secret->text();
        Q_EMIT answered(result == Accepted ? typed : QString(), keep->isChecked(),
                        user->text().trimmed());
    });

    auto *form = new QFormLayout(this);
    Measures::fitDialog(*form);
    form->addRow(question);
    form->addRow(tr("&User"), user);
    form->addRow(prompt.isPassphrase ? tr("Key &passphrase") : tr("&Password"), secret);
    for (QWidget *part : QWidgetList{message, keep, buttons})
        form->addRow(part);
    for (QWidget *part : QWidgetList{user, form->labelForField(user)})
        part->setVisible(prompt.user.has_value());
    keep->setVisible(!prompt.saveOffer.isEmpty());
    Measures::resizeOnScreen(*this, 64);
    (lacksUser() ? user : secret)->setFocus();
}

} // namespace EtcdRegistry
