// SPDX-License-Identifier: MIT
#pragma once

#include "model/sharing/answerformat.h"
#include "model/sharing/sharedkeys.h"

namespace EtcdRegistry {

/// Who shares an answer from this program: user@host. Any thread.
QString answerAuthor(const ConnectionString &connection);

/// Changes a shared answer in place. Returns why it must not be written, in sentences, or nothing.
using AnswerEdit = std::function<QString(SharedAnswer &)>;

/// The value that a key gets by an edit.
struct AnswerChange
{
    ServiceId service{};
    SharedAnswer before{};
    SharedAnswer after{};
    std::optional<QByteArray> value{}; ///< no value: the key is deleted
};

/// `stored`: the value of the service's key, if it exists. A damaged one is replaced, but not one
/// of a newer release. Errors are whole sentences. Pure; any thread.
Result<AnswerChange> editAnswer(const ServiceId &service, const std::optional<QByteArray> &stored,
                                const AnswerEdit &edit);

/// Writes shared answers and test marks, each with a compare-and-swap. Its errors are whole
/// sentences, which say what to grant if etcd has refused. Lives in the thread of `first`, which
/// must outlive it.
class AnswerWriter : public QObject
{
    Q_OBJECT
public:
    explicit AnswerWriter(Connection &first);

    /// `edit` is called again if somebody else has written the key meanwhile.
    QFuture<Result<AnswerChange>> change(const ServiceId &service, const AnswerEdit &edit);

    /// Writes the mark, or else deletes it.
    QFuture<Result<void>> setMark(RegistryId registry, const TestMark &mark, bool isSet);

    SharedKeys &keys() { return m_keys; }

private:
    using NewValue = Result<std::optional<QByteArray>>;
    using Rewrite = std::function<NewValue(const std::optional<QByteArray> &stored)>;

    QFuture<Result<void>> rewrite(const QString &key, const Rewrite &valueFor);
    QFuture<Result<void>> swap(const Entry &seen, const Rewrite &valueFor, int round);

    SharedKeys m_keys;
};

} // namespace EtcdRegistry
