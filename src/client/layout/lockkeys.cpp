// SPDX-License-Identifier: MIT
#include "layout/lockkeys.h"

#include <QRegularExpression>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {

bool isSessionKey(const Entry &entry)
{
    // A single digit is the same in decimal.
    return entry.lease > 9
           && QStringView(entry.key).sliced(entry.key.lastIndexOf(u'/') + 1).toLongLong(nullptr, 16)
                  == entry.lease;
}

bool isElectionKey(QStringView key)
{
    constexpr auto word = "election/"_L1;
    qsizetype at = key.indexOf(word);
    while (at > 0 && key[at - 1].isLetter())
        at = key.indexOf(word, at + 1);
    if (at < 0)
        return false;
    const qsizetype slash = key.lastIndexOf(u'/');
    return slash > at + word.size()
           && std::all_of(key.begin() + slash + 1, key.end(), [](QChar c) { return c.isDigit(); });
}

constexpr auto lockWords =
    "(?i:d?locks?|mutex(?:es)?|semaphores?|elect|elections?|leaders?|leadership)"_L1;

bool hasLockWord(const QString &text)
{
    static const QRegularExpression word(
        u"(?:(?<![A-Za-z])|(?<=[a-z])(?=[A-Z]))%1(?![a-z])"_s.arg(lockWords));
    return text.contains(word);
}

bool namesOtherData(const QString &text)
{
    static const QRegularExpression word(
        uR"((?<![a-z])(?i:session|sess|config|configuration|conf|cfg|setting|cache|token|login|)"
        uR"(rate_?limit|limit|ban|banned|(?:black|block|white|allow)list|job|task|shard|partition|)"
        uR"(event|masterlease|connection|conn|presence|master|primary|owner|holder)s?(?![a-z]))"_s);
    return text.contains(word) || hasLockWord(text);
}

bool isCoordinationKey(const QString &key)
{
    static const QRegularExpression segment(
        u"(?:^|/)_*%1(?:/|$)|[-_.:]%1$|/(?:master|primary|active|owner|holder)$"_s.arg(lockWords));
    return key.contains(segment);
}

QString withName(const QString &key, const QString &name, const QString &text)
{
    QString result = key;
    for (qsizetype at = name.isEmpty() ? -1 : key.lastIndexOf(name); at >= 0;
         at = at == 0 ? -1 : key.lastIndexOf(name, at - 1)) {
        const qsizetype end = at + name.size();
        if ((at == 0 || !key[at - 1].isLetterOrNumber())
            && (end == key.size() || !key[end].isLetterOrNumber()))
            result.replace(at, name.size(), text);
    }
    return result;
}

bool isLockOrLeader(const Entry &entry, const QString &service)
{
    if (!isCoordinationKey(entry.key))
        return false;
    const QString key = withName(entry.key, service, u"x"_s);
    static const QRegularExpression instance(
        uR"([/:](?:(?:x|n|i|id|node|host|instance|server|pod)[-_@]?\d+|[^/]*[a-z\]]:\d{4,5}|)"
        uR"([^/]*(?:\d+\.){3}\d+[^/]*|(?:x-)?[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12})(?:/\w+)?$)"_s);
    static const QRegularExpression name(
        uR"re((?i)"(?:service_?)?(?:name|service)" *: *"([^"]*)")re"_s);
    return isCoordinationKey(key)
           || (!key.contains(instance)
               && name.match(QString::fromUtf8(entry.value)).captured(1) != service);
}

bool looksLikeLock(const Entry &entry)
{
    return (entry.lease > 0 && entry.value.isEmpty()) || isSessionKey(entry)
           || isElectionKey(entry.key);
}

} // namespace EtcdRegistry
