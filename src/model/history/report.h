// SPDX-License-Identifier: MIT
#pragma once

#include "base/secrets.h"
#include "model/history/store/historyevent.h"

namespace EtcdRegistry {

/// One line of a span as people read it. It refers to the span, which must outlive it. Its texts
/// are plain lines, made on demand. Any thread.
class HistoryLine
{
public:
    enum class Kind { Event, Gap, Note };

    HistoryLine(const HistorySpan &span, Kind kind, qsizetype index)
        : m_span(&span)
        , m_kind(kind)
        , m_index(index)
    {}

    /// All events, with the gaps and the notes that matter in their places; the oldest first.
    static QList<HistoryLine> eventsOf(const HistorySpan &span);

    Kind kind() const { return m_kind; }
    const HistoryEvent *event() const; ///< null: none
    TimeBounds when() const;
    QString revision() const;
    QString subject() const;
    QString text() const;
    std::optional<ServiceId> service() const;
    std::optional<InstanceState> sign() const;
    JournalEntry entry() const; ///< of an event or a note; otherwise empty

private:
    const HistorySpan *m_span;
    Kind m_kind;
    qsizetype m_index;
};

/// These entries in the format of a suffix: "jsonl" and "json" have one object per line; "csv" and,
/// for any other suffix, plain text are for people. Only JSON can show secrets. Pure; any thread.
QByteArray journalAs(const QString &suffix, const QList<JournalEntry> &entries,
                     Secrets secrets = Secrets::Masked);

// These write a file whole or not at all, and wait for the disk. They return the error, if any.
QString exportJournal(const QString &path, const QList<JournalEntry> &entries,
                      Secrets secrets = Secrets::Masked);
/// Whether exportHistory() writes a table of all events to it, and not a report.
bool isEventExport(const QString &path);
/// As the journal's CSV or plain text if the suffix is "csv" or "txt", otherwise as a report.
QString exportHistory(const QString &path, const HistorySpan &span, const QString &cluster,
                      const QString &period);

} // namespace EtcdRegistry
