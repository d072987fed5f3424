// SPDX-License-Identifier: MIT
#include "gui/edit/confirmdialog.h"

#include "gui/style/measures.h"
#include "gui/widgets/fieldmessage.h"
#include "gui/widgets/scrollview.h"

#include <QDialogButtonBox>
#include <QKeyEvent>
#include <QLineEdit>
#include <QPushButton>
#include <QVBoxLayout>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

constexpr int confirmationWidth = 124; ///< in characters

ConfirmDialog::ConfirmDialog(const QString &title, bool isDestructive, QWidget *parent)
    : QDialog(parent)
    , m_column(new QVBoxLayout(this))
    , m_question(new SignLabel)
    , m_notes(new ScrollView(new QWidget, confirmationWidth))
    , m_error(new FieldMessage)
    , m_prompt(new SignLabel)
    , m_typed(new QLineEdit)
    , m_keys(new FieldMessage)
    , m_confirm(new QPushButton)
    , m_cancel(new QPushButton(tr("&Cancel")))
{
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(title);
    m_question->setObjectName(u"question"_s);
    m_notes->setAccessibleName(tr("Consequences"));
    (new QVBoxLayout(m_notes->widget()))->setContentsMargins({});
    m_error->setObjectName(u"outcome"_s);
    m_prompt->setTextInteractionFlags(Qt::NoTextInteraction);
    m_prompt->setBuddy(m_typed);
    m_typed->setObjectName(u"nameField"_s);
    m_confirm->setObjectName(u"confirmButton"_s);
    m_confirm->setProperty(isDestructive ? "destructive" : "primary", true);
    auto *buttons = new QDialogButtonBox;
    buttons->addButton(m_confirm, QDialogButtonBox::AcceptRole);
    buttons->addButton(m_cancel, QDialogButtonBox::RejectRole);
    Measures::fitDialog(*m_column);
    for (QWidget *each :
         QWidgetList{m_question, m_notes, m_error, m_prompt, m_typed, m_keys, buttons})
        m_column->addWidget(each);
    m_confirm->setDefault(true);
    resize(Measures::characters(confirmationWidth) + 2 * Measures::dialogMargin(), 0);

    connect(buttons, &QDialogButtonBox::accepted, this, &ConfirmDialog::confirmed);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    connect(m_typed, &QLineEdit::textChanged, this, &ConfirmDialog::showKeys);
    m_cancel->installEventFilter(this);
}

void ConfirmDialog::addPart(QWidget *part, int stretch)
{
    m_column->insertWidget(m_column->indexOf(m_notes), part, stretch);
    if (!m_firstPart) {
        m_firstPart = part;
        part->setFocus();
    }
}

void ConfirmDialog::setContent(const Content &content)
{
    const Content before = std::exchange(m_content, content);
    m_question->setText(content.question);
    m_confirm->setText(content.button);
    m_error->say(FieldMessage::Kind::Error, content.error);
    const QStringList notes = content.warnings + content.notes;
    if (notes != before.warnings + before.notes) {
        qDeleteAll(m_notes->findChildren<FieldMessage *>());
        for (const QString &text : notes) {
            auto *note = new FieldMessage;
            m_notes->widget()->layout()->addWidget(note);
            note->say(content.warnings.contains(text) ? FieldMessage::Kind::Warning
                                                      : FieldMessage::Kind::Help,
                      text);
        }
        m_notes->updateGeometry();
    }
    m_notes->setVisible(!notes.isEmpty());

    // Hiding or disabling the focused control would move the focus, and so Enter, to Cancel.
    const bool mustType = !content.required.isEmpty();
    if ((focusWidget() == m_typed && !mustType)
        || (focusWidget() == m_confirm && !content.blocker.isEmpty()))
        m_firstPart->setFocus();
    m_prompt->setText(
        tr("&Type \"%1\" to confirm:").arg(QString(content.required).replace(u'&', u"&&"_s)));
    m_prompt->setVisible(mustType);
    m_typed->setVisible(mustType);
    if (mustType && before.required.isEmpty() && !qobject_cast<QLineEdit *>(focusWidget()))
        m_typed->setFocus();
    showKeys();
}

void ConfirmDialog::showKeys()
{
    const bool isTyped =
        m_content.required.isEmpty() || m_typed->text().trimmed() == m_content.required;
    m_confirm->setEnabled(isTyped && m_content.blocker.isEmpty());
    m_keys->setHelp(!m_content.blocker.isEmpty() ? m_content.blocker
                    : focusWidget() == m_cancel  ? tr("Enter or Escape cancels.")
                    : isTyped                    ? tr("Enter confirms. Escape cancels.")
                              : tr("Enter confirms once the text matches. Escape cancels."));
}

void ConfirmDialog::keyPressEvent(QKeyEvent *event)
{
    if (event->key() != Qt::Key_Return && event->key() != Qt::Key_Enter)
        return QDialog::keyPressEvent(event);
    if (event->isAutoRepeat()) // the key that opened the dialog is still held
        return;
    if (m_confirm->isEnabled())
        return m_confirm->click();
    if (!m_content.blocker.isEmpty())
        return m_keys->say(FieldMessage::Kind::Warning, m_content.blocker);
    m_typed->setFocus();
    m_typed->selectAll();
    m_keys->say(FieldMessage::Kind::Error,
                tr("Nothing was changed. Type \"%1\" exactly, or press Escape to cancel.")
                    .arg(m_content.required));
}

bool ConfirmDialog::eventFilter(QObject *watched, QEvent *event)
{
    if (event->type() == QEvent::FocusIn || event->type() == QEvent::FocusOut)
        showKeys();
    return QDialog::eventFilter(watched, event);
}

/// A window does not grow for wrapped text by itself.
bool ConfirmDialog::event(QEvent *event)
{
    if (event->type() == QEvent::LayoutRequest || event->type() == QEvent::Show) {
        const int needed = m_column->totalHeightForWidth(width());
        if (std::exchange(m_neededHeight, needed) < needed && needed > height())
            Measures::resizeOnScreen(*this, QSize(width(), needed));
    }
    return QDialog::event(event);
}

} // namespace EtcdRegistry
