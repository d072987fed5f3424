// SPDX-License-Identifier: MIT
#pragma once

#include <QByteArray>
#include <QList>
#include <QString>

namespace EtcdRegistry {

/// A value of any size as plain text, in parts that a widget can lay out without a pause. A value;
/// any thread.
class ValuePages
{
public:
    enum class Format { Json, Text, Hex };

    static Format bestFormat(const QByteArray &value);

    ValuePages() = default;
    ValuePages(const QByteArray &value, Format format); ///< invalid JSON is shown as text

    Format format() const { return m_format; }
    int partCount() const { return int(m_starts.size()); } ///< at least 1
    QString part(int index) const;

private:
    QByteArray m_bytes;
    Format m_format = Format::Text;
    QList<qsizetype> m_starts{0};
};

} // namespace EtcdRegistry
