// SPDX-License-Identifier: MIT
#pragma once

#include <QRegularExpression>
#include <QString>

#include <array>
#include <atomic>
#include <memory>
#include <optional>

// Searches that are fast enough for the texts of 100,000 instances. Values; any thread.

namespace EtcdRegistry {

/// A text to search for, whatever its case. If it is ASCII, as most are, UTF-8 need not be
/// decoded to search it. Else its longest ASCII part is searched for first: mostly that is
/// missing already.
class Needle
{
public:
    Needle() = default;
    explicit Needle(const QString &text);

    bool isIn(QStringView text) const;
    bool isIn(QByteArrayView utf8) const;
    const QString &text() const { return m_text; }
    bool is(const QString &text) const;
    bool begins(const QString &text) const; ///< and ends with a word of it

    bool operator==(const Needle &) const = default;

private:
    QString m_text;
    QByteArray m_ascii; ///< the text's longest ASCII part, in lower case
    bool m_isAscii = true;
};

/// A regular expression that gives up for good when it backtracks excessively.
class SearchPattern
{
public:
    SearchPattern() = default;
    explicit SearchPattern(const QString &text);

    const QString &text() const { return m_text; } ///< empty: there is none
    const QRegularExpression &regex() const { return m_regex; }
    /// The start and length of the first match.
    std::optional<std::pair<qsizetype, qsizetype>> findIn(QStringView text) const;
    bool isIn(QStringView text) const;
    bool isIn(QByteArrayView utf8) const;
    void unshare();
    bool hasGivenUp() const { return m_hasGivenUp && *m_hasGivenUp; }

    bool operator==(const SearchPattern &other) const { return m_text == other.m_text; }

private:
    std::optional<std::pair<qsizetype, qsizetype>> findInValid(QStringView text) const;

    QString m_text;
    QRegularExpression m_regex;
    std::shared_ptr<std::atomic_bool> m_hasGivenUp;
    /// Only in an unshared copy. Neighbouring rows have the same service and namespace.
    mutable std::optional<std::array<QString, 2>> m_lastMisses;
};

} // namespace EtcdRegistry
