// SPDX-License-Identifier: MIT
#include "gui/wall/wall.h"

#include "gui/style/desktop.h"
#include "gui/style/fonts.h"
#include "gui/style/measures.h"
#include "gui/style/motion.h"
#include "gui/wall/captions.h"
#include "gui/wall/wallline.h"
#include "gui/wall/walltexts.h"
#include "gui/wall/walltiles.h"
#include "gui/widgets/elidedlabel.h"
#include "gui/widgets/mnemonic.h"
#include "model/facts/statustext.h"
#include "model/session/session.h"
#include "model/session/settings.h"

#include <QBoxLayout>
#include <QCheckBox>
#include <QGridLayout>
#include <QGuiApplication>
#include <QKeyEvent>
#include <QPushButton>
#include <QScreen>

#include <algorithm>

namespace EtcdRegistry {

Wall::Wall(Session &session, Settings &settings, const QString &title, QWidget *parent)
    : QWidget(parent, Qt::Window)
    , m_session(session)
    , m_title(title)
    , m_titleLabel(new ElidedLabel(this))
    , m_cluster(new WallLine(this))
    , m_headline(new WallLine(this))
    , m_mask(new QCheckBox(tr("&Mask addresses"), this))
    , m_buttons(new QGridLayout)
    , m_tiles(new WallTiles(session, this))
    , m_captions(new Captions(this))
{
    setObjectName("wall");
    setAttribute(Qt::WA_DeleteOnClose);
    setUpLayout();
    setFocusPolicy(Qt::StrongFocus);
    setFocus(); // else the first button has it, and the space bar

    for (const JournalEntry &entry : session.journal().entries())
        m_captions->isHeartbeat(entry); // to learn which fields keep changing
    connect(&session.journal(), &JournalModel::appended, this,
            [this](const QList<JournalEntry> &entries) {
                m_captions->add(entries, RegistryTitles(m_session.services()));
            });
    for (const auto signal : {&Session::freshnessChanged, &Session::nodesChanged, &Session::ticked})
        connect(&session, signal, this, &Wall::showCluster);
    connect(&session.model(), &RegistryModel::updated, this, &Wall::showCluster);

    m_mask->setChecked(settings.masked.value());
    connect(m_mask, &QCheckBox::toggled, this, [this, &settings](bool on) {
        settings.masked.set(on);
        setMasked(on);
    });
    setMasked(m_mask->isChecked());

    setMoving(settings.flash.value());
    if (settings.flash.value())
        Motion::ask(this, [this](bool isReduced) { setMoving(!isReduced); });
}

void Wall::setUpLayout()
{
    m_titleLabel->setTextFormat(Qt::PlainText);
    m_cluster->setObjectName("wallTotals");
    m_headline->setObjectName("wallHeadline");
    m_headline->setWordWrap(true);
    auto *leave = new QPushButton(tr("E&xit full screen"), this);
    leave->setToolTip(tr("Escape"));
    connect(leave, &QPushButton::clicked, this, &QWidget::close);

    auto *head = new QHBoxLayout;
    head->addWidget(m_titleLabel, 1);
    head->addWidget(m_cluster);
    auto *foot = new QHBoxLayout;
    foot->addWidget(m_captions, 1);
    foot->addLayout(m_buttons);
    for (QWidget *button : std::initializer_list<QWidget *>{m_mask, leave}) {
        button->setFocusPolicy(Qt::TabFocus);
        foot->addWidget(button);
    }
    auto *layout = new QVBoxLayout(this);
    layout->addLayout(head);
    layout->addWidget(m_headline);
    layout->addWidget(m_tiles, 1);
    layout->addLayout(foot);
}

void Wall::addButton(QPushButton *button, Qt::Key key)
{
    constexpr int columns = 2; // more would leave the captions no room
    m_buttons->addWidget(button, m_buttons->count() / columns, m_buttons->count() % columns);
    button->setFocusPolicy(Qt::TabFocus);
    button->setToolTip(QKeySequence(key).toString(QKeySequence::NativeText));
    connect(button, &QPushButton::clicked, this,
            [this, button] { m_captions->note(withoutMnemonic(button->text())); });
    addAction(button->text(), button, &QPushButton::animateClick)->setShortcut(key);
}

void Wall::present()
{
    const QScreen *own = parentWidget()->screen();
    const QList<QScreen *> screens = QGuiApplication::screens();
    const auto other = std::ranges::find_if(screens, [own](QScreen *each) { return each != own; });
    setGeometry((other == screens.end() ? own : *other)->geometry());
    showFullScreen();
    activateWindow();
}

void Wall::setMasked(bool isMasked)
{
    QString title = m_title;
    if (isMasked) {
        for (const QUrl &node : m_session.connection().endpoints)
            title.replace(node.authority(), tr("cluster"));
        if (m_session.connection().usesKubernetes())
            title.replace(m_session.connection().kubeName(), tr("cluster"));
        title = withoutAddresses(title);
    }
    setWindowTitle(title);
    m_titleLabel->setText(title);
    m_tiles->setMasked(isMasked);
    m_captions->setMasked(isMasked);
    showCluster();
}

void Wall::setMoving(bool isMoving)
{
    m_tiles->setMoving(isMoving);
    m_captions->setMoving(isMoving);
}

void Wall::showCluster()
{
    const StatusText told =
        farText(m_session.status(), m_session.nodes(), m_session.isPaused(),
                m_session.waitingChanges(), Session::Clock::now(), m_session.usesBothApis());
    const int services = int(m_session.services().size());
    QStringList totals{services == 1 ? tr("1 service") : tr("%Ln services", nullptr, services),
                       instancesText(m_session.counts().total()),
                       nodeCountText(m_session.memberSurvey().followedNodes())};
    if (told.sign == InstanceState::Alive && !m_session.knowsPast())
        totals = {pastLoadingText()};
    else if (told.sign == InstanceState::Expiring)
        totals = {told.text};
    // No green sign: above an outage it would read as the state of the services.
    const bool isWarning = told.sign == InstanceState::Late || told.sign == InstanceState::Expiring;
    m_cluster->setUrgent(isWarning);
    m_cluster->setForegroundRole(isWarning ? QPalette::WindowText : QPalette::PlaceholderText);
    m_cluster->say(isWarning ? told.sign : std::nullopt, totals.join(u" · "));
    const WallHeadline headline =
        told.sign == InstanceState::Broken || told.sign == InstanceState::Paused
            ? WallHeadline{told.sign, told.text}
            : headlineText(*m_session.update(), isCurrentAndComplete(m_session),
                           m_mask->isChecked());
    m_headline->say(headline.sign, headline.text, headline.brief);
    m_headline->setUrgent(headline.sign != InstanceState::Alive);
    m_headline->setFixedHeight(m_headline->sizeHint().height());
}

bool Wall::event(QEvent *event)
{
    if (event->type() == QEvent::Show)
        m_screenAwake = Desktop::keepScreenAwake(tr("Showing services in full screen"));
    else if (event->type() == QEvent::Hide)
        m_screenAwake.reset();
    else if (event->type() == QEvent::Resize || event->type() == QEvent::StyleChange)
        fitFonts(); // a new style sheet resets them
    return QWidget::event(event);
}

void Wall::fitFonts()
{
    QFont font = Theme::farFont(size());
    const int em = font.pixelSize();
    font.setPixelSize(std::max(em * 2 / 3, Measures::units(12)));
    for (const auto lines = m_captions->findChildren<WallLine *>(); WallLine * line : lines)
        line->setFont(font);
    m_cluster->setFont(font);
    font.setPixelSize(em * 11 / 10);
    font.setWeight(QFont::DemiBold);
    m_titleLabel->setFont(font);
    m_headline->setFont(font);
    layout()->setContentsMargins(em * 5 / 4, em * 3 / 4, em * 5 / 4, em / 2);
    layout()->setSpacing(em / 2);
    layout()->activate(); // the headline's height depends on its width
    showCluster();
}

void Wall::keyPressEvent(QKeyEvent *event)
{
    switch (event->key()) {
    case Qt::Key_Escape:
        close();
        break;
    case Qt::Key_M:
        m_mask->toggle();
        break;
    case Qt::Key_PageDown:
    case Qt::Key_Right:
    case Qt::Key_Space:
        m_tiles->turn(1);
        break;
    case Qt::Key_PageUp:
    case Qt::Key_Left:
        m_tiles->turn(-1);
        break;
    default:
        QWidget::keyPressEvent(event);
    }
}

} // namespace EtcdRegistry
