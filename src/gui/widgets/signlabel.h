// SPDX-License-Identifier: MIT
#pragma once

#include "model/rows/instancestate.h"

#include <QLabel>

#include <optional>

namespace EtcdRegistry {

/// A label of plain text, wrapped and selectable, with the sign of a state in front if one is set.
class SignLabel : public QLabel
{
    Q_OBJECT
public:
    explicit SignLabel(QWidget *parent = nullptr);

    void setText(const QString &text);
    void setSign(std::optional<InstanceState> sign);

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    std::optional<InstanceState> m_sign;
};

} // namespace EtcdRegistry
