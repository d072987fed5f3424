// SPDX-License-Identifier: MIT
#include "layoutfaults.h"

#include "gui/style/measures.h"
#include "gui/widgets/columnfitter.h"
#include "paintedtext.h"

#include <QAbstractButton>
#include <QCoreApplication>
#include <QHeaderView>
#include <QLabel>
#include <QScrollArea>
#include <QScrollBar>
#include <QTabBar>
#include <QTreeView>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {

QString widgetName(const QWidget &widget)
{
    return QLatin1StringView(widget.metaObject()->className()) + u' ' + widget.objectName();
}

QList<QWidget *> widgetsIn(QWidget &window)
{
    QList<QWidget *> widgets = window.findChildren<QWidget *>();
    widgets.removeIf([&](const QWidget *each) { return each->window() != &window; });
    return widgets;
}

QByteArray report(QStringList found)
{
    found.removeDuplicates();
    for (const QString &each : std::as_const(found))
        qWarning("%s", qPrintable(each));
    return found.join(u'\n').toUtf8();
}

static bool canScroll(const QWidget &widget)
{
    const QWidget *parent = widget.parentWidget();
    return parent && (qobject_cast<const QScrollArea *>(parent) || canScroll(*parent));
}

/// What is missing for the widget's text to be read; empty: nothing, or a tool tip has it.
static QString cutIn(QWidget &widget)
{
    if (const auto *tabs = qobject_cast<QTabBar *>(&widget)) {
        for (int tab = 0; tab < tabs->count(); ++tab) {
            if (!tabs->rect().contains(tabs->tabRect(tab)))
                return tabs->tabText(tab);
        }
        return {};
    }
    if (const auto *header = qobject_cast<QHeaderView *>(&widget)) {
        for (int section = 0; section < header->count(); ++section) {
            const auto say = [&](int role) {
                return header->model()->headerData(section, Qt::Horizontal, role).toString();
            };
            if (!header->isSectionHidden(section) && !say(Qt::DisplayRole).isEmpty()
                && say(Qt::ToolTipRole).isEmpty()
                && header->sectionSize(section) < header->sectionSizeHint(section))
                return u"%1: %2 of %3"_s.arg(say(Qt::DisplayRole))
                    .arg(header->sectionSize(section))
                    .arg(header->sectionSizeHint(section));
        }
        return {};
    }
    const auto *label = qobject_cast<QLabel *>(&widget);
    const QString text = widget.property("text").toString();
    const bool isOnlySpoken = widget.inherits("EtcdRegistry::WallTile"); // see unreadableRowsIn()
    if (text.isEmpty() || isOnlySpoken || (!label && !qobject_cast<QAbstractButton *>(&widget)))
        return {};
    const int least =
        widget.minimumWidth() > 0 ? widget.minimumWidth() : widget.minimumSizeHint().width();
    const bool elides = least < widget.sizeHint().width();
    const QSize needed = label && label->wordWrap()
                             ? QSize(0, label->heightForWidth(label->width()))
                         : elides && !widget.toolTip().isEmpty()
                             ? QSize()
                             : QSize(widget.sizeHint().width(), widget.fontMetrics().height());
    const QSize seen =
        canScroll(widget) ? widget.size() : widget.visibleRegion().boundingRect().size();
    if (seen.width() >= needed.width() && seen.height() >= needed.height())
        return {};
    return u"%1: %2x%3 of %4x%5"_s.arg(text)
        .arg(seen.width())
        .arg(seen.height())
        .arg(needed.width())
        .arg(needed.height());
}

QStringList cutWidgetsIn(QWidget &window)
{
    QStringList found;
    window.grab(); // a widget that shortens its text sets its tool tip when it is painted
    for (const QWidgetList widgets = widgetsIn(window); QWidget * each : widgets) {
        if (const QString cut = each->isVisible() ? cutIn(*each) : QString(); !cut.isEmpty())
            found += u"%1: %2"_s.arg(widgetName(*each), cut);
    }
    return found;
}

namespace {

/// Reads a view as it is painted, one screen after another.
class ViewReader
{
public:
    explicit ViewReader(QTreeView &view)
        : m_view(view)
    {}

    QStringList faults()
    {
        constexpr int maxScreens = 6;
        QScrollBar &bar = *m_view.verticalScrollBar();
        const int before = bar.value();
        bar.setValue(0);
        for (int screen = 0; screen < maxScreens; ++screen) {
            readScreen();
            if (bar.value() == bar.maximum())
                break;
            bar.setValue(bar.value() + bar.pageStep());
        }
        bar.setValue(before);
        return m_faults;
    }

private:
    int neededWidth(const QModelIndex &cell) const
    {
        QStyleOptionViewItem option;
        option.initFrom(&m_view);
        option.font = m_view.font();
        const int indent = m_view.columnWidth(cell.column()) - m_view.visualRect(cell).width();
        return m_view.itemDelegate()->sizeHint(option, cell).width() + std::max(indent, 0);
    }

    /// The pixels that no row and no title needs.
    int spareWidth(const QModelIndexList &visibleRows) const
    {
        constexpr int maxRowsInFull = 100; // such a table is fitted to its hidden rows too
        QModelIndexList rows = visibleRows;
        for (int i = 0; i < 2 && !rows.isEmpty() && m_view.indexBelow(rows.constLast()).isValid();
             ++i)
            rows += m_view.indexBelow(rows.constLast()); // about to come into sight
        const int count = m_view.model()->rowCount();
        for (int row = 0; count <= maxRowsInFull && row < count; ++row)
            rows += m_view.model()->index(row, 0);
        int spare = m_view.viewport()->width();
        for (int column = 0; column < m_view.header()->count(); ++column) {
            int needed = m_view.isHeaderHidden() ? 0 : m_view.header()->sectionSizeHint(column);
            for (const QModelIndex &row : std::as_const(rows))
                needed = std::max(needed, neededWidth(row.siblingAtColumn(column)));
            spare -= std::min(needed, m_view.columnWidth(column));
        }
        return spare;
    }

    void readScreen()
    {
        if (auto *fitter = m_view.findChild<ColumnFitter *>())
            fitter->refresh(); // which its timer would do in a moment
        QCoreApplication::sendPostedEvents();
        const QList<PaintedText> painted = paintedTexts(*m_view.viewport());
        QModelIndexList rows;
        for (QModelIndex row = m_view.indexAt({m_view.viewport()->width() / 2, 1});
             row.isValid() && m_view.visualRect(row).bottom() < m_view.viewport()->height();
             row = m_view.indexBelow(row))
            rows += row;
        const bool hasRoom = spareWidth(rows) > Measures::characters(8);
        for (const QModelIndex &row : std::as_const(rows)) {
            const bool isSpanned = m_view.isFirstColumnSpanned(row.row(), row.parent());
            QStringList cells;
            for (int column = 0; column < (isSpanned ? 1 : m_view.header()->count()); ++column) {
                const QModelIndex cell = row.siblingAtColumn(column);
                const QString text = textIn(painted, m_view.visualRect(cell));
                const bool isShortened =
                    text.contains(u'…') && !cell.data().toString().contains(u'…');
                if (text.contains("<cut>"_L1) || (isShortened && hasRoom && !isSpanned))
                    m_faults += u"%1: cut without need: %2"_s.arg(widgetName(m_view), text);
                cells += text;
            }
            const QString line = cells.join(u' ').simplified();
            const QModelIndex first = row.siblingAtColumn(0);
            const auto other = m_lines.constFind({first.parent(), line});
            if (other != m_lines.cend() && other->isValid() && *other != first)
                m_faults += u"%1: two rows read \"%2\""_s.arg(widgetName(m_view), line);
            m_lines.insert({first.parent(), line}, first);
        }
    }

    QTreeView &m_view;
    QHash<std::pair<QModelIndex, QString>, QPersistentModelIndex> m_lines; ///< by parent and text
    QStringList m_faults;
};

} // namespace

QStringList unreadableRowsIn(QWidget &window)
{
    QStringList found, tiles;
    for (const QWidgetList widgets = widgetsIn(window); QWidget * each : widgets) {
        if (auto *view = qobject_cast<QTreeView *>(each);
            view && view->isVisible() && view->model())
            found += ViewReader(*view).faults();
        if (!each->inherits("EtcdRegistry::WallTile"))
            continue;
        const QString text = textIn(paintedTexts(*each), each->rect());
        if (text.contains("<cut>"_L1) || tiles.contains(text))
            found += u"a tile is cut, or reads as another: %1"_s.arg(text);
        tiles += text;
    }
    return found;
}

} // namespace EtcdRegistry
