// SPDX-License-Identifier: MIT
#pragma once

#include "model/rows/row.h"

#include <QDialog>
#include <QTimer>

#include <functional>
#include <memory>
#include <optional>

class QPushButton;

namespace EtcdRegistry {

namespace Ui {
class InspectDialog;
}

/// Shows the document of an instance and all that is known of its key, kept up to date. Not modal:
/// show() as many as needed; each deletes itself when it closes.
class InspectDialog : public QDialog
{
    Q_OBJECT
public:
    /// Returns the time for which countdowns hold. It may stand still (see Session::now()).
    using Now = std::function<Instance::Clock::time_point()>;
    explicit InspectDialog(const Row &row, Now now = &Instance::Clock::now,
                           QWidget *parent = nullptr);
    ~InspectDialog() override;

    /// Updates the instance. None: it has gone; the dialog then says so, and keeps what it shows.
    void setRow(const std::optional<Row> &row);
    /// See Session::silentSince().
    void setSilentSince(const std::optional<QDateTime> &since) { m_silentSince = since; }

    InstanceId id() const { return m_row.instance->id(); }

private:
    void setTexts();
    void refresh();

    std::unique_ptr<Ui::InspectDialog> m_ui;
    QPushButton *m_copyDocument;
    QPushButton *m_copyKey;
    QPushButton *m_copyUrl;
    Row m_row;
    Now m_now;
    std::optional<QDateTime> m_silentSince;
    QTimer m_clock; ///< updates countdowns; stopped when the instance has gone
};

} // namespace EtcdRegistry
