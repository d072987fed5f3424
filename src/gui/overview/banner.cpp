// SPDX-License-Identifier: MIT
#include "gui/overview/banner.h"

#include "cluster/deniedkeys.h"
#include "gui/style/measures.h"
#include "gui/widgets/announce.h"
#include "gui/widgets/noticebar.h"
#include "model/facts/statustext.h"
#include "model/health/incidents.h"
#include "model/session/session.h"

#include <QBoxLayout>
#include <QLabel>
#include <QPushButton>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

/// A question needs an answer instead, and a late instance has no story yet.
static bool hasAlarmingIncident(const RowsUpdate &update, const ServiceId &service)
{
    if (const ServiceCounts *own = findService(update.services, service);
        own && (conditionsOf(*own) || own->reasons.testFlag(Reason::NoLeader)))
        return true;
    return std::ranges::any_of(update.incidents, [&service](const Cause &each) {
        return each.isConfirmed && (each.down.contains(service) || each.degraded.contains(service))
               && std::ranges::count(each.members, Exit::Running, &Lifetime::exit)
                      < each.members.size();
    });
}

Banner::Banner(Session &session, QWidget *parent)
    : QWidget(parent)
    , m_session(session)
    , m_bar(new NoticeBar)
    , m_more(m_bar->addButton({}))
    , m_show(m_bar->addButton(tr("Show")))
    , m_retry(m_bar->addButton(tr("Retry no&w")))
    , m_signIn(m_bar->addButton(tr("Sign in...")))
    , m_fallbacks(new QWidget)
{
    m_bar->findChild<QLabel *>()->setObjectName(u"cause"_s);
    m_more->setProperty("link", true);
    m_show->setShortcut(QKeySequence(u"Alt+Shift+S"_s));
    connect(m_show, &QPushButton::clicked, this, [this] {
        if (m_isAboutCluster)
            Q_EMIT nodesRequested();
        else if (hasAlarmingIncident(*m_session.update(), m_subjects.value(0)))
            Q_EMIT storyRequested(m_subjects);
        else
            Q_EMIT showRequested(m_subjects);
    });
    connect(m_retry, &QPushButton::clicked, &session, &Session::refresh);
    connect(m_signIn, &QPushButton::clicked, this, &Banner::signInRequested);
    connect(m_more, &QPushButton::clicked, this, [this] { Q_EMIT showRequested({}); });
    Measures::withoutGaps(new QVBoxLayout(this))->addWidget(m_bar);
    layout()->addWidget(m_fallbacks);
    Measures::withoutGaps(new QVBoxLayout(m_fallbacks));
    connect(&session.model(), &RegistryModel::updated, this, &Banner::refresh);
    for (const auto changed : {&Session::freshnessChanged, &Session::nodesChanged})
        connect(&session, changed, this, &Banner::refresh);
    connect(&session, &Session::silenceChanged, this, &Banner::refresh);
    refresh();
}

void Banner::setScope(const Scope &scope)
{
    m_scope = scope;
    if (m_counts.total() > 1) // another one may lead now
        refresh();
}

void Banner::setCounts(const ProblemCounts &counts)
{
    m_counts = counts;
    refresh();
}

void Banner::setFallbacks(const QWidgetList &notices)
{
    for (QWidget *notice : notices)
        m_fallbacks->layout()->addWidget(notice);
}

void Banner::refresh()
{
    const Headline headline =
        headlineOf(*m_session.update(), m_scope.serviceId(),
                   troubleOf(m_session.status(), m_session.nodes(), Session::Clock::now(),
                             m_session.usesBothApis()));
    using enum InstanceState;
    constexpr std::array<std::optional<InstanceState>, 5> signs{std::nullopt, std::nullopt,
                                                                Question, Late, Down};
    const bool isNews = std::exchange(m_subjects, headline.services) != headline.services
                        || m_isAboutCluster != headline.isAboutCluster;
    const std::optional<InstanceState> sign = signs.at(size_t(headline.level));
    m_bar->setSign(headline.isAboutCluster && sign == Down ? Broken : sign);
    m_bar->setState(headline.text);
    if (isNews && !headline.text.isEmpty())
        announce(*m_bar->findChild<QLabel *>());
    const int others = m_counts.total() - (headline.level > Headline::Level::Note ? 1 : 0);
    m_more->setText(tr("%L1 more").arg(others));
    m_more->setToolTip(tr("In all: %1").arg(m_counts.text()));
    m_more->setVisible(others > 0);
    const bool isUnreachable = isNoneThere(m_session.nodes());
    const bool isRefused = !isUnreachable && needsSignIn(m_session.status().error);
    m_show->setVisible(!isUnreachable && !isRefused);
    m_signIn->setVisible(isRefused);
    m_retry->setVisible(isUnreachable);
    m_fallbacks->setVisible(headline.text.isEmpty());
    if (std::exchange(m_isAboutCluster, headline.isAboutCluster) != headline.isAboutCluster)
        Q_EMIT aboutClusterChanged();
}

} // namespace EtcdRegistry
