// SPDX-License-Identifier: MIT
#pragma once

#include "model/history/historyevent.h"

namespace EtcdRegistry {

/// One line of a span as people read it. It refers to the span, which must outlive it. Its texts
/// are plain lines, made on demand. Any thread.
class HistoryLine
{
public:
    enum class Kind { Summary, Event, Gap, Note };

    HistoryLine(const HistorySpan &span, Kind kind, qsizetype index)
        : m_span(&span)
        , m_kind(kind)
        , m_index(index)
    {}

    /// All events, with the gaps and the notes that matter in their places; the oldest first.
    static QList<HistoryLine> eventsOf(const HistorySpan &span);
    /// The same with the summaries in place of the events.
    static QList<HistoryLine> summariesOf(const HistorySpan &span);
    bool isAnswer() const; ///< the user's, such as a dismissal

    Kind kind() const { return m_kind; }
    const HistoryEvent *event() const; ///< of a summary, its first one; null: none
    TimeBounds when() const;
    QString revision() const;
    QString subject() const;
    QString text() const;
    bool isTrouble() const;
    bool isOutage() const { return m_kind == Kind::Summary && m_span->summaries[m_index].isOutage; }
    bool isCause() const; ///< of a current alarm; those come first

private:
    const HistorySpan *m_span;
    Kind m_kind;
    qsizetype m_index;
};

/// An incident report. Text from the registry is escaped, so it can't become markup or a link.
QString markdownReport(const HistorySpan &span, const QString &cluster, const QString &period);

} // namespace EtcdRegistry
