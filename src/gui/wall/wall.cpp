// SPDX-License-Identifier: MIT
#include "gui/wall/wall.h"

#include "gui/style/fonts.h"
#include "gui/style/measures.h"
#include "gui/style/motion.h"
#include "gui/wall/captions.h"
#include "gui/wall/clickrings.h"
#include "gui/wall/wallline.h"
#include "gui/wall/walltexts.h"
#include "gui/wall/walltiles.h"
#include "gui/widgets/elidedlabel.h"
#include "model/facts/statustext.h"
#include "model/session/session.h"
#include "model/session/settings.h"

#include <QBoxLayout>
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
    , m_counts(new QLabel(this))
    , m_mask(new QPushButton(tr("&Mask addresses"), this))
    , m_tiles(new WallTiles(session, settings.worstFirst.value(), this))
    , m_captions(new Captions(this))
    , m_rings(new ClickRings(this))
{
    setObjectName("wall");
    setAttribute(Qt::WA_DeleteOnClose);
    setUpLayout();
    setFocusPolicy(Qt::StrongFocus);
    setFocus(); // else the first button has it, and the space bar

    connect(&session.journal(), &JournalModel::appended, m_captions, &Captions::add);
    for (const auto signal : {&Session::freshnessChanged, &Session::nodesChanged, &Session::ticked})
        connect(&session, signal, this, &Wall::showCluster);
    connect(&session, &Session::updated, this, &Wall::showCluster);

    m_mask->setCheckable(true);
    m_mask->setChecked(settings.masked.value());
    connect(m_mask, &QPushButton::toggled, this, [this, &settings](bool on) {
        settings.masked.set(on);
        setMasked(on);
    });
    setMasked(m_mask->isChecked());
    showCluster();

    setMoving(settings.flash.value());
    if (settings.flash.value())
        Motion::ask(this, [this](bool isReduced) { setMoving(!isReduced); });
}

void Wall::setUpLayout()
{
    for (QLabel *label : {m_titleLabel, m_counts})
        label->setTextFormat(Qt::PlainText);
    auto *leave = new QPushButton(tr("E&xit full screen"), this);
    leave->setToolTip(tr("Escape"));
    connect(leave, &QPushButton::clicked, this, &QWidget::close);

    auto *head = new QHBoxLayout;
    head->addWidget(m_titleLabel);
    head->addWidget(m_cluster, 1);
    head->addWidget(m_counts);
    for (QPushButton *button : {m_mask, leave}) { // as small as usual: who presents is near
        button->setFocusPolicy(Qt::TabFocus);
        head->addWidget(button);
    }
    auto *layout = new QVBoxLayout(this);
    layout->addLayout(head);
    layout->addWidget(m_tiles, 1);
    layout->addWidget(m_captions);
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
}

void Wall::setMoving(bool isMoving)
{
    m_tiles->setMoving(isMoving);
    m_captions->setMoving(isMoving);
    m_rings->setMoving(isMoving);
}

void Wall::showCluster()
{
    const StatusText told = farText(m_session.status(), m_session.nodes(), m_session.isPaused(),
                                    m_session.waitingChanges(), Session::Clock::now());
    const bool isWell = told.sign == InstanceState::Alive;
    m_cluster->say(told.sign, told.text);
    m_cluster->setUrgent(!isWell);
    m_counts->setText(countsText(m_session.counts()));
    m_counts->setVisible(isWell); // else what is wrong needs the room
}

void Wall::resizeEvent(QResizeEvent *event)
{
    const QFont font = Theme::farFont(size());
    for (QWidget *each : findChildren<QWidget *>()) { // the style sheet keeps them from inheriting
        if (!qobject_cast<QPushButton *>(each))
            each->setFont(font);
    }
    QFont bold = font;
    bold.setWeight(QFont::DemiBold);
    m_titleLabel->setFont(bold);
    const double scale = Measures::scaleOf(font);
    const int margin = int(Measures::gap() * scale);
    layout()->setContentsMargins(margin, margin, margin, margin / 2);
    layout()->setSpacing(margin / 2);
    QWidget::resizeEvent(event);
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
