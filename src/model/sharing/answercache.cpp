// SPDX-License-Identifier: MIT
#include "model/sharing/answercache.h"

#include "base/keyvalues.h"
#include "base/plaintext.h"

#include <QCoreApplication>

namespace EtcdRegistry {

namespace {

struct AnswerCacheText
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::AnswerCache)
};

/// `sentence` has %1 for the keys.
void addNotice(QStringList &notices, const QString &sentence, const QStringList &keys)
{
    if (keys.isEmpty())
        return;
    const QString first = plainLine(keys.constFirst());
    notices += sentence.arg(
        keys.size() == 1
            ? first
            : AnswerCacheText::tr("%1 and %2 more").arg(first, QString::number(keys.size() - 1)));
}

} // namespace

QSet<QString> AnswerCache::mirror(const QList<Entry> &listed)
{
    const QMap<QString, Cached> known = std::exchange(m_keys, {});
    m_bytes = 0;
    QSet<QString> missing;
    for (const Entry &each : listed) {
        const auto cached = known.constFind(each.key);
        if (cached == known.cend() || cached->modRevision != each.modRevision
            || (!cached->decoded && listed.size() < known.size())) { // there may be room now
            missing += each.key;
            continue;
        }
        m_bytes += cached->bytes;
        m_keys.insert(m_keys.cend(), each.key, *cached);
    }
    return missing;
}

void AnswerCache::add(const QList<Entry> &fetched)
{
    for (const Entry &each : fetched) {
        Cached &cached = m_keys[each.key];
        m_bytes -= std::exchange(cached, {each.modRevision}).bytes;
        if (each.value.size() <= maxAnswerBytes && m_bytes + each.value.size() > maxBytes)
            continue;
        cached.decoded = decodeAnswer(each.key, each.value);
        cached.bytes = cached.decoded->fault == DecodedAnswer::Fault::None ? each.value.size() : 0;
        m_bytes += cached.bytes;
    }
}

AnswerCache::Contents AnswerCache::contents(qint64 clockAhead) const
{
    Contents all;
    QStringList damaged;
    QStringList newer;
    QStringList excess;
    qsizetype patterns = 0;
    for (const auto &[key, cached] : keyValues(m_keys)) {
        const std::optional<DecodedAnswer> &decoded = cached.decoded;
        if (!decoded || (decoded->answer.setting.value.isPattern && ++patterns > maxPatterns)) {
            excess += key;
        } else if (decoded->fault != DecodedAnswer::Fault::None) {
            (decoded->fault == DecodedAnswer::Fault::Newer ? newer : damaged) += key;
        } else if (const std::optional<TestMark> &test = decoded->test) {
            all.records.tests.insert(test->key, {.createRevision = test->createRevision,
                                                 .time = test->by.time - clockAhead});
        } else if (!decoded->answer.isEmpty()) {
            (all.records.answers[decoded->service] = decoded->answer).shiftTimes(-clockAhead);
        }
    }
    addNotice(
        all.notices,
        AnswerCacheText::tr(
            "A damaged shared answer is ignored: %1. Give the answer again, or delete the key."),
        damaged);
    addNotice(all.notices,
              AnswerCacheText::tr(
                  "A shared answer of a newer release is ignored: %1. Upgrade this program."),
              newer);
    addNotice(all.notices,
              AnswerCacheText::tr("Shared answers beyond 16 MiB or 100 patterns are ignored: %1. "
                                  "Delete those that are no longer needed."),
              excess);
    return all;
}

QList<Entry> AnswerCache::testMarksBefore(EpochMs time) const
{
    QList<Entry> marks;
    for (const auto &[key, cached] : keyValues(m_keys)) {
        if (cached.decoded && cached.decoded->test && cached.decoded->test->renewedAt < time)
            marks.append({.key = key, .modRevision = cached.modRevision});
    }
    return marks;
}

} // namespace EtcdRegistry
