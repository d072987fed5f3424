// SPDX-License-Identifier: MIT
#include "gui/demo/demopanel.h"

#include "demo/demosession.h"
#include "gui/demo/demoedits.h"
#include "gui/demo/sightings.h"
#include "gui/style/fonts.h"
#include "gui/style/measures.h"
#include "gui/widgets/signlabel.h"
#include "model/rows/servicestate.h"
#include "model/session/session.h"
#include "registryaccess.h"

#include <QActionGroup>
#include <QBoxLayout>
#include <QMenu>
#include <QPushButton>
#include <QToolButton>

#include <algorithm>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

DemoPanel::DemoPanel(DemoSession &demo, Session &session, QWidget *parent)
    : QWidget(parent)
    , m_demo(demo)
    , m_session(session)
    , m_sightings(new Sightings(session, this))
    , m_group(new QActionGroup(this))
    , m_watch(new SignLabel)
{
    setObjectName(u"demoPanel"_s);
    setAttribute(Qt::WA_StyledBackground);
    setAccessibleName(tr("Demo simulations"));
    makeActions();
    makeRow();
    note(tr("Press a button to simulate an incident."));

    connect(&demo, &DemoSession::performed, this, &DemoPanel::begin);
    performDemoEdits(demo, session, this);
    connect(&demo, &DemoSession::noted, this, [this](const QString &message) {
        setPuttingRight(false);
        if (light(m_begun.id) == Light::Waiting) // it may be seen nevertheless
            m_lights.insert(m_begun.id, Light::Off);
        note(message, InstanceState::Late);
    });
    connect(&demo, &DemoSession::righted, this, [this] {
        setPuttingRight(true); // until it is seen here, too
        m_isRight = true;
        showProgress();
    });
    connect(&demo, &DemoSession::failed, this, [this] {
        m_group->setEnabled(false);
        setEnabled(false);
    });
    connect(m_sightings, &Sightings::seen, this,
            [this](const QString &effect) { setLight(effect, Light::Seen); });
    connect(&session.model(), &RegistryModel::updated, this, &DemoPanel::showProgress);
    connect(&session.model(), &RegistryModel::updated, this, &DemoPanel::dismissRemoved);
    connect(&session, &Session::nodesChanged, this, &DemoPanel::showProgress);
}

void DemoPanel::makeActions()
{
    auto group = DemoEffect::Group::Services;
    const QList<DemoEffect> effects = m_demo.effects();
    for (const DemoEffect &effect : effects) {
        if (effect.title.isEmpty())
            continue;
        if (std::exchange(group, effect.group) != effect.group)
            addAction(QString())->setSeparator(true);
        QAction *perform = addAction(effect.title, this, [this, effect] {
            if (effect.group != DemoEffect::Group::Nodes)
                Q_EMIT serviceRequested(effect.nameSpace, effect.service);
            m_demo.perform(effect.id);
        });
        perform->setToolTip(effect.watch);
        m_actions.insert(effect.id, m_group->addAction(perform));
    }
    addAction(QString())->setSeparator(true);
    QAction *reset = addAction(tr("Rese&t demo"), this, [this] {
        setPuttingRight(true);
        showProgress();
        m_demo.putRight();
    });
    reset->setToolTip(tr("Restore all nodes and sample services."));
    m_actions.insert(u"put-right"_s, m_group->addAction(reset));
}

QPushButton *DemoPanel::makeButton(const QString &id) const
{
    const QAction *source = action(id);
    auto *button = new QPushButton(source->text());
    button->setObjectName("demo-"_L1 + id);
    button->setToolTip(source->toolTip());
    button->setEnabled(source->isEnabled());
    connect(source, &QAction::enabledChanged, button, &QWidget::setEnabled);
    connect(button, &QPushButton::clicked, source, &QAction::trigger);
    return button;
}

void DemoPanel::makeRow()
{
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred); // see resizeEvent()
    auto *row = new QHBoxLayout(this);
    row->setContentsMargins(Measures::cellPadding(), Measures::hairGap(), Measures::narrowGap(),
                            Measures::hairGap());
    row->setSpacing(Measures::smallGap());
    const auto add = [row](QWidget *button) {
        button->setProperty("small", true);
        button->setFocusPolicy(Qt::TabFocus);
        row->addWidget(button);
        return button;
    };
    auto *more = new QPushButton(tr("Simulate"));
    more->setObjectName(u"demoMore"_s);
    more->setMenu(new QMenu(more));
    more->menu()->setToolTipsVisible(true);
    more->menu()->addActions(actions());
    setFocusProxy(add(more)); // Tab would skip any button before it
    for (const QString &id : {u"kill-host"_s, u"kill-leader"_s, u"crash-loop"_s}) {
        if (action(id))
            m_optional += add(makeButton(id));
    }
    add(makeButton(u"put-right"_s));

    m_watch->setObjectName(u"demoWatch"_s);
    m_watch->setFont(Theme::smallFont(font()));
    row->addStrut(2 * m_watch->fontMetrics().lineSpacing()); // a second line moves nothing
    row->addSpacing(Measures::smallGap());
    row->addWidget(m_watch, 1);

    auto *tour = new QPushButton(tr("Guided tour"));
    connect(tour, &QPushButton::clicked, this, &DemoPanel::tourRequested);
    m_optional += add(tour);
    auto *close = new QToolButton;
    close->setObjectName(u"closeDemoPanel"_s);
    close->setText(u"×"_s);
    close->setAccessibleName(tr("Hide the demo panel"));
    close->setToolTip(tr("Hide this panel. Reopen it from the View menu."));
    connect(close, &QToolButton::clicked, this, &DemoPanel::closeRequested);
    add(close);
}

/// Hides the buttons that would leave the sentence no room. The menus have them all.
void DemoPanel::resizeEvent(QResizeEvent *)
{
    constexpr int reservedCharacters = 80; // for the sentence and the permanent buttons
    int room = width() - Measures::characters(reservedCharacters);
    for (QWidget *button : std::as_const(m_optional)) {
        room -= button->sizeHint().width();
        button->setVisible(room >= 0);
    }
}

void DemoPanel::begin(const QString &effect)
{
    m_resetEcho = {};
    if (!action(effect))
        return;
    if (m_lights.isEmpty())
        m_firstRows = m_session.rows().size();
    const QList<DemoEffect> effects = m_demo.effects();
    m_begun = *std::ranges::find(effects, effect, &DemoEffect::id);
    m_sightings->expect(m_begun);
    setLight(effect, Light::Waiting);
    if (m_begun.group != DemoEffect::Group::Nodes)
        return;
    // The session's regular poll would show an election up to 5 s late.
    for (auto delay = 300ms; delay < 5s; delay += 300ms)
        QTimer::singleShot(delay, this, [this, effect] {
            if (light(effect) == Light::Waiting)
                RegistryAccess::pollNodes(m_session.registry());
        });
}

void DemoPanel::setLight(const QString &effect, Light light)
{
    m_lights.insert(effect, light);
    if (effect != m_begun.id || m_isPuttingRight)
        return;
    const bool isSeen = light == Light::Seen;
    note(m_begun.watch, isSeen ? InstanceState::Alive : InstanceState::Unchecked);
    m_watch->setToolTip(isSeen ? tr("effect observed") : tr("waiting for the effect"));
}

void DemoPanel::note(const QString &text, std::optional<InstanceState> sign)
{
    m_watch->setSign(sign);
    m_watch->setText(text);
    m_watch->setToolTip({});
}

// ---- putting everything right

void DemoPanel::setPuttingRight(bool isPuttingRight)
{
    m_isPuttingRight = isPuttingRight;
    m_isRight = false;
    m_group->setEnabled(!isPuttingRight);
}

void DemoPanel::showProgress()
{
    if (!m_isPuttingRight)
        return;
    const QList<Node> &nodes = m_session.nodes();
    const auto answering = std::ranges::count_if(nodes, &Node::reachable);
    if (m_isRight && answering == nodes.size())
        return beginAgain();
    const auto rows = m_session.rows().size();
    note(tr("%1 of %2 nodes reachable. %3 instances, initially %4.")
             .arg(answering)
             .arg(nodes.size())
             .arg(rows)
             .arg(m_lights.isEmpty() ? rows : m_firstRows));
}

/// Services that a reset has removed are not down.
void DemoPanel::dismissRemoved()
{
    if (m_resetEcho.hasExpired())
        return;
    const QList<ServiceCounts> services = m_session.services() + m_session.update()->unlisted;
    for (const ServiceCounts &service : services) {
        if (service.counts.total() == 0 || canDismiss(service))
            m_session.health().forget(service.id());
    }
    QSet<QString> keys;
    for (const Row &row : m_session.rows())
        keys.insert(row.instance->key());
    // A paused or reconnecting view can be any time behind the cluster.
    if (m_resetEcho.isForever() && !m_session.isPaused() && m_demo.isInitial(keys)) {
        m_resetEcho.setRemainingTime(std::chrono::seconds(5));
        Q_EMIT restored();
    }
}

void DemoPanel::beginAgain()
{
    m_resetEcho = QDeadlineTimer::Forever;
    dismissRemoved();
    setPuttingRight(false);
    m_sightings->forget();
    m_lights.clear();
    note(tr("The demo has been reset."));
}

} // namespace EtcdRegistry
