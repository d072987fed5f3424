// SPDX-License-Identifier: MIT
#pragma once

#include <QByteArray>
#include <QString>

#include <optional>

namespace EtcdRegistry {

/// Converts between a value in etcd, which is any bytes, and a text that can be edited. That has
/// neither a byte order mark nor Windows line ends, but the edited value keeps them. A value; any
/// thread.
class ValueText
{
public:
    enum class Format {
        Json, ///< indented; what is not changed in the text keeps its bytes
        Text,
        Hex, ///< for bytes that an editor would alter, and for very long lines
    };

    explicit ValueText(QByteArray original);

    Format format() const { return m_format; }
    QString text() const { return textOf(m_original, m_format); }
    /// The value that an edited text stands for; no value: it is not valid hexadecimal. A text that
    /// is not valid JSON is returned as it is.
    std::optional<QByteArray> valueOf(const QString &text) const;

    static Format formatOf(const QByteArray &value);
    static QString textOf(const QByteArray &value, Format format);
    static bool hasByteOrderMark(const QByteArray &value);
    static bool hasWindowsLineEnds(const QByteArray &value);

private:
    QByteArray m_original;
    Format m_format;
};

} // namespace EtcdRegistry
