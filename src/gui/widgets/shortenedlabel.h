// SPDX-License-Identifier: MIT
#pragma once

#include "model/base/shortener.h"

#include <QLabel>

namespace EtcdRegistry {

/// A label of one plain line. Where room is short it keeps a port, and what distinguishes the text
/// from others. The tool tip then has the whole text, and the context menu copies it.
class ShortenedLabel : public QLabel
{
    Q_OBJECT
public:
    explicit ShortenedLabel(QWidget *parent = nullptr);

    void setOthers(const Shortener &others);
    QString shownText() const;
    QSize minimumSizeHint() const override;

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    Shortener m_others;
};

} // namespace EtcdRegistry
