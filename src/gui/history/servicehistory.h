// SPDX-License-Identifier: MIT
#pragma once

#include "model/history/timeline.h"

#include <QTimer>
#include <QWidget>

class QLabel;
class QPushButton;

namespace EtcdRegistry {

class IncidentTable;
class Session;
class TimelineView;

/// The last seven days of one service, below its instances: its bar from the timeline, and its
/// incidents and changes. It shows as much as its height allows, beginning with its title. It reads
/// the history in the background, and only while it is visible. The session must outlive it.
class ServiceHistory : public QWidget
{
    Q_OBJECT
public:
    explicit ServiceHistory(Session &session, QWidget *parent = nullptr);

    void setService(const std::optional<ServiceId> &service); ///< no value: it hides
    bool isLoading() const { return m_service && !m_isLoaded; }
    static QDateTime periodStart();

    QSize sizeHint() const override; ///< for its title
    QSize minimumSizeHint() const override { return {0, 0}; }

Q_SIGNALS:
    /// `row`: see HistoryView::selectWhenRead(); empty: the whole period.
    void historyRequested(const EtcdRegistry::ServiceId &service, const QString &row);

protected:
    void showEvent(QShowEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;

private:
    void noteUpdate();
    void loadSoon();
    void load();
    void showTimeline(Timeline timeline);
    QString countsText() const;
    QString unknownText(const Timeline &timeline) const;
    void showRows();
    void fold();

    Session &m_session;
    QWidget *m_heading;
    QLabel *m_summary;
    QLabel *m_unknown;
    QPushButton *m_link;
    TimelineView *m_bar;
    IncidentTable *m_list;
    std::optional<ServiceId> m_service;
    QString m_counts;
    QList<HistorySummary> m_summaries; ///< the rows refer to them
    size_t m_state = 0;                ///< a hash of what the verdict knew at the last update
    bool m_isLoaded = false;
    bool m_isStale = false;
    bool m_isReading = false;
    std::chrono::milliseconds m_readingTime{};
    QTimer m_loadTimer;
    QTimer m_clock; ///< runs while a row says how long it has lasted so far
};

} // namespace EtcdRegistry
