// SPDX-License-Identifier: MIT
#include "gui/browser/detailspanel.h"

#include "base/plaintext.h"
#include "gui/style/icons.h"
#include "gui/style/measures.h"
#include "gui/widgets/scrollview.h"
#include "gui/widgets/writeguards.h"
#include "model/history/history.h"
#include "model/join/copyas.h"
#include "model/session/session.h"
#include "model/session/sessionedits.h"
#include "ui_detailspanel.h"

#include <QAbstractTextDocumentLayout>
#include <QClipboard>
#include <QFocusEvent>
#include <QGuiApplication>
#include <QToolTip>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

DetailsPanel::DetailsPanel(Session &session, QWidget *parent)
    : QWidget(parent)
    , m_session(session)
    , m_ui(std::make_unique<Ui::DetailsPanel>())
{
    setFocusPolicy(Qt::ClickFocus); // see focusInEvent()
    setAccessibleName(tr("Details"));
    setAutoFillBackground(true);
    setBackgroundRole(QPalette::Base);
    auto *content = new QWidget;
    m_ui->setupUi(content);
    Measures::fit(*content);
    auto *scroll = new ScrollView(content, 0);
    scroll->setFocusPolicy(Qt::NoFocus);
    content->setBackgroundRole(QPalette::Base);
    Measures::withoutGaps(new QVBoxLayout(this))->addWidget(scroll);

    m_ui->closeDetails->setIcon(Theme::icon("close"_L1));
    m_ui->closeDetails->setShortcut(QKeySequence(u"Alt+Shift+D"_s));
    m_ui->document->document()->setDocumentMargin(Measures::smallGap());
    m_ui->facts->setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    connect(m_ui->facts->document()->documentLayout(),
            &QAbstractTextDocumentLayout::documentSizeChanged, this,
            [this](QSizeF size) { m_ui->facts->setFixedHeight(m_ui->facts->heightFor(size)); });
    connect(m_ui->document->document()->documentLayout(),
            &QAbstractTextDocumentLayout::documentSizeChanged, this, &DetailsPanel::fitDocument);

    for (const auto &copy :
         {std::pair(m_ui->copyDocument, &documentToCopy), std::pair(m_ui->copyKey, &keyToCopy),
          std::pair(m_ui->copyUrl, &urlToCopy)}) {
        connect(copy.first, &QPushButton::clicked, this, [this, copy] {
            QGuiApplication::clipboard()->setText(copy.second(*m_row->instance));
            QToolTip::showText(copy.first->mapToGlobal(QPoint()), tr("Copied"), copy.first);
        });
    }
    connect(m_ui->closeDetails, &QToolButton::clicked, this, &DetailsPanel::closeRequested);
    connect(m_ui->editDocument, &QPushButton::clicked, this,
            [this] { Q_EMIT editRequested(*m_row->instance); });
    connect(m_ui->heartbeatButton, &QPushButton::clicked, this,
            [this] { m_session.model().toggleBeats({m_row->instance->id()}); });
    connect(m_ui->more, &QToolButton::toggled, this, &DetailsPanel::showFacts);
    connect(&session.model(), &RegistryModel::updated, this, &DetailsPanel::refresh);
    connect(&session, &Session::ticked, this, &DetailsPanel::refresh);
}

DetailsPanel::~DetailsPanel()
{
    delete findChild<ScrollView *>(); // its documents signal while they are destroyed
}

void DetailsPanel::hideCloseButton()
{
    m_ui->closeDetails->hide();
}

/// The document gets the height of its lines, if there is room. Its layout counts in lines.
void DetailsPanel::fitDocument()
{
    constexpr int minLines = 6, maxLines = 1000;
    const DocumentView &view = *m_ui->document;
    const int lines =
        std::min(int(view.document()->documentLayout()->documentSize().height()), maxLines);
    const bool hasButton = !view.findChild<QPushButton *>()->isHidden(); // Show secrets
    const auto heightOf = [&](int count) {
        return (count + (hasButton ? 3 : 1)) * view.fontMetrics().lineSpacing()
               + Measures::dialogMargin();
    };
    m_ui->documentCard->setMinimumHeight(heightOf(std::min(lines, minLines)));
    m_ui->documentCard->setMaximumHeight(heightOf(lines));
}

void DetailsPanel::assign(const std::optional<Row> &row)
{
    if (row)
        m_ui->title->setText(plainLine(row->instance->host().isEmpty() ? row->instance->service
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
    if (!sameTimes) // else the texts would flicker, by the noise between the two clocks
        m_times = seenTimes(*row, Instance::Clock::now(), QDateTime::currentDateTime());
    m_ui->document->setPlaceholder(tr("No document."));
    m_ui->document->setDocument(row->instance->document());
    showState();
    showFacts();
}

void DetailsPanel::drop()
{
    if (m_row && m_session.model().row(*m_row->instance))
        setRow({});
}

void DetailsPanel::setGone(const Instance &instance)
{
    Row row;
    row.instance = PackedInstancePtr(instance);
    row.older = true;
    assign(row);
    m_here = false;
    m_times = {};
    m_ui->document->setPlaceholder(tr("Last value not recorded."));
    m_ui->document->setDocument({});
    showState();
    showFacts();
    m_session.history().lastVersion(instance.id())
        | then(this, [this, shown = row.instance](const std::optional<Instance> &last) {
              if (last && m_row && m_row->instance == shown)
                  m_ui->document->setDocument(last->document);
          });
}

/// Not a focus proxy, with which Tab would skip the buttons above the document.
void DetailsPanel::focusInEvent(QFocusEvent *event)
{
    m_ui->document->setFocus(event->reason());
}

void DetailsPanel::changeEvent(QEvent *event)
{
    QWidget::changeEvent(event);
    if (event->type() == QEvent::LocaleChange && m_here) // times are shown in another way
        setRow(std::exchange(m_row, std::nullopt));
}

/// Called five times a second: the widgets do not update what has not changed.
void DetailsPanel::refresh()
{
    if (!m_row)
        return;
    if (const std::optional<Row> row = m_session.model().row(*m_row->instance))
        return setRow(row);
    m_here = false;
    showState();
}

void DetailsPanel::showFacts()
{
    if (!m_row)
        return;
    const bool hasOnlyNames = m_times.first.isEmpty();
    const bool showsMore = m_ui->more->isChecked();
    QList<Fact> facts = hasOnlyNames ? placeFacts(*m_row->instance) : shortFacts(*m_row, m_times);
    if (showsMore && !hasOnlyNames)
        facts += moreFacts(*m_row, m_times, m_session.now(), m_session.isSilent() || !m_here);
    m_ui->facts->setFacts(facts);
    m_ui->copyKey->setVisible(showsMore);
    m_ui->copyUrl->setVisible(showsMore && !m_row->instance->url().isEmpty());
}

void DetailsPanel::showState()
{
    const std::optional<QDateTime> silentSince = m_session.silentSince();
    const auto sign = m_here && !silentSince ? std::optional(m_row->state) : std::nullopt;
    if (std::exchange(m_sign, sign) != sign && sign)
        m_ui->sign->setPixmap(
            Theme::stateIcon(*sign).pixmap(Theme::iconSize(), devicePixelRatio()));
    m_ui->sign->setVisible(sign.has_value());
    m_ui->sign->setAccessibleName(stateName(m_row->state));
    QString sentence = m_here ? stateSentence(*m_row, m_session.now(), silentSince)
                              : goneText(m_session.model().howItWent(*m_row->instance));
    if (!m_here && !m_row->instance->document().isEmpty())
        sentence += u' ' + tr("Showing last known value.");
    m_ui->state->setText(sentence);
    m_ui->copyDocument->setEnabled(!m_row->instance->document().isEmpty());
    showRefusal(m_ui->editDocument, m_here ? m_session.edits().refusal(Edit::Action::Edit, {*m_row})
                                           : tr("It is no longer registered."));

    // What has expired while its heartbeat was paused can still be resumed.
    QPushButton *button = m_ui->heartbeatButton;
    button->setVisible(
        m_row->ours
        && (m_here || m_session.model().ourInstances().contains(m_row->instance->id())));
    button->setEnabled(!m_session.isReadOnly());
    const bool isPaused = m_row->state == InstanceState::Paused;
    const QString text = isPaused ? tr("Resume heartbeat") : tr("Pause heartbeat");
    if (button->text() == text)
        return;
    button->setText(text);
    button->setShortcut(QKeySequence(u"Alt+Shift+B"_s)); // setText() clears the shortcut
    button->setToolTip(isPaused ? tr("Resume sending heartbeats")
                                : tr("Let the instance expire, as if it had crashed"));
}

} // namespace EtcdRegistry
