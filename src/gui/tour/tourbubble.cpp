// SPDX-License-Identifier: MIT
#include "gui/tour/tourbubble.h"

#include "gui/style/measures.h"
#include "gui/widgets/announce.h"

#include <QAccessible>
#include <QAccessibleWidget>
#include <QBoxLayout>
#include <QDialog>
#include <QKeyEvent>
#include <QLabel>
#include <QPushButton>
#include <QStyle>
#include <QTextDocumentFragment>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

namespace {

/// A notification is what screen readers read out when it shows, wherever the focus is.
QAccessibleInterface *faceOf(const QString &, QObject *object)
{
    auto *bubble = qobject_cast<TourBubble *>(object);
    return bubble ? new QAccessibleWidget(bubble, QAccessible::Notification) : nullptr;
}

} // namespace

TourBubble::TourBubble(QWidget &window)
    : QFrame(&window)
    , m_floats(!qobject_cast<QDialog *>(&window))
    , m_step(new QLabel)
    , m_text(new QLabel)
    , m_note(new QLabel)
    , m_end(new QPushButton(tr("End the tour")))
    , m_back(new QPushButton(tr("Back")))
    , m_next(new QPushButton)
{
    QAccessible::installFactory(&faceOf); // once, however often it is called
    setObjectName(u"tourBubble"_s);
    m_step->setForegroundRole(QPalette::PlaceholderText);
    m_note->setForegroundRole(QPalette::PlaceholderText);
    m_text->setTextFormat(Qt::RichText);
    for (QLabel *label : {m_step, m_text, m_note})
        label->setWordWrap(true);

    auto *buttons = new QHBoxLayout;
    buttons->setSpacing(Measures::smallGap());
    buttons->addWidget(m_end);
    buttons->addStretch();
    buttons->addWidget(m_back);
    buttons->addWidget(m_next);
    for (QPushButton *button : {m_end, m_back, m_next}) {
        button->setAutoDefault(m_floats); // Enter is the dialog's
        button->setProperty("small", true);
        button->setFocusPolicy(Qt::TabFocus); // a click leaves the focus where it is needed
    }
    m_end->setFlat(true);

    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(Measures::wideGap(), Measures::gap(), Measures::wideGap(),
                               Measures::gap());
    layout->setSpacing(Measures::smallGap());
    for (QLabel *label : {m_step, m_text, m_note})
        layout->addWidget(label);
    layout->addSpacing(Measures::narrowGap());
    layout->addLayout(buttons);
    connect(m_next, &QPushButton::clicked, this, &TourBubble::nextRequested);
    connect(m_back, &QPushButton::clicked, this, &TourBubble::backRequested);
    connect(m_end, &QPushButton::clicked, this, &TourBubble::endRequested);

    if (auto *column = m_floats ? nullptr : qobject_cast<QBoxLayout *>(window.layout()))
        column->insertWidget(0, this);
}

void TourBubble::comeAfter(QWidget &target)
{
    QWidget *before = &target;
    for (QWidget *button : {m_end, m_back, m_next}) {
        setTabOrder(before, button);
        before = button;
    }
}

void TourBubble::say(const Text &text)
{
    if (m_said == text)
        return;
    const bool isGrowing = m_said == Text();
    m_said = text;
    m_step->setText(text.step);
    m_text->setText(text.text);
    m_note->setText(text.note);
    m_note->setVisible(!text.note.isEmpty());
    m_back->setEnabled(text.hasPrevious);
    m_next->setEnabled(text.isDone || text.isOptional);
    m_next->setProperty("primary", text.isDone);
    m_next->style()->polish(m_next); // for the style sheet to see the property
    m_next->setText(text.isLast ? tr("Finish") : tr("Next"));
    if (m_floats) {
        const int width = Measures::characters(52);
        resize(width, layout()->totalHeightForWidth(width));
    }
    const QSize before = window()->size(); // show() may make a dialog larger, to its minimum
    show();
    if (text.isDone)
        m_next->setFocus(Qt::OtherFocusReason);
    if (!m_floats && isGrowing) { // the dialog's own parts keep their room
        const QLayout &column = *window()->layout();
        const int width = column.contentsRect().width();
        Measures::resizeOnScreen(
            *window(), before + QSize(0, layout()->totalHeightForWidth(width) + column.spacing()));
    }

    setAccessibleName(text.step);
    setAccessibleDescription(QTextDocumentFragment::fromHtml(text.text).toPlainText() + u' '
                             + text.note);
    announce(*this);
}

void TourBubble::keyPressEvent(QKeyEvent *event)
{
    if (event->key() == Qt::Key_Escape)
        Q_EMIT endRequested();
    else
        QFrame::keyPressEvent(event);
}

} // namespace EtcdRegistry
