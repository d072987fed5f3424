// SPDX-License-Identifier: MIT
#pragma once

#include <QTreeWidget>

namespace EtcdRegistry {

/// A read-only table in a dialog. Its columns share the width, and names are shortened as in the
/// other tables; see TableModel::PlaceRole. The last column is for remarks, and takes the remaining
/// width.
class DialogTable : public QTreeWidget
{
    Q_OBJECT
public:
    explicit DialogTable(QWidget *parent = nullptr);

    void fitColumns();               ///< call it after the rows have changed
    int heightFor(int rows) const;   ///< with the header
    QSize sizeHint() const override; ///< for all rows

protected:
    void resizeEvent(QResizeEvent *event) override;

private:
    void resizeColumns();

    QList<int> m_neededWidths; ///< by column
};

} // namespace EtcdRegistry
