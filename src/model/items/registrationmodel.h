// SPDX-License-Identifier: MIT
#pragma once

#include "base/connectionstring.h"
#include "holding/registration.h"
#include "model/base/mergesorted.h"

#include <QAbstractTableModel>

namespace EtcdRegistry {

/// The registrations that this client holds, in the order of joining.
class RegistrationModel : public MergingModel<QAbstractTableModel>
{
    Q_OBJECT
public:
    enum Column { State, Service, NameSpace, Url, LastBeat, Sent, Missed, Ttl, Cause, ColumnCount };
    enum Role { StateRole = Qt::UserRole + 1 }; ///< int of Registration::State

    explicit RegistrationModel(const ConnectionString &connection = {}, QObject *parent = nullptr);

    void setRegistrations(const QList<Registration> &registrations);
    const Registration &registration(int row) const { return m_registrations[row]; }
    /// Updates what changes just because time passes, such as the age of the last beats.
    void tick();

    int rowCount(const QModelIndex &parent = {}) const override;
    int columnCount(const QModelIndex &parent = {}) const override;
    QVariant data(const QModelIndex &index, int role) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;

private:
    QVariant text(const Registration &registration, int column) const;

    const ConnectionString m_connection;
    std::vector<Registration> m_registrations;
};

/// "Alive", "Lost", ... in the user's language.
QString stateName(Registration::State state);

} // namespace EtcdRegistry
