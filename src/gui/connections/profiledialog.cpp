// SPDX-License-Identifier: MIT
#include "gui/connections/profiledialog.h"

#include "base/continuation.h"
#include "base/plaintext.h"
#include "gui/connections/testdialog.h"
#include "gui/style/colors.h"
#include "gui/style/measures.h"
#include "gui/widgets/filedialog.h"
#include "gui/widgets/mnemonic.h"
#include "gui/widgets/scrollview.h"
#include "gui/widgets/writeguards.h"
#include "model/connections/keychain.h"
#include "ui_profiledialog.h"

#include <QCompleter>
#include <QScreen>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;
using Kind = FieldMessage::Kind;

/// Spaces around a stored value stay, as they may be part of a name.
static QString enteredText(const QLineEdit *line)
{
    return line->isModified() ? line->text().trimmed() : line->text();
}

ProfileDialog::ProfileDialog(const Profile &profile, const Profiles &saved,
                             const std::shared_ptr<TypedSecrets> &typed, QWidget *parent)
    : QDialog(parent)
    , m_ui(std::make_unique<Ui::ProfileDialog>())
    , m_saved(saved)
    , m_formerName(saved.find(profile.name) ? profile.name : QString())
    , m_typed(typed)
{
    Ui::ProfileDialog &ui = *m_ui;
    ui.setupUi(this);
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(m_formerName.isEmpty() ? tr("New connection") : tr("Edit connection"));
    ui.headline->setText(windowTitle());
    ui.address->setPlaceholderText(tr("e.g. %1").arg("127.0.0.1:2379"_L1));
    ui.proxy->setPlaceholderText(tr("e.g. %1").arg("socks5://127.0.0.1:1080"_L1));
    ui.buttons->addButton(ui.connectButton, QDialogButtonBox::AcceptRole);
    ui.buttons->addButton(ui.saveButton, QDialogButtonBox::AcceptRole);
    ui.buttons->addButton(ui.cancelButton, QDialogButtonBox::RejectRole);
    ui.connectButton->setProperty("primary", true);
    ui.connectButton->setDefault(true);
    ui.connectButton->setToolTip(tr("Save the connection, and open it"));
    ui.testButton->setFocusPolicy(Qt::TabFocus); // after a click, Enter still connects
    using C = ConnectionString;
    m_options = {{ui.user, &C::user},
                 {ui.ca, &C::caFile},
                 {ui.certificate, &C::certFile},
                 {ui.key, &C::keyFile},
                 {ui.serverName, &C::serverName},
                 {ui.proxy, &C::proxy},
                 {ui.tunnel, &C::tunnel},
                 {ui.kubeContext, &C::kubeContext},
                 {ui.kubeNamespace, &C::kubeNamespace},
                 {ui.kubeTarget, &C::kubeTarget}};
    m_environments = {ui.development, ui.staging, ui.production};
    setUpLayout();
    setUpFiles();

    connect(ui.address, &QLineEdit::textChanged, this, [this](const QString &text) {
        const auto parsed = ConnectionString::parse(text);
        m_warnings = parsed ? parsed->warnings : QStringList();
    });
    for (const auto lines = findChildren<QLineEdit *>(); const QLineEdit *line : lines) {
        connect(line, &QLineEdit::textChanged, this, &ProfileDialog::refresh);
        connect(line, &QLineEdit::editingFinished, this, &ProfileDialog::normalize);
        if (line != ui.name && !ui.moreFields->isAncestorOf(line))
            connect(line, &QLineEdit::textChanged, this, &ProfileDialog::dropTest);
    }
    for (QAbstractButton *chosen : std::as_const(m_environments)) {
        connect(chosen, &QAbstractButton::clicked, this, [this, chosen](bool isOn) {
            for (QAbstractButton *each : std::as_const(m_environments))
                each->setChecked(isOn && each == chosen);
        });
    }
    connect(ui.color, &QComboBox::currentIndexChanged, this, &ProfileDialog::showValues);
    connect(ui.quiet, &QCheckBox::toggled, this, &ProfileDialog::showValues);
    connect(ui.readOnly, &QCheckBox::toggled, this, &ProfileDialog::dropTest);
    connect(ui.testButton, &QPushButton::clicked, this, &ProfileDialog::test);
    connect(ui.cancelButton, &QPushButton::clicked, this, &QDialog::reject);
    connect(ui.saveButton, &QPushButton::clicked, this, &ProfileDialog::save);
    connect(ui.connectButton, &QPushButton::clicked, this, [this] {
        save();
        if (result() == Accepted)
            Q_EMIT connectRequested();
    });
    showProfile(profile);
    m_given = this->profile();
    ui.address->setFocus();
    fit();
}

ProfileDialog::~ProfileDialog()
{
    m_ui->form->removeEventFilter(this);
    for (const auto lines = findChildren<QLineEdit *>(); QLineEdit * line : lines)
        line->disconnect(this); // the one with the focus reports losing it
}

void ProfileDialog::setUpLayout()
{
    Ui::ProfileDialog &ui = *m_ui;
    Measures::fit(*this);
    int labelWidth = 0; // the same in all folds, so that no field moves when one opens
    for (const auto labels = ui.form->findChildren<QLabel *>(); QLabel * label : labels) {
        if (!label->objectName().endsWith("Label"_L1))
            continue;
        label->setForegroundRole(QPalette::PlaceholderText);
        label->setIndent(label->parent() == ui.form ? 0 : Measures::signColumn());
        labelWidth = std::max(labelWidth, label->sizeHint().width());
    }
    for (QGridLayout *grid : {ui.grid, ui.signInGrid, ui.tlsGrid, ui.routeGrid, ui.moreGrid})
        grid->setColumnMinimumWidth(0, labelWidth);
    for (const auto folds = findChildren<FoldButton *>(); FoldButton * fold : folds) {
        auto *fields = findChild<QWidget *>(fold->objectName() + "Fields"_L1);
        auto *values = findChild<QLabel *>(fold->objectName() + "Values"_L1);
        values->setForegroundRole(QPalette::PlaceholderText);
        fields->hide();
        connect(fold, &FoldButton::toggled, this, [=, this](bool isOpen) {
            normalize();
            for (FoldButton *other : folds) { // all of them would not fit a small screen
                if (isOpen && other != fold)
                    other->setChecked(false);
            }
            fields->setVisible(isOpen);
            values->setVisible(!isOpen);
            if (isOpen)
                fields->findChild<QLabel *>()->buddy()->setFocus();
        });
    }
    auto *view = new ScrollView(ui.form, 84);
    ui.column->insertWidget(1, view, 1);
    ui.form->installEventFilter(this);
    QSizePolicy kept = ui.detailsButton->sizePolicy();
    kept.setRetainSizeWhenHidden(true); // a test does not move the buttons
    ui.detailsButton->setSizePolicy(kept);
    ui.detailsButton->hide();
}

void ProfileDialog::setUpFiles()
{
    for (QLineEdit *line : {m_ui->ca, m_ui->certificate, m_ui->key, m_ui->expectations}) {
        auto *browse = findChild<QPushButton *>(line->objectName() + "Browse"_L1);
        const QString label = findChild<QLabel *>(line->objectName() + "Label"_L1)->text();
        browse->setAccessibleName(tr("Browse for %1").arg(withoutMnemonic(label)));
        connect(browse, &QPushButton::clicked, this, [this, line] {
            auto *dialog = newFileDialog(this, tr("Select a file"), line->text());
            connect(dialog, &QFileDialog::fileSelected, this, [this, line](const QString &path) {
                line->setText(path);
                normalize();
            });
            dialog->open();
        });
    }
}

void ProfileDialog::showProfile(const Profile &profile)
{
    Ui::ProfileDialog &ui = *m_ui;
    ui.folder->addItems(m_saved.folders());
    ui.folder->completer()->setCaseSensitivity(Qt::CaseSensitive);
    ui.folder->lineEdit()->setAccessibleName(tr("Folder"));
    ui.folder->setCurrentText(profile.folder);
    ui.color->addItem(tr("Automatic"), QString());
    for (const auto &[keyword, name] : Theme::identityColors()) {
        QPixmap swatch(Measures::signWidth(), Measures::signWidth());
        swatch.fill(Theme::identityColor(keyword, palette()));
        ui.color->addItem(swatch, name, keyword);
    }
    if (ui.color->findData(profile.color) < 0) // written into the file by hand
        ui.color->addItem(plainLine(profile.color), profile.color);
    ui.color->setCurrentIndex(ui.color->findData(profile.color));
    if (QAbstractButton *chosen = m_environments.value(int(profile.environment)))
        chosen->setChecked(true);
    ui.name->setText(profile.name);
    ui.quiet->setChecked(profile.isQuiet);
    ui.expectations->setText(profile.expectations);
    ui.address->setText(profile.connection);
    normalize();
    refresh();
}

void ProfileDialog::omitConnect()
{
    delete std::exchange(m_ui->connectButton, nullptr); // its box would show it again
    m_ui->saveButton->setProperty("primary", true);
    m_ui->saveButton->setDefault(true);
}

void ProfileDialog::showTls()
{
    m_ui->tls->setChecked(true);
}

bool ProfileDialog::eventFilter(QObject *watched, QEvent *event)
{
    if (watched == m_ui->form && event->type() == QEvent::LayoutRequest)
        fit();
    return QDialog::eventFilter(watched, event);
}

/// Makes the dialog as high as its content, as far as the screen has room.
void ProfileDialog::fit()
{
    const QRect room = screen()->availableGeometry();
    m_ui->column->itemAt(1)->widget()->updateGeometry();
    layout()->activate(); // or the inner layouts keep their old heights
    const int wide = std::max(width(), layout()->totalMinimumSize().width());
    const int high =
        std::min(layout()->totalHeightForWidth(wide), room.height() - Measures::titleBarHeight);
    // Without a minimum, Wayland restores the first height whenever the focus leaves the dialog.
    setMinimumHeight(std::min(high, parentWidget() ? parentWidget()->height() : high));
    Measures::resizeOnScreen(*this, {wide, high});
}

ConnectionForm ProfileDialog::form() const
{
    ConnectionForm form{
        m_ui->address->text(), {}, m_ui->password->text(), m_ui->passphrase->text()};
    for (const auto &[line, option] : m_options)
        form.options.*option = enteredText(line);
    form.options.readOnly = m_ui->readOnly->isChecked();
    form.saved = m_saved.find(m_formerName).value_or(Profile()).connection;
    return form;
}

Profile ProfileDialog::profile() const
{
    const auto connection = form().connection();
    const QString name = enteredText(m_ui->name);
    const auto chosen = std::ranges::find_if(m_environments, &QAbstractButton::isChecked);
    return {.name = name.isEmpty() ? defaultName() : name,
            .folder = enteredText(m_ui->folder->lineEdit()),
            .color = m_ui->color->currentData().toString(),
            .environment = Environment(chosen - m_environments.begin()), // Unset is the last
            .connection = connection ? connection->toString() : m_ui->address->text(),
            .expectations = enteredText(m_ui->expectations),
            .isQuiet = m_ui->quiet->isChecked()};
}

QString ProfileDialog::defaultName() const
{
    const auto connection = form().connection();
    const QString host = connection ? defaultProfileName(*connection) : QString();
    return host == m_formerName ? host : m_saved.freeName(host);
}

void ProfileDialog::normalize()
{
    ConnectionForm next = form();
    next.normalize();
    if (next.address == m_ui->address->text())
        return;
    const QStringList warnings = m_warnings; // they may be about what the address loses now
    m_ui->address->setText(next.address);
    m_ui->address->setCursorPosition(0);
    m_warnings = warnings;
    for (const auto &[line, option] : std::as_const(m_options))
        line->setText(next.options.*option);
    m_ui->password->setText(next.password);
    m_ui->readOnly->setChecked(next.options.readOnly);
    refresh();
}

/// Reads it only once a secret matters, because the keychain may ask to be unlocked.
void ProfileDialog::readKeychain()
{
    if (m_keychain || (m_ui->user->text().isEmpty() && m_ui->passphrase->text().isEmpty()))
        return;
    if (!Keychain::isBuiltIn()) {
        m_keychain = Error{.detail = tr("This build has no keychain support.")};
        return;
    }
    m_keychain = false;
    Keychain::read(m_formerName, Credentials::Secret::Password)
        | then(this, [this](const Result<QString> &kept) {
              m_keychain = kept ? Result<bool>(!kept->isNull()) : kept.error();
              refresh();
          });
}

/// Shows the first error at its group of fields, and what will become of the secrets.
void ProfileDialog::refresh()
{
    Ui::ProfileDialog &ui = *m_ui;
    using enum ConnectionForm::Part;
    bool isReported = ui.address->text().trimmed().isEmpty();
    for (const auto &[part, message] :
         {std::pair(Address, ui.addressMessage), {Tls, ui.tlsMessage}, {Route, ui.routeMessage}}) {
        if (const auto parsed = form().connection(part);
            !parsed && !std::exchange(isReported, true))
            message->say(Kind::Error, parsed.error().message());
        else if (part == Address && !m_warnings.isEmpty())
            message->say(Kind::Warning, m_warnings.join(u'\n'));
        else
            message->clear();
    }
    ui.nameMessage->clear();
    ui.userMessage->clear();
    ui.name->setPlaceholderText(defaultName().isEmpty() ? tr("optional") : defaultName());
    readKeychain();
    for (const auto &[line, message] :
         {std::pair(ui.password, ui.passwordMessage), {ui.passphrase, ui.passphraseMessage}}) {
        line->setPlaceholderText(tr("Leave blank to use the keychain or be prompted"));
        if (line->text().isEmpty())
            message->clear();
        else if (m_keychain && !*m_keychain)
            message->say(Kind::Warning,
                         tr("This secret can't be saved. %1").arg(m_keychain->error().detail));
        else
            message->say(Kind::Help, tr("Will be saved in the system keychain."));
    }
    showValues();
}

void ProfileDialog::showValues()
{
    Ui::ProfileDialog &ui = *m_ui;
    const ConnectionForm shown = form();
    QStringList more{ui.folder->currentText(),
                     ui.color->currentIndex() > 0 ? ui.color->currentText() : QString(),
                     QFileInfo(ui.expectations->text()).fileName(),
                     ui.quiet->isChecked() ? tr("Quiet") : QString()};
    more.removeAll(QString());
    for (const auto &[fold, values, text] :
         {std::tuple(ui.signIn, ui.signInValues, shown.signInText(m_keychain.value_or(false))),
          {ui.tls, ui.tlsValues, shown.tlsText()},
          {ui.route, ui.routeValues, shown.routeText()},
          {ui.more, ui.moreValues, more.join(tr(", "))}}) {
        values->setText(plainLine(text));
        fold->setAccessibleDescription(values->text());
    }
}

/// Returns whether the connection is valid. If not, leads the user to the error.
bool ProfileDialog::check()
{
    Ui::ProfileDialog &ui = *m_ui;
    normalize();
    const auto connection = form().connection();
    if (const auto address = ConnectionString::parse(ui.address->text()); !address) {
        ui.addressMessage->say(Kind::Error, address.error().message());
        ui.address->setFocus();
    } else if (!connection) {
        (ui.tlsMessage->kind() == Kind::Error ? ui.tls : ui.route)->setChecked(true);
    } else if (connection->user.isEmpty() && !ui.password->text().isEmpty()) {
        ui.signIn->setChecked(true);
        ui.userMessage->say(Kind::Error, tr("Enter the user that this password belongs to."));
        ui.user->setFocus();
    } else {
        return true;
    }
    return false;
}

void ProfileDialog::test()
{
    dropTest();
    if (!check())
        return;
    m_test = new TestDialog(*form().connection(), this, m_typed, m_formerName);
    m_test->setAttribute(Qt::WA_DeleteOnClose, false);
    m_ui->outcome->say(Kind::Help, tr("Testing..."));
    m_ui->detailsButton->show();
    connect(m_ui->detailsButton, &QPushButton::clicked, m_test, &QDialog::open);
    connect(m_test, &TestDialog::tested, this, [this](Kind kind, const QString &summary) {
        m_ui->outcome->say(kind, summary);
        if (kind == Kind::Help)
            m_ui->outcome->setSign(InstanceState::Alive);
        m_ui->testButton->setAccessibleDescription(summary);
        fit();
    });
}

/// A result is only valid for the settings that were tested.
void ProfileDialog::dropTest()
{
    delete std::exchange(m_test, nullptr);
    m_ui->outcome->clear();
    m_ui->detailsButton->hide();
    m_ui->testButton->setAccessibleDescription({});
}

void ProfileDialog::save()
{
    if (!check())
        return;
    m_typed->remember(*form().connection());
    Q_EMIT saveRequested(profile(), {m_ui->password->text(), m_ui->passphrase->text()});
}

void ProfileDialog::fail(const QString &message)
{
    const bool isTaken = profile().name != m_formerName && m_saved.find(profile().name);
    dropTest();
    (isTaken ? m_ui->nameMessage : m_ui->outcome)->say(Kind::Error, message);
    if (isTaken)
        m_ui->name->setFocus();
    fit();
}

void ProfileDialog::reject()
{
    m_given.name = profile().name; // a name alone is not worth a question
    if (profile() == m_given)
        return QDialog::reject();
    confirmDiscard(this, [this] { QDialog::reject(); });
}

} // namespace EtcdRegistry
