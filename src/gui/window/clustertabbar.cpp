// SPDX-License-Identifier: MIT
#include "gui/window/clustertabbar.h"

#include "base/plaintext.h"
#include "gui/style/colors.h"
#include "gui/style/fonts.h"
#include "gui/style/icons.h"
#include "gui/style/measures.h"

#include <QEvent>
#include <QHBoxLayout>
#include <QLabel>
#include <QPainter>
#include <QToolButton>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {

ClusterTabBar::ClusterTabBar(QWidget *parent)
    : QTabBar(parent)
{
    setObjectName(u"clusterTabs"_s);
    setAccessibleName(tr("Clusters"));
    setDrawBase(false);
    setExpanding(false);
    setMovable(true);
    setElideMode(Qt::ElideMiddle);
    setSelectionBehaviorOnRemove(SelectPreviousTab);
}

void ClusterTabBar::setLabel(int index, const TabLabel &label)
{
    const bool isNew = !tabData(index).isValid();
    const auto before = tabData(index).value<TabLabel>();
    if (!isNew && before == label)
        return;
    setTabData(index, QVariant::fromValue(label));
    QString name = label.name.isEmpty() ? tr("New connection") : plainLine(label.name);
    if (label.needsSignIn)
        name = tr("%1 (sign in)").arg(name);
    QStringList facts{name, label.isProduction ? tr("Production") : QString(),
                      label.isReadOnly ? tr("Read-only") : QString(), label.health.text,
                      label.address};
    facts.removeAll(QString());
    facts.removeDuplicates();
    setTabToolTip(index, plainTip(facts.join(u'\n')));
    setAccessibleTabName(index, facts.join(u", "));

    // Each of these lays out all tabs again.
    const QString text = fontMetrics()
                             .elidedText(name, Qt::ElideMiddle, Measures::characters(40))
                             .replace(u'&', u"&&"_s);
    if (text != tabText(index))
        setTabText(index, text);
    if (label.health.sign != before.health.sign)
        setTabIcon(index, label.health.sign ? Theme::stateIcon(*label.health.sign) : QIcon());
    if (isNew || label.isProduction != before.isProduction || label.isReadOnly != before.isReadOnly
        || label.isQuiet != before.isQuiet) {
        if (QWidget *badges = tabButton(index, RightSide))
            badges->deleteLater();
        setTabButton(index, RightSide, makeBadges(label));
    }
    if (label.color != before.color)
        update();
}

QWidget *ClusterTabBar::makeBadges(const TabLabel &label)
{
    auto *badges = new QWidget(this);
    auto *row = new QHBoxLayout(badges);
    row->setSizeConstraint(QLayout::SetFixedSize);
    row->setContentsMargins(0, 0, Measures::narrowGap(), 0);
    row->setSpacing(Measures::narrowGap());
    const auto addBadge = [this, row](const QString &kind, const QString &text) {
        auto *badge = new QLabel(text);
        badge->setProperty("badge", kind);
        badge->setFont(Theme::smallFont(font()));
        badge->setIndent(0);
        row->addWidget(badge, 0, Qt::AlignVCenter);
    };
    if (label.isProduction)
        addBadge(u"production"_s, tr("Production"));
    if (label.isReadOnly)
        addBadge(u"readOnly"_s, tr("Read-only"));
    if (label.isQuiet)
        addBadge(u"readOnly"_s, tr("Quiet"));
    auto *close = new QToolButton;
    close->setObjectName(u"closeTab"_s);
    close->setProperty("small", true);
    close->setIcon(Theme::icon("close"_L1));
    close->setToolTip(tr("Close this tab"));
    close->setAccessibleName(close->toolTip());
    close->setFocusPolicy(Qt::NoFocus); // the menu has the action and its shortcut
    row->addWidget(close);
    connect(close, &QToolButton::clicked, this,
            [this, badges] { Q_EMIT tabCloseRequested(tabAt(badges->geometry().center())); });
    badges->adjustSize();
    badges->installEventFilter(this);
    return badges;
}

/// Tabs scroll before their names become too short to tell apart.
QSize ClusterTabBar::minimumTabSizeHint(int index) const
{
    const int spare = fontMetrics().horizontalAdvance(tabText(index)) - Measures::characters(16);
    return tabSizeHint(index) - QSize(std::max(spare, 0), 0);
}

void ClusterTabBar::paintEvent(QPaintEvent *event)
{
    QTabBar::paintEvent(event);
    const QString color = tabData(currentIndex()).value<TabLabel>().color;
    if (color.isEmpty())
        return;
    QRect stripe = tabRect(currentIndex());
    stripe.setHeight(Measures::hairGap() + 1);
    QPainter(this).fillRect(stripe, Theme::identityColor(color, palette()));
}

/// QTabBar does not notice when the badges grow with the zoom.
bool ClusterTabBar::eventFilter(QObject *watched, QEvent *event)
{
    if (event->type() == QEvent::Resize)
        setElideMode(elideMode()); // lays out the tabs again
    return QTabBar::eventFilter(watched, event);
}

} // namespace EtcdRegistry
