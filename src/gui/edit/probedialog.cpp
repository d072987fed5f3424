// SPDX-License-Identifier: MIT
#include "gui/edit/probedialog.h"

#include "gui/edit/instancelist.h"
#include "gui/style/measures.h"
#include "gui/widgets/fieldmessage.h"
#include "model/session/session.h"
#include "model/session/sessionedits.h"

#include <QCheckBox>
#include <QDialogButtonBox>
#include <QFormLayout>
#include <QHostAddress>
#include <QLineEdit>
#include <QPushButton>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

ProbeDialog::ProbeDialog(Session &session, const QList<Instance> &instances, Scope scope,
                         QWidget *parent)
    : QDialog(parent)
    , m_session(session)
    , m_path(new QLineEdit)
    , m_grpc(new QCheckBox(tr("Call the &gRPC health service instead")))
    , m_pathMessage(new FieldMessage(this))
    , m_list(new InstanceList(tr("Result"), instances, session.edits().titles()))
    , m_summary(new FieldMessage(this))
{
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(tr("Check reachability"));
    // Drained instances alone are checked, as before an undrain. They never count as failed.
    const bool skipsDrained = !std::ranges::all_of(instances, &Instance::isDrained);
    for (qsizetype row = 0; row < instances.size(); ++row) {
        if (skipsDrained && instances[row].isDrained) {
            m_list->setRemark(row, tr("Not checked: it gets no traffic"), InstanceState::Drained);
            continue;
        }
        const auto isLocal = [&](EndpointKind kind) {
            return QHostAddress(Probe::targetOf(instances[row], kind).host()).isLoopback();
        };
        if (scope == Scope::Loopback
            && !(isLocal(EndpointKind::First) && isLocal(EndpointKind::Http)
                 && isLocal(EndpointKind::Grpc))) {
            m_list->setRemark(row, tr("The demo checks only loopback addresses."),
                              InstanceState::Unchecked);
            continue;
        }
        m_instances += std::make_shared<const Instance>(instances[row]);
        m_rows += row;
    }
    m_path->setObjectName(u"path"_s);
    m_path->setPlaceholderText(tr("e.g. /healthz"));
    m_pathMessage->setBuddy(m_path);
    m_pathMessage->setHelp(tr("Leave blank to only open a TCP connection. The check runs from this "
                              "machine, or through the connection's proxy or tunnel."));
    m_grpc->setObjectName(u"grpc"_s);
    connect(m_grpc, &QCheckBox::toggled, m_path, &QWidget::setDisabled);
    m_summary->setObjectName(u"outcome"_s);
    auto *form = new QFormLayout;
    form->addRow(tr("HTTP &path"), m_path);
    auto *buttons = new QDialogButtonBox;
    m_check = buttons->addButton(tr("C&heck %1").arg(instancesText(int(m_instances.size()))),
                                 QDialogButtonBox::ActionRole);
    m_check->setObjectName(u"checkButton"_s);
    m_check->setDefault(true);
    m_check->setEnabled(!m_instances.isEmpty());
    m_select = buttons->addButton(tr("&Select the failed"), QDialogButtonBox::ActionRole);
    m_select->setObjectName(u"selectFailedButton"_s);
    m_select->setEnabled(false);
    buttons->addButton(tr("&Close"), QDialogButtonBox::RejectRole);
    auto *layout = new QVBoxLayout(this);
    Measures::fitDialog(*layout);
    layout->addLayout(form);
    layout->addWidget(m_pathMessage);
    layout->addWidget(m_grpc);
    layout->addWidget(m_list, 1);
    layout->addWidget(m_summary);
    layout->addWidget(buttons);
    m_path->setFocus();
    connect(m_check, &QPushButton::clicked, this, &ProbeDialog::start);
    connect(m_select, &QPushButton::clicked, this, [this] {
        accept();
        Q_EMIT selectRequested(m_failed);
    });
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    Measures::resizeOnScreen(
        *this, QSize(Measures::units(800), sizeHint().height() + Measures::units(40)));
}

void ProbeDialog::start()
{
    const bool isGrpc = m_grpc->isChecked();
    const QString path = isGrpc ? QString() : m_path->text().trimmed();
    if (!path.isEmpty() && !CheckMethod::isValidPath(path))
        return m_pathMessage->say(FieldMessage::Kind::Error,
                                  tr("Enter a path that begins with /."));
    m_pathMessage->clear();
    m_lastCheck = {path, isGrpc};
    m_results.clear();
    m_failed.clear();
    m_select->setEnabled(false);
    m_check->setEnabled(false);
    for (const qsizetype row : std::as_const(m_rows))
        m_list->setRemark(row, tr("Checking..."));
    m_probe = new Probe(m_session.connection(), m_instances, path, this);
    m_probe->setGrpc(isGrpc);
    connect(m_probe, &Probe::checked, this, &ProbeDialog::showResult);
    connect(m_probe, &Probe::finished, this, &ProbeDialog::stop);
}

void ProbeDialog::showResult(qsizetype index, const ProbeResult &result)
{
    m_results += result;
    m_list->setRemark(m_rows.at(index), tr("%1: %2").arg(result.verdict(), result.detail),
                      result.reach == Reach::Reachable     ? InstanceState::Alive
                      : result.reach == Reach::Unreachable ? InstanceState::Unreachable
                                                           : InstanceState::Unchecked);
    if (result.reach == Reach::Unreachable && !result.instance->isDrained) {
        if (m_failed.isEmpty())
            m_list->scrollToItem(m_list->topLevelItem(int(m_rows.at(index))));
        m_failed += result.instance->id();
    }
    m_summary->say(FieldMessage::Kind::Help, summary());
}

QString ProbeDialog::summary() const
{
    const auto passed = std::ranges::count(m_results, Reach::Reachable, &ProbeResult::reach);
    const auto failed = std::ranges::count(m_results, Reach::Unreachable, &ProbeResult::reach);
    return (m_lastCheck.isGrpc ? tr("%1 serving, %2 failed, %3 unknown.")
                               : tr("%1 reachable, %2 not reachable, %3 not checked."))
        .arg(passed)
        .arg(failed)
        .arg(m_list->topLevelItemCount() - passed - failed);
}

void ProbeDialog::stop()
{
    if (!m_probe)
        return;
    m_probe->disconnect(this);
    std::exchange(m_probe, nullptr)->deleteLater();
    Reachability &reachability = m_session.edits().reachability();
    reachability.add(m_lastCheck, m_results);
    if (!m_failed.isEmpty() && !reachability.hasResponse())
        m_summary->say(FieldMessage::Kind::Help, summary() + u' ' + Reachability::noResponseText());
    else if (std::ranges::count(m_results, 404, &ProbeResult::httpStatus) > 0)
        m_summary->say(FieldMessage::Kind::Help,
                       summary() + u' ' + tr("HTTP 404 may mean that the path is wrong."));
    m_select->setEnabled(!m_failed.isEmpty());
    m_check->setEnabled(true);
}

void ProbeDialog::done(int result)
{
    stop();
    QDialog::done(result);
}

} // namespace EtcdRegistry
