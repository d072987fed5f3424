// SPDX-License-Identifier: MIT
#include "gui/settings/settingsdialog.h"

#include "gui/actions/actions.h"
#include "gui/settings/appearance.h"
#include "gui/settings/language.h"
#include "gui/settings/windowplace.h"
#include "gui/style/measures.h"
#include "gui/widgets/filedialog.h"
#include "gui/widgets/mnemonic.h"
#include "gui/widgets/scrollview.h"
#include "gui/widgets/writeguards.h"
#include "model/base/translation.h"
#include "model/history/store/retentionloss.h"
#include "model/session/settings.h"
#include "ui_settingsdialog.h"

#include <QAction>
#include <QDir>
#include <QKeyEvent>

#include <algorithm>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

/// Lets the box choose one of these values for the setting.
template <typename T>
static void bindChoice(QComboBox *box, Setting<T> &setting,
                       const QList<std::pair<QString, T>> &values,
                       const std::function<void()> &apply)
{
    for (const auto &[text, value] : values)
        box->addItem(text, value);
    box->setCurrentIndex(box->findData(setting.value()));
    QObject::connect(box, &QComboBox::activated, box, [box, &setting, apply] {
        setting.set(box->currentData().value<T>());
        apply();
    });
}

static void bindSwitch(QCheckBox *box, Setting<bool> &setting)
{
    box->setChecked(setting.value());
    QObject::connect(box, &QCheckBox::toggled, box, [&setting](bool on) { setting.set(on); });
}

SettingsDialog::SettingsDialog(const Actions &actions, Settings &settings, QWidget *parent)
    : QDialog(parent)
    , m_settings(settings)
    , m_ui(std::make_unique<Ui::SettingsDialog>())
{
    m_ui->setupUi(this);
    Measures::fit(*this);
    setAttribute(Qt::WA_DeleteOnClose);
    setUpAppearance(actions);
    setUpJournal();
    m_ui->budget->setMaximum(Settings::maxLeaseBudget);
    m_ui->budget->setValue(settings.leaseBudget.value());
    connect(m_ui->budget, &QSpinBox::valueChanged, this,
            [this](int queries) { m_settings.leaseBudget.set(queries); });
    bindSwitch(m_ui->confirmLeaving, settings.confirmLeaving);
    bindSwitch(m_ui->confirmClosing, settings.confirmClosing);
    connect(m_ui->shortcutsButton, &QPushButton::clicked, actions["shortcuts"_L1],
            &QAction::trigger);
    connect(m_ui->closeButton, &QPushButton::clicked, this, &QDialog::reject);

    auto *view = new ScrollView(m_ui->form, 112); // for a high zoom on a small screen
    m_ui->column->insertWidget(0, view, 1);
    m_ui->language->setFocus();
    fit();
}

SettingsDialog::~SettingsDialog() = default;

void SettingsDialog::keyPressEvent(QKeyEvent *event)
{
    if (event->matches(QKeySequence::Cancel))
        showJournal(); // or closing would apply a limit that is half typed
    QDialog::keyPressEvent(event);
}

void SettingsDialog::fit()
{
    m_ui->column->itemAt(0)->widget()->updateGeometry();
    Measures::resizeOnScreen(*this, layout()->totalSizeHint());
}

void SettingsDialog::setUpAppearance(const Actions &actions)
{
    QList<std::pair<QString, QString>> spoken{{tr("System default"), u"system"_s}};
    for (const QString &code : availableLanguages())
        spoken.append({languageName(code), code});
    bindChoice(m_ui->language, m_settings.language, spoken, [] {});

    const QList<QAction *> schemes{actions["schemeSystem"_L1], actions["schemeLight"_L1],
                                   actions["schemeDark"_L1]};
    for (const QAction *scheme : schemes)
        m_ui->scheme->addItem(Actions::nameOf(*scheme));
    const auto current = std::ranges::find_if(schemes, &QAction::isChecked);
    m_ui->scheme->setCurrentIndex(int(current - schemes.begin()));
    connect(m_ui->scheme, &QComboBox::activated, this, [schemes](int i) { schemes[i]->trigger(); });

    const auto apply = [this] { applyAppearance(m_settings); };
    QList<std::pair<QString, int>> zooms;
    for (const int percent : {80, 90, 100, 110, 125, 150, 175, 200})
        zooms.append({tr("%1 %").arg(percent), percent});
    bindChoice(m_ui->zoom, m_settings.zoom, zooms, [this, apply] {
        apply();
        fit();
        keepOnScreen(*this);
        Q_EMIT zoomed();
    });
    bindChoice(m_ui->motion, m_settings.motion, {{tr("System default"), true}, {tr("Off"), false}},
               apply);
    bindChoice(m_ui->times, m_settings.utc, {{tr("Local time"), false}, {tr("UTC"), true}}, apply);
    bindSwitch(m_ui->compact, m_settings.compact);
    connect(m_ui->compact, &QCheckBox::toggled, this, apply);
    m_ui->flash->setText(actions["flash"_L1]->text());
    m_ui->flash->setChecked(actions["flash"_L1]->isChecked());
    connect(m_ui->flash, &QCheckBox::toggled, actions["flash"_L1], &QAction::setChecked);
}

void SettingsDialog::setUpJournal()
{
    bindSwitch(m_ui->keep, m_settings.journalIsKept);
    for (const auto &[text, days] :
         {std::pair(tr("When the size limit is reached"), 0), std::pair(tr("After a week"), 7),
          std::pair(tr("After a month"), 30), std::pair(tr("After three months"), 90),
          std::pair(tr("After a year"), 365)})
        m_ui->age->addItem(text, days);
    showJournal();
    connect(m_ui->changeButton, &QPushButton::clicked, this, &SettingsDialog::chooseFolder);
    connect(m_ui->size, &QSpinBox::valueChanged, this, [this](int megabytes) {
        const bool isLower = megabytes < m_settings.journalSize.value();
        changeJournal(isLower
                          ? lossBySize(m_settings.journalFolder.value(), qint64(megabytes) << 20)
                          : QStringList(),
                      [this, megabytes] { m_settings.journalSize.set(megabytes); });
    });
    connect(m_ui->age, &QComboBox::activated, this, [this] {
        const int days = m_ui->age->currentData().toInt();
        const int before = m_settings.journalDays.value();
        QStringList loss;
        if (days > 0 && (before <= 0 || days < before)) {
            loss = lossByAge(m_settings.journalFolder.value(), days);
            if (loss.isEmpty())
                loss += tr("No entry is that old yet. Each is deleted when it reaches that age.");
        }
        changeJournal(loss, [this, days] { m_settings.journalDays.set(days); });
    });
}

void SettingsDialog::showJournal()
{
    m_ui->folder->setText(QDir::toNativeSeparators(m_settings.journalFolder.value()));
    m_ui->folder->setCursorPosition(0);
    m_ui->size->setValue(m_settings.journalSize.value());
    m_ui->age->setCurrentIndex(m_ui->age->findData(m_settings.journalDays.value()));
}

void SettingsDialog::changeJournal(const QStringList &loss, const std::function<void()> &apply)
{
    if (loss.isEmpty()) {
        apply();
        return showJournal();
    }
    const QString text = tr("Delete the history beyond this limit, for all clusters?\n\n%1\n\nThis "
                            "can't be undone.")
                             .arg(loss.join(u'\n'));
    const QDialog *question = confirmLoss(this, {text, tr("&Delete"), tr("&Cancel")}, apply);
    connect(question, &QDialog::finished, this, &SettingsDialog::showJournal,
            Qt::QueuedConnection); // after the answer
}

/// The journal gets a folder of its own in the one that the user chooses, as nobody else may read
/// it.
void SettingsDialog::chooseFolder()
{
    auto *dialog = newFileDialog(this, tr("Select the journal folder"));
    dialog->setFileMode(QFileDialog::Directory);
    connect(dialog, &QFileDialog::fileSelected, this, [this](const QString &path) {
        const auto name = "etcd-registry-journal"_L1;
        const bool isOurs =
            QDir(path).dirName() == name || QDir(path) == Settings::defaultJournalFolder();
        const QString folder = isOurs ? path : QDir(path).filePath(name);
        // The limits also apply to the histories that are there already.
        QStringList loss = lossBySize(folder, qint64(m_ui->size->value()) << 20);
        if (const int days = m_settings.journalDays.value(); days > 0)
            loss += lossByAge(folder, days);
        changeJournal(loss, [this, folder] { m_settings.journalFolder.set(folder); });
    });
    dialog->open();
}

QList<std::pair<QString, QWidget *>> SettingsDialog::fields() const
{
    QList<std::pair<QString, QWidget *>> fields;
    for (const auto parts = m_ui->form->findChildren<QWidget *>(); QWidget * part : parts) {
        if (const auto *label = qobject_cast<QLabel *>(part); label && label->buddy())
            fields.append({withoutMnemonic(label->text()), label->buddy()});
        else if (const auto *box = qobject_cast<QCheckBox *>(part))
            fields.append({withoutMnemonic(box->text()), part});
    }
    fields.append({withoutMnemonic(m_ui->shortcutsButton->text()), m_ui->shortcutsButton});
    return fields;
}

QStringList SettingsDialog::names() const
{
    QStringList names;
    for (const auto all = fields(); const auto &field : all)
        names.append(field.first);
    return names;
}

void SettingsDialog::find(const QString &name)
{
    if (const qsizetype index = names().indexOf(name); index >= 0) {
        QWidget *field = fields().at(index).second;
        field->setFocus(Qt::ShortcutFocusReason);
        findChild<ScrollView *>()->ensureWidgetVisible(field);
    }
}

} // namespace EtcdRegistry
