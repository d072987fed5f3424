// SPDX-License-Identifier: MIT
#pragma once

#include "model/history/historyreader.h"

#include <QWidget>

#include <memory>

class QLabel;
class QPushButton;

namespace EtcdRegistry {

class EventsPanel;
class History;
class MomentPanel;
class PageLayout;
class TimelineView;
class ViewSwitch;

/// The lower half of History: the timeline, the events or the instances of one summary, or else of
/// the whole period. A selection in the timeline narrows the other two. It reads only the page that
/// is shown. The history must outlive it.
class StoryPanel : public QWidget
{
    Q_OBJECT
public:
    enum class Page : quint8 { Timeline, Events, Instances };

    struct Subject
    {
        HistoryQuery period{}; ///< with its summaries
        QString periodText{};
        std::optional<HistorySummary> summary{};
    };

    explicit StoryPanel(History &history, QWidget *parent = nullptr);

    void setSubject(const Subject &subject); ///< clears the selection
    void refresh(const Subject &subject); ///< the same one, with later events; not with a selection
    void setPage(Page page);
    void setComplete(bool isComplete); ///< whether all of the past has been read
    bool hasSelection() const;         ///< in the timeline or among the events
    void clearSelection();
    /// That of the selection, but just before a departure or a summary. Null: the present.
    Moment momentToCompare() const;
    /// For an export, which a single selected moment does not narrow. No value: the whole period.
    std::optional<std::pair<HistoryQuery, QString>> exported() const; ///< with its title
    const QString &error() const { return m_error; }

Q_SIGNALS:
    void errorChanged();
    void closeRequested(); ///< of the summary
    void serviceActivated(const EtcdRegistry::ServiceId &service);
    void problemsRequested(const QList<EtcdRegistry::ServiceId> &services);

private:
    void setUpLayout();
    QList<ServiceId> affected() const;
    HistoryQuery query(bool usesTimeline = true) const; ///< of the events, with their summaries
    QString periodText() const;
    Moment moment() const;
    void showHeading();
    void showLoading(); ///< so that the rows of one story never stand under the title of another
    void load();
    void loadTimeline();
    void loadEvents();
    void loadInstances();
    void setError(const QString &error);

    History &m_history;
    Subject m_subject;
    QLabel *m_title;
    QLabel *m_times;
    QLabel *m_background;
    QPushButton *m_problems;
    QPushButton *m_back;
    ViewSwitch *m_switch;
    TimelineView *m_timeline;
    EventsPanel *m_events;
    MomentPanel *m_instances;
    PageLayout *m_pages = nullptr;
    std::unique_ptr<QObject> m_request; ///< replacing it abandons the request in flight
    QList<Page> m_loaded;
    bool m_isComplete = false;
    QString m_error;
};

} // namespace EtcdRegistry
