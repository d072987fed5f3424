// SPDX-License-Identifier: MIT
#include "gui/browser/scopeheading.h"

#include "base/plaintext.h"
#include "gui/style/measures.h"
#include "model/rows/servicestate.h"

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
    return scope.isRegistry() ? titles.registry(scope.registry)
                              : scope.nameSpace->sliced(above == 0 ? 0 : above + 1);
}

ScopeHeading::ScopeHeading(const InstanceModel &model)
    : m_model(model)
{
    setObjectName(u"heading"_s);
    setContentsMargins(Measures::wideGap(), 0, Measures::wideGap(), 0);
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

QString ScopeHeading::scopeName() const
{
    const Scope &scope = m_model.scope();
    if (!scope.nameSpace)
        return tr("All services");
    if (scope.isRegistry())
        return m_model.titles().registry(scope.registry);
    return scope.service.isNull() ? m_model.titles().group(scope.registry, *scope.nameSpace)
                                  : m_model.titles().service(scope.serviceId());
}

QString ScopeHeading::countsLine() const
{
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
        parts.append(service && counts.downServices == 0 ? serviceSummary(*service)
                                                         : countsText({counts.of}));
    }
    if (m_model.source().isFiltering())
        parts.append(tr("filtering…"));
    else if (m_model.rowCount() < counts.rows() && !m_model.source().filter().isEmpty())
        parts.append(tr("%Ln shown", nullptr, m_model.rowCount()));
    return parts.join(u" · ");
}

/// Says where the user is, all but the last part of which lead back there, and then these counts.
/// What has no room is elided. The width that is used is subtracted from `room`.
QString ScopeHeading::markup(const QString &counts, double &room) const
{
    const QString here = u"<b>%1</b>"_s, between = u"%1"_s,
                  back = u"<a href='%1' style='text-decoration:none'>%2</a>"_s,
                  dim = u"<span style='color:%1'>%2</span>"_s.arg(
                      palette().color(QPalette::PlaceholderText).name());
    const QList<Scope> path = pathTo(m_model);
    QFont bold = font();
    bold.setBold(true);
    // The levels above give way first, from the top.
    const QString name = lastNameOf(path.constLast(), m_model.titles());
    QList<std::pair<QString, QString>> parts{{name, here}, {u"\u00a0\u00a0\u00a0"_s + counts, dim}};
    double spare = room - QFontMetricsF(bold).horizontalAdvance(plainLine(name))
                   - QFontMetricsF(font()).horizontalAdvance(parts.constLast().first);
    for (qsizetype level = path.size() - 2; level >= 0; --level) {
        const QString above = lastNameOf(path[level], m_model.titles());
        spare -= QFontMetricsF(font()).horizontalAdvance(plainLine(above) + u" › "_s);
        if (spare < Measures::gap())
            break;
        parts.prepend({u" › "_s, between});
        parts.prepend({above, back.arg(u'#' + QString::number(level))});
    }
    const double ellipsis = QFontMetricsF(bold).horizontalAdvance(u'…');
    QString heading(u'\u200b'); // a blank without width: see LinkLabel
    for (const auto &[text, format] : std::as_const(parts)) {
        const QFontMetricsF metrics(format == here ? bold : font());
        const QString whole = plainLine(text);
        const bool isLast = format == dim; // else room stays to say that there is more
        QString shown = metrics.elidedText(whole, Qt::ElideRight, isLast ? room : room - ellipsis);
        while (isLast && shown != whole && shown.size() > 1 && shown.at(shown.size() - 2).isDigit())
            shown.remove(shown.size() - 2, 1); // half a number would be a wrong one

        heading += format.arg(shown.toHtmlEscaped());
        if (shown != whole)
            break;
        room -= metrics.horizontalAdvance(whole);
    }
    return heading;
}

void ScopeHeading::refresh()
{
    const QString counts = countsLine();
    double room = QWIDGETSIZE_MAX;
    const QString whole = markup(counts, room);
    setMaximumWidth(int(QWIDGETSIZE_MAX - room) + 3 * Measures::wideGap()); // the chips follow it
    room = contentsRect().width();
    const QString heading = markup(counts, room);
    if (heading != text()) // the same text would be laid out again
        setText(heading);
    const bool isCut = heading != whole;
    setToolTip(isCut ? plainTip(scopeName() + u'\n' + counts) : QString());
    setFocusPolicy(heading.contains("<a "_L1) ? Qt::StrongFocus : Qt::NoFocus);
}

void ScopeHeading::resizeEvent(QResizeEvent *event)
{
    LinkLabel::resizeEvent(event);
    refresh();
}

} // namespace EtcdRegistry
