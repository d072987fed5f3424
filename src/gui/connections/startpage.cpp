// SPDX-License-Identifier: MIT
#include "gui/connections/startpage.h"

#include "base/connectionstring.h"
#include "base/plaintext.h"
#include "doctor/connectiontest.h"
#include "gui/connections/profiledialog.h"
#include "gui/connections/testdialog.h"
#include "gui/style/colors.h"
#include "gui/style/icons.h"
#include "gui/style/measures.h"
#include "gui/widgets/scrollview.h"
#include "model/facts/connectionfacts.h"
#include "ui_startpage.h"

#include <QKeyEvent>

#include <array>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;
using Kind = FieldMessage::Kind;

namespace {

constexpr int adviceRows = 7; ///< kept free, so that nothing below moves while the user types
constexpr int moment = 700;   ///< milliseconds that connecting may take without a word

/// Returns an HTML table of example connections, each a link that fills the field.
QString examplesText(const QPalette &palette)
{
    const std::array<std::pair<QString, QString>, 3> examples{{
        {u"127.0.0.1:2379"_s, StartPage::tr("one node")},
        {u"10.0.0.1:2379,10.0.0.2:2379/shop?refresh=true"_s,
         StartPage::tr("several nodes, one namespace")},
        {u"https://etcd.example.com:2379/?ca=/etc/ssl/ca.pem"_s,
         StartPage::tr("TLS with your own CA")},
    }};
    QString rows;
    for (const auto &[example, meaning] : examples)
        rows += u"<tr><td><a href='%1' style='text-decoration: none'>%1</a></td>"
                "<td style='padding-left: %4px; color: %3'>%2</td></tr>"_s.arg(
                    example.toHtmlEscaped(), meaning.toHtmlEscaped(),
                    Theme::color(Theme::Role::Dim, palette).name(),
                    QString::number(Measures::dialogMargin()));
    return u"<table cellspacing='0' cellpadding='%1'>"_s.arg(Measures::hairGap()) + rows
           + u"</table>"_s;
}

/// A page in a hidden tab must not take the keyboard from the visible one.
void focusIfShown(QWidget *widget)
{
    if (widget->isVisibleTo(widget->window()))
        widget->setFocus();
}

} // namespace

StartPage::StartPage(QWidget *parent)
    : QWidget(parent)
    , m_ui(std::make_unique<Ui::StartPage>())
{
    m_ui->setupUi(this);
    QFont large = m_ui->title->font();
    large.setPointSizeF(large.pointSizeF() * 1.6);
    large.setWeight(QFont::DemiBold);
    m_ui->title->setFont(large);
    QFont strong = m_ui->connectCaption->font();
    strong.setWeight(QFont::DemiBold);
    for (QLabel *caption : {m_ui->connectCaption, m_ui->demoCaption})
        caption->setFont(strong);
    m_ui->logo->setAccessibleName(tr("Logo"));
    Measures::fit(*this);
    auto *content = new QWidget;
    content->setLayout(layout());
    auto *view = new ScrollView(content, 0);
    auto *outer = Measures::withoutGaps(new QVBoxLayout(this));
    outer->addWidget(view);
    m_ui->purpose->setForegroundRole(QPalette::PlaceholderText);
    m_ui->examples->setTextFormat(Qt::RichText);
    m_ui->examples->setWordWrap(true);
    m_ui->understood->setAccessibleName(tr("Parsed connection"));
    showThemedParts();
    m_ui->advice->setFixedHeight(adviceRows * (fontMetrics().height() + 2 * Measures::hairGap()));

    connect(m_ui->connectionField, &QLineEdit::textChanged, this, [this](const QString &text) {
        m_profile = {};
        m_ui->saved->setDraft(text);
        refresh();
    });
    connect(m_ui->saveButton, &QPushButton::clicked, this, [this] { save(typed().trimmed()); });
    connect(m_ui->tlsButton, &QPushButton::clicked, this, [this] {
        const Profile unsaved{.connection = typed().trimmed()};
        m_ui->saved->edit(m_ui->saved->find(m_profile.name).value_or(unsaved))->showTls();
    });
    connect(m_ui->testButton, &QPushButton::clicked, this, [this] {
        if (const auto connection = ConnectionString::parse(typed()))
            (new TestDialog(*connection, window(), m_ui->saved->typedSecrets(), m_profile.name))
                ->open();
    });
    connect(m_ui->saved, &SavedConnections::profileSaved, this, &StartPage::profileSaved);
    connect(m_ui->saved, &SavedConnections::selected, this, &StartPage::choose);
    connect(m_ui->saved, &SavedConnections::recentRemoved, this, &StartPage::recentRemoved);
    connect(m_ui->saved, &SavedConnections::secretReported, this, &StartPage::secretReported);
    connect(m_ui->saved, &SavedConnections::profileRenamed, this, &StartPage::profileRenamed);
    connect(m_ui->saved, &SavedConnections::openRequested, this, &StartPage::requestConnection);
    connect(m_ui->connectionField, &QLineEdit::returnPressed, this, &StartPage::requestConnection);
    connect(m_ui->connectButton, &QPushButton::clicked, this, &StartPage::requestConnection);
    connect(m_ui->cancelButton, &QPushButton::clicked, this, &StartPage::cancelRequested);
    connect(m_ui->demoButton, &QPushButton::clicked, this, &StartPage::requestDemo);
    connect(m_ui->examples, &QLabel::linkActivated, this, [this](const QString &example) {
        m_ui->connectionField->setText(example);
        m_ui->connectionField->setFocus();
    });
    m_patience.setSingleShot(true);
    connect(&m_patience, &QTimer::timeout, this, &StartPage::showSteps);
    setFocusProxy(m_ui->connectionField);
    setBusy(false);
}

StartPage::~StartPage() = default;

void StartPage::setRecent(const QStringList &connections)
{
    m_ui->saved->setRecent(connections);
}

void StartPage::setConnecting(const QString &connection, const Profile &profile)
{
    m_demoAsked = false;
    m_ui->connectionField->setText(connection);
    m_profile = profile; // for another try
    m_ui->outcome->clear();
    setBusy(true);
    m_patience.start(moment);
}

void StartPage::setStartingDemo()
{
    m_demoAsked = true;
    m_ui->outcome->clear();
    setBusy(true);
}

void StartPage::tell(const QString &progress)
{
    m_ui->demoHelp->say(Kind::Help, progress);
}

void StartPage::setDemoSettings(Settings &settings)
{
    m_ui->demoChoice->setSettings(settings);
    m_ui->missingEtcd->setSettings(settings);
    connect(m_ui->demoChoice, &DemoChoice::programRequested, this,
            [this] { m_ui->missingEtcd->ask({}); });
    connect(m_ui->missingEtcd, &MissingEtcd::chosen, this, &StartPage::requestDemo);
}

void StartPage::setBusy(bool busy)
{
    m_busy = busy;
    for (QWidget *part : std::initializer_list<QWidget *>{
             m_ui->connectionField, m_ui->connectButton, m_ui->examples, m_ui->understood,
             m_ui->demoButton, m_ui->demoChoice, m_ui->missingEtcd, m_ui->saved})
        part->setEnabled(!busy);
    m_ui->connectButton->setText(busy && !m_demoAsked ? tr("Connecting...") : tr("Co&nnect"));
    m_ui->demoButton->setText(busy && m_demoAsked ? tr("Starting...")
                                                  : tr("Start a de&mo session"));
    m_ui->tlsButton->hide();
    m_ui->cancelButton->setVisible(busy);
    m_ui->saveButton->setVisible(!busy);
    m_ui->testButton->setVisible(!busy);
    if (busy)
        return focusIfShown(m_ui->cancelButton);
    m_patience.stop();
    m_test.reset();
    m_ui->demoHelp->clear();
    refresh();
}

void StartPage::showSteps()
{
    const auto connection = ConnectionString::parse(m_ui->connectionField->text());
    if (!connection)
        return;
    m_ui->understood->hide(); // the steps take its room
    m_test = std::make_unique<ConnectionTest>(*connection);
    auto done = std::make_shared<QStringList>();
    connect(m_test.get(), &ConnectionTest::began, this, [this, done](ConnectionTest::Step step) {
        m_ui->outcome->say(
            Kind::Help,
            (*done + QStringList{tr("%1...").arg(ConnectionTest::nameOf(step))}).join(u'\n'));
    });
    connect(m_test.get(), &ConnectionTest::stepped, this,
            [this, done](const ConnectionTest::Outcome &outcome) {
                const QString found = outcome.error            ? tr("failed")
                                      : outcome.told.isEmpty() ? tr("yes")
                                                               : outcome.told;
                done->append(
                    tr("%1: %2").arg(ConnectionTest::nameOf(outcome.step), plainLine(found)));
                m_ui->outcome->say(Kind::Help, done->join(u'\n'));
            });
    // After that, connecting itself is as far, or has an error to tell.
    m_test->start(ConnectionTest::Step::Api);
}

void StartPage::setConnected()
{
    setBusy(false);
    m_ui->connectionField->setText({});
    m_ui->saved->typedSecrets()->clear();
    m_ui->missingEtcd->hide();
}

void StartPage::changeEvent(QEvent *event)
{
    QWidget::changeEvent(event);
    if (event->type() == QEvent::StyleChange)
        showThemedParts();
}

/// Escape cancels connecting or, if the page is not busy, leads back to the previous tab.
void StartPage::keyPressEvent(QKeyEvent *event)
{
    if (event->key() != Qt::Key_Escape)
        QWidget::keyPressEvent(event);
    else if (m_busy)
        Q_EMIT cancelRequested();
    else
        Q_EMIT backRequested();
}

void StartPage::showError(const QString &message, bool offersTls)
{
    setBusy(false);
    m_ui->outcome->say(Kind::Error, message);
    m_ui->tlsButton->setVisible(offersTls);
    m_demoAsked ? focusIfShown(m_ui->demoButton) : focusIfShown(m_ui->connectionField);
}

void StartPage::askForEtcd(const QString &message)
{
    m_ui->outcome->clear();
    m_ui->missingEtcd->ask(message);
}

QString StartPage::typed() const
{
    return m_ui->connectionField->text();
}

void StartPage::setTyped(const QString &connection)
{
    m_ui->connectionField->setText(connection);
}

ConnectionString StartPage::withTypedSecrets(const ConnectionString &connection) const
{
    return m_ui->saved->typedSecrets()->completed(connection);
}

void StartPage::refresh()
{
    m_ui->outcome->clear();
    m_ui->tlsButton->hide();
    m_ui->connectionMessage->clear();
    const QString text = m_ui->connectionField->text();
    const auto connection = ConnectionString::parse(text);
    m_ui->saveButton->setEnabled(connection && m_profile.name.isEmpty());
    m_ui->testButton->setEnabled(connection.has_value());
    m_ui->examples->setVisible(!connection);
    m_ui->understood->setVisible(connection.has_value());
    if (text.trimmed().isEmpty())
        return;
    if (!connection) {
        m_ui->connectionMessage->say(Kind::Error, connection.error().message());
        return;
    }
    if (!connection->warnings.isEmpty())
        m_ui->connectionMessage->say(Kind::Warning, connection->warnings.join(u'\n'));
    m_ui->understood->setFacts(connectionFacts(*connection));
}

void StartPage::renameProfile(const QString &formerName, const QString &name)
{
    if (m_profile.name == formerName)
        m_profile.name = name;
}

/// Connect and Test then apply to the row that is selected in the list.
void StartPage::choose(const Profile &profile)
{
    setTyped(profile.connection);
    m_ui->connectionField->setCursorPosition(0);
    m_profile = profile;
    refresh();
}

void StartPage::requestConnection()
{
    if (m_busy)
        return;
    if (!m_profile.name.isEmpty()) { // which may have been edited since it failed
        const Profile profile = m_ui->saved->find(m_profile.name).value_or(m_profile);
        setConnecting(profile.connection, profile);
        return Q_EMIT profileRequested(profile);
    }
    const QString text = m_ui->connectionField->text().trimmed();
    if (const auto connection = ConnectionString::parse(text); !connection) {
        m_ui->connectionMessage->say(Kind::Error, connection.error().message());
        m_ui->connectionField->setFocus();
        return;
    }
    setConnecting(text);
    Q_EMIT connectRequested(text);
}

void StartPage::requestDemo()
{
    setStartingDemo();
    Q_EMIT demoRequested();
}

void StartPage::save(const QString &connection)
{
    m_ui->saved->edit({.connection = connection});
}

void StartPage::showThemedParts()
{
    m_ui->logo->setPixmap(
        Theme::applicationIcon().pixmap(3 * Theme::iconSize(), devicePixelRatio()));
    m_ui->examples->setText(examplesText(palette()));
}

} // namespace EtcdRegistry
