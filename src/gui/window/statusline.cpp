// SPDX-License-Identifier: MIT
#include "gui/window/statusline.h"

#include "base/plaintext.h"
#include "gui/style/measures.h"
#include "gui/widgets/announce.h"
#include "gui/widgets/elidedlabel.h"
#include "gui/widgets/signlabel.h"
#include "model/facts/statustext.h"
#include "model/session/session.h"

#include <QHBoxLayout>
#include <QPushButton>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

StatusLine::StatusLine(QWidget *parent)
    : QStatusBar(parent)
    , m_sign(new SignLabel)
    , m_freshness(new ElidedLabel)
    , m_message(new ElidedLabel)
    , m_retry(new QPushButton(tr("Retr&y")))
    , m_stop(new QPushButton(tr("Stop running sc&enario")))
    , m_cluster(new QLabel)
{
    setSizeGripEnabled(false);
    m_message->setObjectName(u"statusMessage"_s);
    m_message->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred); // the state comes first
    m_messageTimer.setSingleShot(true);
    m_messageTimer.callOnTimeout(this, [this] { tell({}); });
    auto *line = new QWidget;
    auto *layout = new QHBoxLayout(line);
    layout->setContentsMargins(Measures::cellPadding(), 0, Measures::cellPadding(), 0);
    layout->setSpacing(Measures::narrowGap());
    m_sign->setTextInteractionFlags(Qt::NoTextInteraction);
    m_sign->setFixedSize(Measures::signColumn(), fontMetrics().height());
    layout->addWidget(m_sign);
    layout->addWidget(m_freshness);
    for (QPushButton *button : {m_retry, m_stop}) {
        button->setProperty("link", true);
        button->hide();
        layout->addWidget(button);
    }
    layout->addSpacing(Measures::wideGap());
    layout->addWidget(m_message, 1);
    layout->addSpacing(Measures::wideGap());
    layout->addWidget(m_cluster);
    addWidget(line, 1);
    setFixedHeight(Measures::statusHeight());
    connect(m_retry, &QPushButton::clicked, this, &StatusLine::retryRequested);
    connect(m_stop, &QPushButton::clicked, this, &StatusLine::stopRequested);
}

void StatusLine::tell(const QString &message)
{
    m_message->setText(plainLine(message));
    m_cluster->setVisible(message.isEmpty());
    if (message.isEmpty())
        return;
    m_messageTimer.start(std::chrono::seconds(6));
    announce(*m_message);
}

void StatusLine::setScenarioRunning(bool isRunning)
{
    m_stop->setVisible(isRunning);
}

void StatusLine::show(Session &session)
{
    const auto now = Session::Clock::now();
    const StatusText told = statusText(session.status(), session.isPaused(), now, session.nodes());
    const bool awaitsPast = told.sign == InstanceState::Alive && !session.knowsPast();
    m_sign->setSign(awaitsPast ? InstanceState::Unchecked : told.sign);
    m_freshness->setText(awaitsPast ? pastLoadingText() : plainLine(told.text));
    // If no node is reachable, the bar above the table has the button.
    m_retry->setVisible(session.freshness() == Session::Freshness::Stale
                        && !isNoneThere(session.nodes()));
    m_cluster->setText(
        plainText(clusterText(session.status(), session.memberSurvey().followedNodes(), now,
                              session.usesBothApis()),
                  120));
}

} // namespace EtcdRegistry
