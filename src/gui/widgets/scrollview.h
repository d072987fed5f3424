// SPDX-License-Identifier: MIT
#pragma once

#include <QScrollArea>

namespace EtcdRegistry {

/// Shows the content of a dialog as a whole, and lets it scroll where the screen is too low for it.
/// It takes no focus: give it a policy if the content has no controls.
class ScrollView : public QScrollArea
{
    Q_OBJECT
public:
    /// charactersWide: the width at which the content is to be shown as a whole.
    ScrollView(QWidget *content, int charactersWide);

    QSize sizeHint() const override;
    QSize minimumSizeHint() const override;

private:
    int m_width;
};

} // namespace EtcdRegistry
