// SPDX-License-Identifier: MIT
#pragma once

#include <QDeadlineTimer>
#include <QObject>

#include <functional>
#include <vector>

class QMenu;
class QPoint;

namespace EtcdRegistry {

class ColumnFitter;
class InstanceColumns;
class InstanceModel;
class TableView;
struct ViewSettings;

/// Adds a switch to the menu for each InstanceColumn that can be hidden: not the state, nor the
/// name of the service. `hidden`: a bit for each that is hidden. The switches say what has no room
/// in this table, if there is one. `toggle` is called with the column, as long as the context
/// lives.
void addColumnSwitches(QMenu &menu, int hidden, const InstanceColumns *table, QObject *context,
                       const std::function<void(int)> &toggle);

/// Manages the columns of the table of instances: which are shown, their widths, the sorting, and
/// which fields of the documents have a column of their own. The user chooses columns and fields in
/// the header's context menu or in the settings dialog; until then the fields are the
/// defaultColumns() that have values. The settings keep all of it. In a narrow window some columns
/// are narrower than the user wants them, or not there. Must not outlive the table and its model.
class InstanceColumns : public QObject
{
    Q_OBJECT
public:
    /// The model must have been set on the table.
    InstanceColumns(TableView &table, InstanceModel &model, QObject *parent);

    void save(ViewSettings &view);
    void restore(const ViewSettings &view);
    /// To be called when the scope has changed: hides the service column if the scope is a service.
    void update();

    int hidden() const { return m_hidden; } ///< see ViewSettings::hiddenColumns
    void toggle(int column);                ///< one that is then shown has room before others
    bool hasRoom(int column) const;
    /// Those that the user wants, from left to right, whether there is room for them or not.
    std::vector<int> wanted();
    QStringList fields() const; ///< that have a column
    void setFields(const QStringList &fields);

private:
    enum class FieldSource { Layouts, LastView, User };

    void showFields(const QStringList &fields);
    void showDefaultFields();
    void showMenu(const QPoint &position);

    TableView &m_table;
    InstanceModel &m_model;
    ColumnFitter &m_fitter;
    int m_hidden = 0;
    FieldSource m_fieldSource = FieldSource::Layouts;
    qsizetype m_sampledRegistries = 0;
    QDeadlineTimer m_nextSample;
};

} // namespace EtcdRegistry
