// SPDX-License-Identifier: MIT
#include "gui/history/servicelabels.h"

#include "base/plaintext.h"
#include "gui/style/fonts.h"
#include "gui/style/measures.h"
#include "gui/style/painting.h"

#include <QPainter>

namespace EtcdRegistry {

static int labelPartWidth(const QFont &font, const QString &text)
{
    return qCeil(Theme::textWidth(font, text));
}

ServiceLabels::ServiceLabels(const QList<ServiceId> &services, RegistryTitles titles)
    : m_titles(std::move(titles))
{
    QStringList names;
    for (const ServiceId &service : services) {
        names += plainLine(service.name);
        m_byName.insert(service.name, service);
    }
    m_names = Shortener(names);
}

int ServiceLabels::width(const ServiceId &service, const QFont &font) const
{
    return labelPartWidth(font, plainLine(service.name)) + Measures::gap()
           + labelPartWidth(Theme::smallFont(font), m_titles.place(service));
}

ServiceLabels::Label ServiceLabels::label(const ServiceId &service, const QFont &font,
                                          int room) const
{
    Label label{plainLine(service.name), m_titles.place(service)};
    if (width(service, font) <= room)
        return label;
    const QFont small = Theme::smallFont(font);
    room -= Measures::gap();
    const int reserved = std::min(labelPartWidth(small, label.place), room / 3);
    label.name = Theme::shortened(font, label.name, room - reserved, m_names);
    room -= labelPartWidth(font, label.name);
    QStringList places;
    for (auto [each, end] = m_byName.equal_range(service.name); each != end; ++each)
        places += m_titles.place(*each);
    if (places.size() > 1)
        label.place = Theme::shortened(small, label.place, room, Shortener(places));
    else if (labelPartWidth(small, label.place) > room)
        label.place = QFontMetrics(small).elidedText(label.place, Qt::ElideLeft, room);
    return label;
}

void ServiceLabels::paint(QPainter &painter, const QRect &rect, const ServiceId &service,
                          const QColor &placeColor) const
{
    const QFont font = painter.font();
    const Label shown = label(service, font, rect.width());
    const QFontMetrics metrics(font);
    const int baseline = rect.top() + (rect.height() - metrics.height()) / 2 + metrics.ascent();
    painter.save();
    painter.setClipRect(rect, Qt::IntersectClip);
    painter.drawText(rect.left(), baseline, shown.name);
    painter.setFont(Theme::smallFont(font));
    painter.setPen(placeColor);
    painter.drawText(rect.left() + labelPartWidth(font, shown.name) + Measures::gap(), baseline,
                     shown.place);
    painter.restore();
}

} // namespace EtcdRegistry
