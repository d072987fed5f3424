// SPDX-License-Identifier: MIT
#pragma once

#include "base/connectionstring.h"
#include "base/result.h"
#include "model/rows/filterterm.h"

#include <QCoreApplication>

namespace EtcdRegistry {

/// What to report before acting on the rows that a filter selects.
struct FilterReview
{
    QString refusal; ///< why the filter probably does not mean what was intended; empty: it does
    QStringList warnings;
};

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
/// A list matches if one of its elements does, and host, port and url if one endpoint does. A
/// drained instance matches with its former address.
///
/// A value; any thread.
class InstanceFilter
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::InstanceFilter)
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
    /// Finds terms that can't have their intended effect on these rows, such as servce!=pay or
    /// host!=A,B. Pass all rows that the filter chooses from.
    FilterReview review(const Rows &rows) const;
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
    QList<FilterTerm> m_terms;
};

} // namespace EtcdRegistry
