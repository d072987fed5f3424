// SPDX-License-Identifier: MIT
#include "gui/browser/scopeheading.h"

#include "base/plaintext.h"
#include "gui/style/fonts.h"
#include "gui/style/measures.h"
#include "gui/style/painting.h"
#include "model/rows/headline.h"
#include "model/rows/servicestate.h"

#include <QtMath>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {

/// From all services down to the scope. A single registry is no level, unless it is the scope.
static QList<Scope> pathTo(const InstanceModel &model)
{
    QList<Scope> path{model.scope()};
    while (path.constFirst().nameSpace)
        path.prepend(path.constFirst().parent());
    if (path.size() > 2 && model.titles().registries().size() <= 1)
        path.removeAt(1);
    return path;
}

static QString lastNameOf(const Scope &scope, const RegistryTitles &titles)
{
    if (!scope.nameSpace)
        return ScopeHeading::tr("All services");
    if (!scope.service.isNull())
        return scope.service;
    const qsizetype above = parentNameSpace(*scope.nameSpace).size();
    return scope.isRegistry() ? titles.label(scope.registry)
                              : scope.nameSpace->sliced(above == 0 ? 0 : above + 1);
}

ScopeHeading::ScopeHeading(const InstanceModel &model)
    : m_model(model)
{
    setObjectName(u"heading"_s);
    setContentsMargins(Measures::units(16), 0, Measures::wideGap(), Measures::narrowGap());
    setAlignment(Qt::AlignLeft | Qt::AlignBottom);
    setIndent(0); // there are margins
    setFixedHeight(Measures::headingHeight());
    setTextFormat(Qt::RichText);
    setMinimumWidth(1); // else a long name takes the room of the tree
    connect(&model, &InstanceModel::arranged, this, &ScopeHeading::refresh);
    const auto widen = [this](const QString &link) {
        Q_EMIT scopeRequested(pathTo(m_model).value(link.sliced(1).toInt()));
    };
    // Queued, because the text changes with the scope.
    connect(this, &QLabel::linkActivated, this, widen, Qt::QueuedConnection);
}

void ScopeHeading::setHost(const QString &host)
{
    if (std::exchange(m_host, host) != host)
        refresh();
}

QString ScopeHeading::title() const
{
    return plainLine(m_host.isEmpty() ? lastNameOf(m_model.scope(), m_model.titles()) : m_host);
}

QString ScopeHeading::scopeName() const
{
    const Scope &scope = m_model.scope();
    if (!scope.nameSpace)
        return tr("All services");
    if (scope.isRegistry())
        return m_model.titles().label(scope.registry);
    return scope.service.isNull() ? m_model.titles().place(scope.serviceId())
                                  : m_model.titles().placeAndName(scope.serviceId());
}

/// "5 instances: 4 on 2.14.1, 1 on 2.15.0", or what is wrong; then the monitoring setting.
static QStringList serviceFacts(const ServiceCounts &service)
{
    constexpr qsizetype maxVersions = 3;
    constexpr qsizetype maxVersionLength = 12;
    QStringList facts{serviceSummary(service), monitoringText(service.expectation)};
    const QMap<QString, int> &versions = service.stats.versions;
    if (facts.constFirst() == instancesText(service.counts.total()) && versions.size() > 1
        && versions.size() <= maxVersions && !versions.contains(QString())) {
        QStringList shares;
        for (auto each = versions.cbegin(); each != versions.cend(); ++each)
            shares += ScopeHeading::tr("%1 on %2")
                          .arg(QLocale().toString(*each), plainText(each.key(), maxVersionLength));
        facts.first() =
            ScopeHeading::tr("%1: %2").arg(facts.constFirst(), shares.join(ScopeHeading::tr(", ")));
    }
    facts.removeAll(QString());
    return facts;
}

QString ScopeHeading::countsLine() const
{
    if (!m_host.isEmpty())
        return tr("%Ln shown", nullptr, m_model.rowCount());
    const Scope &scope = m_model.scope();
    const StateCounts counts = m_model.scopeCounts();
    QStringList parts;
    if (scope.service.isNull()) {
        const int services = int(std::ranges::count_if(m_model.services(), [&](const auto &each) {
            return !scope.nameSpace || scope.contains(each.id());
        }));
        parts.append(services == 1 ? tr("1 service") : tr("%Ln services", nullptr, services));
        parts.append(instancesText(counts.total()));
    } else {
        const ServiceCounts *service = findService(m_model.services(), scope.serviceId());
        parts += service ? serviceFacts(*service) : QStringList(instancesText(0));
    }
    if (m_model.source().isFiltering())
        parts.append(tr("filtering…"));
    else if (m_model.rowCount() < counts.rows() && !m_model.source().filter().isEmpty())
        parts.prepend(tr("%Ln shown", nullptr, m_model.rowCount())); // the last parts go first
    return parts.join(u" · ");
}

/// Links to the levels above the scope. Where they have no room, the first ones give way.
QString ScopeHeading::placeMarkup(double room) const
{
    QList<Scope> path = pathTo(m_model);
    if (!m_host.isEmpty()) // it is one level below
        path += m_model.scope();
    const qsizetype first = path.size() > 2 ? 1 : 0; // "All services" only if it is the only one
    const QString link = u"<a href='#%1' style='text-decoration:none; color:%2'>%3</a>"_s;
    const QString dim = palette().color(QPalette::PlaceholderText).name();
    QStringList links;
    room -= Theme::textWidth(font(), u"…"_s + placeSeparator);
    for (qsizetype level = path.size() - 2; level >= first; --level) {
        const QString name = plainLine(lastNameOf(path[level], m_model.titles()));
        room -= Theme::textWidth(font(), name + placeSeparator);
        if (room < 0) {
            links.prepend(u"…"_s);
            break;
        }
        links.prepend(link.arg(QString::number(level), dim, name.toHtmlEscaped()));
    }
    return links.join(placeSeparator);
}

QString ScopeHeading::fittedTitle(const QFont &font, int room) const
{
    if (Theme::textWidth(font, title()) <= room)
        return title();
    QStringList siblings;
    for (const ServiceCounts &each : m_model.services()) {
        if (each.registry == m_model.scope().registry
            && each.nameSpace == m_model.scope().nameSpace)
            siblings += plainLine(each.service);
    }
    return Theme::shortened(font, title(), room, Shortener(siblings));
}

void ScopeHeading::refresh()
{
    QFont large = Theme::titleFont(font());
    const QString counts = plainLine(u"\u00a0\u00a0\u00a0"_s + countsLine());
    const QString name = title();
    const double needed =
        std::max(Theme::textWidth(large, name) + Theme::textWidth(font(), counts),
                 Theme::textWidth(font(), m_model.titles().place(m_model.scope().serviceId())
                                              + u" / … / "_s));
    const int margins = contentsMargins().left() + contentsMargins().right();
    setMaximumWidth(qCeil(needed) + margins + Measures::gap()); // the chips follow it

    const int room = contentsRect().width();
    if (Theme::textWidth(large, name) > room) // it shrinks before it is shortened
        large.setPointSizeF(QFontInfo(font()).pointSizeF());
    const QString fitted = fittedTitle(large, room);
    QString shown = counts; // it loses whole parts, as half a number would be a wrong one
    while (!shown.isEmpty()
           && Theme::textWidth(font(), shown) > room - Theme::textWidth(large, fitted))
        shown.truncate(
            std::max({shown.lastIndexOf(u" · "), shown.lastIndexOf(u": "), qsizetype(0)}));
    const QString place = placeMarkup(room);
    const QString dim = palette().color(QPalette::PlaceholderText).name();
    // The place begins with a blank without width: see LinkLabel.
    const QString heading =
        u"%2<span style='font-size:%3pt; font-weight:600'>%4"
        "</span><span style='color:%1'>%5</span>"_s.arg(
            dim,
            place.isEmpty() ? place
                            : u"<div style='color:%1; margin-bottom:%2px'>\u200b%3</div>"_s.arg(
                                dim, QString::number(Measures::hairGap()), place),
            QString::number(QFontInfo(large).pointSizeF()), fitted.toHtmlEscaped(),
            shown.toHtmlEscaped());
    if (heading != text()) // the same text would be laid out again
        setText(heading);
    const bool isCut = fitted != name || shown != counts || place.startsWith(u'…');
    setToolTip(isCut ? plainTip(scopeName() + u'\n' + countsLine()) : QString());
    setFocusPolicy(place.contains("<a "_L1) ? Qt::StrongFocus : Qt::NoFocus);
}

void ScopeHeading::resizeEvent(QResizeEvent *event)
{
    LinkLabel::resizeEvent(event);
    refresh();
}

} // namespace EtcdRegistry
