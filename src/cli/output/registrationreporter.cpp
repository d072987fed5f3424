// SPDX-License-Identifier: MIT
#include "cli/output/registrationreporter.h"

#include "base/continuation.h"
#include "base/plaintext.h"
#include "cli/output/output.h"
#include "holding/formerowners.h"
#include "holding/registrationtexts.h"
#include "layout/layouts.h"
#include "model/base/documentdifference.h"

using namespace Qt::StringLiterals;

namespace EtcdRegistry::Cli {
namespace {

QString nameOf(const Registration &registration, const ConnectionString &connection)
{
    return registration.service.name + u' '
           + RegistrationReporter::instanceOf(registration, connection).url;
}

/// The document, made fit for one line of text.
QString documentOf(const Instance &instance)
{
    return quotable(QString::fromUtf8(instance.document));
}

} // namespace

RegistrationReporter::RegistrationReporter(Registry &registry, QObject *parent)
    : QObject(parent)
    , m_registry(registry)
{
    connect(&registry, &Registry::registrationsChanged, this,
            [this](const QList<Registration> &changed) {
                for (const Registration &registration : changed)
                    tell(registration);
            });
    connect(&registry, &Registry::registrationRemoved, this,
            [this](qint64 id) { m_told.remove(id); });
}

Instance RegistrationReporter::instanceOf(const Layout::Record &record,
                                          const ConnectionString &connection)
{
    return layoutOf(connection).decode({.key = record.key, .value = record.value}, Api::V3, {});
}

Instance RegistrationReporter::encoded(const Service &service, const ConnectionString &connection)
{
    const ConnectionString own = connectionFor(service, connection);
    return instanceOf(layoutOf(own).encode(service).value(), own);
}

Instance RegistrationReporter::instanceOf(const Registration &registration,
                                          const ConnectionString &connection)
{
    Instance instance = instanceOf({registration.key, registration.document},
                                   connectionFor(registration.service, connection));
    const std::chrono::milliseconds sinceBeat(
        registration.lastBeat.msecsTo(QDateTime::currentDateTimeUtc()));
    instance.hasTtl = true;
    instance.ttl = registration.service.ttl;
    instance.observed = Instance::Clock::now();
    if (registration.lastBeat.isValid())
        instance.expires = instance.observed + registration.service.ttl - sinceBeat;
    return instance;
}

QString RegistrationReporter::replacedText(const QString &name, const Instance &found)
{
    return tr("%1 was already registered with a different document, which was overwritten: %2")
        .arg(name, documentOf(found));
}

void RegistrationReporter::reportSkipped(const Service &service, const Instance &found)
{
    if (found.hasTtl || found.modRevision == 0 || isInPlace(service, found))
        return complain(skippedText(found));
    complain(skippedText(found) + u' '
             + tr("Its document is different. Pass --take-over to replace it."));
}

void RegistrationReporter::reportWrite(const Service &service, const Registry::WrittenOnce &written)
{
    const QString &name = service.name;
    if (written.skipped)
        reportSkipped(service, *written.skipped);
    if (written.replaced && !isInPlace(service, *written.replaced))
        complain(replacedText(name, *written.replaced));
    if (written.takenLease != 0)
        complain(takenLeaseText(name, written.takenLease));
}

bool RegistrationReporter::isInPlace(const Service &service, const Instance &found)
{
    const Result<Layout::Record> record = layoutOf(found.registry).encode(service);
    return record && found.modRevision != 0
           && documentDifference(plainJson(found.document), plainJson(record->value))
                  .fields.isEmpty();
}

void RegistrationReporter::reportUnwritten(qsizetype count)
{
    if (count > 0)
        complain(tr("Documents that were not written: %1. Use edit to change an existing instance, "
                    "or deregister it first.")
                     .arg(count));
}

void RegistrationReporter::tell(const Registration &registration)
{
    using State = Registration::State;
    Told &told = m_told[registration.id];
    if (registration.contested && !std::exchange(told.contested, true)) {
        complain(tr("Write conflict on %1. Another client keeps writing a different document: %2")
                     .arg(nameOf(registration, m_registry.connection()),
                          documentOf(*registration.found)));
    }
    if (registration.cause == Registration::Cause::Permanent && !std::exchange(told.waits, true)) {
        complain(tr("%1 is not registered. %2 Pass --take-over to replace it.")
                     .arg(nameOf(registration, m_registry.connection()), causeText(registration)));
    }
    if (registration.cause == Registration::Cause::GivenBack)
        tellGivenBack(registration, told);
    if (registration.state == State::Joining)
        m_skipped.remove(registration.key);
    if (registration.state == State::Alive)
        return tellAlive(registration, told);
    // After an outage, the state stays Lost while etcd refuses the key, as for a space alarm.
    if (const std::optional<Error> &error = registration.lastError;
        error && !error->retryable() && std::exchange(told.refusal, error->code) != error->code)
        told.states.remove(State::Lost);
    const bool isFought = told.contested && registration.state == State::Rejoining;
    if (isFought || (told.waits && registration.state == State::Rejoining)
        || told.states.contains(registration.state))
        return;
    const bool wasLeaving = told.states.contains(State::Leaving);
    told.states.insert(registration.state);
    if (registration.state == State::Joining || registration.state == State::Leaving)
        return; // naming thousands of instances takes longer than their heartbeats
    const auto name = nameOf(registration, m_registry.connection());
    const auto cause = causeText(registration);
    switch (registration.state) {
    case State::Late:
        return complain(tr("%1 missed a heartbeat. %2").arg(name, cause));
    case State::Lost:
        return complain(
            tr("%1 is presumed expired until a heartbeat succeeds. %2").arg(name, cause));
    case State::Rejoining:
        return complain(tr("%1 is being re-registered. %2").arg(name, cause));
    case State::Left:
        if (told.givenBack && registration.cause != Registration::Cause::GivenBack)
            complain(tr("%1 was deleted, because its former owner sent no heartbeat.").arg(name));
        if (wasLeaving && told.owesKey && !told.givenBack)
            complain(tr("This command did not give %1 back. If its former owner is still running, "
                        "check that it is registered.")
                         .arg(name));
        if (wasLeaving)
            return;
        complain(tr("%1 will not be re-registered. %2").arg(name, cause));
        if (registration.service.whenTaken == Service::WhenTaken::LetGo)
            Q_EMIT letGo();
        return;
    case State::Failed:
        if (wasLeaving) {
            tellNotLeft(registration);
        } else if (registration.found && registration.service.restores) {
            m_skipped.insert(registration.key, registration);
            if (registration.service.abandonedRevision == 0) // else it was reported before
                reportSkipped(registration.service, *registration.found);
        }
        return;
    case State::Alive:
    case State::Joining:
    case State::Paused:
    case State::Leaving:
        return;
    }
}

void RegistrationReporter::tellGivenBack(const Registration &registration, Told &told) const
{
    if (std::exchange(told.givenBack, true))
        return;
    QString text = tr("%1 was given back to its former owner.")
                       .arg(nameOf(registration, m_registry.connection()));
    if (registration.state == Registration::State::Leaving) {
        text += u' '
                + tr("Waiting up to %1 s for its heartbeat, to delete the key if none comes. Press "
                     "Ctrl+C to skip this.")
                      .arg(FormerOwners::maxWait.count());
    }
    complain(text);
}

void RegistrationReporter::tellAlive(const Registration &registration, Told &told)
{
    using State = Registration::State;
    const QSet<State> before = std::exchange(told.states, {});
    told.refusal.reset();
    const auto name = [&] { return nameOf(registration, m_registry.connection()); };
    QStringList sentences;
    const bool isDrained = registration.cause == Registration::Cause::Drained;
    const bool wasDrained = std::exchange(told.isDrained, isDrained);
    if (isDrained && !wasDrained)
        sentences += tr("%1 is drained. %2").arg(name(), causeText(registration));
    else if (std::exchange(told.waits, false) || (wasDrained && !isDrained))
        sentences += tr("%1 is registered now.").arg(name());
    else if (before.intersects({State::Late, State::Lost, State::Rejoining}))
        sentences += tr("%1 is alive again.").arg(name());
    if (registration.takenLease != 0 && !std::exchange(told.takenLease, true)) {
        const Service &service = registration.service;
        sentences += takenLeaseText(name(), registration.takenLease);
        told.owesKey = mustGiveBack(service, connectionFor(service, m_registry.connection()));
        if (told.owesKey)
            sentences += tr("If it renews that lease while this command runs, it gets the key "
                            "back afterwards.");
    }
    if (before.contains(State::Joining) && registration.service.abandonedRevision != 0)
        sentences +=
            tr("%1 is now kept alive by this command: its previous owner is gone.").arg(name());
    if (before.contains(State::Joining) && registration.found)
        sentences += replacedText(name(), *registration.found);
    if (!sentences.isEmpty())
        complain(sentences.join(u' '));
}

QList<Instance> RegistrationReporter::instances() const
{
    QList<Registration> all = m_registry.registrations() + m_skipped.values();
    std::ranges::sort(all, {}, &Registration::id);
    QList<Instance> instances;
    for (const Registration &each : std::as_const(all))
        instances += each.isHeld() ? instanceOf(each, m_registry.connection()) : *each.found;
    return instances;
}

void RegistrationReporter::tellNotLeft(const Registration &registration) const
{
    complain(tr("%1 could not be deregistered and will expire within %2 s. %3")
                 .arg(nameOf(registration, m_registry.connection()))
                 .arg(std::chrono::ceil<std::chrono::seconds>(registration.service.ttl).count())
                 .arg(registration.lastError ? registration.lastError->message()
                                             : tr("The cluster is not responding.")));
    if (const Told told = m_told.value(registration.id); told.owesKey && !told.givenBack)
        complain(tr("Its former owner may not have the key back. Run this command again before the "
                    "key expires, and stop it."));
}

qsizetype RegistrationReporter::unwritten() const
{
    return m_unwritten + std::ranges::count_if(m_skipped, [](const Registration &each) {
               return !isInPlace(each.service, *each.found);
           });
}

QFuture<bool> RegistrationReporter::shutDown()
{
    const qsizetype count = unwritten();
    reportUnwritten(count);
    return m_registry.shutDownFully()
           | then(this, [this, count](const QList<Registration> &notLeft) {
                 for (const Registration &registration : notLeft) {
                     if (registration.isHeld()) // no answer yet; a failure was told by tell()
                         tellNotLeft(registration);
                 }
                 return notLeft.isEmpty() && count == 0;
             });
}

} // namespace EtcdRegistry::Cli
