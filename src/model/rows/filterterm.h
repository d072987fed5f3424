// SPDX-License-Identifier: MIT
#pragma once

#include "model/rows/row.h"
#include "model/rows/textsearch.h"

namespace EtcdRegistry {

/// One term of an InstanceFilter, which describes the syntax. A value; any thread.
struct FilterTerm
{
    struct Spelling
    {
        Needle text; ///< the whole term
        Needle value;

        bool operator==(const Spelling &) const = default;
    };

    /// Cuts the first term off a trimmed text that is not empty. No value: it is "!" alone, which
    /// is still being typed. The term's pattern may be invalid.
    static std::optional<FilterTerm> take(QStringView &text);

    bool matches(const Row &row) const { return isFoundIn(row) != negated; }
    bool isFoundIn(const Row &row) const;                      ///< whether negated or not
    std::optional<QStringList> valuesOf(const Row &row) const; ///< see fieldValues()
    bool isIn(const QString &fieldText) const;
    bool isAbout(QStringView name) const;
    bool isLiteral() const { return pattern.text().isEmpty(); }
    bool isExact() const { return isPrefix || isWhole; }
    const QString &value() const { return spellings.constLast().value.text(); }

    bool operator==(const FilterTerm &) const = default;

    QString typed;
    bool negated = false;
    QString field;             ///< empty: anywhere
    Needle lastName;           ///< see fieldValues()
    QList<Spelling> spellings; ///< as typed, and in half-width characters
    bool isPrefix = false;
    bool isWhole = false; ///< the field must equal the value, not just contain it
    bool isQuoted = false;
    bool isJson = false; ///< the value has brackets or quotes, so it may mean a whole list
    SearchPattern pattern;

    // Only for the fields host, port and url
    std::optional<PackedInstance::Text> addressPart;
    QString ipv6;       ///< the value's canonicalIpv6(), if it is such an address
    QString ipv6Port;   ///< what follows that address; null: any port
    Needle addressWord; ///< only a key or document that contains it can have a matching endpoint
};

/// One spelling for each IPv6 address, without brackets; empty: the host is no such address.
QString canonicalIpv6(const QString &host);
/// "2.1" for "v2.1", and the reverse.
QString otherVersionSpelling(const QString &version);

} // namespace EtcdRegistry
