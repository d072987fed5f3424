// SPDX-License-Identifier: MIT
#pragma once

#include "gui/window/clustertab.h"

#include <QTabBar>

namespace EtcdRegistry {

/// The row of tabs, each with its cluster's state, colour and badges.
class ClusterTabBar : public QTabBar
{
    Q_OBJECT
public:
    explicit ClusterTabBar(QWidget *parent = nullptr);

    void setLabel(int index, const TabLabel &label); ///< cheap if it has not changed

protected:
    QSize minimumTabSizeHint(int index) const override;
    void paintEvent(QPaintEvent *event) override;
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    QWidget *makeBadges(const TabLabel &label);
};

} // namespace EtcdRegistry
