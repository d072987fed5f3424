// SPDX-License-Identifier: MIT
#pragma once

#include "gui/wall/wallpage.h"
#include "gui/wall/walltile.h"
#include "model/journal/journalentry.h"
#include "model/rows/registrytitles.h"

#include <QHash>
#include <QTimer>
#include <QWidget>

namespace EtcdRegistry {

class Session;

/// The services of a session as tiles, as many as can be read from afar. The last tile tells of the
/// others, and leads to them. As long as services in trouble are on several pages, the pages turn
/// by themselves.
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
    void remember(const JournalEntry &entry);
    void show();
    void distinguishTiles();
    QString shownText(const QString &text) const; ///< plain, and masked if that is on
    WallTile::Content contentOf(const ServiceCounts &service, const JournalEntry &news) const;
    InstanceState shownSign(ServiceState state) const;
    int gap() const;
    /// Columns and rows of so many tiles, or as many as can be read.
    QSize gridFor(int count) const;
    void place();

    const Session &m_session;
    bool m_isMasked = false;
    bool m_isMoving = true;
    int m_page = 0;
    WallPage m_shown;
    RegistryTitles m_titles;
    QHash<ServiceId, JournalEntry> m_news; ///< the last entry about each service
    QHash<ServiceId, WallTile *> m_tiles;  ///< of m_shown
    WallTile *m_others;
    QTimer m_turnTimer;
};

} // namespace EtcdRegistry
