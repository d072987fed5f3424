// SPDX-License-Identifier: MIT
#include "gui/problems/problemdetails.h"

#include "base/plaintext.h"
#include "gui/style/colors.h"
#include "gui/style/fonts.h"
#include "gui/style/measures.h"
#include "gui/widgets/elidedlabel.h"

#include <QBoxLayout>
#include <QEvent>
#include <QTextEdit>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

ProblemDetails::ProblemDetails(QWidget *parent)
    : QWidget(parent)
    , m_title(new ElidedLabel)
    , m_times(new ElidedLabel)
    , m_text(new QTextEdit)
    , m_buttons(new QHBoxLayout)
{
    QFont bold = font();
    bold.setWeight(QFont::DemiBold);
    m_title->setFont(bold);
    m_title->setObjectName(u"problemTitle"_s);
    m_times->setFont(Theme::smallFont(font()));
    m_times->setForegroundRole(QPalette::PlaceholderText);
    for (QLabel *label : {m_title, m_times})
        label->setTextFormat(Qt::PlainText);
    m_text->setObjectName(u"problemAdvice"_s);
    m_text->setAccessibleName(tr("What to do, and the evidence"));
    m_text->setReadOnly(true);
    m_text->setUndoRedoEnabled(false);
    m_text->setFrameShape(QFrame::NoFrame);
    m_text->setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
    m_text->document()->setDocumentMargin(0);
    setMinimumSize(1, Measures::units(160)); // the list keeps its size when the buttons change
    m_text->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Ignored);

    auto *heading = new QHBoxLayout;
    heading->addWidget(m_title);
    heading->addWidget(m_times, 1);
    auto *column = new QVBoxLayout(this);
    const int margin = Measures::dialogMargin();
    column->setContentsMargins(margin, Measures::wideGap(), margin, Measures::wideGap());
    column->addLayout(heading);
    column->addWidget(m_text, 1);
    column->addLayout(m_buttons);
    for (QBoxLayout *each : std::initializer_list<QBoxLayout *>{column, heading, m_buttons})
        each->setSpacing(Measures::gap());
}

void ProblemDetails::setButtons(const QWidgetList &first, const QWidgetList &second)
{
    for (const QWidgetList &group : {first, second}) {
        auto *row = new QHBoxLayout;
        row->setAlignment(Qt::AlignLeft);
        m_buttons->addLayout(row, m_buttons->count());
        for (QWidget *button : group)
            row->addWidget(button);
    }
}

void ProblemDetails::setTitle(const QString &title, const QString &times)
{
    m_title->setText(plainLine(title));
    m_times->setText(times);
}

void ProblemDetails::setText(const QString &advice, QStringList evidence)
{
    evidence.removeAll(QString());
    evidence.removeDuplicates();
    for (QString &sentence : evidence)
        sentence = plainLine(sentence);
    const QString joined = evidence.join(tr(" ", "between sentences"));
    if (std::tie(m_advice, m_evidence) == std::tie(advice, joined)) // a selection in it stays
        return;
    m_advice = advice;
    m_evidence = joined;
    showText();
}

void ProblemDetails::showText()
{
    m_text->clear();
    QTextCursor cursor(m_text->document());
    const auto add = [&](const QString &text, Theme::Role role) {
        if (text.isEmpty())
            return;
        QTextBlockFormat block;
        block.setTopMargin(Measures::narrowGap());
        if (!cursor.atStart())
            cursor.insertBlock(block);
        QTextCharFormat format;
        format.setForeground(Theme::color(role, palette()));
        cursor.insertText(text, format);
    };
    add(m_advice, Theme::Role::Text);
    add(m_evidence, Theme::Role::Dim);
    m_text->moveCursor(QTextCursor::Start);
}

bool ProblemDetails::event(QEvent *event)
{
    if (event->type() == QEvent::PaletteChange)
        showText();
    if (event->type() == QEvent::Resize || event->type() == QEvent::LayoutRequest) {
        int needed = 2 * Measures::dialogMargin();
        for (int i = 0; i < m_buttons->count(); ++i)
            needed += m_buttons->itemAt(i)->sizeHint().width() + Measures::gap();
        m_buttons->setDirection(needed > width() ? QBoxLayout::TopToBottom
                                                 : QBoxLayout::LeftToRight);
    }
    return QWidget::event(event);
}

} // namespace EtcdRegistry
