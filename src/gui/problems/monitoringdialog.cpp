// SPDX-License-Identifier: MIT
#include "gui/problems/monitoringdialog.h"

#include "base/plaintext.h"
#include "gui/style/measures.h"
#include "model/base/shellword.h"
#include "model/health/expectedservices.h"
#include "model/rows/servicestate.h"
#include "ui_monitoringdialog.h"

#include <QButtonGroup>
#include <QPushButton>

namespace EtcdRegistry {

static bool hasSetting(const ServiceCounts &service, const Expectation &expectation)
{
    return service.expectation.minimum == expectation.minimum
           && service.expectation.isOptional == expectation.isOptional;
}

MonitoringDialog::MonitoringDialog(QList<ServiceCounts> services, QList<ServiceId> patterns,
                                   const QString &names, const QString &cluster, QWidget *parent)
    : QDialog(parent)
    , m_ui(std::make_unique<Ui::MonitoringDialog>())
    , m_services(std::move(services))
    , m_patterns(std::move(patterns))
{
    m_ui->setupUi(this);
    Measures::fit(*this);
    setAttribute(Qt::WA_DeleteOnClose);
    m_ui->headline->setText(tr("Monitoring of %1 on %2").arg(names, cluster));
    m_ui->standardHelp->setHelp(tr("Losing instances raises an alarm or a question."));
    m_ui->requiredHelp->setHelp(tr("Having fewer instances in traffic always raises an alarm."));
    m_ui->optionalHelp->setHelp(tr("For jobs: being absent raises no alarm."));
    m_ui->buttons->button(QDialogButtonBox::Save)->setText(tr("&Save"));
    m_ui->buttons->button(QDialogButtonBox::Cancel)->setText(tr("&Cancel"));

    int proposal = Expectation::maxMinimum; // that every service has reached
    for (const ServiceCounts &each : std::as_const(m_services)) {
        const int usual = each.inTraffic - each.oursInTraffic + each.lost;
        proposal =
            std::min(proposal, each.expectation.minimum > 0 ? each.expectation.minimum : usual);
    }
    m_ui->minimum->setRange(1, Expectation::maxMinimum);
    m_ui->minimum->setValue(proposal);
    const Expectation first = m_services.constFirst().expectation;
    if (std::ranges::all_of(m_services, [&](const auto &each) { return hasSetting(each, first); }))
        propose(first.minimum > 0  ? Setting::MustRun
                : first.isOptional ? Setting::ComesAndGoes
                                   : Setting::Default);

    auto *choices = new QButtonGroup(this);
    for (QRadioButton *choice : {m_ui->standard, m_ui->required, m_ui->optional})
        choices->addButton(choice);
    connect(choices, &QButtonGroup::buttonToggled, this, &MonitoringDialog::showEffect);
    connect(m_ui->minimum, &QSpinBox::valueChanged, this, [this] {
        m_ui->required->setChecked(true);
        showEffect();
    });
    connect(m_ui->buttons, &QDialogButtonBox::accepted, this, &QDialog::accept);
    connect(m_ui->buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    showEffect();
}

MonitoringDialog::~MonitoringDialog() = default;

void MonitoringDialog::propose(Setting setting)
{
    QRadioButton *choice = setting == Setting::MustRun        ? m_ui->required
                           : setting == Setting::ComesAndGoes ? m_ui->optional
                                                              : m_ui->standard;
    choice->setChecked(true);
    choice->setFocus();
}

Expectation MonitoringDialog::expectation() const
{
    return {.minimum = m_ui->required->isChecked() ? m_ui->minimum->value() : 0,
            .isOptional = m_ui->optional->isChecked()};
}

void MonitoringDialog::showEffect()
{
    const Expectation wanted = expectation();
    const auto isAny = [this](const auto &is) { return std::ranges::any_of(m_services, is); };
    const bool isChosen = wanted != Expectation() || m_ui->standard->isChecked();
    const bool isChange =
        isChosen && isAny([&](const ServiceCounts &each) { return !hasSetting(each, wanted); });
    QStringList warnings;
    if (wanted.isOptional && isChange)
        warnings += tr("If all instances crash, nothing will raise an alarm: not here, not in "
                       "scripts and not in metrics.");
    if (wanted.isOptional
        && isAny([](const ServiceCounts &each) { return stateOf(each) >= ServiceState::Degraded; }))
        warnings += tr("This can end the present alarm. Nothing is repaired.");
    if (isChosen && isAny([&](const ServiceCounts &each) {
            return each.expectation.minimum > wanted.minimum;
        }))
        warnings += wanted.minimum > 0 ? tr("The minimum will be lower.")
                                       : tr("The minimum will be removed.");
    if (isAny([&](const ServiceCounts &each) { return each.inTraffic < wanted.minimum; }))
        warnings += tr("Fewer are in traffic now, so this raises an alarm.");
    QString refusal;
    for (const ServiceCounts &each : std::as_const(m_services)) {
        const QStringList patterns = patternsCovering(each.id(), m_patterns);
        if (!m_ui->standard->isChecked() || patterns.isEmpty())
            continue;
        const QString name = plainLine(each.service);
        const QString pattern = plainLine(patterns.first());
        if (each.expectation.minimum > 0) {
            warnings += tr("The pattern %2 then makes %1 optional: if all instances crash, nothing "
                           "will raise an alarm.")
                            .arg(name, pattern);
        } else {
            refusal = tr("The pattern %2 makes %1 optional. Set a minimum, or remove the pattern "
                         "with: etcd-registry expect %3 --clear")
                          .arg(name, pattern, shellWord(pattern));
        }
    }
    if (refusal.isEmpty())
        m_ui->effect->say(FieldMessage::Kind::Warning, warnings.join(u'\n'));
    else
        m_ui->effect->say(FieldMessage::Kind::Error, refusal);
    m_ui->buttons->button(QDialogButtonBox::Save)->setEnabled(isChange && refusal.isEmpty());
    Measures::resizeOnScreen(*this, 84); // a window does not grow for wrapped text by itself
}

} // namespace EtcdRegistry
