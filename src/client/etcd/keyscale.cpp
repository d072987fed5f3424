// SPDX-License-Identifier: MIT
#include "etcd/keyscale.h"

#include <algorithm>
#include <numeric>

namespace EtcdRegistry {

constexpr qsizetype carryBytes = 3; ///< of a position, before the byte in which the samples differ
constexpr qsizetype minHashLength = 16;
constexpr QByteArrayView hexDigits = "0123456789abcdef";
constexpr QByteArrayView decimalDigits = "0123456789";
constexpr QByteArrayView keySeparators = "/-_.:";

static char byteAt(const QByteArray &key, qsizetype index)
{
    return index < key.size() ? key[index] : '\0';
}

static bool isInHash(const QByteArray &key, qsizetype index)
{
    const auto isHex = [](char c) { return hexDigits.contains(c); };
    if (!isHex(byteAt(key, index)))
        return false;
    const char *at = key.constData() + index;
    const char *begin = std::find_if_not(std::reverse_iterator(at), key.crend(), isHex).base();
    const char *end = std::find_if_not(at, key.cend(), isHex);
    return end - begin >= minHashLength && *std::max_element(begin, end) > '9';
}

static QByteArray alphabetAt(const QByteArray &first, const QByteArray &second, qsizetype index)
{
    const char a = byteAt(first, index), b = byteAt(second, index);
    if (isInHash(first, index) && isInHash(second, index))
        return hexDigits.toByteArray();
    if (decimalDigits.contains(a) && decimalDigits.contains(b))
        return decimalDigits.toByteArray();
    if (a == b && keySeparators.contains(a))
        return {1, a};
    QByteArray bytes(256, '\0');
    std::iota(bytes.begin(), bytes.end(), 0);
    return bytes;
}

KeyScale::KeyScale(const QByteArray &first, const QByteArray &second)
{
    const qsizetype common = std::ranges::mismatch(first, second).in1 - first.begin();
    m_stem = first.left(std::max<qsizetype>(common - carryBytes, 0));
    for (qsizetype i = 0; i < size; ++i)
        m_alphabets[i] = alphabetAt(first, second, m_stem.size() + i);
}

quint64 KeyScale::positionOf(const QByteArray &sample) const
{
    quint64 position = 0;
    qsizetype index = m_stem.size();
    for (const QByteArray &alphabet : m_alphabets)
        position = position * alphabet.size() + alphabet.indexOf(byteAt(sample, index++));
    return position;
}

QByteArray KeyScale::keyAt(quint64 position) const
{
    QByteArray bytes(size, '\0');
    for (qsizetype i = size - 1; i >= 0; --i) {
        const auto base = quint64(m_alphabets[i].size());
        bytes[i] = m_alphabets[i][qsizetype(position % base)];
        position /= base;
    }
    return m_stem + bytes;
}

quint64 KeyScale::maxPosition() const
{
    quint64 position = 0;
    for (const QByteArray &alphabet : m_alphabets)
        position = position * alphabet.size() + (alphabet.size() - 1);
    return position;
}

} // namespace EtcdRegistry
