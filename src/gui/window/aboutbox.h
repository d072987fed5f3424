// SPDX-License-Identifier: MIT
#pragma once

#include <QMessageBox>

namespace EtcdRegistry {

/// Says what this program is, and its version. It deletes itself when it is closed.
class AboutBox : public QMessageBox
{
    Q_OBJECT
public:
    explicit AboutBox(QWidget *parent);
};

} // namespace EtcdRegistry
