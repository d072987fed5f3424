// SPDX-License-Identifier: MIT
#include "model/keys/clusterkeys.h"

#include "layout/addresschange.h"
#include "layout/layouts.h"
#include "model/keys/keytext.h"
#include "model/session/session.h"
#include "model/session/sessionedits.h"
#include "registryaccess.h"

namespace EtcdRegistry {

ClusterKeys::ClusterKeys(Session &session)
    : m_session(session)
    , m_v2(RegistryAccess::connectionTo(session.registry(), {}))
    , m_v3(RegistryAccess::connectionTo(session.registry(), {}))
{
    connect(&session.registries(), &RegistryList::changed, this, &ClusterKeys::updatePrefixes);
    updatePrefixes();
}

void ClusterKeys::updatePrefixes()
{
    const ConnectionString &own = m_session.connection();
    for (const Api api : {Api::V2, Api::V3}) {
        QStringList prefixes = owners(api).prefixes();
        if (!own.nameSpace.isEmpty())
            prefixes = {layoutOf(own).prefix(own.nameSpace)};
        keyspace(api).setKnownPrefixes(prefixes);
    }
}

QList<Api> ClusterKeys::apis() const
{
    if (const std::optional<Api> only = m_session.connection().api)
        return {*only};
    if (!m_session.cluster() || m_session.cluster()->api == Api::V3) // else v2 would be used
        return {Api::V3};
    return m_session.model().mainRegistry().api() == Api::V2 ? QList{Api::V2, Api::V3}
                                                             : QList{Api::V3, Api::V2};
}

QFuture<Api> ClusterKeys::largestStore()
{
    const QList<Api> all = apis();
    if (all.size() == 1)
        return ready(all.constFirst());
    KeyPager *pager = m_v2.list({}, KeyPager::Mode::Children).release();
    pager->setParent(&m_v2);
    return pager->next() | then(this, [this, pager, all](const Result<KeyPage> &top) {
               pager->deleteLater();
               const qint64 inV2 = std::max<qint64>(
                   top ? top->items.size() : 0,
                   std::ranges::count(m_session.rows(), Api::V2,
                                      [](const Row &row) { return row.instance->api; }));
               if (inV2 == 0 && all.constFirst() == Api::V3)
                   return ready(Api::V3);
               return m_v3.count({}) | then(this, [inV2, all](const Result<qint64> &inV3) {
                          return !inV3 || *inV3 == inV2 ? all.constFirst()
                                 : *inV3 > inV2         ? Api::V3
                                                        : Api::V2;
                      });
           });
}

Keyspace &ClusterKeys::keyspace(Api api)
{
    return api == Api::V2 ? static_cast<Keyspace &>(m_v2) : m_v3;
}

KeyOwners ClusterKeys::owners(Api api) const
{
    const RegistryList &registries = m_session.registries();
    return {api, registries.shown() + registries.choices().keys()};
}

std::optional<Instance> ClusterKeys::shownInstance(Api api, const QString &key) const
{
    for (const Row &row : m_session.rows()) {
        if (row.instance->api == api && keyView(*row.instance) == key)
            return *row.instance;
    }
    return {};
}

QString ClusterKeys::refusal(const KeyOwner &owner) const
{
    return m_session.writeGuard().refusal(owner.refusal());
}

static Entry entryWith(Entry entry, const QByteArray &value)
{
    entry.value = value;
    return entry;
}

std::optional<ValueFault> ClusterKeys::checkValue(Api api, const Entry &seen,
                                                  const QByteArray &value) const
{
    if (seen.key.isEmpty())
        return ValueFault{tr("Enter a key.")};
    if (api == Api::V2) {
        if (const Result<void> storable = KeyspaceV2::checkStorable(seen.key, value); !storable)
            return ValueFault{storable.error().message()};
    }
    const Entry entry = seen.modRevision == 0 ? entryWith(seen, value) : seen;
    const std::optional<Instance> instance = KeyOwners::instanceOf(entry, owners(api).of(entry));
    if (!instance)
        return {};
    return checkExactValue(*instance, value,
                           m_session.model().ourInstances().contains(instance->id()));
}

EditPlan ClusterKeys::previewValue(Api api, const Entry &seen, const QByteArray &value) const
{
    const auto instance = KeyOwners::instanceOf(seen, owners(api).of(entryWith(seen, value)));
    return instance ? previewEdit(*instance, value, m_session.rows()) : EditPlan();
}

EditPlan ClusterKeys::preview(Api api, const Entry &seen, const QByteArray &value) const
{
    EditPlan plan = previewValue(api, seen, value);
    if (seen.modRevision != 0 && !KeyOwners::instanceOf(seen, owners(api).of(seen))) {
        plan.warnings += tr("This can't be undone.");
        plan.harm = Harm::Irreversible;
    }
    return plan;
}

QFuture<Result<Swapped>> ClusterKeys::write(Api api, const Entry &seen, const QByteArray &value,
                                            Consent consent)
{
    const auto send = [this, api, seen, value, consent](const UserAction &action) {
        const bool isNew = seen.modRevision == 0;
        for (const Entry &entry : {entryWith(seen, value), isNew ? entryWith(seen, value) : seen}) {
            const Result<void> allowed =
                m_session.writeGuard().check(consent, owners(api).of(entry).refusal());
            if (!allowed)
                return ready(Result<Swapped>(allowed.error()));
        }
        if (const std::optional<ValueFault> fault = checkValue(api, seen, value)) {
            return ready(Result<Swapped>(
                Error{.code = Error::Code::InvalidArgument, .detail = fault->message}));
        }
        const auto instance = KeyOwners::instanceOf(seen, owners(api).of(seen));
        const bool isOurs =
            !isNew && instance && RegistryAccess::holds(m_session.registry(), instance->id());
        return (isOurs
                    ? RegistryAccess::swap(m_session.registry(), instance->registry, {seen, value})
                    : keyspace(api).swap({seen, value}))
               | then(this, [this, action](const Result<Swapped> &done) {
                     if (done ? done->outcome == Swapped::Outcome::Done : done.error().retryable())
                         m_session.edits().undoStack().add(action);
                     Q_EMIT written();
                     return done;
                 });
    };
    if (const auto instance = KeyOwners::instanceOf(seen, owners(api).of(seen));
        instance && seen.modRevision != 0 && refusal().isEmpty()) {
        Edit edit = newEdit(Edit::Action::Edit, *instance);
        edit.after = value;
        return m_session.edits().editor().record({edit})
               | then(this,
                      [send, edit](const Result<void> &) { return send({.edits = {edit.id}}); })
               | then(this, [this, edit](const Result<Swapped> &swapped) {
                     const bool isDone = swapped && swapped->outcome == Swapped::Outcome::Done;
                     m_session.edits().editor().settle({edit}, isDone ? 1 : 0);
                     return swapped;
                 });
    }
    const UserAction raw{
        .obstacle =
            (seen.modRevision == 0
                 ? tr("You created the key %1. Delete it in the Keys view.")
                 : tr("You overwrote the key %1. Previous values are stored only for instances."))
                .arg(keyLine(seen.key))};
    if (seen.modRevision != 0 || checkValue(api, seen, value))
        return ready(true) | then(this, [send, raw](bool) { return send(raw); });
    // A swap alone would report an existing key with the same value as created.
    return keyspace(api).get(seen.key)
           | then(this, [send, raw](const Result<std::optional<Entry>> &found) {
                 if (found && *found)
                     return ready(Result<Swapped>(Swapped{Swapped::Outcome::Conflict, *found}));
                 return found ? send(raw) : ready(Result<Swapped>(found.error()));
             });
}

} // namespace EtcdRegistry
