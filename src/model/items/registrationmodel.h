// SPDX-License-Identifier: MIT
#pragma once

#include "base/connectionstring.h"
#include "holding/registration.h"
#include "model/items/columnmodel.h"
#include "model/rows/registrytitles.h"

namespace EtcdRegistry {

/// The registrations that this client holds, in the order of joining.
class RegistrationModel : public ColumnModel<Registration, qint64>
{
    Q_OBJECT
public:
    enum Column { State, Service, NameSpace, Url, LastBeat, Sent, Missed, Ttl, Cause, ColumnCount };

    explicit RegistrationModel(const ConnectionString &connection = {}, QObject *parent = nullptr);

    /// Updates what changes just because time passes, such as the age of the last beats.
    void tick();
    /// They spell the places from the next tick() on.
    void setTitles(const RegistryTitles &titles) { m_titles = titles; }

private:
    static QList<ColumnSpec> columns(const ConnectionString &connection, RegistryTitles *titles);

    RegistryTitles m_titles;
};

/// "Alive", "Lost", ... in the user's language.
QString stateName(Registration::State state);

} // namespace EtcdRegistry
