// SPDX-License-Identifier: MIT
#include "gui/wall/walltiles.h"

#include "base/plaintext.h"
#include "gui/style/fonts.h"
#include "gui/style/measures.h"
#include "gui/wall/wallline.h"
#include "gui/wall/walltexts.h"
#include "model/session/session.h"

#include <QMouseEvent>

#include <algorithm>
#include <array>
#include <climits>

namespace EtcdRegistry {

using namespace std::chrono_literals;

/// The type of small and of large tiles, relative to Theme::farFont().
static constexpr std::array<std::array<double, 2>, 8> tileSizes{{{1.25, 1.6},
                                                                 {1.05, 1.35},
                                                                 {0.9, 1.2},
                                                                 {0.78, 1.1},
                                                                 {0.69, 1},
                                                                 {0.62, 0.9},
                                                                 {0.56, 0.8},
                                                                 {0.5, 0.72}}};
static constexpr size_t smallestTiles = tileSizes.size() - 1;

WallTiles::WallTiles(Session &session, QWidget *parent)
    : QWidget(parent)
    , m_session(session)
    , m_heading(new WallLine(this))
    , m_others(new WallLine(this))
{
    m_heading->setObjectName("wallHeading");
    m_heading->setForegroundRole(QPalette::PlaceholderText);
    m_others->setObjectName("wallOthers");
    connect(&session.model(), &RegistryModel::updated, this, &WallTiles::show);
    for (const auto signal : {&Session::freshnessChanged, &Session::ticked})
        connect(&session, signal, this, &WallTiles::show);
    m_turnTimer.setInterval(10s);
    connect(&m_turnTimer, &QTimer::timeout, this, [this] {
        m_page = m_shown.next;
        show();
    });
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
    for (WallLine *line : {m_heading, m_others}) {
        line->setFont(tileFont(smallestTiles - 3, false));
        line->resize(width(), line->sizeHint().height());
    }
    const QList<ServiceCounts> &services = m_session.services();
    const bool allFit =
        roomFor(int(std::ranges::count_if(services, hasLargeTile)), height()) >= services.size();
    const int room = allFit ? height() : height() - m_others->height();
    m_shown = wallPage(services, m_page, [&](int large) { return roomFor(large, room); });
    m_page = m_shown.number;
    const RegistryTitles titles(services);
    QHash<ServiceId, WallTile *> before = std::exchange(m_tiles, {});
    QList<InstanceState> smallSigns;
    for (const ServiceCounts &service : std::as_const(m_shown.services)) {
        WallTile::Content content{.state = shownSign(stateOf(service)),
                                  .name = shownText(service.service),
                                  .place = shownText(titles.place(service.id())),
                                  .texts = tileTexts(service),
                                  .isLarge = hasLargeTile(service),
                                  .isPale = m_session.isSilent()};
        for (QString &text : content.texts)
            text = shownText(text);
        if (!content.isLarge)
            smallSigns += content.state;
        else if (content.state == InstanceState::Unchecked && !content.isPale)
            content.state = InstanceState::Question;
        WallTile *tile = before.take(service.id());
        if (!tile)
            tile = new WallTile(this);
        else if (m_isMoving
                 && (content.state == InstanceState::Down // its text counts the time
                         ? tile->content().state != content.state
                         : tile->content().texts != content.texts))
            tile->light();
        tile->show(content);
        m_tiles.insert(service.id(), tile);
    }
    qDeleteAll(before);
    distinguishTiles();
    m_heading->say({}, signCountsText(smallSigns));
    const InstanceState othersSign = shownSign(m_shown.worstOther);
    m_others->setVisible(m_shown.others > 0);
    m_others->say(othersSign, othersText(m_shown.others, m_shown.othersInTrouble, othersSign));
    m_others->setUrgent(m_shown.othersInTrouble > 0);
    m_others->move(0, height() - m_others->height());

    // The type shrinks before names are shortened, and is the same on all pages.
    size_t size = m_shown.others > 0 ? smallestTiles : 0;
    while (size <= smallestTiles && !place(size, INT_MAX))
        ++size;
    if (size > smallestTiles && !place(smallestTiles, 2))
        place(smallestTiles, 1);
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
    QHash<QString, QList<ServiceId>> namesakes;
    qsizetype offPage = 0;
    for (const ServiceCounts &service : m_session.services()) {
        if (starts.contains(QStringView(service.service).left(alikeLength))
            && (m_tiles.contains(service.id()) || ++offPage <= maxAlike))
            namesakes[shownText(service.service)] += service.id();
    }
    const RegistryTitles titles(m_session.services());
    m_titles.clear();
    m_places.clear();
    for (auto each = namesakes.cbegin(); each != namesakes.cend(); ++each) {
        QStringList &places = m_places[each.key()];
        for (const ServiceId &id : *each)
            places += each->size() > 1 ? shownText(titles.place(id)) : QString();
        places = distinctPlaces(places);
        for (qsizetype i = 0; i < places.size(); ++i)
            m_titles.insert(each->at(i), {each.key(), places.at(i)});
    }
}

InstanceState WallTiles::shownSign(ServiceState state) const
{
    const bool isKnown = state != ServiceState::Healthy || isCurrentAndComplete(m_session);
    return signOf(isKnown && !m_session.isSilent() ? state : ServiceState::Unknown);
}

QString WallTiles::shownText(const QString &text) const
{
    return m_isMasked ? withoutAddresses(plainLine(text)) : plainLine(text);
}

QFont WallTiles::tileFont(size_t size, bool isLarge) const
{
    QFont font = Theme::farFont(window()->size());
    font.setPixelSize(
        std::max(qRound(font.pixelSize() * tileSizes.at(size).at(isLarge)), Measures::units(11)));
    font.setWeight(isLarge ? QFont::DemiBold : QFont::Normal);
    return font;
}

TileGrid WallTiles::grid(size_t size, bool isLarge) const
{
    return {width(), WallTile::least(tileFont(size, isLarge), isLarge),
            tileFont(size, false).pixelSize() / 2};
}

int WallTiles::roomFor(int large, int room) const
{
    const TileGrid above = grid(smallestTiles, true), below = grid(smallestTiles, false);
    const int rows = (large + above.columns() - 1) / above.columns();
    if (rows * above.rowStep() > room)
        return room / above.rowStep() * above.columns();
    const int rest = std::max(room - rows * above.rowStep() - m_heading->height(), 0);
    return large + rest / below.rowStep() * below.columns();
}

bool WallTiles::place(size_t size, int maxSpan)
{
    const std::array fonts{tileFont(size, false), tileFont(size, true)};
    std::array<QList<int>, 2> widths;
    for (const ServiceCounts &service : std::as_const(m_shown.services)) {
        const bool isLarge = hasLargeTile(service);
        widths.at(isLarge) += NameFitter::widthOf(m_titles.value(service.id()), fonts.at(isLarge))
                              + WallTile::titleMargins(fonts.at(isLarge), isLarge);
    }
    const TileGrid above = grid(size, true);
    QList<QRect> rects = above.place(widths[1], 0, maxSpan);
    const int middle = rects.isEmpty() ? 0 : rects.constLast().top() + above.rowStep();
    rects += grid(size, false).place(widths[0], middle + m_heading->height(), maxSpan);
    const int room = m_shown.others > 0 ? m_others->y() : height();
    if (maxSpan > 1 && !rects.isEmpty() && rects.constLast().bottom() >= room)
        return false;

    m_heading->move(0, middle);
    const Shortener names(m_places.keys());
    for (qsizetype i = 0; i < rects.size(); ++i) {
        const ServiceId id = m_shown.services.at(i).id();
        WallTile *tile = m_tiles.value(id);
        const bool isLarge = tile->content().isLarge;
        const QFont &font = fonts.at(isLarge);
        const NameFitter::Texts title = m_titles.value(id);
        if (tile->font() != font)
            tile->setFont(font);
        tile->setGeometry(rects.at(i));
        tile->setTitle(NameFitter::fitted(title, font,
                                          tile->width() - WallTile::titleMargins(font, isLarge),
                                          names, m_places.value(title.name)));
    }
    return true;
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
