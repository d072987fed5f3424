// SPDX-License-Identifier: MIT
#include "gui/browser/detailspanel.h"

#include "base/plaintext.h"
#include "gui/browser/presencestrip.h"
#include "gui/style/icons.h"
#include "gui/style/measures.h"
#include "gui/widgets/documentview.h"
#include "gui/widgets/elidedlabel.h"
#include "gui/widgets/factsview.h"
#include "gui/widgets/scrollview.h"
#include "gui/widgets/signlabel.h"
#include "gui/widgets/writeguards.h"
#include "model/history/history.h"
#include "model/session/session.h"
#include "model/session/sessionedits.h"

#include <QHBoxLayout>
#include <QPushButton>
#include <QToolButton>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

DetailsPanel::DetailsPanel(Session &session, QWidget *parent)
    : QWidget(parent)
    , m_session(session)
    , m_title(new ElidedLabel)
    , m_splitter(new QSplitter)
    , m_document(new DocumentView)
    , m_state(new SignLabel)
    , m_beat(new QPushButton)
    , m_leave(new QPushButton(tr("Leave...")))
    , m_facts(new FactsView)
    , m_stripLabel(new QLabel(tr("Last hour")))
    , m_strip(new PresenceStrip)
{
    setAutoFillBackground(true);
    setBackgroundRole(QPalette::Base);
    QFont strong = font();
    strong.setWeight(QFont::DemiBold);
    m_title->setFont(strong);
    m_title->setTextFormat(Qt::PlainText);
    auto *close = new QToolButton;
    close->setObjectName(u"closeDetails"_s);
    close->setProperty("small", true);
    close->setIcon(Theme::icon("close"_L1));
    close->setToolTip(tr("Close the details"));
    close->setAccessibleName(close->toolTip());
    close->setShortcut(QKeySequence(u"Alt+Shift+D"_s));
    connect(close, &QToolButton::clicked, this, &DetailsPanel::closeRequested);
    auto *top = new QHBoxLayout;
    top->addWidget(m_title, 1);
    top->addWidget(close);

    m_beat->setObjectName(u"heartbeatButton"_s);
    auto *buttons = new QHBoxLayout, *edits = new QHBoxLayout; // two rows fit a narrow panel
    for (QPushButton *button : {m_beat, m_leave}) {
        button->setProperty("small", true);
        buttons->addWidget(button);
    }
    const auto addEditButton = [&](Edit::Action action, const QString &text, Qt::Key key) {
        auto *button = new QPushButton(text);
        button->setObjectName(actionWord(action) + "Button"_L1);
        button->setProperty("small", true);
        button->setShortcut(Qt::ALT | Qt::SHIFT | key);
        connect(button, &QPushButton::clicked, this,
                [this, action] { Q_EMIT editRequested(action, {*m_row->instance}); });
        edits->addWidget(button);
        button->hide();
        m_editButtons.append({action, button});
    };
    addEditButton(Edit::Action::Edit, tr("Edit..."), Qt::Key_E);
    addEditButton(Edit::Action::Weight, tr("Weight..."), Qt::Key_W);
    addEditButton(Edit::Action::Drain, tr("Drain..."), Qt::Key_R);
    addEditButton(Edit::Action::Undrain, tr("Undrain..."), Qt::Key_N);
    buttons->addStretch();
    edits->addStretch();
    m_leave->setToolTip(tr("Delete the key of this instance"));
    m_leave->setShortcut(QKeySequence(u"Alt+Shift+L"_s)); // the window has no letter left
    connect(m_beat, &QPushButton::clicked, this,
            [this] { m_session.toggleBeats({m_row->instance->id()}); });
    connect(m_leave, &QPushButton::clicked, this,
            [this] { Q_EMIT leaveRequested({*m_row->instance}); });

    m_stripLabel->setForegroundRole(QPalette::PlaceholderText);
    auto *hour = new QHBoxLayout;
    hour->setContentsMargins(Measures::hairGap(), 0, 0, 0); // the padding of cells in the facts
    hour->setSpacing(0);
    hour->addWidget(m_stripLabel);
    hour->addWidget(m_strip);
    auto *right = new QWidget;
    right->setObjectName(u"details"_s);
    auto *layout = new QVBoxLayout(right);
    layout->setContentsMargins(Measures::dialogMargin(), Measures::documentMargin(),
                               Measures::dialogMargin(), Measures::documentMargin());
    layout->setSpacing(Measures::smallGap());
    layout->addLayout(top);
    layout->addWidget(m_state);
    layout->addLayout(buttons); // not beside the sentence, which would be cut in a small window
    layout->addLayout(edits);
    auto *facts = new QVBoxLayout; // unlike the view, a layout asks for at least its minimum height
    facts->addWidget(m_facts);
    layout->addLayout(facts, 1);
    layout->addLayout(hour);

    setFocusProxy(close);
    m_document->setAccessibleName(tr("Document"));
    m_facts->setAccessibleName(tr("Properties"));
    m_document->document()->setDocumentMargin(Measures::documentMargin());
    m_document->setPlaceholder(tr("No document."));
    m_splitter->setHandleWidth(1);
    m_splitter->setChildrenCollapsible(false);
    // The facts shrink first. If that is not enough, everything scrolls rather than being cut.
    m_facts->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Ignored);
    m_facts->setMinimumHeight(2 * fontMetrics().height());
    auto *scroll = new ScrollView(right, 0);
    scroll->setFocusPolicy(Qt::NoFocus);
    right->setBackgroundRole(QPalette::Base);
    m_splitter->addWidget(scroll);
    m_splitter->addWidget(m_document);
    m_splitter->setSizes({1100, 900});
    auto *outer = new QVBoxLayout(this);
    outer->setContentsMargins({});
    outer->addWidget(m_splitter);

    connect(&session, &Session::updated, this, &DetailsPanel::refresh);
    connect(&session, &Session::ticked, this, &DetailsPanel::refresh);
}

void DetailsPanel::assign(const std::optional<Row> &row)
{
    if (row)
        m_title->setText(plainLine(row->instance->host().isEmpty() ? row->instance->service
                                                                   : row->instance->host()));
    if (std::exchange(m_row, row).has_value() != row.has_value())
        Q_EMIT emptyChanged(!row);
}

void DetailsPanel::setRow(const std::optional<Row> &row)
{
    const bool sameTimes = row && m_row && m_row->instance->id() == row->instance->id()
                           && m_row->firstSeen == row->firstSeen && m_row->changed == row->changed;
    assign(row);
    m_here = row && row->state != InstanceState::Down;
    if (!row)
        return;
    if (!sameTimes) {
        // Texts made anew each time would flicker, by the noise between the two clocks.
        m_times = seenTimes(*row, Instance::Clock::now(), QDateTime::currentDateTime());
    }
    m_document->setPlaceholder(tr("No document."));
    m_document->setDocument(row->instance->document());
    showState();
    m_facts->setFacts(shortFacts(*m_row, m_times));
    showPresence();
}

void DetailsPanel::drop()
{
    if (m_row && m_session.row(*m_row->instance))
        setRow({});
}

void DetailsPanel::setGone(const Instance &instance)
{
    Row row;
    row.instance = PackedInstancePtr(instance);
    row.older = true;
    assign(row);
    m_here = false;
    m_document->setPlaceholder(tr("Last value not recorded."));
    m_document->setDocument({});
    showState();
    m_facts->setFacts(placeFacts(*row.instance));
    showPresence();
    m_session.history().lastVersion(instance.id())
        | then(this, [this, shown = row.instance](const std::optional<Instance> &last) {
              if (last && m_row && m_row->instance == shown)
                  m_document->setDocument(last->document);
          });
}

void DetailsPanel::changeEvent(QEvent *event)
{
    QWidget::changeEvent(event);
    if (event->type() == QEvent::LocaleChange && m_here) // times are shown in another way
        setRow(std::exchange(m_row, std::nullopt));
}

/// The facts are beside the document, or above it in a narrow panel.
void DetailsPanel::resizeEvent(QResizeEvent *event)
{
    QWidget::resizeEvent(event);
    m_splitter->setOrientation(width() < std::max(height(), Measures::units(450)) ? Qt::Vertical
                                                                                  : Qt::Horizontal);
}

/// Called five times a second: the widgets do not update what has not changed.
void DetailsPanel::refresh()
{
    if (!m_row)
        return;
    if (const std::optional<Row> row = m_session.row(*m_row->instance))
        return setRow(row);
    m_here = false;
    showState();
    showPresence();
}

void DetailsPanel::showState()
{
    showButtons();
    const std::optional<QDateTime> silentSince = m_session.silentSince();
    m_state->setSign(m_here && !silentSince ? std::optional(m_row->state) : std::nullopt);
    if (m_here)
        return m_state->setText(stateSentence(*m_row, m_session.now(), silentSince));
    const QString gone = goneText(m_session.howItWent(*m_row->instance));
    m_state->setText(m_row->instance->document().isEmpty()
                         ? gone
                         : gone + u' ' + tr("Showing last known value."));
}

void DetailsPanel::showButtons()
{
    // What has expired while its beat was paused is still held, and can be resumed.
    const bool isHeld =
        m_row->ours && (m_here || m_session.ourInstances().contains(m_row->instance->id()));
    m_beat->setVisible(isHeld);
    m_leave->setVisible(isHeld);
    const Edit::Action hidden =
        m_row->instance->isDrained ? Edit::Action::Drain : Edit::Action::Undrain;
    for (const auto &[action, button] : std::as_const(m_editButtons)) {
        button->setVisible(m_here && !isHeld && action != hidden);
        showRefusal(button, m_session.edits().refusal(action, {*m_row}));
    }
    m_beat->setEnabled(!m_session.isReadOnly());
    m_leave->setEnabled(!m_session.isReadOnly());
    const bool isPaused = m_row->state == InstanceState::Paused;
    const QString text = isPaused ? tr("Resume heartbeat") : tr("Pause heartbeat");
    if (m_beat->text() == text)
        return;
    m_beat->setText(text);
    m_beat->setShortcut(QKeySequence(u"Alt+Shift+B"_s)); // setText() clears the shortcut
    m_beat->setToolTip(isPaused ? tr("Resume sending heartbeats")
                                : tr("Let the instance expire, as if it had crashed"));
}

void DetailsPanel::showPresence()
{
    // Session::now() stands still while the cluster is not heard, and the last hour goes on.
    const EpochMs now = QDateTime::currentMSecsSinceEpoch()
                        - (m_session.isPaused() ? since(m_session.now()).count() : 0);
    const qint64 step = inMs(Presence::stepTime);
    m_stripLabel->setFixedWidth(m_facts->labelWidth());
    m_strip->setSteps(Presence::lastHour(*m_session.update(), *m_row->instance, m_here, now),
                      storedTime((now / step + 1) * step),
                      m_row->state == InstanceState::Broken || m_session.silentSince());
}

} // namespace EtcdRegistry
