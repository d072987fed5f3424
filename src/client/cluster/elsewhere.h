// SPDX-License-Identifier: MIT
#pragma once

#include "cluster/connection.h"

#include <QStringList>

namespace EtcdRegistry {

/// The first 5,000 keys below the prefix; all of v2, which can't show a part of a directory.
QFuture<Result<Listing>> keysBelow(Connection &connection, const QString &prefix);

/// The number of v3 keys below the prefix; 0 if the first ones belong to a registry.
QFuture<Result<qint64>> countStrayKeys(Connection &connection, const QString &prefix,
                                       QObject *context);

/// A sentence about v3 keys that the connection would find, but for their leading slash; or empty.
/// `text`: the user's connection. `v3`: one to the v3 store.
QFuture<QString> leadingSlashHint(Connection &v3, const ConnectionString &text, const QString &name,
                                  QObject *context);

/// Looks where else a service may be registered, for a user who has found nothing: in the v3 store
/// below a prefix with a leading slash, in other frameworks' registries, and a name in all
/// namespaces. For the same one in the other store see Registry::otherStore(). Looks once at each,
/// by connections of its own, which log in as their API wants it. A store that refuses or does not
/// answer is passed over. Deletes itself when it has told the result.
class Elsewhere : public QObject
{
    Q_OBJECT
public:
    /// `api`: the store in which nothing was found.
    Elsewhere(const ConnectionString &text, Api api, const QString &name, QObject *parent);
    ~Elsewhere() override;

    QFuture<QStringList> look(); ///< what was found, in whole sentences; to be called once

private:
    void lookForOthers();
    void lookInNamespaces(Connection &connection);
    void found(const QString &sentence);

    Api m_api;
    QString m_name;
    Connection m_v2;
    Connection m_v3;
    QPromise<QStringList> m_promise;
    QStringList m_found;
    int m_awaited = 3;
};

} // namespace EtcdRegistry
