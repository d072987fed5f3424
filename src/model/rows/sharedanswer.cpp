// SPDX-License-Identifier: MIT
#include "model/rows/sharedanswer.h"

#include "base/plaintext.h"

#include <QCoreApplication>
#include <QCryptographicHash>

namespace EtcdRegistry {

namespace {

struct SharedAnswerText
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::SharedAnswer)
};

/// Calls `visit` with the same part of all the answers, for each kind.
void forEachPart(const auto &visit, auto &...answers)
{
    visit(answers.accepted...);
    visit(answers.setting...);
    visit(answers.permanent...);
}

} // namespace

QString AnswerNote::text() const
{
    constexpr qsizetype maxAuthor = 80;
    const QString author = plainText(by.author, maxAuthor);
    const QString time = recentTimeText(storedTime(by.time));
    const QString what =
        kind == Kind::Accepted ? SharedAnswerText::tr("Accepted by %1 (%2)").arg(author, time)
        : kind == Kind::Optional
            ? SharedAnswerText::tr("Marked optional by %1 (%2)").arg(author, time)
        : kind == Kind::Minimum
            ? SharedAnswerText::tr("Minimum of %1 set by %2 (%3)")
                  .arg(QLocale().toString(minimum), author, time)
            : SharedAnswerText::tr("Accepted as permanent by %1 (%2)").arg(author, time);
    return by.comment.isEmpty()
               ? what
               : SharedAnswerText::tr("%1: \"%2\"")
                     .arg(what, plainText(by.comment.simplified(), Attribution::maxComment));
}

void SharedAnswer::accept(const QList<Lifetime> &departures, const Attribution &by)
{
    bool isNews = false;
    for (const Lifetime &each : departures) {
        if (each.exit == Exit::Running || accepted.value.covers(each))
            continue;
        isNews = true;
        AcceptedDeparture added = AcceptedDeparture::of(each);
        // A restore takes the answer back along with v3, but v2 begins again at a low index.
        const EpochMs latest = by.time + added.time - each.ended.latest;
        added.time = each.instance->api == Api::V3 ? 0 : std::clamp(added.time, by.time, latest);
        accepted.value.add(added);
    }
    accepted.value.keepLatest(maxDepartures);
    if (isNews || (accepted.isSet() && !by.comment.isEmpty()))
        accepted.by = by;
}

void SharedAnswer::acceptPermanent(const QSet<QString> &keys, const Attribution &by)
{
    for (const QString &key : keys) {
        permanent.value.insert(keyDigest(key));
        permanent.by = by;
    }
}

void SharedAnswer::expect(const Expectation &expectation, const Attribution &by)
{
    setting = {expectation, expectation == Expectation() ? Attribution() : by};
}

void SharedAnswer::complete(const SharedAnswer &other)
{
    forEachPart([](auto &own, const auto &others) { own = own.isSet() ? own : others; }, *this,
                other);
}

bool SharedAnswer::revert(const SharedAnswer &before, const SharedAnswer &after)
{
    SharedAnswer reverted = *this;
    bool isUnchanged = true;
    const auto revertPart = [&isUnchanged](auto &now, const auto &former, const auto &written) {
        if (former == written)
            return;
        isUnchanged &= now == written || now == former; // an earlier attempt may have succeeded
        now = former;
    };
    forEachPart(revertPart, reverted, before, after);
    if (isUnchanged)
        *this = reverted;
    return isUnchanged;
}

void SharedAnswer::shiftTimes(qint64 ms)
{
    if (ms == 0)
        return;
    accepted.value.shiftTimes(ms);
    forEachPart([ms](auto &part) { part.by.time += part.isSet() ? ms : 0; }, *this);
}

QList<AnswerNote> SharedAnswer::notes() const
{
    using enum AnswerNote::Kind;
    QList<AnswerNote> all;
    if (accepted.isSet())
        all.append({Accepted, accepted.by});
    if (setting.isSet())
        all.append(
            {setting.value.isOptional ? Optional : Minimum, setting.by, setting.value.minimum});
    if (permanent.isSet())
        all.append({Permanent, permanent.by});
    return all;
}

QString keyDigest(const QString &key)
{
    constexpr qsizetype digestBytes = 8;
    return QString::fromLatin1(QCryptographicHash::hash(key.toUtf8(), QCryptographicHash::Sha256)
                                   .first(digestBytes)
                                   .toHex());
}

} // namespace EtcdRegistry
