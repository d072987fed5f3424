// SPDX-License-Identifier: MIT
#include "model/journal/journalmodel.h"

#include "base/plaintext.h"
#include "model/base/timetext.h"
#include "model/health/rules.h"
#include "model/journal/eventcolumns.h"

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

namespace {

QList<JournalModel::ColumnSpec> journalColumns(RegistryTitles *titles)
{
    QList<JournalModel::ColumnSpec> columns = EventColumns::of<JournalLine>(titles);
    columns[JournalModel::Subject].format.minWidth = 28; // the journal shares the window's width
    columns[JournalModel::Time].toolTip = [](const JournalLine &line) -> QString {
        return dateTimeText(line.entry->time) + u'\n' + plainLine(line.entry->key);
    };
    return columns;
}

/// Equal for entries that repeat each other. In a restart loop, each process may have a new
/// address.
size_t repeatHash(const JournalEntry &entry, bool isLooping)
{
    size_t hash = qHashMulti(0, int(entry.kind), int(entry.what), entry.registry, entry.nameSpace,
                             entry.service, isLooping ? QString() : entry.instance,
                             entry.error ? int(entry.error->code) : -1);
    for (const FieldChange &field : entry.difference.fields)
        hash = qHashMulti(hash, field.name, isLooping ? QByteArray() : field.after);
    return hash;
}

} // namespace

QString JournalLine::text() const
{
    JournalEntry bounded = *entry;
    bounded.instance = plainLine(bounded.instance); // or a long one would cut off the verb
    return repeats == 0
               ? bounded.text()
               : JournalModel::tr("%1 (%2 similar since %3)")
                     .arg(bounded.text(), QString::number(repeats), recentTimeText(oldest->time));
}

JournalFilter::JournalFilter(const QString &text, quint32 kinds, Scope scope)
    : m_kinds(kinds)
    , m_scope(std::move(scope))
{
    for (QString word : text.split(u' ', Qt::SkipEmptyParts)) {
        Term term;
        if (word.startsWith(u'!')) {
            term.negated = true;
            word.remove(0, 1);
        }
        for (const auto &[prefix, where] : {std::pair("service:"_L1, Term::Where::Service),
                                            std::pair("namespace:"_L1, Term::Where::NameSpace)}) {
            if (word.startsWith(prefix, Qt::CaseInsensitive)) {
                term.where = where;
                word.remove(0, prefix.size());
            }
        }
        term.text = word;
        if (!word.isEmpty()) // else the word is still being typed
            m_terms.append(term);
    }
}

bool JournalFilter::matches(const JournalEntry &entry) const
{
    if (std::optional<ServiceId> service = entry.serviceId()) {
        if (service->registry.isNull()) // 1.0.0 did not record it
            service->registry = m_scope.registry;
        if (!m_scope.contains(*service) && !(entry.ours && entry.isTrouble()))
            return false;
    }
    const bool kindMatches = m_kinds == 0 || (m_kinds & bit(entry.kind))
                             || (entry.ours && (m_kinds & bit(JournalEntry::Kind::Ours)));
    return kindMatches && std::ranges::all_of(m_terms, [&](const Term &term) {
               return matches(term, entry) != term.negated;
           });
}

bool JournalFilter::matches(const Term &term, const JournalEntry &entry)
{
    const auto in = [&term](const QString &text) {
        return text.contains(term.text, Qt::CaseInsensitive);
    };
    switch (term.where) {
    case Term::Where::Service:
        return in(entry.service);
    case Term::Where::NameSpace:
        return in(entry.nameSpace);
    case Term::Where::Anywhere:
        return in(subjectText(entry)) || in(entry.instance) || in(entry.text());
    }
    Q_UNREACHABLE();
}

JournalModel::JournalModel(qsizetype limit, QObject *parent)
    : ColumnModel(journalColumns(&m_titles), {}, parent)
    , m_limit(limit)
{}

void JournalModel::setTitles(const RegistryTitles &titles)
{
    if (std::exchange(m_titles, titles).registries() != titles.registries() && rowCount() > 0)
        Q_EMIT dataChanged(index(0, Subject), index(rowCount() - 1, Subject));
}

void JournalModel::append(const QList<JournalEntry> &all)
{
    const QList<JournalEntry> entries = all.last(std::min(all.size(), m_limit));
    Q_EMIT aboutToAppend();
    m_entries.insert(m_entries.end(), entries.begin(), entries.end());
    linkNewEntries();
    updateRows();
    Q_EMIT appended(entries);
}

void JournalModel::prepend(const QList<JournalEntry> &entries)
{
    const qsizetype count = std::min(entries.size(), m_limit - size());
    m_entries.insert(m_entries.begin(), entries.end() - count, entries.end());
    m_first -= count;
    m_links.clear();
    m_latest.clear();
    m_loops.clear();
    linkNewEntries();
    updateRows();
    Q_EMIT prepended(entries);
}

void JournalModel::linkNewEntries()
{
    for (qsizetype i = std::ssize(m_links); i < size(); ++i) {
        const JournalEntry &each = m_entries[i];
        const auto isRecent = [&each](const QDateTime &time) {
            return time.isValid() && time.msecsTo(each.time) <= inMs(HealthRules::restartWindow);
        };
        m_links.push_back({m_filter.matches(each)});
        if (each.ownChange != OwnChange::None || each.what >= JournalEntry::What::Dismissed)
            continue; // each action of the user keeps its row
        const ServiceId service = each.serviceId().value_or(ServiceId());
        const bool isLooping =
            each.kind == JournalEntry::Kind::Flapping || isRecent(m_loops.value(service));
        if (isLooping)
            m_loops.insert(service, each.time);
        qint64 previous = m_latest.value(repeatHash(each, isLooping), -1);
        if (isLooping && previous < 0) // continue the row from before the loop was recognised
            previous = m_latest.value(repeatHash(each, false), -1);
        if (previous >= m_first && isRecent(m_entries[previous - m_first].time))
            m_links.back().previous = previous;
        m_latest.insert(repeatHash(each, isLooping), m_first + i);
    }
    if (m_latest.size() > 2 * m_limit)
        m_latest.removeIf([this](QHash<size_t, qint64>::iterator each) { return *each < m_first; });
}

/// Also drops the entries beyond the limit, once no row points to them.
void JournalModel::updateRows()
{
    const qsizetype extra = std::max<qsizetype>(size() - m_limit, 0);
    const int firstKept = std::exchange(m_firstKept, std::nullopt).value_or(rowCount());
    std::vector<int> formerRows(size(), -1);
    for (int row = 0; row < items().size(); ++row)
        formerRows[items()[row].number - m_first] = row;

    QList<JournalLine> lines;
    lines.reserve(size());
    std::vector<int> rows(size(), -1); // that each entry folds into
    std::vector<int> newItems(items().size(), -1);
    for (qsizetype i = size() - 1; i >= extra; --i) {
        const Link &link = m_links[i];
        if (link.isShown && rows[i] >= 0 && formerRows[i] < firstKept) {
            ++lines[rows[i]].repeats;
            lines[rows[i]].oldest = &m_entries[i];
        } else if (link.isShown) {
            rows[i] = int(lines.size());
            lines.append({.entry = &m_entries[i], .number = m_first + i});
            if (formerRows[i] >= 0)
                newItems[formerRows[i]] = rows[i];
        }
        if (m_isFolding && link.previous >= m_first)
            rows[link.previous - m_first] = rows[i];
    }
    changes().run([&] {
        setRows(lines, newItems);
        m_entries.erase(m_entries.begin(), m_entries.begin() + extra);
        m_links.erase(m_links.begin(), m_links.begin() + extra);
        m_first += extra;
    });
}

void JournalModel::setFilter(const JournalFilter &filter)
{
    changes().request([this, filter] {
        if (std::exchange(m_filter, filter) == filter)
            return;
        for (qsizetype i = 0; i < size(); ++i)
            m_links[i].isShown = filter.matches(m_entries[i]);
        updateRows();
    });
}

void JournalModel::setFolding(bool isFolding)
{
    changes().request([this, isFolding] {
        m_isFolding = isFolding;
        updateRows();
    });
}

QList<JournalEntry> JournalModel::shown() const
{
    QList<JournalEntry> entries;
    for (qsizetype i = 0; i < size(); ++i) {
        if (m_links[i].isShown)
            entries.append(m_entries[i]);
    }
    return entries;
}

} // namespace EtcdRegistry
