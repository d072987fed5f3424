// SPDX-License-Identifier: MIT
#include "gui/widgets/incidenttable.h"

#include "gui/style/fonts.h"
#include "gui/style/measures.h"
#include "gui/style/painting.h"
#include "gui/widgets/rowdelegate.h"
#include "model/base/durationtext.h"
#include "model/history/store/historyevent.h"
#include "model/items/columnmodel.h"

#include <QApplication>
#include <QHeaderView>
#include <QKeyEvent>
#include <QPainter>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

QString briefTimeText(const QDateTime &time)
{
    const QDateTime shown = shownTime(time);
    const bool isToday = shown.date() == shownTime(QDateTime::currentDateTime()).date();
    return shown.toString(isToday ? u"HH:mm" : u"MM-dd HH:mm");
}

QString IncidentRow::idOf(const HistorySummary &summary)
{
    const Moment &before = summary.before;
    const bool hasRevision = before.revision > 0;
    return u"%1 %2 %3 %4 %5"_s.arg(int(summary.kind))
        .arg(before.era)
        .arg(before.revision)
        .arg(hasRevision ? 0 : summary.when.latest.toMSecsSinceEpoch())
        .arg(summary.services.isEmpty() ? summary.title
             : hasRevision              ? QString()
                                        : summary.services.constFirst().service.name);
}

IncidentRow IncidentRow::of(const HistorySummary &summary)
{
    return {.id = idOf(summary),
            .sign = summary.sign(),
            .began = summary.when,
            .lasted = summary.lastedText(),
            .title = summary.isIncident ? summary.title : summary.text,
            .effect = summary.sign() ? summary.effect : QString(),
            .details = summary.text,
            .kind = !summary.isIncident || summary.isAccepted ? QString()
                    : !summary.isTrouble                      ? IncidentTable::tr("Question")
                    : summary.isOngoing                       ? IncidentTable::tr("Open incident")
                                                              : IncidentTable::tr("Incident"),
            .summary = &summary};
}

class IncidentTable::Model : public ColumnModel<IncidentRow>
{
public:
    Model(Form form, QObject *parent)
        : ColumnModel(columnsOf(form), &IncidentRow::id, parent)
        , m_form(form)
    {}

    int titleColumn() const
    {
        return m_form == Form::History ? 3 : m_form == Form::Service ? 2 : 1;
    }

    QVariant headerData(int section, Qt::Orientation orientation, int role) const override
    {
        // The settings may have widths for the other columns that Problems had under its name.
        if (role == ColumnKeyRole && m_form == Form::Problems)
            return u"incidents%1"_s.arg(section);
        return ColumnModel::headerData(section, orientation, role);
    }

private:
    static QString beganText(const IncidentRow &row)
    {
        return row.began.latest.isValid() ? row.began.text() : QString();
    }

    static QString briefBeganText(const IncidentRow &row, QString (*format)(const QDateTime &))
    {
        if (!row.began.latest.isValid())
            return row.isWide() ? QString() : IncidentTable::tr("unknown");
        if (row.began.isExact())
            return format(row.began.latest);
        const int roundUp = format == briefTimeText ? 59 : 0; // it has no seconds
        return TimeBounds{.latest = row.began.latest.addSecs(roundUp)}.text(format);
    }

    static QString sinceText(const IncidentRow &row)
    {
        if (!row.began.isExact())
            return row.began.latest.isValid() ? briefBeganText(row, recentTimeText) : QString();
        const qint64 age = row.began.latest.secsTo(QDateTime::currentDateTimeUtc());
        return IncidentTable::tr("%1 ago").arg(wholeDurationText(std::chrono::seconds(age)));
    }

    static QList<ColumnSpec> columnsOf(Form form)
    {
        const ColumnSpec sign{
            .title = {},
            .text = [](const IncidentRow &) { return QString(); },
            .format = {.width = form == Form::History ? 5 : 0},
            .toolTip = [](const IncidentRow &row) { return row.isWide() ? row.title : QString(); }};
        ColumnSpec began{.title = IncidentTable::tr("Began"),
                         .text = beganText,
                         .format = {.width = 11, .minWidth = 30},
                         .toolTip = beganText,
                         .shown = [form](const IncidentRow &row) {
                             return briefBeganText(row, form == Form::Service ? briefTimeText
                                                                              : recentTimeText);
                         }};
        ColumnSpec lasted{.title = IncidentTable::tr("Lasted"),
                          .text = &IncidentRow::lasted,
                          .format = {.width = 11, .minWidth = 20}};
        ColumnSpec title{.title = IncidentTable::tr("What happened"),
                         .text = &IncidentRow::title,
                         .format = {.width = 70, .minWidth = 56},
                         .toolTip = &IncidentRow::details};
        ColumnSpec effect{.title = IncidentTable::tr("Effect"),
                          .text = &IncidentRow::effect,
                          .format = {.width = 48, .minWidth = 30}};
        if (form == Form::History)
            return {sign, began, lasted, title, effect};
        if (form == Form::Service) {
            began.format.width = 0;
            title.format.width = 200; // it takes what the others leave
            lasted.format = ColumnFormat::number(11, 1);
            return {sign, began, title, lasted};
        }
        title.title = IncidentTable::tr("What is wrong");
        title.format.width = effect.format.width = 200; // they share what Since leaves
        began.title = IncidentTable::tr("Since");
        began.shown = sinceText;
        const ColumnSpec place{.title = IncidentTable::tr("Registry"),
                               .text = &IncidentRow::place,
                               .format = registryFormat};
        return {sign, title, place, effect, began};
    }

    QString spokenRow(int row) const override
    {
        const IncidentRow &line = at(row);
        QStringList parts{line.kind, ColumnModel::spokenRow(row)};
        if (line.isOpen && line.style != IncidentRow::Style::Link)
            parts += *line.isOpen ? IncidentTable::tr("expanded") : IncidentTable::tr("collapsed");
        parts.removeAll(QString());
        return parts.join(u", ");
    }

    const Form m_form;
};

class IncidentTable::Delegate : public RowDelegate
{
public:
    explicit Delegate(IncidentTable *table)
        : RowDelegate(table)
        , m_table(*table)
    {}

    QSize sizeHint(const QStyleOptionViewItem &option, const QModelIndex &index) const override
    {
        return RowDelegate::sizeHint(option, index) + QSize(0, gapAbove(index));
    }

    void paint(QPainter *painter, const QStyleOptionViewItem &given,
               const QModelIndex &index) const override
    {
        QStyleOptionViewItem option = given;
        if (const int gap = gapAbove(index); gap > 0) {
            painter->fillRect(option.rect, Theme::color(Theme::Role::Base, option.palette));
            option.rect.adjust(0, gap, 0, 0);
        }
        RowDelegate::paint(painter, option, index);
    }

    int contentWidth(const QStyleOptionViewItem &option, const QModelIndex &index) const override
    {
        if (index.column() == 0)
            return signCellWidth() + (hasParts() ? Measures::signColumn() : 0);
        const IncidentRow &row = rowOf(index);
        if (row.isWide())
            return 0;
        return RowDelegate::contentWidth(option, index)
               + (row.style == Style::Part && isTitle(index) ? Measures::signColumn() : 0);
    }

protected:
    void paintCell(QPainter &painter, const QRect &rect, const QStyleOptionViewItem &option,
                   const QModelIndex &index) const override
    {
        const IncidentRow &row = rowOf(index);
        if (index.column() == 0)
            return paintLead(painter, option, row);
        if (!isTitle(index) || !hasParts()) {
            const bool isStrong =
                row.summary && (isTitle(index) || (index.column() < 3 && isHistory()));
            return paintText(painter, rect, option, index,
                             isStrong ? Theme::Role::Text : Theme::Role::Dim);
        }
        if (row.style == Style::Part) {
            paintSign(painter, option, rect.left(), row);
            paintName(painter, rect.adjusted(Measures::signColumn(), 0, 0, 0), option, index);
        } else if (isCut(option, index) && row.place.isEmpty()) { // a sentence keeps its start
            paintText(painter, rect, option, index);
        } else {
            paintName(painter, rect, option, index);
        }
    }

private:
    using Style = IncidentRow::Style;

    const IncidentRow &rowOf(const QModelIndex &index) const
    {
        return m_table.m_model->at(index.row());
    }
    bool isTitle(const QModelIndex &index) const
    {
        return index.column() == m_table.m_model->titleColumn();
    }
    bool isHistory() const { return m_table.m_form == Form::History; }
    bool hasParts() const { return m_table.m_form == Form::Problems; }
    int gapAbove(const QModelIndex &index) const
    {
        return index.row() > 0 && rowOf(index).style == Style::Heading ? Measures::dialogMargin()
                                                                       : 0;
    }

    void paintSign(QPainter &painter, const QStyleOptionViewItem &option, int left,
                   const IncidentRow &row) const
    {
        const QRect rect(left, option.rect.top(), Measures::signWidth(), option.rect.height());
        if (row.sign)
            Theme::paintState(painter, rect, *row.sign, option.palette);
        else if (row.summary && m_table.m_form == Form::Service)
            Theme::paintChange(painter, rect, option.palette);
    }

    /// The arrow and the sign, and the title of a wide row.
    void paintLead(QPainter &painter, const QStyleOptionViewItem &option,
                   const IncidentRow &row) const
    {
        const int left = option.rect.left() + Measures::dialogMargin();
        if (row.isOpen && row.style != Style::Link) {
            QStyleOption arrow;
            arrow.palette = option.palette;
            arrow.state = option.state;
            arrow.rect = {left, option.rect.top(), Measures::signWidth(), option.rect.height()};
            QApplication::style()->drawPrimitive(*row.isOpen ? QStyle::PE_IndicatorArrowDown
                                                             : QStyle::PE_IndicatorArrowRight,
                                                 &arrow, &painter);
        }
        if (row.style != Style::Part)
            paintSign(painter, option, left + (hasParts() ? Measures::signColumn() : 0), row);
        if (!row.isWide())
            return;
        QRect text = option.rect.adjusted(m_table.columnWidth(0) + Measures::cellPadding(), 0,
                                          -Measures::cellPadding(), 0);
        if (row.style == Style::Link)
            text.setLeft(text.left() + Measures::signColumn());
        else if (row.style == Style::Heading)
            text.setLeft(left + (row.isOpen ? Measures::signColumn() : 0));
        if (QFont font = painter.font(); row.style == Style::Heading && !row.isOpen) {
            font.setWeight(QFont::DemiBold);
            painter.setFont(font);
        }
        if (row.isOpen && !isSelected(option))
            painter.setPen(Theme::color(
                row.style == Style::Link ? Theme::Role::Accent : Theme::Role::Dim, option.palette));
        painter.drawText(text, Qt::AlignVCenter, Theme::elided(painter, row.title, text.width()));
    }

    const IncidentTable &m_table;
};

IncidentTable::IncidentTable(Form form, const QString &id, const QString &name, QWidget *parent)
    : TableView(parent)
    , m_form(form)
    , m_model(new Model(form, this))
{
    setTable(*m_model, id, name);
    setItemDelegate(new Delegate(this));
    setSortingEnabled(false);
    setUniformRowHeights(form != Form::Problems);
    setSelectionMode(form == Form::Problems ? ExtendedSelection : SingleSelection);
    setHeaderHidden(form == Form::Service);
    header()->setSectionResizeMode(0, QHeaderView::Fixed);
    connect(this, &TableView::clicked, this, [this](const QModelIndex &index) {
        if (index.column() == 0 || m_model->at(index.row()).isWide())
            toggle(index.row());
    });
    connect(this, &TableView::doubleClicked, this, [this](const QModelIndex &index) {
        const IncidentRow &row = m_model->at(index.row());
        if (!row.isWide() && (index.column() > 0 || !row.isOpen))
            Q_EMIT opened(index.row());
    });
}

void IncidentTable::setRows(QList<IncidentRow> rows)
{
    QHash<QString, int> seen; // several can begin in one revision
    for (IncidentRow &row : rows)
        row.id += QString(seen[row.id]++, u'+');
    m_model->setRows(rows);
    for (int row = 0; row < m_model->rowCount(); ++row) {
        if (m_model->at(row).isWide())
            setFirstColumnSpanned(row, {}, true);
    }
}

const QList<IncidentRow> &IncidentTable::rows() const
{
    return m_model->items();
}

void IncidentTable::selectRow(qsizetype row)
{
    const QModelIndex index = m_model->index(int(row), m_model->titleColumn());
    selectionModel()->setCurrentIndex(index, QItemSelectionModel::ClearAndSelect
                                                 | QItemSelectionModel::Rows);
    scrollTo(index);
}

int IncidentTable::fittingHeight() const
{
    return Measures::headerHeight() + m_model->rowCount() * Measures::rowHeight()
           + Measures::wideGap();
}

bool IncidentTable::isOpen(const QString &id, bool byDefault) const
{
    return m_isOpen.value(id, byDefault);
}

void IncidentTable::setOpen(const QString &id, bool isOpen)
{
    m_isOpen.insert(id, isOpen);
    Q_EMIT foldsChanged();
}

void IncidentTable::toggle(int row)
{
    const IncidentRow line = m_model->at(row);
    if (!line.isOpen)
        return;
    setOpen(line.id, !*line.isOpen);
    if (line.style == IncidentRow::Style::Link) // the first of its parts has taken its place
        selectRow(row);
}

static int tableKeyOf(const QKeyEvent &event)
{
    const int key = event.key() == Qt::Key_Enter ? Qt::Key_Return : event.key();
    const bool isOurs = key == Qt::Key_Return || key == Qt::Key_Left || key == Qt::Key_Right
                        || key == Qt::Key_Space;
    return isOurs && !(event.modifiers() & ~Qt::KeypadModifier) ? key : 0;
}

bool IncidentTable::event(QEvent *event)
{
    // The window has shortcuts with the same keys.
    if (event->type() != QEvent::ShortcutOverride || !currentIndex().isValid()
        || tableKeyOf(*static_cast<QKeyEvent *>(event)) == 0)
        return TableView::event(event);
    event->accept();
    return true;
}

void IncidentTable::keyPressEvent(QKeyEvent *event)
{
    int row = currentIndex().row();
    const int key = row < 0 ? 0 : tableKeyOf(*event);
    if (key == 0)
        return TableView::keyPressEvent(event);
    const auto isPart = [this](int each) {
        const IncidentRow::Style style = m_model->at(each).style;
        return style == IncidentRow::Style::Part || style == IncidentRow::Style::Link;
    };
    const IncidentRow &line = m_model->at(row);
    if (key == Qt::Key_Return && !line.isWide()) {
        Q_EMIT opened(row);
    } else if (key == Qt::Key_Left && isPart(row)) {
        while (row > 0 && isPart(row))
            --row;
        selectRow(row);
    } else if (!line.isOpen) {
        TableView::keyPressEvent(event);
    } else if (key != (*line.isOpen ? Qt::Key_Right : Qt::Key_Left)) {
        toggle(row);
    }
}

} // namespace EtcdRegistry
