// SPDX-License-Identifier: MIT
#pragma once

#include "holding/holding.h"

#include <functional>

namespace EtcdRegistry {

/// Moves the registrations of one Holding when its cluster turns v2 off or on. With api=auto they
/// follow the connection. A client of a v2 registry beside it keeps its store, because an edit of
/// a v2 key must never reach v3: it lends its registrations to that registry's v3 client instead.
///
/// A key stays alive in v3 until it has been written to v2. The holding must outlive this object.
class Handover : public QObject
{
public:
    /// Gives the holding of another registry on the same cluster, which lives as long as this one.
    using HoldingOf = std::function<Holding &(const ConnectionString &)>;

    Handover(Holding &holding, HoldingOf holdingOf);

private:
    /// A key that a registration has left behind in v3.
    struct FormerKey
    {
        Store *store;
        QString key;
        Kept kept;
        Lease lease;
    };

    void follow(Api api);
    void lend();
    QList<qint64> move(Holding &from, Holding &to, const QList<qint64> &ids);
    void deleteFormerKeys();
    void deleteAsMoved(const QList<FormerKey> &keys);
    void renewFormerKeys();

    Holding &m_holding;
    const HoldingOf m_holdingOf;
    Holding *m_borrower = nullptr;
    QList<qint64> m_lent;
    bool m_awaitsJoins = false;            ///< that were under way when the API changed
    QHash<qint64, FormerKey> m_formerKeys; ///< by registration
    QTimer m_renewalTimer;
};

} // namespace EtcdRegistry
