// SPDX-License-Identifier: MIT
#pragma once

#include "model/rows/instancestate.h"

#include <QDateTime>
#include <QLabel>
#include <QVariantAnimation>

namespace EtcdRegistry {

/// The tile of one service on the wall; or, without a name, of all that have none at the moment.
/// Its sizes follow from its font.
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
        QString text;        ///< how many instances there are, or are in trouble
        QString news;        ///< what changed last, and when; may be empty
        QDateTime changed;   ///< the same, to the millisecond
        bool isPale = false; ///< it was so once, and is not known now

        bool operator==(const Content &) const = default;
    };

    /// A text as it is painted: it shrinks before it is shortened.
    struct Line
    {
        QString text;
        QFont font;
    };

    explicit WallTile(QWidget *parent);

    void show(const Content &content);
    /// The names of similar services, and the places of those with the same name.
    void setOthers(const QStringList &names, const QStringList &places);
    Line nameLine() const;
    Line placeLine() const; ///< with the news, as far as they fit
    void light();           ///< lets the ground light up and fade
    QFont nameFont() const;
    const Content &content() const { return m_content; }

    /// The smallest tile in which this font can be read, in pixels.
    static QSize least(const QFont &font);

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    double textRoom() const;

    Content m_content;
    QStringList m_names;
    QStringList m_places;
    QVariantAnimation m_light; ///< in steps, each of which is painted
};

} // namespace EtcdRegistry
