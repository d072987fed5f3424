// SPDX-License-Identifier: MIT
#pragma once

#include "base/connectionstring.h"
#include "base/result.h"
#include "model/rows/row.h"

#include <QRegularExpression>
#include <QString>

#include <array>
#include <atomic>
#include <memory>
#include <optional>

namespace EtcdRegistry {

/// Selects rows by what the user has typed into the filter field: terms separated by blanks, all of
/// which must match. Case does not matter.
///
///   text          is found in namespace, service, key, host, URL or document
///   /regex/       the same, as a regular expression, which may contain blanks
///   field:value   this field of the document (or state, held, store, layout, service, namespace,
///                 key, host, port, url) contains the value; or the whole term is found like a
///                 text. A port must be the same number; held is yes or no
///   a.b:value     a nested field: see Json::valueAt(). b:value works if only one path ends in b
///   field=value   this field is the value, or continues it after punctuation; also == and !=
///   field:"value" this field is exactly the value, which may contain blanks; "text" alone: as text
///   field:/regex/ this field matches the regular expression
///   !term         the term does not match
///
/// A value; any thread.
class InstanceFilter
{
public:
    /// Fails if a regular expression is invalid; the error says why.
    static Result<InstanceFilter> parse(const QString &text);

    bool isEmpty() const { return m_terms.isEmpty(); }
    bool matches(const Row &row) const;
    /// Empty unless a regular expression has needed too many steps for a text, in this filter or a
    /// copy. From then on nothing matches.
    QString fault() const;
    /// For a filter that matches nothing: sentences about syntax that it does not have, and about
    /// fields that none of these rows has. Pass no rows to skip that search.
    QStringList hints(const Rows &rows) const;
    /// For a filter that matches none of these rows: a sentence if it was probably meant to match
    /// one, as with a misspelt field or the syntax of another program. Otherwise empty.
    QString doubt(const Rows &rows) const;
    bool dependsOnState() const;
    /// For a row whose address is not known: whether that would decide if it matches.
    bool dependsOnAddress(const Row &row) const;
    bool asksFor(InstanceState state) const; ///< as `state:late` does, but not `!state:alive`
    /// The start and length of each part of a name or address that a term searches for.
    QList<std::pair<qsizetype, qsizetype>> matchesIn(const QString &text) const;

    /// Has the processor load the data of the rows that come after row `i`, as filtering many rows
    /// mostly waits for memory. Call it before matches() of row `i`.
    static void fetchAhead(const Rows &rows, qsizetype i);

    /// A copy for one thread only, which filters many rows. Plain copies share each regular
    /// expression's lock, which makes two threads hardly faster than one.
    InstanceFilter unshared() const;

    bool operator==(const InstanceFilter &) const = default;

private:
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
    class Pattern
    {
    public:
        Pattern() = default;
        explicit Pattern(const QString &text);

        const QString &text() const { return m_text; } ///< empty: there is none
        const QRegularExpression &regex() const { return m_regex; }
        /// The start and length of the first match.
        std::optional<std::pair<qsizetype, qsizetype>> findIn(QStringView text) const;
        bool isIn(QStringView text) const;
        bool isIn(QByteArrayView utf8) const;
        void unshare();
        bool hasGivenUp() const { return m_hasGivenUp && *m_hasGivenUp; }

        bool operator==(const Pattern &other) const { return m_text == other.m_text; }

    private:
        std::optional<std::pair<qsizetype, qsizetype>> findInValid(QStringView text) const;

        QString m_text;
        QRegularExpression m_regex;
        std::shared_ptr<std::atomic_bool> m_hasGivenUp;
        /// Only in an unshared copy. Neighbouring rows have the same service and namespace.
        mutable std::optional<std::array<QString, 2>> m_lastMisses;
    };
    struct Spelling
    {
        Needle text; ///< the whole term
        Needle value;

        bool operator==(const Spelling &) const = default;
    };

    struct Term
    {
        QString typed;
        bool negated = false;
        QString field;             ///< empty: anywhere
        Needle lastName;           ///< of the field: a document without it need not be parsed
        QList<Spelling> spellings; ///< as typed, and in half-width characters
        bool isPrefix = false;
        bool isWhole = false; ///< the field must equal the value, not just contain it
        Pattern pattern;

        QString textOf(const Row &row) const; ///< of the field; null: none
        QString hint(const Rows &rows) const;
        bool isAbout(QStringView name) const;
        bool isIn(const QString &fieldText) const;
        bool mayMean(const Row &row) const; ///< although it does not match
        bool operator==(const Term &) const = default;
    };

    static bool matches(const Term &term, const Row &row);

    QList<Term> m_terms;
};

/// The text of a document's field, empty for JSON's null; null: it has none of that name.
QString documentText(const PackedInstance &instance, const QString &field);

/// The text of a document's field, or of one of the facts that instances have without a document
/// (state, held, store, service, namespace, key, host, port, url); null where there is none.
QString fieldText(const Row &row, const QString &field);
QString columnText(const Row &row, const QString &field); ///< for the column of this field

} // namespace EtcdRegistry
