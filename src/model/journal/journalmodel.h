// SPDX-License-Identifier: MIT
#pragma once

#include "model/base/mergesorted.h"
#include "model/journal/journalentry.h"

#include <QAbstractTableModel>

#include <deque>

namespace EtcdRegistry {

/// Selects the entries of a journal that are shown, by kind and by text. The words of the text,
/// separated by blanks, must all be found in the service, the instance or what happened.
/// `service:word` and `namespace:word` are searched for only there, and `!word` must not be found.
/// Case does not matter.
class JournalFilter
{
public:
    JournalFilter() = default; ///< matches all entries
    /// `kinds`: the bit() of each kind to show; 0: all.
    explicit JournalFilter(const QString &text, quint32 kinds = 0);

    static quint32 bit(JournalEntry::Kind kind) { return 1u << quint32(kind); }

    bool isEmpty() const { return m_kinds == 0 && m_terms.isEmpty(); }
    bool matches(const JournalEntry &entry) const;

    bool operator==(const JournalFilter &) const = default;

private:
    struct Term
    {
        enum class Where { Anywhere, Service, NameSpace } where = Where::Anywhere;
        bool negated = false;
        QString text;

        bool operator==(const Term &) const = default;
    };

    static bool matches(const Term &term, const JournalEntry &entry);

    quint32 m_kinds = 0; ///< see the constructor; Ours matches all entries with `ours`
    QList<Term> m_terms;
};

/// The journal as a table, the newest entry first. It has a limited number of entries, takes them
/// in batches, and never resets.
class JournalModel : public MergingModel<QAbstractTableModel>
{
    Q_OBJECT
public:
    enum Column { Time, Kind, Subject, Registry, Text, ColumnCount };
    enum Role {
        KindRole = Qt::UserRole + 1, ///< int of JournalEntry::Kind
        TroubleRole,
    };
    static constexpr qsizetype defaultLimit = 20'000;

    explicit JournalModel(qsizetype limit = defaultLimit, QObject *parent = nullptr);

    void append(const QList<JournalEntry> &entries);  ///< in the order in which they happened
    void prepend(const QList<JournalEntry> &entries); ///< those of earlier sessions, likewise
    void setFilter(const JournalFilter &filter);
    const JournalFilter &filter() const { return m_filter; }

    const JournalEntry &entry(int row) const { return m_entries[m_shown[row] - m_first]; }
    QList<JournalEntry> shown() const; ///< the entries that pass the filter, the oldest first
    qsizetype size() const { return qsizetype(m_entries.size()); }        ///< whatever the filter
    const std::deque<JournalEntry> &entries() const { return m_entries; } ///< the oldest first

    int rowCount(const QModelIndex &parent = {}) const override;
    int columnCount(const QModelIndex &parent = {}) const override;
    QVariant data(const QModelIndex &index, int role) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;

Q_SIGNALS:
    void prepended(const QList<EtcdRegistry::JournalEntry> &entries);
    /// The entries that are there now besides the former ones, whatever the filter.
    void appended(const QList<EtcdRegistry::JournalEntry> &entries);

private:
    void trim();

    qsizetype m_limit;
    std::deque<JournalEntry> m_entries; ///< the oldest first
    qint64 m_first = 0;                 ///< the number of the oldest entry; the others follow
    std::vector<qint64> m_shown;        ///< numbers of the entries that pass the filter, by row
    JournalFilter m_filter;
};

} // namespace EtcdRegistry
