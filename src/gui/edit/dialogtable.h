// SPDX-License-Identifier: MIT
#pragma once

#include "model/base/shortener.h"

#include <QTreeWidget>

namespace EtcdRegistry {

/// A read-only table in a dialog. Its columns share the width, and a text that does not fit loses
/// the parts that it has in common with the other rows. The last visible column is for remarks, and
/// takes the remaining width.
class DialogTable : public QTreeWidget
{
    Q_OBJECT
public:
    explicit DialogTable(QWidget *parent = nullptr);

    void fitColumns(); ///< call it after the rows have changed
    /// The text of a cell as it is painted.
    QString shownText(const QModelIndex &index) const;

protected:
    void resizeEvent(QResizeEvent *event) override;

private:
    void resizeColumns();

    QList<Shortener> m_shorteners; ///< by column, like the next
    QList<int> m_neededWidths;
};

} // namespace EtcdRegistry
