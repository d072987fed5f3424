// SPDX-License-Identifier: MIT
#pragma once

#include "model/compare/instancecomparison.h"

#include <QListWidget>

namespace EtcdRegistry {

/// The fields in which instances differ: a row for each value, with the instances that have it.
/// Where three columns do not fit, a field's path stands above its values.
class DifferenceList : public QListWidget
{
    Q_OBJECT
public:
    explicit DifferenceList(QWidget *parent = nullptr);

    /// The scroll position and the current row stay.
    void setComparison(const InstanceComparison &comparison);

Q_SIGNALS:
    void chosen(const EtcdRegistry::Rows &rows); ///< by a click or a key: who has one value

protected:
    bool event(QEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;

private:
    class Delegate;
    struct Line
    {
        qsizetype field = 0;
        qsizetype value = 0;
        QString holders; ///< an address, or a count
    };

    void choose(int row);
    void fitColumns();

    InstanceComparison m_comparison;
    QList<Line> m_lines;
    int m_pathWidth = 0; ///< 0: paths have lines of their own
    int m_holdersWidth = 0;
};

} // namespace EtcdRegistry
