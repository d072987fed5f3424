// SPDX-License-Identifier: MIT
#include "etcd/writesv2.h"

#include "base/continuation.h"
#include "base/json.h"
#include "base/ready.h"
#include "etcd/beatpolicy.h"
#include "etcd/etcderror.h"
#include "etcd/keysapi.h"
#include "etcd/leadersv2.h"
#include "etcd/resend.h"
#include "http/transport.h"

#include <QCoreApplication>
#include <QDeadlineTimer>
#include <QJsonDocument>
#include <QStringBuilder>

#include <algorithm>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace EtcdRegistry {

using namespace KeysApi;

static QByteArray ttlSeconds(std::chrono::milliseconds ttl)
{
    return QByteArray::number(qint64(std::chrono::ceil<std::chrono::seconds>(ttl).count()));
}

static QByteArray refreshForm(const Lease &lease)
{
    return "refresh=true&prevExist=true&noValueOnSuccess=true&ttl=" % ttlSeconds(lease.ttl);
}

static QByteArray prevIndex(qint64 revision)
{
    return "prevIndex=" % QByteArray::number(revision);
}

/// The error in an answer, if any. A 200 without an "action" is one: a proxy that answers by itself
/// has written nothing.
static std::optional<Error> errorIn(const HttpReply &reply)
{
    if (reply.status >= 300)
        return errorFromReply(reply);
    bool isDone = false;
    const auto read =
        Json::forEachField(reply.body, [&](QByteArrayView name, QByteArrayView value) {
            isDone |= name == R"("action")" && value.startsWith('"');
        });
    if (read && isDone)
        return {};
    return Error{.code = Error::Code::Protocol,
                 .httpStatus = reply.status,
                 .endpoint = reply.endpoint.toString(),
                 .detail = QCoreApplication::translate("Error", "invalid response to a write")};
}

WritesV2::WritesV2(Transport &transport, LeadersV2 &leaders)
    : m_transport(transport)
    , m_leaders(leaders)
{}

/// Sends a request. etcd keeps a write back without a word while it has no leader: that is told
/// instead of a time-out.
QFuture<Result<HttpReply>> WritesV2::send(const HttpRequest &request)
{
    return m_transport.send(request) | then(this, [this](const Result<HttpReply> &reply) {
               if (reply || reply.error().code != Error::Code::Timeout)
                   return ready(reply);
               const auto unlessLeaderless = [reply](const Result<QUrl> &node) {
                   const bool isLeaderless = !node && node.error().code == Error::Code::NoLeader;
                   return isLeaderless ? Result<HttpReply>(node.error()) : reply;
               };
               // The deadline is over: whoever is alive says so at once.
               return m_leaders.nodeWithLeader(500ms) | then(this, unlessLeaderless);
           });
}

/// Reads a key as the majority has it; nothing if there is no such key. within: see HttpRequest.
QFuture<Result<std::optional<Entry>>> WritesV2::find(const QString &key,
                                                     std::chrono::milliseconds within)
{
    using Found = Result<std::optional<Entry>>;
    return send({.path = keyPath(key) + "?quorum=true", .effect = Effect::Read, .within = within})
           | then(this, [](const Result<HttpReply> &reply) -> Found {
                 if (!reply)
                     return reply.error();
                 if (const auto error = errorIn(*reply))
                     return error->etcdCode == keyNotFound ? Found(std::nullopt) : Found(*error);
                 std::optional<Entry> entry;
                 const auto read = Json::forEachObject(reply->body, [&](const Json::Views &node) {
                     if (!entry)
                         entry = entryOf(node, systemNow());
                 });
                 return read ? Found(entry) : Found(read.error());
             });
}

void WritesV2::noteSending(const QString &key)
{
    if (const auto own = m_ownWrites.find(key); own != m_ownWrites.end())
        ++own->underWay;
}

void WritesV2::noteReply(const QString &key, const Result<HttpReply> &reply)
{
    const auto own = m_ownWrites.find(key);
    if (own == m_ownWrites.end())
        return;
    own->underWay = std::max(own->underWay - 1, 0);
    if (reply && !errorIn(*reply)) {
        own->last = std::max(own->last, Json::integer(reply->etcdIndex));
        own->isUncertain = false;
    } else if (!reply || reply->uncertain) {
        own->isUncertain = true;
    }
}

QFuture<Result<HttpReply>> WritesV2::sendWrite(const QString &key, const HttpRequest &request)
{
    noteSending(key);
    return send(request) | then(this, [this, key](const Result<HttpReply> &reply) {
               noteReply(key, reply);
               return reply;
           });
}

bool WritesV2::mustYield(const Kept &own, const Entry &found) const
{
    const OwnWrites writes = m_ownWrites.value(found.key);
    const bool wasWritten =
        writes.underWay == 0 && !writes.isUncertain && found.modRevision > writes.last;
    return !found.hasTtl
           || (own.sparesOwner()
               && (found.createRevision > writes.put || (own.yields && wasWritten)));
}

bool WritesV2::hasOurValue(const Kept &own, const Entry &found) const
{
    return own.isOurs(found.value) || m_ownWrites.value(found.key).edited == found.value;
}

QFuture<Result<std::optional<Entry>>> WritesV2::findOwn(const QString &key, const Kept &own,
                                                        std::chrono::milliseconds within)
{
    using Found = Result<std::optional<Entry>>;
    return find(key, within) | then(this, [this, key, own](const Found &found) {
               // An edit keeps the key's TTL and the index of its creation.
               if (!m_editCheck || !found || !*found || !(*found)->hasTtl
                   || (*found)->createRevision > m_ownWrites.value(key).put
                   || !mustYield(own, **found))
                   return ready(found);
               return m_editCheck(**found) | then(this, [this, key, found](bool isEdit) {
                          if (isEdit && m_ownWrites.contains(key)) {
                              OwnWrites &writes = m_ownWrites[key];
                              writes.last = std::max(writes.last, (*found)->modRevision);
                              writes.edited = (*found)->value;
                          }
                          return found;
                      });
           });
}

// ---- putting

struct WritesV2::Put
{
    QString key;
    Kept own;
    Lease lease;
    WhenThere whenThere;
    Written written{};
    bool isThere = false;      ///< our value, at own.revision: only its TTL has to be renewed
    bool isUncertain = false;  ///< see HttpReply; of the latest request
    bool createsAgain = false; ///< it replaces the key as npm's client does, without a condition
    int rounds = 0;
    qint64 createRevision = own.createRevision; ///< of the key at own.revision; 0: not known

    /// Whether this is what a copy of the put has just written, whose response was lost.
    bool isResult(const Entry &entry) const
    {
        return isUncertain && entry.value == own.value && entry.hasTtl == (lease.ttl > 0ms)
               && std::chrono::abs(lease.ttl - entry.timeLeft.value_or(0ms)) <= lease.ttl / 10;
    }

    bool mayWriteOver(const Entry &entry, bool isForeign) const
    {
        if (!entry.hasTtl)
            return own.replacesPermanent() || isResult(entry);
        if (!own.sparesOwner())
            return true;
        // v2 does not show who owns a key. Writing it once can't end it: see putOver().
        if (own.mode == WriteMode::RestoreOnce)
            return lease.ttl > 0ms;
        return !isForeign || (written.applied == Applied::MaybeAgain && own.isOurs(entry.value));
    }

    /// Whether an existing key is another client's although it has our value.
    bool distrustsValue() const
    {
        return own.yields && !own.wasWritten() && written.applied == Applied::Once;
    }

    HttpRequest request() const
    {
        const bool needsNode = own.revision > 0 && createRevision == 0;
        if (isThere && !createsAgain)
            return formRequest(key, refreshForm(lease) % '&' % prevIndex(own.revision));
        return formRequest(key,
                           "value=" % own.value.toPercentEncoding() % "&ttl="
                               % (lease.ttl > 0ms ? ttlSeconds(lease.ttl) : QByteArray())
                               % QByteArray(needsNode ? "" : "&noValueOnSuccess=true")
                               % (createsAgain       ? QByteArray()
                                  : own.revision > 0 ? QByteArray('&' % prevIndex(own.revision))
                                                     : QByteArray("&prevExist=false")));
    }
};

QFuture<Result<Written>> WritesV2::put(const QString &key, const Kept &own, const Lease &lease,
                                       WhenThere whenThere)
{
    // cmux, by which etcd serves several protocols on a port, resets a connection whose first
    // request line is longer than this.
    constexpr qsizetype longestPath = 4000;
    if (keyPath(key).size() > longestPath) {
        return m_transport.later(Result<Written>(
            Error{.code = Error::Code::InvalidArgument,
                  .detail = tr("The key is too long for etcd's v2 API. Use a shorter name or "
                               "namespace.")}));
    }
    return sendPut(std::make_shared<Put>(Put{key, own, lease, whenThere}));
}

static qint64 createdIndexIn(const HttpReply &reply)
{
    return QJsonDocument::fromJson(reply.body)["node"_L1]["createdIndex"_L1].toInteger();
}

void WritesV2::notePut(Put &put, qint64 revision, qint64 createRevision)
{
    put.written.revision = revision;
    put.written.createRevision = createRevision;
    if (put.own.mode == WriteMode::Restore || (put.own.yields && put.own.mode == WriteMode::Join))
        m_ownWrites.insert(put.key, {revision, revision, m_ownWrites.value(put.key).underWay});
}

QFuture<Result<Written>> WritesV2::sendPut(const std::shared_ptr<Put> &put)
{
    HttpRequest request = put->request();
    request.onlyHere = true;
    return sendWrite(put->key, request) | then(this, [this, put](const Result<HttpReply> &reply) {
               const auto end = [](const Result<Written> &result) { return ready(result); };
               // Without a response, the put may be applied at any later index.
               if ((!reply || reply->uncertain) && m_ownWrites.contains(put->key))
                   m_ownWrites[put->key].put = std::numeric_limits<qint64>::max();
               if (!reply)
                   return end(reply.error());
               // An attempt that was given up may still be carried out once the key has gone
               // again, unless it named an index, which the key never has again.
               if (reply->uncertain && put->own.revision == 0)
                   put->written.applied = Applied::MaybeAgain;
               put->isUncertain = reply->uncertain;
               const auto error = errorIn(*reply);
               if (!error) {
                   const qint64 index = Json::integer(reply->etcdIndex);
                   notePut(*put, index,
                           put->own.revision == 0     ? index
                           : put->createRevision != 0 ? put->createRevision
                                                      : createdIndexIn(*reply));
                   put->written.wasThere = put->isThere;
                   put->written.sent = reply->sent;
                   return end(put->written);
               }
               if (++put->rounds == mostRounds)
                   return end(*error);
               if (error->code == Error::Code::Conflict)
                   return putOver(put);
               if (error->etcdCode != keyNotFound || put->own.revision == 0)
                   return end(*error);
               put->own.revision = 0;
               put->isThere = false;
               return sendPut(put);
           });
}

/// Goes on with a write whose key is not as expected: reads the key, and then overwrites it or
/// refuses to.
QFuture<Result<Written>> WritesV2::putOver(const std::shared_ptr<Put> &put)
{
    return findOwn(put->key, put->own)
           | then(this, [this, put](const Result<std::optional<Entry>> &found) {
                 if (!found)
                     return ready(Result<Written>(found.error()));
                 const std::optional<Entry> &entry = *found;
                 if (entry && !put->own.isOurs(entry->value)
                     && m_ownWrites.value(put->key).put > entry->modRevision)
                     m_ownWrites.remove(put->key); // our put is not what is there
                 put->isThere = entry && entry->value == put->own.value && put->lease.ttl > 0ms;
                 put->own.revision = entry ? entry->modRevision : 0;
                 put->createRevision = entry ? entry->createRevision : 0;
                 if (entry && put->own.mode == WriteMode::RestoreOnce && put->lease.ttl > 0ms)
                     put->lease.ttl = std::max(put->lease.ttl, entry->timeLeft.value_or(0ms));
                 if (entry && entry->hasTtl && !put->isResult(*entry)
                     && (!put->own.wasWritten() || !put->own.isOurs(entry->value)))
                     put->written.displaced = entry;
                 if (entry && !put->mayWriteOver(*entry, mustYield(put->own, *entry))) {
                     put->written.found = entry;
                     put->written.refused = true;
                 } else if (entry && (put->distrustsValue() || !put->own.isOurs(entry->value))) {
                     put->written.found = entry;
                     put->written.refused = put->whenThere == WhenThere::Refuse;
                 } else if (entry && put->isResult(*entry)) {
                     notePut(*put, entry->modRevision, entry->createRevision);
                     return ready(Result<Written>(put->written));
                 }
                 // A write with a condition keeps the key's creation index, by which it would
                 // still be taken for another client's test.
                 put->createsAgain = entry && entry->hasTtl && !put->own.yields
                                     && !put->own.restores()
                                     && entry->createRevision != put->own.createRevision;
                 if (put->createsAgain)
                     put->own.revision = 0;
                 return put->written.refused ? ready(Result<Written>(put->written)) : sendPut(put);
             });
}

// ---- keeping alive

struct WritesV2::Beat
{
    QString key;
    Kept own;
    Lease lease;
    Store::KeptAlive done;
    QDeadlineTimer until;
    int rounds = 0;
};

void WritesV2::keepAlive(const QString &key, const Kept &own, const Lease &lease,
                         Store::KeptAlive done)
{
    sendBeat(std::make_shared<Beat>(
        Beat{key, own, lease, std::move(done), QDeadlineTimer(beatWithin(lease.ttl))}));
}

/// Whether the answer names a directory above the key as missing, instead of the key.
static bool namesDirectory(const HttpReply &reply, const QString &key)
{
    return QJsonDocument::fromJson(reply.body)["cause"_L1].toString().mid(1) != key;
}

void WritesV2::sendBeat(const std::shared_ptr<Beat> &beat)
{
    const Kept &own = beat->own;
    HttpRequest request =
        formRequest(beat->key, refreshForm(beat->lease) % '&' % prevIndex(own.revision));
    request.within = std::max<std::chrono::milliseconds>(
        std::chrono::ceil<std::chrono::milliseconds>(beat->until.remainingTimeAsDuration()),
        beatWithin(beat->lease.ttl) / 4);
    // With only the value as its condition, a refresh would give a permanent entry a TTL.
    if (own.revision == 0)
        return findAndBeat(beat, request.within);
    request.frequent = true;
    noteSending(beat->key);
    m_transport.send(
        request, [this, beat, within = request.within](const Result<HttpReply> &reply) {
            noteReply(beat->key, reply);
            if (!reply && reply.error().code == Error::Code::Timeout)
                return beat->done(m_leaders.knownTrouble().value_or(reply.error()));
            if (!reply)
                return beat->done(reply.error());
            const auto error = errorIn(*reply);
            if (!error) {
                return beat->done(Renewal{.revision = Json::integer(reply->etcdIndex),
                                          .sent = reply->sent,
                                          .hadOtherIndex = beat->rounds > 0});
            }
            if (error->etcdCode == keyNotFound) {
                const bool isStoreNew = Json::integer(reply->etcdIndex) < beat->own.revision;
                return beat->done(
                    Renewal{.lost = {beat->key},
                            .directoryGone = isStoreNew || namesDirectory(*reply, beat->key)});
            }
            if (error->etcdCode != compareFailed || ++beat->rounds == mostRounds)
                return beat->done(*error);
            findAndBeat(beat, within);
        });
}

/// Goes on with a beat whose key has another revision: somebody else has written it, or an attempt
/// of ours that was given up was carried out after all.
void WritesV2::findAndBeat(const std::shared_ptr<Beat> &beat, std::chrono::milliseconds within)
{
    findOwn(beat->key, beat->own, within)
        | then(this, [this, beat](const Result<std::optional<Entry>> &found) {
              if (!found)
                  return beat->done(found.error());
              if (!*found || !hasOurValue(beat->own, **found) || mustYield(beat->own, **found))
                  return beat->done(Renewal{.lost = {beat->key}});
              beat->own.revision = (*found)->modRevision;
              sendBeat(beat);
          });
}

// ---- swapping

/// Reads the key first: each heartbeat gives it another index and another remaining TTL.
QFuture<Result<Swapped>> WritesV2::swap(const Swap &swap, int round)
{
    if (swap.seen.modRevision == 0)
        return sendSwap(swap, round);
    return find(swap.seen.key)
           | then(this, [this, swap, round](const Result<std::optional<Entry>> &found) {
                 if (!found)
                     return ready(Result<Swapped>(found.error()));
                 const std::optional<Entry> &current = *found;
                 if (!current || current->value != swap.seen.value)
                     return ready(Result<Swapped>(Swapped::after(swap, current)));
                 return sendSwap({*current, swap.value}, round);
             });
}

QFuture<Result<Swapped>> WritesV2::sendSwap(const Swap &swap, int round)
{
    constexpr int maxRounds = 20;
    const Entry &seen = swap.seen;
    const std::chrono::milliseconds left = seen.timeLeft.value_or(0ms);
    if (swap.value && seen.hasTtl && left <= 0ms)
        return m_transport.later(Result<Swapped>(Swapped{Swapped::Outcome::Gone}));
    const QByteArray condition =
        seen.modRevision > 0 ? prevIndex(seen.modRevision) : QByteArray("prevExist=false");
    HttpRequest request{.method = "DELETE", .path = keyPath(seen.key) % '?' % condition};
    if (swap.value) {
        request = formRequest(seen.key, "value=" % swap.value->toPercentEncoding() % "&ttl="
                                            % (seen.hasTtl ? ttlSeconds(left) : QByteArray())
                                            % "&noValueOnSuccess=true&" % condition);
    }
    request.onlyHere = true;
    return resendIfDropped([this, key = seen.key, request] { return sendWrite(key, request); },
                           this)
           | then(this, [this, swap, round](const Result<HttpReply> &reply) {
                 if (!reply)
                     return ready(Result<Swapped>(reply.error()));
                 const std::optional<Error> error = errorIn(*reply);
                 if (!error)
                     return ready(Result<Swapped>(Swapped()));
                 if (error->code != Error::Code::Conflict && error->etcdCode != keyNotFound)
                     return ready(Result<Swapped>(*error));
                 // An unanswered attempt may have been applied, and reverted by a heartbeat since.
                 if (!reply->uncertain && swap.seen.modRevision > 0 && round < maxRounds)
                     return this->swap(swap, round + 1);
                 return find(swap.seen.key)
                        | then(this, [swap](const Result<std::optional<Entry>> &found) {
                              return found ? Result<Swapped>(Swapped::after(swap, *found))
                                           : found.error();
                          });
             });
}

// ---- deleting

/// Whether the answer says that the key was deleted. False: it had gone, or was not as expected.
static constexpr auto removed = [](const Result<HttpReply> &reply) -> Result<bool> {
    if (!reply)
        return reply.error();
    const auto error = errorIn(*reply);
    if (!error)
        return true;
    if (error->etcdCode == keyNotFound) // a copy whose response was lost may have deleted it
        return reply->uncertain;
    if (error->etcdCode == compareFailed)
        return false;
    return *error;
};

QFuture<Result<std::optional<Entry>>> WritesV2::remove(const Entry &seen, int round)
{
    using Found = Result<std::optional<Entry>>;
    const auto retry = [this, seen, round](const Found &found) { // a beat may have come between
        if (!found || !*found)
            return ready(found);
        if ((*found)->value != seen.value || round >= mostRounds)
            return ready(Found(Error{.code = Error::Code::Conflict}));
        return remove(**found, round + 1);
    };
    if (seen.modRevision == 0)
        return find(seen.key) | then(this, retry);
    return removeAt(seen.key, seen.modRevision)
           | then(this, [this, seen, retry](const Result<bool> &isRemoved) {
                 if (isRemoved && !*isRemoved)
                     return find(seen.key) | then(this, retry);
                 return ready(isRemoved ? Found(std::optional(seen)) : Found(isRemoved.error()));
             });
}

QFuture<Result<bool>> WritesV2::removeOwn(const QString &key, const Kept &own)
{
    if (own.revision == 0)
        return findAndRemove(key, own);
    return removeAt(key, own.revision) | then(this, [=, this](const Result<bool> &removed) {
               return removed && !*removed ? findAndRemove(key, own) : ready(removed);
           });
}

/// Deletes the key if it has this revision. The value is no condition, as it might be too long for
/// a path.
QFuture<Result<bool>> WritesV2::removeAt(const QString &key, qint64 revision)
{
    return send({.method = "DELETE",
                 .path = keyPath(key) % '?' % prevIndex(revision),
                 .onlyHere = true})
           | then(this, removed);
}

QFuture<Result<bool>> WritesV2::findAndRemove(const QString &key, const Kept &own, int round)
{
    return findOwn(key, own) | then(this, [=, this](const Result<std::optional<Entry>> &found) {
               if (!found)
                   return ready(Result<bool>(found.error()));
               if (!*found || !hasOurValue(own, **found) || mustYield(own, **found))
                   return ready(Result<bool>(false));
               return removeAt(key, (*found)->modRevision)
                      | then(
                          this,
                          [=, this](const Result<bool> &removed) { // a beat may have come between
                              return removed && !*removed && round < mostRounds
                                         ? findAndRemove(key, own, round + 1)
                                         : ready(removed);
                          });
           });
}

} // namespace EtcdRegistry
