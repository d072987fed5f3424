// SPDX-License-Identifier: MIT
#include "gui/overview/banner.h"

#include "base/plaintext.h"
#include "base/sentence.h"
#include "gui/style/measures.h"
#include "gui/widgets/noticebar.h"
#include "model/base/timetext.h"
#include "model/rows/servicestate.h"
#include "model/session/session.h"

#include <QBoxLayout>
#include <QLabel>
#include <QPushButton>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

/// "Since 18:02:10: 2 services are gone, 1 is smaller." Empty if there is no question, and all
/// other changes were observed.
static QString changesSummary(const RowsUpdate &update)
{
    QList<ServiceCounts> changes = changesOf(update);
    changes.removeIf([&](const ServiceCounts &each) {
        return each.counts.questions == 0
               && (update.counts.questions > 0 || each.lastDeparture.isExact()
                   || each.rule < Rule::Clean || each.rule == Rule::Moved);
    });
    if (changes.isEmpty())
        return {};
    int gone = 0;
    int restarting = 0;
    EpochMs since = HealthClock::never;
    for (const ServiceCounts &each : std::as_const(changes)) {
        gone += each.inTraffic == 0 ? 1 : 0;
        restarting += each.inTraffic > 0 && each.restarts > 0 ? 1 : 0;
        since = std::min(since, each.lastDeparture.earliest);
    }
    QStringList parts;
    const auto add = [&parts](qsizetype count, const QString &one, const QString &several) {
        if (count > 0)
            parts += count == 1 ? one : several.arg(count);
    };
    add(gone, Banner::tr("1 service is gone"), Banner::tr("%L1 services are gone"));
    add(changes.size() - gone - restarting, Banner::tr("1 service is smaller"),
        Banner::tr("%L1 services are smaller"));
    add(restarting, Banner::tr("1 service is restarting"),
        Banner::tr("%L1 services are restarting"));
    QString text = since == 0
                       ? Banner::tr("%1.").arg(parts.join(Banner::tr(", ")))
                       : Banner::tr("Since %1: %2.")
                             .arg(recentTimeText(storedTime(since)), parts.join(Banner::tr(", ")));
    if (update.counts.questions == 0)
        return Banner::tr("%1 Nothing points to a failure.").arg(text);
    for (const Cause &cause : update.causes) {
        if (!cause.isConfirmed && cause.kind != Cause::Kind::Restarts)
            return Banner::tr("%1.").arg(cause.evidence()) + u' ' + text;
    }
    return text;
}

Banner::Banner(Session &session, QWidget *parent)
    : QWidget(parent)
    , m_session(session)
    , m_bar(new NoticeBar)
    , m_more(m_bar->addButton({}))
    , m_fallbacks(new QWidget)
{
    m_bar->findChild<QLabel *>()->setObjectName(u"cause"_s);
    m_more->setProperty("link", true);
    QPushButton *show = m_bar->addButton(tr("Show"));
    show->setShortcut(QKeySequence(u"Alt+Shift+S"_s));
    for (const QPushButton *button : {m_more, show})
        connect(button, &QPushButton::clicked, this, [this] { Q_EMIT showRequested(m_subjects); });
    Measures::withoutGaps(new QVBoxLayout(this))->addWidget(m_bar);
    layout()->addWidget(m_fallbacks);
    Measures::withoutGaps(new QVBoxLayout(m_fallbacks));
    connect(&session.model(), &RegistryModel::updated, this, &Banner::refresh);
    connect(&session, &Session::ticked, this, [this] {
        if (!m_scope.service.isNull()) // its text has a duration
            refresh();
    });
    refresh();
}

void Banner::setScope(const Scope &scope)
{
    m_scope = scope;
    refresh();
}

void Banner::setFallbacks(const QWidgetList &notices)
{
    for (QWidget *notice : notices)
        m_fallbacks->layout()->addWidget(notice);
}

void Banner::refresh()
{
    const RowsUpdate &update = *m_session.update();
    const ServiceCounts *open =
        m_scope.service.isNull() ? nullptr : findService(update.services, m_scope.serviceId());
    const bool hasQuestions = update.counts.questions > 0;
    qsizetype others = std::ranges::count(update.causes, true, &Cause::isConfirmed) + hasQuestions;
    QString text;
    m_subjects.clear();
    const auto cause = std::ranges::find_if(update.causes, [open](const Cause &each) {
        return open && each.isConfirmed
               && (each.down.contains(open->id()) || each.degraded.contains(open->id()));
    });
    if (cause == update.causes.end() && open && !shortageText(*open).isEmpty()) {
        text = shortageText(*open);
        if (const QString evidence = evidenceText(*open); !evidence.isEmpty())
            text += u" · "_s + evidence;
        m_bar->setSign(summarySignOf(*open));
        m_subjects = {open->id()};
        others -= isQuestion(*open) && update.counts.questions == 1;
    } else if (others > hasQuestions) {
        const Cause &worst = cause == update.causes.end() ? update.causes.constFirst() : *cause;
        text = worst.text();
        m_bar->setSign(worst.down.isEmpty() ? InstanceState::Late : InstanceState::Down);
        m_subjects = worst.down + worst.degraded;
        --others;
    } else {
        text = changesSummary(update);
        m_bar->setSign(hasQuestions ? std::optional(InstanceState::Question) : std::nullopt);
        if (const QList<ServiceCounts> changes = changesOf(update); !changes.isEmpty())
            m_subjects = {changes.constFirst().id()};
        others = 0;
    }
    m_bar->setState(text.trimmed());
    m_more->setText(tr("%L1 more").arg(others));
    m_more->setVisible(others > 0);
    m_fallbacks->setVisible(text.isEmpty());
}

} // namespace EtcdRegistry
