// SPDX-License-Identifier: MIT
#include "gui/actions/shortcutsdialog.h"

#include "gui/actions/actions.h"
#include "gui/style/measures.h"
#include "gui/widgets/fieldmessage.h"
#include "gui/widgets/rowdelegate.h"

#include <QAction>
#include <QDialogButtonBox>
#include <QHeaderView>
#include <QKeyEvent>
#include <QKeySequenceEdit>
#include <QLineEdit>
#include <QPushButton>
#include <QTreeWidget>
#include <QVBoxLayout>

#include <algorithm>

namespace EtcdRegistry {

namespace {

/// Takes the keys that are pressed together at once: Qt's field waits for others to follow.
/// Backspace empties it; Tab and Escape lead out of it.
class KeysField : public QKeySequenceEdit
{
protected:
    void keyPressEvent(QKeyEvent *event) override
    {
        switch (event->key()) {
        case Qt::Key_Control:
        case Qt::Key_Shift:
        case Qt::Key_Alt:
        case Qt::Key_AltGr:
        case Qt::Key_Meta:
            return; // the key that they are pressed with is yet to come
        case Qt::Key_Escape:
            return event->ignore();
        case Qt::Key_Backspace:
            clear();
            break;
        default:
            QKeySequenceEdit::keyPressEvent(event);
            setKeySequence(keySequence()); // ends the waiting
        }
        Q_EMIT editingFinished();
    }
    /// Qt's would tell of the same keys once more.
    void focusOutEvent(QFocusEvent *event) override
    {
        const QSignalBlocker quiet(this);
        QKeySequenceEdit::focusOutEvent(event);
    }
};

} // namespace

ShortcutsDialog::ShortcutsDialog(Actions &actions, QWidget *parent)
    : QDialog(parent)
    , m_actions(actions)
    , m_search(new QLineEdit)
    , m_list(new QTreeWidget)
    , m_fields{new KeysField, new KeysField}
    , m_default(new QPushButton(tr("&Default")))
    , m_message(new FieldMessage)
    , m_answer(new QPushButton)
{
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(tr("Keyboard shortcuts"));
    m_search->setPlaceholderText(tr("Search actions and shortcuts"));
    m_search->setAccessibleName(m_search->placeholderText());
    m_search->setClearButtonEnabled(true);
    connect(m_search, &QLineEdit::textChanged, this, &ShortcutsDialog::search);
    connect(m_search, &QLineEdit::returnPressed, m_list, qOverload<>(&QWidget::setFocus));
    setUpList();

    auto *layout = new QVBoxLayout(this);
    Measures::fitDialog(*layout);
    layout->addWidget(m_search);
    layout->addWidget(m_list, 1);
    layout->addLayout(makeEditor());
    auto *said = new QHBoxLayout;
    said->setSpacing(Measures::gap());
    said->addWidget(m_message, 1);
    said->addWidget(m_answer);
    layout->addLayout(said);
    m_message->setHelp(tr("Press the new shortcut in either field. Backspace clears it."));
    connect(m_answer, &QPushButton::clicked, this, [this] {
        m_list->setFocus();
        m_next();
    });

    auto *buttons = new QDialogButtonBox(QDialogButtonBox::Close);
    buttons->button(QDialogButtonBox::Close)->setText(tr("&Close"));
    m_allDefaults = buttons->addButton(tr("&All defaults"), QDialogButtonBox::ResetRole);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    connect(m_allDefaults, &QPushButton::clicked, this, [this] {
        ask(tr("All custom shortcuts will be reset to their defaults."), tr("&Reset all"), [this] {
            m_actions.resetShortcuts();
            showShortcuts();
        });
    });
    layout->addWidget(buttons);
    for (QPushButton *button : findChildren<QPushButton *>())
        button->setAutoDefault(false); // Enter goes from the search field to the list
    m_list->setCurrentItem(m_list->topLevelItem(0));
    Measures::resizeOnScreen(*this, {Measures::characters(92), Measures::units(600)});
}

void ShortcutsDialog::setUpList()
{
    m_list->setHeaderLabels({tr("Menu"), tr("Action"), tr("Keys")});
    m_list->setAccessibleName(tr("Keyboard shortcuts"));
    m_list->setRootIsDecorated(false);
    m_list->setUniformRowHeights(true);
    m_list->setItemDelegate(new RowDelegate(m_list));
    m_list->header()->setSectionResizeMode(QHeaderView::ResizeToContents);
    m_list->header()->setStretchLastSection(false);
    m_list->header()->setSectionResizeMode(1, QHeaderView::Stretch);
    for (QAction *action : m_actions.all()) {
        if (action->menu())
            continue;
        auto *item =
            new QTreeWidgetItem(m_list, {Actions::menuOf(*action), Actions::nameOf(*action)});
        item->setData(0, Qt::UserRole, QVariant::fromValue(action));
    }
    connect(m_list, &QTreeWidget::currentItemChanged, this, &ShortcutsDialog::showShortcuts);
    connect(m_list, &QTreeWidget::itemActivated, m_fields.front(), qOverload<>(&QWidget::setFocus));
}

/// The fields for the shortcuts of the chosen action.
QLayout *ShortcutsDialog::makeEditor()
{
    auto *row = new QHBoxLayout;
    row->setSpacing(Measures::gap());
    auto *label = new QLabel(tr("&Shortcut"));
    label->setBuddy(m_fields.front());
    row->addWidget(label);
    for (QKeySequenceEdit *field : m_fields) {
        const QString name = field == m_fields.front() ? tr("Shortcut") : tr("Second shortcut");
        field->setAccessibleName(name);
        field->findChild<QLineEdit *>()->setAccessibleName(name);
        connect(field, &QKeySequenceEdit::editingFinished, this, [this, field] {
            m_message->clear();
            m_message->setBuddy(field);
            record();
        });
        row->addWidget(field, 1);
    }
    row->addWidget(m_default);
    connect(m_default, &QPushButton::clicked, this,
            [this] { propose(m_actions.defaultShortcuts(chosen())); });
    return row;
}

QAction *ShortcutsDialog::chosen() const
{
    const QTreeWidgetItem *item = m_list->currentItem();
    return item ? item->data(0, Qt::UserRole).value<QAction *>() : nullptr;
}

/// Leaves the actions that have all these words, and chooses the first one if the chosen one goes.
void ShortcutsDialog::search(const QString &text)
{
    const QStringList words = text.split(u' ', Qt::SkipEmptyParts);
    QTreeWidgetItem *first = nullptr;
    for (int row = 0; row < m_list->topLevelItemCount(); ++row) {
        QTreeWidgetItem *item = m_list->topLevelItem(row);
        const QString all = item->text(0) + u' ' + item->text(1) + u' ' + item->text(2);
        item->setHidden(!std::ranges::all_of(
            words, [&](const QString &word) { return all.contains(word, Qt::CaseInsensitive); }));
        if (!first && !item->isHidden())
            first = item;
    }
    if (!m_list->currentItem() || m_list->currentItem()->isHidden())
        m_list->setCurrentItem(first);
}

/// Shows what applies, and drops what was asked.
void ShortcutsDialog::showShortcuts()
{
    bool isAnyChanged = false;
    for (int row = 0; row < m_list->topLevelItemCount(); ++row) {
        QTreeWidgetItem *item = m_list->topLevelItem(row);
        const auto *action = item->data(0, Qt::UserRole).value<QAction *>();
        item->setText(2, Actions::keysOf(*action));
        isAnyChanged |= action->shortcuts() != m_actions.defaultShortcuts(action);
    }
    const QAction *action = chosen();
    const QList<QKeySequence> shortcuts = action ? action->shortcuts() : QList<QKeySequence>();
    for (size_t i = 0; i < m_fields.size(); ++i) {
        m_fields[i]->setKeySequence(shortcuts.value(int(i)));
        m_fields[i]->setEnabled(action);
    }
    m_default->setEnabled(action && shortcuts != m_actions.defaultShortcuts(action));
    m_allDefaults->setEnabled(isAnyChanged);
    m_message->clear();
    m_answer->hide();
}

/// Gives the chosen action what the fields have.
void ShortcutsDialog::record()
{
    QList<QKeySequence> shortcuts;
    for (const QKeySequenceEdit *field : m_fields) {
        const QKeySequence keys = field->keySequence();
        if (keys.isEmpty() || shortcuts.contains(keys))
            continue;
        if (const QString refusal = Actions::refusal(keys, chosen()); !refusal.isEmpty()) {
            m_answer->hide();
            return m_message->say(FieldMessage::Kind::Error, refusal);
        }
        shortcuts.append(keys);
    }
    propose(shortcuts + chosen()->shortcuts().mid(int(m_fields.size())));
}

/// Gives the chosen action these shortcuts. If others have them, the user is asked first.
void ShortcutsDialog::propose(const QList<QKeySequence> &shortcuts)
{
    const auto give = [this, shortcuts] {
        m_actions.setShortcuts(chosen(), shortcuts);
        showShortcuts();
    };
    QStringList others;
    for (const QAction *other : m_actions.othersWith(shortcuts, chosen()))
        others.append(tr("%1 (%2)").arg(Actions::nameOf(*other), Actions::keysOf(*other)));
    if (others.isEmpty())
        return give();
    ask(tr("Already used by %1.").arg(others.join(tr(", "))), tr("Reassign shor&tcut"), give);
}

void ShortcutsDialog::ask(const QString &warning, const QString &answer,
                          const std::function<void()> &next)
{
    m_message->say(FieldMessage::Kind::Warning, warning);
    m_answer->setText(answer);
    m_answer->show();
    m_next = next;
}

} // namespace EtcdRegistry
