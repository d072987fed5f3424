// SPDX-License-Identifier: MIT
#include "cli/commands/doctorcommand.h"

#include "base/continuation.h"
#include "base/json.h"
#include "base/plaintext.h"
#include "cli/commands/historycommands.h"
#include "cli/output/output.h"
#include "cli/output/resulttable.h"
#include "cli/output/servicestatus.h"
#include "cluster/detection.h"
#include "doctor/healthfindings.h"
#include "doctor/registrychecks.h"
#include "layout/layouts.h"
#include "model/facts/detectionnotes.h"
#include "model/rows/permanentkeys.h"
#include "model/rows/registrytitles.h"
#include "model/session/settings.h"

#include <QMetaEnum>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace EtcdRegistry::Cli {
namespace {

using Severity = Finding::Severity;

/// The name of a value in lower case, for programs: it is not translated.
template <typename Enum>
QString nameOf(Enum value)
{
    const char *key = QMetaEnum::fromType<Enum>().valueToKey(int(value));
    return QString::fromLatin1(key).toLower();
}

QString colored(Severity severity, bool color)
{
    const QString name = nameOf(severity);
    if (!color)
        return name;
    const int code = severity == Severity::Error     ? 31
                     : severity == Severity::Warning ? 33
                     : severity == Severity::Unknown ? 36
                                                     : 32;
    return u"\u001b[%1m%2\u001b[39m"_s.arg(code).arg(name);
}

QByteArray jsonOf(const Finding &finding)
{
    Json::Fields fields{
        {u"check"_s, Json::quoted(nameOf(finding.check))},
        {u"severity"_s, Json::quoted(nameOf(finding.severity))},
        {u"what"_s, Json::quoted(finding.what)},
        {u"where"_s, Json::quoted(finding.where)},
        {u"advice"_s, Json::quoted(finding.advice)},
    };
    if (!finding.causeKind.isEmpty())
        fields += Json::Fields{{u"kind"_s, Json::quoted(finding.causeKind)},
                               {u"services"_s, jsonStrings(finding.services)}};
    if (!finding.isConfirmed)
        fields.append({u"confirmed"_s, "false"});
    return Json::object(fields);
}

} // namespace

CommandFactory DoctorCommand::parse(CommandLine &line)
{
    line.readExpectations();
    line.options.warnings += layoutFileErrors() + Settings().problems();
    return factoryOf<DoctorCommand>();
}

void DoctorCommand::start()
{
    readPast(m_session);
    if (m_options.coversAll())
        SurveyCommand::start();
    else
        examine({m_options.connection});
}

void DoctorCommand::surveyFailed(const Error &error)
{
    m_isLockedOut = Detection::refusalIn(error).has_value();
    if (m_options.coversAll()) // the doctor explains the error
        examine({m_options.connection});
    partDone();
}

void DoctorCommand::surveyed()
{
    if (m_options.coversAll()) {
        QList<ServiceCounts> services = m_session.services();
        services.removeIf([this](const ServiceCounts &each) {
            return !isSelected(each.id(), m_options) || isAdvisory(each.id(), m_session, m_options);
        });
        QList<ConnectionString> connections;
        QList<RegistryId> examined = RegistryTitles(services).registries();
        const Detection::Found &found = m_session.registries().found();
        for (const FoundRegistry &each : found.registries) {
            if (examined.contains(each.id()) || !m_options.connection.nameSpace.isEmpty())
                continue;
            if (each.instances == 0)
                examined += each.id();
            else if (m_session.registries().isAdvisory(each.id()))
                reportUnexamined(each);
        }
        reportUnrecognised(found);
        for (const RegistryId registry : std::as_const(examined))
            connections.emplace_back(m_session.model().connectionOf(registry)).nameSpace =
                m_options.connection.nameSpace;
        examine(connections.isEmpty() ? QList{m_options.connection} : connections);
        m_refusal = m_session.registries().refusal();
        const QStringList errors = m_session.errors(),
                          gaps = errors + m_session.registries().gaps();
        for (const QString &gap : gaps)
            reportGap(gap, errors.contains(gap)
                               || (hasWrongPassword() && gap == unreadStoreText(*m_refusal)));
    } else {
        findUnexamined();
    }
    checkLeases([this] {
        reportLeases();
        reportServices();
        partDone();
    });
}

void DoctorCommand::examine(const QList<ConnectionString> &registries)
{
    QList<QFuture<Doctor::Report>> examinations;
    for (const ConnectionString &registry : registries)
        examinations.append((new Doctor(registry, this))->examine());
    // Each report has the findings about the nodes, but an exceeded quota stops only v3.
    const auto v3 = std::ranges::find(registries, std::optional(Api::V3), &ConnectionString::api);
    const qsizetype alarmSource = v3 == registries.end() ? 0 : v3 - registries.begin();
    whenAll(examinations, this) | then(this, [=, this](const QList<Doctor::Report> &reports) {
        for (const Doctor::Report &report : reports) {
            m_report.isReached |= report.isReached;
            for (const Finding &finding : report.findings) {
                const bool isAboutNodes = finding.check <= Finding::Check::Alarm;
                const qsizetype source = finding.check == Finding::Check::Alarm ? alarmSource : 0;
                if (!isAboutNodes || &report == &reports.at(source))
                    m_report.findings.append(finding);
            }
        }
        partDone();
        if (m_options.coversAll())
            return;
        // Leases and other registries can be read only from a cluster with a leader.
        const bool isLeaderless = std::ranges::any_of(m_report.findings, [](const Finding &each) {
            return each.check == Finding::Check::Leader && each.severity > Severity::Unknown;
        });
        if (m_report.isReached && !isLeaderless)
            SurveyCommand::start();
        else
            partDone();
    });
}

void DoctorCommand::reportUnexamined(const FoundRegistry &registry)
{
    m_report.findings.append(
        {Finding::Check::Registries, Severity::Unknown,
         tr("Not examined: %1.").arg(registry.toString()),
         u"layout="_s + (isForPeople(m_options) ? layoutCell(registry.id()) : registry.layout),
         isInferred(registry.id()) ? tr("Save its layout with detect --save NAME.")
                                   : tr("Use --layout all.")});
}

void DoctorCommand::reportUnrecognised(Detection::Found found)
{
    found.registries.removeIf([](const FoundRegistry &each) { return each.instances == 0; });
    if (const QString text = found.unrecognisedText(); !text.isEmpty())
        reportGap(text);
}

void DoctorCommand::reportGap(const QString &text, bool isError)
{
    m_report.findings.append({Finding::Check::Registries,
                              isError ? Severity::Error : Severity::Unknown,
                              text,
                              m_options.connection.toString(),
                              {}});
}

void DoctorCommand::findUnexamined()
{
    ++m_openParts;
    auto *detection = new Detection(m_options.connection, this);
    connect(detection, &Detection::found, this, [this](const Detection::Found &found) {
        for (const FoundRegistry &each : found.registries) {
            // The check Api looks at the same registry in the other store.
            const RegistryId own = m_session.registries().own();
            if (each.layout != own.layout() || each.id().root() != own.root())
                reportUnexamined(each);
        }
        reportUnrecognised(found);
        if ((m_refusal = found.refusal))
            reportGap(unreadStoreText(*m_refusal), hasWrongPassword());
        partDone();
    });
    connect(detection, &Detection::failed, this, [this](const Error &error) {
        m_refusal = error;
        reportGap(tr("The search for other registries failed. %1").arg(error.message()),
                  hasWrongPassword());
        partDone();
    });
    detection->start();
}

void DoctorCommand::reportLeases()
{
    std::map<ServiceId, PackedInstances> late;
    int leased = 0, unchecked = 0;
    const Rows rows = selectedRows();
    for (const Row &row : rows) {
        if (row.instance->cutShort.count() > 0) // the check Ttl reports that
            continue;
        if (isAdvisory(ServiceId::of(*row.instance), m_session, m_options))
            continue;
        leased += row.instance->lease != 0 ? 1 : 0;
        unchecked += row.isUnchecked;
        if (row.state == InstanceState::Late || row.state == InstanceState::Expiring)
            late[ServiceId::of(*row.instance)].append(row.instance);
    }
    for (const auto &[service, instances] : late)
        m_report.findings += lateHeartbeats(instances, servicePath(service));
    const QString where = m_options.connection.toString();
    if (unchecked > 0)
        m_report.findings += uncheckedLeases(unchecked, leased, where);
    else if (leased > 0 && late.empty())
        m_report.findings +=
            Finding{Finding::Check::Lease, Severity::Ok, tr("No heartbeat is late."), where, {}};
}

void DoctorCommand::reportServices()
{
    const auto isWanted = [this](const ServiceId &id) {
        return isSelected(id, m_options) && !isAdvisory(id, m_session, m_options);
    };
    Findings found;
    for (const Cause &cause : m_session.update()->causes) {
        if (std::ranges::any_of(cause.down + cause.degraded, isWanted))
            found += causeFinding(cause);
    }
    for (const ServiceCounts &service : m_session.services()) {
        if (const std::optional<Finding> finding = serviceFinding(service);
            finding && isWanted(service.id()))
            found += *finding;
    }
    const QString where = m_options.connection.toString();
    // With all layouts, the check Registries has reported the session's errors.
    const QStringList errors = m_options.coversAll() ? QStringList() : m_session.errors();
    if (const QString gaps =
            (errors + QStringList{m_session.health().pastWarning()}).join(u' ').trimmed();
        !gaps.isEmpty())
        found += Finding{Finding::Check::Down, Severity::Unknown, gaps, where, {}};
    else if (found.isEmpty() && !m_session.status().error)
        found += Finding{Finding::Check::Down,
                         Severity::Ok,
                         tr("No service is down, restarting or missing instances."),
                         where,
                         {}};
    m_report.findings += found;
    reportTeamNotes(m_session);
    reportAbsentServices(m_session, m_options);
    for (const ServiceCounts &service : m_session.services()) { // the absent ones were reported
        if (service.counts.total() == 0 || !isWanted(service.id()))
            continue;
        for (const QStringList answers = answerTexts(service); const QString &each : answers)
            complain(u"%1: %2."_s.arg(plainLine(servicePath(service.id())), each));
    }
}

void DoctorCommand::partDone()
{
    if (--m_openParts > 0)
        return;
    Findings findings = exceptAccepted(m_report.findings, acceptedPermanent(m_session.rows()));
    if (findings.size() < m_report.findings.size()
        && std::ranges::none_of(findings, isAboutMissingTtl))
        findings += Finding{Finding::Check::Ttl,
                            Severity::Ok,
                            tr("The keys without a TTL were accepted as permanent."),
                            m_options.connection.toString(),
                            {}};
    std::ranges::stable_sort(findings, {}, &Finding::check);
    std::ranges::stable_sort(findings, {}, [](const Finding &each) {
        return std::pair(each.check != Finding::Check::Cause, each.causeKind.isEmpty());
    });
    // An Unknown finding says that a check could not tell, not that something is wrong.
    const auto isOk = [](const Finding &finding) { return finding.severity <= Severity::Unknown; };
    const bool isHealthy = std::ranges::all_of(findings, isOk);
    const bool isSeen =
        std::ranges::find(findings, Severity::Unknown, &Finding::severity) == findings.end();
    Findings gaps; // shown even without --verbose, but not in the output for scripts
    if (!m_options.verbose) {
        std::ranges::copy_if(findings, std::back_inserter(gaps), [this](const Finding &each) {
            const bool isHint =
                !each.advice.isEmpty() && m_options.output == Options::Output::Default;
            return (each.check >= Finding::Check::Lease || isHint)
                   && each.severity == Severity::Unknown;
        });
        findings.removeIf(isOk);
    }
    QByteArray output = text(findings);
    if (m_options.output == Options::Output::Default) {
        output += lines(gaps) + (findings.isEmpty() ? wellText(isSeen, gaps) : QByteArray());
    } else {
        for (const Finding &gap : std::as_const(gaps))
            complain(gap.what + u' ' + gap.advice);
    }
    const bool isRead =
        m_report.isReached && !m_isLockedOut && !(hasWrongPassword() && m_session.rows().isEmpty());
    finish(!print(output) ? Failed : isHealthy ? Done : isRead ? SomethingFound : Failed);
}

QByteArray DoctorCommand::wellText(bool isSeen, const Findings &gaps)
{
    if (std::ranges::count(gaps, Finding::Check::Registries, &Finding::check) > 0)
        return tr("No problems found, but not every registry was examined.").toUtf8() + '\n';
    const QString text =
        isSeen ? tr("No problems found. Use -v to list the checks.")
               : tr("No problems found, but some checks could not run. Use -v to list them.");
    return text.toUtf8() + '\n';
}

QByteArray DoctorCommand::text(const Findings &findings) const
{
    if (m_options.output == Options::Output::Default)
        return lines(findings);
    ResultTable table(m_options, {u"CHECK"_s, u"SEVERITY"_s, u"WHAT"_s, u"WHERE"_s, u"ADVICE"_s});
    QSet<QString> names;
    for (const Finding &finding : findings) {
        const QString name = nameOf(finding.check);
        table.add(names.contains(name) ? QString() : name,
                  {name, nameOf(finding.severity), finding.what, finding.where, finding.advice},
                  [&finding] { return jsonOf(finding); });
        names += name;
    }
    return table.text();
}

QByteArray DoctorCommand::lines(const Findings &findings) const
{
    QString result;
    for (const Finding &finding : findings) {
        const QString text = u"%1: %2 %3"_s.arg(finding.where, finding.what, finding.advice);
        result +=
            colored(finding.severity, m_options.color && finding.isConfirmed) + u": "_s
            + plainText(text.trimmed())
            + (finding.isConfirmed ? QString() : u' ' + tr("This is not confirmed as a failure."))
            + u'\n';
    }
    return result.toUtf8();
}

} // namespace EtcdRegistry::Cli
