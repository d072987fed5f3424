// SPDX-License-Identifier: MIT
#include "model/keys/keyhistory.h"

#include "base/kubernetesvalue.h"
#include "model/base/durationtext.h"
#include "model/base/timetext.h"
#include "model/keys/keytext.h"
#include "model/rows/registrytitles.h"
#include "model/session/session.h"

namespace EtcdRegistry {

KeyHistory::KeyHistory(ClusterKeys &keys)
    : m_keys(keys)
{}

const Entry *KeyHistory::at(qsizetype index) const
{
    return index < m_revisions.size() ? &m_revisions.at(index) : nullptr;
}

void KeyHistory::open(Api api, const QString &key)
{
    m_api = api;
    m_key = key;
    m_revisions.clear();
    m_shown = 0;
    m_owner = {};
    m_lease.reset();
    refresh();
    Q_EMIT changed();
}

void KeyHistory::refresh()
{
    m_requests = std::make_unique<QObject>();
    m_error.reset();
    m_isReading = !m_key.isEmpty();
    if (m_key.isEmpty())
        return;
    const auto take = [this](const Result<std::optional<Entry>> &found, const KeyOwner &owner) {
        m_isReading = false;
        m_readAt = QDateTime::currentDateTime();
        if (!found)
            m_error = found.error();
        if (!found || !*found || !current() || current()->modRevision != (*found)->modRevision) {
            m_revisions.clear();
            m_shown = m_version = 0;
        }
        if (found && *found) {
            m_revisions = QList{**found} + m_revisions.mid(1);
            m_owner = owner;
            readPrevious();
            readVersionAndLease();
        }
        Q_EMIT changed();
    };
    const auto findOwner = [this, take](const Result<std::optional<Entry>> &found) {
        m_workers.run([found, owners = m_keys.owners(m_api)] { // it parses the value
            return found && *found ? owners.of(**found) : KeyOwner();
        }) | then(m_requests.get(), [found, take](const KeyOwner &owner) { take(found, owner); });
    };
    m_keys.keyspace(m_api).get(m_key) | then(m_requests.get(), findOwner);
}

void KeyHistory::step(int revisions)
{
    if (m_revisions.isEmpty())
        return;
    m_shown = std::clamp<qsizetype>(m_shown - revisions, 0, m_revisions.size() - 1);
    readPrevious();
    Q_EMIT changed();
}

void KeyHistory::readPrevious()
{
    if (previous() || m_api == Api::V2 || shown()->modRevision == shown()->createRevision
        || std::exchange(m_isReading, true))
        return;
    m_keys.keyspace(m_api).get(m_key, shown()->modRevision - 1)
        | then(m_requests.get(), [this](const Result<std::optional<Entry>> &found) {
              m_isReading = false;
              m_error = found ? std::nullopt : std::optional(found.error());
              if (found && *found)
                  m_revisions.append(**found);
              Q_EMIT changed();
          });
}

void KeyHistory::readVersionAndLease()
{
    if (m_api == Api::V2)
        return;
    m_keys.v3().versionOf(*current()) | then(m_requests.get(), [this](qint64 version) {
        m_version = version;
        Q_EMIT changed();
    });
    if (current()->lease == 0)
        return;
    m_keys.v3().lease(current()->lease)
        | then(m_requests.get(), [this](const Result<LeaseDetails> &lease) {
              m_lease = lease ? std::optional(lease->time) : std::nullopt;
              Q_EMIT changed();
          });
}

QString KeyHistory::status() const
{
    if (m_key.isEmpty())
        return {};
    if (current()) {
        const QString which =
            m_shown == 0 ? tr("Current value, read at %1.").arg(recentTimeText(m_readAt))
                         : tr("Earlier value, from revision %1.").arg(shown()->modRevision);
        return QString(which + u' ' + m_owner.refusal()).trimmed();
    }
    return m_isReading ? tr("Loading...")
           : m_error   ? m_error->message()
                       : tr("This key no longer exists. It has expired or was deleted.");
}

QString KeyHistory::refusal(const Entry *revision) const
{
    return m_keys.refusal(revision && isKubernetesValue(revision->value)
                              ? m_keys.owners(m_api).of(*revision)
                              : m_owner);
}

QString KeyHistory::whyNoPrevious() const
{
    if (previous() || !shown())
        return {};
    if (m_api == Api::V2)
        return tr("v2 keeps no earlier revisions.");
    if (shown()->modRevision == shown()->createRevision)
        return tr("The key was created with this value.");
    return m_isReading ? tr("Loading...")
           : m_error   ? m_error->message()
                       : tr("Earlier revisions have been compacted.");
}

QList<Fact> KeyHistory::facts() const
{
    const Entry *entry = shown();
    if (!entry)
        return {};
    QList<Fact> facts;
    if (const std::optional<Instance> instance = KeyOwners::instanceOf(*current(), m_owner))
        facts.append(
            {tr("Service"),
             RegistryTitles(m_keys.session().services()).placeAndName(ServiceId::of(*instance))});
    else if (!m_owner.title().isEmpty())
        facts.append({tr("Used by"), m_owner.label()});
    if (entry->lease != 0) {
        QString lease = leaseIdText(entry->lease);
        if (m_lease && entry->lease == current()->lease) {
            lease = tr("%1, TTL %2 / %3")
                        .arg(lease, wholeDurationText(m_lease->left),
                             wholeDurationText(m_lease->granted));
        }
        facts.append({tr("Lease"), lease});
    } else if (entry->timeLeft) {
        facts.append({tr("TTL"), tr("%1 left").arg(wholeDurationText(*entry->timeLeft))});
    }
    const qsizetype size = entry->value.size();
    facts.append({tr("Size"), size == 1 ? tr("1 byte") : tr("%L1 bytes").arg(size)});
    QString revision = tr("%1, created at %2").arg(entry->modRevision).arg(entry->createRevision);
    if (m_version > 0)
        revision = tr("%1; version %2 of %3").arg(revision).arg(m_version - m_shown).arg(m_version);
    facts.append({m_api == Api::V2 ? tr("Index") : tr("Revision"), revision});
    return facts;
}

} // namespace EtcdRegistry
