// SPDX-License-Identifier: MIT
#include "gui/edit/confirmdialog.h"

#include "base/plaintext.h"
#include "gui/style/colors.h"
#include "gui/style/measures.h"
#include "gui/widgets/scrollview.h"
#include "gui/widgets/writeguards.h"
#include "model/items/tablemodel.h"
#include "ui_confirmdialog.h"

#include <QAction>
#include <QHeaderView>
#include <QKeyEvent>
#include <QPushButton>
#include <QStyle>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

namespace {

enum TrafficColumn : quint8 { TrafficService, TrafficCount, TrafficEffect, TrafficRemark };

} // namespace

ConfirmDialog::ConfirmDialog(const QString &title, const WriteGuard &guard, QWidget *parent)
    : QDialog(parent)
    , m_guard(guard)
    , m_ui(std::make_unique<Ui::ConfirmDialog>())
    , m_confirm(new QPushButton)
{
    constexpr int notesWidth = 80; // in characters
    m_ui->setupUi(this);
    Measures::fit(*this);
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(title);
    const int place = m_ui->column->indexOf(m_ui->notes);
    m_notes = new ScrollView(m_ui->notes, notesWidth);
    m_notes->setAccessibleName(tr("Warnings"));
    m_notes->setFocusPolicy(Qt::StrongFocus);
    m_notes->setMinimumHeight(Measures::rowHeight());
    m_ui->column->insertWidget(place, m_notes);
    m_ui->traffic->setHeaderLabels({tr("Service"), QString(), tr("In traffic"), QString()});
    m_ui->traffic->hideColumn(TrafficCount);
    m_ui->column->setStretchFactor(m_ui->traffic, 1); // it scrolls before the warnings do
    m_ui->spared->setSign(InstanceState::Late);
    // The obstacles continue the table. Not through m_ui: this also runs during destruction.
    connect(m_ui->traffic->header(), &QHeaderView::sectionResized, m_ui->obstacles,
            [table = m_ui->traffic, grid = m_ui->obstacles](int column, int, int width) {
                if (column == TrafficService)
                    grid->setColumnMinimumWidth(0, std::min(width, table->width() / 2));
            });
    m_ui->prompt->setTextInteractionFlags(Qt::NoTextInteraction);
    m_ui->details->hide();
    m_confirm->setObjectName(u"confirmButton"_s);
    m_confirm->setProperty("primary", true);
    m_ui->buttons->addButton(m_confirm, QDialogButtonBox::AcceptRole);
    m_ui->buttons->addButton(tr("&Cancel"), QDialogButtonBox::RejectRole);
    m_ui->footer->setAlignment(m_ui->buttons, Qt::AlignRight);
    m_confirm->setDefault(true);
    m_confirm->setFocus();
    connect(m_ui->buttons, &QDialogButtonBox::accepted, this, &ConfirmDialog::confirmed);
    connect(m_ui->buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    connect(m_ui->nameField, &QLineEdit::textChanged, this, &ConfirmDialog::updateButton);
    connect(m_ui->details, &QToolButton::toggled, this, [this] { setContent(Content(m_content)); });
}

ConfirmDialog::~ConfirmDialog() = default;

void ConfirmDialog::requireName(const QString &name)
{
    m_groupName = name;
    setContent(Content(m_content));
}

void ConfirmDialog::setHiddenInstances(int count)
{
    m_hiddenNote = count <= 0 ? QString()
                   : count == 1
                       ? tr("1 other instance is not shown in this view, and stays as it is.")
                       : tr("%L1 other instances are not shown in this view, and stay as they are.")
                             .arg(count);
    setContent(Content(m_content));
}

void ConfirmDialog::setCountTitle(const QString &title)
{
    m_ui->traffic->headerItem()->setText(TrafficCount, title);
    m_ui->traffic->showColumn(TrafficCount);
}

QString ConfirmDialog::undoHint(const EditPlan &plan) const
{
    return plan.harm == Harm::Irreversible ? QString() : undoHintFor(parentWidget());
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
    m_ui->column->insertWidget(m_ui->column->indexOf(m_notes), part, stretch);
    if (!m_firstPart) {
        m_firstPart = part;
        part->setFocus();
    }
}

QWidget *ConfirmDialog::addChoice(QWidget *part)
{
    m_ui->column->insertWidget(m_ui->column->indexOf(m_ui->outcome), part);
    return m_notes;
}

QAbstractButton *ConfirmDialog::addDetails(QWidget *part, const QString &title)
{
    m_ui->column->insertWidget(m_ui->column->indexOf(m_ui->outcome), part, 1);
    part->hide();
    m_ui->details->setText(title);
    m_ui->details->show();
    connect(m_ui->details, &QToolButton::toggled, part, [this, part](bool isOpen) {
        part->setVisible(isOpen);
        m_ui->column->activate();
        if (!isOpen)
            Measures::resizeOnScreen(*this, {width(), m_ui->column->totalHeightForWidth(width())});
    });
    if (!m_firstPart)
        m_firstPart = m_ui->details;
    return m_ui->details;
}

void ConfirmDialog::showTraffic()
{
    constexpr int maxVisibleRows = 24;
    DialogTable *table = m_ui->traffic;
    QFont strong;
    strong.setWeight(QFont::DemiBold);
    table->clear();
    for (const TrafficChange &change : std::as_const(m_content.plan.traffic)) {
        auto *item = new QTreeWidgetItem(
            table, {plainLine(change.service.name), QLocale().toString(change.affected),
                    u"%L1 → %L2"_s.arg(change.before).arg(change.after)});
        item->setData(TrafficService, TableModel::NameRole, true);
        item->setData(TrafficService, TableModel::PlaceRole, change.place);
        if (change.isEmptied) {
            item->setFont(TrafficEffect, strong);
            item->setForeground(TrafficEffect, Theme::color(Theme::Role::Error, palette()));
            item->setText(TrafficRemark,
                          change.affected > 1 ? tr("Last instances") : tr("Last instance"));
        } else if (change.after < change.before && change.after < change.minimum) {
            item->setText(TrafficRemark, tr("Must run: %L1").arg(change.minimum));
        }
        if (!item->text(TrafficRemark).isEmpty())
            item->setData(TrafficRemark, TableModel::SignRole, int(InstanceState::Late));
    }
    table->fitColumns();
    table->setMinimumHeight(table->heightFor(std::min(table->topLevelItemCount(), 2)));
    table->setMaximumHeight(table->heightFor(std::min(table->topLevelItemCount(), maxVisibleRows)));
    table->setVisible(table->topLevelItemCount() > 0);
}

void ConfirmDialog::showObstacles()
{
    while (const std::unique_ptr<QLayoutItem> cell{m_ui->obstacles->takeAt(0)})
        delete cell->widget();
    for (int row = 0; const Obstacle &obstacle : std::as_const(m_content.obstacles)) {
        auto *instances = new SignLabel;
        instances->setText(obstacle.instances);
        instances->setContentsMargins(Measures::signColumn(), 0, Measures::gap(), 0);
        auto *reason = new FieldMessage;
        m_ui->obstacles->addWidget(instances, row, 0, Qt::AlignTop);
        m_ui->obstacles->addWidget(reason, row++, 1, Qt::AlignTop);
        reason->setHelp(obstacle.reason);
        reason->setToolTip(plainTip(obstacle.details));
    }
    m_notes->updateGeometry();
}

void ConfirmDialog::setContent(const Content &content)
{
    if (std::exchange(m_content, content).obstacles != content.obstacles)
        showObstacles();
    m_ui->spared->setText(content.spared);
    m_ui->spared->setVisible(!content.obstacles.isEmpty());
    const EditPlan &plan = content.plan;
    m_ui->question->setText(content.question);
    showTraffic();
    m_confirm->setText(content.button);
    m_confirm->setProperty("destructive", plan.harm != Harm::None);
    m_confirm->style()->polish(m_confirm); // for the style sheet to see the property
    m_ui->outcome->say(FieldMessage::Kind::Error, content.error);
    QStringList notes = plan.warnings;
    if (!m_hiddenNote.isEmpty())
        notes += m_hiddenNote;
    if (content.showsNotes || m_ui->details->isChecked())
        notes += plan.notes;
    if (std::exchange(m_shownNotes, notes) != notes) {
        qDeleteAll(m_notes->findChildren<FieldMessage *>(u"note"_s));
        for (const QString &text : notes) {
            auto *note = new FieldMessage;
            note->setObjectName(u"note"_s);
            m_ui->notesLayout->insertWidget(m_ui->notesLayout->indexOf(m_ui->spared), note);
            note->say(plan.warnings.contains(text) ? FieldMessage::Kind::Warning
                                                   : FieldMessage::Kind::Help,
                      text);
        }
        m_notes->updateGeometry();
    }
    m_notes->setVisible(!notes.isEmpty() || !content.obstacles.isEmpty());

    // Hiding or disabling the focused control would move the focus, and so Enter, to Cancel.
    QStringList names{m_guard.nameToType(plan.harm), m_groupName};
    names.removeAll(QString());
    const QString before = std::exchange(m_required, names.join(u'/'));
    const bool mustType = !m_required.isEmpty();
    if ((focusWidget() == m_ui->nameField && !mustType)
        || (focusWidget() == m_confirm && !content.blocker.isEmpty()))
        (m_firstPart ? m_firstPart : m_notes)->setFocus();
    m_ui->prompt->setText(
        tr("&Type \"%1\" to confirm:").arg(QString(m_required).replace(u'&', u"&&"_s)));
    m_ui->prompt->setVisible(mustType);
    m_ui->nameField->setVisible(mustType);
    if (mustType && before.isEmpty() && !qobject_cast<QLineEdit *>(focusWidget()))
        m_ui->nameField->setFocus();
    updateButton();
}

void ConfirmDialog::updateButton()
{
    const bool isTyped = m_required.isEmpty() || m_ui->nameField->text().trimmed() == m_required;
    m_confirm->setEnabled(isTyped && m_content.blocker.isEmpty());
    m_ui->hint->setHelp(m_content.blocker.isEmpty() ? m_content.hint : m_content.blocker);
}

void ConfirmDialog::keyPressEvent(QKeyEvent *event)
{
    if (event->key() != Qt::Key_Return && event->key() != Qt::Key_Enter)
        return QDialog::keyPressEvent(event);
    if (m_confirm->isEnabled())
        return m_confirm->click();
    if (!m_content.blocker.isEmpty())
        return m_ui->hint->say(FieldMessage::Kind::Warning, m_content.blocker);
    m_ui->nameField->setFocus();
    m_ui->nameField->selectAll();
    m_ui->hint->say(
        FieldMessage::Kind::Error,
        tr("Nothing was changed. Type \"%1\" exactly, or press Escape to cancel.").arg(m_required));
}

/// A window does not grow for wrapped text by itself.
bool ConfirmDialog::event(QEvent *event)
{
    if (event->type() == QEvent::LayoutRequest || event->type() == QEvent::Show) {
        const int needed = m_ui->column->totalHeightForWidth(width());
        if (std::exchange(m_neededHeight, needed) < needed && needed > height())
            Measures::resizeOnScreen(*this, QSize(width(), needed));
    }
    return QDialog::event(event);
}

} // namespace EtcdRegistry
