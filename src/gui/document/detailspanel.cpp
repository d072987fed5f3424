// SPDX-License-Identifier: MIT
#include "gui/document/detailspanel.h"

#include "base/plaintext.h"
#include "gui/document/comparisonview.h"
#include "gui/document/searchbar.h"
#include "gui/style/icons.h"
#include "gui/style/measures.h"
#include "gui/widgets/linkbutton.h"
#include "gui/widgets/scrollview.h"
#include "gui/widgets/writeguards.h"
#include "model/history/history.h"
#include "model/join/copyas.h"
#include "model/rows/registrytitles.h"
#include "model/session/session.h"
#include "model/session/sessionedits.h"
#include "ui_detailspanel.h"

#include <QAbstractTextDocumentLayout>
#include <QFocusEvent>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

static bool isOursAndPaused(const Row &row)
{
    return row.ours && row.state == InstanceState::Paused;
}

DetailsPanel::DetailsPanel(Session &session, QWidget *parent)
    : QWidget(parent)
    , m_session(session)
    , m_ui(std::make_unique<Ui::DetailsPanel>())
    , m_comparison(new ComparisonView(session))
{
    setFocusPolicy(Qt::ClickFocus); // see focusInEvent()
    setAccessibleName(tr("Details"));
    setAutoFillBackground(true);
    setBackgroundRole(QPalette::Base);
    auto *content = new QWidget;
    m_ui->setupUi(content);
    Measures::fit(*content);
    auto *scroll = new ScrollView(content, 0);
    Measures::withoutGaps(new QVBoxLayout(this))->addWidget(scroll);

    m_ui->closeDetails->setIcon(Theme::icon("close"_L1));
    m_ui->closeDetails->setShortcut(QKeySequence(u"Alt+Shift+D"_s));
    m_ui->document->fitToDocument();
    m_ui->column->addWidget(m_comparison, 1);
    m_ui->place->setForegroundRole(QPalette::PlaceholderText);
    m_ui->place->setContentsMargins(Measures::narrowGap(), 0, 0, 0);
    m_editButton = m_ui->editDocument;
    listenForSearch(this);
    m_ui->facts->setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    connect(m_ui->facts->document()->documentLayout(),
            &QAbstractTextDocumentLayout::documentSizeChanged, this,
            [this](QSizeF size) { m_ui->facts->setFixedHeight(m_ui->facts->heightFor(size)); });
    m_ui->state->setForegroundRole(QPalette::PlaceholderText);
    setUpLinks();

    for (const auto &copy :
         {std::pair(m_ui->copyDocument, &documentToCopy), std::pair(m_ui->copyKey, &keyToCopy),
          std::pair(m_ui->copyUrl, &urlToCopy)}) {
        connect(copy.first, &QPushButton::clicked, this, [this, copy] {
            const Instance instance = *m_row->instance;
            Instance masked = instance;
            masked.document = maskValue(instance.document);
            masked.url = maskSecrets(instance.url);
            masked.key = maskSecrets(instance.key);
            document().copy(*copy.first, copy.second(instance), copy.second(masked));
        });
    }
    connect(m_ui->findInDocument, &QPushButton::clicked, &document().searchBar(), &SearchBar::open);
    connect(m_comparison, &ComparisonView::summaryChanged, this, &DetailsPanel::showComparison);
    connect(m_comparison, &ComparisonView::summaryChanged, this, &DetailsPanel::subjectChanged);
    connect(m_comparison, &ComparisonView::chosen, this, &DetailsPanel::highlightRequested);
    connect(m_ui->closeDetails, &QToolButton::clicked, this, &DetailsPanel::closeRequested);
    connect(m_ui->editDocument, &QPushButton::clicked, this,
            [this] { Q_EMIT editRequested(*m_row->instance); });
    connect(m_ui->heartbeatButton, &QPushButton::clicked, this,
            [this] { m_session.model().toggleBeats({m_row->instance->id()}); });
    connect(m_ui->more, &QToolButton::toggled, this, &DetailsPanel::showFacts);
    connect(&session.model(), &RegistryModel::updated, this, &DetailsPanel::refresh);
    connect(&session, &Session::ticked, this, &DetailsPanel::refresh);
    showParts();
}

DetailsPanel::~DetailsPanel()
{
    delete findChild<ScrollView *>(); // its documents signal while they are destroyed
}

void DetailsPanel::setUpLinks()
{
    m_keyLink = m_ui->mainFacts->addLink(keyFactLabel());
    m_keyLink->setObjectName(u"keyLink"_s);
    m_leaseLink = m_ui->mainFacts->addLink(leaseFactLabel());
    m_leaseLink->setObjectName(u"leaseLink"_s);
    setTabOrder(m_ui->document->findChild<QWidget *>(u"copyFieldPath"_s), m_keyLink);
    setTabOrder(m_keyLink, m_leaseLink);
    connect(m_keyLink, &QPushButton::clicked, this,
            [this] { Q_EMIT keyRequested(m_row->instance->api, m_row->instance->key()); });
    connect(m_leaseLink, &QPushButton::clicked, this,
            [this] { Q_EMIT leaseRequested(m_row->instance->lease); });
}

DocumentView &DetailsPanel::document() const
{
    return *m_ui->document;
}

void DetailsPanel::listenForSearch(QWidget *area)
{
    document().searchBar().listenTo(area);
    m_comparison->document().searchBar().listenTo(area);
}

void DetailsPanel::useInWindow(QWidget &review, QPushButton &editButton)
{
    m_ui->closeDetails->hide();
    m_ui->editDocument->hide();
    m_review = &review;
    m_ui->oneColumn->insertWidget(m_ui->oneColumn->indexOf(m_ui->properties), m_review);
    m_editButton = &editButton;
    connect(m_editButton, &QPushButton::clicked, m_ui->editDocument, &QPushButton::click);
    showParts();
}

void DetailsPanel::setEditing(bool isEditing)
{
    m_isEditing = isEditing;
    showParts();
}

void DetailsPanel::showParts()
{
    const bool isSeveral = !m_comparison->rows().isEmpty();
    m_comparison->setVisible(isSeveral);
    m_ui->one->setVisible(!isSeveral);
    m_ui->top->setVisible(!m_isEditing);
    m_ui->properties->setVisible(!m_isEditing);
    m_ui->badge->setText(m_row && m_row->isTest ? tr("test") : tr("yours"));
    m_ui->badge->setVisible(m_row && (m_row->ours || m_row->isTest));
    m_editButton->setVisible(m_row && !m_isEditing);
    if (m_review)
        m_review->setVisible(m_isEditing);
    if (const bool isEmpty = !m_row && !isSeveral; std::exchange(m_isEmpty, isEmpty) != isEmpty)
        Q_EMIT emptyChanged(isEmpty);
}

/// Returns whether that is another instance.
bool DetailsPanel::assign(const std::optional<Row> &row)
{
    const bool isOther = row && (!m_row || m_row->instance->id() != row->instance->id());
    if (isOther)
        findSimilarTexts(*row->instance);
    if (row)
        m_ui->title->setText(plainLine(row->instance->host().isEmpty() ? row->instance->service
                                                                       : row->instance->host()));
    m_row = row;
    document().setStripped(row && row->instance->isStripped);
    m_ui->place->clear();
    m_comparison->setRows({});
    showParts();
    if (isOther)
        Q_EMIT subjectChanged();
    return isOther;
}

Rows DetailsPanel::rows() const
{
    return m_row ? Rows{*m_row} : m_comparison->rows();
}

void DetailsPanel::setRows(const Rows &rows)
{
    if (rows.size() <= 1)
        return setRow(rows.isEmpty() ? std::nullopt : std::optional(rows.constFirst()));
    m_row.reset();
    m_here = m_canResume = false;
    document().setDocument({});
    m_comparison->setRows(rows);
    showComparison();
    showParts();
    Q_EMIT subjectChanged();
}

void DetailsPanel::showComparison()
{
    if (m_comparison->rows().isEmpty())
        return;
    const ServiceId service = ServiceId::of(*m_comparison->rows().constFirst().instance);
    const QStringList place = service.nameSpace.split(u'/', Qt::SkipEmptyParts) << service.name;
    m_ui->title->setText(instancesText(int(m_comparison->rows().size())));
    m_ui->place->setText(plainLine(place.join(placeSeparator)));
    m_ui->state->setText(m_comparison->summary());
    showSign(m_comparison->worstState());
}

QString DetailsPanel::subject() const
{
    if (m_row)
        return QString(m_row->instance->service + u' ' + m_row->instance->host()).trimmed();
    if (m_comparison->rows().isEmpty())
        return {};
    const ServiceId service = ServiceId::of(*m_comparison->rows().constFirst().instance);
    return tr("%1 of %2", "instances of a service")
        .arg(instancesText(int(m_comparison->rows().size())),
             m_session.edits().titles().placeAndName(service));
}

void DetailsPanel::setKey(const QString &key)
{
    m_ui->title->setText(key);
    m_ui->state->hide();
    showSign({});
}

void DetailsPanel::followMove(const Instance &instance, bool isNew)
{
    if (!m_row || m_isEditing || (!isNew && !m_movedFrom.contains(instance.id())))
        return;
    m_movedFrom.insert(m_row->instance->id());
    m_movedTo = instance;
    refresh();
}

/// Collects the names and addresses that a shortened title or fact could be mistaken for.
void DetailsPanel::findSimilarTexts(const Instance &instance)
{
    constexpr qsizetype maxNeighbours = 50; // on each side
    const Rows &rows = m_session.update()->registered;
    const auto isBefore = [&](const Row &row) { return clusterLess(*row.instance, instance); };
    const qsizetype at = std::partition_point(rows.begin(), rows.end(), isBefore) - rows.begin();
    const RegistryTitles titles(m_session.services());
    const ServiceId own = ServiceId::of(instance);
    QStringList hosts, facts;
    for (qsizetype i = std::max<qsizetype>(at - maxNeighbours, 0);
         i < std::min(at + maxNeighbours, rows.size()); ++i) {
        const ServiceId service = ServiceId::of(*rows[i].instance);
        if (service == own)
            hosts += plainLine(rows[i].instance->host());
        else if (service.registry == own.registry && service.nameSpace == own.nameSpace)
            facts += titles.placeAndName(service);
    }
    m_ui->title->setOthers(Shortener(hosts));
    m_ui->mainFacts->setOthers(Shortener(facts));
}

void DetailsPanel::setRow(const std::optional<Row> &row)
{
    const bool sameTimes = row && m_row && m_row->instance->id() == row->instance->id()
                           && m_row->firstSeen == row->firstSeen && m_row->changed == row->changed;
    const bool isOther = assign(row) && !m_movedTo;
    m_canResume = row && isOursAndPaused(*row) && !m_session.model().row(*row->instance);
    m_here = row && row->state != InstanceState::Down && !m_canResume;
    if (!row)
        return;
    if (!sameTimes) // else the texts would flicker, by the noise between the two clocks
        m_times = seenTimes(*row, Instance::Clock::now(), QDateTime::currentDateTime());
    m_ui->document->setPlaceholder(tr("No document."));
    if (const DocumentSource source{row->instance->document()}; isOther)
        document().setDocument(source);
    else
        document().updateDocument(source);
    showState();
    showFacts();
}

void DetailsPanel::drop()
{
    if (!m_row || m_canResume || m_session.model().row(*m_row->instance))
        setRow({});
}

void DetailsPanel::setGone(const Instance &instance)
{
    Row row;
    row.instance = PackedInstancePtr(instance);
    row.older = true;
    assign(row);
    m_here = m_canResume = false;
    m_times = {};
    m_ui->document->setPlaceholder(tr("Last value not recorded."));
    m_ui->document->setDocument({});
    showState();
    showFacts();
    m_session.history().lastVersion(instance.id())
        | then(this, [this, shown = row.instance](const std::optional<Instance> &last) {
              if (!last || !m_row || m_row->instance != shown)
                  return;
              m_row->instance = PackedInstancePtr(*last);
              document().setDocument({last->document});
              showState();
          });
}

/// Not a focus proxy, with which Tab would skip the buttons above the document.
void DetailsPanel::focusInEvent(QFocusEvent *event)
{
    if (m_row || m_isEditing)
        document().setFocus(event->reason());
    else
        m_comparison->takeFocus(event->reason());
}

void DetailsPanel::changeEvent(QEvent *event)
{
    QWidget::changeEvent(event);
    if (event->type() == QEvent::LocaleChange && m_here && m_row) { // times look different
        m_times = seenTimes(*m_row, Instance::Clock::now(), QDateTime::currentDateTime());
        showFacts();
    }
}

/// Called five times a second: the widgets do not update what has not changed.
void DetailsPanel::refresh()
{
    if (!m_row)
        return showComparison();
    if (const auto moved = m_movedTo ? m_session.model().row(*m_movedTo) : std::nullopt) {
        setRow(moved);
        return m_movedTo.reset();
    }
    if (const std::optional<Row> row = m_session.model().row(*m_row->instance))
        return setRow(row);
    m_here = false;
    m_canResume =
        isOursAndPaused(*m_row) && m_session.model().ourInstances().contains(m_row->instance->id());
    showState();
}

void DetailsPanel::showFacts()
{
    if (!m_row)
        return;
    const bool hasOnlyNames = m_times.first.isEmpty();
    const bool showsMore = m_ui->more->isChecked();
    const RegistryTitles titles(m_session.services());
    m_ui->mainFacts->setFacts(hasOnlyNames ? placeFacts(*m_row->instance, titles)
                                           : shortFacts(*m_row, m_times, titles));
    QList<Fact> more;
    if (showsMore && !hasOnlyNames)
        more = moreFacts(*m_row, m_times, m_session.now(), m_session.isSilent() || !m_here);
    m_ui->facts->setFacts(more);
    m_ui->facts->setVisible(!more.isEmpty());
    m_ui->copyKey->setVisible(showsMore);
    m_ui->copyUrl->setVisible(showsMore && !m_row->instance->url().isEmpty());
}

void DetailsPanel::showSign(std::optional<InstanceState> sign)
{
    if (std::exchange(m_sign, sign) != sign && sign) {
        m_ui->sign->setPixmap(
            Theme::stateIcon(*sign).pixmap(Theme::iconSize(), devicePixelRatio()));
        m_ui->sign->setAccessibleName(stateName(*sign));
    }
    m_ui->sign->setVisible(sign.has_value());
}

void DetailsPanel::showState()
{
    const std::optional<QDateTime> silentSince = m_session.silentSince();
    showSign((m_here || m_canResume) && !silentSince ? std::optional(shownStateOf(*m_row))
                                                     : std::nullopt);
    QString sentence = m_here ? stateSentence(*m_row, m_session.now(), silentSince)
                              : goneText(m_session.model().howItWent(*m_row->instance));
    if (m_canResume)
        sentence = tr("Paused, expired. Resume the heartbeat to register it again.");
    else if (!m_here && !m_row->instance->document().isEmpty())
        sentence += u' ' + tr("Showing last known value.");
    m_ui->state->setText(sentence);
    m_keyLink->setEnabled(m_here);
    m_leaseLink->setEnabled(m_here);
    const bool hasDocument = !m_row->instance->documentView().isEmpty();
    m_ui->findInDocument->setEnabled(hasDocument);
    m_ui->copyDocument->setEnabled(hasDocument && !m_row->instance->isStripped);
    showRefusal(m_editButton, m_here ? m_session.edits().refusal(Edit::Action::Edit, {*m_row})
                                     : tr("It is no longer registered."));

    QPushButton *button = m_ui->heartbeatButton;
    button->setVisible(m_row->ours
                       && (m_here || m_canResume
                           || m_session.model().ourInstances().contains(m_row->instance->id())));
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
