// SPDX-License-Identifier: MIT
#include "base/plaintext.h"
#include "cli/commands/expectcommand.h"
#include "cli/output/output.h"
#include "model/health/expectedservices.h"
#include "model/health/review.h"
#include "model/rows/permanentkeys.h"
#include "model/rows/registrytitles.h"
#include "model/rows/servicestate.h"

namespace EtcdRegistry::Cli {

/// The services that have something to dismiss, or to take back.
QList<ServiceId> ExpectCommand::dismissCandidates() const
{
    const RowsUpdate &update = *m_session.update();
    QList<ServiceId> all;
    if (m_request.undoes) {
        all = update.dismissals.keys();
        for (const auto &[id, answer] : *update.sharedAnswers) {
            if ((answer.accepted.isSet() || answer.permanent.isSet())
                && !update.dismissals.contains(id))
                all += id;
        }
        return all;
    }
    for (const auto verdicts = update.services + update.unlisted;
         const ServiceCounts &each : verdicts) {
        if (canDismiss(each)
            && (each.departed + each.lost + each.restarts + each.unobservedRestarts > 0
                || !m_request.shares))
            all += each.id();
    }
    // What this machine has ended or dismissed may still be an alarm on others.
    for (auto each = update.pasts.cbegin(); m_request.shares && each != update.pasts.cend();
         ++each) {
        const bool isSilencedHere = update.dismissals.contains(each.key())
                                    || rowsOfService(update.registered, each.key()).empty();
        if (isSilencedHere && !each->departures.isEmpty() && !all.contains(each.key()))
            all += each.key();
    }
    return all;
}

void ExpectCommand::dismiss(const QList<ServiceId> &services)
{
    const RegistryTitles titles(m_session.services());
    Confirmations confirmations;
    SessionTeam::Request request;
    for (const ServiceId &id : services) {
        const QString name = plainLine(titles.service(id));
        confirmations.insert(id, m_request.undoes ? undoneText(id, name) : dismissedText(id, name));
        if (m_request.undoes)
            request.withdrawn += id;
        else if (m_request.shares)
            request.departures[id] = departuresToAccept(*m_session.update(), id);
    }
    if (m_request.shares)
        return share(request, confirmations);
    if (!m_request.undoes)
        m_session.health().answer(services);
    save(confirmations);
}

/// Those of the named services that have not been accepted yet.
Rows ExpectCommand::rowsWithoutTtl() const
{
    Options scope = m_options;
    std::optional<QRegularExpression> names;
    if (hasPattern()) {
        scope.arguments.clear();
        names = namePattern(m_options.name());
    }
    Rows rows = m_session.rows();
    rows.removeIf([&](const Row &row) {
        const ServiceId id = ServiceId::of(*row.instance);
        const bool isOpen =
            !m_request.shares
                ? canAcceptPermanent(row)
                : lacksTtl(*row.instance)
                      && !sharedAnswerOf(*m_session.update(), id)
                              .permanent.value.contains(keyDigest(row.instance->key()));
        return !isOpen || !isSelected(id, scope)
               || (names && !row.instance->service.contains(*names));
    });
    return rows;
}

void ExpectCommand::acceptPermanent()
{
    QList<InstanceId> instances;
    KeysByService keys;
    for (const Rows rows = rowsWithoutTtl(); const Row &row : rows) {
        instances += row.instance->id();
        keys[ServiceId::of(*row.instance)] += row.instance->key();
    }
    if (instances.isEmpty())
        return finishUnanswered(
            tr("No service named %1 has a key without a TTL left to accept. Run doctor to see "
               "such keys."),
            NothingFound);
    if (!hasPattern() && refuseSeveral(QMap(keys).keys()))
        return;
    const RegistryTitles titles(m_session.services());
    QMap<ServiceId, QString> confirmations;
    for (const auto &[id, accepted] : keys)
        confirmations.insert(
            id, tr("Accepted %1 of %2 as permanent.")
                    .arg(instancesText(int(accepted.size())), plainLine(titles.service(id))));
    if (m_request.shares)
        return share({.permanentKeys = keys}, confirmations);
    m_session.health().acceptPermanent(instances);
    save(confirmations);
}

QString ExpectCommand::dismissedText(const ServiceId &service, const QString &name) const
{
    const ServiceCounts *verdict = findService(m_session.services(), service);
    if (!verdict || verdict->expectation.minimum == 0 || verdict->expectation.isFromFile
        || verdict->expectation.sharedBy || m_request.shares
        || !rowsOfService(m_session.update()->registered, service).empty())
        return tr("Dismissed the losses of %1.").arg(name);
    return tr("Dismissed the losses of %1, and removed its minimum of %2. dismiss --undo restores "
              "it.")
        .arg(name, instancesText(verdict->expectation.minimum));
}

QString ExpectCommand::undoneText(const ServiceId &service, const QString &name) const
{
    if (!remainingAnswers(service).isEmpty())
        return tr("%1 has no local dismissal.").arg(name);
    const bool hasAcceptedKeys =
        std::ranges::any_of(rowsOfService(m_session.rows(), service), &Row::isAcceptedPermanent);
    return (hasAcceptedKeys ? tr("The losses of %1 and its keys without a TTL count again.")
                            : tr("The losses of %1 count again."))
        .arg(name);
}

void ExpectCommand::setBaseline()
{
    QList<ServiceId> services;
    for (const QList<ServiceCounts> changes = changesOf(*m_session.update());
         const ServiceCounts &each : changes) {
        if (canDismiss(each) && isSelected(each.id(), m_options))
            services += each.id();
    }
    if (services.isEmpty()) {
        complain(tr("There is no question or note to dismiss."));
        return finish(NothingFound);
    }
    dismiss(services);
}

} // namespace EtcdRegistry::Cli
