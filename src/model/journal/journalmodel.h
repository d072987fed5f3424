// SPDX-License-Identifier: MIT
#pragma once

#include "model/base/timetext.h"
#include "model/items/columnmodel.h"
#include "model/journal/journalentry.h"
#include "model/rows/registrytitles.h"
#include "model/rows/scope.h"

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
    /// `kinds`: the bit() of each kind to show; 0: all. A scope hides neither entries about the
    /// cluster nor trouble with our own registrations.
    explicit JournalFilter(const QString &text, quint32 kinds = 0, Scope scope = {});

    static quint32 bit(JournalEntry::Kind kind) { return 1u << quint32(kind); }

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
    Scope m_scope;
};

/// A row of JournalModel: an entry, and the earlier ones that it repeats.
struct JournalLine
{
    const JournalEntry *entry = nullptr;
    const JournalEntry *oldest = nullptr;
    qint64 number = 0; ///< of `entry`
    int repeats = 0;

    TimeBounds when() const { return {entry->time, entry->time}; }
    std::optional<ServiceId> service() const { return entry->serviceId(); }
    QString subject() const { return subjectText(*entry); }
    std::optional<InstanceState> sign() const { return entry->sign(); }
    QString text() const;
};

/// The journal as a table, the newest entry first and with repeats folded. It has a limited number
/// of entries, takes them in batches, and never resets. GUI thread only.
class JournalModel : public ColumnModel<JournalLine>
{
    Q_OBJECT
public:
    enum Column { Time, Subject, Registry, Text };
    static constexpr qsizetype defaultLimit = 20'000;

    explicit JournalModel(qsizetype limit = defaultLimit, QObject *parent = nullptr);

    void append(const QList<JournalEntry> &entries);  ///< in the order in which they happened
    void prepend(const QList<JournalEntry> &entries); ///< those of earlier sessions, likewise
    void setFilter(const JournalFilter &filter);
    const JournalFilter &filter() const { return m_filter; }
    void setTitles(const RegistryTitles &titles); ///< that spell the places
    void setFolding(bool isFolding);
    /// The next append() does not fold this row or those below it into newer ones.
    void keepRowsFrom(int row) { m_firstKept = row; }

    const JournalEntry &entry(int row) const { return *at(row).entry; }
    QList<JournalEntry> shown() const; ///< all that pass the filter, unfolded, the oldest first
    qsizetype size() const { return qsizetype(m_entries.size()); }        ///< whatever the filter
    const std::deque<JournalEntry> &entries() const { return m_entries; } ///< the oldest first

Q_SIGNALS:
    void aboutToAppend();
    void prepended(const QList<EtcdRegistry::JournalEntry> &entries);
    /// The entries that are there now besides the former ones, whatever the filter.
    void appended(const QList<EtcdRegistry::JournalEntry> &entries);

private:
    struct Link
    {
        bool isShown = false;
        qint64 previous = -1; ///< the number of the entry that it repeats
    };

    void linkNewEntries();
    void updateRows();

    RegistryTitles m_titles;
    qsizetype m_limit;
    std::deque<JournalEntry> m_entries; ///< the oldest first
    std::deque<Link> m_links;           ///< one for each entry
    qint64 m_first = m_limit;           ///< the number of the oldest entry, with room to prepend
    QHash<size_t, qint64> m_latest; ///< the number of the latest entry of each series of repeats
    QHash<ServiceId, QDateTime> m_loops; ///< the last activity of each restart loop
    std::optional<int> m_firstKept;
    bool m_isFolding = true;
    JournalFilter m_filter;
};

} // namespace EtcdRegistry
