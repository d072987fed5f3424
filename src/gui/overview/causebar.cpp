// SPDX-License-Identifier: MIT
#include "gui/overview/causebar.h"

#include "gui/overview/changesdialog.h"
#include "gui/style/measures.h"
#include "gui/widgets/noticebar.h"
#include "model/session/session.h"
#include "model/session/sessionedits.h"

#include <QBoxLayout>
#include <QLabel>
#include <QPushButton>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

CauseBar::CauseBar(Session &session, Lines lines, QWidget *parent)
    : QWidget(parent)
    , m_session(session)
{
    Measures::withoutGaps(new QVBoxLayout(this));
    constexpr qsizetype maxCauses = 3;
    for (qsizetype i = 0; i < maxCauses && lines == Lines::All; ++i) {
        const Line line = m_lines.emplaceBack(addLine(u"cause"_s, tr("Show"), tr("Dismiss")));
        connect(line.show, &QPushButton::clicked, this,
                [this, i] { Q_EMIT opened(m_session.update()->causes.value(i)); });
        connect(line.answer, &QPushButton::clicked, this, [this, i] {
            const Cause cause = m_session.update()->causes.value(i);
            m_session.answer(cause.down + cause.degraded, {}, cause.members);
        });
    }
    m_changes = addLine(u"changesLine"_s, tr("Review..."), tr("Undo"));
    connect(m_changes.show, &QPushButton::clicked, this,
            [this] { (new ChangesDialog(m_session, this))->open(); });
    connect(m_changes.answer, &QPushButton::clicked, &session, &Session::undoAnswer);
    connect(&session.edits().undoStack(), &UndoStack::changed, this, &CauseBar::refresh);
    m_undoOffer.setSingleShot(true);
    connect(&m_undoOffer, &QTimer::timeout, this, &CauseBar::refresh);
    connect(&session, &Session::answered, this, [this](bool isUndone) {
        isUndone ? m_undoOffer.stop() : m_undoOffer.start(std::chrono::seconds(15));
        refresh();
    });
    connect(&session, &Session::updated, this, &CauseBar::refresh);
    refresh();
}

CauseBar::Line CauseBar::addLine(const QString &name, const QString &show, const QString &answer)
{
    auto *bar = new NoticeBar;
    bar->findChild<QLabel *>()->setObjectName(name);
    layout()->addWidget(bar);
    return {bar, bar->addButton(show), bar->addButton(answer)};
}

void CauseBar::refresh()
{
    const QList<Cause> &causes = m_session.update()->causes;
    for (qsizetype i = 0; i < std::ssize(m_lines); ++i) {
        const Line &line = m_lines.at(i);
        const bool isShown = i < causes.size() && causes[i].isConfirmed;
        line.bar->setState(isShown ? causes[i].text() : QString());
        if (isShown) {
            line.bar->setSign(causes[i].down.isEmpty() ? InstanceState::Late : InstanceState::Down);
            line.answer->setEnabled(
                std::ranges::any_of(causes[i].members, [](const Lifetime &each) {
                    return each.exit != Exit::Running;
                }));
        }
    }
    const QString changes = ChangesDialog::summary(*m_session.update());
    m_changes.bar->setState(
        changes.isEmpty() && m_undoOffer.isActive() ? tr("Your answer is stored.") : changes);
    m_changes.bar->setSign(
        m_session.counts().questions > 0 ? std::optional(InstanceState::Unchecked) : std::nullopt);
    m_changes.show->setVisible(!changes.isEmpty());
    m_changes.answer->setVisible(m_undoOffer.isActive() && m_session.canUndoAnswer());
}

} // namespace EtcdRegistry
