// SPDX-License-Identifier: MIT
#include "gui/browser/joindialog.h"

#include "base/address.h"
#include "base/localaddress.h"
#include "base/plaintext.h"
#include "gui/style/fonts.h"
#include "gui/style/measures.h"
#include "gui/widgets/jsonhighlighter.h"
#include "gui/widgets/mnemonic.h"
#include "gui/widgets/scrollview.h"
#include "gui/widgets/writeguards.h"
#include "layout/layouts.h"
#include "model/base/durationtext.h"
#include "model/join/joinlike.h"
#include "ui_joindialog.h"

#include <QAction>
#include <QClipboard>
#include <QCompleter>
#include <QGuiApplication>
#include <QPushButton>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;
using Kind = FieldMessage::Kind;

JoinDialog::JoinDialog(const ConnectionString &connection, QWidget *parent)
    : QDialog(parent)
    , m_ui(std::make_unique<Ui::JoinDialog>())
    , m_connection(connection)
    , m_inputs(JoinInputs::of(connection))
{
    m_ui->setupUi(this);
    for (QLabel *label : m_ui->form->findChildren<QLabel *>(Qt::FindDirectChildrenOnly)) {
        if (!label->buddy() || qobject_cast<FieldMessage *>(label))
            continue;
        label->setMinimumHeight(m_ui->name->sizeHint().height()); // level with its field
        label->setForegroundRole(QPalette::PlaceholderText);
        // Qt finds only the label that has the same parent as a field.
        label->buddy()->setAccessibleName(withoutMnemonic(label->text()));
    }
    connect(m_ui->registry, &QComboBox::activated, this, &JoinDialog::selectRegistry);
    Measures::fit(*this);
    const int needed = m_ui->form->layout()->minimumSize().width(); // by the language
    m_ui->form->setMaximumWidth(std::max(m_ui->form->maximumWidth(), needed));
    m_ui->form->setMinimumWidth(std::max(m_ui->form->minimumWidth(), needed));
    auto *view = new ScrollView(m_ui->columns, 0);
    m_ui->outer->insertWidget(1, view, 1);
    m_ui->footer->setAlignment(m_ui->buttons, Qt::AlignRight);
    setAttribute(Qt::WA_DeleteOnClose);
    m_joinButton = m_ui->buttons->addButton(QString(), QDialogButtonBox::AcceptRole);
    m_joinButton->setDefault(true);
    m_takeOver = m_ui->buttons->addButton(tr("Ta&ke over"), QDialogButtonBox::ActionRole);
    m_elsewhere = m_ui->buttons->addButton(QString(), QDialogButtonBox::ActionRole);
    connect(m_takeOver, &QPushButton::clicked, this, [this] { join(true); });
    connect(m_elsewhere, &QPushButton::clicked, this, &JoinDialog::joinElsewhere);
    auto *cancel = m_ui->buttons->button(QDialogButtonBox::Cancel);
    cancel->setText(tr("&Cancel"));
    m_ui->hostname->setPlaceholderText(tr("default: %1").arg(localAddress()));
    m_ui->protocol->setCompleter(
        new QCompleter(QStringList{u"http"_s, u"https"_s, u"grpc"_s, u"tcp"_s}, this));
    m_ui->document->setPlaceholderText(tr("One per line, e.g. version=2.4.1"));
    m_ui->document->setFont(Theme::documentFont());
    // It then asks for four lines. The default of 192 pixels would make the form scroll.
    m_ui->document->setSizeAdjustPolicy(QAbstractScrollArea::AdjustToContentsOnFirstShow);
    m_ui->key->setFont(Theme::documentFont());
    m_ui->key->setForegroundRole(QPalette::PlaceholderText);
    m_ui->key->setMinimumHeight(m_ui->name->sizeHint().height()); // level with the first field
    m_ui->key->addAction(tr("&Copy key"), this, [this] {
        if (m_plan.record)
            QGuiApplication::clipboard()->setText(clipboardValue(m_plan.record->key));
    });
    new JsonHighlighter(m_ui->document);

    JoinForm form;
    form.nameSpace = connection.nameSpace;
    form.ttl = secondsText(connection.ttl);
    if (connection.heartbeat != connection.ttl / 2)
        form.heartbeat = secondsText(connection.heartbeat);
    setForm(form);
    m_given = form;

    for (QLineEdit *edit :
         {m_ui->nameSpace, m_ui->hostname, m_ui->port, m_ui->protocol, m_ui->ttl, m_ui->heartbeat})
        connect(edit, &QLineEdit::textChanged, this, &JoinDialog::refresh);
    connect(m_ui->name, &QLineEdit::textChanged, this, [this] {
        m_nameDue = true;
        refresh();
    });
    connect(m_ui->document, &QPlainTextEdit::textChanged, this, &JoinDialog::refresh);
    connect(m_ui->count, &QSpinBox::valueChanged, this, &JoinDialog::refresh);
    connect(m_ui->rejoins, &QCheckBox::toggled, this, &JoinDialog::refresh);
    connect(m_ui->leftInPlace, &QCheckBox::toggled, this, &JoinDialog::refresh);
    for (QLineEdit *field : {m_ui->hostname, m_ui->port}) {
        connect(field, &QLineEdit::editingFinished, this, [this, field] { spreadAddress(field); });
        connect(field, &QLineEdit::textEdited, this, [this, field](const QString &text) {
            if (text.trimmed() == QGuiApplication::clipboard()->text().trimmed()) // it was pasted
                spreadAddress(field);
        });
    }
    connect(m_ui->options, &QToolButton::toggled, this, [this, view] {
        showInputs();
        m_ui->form->layout()->activate();
        if (const int missing = m_ui->form->minimumSizeHint().height() - view->height();
            missing > 0)
            Measures::resizeOnScreen(*this, size() + QSize(0, missing + Measures::rowHeight()));
    });
    connect(m_joinButton, &QPushButton::clicked, this, [this] { join(); });
    connect(cancel, &QPushButton::clicked, this, &JoinDialog::discard);
    showInputs();
    refresh();
}

JoinDialog::~JoinDialog() = default;

static RegistryId registryNamedBy(const ConnectionString &connection)
{
    return layoutOf(connection).id(connection.api.value_or(Api::V3));
}

void JoinDialog::addRegistry(const QString &title, const ConnectionString &connection)
{
    m_registries.append(connection);
    m_ui->registry->addItem(title);
    if (registryNamedBy(connection) == registry())
        m_ui->registry->setCurrentIndex(m_ui->registry->count() - 1);
    showInputs();
}

RegistryId JoinDialog::registry() const
{
    return registryNamedBy(m_connection);
}

/// Fields that the user has not changed take the defaults of the new registry.
void JoinDialog::selectRegistry(int index)
{
    if (registryNamedBy(m_registries.at(index)) == registry())
        return;
    m_connection = m_registries.at(index);
    m_inputs = JoinInputs::of(m_connection);
    showInputs();
    m_joined.clear();
    const auto reset = [](QLineEdit *field, QString &given, const QString &value) {
        if (field->text() == std::exchange(given, value))
            field->setText(value);
    };
    reset(m_ui->nameSpace, m_given.nameSpace, m_connection.nameSpace);
    reset(m_ui->ttl, m_given.ttl, secondsText(m_connection.ttl));
    reset(m_ui->heartbeat, m_given.heartbeat, {});
    refresh();
}

void JoinDialog::setTemplate(const Service &service, int port)
{
    start(formOf(service), port);
}

void JoinDialog::continueFrom(const Service &previous, int port)
{
    const JoinForm earlier = formOf(previous);
    JoinForm next = form();
    next.hostname = earlier.hostname;
    next.protocol = earlier.protocol;
    next.document = earlier.document;
    start(next, port);
}

void JoinDialog::start(JoinForm form, int port)
{
    if (port > 0)
        form.port = QString::number(port);
    form.document = asFieldLines(form.document, m_connection);
    setForm(form);
    m_given = form;
    QLineEdit *next = form.name.isEmpty() ? m_ui->name : m_ui->port;
    next->setFocus();
    next->selectAll();
}

void JoinDialog::setCluster(const QString &title)
{
    m_cluster = title;
    showHeadline();
}

void JoinDialog::showHeadline()
{
    const int count = m_ui->count->value();
    m_ui->headline->setText(m_cluster.isEmpty() ? windowTitle()
                            : count == 1
                                ? tr("Register an instance on %1").arg(m_cluster)
                                : tr("Register %1 on %2").arg(instancesText(count), m_cluster));
}

/// Not QFormLayout::setRowVisible(), which corrupts the heap in Qt 6.4.
void JoinDialog::showInputs()
{
    const auto show = [](const QWidgetList &row, bool isShown) {
        for (QWidget *widget : row)
            widget->setVisible(isShown);
    };
    const bool isOpen = m_ui->options->isChecked();
    show({m_ui->registryLabel, m_ui->registry}, m_registries.size() > 1);
    show({m_ui->nameSpaceLabel, m_ui->nameSpaceRow}, m_inputs.nameSpace);
    show({m_ui->documentLabel, m_ui->document}, m_inputs.fields);
    show({m_ui->protocolLabel, m_ui->protocolRow}, isOpen && m_inputs.protocol);
    show({m_ui->ttlLabel, m_ui->ttlRow, m_ui->heartbeatLabel, m_ui->heartbeatRow, m_ui->countLabel,
          m_ui->countRow, m_ui->rejoins, m_ui->leftInPlace},
         isOpen);
}

void JoinDialog::spreadAddress(QLineEdit *field)
{
    const Address address = Address::split(field->text().trimmed());
    if (!address.isSplittable())
        return;
    m_ui->hostname->setText(address.host);
    if (!address.port.isEmpty() || field == m_ui->port)
        m_ui->port->setText(address.port);
    if (!address.protocol.isEmpty())
        m_ui->protocol->setText(address.protocol);
}

void JoinDialog::setProduction(bool isProduction)
{
    if (std::exchange(m_isProduction, isProduction) != isProduction)
        refresh();
}

void JoinDialog::reject()
{
    if (m_busy || !form().isWorthKeeping(m_given))
        return discard();
    confirmDiscard(this, [this] { discard(); });
}

void JoinDialog::discard()
{
    // A join under way can't be called back, and its failure has to be shown somewhere.
    if (!m_busy)
        QDialog::reject();
}

void JoinDialog::joined(int done, int of)
{
    m_done = done;
    if (done == of)
        accept();
    else
        showButtons();
}

void JoinDialog::failed(const QString &message)
{
    m_joined += m_asked.first(m_done);
    m_ui->outcome->say(
        Kind::Error,
        m_asked.size() > 1
            ? tr("Registered %1 of %2. %3").arg(m_done).arg(m_asked.size()).arg(message)
            : message);
    setBusy(false);
    m_joinButton->setFocus();
}

void JoinDialog::taken(const QString &message, int freePort)
{
    failed(message);
    m_freePort = freePort;
    m_takeOver->show();
    m_elsewhere->setVisible(freePort > 0);
    m_elsewhere->setText(tr("Join on &port %1").arg(freePort));
    if (freePort > 0) // never Take over, which another Enter would press
        m_elsewhere->setFocus();
}

void JoinDialog::joinElsewhere()
{
    const auto left = int(missing().size()); // by the form as it is: the others stay where they are
    m_ui->port->setText(QString::number(m_freePort));
    m_ui->count->setValue(left);
    join();
}

JoinForm JoinDialog::form() const
{
    return {.name = m_ui->name->text(),
            .nameSpace = m_inputs.nameSpace ? m_ui->nameSpace->text() : QString(),
            .hostname = m_ui->hostname->text(),
            .port = m_ui->port->text(),
            .protocol = m_inputs.protocol ? m_ui->protocol->text() : QString(),
            .ttl = m_ui->ttl->text(),
            .heartbeat = m_ui->heartbeat->text(),
            .document = m_inputs.fields ? m_ui->document->toPlainText() : QString(),
            .count = m_ui->count->value(),
            .rejoins = m_ui->rejoins->isChecked(),
            .isLeftInPlace = leavesInPlace()};
}

bool JoinDialog::leavesInPlace() const
{
    return m_ui->leftInPlace->isChecked();
}

void JoinDialog::setForm(const JoinForm &form)
{
    m_ui->name->setText(form.name);
    m_ui->name->selectAll(); // what is typed replaces it
    m_ui->nameSpace->setText(form.nameSpace);
    m_ui->hostname->setText(form.hostname);
    m_ui->port->setText(form.port);
    m_ui->protocol->setText(form.protocol);
    m_ui->ttl->setText(form.ttl);
    m_ui->heartbeat->setText(form.heartbeat);
    m_ui->document->setPlainText(form.document);
    m_ui->count->setValue(form.count);
    m_ui->rejoins->setChecked(form.rejoins);
}

QList<std::pair<JoinPlan::Field, FieldMessage *>> JoinDialog::messages() const
{
    using Field = JoinPlan::Field;
    return {{Field::Name, m_ui->nameMessage},           {Field::NameSpace, m_ui->nameSpaceMessage},
            {Field::Hostname, m_ui->hostnameMessage},   {Field::Port, m_ui->portMessage},
            {Field::Protocol, m_ui->protocolMessage},   {Field::Ttl, m_ui->ttlMessage},
            {Field::Heartbeat, m_ui->heartbeatMessage}, {Field::Count, m_ui->countMessage},
            {Field::Document, m_ui->documentMessage}};
}

void JoinDialog::refresh()
{
    const LayoutDescription *layout = descriptionOf(m_connection);
    m_ui->protocol->setPlaceholderText(layout ? layout->usualProtocol() : u"http"_s);
    m_plan = JoinPlan::make(form(), m_connection);
    m_plan.review(m_connection, m_registered, m_isProduction);
    m_ui->heartbeat->setEnabled(!leavesInPlace());
    m_ui->rejoins->setEnabled(!leavesInPlace());
    m_ui->ttl->setPlaceholderText(leavesInPlace() ? tr("none") : QString());
    m_takeOver->hide(); // both buttons are about the key before this change
    m_elsewhere->hide();
    const JoinForm typed = form();
    const QString upkeep = typed.isLeftInPlace ? tr("written once") : tr("kept alive by this app");
    m_ui->optionsSummary->setHelp(
        typed.ttl.trimmed().isEmpty()
            ? tr("%1, no TTL, %2").arg(instancesText(typed.count), upkeep)
            : tr("%1, TTL %2, %3")
                  .arg(instancesText(typed.count),
                       m_plan.services.isEmpty() ? durationText(m_plan.longestHeartbeat * 2)
                                                 : durationText(m_plan.services.constFirst().ttl),
                       upkeep));
    m_ui->consequence->setHelp(m_plan.record
                                   ? tr("Clients of %1 will send traffic to this address.")
                                         .arg(plainText(typed.name.trimmed(), 40))
                                   : QString());
    for (const auto &[field, message] : messages()) { // a remark is never folded away
        if (m_plan.remarks.contains(field) && field >= JoinPlan::Field::Protocol
            && field != JoinPlan::Field::Document)
            m_ui->options->setChecked(true);
    }
    showHeadline();
    showRemarks();
    showPreview();
    showButtons();
}

void JoinDialog::showRemarks()
{
    for (const auto &[field, message] : messages()) {
        const auto remark = m_plan.remarks.constFind(field);
        if (remark == m_plan.remarks.constEnd() || (field == JoinPlan::Field::Name && !m_nameDue))
            message->clear();
        else
            message->say(remark->error ? Kind::Error : Kind::Warning, remark->text);
    }
    m_ui->heartbeat->setPlaceholderText(secondsText(m_plan.longestHeartbeat));
}

void JoinDialog::showPreview()
{
    if (!m_plan.record) {
        m_ui->key->setText(tr("A preview of the key appears here."));
        m_ui->documentView->setDocument({});
        m_ui->others->clear();
        return;
    }
    m_ui->key->setText(plainText(m_plan.record->key, longestTip, Secrets::Shown));
    m_ui->documentView->updateDocument({m_plan.record->value, Secrets::Shown},
                                       DocumentEdit::Marks::None);

    const auto more = m_plan.services.size() - 1;
    const LayoutDescription *layout = descriptionOf(m_connection);
    if (more <= 0)
        m_ui->others->say(Kind::Help,
                          layout ? LayoutDescription::translated(layout->hazard) : QString());
    else if (const int port = m_plan.services.first().port; more == 1)
        m_ui->others->say(Kind::Help, tr("and 1 more on port %1").arg(port + 1));
    else
        m_ui->others->say(
            Kind::Help,
            tr("and %n more on ports %1-%2", nullptr, int(more)).arg(port + 1).arg(port + more));
}

void JoinDialog::setBusy(bool busy)
{
    m_busy = busy;
    m_ui->form->setEnabled(!busy);
    m_ui->buttons->setEnabled(!busy);
    showButtons();
}

void JoinDialog::showButtons()
{
    if (m_busy) {
        m_joinButton->setText(m_asked.size() > 1
                                  ? tr("Joining (%1 of %2)...").arg(m_done + 1).arg(m_asked.size())
                                  : tr("Joining..."));
        return;
    }
    // With an error in the form nothing is planned, and the button shows the number in the form.
    const auto count = m_plan.services.isEmpty() ? m_ui->count->value() : missing().size();
    m_joinButton->setText(count == 1 ? tr("&Join")
                                     : tr("&Join (%1)").arg(instancesText(int(count))));
    m_joinButton->setEnabled(count > 0);
}

void JoinDialog::join(bool takeOver)
{
    spreadAddress(m_ui->hostname);
    m_nameDue = true;
    showRemarks();
    for (const auto &[field, message] : messages()) {
        if (m_plan.remarks.value(field, {false, {}}).error) {
            message->buddy()->setFocus(Qt::OtherFocusReason);
            return;
        }
    }
    if (const QByteArray value = m_plan.record ? m_plan.record->value : QByteArray();
        value != m_allowedMask && gainsMask({}, value))
        return confirmMask(this, [this, value, takeOver] {
            m_allowedMask = value;
            join(takeOver);
        });
    m_asked = missing();
    m_done = 0;
    m_ui->outcome->clear();
    m_takeOver->hide();
    m_elsewhere->hide();
    setBusy(true);
    Q_EMIT joinRequested(m_asked, takeOver);
}

QList<Service> JoinDialog::missing() const
{
    QList<Service> services = m_plan.services;
    services.removeIf([this](const Service &service) { return m_joined.contains(service); });
    return services;
}

} // namespace EtcdRegistry
