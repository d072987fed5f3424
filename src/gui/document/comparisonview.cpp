// SPDX-License-Identifier: MIT
#include "gui/document/comparisonview.h"

#include "base/continuation.h"
#include "gui/document/differencelist.h"
#include "gui/document/documentview.h"
#include "gui/style/measures.h"
#include "gui/widgets/fieldmessage.h"
#include "model/session/session.h"

#include <QBoxLayout>
#include <QLabel>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

ComparisonView::ComparisonView(Session &session, QWidget *parent)
    : QWidget(parent)
    , m_session(session)
    , m_list(new DifferenceList)
    , m_caption(new QLabel(tr("The same in all")))
    , m_shared(new DocumentView)
    , m_note(new FieldMessage(this))
{
    m_caption->setProperty("caption", true);
    m_caption->setContentsMargins(0, Measures::gap(), 0, 0);
    m_shared->setObjectName(u"sharedFields"_s);
    m_shared->setAccessibleName(m_caption->text());
    m_shared->fitToDocument();
    m_shared->edit().setShowsLineNumbers(false); // they are those of no document
    auto *layout = Measures::withoutGaps(new QVBoxLayout(this));
    layout->setSpacing(Measures::gap());
    layout->addWidget(m_list, 300);
    layout->addWidget(m_caption);
    layout->addWidget(m_shared, 100);
    layout->addWidget(m_note);
    layout->addStretch(1);
    display({});

    m_clearTimer.setSingleShot(true);
    m_clearTimer.setInterval(100ms);
    m_clearTimer.callOnTimeout(this, [this] { display({}); });
    m_refreshTimer.setSingleShot(true);
    m_refreshTimer.callOnTimeout(this, &ComparisonView::compare);
    connect(&session.model(), &RegistryModel::updated, this, [this] {
        constexpr qsizetype rowsPerMillisecond = 20; // so that many rows do not occupy a core
        if (!m_rows.isEmpty() && !m_refreshTimer.isActive())
            m_refreshTimer.start(300ms + 1ms * (m_rows.size() / rowsPerMillisecond));
    });
    connect(m_list, &DifferenceList::chosen, this, &ComparisonView::chosen);
}

ComparisonView::~ComparisonView()
{
    if (m_isCancelled)
        *m_isCancelled = true;
}

void ComparisonView::setRows(const Rows &rows)
{
    if (std::ranges::equal(rows, m_rows, [](const Row &a, const Row &b) {
            return a.instance == b.instance || isSameRow(*a.instance, *b.instance);
        }))
        return;
    m_rows = rows;
    m_outcome.reset();
    if (m_isCancelled)
        *std::exchange(m_isCancelled, {}) = true;
    if (!m_clearTimer.isActive())
        m_clearTimer.start();
    if (rows.isEmpty())
        display({});
    compare();
}

ComparisonView::Outcome ComparisonView::outcomeOf(Rows rows, const Rows &registered,
                                                  const QSet<InstanceId> &ours, bool isNew,
                                                  const std::atomic<bool> &isCancelled)
{
    Outcome outcome;
    for (Row &row : rows) {
        if (isCancelled)
            return {};
        const auto now = std::ranges::lower_bound(registered, row, [](const Row &a, const Row &b) {
            return clusterLess(*a.instance, *b.instance);
        });
        if (now != registered.end() && isSameRow(*now->instance, *row.instance)) {
            isNew |= now->instance->documentView() != row.instance->documentView()
                     || now->instance->isDrained != row.instance->isDrained
                     || now->changed != row.changed;
            row = *now;
        } else if (row.state != InstanceState::Paused || !ours.contains(row.instance->id())) {
            row.state = InstanceState::Down; // only a paused registration can be resumed
        }
        outcome.counts.add(row.state);
        // Whatever the failure means for the service.
        outcome.counts.unreachable +=
            row.state != InstanceState::Down && row.reach == Reach::Unreachable ? 1 : 0;
    }
    outcome.rows = rows;
    // A lost instance whose document was not recorded, or is stripped, would seem to lack fields.
    rows.removeIf([](const Row &row) {
        return row.state == InstanceState::Down
               && (row.instance->documentView().isEmpty() || row.instance->isStripped);
    });
    if (isNew)
        outcome.comparison = compareInstances(rows, isCancelled);
    return outcome;
}

void ComparisonView::compare()
{
    if (m_rows.isEmpty())
        return;
    if (m_isCancelled) // what has changed meanwhile is compared afterwards
        return m_refreshTimer.start();
    const auto isCancelled = m_isCancelled = std::make_shared<std::atomic<bool>>(false);
    m_workers.run([isCancelled, rows = m_rows, registered = m_session.update()->registered,
                   ours = m_session.model().ourInstances(), isNew = !m_outcome] {
        return outcomeOf(rows, registered, ours, isNew, *isCancelled);
    }) | then(this, [this, isCancelled](const Outcome &outcome) {
        if (*isCancelled)
            return;
        m_isCancelled.reset();
        m_clearTimer.stop();
        m_rows = outcome.rows;
        if (outcome.comparison)
            display(*outcome.comparison);
        m_outcome = outcome;
        Q_EMIT summaryChanged();
    });
}

void ComparisonView::display(const InstanceComparison &comparison)
{
    constexpr qsizetype maxAddresses = 8;
    m_differingCount = comparison.differingCount;
    m_list->setComparison(comparison);
    m_list->setVisible(!comparison.fields.isEmpty());
    m_caption->setVisible(!comparison.shared.isEmpty());
    m_shared->setVisible(!comparison.shared.isEmpty());
    if (const DocumentSource shared{comparison.shared}; m_outcome)
        m_shared->updateDocument(shared);
    else
        m_shared->setDocument(shared);
    QStringList notes;
    if (comparison.differingCount > InstanceComparison::maxFields)
        notes += tr("Only the first %L1 fields are listed.").arg(InstanceComparison::maxFields);
    if (QStringList addresses = comparison.addresses.mid(0, maxAddresses); !addresses.isEmpty()) {
        if (addresses.size() < comparison.addresses.size())
            addresses += u"…"_s;
        notes += tr("Addresses and IDs, which do not count: %1").arg(addresses.join(tr(", ")));
    }
    m_note->setHelp(notes.join(u'\n'));
}

void ComparisonView::takeFocus(Qt::FocusReason reason)
{
    if (m_list->isVisible())
        m_list->setFocus(reason);
    else if (m_shared->isVisible())
        m_shared->setFocus(reason);
}

QString ComparisonView::summary() const
{
    if (!m_outcome)
        return tr("Comparing...");
    QStringList sentences{
        m_differingCount == 0 ? tr("No field differs, apart from the address.")
        : m_differingCount == 1
            ? tr("1 field differs, apart from the address.")
            : tr("%L1 fields differ, apart from the address.").arg(m_differingCount)};
    QStringList trouble = stateCountTexts(m_outcome->counts);
    if (const int gone = m_outcome->counts[InstanceState::Down]; gone > 0)
        trouble.prepend(tr("%L1 no longer registered").arg(gone));
    if (const std::optional<QDateTime> since = m_session.silentSince())
        sentences += tr("Their state is unknown since %1.").arg(recentTimeText(*since));
    else if (!trouble.isEmpty())
        sentences += trouble.join(u" · "_s);
    return sentences.join(u'\n');
}

std::optional<InstanceState> ComparisonView::worstState() const
{
    return m_outcome && !m_session.isSilent() ? std::optional(m_outcome->counts.worst())
                                              : std::nullopt;
}

} // namespace EtcdRegistry
