// SPDX-License-Identifier: MIT
#pragma once

#include <QToolButton>

namespace EtcdRegistry {

/// A checkable button with an arrow, for a part of a form that starts folded.
class FoldButton : public QToolButton
{
    Q_OBJECT
public:
    explicit FoldButton(QWidget *parent = nullptr);
};

} // namespace EtcdRegistry
