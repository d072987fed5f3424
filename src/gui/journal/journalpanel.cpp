// SPDX-License-Identifier: MIT
#include "gui/journal/journalpanel.h"

#include "base/continuation.h"
#include "gui/style/fonts.h"
#include "gui/style/measures.h"
#include "gui/widgets/emptystate.h"
#include "gui/widgets/exportdialog.h"
#include "gui/widgets/fieldmessage.h"
#include "gui/widgets/newbutton.h"
#include "gui/widgets/pagelayout.h"
#include "gui/widgets/tableview.h"
#include "model/history/report.h"
#include "model/rows/registrytitles.h"

#include <QAction>
#include <QCheckBox>
#include <QDir>
#include <QEvent>
#include <QHBoxLayout>
#include <QLineEdit>
#include <QMenu>
#include <QPushButton>
#include <QScopedValueRollback>
#include <QScrollBar>
#include <QToolButton>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

JournalPanel::JournalPanel(JournalModel &model, QWidget *parent)
    : QWidget(parent)
    , m_model(model)
    , m_table(new TableView)
    , m_stack(new PageLayout)
    , m_message(new FieldMessage)
    , m_newButton(new NewButton(m_table, Qt::TopEdge))
    , m_tools(new QWidget(this))
    , m_scoped(new QCheckBox)
    , m_kinds(new QToolButton)
    , m_text(new QLineEdit)
    , m_export(new QPushButton(tr("E&xport...")))
{
    setAutoFillBackground(true);
    setBackgroundRole(QPalette::Base);
    setUpTools();
    setUpTable();

    auto *nothing = new EmptyState;
    nothing->setText(
        tr("No events yet"),
        tr("The journal records instances that join, change, leave or miss a heartbeat."));
    auto *noMatch = new EmptyState;
    noMatch->layout()->setContentsMargins({}); // it must fit into three rows
    noMatch->layout()->setSpacing(0);
    noMatch->setText(tr("Nothing in the journal matches the filter"), {});
    connect(noMatch->addButton(tr("Sho&w all")), &QPushButton::clicked, this,
            &JournalPanel::clearFilter);
    m_message->setContentsMargins(Measures::cellPadding(), Measures::narrowGap(),
                                  Measures::cellPadding(), Measures::narrowGap());
    auto *layout = Measures::withoutGaps(new QVBoxLayout(this));
    layout->addLayout(m_stack, 1);
    layout->addWidget(m_message);
    // In a stack without a parent the first page would show as a window of its own.
    for (QWidget *page : std::initializer_list<QWidget *>{m_table, nothing, noMatch})
        m_stack->addWidget(page);
    updatePage();
}

void JournalPanel::setUpTools()
{
    m_tools->setAutoFillBackground(true); // hides the line that Fusion draws there
    auto *layout = new QHBoxLayout(m_tools);
    layout->setContentsMargins(0, 0, Measures::cellPadding(), 0);
    layout->setSpacing(Measures::smallGap());
    for (QWidget *tool : std::initializer_list<QWidget *>{m_scoped, m_kinds, m_text, m_export}) {
        tool->setFont(Theme::smallFont(font()));
        layout->addWidget(tool);
    }
    for (QWidget *tool : {static_cast<QWidget *>(m_text), static_cast<QWidget *>(m_export)})
        tool->setProperty("small", true);
    m_export->setToolTip(tr("Export the visible entries to a file"));
    m_scoped->setObjectName(u"journalScope"_s);
    m_scoped->setToolTip(tr("Follow the selection in the tree. Cluster events are always shown."));
    m_scoped->setChecked(true);
    m_scoped->hide();
    connect(m_scoped, &QCheckBox::clicked, this, &JournalPanel::applyFilter);

    auto *menu = new QMenu(m_kinds);
    QAction *all = menu->addAction(tr("All kinds"));
    menu->addSeparator();
    for (int i = 0; i < JournalEntry::kindCount; ++i) {
        QAction *action = menu->addAction(kindName(JournalEntry::Kind(i)));
        action->setCheckable(true);
        action->setData(i);
        connect(action, &QAction::toggled, &m_filterTimer, qOverload<>(&QTimer::start));
    }
    connect(all, &QAction::triggered, this, [menu] {
        for (QAction *action : menu->actions())
            action->setChecked(false);
    });
    m_kinds->setProperty("menu", true);
    m_kinds->setMenu(menu);
    m_kinds->setPopupMode(QToolButton::InstantPopup);
    m_kinds->setText(all->text());
    m_kinds->setShortcut(QKeySequence(u"Alt+K"_s));
    m_kinds->setToolTip(tr("Filter entries by kind"));
    m_kinds->setFocusPolicy(Qt::TabFocus);

    m_text->setPlaceholderText(tr("Filter the journal"));
    m_text->setAccessibleName(tr("Filter the journal"));
    m_text->setToolTip(
        tr("Searches services, instances and event text. All terms must match.\n!word   exclude "
           "matches\n%1:word   search service names\n%2:word   search namespaces")
            .arg("service"_L1, "namespace"_L1));
    m_kinds->setAccessibleName(tr("Kinds of entries"));
    m_text->setClearButtonEnabled(true);
    m_text->setMinimumWidth(Measures::characters(18));
    m_filterTimer.setSingleShot(true);
    m_filterTimer.setInterval(150ms);
    connect(m_text, &QLineEdit::textChanged, &m_filterTimer, qOverload<>(&QTimer::start));
    connect(&m_filterTimer, &QTimer::timeout, this, &JournalPanel::applyFilter);
    connect(m_export, &QPushButton::clicked, this, &JournalPanel::chooseFile);
}

void JournalPanel::takeTools()
{
    qobject_cast<QBoxLayout *>(layout())->insertWidget(0, m_tools);
}

void JournalPanel::setUpTable()
{
    m_table->setTable(m_model, u"journal"_s, tr("Journal"));
    m_table->setHeaderHidden(true);
    m_table->setAccessibleDescription(tr("Event history, newest first"));
    delete m_table->actions().constLast(); // the table's own export would omit folded entries
    m_table
        ->addAction(tr("Go to the &newest"), QKeySequence(Qt::Key_Escape), this,
                    &JournalPanel::showNewest)
        ->setShortcutContext(Qt::WidgetShortcut);
    QAction *fold = m_table->addAction(tr("&Fold repeats"), &m_model, &JournalModel::setFolding);
    fold->setCheckable(true);
    fold->setChecked(true);

    m_newButton->setToolTip(tr("Go to the newest entry"));
    m_newButton->setShortcut(QKeySequence(u"Alt+W"_s));
    m_table->viewport()->installEventFilter(this);
    connect(m_newButton, &QPushButton::clicked, this, &JournalPanel::showNewest);

    connect(&m_model, &JournalModel::aboutToAppend, this, &JournalPanel::rememberPlace);
    connect(&m_model, &JournalModel::appended, this, &JournalPanel::restorePlace);
    connect(&m_model, &JournalModel::prepended, this, &JournalPanel::updatePage);
    connect(m_table->selectionModel(), &QItemSelectionModel::selectionChanged, this,
            &JournalPanel::selectionChanged);
    connect(m_table, &QAbstractItemView::clicked, this, [this](const QModelIndex &index) {
        if (!m_toldByPress && index.siblingAtColumn(0) == m_chosen)
            tellChosen(index); // a click on the chosen entry leads there again
    });
    connect(m_table->verticalScrollBar(), &QScrollBar::valueChanged, this, [this](int value) {
        if (m_moving)
            return;
        m_atNewest = value == 0;
        if (m_atNewest)
            countNew(0);
    });
}

// ---- the filter

static QString journalScopeName(const Scope &scope)
{
    if (!scope.service.isNull())
        return plainLine(scope.service);
    if (scope.isRegistry())
        return RegistryTitles().label(scope.registry);
    return RegistryTitles({scope.registry}).place(scope.serviceId());
}

void JournalPanel::setScope(const Scope &scope)
{
    if (m_isChoosing || std::exchange(m_scope, scope) == scope)
        return;
    QString name = fontMetrics().elidedText(journalScopeName(scope), Qt::ElideMiddle,
                                            Measures::characters(18));
    m_scoped->setText(tr("Only %1").arg(name.replace(u'&', u"&&"_s)));
    m_scoped->setShortcut(QKeySequence(u"Alt+Shift+J"_s));
    m_scoped->setVisible(scope.nameSpace.has_value());
    applyFilter();
}

void JournalPanel::applyFilter()
{
    quint32 kinds = 0;
    QStringList names;
    for (const QAction *action : m_kinds->menu()->actions()) {
        if (action->isChecked()) {
            kinds |= JournalFilter::bit(JournalEntry::Kind(action->data().toInt()));
            names.append(action->text());
        }
    }
    m_kinds->setText(names.isEmpty()     ? tr("All kinds")
                     : names.size() <= 2 ? names.join(tr(", "))
                                         : tr("%1 kinds").arg(names.size()));
    m_kinds->setShortcut(QKeySequence(u"Alt+K"_s)); // setText() clears the shortcut
    showNewest();
    m_model.setFilter(
        JournalFilter(m_text->text(), kinds, m_scoped->isChecked() ? m_scope : Scope()));
    showNewest();
    updatePage();
}

void JournalPanel::clearFilter()
{
    m_text->clear();
    if (m_scope.nameSpace)
        m_scoped->setChecked(false);
    for (QAction *action : m_kinds->menu()->actions())
        action->setChecked(false);
    m_filterTimer.stop();
    applyFilter();
}

void JournalPanel::updatePage()
{
    const bool any = m_model.rowCount() > 0;
    m_export->setEnabled(any);
    m_stack->setCurrentIndex(any ? 0 : m_model.size() == 0 ? 1 : 2);
}

// ---- keeping the place

bool JournalPanel::isReading() const
{
    return !m_atNewest || m_hovered || m_table->selectionModel()->hasSelection();
}

void JournalPanel::rememberPlace()
{
    if (!isReading() || m_model.rowCount() == 0)
        return;
    const int first = m_table->visibleRows().first;
    m_model.keepRowsFrom(m_chosen.isValid() ? std::min(first, m_chosen.row()) : first);
    // Once scrolled, the table itself keeps the visible rows in place.
    m_top = m_table->verticalScrollBar()->value() == 0 ? m_model.index(0, 0) : QModelIndex();
}

void JournalPanel::restorePlace(const QList<JournalEntry> &added)
{
    updatePage();
    if (!isReading())
        return;
    const QScopedValueRollback moving(m_moving, true);
    const int count = int(std::ranges::count_if(
        added, [this](const JournalEntry &each) { return m_model.filter().matches(each); }));
    QScrollBar *bar = m_table->verticalScrollBar();
    m_table->doItemsLayout(); // now, so that the scroll bar knows the new rows
    if (m_top.isValid())
        bar->setValue(m_top.row() * m_table->visualRect(m_top).height());
    countNew(bar->value() == 0 ? 0 : m_newCount + count); // at 0 all rows are visible
}

void JournalPanel::showNewest()
{
    const QScopedValueRollback moving(m_moving, true);
    m_table->selectionModel()->clear();
    m_table->scrollToTop();
    m_atNewest = true;
    m_hovered = false; // until the pointer moves again
    countNew(0);
}

void JournalPanel::countNew(int count)
{
    m_newCount = count;
    m_newButton->setCount(count, count == 1 ? tr("Go to 1 new entry")
                                            : tr("Go to %n new entries", nullptr, count));
}

bool JournalPanel::eventFilter(QObject *watched, QEvent *event)
{
    if (event->type() == QEvent::MouseButtonPress) {
        m_toldByPress = false;
    } else if (event->type() == QEvent::MouseMove) {
        m_hovered = true; // not on Enter, which also comes when the button under the pointer hides
    } else if (event->type() == QEvent::Leave && std::exchange(m_hovered, false)) {
        if (!isReading()) // only the pointer had kept the entries in place
            showNewest();
    }
    return QWidget::eventFilter(watched, event);
}

// ---- what was chosen

void JournalPanel::selectionChanged()
{
    const QModelIndexList rows = m_table->selectionModel()->selectedRows();
    if (rows.isEmpty())
        m_chosen = QPersistentModelIndex();
    else if (rows.size() == 1 && rows.first() != m_chosen) // the same row: only others changed
        tellChosen(rows.first());
}

void JournalPanel::tellChosen(const QModelIndex &index)
{
    m_chosen = index.siblingAtColumn(0);
    m_toldByPress = true;
    const QScopedValueRollback choosing(m_isChoosing, true);
    const JournalEntry entry = m_model.entry(index.row());
    if (!entry.key.isEmpty())
        Q_EMIT chosen(entry.key, entry.nameSpace, entry.service, entry.registry);
}

// ---- export

void JournalPanel::chooseFile()
{
    chooseExport(this, tr("Export the journal"),
                 {tr("JSON Lines (*.jsonl)"), tr("CSV (*.csv)"), tr("Plain text (*.txt)")},
                 tr("journal"), tr("Include passwords and tokens (JSON Lines only)"),
                 [this](const QString &path, bool isExact) {
                     exportTo(path, isExact ? Secrets::Shown : Secrets::Masked);
                 });
}

void JournalPanel::exportTo(const QString &path, Secrets secrets)
{
    const QList<JournalEntry> entries = m_model.shown();
    const auto write = [path, entries, secrets] { return exportJournal(path, entries, secrets); };
    m_workers.run(write) | then(this, [this, path, count = entries.size()](const QString &error) {
        if (error.isEmpty())
            m_message->say(
                FieldMessage::Kind::Help,
                count == 1 ? tr("Exported 1 entry to %1.").arg(QDir::toNativeSeparators(path))
                           : tr("Exported %1 entries to %2.")
                                 .arg(QLocale().toString(count), QDir::toNativeSeparators(path)));
        else
            m_message->say(FieldMessage::Kind::Error, error);
    });
}

} // namespace EtcdRegistry
