// SPDX-License-Identifier: MIT
#include "cli/commands/expectcommand.h"

#include "base/continuation.h"
#include "base/plaintext.h"
#include "cli/commands/historycommands.h"
#include "cli/output/output.h"
#include "cli/output/resulttable.h"
#include "layout/layouts.h"
#include "model/base/shellword.h"
#include "model/health/expectedservices.h"
#include "model/health/review.h"
#include "model/rows/permanentkeys.h"
#include "model/rows/registrytitles.h"
#include "model/rows/servicestate.h"

using namespace Qt::StringLiterals;

namespace EtcdRegistry::Cli {

static ExpectCommand::Request withSharing(ExpectCommand::Request request, CommandLine &line)
{
    request.shares = line.isSet(u"share"_s);
    request.comment = line.value(u"comment"_s);
    if (line.isSet(u"comment"_s) && !request.shares)
        line.fail(CommandLine::tr("%1 needs %2.").arg(u"--comment"_s, u"--share"_s));
    if (request.comment.size() > Attribution::maxComment)
        line.fail(CommandLine::tr("--comment can have at most %1 characters.")
                      .arg(Attribution::maxComment));
    if (request.shares && request.printsFile)
        line.fail(CommandLine::tr("--share can't be used with --print."));
    return request;
}

CommandFactory ExpectCommand::parseExpect(CommandLine &line)
{
    const Request request{.expectation =
                              Expectation{line.minimum(u"--optional"_s), line.isSet(u"optional"_s)},
                          .printsFile = line.isSet(u"print"_s)};
    line.readExpectations(!request.printsFile);
    const QStringList choices{u"min"_s, u"optional"_s, u"clear"_s, u"print"_s};
    if (std::ranges::count_if(choices, [&](const QString &each) { return line.isSet(each); }) != 1)
        line.fail(CommandLine::tr(
            "expect needs exactly one of --min N, --optional, --clear and --print."));
    if (!request.printsFile && line.options.name().isEmpty())
        line.fail(CommandLine::tr("%1 needs %2.").arg(line.command, u"NAME"_s));
    line.options.scope.acceptsAll = request.printsFile;
    return factoryOf<ExpectCommand>(withSharing(request, line));
}

CommandFactory ExpectCommand::parseDismiss(CommandLine &line)
{
    const Request request{.setsBaseline = line.isSet(u"baseline"_s),
                          .acceptsPermanent = line.isSet(u"permanent"_s),
                          .undoes = line.isSet(u"undo"_s)};
    line.readExpectations();
    const bool hasName = !line.options.name().isEmpty();
    if (request.acceptsPermanent && (request.setsBaseline || request.undoes))
        line.fail(CommandLine::tr("--permanent can't be used with --baseline or --undo. --undo "
                                  "alone also takes back accepted keys."));
    if (request.setsBaseline && (request.undoes || hasName))
        line.fail(CommandLine::tr("--baseline can't be used with NAME or --undo."));
    if (!request.setsBaseline && !hasName)
        line.fail(CommandLine::tr("%1 needs %2.").arg(line.command, u"NAME"_s));
    return factoryOf<ExpectCommand>(withSharing(request, line));
}

ExpectCommand::ExpectCommand(const Options &options, const Request &request)
    : SurveyCommand(options)
    , m_request(request)
{
    readPast(m_session,
             request.printsFile ? ServiceFile::Access::ReadOnly : ServiceFile::Access::ReadWrite);
}

QList<ServiceId> ExpectCommand::namedServices() const
{
    const auto isOther = [this](const ServiceId &id) { return !isSelected(id, m_options); };
    QList<ServiceId> named;
    if (!m_request.expectation) {
        named = dismissCandidates();
        named.removeIf(isOther);
        const auto lacksRow = [this](const ServiceId &id) {
            return !findService(m_session.services(), id);
        };
        if (!m_request.undoes && !std::ranges::all_of(named, lacksRow))
            named.removeIf(lacksRow);
        return named;
    }
    for (const ServiceCounts &service : m_session.services()) {
        if (!isOther(service.id()))
            named += service.id();
    }
    for (const ServiceCounts &service : m_session.update()->unlisted) {
        if (named.isEmpty() && !isOther(service.id()))
            named += service.id();
    }
    for (const ServiceId &id : m_session.update()->orphanedMinimums) {
        if (m_request.expectation == Expectation() && isSelected(id, m_options))
            return {id};
    }
    for (const ServiceId &id : m_session.update()->dormant) {
        if (!isOther(id) && !named.contains(id))
            named += id;
    }
    if (named.isEmpty() && m_options.hasPath()) {
        named = placesFor(m_options.name(), knownServices());
        if (named.isEmpty() && resolveName(knownServices(), m_options) != NameFit::None)
            return {}; // a part of another service's path is no name for a new one
    }
    const ServiceId own = m_options.context.meaning(m_options.name(), m_session.registries().own());
    if (named.size() > 1 && !m_session.registries().isAutomatic() && named.contains(own))
        return {own};
    return named.isEmpty() ? absentPlaces(own) : named;
}

/// What NAME would mean in the layouts of its namesakes, or else in those that are in use.
QList<ServiceId> ExpectCommand::absentPlaces(const ServiceId &own) const
{
    const RegistryList &registries = m_session.registries();
    QList<ServiceId> known = knownServices();
    const auto isOther = [this](const ServiceId &id) {
        return !fitsName(m_options.name(), id, m_options.context);
    };
    if (!std::ranges::all_of(known, isOther))
        known.removeIf(isOther);
    else if (known.isEmpty() || !registries.isAutomatic() || m_options.coversOthers())
        return {own};
    QList<ServiceId> places;
    for (const ServiceId &id : std::as_const(known)) {
        const ServiceId place = m_options.context.meaning(own.name, id.registry);
        if (!places.contains(place)
            && (!isInferred(place.registry) || registries.isShown(place.registry)))
            places += place;
    }
    return places;
}

void ExpectCommand::surveyed()
{
    if (!reportGaps())
        return finish(Failed);
    if (const QString refusal = m_session.team().refusal();
        m_request.shares && !refusal.isEmpty()) {
        complain(tr("Nothing was shared. %1").arg(refusal));
        return finish(Failed);
    }
    if (m_request.printsFile)
        return printFile();
    if (m_request.setsBaseline)
        return setBaseline();
    if (hasPattern()
        && (m_options.hasPath() || m_request.expectation.value_or(Expectation()).minimum > 0)) {
        complain(tr("A pattern can't have a path or a minimum. Select a namespace with the "
                    "connection, and a framework with --layout."));
        return finish(WrongUsage);
    }
    if (m_request.acceptsPermanent)
        return acceptPermanent();
    if (hasPattern())
        return answerPattern();
    const QList<ServiceId> services = namedServices();
    if (services.isEmpty() && m_request.expectation)
        return finishUnanswered(tr("No service named %1 has been seen."), WrongUsage);
    if (services.isEmpty() && m_request.undoes)
        return finishUnanswered(tr("No service named %1 has been dismissed."), NothingFound);
    if (services.isEmpty()) {
        QString text =
            tr("No service named %1 has a loss or an outage to dismiss. Run status to see the "
               "services.");
        if (!rowsWithoutTtl().isEmpty())
            text += u' ' + tr("To accept its keys without a TTL, add --permanent.");
        for (const ServiceCounts &each : m_session.services()) {
            if (const QStringList minimums = remainingAnswers(each.id());
                isSelected(each.id(), m_options) && !minimums.isEmpty()) {
                complain(tr("%1 has no loss to dismiss. %2")
                             .arg(plainLine(m_options.name()), minimums.join(u' ')));
                return finish(NothingFound);
            }
        }
        return finishUnanswered(text, NothingFound);
    }
    if (m_request.expectation && !reportUnknownName(services))
        return finish(WrongUsage);
    const QString name = RegistryTitles(m_session.services()).service(services.first());
    if (refuseSeveral(services))
        return;
    if (const ServiceCounts *service = findService(m_session.services(), services.first());
        service && service->expectation.isFromFile)
        complain(
            tr("%1 lists this service, and takes precedence.").arg(m_options.expectations.path));
    if (!m_request.expectation)
        return dismiss(services);
    setExpectation(services.first(), name);
}

bool ExpectCommand::refuseSeveral(const QList<ServiceId> &services)
{
    return services.size() > 1
           && refuse(tr("%1 could mean %2. Use one of these names.")
                         .arg(m_options.name(), fullNames(services, m_options)));
}

/// `headline` has %1 for NAME.
void ExpectCommand::finishUnanswered(const QString &headline, ExitStatus status)
{
    if (selectedRows().isEmpty()) {
        reportNothingFound(headline.arg(m_options.name()))
            | then(this, [this, status](ExitStatus miss) { finish(std::max(miss, status)); });
        return;
    }
    complain(headline.arg(m_options.name()));
    finish(status);
}

void ExpectCommand::setExpectation(const ServiceId &service, const QString &name)
{
    const Expectation expectation = *m_request.expectation;
    QString confirmation = expectation.isOptional ? tr("%1 may be absent.").arg(name)
                           : expectation.minimum > 0
                               ? tr("%1 is expected to have at least %2.")
                                     .arg(name, instancesText(expectation.minimum))
                               : tr("%1 has no minimum and is not optional.").arg(name);
    if (const QStringList patterns = patternsCovering(service, m_session.update()->patterns);
        expectation == Expectation() && !patterns.isEmpty()) {
        const QString pattern = plainLine(patterns.first());
        const ServiceCounts *verdict = findService(m_session.services(), service);
        const bool removesShared =
            m_request.shares && sharedAnswerOf(*m_session.update(), service).setting.isSet();
        if ((!verdict || verdict->expectation.minimum == 0) && !removesShared) {
            complain(
                tr("Nothing was changed: the pattern %2 makes %1 optional. Give the service a "
                   "minimum with --min N, or remove the pattern with: %3")
                    .arg(name, pattern, patternRemoval(*m_session.update(), patterns.first())));
            return finish(WrongUsage);
        }
        confirmation =
            tr("%1 has no minimum, so the pattern %2 makes it optional.").arg(name, pattern);
    }
    if (!m_request.shares && expectation == Expectation() && !remainingAnswers(service).isEmpty())
        confirmation = tr("%1 has no local minimum or optional mark.").arg(name);
    expect({{service, confirmation}}, expectation);
}

/// A service may be expected before it exists, but its name may also be mistyped. Returns false if
/// the registry of such a service is not clear, or if a likely typo would reach the whole team.
bool ExpectCommand::reportUnknownName(const QList<ServiceId> &places)
{
    const QList<ServiceId> known = knownServices() + m_session.update()->orphanedMinimums;
    if (std::ranges::any_of(places, [&known](const ServiceId &id) { return known.contains(id); }))
        return true;
    complain(tr("No service named %1 has been seen.").arg(plainLine(m_options.name())));
    const QList<ServiceId> similar = resembling(m_options.name(), known, m_options.context);
    complainOnce(suggestion(similar, m_options));
    const bool isClear =
        places.size() == 1 && (!m_request.shares || similar.isEmpty() || m_options.hasPath());
    if (!isClear)
        complain(tr("For a new service, write its full name, such as %1.")
                     .arg(fullNames(places, m_options)));
    return isClear;
}

/// The name of a DNS wildcard is no pattern.
bool ExpectCommand::hasPattern() const
{
    return m_options.name().contains(u'*')
           && std::ranges::none_of(
               knownServices(), [this](const ServiceId &id) { return isSelected(id, m_options); });
}

/// Says which services that affects, because their deaths are then no longer reported, or again.
void ExpectCommand::setPattern()
{
    const QString pattern = m_options.name();
    const bool isOptional = m_request.expectation->isOptional;
    const RegistryTitles titles(m_session.services());
    QMap<ServiceId, QString> confirmations;
    for (const QList<RegistryId> registries = m_session.registries().shown();
         const RegistryId registry : registries)
        confirmations.insert({registry, m_options.connection.nameSpace, pattern},
                             (isOptional ? tr("Services named %1 may be absent from %2.")
                                         : tr("Services named %1 are no longer optional in %2."))
                                 .arg(plainLine(pattern), plainLine(titles.registry(registry))));
    const QList<ServiceId> changed = confirmations.keys();
    QList<ServiceId> others = m_session.update()->patterns;
    const bool isStored =
        others.removeIf([&](const ServiceId &id) { return changed.contains(id); }) > 0;
    QStringList covered;
    QStringList stillOptional;
    for (const ServiceCounts &each : m_session.services()) {
        if (each.expectation.minimum > 0 || patternsCovering(each.id(), changed).isEmpty())
            continue;
        covered += plainLine(titles.service(each.id()));
        if (const QStringList names = patternsCovering(each.id(), others); !names.isEmpty())
            stillOptional += tr("%1 stays optional because of the pattern %2.")
                                 .arg(covered.constLast(), plainLine(names.first()));
    }
    if (isOptional && !covered.isEmpty())
        complain(tr("This covers %1. If such a service dies, nothing raises an alarm. To exempt "
                    "one, use expect NAME --min N.")
                     .arg(covered.join(u", ")));
    if (!isOptional && !stillOptional.isEmpty()) {
        complain(stillOptional.join(u'\n'));
        if (!isStored) {
            complain(tr("Nothing was changed, because %1 is not a stored pattern.")
                         .arg(plainLine(pattern)));
            return finish(WrongUsage);
        }
    }
    expect(confirmations, {.isOptional = isOptional, .isPattern = isOptional});
}

void ExpectCommand::answerPattern()
{
    if (m_request.expectation)
        return setPattern();
    const QString pattern = m_options.name();
    Options scope = m_options;
    scope.arguments.clear();
    QList<ServiceId> services = dismissCandidates();
    services.removeIf([&scope, names = namePattern(pattern)](const ServiceId &id) {
        return !id.name.contains(names) || !isSelected(id, scope);
    });
    if (services.isEmpty()) {
        complain(tr("Nothing matches %1. Run status to see the services.").arg(plainLine(pattern)));
        return finish(NothingFound);
    }
    dismiss(services);
}

void ExpectCommand::expect(const Confirmations &confirmations, const Expectation &expectation)
{
    if (m_request.shares)
        return share({.configured = confirmations.keys(), .setting = expectation}, confirmations);
    m_session.health().answer(confirmations.keys(), expectation);
    save(confirmations);
}

/// A sentence for each answer that the request ends.
QStringList ExpectCommand::replacedAnswers(const SessionTeam::Request &request) const
{
    const RowsUpdate &update = *m_session.update();
    QList<AnswerNote> notes;
    QStringList sentences;
    for (const ServiceId &id : request.withdrawn) {
        const SharedAnswer shared = sharedAnswerOf(update, id);
        notes += SharedAnswer{.accepted = shared.accepted, .permanent = shared.permanent}.notes();
    }
    for (const ServiceId &id : request.configured) {
        notes += SharedAnswer{.setting = sharedAnswerOf(update, id).setting}.notes();
        const ServiceCounts *verdict = findService(m_session.services(), id);
        if (const Expectation own = verdict ? verdict->expectation : Expectation();
            own.minimum > 0 && !own.sharedBy && !own.isFromFile)
            sentences += tr("This replaces your local minimum of %1.").arg(own.minimum);
    }
    for (const AnswerNote &each : std::as_const(notes))
        sentences += tr("This replaces: %1.").arg(each.text());
    return sentences;
}

void ExpectCommand::share(SessionTeam::Request request, const Confirmations &confirmations)
{
    request.comment = m_request.comment;
    request.consent = Consent::Production; // --share has asked for it
    const QStringList replaced = replacedAnswers(request);
    m_session.team().share(request) | then(this, [=, this](const Result<void> &shared) {
        if (shared)
            return save(confirmations, replaced);
        complain(tr("The answer was not shared. %1").arg(shared.error().message()));
        finish(Failed);
    });
}

/// What still applies to the service, or takes precedence, after this command; in sentences.
QStringList ExpectCommand::remainingAnswers(const ServiceId &service) const
{
    const SharedAnswer shared = sharedAnswerOf(*m_session.update(), service);
    const ServiceCounts *verdict = findService(m_session.services(), service);
    const Expectation present = verdict ? verdict->expectation : Expectation();
    const QString name = plainLine(shellWord(fullNames({service}, m_options)));
    const QString clear = u"expect %1 --clear"_s.arg(name);
    const auto sentences = [](const SharedAnswer &answer, const QString &removal) {
        QStringList all;
        for (const QList<AnswerNote> notes = answer.notes(); const AnswerNote &each : notes)
            all += tr("This still applies to everyone: %1. To take it back, run: etcd-registry %2 "
                      "--share")
                       .arg(each.text(), removal);
        return all;
    };
    if (m_request.expectation) {
        const bool isOverridden = m_request.shares || m_request.expectation->minimum > 0;
        return isOverridden ? QStringList() : sentences({.setting = shared.setting}, clear);
    }
    if (m_request.undoes)
        return m_request.shares
                   ? QStringList()
                   : sentences({.accepted = shared.accepted, .permanent = shared.permanent},
                               u"dismiss %1 --undo"_s.arg(name));
    if (m_request.acceptsPermanent || present.isFromFile || !verdict
        || verdict->inTraffic >= present.minimum)
        return {};
    if (present.sharedBy)
        return sentences({.setting = shared.setting}, clear);
    return m_request.shares ? QStringList{tr("Its local minimum still applies here. To remove it, "
                                             "run: etcd-registry %1")
                                              .arg(clear)}
                            : QStringList();
}

void ExpectCommand::printFile()
{
    QList<ServiceCounts> services = m_session.services();
    QList<ServiceId> dormant = m_session.update()->dormant;
    services.removeIf(
        [this](const ServiceCounts &each) { return !isSelected(each.id(), m_options); });
    dormant.removeIf([this](const ServiceId &id) { return !isSelected(id, m_options); });
    for (const ServiceCounts &each : std::as_const(services)) {
        if (releasedStateOf(each) >= ServiceState::Degraded)
            complain(
                tr("Check the entry of %1, which is not healthy now.").arg(servicePath(each.id())));
    }
    const bool isPrinted = print(ExpectationsFile::describe(services, dormant));
    (services.isEmpty() && dormant.isEmpty() ? reportNothingFound()
                                             : reportSkipped() | then(this, [] { return Done; }))
        | then(this, [this, isPrinted](ExitStatus status) { finish(isPrinted ? status : Failed); });
}

void ExpectCommand::save(Confirmations confirmations, QStringList remarks)
{
    for (auto each = confirmations.begin(); each != confirmations.end(); ++each) {
        remarks += remainingAnswers(each.key());
        if (m_request.undoes)
            m_session.health().undismiss(each.key());
        if (m_request.shares)
            *each += u' ' + tr("This holds for everyone on the cluster.");
    }
    if (remarks.isEmpty() && !m_request.shares && m_session.team().hasSharedHistory())
        remarks += tr("This holds only on this machine. For everyone on the cluster, add --share.");
    ResultTable table(m_options, {u"LAYOUT"_s, u"NAMESPACE"_s, u"NAME"_s, u"RESULT"_s});
    for (auto each = confirmations.cbegin(); each != confirmations.cend(); ++each) {
        const ServiceId &id = each.key();
        table.add(id.name, {layoutCell(id.registry), id.nameSpace, id.name, *each}, [&] {
            return Json::object({{u"layout"_s, Json::quoted(id.registry.layout())},
                                 {u"namespace"_s, Json::quoted(id.nameSpace)},
                                 {u"name"_s, Json::quoted(id.name)},
                                 {u"message"_s, Json::quoted(*each)}});
        });
    }
    const QByteArray output =
        m_options.output == Options::Output::Default
            ? QStringList(confirmations.cbegin(), confirmations.cend()).join(u'\n').toUtf8() + '\n'
            : table.text();
    m_session.health().save() | then(this, [this, output, remarks](const QString &error) {
        if (!error.isEmpty())
            complain(error);
        const bool isDone = error.isEmpty() && print(output);
        if (isDone)
            std::ranges::for_each(remarks, complainOnce);
        finish(isDone ? Done : Failed);
    });
}

} // namespace EtcdRegistry::Cli
