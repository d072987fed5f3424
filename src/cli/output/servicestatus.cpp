// SPDX-License-Identifier: MIT
#include "cli/output/servicestatus.h"

#include "base/plaintext.h"
#include "cli/options/selection.h"
#include "cli/output/output.h"
#include "layout/layouts.h"
#include "layout/usability.h"
#include "model/base/translation.h"
#include "model/health/review.h"
#include "model/history/history.h"
#include "model/rows/registrytitles.h"

#include <algorithm>
#include <array>

using namespace Qt::StringLiterals;

namespace EtcdRegistry::Cli {

struct ServiceStatusText
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::Cli::StatusCommand)
};

Json::Fields ServiceStatus::fields() const
{
    Json::Fields counted;
    for (auto each = versions.cbegin(); each != versions.cend(); ++each)
        counted.append({each.key(), QByteArray::number(*each)});
    const LayoutDescription *layout = descriptionOf(service.registry);
    const QString root =
        layout && service.registry.root().isEmpty() ? layout->root : service.registry.root();
    return {{u"layout"_s, Json::quoted(service.registry.layout())},
            {u"namespace"_s, Json::quoted(service.nameSpace)},
            {u"name"_s, Json::quoted(service.service)},
            {u"state"_s, Json::quoted(stateWord(state))},
            {u"instances"_s, QByteArray::number(service.counts.total())},
            {u"late"_s, QByteArray::number(late())},
            {u"unchecked"_s, QByteArray::number(service.counts[InstanceState::Unchecked])},
            {u"broken"_s, QByteArray::number(service.counts[InstanceState::Broken])},
            {u"drained"_s, QByteArray::number(drained)},
            {u"versions"_s, Json::object(counted)},
            {u"root"_s, Json::quoted(root)},
            {u"expected"_s, QByteArray::number(service.expected)},
            {u"reasons"_s, jsonStrings(reasonWords(service.reasons))},
            {u"confirmed"_s, isQuestion(service) ? "false" : "true"},
            {u"failed"_s, QByteArray::number(service.failed)}};
}

QString ServiceStatus::versionsText() const
{
    if (versions.size() == 1 && versions.first() == service.counts.total())
        return versions.firstKey();
    QStringList parts;
    for (auto each = versions.cbegin(); each != versions.cend(); ++each)
        parts.append(u"%1 (%2)"_s.arg(each.key(), QString::number(*each)));
    return parts.join(u", "_s);
}

QString ServiceStatus::details() const
{
    const InEnglish english;
    QStringList parts = shortageTexts(service).mid(0, 1) + stateCountTexts(service)
                        + noteTexts(service) + namesakeNotes(service);
    if (service.hasOthersTests)
        parts +=
            service.testsInTraffic == 1 ? u"1 test"_s : u"%1 tests"_s.arg(service.testsInTraffic);
    if (isQuestion(service))
        parts += u"not confirmed"_s;
    return parts.join(u", "_s);
}

std::vector<ServiceStatus> serviceStatuses(const Session &session, const Options &options)
{
    std::vector<ServiceStatus> all;
    auto row = session.rows().begin();
    for (const ServiceCounts &service : session.services()) {
        const auto first = std::exchange(row, row + service.counts.total());
        if (!isSelected(service.id(), options))
            continue;
        ServiceStatus &status = all.emplace_back(ServiceStatus{service, releasedStateOf(service)});
        if (service.isFinished && !options.name().isEmpty()
            && !service.expectation.isFromFile) { // whoever names a service expects it
            status.state = ServiceState::Down;
            status.service.reasons = Reason::Absent;
        }
        if (session.status().error && status.state != ServiceState::Finished) {
            status.state = std::max(status.state, ServiceState::Unknown);
            status.service.reasons |= Reason::Stale;
        }
        status.drained = int(std::count_if(first, row, [](const Row &each) {
            return each.instance->isDrained && selfReportOf(*each.instance) != SelfReport::Failed;
        }));
        status.versions = service.stats.versions;
        status.versions.remove({});
    }
    for (const ServiceCounts &service : session.update()->unlisted) {
        if (all.empty() && !options.name().isEmpty() && isSelected(service.id(), options))
            all.emplace_back(ServiceStatus{service, ServiceState::Down}).service.reasons =
                Reason::Absent;
    }
    std::ranges::stable_sort(all, std::greater(), &ServiceStatus::state);
    return all;
}

QList<ServiceId> runningServices(const Session &session)
{
    QList<ServiceId> running;
    for (const ServiceCounts &each : session.services()) {
        if (!rowsOfService(session.update()->registered, each.id()).empty())
            running += each.id();
    }
    return running;
}

bool isAdvisory(const ServiceId &id, const Session &session, const Options &options)
{
    // A watch takes a bare name in every registry.
    const bool isNamed = options.scope.name == CommandScope::Name::InAdvance
                             ? options.hasPath()
                             : !options.name().isEmpty();
    if (isNamed || !session.registries().isAdvisory(id.registry))
        return false;
    const ServiceCounts *service = findService(session.services(), id);
    return !service || service->expectation.minimum == 0;
}

QString advisoryNote()
{
    return Session::tr("Inferred services do not count for the result. To include them, save their "
                       "layout with detect --save NAME.");
}

QList<ServiceCounts> absentServices(const Session &session, const Options &options)
{
    QList<ServiceCounts> absent = changesOf(*session.update());
    absent.removeIf([&](const ServiceCounts &each) {
        return each.counts.total() + each.counts.questions > 0 || !options.name().isEmpty()
               || !isSelected(each.id(), options);
    });
    return absent;
}

void reportAbsentServices(const Session &session, const Options &options)
{
    constexpr qsizetype maxNames = 10;
    QList<ServiceCounts> absent = absentServices(session, options);
    const RegistryTitles titles(session.services() + absent);
    qsizetype noted = 0;
    for (const ServiceCounts &each : std::as_const(absent)) {
        if (!hasTeamNote(each) || ++noted > maxNames)
            continue;
        const QString name = plainLine(titles.service(each.id()));
        const QStringList answers = answerTexts(each);
        complain(answers.isEmpty()
                     ? ServiceStatusText::tr("A test registration of %1 has ended.").arg(name)
                     : ServiceStatusText::tr("%1 is no longer registered. %2.")
                           .arg(name, answers.join(u". ")));
    }
    if (noted > maxNames)
        complain(ServiceStatusText::tr(
                     "%1 more absent services have such a note. See them with status -v.")
                     .arg(noted - maxNames));
    absent.removeIf([](const ServiceCounts &each) {
        return each.departed == 0 || !answerTexts(each).isEmpty();
    });

    std::array<QStringList, 2> groups;
    auto &[clean, failed] = groups;
    for (const ServiceCounts &each : std::as_const(absent)) {
        (each.failed > 0 || provesFailure(each.lastExit) ? failed : clean) +=
            ServiceStatusText::tr("%1 (was %2)")
                .arg(plainLine(titles.service(each.id())), QString::number(each.departed));
    }
    for (QStringList &names : groups) {
        if (const qsizetype more = names.size() - maxNames; more > 0) {
            names.resize(maxNames);
            names.last() =
                ServiceStatusText::tr("%1 and %2 more").arg(names.last(), QString::number(more));
        }
    }
    if (!failed.isEmpty())
        complain(ServiceStatusText::tr("Failed or expired, but not expected to keep running: %1.")
                     .arg(failed.join(u", ")));
    if (!clean.isEmpty())
        complain(ServiceStatusText::tr("No longer registered, with no sign of a failure: %1.")
                     .arg(clean.join(u", ")));
}

void reportTeamNotes(const Session &session)
{
    std::ranges::for_each(session.history().shared().notes(), complainOnce);
}

bool isSearchComplete(const Session &session)
{
    return descriptionOf(session.connection()) || session.registries().gaps().isEmpty();
}

} // namespace EtcdRegistry::Cli
