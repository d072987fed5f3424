// SPDX-License-Identifier: MIT
#include "gui/history/servicehistory.h"

#include "gui/history/timelineview.h"
#include "gui/keys/parts.h"
#include "gui/style/fonts.h"
#include "gui/style/measures.h"
#include "gui/style/painting.h"
#include "gui/widgets/elidedlabel.h"
#include "gui/widgets/incidenttable.h"
#include "model/health/review.h"
#include "model/history/history.h"
#include "model/history/incidentreport.h"
#include "model/session/session.h"

#include <QBoxLayout>
#include <QElapsedTimer>
#include <QPushButton>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

/// An incident that took another service down may have cost this one a single instance.
static HistorySummary narrowedTo(HistorySummary summary, const AffectedService &own)
{
    summary.isOutage &= own.wasDown;
    if (summary.isIncident && summary.services.size() > 1 && !own.isOngoing) {
        summary.isOngoing = false;
        summary.ended = own.restored.isNull() ? TimeBounds() : own.restored.bounds();
    }
    return summary;
}

ServiceHistory::ServiceHistory(Session &session, QWidget *parent)
    : QWidget(parent)
    , m_session(session)
    , m_heading(new QWidget)
    , m_summary(new ElidedLabel)
    , m_unknown(new ElidedLabel)
    , m_link(makeSmallButton(u"serviceHistoryLink"_s, tr("Show in History")))
    , m_bar(new TimelineView(TimelineView::Form::Bar))
    , m_list(new IncidentTable(IncidentTable::Form::Service, u"serviceHistory"_s,
                               tr("Incidents and changes of the last 7 days")))
{
    auto *title = new QLabel(tr("Last 7 days"));
    QFont bold = font();
    bold.setWeight(QFont::DemiBold);
    title->setFont(bold);
    m_summary->setObjectName(u"serviceHistorySummary"_s);
    for (QLabel *label : {m_summary, m_unknown}) {
        label->setTextFormat(Qt::PlainText);
        label->setFont(Theme::smallFont(font()));
        label->setForegroundRole(QPalette::PlaceholderText);
    }
    m_link->setProperty("link", true);
    QBoxLayout *heading = makeControlRow();
    heading->addWidget(title);
    heading->addWidget(m_summary, 1);
    heading->addWidget(m_link);
    QMargins margins = heading->contentsMargins();
    margins.setTop(Measures::gap());
    margins.setRight(Measures::smallGap()); // the link has padding
    heading->setContentsMargins(margins);
    m_heading->setLayout(heading);
    m_heading->setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Fixed);
    auto *layout = Measures::withoutGaps(new QVBoxLayout(this));
    layout->addWidget(m_heading);
    auto *note = new QVBoxLayout;
    note->setContentsMargins(Measures::dialogMargin(), 0, Measures::dialogMargin(),
                             Measures::smallGap());
    note->addWidget(m_unknown);
    layout->addLayout(note);
    layout->addWidget(m_bar);
    auto *inset = new QVBoxLayout;
    inset->setContentsMargins(0, 0, Measures::dialogMargin() - Measures::cellPadding(), 0);
    inset->addWidget(m_list);
    layout->addLayout(inset, 1);
    layout->addStretch();
    m_list->setMinimumHeight(1);
    m_list->viewport()->setCursor(Qt::PointingHandCursor);
    hide();

    const auto open = [this](const QString &row) {
        if (m_service)
            Q_EMIT historyRequested(ServiceId(*m_service), row);
    };
    const auto openRow = [this, open](int row) {
        const HistorySummary *summary = m_list->rows().at(row).summary;
        open(summary ? IncidentRow::idOf(*summary) : QString());
        m_list->clearSelection();
    };
    connect(m_link, &QPushButton::clicked, this, [open] { open({}); });
    connect(m_bar, &TimelineView::activated, this, [open] { open({}); });
    connect(m_list, &IncidentTable::opened, this, openRow);
    connect(m_list, &IncidentTable::clicked, this,
            [openRow](const QModelIndex &index) { openRow(index.row()); });

    m_loadTimer.setSingleShot(true);
    connect(&m_loadTimer, &QTimer::timeout, this, &ServiceHistory::load);
    m_clock.setInterval(10s);
    connect(&m_clock, &QTimer::timeout, this, &ServiceHistory::showRows);
    connect(&session.model(), &RegistryModel::updated, this, &ServiceHistory::noteUpdate);
    for (const auto changed : {&History::statusChanged, &History::verdictChanged})
        connect(&session.history(), changed, this, &ServiceHistory::loadSoon);
}

QDateTime ServiceHistory::periodStart()
{
    return QDateTime::currentDateTime().addDuration(-std::chrono::days(7) + 1min);
}

QSize ServiceHistory::sizeHint() const
{
    return {0, m_heading->minimumSizeHint().height()};
}

void ServiceHistory::setService(const std::optional<ServiceId> &service)
{
    if (std::exchange(m_service, service) == service)
        return;
    m_isLoaded = false;
    m_counts = tr("Loading...");
    m_unknown->clear();
    m_list->setRows({});
    m_summaries.clear();
    m_clock.stop();
    m_loadTimer.stop();
    fold();
    setVisible(service.has_value());
    noteUpdate();
    loadSoon();
}

/// Changed documents and the events of other services are no reason to read again.
void ServiceHistory::noteUpdate()
{
    const ServiceCounts *now = m_service ? findService(m_session.services(), *m_service) : nullptr;
    size_t state = 0;
    if (now) {
        state = qHashMulti(0, now->counts.total(), now->inTraffic, now->lastDeparture.revision);
        for (const Row &row : rowsOfService(m_session.rows(), now->id()))
            state = qHashMulti(state, row.firstSeen.time_since_epoch().count());
        const QMap<QString, int> &versions = now->stats.versions;
        state = qHashRange(versions.keyBegin(), versions.keyEnd(), state);
    }
    if (std::exchange(m_state, state) != state)
        loadSoon();
}

/// The first reading waits until a held arrow key has come to rest. The recorder shares the
/// history's thread, so the pause before a later one is a multiple of the last reading's time.
void ServiceHistory::loadSoon()
{
    m_isStale = true;
    const std::chrono::milliseconds pause =
        m_isLoaded ? std::max<std::chrono::milliseconds>(10 * m_readingTime, 1s) : 100ms;
    if (isVisible() && !m_isReading
        && (!m_loadTimer.isActive() || m_loadTimer.remainingTimeAsDuration() > pause))
        m_loadTimer.start(pause);
}

void ServiceHistory::load()
{
    History &history = m_session.history();
    if (!m_service || !isVisible() || !history.isOpen())
        return;
    m_isStale = false;
    m_isReading = true;
    const ServiceId service = *m_service;
    // Causes are found among the events of all services, which is slow for a busy week. So the
    // first reading looks for them only among the latest.
    constexpr qsizetype quickEvents = 3000;
    const bool isQuick = !m_isLoaded;
    QElapsedTimer timer;
    timer.start();
    history.timeline({.from = {periodStart()},
                      .isWanted = [service](const ServiceId &each) { return each == service; },
                      .maxEvents = 1,
                      .maxSummarized = isQuick ? quickEvents : HistoryQuery::deepMaxEvents,
                      .foldsChanges = true,
                      .omitsOtherGaps = true,
                      .titles = history.titles(),
                      .subject = service})
        | then(this, [this, service, isQuick, timer](const Result<Timeline> &read) {
              m_readingTime = std::chrono::milliseconds(timer.elapsed());
              m_isReading = false;
              if (m_service != service)
                  return loadSoon();
              m_unknown->setText(read ? unknownText(*read) : read.error().message());
              showTimeline(read ? *read : Timeline());
              m_loadTimer.start(10min); // time passes without events too
              const bool mayLackCauses = isQuick && read
                                         && (read->span.cutAt
                                             || std::ranges::any_of(std::as_const(m_summaries),
                                                                    &HistorySummary::isIncident));
              if (m_isStale || mayLackCauses)
                  loadSoon();
          });
}

void ServiceHistory::showTimeline(Timeline timeline)
{
    m_summaries.clear();
    for (const HistorySummary &each : std::as_const(timeline.span.summaries)) {
        const auto own = std::ranges::find(each.services, m_service, &AffectedService::service);
        if (own != each.services.end())
            m_summaries.prepend(narrowedTo(each, *own));
    }
    m_isLoaded = true;
    m_counts = countsText();
    m_bar->setTimeline(std::move(timeline), m_session.history().titles());
    showRows();
    fold();
}

QString ServiceHistory::countsText() const
{
    const qsizetype alarms = std::ranges::count(m_summaries, true, &HistorySummary::isTrouble);
    const qsizetype changes = std::ranges::count_if(m_summaries, [](const HistorySummary &each) {
        return !each.isIncident || each.isAccepted;
    });
    QStringList parts = incidentCountTexts(alarms, m_summaries.size() - alarms - changes);
    if (changes > 0)
        parts += changes == 1 ? tr("1 change") : tr("%L1 changes").arg(changes);
    return !parts.isEmpty()              ? parts.join(u" · ")
           : m_unknown->text().isEmpty() ? tr("No incidents or changes")
                                         : tr("Nothing recorded");
}

/// Empty: the whole period is known.
QString ServiceHistory::unknownText(const Timeline &timeline) const
{
    const HistorySpan &span = timeline.span;
    const auto isObserved = [](const Timeline::Column &each) { return each.when.isExact(); };
    const bool hasGap = !std::all_of(std::ranges::find_if(timeline.columns, isObserved),
                                     timeline.columns.end(), isObserved);
    const History &history = m_session.history();
    const auto isOwn = [this](RegistryId registry) {
        return m_service && registry == m_service->registry;
    };
    return !history.isSettled()                 ? tr("Reading past events from etcd...")
           : !history.problems(isOwn).isEmpty() ? tr("Events may be missing")
           : span.recordedSince.isValid() && !hasGap
               ? tr("Not observed before %1").arg(briefTimeText(span.recordedSince))
           : span.isIncomplete() || hasGap ? tr("Partly not observed")
                                           : QString();
}

void ServiceHistory::showRows()
{
    constexpr qsizetype maxRows = 200;
    QList<IncidentRow> rows;
    for (qsizetype i = 0; i < std::min(m_summaries.size(), maxRows); ++i)
        rows += IncidentRow::of(m_summaries.at(i));
    if (const qsizetype rest = m_summaries.size() - maxRows; rest > 0)
        rows += IncidentRow{.style = IncidentRow::Style::Wide,
                            .title = rest == 1 ? tr("1 earlier one is in History")
                                               : tr("%L1 earlier ones are in History").arg(rest)};
    m_list->setRows(rows);
    if (std::ranges::any_of(std::as_const(m_summaries), &HistorySummary::isOngoing))
        m_clock.start();
    else
        m_clock.stop();
}

void ServiceHistory::fold()
{
    m_heading->setVisible(height() >= sizeHint().height());
    // What is unknown gets a line of its own if it does not fit beside the title.
    QStringList parts{m_counts, m_unknown->text()};
    parts.removeAll(QString());
    int room = height() - m_heading->sizeHint().height() - m_unknown->sizeHint().height();
    const bool isCut = Theme::textWidth(m_summary->font(), parts.join(u" · ")) > m_summary->width();
    const bool isApart = isCut && parts.size() > 1 && room >= 0;
    if (isCut && parts.size() > 1)
        parts.last() = tr("Incomplete");
    m_summary->setText(isApart ? m_counts : parts.join(u" · "));
    m_unknown->setVisible(isApart);
    room += (isApart ? 0 : m_unknown->sizeHint().height()) - m_bar->height();
    m_bar->setVisible(!m_summaries.isEmpty() && room >= 0);
    m_list->setVisible(!m_summaries.isEmpty() && room >= Measures::rowHeight());
}

void ServiceHistory::showEvent(QShowEvent *event)
{
    QWidget::showEvent(event);
    loadSoon();
}

void ServiceHistory::resizeEvent(QResizeEvent *event)
{
    QWidget::resizeEvent(event);
    fold();
}

} // namespace EtcdRegistry
