// SPDX-License-Identifier: MIT
#include "model/edit/ownchanges.h"

#include "base/json.h"
#include "base/jsonpath.h"
#include "live/changekinds.h"
#include "model/edit/editlog.h"
#include "model/edit/editsurvey.h"
#include "model/edit/rebase.h"

#include <QCoreApplication>

#include <array>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

namespace {

struct OwnChangesText
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::OwnChanges)
};

// In the order of the enumeration. Files have these words: never change one.
constexpr std::array ownChangeWords{""_L1, "edited"_L1, "drained"_L1, "restored"_L1,
                                    "deregistered"_L1};

OwnChange ownChangeOf(const Edit &edit)
{
    using Action = Edit::Action;
    if (edit.isDrain)
        return OwnChange::Drained;
    if (edit.deletesInstance() && !edit.isDeparture())
        return OwnChange::Deregistered;
    return edit.action == Action::Undrain || edit.action == Action::Undo ? OwnChange::Restored
                                                                         : OwnChange::Edited;
}

/// The value of the key that the edit writes, as this version of its instance has it.
std::optional<QByteArray> editedValueIn(const Instance *instance, const Edit &edit)
{
    if (!instance)
        return {};
    if (edit.key == instance->key)
        return instance->document;
    const QByteArrayView sibling =
        Json::valueAt(instance->siblings, edit.key.section(u'/', -1), Qt::CaseInsensitive);
    return sibling.isNull() ? std::nullopt : std::optional(Json::text(sibling).toUtf8());
}

/// Whether the event is a pending edit's write to a newer value. The log gets the values of such a
/// retry only when the action has finished.
bool isRetryOf(const Edit &edit, const Instance *from, const Instance *to)
{
    if (edit.state != Edit::State::Pending || !from || !edit.before || edit.key != from->key
        || edit.after.has_value() != (to != nullptr) || (to && to->document == from->document))
        return false;
    const RebasedChange change =
        rebasedChange(edit.instance, edit.after, *from, Tolerance::OtherFields);
    return change.conflict.isEmpty() && (!to || change.value == to->document);
}

} // namespace

QString ownChangeWord(OwnChange change)
{
    return ownChangeWords.at(size_t(change));
}

OwnChange ownChangeFrom(const QString &word)
{
    const auto index = std::ranges::find(ownChangeWords, word) - ownChangeWords.begin();
    return index < std::ssize(ownChangeWords) ? OwnChange(index) : OwnChange::None;
}

QString ownChangeText(OwnChange change, const QString &subject)
{
    switch (change) {
    case OwnChange::Edited:
        return OwnChangesText::tr("%1 edited by this app").arg(subject);
    case OwnChange::Drained:
        return OwnChangesText::tr("%1 drained by this app").arg(subject);
    case OwnChange::Restored:
        return OwnChangesText::tr("%1 restored by this app").arg(subject);
    case OwnChange::Deregistered:
        return OwnChangesText::tr("%1 deregistered by this app").arg(subject);
    case OwnChange::None:
        break;
    }
    return subject;
}

OwnChanges::OwnChanges(std::shared_ptr<EditLog> log)
    : m_log(std::move(log))
{}

void OwnChanges::reload()
{
    if (!m_log || !m_retry.hasExpired())
        return;
    const Result<Edits> edits = m_log->read();
    if (!edits)
        return m_retry.setRemainingTime(std::chrono::seconds(5));
    if (edits->isSharedWith(m_edits))
        return;
    m_edits = *edits;
    m_indexes.clear();
    for (qsizetype i = 0; i < m_edits.size(); ++i)
        m_indexes.insert(m_edits.at(i).instance.id(), i);
}

OwnChange OwnChanges::match(const Change &change)
{
    if (m_edits.isEmpty())
        return OwnChange::None;
    return match(change.kind, *change.live.instance, change.before.get(), change.revision,
                 QDateTime::currentDateTimeUtc());
}

OwnChange OwnChanges::match(Change::Kind kind, const Instance &instance, const Instance *before,
                            qint64 revision, const QDateTime &earliest)
{
    constexpr qint64 maxDelaySeconds = 300; // until the last write of a large action arrives
    const Instance *from = isGone(kind) ? &instance : before;
    const Instance *to = isGone(kind) ? nullptr : &instance;
    for (auto [index, end] = std::as_const(m_indexes).equal_range(instance.id()); index != end;
         ++index) {
        const Edit &edit = m_edits.at(*index);
        const bool isSibling = edit.key != instance.key;
        if (isSibling ? kind != Change::Kind::Changed : revision <= pastRevisionOf(edit))
            continue;
        // A later registration can have the same value. In v2, heartbeats change the revision too.
        const bool isNewer =
            !to && instance.api == Api::V3 && instance.modRevision > pastRevisionOf(edit);
        const bool isExact = !isNewer && editedValueIn(from, edit) == edit.before
                             && editedValueIn(to, edit) == edit.after;
        if ((isExact || isRetryOf(edit, from, to)) && instance.lease == edit.instance.lease
            && (kind != Change::Kind::Expired || edit.state == Edit::State::Done)
            && edit.time.secsTo(earliest) <= maxDelaySeconds && !m_matched.contains(edit.id)) {
            m_matched.insert(edit.id);
            return ownChangeOf(edit);
        }
        if (!isSibling && edit.state == Edit::State::Done) // earlier edits have had their events
            break;
    }
    return OwnChange::None;
}

} // namespace EtcdRegistry
