// SPDX-License-Identifier: MIT
#pragma once

#include "gui/widgets/namefitter.h"
#include "model/rows/instancestate.h"

#include <QLabel>
#include <QVariantAnimation>

namespace EtcdRegistry {

/// The tile of one service on the wall. Its sizes follow from its font, which is that of its name.
class WallTile : public QLabel
{
    Q_OBJECT
public:
    /// What the tile says. All texts are plain.
    struct Content
    {
        InstanceState state = InstanceState::Alive; ///< the sign that the overview shows
        QString name;
        QString place;
        QStringList texts;    ///< its state in words, then shorter forms of that
        bool isLarge = false; ///< a small tile paints only its sign and name
        bool isPale = false;  ///< it was so once, and is not known now

        bool operator==(const Content &) const = default;
    };

    explicit WallTile(QWidget *parent);

    void show(const Content &content);
    const Content &content() const { return m_content; }
    void setTitle(const NameFitter::Texts &title); ///< as it is painted; it must fit
    void light();                                  ///< lets the ground light up and fade

    static QSize least(const QFont &font, bool isLarge);      ///< in pixels
    static int titleMargins(const QFont &font, bool isLarge); ///< the width that a title cannot use

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    Content m_content;
    NameFitter::Texts m_title;
    QVariantAnimation m_light; ///< in steps, each of which is painted
};

} // namespace EtcdRegistry
