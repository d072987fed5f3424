// SPDX-License-Identifier: MIT
#include "etcd/keyranges.h"

#include "etcd/gatewayjson.h"

#include <algorithm>

#include <QRandomGenerator>

namespace EtcdRegistry {

static bool isOpenEnd(const QByteArray &end)
{
    return end.size() == 1 && end.front() == '\0';
}

static bool endsBefore(const QByteArray &a, const QByteArray &b)
{
    return !isOpenEnd(a) && (isOpenEnd(b) || a < b);
}

KeyRange rangeOf(const QString &prefix)
{
    const QByteArray bytes = GatewayJson::bytesOf(prefix);
    return {GatewayJson::prefixBegin(bytes), GatewayJson::prefixEnd(bytes)};
}

KeyRange rangeOfKey(const QString &key)
{
    const QByteArray bytes = GatewayJson::bytesOf(key);
    return {bytes, bytes + '\0'};
}

QList<KeyRange> intersected(QList<KeyRange> ranges, const KeyRange &bounds)
{
    std::ranges::sort(ranges, {}, &KeyRange::begin);
    QList<KeyRange> result;
    for (KeyRange &range : ranges) {
        if (range.end.isEmpty())
            range.end = range.begin + '\0';
        range.begin = std::max(range.begin, bounds.begin);
        range.end = std::min(range.end, bounds.end, endsBefore);
        if (!isOpenEnd(range.end) && range.end <= range.begin)
            continue;
        if (!result.isEmpty() && (isOpenEnd(result.last().end) || range.begin <= result.last().end))
            result.last().end = std::max(result.last().end, range.end, endsBefore);
        else
            result.append(range);
    }
    return result;
}

QList<KeyRange> subtracted(const QList<KeyRange> &ranges, const KeyRange &hole)
{
    const KeyRange all = rangeOf({});
    QList<KeyRange> result;
    if (hole.begin > all.begin)
        result = intersected(ranges, {all.begin, hole.begin});
    if (!isOpenEnd(hole.end))
        result += intersected(ranges, {hole.end, all.end});
    return result;
}

KeyRange withUniqueEnd(KeyRange range)
{
    if (isOpenEnd(range.end))
        range.end.clear();
    else if (range.end.isEmpty() || range.end.back() == '\0')
        return range;
    else
        range.end.back() = char(uchar(range.end.back()) - 1);
    range.end +=
        QByteArray(8, '\xff') + QByteArray::number(QRandomGenerator::global()->generate(), 36);
    return range;
}

} // namespace EtcdRegistry
