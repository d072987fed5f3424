// SPDX-License-Identifier: MIT
#pragma once

#include <QPushButton>

namespace EtcdRegistry {

/// Shows which cluster the window is connected to, by its name and by a colour at the edge, so that
/// nobody acts on the wrong cluster. The button opens the connection menu.
class ConnectionButton : public QPushButton
{
    Q_OBJECT
public:
    explicit ConnectionButton(QWidget *parent = nullptr);

    /// `identity` is what the tool tip says; both empty: no connection. color: see
    /// Theme::identityColor().
    void setConnection(const QString &name, const QString &identity, const QString &color);

    QSize sizeHint() const override;
    QSize minimumSizeHint() const override;

protected:
    void paintEvent(QPaintEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;

private:
    void showName();

    QString m_name; ///< in full, not elided
    QString m_color;
};

} // namespace EtcdRegistry
