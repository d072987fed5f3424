// SPDX-License-Identifier: MIT
#pragma once

#include "model/items/columnmodel.h"
#include "model/keys/keylistmodel.h"
#include "model/keys/leasereader.h"
#include "model/rows/registrytitles.h"

#include <QDateTime>
#include <QElapsedTimer>

namespace EtcdRegistry {

/// The leases of a cluster, the shortest remaining time first. etcd reports no renewals, so each
/// row shows what was left when it was read. While it is active it reads them again and again.
class LeaseModel : public ColumnModel<qint64, qint64>
{
    Q_OBJECT
public:
    enum Column { UsedBy, Place, Address, Remaining, Ttl, Keys, Id, ColumnCount };

    LeaseModel(ClusterKeys &keys, int queriesPerSecond);

    void setActive(bool active);
    void refresh();
    /// Shows the leases that have the text in their hexadecimal or decimal ID, a key, a service or
    /// an address.
    void setFilter(const QString &text);

    void setFrozen(bool frozen);        ///< rows keep their places meanwhile
    void readRows(int first, int last); ///< before the others, if they were not read yet

    qint64 idAt(int row) const { return at(row); }
    int rowOf(qint64 id) const { return find(id, std::identity()); } ///< -1: none
    const LeaseDetails *details(qint64 id) const; ///< null: not read yet, or gone
    QList<KeyListModel::Item> attachedKeys(qint64 id) const;
    bool isReading() const { return m_reader.isRunning(); }
    bool isListed() const { return m_listedAt.isValid(); }
    const std::optional<Error> &error() const { return m_error; } ///< of the last round
    QString summary() const;
    QString titleOf(qint64 id) const; ///< its services, or else its first key, or else its ID

    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;

Q_SIGNALS:
    void updated();

private:
    struct Item
    {
        qsizetype position = 0; ///< in etcd's list
        std::optional<LeaseDetails> details{};
    };

    enum class Spelling : quint8 { Window, Export };

    void takeList(const QList<qint64> &ids);
    void finishRound(const std::optional<Error> &error);
    void scheduleUpdate();
    void update();
    QList<qint64> wantedRows() const;
    bool matches(qint64 id, const Item &item) const;
    QString usedBy(qint64 id, Spelling spelling) const;
    std::optional<ServiceId> onlyService(qint64 id) const;
    QString shownName(qint64 id) const;
    QString addressOf(qint64 id) const;
    SortKey sortKey(int item, int column) const override;
    QString remainingText(qint64 id) const;
    QString spokenRow(int row) const override;
    static QList<ColumnSpec> columns(LeaseModel *model);

    ClusterKeys &m_keys;
    LeaseReader m_reader;
    QHash<qint64, Item> m_leases;
    QMultiHash<qint64, PackedInstancePtr> m_instances; ///< by lease
    RegistryTitles m_titles;
    QString m_filter;
    QDateTime m_listedAt;
    QElapsedTimer m_round;
    QTimer m_nextRound;
    QTimer m_updateTimer;
    std::optional<Error> m_error;
    bool m_isActive = false;
    bool m_isFrozen = false;
};

} // namespace EtcdRegistry
