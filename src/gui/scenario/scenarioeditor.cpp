// SPDX-License-Identifier: MIT
#include "gui/scenario/scenarioeditor.h"

#include "gui/style/colors.h"
#include "gui/style/fonts.h"
#include "gui/widgets/jsonhighlighter.h"
#include "layout/semantics.h"

#include <QTextBlock>

namespace EtcdRegistry {

using namespace std::chrono_literals;

namespace {

constexpr int tabColumns = 2;

} // namespace

ScenarioEditor::ScenarioEditor(QWidget *parent)
    : QPlainTextEdit(parent)
{
    setFont(Theme::documentFont());
    setLineWrapMode(NoWrap);
    setTabChangesFocus(true);
    setTabStopDistance(tabColumns * fontMetrics().horizontalAdvance(u' '));
    new JsonHighlighter(this, JsonHighlighter::Also::Comments);
    m_timer.setSingleShot(true);
    m_timer.setInterval(300ms);
    connect(&m_timer, &QTimer::timeout, this, &ScenarioEditor::check);
    connect(this, &QPlainTextEdit::textChanged, &m_timer, qOverload<>(&QTimer::start));
}

const std::optional<Scenario::Fault> &ScenarioEditor::check()
{
    m_timer.stop();
    const auto result = parsed();
    const auto *fault = std::get_if<Scenario::Fault>(&result);
    m_fault = fault ? std::optional(*fault) : std::nullopt;
    m_warnings.clear();
    if (const auto *scenario = std::get_if<Scenario>(&result)) {
        for (const Scenario::Group &group : scenario->groups)
            m_warnings += joinWarnings(group.services(m_connection).value(0), m_connection);
        m_warnings += scenario->changeWarnings(m_connection);
        m_warnings.removeDuplicates();
    }
    markFault();
    Q_EMIT checked(m_fault);
    return m_fault;
}

QTextCursor ScenarioEditor::faultCursor() const
{
    const QTextBlock block = document()->findBlockByNumber(int(m_fault->position.line) - 1);
    QTextCursor cursor(block);
    cursor.movePosition(QTextCursor::Right, QTextCursor::MoveAnchor,
                        std::min(int(m_fault->position.column), block.length()) - 1);
    return cursor;
}

void ScenarioEditor::markFault()
{
    QList<QTextEdit::ExtraSelection> marks;
    if (m_fault) {
        QTextCharFormat tint;
        tint.setBackground(Theme::color(Theme::Role::RemovedBase, palette()));
        tint.setProperty(QTextFormat::FullWidthSelection, true);
        marks.append({faultCursor(), tint});
    }
    setExtraSelections(marks);
}

void ScenarioEditor::goToFault()
{
    if (check()) {
        setTextCursor(faultCursor());
        setFocus(Qt::OtherFocusReason);
    }
}

void ScenarioEditor::changeEvent(QEvent *event)
{
    QPlainTextEdit::changeEvent(event);
    if (event->type() == QEvent::PaletteChange)
        markFault();
}

} // namespace EtcdRegistry
