// SPDX-License-Identifier: MIT
#pragma once

#include "model/rows/instancecolumn.h"
#include "model/rows/scope.h"

#include <QDeadlineTimer>
#include <QObject>

#include <vector>

class QPoint;

namespace EtcdRegistry {

class ColumnFitter;
class InstanceModel;
class TableView;
struct ColumnFormat;
struct ViewSettings;

/// Manages the columns of the table of instances: which are shown, their widths, the sorting, and
/// which fields of the documents have a column of their own. The user chooses columns and fields in
/// the header's context menu; until then the fields are the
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

    void toggle(int column); ///< one that is then shown has room before others
    bool hasRoom(int column) const;
    ColumnFitter &fitter() const { return m_fitter; }
    /// For exports: all that the user has not hidden explicitly, whether they fit or not.
    std::vector<int> wanted() const;
    void setFields(const QStringList &fields); ///< that have a column
    void showMenu(const QPoint &position);     ///< in the header

private:
    enum class FieldSource { Layouts, LastView, User };

    void showFields(const QStringList &fields);
    void showDefaultFields();
    std::optional<ColumnFormat> formatOf(int column) const;
    void restoreHeader(const ViewSettings &view);

    TableView &m_table;
    InstanceModel &m_model;
    Scope m_scope; ///< that the columns were chosen for
    HiddenColumns m_hidden;
    ColumnFitter &m_fitter;
    FieldSource m_fieldSource = FieldSource::Layouts;
    qsizetype m_sampledRegistries = 0;
    QDeadlineTimer m_nextSample;
};

} // namespace EtcdRegistry
