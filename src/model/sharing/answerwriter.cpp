// SPDX-License-Identifier: MIT
#include "model/sharing/answerwriter.h"

#include "base/plaintext.h"
#include "etcd/gatewayjson.h"
#include "model/base/shellword.h"
#include "model/history/shared/sharedversion.h"

#include <QSysInfo>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {

QString answerAuthor(const ConnectionString &connection)
{
    QStringList users{qEnvironmentVariable("USER"), qEnvironmentVariable("LOGNAME"),
                      qEnvironmentVariable("USERNAME"), connection.user};
    users.removeAll(QString());
    return (users.mid(0, 1) << QSysInfo::machineHostName()).join(u'@');
}

Result<AnswerChange> editAnswer(const ServiceId &service, const std::optional<QByteArray> &stored,
                                const AnswerEdit &edit)
{
    const QString key = answerKeyOf(service);
    const QString name = plainLine(service.name);
    if (holdsSecret(GatewayJson::bytesOf(service.nameSpace + u'/' + service.name)))
        return sharingProblem(
            AnswerWriter::tr("The name %1 contains a secret, so it is not shared.").arg(name));
    const DecodedAnswer decoded = stored ? decodeAnswer(key, *stored) : DecodedAnswer();
    if (decoded.fault == DecodedAnswer::Fault::Newer)
        return sharingProblem(
            AnswerWriter::tr(
                "A newer release wrote the shared answer for %1. Upgrade this program.")
                .arg(name));
    AnswerChange change{.service = service, .before = decoded.answer, .after = decoded.answer};
    if (const QString refusal = edit(change.after); !refusal.isEmpty())
        return sharingProblem(refusal);
    if (change.after.isEmpty())
        return change;
    change.value = encodeAnswer(change.after);
    const DecodedAnswer written = decodeAnswer(key, *change.value);
    if (written.fault != DecodedAnswer::Fault::None)
        return sharingProblem(AnswerWriter::tr("The answer for %1 exceeds a limit: 64 KiB, 1,024 "
                                               "characters in its key, or four * in a pattern.")
                                  .arg(name));
    change.after = written.answer;
    return change;
}

AnswerWriter::AnswerWriter(Connection &first)
    : m_keys(first, SharedKeys::Access::Write)
{}

QFuture<Result<AnswerChange>> AnswerWriter::change(const ServiceId &service, const AnswerEdit &edit)
{
    const auto made = std::make_shared<AnswerChange>();
    const auto valueFor = [=](const std::optional<QByteArray> &stored) -> NewValue {
        const Result<AnswerChange> change = editAnswer(service, stored, edit);
        if (!change)
            return change.error();
        *made = *change;
        return made->value;
    };
    return rewrite(answerKeyOf(service), valueFor)
           | then(this, [made](const Result<void> &written) {
                 return written ? Result<AnswerChange>(*made) : written.error();
             });
}

QFuture<Result<void>> AnswerWriter::setMark(RegistryId registry, const TestMark &mark, bool isSet)
{
    return rewrite(testMarkKeyOf(registry, mark),
                   [=](const std::optional<QByteArray> &) -> NewValue {
                       if (holdsSecret(GatewayJson::bytesOf(mark.key)))
                           return sharingProblem(tr("Its key contains a secret."));
                       return isSet ? std::optional(encodeTestMark(mark)) : std::nullopt;
                   });
}

QFuture<Result<void>> AnswerWriter::rewrite(const QString &key, const Rewrite &valueFor)
{
    const auto write = [=, this](const Result<std::optional<Entry>> &found) {
        return found ? swap(found->value_or(Entry{.key = key}), valueFor, 1)
                     : ready(Result<void>(found.error()));
    };
    const auto explain = [](const Result<void> &written) -> Result<void> {
        if (written)
            return written;
        const Error &error = written.error();
        if (isAccessError(error))
            return sharingProblem(
                tr("%1 To allow it, run: %2")
                    .arg(error.message(),
                         u"etcdctl role grant-permission ROLE readwrite --prefix "_s
                             + shellWord(answersPrefix)));
        return sharingProblem(
            error.code == Error::Code::NotServed
                ? tr("%1 Sharing needs etcd's v3 API.").arg(error.message())
            : error.retryable()
                ? tr("%1 It may have been written nevertheless.").arg(error.message())
                : error.message());
    };
    return m_keys.find(key) | then(this, write) | then(this, explain);
}

QFuture<Result<void>> AnswerWriter::swap(const Entry &seen, const Rewrite &valueFor, int round)
{
    const std::optional<QByteArray> stored =
        seen.modRevision == 0 ? std::nullopt : std::optional(seen.value);
    const NewValue value = valueFor(stored);
    if (!value || *value == stored)
        return ready(value ? Result<void>() : value.error());
    return m_keys.store().swap({seen, *value})
           | then(this, [=, this](const Result<Swapped> &swapped) {
                 if (!swapped || swapped->outcome == Swapped::Outcome::Done)
                     return ready(swapped ? Result<void>() : swapped.error());
                 if (round == mostRounds)
                     return ready(Result<void>(
                         sharingProblem(tr("Somebody else keeps changing %1. Try again.")
                                            .arg(plainLine(seen.key)))));
                 return swap(swapped->current.value_or(Entry{.key = seen.key}), valueFor,
                             round + 1);
             });
}

} // namespace EtcdRegistry
