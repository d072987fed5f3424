// SPDX-License-Identifier: MIT
#include "gui/history/historyview.h"

#include "base/plaintext.h"
#include "gui/history/eventspanel.h"
#include "gui/history/momentpanel.h"
#include "gui/history/timelineview.h"
#include "gui/keys/parts.h"
#include "gui/problems/titleline.h"
#include "gui/style/fonts.h"
#include "gui/style/measures.h"
#include "gui/widgets/elidedlabel.h"
#include "gui/widgets/exportdialog.h"
#include "gui/widgets/noticebar.h"
#include "gui/widgets/pagelayout.h"
#include "gui/widgets/viewswitch.h"
#include "model/history/history.h"

#include <QAction>
#include <QBoxLayout>
#include <QComboBox>
#include <QDir>
#include <QKeyEvent>
#include <QLineEdit>
#include <QMessageBox>
#include <QPushButton>
#include <QSplitter>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

static QString servicesCountText(const Timeline &timeline)
{
    const qsizetype count = timeline.series.size();
    return count == 1 ? HistoryView::tr("1 service") : HistoryView::tr("%L1 services").arg(count);
}

HistoryView::HistoryView(History &history, std::function<QString()> clusterName, QWidget *parent)
    : QWidget(parent)
    , m_history(history)
    , m_clusterName(std::move(clusterName))
    , m_title(new TitleLine(tr("History")))
    , m_period(new QComboBox)
    , m_search(makeSearchField(u"historySearch"_s, tr("Filter the history by service"),
                               tr("Filter by service")))
    , m_timeline(new TimelineView)
    , m_switch(new ViewSwitch(Qt::Horizontal))
    , m_selection(new ElidedLabel)
    , m_compare(makeSmallButton(u"compareHistoryButton"_s, tr("Compare with now")))
    , m_clear(makeSmallButton(u"clearHistorySelectionButton"_s, tr("Clear selection")))
    , m_summaries(new EventsPanel(EventsPanel::Content::Summaries))
    , m_events(new EventsPanel(EventsPanel::Content::Events))
    , m_instances(new MomentPanel)
    , m_notice(new NoticeBar(this, InstanceState::Late))
{
    setBackgroundRole(QPalette::Base);
    setAutoFillBackground(true);
    setUpLayout();
    setUpControls();
    m_reloadTimer.setSingleShot(true);
    connect(&m_reloadTimer, &QTimer::timeout, this, [this] {
        if (isVisible() && !hasSelection())
            m_timelineRequest || m_spanRequest ? reloadLater() : reload();
    });
    connect(&history, &History::eventsWritten, this, &HistoryView::reloadLater);
    connect(&history, &History::statusChanged, this, &HistoryView::reloadLater);
    connect(&history, &History::statusChanged, this, &HistoryView::showStatus);
    showStatus();
}

void HistoryView::setUpLayout()
{
    auto *layout = Measures::withoutGaps(new QVBoxLayout(this));
    QBoxLayout *heading = makeControlRow();
    heading->setContentsMargins(0, 0, Measures::dialogMargin(), 0);
    layout->addLayout(heading);
    heading->addWidget(m_title, 2);
    heading->addWidget(m_period);
    heading->addWidget(m_search, 1);

    auto *lower = new QWidget;
    auto *lowerLayout = new QVBoxLayout(lower);
    lowerLayout->setContentsMargins(0, Measures::gap(), 0, 0);
    lowerLayout->setSpacing(0);
    QBoxLayout *controls = makeControlRow();
    lowerLayout->addLayout(controls);
    m_switch->add(u"historySummaryPage"_s, tr("Summary"));
    m_switch->add(u"historyEventsPage"_s, tr("Events"));
    m_switch->add(u"historyInstancesPage"_s, tr("Instances"));
    for (const Page page : {Page::Summary, Page::Events, Page::Instances})
        m_switch->button(int(page))->setFont(Theme::smallFont(font())); // this row is crowded
    controls->addWidget(m_switch);
    controls->addWidget(m_selection, 1);
    controls->addWidget(m_compare);
    controls->addWidget(m_clear);
    auto *pages = new QWidget;
    m_pages = new PageLayout(pages);
    m_pages->addWidget(m_summaries);
    m_pages->addWidget(m_events);
    m_pages->addWidget(m_instances);
    lowerLayout->addWidget(pages, 1);

    auto *splitter = new QSplitter(Qt::Vertical);
    splitter->setHandleWidth(1);
    splitter->setChildrenCollapsible(false);
    splitter->addWidget(m_timeline);
    splitter->addWidget(lower);
    splitter->setSizes({Measures::units(1180), Measures::units(820)}); // as proportions
    layout->addWidget(splitter, 1);
    layout->addWidget(m_notice);
}

void HistoryView::setUpControls()
{
    m_period->setObjectName(u"historyPeriod"_s);
    m_period->setAccessibleName(tr("Period"));
    const auto addPeriod = [this](const QString &text, std::chrono::seconds length) {
        m_period->addItem(text, qint64(length.count()));
    };
    addPeriod(tr("Last 15 minutes"), 15min);
    addPeriod(tr("Last hour"), 1h);
    addPeriod(tr("Last 24 hours"), 24h);
    m_period->setCurrentIndex(m_period->count() - 1);
    addPeriod(tr("Last 7 days"), std::chrono::days(7));
    addPeriod(tr("Everything"), 0s);
    m_selection->setTextFormat(Qt::PlainText);

    connect(m_period, &QComboBox::currentIndexChanged, this, &HistoryView::reload);
    connect(m_search, &QLineEdit::textChanged, this, [this] {
        m_timeline->clearSelection();
        m_summaries->select(nullptr);
        m_events->select(nullptr);
        m_reloadTimer.start(200ms);
    });
    connect(m_compare, &QPushButton::clicked, this, [this] {
        if (auto *action = window()->findChild<QAction *>(u"compareAction"_s))
            action->trigger(); // which takes momentToCompare()
    });
    connect(m_clear, &QPushButton::clicked, this, &HistoryView::reload);
    connect(m_timeline, &TimelineView::selectionChanged, this, &HistoryView::applySelection);
    connect(m_timeline, &TimelineView::serviceActivated, this, [this](const ServiceId &service) {
        m_search->setText(m_history.titles().placeAndName(service));
    });
    connect(m_switch, &ViewSwitch::currentChanged, this, [this](int page) {
        m_pages->setCurrentIndex(page);
        loadMoment();
    });
    connect(m_summaries, &EventsPanel::activated, this, [this] {
        m_events->select(m_summaries->selectedEvent());
        setPage(Page::Events);
        m_events->setFocus();
    });
    connect(m_events, &EventsPanel::activated, this, [this] {
        setPage(Page::Instances);
        m_instances->setFocus();
    });
    for (const EventsPanel *panel : {m_summaries, m_events})
        connect(panel, &EventsPanel::selectionChanged, this, &HistoryView::showStatus);
}

void HistoryView::fill(QWidget &page)
{
    auto *layout = new QVBoxLayout(&page);
    layout->setContentsMargins({});
    layout->addWidget(this);
    // setTabOrder() ignores a widget without a policy, and moves children only with their proxy.
    page.setFocusPolicy(Qt::ClickFocus);
    setFocusPolicy(Qt::ClickFocus);
    setFocusProxy(m_period);
    setTabOrder(&page, this);
    setFocusProxy(nullptr);
    page.setFocusProxy(this);
    show();
}

void HistoryView::setPage(Page page)
{
    m_switch->setCurrent(int(page));
}

void HistoryView::focusSearch()
{
    m_search->setFocus(Qt::ShortcutFocusReason);
    m_search->selectAll();
}

void HistoryView::showEvent(QShowEvent *event)
{
    QWidget::showEvent(event);
    if (!hasSelection())
        reload();
}

void HistoryView::focusInEvent(QFocusEvent *event)
{
    m_timeline->setFocus(event->reason());
}

void HistoryView::keyPressEvent(QKeyEvent *event)
{
    if (event->key() != Qt::Key_Escape)
        QWidget::keyPressEvent(event);
    else if (hasSelection())
        reload();
    else
        m_search->clear();
}

bool HistoryView::hasSelection() const
{
    return m_timeline->hasSelection() || m_events->selectedEvent() || m_summaries->selectedEvent();
}

void HistoryView::reloadLater()
{
    if (isVisible() && (!m_reloadTimer.isActive() || m_reloadTimer.remainingTimeAsDuration() > 2s))
        m_reloadTimer.start(2s);
}

ServiceTest HistoryView::serviceTest() const
{
    const QString text = m_search->text().trimmed();
    if (text.isEmpty())
        return {};
    // A single word must not match every service by the title of its registry.
    return [text, titles = m_history.titles()](const ServiceId &service) {
        const QString shown = titles.place(service) + placeSeparator + plainLine(service.name);
        return (text.contains(u'/') && shown.contains(text, Qt::CaseInsensitive))
               || servicePath(service).contains(text, Qt::CaseInsensitive);
    };
}

void HistoryView::reload()
{
    if (!m_history.isOpen())
        return;
    const qint64 seconds = m_period->currentData().toLongLong();
    m_timeline->clearSelection();
    m_summaries->select(nullptr);
    m_events->select(nullptr);
    m_timelineRequest = std::make_unique<QObject>();
    m_history.timeline(seconds > 0 ? QDateTime::currentDateTime().addSecs(-seconds) : QDateTime(),
                       serviceTest())
        | then(m_timelineRequest.get(), [this](const Result<Timeline> &timeline) {
              m_timelineRequest.reset();
              if (hasSelection()) // made meanwhile
                  return;
              m_timeline->setTimeline(timeline ? *timeline : Timeline(), m_history.titles());
              m_spanRequest.reset();
              showSpan(timeline ? Result<HistorySpan>(timeline->span) : timeline.error());
              loadMoment();
              m_reloadTimer.start(30s); // time passes without events too
          });
}

HistoryQuery HistoryView::query() const
{
    const Timeline &timeline = m_timeline->timeline();
    HistoryQuery query{.isWanted = serviceTest()};
    if (const qint64 seconds = m_period->currentData().toLongLong(); seconds > 0)
        query.from.time = QDateTime::currentDateTime().addSecs(-seconds);
    // A single column is a moment, up to which the events are shown.
    if (const auto [first, last] = m_timeline->selection(); m_timeline->hasSelection()) {
        query.to = timeline.columns[last].end;
        if (first > 0 && first < last)
            query.from = timeline.columns[first - 1].end;
    }
    return query;
}

Moment HistoryView::moment() const
{
    if (const HistoryEvent *event = m_events->selectedEvent())
        return event->moment();
    const QList<Timeline::Column> &columns = m_timeline->timeline().columns;
    return columns.isEmpty() ? Moment()
                             : columns[m_timeline->hasSelection() ? m_timeline->selection().second
                                                                  : columns.size() - 1]
                                   .end;
}

Moment HistoryView::momentToCompare() const
{
    const bool isSummary = m_switch->current() == int(Page::Summary);
    const HistoryEvent *event = (isSummary ? m_summaries : m_events)->selectedEvent();
    if (!event || !(isSummary || isGone(event->kind)))
        return moment();
    Moment before = event->moment();
    if (event->isRevisionExact)
        --before.revision;
    return before;
}

QString HistoryView::periodText() const
{
    if (!m_timeline->hasSelection())
        return m_period->currentText();
    const HistoryQuery span = query();
    const auto [first, last] = m_timeline->selection();
    return first > 0 && first < last
               ? tr("From %1 to %2").arg(span.from.toString(), span.to.toString())
               : tr("Up to %1").arg(span.to.toString());
}

void HistoryView::applySelection()
{
    m_events->select(nullptr);
    const auto [first, last] = m_timeline->selection();
    if (first == last)
        setPage(Page::Instances);
    else if (m_switch->current() == int(Page::Instances))
        setPage(Page::Events);
    loadMoment();
    m_spanRequest = std::make_unique<QObject>();
    HistoryQuery shown = query();
    shown.titles = m_history.titles();
    m_history.span(shown) | then(m_spanRequest.get(), [this](const Result<HistorySpan> &read) {
        m_spanRequest.reset();
        if (!m_events->selectedEvent())
            showSpan(read);
    });
    showStatus();
}

void HistoryView::showSpan(const Result<HistorySpan> &read)
{
    const auto span = std::make_shared<const HistorySpan>(read ? *read : HistorySpan());
    m_readError = read ? QString() : read.error().message();
    m_summaries->setSpan(span, m_history.titles());
    m_events->setSpan(span, m_history.titles());
    const QString count = QLocale().toString(span->events.size());
    m_switch->button(int(Page::Events))
        ->setText(span->hasMore ? tr("Events (last %1)").arg(count) : tr("Events (%1)").arg(count));
    showStatus();
}

void HistoryView::loadMoment()
{
    const Moment at = moment();
    if (m_switch->current() != int(Page::Instances) || at.isNull())
        return;
    m_momentRequest = std::make_unique<QObject>();
    m_history.stateAt(at)
        | then(m_momentRequest.get(),
               [this, at, isWanted = serviceTest()](const Result<PastState> &read) {
                   PastState state = read ? *read : PastState{.unknown = {read.error().message()}};
                   if (isWanted)
                       state.instances.removeIf(
                           [&](const Instance &each) { return !isWanted(ServiceId::of(each)); });
                   m_instances->setState(std::move(state), at.toString(), m_history.titles());
               });
}

void HistoryView::showStatus()
{
    const bool isLoading = !m_history.isSettled();
    m_title->setSummary(!m_history.isOpen()     ? tr("Waiting for the cluster...")
                        : isLoading             ? tr("Reading past events from etcd...")
                        : !m_history.isOnDisk() ? tr("Not kept on disk")
                                                : servicesCountText(m_timeline->timeline()));
    QStringList problems = m_history.problems() + m_history.warnings();
    if (!m_readError.isEmpty() && !problems.contains(m_readError))
        problems.append(m_readError);
    const bool mayReplay = !isLoading && !m_history.fullReplayWarning().isEmpty();
    if (mayReplay)
        problems.append(tr("Some past events were not read from etcd."));
    m_notice->setNextStep(mayReplay ? tr("Replay all events...") : QString(),
                          [this] { confirmFullReplay(); });
    m_notice->setState(problems.join(u' '));
    m_selection->setText(m_timeline->hasSelection()
                             ? periodText()
                             : tr("Click the timeline for a moment, or drag for a span."));
    m_compare->setVisible(hasSelection());
    m_clear->setVisible(hasSelection());
    const bool isKnown = !isLoading && problems.isEmpty();
    const QString unknown = isLoading ? tr("Loading...") : tr("Events may be missing");
    m_summaries->setPlaceholder(isKnown ? tr("No rollout, loss or election") : unknown,
                                isKnown ? tr("Single events are under Events.") : QString());
    m_events->setPlaceholder(isKnown ? tr("No events") : unknown,
                             isKnown ? tr("No instance joined, changed or left in this period.")
                                     : QString());
}

void HistoryView::confirmFullReplay()
{
    auto *box = new QMessageBox(QMessageBox::NoIcon, tr("Full replay"),
                                tr("Replay all past events of %1?").arg(m_clusterName()),
                                QMessageBox::NoButton, this);
    box->setAttribute(Qt::WA_DeleteOnClose);
    box->setTextFormat(Qt::PlainText);
    box->setInformativeText(m_history.fullReplayWarning());
    const QPushButton *replay =
        box->addButton(tr("&Replay all events"), QMessageBox::DestructiveRole);
    box->setDefaultButton(box->addButton(tr("&Cancel"), QMessageBox::RejectRole));
    connect(replay, &QPushButton::clicked, &m_history, &History::replayAll);
    box->open();
}

void HistoryView::chooseFile()
{
    chooseExport(this, tr("Export history"),
                 {tr("Markdown (*.md)"), tr("CSV (*.csv)"), tr("Plain text (*.txt)")},
                 u"incident"_s, [this](const QString &path) { exportTo(path); });
}

void HistoryView::exportTo(const QString &path)
{
    const auto save = [this, path, cluster = m_clusterName(),
                       period = periodText()](const Result<HistorySpan> &span) {
        return m_exporter.run([=] {
            return span ? exportHistory(path, *span, cluster, period) : span.error().message();
        });
    };
    m_history.span(query()) | then(this, save) | then(this, [this, path](const QString &error) {
        if (error.isEmpty())
            Q_EMIT done(tr("Exported the history to %1.").arg(QDir::toNativeSeparators(path)));
        else
            m_notice->show(error, tr("Export..."), [this] { chooseFile(); });
    });
}

} // namespace EtcdRegistry
