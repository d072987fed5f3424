// SPDX-License-Identifier: MIT
#pragma once

#include "gui/widgets/namefitter.h"
#include "model/base/shortener.h"
#include "model/rows/registrytitles.h"

#include <QMultiHash>

class QColor;
class QFont;
class QPainter;
class QRect;

namespace EtcdRegistry {

/// Labels the rows of a list of services: the name, and the dimmed place beside it. Where room is
/// short, two different services still do not read the same. GUI thread.
class ServiceLabels
{
public:
    using Label = NameFitter::Texts;

    ServiceLabels() = default;
    ServiceLabels(const QList<ServiceId> &services, RegistryTitles titles);

    const RegistryTitles &titles() const { return m_titles; }
    int width(const ServiceId &service, const QFont &font) const; ///< of the whole label
    Label label(const ServiceId &service, const QFont &font, int room) const;
    /// Uses the painter's font, and its pen for the name.
    void paint(QPainter &painter, const QRect &rect, const ServiceId &service,
               const QColor &placeColor) const;

private:
    RegistryTitles m_titles;
    Shortener m_names;
    QMultiHash<QString, ServiceId> m_byName;
};

} // namespace EtcdRegistry
