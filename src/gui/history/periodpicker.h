// SPDX-License-Identifier: MIT
#pragma once

#include <QDateTime>
#include <QWidget>

class QComboBox;
class QDateTimeEdit;

namespace EtcdRegistry {

/// Selects the period of History: one that ends now, or two typed times. GUI thread only.
class PeriodPicker : public QWidget
{
    Q_OBJECT
public:
    explicit PeriodPicker(QWidget *parent = nullptr);

    QDateTime from() const; ///< invalid: the beginning of the history
    QDateTime to() const;   ///< invalid: the present
    QString text() const;   ///< "Last hour", or the two times
    /// Changes to the shortest period that ends now and includes `time`, unless it has one.
    void include(const QDateTime &time);

Q_SIGNALS:
    void changed();

private:
    bool isTyped() const;
    void showChoice();

    QComboBox *m_choice;
    QWidget *m_times;
    QDateTimeEdit *m_from;
    QDateTimeEdit *m_to;
};

} // namespace EtcdRegistry
