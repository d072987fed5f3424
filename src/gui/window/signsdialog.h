// SPDX-License-Identifier: MIT
#pragma once

#include <QDialog>

namespace EtcdRegistry {

/// Says what the signs and words of the window mean. Show it with open(); it deletes itself when it
/// closes.
class SignsDialog : public QDialog
{
    Q_OBJECT
public:
    explicit SignsDialog(QWidget *parent);
};

} // namespace EtcdRegistry
