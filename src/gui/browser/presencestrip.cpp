// SPDX-License-Identifier: MIT
#include "gui/browser/presencestrip.h"

#include "gui/style/colors.h"
#include "gui/style/measures.h"
#include "model/base/timetext.h"

#include <QHelpEvent>
#include <QLocale>
#include <QPainter>
#include <QStringList>
#include <QToolTip>

#include <algorithm>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

namespace {

QString nameOf(quint8 seen)
{
    QStringList names;
    if (seen & Presence::Absent)
        names.append(PresenceStrip::tr("gone"));
    if (seen & Presence::Late)
        names.append(PresenceStrip::tr("late"));
    if (seen & Presence::Present)
        names.append(PresenceStrip::tr("present"));
    return names.isEmpty() ? PresenceStrip::tr("unknown") : names.join(PresenceStrip::tr(", "));
}

/// Sums up the strip for people who can't see it: how many minutes there are of each kind.
QString summaryOf(const Presence::Steps &steps)
{
    QStringList parts;
    const auto add = [&](const QString &phrase, auto is) {
        if (const auto count = std::ranges::count_if(steps, is))
            parts.append(phrase.arg(QLocale().toString(double(count) / 2, 'g', 3)));
    };
    add(PresenceStrip::tr("present for %1"), [](quint8 seen) { return seen == Presence::Present; });
    add(PresenceStrip::tr("late during %1"),
        [](quint8 seen) { return (seen & Presence::Late) != 0; });
    add(PresenceStrip::tr("gone during %1"),
        [](quint8 seen) { return (seen & Presence::Absent) != 0; });
    add(PresenceStrip::tr("unknown for %1"), [](quint8 seen) { return seen == Presence::Nothing; });
    return PresenceStrip::tr("The last hour: %1 minutes").arg(parts.join(PresenceStrip::tr(", ")));
}

} // namespace

PresenceStrip::PresenceStrip(QWidget *parent)
    : QWidget(parent)
{
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    setAccessibleName(tr("Last hour"));
}

void PresenceStrip::setSteps(const Presence::Steps &steps, const QDateTime &end, bool pale)
{
    m_end = end;
    if (m_steps == steps && m_isPale == pale)
        return;
    m_steps = steps;
    m_isPale = pale;
    setAccessibleDescription(summaryOf(steps));
    update();
}

QSize PresenceStrip::sizeHint() const
{
    return {3 * Presence::stepCount, Measures::stripHeight()};
}

QSize PresenceStrip::minimumSizeHint() const
{
    return {Measures::characters(20), Measures::stripHeight()};
}

void PresenceStrip::paintEvent(QPaintEvent *)
{
    QPainter painter(this);
    const QColor there = m_isPale ? Theme::color(Theme::Role::Dim, palette())
                                  : Theme::color(InstanceState::Alive, palette());
    const QColor late = Theme::color(InstanceState::Late, palette());
    const QColor line = Theme::color(Theme::Role::Line, palette());
    const auto edge = [this](int step) {
        return qRound(double(width()) * step / Presence::stepCount);
    };
    const int gap = width() >= 3 * Presence::stepCount ? 1 : 0;
    for (int i = 0; i < Presence::stepCount; ++i) {
        const quint8 seen = m_steps[i];
        QRect bar(edge(i), 0, edge(i + 1) - edge(i) - gap, height());
        if (seen == Presence::Nothing) {
            painter.fillRect(bar.adjusted(0, height() - Measures::hairGap(), 0, 0), line);
            continue;
        }
        painter.fillRect(bar, line);
        if (seen & Presence::Absent) // the instance was gone for a part of the step
            bar.setTop(height() / 2);
        if (seen & Presence::Late)
            painter.fillRect(bar, late);
        else if (seen & Presence::Present)
            painter.fillRect(bar, there);
    }
}

bool PresenceStrip::event(QEvent *event)
{
    if (event->type() != QEvent::ToolTip)
        return QWidget::event(event);
    const auto *help = static_cast<QHelpEvent *>(event);
    QToolTip::showText(help->globalPos(), textAt(help->pos().x()), this);
    return true;
}

QString PresenceStrip::textAt(int x) const
{
    const int step =
        std::clamp(x * Presence::stepCount / std::max(width(), 1), 0, Presence::stepCount - 1);
    const auto timeOf = [this](int before) {
        return clockText(m_end.addSecs(-(before * Presence::stepTime).count()));
    };
    return tr("%1 – %2: %3")
        .arg(timeOf(Presence::stepCount - step), timeOf(Presence::stepCount - step - 1),
             nameOf(m_steps[step]));
}

} // namespace EtcdRegistry
