// SPDX-License-Identifier: MIT
#pragma once

#include "model/rows/instancefilter.h"

#include <QLineEdit>
#include <QTimer>

namespace EtcdRegistry {

/// The field in which the user types the filter for instances. The filter applies with each key; an
/// invalid one is shown as an error, and the last valid filter stays.
class FilterField : public QLineEdit
{
    Q_OBJECT
public:
    explicit FilterField(QWidget *parent = nullptr);

    QSize sizeHint() const override;

Q_SIGNALS:
    void filterChanged(const EtcdRegistry::InstanceFilter &filter);
    void faultChanged(const QString &fault); ///< why the text is no filter; empty: it is one
    void resultsWanted();                    ///< by Enter or the arrow down

protected:
    void resizeEvent(QResizeEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override; ///< Escape clears the field

private:
    void parse();

    QTimer m_timer;
};

} // namespace EtcdRegistry
