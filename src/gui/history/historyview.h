// SPDX-License-Identifier: MIT
#pragma once

#include "base/workers.h"
#include "model/history/historyreader.h"

#include <QTimer>
#include <QWidget>

#include <memory>

class QComboBox;
class QLineEdit;
class QPushButton;

namespace EtcdRegistry {

class ElidedLabel;
class EventsPanel;
class History;
class MomentPanel;
class NoticeBar;
class PageLayout;
class TimelineView;
class TitleLine;
class ViewSwitch;

/// The History page: a timeline, and below it the summary, the events or the instances of what is
/// selected there. It reads the history only while it is visible, and follows new events until the
/// user selects something.
class HistoryView : public QWidget
{
    Q_OBJECT
public:
    enum class Page { Summary, Events, Instances };

    HistoryView(History &history, std::function<QString()> clusterName, QWidget *parent = nullptr);

    void fill(QWidget &page); ///< its parent, whose place in the Tab order it takes
    void setPage(Page page);
    void focusSearch();
    void reload(); ///< and clears the selection
    bool hasSelection() const;
    /// That of the selected event, else the end of the selection or of the timeline.
    Moment moment() const;
    Moment momentToCompare() const; ///< the same, but just before a selected departure or summary
    void chooseFile();              ///< for exportTo()
    void exportTo(const QString &path); ///< the selected span; see exportHistory()

Q_SIGNALS:
    void done(const QString &message);

protected:
    void showEvent(QShowEvent *event) override;
    void focusInEvent(QFocusEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;

private:
    void setUpControls();
    void setUpLayout();
    void reloadLater();
    ServiceTest serviceTest() const;
    HistoryQuery query() const;
    QString periodText() const;
    void applySelection();
    void showSpan(const Result<HistorySpan> &read);
    void loadMoment();
    void showStatus();
    void confirmFullReplay();

    History &m_history;
    const std::function<QString()> m_clusterName;
    TitleLine *m_title;
    QComboBox *m_period;
    QLineEdit *m_search;
    TimelineView *m_timeline;
    ViewSwitch *m_switch;
    ElidedLabel *m_selection;
    QPushButton *m_compare;
    QPushButton *m_clear;
    EventsPanel *m_summaries;
    EventsPanel *m_events;
    MomentPanel *m_instances;
    NoticeBar *m_notice;
    PageLayout *m_pages = nullptr;
    // Contexts of the requests in flight; replacing one abandons its request.
    std::unique_ptr<QObject> m_timelineRequest;
    std::unique_ptr<QObject> m_spanRequest;
    std::unique_ptr<QObject> m_momentRequest;
    QTimer m_reloadTimer;
    Workers m_exporter{1};
    QString m_readError;
};

} // namespace EtcdRegistry
