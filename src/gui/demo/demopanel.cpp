// SPDX-License-Identifier: MIT
#include "gui/demo/demopanel.h"

#include "demo/demosession.h"
#include "gui/demo/demoedits.h"
#include "gui/demo/effectbutton.h"
#include "gui/demo/sightings.h"
#include "gui/style/fonts.h"
#include "gui/style/measures.h"
#include "gui/widgets/elidedlabel.h"
#include "gui/widgets/scrollview.h"
#include "gui/widgets/signlabel.h"
#include "model/rows/servicestate.h"
#include "model/session/session.h"

#include <QEvent>
#include <QLabel>
#include <QToolButton>
#include <QVBoxLayout>

#include <algorithm>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;
using Light = EffectButton::Light;

namespace {

QString groupName(DemoEffect::Group group)
{
    switch (group) {
    case DemoEffect::Group::Services:
        return DemoPanel::tr("Services");
    case DemoEffect::Group::Documents:
        return DemoPanel::tr("Documents");
    case DemoEffect::Group::Nodes:
        return DemoPanel::tr("Nodes");
    }
    Q_UNREACHABLE();
}

QFont strong(QFont font)
{
    font.setWeight(QFont::DemiBold);
    return font;
}

} // namespace

DemoPanel::DemoPanel(DemoSession &demo, Session &session, QWidget *parent)
    : QWidget(parent)
    , m_demo(demo)
    , m_session(session)
    , m_sightings(new Sightings(session, this))
    , m_effects(new QWidget)
    , m_title(new ElidedLabel)
    , m_watch(new SignLabel)
    , m_putRight(new QPushButton(tr("Rese&t demo")))
{
    setObjectName(u"demoPanel"_s);
    m_watch->setObjectName(u"demoWatch"_s);
    setAccessibleName(tr("Demo simulations"));
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins({});
    layout->setSpacing(0);
    layout->addWidget(makeEffects(), 1);
    layout->addWidget(makeFoot());
    layout->insertWidget(0, makeHeading()); // by Tab its button is the last one
    tell(nullptr);

    connect(&demo, &DemoSession::performed, this, &DemoPanel::begin);
    performDemoEdits(demo, session, this);
    connect(&demo, &DemoSession::noted, this, [this](const QString &message) {
        setPuttingRight(false);
        if (m_begun && m_begun->light() == Light::Waiting) // it may be seen nevertheless
            m_begun->setLight(Light::Off);
        note(m_begun, message, InstanceState::Late);
    });
    connect(&demo, &DemoSession::righted, this, [this] {
        setPuttingRight(true); // until it is seen here, too
        m_isRight = true;
        showProgress();
    });
    connect(&demo, &DemoSession::failed, this, [this] { setEnabled(false); });
    connect(m_sightings, &Sightings::seen, this,
            [this](const QString &effect) { m_buttons[effect]->setLight(Light::Seen); });
    connect(&session, &Session::updated, this, &DemoPanel::showProgress);
    connect(&session, &Session::updated, this, &DemoPanel::dismissRemoved);
    connect(&session, &Session::nodesChanged, this, &DemoPanel::showProgress);
}

QWidget *DemoPanel::makeHeading()
{
    auto *heading = new QWidget;
    heading->setObjectName(u"heading"_s);
    heading->setAttribute(Qt::WA_StyledBackground);
    heading->setFixedHeight(Measures::headingHeight());
    auto *title = new QLabel(tr("Simulate"));
    title->setFont(strong(title->font()));
    auto *close = new QToolButton;
    close->setObjectName(u"closeDemoPanel"_s);
    close->setText(u"×"_s);
    close->setAccessibleName(tr("Hide the demo panel"));
    close->setToolTip(tr("Hide this panel. Reopen it from the View menu."));
    close->setFocusPolicy(Qt::TabFocus);
    connect(close, &QToolButton::clicked, this, &DemoPanel::closeRequested);
    auto *row = new QHBoxLayout(heading);
    row->setContentsMargins(Measures::cellPadding(), 0, Measures::narrowGap(), 0);
    row->addWidget(title, 1);
    row->addWidget(close);
    return heading;
}

QWidget *DemoPanel::makeEffects()
{
    auto *layout = new QVBoxLayout(m_effects);
    layout->setContentsMargins(Measures::cellPadding(), Measures::smallGap(),
                               Measures::cellPadding(), Measures::smallGap());
    layout->setSpacing(Measures::hairGap());
    auto *tour = new QPushButton(tr("Take the guided tour"));
    connect(tour, &QPushButton::clicked, this, &DemoPanel::tourRequested);
    layout->addWidget(tour);
    setFocusProxy(tour);
    layout->addSpacing(Measures::smallGap());
    std::optional<DemoEffect::Group> group;
    const QList<DemoEffect> effects = m_demo.effects();
    for (const DemoEffect &effect : effects) {
        if (effect.title.isEmpty())
            continue;
        if (group != effect.group) {
            auto *caption = new QLabel(groupName(effect.group));
            caption->setFont(Theme::smallFont(strong(caption->font())));
            caption->setForegroundRole(QPalette::PlaceholderText);
            if (group)
                layout->addSpacing(Measures::smallGap());
            layout->addWidget(caption);
            group = effect.group;
        }
        auto *button = new EffectButton(effect);
        button->installEventFilter(this);
        connect(button, &QPushButton::clicked, this, [this, button] {
            const DemoEffect &effect = button->effect();
            if (effect.group != DemoEffect::Group::Nodes)
                Q_EMIT serviceRequested(effect.nameSpace, effect.service);
            m_demo.perform(effect.id);
        });
        m_buttons.insert(effect.id, button);
        layout->addWidget(button);
    }
    layout->addStretch();
    auto *view = new ScrollView(m_effects, 30);
    view->setFocusPolicy(Qt::NoFocus); // it follows the buttons
    return view;
}

QWidget *DemoPanel::makeFoot()
{
    auto *foot = new QWidget;
    m_title->setFont(strong(m_title->font()));
    m_watch->setAlignment(Qt::AlignTop);
    m_putRight->setObjectName(u"demo-put-right"_s);
    connect(m_putRight, &QPushButton::clicked, this, &DemoPanel::putRight);
    auto *layout = new QVBoxLayout(foot);
    layout->setContentsMargins(Measures::cellPadding(), Measures::gap(), Measures::cellPadding(),
                               Measures::gap());
    layout->setSpacing(Measures::smallGap());
    layout->addWidget(m_title);
    layout->addWidget(m_watch);
    layout->addWidget(m_putRight);
    return foot;
}

/// Keeps room for the longest sentence, so that nothing moves while the pointer does.
void DemoPanel::resizeEvent(QResizeEvent *)
{
    const QRect room(0, 0, width() - 2 * Measures::cellPadding(), QWIDGETSIZE_MAX);
    int height = 0;
    for (const EffectButton *button : std::as_const(m_buttons)) {
        const QString &watch = button->effect().watch;
        height =
            std::max(height, fontMetrics().boundingRect(room, Qt::TextWordWrap, watch).height());
    }
    m_watch->setFixedHeight(height);
}

/// Tells about the button under the pointer, or else about the one that was chosen last.
bool DemoPanel::eventFilter(QObject *watched, QEvent *event)
{
    auto *button = qobject_cast<EffectButton *>(watched);
    if (event->type() == QEvent::FocusIn)
        note(button, {});
    else if (event->type() == QEvent::Enter)
        tell(button);
    else if (event->type() == QEvent::Leave)
        tell(m_chosen);
    return QWidget::eventFilter(watched, event);
}

void DemoPanel::begin(const QString &effect)
{
    m_resetEcho = {};
    EffectButton *button = m_buttons.value(effect);
    if (!button)
        return;
    if (!std::exchange(m_isTouched, true))
        m_firstRows = m_session.rows().size();
    m_begun = button;
    button->setLight(Light::Waiting);
    m_sightings->expect(button->effect());
    note(button, {});
}

void DemoPanel::note(const EffectButton *button, const QString &note,
                     std::optional<InstanceState> sign)
{
    m_chosen = button;
    m_note = note;
    m_noteSign = sign;
    tell(button);
}

void DemoPanel::tell(const EffectButton *button)
{
    const bool isNoted = button == m_chosen && !m_note.isEmpty();
    m_title->setText(button ? button->effect().title : tr("What to watch"));
    m_watch->setSign(isNoted ? m_noteSign : std::nullopt);
    m_watch->setText(isNoted  ? m_note
                     : button ? button->effect().watch
                              : tr("Hover over a button to see what it does. Its indicator lights "
                                   "up when the effect is observed."));
}

// ---- putting everything right

void DemoPanel::putRight()
{
    setPuttingRight(true);
    showProgress();
    m_demo.putRight();
}

void DemoPanel::setPuttingRight(bool isPuttingRight)
{
    m_isPuttingRight = isPuttingRight;
    m_isRight = false;
    m_effects->setEnabled(!isPuttingRight);
    m_putRight->setEnabled(!isPuttingRight);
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
    note(nullptr, tr("%1 of %2 nodes reachable. %3 instances, initially %4.")
                      .arg(answering)
                      .arg(nodes.size())
                      .arg(rows)
                      .arg(m_isTouched ? m_firstRows : rows));
}

/// Services that a reset has removed are not down.
void DemoPanel::dismissRemoved()
{
    if (m_resetEcho.hasExpired())
        return;
    for (const ServiceCounts &service : m_session.services()) {
        if (service.counts.total() == 0 || canDismiss(service))
            m_session.forget(service.id());
    }
}

void DemoPanel::beginAgain()
{
    m_resetEcho.setRemainingTime(std::chrono::seconds(5));
    dismissRemoved();
    setPuttingRight(false);
    m_isTouched = false;
    m_begun = nullptr;
    m_sightings->forget();
    for (EffectButton *button : std::as_const(m_buttons))
        button->setLight(Light::Off);
    note(nullptr, tr("The demo has been reset."));
}

} // namespace EtcdRegistry
