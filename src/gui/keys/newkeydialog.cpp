// SPDX-License-Identifier: MIT
#include "gui/keys/newkeydialog.h"

#include "gui/style/fonts.h"
#include "gui/style/measures.h"
#include "gui/widgets/fieldmessage.h"
#include "model/keys/clusterkeys.h"
#include "model/keys/keytext.h"

#include <QDialogButtonBox>
#include <QLineEdit>
#include <QPushButton>
#include <QTimer>
#include <QVBoxLayout>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

NewKeyDialog::NewKeyDialog(ClusterKeys &keys, Api api, const QString &prefix, QWidget *parent)
    : QDialog(parent)
    , m_keys(keys)
    , m_api(api)
    , m_field(new QLineEdit(keyText(prefix)))
    , m_message(new FieldMessage(this))
{
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(tr("New key"));
    m_field->setObjectName(u"newKey"_s);
    m_field->setFont(Theme::documentFont());
    auto *label = new QLabel(api == Api::V2 ? tr("&Key in v2") : tr("&Key in v3"));
    label->setBuddy(m_field);
    m_message->setBuddy(m_field);
    m_message->setHelp(
        tr("The key gets no TTL. Write other bytes as \\xNN, and a backslash as \\\\."));
    auto *buttons = new QDialogButtonBox;
    m_next = buttons->addButton(tr("&Enter the value..."), QDialogButtonBox::AcceptRole);
    m_next->setObjectName(u"nextButton"_s);
    m_next->setDefault(true);
    buttons->addButton(tr("&Cancel"), QDialogButtonBox::RejectRole);
    auto *layout = new QVBoxLayout(this);
    Measures::fitDialog(*layout);
    for (QWidget *each : std::initializer_list<QWidget *>{label, m_field, m_message})
        layout->addWidget(each);
    layout->addStretch();
    layout->addWidget(buttons);

    connect(m_field, &QLineEdit::textChanged, this, &NewKeyDialog::check);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    connect(buttons, &QDialogButtonBox::accepted, this, [this] {
        accept();
        Q_EMIT keyChosen(typedKey().value_or(QString()));
    });
    check();
    m_field->setFocus();
    // Showing the dialog selects the prefix, so that typing would replace it.
    QTimer::singleShot(0, m_field, [this] { m_field->end(false); });
    Measures::resizeOnScreen(*this, 80);
}

std::optional<QString> NewKeyDialog::typedKey() const
{
    const QString text = m_field->text();
    return keyFromText(m_api == Api::V2 && text.startsWith(u'/') ? text.sliced(1) : text);
}

void NewKeyDialog::check()
{
    const std::optional<QString> key = typedKey();
    const bool isUnfinished = key && (key->isEmpty() || (m_api == Api::V2 && key->endsWith(u'/')));
    QString fault = key ? m_keys.refusal(m_keys.owners(m_api).of({.key = *key}))
                        : tr("A backslash must begin \\\\ or \\xNN, with two hexadecimal digits.");
    if (fault.isEmpty() && !isUnfinished && m_api == Api::V2) {
        if (const Result<void> storable = KeyspaceV2::checkStorable(*key, {}); !storable)
            fault = storable.error().message();
    }
    fault.isEmpty() ? m_message->clear() : m_message->say(FieldMessage::Kind::Error, fault);
    m_next->setEnabled(fault.isEmpty() && !isUnfinished);
}

} // namespace EtcdRegistry
