// SPDX-License-Identifier: MIT
#include "gui/tour/tour.h"

#include "demo/demosession.h"
#include "gui/browser/browser.h"
#include "gui/browser/instancepanel.h"
#include "gui/demo/demopanel.h"
#include "gui/journal/journalpanel.h"
#include "gui/page/sessionpage.h"
#include "gui/style/measures.h"
#include "gui/style/motion.h"
#include "gui/tour/tourbubble.h"
#include "gui/tour/tourconditions.h"
#include "gui/tour/tourpointer.h"

#include <QAbstractButton>
#include <QAction>
#include <QDialog>
#include <QFile>
#include <QLineEdit>
#include <QScrollArea>
#include <QTreeView>

#include <algorithm>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

QList<TourStep> readSteps()
{
    QFile file(u":/tour/tour.json"_s);
    if (!file.open(QIODevice::ReadOnly))
        qFatal("The tour is missing");
    const auto steps = TourStep::read(file.readAll());
    if (!steps)
        qFatal("tour.json, %s", qPrintable(steps.error().detail));
    return *steps;
}

void fillEmptyFields(const QWidget &window, const QJsonObject &texts)
{
    for (auto each = texts.begin(); each != texts.end(); ++each) {
        if (auto *field = window.findChild<QLineEdit *>(each.key());
            field && field->text().isEmpty())
            field->setText(each.value().toString());
    }
}

} // namespace

Tour &Tour::of(SessionPage &page)
{
    auto *tour = page.findChild<Tour *>(QString(), Qt::FindDirectChildrenOnly);
    return tour ? *tour : *new Tour(page);
}

Tour::Tour(SessionPage &page)
    : QObject(&page)
    , m_page(page)
    , m_steps(readSteps())
{
    m_steps.removeIf([&page](const TourStep &step) {
        const QString &start = step.places.last().object;
        return (step.isChanging && !page.isDemo())
               || (!page.window()->findChild<QObject *>(start)
                   && tourWidgets(page, start).isEmpty());
    });
    m_timer.setInterval(200ms);
    connect(&m_timer, &QTimer::timeout, this, [this] { follow(); });
    Motion::ask(this, [this](bool isReduced) { m_motionIsReduced = isReduced; });
}

Tour::~Tour()
{
    dropBubble();
}

void Tour::start()
{
    if (isRunning())
        return;
    m_timer.start();
    begin();
}

void Tour::end()
{
    m_timer.stop();
    dropBubble();
    releaseJournal();
}

/// With an entry selected, the journal would stop following new events.
void Tour::releaseJournal()
{
    if (auto *journal = m_page.findChild<JournalPanel *>())
        journal->showNewest();
}

void Tour::go(int steps)
{
    if (m_bubble && !m_bubble->floats())
        m_bubble->window()->close(); // the step has led to this dialog
    const bool isOver = m_at + steps >= m_steps.size();
    m_at = isOver ? 0 : std::max(m_at + steps, 0);
    if (isOver) {
        m_done.clear();
        return end();
    }
    begin();
}

void Tour::begin()
{
    const TourStep &step = m_steps[m_at];
    m_since = QDateTime::currentDateTimeUtc();
    m_place = {};
    m_page.browser()->setScope(step.scope.isEmpty() ? Scope() : Scope{step.scope, {}});
    m_page.browser()->instances()->setMode(InstancePanel::Mode::Instances);
    releaseJournal();
    if (auto *action = m_page.window()->findChild<QAction *>(step.open);
        action && !step.open.isEmpty())
        action->trigger();
    if (!step.prepare.isEmpty() && !isDone() && m_page.demoPanel()->action(step.prepare))
        m_page.demo()->perform(step.prepare);
    follow();
    if (QWidget *widget = target().widget; widget && !isDone())
        widget->setFocus(Qt::OtherFocusReason); // the user needs it next
}

/// Looks whether the step is done, and what to point at now.
void Tour::follow()
{
    if (m_page.state() != SessionPage::State::Open || !m_page.isVisible())
        return dropBubble();
    const TourStep &step = m_steps[m_at];
    if (!isDone() && hold(step.until, m_page, m_since))
        m_done.insert(m_at);
    if (isDone())
        return show(step.done);
    const auto place = std::ranges::find_if(step.places, [this](const TourStep::Place &each) {
        return hold(each.when, m_page, m_since) && TourTarget::of(each, m_page);
    });
    // What was just done may take a moment to be seen: until then the step does not go back.
    const auto before = std::ranges::find(step.places, m_place);
    constexpr int aMoment = 5;
    if (before < place && place != step.places.end() && ++m_hesitated < aMoment)
        return;
    m_hesitated = 0;
    // While a dialog is open that has nothing to do with the step, the last text stays.
    show(place != step.places.end()     ? *place
         : m_place == TourStep::Place() ? step.places.last()
                                        : m_place);
}

void Tour::show(const TourStep::Place &place)
{
    const bool isNew = m_place != place || !m_bubble;
    m_place = place;
    const TourTarget target = TourTarget::of(place, m_page);
    if (isNew) {
        makeBubble(target ? *target.widget->window() : *m_page.window());
        reveal(target);
        if (target) {
            m_bubble->comeAfter(*target.widget);
            fillEmptyFields(*target.widget->window(), place.fill);
        }
        if (qobject_cast<QAbstractButton *>(target.widget) && !isDone()) // Enter presses it
            target.widget->setFocus(Qt::OtherFocusReason);
    }
    tell();
    point();
    if (isNew && !m_motionIsReduced)
        m_pointer->drawNear();
}

/// Scrolls what it is in.
void Tour::reveal(const TourTarget &target)
{
    for (QWidget *each = target.widget; each; each = each->parentWidget()) {
        auto *area = qobject_cast<QScrollArea *>(each);
        if (auto *table = qobject_cast<QTreeView *>(each); table && !m_place.row.isEmpty())
            table->scrollTo(table->model()->index(tourRow(m_page, m_place.row), 0),
                            QAbstractItemView::PositionAtCenter);
        else if (area)
            area->ensureWidgetVisible(target.widget);
    }
}

void Tour::tell()
{
    const TourStep &step = m_steps[m_at];
    m_bubble->say(
        {.step = (isDone() ? tr("Step %1 of %2: done") : tr("Step %1 of %2"))
                     .arg(m_at + 1)
                     .arg(m_steps.size()),
         .text = tourText(m_place.text),
         .note = m_page.isDemo() || m_at > 0
                     ? QString()
                     : tr("This is a real cluster, so steps that change data are skipped."),
         .hasPrevious = m_at > 0,
         .isDone = isDone(),
         .isOptional = step.isOptional,
         .isLast = m_at == m_steps.size() - 1});
}

/// Moves frame and bubble to where the target is now.
void Tour::point()
{
    const TourTarget target = this->target();
    const QWidget &window = *m_bubble->window();
    const bool isSeen = target && target.widget->window() == &window;
    const QRect rect =
        isSeen ? QRect(target.widget->mapTo(&window, target.rect.topLeft()), target.rect.size())
                     & QRect(target.widget->mapTo(&window, QPoint()), target.widget->size())
               : QRect();
    if (m_bubble->floats()) {
        const int margin = Measures::gap();
        const QRect room = window.rect().adjusted(margin, margin, -margin, -margin);
        const QRect place =
            isSeen ? TourPointer::beside(rect, m_bubble->size(), room)
                   : QRect(room.bottomRight() - m_bubble->rect().bottomRight(), m_bubble->size());
        if (m_bubble->geometry() != place)
            m_bubble->setGeometry(place);
    }
    m_pointer->setVisible(isSeen && !rect.isEmpty());
    if (m_pointer->isVisible())
        m_pointer->point(rect, QRect(m_bubble->mapTo(&window, QPoint()), m_bubble->size()));
}

void Tour::makeBubble(QWidget &window)
{
    if (m_bubble && m_bubble->window() == &window)
        return;
    dropBubble();
    m_pointer = new TourPointer(window);
    m_bubble = new TourBubble(window);
    window.installEventFilter(this);
    connect(m_bubble, &TourBubble::nextRequested, this, [this] { go(1); });
    connect(m_bubble, &TourBubble::backRequested, this, [this] { go(-1); });
    connect(m_bubble, &TourBubble::endRequested, this, &Tour::end);
}

void Tour::dropBubble()
{
    if (!m_bubble)
        return;
    m_bubble->window()->removeEventFilter(this);
    for (QWidget *each : {static_cast<QWidget *>(m_bubble), static_cast<QWidget *>(m_pointer)}) {
        each->hide();
        each->deleteLater(); // one of its buttons may have led to this call
    }
    m_bubble = nullptr;
}

/// A window is about to be painted: whatever moved the target, frame and bubble move with it.
bool Tour::eventFilter(QObject *watched, QEvent *event)
{
    if (event->type() == QEvent::UpdateRequest && m_bubble && m_bubble->isVisible()
        && m_page.state() == SessionPage::State::Open)
        point();
    return QObject::eventFilter(watched, event);
}

} // namespace EtcdRegistry
