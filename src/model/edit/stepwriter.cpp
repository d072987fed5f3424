// SPDX-License-Identifier: MIT
#include "model/edit/stepwriter.h"

#include "base/plaintext.h"
#include "base/ready.h"
#include "cluster/connection.h"
#include "cluster/deniedkeys.h"
#include "etcd/etcderror.h"
#include "layout/addresschange.h"
#include "layout/editrules.h"
#include "model/edit/deregistration.h"
#include "model/edit/edittexts.h"
#include "model/rows/rowoverlay.h"
#include "registryaccess.h"

#include <QCoreApplication>

namespace EtcdRegistry {

namespace {

/// The state of one writeStep(). The continuations that wait keep it alive.
class StepWriter : public std::enable_shared_from_this<StepWriter>
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::Editor)
public:
    StepWriter(Registry &registry, EditStep step, std::function<Result<void>()> mayWrite,
               QObject *context)
        : m_registry(registry)
        , m_target(RegistryAccess::connectionTo(registry, step.edit.instance.registry))
        , m_mayWrite(std::move(mayWrite))
        , m_context(context)
        , m_step(std::move(step))
    {}

    QFuture<WrittenStep> start()
    {
        m_promise.start();
        m_step.arrival ? checkNewKey() : swapKey();
        return m_promise.future();
    }

private:
    using Status = EditStep::Status;
    using Found = std::optional<Instance>;

    template <typename T, typename Next>
    void after(const QFuture<T> &future, Next next)
    {
        future
            | then(m_context, [self = shared_from_this(), next](const T &result) { next(result); });
    }

    QFuture<Result<Swapped>> send(const Swap &swap)
    {
        if (const Result<void> allowed = m_mayWrite(); !allowed)
            return ready(Result<Swapped>(allowed.error()));
        return m_target.withStore<Swapped>(
            [&registry = m_registry, id = m_step.edit.instance.registry, swap] {
                return RegistryAccess::swap(registry, id, swap);
            });
    }

    QFuture<Result<bool>> remove(const Instance &instance)
    {
        const Result<void> allowed = m_mayWrite();
        return allowed ? m_registry.remove(instance) : ready(Result<bool>(allowed.error()));
    }

    void finish(Status status, const QString &message, bool isUncertain = false)
    {
        m_step.status = status;
        m_step.message = message;
        m_promise.addResult(WrittenStep{m_step, isUncertain});
        m_promise.finish();
    }

    void failToRead(const Error &error)
    {
        m_step.error = error;
        giveUp(Status::Failed, error.message());
    }

    void failToWrite(const Error &cause)
    {
        const Error error = explainedDenial(cause, m_target, m_step.edit.instance, m_step.swap);
        m_step.error = error;
        if (error.code == Error::Code::PermissionDenied || error.code == Error::Code::ReadOnly)
            return giveUp(Status::Failed, error.message());
        const QString message =
            error.retryable() ? tr("%1 The change may have been applied.").arg(error.message())
                              : error.message();
        finish(Status::Failed, m_step.arrival ? withBothKeys(message) : message, true);
    }

    void gone() { giveUp(Status::Gone, tr("It is no longer registered, and is not recreated.")); }

    void conflict(const Found &current, const QString &message = {})
    {
        if (current) {
            m_step.current = current->document;
            m_step.found = current;
        }
        giveUp(Status::Conflict,
               message.isEmpty()
                   ? tr("Another client wrote the key meanwhile. Check it and try again.")
                   : message);
    }

    /// Makes the step one for the newest value. Returns false if that has ended it instead.
    bool rebase(const Instance &current)
    {
        Edit &edit = m_step.edit;
        std::optional<QByteArray> &value = m_step.arrival ? m_step.arrival->after : edit.after;
        const Instance &seen = edit.instance;
        const RebasedChange change = rebasedChange(seen, value, current, m_step.tolerance);
        if (!change.conflict.isEmpty() || ++m_attempts > maxWriteAttempts
            || (value && !keepsItsMeaning(current, *value, *change.value))) {
            conflict(current, change.conflict);
            return false;
        }
        if (!m_step.arrival && change.value == current.document) {
            finish(Status::Done, m_step.message); // possibly by an attempt whose reply was lost
            return false;
        }
        value = change.value;
        if (m_step.arrival)
            m_step.result = m_step.arrival->instance = withValue(m_step.arrival->instance, *value);
        else if (value)
            m_step.result = withValue(current, *value);
        edit.instance = withAddressOf(current, seen);
        edit.before = current.document;
        m_step.swap = {seenEntry(current), edit.after};
        return true;
    }

    /// Whether the rebased value is as valid as the planned one, and drains as that would.
    bool keepsItsMeaning(const Instance &current, const QByteArray &planned,
                         const QByteArray &rebased) const
    {
        const auto isValid = [](const Instance &instance, const QByteArray &value) {
            const ConsistentEdit edit = consistentEdit(instance, value, true);
            return !edit.fault && edit.followingFields.isEmpty();
        };
        const auto drains = [](const Instance &instance, const QByteArray &value) {
            return !instance.isDrained && withValue(instance, value).isDrained;
        };
        const Instance &seen = m_step.edit.instance;
        return rebased == current.document
               || ((isValid(current, rebased) || !isValid(seen, planned))
                   && drains(current, rebased) == drains(seen, planned));
    }

    // ---- one key

    void swapKey()
    {
        after(send(m_step.swap), [this](const Result<Swapped> &swapped) {
            if (!swapped)
                failToWrite(swapped.error());
            else if (swapped->outcome == Swapped::Outcome::Done)
                finish(Status::Done, m_step.message);
            else if (swapped->outcome == Swapped::Outcome::Gone)
                gone();
            else if (m_step.swap.anchor)
                retrySibling(swapped->current);
            else if (!swapped->current || !m_step.edit.before
                     || m_step.edit.key != m_step.edit.instance.key)
                conflictAt(swapped->current);
            else if (rebase(withEntry(m_step.edit.instance, *swapped->current)))
                swapKey();
        });
    }

    void conflictAt(const std::optional<Entry> &current)
    {
        if (current)
            m_step.current = current->value;
        conflict({});
    }

    /// A sibling is a single field, so only its instance's own key may have changed.
    void retrySibling(const std::optional<Entry> &sibling)
    {
        const Entry &seen = m_step.swap.seen;
        const bool isAsSeen =
            sibling ? m_step.edit.before == sibling->value && seen.lease == sibling->lease
                    : !m_step.edit.before;
        if (!isAsSeen || m_step.edit.instance.api == Api::V2 || ++m_attempts > maxWriteAttempts)
            return conflictAt(sibling);
        after(currentInstance(m_registry, m_step.edit.instance),
              [this, sibling](const Result<Found> &found) {
                  if (!found)
                      return failToRead(found.error());
                  if (!*found)
                      return gone();
                  if (!isTolerated(m_step.edit.instance, **found, m_step.tolerance))
                      return conflictAt(sibling);
                  m_step.swap.seen = sibling.value_or(m_step.swap.seen);
                  m_step.swap.anchor = seenEntry(**found);
                  swapKey();
              });
    }

    // ---- a move

    /// A swap alone would report an existing key with the same value as created.
    void checkNewKey()
    {
        after(currentInstance(m_registry, m_step.arrival->instance),
              [this](const Result<Found> &found) {
                  if (!found)
                      return failToRead(found.error());
                  if (*found ? (*found)->document != m_written : m_written.has_value())
                      return newKeyIsTaken();
                  checkOldKey(*found ? seenEntry(**found) : Entry{.key = m_step.arrival->key});
              });
    }

    void newKeyIsTaken()
    {
        if (!m_written)
            return finish(Status::Conflict, takenKeyText(m_step.arrival->instance));
        finish(Status::Failed,
               withBothKeys(tr("Another client changed the new key during the move.")), true);
    }

    /// Without this, an entry that was deleted meanwhile would come back under the new key.
    void checkOldKey(const Entry &newKey)
    {
        after(currentInstance(m_registry, m_step.edit.instance),
              [this, newKey](const Result<Found> &found) {
                  if (!found)
                      failToRead(found.error());
                  else if (!*found)
                      gone();
                  else if ((*found)->hasTtl)
                      conflict(*found, successorText());
                  else if (rebase(**found))
                      writeNewKey(newKey);
              });
    }

    void writeNewKey(const Entry &seen)
    {
        const std::optional<QByteArray> value = m_step.arrival->after;
        if (value == m_written)
            return deleteOldKey();
        after(send({seen, value}), [this, value](const Result<Swapped> &swapped) {
            if (!swapped)
                return failToWrite(swapped.error());
            if (swapped->outcome != Swapped::Outcome::Done)
                return newKeyIsTaken();
            m_written = value;
            deleteOldKey();
        });
    }

    void deleteOldKey()
    {
        after(remove(m_step.edit.instance), [this](const Result<bool> &removed) {
            if (removed)
                *removed ? finish(Status::Done, m_step.message) : gone();
            else if (removed.error().code == Error::Code::Conflict)
                checkNewKey();
            else
                failToWrite(removed.error());
        });
    }

    /// Ends a step that has changed nothing, except that a move may have created its new key.
    void giveUp(Status status, const QString &message)
    {
        if (!m_written)
            return finish(status, message);
        const auto end = [=, this](bool isTakenBack) {
            if (isTakenBack)
                return finish(status, message);
            m_step.current.reset();
            finish(Status::Failed, withBothKeys(message), true);
        };
        after(currentInstance(m_registry, m_step.arrival->instance),
              [this, end](const Result<Found> &found) {
                  if (!found || !*found || (*found)->document != m_written || (*found)->hasTtl)
                      return end(found && !*found);
                  after(remove(**found),
                        [end](const Result<bool> &removed) { end(bool(removed)); });
              });
    }

    QString withBothKeys(const QString &message) const
    {
        return tr("%1 The move is incomplete: both the old key %2 and the new key %3 may exist. "
                  "Check them, and delete the one that you don't need.")
            .arg(message, plainLine(m_step.edit.key), plainLine(m_step.arrival->key));
    }

    Registry &m_registry;
    Connection &m_target;
    const std::function<Result<void>()> m_mayWrite;
    QObject *const m_context;
    EditStep m_step;
    int m_attempts = 1;
    std::optional<QByteArray> m_written; ///< to the new key of a move
    QPromise<WrittenStep> m_promise;
};

} // namespace

QFuture<WrittenStep> writeStep(Registry &registry, const EditStep &step,
                               const std::function<Result<void>()> &mayWrite, QObject *context)
{
    return std::make_shared<StepWriter>(registry, step, mayWrite, context)->start();
}

Error explainedDenial(const Error &error, const Connection &target, const Instance &instance,
                      const Swap &swap)
{
    Error explained = withDeniedKeys(error, target.text(), instance.nameSpace, instance.service);
    if (isDenial(error) && swap.seen.modRevision == 0 && swap.seen.lease != 0)
        explained.detail =
            StepWriter::tr("%1, and every other key on the lease %2")
                .arg(explained.detail, QString::number(quint64(swap.seen.lease), 16));
    return explained;
}

} // namespace EtcdRegistry
