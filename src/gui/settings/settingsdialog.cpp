// SPDX-License-Identifier: MIT
#include "gui/settings/settingsdialog.h"

#include "gui/actions/actions.h"
#include "gui/browser/instancecolumns.h"
#include "gui/settings/appearance.h"
#include "gui/settings/language.h"
#include "gui/settings/windowplace.h"
#include "gui/style/measures.h"
#include "gui/widgets/fieldmessage.h"
#include "gui/widgets/mnemonic.h"
#include "gui/widgets/writeguards.h"
#include "model/base/translation.h"
#include "model/history/retentionloss.h"
#include "model/session/settings.h"

#include <QAction>
#include <QCheckBox>
#include <QComboBox>
#include <QDialogButtonBox>
#include <QDir>
#include <QFileDialog>
#include <QFormLayout>
#include <QLineEdit>
#include <QMenu>
#include <QPushButton>
#include <QRegularExpression>
#include <QScrollArea>
#include <QScrollBar>
#include <QSpinBox>

#include <algorithm>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

SettingsDialog::SettingsDialog(const Actions &actions, Settings &settings, InstanceColumns *columns,
                               QWidget *parent)
    : QDialog(parent)
    , m_settings(settings)
    , m_search(new QLineEdit)
    , m_scrolled(new QScrollArea)
    , m_form(new QFormLayout)
    , m_folder(new QLineEdit)
    , m_nothing(new QLabel(tr("No matching settings.")))
{
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(tr("Settings"));
    m_search->setPlaceholderText(tr("Find a setting"));
    m_search->setAccessibleName(tr("Find a setting"));
    m_search->setClearButtonEnabled(true);
    connect(m_search, &QLineEdit::textChanged, this, &SettingsDialog::search);
    m_nothing->hide();

    m_form->setLabelAlignment(Qt::AlignLeft | Qt::AlignVCenter);
    m_form->setHorizontalSpacing(Measures::wideGap());
    m_form->setVerticalSpacing(Measures::gap());
    addAppearance(actions);
    addColumns(columns);
    addTimes();
    addLeases();
    addJournal();
    addJournalLimits();
    addQuestions();
    addKeyboard(actions);

    auto *buttons = new QDialogButtonBox(QDialogButtonBox::Close);
    buttons->button(QDialogButtonBox::Close)->setText(tr("&Close"));
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);

    auto *rows = new QWidget;
    m_form->setContentsMargins({});
    rows->setLayout(m_form);
    m_scrolled->setFrameShape(QFrame::NoFrame);
    m_scrolled->setFocusPolicy(Qt::NoFocus); // it follows the focus
    m_scrolled->setWidgetResizable(true);
    m_scrolled->setWidget(rows);
    auto *layout = new QVBoxLayout(this);
    Measures::fitDialog(*layout);
    layout->addWidget(m_search);
    layout->addWidget(m_nothing);
    layout->addWidget(m_scrolled, 1);
    layout->addWidget(buttons);
    for (QPushButton *button : findChildren<QPushButton *>())
        button->setAutoDefault(false); // Enter searches
    fit();
}

/// Makes the dialog as high as all of its rows, where the screen has room: else they scroll.
void SettingsDialog::fit()
{
    const QWidget &rows = *m_scrolled->widget();
    const QSize others = layout()->sizeHint() - m_scrolled->sizeHint();
    const int needed = rows.minimumSizeHint().width() + others.width()
                       + m_scrolled->verticalScrollBar()->sizeHint().width();
    Measures::resizeOnScreen(*this, {std::max(Measures::characters(84), needed),
                                     others.height() + rows.sizeHint().height()});
}

void SettingsDialog::addAppearance(const Actions &actions)
{
    addSection(tr("Appearance"));
    QList<std::pair<QString, QString>> spoken{{tr("System default"), u"system"_s}};
    for (const QString &code : availableLanguages())
        spoken.append({languageName(code), code});
    addRow(tr("&Language"), choice(m_settings.language, spoken, [] {}),
           tr("Takes effect at the next start."));
    auto *colors = new QComboBox;
    const QList<QAction *> schemes{actions["schemeSystem"_L1], actions["schemeLight"_L1],
                                   actions["schemeDark"_L1]};
    for (const QAction *scheme : schemes)
        colors->addItem(Actions::nameOf(*scheme));
    const auto current = std::ranges::find_if(schemes, &QAction::isChecked);
    colors->setCurrentIndex(int(current - schemes.begin()));
    connect(colors, &QComboBox::activated, this, [schemes](int i) { schemes[i]->trigger(); });
    addRow(tr("C&olour scheme"), colors);

    QList<std::pair<QString, int>> zooms;
    for (const int percent : {80, 90, 100, 110, 125, 150, 175, 200})
        zooms.append({tr("%1 %").arg(percent), percent});
    addRow(tr("&Zoom"), choice(m_settings.zoom, zooms, [this] {
               applyAppearance(m_settings);
               fit();
               keepOnScreen(*this);
               Q_EMIT zoomed();
           }));

    addSwitch(tr("Co&mpact rows"), m_settings.compact, [this] { applyAppearance(m_settings); });
    auto *flash = new QCheckBox(actions["flash"_L1]->text());
    flash->setChecked(actions["flash"_L1]->isChecked());
    connect(flash, &QCheckBox::toggled, actions["flash"_L1], &QAction::setChecked);
    addRow({}, flash);

    addRow(tr("Mo&tion"),
           choice(m_settings.motion, {{tr("System default"), true}, {tr("Off"), false}},
                  [this] { applyAppearance(m_settings); }));
}

/// Without a connection, new ones get these columns.
void SettingsDialog::addColumns(InstanceColumns *columns)
{
    addSection(tr("Instance table"));
    ViewSettings *byDefault = &m_settings.lastView;
    QObject *context = columns ? static_cast<QObject *>(columns) : this;
    auto *shown = new QPushButton(tr("Colum&ns"));
    auto *menu = new QMenu(shown);
    shown->setMenu(menu);
    const auto fill = [menu, columns, context, hidden = &byDefault->hiddenColumns] {
        menu->clear();
        addColumnSwitches(*menu, columns ? columns->hidden() : HiddenColumns{hidden->value()},
                          columns, context, [columns, hidden](int column) {
                              columns ? columns->toggle(column)
                                      : hidden->set(
                                          HiddenColumns{hidden->value()}.toggled(column).bits);
                          });
    };
    fill();                                            // the search finds the columns
    connect(menu, &QMenu::aboutToShow, context, fill); // others may have room now
    addRow({}, shown);

    const QStringList names = columns ? columns->fields() : byDefault->instanceFields.value();
    auto *fields = new QLineEdit(names.join(u", "_s));
    fields->setPlaceholderText(tr("e.g. %1").arg("version, metadata.zone"_L1));
    connect(fields, &QLineEdit::editingFinished, context, [fields, columns, byDefault] {
        if (!fields->isModified())
            return;
        static const QRegularExpression comma(u"\\s*,\\s*"_s);
        const QStringList names = fields->text().trimmed().split(comma, Qt::SkipEmptyParts);
        if (columns)
            return columns->setFields(names);
        byDefault->instanceFields.set(names);
        byDefault->hasDefaultFields.set(names.isEmpty());
    });
    addRow(tr("Col&umns from the document"), fields,
           columns
               ? tr("Each connection keeps its own columns.")
               : tr("Default for new connections. Each connection then keeps its own columns."));
}

void SettingsDialog::addTimes()
{
    addSection(tr("Times"));
    addRow(tr("&Show times in"),
           choice(m_settings.utc, {{tr("Local time"), false}, {tr("UTC"), true}},
                  [this] { applyAppearance(m_settings); }));
}

void SettingsDialog::addLeases()
{
    addSection(tr("Lease checks"));
    auto *budget = new QSpinBox;
    budget->setRange(1, Settings::maxLeaseBudget);
    budget->setValue(m_settings.leaseBudget.value());
    budget->setKeyboardTracking(false);
    connect(budget, &QSpinBox::valueChanged, this,
            [this](int queries) { m_settings.leaseBudget.set(queries); });
    addRow(tr("&Queries per second"), budget,
           tr("Leases beyond this budget are shown as not checked."));
}

void SettingsDialog::addJournal()
{
    addSection(tr("Journal and history"));
    addSwitch(tr("&Keep the journal and history on disk"), m_settings.journalIsKept, [] {});
    m_folder->setText(QDir::toNativeSeparators(m_settings.journalFolder.value()));
    m_folder->setReadOnly(true);
    m_folder->setCursorPosition(0);
    m_folder->setAccessibleName(tr("Journal folder"));
    auto *change = new QPushButton(tr("C&hange..."));
    connect(change, &QPushButton::clicked, this, &SettingsDialog::chooseFolder);
    auto *both = new QWidget;
    auto *row = new QHBoxLayout(both);
    row->setContentsMargins({});
    row->setSpacing(Measures::gap());
    row->addWidget(m_folder, 1);
    row->addWidget(change);
    both->setFocusProxy(m_folder);
    addRow(tr("&Folder"), both, tr("Existing files are not moved."));
}

void SettingsDialog::addJournalLimits()
{
    auto *size = new QSpinBox;
    size->setRange(1, 10'000);
    size->setSuffix(tr(" MiB"));
    size->setValue(m_settings.journalSize.value());
    size->setKeyboardTracking(false); // else the journal would be cut at each digit that is typed
    connect(size, &QSpinBox::valueChanged, this, [this, size](int megabytes) {
        const bool isLower = megabytes < m_settings.journalSize.value();
        setLimit(m_settings.journalSize, megabytes,
                 isLower ? lossBySize(m_settings.journalFolder.value(), qint64(megabytes) << 20)
                         : QStringList(),
                 [this, size] { size->setValue(m_settings.journalSize.value()); });
    });
    addRow(tr("M&aximum size"), size, tr("Per cluster. The oldest entries are deleted first."));

    auto *age = new QComboBox;
    for (const auto &[text, days] :
         {std::pair(tr("When the size limit is reached"), 0), std::pair(tr("After a week"), 7),
          std::pair(tr("After a month"), 30), std::pair(tr("After three months"), 90),
          std::pair(tr("After a year"), 365)})
        age->addItem(text, days);
    const auto showAge = [this, age] {
        age->setCurrentIndex(age->findData(m_settings.journalDays.value()));
    };
    showAge();
    connect(age, &QComboBox::activated, this, [this, age, showAge] {
        const int days = age->currentData().toInt();
        const int before = m_settings.journalDays.value();
        QStringList loss;
        if (days > 0 && (before <= 0 || days < before)) {
            loss = lossByAge(m_settings.journalFolder.value(), days);
            if (loss.isEmpty())
                loss += tr("No entry is that old yet. Each is deleted when it reaches that age.");
        }
        setLimit(m_settings.journalDays, days, loss, showAge);
    });
    addRow(tr("&Delete entries"), age);
}

void SettingsDialog::setLimit(Setting<int> &setting, int value, const QStringList &loss,
                              const std::function<void()> &show)
{
    if (loss.isEmpty())
        return setting.set(value);
    const QString text = tr("Delete the history beyond this limit, for all clusters?\n\n%1\n\nThis "
                            "can't be undone.")
                             .arg(loss.join(u'\n'));
    const QDialog *question = confirmLoss(this, {text, tr("&Delete"), tr("&Cancel")},
                                          [&setting, value] { setting.set(value); });
    connect(question, &QDialog::finished, this, show, Qt::QueuedConnection); // after the answer
}

void SettingsDialog::addQuestions()
{
    addSection(tr("Confirmations"));
    addSwitch(tr("Ask &before instances leave"), m_settings.confirmLeaving, [] {});
    addSwitch(
        tr("Ask b&efore closing a connection"), m_settings.confirmClosing, [] {},
        tr("If off, your registrations are removed without asking.\nProduction clusters always "
           "require confirmation."));
}

void SettingsDialog::addKeyboard(const Actions &actions)
{
    addSection(tr("Keyboard"));
    auto *shortcuts = new QPushButton(tr("Keyboard sho&rtcuts..."));
    connect(shortcuts, &QPushButton::clicked, actions["shortcuts"_L1], &QAction::trigger);
    addRow({}, shortcuts);
}

void SettingsDialog::addSection(const QString &title)
{
    auto *label = new QLabel(title);
    QFont font = label->font();
    font.setWeight(QFont::DemiBold);
    label->setFont(font);
    m_form->addRow(label);
    m_section = int(m_rows.size());
    m_rows.append({m_section, title});
}

/// `help` stands below the field, in a row of its own.
void SettingsDialog::addRow(const QString &label, QWidget *field, const QString &help)
{
    QStringList words{m_rows[m_section].words, label, help};
    QString name = label;
    if (const auto *choices = qobject_cast<const QComboBox *>(field)) {
        for (int i = 0; i < choices->count(); ++i)
            words.append(choices->itemText(i));
    } else if (const auto *button = qobject_cast<const QAbstractButton *>(field)) {
        name = button->text();
        words.append(name);
        for (const QAction *action : field->findChildren<QAction *>()) // of its menu
            words.append(action->text());
    }
    const Row row{m_section, withoutMnemonic(words.join(u' '))};
    m_form->addRow(label, field);
    m_rows.append({row.section, row.words, withoutMnemonic(name)});
    if (help.isEmpty())
        return;
    auto *message = new FieldMessage;
    message->setHelp(help);
    message->setWordWrap(false); // else the form leaves too much room for it
    m_form->addRow({}, message);
    m_rows.append(row);
}

template <typename T>
QComboBox *SettingsDialog::choice(Setting<T> &setting, const QList<std::pair<QString, T>> &values,
                                  const std::function<void()> &apply)
{
    auto *box = new QComboBox;
    for (const auto &[text, value] : values)
        box->addItem(text, value);
    box->setCurrentIndex(box->findData(setting.value()));
    connect(box, &QComboBox::activated, this, [box, &setting, apply] {
        setting.set(box->currentData().value<T>());
        apply();
    });
    return box;
}

void SettingsDialog::addSwitch(const QString &text, Setting<bool> &setting,
                               const std::function<void()> &apply, const QString &help)
{
    auto *box = new QCheckBox(text);
    box->setChecked(setting.value());
    connect(box, &QCheckBox::toggled, this, [&setting, apply](bool on) {
        setting.set(on);
        apply();
    });
    addRow({}, box, help);
}

/// The journal gets a folder of its own in the one that the user chooses, as nobody else may read
/// it.
void SettingsDialog::chooseFolder()
{
    auto *dialog = new QFileDialog(this, tr("Select the journal folder"));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setFileMode(QFileDialog::Directory);
    connect(dialog, &QFileDialog::fileSelected, this, [this](const QString &path) {
        const auto name = "etcd-registry-journal"_L1;
        const bool isOurs =
            QDir(path).dirName() == name || QDir(path) == Settings::defaultJournalFolder();
        const QString folder = isOurs ? path : QDir(path).filePath(name);
        m_settings.journalFolder.set(folder);
        m_folder->setText(QDir::toNativeSeparators(folder));
    });
    dialog->open();
}

QStringList SettingsDialog::names() const
{
    QStringList names;
    for (const Row &row : m_rows)
        names.append(row.name);
    names.removeAll(QString());
    return names;
}

void SettingsDialog::find(const QString &name)
{
    m_search->setText(name);
    const auto row = std::ranges::find(m_rows, name, &Row::name);
    if (row != m_rows.end())
        m_form->itemAt(int(row - m_rows.begin()), QFormLayout::FieldRole)->widget()->setFocus();
}

/// Leaves the rows that have all these words, and the titles above them.
void SettingsDialog::search(const QString &text)
{
    const QStringList words = text.split(u' ', Qt::SkipEmptyParts);
    QList<bool> shown(m_rows.size());
    for (int i = 0; i < m_rows.size(); ++i) {
        const bool isFound = std::ranges::all_of(words, [&](const QString &word) {
            return m_rows[i].words.contains(word, Qt::CaseInsensitive);
        });
        shown[i] |= isFound;
        shown[m_rows[i].section] |= isFound;
    }
    for (int i = 0; i < m_rows.size(); ++i)
        m_form->setRowVisible(i, shown[i]);
    m_nothing->setVisible(!shown.contains(true));
}

} // namespace EtcdRegistry
