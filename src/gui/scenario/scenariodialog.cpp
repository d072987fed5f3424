// SPDX-License-Identifier: MIT
#include "gui/scenario/scenariodialog.h"

#include "base/plaintext.h"
#include "base/userfile.h"
#include "gui/scenario/scenariofile.h"
#include "gui/style/measures.h"
#include "gui/widgets/writeguards.h"
#include "layout/semantics.h"
#include "model/base/savefile.h"
#include "model/facts/connectionfacts.h"
#include "ui_scenariodialog.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QMessageBox>
#include <QPushButton>
#include <QTextBlock>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

constexpr qsizetype mostOfItsName = 40; ///< a button has room for it

/// The names keep it apart from a cluster's real services.
static QString newScenarioText()
{
    return uR"({
  "registrations": [
    // %1
    { "name": "example-steady", "port": 8081, "count": 2 },

    // %2
    {
      "name": "example-crash", "port": 8083, "ttl": 5,
      "behaviour": { "crashAfter": 20 }
    },

    // %3
    {
      "name": "example-flap", "port": 8084,
      "behaviour": { "flap": { "every": 15, "for": 5 } }
    }
  ]
}
)"_s.arg(ScenarioDialog::tr("Two instances that stay healthy"),
         ScenarioDialog::tr("Stops its heartbeat after 20 s, so that its key expires"),
         ScenarioDialog::tr("Absent for 5 of every 15 s"));
}

ScenarioDialog::ScenarioDialog(const ConnectionString &connection, QWidget *parent)
    : QDialog(parent)
    , m_ui(std::make_unique<Ui::ScenarioDialog>())
    , m_connection(connection)
    , m_cluster(plainText(clusterName(connection), mostOfItsName).replace(u'&', u"&&"_s))
{
    m_ui->setupUi(this);
    Measures::fit(*this);
    m_ui->buttons->addButton(m_ui->runButton, QDialogButtonBox::AcceptRole);
    m_ui->buttons->addButton(m_ui->closeButton, QDialogButtonBox::RejectRole);
    m_ui->runButton->setProperty("primary", true);
    DocumentEdit &edit = m_ui->editor->edit();
    edit.highlightComments();
    edit.setProperty("field", true);
    m_ui->message->setBuddy(&edit);
    m_ui->message->setHelp(tr("All times are in seconds. Comments are allowed. Nothing is "
                              "registered until you run the scenario."));
    m_checkTimer.setSingleShot(true);
    m_checkTimer.setInterval(std::chrono::milliseconds(300));
    m_checkTimer.callOnTimeout(this, [this] { check(); });
    connect(&edit, &DocumentEdit::edited, this, [this] {
        setWindowModified(isUnsaved());
        showRunButton();
        m_checkTimer.start();
    });
    connect(m_ui->goButton, &QPushButton::clicked, this, [this] { check(true); });
    connect(m_ui->openButton, &QPushButton::clicked, this, &ScenarioDialog::openFile);
    connect(m_ui->saveButton, &QPushButton::clicked, this, [this] { save(); });
    connect(m_ui->saveAsButton, &QPushButton::clicked, this, [this] { saveAs(); });
    connect(m_ui->closeButton, &QPushButton::clicked, this, &ScenarioDialog::reject);
    connect(m_ui->runButton, &QPushButton::clicked, this, [this] {
        if (m_state == State::Running)
            Q_EMIT stopRequested();
        else
            run();
    });
    setText(newScenarioText(), {});
    showState(State::Idle, {});
}

ScenarioDialog::~ScenarioDialog() = default;

void ScenarioDialog::run()
{
    const std::optional<Scenario> scenario = check(true);
    if (!scenario)
        return;
    const auto start = [this, scenario] { Q_EMIT runRequested(*scenario); };
    gainsMask({}, scenario->toText()) ? confirmMask(this, start) : start();
}

void ScenarioDialog::showState(State state, const QString &text)
{
    m_state = state;
    m_ui->progress->setSign(state == State::Running ? std::optional(InstanceState::Alive)
                                                    : std::nullopt);
    m_ui->progress->setText(text);
    m_ui->progress->setVisible(!text.isEmpty());
    showRunButton();
}

void ScenarioDialog::showRunButton()
{
    const bool isIdle = m_state == State::Idle;
    m_ui->runButton->setText(isIdle ? tr("&Run on %1").arg(m_cluster) : tr("&Stop"));
    showRefusal(m_ui->runButton, isIdle && isBlank() ? tr("Add a registration first.") : QString());
    if (m_state == State::Stopping)
        m_ui->runButton->setEnabled(false);
}

bool ScenarioDialog::isBlank() const
{
    return m_ui->editor->toPlainText().trimmed().isEmpty();
}

/// Shows the text's first error or its warnings, and returns the scenario if it can run.
std::optional<Scenario> ScenarioDialog::check(bool goesToFault)
{
    constexpr qsizetype maxWarnings = 4;
    m_checkTimer.stop();
    DocumentEdit &edit = m_ui->editor->edit();
    edit.markFault({});
    m_ui->goButton->hide();
    showRunButton();
    m_ui->message->clear();
    if (isBlank())
        return {};
    const auto parsed =
        Scenario::parse(edit.text().text().toUtf8(), m_connection, {}, Scenario::Purpose::Run);
    if (const auto *fault = std::get_if<Scenario::Fault>(&parsed)) {
        const QTextBlock line = edit.document()->findBlockByNumber(int(fault->position.line) - 1);
        const int position =
            line.position() + std::max(std::min(int(fault->position.column), line.length()) - 1, 0);
        edit.markFault(position);
        m_ui->message->say(FieldMessage::Kind::Error, fault->message());
        m_ui->goButton->show();
        if (goesToFault) {
            edit.select({position, position});
            edit.setFocus();
        }
        return {};
    }
    const auto &scenario = std::get<Scenario>(parsed);
    QStringList warnings;
    for (const Scenario::Group &group : scenario.groups)
        warnings += joinWarnings(group.services(m_connection).value(0), m_connection);
    warnings += scenario.changeWarnings(m_connection);
    warnings.removeDuplicates();
    if (!warnings.isEmpty())
        m_ui->message->say(FieldMessage::Kind::Warning, warnings.mid(0, maxWarnings).join(u' '));
    return scenario;
}

// ---- the file

void ScenarioDialog::setText(const QString &text, const QString &path)
{
    // The editor has one character for the end of a line.
    m_savedText = QString(text).replace("\r\n"_L1, "\n"_L1).replace(u'\r', u'\n');
    DocumentEdit &edit = m_ui->editor->edit();
    edit.stopEditing(); // the new text is nothing to undo
    edit.setText({m_savedText, DocumentText::Kind::Json, DocumentText::LongLines::Whole});
    setSaved(path);
    check();
}

void ScenarioDialog::loadExample()
{
    QFile example(u":/demo/scenario.json"_s);
    if (example.open(QIODevice::ReadOnly))
        setText(QString::fromUtf8(example.readAll()), {});
}

void ScenarioDialog::setSaved(const QString &path)
{
    m_path = path;
    m_ui->editor->edit().startEditing(m_savedText); // marks the lines that change from now on
    setWindowTitle(
        tr("%1[*] — scenario").arg(path.isEmpty() ? tr("New") : QFileInfo(path).fileName()));
    setWindowModified(false);
}

bool ScenarioDialog::load(const QString &path)
{
    const Result<QByteArray> text = readUserFile(path, FileKind::Scenario);
    if (text) {
        m_fileContent = *text;
        setText(QString::fromUtf8(m_fileContent), path);
        return true;
    }
    m_ui->message->say(FieldMessage::Kind::Error, text.error().detail);
    m_ui->goButton->hide();
    return false;
}

void ScenarioDialog::openFile()
{
    whenSaved([this] {
        chooseScenarioFile(this, QFileDialog::AcceptOpen, m_path,
                           [this](const QString &path) { load(path); });
    });
}

void ScenarioDialog::save(const std::function<void()> &next)
{
    if (m_path.isEmpty())
        return saveAs(next);
    if (const auto stored = readUserFile(m_path, FileKind::Scenario);
        stored ? *stored != m_fileContent : QFileInfo(m_path).isReadable()) {
        m_ui->goButton->hide();
        return m_ui->message->say(FieldMessage::Kind::Error,
                                  tr("%1 was changed by another window or program. Use Save as to "
                                     "replace it or to keep both versions.")
                                      .arg(QDir::toNativeSeparators(m_path)));
    }
    if (write(m_path))
        next();
}

void ScenarioDialog::saveAs(const std::function<void()> &next)
{
    chooseScenarioFile(this, QFileDialog::AcceptSave, m_path, [this, next](const QString &path) {
        if (write(path))
            next();
    });
}

bool ScenarioDialog::write(const QString &path)
{
    const QString text = m_ui->editor->toPlainText();
    const QString error = saveFile(path, text.toUtf8());
    if (!error.isEmpty()) {
        m_ui->message->say(FieldMessage::Kind::Error, error);
        m_ui->goButton->hide();
        return false;
    }
    m_fileContent = text.toUtf8();
    m_savedText = text;
    setSaved(path);
    return true;
}

bool ScenarioDialog::isUnsaved() const
{
    return m_ui->editor->toPlainText() != m_savedText;
}

void ScenarioDialog::whenSaved(const std::function<void()> &next)
{
    if (!isUnsaved())
        return next();
    auto *box = new QMessageBox(
        QMessageBox::NoIcon, tr("Scenario"),
        m_path.isEmpty() ? tr("Save the new scenario?")
                         : tr("Save the changes to %1?").arg(QFileInfo(m_path).fileName()),
        QMessageBox::Save | QMessageBox::Discard | QMessageBox::Cancel, this);
    box->setInformativeText(m_path.isEmpty()
                                ? tr("The scenario will be lost if you do not save it.")
                                : tr("Your changes will be lost if you do not save them."));
    box->setAttribute(Qt::WA_DeleteOnClose);
    box->button(QMessageBox::Save)->setText(tr("&Save"));
    box->button(QMessageBox::Discard)->setText(tr("&Discard"));
    box->button(QMessageBox::Cancel)->setText(tr("&Cancel"));
    box->setDefaultButton(QMessageBox::Save);
    connect(box, &QDialog::finished, this, [this, next](int button) {
        if (button == QMessageBox::Save) {
            save(next);
        } else if (button == QMessageBox::Discard) {
            setText(m_savedText, m_path);
            next();
        }
    });
    show();
    box->open();
}

void ScenarioDialog::reject()
{
    whenSaved([this] { QDialog::reject(); });
}

} // namespace EtcdRegistry
