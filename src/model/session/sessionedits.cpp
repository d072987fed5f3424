// SPDX-License-Identifier: MIT
#include "model/session/sessionedits.h"

#include "layout/addresschange.h"
#include "layout/editrules.h"
#include "layout/siblingkeys.h"
#include "layout/titledlayout.h"
#include "live/changekinds.h"
#include "model/edit/edittexts.h"
#include "model/health/review.h"
#include "model/join/joinlike.h"
#include "model/session/session.h"
#include "model/session/sessionteam.h"

using namespace Qt::StringLiterals;

namespace EtcdRegistry {

SessionEdits::SessionEdits(Session &session)
    : m_session(session)
    , m_editor(session.registry(), session.writeGuard())
    , m_watch(m_editor)
    , m_addresses(session.registry())
    , m_undoStack(session)
    , m_reachability(session)
{
    connect(&m_editor, &Editor::applied, &m_undoStack, &UndoStack::addStep);
    connect(&m_editor, &Editor::editsChanged, &m_undoStack, &UndoStack::changed);
    connect(&m_watch, &EditWatch::changed, this, &SessionEdits::publish);
    connect(&m_reachability, &Reachability::changed, this, &SessionEdits::publish);
    connect(&m_addresses, &DrainedAddresses::finished, this, &SessionEdits::publishAndSettle);
}

void SessionEdits::notice(const QList<Change> &changes)
{
    m_watch.notice(changes);
    for (const Change &change : changes) {
        if (isGone(change.kind) && change.live.instance->isDrained)
            m_addresses.forget(change.live.instance->id());
        else if (!isGone(change.kind))
            m_addresses.note(*change.live.instance);
    }
}

void SessionEdits::noticeListing(const QList<PackedLiveInstance> &instances)
{
    for (const PackedLiveInstance &each : instances) {
        if (each.instance->isDrained)
            m_addresses.note(*each.instance);
    }
}

void SessionEdits::setLeftovers(RegistryId registry, QList<Instance> leftovers)
{
    if (!m_showsAllLeftovers)
        leftovers.removeIf(std::not_fn(isFailingLeftover<Instance>));
    for (const QList<Instance> former = m_leftovers.value(registry);
         const Instance &each : former) {
        if (!leftovers.contains(each))
            m_addresses.forget(each.id());
    }
    m_leftovers.insert(registry, leftovers);
    for (const Instance &each : std::as_const(leftovers))
        m_addresses.note(each);
    publishAndSettle();
}

QString SessionEdits::folderIn(const QString &servicesFolder)
{
    return servicesFolder + "/edits"_L1;
}

void SessionEdits::storeIn(const QString &folder)
{
    m_folder = folder;
    m_editor.setLog(nullptr);
}

QFuture<void> SessionEdits::open(const Result<QList<Node>> &members)
{
    const ClusterIdentity cluster = ClusterIdentity::of(members);
    if (members
        || !members.error().retryable()) // else a drain would go to the file of an unknown ID
        m_editor.setLog(std::make_shared<EditLog>(m_folder, cluster.id,
                                                  cluster.addressesVia(m_session.connection())));
    return m_watch.start();
}

QString SessionEdits::refusal(Edit::Action action, const Rows &rows) const
{
    QString refusal = m_session.accessRefusal();
    if (!refusal.isEmpty())
        return refusal;
    RegistryId registry;
    QString ofLayout;
    for (const Row &row : rows) {
        if (std::exchange(registry, row.instance->registry) != row.instance->registry) {
            ofLayout = action == Edit::Action::Edit     ? editRefusal(registry)
                       : action == Edit::Action::Weight ? weightRefusal(registry)
                                                        : drainRefusal(registry);
        }
        const bool isDrained = row.instance->isDrained;
        refusal = !ofLayout.isEmpty()                             ? ofLayout
                  : action == Edit::Action::Drain && isDrained    ? tr("Already drained.")
                  : action == Edit::Action::Undrain && !isDrained ? tr("Not drained.")
                                                                  : QString();
        if (refusal.isEmpty())
            break;
    }
    return refusal;
}

RegistryTitles SessionEdits::titles() const
{
    return RegistryTitles(m_session.registries().shown());
}

EditRequest SessionEdits::completed(EditRequest request) const
{
    request.ours = m_session.model().ourInstances();
    for (const auto pending = m_undoStack.pendingLeaves(); const Instance &each : pending)
        request.leaving.insert(each.id());
    request.tolerance = Tolerance::OtherFields;
    request.countsTraffic = true;
    request.formerVersions = m_addresses.formerVersions();
    request.titles = titles();
    for (const ServiceCounts &each : m_session.services()) {
        if (each.expectation.minimum > 0)
            request.minimums.insert(each.id(), each.expectation.minimum);
    }
    return request;
}

bool SessionEdits::isKeyTaken(const Instance &instance) const
{
    return m_session.model().row(instance)
           || m_session.model().ourInstances().contains(instance.id());
}

bool SessionEdits::isBeingRewritten(const Instance &instance) const
{
    const std::optional<Row> row = m_session.model().row(instance);
    if (!row || row->ours || !instance.hasTtl || row->changed <= row->firstSeen
        || Instance::Clock::now() - row->changed > std::chrono::minutes(1))
        return false;
    const QByteArray document = row->instance->document();
    return std::ranges::none_of(m_editor.edits(), [&](const Edit &edit) {
        return edit.key == instance.key && edit.after == document;
    });
}

EditPreview SessionEdits::preview(const Instance &seen, const QByteArray &value) const
{
    const ConsistentEdit edit =
        consistentEdit(seen, value, m_session.model().ourInstances().contains(seen.id()));
    if (edit.fault)
        return {edit.fault};
    const Instance &result = edit.result;
    if (result.key == seen.key) {
        QStringList warnings = previewEdit(seen, result.document, m_session.rows()).warnings;
        if (isBeingRewritten(seen))
            warnings += tr("Its owner has just rewritten the document, and may overwrite your "
                           "change with its next heartbeat.");
        return {.followingFields = edit.followingFields, .warnings = warnings};
    }
    if (isKeyTaken(result))
        return {ValueFault{takenKeyText(result)}};
    return {.followingFields = edit.followingFields,
            .movesTo = addressText(result),
            .warnings = valueWarnings(result, &seen)};
}

std::optional<Service> SessionEdits::movedService(const Instance &seen,
                                                  const QByteArray &value) const
{
    const QList<Registration> ours = m_session.model().registrations();
    const auto own =
        std::ranges::find(ours, seen.id(), [](const Registration &each) { return idOf(each); });
    return own == ours.end() ? std::nullopt : EtcdRegistry::movedService(*own, seen, value);
}

EditPlan SessionEdits::leavePlan(const QList<Instance> &instances) const
{
    QHash<InstanceId, Instance> registered;
    for (const Instance &instance : instances) {
        if (registered.contains(instance.id()))
            continue;
        for (const Row &row : rowsOfService(m_session.rows(), ServiceId::of(instance)))
            registered.insert(row.instance->id(), *row.instance);
    }
    EditPlan plan = planLeave(completed({.instances = instances}), registered);
    const auto alarmsTeam = [&](const TrafficChange &change) {
        return change.isEmptied
               && std::ranges::any_of(rowsOfService(m_session.rows(), change.service),
                                      [](const Row &row) { return !row.ours && !row.isTest; });
    };
    if (std::ranges::any_of(plan.traffic, alarmsTeam) && m_session.team().hasSharedHistory())
        plan.warnings += tr("Colleagues will see an alarm. To end it, select the service's note in "
                            "Problems, and use \"Accept as normal\" for everyone.");
    if (m_session.isPaused() || m_session.isSilent()) {
        plan.warnings += tr("The view is not current, so this may be the last instance.");
        plan.harm = Harm::EmptiesService;
    }
    if (!error().isEmpty()) {
        plan.warnings += noUndoWarning(error());
        plan.harm = Harm::Irreversible;
    }
    return plan;
}

std::optional<Edit> SessionEdits::lastEdit() const
{
    const Edits &edits = m_editor.edits();
    const auto found = std::find_if(edits.rbegin(), edits.rend(), [](const Edit &edit) {
        return edit.isOpen() && edit.action != Edit::Action::Undo;
    });
    return found == edits.rend() ? std::nullopt : std::optional(*found);
}

EditRequest SessionEdits::undoRequest(const Edit &edit) const
{
    EditRequest request{.action = Edit::Action::Undo, .editId = edit.id};
    QSet<InstanceId> listed;
    for (const Edit &each : m_editor.edits()) {
        // A move is undone at its new key.
        if (each.actionId() != edit.actionId() || each.isDeparture()
            || listed.contains(each.instance.id()))
            continue;
        listed.insert(each.instance.id());
        // An instance that was drained before the change is stored without its address.
        const std::optional<Row> row = m_session.model().row(each.instance);
        request.instances += row ? withAddressOf(each.instance, *row->instance) : each.instance;
    }
    return request;
}

/// The journal has no revisions, so an entry belongs to the last edit of its kind shortly before
/// it.
std::optional<Edit> SessionEdits::editOf(const JournalEntry &entry) const
{
    using Kind = JournalEntry::Kind;
    constexpr qint64 maxDelayMs = 300'000, clockNoiseMs = 2;
    const Edits &edits = m_editor.edits();
    const auto found = std::find_if(edits.rbegin(), edits.rend(), [&](const Edit &edit) {
        const bool isOfKind = edit.deletesInstance()
                                  ? entry.kind == Kind::Left || entry.kind == Kind::Gone
                                  : entry.kind == Kind::Changed;
        return isOfKind && edit.instance.id() == InstanceId{entry.registry, entry.key}
               && edit.time.msecsTo(entry.time) >= -clockNoiseMs;
    });
    if (found == edits.rend() || !found->isOpen() || found->action == Edit::Action::Undo
        || found->time.msecsTo(entry.time) > maxDelayMs)
        return {};
    return *found;
}

void SessionEdits::publishAndSettle()
{
    publish();
    ++m_unpublished;
    m_session.flush() | then(this, [this] {
        --m_unpublished;
        Q_EMIT settled();
    });
}

void SessionEdits::publish()
{
    RowOverlay overlay{m_addresses.addedTo(m_watch.drained()), m_reachability.rows()};
    for (const QList<Instance> &each : std::as_const(m_leftovers))
        overlay.leftovers += each;
    const QString &scope = m_session.connection().nameSpace;
    overlay.drained.removeIf([&](const DrainedInstance &each) {
        return each.original->registry == m_session.registries().own() && !scope.isEmpty()
               && !isBelow(each.original->nameSpace, scope);
    });
    for (const DrainedInstance &each : std::as_const(overlay.drained)) {
        if (each.isDeleted) // its registry may have no key left by which it could be detected
            m_session.registries().offer(each.original->registry);
    }
    const bool hasOverlay =
        overlay.drained.size() + overlay.probed.size() + overlay.leftovers.size() > 0;
    if (std::exchange(m_hasOverlay, hasOverlay) || hasOverlay)
        Q_EMIT overlayChanged(overlay);
}

} // namespace EtcdRegistry
