// SPDX-License-Identifier: MIT
#pragma once

#include <QPushButton>

namespace EtcdRegistry {

/// A link of one line, whose text may come from a registry. It is elided in its middle where room
/// is short, and the tool tip has the whole text.
class LinkButton : public QPushButton
{
    Q_OBJECT
public:
    explicit LinkButton(QWidget *parent = nullptr);

    void setPlainText(const QString &text); ///< "&" makes no shortcut
    static int padding();                   ///< at its sides, for the focus mark

    QSize sizeHint() const override;
    QSize minimumSizeHint() const override;

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    QString m_text;
};

} // namespace EtcdRegistry
