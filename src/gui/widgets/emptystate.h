// SPDX-License-Identifier: MIT
#pragma once

#include <QWidget>

class QHBoxLayout;
class QLabel;
class QPushButton;

namespace EtcdRegistry {

/// Takes the place of a view that has nothing to show, and says why and what to do about it.
class EmptyState : public QWidget
{
    Q_OBJECT
public:
    explicit EmptyState(QWidget *parent = nullptr);

    void setText(const QString &title, const QString &hint);
    QPushButton *addButton(const QString &text);

    /// It fills whatever room it gets, so layouts need not measure its wrapped text.
    bool hasHeightForWidth() const override { return false; }

private:
    QLabel *m_title;
    QLabel *m_hint;
    QHBoxLayout *m_buttons;
};

} // namespace EtcdRegistry
