// SPDX-License-Identifier: MIT
#include "gui/edit/confirmdialog.h"

#include "gui/style/measures.h"
#include "gui/widgets/fieldmessage.h"
#include "gui/widgets/scrollview.h"

#include <QCheckBox>
#include <QDialogButtonBox>
#include <QKeyEvent>
#include <QLineEdit>
#include <QPushButton>
#include <QStyle>
#include <QVBoxLayout>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

constexpr int confirmationWidth = 100; ///< in characters

ConfirmDialog::ConfirmDialog(const QString &title, const WriteGuard &guard, QWidget *parent)
    : QDialog(parent)
    , m_guard(guard)
    , m_column(new QVBoxLayout(this))
    , m_question(new SignLabel)
    , m_traffic(new SignLabel)
    , m_notes(new ScrollView(new QWidget, confirmationWidth))
    , m_details(new QCheckBox(tr("Show deta&ils")))
    , m_error(new FieldMessage)
    , m_prompt(new SignLabel)
    , m_typed(new QLineEdit)
    , m_keys(new FieldMessage)
    , m_confirm(new QPushButton)
{
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(title);
    m_question->setObjectName(u"question"_s);
    m_notes->setAccessibleName(tr("Consequences"));
    m_notes->setMinimumHeight(Measures::rowHeight());
    (new QVBoxLayout(m_notes->widget()))->setContentsMargins({});
    m_error->setObjectName(u"outcome"_s);
    m_prompt->setTextInteractionFlags(Qt::NoTextInteraction);
    m_prompt->setBuddy(m_typed);
    m_typed->setObjectName(u"nameField"_s);
    m_confirm->setObjectName(u"confirmButton"_s);
    m_confirm->setProperty("primary", true);
    auto *buttons = new QDialogButtonBox;
    buttons->addButton(m_confirm, QDialogButtonBox::AcceptRole);
    buttons->addButton(tr("&Cancel"), QDialogButtonBox::RejectRole);
    Measures::fitDialog(*m_column);
    for (QWidget *each : QWidgetList{m_question, m_traffic, m_notes, m_details, m_error, m_prompt,
                                     m_typed, m_keys, buttons})
        m_column->addWidget(each);
    m_confirm->setDefault(true);
    resize(Measures::characters(confirmationWidth) + 2 * Measures::dialogMargin(), 0);

    connect(buttons, &QDialogButtonBox::accepted, this, &ConfirmDialog::confirmed);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    connect(m_typed, &QLineEdit::textChanged, this, &ConfirmDialog::updateButton);
    connect(m_details, &QCheckBox::toggled, this, [this] { setContent(Content(m_content)); });
    m_details->hide();
}

QDialog *ConfirmDialog::ask(const WriteGuard &guard, const Content &content, QWidget *parent,
                            const std::function<void()> &proceed)
{
    auto *dialog = new ConfirmDialog(guard.title(), guard, parent);
    dialog->setContent(content);
    connect(dialog, &ConfirmDialog::confirmed, dialog, &QDialog::accept);
    connect(dialog, &QDialog::accepted, parent, proceed);
    dialog->open();
    return dialog;
}

void ConfirmDialog::addPart(QWidget *part, int stretch)
{
    m_column->insertWidget(m_column->indexOf(m_notes), part, stretch);
    if (!m_firstPart) {
        m_firstPart = part;
        part->setFocus();
    }
}

QCheckBox *ConfirmDialog::addDetails(QWidget *part)
{
    m_column->insertWidget(m_column->indexOf(m_error), part, 1);
    part->hide();
    m_details->show();
    connect(m_details, &QCheckBox::toggled, part, &QWidget::setVisible);
    if (!m_firstPart)
        (m_firstPart = m_details)->setFocus();
    return m_details;
}

void ConfirmDialog::setContent(const Content &content)
{
    constexpr qsizetype maxServices = 15;
    m_content = content;
    const EditPlan &plan = content.plan;
    QStringList traffic = plan.traffic.mid(0, maxServices);
    if (plan.traffic.size() > maxServices)
        traffic += tr("and %L1 more").arg(plan.traffic.size() - maxServices);
    m_question->setText(content.question);
    m_traffic->setText(traffic.join(u'\n'));
    m_traffic->setVisible(!traffic.isEmpty());
    m_confirm->setText(content.button);
    m_confirm->setProperty("destructive", plan.harm != Harm::None);
    m_confirm->style()->polish(m_confirm); // for the style sheet to see the property
    m_error->say(FieldMessage::Kind::Error, content.error);
    const QStringList notes = plan.warnings + (m_details->isChecked() ? plan.notes : QStringList());
    if (std::exchange(m_shownNotes, notes) != notes) {
        qDeleteAll(m_notes->findChildren<FieldMessage *>());
        for (const QString &text : notes) {
            auto *note = new FieldMessage;
            m_notes->widget()->layout()->addWidget(note);
            note->say(plan.warnings.contains(text) ? FieldMessage::Kind::Warning
                                                   : FieldMessage::Kind::Help,
                      text);
        }
        m_notes->updateGeometry();
    }
    m_notes->setVisible(!notes.isEmpty());

    // Hiding or disabling the focused control would move the focus, and so Enter, to Cancel.
    const QString before = std::exchange(m_required, m_guard.nameToType(plan.harm));
    const bool mustType = !m_required.isEmpty();
    if ((focusWidget() == m_typed && !mustType)
        || (focusWidget() == m_confirm && !content.blocker.isEmpty()))
        m_firstPart->setFocus();
    m_prompt->setText(
        tr("&Type \"%1\" to confirm:").arg(QString(m_required).replace(u'&', u"&&"_s)));
    m_prompt->setVisible(mustType);
    m_typed->setVisible(mustType);
    if (mustType && before.isEmpty() && !qobject_cast<QLineEdit *>(focusWidget()))
        m_typed->setFocus();
    updateButton();
}

void ConfirmDialog::updateButton()
{
    const bool isTyped = m_required.isEmpty() || m_typed->text().trimmed() == m_required;
    m_confirm->setEnabled(isTyped && m_content.blocker.isEmpty());
    m_keys->setHelp(m_content.blocker);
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
    m_keys->say(
        FieldMessage::Kind::Error,
        tr("Nothing was changed. Type \"%1\" exactly, or press Escape to cancel.").arg(m_required));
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
