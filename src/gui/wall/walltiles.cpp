// SPDX-License-Identifier: MIT
#include "gui/wall/walltiles.h"

#include "base/plaintext.h"
#include "gui/style/measures.h"
#include "gui/wall/walltexts.h"
#include "model/session/session.h"

#include <QMouseEvent>

#include <algorithm>
#include <climits>

namespace EtcdRegistry {

using namespace std::chrono_literals;

WallTiles::WallTiles(Session &session, QWidget *parent)
    : QWidget(parent)
    , m_session(session)
    , m_others(new WallTile(this))
{
    const std::deque<JournalEntry> &entries = session.journal().entries();
    const auto connected = std::find_if(entries.rbegin(), entries.rend(), [](const auto &entry) {
        return entry.what == JournalEntry::What::Connected; // what was before we did not watch
    });
    std::for_each(connected.base(), entries.end(), [this](const auto &entry) { remember(entry); });
    connect(&session.journal(), &JournalModel::appended, this,
            [this](const QList<JournalEntry> &entries) {
                for (const JournalEntry &entry : entries)
                    remember(entry);
                show();
            });
    connect(&session.model(), &RegistryModel::updated, this, &WallTiles::show);
    connect(&session, &Session::ticked, this, &WallTiles::show);
    m_turnTimer.setInterval(10s);
    connect(&m_turnTimer, &QTimer::timeout, this, [this] {
        m_page = m_shown.next;
        show();
    });
}

/// The states of what this window holds are seen on the tile itself.
void WallTiles::remember(const JournalEntry &entry)
{
    if (!entry.key.isEmpty() && entry.kind != JournalEntry::Kind::Ours)
        m_news.insert({entry.registry, entry.nameSpace, entry.service}, entry);
}

void WallTiles::setMasked(bool isMasked)
{
    m_isMasked = isMasked;
    show();
}

void WallTiles::turn(int pages)
{
    m_turnTimer.stop(); // show() starts it again, so that each page has its time
    m_page += pages;
    show();
}

void WallTiles::show()
{
    const QSize most = gridFor(INT_MAX);
    m_shown = wallPage(m_session.services(), m_page, most.width() * most.height());
    m_page = m_shown.number;
    m_titles = RegistryTitles(m_session.services());
    QHash<ServiceId, WallTile *> before = std::exchange(m_tiles, {});
    for (const ServiceCounts &service : std::as_const(m_shown.services)) {
        const ServiceId name = service.id();
        const WallTile::Content content = contentOf(service, m_news.value(name));
        WallTile *tile = before.take(name);
        const bool hasChanged =
            tile
            && ((content.state == InstanceState::Down
                     ? tile->content().state != content.state // its text counts the time
                     : tile->content().text != content.text)
                || tile->content().changed != content.changed);
        if (!tile)
            tile = new WallTile(this);
        tile->show(content);
        if (hasChanged && m_isMoving)
            tile->light();
        m_tiles.insert(name, tile);
    }
    qDeleteAll(before);
    distinguishTiles();
    const InstanceState othersSign = shownSign(m_shown.worstOther);
    m_others->setVisible(m_shown.others > 0);
    if (m_shown.others > 0)
        m_others->show({.state = othersSign,
                        .text = othersText(m_shown.others, m_shown.othersInTrouble, othersSign),
                        .isPale = m_session.silentSince().has_value()});
    place();
    if (m_shown.othersInTrouble == 0)
        m_turnTimer.stop();
    else if (!m_turnTimer.isActive())
        m_turnTimer.start();
}

/// A tile must also differ from the similar ones on other pages.
void WallTiles::distinguishTiles()
{
    constexpr qsizetype alikeLength = 12, maxAlike = 200;
    QSet<QStringView> starts;
    for (const ServiceCounts &service : std::as_const(m_shown.services))
        starts.insert(QStringView(service.service).left(alikeLength));
    QMap<QString, QStringList> places; // by name
    qsizetype offPage = 0;
    for (const ServiceCounts &service : m_session.services()) {
        if (starts.contains(QStringView(service.service).left(alikeLength))
            && (m_tiles.contains(service.id()) || ++offPage <= maxAlike))
            places[shownText(service.service)] += shownText(m_titles.place(service.id()));
    }
    const QStringList names = places.keys();
    for (WallTile *tile : std::as_const(m_tiles))
        tile->setOthers(names, places.value(tile->content().name));
}

InstanceState WallTiles::shownSign(ServiceState state) const
{
    return signOf(m_session.isSilent() ? ServiceState::Unknown : state);
}

QString WallTiles::shownText(const QString &text) const
{
    return m_isMasked ? withoutAddresses(plainLine(text)) : plainLine(text);
}

WallTile::Content WallTiles::contentOf(const ServiceCounts &service, const JournalEntry &news) const
{
    WallTile::Content content{.state = shownSign(stateOf(service)),
                              .name = shownText(service.service),
                              .place = shownText(m_titles.place(service.id())),
                              .text = shownText(tileText(service)),
                              .changed = news.time,
                              .isPale = m_session.silentSince().has_value()};
    if (content.state == InstanceState::Unchecked && isQuestion(service) && !content.isPale)
        content.state = InstanceState::Question;
    if (news.time.isValid() && content.state != InstanceState::Down)
        content.news = newsText(news, QDateTime::currentDateTimeUtc());
    return content;
}

/// With the gap that follows a tile at its right and below.
static QSize spaced(const QSize &size, int gap)
{
    return size + QSize(gap, gap);
}

int WallTiles::gap() const
{
    return int(Measures::gap() * Measures::scaleOf(font()));
}

QSize WallTiles::gridFor(int count) const
{
    return tileGrid(spaced(size(), gap()), spaced(WallTile::least(font()), gap()), count);
}

/// Few tiles are larger than many, and their type, too.
void WallTiles::place()
{
    constexpr double mostScale = 2;
    const QSize grid = gridFor(int(m_shown.services.size()) + (m_shown.others > 0));
    const QSize least = WallTile::least(font());
    const QSize cell((width() + gap()) / grid.width() - gap(),
                     (height() + gap()) / grid.height() - gap());
    const double scale = std::clamp(
        std::min(double(cell.width()) / least.width(), double(cell.height()) / least.height()), 1.0,
        mostScale);
    QFont type = font();
    type.setPixelSize(int(QFontInfo(type).pixelSize() * scale));
    const QSize tile = cell.boundedTo(least * mostScale);
    int i = 0;
    const auto add = [&](WallTile *each) {
        each->setFont(type);
        each->setGeometry(QRect(QPoint(i % grid.width() * (tile.width() + gap()),
                                       i / grid.width() * (tile.height() + gap())),
                                tile));
        ++i;
    };
    for (const ServiceCounts &service : std::as_const(m_shown.services))
        add(m_tiles.value(service.id()));
    add(m_others);
}

void WallTiles::resizeEvent(QResizeEvent *event)
{
    QWidget::resizeEvent(event);
    show();
}

void WallTiles::mousePressEvent(QMouseEvent *event)
{
    if (m_others->isVisible() && m_others->geometry().contains(event->position().toPoint()))
        turn(1);
}

} // namespace EtcdRegistry
