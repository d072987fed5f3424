// SPDX-License-Identifier: MIT
#include "gui/overview/causebar.h"

#include "gui/style/measures.h"
#include "gui/widgets/signlabel.h"
#include "model/session/session.h"

#include <QBoxLayout>
#include <QPushButton>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

CauseBar::CauseBar(Session &session, QWidget *parent)
    : QWidget(parent)
    , m_session(session)
{
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins({});
    layout->setSpacing(0);
    for (qsizetype i = 0; i < std::ssize(m_lines); ++i) {
        const Line line =
            m_lines.at(i) = {new QFrame, new SignLabel, new QPushButton(tr("Dismiss"))};
        line.frame->setObjectName(u"notice"_s);
        line.text->setObjectName(u"cause"_s);
        auto *show = new QPushButton(tr("Show"));
        auto *row = new QHBoxLayout(line.frame);
        row->setContentsMargins(Measures::wideGap(), Measures::smallGap(), Measures::cellPadding(),
                                Measures::smallGap());
        row->setSpacing(Measures::gap());
        row->addWidget(line.text, 1, Qt::AlignVCenter);
        row->addWidget(show);
        row->addWidget(line.dismiss);
        layout->addWidget(line.frame);
        connect(show, &QPushButton::clicked, this,
                [this, i] { Q_EMIT opened(m_session.update()->causes.value(i)); });
        connect(line.dismiss, &QPushButton::clicked, this, [this, i] {
            const Cause cause = m_session.update()->causes.value(i);
            for (const QList<ServiceId> services = cause.down + cause.degraded;
                 const ServiceId &service : services)
                m_session.dismiss(service, cause.members);
        });
    }
    connect(&session, &Session::updated, this, &CauseBar::refresh);
    refresh();
}

void CauseBar::refresh()
{
    const QList<Cause> &causes = m_session.update()->causes;
    for (qsizetype i = 0; i < std::ssize(m_lines); ++i) {
        const Line &line = m_lines.at(i);
        line.frame->setVisible(i < causes.size());
        line.text->setText(i < causes.size() ? causes[i].text() : QString());
        if (i < causes.size()) {
            line.text->setSign(causes[i].down.isEmpty() ? InstanceState::Late
                                                        : InstanceState::Down);
            line.dismiss->setEnabled(std::ranges::any_of(causes[i].members, &Lifetime::hasFailed));
        }
    }
}

} // namespace EtcdRegistry
