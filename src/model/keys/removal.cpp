// SPDX-License-Identifier: MIT
#include "model/keys/removal.h"

#include "layout/lockkeys.h"
#include "layout/semantics.h"
#include "model/keys/keytext.h"
#include "model/rows/registrytitles.h"
#include "model/session/session.h"
#include "model/session/sessionedits.h"

namespace EtcdRegistry {

Removal::Removal(ClusterKeys &keys, Target target, QObject *parent)
    : QObject(parent)
    , m_keys(keys)
    , m_target(std::move(target))
    , m_owners(keys.owners(m_target.api))
{
    if (m_target.kind == Kind::Key)
        take({m_target.entry}, [this] { finishChecking(); });
    else
        check();
}

void Removal::setState(State state, const QString &message)
{
    m_state = state;
    m_message = message;
    Q_EMIT changed();
}

// ---- checking

void Removal::check(const QString &message)
{
    m_owners = m_keys.owners(m_target.api);
    m_list.setItems({});
    m_findings = {};
    m_entries.clear();
    m_count.reset();
    m_progress = 0;
    setState(State::Checking, message);
    const QString &key = m_target.entry.key;
    Keyspace &keyspace = m_keys.keyspace(m_target.api);
    if (m_target.kind == Kind::Lease)
        return checkLease();
    if (m_target.kind == Kind::Key) {
        keyspace.get(key) | then(this, [this](const Result<std::optional<Entry>> &found) {
            if (!found)
                return setState(State::Refused, found.error().message());
            take(*found ? QList{**found} : QList<Entry>(), [this] { finishChecking(); });
        });
        return;
    }
    const QString refusal =
        key.isEmpty() ? tr("The whole store can't be deleted.") : m_owners.ofPrefix(key).refusal();
    if (!refusal.isEmpty())
        return setState(State::Refused, refusal);
    m_pager = keyspace.list(key, KeyPager::Mode::Values);
    checkPage();
}

void Removal::checkPage()
{
    m_pager->next() | then(this, [this](const Result<KeyPage> &page) {
        if (!page)
            return setState(State::Refused, page.error().message());
        if (page->isRestricted) {
            return setState(State::Refused,
                            tr("This user may not read all keys with this prefix, so they can't be "
                               "checked. Delete a longer prefix."));
        }
        m_count = page->total;
        m_revision = page->revision;
        QList<Entry> entries;
        for (const KeyItem &item : page->items)
            entries.append(item.entry);
        take(entries, [this, isLast = page->isLast] { isLast ? finishChecking() : checkPage(); });
    });
}

void Removal::checkLease()
{
    m_keys.v3().lease(m_target.entry.lease) | then(this, [this](const Result<LeaseDetails> &lease) {
        if (!lease) {
            return setState(State::Refused, lease.error().code == Error::Code::NotFound
                                                ? tr("The lease has expired or was revoked.")
                                                : lease.error().message());
        }
        if (!lease->keys) {
            return setState(State::Refused, tr("This user may not read all keys of the lease, so "
                                               "they can't be checked."));
        }
        m_attached = *lease->keys;
        m_count = m_attached.size();
        checkAttached(0);
    });
}

void Removal::checkAttached(qsizetype from)
{
    constexpr qsizetype keysPerRequest = 64;
    if (from >= m_attached.size())
        return finishChecking();
    const QStringList keys = m_attached.mid(from, keysPerRequest);
    m_keys.v3().getAll(keys) | then(this, [this, keys, from](const Result<QList<Entry>> &found) {
        if (!found)
            return setState(State::Refused, found.error().message());
        QList<Entry> entries; // a key that has just gone may come back before the revoke
        for (const QString &key : keys) {
            const auto entry = std::ranges::find(*found, key, &Entry::key);
            entries.append(entry == found->end() ? Entry{.key = key} : *entry);
        }
        take(entries, [this, next = from + keys.size()] { checkAttached(next); });
    });
}

Removal::Findings Removal::examine(const QList<Entry> &entries, const KeyOwners &owners,
                                   const RegistryTitles &titles)
{
    Findings findings;
    for (const Entry &entry : entries) {
        const KeyOwner owner = owners.of(entry);
        const std::optional<Instance> instance = KeyOwners::instanceOf(entry, owner);
        findings.items.append(instance ? ListedKey::of(entry.key, ServiceId::of(*instance), titles)
                                       : ListedKey::of(entry.key, owner));
        findings.instances += instance.has_value();
        findings.locks += !instance && looksLikeLock(entry);
        if (instance && entry.hasTtl)
            findings.registries.insert(owner.registry);
        if (const QString refusal = owner.refusal();
            findings.refusal.isEmpty() && !refusal.isEmpty())
            findings.refusal = tr("This would delete %1. %2").arg(keyLine(entry.key), refusal);
    }
    return findings;
}

void Removal::take(const QList<Entry> &entries, const std::function<void()> &next)
{
    if (m_target.kind == Kind::Key || m_target.api == Api::V2)
        m_entries += entries;
    const RegistryTitles titles(m_keys.session().services());
    m_workers.run([entries, owners = m_owners, titles] { return examine(entries, owners, titles); })
        | then(this, [this, next](const Findings &found) {
              const bool listsAll = m_target.kind == Kind::Lease;
              m_list.append(found.items.mid(0, listsAll ? -1 : maxListed - m_list.rowCount()));
              m_progress += found.items.size();
              m_findings.registries += found.registries;
              m_findings.instances += found.instances;
              m_findings.locks += found.locks;
              if (m_findings.refusal.isEmpty())
                  m_findings.refusal = found.refusal;
              if (!found.refusal.isEmpty() && !listsAll)
                  return setState(State::Refused, found.refusal);
              next();
              Q_EMIT changed();
          });
}

void Removal::finishChecking()
{
    m_count = m_progress;
    const bool mayBeEmpty =
        m_target.kind == Kind::Lease || (m_target.kind == Kind::Prefix && m_target.api == Api::V2);
    QString refusal = m_findings.refusal.isEmpty() ? m_keys.refusal() : m_findings.refusal;
    if (refusal.isEmpty() && m_progress == 0 && !mayBeEmpty)
        refusal = tr("There is nothing left to delete.");
    setState(refusal.isEmpty() ? State::Ready : State::Refused,
             refusal.isEmpty() ? m_message : refusal);
}

QString Removal::question() const
{
    const QString cluster = m_keys.session().writeGuard().title();
    if (m_target.kind == Kind::Key)
        return tr("Delete this key on %1?").arg(cluster);
    const bool isLease = m_target.kind == Kind::Lease;
    const QString name = isLease ? leaseIdText(m_target.entry.lease) : keyLine(m_target.entry.key);
    if (!m_count) {
        return (isLease ? tr("Revoke lease %1 on %2?") : tr("Delete the prefix %1 on %2?"))
            .arg(name, cluster);
    }
    if (isLease)
        return tr("Revoke lease %1 on %2? It has %3.").arg(name, cluster, keyCountText(*m_count));
    QString text =
        tr("Delete the prefix %1 on %2? It has %3.").arg(name, cluster, keyCountText(*m_count));
    if (*m_count > maxListed)
        text += u' ' + tr("The first %L1 are listed.").arg(maxListed);
    return text;
}

QStringList Removal::warnings() const
{
    QStringList warnings;
    if (const qint64 instances = m_findings.instances; instances > 0) {
        warnings += instances == 1 ? tr("1 instance will leave.")
                                   : tr("%L1 instances will leave.").arg(instances);
        if (m_findings.registries.size() == 1 && m_target.kind != Kind::Lease)
            warnings.last() += u' ' + deleteConsequence(*m_findings.registries.cbegin());
    }
    if (m_findings.locks > 0) {
        warnings += tr("This deletes what looks like a lock or an election. Another client could "
                       "take it while its holder is still running.");
    }
    if (m_target.kind == Kind::Lease)
        warnings += tr("The lease can't be restored. Its owner's next heartbeat fails.");
    return warnings;
}

// ---- removing

void Removal::commit(Consent consent)
{
    if (m_state != State::Ready)
        return;
    if (m_owners != m_keys.owners(m_target.api))
        return check(tr("The registries have changed, so the keys were checked again."));
    m_consent = consent;
    m_isStopped = false;
    m_progress = 0;
    setState(State::Removing, {});
    if (m_target.kind == Kind::Lease)
        return revoke();
    if (m_target.kind == Kind::Key || m_target.api == Api::V2)
        return removeEntries();
    if (!isAllowed())
        return;
    m_keys.v3().removePrefix(m_target.entry.key, m_revision)
        | then(this, [this](const Result<qint64> &deleted) {
              deleted ? finish(tr("Deleted %1.").arg(keyCountText(*deleted)))
                      : fail(deleted.error());
          });
}

/// To be called right before each write. The owners of the keys were checked before.
bool Removal::isAllowed()
{
    const Result<void> allowed = m_keys.session().writeGuard().check(m_consent);
    if (!allowed)
        fail(allowed.error());
    return allowed.has_value();
}

void Removal::removeEntries()
{
    constexpr qsizetype keysAtOnce = 4; // heartbeats need a connection too
    if (m_entries.isEmpty() && m_target.kind == Kind::Key)
        return finish(m_progress > 0 ? tr("Deleted 1 key.") : tr("The key no longer exists."));
    if (m_entries.isEmpty()) {
        m_keys.v2().directories(m_target.entry.key)
            | then(this, [this](const Result<QStringList> &directories) {
                  directories ? removeDirectories(*directories) : fail(directories.error());
              });
        return;
    }
    if (m_isStopped)
        return finish(tr("Stopped after deleting %1.").arg(keyCountText(m_progress)));
    if (!isAllowed())
        return;
    QList<QFuture<Result<bool>>> removals;
    while (!m_entries.isEmpty() && removals.size() < keysAtOnce)
        removals.append(m_keys.keyspace(m_target.api).remove(m_entries.takeLast()));
    whenAll(removals, this) | then(this, [this](const QList<Result<bool>> &results) {
        m_progress += std::ranges::count_if(results, [](auto &each) { return each && *each; });
        if (const auto failed = std::ranges::find(results, false, &Result<bool>::has_value);
            failed != results.end())
            return fail(failed->error());
        Q_EMIT changed();
        removeEntries();
    });
}

void Removal::removeDirectories(QStringList directories, bool isAnyKept)
{
    directories.removeIf(
        [this](const QString &each) { return !m_owners.ofPrefix(each).refusal().isEmpty(); });
    if (directories.isEmpty() || m_isStopped) {
        return finish((isAnyKept ? tr("Deleted %1. The directory stays, because it has hidden or "
                                      "new keys.")
                                 : tr("Deleted %1."))
                          .arg(keyCountText(m_progress)));
    }
    if (!isAllowed())
        return;
    m_keys.v2().removeDirectory(directories.constFirst())
        | then(this, [this, rest = directories.mid(1), isAnyKept](const Result<bool> &removed) {
              removed ? removeDirectories(rest, isAnyKept || !*removed) : fail(removed.error());
          });
}

/// etcd has no conditional revoke, so the attached keys are read once more right before it.
void Removal::revoke()
{
    const qint64 id = m_target.entry.lease;
    m_keys.v3().lease(id) | then(this, [this, id](const Result<LeaseDetails> &lease) {
        if (!lease)
            return fail(lease.error());
        if (lease->keys != m_attached)
            return fail({.code = Error::Code::Conflict});
        if (!isAllowed())
            return;
        m_keys.v3().revoke(id) | then(this, [this, id](const Result<void> &revoked) {
            revoked ? finish(tr("Revoked lease %1 and deleted %2.")
                                 .arg(leaseIdText(id), keyCountText(m_attached.size())))
                    : fail(revoked.error());
        });
    });
}

void Removal::fail(const Error &error)
{
    QString message = error.code != Error::Code::Conflict ? error.message()
                      : m_target.kind == Kind::Key
                          ? tr("The key has changed since it was read. Confirm again to delete it.")
                          : tr("The keys have changed since they were listed. Review them and "
                               "confirm again.");
    if (m_progress > 0)
        message = tr("Deleted %1. %2").arg(keyCountText(m_progress), message);
    if (m_progress > 0 || error.retryable())
        recordAction(message);
    Q_EMIT m_keys.written(); // a write that timed out may have been applied
    check(message);
}

void Removal::recordAction(const QString &message)
{
    m_keys.session().edits().undoStack().add(
        {.obstacle = tr("%1 No copy is kept of keys that are deleted in the Keys and Leases views.")
                         .arg(message)});
}

void Removal::finish(const QString &message)
{
    recordAction(message);
    Q_EMIT m_keys.written();
    setState(State::Done, message);
}

} // namespace EtcdRegistry
