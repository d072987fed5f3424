// SPDX-License-Identifier: MIT
#pragma once

#include "base/workers.h"
#include "gui/compare/sourcepicker.h"
#include "model/compare/comparison.h"

#include <QDialog>

class QCheckBox;
class QStackedWidget;

namespace EtcdRegistry {

struct RowsUpdate;
class DifferenceTables;
class EmptyState;
class SignLabel;

/// Compares two sources by service whenever the choice changes, and on request. It is not modal,
/// and deletes itself when it closes.
class CompareWindow : public QDialog
{
    Q_OBJECT
public:
    explicit CompareWindow(QWidget *parent);

    void setTabs(const QList<CompareTab> &tabs);
    void choose(const SourcePicker::Choice &a, const SourcePicker::Choice &b);
    void chooseLastSnapshot(const CompareTab &tab); ///< against the tab now, if it has saved one

    /// No value: a side is not chosen, is being read, or can't be read.
    const std::optional<Comparison> &comparison() const { return m_comparison; }

private:
    QLayout *makeForm();
    QWidget *makeButtons();
    void refresh();
    void compareSides(const QList<Result<CompareSide>> &sides);
    void showNothing(const QString &title, const QString &hint);
    void noteUpdate(const RowsUpdate &update);
    void showComparison(const Comparison &comparison);
    void exportTo(const QString &path);
    CompareTab tabWithoutFile() const;
    void takeSnapshot();

    PerSide<SourcePicker *> m_pickers;
    QCheckBox *m_ignoresAddresses;
    QLineEdit *m_ignoredFields;
    SignLabel *m_summary;
    FieldMessage *m_remarks;
    QStackedWidget *m_pages;
    EmptyState *m_empty;
    QPushButton *m_snapshot;
    DifferenceTables *m_tables;
    FieldMessage *m_outcome; ///< of copying and exporting
    QPushButton *m_copy = nullptr;
    QPushButton *m_export = nullptr;
    CompareOptions m_options;
    std::optional<Comparison> m_comparison;
    std::unique_ptr<QObject> m_liveSides; ///< the context of their connections
    int m_run = 0;                        ///< results of earlier runs are dropped
    Workers m_workers;
};

} // namespace EtcdRegistry
