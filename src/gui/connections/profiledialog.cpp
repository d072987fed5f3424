// SPDX-License-Identifier: MIT
#include "gui/connections/profiledialog.h"

#include "gui/style/colors.h"
#include "gui/style/measures.h"
#include "gui/widgets/fieldmessage.h"
#include "gui/widgets/mnemonic.h"
#include "gui/widgets/scrollview.h"
#include "gui/widgets/writeguards.h"
#include "model/connections/keychain.h"

#include <QCheckBox>
#include <QComboBox>
#include <QDialogButtonBox>
#include <QFileDialog>
#include <QFormLayout>
#include <QLineEdit>
#include <QPushButton>
#include <QScreen>
#include <QToolButton>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;
using Kind = FieldMessage::Kind;

ProfileDialog::ProfileDialog(const Profile &profile, const QStringList &folders, QWidget *parent)
    : QDialog(parent)
    , m_form(new QFormLayout(new QWidget))
    , m_outcome(new FieldMessage)
{
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(tr("Saved connection"));
    m_form->setFieldGrowthPolicy(QFormLayout::AllNonFixedFieldsGrow);
    m_form->setLabelAlignment(Qt::AlignLeft | Qt::AlignVCenter);
    m_form->setHorizontalSpacing(Measures::gap());
    m_form->setVerticalSpacing(Measures::narrowGap());
    addMain(profile, folders);
    addOptions();

    auto *buttons = new QDialogButtonBox;
    QPushButton *test = buttons->addButton(tr("&Test connection"), QDialogButtonBox::ActionRole);
    QPushButton *cancel = buttons->addButton(tr("&Cancel"), QDialogButtonBox::RejectRole);
    QPushButton *save = buttons->addButton(tr("&Save"), QDialogButtonBox::ActionRole);
    connect(test, &QPushButton::clicked, this, &ProfileDialog::test);
    connect(cancel, &QPushButton::clicked, this, &QDialog::reject);
    connect(save, &QPushButton::clicked, this, &ProfileDialog::save);

    auto *layout = new QVBoxLayout(this);
    Measures::fitDialog(*layout);
    m_form->setContentsMargins({});
    auto *view = new ScrollView(m_form->parentWidget(), 80);
    view->setFocusPolicy(Qt::NoFocus); // it follows the focus of its fields
    layout->addWidget(view);
    layout->addWidget(m_outcome);
    layout->addWidget(buttons);
    save->setDefault(true); // only works once the button is in the dialog
    readConnection();
    takeSecretsApart();
    Measures::resizeOnScreen(*this, layout->totalSizeHint());
    m_given = this->profile();
    m_name->setFocus();
}

QLineEdit *ProfileDialog::addLine(const QString &label, const QString &placeholder)
{
    auto *line = new QLineEdit;
    line->setPlaceholderText(placeholder);
    m_form->addRow(label, line);
    return line;
}

void ProfileDialog::addMain(const Profile &profile, const QStringList &folders)
{
    m_name = addLine(tr("Na&me"), tr("e.g. prod-eu"));
    m_name->setText(profile.name);
    m_folder = new QComboBox;
    m_folder->setEditable(true);
    m_folder->addItems(folders);
    m_folder->setCurrentText(profile.folder);
    m_folder->lineEdit()->setPlaceholderText(tr("none"));
    m_folder->lineEdit()->setAccessibleName(tr("Folder"));
    m_form->addRow(tr("&Folder"), m_folder);
    m_environment = new QComboBox;
    for (const Environment environment : allEnvironments())
        m_environment->addItem(nameOf(environment), int(environment));
    m_environment->setCurrentIndex(m_environment->findData(int(profile.environment)));
    m_form->addRow(tr("&Environment"), m_environment);
    m_color = new QComboBox;
    m_color->addItem(tr("Automatic"), QString());
    for (const auto &[keyword, name] : Theme::identityColors()) {
        QPixmap swatch(Measures::signWidth(), Measures::signWidth());
        swatch.fill(Theme::identityColor(keyword, palette()));
        m_color->addItem(swatch, name, keyword);
    }
    m_color->setCurrentIndex(std::max(0, m_color->findData(profile.color)));
    m_form->addRow(tr("C&olour"), m_color);

    m_connection =
        addLine(tr("Co&nnection"), tr("e.g. %1").arg("10.0.0.1:2379,10.0.0.2:2379/shop"_L1));
    m_connection->setText(profile.connection);
    m_connection->setCursorPosition(0); // the hosts are what tells it from others
    m_message = new FieldMessage;
    m_message->setBuddy(m_connection);
    m_form->addRow({}, m_message);
    connect(m_connection, &QLineEdit::textEdited, this, &ProfileDialog::readConnection);
    connect(m_connection, &QLineEdit::editingFinished, this, &ProfileDialog::takeSecretsApart);
    m_readOnly = new QCheckBox(tr("&Read-only: block all changes from this app"));
    m_form->addRow({}, m_readOnly);
    connect(m_readOnly, &QCheckBox::clicked, this, [this](bool on) {
        change([on](ConnectionString &connection) { connection.readOnly = on; });
    });
    m_quiet = new QCheckBox(tr("&Quiet: raise no alarms for stops and restarts"));
    m_quiet->setChecked(profile.isQuiet);
    m_form->addRow({}, m_quiet);
    m_expectations = addFile(tr("Expected services fi&le"));
    m_expectations->setObjectName(u"expectations"_s);
    m_expectations->setText(profile.expectations);
}

QLineEdit *ProfileDialog::addOption(const QString &label, QString ConnectionString::*option,
                                    const QString &placeholder)
{
    QLineEdit *line = addLine(label, placeholder);
    m_options.append({line, option});
    connect(line, &QLineEdit::textEdited, this, [this, option](const QString &text) {
        change([&](ConnectionString &connection) { connection.*option = text.trimmed(); });
    });
    return line;
}

QLineEdit *ProfileDialog::addFile(const QString &label, QString ConnectionString::*option)
{
    QLineEdit *line = option ? addOption(label, option) : addLine(label, tr("none"));
    auto *browse = new QPushButton(tr("Browse..."));
    browse->setProperty("small", true);
    browse->setAccessibleName(tr("Browse for %1").arg(withoutMnemonic(label)));
    auto *row = new QHBoxLayout;
    row->setSpacing(Measures::narrowGap());
    m_form->removeWidget(line);
    row->addWidget(line, 1);
    row->addWidget(browse);
    m_form->setLayout(m_form->rowCount() - 1, QFormLayout::FieldRole, row);
    connect(browse, &QPushButton::clicked, this, [this, line, option] {
        auto *dialog = new QFileDialog(this, tr("Select a file"), line->text());
        dialog->setAttribute(Qt::WA_DeleteOnClose);
        connect(dialog, &QFileDialog::fileSelected, this, [=, this](const QString &path) {
            line->setText(path);
            if (option)
                change([&](ConnectionString &connection) { connection.*option = path; });
        });
        dialog->open();
    });
    return line;
}

void ProfileDialog::addSection(const QString &title, const std::function<void()> &addRows)
{
    auto *heading = new QToolButton;
    heading->setText(title);
    heading->setCheckable(true);
    heading->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    m_form->addRow(heading);
    QWidget *page = m_form->parentWidget();
    const int firstRow = m_form->rowCount();
    const qsizetype firstLine = page->findChildren<QLineEdit *>().size();
    addRows();
    const QList<QLineEdit *> lines = page->findChildren<QLineEdit *>().mid(firstLine);
    const auto fold = [=, this, endRow = m_form->rowCount()] {
        if (!std::ranges::all_of(lines, &QString::isEmpty, &QLineEdit::text))
            heading->setChecked(true);
        heading->setArrowType(heading->isChecked() ? Qt::DownArrow : Qt::RightArrow);
        for (int row = firstRow; row < endRow; ++row)
            m_form->setRowVisible(row, heading->isChecked());
    };
    fold();
    for (const QLineEdit *line : lines)
        connect(line, &QLineEdit::textChanged, this, fold);
    connect(heading, &QToolButton::toggled, this, [this, fold] {
        fold();
        layout()->itemAt(0)->widget()->updateGeometry(); // the scroll view
        if (isVisible()) { // it grows as far as the screen's edge, and then scrolls
            const int room = screen()->availableGeometry().bottom() - geometry().top();
            resize(width(), std::min(room, layout()->totalSizeHint().height()));
        }
    });
}

void ProfileDialog::addOptions()
{
    const QString kept = Keychain::isBuiltIn()
                             ? tr("Leave blank to use the keychain or be prompted")
                             : tr("Prompted for in each session");
    addSection(tr("Authentication"), [&] {
        addOption(tr("&User"), &ConnectionString::user, tr("none"));
        m_password = addLine(tr("Pass&word"), kept);
    });
    addSection(tr("TLS certificates"), [&] {
        addFile(tr("C&A certificate"), &ConnectionString::caFile);
        addFile(tr("Client cert&ificate"), &ConnectionString::certFile);
        addFile(tr("Client &key"), &ConnectionString::keyFile);
        m_passphrase = addLine(tr("Key &passphrase"), kept);
        addOption(tr("TLS ser&ver name"), &ConnectionString::serverName, tr("defaults to host"));
    });
    for (QLineEdit *secret : {m_password, m_passphrase}) {
        secret->setEchoMode(QLineEdit::Password);
        secret->setEnabled(Keychain::isBuiltIn());
    }
    addSection(tr("Proxy or tunnel"), [this] {
        addOption(tr("Pro&xy"), &ConnectionString::proxy,
                  tr("e.g. %1").arg("socks5://127.0.0.1:1080"_L1));
        addOption(tr("SS&H tunnel"), &ConnectionString::tunnel, tr("e.g. ops@bastion"));
    });
    addSection(tr("Kubernetes"), [this] {
        auto *help = new FieldMessage;
        help->setHelp(tr("Runs kubectl port-forward. Needs one host above."));
        m_form->addRow({}, help);
        addOption(tr("Ku&beconfig context"), &ConnectionString::kubeContext, tr("none"));
        addOption(tr("Namespace"), &ConnectionString::kubeNamespace, tr("e.g. default"));
        addOption(tr("Service or po&d"), &ConnectionString::kubeTarget,
                  tr("e.g. svc/etcd or pod/etcd-0"));
    });
}

/// Shows what the user has typed as the connection in the fields below it. They are disabled while
/// it makes no sense.
void ProfileDialog::readConnection()
{
    const auto connection = ConnectionString::parse(m_connection->text());
    if (connection)
        m_parsed = *connection;
    tellFaults();
    m_readOnly->setEnabled(connection.has_value());
    m_readOnly->setChecked(m_parsed.readOnly);
    for (const auto &[line, option] : std::as_const(m_options)) {
        line->setEnabled(connection.has_value());
        line->setText(m_parsed.*option);
    }
}

void ProfileDialog::tellFaults()
{
    const auto connection = ConnectionString::parse(m_connection->text());
    if (!connection)
        m_message->say(Kind::Error, connection.error().message());
    else if (!connection->warnings.isEmpty())
        m_message->say(Kind::Warning, connection->warnings.join(u'\n'));
    else
        m_message->clear();
}

/// Changes the connection by one of the fields below it. Until several of them fit together, as a
/// certificate and its key, the message says what is missing.
void ProfileDialog::change(const std::function<void(ConnectionString &)> &how)
{
    how(m_parsed);
    // Certificates mean https, as they do in a connection string without a protocol.
    const bool isTls = !m_parsed.caFile.isEmpty() || !m_parsed.certFile.isEmpty();
    for (QUrl &endpoint : m_parsed.endpoints) {
        if (isTls)
            endpoint.setScheme(isUnixSocket(endpoint) ? u"unixs"_s : u"https"_s);
    }
    m_connection->setText(m_parsed.toString());
    tellFaults();
}

/// A password that was typed as a part of the connection string goes to its own field, where nobody
/// reads it.
void ProfileDialog::takeSecretsApart()
{
    if (!m_parsed.credentials || !ConnectionString::parse(m_connection->text()))
        return; // what can't be read was typed after what was parsed last, and stays as it is
    m_password->setText(*m_parsed.credentials->ask(Credentials::Secret::Password).result());
    m_parsed.credentials.reset();
    m_connection->setText(m_parsed.toString());
}

Profile ProfileDialog::profile() const
{
    const auto connection = ConnectionString::parse(m_connection->text());
    return {.name = m_name->text().trimmed(),
            .folder = m_folder->currentText().trimmed(),
            .color = m_color->currentData().toString(),
            .environment = Environment(m_environment->currentData().toInt()),
            .connection = connection ? connection->toString() : m_connection->text(),
            .expectations = m_expectations->text().trimmed(),
            .isQuiet = m_quiet->isChecked()};
}

void ProfileDialog::test()
{
    takeSecretsApart();
    auto connection = ConnectionString::parse(m_connection->text());
    if (!connection)
        return m_connection->setFocus();
    ConnectionString tested = *connection;
    if (!m_password->text().isEmpty() || !m_passphrase->text().isEmpty())
        tested.credentials =
            std::make_shared<KnownSecrets>(m_password->text(), m_passphrase->text());
    Q_EMIT testRequested(tested);
}

void ProfileDialog::save()
{
    takeSecretsApart();
    const Profile profile = this->profile();
    if (profile.name.isEmpty()) {
        m_name->setFocus();
        return fail(tr("Enter a name for the connection."));
    }
    if (!ConnectionString::parse(profile.connection)) {
        m_connection->setFocus();
        return;
    }
    const auto typed = [](const QLineEdit *line) {
        return line->text().isEmpty() ? QString() : line->text();
    };
    Q_EMIT saveRequested(profile, {typed(m_password), typed(m_passphrase)});
}

void ProfileDialog::fail(const QString &message)
{
    m_outcome->say(Kind::Error, message);
}

void ProfileDialog::reject()
{
    m_given.name = profile().name; // a name alone is not worth a question
    if (profile() == m_given)
        return QDialog::reject();
    confirmDiscard(this, [this] { QDialog::reject(); });
}

} // namespace EtcdRegistry
