// SPDX-License-Identifier: MIT
#include "gui/history/servicelabels.h"

#include "base/plaintext.h"
#include "gui/style/fonts.h"
#include "gui/style/measures.h"
#include "gui/style/painting.h"

#include <QPainter>

namespace EtcdRegistry {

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
    return NameFitter::widthOf({plainLine(service.name), m_titles.place(service)}, font);
}

ServiceLabels::Label ServiceLabels::label(const ServiceId &service, const QFont &font,
                                          int room) const
{
    QStringList places;
    for (auto [each, end] = m_byName.equal_range(service.name); each != end; ++each)
        places += m_titles.place(*each);
    return NameFitter::fitted({plainLine(service.name), m_titles.place(service)}, font, room,
                              m_names, places);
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
    painter.drawText(rect.left() + NameFitter::widthOf({shown.name, {}}, font) + Measures::gap(),
                     baseline, shown.place);
    painter.restore();
}

} // namespace EtcdRegistry
