// SPDX-License-Identifier: MIT
#include "gui/document/searchbar.h"

#include "gui/style/icons.h"
#include "gui/style/measures.h"

#include <QBoxLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QLineEdit>
#include <QToolButton>

#include <algorithm>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

SearchBar::SearchBar(Target target, QWidget *parent)
    : QWidget(parent)
    , m_target(std::move(target))
    , m_field(new QLineEdit)
    , m_count(new QLabel)
{
    m_field->setObjectName(u"findField"_s);
    m_field->setAccessibleName(tr("Find"));
    m_field->setPlaceholderText(tr("Find"));
    m_count->setObjectName(u"matchCount"_s);
    m_count->setForegroundRole(QPalette::PlaceholderText);
    auto *layout = Measures::withoutGaps(new QHBoxLayout(this));
    layout->setSpacing(Measures::narrowGap());
    layout->addWidget(m_field, 1);
    layout->addWidget(m_count);
    const auto addButton = [&](QLatin1StringView icon, const QString &name, const auto &action) {
        auto *button = new QToolButton;
        button->setObjectName(icon + "Find"_L1);
        button->setProperty("small", true);
        button->setIcon(Theme::icon(icon));
        button->setToolTip(name);
        button->setAccessibleName(name);
        button->setFocusPolicy(Qt::TabFocus);
        connect(button, &QToolButton::clicked, this, action);
        layout->addWidget(button);
        return button;
    };
    m_steps += addButton("previous"_L1, tr("Previous match (Shift+Enter)"), [this] { step(-1); });
    m_steps += addButton("next"_L1, tr("Next match (Enter)"), [this] { step(1); });
    addButton("close"_L1, tr("Close the search (Escape)"), [this] { finish(); });
    connect(m_field, &QLineEdit::textChanged, this, [this] {
        refresh();
        step(0);
    });
    listenTo(m_field);
    hide();
}

void SearchBar::listenTo(QWidget *area)
{
    area->installEventFilter(this);
}

void SearchBar::open()
{
    constexpr int maxTaken = 100;
    const TextRange range = m_target.selection();
    const QString selected = range.end - range.start <= maxTaken && !m_field->hasFocus()
                                 ? m_target.text().mid(range.start, range.end - range.start)
                                 : QString();
    show();
    if (!selected.isEmpty() && !selected.contains(u'\n')
        && selected.compare(m_field->text(), Qt::CaseInsensitive) != 0)
        m_field->setText(selected);
    else
        refresh();
    m_field->selectAll();
    m_field->setFocus(Qt::ShortcutFocusReason);
}

void SearchBar::finish()
{
    m_target.widget->setFocus(Qt::ShortcutFocusReason);
    hide();
    refresh();
}

void SearchBar::refresh()
{
    m_matches = isHidden() ? TextRanges() : findAll(m_target.text(), m_field->text());
    showCount();
    Q_EMIT matchesChanged();
}

void SearchBar::showCount()
{
    const TextRange selected = m_target.selection();
    const auto current = std::ranges::lower_bound(m_matches, selected.start, {}, &TextRange::start);
    const auto count = qsizetype(m_matches.size());
    if (current != m_matches.end() && *current == selected)
        m_count->setText(tr("%L1 of %L2").arg(current - m_matches.begin() + 1).arg(count));
    else if (m_field->text().isEmpty())
        m_count->clear();
    else
        m_count->setText(count == 0   ? tr("No matches")
                         : count == 1 ? tr("1 match")
                                      : tr("%L1 matches").arg(count));
    for (QToolButton *button : std::as_const(m_steps))
        button->setEnabled(count > 0);
}

void SearchBar::step(int direction)
{
    if (m_matches.empty())
        return;
    const TextRange selected = m_target.selection();
    auto next = std::ranges::lower_bound(m_matches, selected.start, {}, &TextRange::start);
    if (direction < 0)
        next = std::prev(next == m_matches.begin() ? m_matches.end() : next);
    else if (direction > 0 && next != m_matches.end() && *next == selected)
        ++next;
    m_target.select(next == m_matches.end() ? m_matches.front() : *next);
    showCount();
}

std::function<void()> SearchBar::actionOf(const QKeyEvent &key)
{
    const bool isEnter = (key.key() == Qt::Key_Return || key.key() == Qt::Key_Enter)
                         && m_field->hasFocus() && !key.modifiers().testFlag(Qt::ControlModifier);
    if (key.matches(QKeySequence::Find) && m_target.widget->isVisible())
        return [this] { open(); };
    if (!isVisible())
        return {};
    if (key.key() == Qt::Key_Escape)
        return [this] { finish(); };
    if (isEnter || key.key() == Qt::Key_F3)
        return [this, back = key.modifiers().testFlag(Qt::ShiftModifier)] { step(back ? -1 : 1); };
    return {};
}

bool SearchBar::eventFilter(QObject *watched, QEvent *event)
{
    const bool isPress = event->type() == QEvent::KeyPress;
    const std::function<void()> action = isPress || event->type() == QEvent::ShortcutOverride
                                             ? actionOf(*static_cast<QKeyEvent *>(event))
                                             : nullptr;
    if (!action)
        return QWidget::eventFilter(watched, event);
    event->accept();
    if (isPress)
        action();
    return true;
}

} // namespace EtcdRegistry
