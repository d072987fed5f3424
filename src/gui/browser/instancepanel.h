// SPDX-License-Identifier: MIT
#pragma once

#include "gui/edit/selection.h"
#include "model/items/instanceexport.h"
#include "model/items/instancemodel.h"

#include <QTimer>
#include <QWidget>

class QStackedLayout;

namespace EtcdRegistry {

class Banner;
class EmptyState;
class InstanceColumns;
class InstanceTimes;
class NoServices;
class ScopeHeading;
class ServiceHistory;
class Session;
class SignLabel;
class StateChips;
class SummaryView;
class TableView;
class ViewSwitch;

/// Shows the selected scope as a table of services, instances or hosts, below a heading. If there
/// is nothing to show, the panel says why.
class InstancePanel : public QWidget
{
    Q_OBJECT
public:
    enum class Mode { Services, Instances, Hosts }; ///< settings store the values

    explicit InstancePanel(Session &session, QWidget *parent = nullptr);

    Mode mode() const; ///< for all services and for namespaces
    void setMode(Mode mode);
    bool showsInstances() const; ///< by the mode, or because the scope is one service
    SummaryView *overview() const { return m_overview; }

    const InstanceModel &model() const { return m_model; }
    TableView *table() const { return m_table; }
    QWidget *content() const { return m_content; } ///< passes the focus to the current table
    InstanceColumns *columns() const { return m_columns; }
    InstanceTimes *times() const { return m_times; }
    QList<Row> selectedRows() const; ///< of the table of instances
    /// For the details: those of one service, or else the current one. None for an opened host.
    Rows detailedRows() const;
    InstanceTable shown() const;  ///< what the table shows now, or would if it had more room
    QString selectedText() const; ///< the selected rows of it, for a spreadsheet
    Selection selection() const;
    TableView *currentTable() const; ///< of the mode, even while an empty state covers it
    Banner *banner() const;          ///< for the browser to place above the table and the details
    ServiceHistory *past() const { return m_past; }
    SummaryView *hosts() const { return m_hosts; }
    std::optional<Row> currentRow() const;
    void select(const InstanceId &id);          ///< now, or when the filter lets it through
    int selectAll(const QSet<InstanceId> &ids); ///< those that are shown; returns how many
    void enter(); ///< gives the keyboard to the table, in which a row is then selected

    void setScope(const Scope &scope);
    void openHost(const QString &host); ///< highlights its instances that the filter shows
    void closeHost();
    void setFilterText(const QString &text) { m_filterText = text; } ///< as it is in the field
    void setFilterFault(const QString &fault); ///< see FilterField::faultChanged()

Q_SIGNALS:
    void selectionChanged();
    void joinRequested();
    void registriesRequested();
    void layoutRequested();
    void otherStoreRequested(EtcdRegistry::Api store); ///< to be shown instead of this one
    void clearFilterRequested();
    void scopeRequested(const EtcdRegistry::Scope &scope);
    void
    problemsRequested(const QList<EtcdRegistry::ServiceId> &services); ///< to be selected there
    /// See HistoryView::showStoryOf().
    void storyRequested(const QList<EtcdRegistry::ServiceId> &services, const QDateTime &time);
    void filterRequested(const QString &filter);

protected:
    void resizeEvent(QResizeEvent *) override { summarize(); }
    void showEvent(QShowEvent *) override { visibleRowsChanged(); }
    void hideEvent(QHideEvent *) override { visibleRowsChanged(); }

private:
    enum class Highlight : quint8 { None, First, All };

    void setUpSummaries();
    bool hasHostFilter() const;
    bool isHostHighlighted() const;
    void hold();
    void summarize();
    void highlightOpened();
    void explainService();
    void fitPast();
    void visibleRowsChanged();
    void awaitReturn(int first, int last);
    void chooseReturned();
    void tellVisibleKeys();

    Session &m_session;
    InstanceModel m_model;
    QString m_filterFault;
    QString m_filterText;
    QString m_typedFilter; ///< the user's part of m_hostFilter
    QString m_hostFilter;
    QString m_openedHost; ///< that of m_hostFilter
    ScopeHeading *m_heading;
    SignLabel *m_explanation;
    StateChips *m_chips;
    ViewSwitch *m_modes;
    QWidget *m_content;
    QStackedLayout *m_stack;
    TableView *m_table;
    SummaryView *m_overview;
    SummaryView *m_hosts;
    InstanceColumns *m_columns = nullptr;
    InstanceTimes *m_times = nullptr;
    NoServices *m_nothingJoined;
    EmptyState *m_nothingMatches;
    EmptyState *m_nothingLeft;
    Banner *m_banner;
    ServiceHistory *m_past;
    Highlight m_toHighlight = Highlight::None; ///< when what was opened has rows
    InstanceId m_awaited; ///< the selected row that has gone: if it comes back, it is selected
    QTimer m_visibleTimer;
    bool m_hovered = false;
};

} // namespace EtcdRegistry
