// SPDX-License-Identifier: MIT
#include "gui/problems/monitoringdialog.h"

#include "base/plaintext.h"
#include "gui/problems/sharechoice.h"
#include "gui/style/measures.h"
#include "model/health/expectedservices.h"
#include "model/rows/servicestate.h"
#include "model/session/session.h"
#include "ui_monitoringdialog.h"

#include <QButtonGroup>
#include <QPushButton>

namespace EtcdRegistry {

constexpr int monitoringWidth = 84; // in characters

static bool isSameSetting(const Expectation &a, const Expectation &b)
{
    return a.minimum == b.minimum && a.isOptional == b.isOptional;
}

/// Lines about the first few, with the names of their services if there are several.
static QString sharedAnswersText(const QList<ServiceCounts> &services)
{
    constexpr qsizetype maxLines = 5;
    QStringList lines;
    for (const ServiceCounts &service : services) {
        for (const AnswerNote &each : service.answers)
            lines +=
                services.size() == 1
                    ? each.text()
                    : MonitoringDialog::tr("%1: %2").arg(plainLine(service.service), each.text());
    }
    if (const qsizetype more = lines.size() - maxLines; more > 0)
        lines = lines.first(maxLines) << MonitoringDialog::tr("and %L1 more").arg(more);
    return lines.join(u'\n');
}

MonitoringDialog::MonitoringDialog(Session &session, QList<ServiceCounts> services,
                                   const QString &names, QWidget *parent)
    : QDialog(parent)
    , m_ui(std::make_unique<Ui::MonitoringDialog>())
    , m_services(std::move(services))
    , m_update(session.update())
    , m_choice(new ShareChoice(session))
{
    m_ui->setupUi(this);
    Measures::fit(*this);
    setAttribute(Qt::WA_DeleteOnClose);
    m_ui->headline->setText(tr("Monitoring of %1 on %2").arg(names, session.writeGuard().title()));
    m_ui->sharedAnswers->setHelp(sharedAnswersText(m_services));
    m_ui->column->insertWidget(m_ui->column->indexOf(m_ui->effect), m_choice);
    m_choice->followInTabOrder(m_ui->optional);
    m_ui->standardHelp->setHelp(tr("Losing instances raises an alarm or a question."));
    m_ui->requiredHelp->setHelp(tr("Having fewer instances in traffic always raises an alarm."));
    m_ui->optionalHelp->setHelp(tr("For jobs: being absent raises no alarm."));
    m_ui->buttons->button(QDialogButtonBox::Save)->setText(tr("&Save"));
    m_ui->buttons->button(QDialogButtonBox::Cancel)->setText(tr("&Cancel"));

    int proposal = Expectation::maxMinimum; // that every service has reached
    for (const ServiceCounts &each : std::as_const(m_services)) {
        const int usual = each.inTraffic - each.testsInTraffic + each.lost;
        proposal =
            std::min(proposal, each.expectation.minimum > 0 ? each.expectation.minimum : usual);
    }
    m_ui->minimum->setRange(1, Expectation::maxMinimum);
    m_ui->minimum->setValue(proposal);
    const Expectation first = m_services.constFirst().expectation;
    if (std::ranges::all_of(
            m_services, [&](const auto &each) { return isSameSetting(each.expectation, first); }))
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
    connect(m_ui->buttons, &QDialogButtonBox::accepted, this, &MonitoringDialog::confirmed);
    connect(m_choice, &ShareChoice::toggled, this, &MonitoringDialog::showEffect);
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

void MonitoringDialog::showWriting()
{
    m_ui->effect->say(FieldMessage::Kind::Help, tr("Writing to etcd..."));
    m_ui->buttons->button(QDialogButtonBox::Save)->setEnabled(false);
}

void MonitoringDialog::failed(const QString &error)
{
    showEffect();
    m_ui->effect->say(FieldMessage::Kind::Error, error);
    Measures::resizeOnScreen(*this, monitoringWidth);
}

/// Sharing the present setting is a change too, unless it is shared already.
bool MonitoringDialog::isChange() const
{
    const Expectation wanted = expectation();
    return std::ranges::any_of(m_services, [&](const ServiceCounts &each) {
        return !isSameSetting(each.expectation, wanted)
               || (m_choice->isShared()
                   && !isSameSetting(sharedAnswerOf(*m_update, each.id()).setting.value, wanted));
    });
}

void MonitoringDialog::showEffect()
{
    const Expectation wanted = expectation();
    const auto isAny = [this](const auto &is) { return std::ranges::any_of(m_services, is); };
    const bool isChosen = wanted != Expectation() || m_ui->standard->isChecked();
    const bool isChange = isChosen && this->isChange();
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
        const SharedAnswer shared = sharedAnswerOf(*m_update, each.id());
        if (shared.setting.isSet() && !m_choice->isShared() && wanted.minimum == 0 && isChange) {
            const QString text =
                tr("The shared setting of %1 takes precedence, unless you change it for everyone.")
                    .arg(plainLine(each.service));
            if (each.expectation.sharedBy)
                refusal = text;
            else
                warnings += text;
        }
        const QStringList patterns = patternsCovering(each.id(), m_update->patterns);
        if (!m_ui->standard->isChecked() || patterns.isEmpty())
            continue;
        const QString name = plainLine(each.service);
        const QString pattern = plainLine(patterns.first());
        if (each.expectation.minimum > 0 || (m_choice->isShared() && shared.setting.isSet())) {
            warnings += tr("The pattern %2 then makes %1 optional: if all instances crash, nothing "
                           "will raise an alarm.")
                            .arg(name, pattern);
        } else {
            refusal = tr("The pattern %2 makes %1 optional. Set a minimum, or remove the pattern "
                         "with: etcd-registry %3")
                          .arg(name, pattern, patternRemoval(*m_update, patterns.first()));
        }
    }
    if (refusal.isEmpty())
        m_ui->effect->say(FieldMessage::Kind::Warning, warnings.join(u'\n'));
    else
        m_ui->effect->say(FieldMessage::Kind::Error, refusal);
    m_ui->buttons->button(QDialogButtonBox::Save)->setEnabled(isChange && refusal.isEmpty());
    Measures::resizeOnScreen(*this,
                             monitoringWidth); // a window does not grow for wrapped text by itself
}

} // namespace EtcdRegistry
