// SPDX-License-Identifier: MIT
#include "model/edit/editwatch.h"

#include "base/continuation.h"
#include "layout/editrules.h"
#include "layout/semantics.h"
#include "live/changekinds.h"
#include "model/edit/editor.h"

#include <algorithm>

using namespace std::chrono_literals;

namespace EtcdRegistry {

namespace {

constexpr auto editReviewDelay = 500ms;
constexpr auto drainedLeaseInterval = 5s; ///< no event reports the end of a lease without keys

/// Whether its write may still be on the way.
bool isInFlight(const Edit &edit)
{
    constexpr qint64 maxWriteSeconds = 60;
    return edit.state == Edit::State::Pending
           && edit.time.secsTo(QDateTime::currentDateTimeUtc()) < maxWriteSeconds;
}

/// The state that an open edit has come to. `isLatest`: no later edit explains a change.
Edit::State judged(const Edit &edit, bool isLatest, const EditSurvey &survey)
{
    const std::chrono::seconds age(edit.time.secsTo(QDateTime::currentDateTimeUtc()));
    const auto instance = survey.instances.constFind(edit.instance.id());
    if (instance == survey.instances.cend()) { // its owner may yet register the same key again
        if (edit.isDrain && survey.isSuperseded(edit))
            return Edit::State::Overwritten;
        const bool canReturn =
            edit.deletesInstance() && !survey.endedLeases.contains(edit.instance.lease);
        return canReturn || survey.isLeftBehind(edit) || age < 24h ? edit.state
                                                                   : Edit::State::Closed;
    }
    const Edit::State ended = isLatest ? Edit::State::Overwritten : Edit::State::Closed;
    if (edit.isDrain) {
        if (instance->isDrained)
            return edit.state;
        if (edit.state == Edit::State::Pending)
            return isInFlight(edit) ? edit.state : Edit::State::Closed;
        return ended;
    }
    if (edit.state != Edit::State::Done || !isLatest || !edit.after
        || (edit.action != Edit::Action::Edit && edit.action != Edit::Action::Weight))
        return edit.state;
    if (edit.key != instance->key)
        return survey.entries.value({edit.instance.registry, edit.key}).value == *edit.after
                   ? edit.state
                   : ended;
    // Applying the edit again changes nothing as long as its fields stand.
    const bool isKept =
        rebasedValue(edit.instance, *edit.after, instance->document).value == instance->document
        || isNoise(withValue(*instance, *edit.after), *instance);
    return isKept ? edit.state : ended;
}

QHash<InstanceId, QString> latestEdits(const Edits &edits, const QSet<QString> &except = {})
{
    QHash<InstanceId, QString> latest;
    for (const Edit &edit : edits) {
        if (!except.contains(edit.id))
            latest.insert(edit.instance.id(), edit.id);
    }
    return latest;
}

} // namespace

EditWatch::EditWatch(Editor &editor)
    : m_editor(editor)
{
    m_timer.setSingleShot(true);
    connect(&m_timer, &QTimer::timeout, this, [this] {
        // Each review lists whole services, which would be repeated throughout a long action.
        if (m_editor.isApplying())
            schedule(editReviewDelay);
        else
            review(false);
    });
    connect(&editor, &Editor::editsChanged, this, [this] {
        schedule(editReviewDelay);
        Q_EMIT changed();
    });
}

QFuture<void> EditWatch::start()
{
    m_endedLeases.clear();
    return review(true);
}

void EditWatch::notice(const QList<Change> &changes)
{
    for (const Change &change : changes) {
        if (!isNews(change.kind))
            continue;
        m_touched.insert(change.live.instance->id());
        schedule(editReviewDelay);
    }
}

void EditWatch::schedule(std::chrono::milliseconds delay)
{
    if (!m_timer.isActive() || m_timer.remainingTimeAsDuration() > delay)
        m_timer.start(delay);
}

QList<DrainedInstance> EditWatch::drained() const
{
    QList<DrainedInstance> drained;
    for (const Edit &edit : m_editor.edits()) {
        if (edit.isOpenDrain() && !m_setAside.contains(edit.id)) {
            drained.append({std::make_shared<const Instance>(edit.instance),
                            edit.deletesInstance() ? !m_endedLeases.contains(edit.instance.lease)
                                                   : m_leftBehind.contains(edit.id)});
        }
    }
    return drained;
}

QFuture<void> EditWatch::review(bool coversAllDrains)
{
    const auto survey = [=, this,
                         touched = std::exchange(m_touched, {})](const Result<void> &loaded) {
        if (const QString error = loaded ? QString() : loaded.error().message();
            std::exchange(m_error, error) != error)
            Q_EMIT changed();
        QList<Instance> instances;
        for (const Edit &edit : m_editor.edits()) {
            // These have no key of their own whose events would report a change.
            const bool isAbsent =
                edit.isDrain
                && (m_setAside.contains(edit.id) || m_leftBehind.contains(edit.id)
                    || (edit.deletesInstance() && !m_endedLeases.contains(edit.instance.lease)));
            if (edit.isOpen() && edit.action != Edit::Action::Delete
                && (isAbsent || (coversAllDrains && edit.isDrain)
                    || touched.contains(edit.instance.id())))
                instances.append(edit.instance);
            if (edit.isOpen() && isAbsent && !m_setAside.contains(edit.id))
                schedule(drainedLeaseInterval);
        }
        if (instances.isEmpty())
            return whenAll(QList<QFuture<void>>(), this);
        return m_editor.survey(instances)
               | then(this, [this, instances](const Result<EditSurvey> &found) {
                     if (found)
                         return judge(instances, *found);
                     if (found.error().retryable()) {
                         for (const Instance &instance : instances)
                             m_touched.insert(instance.id());
                         schedule(drainedLeaseInterval);
                     }
                     return whenAll(QList<QFuture<void>>(), this);
                 });
    };
    return m_editor.reload() | then(this, survey);
}

QFuture<void> EditWatch::judge(const QList<Instance> &instances, const EditSurvey &survey)
{
    const std::tuple known(m_endedLeases, m_setAside, m_leftBehind);
    m_endedLeases += survey.endedLeases;
    m_setAside += survey.setAside;
    QSet<InstanceId> surveyed;
    for (const Instance &instance : instances)
        surveyed.insert(instance.id());
    const QHash<InstanceId, QString> latest = latestEdits(survey.edits);
    QHash<QString, Edit::State> states;
    for (const Edit &edit : survey.edits) {
        const InstanceId id = edit.instance.id();
        if (!edit.isOpen() || !surveyed.contains(id))
            continue;
        m_setAside.remove(edit.id);
        m_leftBehind.remove(edit.id);
        if (survey.isLeftBehind(edit))
            m_leftBehind.insert(edit.id);
        if (const Edit::State state = judged(edit, latest.value(id) == edit.id, survey);
            state != edit.state)
            states.insert(edit.id, state);
        else if (isInFlight(edit)) // again when its writer has marked it as done
            m_touched.insert(id);
    }
    if (known != std::tie(m_endedLeases, m_setAside, m_leftBehind))
        Q_EMIT changed();
    if (states.isEmpty())
        return whenAll(QList<QFuture<void>>(), this);
    const auto mark = [states, latest, setAside = survey.setAside](Edits &edits) {
        const QHash<InstanceId, QString> latestNow = latestEdits(edits, setAside);
        for (Edit &edit : edits) { // an edit made since the survey explains what that found
            const InstanceId id = edit.instance.id();
            if (edit.isOpen() && latestNow.value(id) == latest.value(id))
                edit.state = states.value(edit.id, edit.state);
        }
    };
    return m_editor.changeLog(mark) | then(this, [](const Result<void> &) {});
}

} // namespace EtcdRegistry
