// SPDX-License-Identifier: MIT
#include "etcd/writesv3.h"

#include "base/continuation.h"
#include "base/ready.h"
#include "etcd/answer.h"
#include "etcd/entriesv3.h"
#include "etcd/leaseid.h"
#include "etcd/store.h"
#include "http/transport.h"

#include <QSet>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {

namespace V3 = ApiV3;

struct WritesV3::Write
{
    QString key;
    Lease lease;
    Kept own{};
    WhenThere whenThere;
    bool puts = true; ///< else it deletes the key
    QPromise<Result<Written>> promise{};
    Written written{};
    int rounds = 0;
    bool keepsValue = false; ///< the put changes only the lease
    QByteArray seenValue{};  ///< at own.revision, once the key was read

    qsizetype size() const { return 2 * key.size() + own.value.size(); }

    /// Whether it saves a read by comparing the lease, or by ignore_value. Once the key was read,
    /// it needs only what every version of etcd has.
    bool needs33() const { return rounds == 0 && (!puts || keepsValue); }
    bool isGuardedByLease() const { return !puts && needs33(); }

    /// The condition under which to put or delete: the key still has the revision that we know, or
    /// it is on our lease.
    Message guard() const
    {
        const bool byLease = isGuardedByLease();
        return {{V3::Compare::key, key.toUtf8()},
                {V3::Compare::target, byLease ? V3::Compare::byLease : V3::Compare::byModRevision},
                byLease ? Message(V3::Compare::lease, lease.id)
                        : Message(V3::Compare::modRevision, own.revision)};
    }

    /// Without a guard the key may be missing, and then has no value to keep.
    Message operation(bool guarded) const
    {
        if (!puts)
            return {{V3::Txn::deleteRange, Message{{V3::DeleteRange::key, key.toUtf8()}}}};
        const Message value = !keepsValue || !guarded ? Message(V3::Put::value, own.value)
                              : needs33()             ? Message(V3::Put::ignoreValue, true)
                                                      : Message(V3::Put::value, seenValue);
        return {{V3::Txn::put,
                 Message{{V3::Put::key, key.toUtf8()}, value, {V3::Put::lease, lease.id}}}};
    }

    /// Whether the key only moves to our next lease, which must not undo another client's edit.
    bool isMove() const
    {
        return own.lease != 0 && lease.id != 0 && own.lease != lease.id
               && own.value == own.confirmed;
    }

    bool isOnOurLease(const Entry &entry) const
    {
        return entry.lease != 0 && (entry.lease == lease.id || entry.lease == own.lease);
    }

    bool hasOwner(const Entry &entry) const
    {
        return entry.lease != 0 && !isOnOurLease(entry) && markOf(entry.lease).isRenewed();
    }

    bool mustSpare(const Entry &entry) const
    {
        return entry.lease == 0 ? !own.replacesPermanent() : own.sparesOwner() && hasOwner(entry);
    }

    /// Whether this is what a copy of the put has written, whose response was lost.
    bool isResult(const Entry &entry) const
    {
        return puts && entry.modRevision != own.revision && entry.lease == lease.id
               && entry.value == own.value;
    }

    /// Takes note of what is at the key. Returns whether there is still something to do.
    bool saw(const std::optional<Entry> &entry)
    {
        own.revision = entry ? entry->modRevision : 0;
        if (!puts) {
            written.refused = !entry || entry->lease != lease.id;
            return !written.refused;
        }
        seenValue = entry ? entry->value : QByteArray();
        keepsValue = entry && isMove() && isOnOurLease(*entry) && !own.isOurs(entry->value);
        written.displaced = entry && hasOwner(*entry) ? entry : std::nullopt;
        const bool isFirst = own.yields && !own.wasWritten();
        if (entry && mustSpare(*entry)) {
            written.found = entry;
            written.refused = true;
        } else if (entry && !keepsValue && (lease.id == 0 || entry->lease != lease.id)
                   && (isFirst || !own.isOurs(entry->value))) {
            written.found = entry;
            written.refused = whenThere == WhenThere::Refuse;
        }
        return !written.refused;
    }

    void finish(const Result<Written> &result)
    {
        promise.addResult(result);
        promise.finish();
    }
};

WritesV3::WritesV3(CallsV3 &calls, Store &store)
    : m_calls(calls)
    , m_store(store)
{}

WritesV3::~WritesV3()
{
    m_waiting.clear(); // cancels their futures, while this object still receives them
}

QFuture<Result<Written>> WritesV3::put(const QString &key, const Kept &own, const Lease &lease,
                                       WhenThere whenThere)
{
    return write({.key = key, .lease = lease, .own = own, .whenThere = whenThere});
}

QFuture<Result<bool>> WritesV3::removeOwn(const QString &key, const Lease &lease, WhenThere unseen)
{
    if (lease.id == 0) // keys without a lease are not ours
        return m_calls.transport().later(Result<bool>(false));
    return write({.key = key, .lease = lease, .whenThere = unseen, .puts = false})
           | then(this, [](const Result<Written> &written) -> Result<bool> {
                 return written ? Result<bool>(!written->refused) : written.error();
             });
}

QFuture<Result<Written>> WritesV3::write(Write &&write)
{
    write.keepsValue = write.isMove() && write.own.revision != 0;
    write.promise.start();
    const QFuture<Result<Written>> future = write.promise.future();
    m_waiting.push_back(std::move(write));
    if (m_waiting.size() == 1)
        QMetaObject::invokeMethod(this, &WritesV3::send, Qt::QueuedConnection);
    return future;
}

void WritesV3::send()
{
    constexpr size_t atMost = 100;          // etcd takes 128
    constexpr qsizetype bytes = 500 * 1024; // etcd takes 1.5 MB
    auto writes = std::exchange(m_waiting, {});
    for (auto next = writes.begin(); next != writes.end();) {
        auto together = std::make_shared<std::vector<Write>>();
        QSet<QString> keys; // etcd refuses a transaction with one key twice
        for (qsizetype size = 0; next != writes.end() && together->size() < atMost; ++next) {
            size += next->size();
            if (!together->empty() && (size > bytes || keys.contains(next->key)))
                break;
            keys.insert(next->key);
            together->push_back(std::move(*next));
        }
        sendTogether(together, true);
    }
}

void WritesV3::sendTogether(const Writes &writes, bool guarded)
{
    QList<Message> guards, operations;
    for (const Write &write : *writes) {
        if (guarded)
            guards.append(write.guard());
        operations.append(write.operation(guarded));
    }
    if (guarded && std::ranges::any_of(*writes, &Write::needs33))
        guards.append(V3::isAtLeast33(writes->front().key.toUtf8()));
    HttpRequest request =
        m_calls.requestOf(V3::txn, {{V3::Txn::compare, guards}, {V3::Txn::success, operations}});
    // A guarded write that names a lease fails on another cluster, which does not have that.
    request.onlyHere = !guarded || std::ranges::any_of(*writes, [](const Write &write) {
        return write.puts ? write.lease.id == 0 : !write.isGuardedByLease();
    });
    m_calls.call(request) | then(this, [this, writes, guarded](const Result<HttpReply> &reply) {
        const Result<Answer> answer = Answer::of(reply);
        if (!answer)
            return failed(writes, answer.error(), guarded);
        if (answer->integer(V3::Txn::succeeded) == 0)
            return lookAndSend(writes, reply->uncertain);
        const qint64 revision = answer->message(V3::header).integer(V3::Header::revision);
        for (Write &write : *writes) {
            // An attempt that was given up may still be carried out once the key has gone again,
            // unless its guard was a revision, which the key never has again.
            if (reply->uncertain && (write.own.revision == 0 || !guarded))
                write.written.applied = Applied::MaybeAgain;
            write.written.revision = revision;
            write.written.sent = reply->sent;
            write.finish(write.written);
        }
    });
}

void WritesV3::failed(const Writes &writes, const Error &error, bool guarded)
{
    // Permissions differ from key to key, so only a refusal of this very key drops its guard.
    if (error.code == Error::Code::PermissionDenied && guarded && writes->size() == 1
        && writes->front().whenThere != WhenThere::Refuse) {
        // The right to read may be what is missing.
        const Write &write = writes->front();
        if (!write.puts && markOf(write.lease.id).mode == WriteMode::Restore)
            return sendIfStillOurs(writes, write.lease.id);
        const bool isFirst = write.puts && !write.own.wasWritten() && !write.own.takesOver;
        if (!write.own.restores() && !isFirst)
            return sendTogether(writes, false);
        return write.own.lease == 0 ? sendIfMissing(writes)
                                    : sendIfStillOurs(writes, write.own.lease);
    }
    if (writes->size() > 1 && !error.retryable() && error.code != Error::Code::OutOfSpace) {
        for (Write &write : *writes) { // one of them may be at fault
            sendTogether(std::make_shared<std::vector<Write>>(std::make_move_iterator(&write),
                                                              std::make_move_iterator(&write + 1)),
                         guarded);
        }
        return;
    }
    for (Write &write : *writes)
        write.finish(error);
}

/// The owner of a restored key may have returned. Only older versions of etcd list a lease's keys
/// without the right to read them.
void WritesV3::sendIfStillOurs(const Writes &one, qint64 lease)
{
    m_store.lost({lease, one->front().lease.ttl}, {one->front().key})
        | then(this, [this, one](const Result<QStringList> &lost) {
              Write &write = one->front();
              if (lost && lost->isEmpty())
                  return sendTogether(one, false);
              if (lost)
                  return write.puts ? sendIfMissing(one) : write.finish(Written{.refused = true});
              Error error = lost.error();
              if (error.code == Error::Code::PermissionDenied)
                  error = needsReadPermission(error);
              write.finish(error);
          });
}

Error WritesV3::needsReadPermission(Error error)
{
    error.code = Error::Code::PermissionDenied;
    error.detail = tr("read and write permission are needed, to leave other clients' keys alone");
    return error;
}

/// A put that keeps both value and lease needs no right to read, and fails if the key is missing.
/// etcd 3.1 would empty the key instead. So a first put also names an unknown lease: 3.1 does not
/// find that, and later versions refuse it together with ignore_lease.
void WritesV3::sendIfMissing(const Writes &one)
{
    const auto touch = [this, one](qint64 lease) {
        const Message put{{V3::Txn::put, Message{{V3::Put::key, one->front().key.toUtf8()},
                                                 {V3::Put::lease, lease},
                                                 {V3::Put::ignoreValue, true},
                                                 {V3::Put::ignoreLease, true}}}};
        HttpRequest request = m_calls.requestOf(V3::txn, {{V3::Txn::success, QList{put}}});
        request.onlyHere = true;
        return m_calls.call(request);
    };
    const auto decide = [this, one](const Result<HttpReply> &reply) {
        Write &write = one->front();
        if (const Result<Answer> answer = Answer::of(reply))
            write.finish(Written{.found = Entry{.key = write.key}, .refused = true});
        else if (answer.error().detail.contains("key not found"_L1))
            sendTogether(one, false);
        else if (answer.error().code == Error::Code::NotFound)
            write.finish(needsReadPermission(answer.error()));
        else
            write.finish(answer.error());
    };
    touch(newLeaseId({})) | then(this, [touch](const Result<HttpReply> &reply) {
        const Result<Answer> answer = Answer::of(reply);
        return !answer && answer.error().detail.contains("lease is provided"_L1) ? touch(0)
                                                                                 : ready(reply);
    }) | then(this, decide);
}

/// A guard has failed: reads all the keys, and sends again what is still to do.
void WritesV3::lookAndSend(const Writes &writes, bool uncertain)
{
    QList<Message> looks;
    for (const Write &write : *writes)
        looks.append(Message{{V3::Txn::range, Message{{V3::Range::key, write.key.toUtf8()}}}});
    HttpRequest request = m_calls.requestOf(V3::txn, {{V3::Txn::success, looks}});
    request.effect = Effect::Read;
    request.large = true; // the values may be large
    m_calls.call(request) | then(this, [this, writes, uncertain](const Result<HttpReply> &reply) {
        const Result<Answer> answer = Answer::of(reply);
        std::optional<Error> error;
        if (!answer)
            error = answer.error();
        QHash<QString, Entry> there;
        if (answer) {
            const auto read = forEachEntryOfTxn(
                *reply, [&there](Entry &&entry) { there.emplace(entry.key, std::move(entry)); });
            if (!read)
                error = read.error();
        }
        auto again = std::make_shared<std::vector<Write>>();
        for (Write &write : *writes) {
            if (uncertain && write.own.revision == 0)
                write.written.applied = Applied::MaybeAgain;
            const auto found = there.constFind(write.key);
            if (error) {
                write.finish(*error);
            } else if (uncertain && found != there.cend() && write.isResult(*found)) {
                write.written.revision = found->modRevision;
                write.finish(write.written);
            } else if (++write.rounds == mostRounds) {
                write.finish(
                    Error{.code = Error::Code::Conflict, .endpoint = reply->endpoint.toString()});
            } else if (write.saw(found == there.cend() ? std::nullopt : std::optional(*found))) {
                again->push_back(std::move(write));
            } else {
                write.finish(write.written);
            }
        }
        if (!again->empty())
            sendTogether(again, true);
    });
}

} // namespace EtcdRegistry
