// SPDX-License-Identifier: MIT
#include "gui/document/differencelist.h"

#include "base/plaintext.h"
#include "gui/style/colors.h"
#include "gui/style/fonts.h"
#include "gui/style/keyboardcues.h"
#include "gui/style/measures.h"
#include "gui/style/painting.h"

#include <QKeyEvent>
#include <QPainter>
#include <QScrollBar>
#include <QStyledItemDelegate>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

static int differenceLineHeight()
{
    return Measures::units(22);
}

class DifferenceList::Delegate : public QStyledItemDelegate
{
public:
    explicit Delegate(DifferenceList &list)
        : QStyledItemDelegate(&list)
        , m_list(list)
    {}

    QSize sizeHint(const QStyleOptionViewItem &, const QModelIndex &index) const override
    {
        const bool isFirst = m_list.m_lines.value(index.row()).value == 0;
        return {1, differenceLineHeight() * (isFirst && m_list.m_pathWidth == 0 ? 2 : 1)
                       + (isFirst ? Measures::smallGap() : 0)};
    }

    void paint(QPainter *painter, const QStyleOptionViewItem &option,
               const QModelIndex &index) const override
    {
        using enum Theme::Role;
        if (index.row() >= m_list.m_lines.size())
            return;
        const DifferenceList::Line &line = m_list.m_lines.at(index.row());
        const QList<InstanceComparison::Field> &fields = m_list.m_comparison.fields;
        const InstanceComparison::Field &field = fields.at(line.field);
        const InstanceComparison::Value &value = field.values.at(line.value);
        const auto draw = [&](QRect rect, const QString &text, const QStringList &others,
                              const QFont &font, Theme::Role role, Qt::Alignment alignment = {}) {
            painter->setFont(font);
            painter->setPen(Theme::color(role, option.palette));
            painter->drawText(rect, int(alignment | Qt::AlignVCenter),
                              Theme::shortened(font, text, rect.width(), Shortener(others)));
        };
        QStringList paths, values, holders;
        for (const InstanceComparison::Field &each : fields)
            paths += each.path;
        for (qsizetype i = 0; i < field.values.size(); ++i) {
            values += field.values.at(i).text;
            holders += m_list.m_lines.at(index.row() - line.value + i).holders;
        }

        painter->save();
        QRect row = option.rect;
        row.setTop(row.bottom() + 1 - differenceLineHeight());
        const bool isHovered = option.state.testFlag(QStyle::State_MouseOver);
        if (isHovered)
            painter->fillRect(row, Theme::color(Window, option.palette));
        if (option.state.testFlag(QStyle::State_HasFocus) && Theme::showsFocus(m_list))
            Theme::paintFocusMark(*painter, row);
        row.adjust(Measures::hairGap(), 0, -Measures::hairGap(), 0);
        const int pathWidth = m_list.m_pathWidth;
        if (line.value == 0) {
            painter->fillRect(option.rect.x(), option.rect.y() + Measures::hairGap(),
                              option.rect.width(), 1,
                              Theme::color(Theme::Role::Line, option.palette));
            draw(pathWidth > 0 ? QRect(row.topLeft(), QSize(pathWidth, row.height()))
                               : row.translated(0, -row.height()),
                 field.path, paths, Theme::documentFont(), JsonKey);
        }
        const bool isSet = value.kind == InstanceComparison::Value::Kind::Set;
        const int needed = qCeil(Theme::textWidth(option.font, line.holders));
        const int holdersWidth = std::min(needed, m_list.m_holdersWidth);
        draw(row.adjusted(pathWidth + Measures::wideGap(), 0, -holdersWidth - Measures::wideGap(),
                          0),
             value.text, values, isSet ? Theme::documentFont() : option.font, isSet ? Text : Dim);
        QFont link = option.font;
        link.setUnderline(isHovered);
        draw(row.adjusted(row.width() - holdersWidth, 0, 0, 0), line.holders, holders, link, Accent,
             Qt::AlignRight);
        painter->restore();
    }

private:
    const DifferenceList &m_list;
};

DifferenceList::DifferenceList(QWidget *parent)
    : QListWidget(parent)
{
    setObjectName(u"differences"_s);
    setAccessibleName(tr("Fields that differ"));
    setItemDelegate(new Delegate(*this));
    setSelectionMode(NoSelection);
    setVerticalScrollMode(ScrollPerPixel);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setMouseTracking(true);
    viewport()->setCursor(Qt::PointingHandCursor);
    connect(this, &QAbstractItemView::clicked, this,
            [this](const QModelIndex &index) { choose(index.row()); });
}

void DifferenceList::setComparison(const InstanceComparison &comparison)
{
    m_comparison = comparison;
    m_lines.clear();
    const QList<InstanceComparison::Field> &fields = m_comparison.fields;
    for (qsizetype i = 0; i < fields.size(); ++i) {
        for (qsizetype j = 0; j < fields[i].values.size(); ++j) {
            const InstanceComparison::Value &value = fields[i].values[j];
            QString holders = instancesText(value.count);
            if (value.count == 1) {
                const Row row = m_comparison.instancesWith(fields[i], value).constFirst();
                if (!row.instance->host().isEmpty())
                    holders = plainLine(row.instance->host());
            }
            if (m_lines.size() == count())
                addItem(QString());
            QListWidgetItem &entry = *item(int(m_lines.size()));
            entry.setText(u"%1: %2, %3"_s.arg(fields[i].path, value.text, holders));
            entry.setToolTip(plainTip(entry.text()));
            m_lines += {i, j, holders};
        }
    }
    while (count() > m_lines.size())
        delete takeItem(count() - 1);
    fitColumns();
}

void DifferenceList::fitColumns()
{
    constexpr int minLines = 6;
    const auto widthOf = [](const QFont &font, const QString &text) {
        return qCeil(Theme::textWidth(font, text));
    };
    const QFont fixed = Theme::documentFont();
    int path = 0, value = 0, holders = 0;
    for (const Line &line : std::as_const(m_lines)) {
        const InstanceComparison::Field &field = m_comparison.fields.at(line.field);
        path = std::max(path, widthOf(fixed, field.path));
        value = std::max(value, widthOf(fixed, field.values.at(line.value).text));
        holders = std::max(holders, widthOf(font(), line.holders));
    }
    // The scroll bar counts even while it is hidden, as its appearance must not change the height.
    const int room = width() - verticalScrollBar()->sizeHint().width() - 3 * Measures::wideGap();
    m_pathWidth = path + value + holders <= room ? path : 0;
    m_holdersWidth = std::max(room - m_pathWidth - value, std::min(holders, room / 2));
    const int fields = int(m_comparison.fields.size());
    const int lines = int(m_lines.size()) + (m_pathWidth == 0 ? fields : 0);
    const int needed =
        lines * differenceLineHeight() + fields * Measures::smallGap() + 2 * frameWidth();
    setMinimumHeight(std::min(needed, minLines * differenceLineHeight()));
    setMaximumHeight(needed);
    scheduleDelayedItemsLayout();
    viewport()->update();
}

void DifferenceList::choose(int row)
{
    if (row < 0 || row >= m_lines.size())
        return;
    const InstanceComparison::Field &field = m_comparison.fields.at(m_lines.at(row).field);
    Q_EMIT chosen(m_comparison.instancesWith(field, field.values.at(m_lines.at(row).value)));
}

bool DifferenceList::event(QEvent *event)
{
    const bool result = QListWidget::event(event);
    if (event->type() == QEvent::FontChange)
        fitColumns();
    return result;
}

void DifferenceList::resizeEvent(QResizeEvent *event)
{
    QListWidget::resizeEvent(event);
    if (event->size().width() != event->oldSize().width())
        fitColumns();
}

void DifferenceList::keyPressEvent(QKeyEvent *event)
{
    if (event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter
        || event->key() == Qt::Key_Space)
        choose(currentRow());
    else
        QListWidget::keyPressEvent(event);
}

} // namespace EtcdRegistry
