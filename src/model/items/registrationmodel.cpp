// SPDX-License-Identifier: MIT
#include "model/items/registrationmodel.h"

#include "base/plaintext.h"
#include "holding/registrationtexts.h"
#include "layout/layouts.h"
#include "model/base/durationtext.h"
#include "model/rows/registrytitles.h"

namespace EtcdRegistry {

namespace {

bool isDrainedRegistration(const Registration &registration)
{
    return registration.state == Registration::State::Alive
           && registration.cause == Registration::Cause::Drained;
}

std::optional<InstanceState> registrationSign(const Registration &registration)
{
    switch (registration.state) {
    case Registration::State::Alive:
        return isDrainedRegistration(registration) ? InstanceState::Drained : InstanceState::Alive;
    case Registration::State::Late:
        return InstanceState::Late;
    case Registration::State::Lost:
    case Registration::State::Rejoining:
    case Registration::State::Failed:
        return InstanceState::Broken;
    case Registration::State::Paused:
        return InstanceState::Paused;
    default:
        return std::nullopt;
    }
}

/// Whether the registration is paused, and its TTL has run out since.
bool hasExpired(const Registration &registration)
{
    return registration.state == Registration::State::Paused && registration.lastBeat.isValid()
           && registration.lastBeat.msecsTo(QDateTime::currentDateTimeUtc())
                  > registration.service.ttl.count();
}

} // namespace

QList<RegistrationModel::ColumnSpec> RegistrationModel::columns(const ConnectionString &connection,
                                                                RegistryTitles *titles)
{
    using Item = const Registration &;
    using Format = ColumnFormat;
    const auto state = [](Item each) {
        if (isDrainedRegistration(each))
            return stateName(InstanceState::Drained);
        return hasExpired(each) ? tr("%1, expired").arg(stateName(each.state))
                                : stateName(each.state);
    };
    const auto url = [connection](Item each) {
        return layoutOf(connectionFor(each.service, connection))
            .decode({.key = each.key, .value = each.document}, Api::V3, {})
            .url;
    };
    const auto place = [titles](Item each) {
        return titles->place({idOf(each).registry, each.service.nameSpace, {}});
    };
    const auto age = [](Item each) {
        return each.lastBeat.msecsTo(QDateTime::currentDateTimeUtc());
    };
    const auto lastBeat = [age](Item each) {
        return each.lastBeat.isValid() ? durationText(std::chrono::milliseconds(age(each)))
                                       : QString();
    };
    const auto cause = [](Item each) { return causeText(each); };
    return {{.title = tr("State"),
             .text = state,
             .format = Format{14, 14},
             .toolTip = cause,
             .sign = registrationSign},
            {tr("Service"), [](Item each) { return each.service.name; }, serviceFormat},
            {.title = tr("Namespace"),
             .text = [](Item each) { return each.service.nameSpace; },
             .format = registryFormat,
             .shown = place},
            {tr("URL"), url, Format::name(27, 22)},
            {tr("Last heartbeat"), lastBeat, Format::number(19, 4), age},
            {tr("Heartbeats"), [](Item each) { return QString::number(each.beatsSent); },
             Format::number(16, 1)},
            {tr("Missed"), [](Item each) { return QString::number(each.beatsMissed); },
             Format::number(12, 3)},
            {tr("TTL"), [](Item each) { return durationText(each.service.ttl); },
             Format::number(10, 2), [](Item each) { return each.service.ttl.count(); }},
            {tr("Reason"), cause, Format{16, 12, 10}}};
}

RegistrationModel::RegistrationModel(const ConnectionString &connection, QObject *parent)
    : ColumnModel(columns(connection, &m_titles), &Registration::id, parent)
{}

void RegistrationModel::tick()
{
    if (rowCount() > 0)
        Q_EMIT dataChanged(index(0, State), index(rowCount() - 1, LastBeat));
}

QString stateName(Registration::State state)
{
    switch (state) {
    case Registration::State::Joining:
        return RegistrationModel::tr("Joining");
    case Registration::State::Alive:
        return RegistrationModel::tr("Healthy");
    case Registration::State::Late:
        return RegistrationModel::tr("Late");
    case Registration::State::Lost:
        return RegistrationModel::tr("Lost");
    case Registration::State::Rejoining:
        return RegistrationModel::tr("Rejoining");
    case Registration::State::Paused:
        return RegistrationModel::tr("Paused");
    case Registration::State::Leaving:
        return RegistrationModel::tr("Leaving");
    case Registration::State::Left:
        return RegistrationModel::tr("Left");
    case Registration::State::Failed:
        return RegistrationModel::tr("Failed");
    }
    Q_UNREACHABLE();
}

} // namespace EtcdRegistry
