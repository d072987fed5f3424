// SPDX-License-Identifier: MIT
#pragma once

#include "base/workers.h"
#include "gui/history/storypanel.h"

#include <QTimer>

class QLabel;
class QSplitter;

namespace EtcdRegistry {

class IncidentList;
class NoticeBar;
class PeriodPicker;
class TitleLine;

/// The History page: the incidents of a period, and below them the story of the selected one. It
/// reads the history only while it is visible, and follows new events.
class HistoryView : public QWidget
{
    Q_OBJECT
public:
    using Page = StoryPanel::Page;

    HistoryView(History &history, std::function<QString()> clusterName, QWidget *parent = nullptr);

    void fill(QWidget &page); ///< its parent, whose place in the Tab order it takes
    void setPage(Page page) { m_story->setPage(page); }
    void setFilter(const QString &text); ///< a part of a service's name, or else of a host's
    /// Selects the latest incident or change of these services, in a period that includes `time`.
    void showStoryOf(const QList<ServiceId> &services, const QDateTime &time = {});
    /// Keeps to one service, as the filter then shows, in a period that includes `time`.
    void keepTo(const ServiceId &service, const QDateTime &time = {});
    void releaseService(); ///< clears the filter if keepTo() has set it
    /// Selects the row with this IncidentRow::idOf() when it has been read.
    void selectWhenRead(const QString &id);
    bool isLoading() const { return m_request != nullptr; }
    Moment momentToCompare() const
    {
        return m_story->momentToCompare();
    }                                   ///< null: none is selected
    void chooseFile();                  ///< for exportTo()
    void exportTo(const QString &path); ///< what the lower half covers; see exportHistory()

Q_SIGNALS:
    void done(const QString &message);
    void filterRequested(const QString &text);
    void problemsRequested(const QList<EtcdRegistry::ServiceId> &services);

protected:
    void showEvent(QShowEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;
    void focusInEvent(QFocusEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;

private:
    void setUpLayout();
    HistoryQuery query() const;
    StoryPanel::Subject subject() const;
    void setKept(const ServiceId &service);
    void restart();
    void reload();
    void reloadWithin(int readings);
    void showSpan(const Result<HistorySpan> &read);
    void selectWanted();
    void fitList();
    void showStatus();
    void confirmFullReplay();

    History &m_history;
    const std::function<QString()> m_clusterName;
    TitleLine *m_title;
    QLabel *m_recorder;
    PeriodPicker *m_period;
    QSplitter *m_splitter;
    IncidentList *m_incidents;
    StoryPanel *m_story;
    NoticeBar *m_notice;
    QString m_filter;
    std::optional<ServiceId> m_kept;           ///< the one service that the filter stands for
    QString m_wantedRow;                       ///< see selectWhenRead()
    std::shared_ptr<const HistorySpan> m_span; ///< null: none has been read for this period
    QList<ServiceId> m_wanted;                 ///< see showStoryOf()
    std::unique_ptr<QObject> m_request;        ///< replacing it abandons the request in flight
    bool m_isDeep = false; ///< the period has more events than a first reading covers
    bool m_isSplitByUser = false;
    int m_urgency = 1; ///< the least that reloadWithin() was given since the last reading
    std::chrono::milliseconds m_readingTime{};
    QTimer m_reloadTimer;
    Workers m_exporter{1};
    QString m_readError;
};

} // namespace EtcdRegistry
