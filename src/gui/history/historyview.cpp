// SPDX-License-Identifier: MIT
#include "gui/history/historyview.h"

#include "base/plaintext.h"
#include "gui/history/incidentlist.h"
#include "gui/history/periodpicker.h"
#include "gui/keys/parts.h"
#include "gui/problems/titleline.h"
#include "gui/style/measures.h"
#include "gui/widgets/elidedlabel.h"
#include "gui/widgets/exportdialog.h"
#include "gui/widgets/noticebar.h"
#include "model/base/savefile.h"
#include "model/history/history.h"
#include "model/history/incidentreport.h"
#include "model/history/report.h"

#include <QBoxLayout>
#include <QDir>
#include <QElapsedTimer>
#include <QKeyEvent>
#include <QMessageBox>
#include <QPushButton>
#include <QSplitter>
#include <QTextBlock>
#include <QTextDocument>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

constexpr int idleReadings = 25;

HistoryView::HistoryView(History &history, std::function<QString()> clusterName, QWidget *parent)
    : QWidget(parent)
    , m_history(history)
    , m_clusterName(std::move(clusterName))
    , m_title(new TitleLine(tr("History")))
    , m_recorder(new ElidedLabel)
    , m_period(new PeriodPicker)
    , m_splitter(new QSplitter(Qt::Vertical))
    , m_incidents(new IncidentList)
    , m_story(new StoryPanel(history))
    , m_notice(new NoticeBar(this, InstanceState::Late))
{
    setBackgroundRole(QPalette::Base);
    setAutoFillBackground(true);
    setUpLayout();
    connect(m_period, &PeriodPicker::changed, this, [this] {
        restart();
        reload();
    });
    m_reloadTimer.setSingleShot(true);
    connect(&m_reloadTimer, &QTimer::timeout, this, &HistoryView::reload);
    connect(&history, &History::eventsWritten, this, [this] { reloadWithin(10); });
    for (const auto changed : {&History::statusChanged, &History::verdictChanged})
        connect(&history, changed, this, [this] { reloadWithin(2); });
    connect(&history, &History::statusChanged, this, &HistoryView::showStatus);
    connect(m_incidents, &IncidentList::summarySelected, this,
            [this] { m_story->setSubject(subject()); });
    connect(m_incidents, &IncidentList::rowsChanged, this, &HistoryView::fitList);
    connect(m_splitter, &QSplitter::splitterMoved, this, [this] { m_isSplitByUser = true; });
    connect(m_story, &StoryPanel::closeRequested, m_incidents, &IncidentList::clearSelection);
    connect(m_story, &StoryPanel::errorChanged, this, &HistoryView::showStatus);
    connect(m_story, &StoryPanel::problemsRequested, this, &HistoryView::problemsRequested);
    connect(m_story, &StoryPanel::serviceActivated, this,
            [this](const ServiceId &service) { setKept(service); });
    m_incidents->setSpan(std::make_shared<const HistorySpan>(), tr("Loading..."));
    showStatus();
}

void HistoryView::setUpLayout()
{
    auto *layout = Measures::withoutGaps(new QVBoxLayout(this));
    QBoxLayout *heading = makeControlRow();
    heading->setContentsMargins(0, 0, Measures::dialogMargin(), 0);
    layout->addLayout(heading);
    heading->addWidget(m_title, 1);
    m_recorder->setObjectName(u"historyRecorder"_s);
    m_recorder->setTextFormat(Qt::PlainText);
    m_recorder->setForegroundRole(QPalette::PlaceholderText);
    heading->addWidget(m_recorder);
    heading->addWidget(m_period);
    m_splitter->setHandleWidth(1);
    m_splitter->setChildrenCollapsible(false);
    m_splitter->addWidget(m_incidents);
    m_splitter->addWidget(m_story);
    m_splitter->setStretchFactor(1, 1);
    layout->addWidget(m_splitter, 1);
    layout->addWidget(m_notice);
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

void HistoryView::setFilter(const QString &text)
{
    if (std::exchange(m_filter, text.trimmed()) == text.trimmed())
        return;
    m_kept.reset();
    restart();
    m_reloadTimer.start(200ms);
}

void HistoryView::setKept(const ServiceId &service)
{
    Q_EMIT filterRequested(m_history.titles().placeAndName(service));
    m_kept = service;
    restart();
    reload();
}

void HistoryView::keepTo(const ServiceId &service, const QDateTime &time)
{
    m_period->include(time);
    setKept(service);
}

void HistoryView::releaseService()
{
    if (m_kept)
        Q_EMIT filterRequested({});
}

void HistoryView::selectWhenRead(const QString &id)
{
    m_wantedRow = id;
    setPage(Page::Timeline);
}

void HistoryView::showStoryOf(const QList<ServiceId> &services, const QDateTime &time)
{
    Q_EMIT filterRequested({});
    m_period->include(time);
    m_wanted = services;
    setPage(Page::Timeline);
    reload();
}

void HistoryView::showEvent(QShowEvent *event)
{
    QWidget::showEvent(event);
    reload();
}

void HistoryView::resizeEvent(QResizeEvent *event)
{
    QWidget::resizeEvent(event);
    fitList();
}

void HistoryView::focusInEvent(QFocusEvent *event)
{
    m_incidents->setFocus(event->reason());
}

void HistoryView::keyPressEvent(QKeyEvent *event)
{
    if (event->key() != Qt::Key_Escape)
        QWidget::keyPressEvent(event);
    else if (m_story->hasSelection())
        m_story->clearSelection();
    else if (m_incidents->selected())
        m_incidents->clearSelection();
    else
        Q_EMIT filterRequested({});
}

HistoryQuery HistoryView::query() const
{
    HistoryQuery query{.from = {m_period->from()},
                       .to = {m_period->to()},
                       .host = m_kept ? QString() : m_filter,
                       .foldsChanges = true,
                       .omitsOtherGaps = true};
    if (m_kept)
        query.isWanted = [kept = *m_kept](const ServiceId &service) { return service == kept; };
    else if (!m_filter.isEmpty()) // one word must not match every service by its registry's title
        query.isWanted = [text = m_filter, titles = m_history.titles()](const ServiceId &service) {
            const QString shown = titles.place(service) + placeSeparator + plainLine(service.name);
            return (text.contains(u'/') && shown.contains(text, Qt::CaseInsensitive))
                   || servicePath(service).contains(text, Qt::CaseInsensitive);
        };
    return query;
}

StoryPanel::Subject HistoryView::subject() const
{
    StoryPanel::Subject subject{.period = query(), .periodText = m_period->text()};
    if (m_span)
        subject.period.summaries = m_span->summaries;
    if (const HistorySummary *summary = m_incidents->selected())
        subject.summary = *summary;
    return subject;
}

/// For another period or filter.
void HistoryView::restart()
{
    m_request.reset();
    m_span.reset();
    m_wanted.clear();
    m_wantedRow.clear();
    m_isDeep = false;
    m_incidents->clearSelection();
    m_story->setSubject(subject());
}

/// The recorder shares the history's thread, so the pause is a multiple of the last reading's time.
void HistoryView::reloadWithin(int readings)
{
    m_urgency = std::min(m_urgency, readings);
    const std::chrono::milliseconds pause =
        m_urgency * std::max<std::chrono::milliseconds>(m_readingTime, 200ms);
    if (isVisible() && !m_request
        && (!m_reloadTimer.isActive() || m_reloadTimer.remainingTimeAsDuration() > pause))
        m_reloadTimer.start(pause);
}

void HistoryView::reload()
{
    m_reloadTimer.stop();
    if (!isVisible() || !m_history.isOpen())
        return;
    HistoryQuery summaries = query();
    summaries.maxEvents = 1;
    if (QDateTime &end = summaries.to.time; end.isValid()) // to learn how its incidents ended
        end = end.daysTo(QDateTime::currentDateTime()) > 1 ? end.addDays(1) : QDateTime();
    summaries.maxSummarized =
        m_isDeep ? HistoryQuery::deepMaxEvents : HistoryQuery::defaultMaxEvents;
    summaries.titles = m_history.titles();
    m_urgency = idleReadings;
    m_request = std::make_unique<QObject>();
    QElapsedTimer timer;
    timer.start();
    m_history.span(summaries)
        | then(m_request.get(), [this, timer](const Result<HistorySpan> &span) {
              m_readingTime = std::chrono::milliseconds(timer.elapsed());
              m_request.reset();
              showSpan(span);
              if (span && span->cutAt && !std::exchange(m_isDeep, true))
                  reload();
              else // time passes without events too
                  reloadWithin(idleReadings);
              showStatus();
          });
}

void HistoryView::showSpan(const Result<HistorySpan> &read)
{
    HistorySpan inPeriod = read ? *read : HistorySpan();
    if (const QDateTime end = m_period->to(); end.isValid()) {
        const auto isLater = [&end](const auto &each) { return each.when.earliest > end; };
        inPeriod.summaries.removeIf(isLater);
        inPeriod.gaps.removeIf(isLater);
    }
    m_span = std::make_shared<const HistorySpan>(std::move(inPeriod));
    const HistorySpan &span = *m_span;
    const bool isReadingMore = span.cutAt && !m_isDeep;
    m_readError = read ? QString() : read.error().message();
    const bool isComplete = read && m_history.isSettled() && m_history.problems().isEmpty();
    const bool isLoading = isReadingMore || !m_history.isSettled();
    m_story->setComplete(isComplete);
    m_incidents->setSpan(m_span, isLoading     ? tr("Loading...")
                                 : !isComplete ? tr("Events may be missing")
                                 : m_filter.isEmpty() || m_kept || span.isIncomplete()
                                     ? span.calmText()
                                     : tr("No incident matches the filter"));
    selectWanted();
    if (!m_wanted.isEmpty() && !isLoading)
        return setKept(ServiceId(m_wanted.constFirst()));
    m_story->refresh(subject());
}

void HistoryView::selectWanted()
{
    // A deploy that ends an incident is part of its story.
    const auto rankOf = [this](const HistorySummary &each) {
        const qint64 end = std::max(each.when.latest, each.ended.latest).toMSecsSinceEpoch();
        const auto affected =
            std::ranges::count_if(m_wanted, [&](const ServiceId &id) { return each.affects(id); });
        return std::tuple(affected > 0, each.isOngoing ? affected : 0,
                          each.isIncident ? end + inMs(1min) : end);
    };
    const QList<HistorySummary> &all = m_span->summaries;
    auto best =
        m_wantedRow.isEmpty() ? all.end() : std::ranges::find(all, m_wantedRow, &IncidentRow::idOf);
    if (best == all.end()) {
        best = std::ranges::max_element(all, {}, rankOf);
        if (m_wanted.isEmpty() || best == all.end() || !std::get<0>(rankOf(*best)))
            return;
    }
    m_wanted.clear();
    m_wantedRow.clear();
    m_incidents->select(&*best);
    m_story->setSubject(subject());
}

void HistoryView::fitList()
{
    if (m_isSplitByUser)
        return;
    const int all = height() - m_title->sizeHint().height();
    const int list = std::min(m_incidents->fittingHeight(), all * 9 / 20);
    m_splitter->setSizes({list, all - list});
}

void HistoryView::showStatus()
{
    const bool isLoading = !m_history.isSettled();
    QStringList parts{m_span ? SummaryGroups(*m_span).countsText() : QString(),
                      !m_history.isOpen() ? tr("Waiting for the cluster...")
                      : isLoading         ? tr("Reading past events from etcd...")
                      : m_span && m_span->cutAt && m_request ? tr("Loading...")
                      : !m_history.isOnDisk()                ? tr("Not kept on disk")
                                                             : QString()};
    parts.removeAll(QString());
    m_title->setSummary(parts.join(u" · "));
    m_recorder->setText(m_history.shared().text());
    m_recorder->setVisible(!m_recorder->text().isEmpty());
    QStringList problems =
        m_history.problems() + m_history.warnings() + m_history.shared().warnings();
    for (const QString &error : {m_readError, m_story->error()}) {
        if (!error.isEmpty() && !problems.contains(error))
            problems += error;
    }
    const bool mayReplay = !isLoading && !m_history.fullReplayWarning().isEmpty();
    if (mayReplay)
        problems.append(tr("Some past events were not read from etcd."));
    m_notice->setNextStep(mayReplay ? tr("Replay all events...") : QString(),
                          [this] { confirmFullReplay(); });
    m_notice->setState(problems.join(u' '));
}

void HistoryView::confirmFullReplay()
{
    auto *box = new QMessageBox(QMessageBox::NoIcon, tr("Full replay"),
                                tr("Replay all past events of %1?").arg(m_clusterName()),
                                QMessageBox::NoButton, this);
    box->setAttribute(Qt::WA_DeleteOnClose);
    box->setTextFormat(Qt::PlainText);
    box->setInformativeText(m_history.fullReplayWarning());
    const QPushButton *replay = box->addButton(tr("&Replay all events"), QMessageBox::AcceptRole);
    box->setDefaultButton(box->addButton(tr("&Cancel"), QMessageBox::RejectRole));
    connect(replay, &QPushButton::clicked, &m_history, &History::replayAll);
    box->open();
}

void HistoryView::chooseFile()
{
    chooseExport(
        this, tr("Export history"),
        {tr("Markdown (*.md)"), tr("HTML (*.html)"), tr("CSV (*.csv)"), tr("Plain text (*.txt)")},
        u"incident"_s, [this](const QString &path) { exportTo(path); });
}

static QByteArray htmlOf(const QString &markdown)
{
    QTextDocument document;
    document.setMarkdown(markdown,
                         {QTextDocument::MarkdownDialectGitHub, QTextDocument::MarkdownNoHTML});
    document.setMetaInformation(QTextDocument::DocumentTitle, document.firstBlock().text());
    return document.toHtml().toUtf8();
}

void HistoryView::exportTo(const QString &path)
{
    QString whole =
        m_period->to().isValid()
            ? m_period->text()
            : tr("%1, up to %2").arg(m_period->text(), dateTimeText(QDateTime::currentDateTime()));
    if (!m_filter.isEmpty())
        whole = tr("%1, only for %2").arg(whole, m_filter);
    auto [exported, period] = m_story->exported().value_or(std::pair(query(), whole));
    exported.foldsChanges = !isEventExport(path);
    exported.withSummaries = !isEventExport(path);
    exported.maxSummarized = HistoryQuery::deepMaxEvents;
    const auto save = [this, path, cluster = m_clusterName(),
                       period = period](const Result<HistorySpan> &span) {
        return m_exporter.run([=] {
            return !span ? span.error().message()
                   : QFileInfo(path).suffix().startsWith("htm"_L1, Qt::CaseInsensitive)
                       ? saveFile(path, htmlOf(markdownReport(*span, cluster, period)))
                       : exportHistory(path, *span, cluster, period);
        });
    };
    m_history.span(exported) | then(this, save) | then(this, [this, path](const QString &error) {
        if (error.isEmpty())
            Q_EMIT done(tr("Exported the history to %1.").arg(QDir::toNativeSeparators(path)));
        else
            m_notice->show(error, tr("Export..."), [this] { chooseFile(); });
    });
}

} // namespace EtcdRegistry
