// SPDX-License-Identifier: MIT
#include "gui/page/secretdialog.h"

#include "gui/style/measures.h"
#include "gui/widgets/fieldmessage.h"

#include <QCheckBox>
#include <QDialogButtonBox>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QVBoxLayout>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

SecretDialog::SecretDialog(const QString &question, bool isRefused, bool canKeep, QWidget *parent)
    : QDialog(parent)
    , m_text(new QLineEdit)
    , m_keep(new QCheckBox(tr("Save in the system &keychain")))
    , m_isRetry(isRefused)
{
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(tr("Connect"));
    auto *label = new QLabel(question);
    label->setTextFormat(Qt::PlainText);
    label->setWordWrap(true);
    m_text->setEchoMode(QLineEdit::Password);
    label->setBuddy(m_text);
    m_keep->setVisible(canKeep);
    auto *refused = new FieldMessage(this);
    refused->setBuddy(m_text);
    if (isRefused)
        refused->say(FieldMessage::Kind::Error, tr("Authentication failed. Try again."));

    auto *buttons = new QDialogButtonBox;
    buttons->addButton(tr("&Cancel"), QDialogButtonBox::RejectRole);
    QPushButton *connectButton = buttons->addButton(tr("Co&nnect"), QDialogButtonBox::AcceptRole);
    connectButton->setProperty("primary", true);
    connectButton->setDefault(true);
    connect(buttons, &QDialogButtonBox::accepted, this, &QDialog::accept);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    connect(this, &QDialog::finished, this, [this](int result) {
        const QString typed = m_text->text();
        Q_EMIT answered(result == Accepted ? typed.isNull() ? u""_s : typed : QString(),
                        m_keep->isChecked());
    });

    auto *layout = new QVBoxLayout(this);
    Measures::fitDialog(*layout);
    for (QWidget *part : std::initializer_list<QWidget *>{label, m_text, refused, m_keep, buttons})
        layout->addWidget(part);
    Measures::resizeOnScreen(*this, 56);
    m_text->setFocus();
}

} // namespace EtcdRegistry
