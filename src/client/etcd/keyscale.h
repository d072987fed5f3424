// SPDX-License-Identifier: MIT
#pragma once

#include <QByteArray>

#include <array>

namespace EtcdRegistry {

/// Maps keys that look like two sample keys to numbers and back, in the same order, so that further
/// keys can be extrapolated. A number consists of the eight bytes around the first difference of
/// the samples. Each byte counts in the base that the samples suggest, so that "web-09/ff" is
/// followed by "web-10/00". A value; any thread.
class KeyScale
{
public:
    KeyScale() = default;
    KeyScale(const QByteArray &first, const QByteArray &second);

    quint64 positionOf(const QByteArray &sample) const;
    QByteArray keyAt(quint64 position) const; ///< up to maxPosition()
    quint64 maxPosition() const;

private:
    static constexpr qsizetype size = sizeof(quint64);

    QByteArray m_stem;
    std::array<QByteArray, size> m_alphabets; ///< the sorted values of each byte after the stem
};

} // namespace EtcdRegistry
