// SPDX-License-Identifier: MIT
#pragma once

#include "gui/wall/wallpage.h"
#include "gui/wall/walltile.h"

#include <QHash>
#include <QTimer>
#include <QWidget>

namespace EtcdRegistry {

class Session;
class WallLine;

/// The services of a session as tiles: large ones for trouble, and small ones below them for the
/// rest. A last line counts those that do not fit, and leads to them. As long as services in
/// trouble are on several pages, the pages turn by themselves.
class WallTiles : public QWidget
{
    Q_OBJECT
public:
    WallTiles(Session &session, QWidget *parent);

    void setMasked(bool isMasked);
    void setMoving(bool isMoving) { m_isMoving = isMoving; } ///< whether tiles light up
    void turn(int pages);

protected:
    void resizeEvent(QResizeEvent *event) override;
    void mousePressEvent(QMouseEvent *event) override;

private:
    void show();
    void distinguishTiles();
    QString shownText(const QString &text) const; ///< plain, and masked if that is on
    InstanceState shownSign(ServiceState state) const;
    // `size`: an index into the type sizes, which begin with the largest.
    QFont tileFont(size_t size, bool isLarge) const;
    TileGrid grid(size_t size, bool isLarge) const;
    int roomFor(int large, int room) const; ///< in that height; see wallPage()
    bool place(size_t size, int maxSpan);   ///< false: they do not fit, and nothing has changed

    const Session &m_session;
    bool m_isMasked = false;
    bool m_isMoving = true;
    int m_page = 0;
    WallPage m_shown;
    QHash<ServiceId, WallTile *> m_tiles;         ///< of m_shown
    QHash<ServiceId, NameFitter::Texts> m_titles; ///< in full; only namesakes have a place
    QHash<QString, QStringList> m_places;         ///< of m_titles, by name
    WallLine *m_heading;                          ///< of the small tiles
    WallLine *m_others;
    QTimer m_turnTimer;
};

} // namespace EtcdRegistry
