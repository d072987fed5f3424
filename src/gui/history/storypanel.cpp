// SPDX-License-Identifier: MIT
#include "gui/history/storypanel.h"

#include "gui/history/eventspanel.h"
#include "gui/history/momentpanel.h"
#include "gui/history/timelineview.h"
#include "gui/keys/parts.h"
#include "gui/style/fonts.h"
#include "gui/style/measures.h"
#include "gui/widgets/announce.h"
#include "gui/widgets/elidedlabel.h"
#include "gui/widgets/pagelayout.h"
#include "gui/widgets/viewswitch.h"
#include "live/changekinds.h"
#include "model/history/history.h"

#include <QBoxLayout>
#include <QPushButton>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

/// The times of a summary, with a margin on both sides.
static std::pair<Moment, Moment> surroundingsOf(const HistorySummary &summary, const Moment &from)
{
    const QDateTime now = QDateTime::currentDateTimeUtc();
    const QDateTime began =
        summary.lastHeartbeat().isValid() ? summary.lastHeartbeat() : summary.when.earliest;
    const QDateTime ended = summary.ended.latest.isValid() ? summary.ended.latest
                            : summary.isOngoing
                                ? now
                                : summary.when.latest.addMSecs(inMs(HealthRules::smallLossAlarm));
    const qint64 margin = std::max(inMs(15s), summary.when.latest.msecsTo(ended) / 3);
    const QDateTime to = ended.addMSecs(margin);
    return {began.isValid() ? Moment{.time = began.addMSecs(-margin)} : from,
            to < now ? Moment{.time = to} : Moment()};
}

StoryPanel::StoryPanel(History &history, QWidget *parent)
    : QWidget(parent)
    , m_history(history)
    , m_title(new ElidedLabel)
    , m_times(new ElidedLabel)
    , m_background(new QLabel)
    , m_problems(makeSmallButton(u"historyProblemsButton"_s, tr("Show in Problems")))
    , m_back(makeSmallButton(u"clearHistorySelectionButton"_s, tr("Clear selection")))
    , m_switch(new ViewSwitch(Qt::Horizontal))
    , m_timeline(new TimelineView)
    , m_events(new EventsPanel)
    , m_instances(new MomentPanel)
{
    setUpLayout();
    connect(m_switch, &ViewSwitch::currentChanged, this, [this](int page) {
        m_pages->setCurrentIndex(page);
        load();
    });
    connect(m_timeline, &TimelineView::selectionChanged, this, [this] {
        m_events->clearSelection();
        m_loaded = {Page::Timeline};
        showHeading();
        announce(*m_times);
    });
    connect(m_timeline, &TimelineView::activated, this, [this] {
        const auto [first, last] = m_timeline->selection();
        setPage(first == last ? Page::Instances : Page::Events);
        m_pages->currentWidget()->setFocus();
    });
    connect(m_timeline, &TimelineView::serviceActivated, this, &StoryPanel::serviceActivated);
    connect(m_events, &EventsPanel::selectionChanged, this, [this] {
        m_loaded.removeAll(Page::Instances);
        showHeading();
    });
    connect(m_events, &EventsPanel::activated, this, [this] {
        setPage(Page::Instances);
        m_instances->setFocus();
    });
    connect(m_back, &QPushButton::clicked, this, [this] {
        if (hasSelection())
            clearSelection();
        else
            Q_EMIT closeRequested();
    });
    connect(m_problems, &QPushButton::clicked, this,
            [this] { Q_EMIT problemsRequested(affected()); });
    showLoading();
    showHeading();
}

void StoryPanel::setUpLayout()
{
    QFont bold = font();
    bold.setWeight(QFont::DemiBold);
    m_title->setFont(bold);
    m_title->setObjectName(u"storyTitle"_s);
    m_times->setObjectName(u"storyTimes"_s);
    m_times->setFont(Theme::smallFont(font()));
    m_times->setForegroundRole(QPalette::PlaceholderText);
    m_switch->add(u"historyTimelinePage"_s, tr("Timeline"));
    m_switch->add(u"historyEventsPage"_s, tr("Events"));
    m_switch->add(u"historyInstancesPage"_s, tr("Instances"));

    auto *layout = Measures::withoutGaps(new QVBoxLayout(this));
    layout->addSpacing(Measures::gap());
    QBoxLayout *heading = makeControlRow();
    layout->addLayout(heading);
    for (QLabel *label : {m_title, m_times, m_background})
        label->setTextFormat(Qt::PlainText);
    heading->addWidget(m_title);
    heading->addWidget(m_times, 1);
    for (QPushButton *button : {m_problems, m_back}) {
        button->setProperty("link", true);
        heading->addWidget(button);
    }
    heading->addWidget(m_switch);
    m_background->setObjectName(u"storyBackground"_s);
    m_background->setWordWrap(true);
    m_background->setForegroundRole(QPalette::PlaceholderText);
    m_background->setContentsMargins(Measures::dialogMargin(), 0, Measures::dialogMargin(),
                                     Measures::narrowGap());
    layout->addWidget(m_background);
    auto *pages = new QWidget;
    m_pages = new PageLayout(pages);
    for (QWidget *page : std::initializer_list<QWidget *>{m_timeline, m_events, m_instances})
        m_pages->addWidget(page);
    layout->addWidget(pages, 1);
}

void StoryPanel::setSubject(const Subject &subject)
{
    m_timeline->clearSelection();
    m_timeline->resetFolds();
    m_events->clearSelection();
    m_loaded.clear();
    showLoading();
    refresh(subject);
}

void StoryPanel::showLoading()
{
    const QString text = tr("Loading...");
    m_timeline->setPlaceholder(text);
    m_events->setPlaceholder(text, {});
    m_events->setSpan(std::make_shared<const HistorySpan>(), m_history.titles());
    m_instances->setState({.unknown = {text}}, {}, m_history.titles());
}

void StoryPanel::refresh(const Subject &subject)
{
    if (hasSelection())
        return;
    // The events of a story that has ended stay, and so does the place in their list.
    const bool isSettled = m_subject.summary && subject.summary && m_isComplete
                           && !subject.summary->last.isNull()
                           && m_subject.summary->last == subject.summary->last
                           && m_subject.summary->text == subject.summary->text;
    m_subject = subject;
    if (isSettled)
        m_loaded.removeAll(Page::Timeline);
    else
        m_loaded.clear();
    showHeading();
    load();
}

void StoryPanel::setPage(Page page)
{
    m_switch->setCurrent(int(page));
}

void StoryPanel::setComplete(bool isComplete)
{
    m_isComplete = isComplete;
}

bool StoryPanel::hasSelection() const
{
    return m_timeline->hasSelection() || m_events->selectedEvent();
}

void StoryPanel::clearSelection()
{
    const bool wasInTimeline = m_timeline->hasSelection();
    m_timeline->clearSelection();
    m_events->clearSelection();
    m_loaded.clear();
    if (wasInTimeline)
        setPage(Page::Timeline);
    refresh(Subject(m_subject));
}

QList<ServiceId> StoryPanel::affected() const
{
    QList<ServiceId> services;
    if (m_subject.summary) {
        for (const AffectedService &each : m_subject.summary->services)
            services += each.service;
    }
    return services;
}

HistoryQuery StoryPanel::query(bool usesTimeline) const
{
    HistoryQuery query = m_subject.period;
    QList<ServiceId> services = affected();
    if (const std::optional<HistorySummary> &summary = m_subject.summary) {
        query = {.from = summary->before, .to = summary->last, .summaries = QList{*summary}};
        if (query.from.isNull())
            query.from = m_subject.period.from;
    }
    if (const auto [first, last] = m_timeline->selection();
        usesTimeline && m_timeline->hasSelection()) {
        const Timeline &timeline = m_timeline->timeline();
        // A single column is a moment, up to which the events are shown.
        query.from = first > 0 && first < last ? timeline.columns[first - 1].end : query.from;
        query.to = timeline.columns[last].end;
        const std::optional<ServiceId> service = m_timeline->selectedService();
        services = service ? QList{*service} : QList<ServiceId>();
        query.summaries = m_subject.period.summaries.value_or(QList<HistorySummary>());
        query.summaries->removeIf([&](const HistorySummary &each) {
            const QDateTime ended = std::max(each.when.latest, each.ended.latest);
            return each.when.earliest > query.to.time
                   || (!each.isOngoing && ended < query.from.time)
                   || (service && !each.affects(*service));
        });
    }
    if (!services.isEmpty()) {
        query.host.clear();
        query.isWanted = [wanted = QSet(services.cbegin(), services.cend())](const ServiceId &id) {
            return wanted.contains(id);
        };
    }
    query.maxEvents = HistoryQuery::defaultMaxEvents;
    query.foldsChanges = query.omitsOtherGaps = true;
    return query;
}

std::optional<std::pair<HistoryQuery, QString>> StoryPanel::exported() const
{
    if (const auto [first, last] = m_timeline->selection(); first < last) {
        const std::optional<ServiceId> service = m_timeline->selectedService();
        return std::pair(
            query(),
            service
                ? tr("%1, only for %2").arg(periodText(), m_history.titles().placeAndName(*service))
                : periodText());
    }
    if (!m_subject.summary)
        return std::nullopt;
    return std::pair(query(false), tr("Only the services of one incident or change, %1")
                                       .arg(m_subject.summary->periodText(dateTimeText)));
}

Moment StoryPanel::moment() const
{
    if (const HistoryEvent *event = m_events->selectedEvent())
        return event->moment();
    if (!m_timeline->hasSelection())
        return m_subject.summary ? m_subject.summary->before : Moment();
    // The registries are recorded up to slightly different times.
    const QList<Timeline::Column> &columns = m_timeline->timeline().columns;
    const qsizetype column = m_timeline->selection().second;
    const bool isPresent =
        column == columns.size() - 1
        && (!m_subject.summary || surroundingsOf(*m_subject.summary, {}).second.isNull());
    return isPresent ? Moment() : columns[column].end;
}

Moment StoryPanel::momentToCompare() const
{
    Moment before = moment();
    if (const HistoryEvent *event = m_events->selectedEvent();
        event && isGone(event->kind) && event->isRevisionExact)
        --before.revision;
    return before;
}

QString StoryPanel::periodText() const
{
    const HistoryQuery span = query();
    const auto [first, last] = m_timeline->selection();
    return withoutToday(
        first > 0 && first < last
            ? tr("From %1 to %2").arg(span.from.toString(), span.to.toString())
            : (first < last ? tr("Up to %1") : tr("At %1")).arg(span.to.toString()));
}

void StoryPanel::showHeading()
{
    const std::optional<HistorySummary> &summary = m_subject.summary;
    const std::optional<ServiceId> service = m_timeline->selectedService();
    m_title->setText(service   ? m_history.titles().placeAndName(*service)
                     : summary ? summary->title
                               : m_subject.periodText);
    m_times->setText(m_timeline->hasSelection() ? periodText()
                     : summary                  ? summary->periodText()
                                                : QString());
    constexpr qsizetype maxSentences = 4;
    const QStringList background =
        service ? m_timeline->incidentsAt(*service, m_timeline->selection().second)
        : summary && !m_timeline->hasSelection() ? summary->story()
                                                 : QStringList();
    m_background->setText(background.mid(0, maxSentences).join(u' '));
    m_background->setVisible(!background.isEmpty());
    m_problems->setVisible(summary && summary->isOngoing && !summary->services.isEmpty()
                           && !hasSelection());
    m_back->setVisible(summary || hasSelection());
}

void StoryPanel::setError(const QString &error)
{
    if (std::exchange(m_error, error) != error)
        Q_EMIT errorChanged();
}

void StoryPanel::load()
{
    const auto page = Page(m_switch->current());
    if (m_loaded.contains(page) || !m_subject.period.summaries)
        return;
    m_request = std::make_unique<QObject>();
    page == Page::Timeline ? loadTimeline() : page == Page::Events ? loadEvents() : loadInstances();
}

void StoryPanel::loadTimeline()
{
    HistoryQuery query = m_subject.period;
    if (m_subject.summary) { // an incident ignores the filter
        query = {.summaries = query.summaries};
        std::tie(query.from, query.to) = surroundingsOf(*m_subject.summary, m_subject.period.from);
    }
    query.maxEvents = 0;
    m_history.timeline(query) | then(m_request.get(), [this](const Result<Timeline> &timeline) {
        if (m_timeline->hasSelection()) // made meanwhile
            return;
        m_loaded += Page::Timeline;
        m_timeline->setPlaceholder(
            m_isComplete ? tr("No matching service is recorded for this period.") : QString());
        m_timeline->setTimeline(timeline ? *timeline : Timeline(), m_history.titles(), affected());
        setError(timeline ? QString() : timeline.error().message());
    });
}

void StoryPanel::loadEvents()
{
    m_history.span(query()) | then(m_request.get(), [this](const Result<HistorySpan> &read) {
        if (m_events->selectedEvent())
            return;
        m_loaded += Page::Events;
        const bool isKnown = m_isComplete && read;
        m_events->setPlaceholder(isKnown ? tr("No events") : tr("Events may be missing"),
                                 isKnown ? tr("No instance joined, changed or left in this period.")
                                         : QString());
        HistorySpan span = read ? *read : HistorySpan();
        const std::optional<HistorySummary> &summary = m_subject.summary;
        if (summary && summary->kind < HistorySummary::Kind::Cluster
            && summary->cause.kind != Cause::Kind::Etcd && !m_timeline->hasSelection())
            span.notes.removeIf([](const JournalEntry &each) { return !each.serviceId(); });
        m_events->setSpan(std::make_shared<const HistorySpan>(std::move(span)), m_history.titles());
        setError(read ? QString() : read.error().message());
    });
}

void StoryPanel::loadInstances()
{
    const Moment at = moment();
    const bool isBefore = m_subject.summary && !hasSelection();
    QSet<InstanceId> lost;
    if (isBefore && m_subject.summary->isIncident && !m_subject.summary->cause.isLoop()) {
        for (const Lifetime &each : std::as_const(m_subject.summary->cause.members))
            lost.insert(each.instance->id());
    }
    const QString text = at.isNull()       ? tr("the end of the history")
                         : !lost.isEmpty() ? tr("the moment before they were lost")
                         : isBefore        ? tr("the moment before this began")
                                           : withoutToday(at.toString());
    const auto showState = [this, text, lost, wanted = query()](const Result<PastState> &read) {
        PastState state = read ? *read : PastState{.unknown = {read.error().message()}};
        const auto isWanted = [&](const Instance &each) {
            return lost.isEmpty() ? !wanted.isWanted || wanted.isWanted(ServiceId::of(each))
                                  : lost.contains(each.id());
        };
        const bool isByHost = !wanted.host.isEmpty()
                              && std::ranges::none_of(std::as_const(state.instances), isWanted);
        state.instances.removeIf([&](const Instance &each) {
            return isByHost ? !isOnHost(each, wanted.host) : !isWanted(each);
        });
        m_loaded += Page::Instances;
        m_instances->setState(std::move(state), text, m_history.titles());
    };
    m_history.stateAt(at, PastDocuments::Nearest) | then(m_request.get(), showState);
}

} // namespace EtcdRegistry
