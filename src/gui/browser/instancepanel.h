// SPDX-License-Identifier: MIT
#pragma once

#include "model/items/instanceexport.h"
#include "model/items/instancemodel.h"

#include <QTimer>
#include <QWidget>
#include <functional>

class QLabel;
class QStackedLayout;

namespace EtcdRegistry {

class EmptyState;
class InstanceColumns;
class InstanceTimes;
class NoticeBar;
class Session;
class TableView;

/// Shows the instances of the chosen scope: a heading that sums them up, and a table. Where there
/// is nothing to show, the panel says why.
class InstancePanel : public QWidget
{
    Q_OBJECT
public:
    explicit InstancePanel(Session &session, QWidget *parent = nullptr);

    const InstanceModel &model() const { return m_model; }
    TableView *table() const { return m_table; }
    InstanceColumns *columns() const { return m_columns; }
    InstanceTimes *times() const { return m_times; }
    QList<Row> selectedRows() const;
    InstanceTable shown() const;  ///< what the table shows now, or would if it had more room
    QString selectedText() const; ///< the selected rows of it, for a spreadsheet
    bool isAnySelected(const std::function<bool(const Row &)> &is) const;
    std::optional<Row> currentRow() const;
    void select(const InstanceId &id); ///< if it is shown
    void enter(); ///< gives the keyboard to the table, in which a row is then selected

    void setScope(const Scope &scope);
    void setFilter(const InstanceFilter &filter);
    void setFilterFault(const QString &fault); ///< see FilterField::faultChanged()
    void setStateFilter(std::optional<InstanceState> state);

Q_SIGNALS:
    void selectionChanged();
    void joinRequested();
    void registriesRequested();
    void otherStoreRequested(EtcdRegistry::Api store); ///< to be shown instead of this one
    void clearFilterRequested();
    void scopeRequested(const EtcdRegistry::Scope &scope); ///< a wider one, from the heading

protected:
    void resizeEvent(QResizeEvent *) override { summarize(); } ///< the heading may be cut now

private:
    void showRows(const RowsUpdate &update);
    void hold();
    QString headingText(const QString &counts, double room) const;
    void summarize();
    void showOutage();
    void tellEmpty();
    void visibleRowsChanged();
    void awaitReturn(int first, int last);
    void chooseReturned();
    void tellVisibleKeys();

    Session &m_session;
    InstanceModel m_model;
    InstanceFilter m_filter;
    QString m_filterFault;
    QLabel *m_heading;
    QStackedLayout *m_stack;
    TableView *m_table;
    InstanceColumns *m_columns = nullptr;
    InstanceTimes *m_times = nullptr;
    EmptyState *m_nothingJoined;
    EmptyState *m_nothingMatches;
    EmptyState *m_nothingLeft;
    NoticeBar *m_outage;  ///< about the selected service
    InstanceId m_awaited; ///< the selected row that has gone: if it comes back, it is selected
    QTimer m_visibleTimer;
    bool m_hovered = false;
};

} // namespace EtcdRegistry
