// SPDX-License-Identifier: MIT
#pragma once

#include "model/rows/row.h"

#include <QDialog>

namespace EtcdRegistry {

class DetailsPanel;
class Session;

/// A DetailsPanel in a window of its own. Not modal: show() as many as needed; each deletes itself
/// when it closes. The session must outlive it.
class InspectDialog : public QDialog
{
    Q_OBJECT
public:
    InspectDialog(Session &session, const Row &row, QWidget *parent = nullptr);

    InstanceId id() const { return m_id; }
    DetailsPanel *details() const { return m_details; }

private:
    const InstanceId m_id;
    DetailsPanel *m_details;
};

} // namespace EtcdRegistry
